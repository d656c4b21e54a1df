//! Rewrites the `finally` blocks that RustPython would miscompile.
//!
//! The compiler emits a copy of a `finally` block at every way out of its `try`, and compiles each
//! copy as if it were still inside the loops and `with` statements around that way out. That goes
//! wrong if the block has a nested scope or a jump (`break`, `continue` or `return`) of its own, so
//! such a statement is rewritten without `finally`:
//!
//! ```python
//! try:
//!     while True:
//!         ...  # The statement without its `finally`. Each jump out is `why = N; break`.
//!         why = 0
//!         break
//! except:
//!     ...  # The block.
//!     raise
//! ...  # The block.
//! if why == N: ...  # The jump.
//! ```

use std::collections::BTreeMap;
use std::mem;

use ruff_text_size::Ranged as _;
use rustpython_compiler::ast::{self, Stmt};

use super::nodes::At;
use super::search::block_has_scope;

/// The values of the generated variable `why`, which records the jump that left the `try`.
const NO_JUMP: u8 = 0;
const BREAK: u8 = 1;
const CONTINUE: u8 = 2;
const RETURN: u8 = 3;
/// A bare `return`. It is kept apart from `RETURN` because an asynchronous generator may not return
/// a value, even `None`.
const RETURN_NOTHING: u8 = 4;

pub fn is_miscompiled(it: &mut ast::StmtTry) -> bool {
    block_has_scope(&it.finalbody) || has_jump(&mut it.finalbody, false)
}

/// Rewrites a `try` statement without its `finally`, as shown above. `why` and `result` name new
/// variables.
pub fn rewrite(it: &mut ast::StmtTry, why: &str, result: &str) -> Stmt {
    let at = At(it.range);
    let cleanup = mem::take(&mut it.finalbody);
    let mut body = if it.handlers.is_empty() {
        mem::take(&mut it.body)
    } else {
        vec![Stmt::Try(it.clone())]
    };
    let mut jumps = Jumps {
        why,
        result,
        deferred: BTreeMap::new(),
    };
    if has_jump(&mut body, false) {
        jumps.defer(&mut body, false);
        body.push(jumps.leave(at, NO_JUMP));
        body = vec![at.forever(body)];
    }
    let mut all = vec![at.on_error(body, cleanup.clone())];
    all.extend(cleanup);
    let resume = |(number, jump)| at.when(at.equals(why, number), vec![jump]);
    all.extend(jumps.deferred.into_iter().map(resume));
    at.block(all)
}

/// A statement's blocks in the same scope, each with whether it is the body of a loop.
pub fn blocks(stmt: &mut Stmt) -> Vec<(&mut Vec<Stmt>, bool)> {
    let blocks: Vec<&mut Vec<Stmt>> = match stmt {
        Stmt::For(ast::StmtFor { body, orelse, .. })
        | Stmt::While(ast::StmtWhile { body, orelse, .. }) => {
            return vec![(body, true), (orelse, false)];
        }
        Stmt::If(it) => {
            let others = it
                .elif_else_clauses
                .iter_mut()
                .map(|clause| &mut clause.body);
            others.chain([&mut it.body]).collect()
        }
        Stmt::Match(it) => it.cases.iter_mut().map(|case| &mut case.body).collect(),
        Stmt::Try(it) => {
            let handlers = it.handlers.iter_mut();
            let handlers =
                handlers.map(|ast::ExceptHandler::ExceptHandler(handler)| &mut handler.body);
            handlers.chain([&mut it.body, &mut it.orelse]).collect()
        }
        Stmt::With(it) => vec![&mut it.body],
        _ => Vec::new(),
    };
    blocks.into_iter().map(|block| (block, false)).collect()
}

/// Whether a block can be left by `break`, `continue` or `return`. Nested `finally` blocks are not
/// searched, because any that has such a jump has been rewritten already.
fn has_jump(body: &mut [Stmt], is_in_loop: bool) -> bool {
    body.iter_mut().any(|stmt| match stmt {
        Stmt::Return(_) => true,
        Stmt::Break(_) | Stmt::Continue(_) => !is_in_loop,
        _ => {
            (blocks(stmt).into_iter()).any(|(body, is_loop)| has_jump(body, is_in_loop || is_loop))
        }
    })
}

struct Jumps<'a> {
    why: &'a str,
    result: &'a str,
    /// The jumps to make after the `finally` block, by their value of `why`.
    deferred: BTreeMap<u8, Stmt>,
}

impl Jumps<'_> {
    fn set_why(&self, at: At, why: u8) -> Stmt {
        at.assign(at.store(self.why), at.number(why))
    }

    fn leave(&self, at: At, why: u8) -> Stmt {
        at.block(vec![self.set_why(at, why), at.leave()])
    }

    fn defer(&mut self, body: &mut [Stmt], is_in_loop: bool) {
        for stmt in body {
            let at = At(stmt.range());
            let mut replacement = Vec::new();
            let why = match stmt {
                Stmt::Break(_) if is_in_loop => NO_JUMP,
                Stmt::Break(_) => BREAK,
                Stmt::Continue(_) if !is_in_loop => CONTINUE,
                Stmt::Return(ast::StmtReturn { value: None, .. }) => RETURN_NOTHING,
                Stmt::Return(ast::StmtReturn {
                    value: Some(value), ..
                }) => {
                    let value = mem::replace(&mut **value, at.load(self.result));
                    replacement.push(at.assign(at.store(self.result), value));
                    RETURN
                }
                _ => {
                    self.defer_inside(stmt, is_in_loop);
                    continue;
                }
            };
            replacement.push(self.leave(at, why));
            let jump = mem::replace(stmt, at.block(replacement));
            if why != NO_JUMP {
                self.deferred.insert(why, jump);
            }
        }
    }

    /// Defers the jumps in a statement's blocks. A `return` inside loops becomes a `break`, and
    /// after each loop a test of `why` breaks out of the next one. An exception can cancel the
    /// `return` on the way and leave `why` set, so every other way of ending a loop resets it.
    fn defer_inside(&mut self, stmt: &mut Stmt, is_in_loop: bool) {
        let at = At(stmt.range());
        let mut inside = blocks(stmt);
        if let [(body, true), (otherwise, _)] = &mut inside[..] {
            self.defer(body, true);
            self.defer(otherwise, is_in_loop);
            otherwise.push(self.set_why(at, NO_JUMP));
            let inner = mem::replace(stmt, at.pass());
            *stmt = at.block(vec![inner, at.when(at.load(self.why), vec![at.leave()])]);
        } else {
            (inside.into_iter()).for_each(|(body, _)| self.defer(body, is_in_loop));
        }
    }
}

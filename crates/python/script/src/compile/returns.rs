//! Records which `return` of `hash` ran, so that an invalid result can be reported at that line.
//!
//! The function's third `return x` becomes `return ...[x::2]`. This calls into the engine by
//! subscripting `...`, as the checks of `instrument.rs` do, but costs no step.

use std::cell::{Cell, RefCell};

use ruff_text_size::{Ranged as _, TextRange};
use rustpython_compiler::ast::visitor::transformer::{self, Transformer};
use rustpython_compiler::ast::{self, Expr, Mod, Stmt};

use super::instrument::{check, wrap};
use crate::hashing::HASH;

thread_local! {
    static LATEST: Cell<Option<usize>> = const { Cell::new(None) };
}

/// Numbers the returned expressions, and gives their places.
pub fn mark(tree: &mut Mod) -> Vec<TextRange> {
    let Mod::Module(module) = tree else {
        return Vec::new();
    };
    let name = function_name(module.body.iter()).to_owned();
    let marker = Marker::default();
    for statement in &mut module.body {
        if let Stmt::FunctionDef(function) = statement
            && function.name.as_str() == name
        {
            marker.visit_body(&mut function.body);
        }
    }
    marker.places.take()
}

/// The name under which the hash is defined: `djb2` if the top level says `hash = djb2`.
pub fn function_name<'a>(top_level: impl DoubleEndedIterator<Item = &'a Stmt>) -> &'a str {
    let alias = top_level.rev().find_map(|statement| {
        let assignment = statement.as_assign_stmt()?;
        let target = assignment.targets.first()?.as_name_expr()?;
        assignment
            .value
            .as_name_expr()
            .filter(|_| target.id == HASH)
    });
    alias.map_or(HASH, |name| name.id.as_str())
}

/// Records that the `return` with this index has run. A program can write `...[x::n]` itself, so
/// the index may be any number.
pub fn reach(index: u64) {
    LATEST.set(index.try_into().ok());
}

/// The index of the last `return` to run since the previous call.
pub fn take_latest() -> Option<usize> {
    LATEST.take()
}

#[derive(Default)]
struct Marker {
    places: RefCell<Vec<TextRange>>,
}

impl Transformer for Marker {
    fn visit_stmt(&self, statement: &mut Stmt) {
        match statement {
            Stmt::Return(ast::StmtReturn {
                value: Some(value), ..
            }) => {
                let mut places = self.places.borrow_mut();
                wrap(value, |value| marked(value, places.len() as u32));
                places.push(value.range());
            }
            Stmt::FunctionDef(_) | Stmt::ClassDef(_) => {}
            _ => transformer::walk_stmt(self, statement),
        }
    }
}

fn marked(value: Expr, index: u32) -> Expr {
    let range = value.range();
    let index = Expr::NumberLiteral(ast::ExprNumberLiteral {
        node_index: Default::default(),
        range,
        value: ast::Number::Int(index.into()),
    });
    check(Expr::Slice(ast::ExprSlice {
        node_index: Default::default(),
        range,
        lower: Some(Box::new(value)),
        upper: None,
        step: Some(Box::new(index)),
    }))
}

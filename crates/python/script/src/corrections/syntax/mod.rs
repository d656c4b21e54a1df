//! Rewrites the syntax that RustPython's compiler gets wrong into equivalents that it gets right.
//! `build.rs` applies this to the library too.
//!
//! Most of its faults have one cause. The compiler lists a block's nested scopes in one pass, and
//! takes them off that list by position in a second. Wherever the passes differ in order, or the
//! second visits something twice, a scope is compiled with the variables of another.
//!
//! This runs after the step checks have been inserted, so the loops that it adds cost no steps.

mod comprehensions;
mod finally;
mod globals;
pub mod nodes;
mod search;
mod variables;

use std::cell::Cell;
use std::mem;

use ruff_text_size::Ranged as _;
use rustpython_compiler::ast::visitor::transformer::{self, Transformer};
use rustpython_compiler::ast::{self, Expr, Mod, Pattern, Stmt};

use nodes::At;
use search::has_scope;

/// The deepest nesting that is corrected. Two of the corrections copy the code that they correct,
/// so nesting them takes exponential space.
const DEPTH_MAX: u32 = 8;

/// Corrects a module or an expression.
pub fn correct(tree: &mut Mod) {
    let correct = Correct::default();
    match tree {
        Mod::Module(module) => {
            globals::correct(&mut module.body);
            correct.visit_body(&mut module.body);
        }
        Mod::Expression(expression) => correct.visit_expr(&mut expression.body),
    }
}

#[derive(Default)]
struct Correct {
    temporaries: Cell<u32>,
    /// How many `try` statements and mapping patterns enclose the current node.
    depth: Cell<u32>,
}

impl Correct {
    /// A new name, which no program can spell.
    fn temporary(&self) -> String {
        self.temporaries.set(self.temporaries.get() + 1);
        format!(".t{}", self.temporaries.get())
    }

    /// Walks a node's children, one level deeper if `counts`. Returns whether the node is nested
    /// shallowly enough (see `DEPTH_MAX`) for a correction that copies its code.
    fn descend(&self, counts: bool, walk: impl FnOnce()) -> bool {
        let depth = self.depth.get();
        self.depth.set(depth + u32::from(counts));
        walk();
        self.depth.set(depth);
        depth < DEPTH_MAX
    }

    /// Moves some of a statement's expressions into temporary variables that are assigned before
    /// it, so that both of the compiler's passes meet those expressions first.
    fn evaluate_first(&self, stmt: &mut Stmt, parts: impl Fn(&mut Stmt) -> Vec<&mut Expr>) {
        let at = At(stmt.range());
        let (mut before, mut after) = (Vec::new(), Vec::new());
        for part in parts(stmt) {
            let name = self.temporary();
            let value = mem::replace(part, At(part.range()).load(&name));
            before.push(at.assign(at.store(&name), value));
            after.push(at.delete(&name));
        }
        before.push(mem::replace(stmt, at.pass()));
        before.extend(after);
        *stmt = at.block(before);
    }
}

/// The expressions of a statement that run first, but whose nested scopes the compiler's first pass
/// lists last.
fn listed_last(stmt: &mut Stmt) -> Vec<&mut Expr> {
    match stmt {
        Stmt::Assign(it) if it.targets.iter().any(has_scope) => vec![&mut it.value],
        Stmt::AnnAssign(it) if has_scope(&it.target) => {
            it.value.as_deref_mut().into_iter().collect()
        }
        Stmt::ClassDef(it)
            if (it.decorator_list.iter()).any(|decorator| has_scope(&decorator.expression)) =>
        {
            let decorators = it.decorator_list.iter_mut();
            decorators
                .map(|decorator| &mut decorator.expression)
                .collect()
        }
        _ => Vec::new(),
    }
}

impl Transformer for Correct {
    fn visit_stmt(&self, stmt: &mut Stmt) {
        if let Stmt::ClassDef(class) = stmt {
            comprehensions::spell_out_super(&mut class.body);
        }
        let may_copy = self.descend(stmt.is_try_stmt(), || transformer::walk_stmt(self, stmt));
        let at = At(stmt.range());
        match stmt {
            // The compiler's first pass lists the scopes in these annotations, but the second never
            // compiles them.
            Stmt::AnnAssign(it) if !it.simple && has_scope(&it.annotation) => {
                *it.annotation = at.none();
            }
            Stmt::For(it) if has_scope(&it.target) => {
                let item = self.temporary();
                let target = mem::replace(&mut *it.target, at.store(&item));
                it.body.insert(0, at.assign(target, at.load(&item)));
            }
            Stmt::FunctionDef(it) => {
                let names = search::bound_in_comprehensions(|all| all.statements(&it.body));
                it.body.extend(at.declare(&names).map(|it| at.evaluate(it)));
            }
            Stmt::Try(it) if may_copy => {
                let rewritten = finally::is_miscompiled(it)
                    .then(|| finally::rewrite(it, &self.temporary(), &self.temporary()));
                if let Some(rewritten) = rewritten {
                    *stmt = rewritten;
                }
            }
            _ => {}
        }
        if !listed_last(stmt).is_empty() {
            self.evaluate_first(stmt, listed_last);
        }
    }

    // An annotation can be read back as text, so it stays as written.
    fn visit_annotation(&self, _: &mut Expr) {}

    fn visit_expr(&self, expr: &mut Expr) {
        transformer::walk_expr(self, expr);
        if let Expr::Lambda(lambda) = expr {
            let at = At(lambda.body.range());
            let names = search::bound_in_comprehensions(|all| all.expression(&lambda.body));
            if let Some(declaration) = at.declare(&names) {
                let body = mem::replace(&mut *lambda.body, at.none());
                *lambda.body = at.choose(declaration, body, at.none());
            }
        }
        variables::make_unique(expr, || self.temporary());
        comprehensions::correct(expr, || self.temporary());
    }

    fn visit_pattern(&self, pattern: &mut Pattern) {
        let is_mapping = pattern.is_match_mapping();
        let may_copy = self.descend(is_mapping, || transformer::walk_pattern(self, pattern));
        let Pattern::MatchMapping(mapping) = pattern else {
            return;
        };
        // The compiler refuses a negative number as a key but accepts any attribute, so use the
        // number's `.real`.
        for key in &mut mapping.keys {
            if let Expr::UnaryOp(negative) = key
                && let Expr::NumberLiteral(literal) = &*negative.operand
                && !literal.value.is_complex()
            {
                *key = At(key.range()).attribute(key.clone(), "real");
            }
        }
        // After a mapping pattern with `**rest`, the compiler loses count of the values that the
        // enclosing patterns have on the stack. Each alternative of an or-pattern gets a count of
        // its own, so the pattern `p` is rewritten as `p | p`.
        if mapping.rest.is_some() && may_copy {
            let range = mapping.range;
            *pattern = Pattern::MatchOr(ast::PatternMatchOr {
                node_index: Default::default(),
                range,
                patterns: vec![pattern.clone(), pattern.clone()],
            });
        }
    }
}

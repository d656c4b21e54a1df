//! Rewrites the comprehensions and generator expressions that RustPython would miscompile.

use std::cell::Cell;
use std::mem;

use ruff_text_size::Ranged as _;
use rustpython_compiler::ast::visitor::transformer::{self, Transformer};
use rustpython_compiler::ast::{Comprehension, Expr, Stmt};

use super::finally::blocks;
use super::nodes::At;
use super::search::{self, has_await, has_scope, is_comprehension};

/// A comprehension's result expressions, and its clauses.
pub fn parts(expr: &mut Expr) -> Option<(Vec<&mut Expr>, &mut Vec<Comprehension>)> {
    match expr {
        Expr::ListComp(it) => Some((vec![&mut it.elt], &mut it.generators)),
        Expr::SetComp(it) => Some((vec![&mut it.elt], &mut it.generators)),
        Expr::Generator(it) => Some((vec![&mut it.elt], &mut it.generators)),
        Expr::DictComp(it) => Some((vec![&mut it.key, &mut it.value], &mut it.generators)),
        _ => None,
    }
}

/// The expressions in the clauses, but for the first iterable, which belongs to the enclosing scope.
pub fn own_expressions(clauses: &[Comprehension]) -> impl Iterator<Item = &Expr> {
    let iterables = clauses.iter().skip(1).map(|clause| &clause.iter);
    let targets = clauses.iter().map(|clause| &clause.target);
    (iterables.chain(targets)).chain(clauses.iter().flat_map(|clause| &clause.ifs))
}

/// Corrects an expression, if it is a comprehension.
pub fn correct(expr: &mut Expr, temporary: impl Fn() -> String) {
    if !is_comprehension(expr) {
        return;
    }
    let at = At(expr.range());
    let bound = search::bound_in_comprehensions(|all| all.expression(expr));
    let Some((mut values, clauses)) = parts(expr) else {
        return;
    };
    if let Some(last) = clauses.last_mut() {
        last.ifs.extend(at.declare(&bound));
    }
    // The compiler lists nested scopes (lambdas and comprehensions) in one pass, and consumes that
    // list by position in a second. The first pass visits the result expressions before the
    // clauses, but the second visits them after. If both contain scopes, move each result
    // expression into a final clause of its own, so that the two orders agree.
    if own_expressions(clauses).any(has_scope) && values.iter().any(|value| has_scope(value)) {
        for value in &mut values {
            let at = At(value.range());
            let name = temporary();
            let value = mem::replace(*value, at.load(&name));
            clauses.push(at.clause(at.store(&name), value));
        }
    }
    // A comprehension that contains `await` cannot be inlined, but the compiler's first pass looks
    // for one only in the result expressions. If a clause has one, add an `await` that never runs
    // to the result too.
    if own_expressions(clauses).any(has_await) {
        let value = mem::replace(values[0], at.none());
        *values[0] = at.choose(at.truth(), value, at.awaited(at.none()));
    }
}

/// Gives `super()` its arguments in the comprehensions of a class's methods, where the compiler
/// does not find them.
pub fn spell_out_super(class_body: &mut [Stmt]) {
    for stmt in class_body {
        let Stmt::FunctionDef(method) = stmt else {
            (blocks(stmt).into_iter()).for_each(|(body, _)| spell_out_super(body));
            continue;
        };
        let parameters = &method.parameters;
        if let Some(first) = parameters.posonlyargs.iter().chain(&parameters.args).next() {
            let spell = SpellOutSuper {
                instance: first.name().to_string(),
                is_in_comprehension: Cell::new(false),
            };
            spell.visit_body(&mut method.body);
        }
    }
}

struct SpellOutSuper {
    instance: String,
    is_in_comprehension: Cell<bool>,
}

impl Transformer for SpellOutSuper {
    fn visit_stmt(&self, stmt: &mut Stmt) {
        if !matches!(stmt, Stmt::FunctionDef(_) | Stmt::ClassDef(_)) {
            transformer::walk_stmt(self, stmt);
        }
    }

    fn visit_expr(&self, expr: &mut Expr) {
        let was_inside = self.is_in_comprehension.get();
        if let Expr::Call(call) = expr
            && was_inside
            && call.arguments.is_empty()
            && call.func.as_name_expr().is_some_and(|it| it.id == "super")
        {
            let at = At(call.range);
            call.arguments.args = [at.load("__class__"), at.load(&self.instance)].into();
        }
        self.is_in_comprehension
            .set(was_inside || is_comprehension(expr));
        if !expr.is_lambda_expr() {
            transformer::walk_expr(self, expr);
        }
        self.is_in_comprehension.set(was_inside);
    }
}

//! Searches a syntax tree for nested scopes, `await`, reflection and `:=` bindings.

use rustpython_compiler::ast::visitor::{self, Visitor};
use rustpython_compiler::ast::{Expr, Stmt};

pub fn is_comprehension(expr: &Expr) -> bool {
    matches!(
        expr,
        Expr::ListComp(_) | Expr::SetComp(_) | Expr::DictComp(_) | Expr::Generator(_)
    )
}

fn is_scope(expr: &Expr) -> bool {
    is_comprehension(expr) || expr.is_lambda_expr()
}

/// Looks for an expression that passes a test.
struct Search {
    test: fn(&Expr) -> bool,
    is_found: bool,
}

impl Visitor<'_> for Search {
    fn visit_stmt(&mut self, stmt: &Stmt) {
        match stmt {
            // Only the search for scopes visits statements, so a definition is a match without
            // asking `test`.
            Stmt::FunctionDef(_) | Stmt::ClassDef(_) | Stmt::TypeAlias(_) => self.is_found = true,
            _ => visitor::walk_stmt(self, stmt),
        }
    }

    fn visit_expr(&mut self, expr: &Expr) {
        self.is_found |= (self.test)(expr);
        if !self.is_found {
            visitor::walk_expr(self, expr);
        }
    }
}

fn search(test: fn(&Expr) -> bool, walk: impl FnOnce(&mut Search)) -> bool {
    let is_found = false;
    let mut search = Search { test, is_found };
    walk(&mut search);
    search.is_found
}

pub fn has_await(expr: &Expr) -> bool {
    search(Expr::is_await_expr, |search| search.visit_expr(expr))
}

pub fn has_scope(expr: &Expr) -> bool {
    search(is_scope, |search| search.visit_expr(expr))
}

/// Whether an expression may look up variables by their names.
pub fn has_reflection(expr: &Expr) -> bool {
    let is_reflection = |expr: &Expr| {
        let function = expr.as_call_expr().and_then(|it| it.func.as_name_expr());
        function.is_some_and(|it| matches!(&*it.id, "eval" | "exec" | "locals" | "vars"))
    };
    search(is_reflection, |search| search.visit_expr(expr))
}

pub fn block_has_scope(body: &[Stmt]) -> bool {
    search(is_scope, |search| search.visit_body(body))
}

/// Collects the names that `:=` binds from inside comprehensions.
#[derive(Default)]
pub struct Bindings {
    is_in_comprehension: bool,
    names: Vec<String>,
}

impl Bindings {
    pub fn statements(&mut self, body: &[Stmt]) {
        self.visit_body(body);
    }

    pub fn expression(&mut self, expr: &Expr) {
        self.visit_expr(expr);
    }
}

impl Visitor<'_> for Bindings {
    fn visit_stmt(&mut self, stmt: &Stmt) {
        // Only the head of a definition belongs to this scope.
        match stmt {
            Stmt::FunctionDef(it) => {
                (it.decorator_list.iter()).for_each(|decorator| self.visit_decorator(decorator));
                self.visit_parameters(&it.parameters);
            }
            Stmt::ClassDef(it) => {
                (it.decorator_list.iter()).for_each(|decorator| self.visit_decorator(decorator));
                (it.arguments.iter()).for_each(|bases| self.visit_arguments(bases));
            }
            _ => visitor::walk_stmt(self, stmt),
        }
    }

    fn visit_expr(&mut self, expr: &Expr) {
        if let Expr::Named(named) = expr
            && let Expr::Name(target) = &*named.target
            && self.is_in_comprehension
            && !self.names.iter().any(|name| *name == *target.id)
        {
            self.names.push(target.id.to_string());
        }
        let was_inside = self.is_in_comprehension;
        self.is_in_comprehension |= is_comprehension(expr);
        match expr {
            Expr::Lambda(lambda) => {
                let parameters = lambda.parameters.iter();
                parameters.for_each(|parameters| self.visit_parameters(parameters));
            }
            _ => visitor::walk_expr(self, expr),
        }
        self.is_in_comprehension = was_inside;
    }
}

/// The names that `:=` binds inside the comprehensions that `walk` visits. The compiler learns too
/// late that they belong to the enclosing function, so every scope in between must declare them.
pub fn bound_in_comprehensions(walk: impl FnOnce(&mut Bindings)) -> Vec<String> {
    let mut bindings = Bindings::default();
    walk(&mut bindings);
    bindings.names
}

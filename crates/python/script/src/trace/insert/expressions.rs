//! Inserts the tracer's probes into conditions, lambdas, `await` and `yield`.

use ruff_text_size::Ranged as _;
use rustpython_compiler::ast::visitor::transformer::{self, Transformer};
use rustpython_compiler::ast::{self, Expr, UnaryOp};

use super::{Inserter, is_step};
use crate::compile::instrument::wrap;
use crate::corrections::At;
use crate::trace::probe::{Piece, ProbeKind, Scope, Test};

impl Transformer for Inserter<'_> {
    fn visit_annotation(&self, _: &mut Expr) {}

    fn visit_comprehension(&self, clause: &mut ast::Comprehension) {
        self.visit_expr(&mut clause.iter);
        clause.ifs.iter_mut().for_each(|test| self.branch(test));
    }

    // Put no probes in an f-string field such as `{a > b = }`. It prints its own source text, which
    // the compiler finds from the expression's range, and a probe would change that range.
    fn visit_interpolated_string_element(&self, element: &mut ast::InterpolatedStringElement) {
        if element
            .as_interpolation()
            .is_some_and(|field| field.debug_text.is_none())
        {
            transformer::walk_interpolated_string_element(self, element);
        }
    }

    fn visit_expr(&self, expr: &mut Expr) {
        match expr {
            Expr::BoolOp(it) if is_size_check(&it.values[0]) => self.visit_expr(&mut it.values[1]),
            Expr::BoolOp(_)
            | Expr::Compare(_)
            | Expr::UnaryOp(ast::ExprUnaryOp {
                op: UnaryOp::Not, ..
            }) => {
                let test = self.test(expr);
                self.watch(expr, ProbeKind::Condition(test));
            }
            Expr::If(it) => {
                self.branch(&mut it.test);
                self.visit_expr(&mut it.body);
                self.visit_expr(&mut it.orelse);
            }
            Expr::Lambda(it) => self.nested(Scope::Local, false).lambda(it),
            Expr::Named(it) => {
                self.visit_expr(&mut it.value);
                if let Expr::Name(name) = &*it.target {
                    self.watch(&mut it.value, self.variable(&name.id, false));
                }
            }
            Expr::Await(it) => {
                self.visit_expr(&mut it.value);
                self.watch(&mut it.value, ProbeKind::Await);
                self.watch(expr, ProbeKind::Awaited);
            }
            Expr::Yield(ast::ExprYield {
                value: Some(value), ..
            }) => {
                self.visit_expr(value);
                self.watch(value, ProbeKind::Return);
            }
            Expr::Call(call) => match self.mutating_call(call) {
                Some(mutated) => {
                    self.watch(expr, mutated);
                }
                None => transformer::walk_expr(self, expr),
            },
            Expr::TString(_) => {}
            _ => transformer::walk_expr(self, expr),
        }
    }
}

impl Inserter<'_> {
    /// Adds probes to the condition of an `if`, a `while` or the like, by rewriting it as
    /// `probe(True) if test else probe(None)`. In this form the VM calls each value's `__bool__`
    /// exactly as often as without tracing.
    pub(super) fn branch(&self, test: &mut Expr) {
        if test.is_literal_expr() || is_step(test) {
            return;
        }
        let at = At(test.range());
        let id = self.register(ProbeKind::Condition(self.test(test)));
        let holds = self.probe(id, Some(At(self.range()).truth()));
        wrap(test, |test| at.choose(test, holds, self.probe(id, None)));
    }

    fn test(&self, expr: &mut Expr) -> Test {
        match expr {
            Expr::BoolOp(it) => {
                let parts = it.values.iter_mut().map(|part| self.test(part));
                Test::Joined(it.op.as_str(), parts.collect())
            }
            Expr::UnaryOp(it) if it.op == UnaryOp::Not => {
                Test::Not(Box::new(self.test(&mut it.operand)))
            }
            Expr::Compare(it) => {
                let mut links = vec![("", self.operand(&mut it.left))];
                for (operator, right) in it.ops.iter().zip(&mut it.comparators) {
                    // A probe would keep the compiler from folding a constant.
                    let piece = if links.len() == 1 && is_constant(right) {
                        Piece::Source(self.source(right.range()))
                    } else {
                        self.operand(right)
                    };
                    links.push((operator.as_str(), piece));
                }
                Test::Chain(links)
            }
            _ => Test::Chain(vec![("", self.operand(expr))]),
        }
    }

    pub(super) fn operand(&self, expr: &mut Expr) -> Piece {
        self.visit_expr(expr);
        Piece::Operand(self.watch(expr, ProbeKind::Operand))
    }

    /// Adds probes to a lambda. Step counting has already rewritten its body as `check or value`.
    fn lambda(&self, lambda: &mut ast::ExprLambda) {
        self.offset.set(lambda.start());
        let last_line = self.line_of(lambda.end());
        if let Expr::BoolOp(body) = &mut *lambda.body
            && let Some(mut value) = body.values.pop()
        {
            self.visit_expr(&mut value);
            self.watch(&mut value, ProbeKind::Return);
            let enter = self.marker(ProbeKind::Enter { last_line });
            body.values
                .extend([enter, self.marker(ProbeKind::Line), value]);
        }
    }
}

/// Whether this is the `...[x] is ...` that goes before the value of an augmented assignment.
fn is_size_check(expr: &Expr) -> bool {
    let left = expr
        .as_compare_expr()
        .filter(|it| it.comparators[0].is_ellipsis_literal_expr());
    left.and_then(|it| it.left.as_subscript_expr())
        .is_some_and(|check| check.value.is_ellipsis_literal_expr())
}

pub fn is_constant(expr: &Expr) -> bool {
    match expr {
        Expr::List(items) => items.iter().all(is_constant),
        Expr::Set(items) => items.iter().all(is_constant),
        Expr::Tuple(items) => items.iter().all(is_constant),
        Expr::UnaryOp(it) => is_constant(&it.operand),
        _ => expr.is_literal_expr(),
    }
}

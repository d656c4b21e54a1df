//! Inserts step counting into a syntax tree. `build.rs` applies it to the library too.
//!
//! A check is written as a subscript of `...`, whose type slot leads to the meter (`vm/guards.rs`).
//! That needs no name, so a program cannot rebind it, and it is cheaper than a call.
//!
//! | expression | where | what it checks |
//! | --- | --- | --- |
//! | `...[...]` | loop bodies, comprehensions, `except` and `finally` | steps, memory and time |
//! | `...[None]` | function entry | the same, and the call depth |
//! | `...[a * b]` | sums, products and formatted strings, which the VM computes without its type slots | the result's size |
//! | `...[a:]` | `*a`, `{**a}`, `tuple(a)` and `self.text += "x"`, which copy without the type slots | the work of one pass over `a` |

use std::mem;

use ruff_text_size::{Ranged as _, TextRange, TextSize};
use rustpython_compiler::ast::visitor::transformer::{self, Transformer};
use rustpython_compiler::ast::{self, Expr, Mod, Operator, Stmt};

/// Adds the checks to a module or an expression.
pub fn instrument(tree: &mut Mod) {
    match tree {
        Mod::Module(module) => Instrument.visit_body(&mut module.body),
        Mod::Expression(expression) => Instrument.visit_expr(&mut expression.body),
    }
}

/// Replaces an expression by one that is built from it.
pub fn wrap(expr: &mut Expr, around: impl FnOnce(Expr) -> Expr) {
    let inner = mem::replace(expr, ellipsis(expr.range()));
    *expr = around(inner);
}

struct Instrument;

impl Transformer for Instrument {
    fn visit_stmt(&self, stmt: &mut Stmt) {
        transformer::walk_stmt(self, stmt);
        let keyword =
            |range: TextRange, word: &str| TextRange::at(range.start(), TextSize::of(word));
        match stmt {
            Stmt::For(it) => it.body.insert(0, statement(step(keyword(it.range, "for")))),
            Stmt::While(it) => it
                .body
                .insert(0, statement(step(keyword(it.range, "while")))),
            Stmt::FunctionDef(it) => {
                let has_docstring = matches!(
                    it.body.first(),
                    Some(Stmt::Expr(first)) if first.value.is_string_literal_expr()
                );
                let check = statement(entry(it.name.range));
                it.body.insert(usize::from(has_docstring), check);
            }
            // Begin each `except` and `finally` block with a check. Once a limit is exceeded every
            // check fails, so a program cannot catch that error and carry on.
            Stmt::Try(it) => {
                for ast::ExceptHandler::ExceptHandler(handler) in &mut it.handlers {
                    let check = statement(step(keyword(handler.range, "except")));
                    handler.body.insert(0, check);
                }
                if let Some(range) = it.finalbody.first().map(|first| first.range()) {
                    it.finalbody.insert(0, statement(step(range)));
                }
            }
            _ => {}
        }
        check_augmented_assignment(stmt);
    }

    fn visit_annotation(&self, _: &mut Expr) {}

    fn visit_comprehension(&self, comprehension: &mut ast::Comprehension) {
        transformer::walk_comprehension(self, comprehension);
        comprehension.ifs.insert(0, step(comprehension.range));
    }

    fn visit_expr(&self, expr: &mut Expr) {
        transformer::walk_expr(self, expr);
        match expr {
            Expr::Lambda(lambda) => wrap(&mut lambda.body, |body| or(entry(body.range()), body)),
            Expr::BinOp(it) if it.op == Operator::Mult && can_square(&it.left, &it.right) => {
                wrap(expr, check);
            }
            Expr::BinOp(it) if it.op == Operator::Mod && it.left.is_string_literal_expr() => {
                wrap(expr, check);
            }
            Expr::BinOp(it) if it.op == Operator::Add && !it.right.is_number_literal_expr() => {
                wrap(expr, check);
            }
            Expr::FString(_) => wrap(expr, check),
            Expr::Starred(it) if it.ctx.is_load() => wrap(&mut it.value, pass),
            Expr::Dict(it) => {
                let unpacked = it.items.iter_mut().filter(|item| item.key.is_none());
                unpacked.for_each(|item| wrap(&mut item.value, pass));
            }
            Expr::Call(it)
                if it
                    .func
                    .as_name_expr()
                    .is_some_and(|name| name.id == "tuple") =>
            {
                if let [items @ (Expr::Name(_) | Expr::Attribute(_))] = &mut *it.arguments.args {
                    wrap(items, pass);
                }
            }
            _ => {}
        }
    }
}

/// Adds size checks to an augmented assignment. The result of `x *= y` is not an expression, so its
/// operands are checked instead: `y` becomes `...[x] is ... or ...[y]`. Only a plain name is
/// checked as `x`, since evaluating another target twice may have side effects. In `x += y` only
/// `y` is checked, which is enough to stop a string from doubling.
fn check_augmented_assignment(stmt: &mut Stmt) {
    let Stmt::AugAssign(it) = stmt else {
        return;
    };
    let adds_text = it.value.is_string_literal_expr() || it.value.is_f_string_expr();
    if it.op == Operator::Add && !it.value.is_literal_expr() {
        wrap(&mut it.value, check);
    }
    // The VM extends a variable's string in place, but copies an attribute's.
    if let Expr::Attribute(target) = &*it.target
        && it.op == Operator::Add
        && adds_text
        && target.value.is_name_expr()
    {
        let current = pass(Expr::Attribute(ast::ExprAttribute {
            ctx: ast::ExprContext::Load,
            ..target.clone()
        }));
        wrap(&mut it.value, |text| check_then(current, text));
    }
    if it.op != Operator::Mult {
        return;
    }
    wrap(&mut it.value, check);
    if let Expr::Name(name) = &*it.target {
        let current = check(Expr::Name(ast::ExprName {
            ctx: ast::ExprContext::Load,
            ..name.clone()
        }));
        wrap(&mut it.value, |factor| check_then(current, factor));
    }
}

/// An expression that evaluates `check`, and then yields `value`.
fn check_then(check: Expr, value: Expr) -> Expr {
    let never = Expr::Compare(ast::ExprCompare {
        node_index: Default::default(),
        range: check.range(),
        ops: [ast::CmpOp::Is].into(),
        comparators: [ellipsis(check.range())].into(),
        left: Box::new(check),
    });
    or(never, value)
}

/// `first or second`
pub fn or(first: Expr, second: Expr) -> Expr {
    Expr::BoolOp(ast::ExprBoolOp {
        node_index: Default::default(),
        range: second.range(),
        op: ast::BoolOp::Or,
        values: vec![first, second],
    })
}

/// Whether a product could be a large integer, and so needs a size check. It cannot if an operand
/// is a literal of another type, such as a float or a list.
fn can_square(left: &Expr, right: &Expr) -> bool {
    let is_other = |expr: &Expr| match expr {
        Expr::NumberLiteral(number) => !number.value.is_int(),
        _ => expr.is_literal_expr() || expr.is_list_expr() || expr.is_tuple_expr(),
    };
    !is_other(left) && !is_other(right)
}

fn ellipsis(range: TextRange) -> Expr {
    Expr::EllipsisLiteral(ast::ExprEllipsisLiteral {
        node_index: Default::default(),
        range,
    })
}

/// `...[value]`
pub fn check(value: Expr) -> Expr {
    Expr::Subscript(ast::ExprSubscript {
        node_index: Default::default(),
        range: value.range(),
        value: Box::new(ellipsis(value.range())),
        slice: Box::new(value),
        ctx: ast::ExprContext::Load,
    })
}

/// `...[value:]`, which charges for one pass over the value.
fn pass(value: Expr) -> Expr {
    check(Expr::Slice(ast::ExprSlice {
        node_index: Default::default(),
        range: value.range(),
        lower: Some(Box::new(value)),
        upper: None,
        step: None,
    }))
}

/// `...[...]`, which counts a step.
fn step(range: TextRange) -> Expr {
    check(ellipsis(range))
}

/// `...[None]`, which counts a function's entry.
fn entry(range: TextRange) -> Expr {
    check(Expr::NoneLiteral(ast::ExprNoneLiteral {
        node_index: Default::default(),
        range,
    }))
}

/// An expression as a statement.
pub fn statement(value: Expr) -> Stmt {
    Stmt::Expr(ast::StmtExpr {
        node_index: Default::default(),
        range: value.range(),
        value: Box::new(value),
    })
}

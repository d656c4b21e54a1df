//! A program's demo: the blocks under `if __name__ == "__main__":` at its top level.
//!
//! A demo runs like any other code, because a program may set itself up there. But a pasted one often
//! needs a keyboard, arguments or modules that a node lacks, so one that fails is left out.

use ruff_text_size::{Ranged as _, TextRange};
use rustpython_compiler::ast::{self, BoolOp, CmpOp, Expr, Mod, Stmt};

/// Whether a condition can hold only in the main program.
fn is_guard(test: &Expr) -> bool {
    let is_name = |expr: &Expr| expr.as_name_expr().is_some_and(|it| it.id == "__name__");
    match test {
        Expr::BoolOp(it) => it.op == BoolOp::And && it.values.iter().any(is_guard),
        Expr::Compare(it) => match (&*it.ops, &*it.comparators) {
            ([CmpOp::Eq | CmpOp::In], [right]) if is_name(&it.left) => has_main(right),
            ([CmpOp::Eq], [right]) => has_main(&it.left) && is_name(right),
            _ => false,
        },
        _ => false,
    }
}

fn has_main(names: &Expr) -> bool {
    match names {
        Expr::StringLiteral(it) => it.value.to_str() == "__main__",
        Expr::List(it) => it.iter().any(has_main),
        Expr::Set(it) => it.iter().any(has_main),
        Expr::Tuple(it) => it.iter().any(has_main),
        _ => false,
    }
}

/// Where the demo's blocks are.
pub fn places(body: &[Stmt]) -> Vec<TextRange> {
    let guards = body.iter().filter_map(Stmt::as_if_stmt);
    let guards = guards.filter(|it| is_guard(&it.test));
    let place = |it: &ast::StmtIf| Some(it.test.range().cover(it.body.last()?.range()));
    guards.filter_map(place).collect()
}

/// Makes the program run as it would if it were imported.
pub fn leave_out(tree: &mut Mod) {
    let Mod::Module(module) = tree else {
        return;
    };
    let guards = module.body.iter_mut().filter_map(Stmt::as_if_stmt_mut);
    for guard in guards.filter(|it| is_guard(&it.test)) {
        *guard.test = Expr::BooleanLiteral(ast::ExprBooleanLiteral {
            node_index: Default::default(),
            range: guard.test.range(),
            value: false,
        });
    }
}

//! Finds a single wrong operator or word, such as `<` for `>`. Nothing in the program's structure
//! shows such a mistake, so it is mentioned only if the swap makes every test pass, while simply
//! disabling that code does not.

use faultline_run::slip::Confidence::{Likely, Possible};
use ruff_text_size::{Ranged, TextRange};
use rustpython_compiler::ast::{Expr, ExprCall, Stmt};

use super::messaging::fields;
use super::program::{Program, after, assignment, between, contains, is_target, last_name};
use super::{Finding, Rule};

pub const RULES: &[Rule] = &[
    Rule::Statement(wrong_variable),
    Rule::Expression(own_for_received),
    Rule::Call(misplaced_bracket),
    Rule::Expression(opposite),
    Rule::Expression(off_by_one),
    Rule::Statement(wrong_update),
    Rule::Expression(reversed_difference),
];

fn suggest_swap(
    program: &Program,
    context: impl Ranged,
    part: TextRange,
    pairs: &[(&str, &str)],
) -> Option<Finding> {
    let source = program.source(part);
    let written = source.trim_matches([' ', '(', ')']);
    let (_, correction) = pairs.iter().find(|(old, _)| *old == written)?;
    // Leave `while` loops alone: a changed one may never end, which would take long to find out.
    if program
        .statements()
        .any(|statement| statement.is_while_stmt() && contains(statement, part))
    {
        return None;
    }
    // Quote these operators, or the advice would read "with in in place of not in".
    let mark = if matches!(written, "in" | "not in") {
        "\""
    } else {
        ""
    };
    let advice = format!(
        "look again at {}: the runs that failed pass with {mark}{correction}{mark} in place of \
         {mark}{written}{mark}",
        program.quote(context)
    );
    let finding =
        Finding::at(part, advice).repair(Possible, part, source.replacen(written, correction, 1));
    Some(with_controls(program, finding, part))
}

/// Adds controls to a finding: edits that make the changed comparison constant or the changed
/// statement harmless. If one passes the tests too, the repair may pass only for that reason.
fn with_controls(program: &Program, finding: Finding, changed: TextRange) -> Finding {
    let comparison = program
        .expressions()
        .rfind(|expression| expression.is_compare_expr() && contains(expression, changed));
    if let Some(comparison) = comparison {
        return finding.unless_passing_with(comparison, &["(True)", "(False)"]);
    }
    match program.statement_around(changed) {
        Some(Stmt::If(branch)) if contains(&*branch.test, changed) => {
            finding.unless_passing_with(&*branch.test, &["(True)", "(False)"])
        }
        Some(statement @ (Stmt::Assign(_) | Stmt::AugAssign(_) | Stmt::Expr(_))) => {
            finding.unless_passing_with(statement, &["pass"])
        }
        _ => finding,
    }
}

fn opposite(program: &Program, expression: &Expr) -> Option<Finding> {
    let part = match expression {
        Expr::Compare(it) => between(&*it.left, it.comparators.first()?),
        Expr::Call(it) => it.func.range(),
        Expr::BooleanLiteral(it) => it.range,
        Expr::Subscript(it) if is_target(expression) || it.slice.is_unary_op_expr() => {
            it.slice.range()
        }
        _ => return None,
    };
    let pairs = [
        ("<", ">"),
        (">", "<"),
        ("<=", ">="),
        (">=", "<="),
        ("==", "!="),
        ("!=", "=="),
        ("in", "not in"),
        ("not in", "in"),
        ("min", "max"),
        ("max", "min"),
        ("len", "sum"),
        ("True", "False"),
        ("False", "True"),
        ("-1", "0"),
        ("msg.src", "self.id"),
    ];
    suggest_swap(program, expression, part, &pairs)
}

fn off_by_one(program: &Program, expression: &Expr) -> Option<Finding> {
    let comparison = expression.as_compare_expr()?;
    let part = between(&*comparison.left, comparison.comparators.first()?);
    suggest_swap(
        program,
        expression,
        part,
        &[("<", "<="), ("<=", "<"), (">", ">="), (">=", ">")],
    )
}

fn wrong_update(program: &Program, statement: &Stmt) -> Option<Finding> {
    let (target, value) = match statement {
        Stmt::AugAssign(it) => (&*it.target, &*it.value),
        _ => assignment(statement).filter(|(_, value)| value.is_attribute_expr())?,
    };
    // Skip a constant update in a node, such as `self.retries += 1`. Changing it to `-=` could pass
    // the tests merely because the retry limit is then never reached.
    if value.is_literal_expr() && program.is_in_node(statement) {
        return None;
    }
    let correction = if value.is_literal_expr() { "-=" } else { "=" };
    suggest_swap(
        program,
        statement,
        between(target, value),
        &[("=", "+="), ("+=", correction), ("-=", "+=")],
    )
}

/// `last - now`.
fn reversed_difference(program: &Program, expression: &Expr) -> Option<Finding> {
    let difference = expression
        .as_bin_op_expr()
        .filter(|it| it.op.is_sub() && last_name(&it.right) == Some("now"))?;
    let correction = format!(
        "{} - {}",
        program.quote(&*difference.right),
        program.quote(&*difference.left)
    );
    let advice = format!("the time that has passed comes out negative: write {correction}");
    Some(Finding::at(expression, advice).repair(Likely, expression, correction))
}

/// `return worker` after the loop that has found `best`.
fn wrong_variable(program: &Program, statement: &Stmt) -> Option<Finding> {
    let value = statement.as_return_stmt()?.value.as_deref()?;
    let repeated = program.previous(statement)?.as_for_stmt()?;
    let (target, _) = program
        .assignments()
        .filter(|(target, _)| contains(repeated, target))
        .max_by_key(|(_, assigned_value)| {
            program.source(assigned_value) == program.source(&*repeated.target)
        })?;
    let pair = (program.quote(value), program.quote(target));
    suggest_swap(program, statement, value.range(), &[pair]).filter(|_| pair.0 != pair.1)
}

/// `counts`, in a handler that never reads `msg.counts`.
fn own_for_received(program: &Program, expression: &Expr) -> Option<Finding> {
    let name = last_name(expression).filter(|_| !is_target(expression))?;
    let message = program.message_name(expression)?;
    let function = program.function_around(expression)?;
    if program.reads(message).any(|read| contains(function, read))
        || !fields(program, expression).contains(&name)
    {
        return None;
    }
    let correction = format!("{message}.{name}");
    suggest_swap(
        program,
        program.parent(expression)?,
        expression.range(),
        &[(program.source(expression), &correction)],
    )
}

/// `table.get(key, 0 + 1)`.
fn misplaced_bracket(program: &Program, call: &ExprCall) -> Option<Finding> {
    last_name(&call.func).filter(|name| *name == "get")?;
    let sum = call.arguments.args.get(1)?.as_bin_op_expr()?;
    let rest = program.quote(between(&*sum.left, after(sum))).trim();
    let advice = format!("{rest} applies only to the default. Move it after the closing bracket");
    Some(Finding::at(sum, advice).repair(
        Likely,
        between(&*sum.left, after(call)),
        format!(") {rest}"),
    ))
}

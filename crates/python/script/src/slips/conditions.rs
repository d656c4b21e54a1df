//! Finds conditions whose outcome is fixed in advance, because a line comes too soon or is missing.

use faultline_run::slip::Confidence::Likely;
use ruff_text_size::Ranged as _;
use rustpython_compiler::ast::{CmpOp, Expr, Stmt, StmtFor, StmtIf};

use super::program::{
    Program, after, assignment, attribute, before, between, contains, is_among, lone_call, variable,
};
use super::state::lookup;
use super::{Finding, Rule};

pub const RULES: &[Rule] = &[
    Rule::Statement(changed_before_test),
    Rule::Statement(best_not_updated),
];

/// The three parts of `left < right`.
fn comparison(expression: &Expr) -> Option<(&Expr, CmpOp, &Expr)> {
    let compared = expression.as_compare_expr()?;
    match (&*compared.ops, &*compared.comparators) {
        ([operator], [right]) => Some((&*compared.left, *operator, right)),
        _ => None,
    }
}

/// The collection and the item in `seen.add(item)`, `seen[item] = ...` or `seen |= {item}`.
fn addition(statement: &Stmt) -> Option<(&Expr, &Expr)> {
    if let Some(call) = lone_call(statement) {
        let (collection, method) = attribute(&call.func)?;
        let item = call.arguments.args.first()?;
        return is_among(method, "add append appendleft setdefault").then_some((collection, item));
    }
    if let Stmt::AugAssign(update) = statement {
        let items = match &*update.value {
            Expr::List(list) if update.op.is_add() => &list.elts,
            Expr::Set(set) if update.op.is_bit_or() => &set.elts,
            _ => return None,
        };
        return Some((&*update.target, items.first()?));
    }
    lookup(assignment(statement)?.0)
}

/// Whether two expressions read the same place, as `table[key]` and `table.get(key, 0)` do.
fn is_same_place(program: &Program, first: &Expr, second: &Expr) -> bool {
    let place = |expression: &Expr| match lookup(expression) {
        Some((table, key)) => (program.source(table), program.source(key)),
        None => (program.source(expression), ""),
    };
    place(first) == place(second)
}

/// If an earlier statement settles a comparison, returns the outcome and a phrase for what the
/// statement did.
fn settled_by(program: &Program, earlier: &Stmt, test: &Expr) -> Option<(bool, &'static str)> {
    let (left, operator, right) = comparison(test)?;
    if matches!(operator, CmpOp::In | CmpOp::NotIn) {
        let (collection, item) = addition(earlier)?;
        let is_added = program.source(item) == program.source(left)
            && program.source(collection) == program.source(right);
        return is_added.then_some((operator == CmpOp::In, "added it"));
    }
    let (target, value) = assignment(earlier)?;
    let is_copy = |copy: &Expr, original: &Expr| {
        is_same_place(program, copy, target)
            && program.source(original) == program.source(value)
            && (value.is_name_expr() || value.is_attribute_expr())
    };
    let is_true = matches!(operator, CmpOp::Eq | CmpOp::GtE | CmpOp::Is | CmpOp::LtE);
    (is_copy(left, right) || is_copy(right, left)).then_some((is_true, "made the two equal"))
}

/// Whether a statement certainly leaves the values in a test as they are.
fn is_unrelated(program: &Program, statement: &Stmt, test: &Expr) -> bool {
    let Some((target, value)) = assignment(statement) else {
        return lone_call(statement).is_some_and(|call| {
            program.node_method(call).is_some() || variable(&call.func) == Some("print")
        });
    };
    // The assigned value could still affect the test: other handlers run during an `await`, and a
    // called function may change anything.
    let has_effects = |part: &Expr| match part {
        Expr::Call(_) => lookup(part).is_none(),
        _ => part.is_await_expr() || part.is_yield_expr(),
    };
    if program.expressions_in(value).any(has_effects) {
        return false;
    }
    let changed = lookup(target).map_or(target, |(table, _)| table);
    !program
        .expressions_in(test)
        .any(|part| program.source(part) == program.source(changed))
}

/// `seen.add(x)` and then `if x not in seen:`, or `last = n` and then `if n > last:`.
fn changed_before_test(program: &Program, statement: &Stmt) -> Option<Finding> {
    let branch = statement.as_if_stmt()?;
    let mut change = program.previous(statement)?;
    let (test, (is_true, effect)) = loop {
        let settled = program
            .expressions_in(&*branch.test)
            .find_map(|test| Some((test, settled_by(program, change, test)?)));
        match settled {
            Some(settled) => break settled,
            None if is_unrelated(program, change, &branch.test) => {
                change = program.previous(change)?;
            }
            None => return None,
        }
    };
    let is_negated = (branch.test.as_unary_op_expr())
        .is_some_and(|negation| negation.op.is_not() && negation.operand.range() == test.range());
    // Move the earlier statement into the branch that can never run while that statement comes
    // first. If that branch would be an `else` and there is none, move it below the `if`.
    let otherwise = branch.elif_else_clauses.first();
    let (place, block) = match otherwise.filter(|clause| clause.test.is_none()) {
        _ if is_true == is_negated => ("inside the if", Some(&branch.body)),
        Some(clause) => ("under the else", Some(&clause.body)),
        None => ("below the if and its block", None),
    };
    let (gap, separator) = match block.and_then(|block| block.first()) {
        Some(first) if program.new_line(first).trim().is_empty() => {
            (before(first), program.new_line(first))
        }
        Some(first) => (before(first), "; ".to_owned()),
        None => (after(statement), String::new()),
    };
    let lead = if block.is_some() {
        String::new()
    } else {
        program.new_line(statement)
    };
    let moved = format!(
        "pass{}{lead}{}{separator}",
        program.source(between(change, gap)),
        program.source(change)
    );
    let line = program.line(change);
    let advice = format!(
        "{} is {} true, because line {line} has just {effect}. Test first: move line {line} {place}",
        program.quote(test),
        if is_true { "always" } else { "never" }
    );
    Some(Finding::at(test, advice).repair(Likely, change.range().cover(gap), moved))
}

/// A loop that looks for the best item, but keeps only the item or only its score.
fn best_not_updated(program: &Program, statement: &Stmt) -> Option<Finding> {
    let branch = statement.as_if_stmt()?;
    let search = program
        .statements()
        .filter_map(Stmt::as_for_stmt)
        .rfind(|search| contains(search, statement))?;
    let first = branch.body.first()?;
    assignment(first)?;
    let (place, problem, update) =
        stale_score(program, search, branch).or_else(|| stale_item(program, search, branch))?;
    let advice = format!(
        "{problem}. Inside the if on line {}, add {update}",
        program.line(statement)
    );
    Some(Finding::at(place, advice).repair(Likely, before(first), format!("{update}; ")))
}

/// Whether a variable is set before a loop, in the same function, but never within it.
fn is_left_unchanged(program: &Program, search: &StmtFor, name: &str) -> bool {
    let Some(function) = program.function_around(search) else {
        return false;
    };
    let is_start = |write: &Expr| contains(function, write) && write.end() <= search.start();
    program.writes(name).any(is_start) && !program.writes(name).any(|write| contains(search, write))
}

/// Finds a best-so-far score that a loop never updates. Returns that variable, a description of the
/// problem, and the missing assignment.
fn stale_score<'a>(
    program: &Program<'a>,
    search: &StmtFor,
    branch: &StmtIf,
) -> Option<(&'a Expr, String, String)> {
    let (left, _, right) = program
        .expressions_in(&*branch.test)
        .filter_map(comparison)
        .find(|(_, operator, _)| is_ordering(*operator))?;
    [(right, left), (left, right)]
        .into_iter()
        .find_map(|(best, score)| {
            let name = variable(best).filter(|name| is_left_unchanged(program, search, name))?;
            let problem =
                format!("{name} never changes, so every item is compared with its first value");
            let update = format!("{name} = {}", program.source(score));
            (!score.is_literal_expr()).then_some((best, problem, update))
        })
}

/// Like [`stale_score`], for the variable that is returned after the loop.
fn stale_item<'a>(
    program: &Program<'a>,
    search: &StmtFor,
    branch: &StmtIf,
) -> Option<(&'a Expr, String, String)> {
    let item = variable(&search.target)?;
    let result = program
        .results(program.function_around(search)?)
        .find(|result| result.start() > search.end())?;
    let name = variable(result).filter(|name| is_left_unchanged(program, search, name))?;
    let compares = program
        .expressions_in(&*branch.test)
        .filter_map(comparison)
        .any(|(_, operator, _)| is_ordering(operator));
    let problem = format!("{name} never changes, so its first value is always returned");
    compares.then(|| (result, problem, format!("{name} = {item}")))
}

fn is_ordering(operator: CmpOp) -> bool {
    matches!(operator, CmpOp::Gt | CmpOp::GtE | CmpOp::Lt | CmpOp::LtE)
}

//! Finds state that a program loses between calls, or in a crash.

use faultline_run::slip::Confidence::{Likely, Possible};
use ruff_text_size::Ranged as _;
use rustpython_compiler::ast::{Expr, Stmt};

use super::program::{
    Program, after, assignment, attribute, before, is_among, is_target, last_name, own_attribute,
    string, variable,
};
use super::{Finding, Rule};

pub const RULES: &[Rule] = &[
    Rule::Expression(replaced_member),
    Rule::Statement(reset),
    Rule::Expression(unquoted_key),
    Rule::Statement(never_saved),
    Rule::Expression(stale_time),
    Rule::Expression(empty_disk),
];

/// The most variables that one repair moves out of a function.
const TABLES_MAX: usize = 8;

/// The table and the key in `table[key]`, `table.get(key)` or `table.setdefault(key)`.
pub fn lookup(expression: &Expr) -> Option<(&Expr, &Expr)> {
    match expression {
        Expr::Subscript(it) => Some((&it.value, &it.slice)),
        Expr::Call(call) => {
            let (table, _) =
                attribute(&call.func).filter(|(_, name)| is_among(name, "get setdefault"))?;
            Some((table, call.arguments.args.first()?))
        }
        _ => None,
    }
}

/// The key that is looked up on the disk.
pub fn disk_key(expression: &Expr) -> Option<&Expr> {
    let (table, key) = lookup(expression)?;
    (own_attribute(table)? == "disk").then_some(key)
}

/// Whether a value is the same every time, such as `0`, `{}` or `Bucket()`.
fn is_fresh(program: &Program, value: &Expr) -> bool {
    match value {
        Expr::Dict(_) | Expr::DictComp(_) | Expr::List(_) => true,
        Expr::Call(call) => last_name(&call.func).is_some_and(|name| {
            // With an argument, these copy a value that may change from call to call.
            is_among(name, "Counter deque dict list set") && call.arguments.args.is_empty()
                || name == "defaultdict"
                || program.has_class(name)
        }),
        _ => value.is_number_literal_expr(),
    }
}

/// `self.disk = {}`, or `self.id = 0`.
fn replaced_member(program: &Program, expression: &Expr) -> Option<Finding> {
    let name = own_attribute(expression)
        .filter(|_| is_target(expression) && program.is_in_node(expression))?;
    let advice = match name {
        "disk" => "self.disk cannot be replaced, and exists already. Store values in it, as in \
             self.disk[\"name\"] = value"
            .to_owned(),
        "id" | "neighbours" | "now" => {
            format!("self.{name} is one of the node's built-in attributes. Give yours another name")
        }
        _ => return None,
    };
    let is_cause = if name == "id" {
        program.statement_around(expression)?.is_aug_assign_stmt()
            && program.raised_at(expression, "TypeError|+=|str|int")
    } else {
        program.raised_at(expression, "AttributeError|set") && !program.raised("has no attribute")
    };
    Some(Finding::at(expression, advice).explains(is_cause))
}

/// A first value that is assigned again at every call, or at every restart.
fn reset(program: &Program, statement: &Stmt) -> Option<Finding> {
    let (target, value) = assignment(statement).filter(|(_, value)| is_fresh(program, value))?;
    let function = program
        .statement_around(statement)?
        .as_function_def_stmt()?;
    let name = function.name.as_str();
    let code = program.quote(target);
    let source = program.source(statement);
    let is_start = is_among(name, "__init__ begin on_start");
    if let Some((table, key)) = lookup(target) {
        let correction = format!(
            "{}.setdefault({}, {})",
            program.quote(table),
            program.quote(key),
            program.quote(value)
        );
        let problem = if is_start {
            disk_key(target).map(|_| {
                format!("{name} erases what was saved, because it also runs after a crash")
            })?
        } else {
            format!("{code} starts afresh at every call")
        };
        let advice = format!("{problem}. To set it only the first time, write {correction}");
        return Some(Finding::at(statement, advice).repair(Likely, statement, correction));
    }
    if let Some(member) = own_attribute(target) {
        if !is_start {
            let advice = format!(
                "{code} starts afresh at every call of {name}. Give it its first value only \
             once, at the start"
            );
            return Some(Finding::at(statement, advice).repair(
                Likely,
                before(statement),
                format!("if not hasattr(self, \"{member}\"): "),
            ));
        }
        let key = program
            .assignments()
            .filter(|(_, saved)| program.source(saved) == code)
            .find_map(|(place, _)| disk_key(place))?;
        let correction = format!(
            "self.disk.get({}, {})",
            program.quote(key),
            program.quote(value)
        );
        let advice = format!(
            "{code} starts afresh after a crash, although it was saved. Read it back: \
             {code} = {correction}"
        );
        return Some(Finding::at(statement, advice).repair(Likely, value, correction));
    }
    let is_constant = value.is_literal_expr() && program.writes(code).count() == 1;
    variable(target).filter(|_| is_among(name, "allow pick") && !is_constant)?;
    // The repair must move all the function's tables out together, or the others would still be
    // reset.
    let is_table = |line: &&Stmt| {
        assignment(line)
            .is_some_and(|(target, value)| target.is_name_expr() && is_fresh(program, value))
    };
    let tables = function
        .body
        .iter()
        .filter(|line| line.start() >= statement.start())
        .take_while(is_table);
    let mut above = String::new();
    let mut rest = program.source(function).to_owned();
    for table in tables.take(TABLES_MAX) {
        above.extend([program.source(table), "\n"]);
        rest = rest.replacen(
            program.source(table),
            &format!("global {}", program.source(assignment(table)?.0)),
            1,
        );
    }
    let global = if source.ends_with(char::is_numeric) {
        format!(", and write global {code} here")
    } else {
        String::new()
    };
    let advice = format!(
        "{code} starts afresh at every call of {name}. Move whatever must be \
             remembered above the def{global}"
    );
    Some(Finding::at(statement, advice).repair(Likely, function, above + &rest))
}

/// A value that is read from a table and changed, but never put back.
fn never_saved(program: &Program, statement: &Stmt) -> Option<Finding> {
    let (target, value) = assignment(statement)?;
    let (table, key) = program.expressions_in(value).find_map(lookup)?;
    let copy = program.quote(target);
    let place = format!("{}[{}]", program.quote(table), program.quote(key));
    let is_disk = own_attribute(table) == Some("disk");
    if !is_disk && !program.is_global(variable(table)?) || lookup(target).is_some() {
        return None;
    }
    let advice = format!(
        "{copy} is read from {}, but its new value is never stored there. After \
             changing it, write {place} = {copy}",
        program.quote(table)
    );
    let is_change = |line: &&Stmt| {
        line.as_aug_assign_stmt()
            .is_some_and(|it| contains_name(copy, program.source(&*it.target)))
    };
    let change = program
        .statements()
        .rfind(is_change)
        .or(value.is_bin_op_expr().then_some(statement))?;
    Some(Finding::at(statement, advice).repair(
        Likely,
        after(change),
        format!("; {place} = {copy}"),
    ))
}

fn contains_name(targets: &str, name: &str) -> bool {
    targets.split(',').any(|target| target.trim() == name)
}

/// `now - self.updated`, where `self.updated` never moves on.
fn stale_time(program: &Program, expression: &Expr) -> Option<Finding> {
    let elapsed = expression.as_bin_op_expr().filter(|it| {
        it.op.is_sub() && variable(&it.left) == Some("now") && !it.right.is_literal_expr()
    })?;
    let statement = program
        .statement_around(expression)
        .filter(|around| around.is_assign_stmt() || around.is_aug_assign_stmt())?;
    let since = program.quote(&*elapsed.right);
    let advice =
        format!("the same time is counted again at the next call. Afterwards, write {since} = now");
    Some(Finding::at(expression, advice).repair(
        Possible,
        after(statement),
        format!("; {since} = now"),
    ))
}

/// `self.disk[count] = count`.
fn unquoted_key(program: &Program, expression: &Expr) -> Option<Finding> {
    let key = lookup(expression)?.1;
    let name = last_name(key)?;
    program
        .expressions()
        .filter_map(lookup)
        .find(|(_, other)| string(other) == Some(name))?;
    let correction = format!("\"{name}\"");
    let advice = format!("without quotes, the key is the value of {name}: write {correction}");
    Some(Finding::at(key, advice).repair(Likely, key, correction))
}

/// `self.disk["counts"]` before anything has been saved.
fn empty_disk(program: &Program, expression: &Expr) -> Option<Finding> {
    let key = disk_key(expression).and_then(string)?;
    let symptom = format!("KeyError: '{key}'");
    let is_updated =
        is_target(expression) && program.statement_around(expression)?.is_aug_assign_stmt();
    let is_missing = program.class_at(expression).is_none()
        && (program.raised_by_exactly(expression, &symptom)
            || is_updated && program.raised_at(expression, &symptom));
    let advice = format!(
        "the disk has no \"{key}\" yet. Give it a first value in on_start, with \
             self.disk.setdefault(\"{key}\", ...)"
    );
    Some(Finding::at(expression, advice).explains(is_missing))
}

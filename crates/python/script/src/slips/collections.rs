//! Finds lists, sets and dicts that are mistaken for each other, or for their items.

use faultline_run::slip::Confidence::Likely;
use ruff_text_size::Ranged as _;
use rustpython_compiler::ast::{Expr, ExprCall, Stmt};

use super::program::{
    IN_PLACE_METHODS, Program, SERVER_FIELDS, assignment, attribute, is_among, is_target,
    last_name, string, variable,
};
use super::state::lookup;
use super::{Finding, Rule};
use crate::messages::nearest;

pub const RULES: &[Rule] = &[
    Rule::Call(result_of_change),
    Rule::Statement(wrong_literal),
    Rule::Call(wrong_default),
    Rule::Call(sum_of_keys),
    Rule::Expression(wrong_iterable),
    Rule::Expression(wrong_access),
    Rule::Expression(wrong_index),
    Rule::Expression(misspelt_key),
];

/// `seen = seen.add(x)`, or `messages=values.sort()`.
fn result_of_change(program: &Program, call: &ExprCall) -> Option<Finding> {
    let (owner, name) = attribute(&call.func)?;
    if !is_among(name, IN_PLACE_METHODS)
        || program.function(name).is_some()
        || program.is_discarded(call)
        || program.parent(call).is_some_and(Expr::is_lambda_expr)
    {
        return None;
    }
    let (remedy, repaired) = match name {
        "sort" => (
            "For a sorted copy, write sorted(...)",
            format!(
                "sorted({}, {}",
                program.source(owner),
                program.source(&call.arguments).strip_prefix('(')?
            ),
        ),
        _ => (
            "Call it on a line of its own, without using its result",
            format!("({} or {})", program.source(call), program.source(owner)),
        ),
    };
    let advice = format!(".{name}() changes the collection in place, and returns None. {remedy}");
    Some(
        Finding::at(call, advice)
            .explains(program.raised_near(call, "NoneType"))
            .repair(Likely, call, repaired),
    )
}

/// `{}` for an empty set, `[]` for a dict, or a comma that makes a tuple.
fn wrong_literal(program: &Program, statement: &Stmt) -> Option<Finding> {
    let value = match statement {
        Stmt::Return(it) => it.value.as_deref()?,
        Stmt::AugAssign(it) => &it.value,
        _ => assignment(statement)?.1,
    };
    let (advice, class, correction) = match value {
        Expr::Tuple(it) if !it.parenthesized && it.len() == 1 => {
            let finding = Finding::at(
                it,
                "the comma at the end makes the value a tuple: remove it",
            );
            return Some(finding.explains(program.raised_near(it, "tuple")).repair(
                Likely,
                it,
                format!("({})", program.source(&it.elts[0])),
            ));
        }
        Expr::Dict(it) if it.is_empty() && program.raised("attribute 'append'") => {
            ("{} makes a dict. For an empty list, write []", "dict", "[]")
        }
        Expr::Dict(it) if it.is_empty() && program.raised("attribute 'add'") => (
            "{} makes a dict. For an empty set, write set()",
            "dict",
            "set()",
        ),
        Expr::Tuple(it) if it.is_empty() && program.raised("attribute 'add'") => (
            "() makes a tuple, which cannot change. For an empty set, write set()",
            "tuple",
            "set()",
        ),
        Expr::Tuple(it) if it.is_empty() && program.raised("attribute 'append'") => (
            "() makes a tuple, which cannot change. For an empty list, write []",
            "tuple",
            "[]",
        ),
        Expr::List(it)
            if it.is_empty()
                && (program.raised("attribute 'get'") || program.raised("list indices|'str'")) =>
        {
            (
                "[] makes a list, whose items have numbers. To look them up by name, use a dict: {}",
                "list",
                "{}",
            )
        }
        _ => return None,
    };
    // Any use that suits the literal's type shows that the type is intended.
    let type_methods = match class {
        "dict" => "get items keys setdefault values",
        "list" => "append extend insert sort",
        _ => "",
    };
    let is_type_intended = program
        .reads(program.source(assignment(statement)?.0))
        .any(|read| match program.parent(read) {
            Some(Expr::Subscript(_)) => class == "dict",
            parent => {
                (parent.and_then(attribute)).is_some_and(|(_, name)| is_among(name, type_methods))
            }
        });
    let is_cause = !is_type_intended && program.is_refused(value, class);
    Some(
        Finding::at(value, advice)
            .explains(is_cause)
            .fix(value, correction),
    )
}

/// `setdefault("counts", [])`, or `defaultdict(Bucket())`.
fn wrong_default(program: &Program, call: &ExprCall) -> Option<Finding> {
    match (last_name(&call.func)?, &*call.arguments.args) {
        ("defaultdict", [value]) => {
            let advice = format!(
                "defaultdict needs a function that makes each new value: write defaultdict(lambda: {})",
                program.quote(value)
            );
            Some(Finding::at(value, advice).explains(program.raised_by_exactly(call, "callable")))
        }
        ("setdefault", [key, rest @ ..]) if !rest.iter().any(Expr::is_dict_expr) => {
            let arguments = format!("({}, {{}})", program.quote(key));
            let advice = format!(
                "the first value is not a dict, but is used as one: write setdefault{arguments}"
            );
            Some(Finding::at(call, advice).repair(Likely, &call.arguments, arguments))
        }
        ("get", [key]) => {
            let advice = format!(
                ".get() returns None for a missing key. Give it a default, as in .get({}, ...)",
                program.quote(key)
            );
            // A missing key is not proven if the program stores `None` anywhere, or if the call's
            // result could be read at the error, which means that the key was there with `None` as
            // its value.
            let stores_none = (program.assignments()).any(|(target, value)| {
                (target.is_subscript_expr() || value.is_dict_expr() || value.is_dict_comp_expr())
                    && program
                        .expressions_in(value)
                        .any(Expr::is_none_literal_expr)
            });
            let call_expression = program.expressions_in(call).next()?;
            let is_cause = !stores_none
                && program.class_at(call).is_none()
                && program.is_refused(call_expression, "NoneType");
            Some(Finding::at(call, advice).explains(is_cause))
        }
        _ => None,
    }
}

/// `sum(counts)`, which adds up the keys.
fn sum_of_keys(program: &Program, call: &ExprCall) -> Option<Finding> {
    variable(&call.func).filter(|name| *name == "sum")?;
    let summed = call.arguments.args.first()?;
    let table = match summed.as_call_expr().and_then(|it| attribute(&it.func)) {
        Some((table, "items" | "keys")) => table,
        Some((_, "get")) => summed,
        _ if last_name(summed).is_some() || summed.is_subscript_expr() => summed,
        _ => return None,
    };
    let code = program.quote(table);
    let (problem, correction) = if program.is_key(table) {
        (
            "cannot add characters. To add their codes",
            format!("sum(ord(char) for char in {code})"),
        )
    } else {
        (
            "reads a dict's keys. To add its values",
            format!("sum({code}.values())"),
        )
    };
    let advice = format!("sum() {problem}, write {correction}");
    let is_cause = ["'int' and 'str'", "'int' and 'tuple'"]
        .iter()
        .any(|symptom| program.raised_by_exactly(call, symptom));
    Some(
        Finding::at(call, advice)
            .explains(is_cause)
            .fix(call, correction),
    )
}

/// `for name, count in counts:`, or `for i in len(key):`.
fn wrong_iterable(program: &Program, expression: &Expr) -> Option<Finding> {
    let (target, _) = program
        .loops()
        .find(|(_, items)| items.range() == expression.range())?;
    let code = program.quote(expression);
    if program.raised_by_exactly(expression, "'int' object is not iterable") {
        // Suggest `range()` only for a literal or `len(...)`. Any other value that is a number may
        // have been meant to be a list.
        if !code.starts_with("len(") && !expression.is_number_literal_expr() {
            let advice = format!("{code} is one number, so a loop cannot run over it");
            return Some(
                Finding::at(expression, advice)
                    .explains(program.class_at(expression) == Some("int")),
            );
        }
        let advice =
            format!("a loop cannot run over a number. To count up to it, write range({code})");
        return Some(Finding::cause(expression, advice).fix(expression, format!("range({code})")));
    }
    let pair = target.as_tuple_expr().filter(|it| it.len() == 2)?;
    let table = match expression.as_call_expr() {
        Some(call) => {
            attribute(&call.func)
                .filter(|(_, name)| is_among(name, "keys values"))?
                .0
        }
        None => expression,
    };
    let is_unpacking = program.raised_at(expression, "unpack");
    if program.is_key(table) || code == "workers" {
        let advice = format!(
            "the loop gets one item at a time. To get its index too, write enumerate({code})"
        );
        return Some(
            Finding::at(expression, advice)
                .explains(is_unpacking)
                .fix(expression, format!("enumerate({code})")),
        );
    }
    // A loop such as `for name, count in counts` does not fail at once on a key such as "n1", which
    // unpacks into two characters. The error then comes where `count` is used.
    let is_split = program.raised("TypeError|'str'|'int'")
        && program
            .reads(program.source(&pair.elts[1]))
            .any(|read| program.raised_at(read, "TypeError"));
    let items = format!("{}.items()", program.quote(table));
    let advice = format!(
        "the loop expects pairs. To get a dict's keys together with its values, write {items}"
    );
    let finding = Finding::at(expression, advice)
        .explains((is_unpacking || is_split) && program.is_in_node(expression));
    Some(finding.repair(Likely, expression, items))
}

/// `self.disk.count`, `workers.active`, or `seen.update(3)`.
fn wrong_access(program: &Program, expression: &Expr) -> Option<Finding> {
    let (owner, name) = attribute(expression).filter(|_| program.raised_at(expression, "Error"))?;
    let code = program.quote(owner);
    let lacks = |class: &str| {
        let symptom = format!("{class}' object has no attribute '{name}'");
        // The compiler records no exact place in a chain such as `self.timer.cancel`.
        let suspects = (program.expressions()).filter(|other| {
            attribute(other).is_some_and(|(_, field)| field == name)
                && program.raised_at(other, &symptom)
        });
        suspects.count() == 1 || program.raised_by_exactly(expression, &symptom)
    };
    let refuses = |symptom| {
        let call = program.parent(expression).and_then(Expr::as_call_expr);
        call.is_some_and(|call| program.raised_by_exactly(call, symptom))
    };
    let class = program.class_at(owner);
    let is_server_field = is_among(name, SERVER_FIELDS) && program.function("pick").is_some();
    let advice = match name {
        "update" if class == Some("set") && refuses("'int' object is not iterable") => format!(
            ".update() takes a collection. To put one value in a set, write {code}.add(value)"
        ),
        "extend" if class == Some("list") && refuses("'int' object is not iterable") => {
            format!(".extend() takes a collection. For one value, write {code}.append(value)")
        }
        "add" if refuses("unhashable type: 'list'") => format!(
            "a set cannot hold a list. To add each of its values, write {code}.update(values); to \
             keep them together, {code}.add(tuple(values))"
        ),
        "put" | "save" | "set" | "write" if lacks("dict") => {
            format!("{code} is a dict. To store a value, write {code}[key] = value")
        }
        _ if lacks("dict") && !program.is_called(expression) => {
            let correction = format!("{code}[\"{name}\"]");
            let advice =
                format!("{code} is a dict, whose entries take square brackets: write {correction}");
            return Some(Finding::cause(expression, advice).fix(expression, correction));
        }
        _ if lacks("list") && is_server_field => format!(
            "{code} is the whole list. Read .{name} of one server in it, such as the \
             variable of your loop or lambda"
        ),
        _ if lacks("int") && is_server_field => format!("{code} is a number, not a server"),
        "cancel" if lacks("function") || lacks("method") => {
            format!("{code} is a method. Keep the timer that self.after returns, and cancel that")
        }
        "cancel" if lacks("NoneType") => format!(
            "{code} is None here. Keep the timer with {code} = self.after(...), and \
             cancel it only if {code} is not None"
        ),
        _ => return None,
    };
    Some(Finding::cause(expression, advice))
}

/// `key[char]` in a loop over `key`.
fn wrong_index(program: &Program, expression: &Expr) -> Option<Finding> {
    let indexed = (expression.as_subscript_expr())
        .filter(|indexed| program.raised_by_exactly(indexed, "indices must be"))?;
    let items = program.quote(&*indexed.value);
    let index = program.quote(&*indexed.slice);
    let is_item = program
        .loops()
        .any(|(item, all)| program.source(item) == index && program.source(all) == items);
    let advice = format!(
        "{index} is already an item, not its index: write {index} instead of {items}[{index}]"
    );
    let finding = Finding::at(expression, advice).fix(expression, index);
    Some(finding.explains(is_item || items == "workers" && program.raised("struct")))
}

/// "count" in one place and "counts" in another.
fn misspelt_key(program: &Program, expression: &Expr) -> Option<Finding> {
    let key = lookup_key(expression)?;
    let name = string(key)?;
    let literals = program
        .expressions()
        .filter_map(Expr::as_dict_expr)
        .flat_map(|it| it.iter_keys().flatten());
    let keys: Vec<_> = program
        .expressions()
        .filter_map(lookup_key)
        .chain(literals)
        .collect();
    let near = nearest(name, keys.iter().filter_map(|used| string(used)))?;
    let other = keys.iter().find(|used| string(used) == Some(near))?;
    let advice = format!(
        "the key is \"{name}\", but on line {} it is \"{near}\". If they are the same thing, use one spelling",
        program.line(other)
    );
    // It is not a misspelling if the keys belong to different tables, or if both are stored.
    let table = program.source(lookup(expression)?.0);
    let uses = |key_name| {
        program.expressions().filter(move |part| {
            lookup(part).is_some_and(|(other, key)| {
                program.source(other) == table && string(key) == Some(key_name)
            })
        })
    };
    let is_lone = uses(name).count() == 1 || uses(near).count() > 0 && uses(near).all(is_target);
    let is_cause = is_lone && program.raised_by_access(expression, &format!("KeyError: '{name}'"));
    let finding = Finding::at(key, advice).explains(is_cause);
    Some(finding.repair(Likely, key, program.source(other)))
}

fn lookup_key(expression: &Expr) -> Option<&Expr> {
    Some(lookup(expression)?.1)
}

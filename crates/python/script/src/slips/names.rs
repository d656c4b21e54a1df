//! Finds names that lack `self.`, `msg.` or quotes, or that have not been given a value.

use faultline_run::slip::Confidence::Likely;
use ruff_text_size::Ranged as _;
use rustpython_compiler::ast::{Expr, Stmt, StmtFunctionDef};

use super::messaging::{fields, is_node_name, sent_type};
use super::program::{
    NODE_ATTRIBUTES, NODE_METHODS, Program, SERVER_FIELDS, assignment, attribute, before, contains,
    is_among, is_target, last_name, lone_call, own_attribute, string, variable,
};
use super::scope::locals;
use super::state::disk_key;
use super::timers::timer_kind;
use super::{Finding, Rule};
use crate::messages::nearest;
use crate::vm::import::is_available;

pub const RULES: &[Rule] = &[
    Rule::Expression(unknown_name),
    Rule::Expression(unknown_attribute),
    Rule::Expression(bare_id),
    Rule::Statement(lost_assignment),
];

/// Whether `self.name` exists in the class around a part.
fn is_member(program: &Program, part: &Expr, name: &str) -> bool {
    let Some(class) = program.class_around(part) else {
        return false;
    };
    let is_inherited = is_among(name, NODE_METHODS) || is_among(name, NODE_ATTRIBUTES);
    is_inherited && program.is_node(class)
        || program
            .function(name)
            .and_then(|method| program.class_of(method))
            .is_some_and(|owner_class| owner_class.range == class.range)
        || program
            .writes(&format!("self.{name}"))
            .any(|write| contains(class, write))
        || class
            .body
            .iter()
            .filter_map(assignment)
            .any(|(target, _)| variable(target) == Some(name))
}

/// The name that a `NameError` or an `UnboundLocalError` is about.
fn unknown_name(program: &Program, expression: &Expr) -> Option<Finding> {
    let name = variable(expression).filter(|_| program.raised_at(expression, "Error"))?;
    let unknown = program
        .quoted_after("NameError: name")
        .or(program.quoted_after("local variable"))?;
    if name != unknown
        || is_available(name)
        || program.is_global(name) && !is_member(program, expression, name)
    {
        return None;
    }
    let Some(function) = program.function_around(expression) else {
        let advice = format!(
            "{name} is used outside any method. Put the line inside one, indented further \
             than its def"
        );
        return Some(Finding::at(expression, advice).explains(is_among(name, "self msg")));
    };
    let is_local = program.writes(name).any(|write| contains(function, write));
    let is_set_here = program.assignments().any(|(target, value)| {
        variable(target) == Some(name)
            && contains(function, target)
            && !program.reads(name).any(|read| contains(value, read))
    });
    // If the function sets this variable, or a similarly named one, the likelier cause is a branch
    // that did not run or a misspelling. Python's error gets a general hint for those, so skip the
    // rules below.
    if is_set_here
        || !is_member(program, expression, name)
            && nearest(name, locals(program, function)).is_some()
    {
        return unknown_item(program, expression, function);
    }
    let parent = program.parent(expression);
    let is_owner = parent.is_some_and(Expr::is_attribute_expr);
    let message = program.message_name(expression);
    let is_method = function.parameters.includes("self");
    let is_field = message.is_some() && fields(program, expression).contains(&name);
    let is_key = program.calls().any(|call| {
        let key = call
            .arguments
            .args
            .first()
            .filter(|_| program.source(call).starts_with("self.disk."));
        sent_type(call)
            .or(key)
            .is_some_and(|argument| argument.range() == expression.range())
    }) || parent
        .and_then(Expr::as_subscript_expr)
        .is_some_and(|it| own_attribute(&it.value) == Some("disk"));
    let elsewhere = program
        .assignments()
        .find(|(target, _)| variable(target) == Some(name));
    let on_disk = format!("self.disk[\"{name}\"]");
    let is_on_disk = program
        .expressions()
        .any(|part| disk_key(part).and_then(string) == Some(name));
    let is_attribute = is_method && is_member(program, expression, name);
    // Repair every use on the line, or the next one would raise the same error.
    let replaced = |advice: String, correction: &str| {
        let uses = (program.expressions())
            .filter(|other| variable(other) == Some(name) && program.raised_at(other, ""));
        let finding = Finding::cause(expression, advice);
        Some(uses.fold(finding, |finding, other| finding.fix(other, correction)))
    };
    let advice = match message {
        _ if name == "self" && program.class_around(expression).is_none() => {
            format!(
                "{} is a plain function, so it has no self. Keep what it must remember in a \
             variable outside it",
                function.name
            )
        }
        _ if (is_key || is_node_name(name))
            && elsewhere.is_none()
            && !is_attribute
            && !is_field =>
        {
            format!("{name} needs quotes to be a string: write \"{name}\"")
        }
        Some(message) if is_field && is_attribute && !is_target(expression) => format!(
            "write self.{name} for the node's own value, or {message}.{name} for the message's"
        ),
        _ if is_attribute => format!("self. is missing: write self.{name}"),
        _ if is_local => return None,
        _ if is_method && is_owner && is_among(name, "node this") => {
            return replaced(format!("write self instead of {name}"), "self");
        }
        Some(message) if is_field && is_on_disk => format!(
            "write {on_disk} for the node's own value, or {message}.{name} for the message's"
        ),
        _ if is_on_disk => {
            let advice = format!(
                "{name} has not been read from the disk in this method: write {name} = {on_disk} first"
            );
            return replaced(advice, &on_disk).map(Finding::partial);
        }
        Some(message) if is_among(name, "m message msg req request") && (is_owner || !is_field) => {
            let advice = format!(
                "the message is called {message}, as in the def on line {}: write {message} \
                 instead of {name}",
                program.line(&function.name)
            );
            return replaced(advice, message);
        }
        Some(message) if is_field => {
            let correction = format!("{message}.{name}");
            return replaced(
                format!("{name} is a field of the message: write {correction}"),
                &correction,
            );
        }
        None if name == "msg" && is_method => format!(
            "{} has no parameter msg, which only a message's handler is given. Pass it \
             what it needs, or keep that in an attribute",
            function.name
        ),
        _ if elsewhere.is_some() => {
            let remedy = if is_method {
                format!("To share it, write self.{name} in both places")
            } else {
                "Pass it as an argument, or create it outside the functions".to_owned()
            };
            format!(
                "{name} is unknown, because the variable on line {} exists only where it is \
             set. {remedy}",
                program.line(elsewhere?.0)
            )
        }
        _ => return unknown_item(program, expression, function),
    };
    Some(Finding::cause(expression, advice))
}

/// `worker.active` where there is only `workers`, or `active` alone.
fn unknown_item(
    program: &Program,
    expression: &Expr,
    function: &StmtFunctionDef,
) -> Option<Finding> {
    let name = variable(expression)?;
    let lambda = program
        .expressions()
        .filter_map(Expr::as_lambda_expr)
        .rfind(|lambda| contains(lambda, expression));
    let item = lambda
        .and_then(|lambda| Some(lambda.parameters.as_ref()?.iter().next()?.name().as_str()))
        .or_else(|| {
            let (item, _) = program.loops().find(|(item, _)| contains(function, item))?;
            variable(item)
        });
    let field = program
        .parent(expression)
        .and_then(attribute)
        .map(|(_, field)| field);
    let is_server = field.is_some_and(|field| is_among(field, SERVER_FIELDS));
    let advice = match item {
        Some(item) if is_among(name, SERVER_FIELDS) => {
            let advice = format!("{name} is a field of a server: write {item}.{name}");
            return Some(
                Finding::cause(expression, advice).fix(before(expression), format!("{item}.")),
            );
        }
        _ if !is_server || !is_among(name, "item server w worker") => return None,
        Some(item) if item != name => {
            let advice = format!("each item is called {item} here, not {name}");
            let uses = program
                .reads(name)
                .filter(|other| program.raised_at(other, ""));
            return Some(
                uses.fold(Finding::cause(expression, advice), |finding, other| {
                    finding.fix(other, item)
                }),
            );
        }
        _ => format!(
            "nothing says which server {name} is. Loop over them, as in for {name} in workers:"
        ),
    };
    Some(Finding::cause(expression, advice))
}

/// The attribute of `self` that an `AttributeError` is about.
fn unknown_attribute(program: &Program, expression: &Expr) -> Option<Finding> {
    let name = own_attribute(expression)
        .filter(|name| program.quoted_after("has no attribute") == Some(name))?;
    let class = program.class_around(expression)?;
    let function = program.function_around(expression)?;
    program
        .raised_by_access(expression, &format!("'{}' object", class.name))
        .then_some(())?;
    let replaced = |advice: String, correction: &str| {
        let uses = (program.expressions())
            .filter(|other| own_attribute(other) == Some(name) && program.raised_at(other, ""));
        let finding = Finding::cause(expression, advice);
        Some(uses.fold(finding, |finding, other| finding.fix(other, correction)))
    };
    let start = if program.is_node(class) {
        "on_start"
    } else {
        "__init__"
    };
    let is_updated =
        |target: &Expr| (program.statement_around(target)).is_some_and(Stmt::is_aug_assign_stmt);
    let targets =
        || (program.expressions_in(class)).filter(|part| is_target(part) && !is_updated(part));
    let setting = targets()
        .find(|target| own_attribute(target) == Some(name) && !program.raised_at(target, "Error"));
    let local = targets().find(|target| variable(target) == Some(name));
    let is_early = |target: &Expr| {
        program
            .function_around(target)
            .is_some_and(|it| is_among(&it.name, "__init__ begin on_start"))
    };
    if let Some(local) = local.filter(|target| setting.is_none() || is_early(target)) {
        if contains(function, local) && local.start() < expression.start() {
            let advice = format!(
                "{name} is set without self. on line {}, so read it as plain {name} too",
                program.line(local)
            );
            return replaced(advice, name);
        }
        // A local variable that its own method goes on to read is probably meant to be local.
        let owner = program.function_around(local);
        if owner.is_some_and(|owner| {
            !program.reads(name).any(|read| contains(owner, read)) || is_early(local)
        }) {
            let advice = format!(
                "{name} is a local variable, which is lost when the method ends: write \
                 self.{name} there"
            );
            let finding = Finding::cause(local, advice).partial();
            return Some(finding.fix(before(local), format!("self.{name} = ")));
        }
    }
    let others = targets().filter(|target| setting.is_none() || is_early(target));
    let reads = |name| program.reads(&format!("self.{name}")).count();
    // If both names are in regular use, they are two different attributes rather than a
    // misspelling.
    if let Some(near) = nearest(name, others.filter_map(own_attribute))
        && (reads(near) == 0 || setting.is_none() && reads(name) <= 1)
    {
        let line = program.line(targets().find(|target| own_attribute(target) == Some(near))?);
        let advice = format!(
            "it is self.{name}, but line {line} sets self.{near}. If they are the same thing, use one spelling"
        );
        return replaced(advice, &format!("self.{near}")).map(Finding::partial);
    }
    let is_timer = program.parent(expression).and_then(last_name) == Some("cancel");
    let lost_timer = program
        .statements()
        .filter_map(lone_call)
        .find(|call| is_timer && timer_kind(call).is_some());
    let methods = program.functions().map(|method| method.name.as_str());
    let known = methods
        .chain(NODE_METHODS.split(' '))
        .chain(NODE_ATTRIBUTES.split(' '));
    let advice = match (setting, program.message_name(expression)) {
        (None, _) if lost_timer.is_some() => {
            let timer = lost_timer?;
            return Some(
                Finding::cause(
                    timer,
                    format!(
                        "the timer is not kept: write self.{name} = {}",
                        program.quote(timer)
                    ),
                )
                .fix(before(timer), format!("self.{name} = ")),
            );
        }
        (Some(setting), _) => {
            let remedy = if is_timer {
                "Start the timer first, or cancel it only on a node that has started it".to_owned()
            } else {
                format!("Set it before its first use, at the top of {start} for example")
            };
            format!(
                "self.{name} does not exist yet, because line {} has not run for this {}. {remedy}",
                program.line(setting),
                if program.is_node(class) {
                    "node"
                } else {
                    "object"
                }
            )
        }
        _ if function.parameters.includes(name) || program.is_global(name) => {
            return replaced(
                format!("{name} is not an attribute: write it without self."),
                name,
            );
        }
        _ if program
            .expressions()
            .any(|part| disk_key(part).and_then(string) == Some(name)) =>
        {
            let correction = format!("self.disk[\"{name}\"]");
            return replaced(
                format!("{name} is on the disk: write {correction}"),
                &correction,
            );
        }
        (_, Some(message))
            if is_among(name, "delta echo message msg_id src")
                && fields(program, expression).contains(&name) =>
        {
            let correction = format!("{message}.{name}");
            return replaced(
                format!("{name} belongs to the message: write {correction}"),
                &correction,
            );
        }
        _ if program.is_node(class) && node_equivalent(name).is_some() => {
            format!(
                "a node has no {name}. Unless it is meant to be your own, use {}",
                node_equivalent(name)?
            )
        }
        _ if nearest(name, known).is_some() => return None,
        _ if is_timer => format!(
            "no timer is kept in self.{name}. Start one with self.{name} = \
             self.after(seconds, method)"
        ),
        _ if program.is_called(expression)
            || program
                .parent(expression)
                .and_then(Expr::as_call_expr)
                .and_then(timer_kind)
                .is_some() =>
        {
            format!(
                "the class has nothing called {name}. Define it, or use the name of a method \
             that exists"
            )
        }
        _ => format!("self.{name} has never been given a value. Set it in {start}"),
    };
    Some(Finding::cause(expression, advice))
}

/// The `Node` equivalent of a name from other frameworks.
fn node_equivalent(name: &str) -> Option<&'static str> {
    Some(match name {
        "name" | "node_id" => "self.id",
        "nodes" | "node_ids" | "others" => "self.peers",
        "answer" | "respond" | "response" => "self.reply",
        "schedule" | "set_timeout" | "set_timer" | "wait" => "self.after",
        "cancel" | "cancel_timer" => "the timer's own method, as in self.timer.cancel()",
        "storage" => "self.disk",
        "time" => "self.now",
        _ => return None,
    })
}

/// `if id == "n1":`, which compares Python's function `id`.
fn bare_id(program: &Program, expression: &Expr) -> Option<Finding> {
    variable(expression).filter(|name| *name == "id" && program.is_in_node(expression))?;
    let function = program.function_around(expression)?;
    if program.is_called(expression)
        || function.parameters.includes("id")
        || program.writes("id").next().is_some()
    {
        return None;
    }
    let finding = Finding::at(
        expression,
        "id is a built-in function of Python. For the node's name, write self.id",
    );
    Some(
        finding
            .explains(program.raised_at(expression, "function"))
            .repair(Likely, expression, "self.id"),
    )
}

/// `gateway = "n3"` or `self.gatway = "n3"`, where `self.gateway` was meant.
fn lost_assignment(program: &Program, statement: &Stmt) -> Option<Finding> {
    let (target, _) = assignment(statement)?;
    let function = program.function_around(statement)?;
    let code = program.source(target);
    if let Some(name) = own_attribute(target) {
        program.reads(code).next().is_none().then_some(())?;
        let read = program.expressions().filter(|part| !is_target(part));
        let correction = format!("self.{}", nearest(name, read.filter_map(own_attribute))?);
        let advice = format!("{code} is set but never read. Did you mean {correction}?");
        return Some(Finding::at(target, advice).repair(Likely, target, correction));
    }
    let name = variable(target)?;
    if is_member(program, target, name) {
        let advice = format!(
            "{name} is a local variable, so self.{name} does not change. Assign to self.{name}"
        );
        return Some(Finding::at(target, advice).repair(Likely, before(target), "self."));
    }
    let first = function.body.first()?;
    if program.is_global(name) && !function.body.iter().any(Stmt::is_global_stmt) {
        let advice = format!(
            "{name} is a new local variable. To change the outer one, write global {name} \
             at the top of {}",
            function.name
        );
        return Some(Finding::at(target, advice).repair(
            Likely,
            before(first),
            format!("global {name}{}", program.new_line(first)),
        ));
    }
    program.reads(name).next().is_none().then_some(())?;
    let correction = nearest(name, program.expressions_in(function).filter_map(variable))?;
    let advice = format!("{name} is set but never read. Did you mean {correction}?");
    Some(Finding::at(target, advice).repair(Likely, target, correction))
}

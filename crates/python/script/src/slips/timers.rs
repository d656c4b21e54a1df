//! Timers that never fire, fire too late or multiply.

use faultline_run::slip::Confidence::{Certain, Likely, Possible};
use ruff_text_size::Ranged;
use rustpython_compiler::ast::{ExprCall, Stmt, StmtFunctionDef};

use super::messaging::sent_type;
use super::program::{
    Program, after, contains, is_among, last_name, lone_call, own_attribute, string,
};
use super::{Finding, Rule};
use crate::runaway::MULTIPLYING;

pub const RULES: &[Rule] = &[
    Rule::Call(wrong_time),
    Rule::Call(wrong_kind),
    Rule::Call(never_cancelled),
    Rule::Statement(cancelled_too_late),
    Rule::Call(sent_without_timer),
    Rule::Call(not_restarted),
    Rule::CallWithChoices(wrong_callback),
    Rule::Statement(idle_sleep),
    Rule::Function(never_called),
];

/// From here on, a number of seconds was probably meant as milliseconds.
const MILLISECONDS_MIN: f64 = 100.0;

/// "after" or "every", if a call starts a timer.
pub fn timer_kind(call: &ExprCall) -> Option<&str> {
    own_attribute(&call.func).filter(|name| is_among(name, "after every"))
}

fn calls_method(program: &Program, part: impl Ranged, name: &str) -> bool {
    program
        .calls_in(part)
        .any(|call| own_attribute(&call.func) == Some(name))
}

/// `self.after(1000, ...)`, or a timeout that is shorter than a round trip.
fn wrong_time(program: &Program, call: &ExprCall) -> Option<Finding> {
    timer_kind(call)?;
    let given = call.arguments.args.first()?;
    let constant = program
        .assignments()
        .find(|(target, _)| program.source(target) == program.source(given));
    let time = constant.map_or(given, |(_, value)| value);
    let seconds: f64 = program.source(time).replace('_', "").parse().ok()?;
    if seconds >= MILLISECONDS_MIN {
        let meant = seconds / 1000.0;
        let advice =
            format!("the time is in seconds, not milliseconds: write {meant} instead of {seconds}");
        let finding =
            Finding::at(time, advice).explains(program.raised_at(call, "a timer takes 0 to"));
        return Some(finding.repair(Likely, time, meant.to_string()));
    }
    let problem = if seconds < 1.0 { "soon" } else { "late" };
    let advice = format!("a timer of {seconds} s fires too {problem}. Try 1 s");
    (!(1.0..=2.0).contains(&seconds)).then(|| Finding::at(time, advice).repair(Possible, time, "1"))
}

/// `every` where one timeout was meant, or `after` for something that must go on.
fn wrong_kind(program: &Program, call: &ExprCall) -> Option<Finding> {
    let (kind, function) = (timer_kind(call)?, program.function_around(call)?);
    let is_start = is_among(&function.name, "__init__ on_start");
    if kind == "after" {
        let advice = "self.after fires only once. To repeat, write self.every";
        return is_start
            .then(|| Finding::at(call, advice).repair(Possible, &*call.func, "self.every"));
    }
    let callback = program.function(own_attribute(call.arguments.args.get(1)?)?)?;
    let starts_itself =
        callback.range == function.range || calls_method(program, callback, &function.name);
    let advice = format!(
        "each call of {} starts one more repeating timer. Write self.after for a timer \
             that fires once, or call self.every only in on_start",
        function.name
    );
    let finding = Finding::at(call, advice).explains(program.raised(MULTIPLYING));
    let confidence = if starts_itself { Certain } else { Possible };
    (starts_itself || !is_start).then(|| finding.repair(confidence, &*call.func, "self.after"))
}

/// A new timeout, while the last one is still running.
fn never_cancelled(program: &Program, call: &ExprCall) -> Option<Finding> {
    timer_kind(call).filter(|kind| *kind == "after")?;
    let function = program
        .function_around(call)
        .filter(|one| one.name.as_str() != "on_start")?;
    if program
        .calls()
        .any(|one| last_name(&one.func) == Some("cancel"))
    {
        return None;
    }
    let remedy = match program
        .assignments()
        .find(|(target, value)| value.range() == call.range && own_attribute(target).is_some())
    {
        Some((timer, _)) => format!("Call {}.cancel()", program.quote(timer)),
        None => {
            "Keep it with self.timer = self.after(...), and call self.timer.cancel()".to_owned()
        }
    };
    let advice = format!(
        "{} starts a timer while the earlier one is still running. {remedy} when the \
             answer arrives",
        function.name
    );
    let repaired = format!(
        "(hasattr(self, '_last') and self._last.cancel(), setattr(self, '_last', {}), \
             self._last)[2]",
        program.source(call)
    );
    let is_only_timer = program.calls().filter_map(timer_kind).count() == 1;
    let finding = Finding::at(call, advice)
        .explains(is_only_timer && program.raised(MULTIPLYING) && !program.is_used("cancel"));
    Some(finding.repair(Likely, call, repaired))
}

/// `self.throw()` and then `self.timer.cancel()`, which stops the new timer.
fn cancelled_too_late(program: &Program, statement: &Stmt) -> Option<Finding> {
    last_name(&lone_call(statement)?.func).filter(|name| *name == "cancel")?;
    let previous = program.previous(statement)?;
    let advice = format!(
        "cancel() stops the timer that line {0} has just started, not the old one. \
             Move it above line {0}",
        program.line(previous)
    );
    let swapped = [
        program.source(statement),
        &program.new_line(statement),
        program.source(previous),
    ]
    .concat();
    Some(Finding::at(statement, advice).repair(
        Likely,
        previous.range().cover(statement.range()),
        swapped,
    ))
}

/// A message that is sent directly, although a method sends it with a timeout.
fn sent_without_timer(program: &Program, call: &ExprCall) -> Option<Finding> {
    let kind = string(sent_type(call)?)?;
    let guarded = program
        .calls()
        .filter(|one| timer_kind(one).is_some())
        .filter_map(|one| program.function_around(one))
        .next()?;
    let sends_it = program
        .calls_in(guarded)
        .any(|one| sent_type(one).and_then(string) == Some(kind));
    if !sends_it || contains(guarded, call) || guarded.name.starts_with("on_") {
        return None;
    }
    let meant = format!("self.{}()", guarded.name);
    let advice = format!("the {kind} is sent without starting a timer. Call {meant} instead");
    Some(Finding::at(call, advice).repair(Possible, call, meant))
}

/// A timer's callback that neither retries nor starts the next timer.
fn not_restarted(program: &Program, call: &ExprCall) -> Option<Finding> {
    timer_kind(call).filter(|kind| *kind == "after")?;
    let callback = program.function(own_attribute(call.arguments.args.get(1)?)?)?;
    let (starter, last) = (program.function_around(call)?, callback.body.last()?);
    if calls_method(program, callback, "after") || calls_method(program, callback, &starter.name) {
        return None;
    }
    let meant = match starter.name.starts_with("on_") {
        true => format!("self.timer = {}", program.quote(call)),
        false => format!("self.{}()", starter.name),
    };
    let advice = format!(
        "nothing follows {}, because a timer fires only once. End it with {meant}",
        callback.name
    );
    Some(Finding::at(&callback.name, advice).repair(
        Possible,
        after(last),
        program.new_line(last) + &meant,
    ))
}

/// A timer that calls one method, while the one that was written for it is never used.
fn wrong_callback(program: &Program, call: &ExprCall) -> Vec<Finding> {
    let Some(callback) = timer_kind(call).and(call.arguments.args.get(1)) else {
        return Vec::new();
    };
    let given = program.quote(callback);
    let finding = |unused: &StmtFunctionDef| {
        let (name, meant) = (&unused.name, format!("self.{}", unused.name));
        let advice = format!("the timer calls {given}, so {name} never runs. Pass {meant} instead");
        Finding::at(callback, advice).repair(Possible, callback, meant)
    };
    program
        .functions()
        .filter(|function| is_unused_method(program, function))
        .filter(|method| {
            program
                .class_of(method)
                .is_some_and(|class| contains(class, call))
        })
        .map(finding)
        .collect()
}

/// Whether neither the program nor the system would ever call a method.
fn is_unused_method(program: &Program, function: &StmtFunctionDef) -> bool {
    let name = function.name.as_str();
    !name.starts_with("on_")
        && !name.starts_with("__")
        && name != "show"
        && function.decorator_list.is_empty()
        && !program.is_used(name)
}

/// `self.sleep(1)` without `await`.
fn idle_sleep(program: &Program, statement: &Stmt) -> Option<Finding> {
    let call = lone_call(statement).filter(|call| program.node_method(call) == Some("sleep"))?;
    let advice = "self.sleep() does not wait unless it is awaited in an async def. To act \
             later, write self.after(seconds, method)";
    Some(Finding::at(call, advice).certain_if(true))
}

/// `def tell`, without the timer that was to call it.
fn never_called(program: &Program, function: &StmtFunctionDef) -> Option<Finding> {
    let name = function.name.as_str();
    program
        .class_of(function)
        .filter(|class| program.is_node(class))?;
    if name.starts_with('_')
        || function.parameters.len() != 1
        || !is_unused_method(program, function)
    {
        return None;
    }
    let acts = program
        .calls_in(function)
        .any(|call| own_attribute(&call.func).is_some_and(|name| name != "log"));
    let has_timers = program
        .calls()
        .any(|call| timer_kind(call).is_some() || own_attribute(&call.func) == Some("call"));
    let advice = format!(
        "{name} never runs, because nothing calls it. Call it, or pass self.{name} to \
             self.after or self.every"
    );
    Some(Finding::at(&function.name, advice).certain_if(acts && !has_timers))
}

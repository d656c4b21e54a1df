//! Finding the mistakes in an incident's expressions that the page would pass over in silence.

use std::iter::successors;

use faultline_lesson::goals::expr::{Expr, Function, Value};
use faultline_lesson::goals::scope::{Memory, Scope};
use faultline_lesson::incident::{Incident, MAX_SAMPLES};
use faultline_lesson::parser::manifest::Text;
use faultline_session::Session;
use faultline_sim::{Span, Time};

use super::file::File;
use crate::goals::Problem;
use crate::goals::reader::problem;

/// Checks the expressions over one run after another, and collects their problems.
pub struct Audit<'a> {
    file: &'a File,
    incident: &'a Incident,
    unresolved: Vec<Unresolved<'a>>,
    problems: Vec<Problem>,
}

/// An expression or text that has not yet had a value in any run.
struct Unresolved<'a> {
    source: &'a Text,
    name: String,
    expected: Expected<'a>,
    /// The nodes that `target` can stand for. A value for any one of them is enough.
    targets: &'a [String],
}

enum Expected<'a> {
    Number(&'a Expr),
    Text(&'a [Expr]),
}

impl Unresolved<'_> {
    fn has_value_in(&self, scope: &Scope) -> bool {
        let has_value = |scope: &Scope| match self.expected {
            Expected::Number(expr) => scope.value(expr).number().is_some(),
            Expected::Text(parts) => scope.try_fill(parts).is_some(),
        };
        match self.targets {
            [] => has_value(scope),
            nodes => nodes
                .iter()
                .any(|node| has_value(&scope.clone().with("target", node.as_str()))),
        }
    }
}

impl<'a> Audit<'a> {
    pub fn new(file: &'a File, incident: &'a Incident) -> Self {
        let mut audit = Self {
            file,
            incident,
            unresolved: Vec::new(),
            problems: Vec::new(),
        };
        audit.check_total(&file.score.failed, "score.failed", &incident.failed);
        audit.check_total(&file.score.lost, "score.lost", &incident.lost);
        audit.check_calls(&file.score.healthy, &incident.healthy, &[]);
        audit.check_calls(&file.alert.when, &incident.fires, &[]);
        audit.check_text(&file.alert.says, "alert.says", &incident.status, &[]);
        for (entry, chart) in file.charts.iter().zip(&incident.charts) {
            for (line, series) in entry.lines.iter().zip(&chart.series) {
                audit.check_calls(&line.value, &series.value, &[]);
            }
        }
        for (entry, event) in file.events.iter().zip(&incident.events) {
            audit.check_calls(&entry.when, &event.when, &[]);
            for part in &event.says {
                audit.check_calls(&entry.says, part, &[]);
            }
            if let (Some(shade), Some((_, until))) = (&entry.shade, &event.shade) {
                audit.check_calls(&shade.until, until, &[]);
            }
        }
        for (entry, runbook) in file.nodes.iter().zip(&incident.nodes) {
            for (source, fact) in entry.facts.iter().zip(&runbook.facts) {
                audit.check_text(source, "this fact", fact, &runbook.names);
            }
        }
        audit
    }

    fn expect(
        &mut self,
        source: &'a Text,
        name: &str,
        expected: Expected<'a>,
        targets: &'a [String],
    ) {
        self.unresolved.push(Unresolved {
            source,
            name: name.to_owned(),
            expected,
            targets,
        });
    }

    fn check_total(&mut self, source: &'a Text, name: &str, expr: &'a Expr) {
        if is_condition(expr) {
            self.report(source, format!("{name} must be a count, not a condition"));
        }
        self.check_calls(source, expr, &[]);
        self.expect(source, name, Expected::Number(expr), &[]);
    }

    fn check_text(
        &mut self,
        source: &'a Text,
        name: &str,
        parts: &'a [Expr],
        targets: &'a [String],
    ) {
        for part in parts {
            self.check_calls(source, part, targets);
        }
        self.expect(source, name, Expected::Text(parts), targets);
    }

    /// Requires each call that reads a node, such as `status(...)`, to have a value at some point.
    /// Checking only the whole expression would miss a mistake, because a comparison has a value
    /// even if its operand has none.
    fn check_calls(&mut self, source: &'a Text, expr: &'a Expr, targets: &'a [String]) {
        let Expr::Call(function, arguments) = expr else {
            return;
        };
        for argument in arguments {
            self.check_calls(source, argument, targets);
        }
        let name = match (function, &arguments[..]) {
            (Function::State, _) => "state",
            (Function::Status, _) => "status",
            (Function::Connected, _) => "connected",
            (
                Function::Equal,
                [Expr::Call(Function::Status, _), other] | [other, Expr::Call(Function::Status, _)],
            )
            | (
                Function::In,
                [
                    Expr::Call(Function::Status, _),
                    other @ Expr::Call(Function::List, _),
                ],
            ) => return self.check_status(source, other),
            _ => return,
        };
        let arguments: Vec<_> = arguments.iter().map(format_argument).collect();
        let call = format!("{name}({})", arguments.join(", "));
        self.expect(
            source,
            &call,
            Expected::Text(std::slice::from_ref(expr)),
            targets,
        );
    }

    /// Checks what a node's status is compared with.
    fn check_status(&mut self, source: &Text, expr: &Expr) {
        match expr {
            Expr::Call(Function::List, items) => items
                .iter()
                .for_each(|item| self.check_status(source, item)),
            Expr::Literal(Value::Text(word)) if !matches!(&**word, "up" | "paused" | "down") => {
                self.report(
                    source,
                    format!("a status is up, paused or down, never {word:?}"),
                );
            }
            _ => {}
        }
    }

    /// Records a problem, unless its source text already has one. The first is the most precise.
    fn report(&mut self, source: &Text, message: String) {
        if self.problems.iter().all(|(span, _)| *span != source.span()) {
            self.problems.push(problem(source, message));
        }
    }

    /// Evaluates the expressions at intervals through a recorded run.
    pub fn watch(&mut self, session: &Session) {
        let mut lab = session.lab(0).clone();
        let end = session.recorded_until();
        let every = self
            .incident
            .every
            .max(Span::from_nanos(end.as_nanos() / MAX_SAMPLES));
        let mut moves = session.edits().commands;
        moves.retain(|command| command.at >= self.incident.takeover.as_nanos());
        let memory = Memory::from_zero(&lab);
        let mut previous = 0.0;
        for at in successors(Some(Time::ZERO), |at| {
            (*at < end).then(|| end.min(*at + every))
        }) {
            lab.seek(at, u64::MAX);
            let scope = memory.scope(&lab, &moves);
            self.unresolved
                .retain(|unresolved| !unresolved.has_value_in(&scope));
            let failed = scope
                .value(&self.incident.failed)
                .number()
                .map_or(previous, f64::round);
            if failed < previous {
                let after = scope
                    .moves
                    .last()
                    .map(|command| format!(", after {:?}", command.text))
                    .unwrap_or_default();
                let message = format!(
                    "score.failed falls from {previous} to {failed} at {at}{after}; it must be a running total, kept on disk if its node can crash"
                );
                self.report(&self.file.score.failed, message);
            }
            previous = failed;
        }
    }

    pub fn problems(mut self) -> Vec<Problem> {
        for Unresolved { source, name, .. } in std::mem::take(&mut self.unresolved) {
            self.report(source, format!("{name} never has a value"));
        }
        self.problems
    }
}

fn is_condition(expr: &Expr) -> bool {
    use Function::{And, AtMost, Equal, In, Less, Not, Or};
    match expr {
        Expr::Call(And | Or, parts) => parts.iter().all(is_condition),
        _ => matches!(expr, Expr::Call(AtMost | Equal | In | Less | Not, _)),
    }
}

fn format_argument(argument: &Expr) -> String {
    match argument {
        Expr::Literal(value) => format!("'{}'", value.name()),
        Expr::Variable(name) => name.clone(),
        _ => "...".to_owned(),
    }
}

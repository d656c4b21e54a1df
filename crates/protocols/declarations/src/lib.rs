//! Reads what a `protocol.py` declares, without running it.
//!
//! Compiling a lesson must not wait for the Python engine, and the page shows a protocol's controls
//! before that has loaded. So declarations are calls and decorators with literal arguments, which
//! this crate finds in the syntax tree. `crates/python/script/python/library/_protocol.py` implements the
//! same names for the running program.

// Skip this crate when building tests for wasm32: its tests run natively, and it would only slow
// that build down.
#![cfg(not(all(target_arch = "wasm32", test)))]

mod call;
mod classes;
mod nesting;
mod params;

use std::cell::RefCell;
use std::ops::Range;

use faultline_runtime::protocol::{Domain, Invariant, Metric, Param, Protocol, Scenario};
use faultline_sim::{FaultKind, Span};
use ruff_python_ast::{Expr, Stmt, StmtFunctionDef};
use ruff_text_size::Ranged;

use call::{Call, Literal, docstring};
pub use nesting::check_nesting;

/// The metrics that every protocol has.
const BUILT_IN_METRICS: [&str; 3] = ["messages_sent", "messages_received", "messages_lost"];

thread_local! {
    /// A cache of the source that was read last, and its checks. Compiling a lesson asks for the
    /// checks several times, and parsing again would take a fifth of the time of every command that
    /// names a lesson.
    static LAST_READ: RefCell<Option<(String, Checks)>> = const { RefCell::new(None) };
}

/// An error in a declaration.
#[derive(Clone, Debug, PartialEq)]
pub struct Problem {
    /// The byte range in the source.
    pub span: Range<usize>,
    /// A description of the error, and of the values that are allowed.
    pub message: String,
}

type Result<T> = std::result::Result<T, Problem>;

fn problem(node: impl Ranged, message: impl Into<String>) -> Problem {
    Problem {
        span: node.range().into(),
        message: message.into(),
    }
}

fn problem_at_start(message: &str) -> Problem {
    Problem {
        span: 0..0,
        message: message.to_owned(),
    }
}

/// Reads the declarations of the system with this name.
///
/// # Errors
/// A syntax error, or the first declaration that is not allowed.
pub fn read(name: &str, source: &str) -> Result<Protocol> {
    let (protocol, checks) = read_all(name, source)?;
    LAST_READ.set(Some((source.to_owned(), checks)));
    Ok(protocol)
}

/// The functions that check a protocol's runs, besides its invariants.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Checks {
    /// The names of the `@eventually` functions.
    pub liveness: Vec<String>,
    /// The names of the `@checker` functions.
    pub checkers: Vec<String>,
}

/// Reads a protocol's liveness properties and checkers.
///
/// # Errors
/// As [`read`].
pub fn checks(source: &str) -> Result<Checks> {
    let latest = LAST_READ.with_borrow(|latest| latest.clone().filter(|(text, _)| text == source));
    match latest {
        Some((_, checks)) => Ok(checks),
        None => read_all("", source).map(|(_, checks)| checks),
    }
}

fn read_all(name: &str, source: &str) -> Result<(Protocol, Checks)> {
    check_nesting(source)?;
    let parsed = ruff_python_parser::parse_module(source)
        .map_err(|error| problem(error.location, format!("SyntaxError: {}", error.error)))?;
    let body = &parsed.syntax().body;
    let mut reader = Reader::default();
    for statement in body {
        reader.statement(statement)?;
    }
    let checks = std::mem::take(&mut reader.checks);
    let mut protocol = reader.finish()?;
    protocol.summary = docstring(body)
        .ok_or_else(|| problem_at_start("begin the file with a docstring that sums it up"))?;
    protocol.name = name.to_owned();
    protocol.source = source.to_owned();
    Ok((protocol, checks))
}

#[derive(Default)]
struct Reader<'a> {
    protocol: Protocol,
    checks: Checks,
    /// The default latency, once `system()` has been read.
    latency: Option<Span>,
    /// The variables that hold parameters, each with the parameter's index.
    variables: Vec<(&'a str, usize)>,
    links: Option<Literal<'a>>,
}

impl<'a> Reader<'a> {
    fn statement(&mut self, statement: &'a Stmt) -> Result<()> {
        let (target, value) = match statement {
            Stmt::ClassDef(class) => return self.class(class),
            Stmt::FunctionDef(function) => return self.function(function),
            Stmt::Expr(it) => (None, &*it.value),
            Stmt::Assign(it) => (it.targets.first(), &*it.value),
            Stmt::AnnAssign(it) => match &it.value {
                Some(value) => (Some(&*it.target), &**value),
                None => return Ok(()),
            },
            _ => return Ok(()),
        };
        match Call::of(value).filter(|_| value.is_call_expr()) {
            Some(call) if call.name == "system" => self.system(&call),
            Some(call) if call.name == "scenario" => self.scenario(&call),
            Some(call) if call.name == "param" => {
                let param = params::read(&call, &self.protocol.params)?;
                if let Some(Expr::Name(variable)) = target {
                    (self.variables).push((variable.id.as_str(), self.protocol.params.len()));
                }
                self.protocol.params.push(param);
                Ok(())
            }
            _ => Ok(()),
        }
    }

    fn system(&mut self, call: &Call<'a>) -> Result<()> {
        if self.latency.is_some() {
            return Err(call.problem("system() can be called only once"));
        }
        let [title, duration, latency, speed, links] =
            call.bind(["title", "duration", "latency", "speed", "links"])?;
        let seconds = |literal: Option<Literal>, default, min, max| {
            let seconds = literal.map_or(Ok(default), |it| it.number_in(min, max))?;
            Ok(params::span(seconds))
        };
        self.protocol.title = call.required(title, "title")?.label()?;
        self.protocol.duration = seconds(duration, 20.0, 0.1, 600.0)?;
        self.latency = Some(seconds(latency, 0.4, 0.001, 10.0)?);
        self.protocol.speed = speed.map_or(Ok(1.0), |it| it.number_in(0.001, 1000.0))?;
        self.links = links;
        Ok(())
    }

    fn scenario(&mut self, call: &Call<'a>) -> Result<()> {
        let mut positional = call.positional();
        let mut scenario = Scenario {
            title: call.required(positional.next(), "title")?.label()?,
            seed: 1,
            ..Scenario::default()
        };
        for literal in positional {
            let text = literal.text()?;
            let (at, command) = text.split_once(' ').unwrap_or_default();
            let at: Span = (at.parse()).map_err(|_| {
                literal.problem("write a time and a command, as in \"3s crash A1\"")
            })?;
            (scenario.commands).push((at.as_nanos() / 1_000_000, command.to_owned()));
        }
        for (name, literal) in call.keywords() {
            if name == "seed" {
                scenario.seed = literal.integer_in(0, i64::MAX)?.unsigned_abs();
                continue;
            }
            let mut known = self.protocol.params.iter();
            let is_span =
                known.any(|param| param.name == name && matches!(param.domain, Domain::Span(_)));
            let value = if is_span || name == "latency" {
                params::span(literal.number_in(0.0, 3600.0)?).to_string()
            } else {
                literal.as_setting()?
            };
            scenario.params.push((name.to_owned(), value));
        }
        self.protocol.scenarios.push(scenario);
        Ok(())
    }

    fn function(&mut self, function: &'a StmtFunctionDef) -> Result<()> {
        let name = function.name.to_string();
        let help = || {
            let missing = format!("give {name} a docstring, which the page shows");
            docstring(&function.body).ok_or_else(|| problem(&function.name, missing))
        };
        let repeated = || problem(&function.name, format!("the name {name} is already taken"));
        if let Some(call) = Call::among(&function.decorator_list, "metric") {
            let [unit] = call.bind(["unit"])?;
            let mut known = self.protocol.metrics.iter();
            if known.any(|metric| metric.name == name) || BUILT_IN_METRICS.contains(&&*name) {
                return Err(repeated());
            }
            self.protocol.metrics.push(Metric {
                name: name.clone(),
                unit: unit.map_or(Ok(String::new()), Literal::label)?,
                help: help()?,
            });
        }
        if let Some(call) = Call::among(&function.decorator_list, "invariant") {
            let [survives] = call.bind(["survives"])?;
            if self.has_check(&name) {
                return Err(repeated());
            }
            self.protocol.invariants.push(Invariant {
                name: name.clone(),
                text: help()?.trim_end_matches('.').to_owned(),
                survives: survives.map_or(Ok(Vec::new()), fault_kinds)?,
            });
        }
        if let Some(call) = Call::among(&function.decorator_list, "eventually") {
            let [within, survives, recurring] = call.bind(["within", "survives", "recurring"])?;
            // A deadline that follows from parameters is checked when the program runs.
            let within = call.required(within, "within")?;
            if within.number().is_some() {
                within.number_in(0.001, 600.0)?;
            }
            survives.map(fault_kinds).transpose()?;
            recurring.map(Literal::flag).transpose()?;
            help()?;
            if self.has_check(&name) {
                return Err(repeated());
            }
            self.checks.liveness.push(name.clone());
        }
        if let Some(call) = Call::among(&function.decorator_list, "checker") {
            let [watches] = call.bind(["watches"])?;
            watches.map(Literal::text).transpose()?;
            if self.has_check(&name) {
                return Err(repeated());
            }
            self.checks.checkers.push(name.clone());
        }
        Ok(())
    }

    fn has_check(&self, name: &str) -> bool {
        let invariants = self
            .protocol
            .invariants
            .iter()
            .map(|invariant| &invariant.name);
        let others = self.checks.liveness.iter().chain(&self.checks.checkers);
        invariants.chain(others).any(|known| known == name)
    }

    fn finish(mut self) -> Result<Protocol> {
        let latency = (self.latency)
            .ok_or_else(|| problem_at_start("a protocol must call system(\"Its title\")"))?;
        if self.protocol.classes.is_empty() {
            let message = "a protocol needs a subclass of Node decorated with @runs_on(\"A B C\")";
            return Err(problem_at_start(message));
        }
        if let Some(links) = self.links {
            self.protocol.links = self.links_of(links)?;
        }
        self.protocol.params.push(Param {
            name: params::LATENCY.to_owned(),
            label: "Message latency".to_owned(),
            help: "The average time that a message takes. Each one takes between 50% and 150% of \
                   this."
                .to_owned(),
            unit: String::new(),
            domain: Domain::Span([latency, Span::from_millis(1), Span::from_secs(10)]),
        });
        Ok(self.protocol)
    }

    fn links_of(&self, literal: Literal) -> Result<Vec<(String, String)>> {
        let link = |pair: &str| match pair.split_once('-') {
            Some((a, b)) if self.has_node(a) && self.has_node(b) => Ok((a.into(), b.into())),
            _ => Err(literal.problem(format!("{pair:?} is not a pair of nodes, such as A-B"))),
        };
        literal.text()?.split_whitespace().map(link).collect()
    }

    fn has_node(&self, name: &str) -> bool {
        let mut nodes = self.protocol.classes.iter().flat_map(|class| &class.nodes);
        nodes.any(|node| node == name)
    }
}

fn fault_kinds(literal: Literal) -> Result<Vec<FaultKind>> {
    let kind = |word: &str| word.parse().map_err(|why: String| literal.problem(why));
    literal.text()?.split_whitespace().map(kind).collect()
}

#[cfg(test)]
mod tests;

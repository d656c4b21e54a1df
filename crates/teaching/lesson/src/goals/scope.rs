//! Evaluating a goal's expressions over a run.

use std::borrow::Cow;
use std::cell::{Cell, OnceCell, RefCell};
use std::cmp::Ordering;
use std::rc::Rc;

use faultline_run::TimedCommand;
use faultline_sim::{NodeId, Status, Stream, Time};
use faultline_systems::commands::Names;
use faultline_systems::{Lab, LogEntry, PropertyState};

use crate::goals::events::{self, Events};
use crate::goals::expr::{Expr, Function, Value};
use crate::goals::lists;
use crate::{Found, Readings};

/// How many snapshots are cached for the expression function `at`.
const MAX_SNAPSHOTS: usize = 32;
/// The most items that a list comprehension may go through, with those nested in it.
const MAX_ITERATIONS: usize = 5_000;
/// The tolerance for rounding. A quotient such as 0.3 / 0.1 can fall just short of the whole number
/// that it should be.
const ROUNDING_ERROR: f64 = 1e-9;

/// The state of one attempt that is kept between evaluations.
pub struct Memory {
    /// The run as the goal begins, before any move.
    start: Snapshot,
    past: RefCell<Vec<Rc<Snapshot>>>,
    events: RefCell<Events>,
    /// The first authoring mistake that evaluation has revealed, which lint reports.
    flaw: OnceCell<String>,
    metrics: Option<CustomMetrics>,
    rng: Option<RefCell<Stream>>,
    /// The items that the outermost comprehension has gone through so far.
    iterations: Cell<usize>,
}

/// Looks up a metric that a kind of goal defines itself.
type CustomMetrics = Box<dyn Fn(&Lab, &str) -> Option<Value>>;

struct Snapshot(Lab, Rc<OnceCell<Readings>>);

/// The context in which expressions are evaluated: one moment of an attempt, and its variables.
#[derive(Clone)]
pub struct Scope<'a> {
    /// The run, with its cursor at this moment.
    pub lab: &'a Lab,
    /// The moves so far.
    pub moves: &'a [TimedCommand],
    memory: &'a Memory,
    readings: Rc<OnceCell<Readings>>,
    event: Option<&'a LogEntry>,
    cause: Option<&'a LogEntry>,
    /// A later variable shadows an earlier one of the same name.
    variables: Vec<(Cow<'static, str>, Rc<Value>)>,
    is_in_comprehension: bool,
}

impl Memory {
    /// An empty memory for an attempt that begins at a lab's cursor.
    pub fn new(start: &Lab) -> Self {
        Self {
            start: Snapshot(start.clone(), Rc::default()),
            past: RefCell::default(),
            events: RefCell::default(),
            flaw: OnceCell::new(),
            metrics: None,
            rng: None,
            iterations: Cell::new(0),
        }
    }

    /// Lets expressions draw at random.
    pub fn with_rng(mut self, rng: Stream) -> Self {
        self.rng = Some(RefCell::new(rng));
        self
    }

    /// Adds metrics, which take precedence over the system's.
    pub fn with_metrics(mut self, metrics: CustomMetrics) -> Self {
        self.metrics = Some(metrics);
        self
    }

    /// Like [`Memory::new`], for expressions that look at a run from time zero.
    pub fn from_zero(lab: &Lab) -> Self {
        let mut start = lab.clone();
        start.seek(Time::ZERO, u64::MAX);
        Self::new(&start)
    }

    /// The moment at a lab's cursor, with those of the moves that have been made by then.
    pub fn scope<'a>(&'a self, lab: &'a Lab, moves: &'a [TimedCommand]) -> Scope<'a> {
        Scope {
            lab,
            moves: &moves[..moves.partition_point(|command| command.at <= lab.now().as_nanos())],
            memory: self,
            readings: Rc::default(),
            event: None,
            cause: None,
            variables: Vec::new(),
            is_in_comprehension: false,
        }
    }

    /// The first authoring mistake that evaluation has revealed, if any.
    pub fn flaw(&self) -> Option<String> {
        self.flaw.get().cloned()
    }

    /// Keeps the moment at a lab's cursor, so that `at` need not replay the run to get back to it.
    pub fn keep(&self, lab: &Lab) {
        self.snapshot(lab, lab.now());
    }

    fn snapshot(&self, lab: &Lab, at: Time) -> Rc<Snapshot> {
        let mut past = self.past.borrow_mut();
        if let Some(known) = past.iter().find(|known| known.0.now() == at) {
            return Rc::clone(known);
        }
        if past.len() == MAX_SNAPSHOTS {
            past.remove(0);
        }
        let mut lab = lab.clone();
        lab.seek(at, u64::MAX);
        let snapshot = Rc::new(Snapshot(lab, Rc::default()));
        past.push(Rc::clone(&snapshot));
        snapshot
    }
}

impl<'a> Scope<'a> {
    /// A copy of this scope in which `event` is this trace event.
    pub fn about(&self, event: &'a LogEntry) -> Self {
        Self {
            event: Some(event),
            ..self.clone()
        }
    }

    /// Sets the trace event that expressions see as `cause`.
    pub fn caused_by(self, cause: Option<&'a LogEntry>) -> Self {
        Self { cause, ..self }
    }

    /// Adds a variable, which shadows any earlier one of the same name.
    pub fn with(mut self, name: impl Into<Cow<'static, str>>, value: impl Into<Value>) -> Self {
        self.variables.push((name.into(), Rc::new(value.into())));
        self
    }

    /// Whether a condition is true at this moment.
    pub fn holds(&self, condition: &Expr) -> bool {
        self.value(condition).is_true()
    }

    /// Fills in a template; none while one of its values does not exist.
    pub fn try_fill(&self, template: &[Expr]) -> Option<String> {
        let values = template.iter().map(|part| self.value(part));
        values
            .map(|value| (value != Value::None).then(|| value.to_string()))
            .collect()
    }

    /// Fills in a template, and notes a flaw if one of its values does not exist.
    pub fn fill(&self, template: &[Expr]) -> String {
        self.try_fill(template).unwrap_or_else(|| {
            let text: String = template
                .iter()
                .map(|part| self.value(part).to_string())
                .collect();
            self.note_flaw(format!("a value is missing from the text \"{text}\""));
            text
        })
    }

    /// Evaluates an expression. One that has no value gives [`Value::None`].
    pub fn value(&self, expr: &Expr) -> Value {
        let value = match expr {
            Expr::Literal(value) => Some(value.clone()),
            Expr::Variable(name) => {
                let found = self.variables.iter().rfind(|(known, _)| known == name);
                found.map(|(_, value)| Value::clone(value))
            }
            Expr::EventField(name) => self.event.map(|event| events::field(event, name)),
            Expr::CauseField(name) => self.cause.map(|event| events::field(event, name)),
            Expr::Call(function, arguments) => self.call(*function, arguments),
            Expr::Events(pick, fields) => {
                let field =
                    |(name, expected): &(String, Expr)| (name.clone(), self.value(expected));
                let fields = fields.iter().map(field).collect();
                let begins = self.memory.start.0.now();
                Some(
                    self.memory
                        .events
                        .borrow_mut()
                        .pick(self.lab, begins, pick, fields),
                )
            }
        };
        value.unwrap_or(Value::None)
    }

    fn call(&self, function: Function, arguments: &[Expr]) -> Option<Value> {
        let value = |index: usize| Some(self.value(arguments.get(index)?));
        let values = || arguments.iter().map(|argument| self.value(argument));
        let number = |index| value(index)?.number();
        let numbers = || {
            let items = values().flat_map(|value| match value {
                Value::List(items) if arguments.len() == 1 => items,
                other => vec![other],
            });
            items.filter_map(|item| item.number())
        };
        let order = || Value::from(number(0)?).compare(&number(1)?.into());
        Some(match function {
            Function::And | Function::Or => {
                let (last, others) = arguments.split_last()?;
                let decides = |value: &Value| value.is_true() == (function == Function::Or);
                values()
                    .take(others.len())
                    .find(decides)
                    .unwrap_or_else(|| self.value(last))
            }
            Function::Not => (!value(0)?.is_true()).into(),
            Function::If => value(if value(0)?.is_true() { 1 } else { 2 })?,
            Function::Equal => value(0)?.equals(&value(1)?).into(),
            Function::Less => order().is_some_and(Ordering::is_lt).into(),
            Function::AtMost => order().is_some_and(Ordering::is_le).into(),
            Function::In => value(1)?.contains(&value(0)?).into(),
            Function::Add => match (value(0)?, value(1)?) {
                (Value::List(left), Value::List(right)) => {
                    lists::list(left.into_iter().chain(right))?
                }
                (left, right) => (left.number()? + right.number()?).into(),
            },
            Function::Subtract => (number(0)? - number(1)?).into(),
            Function::Multiply => (number(0)? * number(1)?).into(),
            Function::Divide => (number(0)? / number(1)?).into(),
            Function::Remainder => {
                let a = number(0)?;
                let b = number(1)?;
                (a - b * (a / b).floor()).into()
            }
            Function::List => lists::bounded(Value::List(values().collect()))?,
            Function::Min => numbers().reduce(f64::min)?.into(),
            Function::Max => numbers().reduce(f64::max)?.into(),
            Function::Abs => number(0)?.abs().into(),
            Function::Round => {
                let digits = number(1).unwrap_or(0.0);
                let scale = f64::from(10_u32.checked_pow(digits.abs() as u32)?);
                if digits < 0.0 {
                    ((number(0)? / scale).round() * scale).into()
                } else {
                    ((number(0)? * scale).round() / scale).into()
                }
            }
            Function::Plural => lists::text(match (Value::from(number(0)?), value(2)) {
                (count, _) if count.equals(&1.0.into()) => format!("1 {}", value(1)?),
                (count, Some(many)) => format!("{count} {many}"),
                (count, None) => format!("{count} {}s", value(1)?),
            })?,
            Function::Metric => {
                let name = values()
                    .map(|part| part.name())
                    .collect::<Vec<_>>()
                    .join(".");
                let custom = self.memory.metrics.as_ref();
                if let Some(value) = custom.and_then(|find| find(self.lab, &name)) {
                    return Some(value);
                }
                match self
                    .readings
                    .get_or_init(|| Readings::of(self.lab))
                    .find(&name)?
                {
                    Found::Number(number) => number.into(),
                    Found::Text(text) => Value::Text(text),
                }
            }
            Function::Violated => self.is_violated(&value(0)?.name()).into(),
            Function::Status => match self.lab.kernel().status(self.node(&value(0)?)?)? {
                Status::Up => "up".into(),
                Status::Paused => "paused".into(),
                Status::Down => "down".into(),
            },
            Function::State => {
                let node = self.lab.inspect(&value(0)?.name())?;
                let name = value(1)?.name();
                let mut fields = node.state.iter().chain(&node.disk);
                events::unquoted(&fields.find(|(key, _)| **key == *name)?.1).into()
            }
            Function::Connected => {
                let from = self.node(&value(0)?)?;
                let to = self.node(&value(1)?)?;
                (!self.lab.kernel().network().is_cut(from, to)).into()
            }
            Function::Now => self.lab.now().as_secs_f64().into(),
            Function::Used => self.used(&value(0)?.name()).into(),
            Function::At => {
                let at = Time::from_nanos((number(0)? * 1e9).round() as u64);
                match at.cmp(&self.lab.now()) {
                    Ordering::Less => self
                        .value_in_snapshot(&self.memory.snapshot(self.lab, at), arguments.get(1)?),
                    Ordering::Equal => value(1)?,
                    Ordering::Greater => return None,
                }
            }
            Function::Rate => {
                let now = self.lab.now();
                let window = (number(1).unwrap_or(1.0) * 1e9).round() as u64;
                let from = Time::from_nanos(now.as_nanos().saturating_sub(window));
                let before = self
                    .value_in_snapshot(&self.memory.snapshot(self.lab, from), arguments.first()?);
                let growth = number(0)? - before.number().unwrap_or(0.0);
                (growth / now.since(from).as_secs_f64()).into()
            }
            Function::Gain => {
                let before = self.value_in_snapshot(&self.memory.start, arguments.first()?);
                (number(0)? - before.number().unwrap_or(0.0)).into()
            }
            Function::Floor => (number(0)? + ROUNDING_ERROR).floor().into(),
            Function::Ceiling => (number(0)? - ROUNDING_ERROR).ceil().into(),
            Function::Power => {
                let exponent = lists::integer(&value(1)?).filter(|times| (0..=64).contains(times));
                let factors = std::iter::repeat_n(number(0)?, exponent? as usize);
                factors.product::<f64>().into()
            }
            Function::Each => self.comprehension(arguments)?,
            Function::Range
            | Function::Length
            | Function::Sum
            | Function::Item
            | Function::Slice
            | Function::Sorted
            | Function::Distinct
            | Function::Join => lists::apply(function, &Vec::from_iter(values()))?,
            Function::RandomInteger | Function::Choice | Function::Sample => {
                // Evaluate the arguments before borrowing the random stream, because they may draw
                // from it too.
                let arguments = Vec::from_iter(values());
                let mut rng = self.memory.rng.as_ref()?.borrow_mut();
                lists::draw(function, &arguments, &mut rng)?
            }
        })
    }

    fn comprehension(&self, arguments: &[Expr]) -> Option<Value> {
        let [name, list, condition, item] = arguments else {
            return None;
        };
        let iterations = &self.memory.iterations;
        if !self.is_in_comprehension {
            iterations.set(0);
        }
        let inner = Self {
            is_in_comprehension: true,
            ..self.clone()
        };
        let name = self.value(name).name();
        let mut items = Vec::new();
        for value in lists::items(&inner.value(list))? {
            iterations.set(iterations.get() + 1);
            if iterations.get() > MAX_ITERATIONS {
                self.note_flaw(format!(
                    "a list comprehension goes through more than {MAX_ITERATIONS} items"
                ));
                return None;
            }
            let scope = inner.clone().with(name.clone(), value.clone());
            if scope.holds(condition) {
                items.push(scope.value(item));
            }
        }
        lists::bounded(Value::List(items))
    }

    fn value_in_snapshot(&self, Snapshot(lab, readings): &Snapshot, expr: &Expr) -> Value {
        let scope = Scope {
            readings: Rc::clone(readings),
            event: self.event,
            cause: self.cause,
            variables: self.variables.clone(),
            is_in_comprehension: self.is_in_comprehension,
            ..self.memory.scope(lab, self.moves)
        };
        scope.value(expr)
    }

    /// The number of moves whose command begins with the words in `prefix`.
    fn used(&self, prefix: &str) -> usize {
        let rests = self
            .moves
            .iter()
            .filter_map(|command| command.text.strip_prefix(prefix));
        rests
            .filter(|rest| prefix.is_empty() || rest.is_empty() || rest.starts_with(' '))
            .count()
    }

    fn is_violated(&self, property: &str) -> bool {
        let violation = violation(self.lab, property).map_err(|flaw| self.note_flaw(flaw));
        matches!(violation, Ok(Some(_)))
    }

    fn node(&self, name: &Value) -> Option<NodeId> {
        let node = Names(&self.lab.node_names()).node(&name.name());
        // An unknown name is the author's mistake, unless it names a node that has yet to join.
        // Commands accept such a name, so test it by parsing one.
        if let Err(why) = &node
            && *name != Value::None
            && !self.lab.can_read(&format!("crash {}", name.name()))
        {
            self.note_flaw(why.to_string());
        }
        node.ok()
    }

    /// Records an authoring mistake for lint to report. Only the first is kept.
    pub fn note_flaw(&self, flaw: String) {
        self.memory.flaw.get_or_init(|| flaw);
    }
}

/// When a property was violated, if that was before a lab's cursor.
pub(crate) fn violation(lab: &Lab, property: &str) -> Result<Option<Time>, String> {
    let properties = lab.properties();
    let report = properties.iter().find(|report| report.name == property);
    let report = report.ok_or_else(|| format!("there is no property \"{property}\""))?;
    Ok(match report.state {
        PropertyState::Violated { at } => Some(at),
        _ => None,
    })
}

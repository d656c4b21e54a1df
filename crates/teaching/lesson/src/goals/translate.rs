//! Translating expressions in Python's syntax into the trees that a goal evaluates.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use faultline_declarations::check_nesting;
use faultline_input::nearest::did_you_mean;
use faultline_run::Run;
use faultline_run::error::listed;
use faultline_systems::SystemInfo;
use ruff_python_ast::{self as ast, BoolOp, CmpOp, Number, Operator, UnaryOp};

use crate::goals::expr::{Expr, Function, Pick, Template, Value};
use crate::goals::game::GoalSession;
use crate::goals::replay::Replay;

/// Limits on an expression's size once its names are expanded. Without them, expansion might never
/// end.
const MAX_PARTS: usize = 2_000;
const MAX_DEPTH: usize = 60;

const FUNCTIONS: [(&str, Function, RangeInclusive<usize>); 24] = [
    ("abs", Function::Abs, 1..=1),
    ("at", Function::At, 2..=2),
    ("ceil", Function::Ceiling, 1..=1),
    ("choice", Function::Choice, 1..=1),
    ("connected", Function::Connected, 2..=2),
    ("distinct", Function::Distinct, 1..=1),
    ("floor", Function::Floor, 1..=1),
    ("gain", Function::Gain, 1..=1),
    ("join", Function::Join, 2..=2),
    ("len", Function::Length, 1..=1),
    ("max", Function::Max, 1..=MAX_PARTS),
    ("min", Function::Min, 1..=MAX_PARTS),
    ("plural", Function::Plural, 2..=3),
    ("randint", Function::RandomInteger, 2..=2),
    ("range", Function::Range, 1..=2),
    ("rate", Function::Rate, 1..=2),
    ("round", Function::Round, 1..=2),
    ("sample", Function::Sample, 2..=2),
    ("sorted", Function::Sorted, 1..=1),
    ("state", Function::State, 2..=2),
    ("status", Function::Status, 1..=1),
    ("sum", Function::Sum, 1..=1),
    ("used", Function::Used, 1..=1),
    ("violated", Function::Violated, 1..=1),
];

/// The functions that query a brief's design, each with its number of arguments. Each becomes a
/// metric.
const DESIGN_FUNCTIONS: [(&str, usize); 3] = [("machines", 1), ("parts", 1), ("setting", 2)];

/// The kinds of event in a trace. A search for any other would silently find nothing.
const EVENT_KINDS: &str = "sent delivered dropped duplicated delayed timer_set timer_cancelled \
    timer_fired started command unheard disk_written noted crashed restarted paused resumed \
    partitioned healed slowed clock_set offset_set loss_set latency_set duplication_set \
    reordering_set link_set message_fault rule_added rules_cleared";

/// The translation of one expression or text.
pub struct Translator<'a> {
    system: &'a SystemInfo,
    /// The names that the goal's `let` table defines, each with its expression.
    names: BTreeMap<&'a str, &'a str>,
    /// The other names in scope, such as `event` and `choice`.
    variables: &'a [&'a str],
    parts: usize,
    depth: usize,
    /// Within `gain` or `rate`, which evaluate their argument twice and so must not be nested.
    is_in_gain: bool,
    /// The variables of the list comprehensions around the part that is being translated.
    loop_variables: Vec<String>,
    may_draw: bool,
}

/// The value of an expression at a session's cursor, in an attempt that began with `start`.
pub fn evaluate(session: &dyn GoalSession, start: &Run, text: &str) -> Result<String, String> {
    let expr = Translator::new(session.system(), BTreeMap::new(), &[]).expression(text)?;
    // Fall back to the session's own run, because testing a *Tune it* goal shows runs other than
    // the starting one.
    let session_run = Run {
        at: start.at,
        ..session.edits()
    };
    let replay = Replay::new(session, start).or_else(|_| Replay::new(session, &session_run))?;
    let scope = replay.memory.scope(session.lab(0), &replay.moves);
    Ok(scope.value(&expr).name())
}

impl<'a> Translator<'a> {
    /// A translator that knows a system, a goal's `let` table and the other names in scope.
    pub fn new(
        system: &'a SystemInfo,
        names: BTreeMap<&'a str, &'a str>,
        variables: &'a [&'a str],
    ) -> Self {
        Self {
            system,
            names,
            variables,
            parts: 0,
            depth: 0,
            is_in_gain: false,
            loop_variables: Vec::new(),
            may_draw: false,
        }
    }

    /// Allows the functions that draw at random.
    #[must_use]
    pub fn drawing(mut self) -> Self {
        self.may_draw = true;
        self
    }

    /// Parses and translates an expression, or fails with a message for its author.
    pub fn expression(&mut self, text: &str) -> Result<Expr, String> {
        let line = text.trim().replace(['\r', '\n'], " ");
        check_nesting(&line).map_err(|problem| problem.message)?;
        let parsed = ruff_python_parser::parse_expression(&line);
        let parsed =
            parsed.map_err(|error| format!("this is not an expression: {}", error.error))?;
        self.translate(parsed.expr())
    }

    /// A text with expressions in braces.
    pub fn template(&mut self, mut text: &str) -> Result<Template, String> {
        let mut parts = Vec::new();
        while let Some((before, rest)) = text.split_once('{') {
            let (inside, after) = rest
                .split_once('}')
                .ok_or("this text has a { without a }")?;
            parts.extend([Expr::text(before), self.expression(inside)?]);
            text = after;
        }
        parts.push(Expr::text(text));
        Ok(parts)
    }

    fn translate(&mut self, node: &ast::Expr) -> Result<Expr, String> {
        self.parts += 1;
        self.depth += 1;
        if self.parts > MAX_PARTS || self.depth > MAX_DEPTH {
            return Err(
                "this expression is too large, or a name under let refers to itself".to_owned(),
            );
        }
        let expr = self.node(node);
        self.depth -= 1;
        expr
    }

    fn node(&mut self, node: &ast::Expr) -> Result<Expr, String> {
        let unsupported =
            || Err("goals do not support this kind of expression; see docs/goals.md".to_owned());
        match node {
            ast::Expr::NoneLiteral(_) => Ok(Expr::Literal(Value::None)),
            ast::Expr::BooleanLiteral(it) => Ok(Expr::Literal(it.value.into())),
            ast::Expr::StringLiteral(it) => Ok(Expr::text(it.value.to_str())),
            ast::Expr::NumberLiteral(it) => match &it.value {
                Number::Int(integer) => Ok(Expr::Literal(
                    (integer.as_u64().ok_or("this number is too large")? as f64).into(),
                )),
                Number::Float(number) => Ok(Expr::Literal((*number).into())),
                Number::Complex { .. } => unsupported(),
            },
            ast::Expr::List(it) => self.apply(Function::List, &it.elts),
            ast::Expr::If(it) => self.apply(Function::If, [&*it.test, &it.body, &it.orelse]),
            ast::Expr::BoolOp(it) if it.op == BoolOp::And => self.apply(Function::And, &it.values),
            ast::Expr::BoolOp(it) => self.apply(Function::Or, &it.values),
            ast::Expr::UnaryOp(it) if it.op == UnaryOp::Not => {
                self.apply(Function::Not, [&*it.operand])
            }
            ast::Expr::UnaryOp(it) if it.op == UnaryOp::USub => Ok(Expr::Call(
                Function::Subtract,
                vec![Expr::Literal(0.0.into()), self.translate(&it.operand)?],
            )),
            ast::Expr::ListComp(it) => self.comprehension(&it.elt, &it.generators),
            ast::Expr::Generator(it) => self.comprehension(&it.elt, &it.generators),
            ast::Expr::BinOp(it) if it.op == Operator::FloorDiv => {
                let quotient = self.apply(Function::Divide, [&*it.left, &it.right])?;
                Ok(Expr::Call(Function::Floor, vec![quotient]))
            }
            ast::Expr::BinOp(it) => {
                let function = match it.op {
                    Operator::Add => Function::Add,
                    Operator::Sub => Function::Subtract,
                    Operator::Mult => Function::Multiply,
                    Operator::Div => Function::Divide,
                    Operator::Mod => Function::Remainder,
                    Operator::Pow => Function::Power,
                    _ => return unsupported(),
                };
                self.apply(function, [&*it.left, &it.right])
            }
            ast::Expr::Compare(it) => {
                let lefts = [&*it.left].into_iter().chain(&it.comparators);
                let pairs = it.ops.iter().zip(lefts.zip(&it.comparators));
                let each = pairs.map(|(op, (left, right))| self.compare(*op, left, right));
                Ok(Expr::Call(Function::And, each.collect::<Result<_, _>>()?))
            }
            ast::Expr::Call(call) => self.call(call),
            ast::Expr::Name(name) => match name.id.as_str() {
                name if self.names.contains_key(name) => self.expression(self.names[name]),
                name if self.is_variable(name) => Ok(Expr::Variable(name.to_owned())),
                "now" => Ok(Expr::Call(Function::Now, Vec::new())),
                "moves" => Ok(Expr::Call(Function::Used, vec![Expr::text("")])),
                _ => self.metric(node),
            },
            ast::Expr::Attribute(it) => {
                let field = it.attr.to_string();
                let is_variable =
                    |name| name_of(&it.value) == name && self.variables.contains(&name);
                match &*it.value {
                    ast::Expr::Call(call) if name_of(&call.func) == "first" => {
                        self.events(Pick::First(field), call)
                    }
                    ast::Expr::Call(call) if name_of(&call.func) == "last" => {
                        self.events(Pick::Last(field), call)
                    }
                    _ if is_variable("event") => Ok(Expr::EventField(field)),
                    _ if is_variable("cause") => Ok(Expr::CauseField(field)),
                    _ => self.metric(node),
                }
            }
            ast::Expr::Subscript(it) if self.is_list(&it.value) => self.subscript(it),
            ast::Expr::Subscript(_) => self.metric(node),
            _ => unsupported(),
        }
    }

    fn is_variable(&self, name: &str) -> bool {
        self.variables.contains(&name) || self.loop_variables.iter().any(|known| known == name)
    }

    /// Whether brackets after `node` index into a list, rather than forming part of a metric's
    /// name.
    fn is_list(&self, node: &ast::Expr) -> bool {
        match node {
            ast::Expr::Name(name) => {
                self.is_variable(&name.id) || self.names.contains_key(name.id.as_str())
            }
            ast::Expr::Subscript(it) => self.is_list(&it.value),
            ast::Expr::Attribute(_) => false,
            _ => true,
        }
    }

    fn subscript(&mut self, subscript: &ast::ExprSubscript) -> Result<Expr, String> {
        let ast::Expr::Slice(slice) = &*subscript.slice else {
            return self.apply(Function::Item, [&*subscript.value, &subscript.slice]);
        };
        if slice.step.is_some() {
            return Err("a slice cannot have a step".to_owned());
        }
        let mut arguments = vec![self.translate(&subscript.value)?];
        for bound in [&slice.lower, &slice.upper] {
            arguments.push(match bound {
                Some(bound) => self.translate(bound)?,
                None => Expr::Literal(Value::None),
            });
        }
        Ok(Expr::Call(Function::Slice, arguments))
    }

    fn comprehension(
        &mut self,
        item: &ast::Expr,
        loops: &[ast::Comprehension],
    ) -> Result<Expr, String> {
        let usage = "a list comprehension has one for, as in [n * 2 for n in range(3) if n > 0]";
        let [only] = loops else {
            return Err(usage.to_owned());
        };
        let name = name_of(&only.target);
        if name.is_empty() {
            return Err(usage.to_owned());
        }
        if self.variables.contains(&name) || self.names.contains_key(name) {
            return Err(format!("the name {name:?} is in use already"));
        }
        let list = self.translate(&only.iter)?;
        self.loop_variables.push(name.to_owned());
        let condition = if only.ifs.is_empty() {
            Expr::TRUE
        } else {
            self.apply(Function::And, &only.ifs)?
        };
        let item = self.translate(item)?;
        self.loop_variables.pop();
        let arguments = vec![Expr::text(name), list, condition, item];
        Ok(Expr::Call(Function::Each, arguments))
    }

    fn apply<'n>(
        &mut self,
        function: Function,
        arguments: impl IntoIterator<Item = &'n ast::Expr>,
    ) -> Result<Expr, String> {
        let arguments = arguments
            .into_iter()
            .map(|argument| self.translate(argument));
        Ok(Expr::Call(function, arguments.collect::<Result<_, _>>()?))
    }

    fn compare(&mut self, op: CmpOp, left: &ast::Expr, right: &ast::Expr) -> Result<Expr, String> {
        let expr = match op {
            CmpOp::Eq | CmpOp::Is | CmpOp::NotEq | CmpOp::IsNot => {
                self.apply(Function::Equal, [left, right])
            }
            CmpOp::In | CmpOp::NotIn => self.apply(Function::In, [left, right]),
            CmpOp::Lt => self.apply(Function::Less, [left, right]),
            CmpOp::LtE => self.apply(Function::AtMost, [left, right]),
            CmpOp::Gt => self.apply(Function::Less, [right, left]),
            CmpOp::GtE => self.apply(Function::AtMost, [right, left]),
        }?;
        Ok(match op {
            CmpOp::NotEq | CmpOp::IsNot | CmpOp::NotIn => Expr::Call(Function::Not, vec![expr]),
            _ => expr,
        })
    }

    fn call(&mut self, call: &ast::ExprCall) -> Result<Expr, String> {
        let name = name_of(&call.func);
        let arguments = &call.arguments;
        let design_functions = DESIGN_FUNCTIONS
            .iter()
            .filter(|_| self.system.takes_design());
        let design_functions: BTreeMap<_, _> = design_functions.copied().collect();
        if let Some(&count) = design_functions.get(name) {
            if arguments.args.len() != count || !arguments.keywords.is_empty() {
                return Err(format!("{name}() does not take these arguments"));
            }
            let mut path = vec![Expr::text(name)];
            for argument in &arguments.args {
                path.push(self.translate(argument)?);
            }
            return Ok(Expr::Call(Function::Metric, path));
        }
        match FUNCTIONS.iter().find(|(known, ..)| *known == name) {
            Some((_, Function::Gain | Function::Rate, _)) if self.is_in_gain => {
                Err(format!("{name}() cannot be nested"))
            }
            Some((_, function, _)) if function.is_random() && !self.may_draw => {
                Err(format!("{name}() can be used only under draw"))
            }
            Some((_, function, counts))
                if counts.contains(&arguments.args.len()) && arguments.keywords.is_empty() =>
            {
                let was_in_gain = self.is_in_gain;
                self.is_in_gain |= matches!(function, Function::Gain | Function::Rate);
                let expr = self.apply(*function, &arguments.args);
                self.is_in_gain = was_in_gain;
                expr
            }
            Some(_) => Err(format!("{name}() does not take these arguments")),
            None if name == "count" => self.events(Pick::Count, call),
            None if ["first", "last"].contains(&name) => {
                Err(format!("name a field of the event, as in {name}(...).time"))
            }
            None => {
                let known = FUNCTIONS
                    .iter()
                    .map(|(name, ..)| *name)
                    .chain(["count", "first", "last"])
                    .chain(design_functions.into_keys());
                Err(format!(
                    "there is no function {name:?}; allowed: {}",
                    listed(known)
                ))
            }
        }
    }

    fn events(&mut self, pick: Pick, call: &ast::ExprCall) -> Result<Expr, String> {
        let usage = "give the kind of event and then its fields, as in count('sent', node='1')";
        let [kind] = &*call.arguments.args else {
            return Err(usage.to_owned());
        };
        let kind = self.translate(kind)?;
        if let Expr::Literal(Value::Text(name)) = &kind
            && !EVENT_KINDS.split(' ').any(|known| known == name)
        {
            let hint = did_you_mean(name, EVENT_KINDS.split(' '));
            return Err(format!("{name:?} is not a kind of event{hint}"));
        }
        let mut fields = vec![("kind".to_owned(), kind)];
        for keyword in &call.arguments.keywords {
            fields.push((
                keyword.arg.as_ref().ok_or(usage)?.to_string(),
                self.translate(&keyword.value)?,
            ));
        }
        Ok(Expr::Events(pick, fields))
    }

    /// A dotted name such as `node[2].version`, which the system must know.
    fn metric(&mut self, mut node: &ast::Expr) -> Result<Expr, String> {
        let mut path = Vec::new();
        loop {
            let (part, rest) = match node {
                ast::Expr::Attribute(it) => (Expr::text(&it.attr), &it.value),
                ast::Expr::Subscript(it) => (self.translate(&it.slice)?, &it.value),
                _ => break,
            };
            path.push(part);
            node = rest;
        }
        path.push(Expr::text(name_of(node)));
        path.reverse();
        let spelled = path.iter().map(|part| match part {
            Expr::Literal(value) => value.name(),
            _ => "x".to_owned(),
        });
        let name = spelled.collect::<Vec<_>>().join(".");
        let SystemInfo {
            metrics, params, ..
        } = self.system;
        if metrics.iter().any(|spec| spec.describes(&name))
            || params
                .iter()
                .any(|spec| name.strip_prefix("param.") == Some(spec.name))
            // A design brings parameters of its own, such as `param.A.replicas`.
            || self.system.takes_design() && name.starts_with("param.") && path.len() > 2
        {
            return Ok(Expr::Call(Function::Metric, path));
        }
        let known = metrics
            .iter()
            .map(|spec| spec.name)
            .chain(self.names.keys().copied())
            .chain(self.variables.iter().copied());
        Err(format!(
            "{name:?} is not a metric or parameter of {}, or a name that can be used here{}",
            self.system.name,
            did_you_mean(&name, known)
        ))
    }
}

fn name_of(node: &ast::Expr) -> &str {
    node.as_name_expr().map_or("", |name| name.id.as_str())
}

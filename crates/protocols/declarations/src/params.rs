//! Reads the calls of `param()`, each of which declares a parameter of the protocol.

use faultline_runtime::protocol::{Domain, Param};
use faultline_sim::Span;
use ruff_python_ast::DictItem;

use crate::Result;
use crate::call::{Call, Literal};

/// The parameter that every protocol has.
pub const LATENCY: &str = "latency";
const PARAMS_MAX: usize = 20;
const NAME_MAX: usize = 30;
/// The limit on a parameter's numbers. Larger ones would not survive being written in a link and
/// read again.
const NUMBER_MAX: f64 = 1e9;

pub fn span(seconds: f64) -> Span {
    Span::from_secs(1).scaled(seconds)
}

pub fn read(call: &Call, earlier: &[Param]) -> Result<Param> {
    let [name, label, default, between, choices, unit, help] = call.bind([
        "name", "label", "default", "between", "choices", "unit", "help",
    ])?;
    let name_literal = call.required(name, "name")?;
    let name = read_name(name_literal, '_')?;
    if [LATENCY, "seed", "title"].contains(&&*name)
        || earlier.iter().any(|param| param.name == name)
    {
        return Err(name_literal.problem(format!("the name {name} is already taken")));
    }
    if earlier.len() >= PARAMS_MAX {
        return Err(call.problem(format!("a protocol can have {PARAMS_MAX} parameters")));
    }
    let label = call.required(label, "label")?.label()?;
    let default = call.required(default, "default")?;
    let mut unit = unit.map_or(Ok(String::new()), Literal::label)?;
    let domain = if let Ok(flag) = default.flag() {
        Domain::Bool(flag)
    } else if default.text().is_ok() {
        choice_domain(default, call.required(choices, "choices")?)?
    } else {
        let between = call.required(between, "range: between=(low, high)")?;
        range_domain(default, between.pair()?, unit == "s")?
    };
    if matches!(domain, Domain::Span(_)) {
        unit.clear();
    }
    Ok(Param {
        help: help.map_or(Ok(format!("{label}.")), |it| it.text().map(str::to_owned))?,
        name,
        label,
        unit,
        domain,
    })
}

/// Reads a name that can be typed on a command line: lower-case letters, digits and `separator`.
fn read_name(literal: Literal, separator: char) -> Result<String> {
    let text = literal.text()?;
    let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == separator;
    if !(1..=NAME_MAX).contains(&text.len()) || !text.chars().all(is_allowed) {
        return Err(literal.problem(format!(
            "a name must be 1 to {NAME_MAX} characters from a-z 0-9 {separator}"
        )));
    }
    Ok(text.to_owned())
}

fn choice_domain(default: Literal, choices: Literal) -> Result<Domain> {
    let not_a_dict = || choices.expected("a dict of options and their labels");
    let option = |item: &DictItem| {
        let key = Literal(item.key.as_ref().ok_or_else(not_a_dict)?);
        Ok((read_name(key, '-')?, Literal(&item.value).label()?))
    };
    let items = &choices.0.as_dict_expr().ok_or_else(not_a_dict)?.items;
    let options: Vec<_> = items.iter().map(option).collect::<Result<_>>()?;
    let name = default.text()?;
    if options.iter().all(|(option, _)| option != name) {
        return Err(default.problem("the default must be one of the choices"));
    }
    Ok(Domain::Choice(name.to_owned(), options))
}

fn range_domain(default: Literal, [low, high]: [Literal; 2], is_time: bool) -> Result<Domain> {
    let (lower_limit, upper_limit) = if is_time {
        (0.0, 3600.0)
    } else {
        (-NUMBER_MAX, NUMBER_MAX)
    };
    let min = low.number_in(lower_limit, upper_limit)?;
    let max = high.number_in(min, upper_limit)?;
    let numbers = [default.number_in(min, max)?, min, max];
    Ok(match [default, low, high].map(Literal::integer) {
        _ if is_time => Domain::Span(numbers.map(span)),
        [Some(default), Some(min), Some(max)] => Domain::Int([default, min, max]),
        _ => Domain::Float(numbers),
    })
}

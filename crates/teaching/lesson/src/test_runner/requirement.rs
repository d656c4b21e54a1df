//! Checks a finished run against one requirement.

use faultline_sim::Time;
use faultline_systems::checker::{Call, StageView, Violation};
use faultline_systems::commands::Names;
use faultline_systems::{Lab, PropertyState, checkers, hosted, number};

use crate::suite::{Kind, Requirement};
use crate::test_runner::evidence::with_message;
use crate::{Check, Found, Readings};

pub(crate) fn check(
    requirement: &Requirement,
    lab: &Lab,
    readings: &Readings,
    protocol: Option<&mut hosted::Judge>,
) -> Result<(), Violation> {
    let Requirement {
        checker,
        metric,
        value,
        ..
    } = requirement;
    if let Some(judge) = protocol.filter(|_| !checker.is_empty()) {
        return judge.check(checker, number::read(&value.0));
    }
    if !checker.is_empty() {
        let known = checkers(lab.info().name).find(|known| known.name == checker);
        let missing = || Violation::undecided(format!("There is no checker named {checker}."));
        let limit = number::read(&value.0).unwrap_or_default();
        return (known.ok_or_else(missing)?.check)(lab, limit)
            .map_err(|violation| with_message(violation, lab));
    }
    let comparison = Check {
        metric: metric.clone(),
        is: requirement.is,
        value: value.0.clone(),
        ..Check::default()
    };
    if readings.holds(&comparison) {
        return Ok(());
    }
    let mut violation = Violation::new(describe_value(requirement, readings.find(metric)));
    violation.is_undecided = requirement.kind != Kind::Efficiency
        && !metric.starts_with("property.")
        && readings.find("undecided") == Some(Found::Number(1.0));
    Err(locate(violation, lab, metric))
}

/// Attaches a place to a violation of `metric`: the step that violated a property, or the node that
/// owns a variable. Any other metric covers the whole run, so it gets the results view.
fn locate(violation: Violation, lab: &Lab, metric: &str) -> Violation {
    if let Some((node, _)) = metric
        .strip_prefix("state.")
        .and_then(|rest| rest.split_once(':'))
    {
        return violation.on_node(Names(&lab.node_names()).node(node).ok());
    }
    let property = metric.strip_prefix("property.");
    let Some(at) = property.and_then(|name| violated_at(lab, name)) else {
        return violation.in_view(StageView::Results);
    };
    // A client only observes the violation. If the call was a client's, blame the server that sent
    // the message that it was handling.
    let targets = lab.fault_targets();
    let calls = Call::triggers(lab, at)
        .filter_map(Call::of)
        .filter_map(|call| {
            let mut suspects = [call.node]
                .into_iter()
                .chain(call.message.map(|id| id.from));
            let node = suspects.find(|node| targets.contains(node))?;
            Some(Call { node, ..call })
        });
    match calls.last() {
        Some(call) => violation.in_call(call),
        None => violation.at(at),
    }
}

fn violated_at(lab: &Lab, property: &str) -> Option<Time> {
    let mut properties = lab.properties().into_iter();
    match properties.find(|report| report.name == property)?.state {
        PropertyState::Violated { at } => Some(at),
        _ => None,
    }
}

/// Describes a metric's value, using the requirement's template if it has one.
fn describe_value(requirement: &Requirement, found: Option<Found>) -> String {
    let rounded = |number: f64| ((number * 100.0).round() / 100.0).to_string();
    let (plain, percent) = match found {
        Some(Found::Number(number)) => (rounded(number), format!("{:.1}%", number * 100.0)),
        Some(Found::Text(text)) => (text.clone(), text),
        None => return format!("The run has no value for {}.", requirement.metric),
    };
    match requirement.found.as_str() {
        "" => format!("{} was {plain}.", requirement.metric),
        template => template.replace("{%}", &percent).replace("{}", &plain),
    }
}

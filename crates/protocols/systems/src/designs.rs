//! Facts about a studio design that sweeps and the fault search need.
//!
//! The facts are read from the design's parameters, so that using them does not bring the studio
//! into a lesson's download.

use faultline_sim::{Span, Time};

use crate::{Value, Values};

/// How long a trial continues after its last scheduled event. Its end is rounded up to `END_GRANULARITY`.
const SETTLING_TIME: Span = Span::from_secs(6);
const END_GRANULARITY: Span = Span::from_secs(5);
/// The loads of the first sweep, as percentages of the design's own.
const LOAD_PERCENTAGES: [i64; 6] = [50, 100, 150, 200, 300, 400];

/// Each part that has a setting, with its value.
fn parts_with_setting(
    values: &Values,
    setting: &str,
) -> impl Iterator<Item = (&'static str, Value)> {
    values.iter().filter_map(move |(spec, value)| {
        let (part, name) = spec.name.rsplit_once('.')?;
        (name == setting).then_some((part, value))
    })
}

/// The time at which a trial run of a design can end: its last command, its surges and its new
/// machines have all had their effect, and a failover has had time. None for any other system.
pub fn trial_end(values: &Values, last_command: Time) -> Option<Time> {
    values.design()?;
    let nanos = |value| match value {
        Value::Span(span) => span.as_nanos(),
        _ => 0,
    };
    let setting_nanos = |part, setting| values.get(&format!("{part}.{setting}")).map_or(0, nanos);
    let longest = |setting| {
        parts_with_setting(values, setting)
            .fold(0, |max_nanos, (_, value)| nanos(value).max(max_nanos))
    };
    let last_event = parts_with_setting(values, "traffic")
        .filter(|(_, traffic)| *traffic != Value::Choice("steady"))
        .map(|(part, _)| setting_nanos(part, "surge_at") + setting_nanos(part, "surge_for"))
        .chain(["joins_at", "node_joins_at"].map(longest))
        .fold(last_command.as_nanos(), u64::max);
    let end = last_event + 2 * longest("failover_after") + SETTLING_TIME.as_nanos();
    Some(Time::from_nanos(
        end.next_multiple_of(END_GRANULARITY.as_nanos()),
    ))
}

/// The first sweep's axis, as `--vary` takes it: the load from the first group of clients, as far
/// as the limits allow. None for any other system.
pub fn load_axis(values: &Values) -> Option<String> {
    let design = values.design()?;
    let param = match parts_with_setting(values, "arrivals").next()? {
        (part, Value::Choice("closed")) => format!("{part}.users"),
        (part, _) => format!("{part}.rate"),
    };
    let base_load = values.int(&param);
    let mut loads = LOAD_PERCENTAGES
        .map(|percent| (base_load * percent / 100).to_string())
        .to_vec();
    loads.dedup();
    loads.retain(|load| {
        let mut values = values.clone();
        values.set(&param, load).is_ok() && (design.check)(&values).is_ok()
    });
    Some(format!("{param}={}", loads.join(",")))
}

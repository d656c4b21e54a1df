//! The parameters that a command can change in mid-run. Internal: it may change in any release.

use faultline_sim::Span;

use crate::breaker::Breaker;
use crate::rate_limit::RateLimit;
use crate::registry::Registry;
use crate::rpc::Rpc;
pub use crate::service::SIZES;
use crate::service::Service;
use crate::sharding::Sharding;
use crate::stampede::Stampede;
use crate::{Lab, Value};

/// The verb for which `"{verb} {value}"` changes a parameter from now on. The value is written as
/// the parameter's is.
pub fn command(system: &str, param: &str) -> Option<&'static str> {
    find(system, param).map(|(verb, _)| verb)
}

/// The value of such a parameter at the lab's cursor, whichever command last changed it.
///
/// It can lie outside the parameter's range: `rate 0` gives a rate or an interval of zero.
pub fn value(lab: &Lab, param: &str) -> Option<Value> {
    find(lab.info().name, param).map(|(_, read)| read(lab))
}

/// The size of a server of `service` at the lab's cursor; none for any other node or system.
pub fn size(lab: &Lab, node: &str) -> Option<f64> {
    let run = (lab.info().name == "service").then(|| lab.scene::<Service>())?;
    let id = run.ids().find(|id| &*run.name(*id) == node)?;
    (id >= run.config().first_server()).then(|| run.config().size_of(id))
}

type Reader = fn(&Lab) -> Value;

fn find(system: &str, param: &str) -> Option<(&'static str, Reader)> {
    Some(match (system, param) {
        ("service", "rate") => ("rate", |lab| {
            Value::Float(lab.scene::<Service>().config().rate)
        }),
        ("rate-limit", "good_every") => ("good-every", |lab| {
            interval(lab.scene::<RateLimit>().config().good_every)
        }),
        ("rate-limit", "bad_every") => ("bad-every", |lab| {
            interval(lab.scene::<RateLimit>().config().bad_every)
        }),
        ("breaker", "pause") => ("every", |lab| {
            interval(lab.scene::<Breaker>().config().pause)
        }),
        ("breaker", "error_rate_percent") => ("errors", |lab| {
            Value::Float(lab.scene::<Breaker>().config().error_rate_percent)
        }),
        ("registry", "call_every") => ("every", |lab| {
            interval(lab.scene::<Registry>().config().call_every)
        }),
        ("rpc", "every") => ("every", |lab| interval(lab.scene::<Rpc>().config().every)),
        ("stampede", "gap") => ("every", |lab| {
            interval(lab.scene::<Stampede>().config().gap)
        }),
        ("sharding", "lookups_per_s") => ("rate", |lab| {
            let settings = &lab.scene::<Sharding>().config().settings;
            Value::Int(settings.lookups_per_s.into())
        }),
        ("registry", "loss") | ("rpc", "loss_percent") => ("loss", |lab| {
            Value::Float(lab.kernel().network().default_link().loss_percent)
        }),
        _ => return None,
    })
}

fn interval(span: Span) -> Value {
    Value::Span(if span == Span::MAX { Span::ZERO } else { span })
}

//! Checkers for an exercise in which two nodes play catch: they send a message of type `ball` back
//! and forth.

use faultline_runtime::Lab;
use faultline_runtime::checker::{StageView, Violation};
use faultline_sim::Time;

use super::CheckResult;
use super::trace::{Message, Trace, span};
use crate::sentences::seconds;

fn throws<'a>(trace: &'a Trace) -> Vec<&'a Message> {
    let is_throw = |message: &&Message| {
        message.kind() == "ball" && message.from != message.to && !message.is_duplicate
    };
    trace.messages.iter().filter(is_throw).collect()
}

pub fn one_ball(lab: &Lab) -> CheckResult {
    let trace = Trace::of(lab)?;
    for pair in throws(&trace).windows(2) {
        let old = pair[0];
        let new = pair[1];
        let landed = old.delivered.or(old.dropped.map(|(moment, _)| moment));
        if landed.is_none_or(|landed| landed > new.sent) {
            let text = format!(
                "{} threw a ball at {}, while the one that {} threw at {} was still in the air.",
                trace.run.name(new.from),
                seconds(new.sent.at),
                trace.run.name(old.from),
                seconds(old.sent.at)
            );
            return Err(Violation::new(text)
                .in_call(new.sending())
                .on_line(new.line()));
        }
    }
    Ok(())
}

pub fn returns_ball(lab: &Lab, limit: f64) -> CheckResult {
    let trace = Trace::of(lab)?;
    let throws = throws(&trace);
    for (index, ball) in throws.iter().enumerate() {
        let Some(caught) = ball.delivered else {
            continue;
        };
        let deadline = caught.at + span(limit);
        let mut later = throws[index..].iter();
        let next = later.find(|message| message.from == ball.to && message.sent > caught);
        if next.is_some_and(|next| next.sent.at <= deadline)
            || deadline > lab.now()
            || trace.interruption(ball.to, caught.at, deadline).is_some()
        {
            continue;
        }
        let outcome = match next {
            Some(next) => format!("did not throw it back until {}", seconds(next.sent.at)),
            None => "never threw it back".into(),
        };
        let name = trace.run.name(ball.to);
        let at = seconds(caught.at);
        let text = format!("{name} caught the ball at {at}, but {outcome}.");
        return Err(Violation::new(text).at(deadline).in_call(ball.handling()));
    }
    Ok(())
}

pub fn keeps_playing(lab: &Lab, limit: f64) -> CheckResult {
    let trace = Trace::of(lab)?;
    let throws = throws(&trace);
    if (throws.first()).is_none_or(|first| first.sent.at > Time::ZERO + span(limit)) {
        let text = format!("Nobody threw a ball in the first {limit} s.");
        let deadline = Time::ZERO + span(limit);
        return Err(Violation::new(text)
            .at(deadline.min(lab.now()))
            .in_view(StageView::Cluster));
    }
    for (index, ball) in throws.iter().enumerate() {
        let next = throws.get(index + 1).map(|next| next.sent.at);
        if next.unwrap_or(lab.now()) <= ball.sent.at + span(limit) {
            continue;
        }
        let outcome = match ball.delivered {
            Some(caught) => format!(
                "{} kept it from {}",
                trace.run.name(ball.to),
                seconds(caught.at)
            ),
            None => trace.why_undelivered(ball),
        };
        let aftermath = match next {
            Some(at) => format!("Nobody threw another until {}.", seconds(at)),
            None => "Nobody ever threw another.".into(),
        };
        let name = trace.run.name(ball.from);
        let at = seconds(ball.sent.at);
        let text = format!("{name} threw the ball at {at}, but {outcome}. {aftermath}");
        return Err(Violation::new(text)
            .in_call(ball.handling())
            .on_line(ball.line()));
    }
    Ok(())
}

//! Draws manual remote procedure calls: the client's timeout, and how each call ended.

use faultline_runtime::Scene;
use faultline_runtime::panels::seconds;
use faultline_view::display::{Point, Rect};
use faultline_view::mechanism::{Callout, Pen, Side, Spot};
use faultline_view::{Label, NodeStatus, Tone, TopologyNode};

use super::phrase;
use crate::service::manual_calls::{
    ManualCall, SILENT_LATENCIES, late_reply, latest_calls, request, status,
};
use crate::service::process::{Body, Rpc};
use crate::service::{Member, Service};

/// The latest call to a server, with any that were made at the same moment.
#[derive(Default)]
pub struct Exchange {
    request: String,
    /// The status code, its meaning and a detail, such as "200", "OK", "in 0.6 s".
    outcome: [String; 3],
    has_failed: bool,
}

impl Exchange {
    pub fn with(run: &Scene<Service>, member: &Member) -> Self {
        let calls = latest_calls(run, member);
        let Some(first) = calls.first() else {
            return Self::default();
        };
        let silence_threshold = run.config().latency.scaled(SILENT_LATENCIES);
        let waited = run.now().since(first.sent);
        let owned = |parts: [&str; 3]| parts.map(str::to_owned);
        let outcome = match &first.outcome {
            _ if calls.len() > 1 => tally(&calls),
            None if waited > silence_threshold => {
                owned(["silence", &format!("for {}", seconds(waited)), ""])
            }
            None => owned(["", "no reply yet", ""]),
            Some((_, None)) => match late_reply(run, first) {
                Some(_) => owned(["silence →", "late reply", ""]),
                None => owned(["silence", "→ timeout", ""]),
            },
            Some((took, Some(body))) => {
                let [code, meaning] = status(body);
                owned([code, meaning, &format!("in {}", seconds(*took))])
            }
        };
        let request = match calls.len() {
            1 => match &first.rpc {
                Rpc::Put { key, value } => format!("PUT {key} = {value}"),
                other => request(other),
            },
            many if calls.iter().all(|call| call.rpc == first.rpc) => {
                format!("{many} × {}", request(&first.rpc))
            }
            many => format!("{many} requests"),
        };
        let has_failed =
            |call: &ManualCall| matches!(call.outcome, Some((_, None | Some(Body::Refused))));
        Self {
            request,
            outcome,
            has_failed: calls.iter().any(has_failed),
        }
    }

    pub fn describe(&self) -> Option<String> {
        let request = &self.request;
        let outcome = self.outcome.join(" ");
        let outcome = outcome.replace(" →", ", then a");
        (!request.is_empty()).then(|| format!("The latest request, {request}: {}.", outcome.trim()))
    }

    /// Writes the call and its outcome on one or two lines, at a multiple of the ordinary size.
    pub fn paint(&self, within: Rect, scale: f32, pen: &mut Pen) {
        let unit = pen.unit;
        let tone = if self.has_failed {
            Tone::Bad
        } else {
            Tone::Ink
        };
        let muted = pen.scaled(scale, Tone::Muted);
        let bold = pen.scaled(scale, tone).bold();
        let [code, meaning, detail] = &self.outcome;
        let outcome_width = bold.width(code) + bold.width(meaning) + unit * 0.6;
        let mut at = Point::new(within.x, within.y + unit * 0.65);
        if self.request.is_empty() {
            return pen.text_within(
                &["no request yet", ""],
                at,
                pen.small(Tone::Muted),
                within.width,
            );
        }
        let is_stacked = within.height >= unit * 2.4;
        let available_width = within.width
            - if is_stacked {
                0.0
            } else {
                outcome_width + unit * 0.5
            };
        let verb = self.request.split(' ').next().unwrap_or_default();
        let without_value = self.request.split(" = ").next().unwrap_or_default();
        let request = [&self.request, without_value, verb]
            .into_iter()
            .find(|text| muted.width(text) <= available_width);
        let label = pen.text(request.unwrap_or_default(), at, muted);
        if is_stacked {
            at.y += bold.size * 1.3
        } else {
            at.x = label.right() + unit * 0.5
        }
        // Leave out a value that is too long to fit, since the server's memory beneath shows it
        // too.
        let meaning = if outcome_width <= within.width {
            meaning
        } else {
            ""
        };
        let at = phrase(pen, &[(code, bold), (meaning, bold)], at);
        pen.text_within(&[detail, ""], at, muted, within.right() - at.x);
    }
}

/// How several calls ended, such as "1 × 200 OK, 2 × 404".
fn tally(calls: &[ManualCall]) -> [String; 3] {
    let mut counts = [
        ("200 OK", 0),
        ("404", 0),
        ("503", 0),
        ("timeout", 0),
        ("waiting", 0),
    ];
    for call in calls {
        let ending = match &call.outcome {
            Some((_, Some(body))) => status(body)[0],
            Some((_, None)) => "timeout",
            None => "waiting",
        };
        for (name, count) in &mut counts {
            *count += u32::from(name.starts_with(ending));
        }
    }
    let counts = counts.iter().filter(|(_, count)| *count > 0);
    let parts: Vec<_> = counts
        .map(|(name, count)| format!("{count} × {name}"))
        .collect();
    [String::new(), parts.join(", "), String::new()]
}

/// The only call that has timed out, if it was a write: "PUT user_7". It may have taken effect, so
/// it stays in sight when a later call takes its place beside the server.
pub fn unconfirmed_write(run: &Scene<Service>) -> Option<String> {
    let (.., ended) = run.log().rev().find(|(.., ended)| ended.reply.is_none())?;
    (run.counter("timeouts") == 1 && matches!(ended.rpc, Rpc::Put { .. }))
        .then(|| request(&ended.rpc))
}

/// Draws the timeout as a ring around the client. It also draws the client's label, to keep that
/// outside the ring.
pub fn paint_timeout(node: &mut TopologyNode, write: &str, spot: &Spot, pen: &mut Pen) {
    if node.status != NodeStatus::Up {
        return;
    }
    if !pen.shows("timeouts") {
        node.timer = None;
        node.state = Label::default();
        return;
    }
    let radius = spot.half.0 * 1.6;
    let paper = Some(Tone::Paper.into());
    pen.list.circles([spot.center], radius, paper, None);
    pen.timer(
        spot.center,
        radius,
        node.timer.take().unwrap_or(0.0),
        Tone::Muted,
    );
    let bad = pen.small(Tone::Bad);
    // A long key would push the label off a narrow canvas.
    let write = if bad.width(write) > 7.0 * pen.unit {
        "PUT"
    } else {
        write
    };
    let take = std::mem::take::<Label>;
    let label = Callout::new(Rect::around(spot.center, radius, radius), Side::Below)
        .line(take(&mut node.label), pen.body(Tone::Ink).bold())
        .line(take(&mut node.state), pen.small(Tone::Muted))
        .line(take(&mut node.caption), bad)
        .line(write.to_owned(), bad);
    pen.callout(label);
}

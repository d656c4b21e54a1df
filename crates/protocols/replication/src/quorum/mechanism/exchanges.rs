//! The messages that decided Alice's and Bob's last requests. They stay on their links as arrows,
//! so that a still picture shows why a request ended as it did.

use faultline_runtime::Scene;
use faultline_sim::NodeId;
use faultline_view::Tone;
use faultline_view::display::{Dash, Rect, Stroke};
use faultline_view::mechanism::{ClusterLayout, Pen};

use super::{READ_TONE, WRITE_TONE, pending_request};
use crate::quorum::Quorum;
use crate::quorum::process::CLIENT;
use crate::quorum::request::{Kind, Request};

pub(super) struct Exchange {
    pub from: NodeId,
    pub to: NodeId,
    pub label: String,
    tone: Tone,
    /// Whether this is a hint that the client is keeping until its replica returns.
    is_waiting: bool,
    pub sentence: String,
}

/// The exchanges to draw: at most one for each link, and none on a link with a message in flight.
pub(super) fn of(run: &Scene<Quorum>, bob: NodeId) -> Vec<Exchange> {
    let write = pending_request(run, CLIENT).or(run.system.last_write.as_deref());
    let read = pending_request(run, bob).or(run.system.last_read.as_deref());
    let mut exchanges = Vec::new();
    for id in run.config().nodes() {
        exchanges
            .extend(write.and_then(|write| hint(run, write, id).or_else(|| ack(run, write, id))));
        exchanges
            .extend(read.and_then(|read| repair(run, read, id).or_else(|| reply(run, read, id))));
    }
    exchanges.retain(|exchange| {
        let mut ends = run.in_flight().map(|flight| (flight.from, flight.to));
        !ends.any(|ends| {
            ends == (exchange.from, exchange.to) || ends == (exchange.to, exchange.from)
        })
    });
    exchanges
}

fn ack(run: &Scene<Quorum>, write: &Request, id: NodeId) -> Option<Exchange> {
    let counts = write.in_quorum(id)?;
    counts.then(|| Exchange::new(run, (id, CLIENT), "ack".to_owned(), WRITE_TONE))
}

fn reply(run: &Scene<Quorum>, read: &Request, id: NodeId) -> Option<Exchange> {
    let mut counted = read.replies.iter().take(read.needed as usize);
    let (_, held) = counted.find(|(node, _)| *node == id)?;
    let label = match held.version {
        0 => "empty".to_owned(),
        _ => run.config().name_of(held),
    };
    Some(Exchange::new(
        run,
        (id, run.config().reader()),
        label,
        READ_TONE,
    ))
}

/// The request as it was logged on closing, which includes the replies that came too late to count.
fn closed<'a>(run: &'a Scene<Quorum>, request: &Request) -> Option<&'a Request> {
    let mut closed_requests = run.log().rev().map(|(.., logged)| &**logged);
    closed_requests.find(|logged| logged.number == request.number && logged.kind == request.kind)
}

fn repair(run: &Scene<Quorum>, read: &Request, id: NodeId) -> Option<Exchange> {
    if !run.config().read_repair {
        return None;
    }
    let read = closed(run, read)?;
    let (_, held) = read.replies.iter().find(|(node, _)| *node == id)?;
    let newest = read.newest().version;
    let bob = run.config().reader();
    (held.version < newest && newest <= run.disk(id).held.version)
        .then(|| Exchange::new(run, (bob, id), "repair".to_owned(), WRITE_TONE))
}

fn hint(run: &Scene<Quorum>, write: &Request, id: NodeId) -> Option<Exchange> {
    let arrow = || Exchange::new(run, (CLIENT, id), "hint".to_owned(), WRITE_TONE);
    if run.disk(CLIENT).hints.iter().any(|(node, _)| *node == id) {
        return Some(Exchange {
            is_waiting: true,
            sentence: format!("Alice keeps a hint for node {id}."),
            ..arrow()
        });
    }
    let is_delivered = run.counter("hints_delivered") > 0
        && closed(run, write)?.in_quorum(id).is_none()
        && matches!(&write.kind, Kind::Write(new) if *new == run.disk(id).held);
    is_delivered.then(arrow)
}

impl Exchange {
    fn new(run: &Scene<Quorum>, (from, to): (NodeId, NodeId), label: String, tone: Tone) -> Self {
        Self {
            sentence: if run.config().is_client(from) {
                format!("{} sent a {label} to node {to}.", run.name(from))
            } else {
                format!("Node {from} replied “{label}” to {}.", run.name(to))
            },
            from,
            to,
            label,
            tone,
            is_waiting: false,
        }
    }

    pub fn paint_arrow(&self, layout: &ClusterLayout, pen: &mut Pen) {
        if let Some((from, to)) = layout.route(self.from.0, self.to.0) {
            let stroke = Stroke::new(self.tone, pen.unit * 0.12);
            if self.is_waiting {
                pen.arrow(&[from, to], stroke.dashed(Dash::Dashed));
            } else {
                pen.arrow(&[from, to], stroke);
            }
        }
    }

    /// Labels the arrow near its middle, unless its neighbours leave no room.
    pub fn paint_label(&self, layout: &ClusterLayout, pen: &mut Pen) {
        let Some((from, to)) = layout.route(self.from.0, self.to.0) else {
            return;
        };
        let style = pen.body(self.tone).bold().centered();
        let (half_width, half_height) = (style.width(&self.label) / 2.0 + 3.0, pen.unit * 0.68);
        let mut candidates = [0.5, 0.6, 0.4, 0.7, 0.3]
            .into_iter()
            .map(|fraction| Rect::around(from.toward(to, fraction), half_width, half_height));
        if let Some(rect) = candidates.find(|rect| pen.is_free(*rect)) {
            pen.list.rect(rect, 4.0, Some(Tone::Paper.into()), None);
            pen.text(&self.label, rect.center(), style);
        }
    }
}

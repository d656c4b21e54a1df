//! The diagram of a remote call: it shows where a request or its reply is lost, and the timer that
//! triggers the retry.

mod storage;

use faultline_runtime::{ClusterView, Interest, MessageStyle, Scene};
use faultline_sim::{Flight, NodeId};
use faultline_view::display::{Paint, Point, Rect, Stroke};
use faultline_view::mechanism::{
    Badge, Callout, ClusterLayout, Diagram, Mechanism, Pen, Side, TextStyle,
};
use faultline_view::{NodeKind, Tone, Topology, TopologyNode};

use super::picture::colour;
use super::process::{Line, Message, Node, RequestId, SERVER, Timer};
use super::{Rpc, SentMessage};
use storage::Storage;

/// Up to this many clients have their timers and their losses spelt out.
const DETAILED_CLIENTS: usize = 2;
/// The share of a lost message's time on screen during which it is shown still travelling.
const TRAVEL_SHARE: f32 = 0.2;

pub(super) fn cluster(run: &Scene<Rpc>) -> Topology {
    let node = |id: NodeId| match id {
        SERVER => TopologyNode::default(),
        _ => TopologyNode {
            kind: NodeKind::Client,
            tone: colour(id),
            ..TopologyNode::default()
        },
    };
    ClusterView::of(run)
        .nodes(|id| Some(node(id)))
        .messages(|flight| style(run, flight))
        .timers("timeout", |timer| !matches!(timer, Timer::Next))
        .links(|from, _| from == SERVER)
        .build()
}

pub(super) fn diagram(run: &Scene<Rpc>) -> Mechanism {
    Mechanism::new(RpcDiagram {
        callers: run.ids().skip(1).map(|id| Caller::of(run, id)).collect(),
        storage: Storage::of(run),
    })
}

/// Retries and their replies are notable, because they are where the semantics differ.
pub(super) fn interest(run: &Scene<Rpc>, flight: &Flight<'_, Message>) -> Interest {
    let client = flight.from.max(flight.to);
    if tries(run, client) > 1 && client.index() <= DETAILED_CLIENTS {
        Interest::Notable
    } else {
        Interest::Routine
    }
}

fn tries(run: &Scene<Rpc>, client: NodeId) -> u32 {
    match run.node(client) {
        Node::Client(client) => client.tries,
        Node::Server => 0,
    }
}

fn style(run: &Scene<Rpc>, flight: &Flight<'_, Message>) -> MessageStyle {
    let client = flight.from.max(flight.to);
    let style = match *flight.message {
        Message::Append { number, .. } => {
            // Find out from the log whether this particular message is a retry. A delayed first
            // attempt is still the first, however many retries have followed it.
            let mut since_sent = run.log().rev().take_while(|(at, ..)| *at >= flight.sent);
            let is_retry = since_sent
                .any(|(_, _, line)| matches!(line, Line::Sent(_, 2.., id) if *id == flight.id));
            let kind = if is_retry { "Retry" } else { "Request" };
            MessageStyle::request(format!("{kind} {}", RequestId { client, number }))
        }
        Message::Appended { receipt, .. } => {
            MessageStyle::reply(format!("Reply {}", receipt.request))
        }
    };
    style.tone(colour(client))
}

/// A request and its reply.
struct Exchange {
    request: String,
    /// None if the request was lost.
    reply: Option<&'static str>,
    /// How far the lost message got, if either was lost.
    lost_at: Option<f32>,
}

/// A client and its latest request.
struct Caller {
    /// The status of its latest request, such as "A1, attempt 2".
    status: String,
    has_failed: bool,
    /// The time left on its timer, such as "timeout in 0.6 s".
    countdown: String,
    /// The outcome of its latest attempt; none while one of its messages is in flight.
    exchange: Option<Exchange>,
    sentence: String,
}

impl Caller {
    fn of(run: &Scene<Rpc>, client: NodeId) -> Self {
        let disk = run.disk(client);
        let name = run.name(client);
        let system = &run.system;
        let request = RequestId {
            client,
            number: disk.last,
        };
        let outcome = system.requests.get(request).unwrap_or_default();
        let mut past = system
            .finished_messages
            .iter()
            .rev()
            .map(|(_, record)| record);
        let is_for_client = |record: &&SentMessage| record.request.client == client;
        let is_in_flight = system.in_flight.iter().any(|record| is_for_client(&record));
        let record = past.find(is_for_client).filter(|_| !is_in_flight);
        let loss = record.filter(|record| record.is_lost && outcome.answered.is_none());
        let loss = loss.map(|record| {
            let network_loss = run.losses().find(|loss| loss.id == record.id);
            (record.is_reply, network_loss.map_or(0.5, |loss| loss.way))
        });
        let is_cached = run.log().rev().find_map(|(.., line)| match line {
            Line::Executed(receipt, _) => (receipt.request == request).then_some(false),
            Line::Deduplicated(repeated, ..) => (*repeated == request).then_some(true),
            _ => None,
        });
        let status = match outcome.answered {
            _ if disk.last == 0 || run.is_down(client) => String::new(),
            _ if disk.waits => format!("{request}, attempt {}", tries(run, client)),
            Some(true) => format!("{request} confirmed"),
            // The reply was meant for another request. The client cannot tell, and believes that
            // its own was executed, hence the quotation marks.
            Some(false) => format!("{request} “confirmed”"),
            None => format!("gave up on {request}"),
        };
        let sentence = match (loss, outcome.times, is_cached) {
            _ if disk.last == 0 => format!("{name} has sent no request yet."),
            (Some((true, _)), 1.., _) => {
                format!("The server executed {request}, but its reply was lost.")
            }
            (Some((false, _)), 0, _) => {
                format!("Request {request} was lost, so the server never saw it.")
            }
            (_, 0, Some(true)) => format!("The server mistook {request} for a duplicate."),
            (_, 0, _) => format!("The server has not executed {request}."),
            (_, 1, Some(true)) => format!("{request} came again, so the server resent its reply."),
            (_, 1, _) => format!("The server executed {request} once."),
            (_, 2, _) => format!("The server executed {request} twice."),
            (_, times, _) => format!("The server executed {request} {times} times."),
        };
        let kind = if tries(run, client) > 1 {
            "Retry"
        } else {
            "Request"
        };
        let exchange = record.filter(|record| record.is_reply || loss.is_some());
        let exchange = exchange.map(|record| Exchange {
            request: format!("{kind} {request}"),
            reply: record.is_reply.then_some(match is_cached {
                Some(true) => "Cached reply",
                _ => "Reply",
            }),
            lost_at: loss.map(|(_, progress)| progress),
        });
        let timer = run.pending_timers().find(|timer| timer.node == client);
        let countdown = timer.and_then(|timer| {
            let timer_name = match timer.timer {
                Timer::Next => return None,
                Timer::Timeout => "timeout",
                Timer::Again => "retry",
            };
            Some(format!(
                "{timer_name} in {:.1} s",
                timer.due.since(run.now()).as_secs_f64()
            ))
        });
        Self {
            status,
            has_failed: !disk.waits && outcome.answered != Some(true),
            countdown: countdown.unwrap_or_default(),
            exchange,
            sentence,
        }
    }
}

struct RpcDiagram {
    callers: Vec<Caller>,
    storage: Storage,
}

impl RpcDiagram {
    /// The diagram's caption: the sentence of the first client that got a wrong reply or gave up,
    /// or else that of the first client.
    fn caption(&self) -> &str {
        let failed = |caller: &&Caller| caller.has_failed && !caller.status.is_empty();
        &self
            .callers
            .iter()
            .find(failed)
            .unwrap_or(&self.callers[0])
            .sentence
    }

    fn paint_network(&self, cluster: &Topology, area: Rect, pen: &mut Pen) -> Point {
        let unit = pen.unit;
        let count = self.callers.len();
        let is_detailed = count <= DETAILED_CLIENTS;
        let pitch = (area.height / count as f32).min(10.0 * unit);
        // A single client has its labels below it, several on their left.
        let (margin, ring) = match count {
            1 => (3.9 * unit, 2.4 * unit),
            _ if is_detailed => (9.4 * unit, 1.8 * unit),
            _ => (5.6 * unit, (pitch * 0.6).min(1.8 * unit)),
        };
        let middle = area.center().y - if count == 1 { 1.5 * unit } else { 0.0 };
        let server = Point::new(area.right() - 2.4 * unit, middle);
        let client = |index: usize| {
            let down = index as f32 - (count - 1) as f32 / 2.0;
            Point::new(area.x + margin, middle + down * pitch)
        };
        let places: Vec<Point> = [server].into_iter().chain((0..count).map(client)).collect();
        let mut topology = cluster.clone();
        let mut layout = ClusterLayout::at(&topology, pen, area, &places, ring * 0.62);
        layout.radius = unit;
        layout.spots[0].half = (2.0 * unit, 2.0 * unit);
        topology.nodes[0].label = "Server".into();
        for (index, caller) in (1..).zip(&self.callers) {
            let node = &mut topology.nodes[index];
            let at = places[index];
            let name = std::mem::take(&mut node.label);
            let timer = node.timer.take_if(|_| is_detailed || !pen.shows("timer"));
            let style = pen.body(Tone::Ink).bold();
            let step = 1.2 * unit;
            if !is_detailed {
                let style = pen.small(Tone::Ink).bold().right();
                if pitch >= style.size {
                    pen.text(&name, at.moved(-ring * 0.62 - 0.5 * unit, 0.0), style);
                }
                continue;
            }
            let (first, style) = match count {
                1 => (at.moved(0.0, ring + 0.9 * unit), style.centered()),
                _ => (at.moved(-ring - 0.4 * unit, -step), style.right()),
            };
            let small = |tone| TextStyle {
                anchor: style.anchor,
                ..pen.small(tone)
            };
            let tone = if caller.has_failed {
                Tone::Bad
            } else {
                Tone::Ink
            };
            let status = small(tone);
            let countdown = small(Tone::Muted);
            pen.text(&name, first, style);
            pen.text(&caller.status, first.moved(0.0, step), status);
            if pen.shows("timer") {
                pen.text(&caller.countdown, first.moved(0.0, 2.0 * step), countdown);
                pen.timer(at, ring, timer.unwrap_or(0.0), Tone::Ink);
                pen.reserve(Rect::around(at, ring, ring));
            }
        }
        if is_detailed {
            // `Exchange::paint` marks a lost message with a cross until the next attempt. Remove
            // the cluster's own fading mark for it, except while the message is still shown
            // travelling.
            topology.losses.retain(|loss| {
                let caller = &self.callers[loss.from.max(loss.to) as usize - 1];
                let stays_on_link = caller
                    .exchange
                    .as_ref()
                    .is_some_and(|exchange| exchange.lost_at.is_some());
                !stays_on_link || loss.at_send && loss.age < TRAVEL_SHARE
            });
        }
        for (client, caller) in (1..).zip(&self.callers).filter(|_| is_detailed) {
            let Some((start, end)) = layout.route(client, 0) else {
                continue;
            };
            let start = start.along(start.direction_to(end), ring * 0.45);
            let is_travelling = topology
                .losses
                .iter()
                .any(|loss| loss.from.max(loss.to) == client);
            match caller.exchange.as_ref().filter(|_| !is_travelling) {
                Some(exchange) => {
                    exchange.paint((start, end), colour(NodeId(client)), count == 1, pen)
                }
                None => pen.line(start, end, Stroke::new(Tone::Muted, 0.09 * unit).faded(0.3)),
            }
            // The link was drawn above, so that it starts at the ring of the client's timer. Remove
            // the cluster's own copy, unless it is needed to show that the link is cut.
            topology.links.retain(|link| link.cut || link.b != client);
        }
        layout.paint(&topology, pen);
        server
    }
}

impl Exchange {
    /// Draws the request's path above the reply's. A lost message ends in a cross.
    fn paint(&self, link: (Point, Point), tone: Tone, is_only_client: bool, pen: &mut Pen) {
        let unit = pen.unit;
        let stroke = Stroke::new(tone, 0.12 * pen.unit);
        let across = link.0.direction_to(link.1).perpendicular();
        let offset = if is_only_client { 0.75 } else { 0.35 } * unit;
        let lane = |side: f32| [link.0, link.1].map(|end| end.along(across, side * offset));
        let [client, server] = lane(1.0);
        let request = (lane(-1.0), &*self.request, Side::Above);
        let reply = self.reply.map(|text| ([server, client], text, Side::Below));
        for ([from, to], text, side) in [request].into_iter().chain(reply) {
            let is_last = side == Side::Below || reply.is_none();
            let label = match self.lost_at.filter(|_| is_last) {
                Some(progress) => {
                    let cross = from.toward(to, progress.clamp(0.15, 0.92));
                    pen.line(from, cross, stroke);
                    pen.badge(cross, 0.65 * unit, Badge::Cross, Tone::Bad);
                    let around = Rect::around(cross, 0.65 * unit, 0.65 * unit);
                    pen.reserve(around);
                    let text = if reply.is_some() {
                        "Reply lost"
                    } else {
                        "Request lost"
                    };
                    Callout::new(around, side).line(text, pen.body(Tone::Bad).bold())
                }
                None => {
                    pen.arrow(&[from, to], stroke);
                    let around = Rect::around(from.toward(to, 0.5), 0.1 * unit, 0.1 * unit);
                    let text = if is_only_client { text } else { "" };
                    Callout::new(around, side).line(text, pen.small(tone).bold())
                }
            };
            pen.callout(label);
        }
    }
}

impl Diagram for RpcDiagram {
    fn paint(&self, cluster: &Topology, pen: &mut Pen) {
        // There are few things to draw, so they grow to fill a large canvas.
        let fitted_unit = (pen.area.width / 42.0).min(pen.area.height / 22.5);
        pen.unit = pen.unit.max(fitted_unit.min(24.0));
        let unit = pen.unit;
        let is_narrow = pen.is_narrow();
        let area = pen
            .area
            .inset((pen.area.width - 64.0 * unit).max(0.0) / 2.0, 0.0);
        let (caption, body) = area.split_top((area.height * 0.08).max(1.8 * unit));
        let style = pen.scaled(if is_narrow { 1.0 } else { 1.2 }, Tone::Ink);
        pen.text_within(
            &[self.caption()],
            caption.at(0.0, 0.4),
            style,
            caption.width,
        );
        let is_stacked = body.height > 19.0 * unit && body.width < 56.0 * unit;
        if !pen.shows("executions") {
            self.paint_network(cluster, body, pen);
            return;
        }
        let (network, panel) = if !is_stacked {
            body.split_right((body.width * 0.38).max(14.5 * unit))
        } else if pen.shows("table") {
            body.split_bottom(if is_narrow { 11.0 } else { 8.8 } * unit)
        } else {
            body.split_bottom(6.4 * unit)
        };
        let server = self.paint_network(cluster, network.inset(0.0, 0.2 * unit), pen);
        let (root, across, foot) = if is_stacked {
            (
                server.moved(0.0, 2.1 * unit),
                Point::new(1.0, 0.0),
                Point::new(server.x, panel.y),
            )
        } else {
            (
                server.moved(2.1 * unit, 0.0),
                Point::new(0.0, 1.0),
                Point::new(panel.x, server.y),
            )
        };
        let beam = [(root, -0.5), (root, 0.5), (foot, 1.6), (foot, -1.6)];
        let beam = beam.map(|(point, offset)| point.along(across, offset * unit));
        pen.list
            .polyline(beam, true, Some(Paint::new(Tone::Muted, 0.07)), None);
        self.storage.paint(panel, pen);
    }

    fn describe(&self) -> Vec<String> {
        let callers = self.callers.iter().flat_map(|caller| {
            let Caller {
                countdown,
                sentence,
                ..
            } = caller;
            let timer = (!countdown.is_empty()).then(|| format!("Its client has a {countdown}."));
            [sentence.clone()].into_iter().chain(timer)
        });
        callers.chain([self.storage.describe()]).collect()
    }

    fn parts(&self) -> &'static [&'static str] {
        &["timer", "executions", "table"]
    }
}

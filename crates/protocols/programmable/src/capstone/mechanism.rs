//! The state that the store's diagram shows: the client's requests, the version of every key on
//! every replica, and the chaos monkey's next crash.

mod diagram;

use faultline_runtime::{ClusterView, Interest, MessageStyle, Scene};
use faultline_sim::{Flight, NodeId, Span, Time};
use faultline_view::mechanism::Mechanism;
use faultline_view::{Label, NodeKind, Tone, Topology, TopologyNode};

use super::process::{CLIENT, MACHINES, Message, Node, Return, name};
use super::{Capstone, VISITS_MAX, victim};
use crate::caption::{Caption, seconds};
use diagram::{Replica, Store};

const WRITE: Tone = Tone::Series(0);
const READ: Tone = Tone::Series(1);
/// The prefix of the keys that `survive()` uses.
const KEY_PREFIX: &str = "test_key_";

pub(super) fn view(run: &Scene<Capstone>) -> (Topology, Mechanism) {
    let call = run.system.call.as_ref();
    let key = call.map(|call| &call.key);
    let waiting = waiting(run);
    let node = |id: NodeId| match id {
        CLIENT => TopologyNode {
            kind: NodeKind::Client,
            label: "Client".into(),
            timer: waiting.map(|(_, left)| left),
            state: waiting
                .map_or(String::new(), |(on, _)| format!("waits for {}", name(on)))
                .into(),
            ..TopologyNode::default()
        },
        _ => {
            let is_latest = key
                .and_then(|key| version(run, id, key))
                .is_some_and(|(_, is_latest)| is_latest);
            TopologyNode {
                kind: NodeKind::Storage,
                filled: is_latest,
                tone: if is_latest { WRITE } else { Tone::Ink },
                ..TopologyNode::default()
            }
        }
    };
    let cluster = ClusterView::of(run)
        .nodes(|id| Some(node(id)))
        .messages(style)
        .links(|from, _| from == CLIENT)
        .build();
    let keys = keys(run);
    let replica = |id: NodeId| Replica {
        name: name(id),
        versions: keys.iter().map(|key| version(run, id, key)).collect(),
        value: key.map(|key| run.disk(id).get(key).map(|record| record.value.clone())),
        is_down: run.is_down(id),
        back_in: returns_at(run, id).map(|at| at.since(run.now())),
    };
    let (monkey, next_kill) = monkey_status(run);
    let store = Store {
        call: caption(run),
        replicas: MACHINES.map(replica),
        current: keys.iter().position(|other| Some(other) == key),
        keys,
        monkey,
        next_kill,
    };
    (cluster, Mechanism::new(store))
}

pub(super) fn interest(message: &Message) -> Interest {
    match message {
        Message::Put { .. } | Message::Stored { .. } => Interest::Notable,
        _ => Interest::Routine,
    }
}

fn style(flight: &Flight<'_, Message>) -> MessageStyle {
    let with_version = |style: MessageStyle, version| style.detail(format!("version {version}"));
    match flight.message {
        Message::Put { version, .. } => {
            with_version(MessageStyle::request("Put"), version).tone(WRITE)
        }
        Message::Stored { stored: true, .. } => MessageStyle::reply("Stored").tone(WRITE),
        Message::Stored { .. } => MessageStyle::reply("Rejected").tone(Tone::Bad),
        Message::Get { .. } => MessageStyle::request("Get").tone(READ),
        Message::Holds { version, .. } => {
            with_version(MessageStyle::reply("Value"), version).tone(READ)
        }
        Message::HoldsNothing { .. } => MessageStyle::reply("Not found").tone(READ),
        Message::Ping => MessageStyle::request("Ping")
            .detail("are you up?")
            .tone(Tone::Muted),
        Message::Pong => MessageStyle::reply("Pong")
            .detail("I am up")
            .tone(Tone::Muted),
    }
}

/// The replica whose reply the client waits for, and the share of the timeout that is left.
fn waiting(run: &Scene<Capstone>) -> Option<(NodeId, f32)> {
    let ((replica, since), Node::Client(client)) = (run.system.last_request?, run.node(CLIENT))
    else {
        return None;
    };
    let left = 1.0 - share(run.now().since(since), run.config().timeout);
    (client.reply.is_none() && left > 0.0 && !run.is_down(CLIENT)).then_some((replica, left))
}

fn share(part: Span, whole: Span) -> f32 {
    (part.as_secs_f64() / whole.as_secs_f64()) as f32
}

/// A replica's version of a key, and whether no replica has a higher one.
fn version(run: &Scene<Capstone>, id: NodeId, key: &Label) -> Option<(u64, bool)> {
    let version_on = |id| run.disk(id).get(key).map(|record| record.version);
    let stored = version_on(id)?;
    Some((
        stored,
        MACHINES
            .into_iter()
            .all(|other| version_on(other) <= Some(stored)),
    ))
}

/// The keys that get a column. Those of `survive()` come first and are there from the start; a
/// program's own keys follow.
fn keys(run: &Scene<Capstone>) -> Vec<Label> {
    let mut keys: Vec<Label> = (0..run.config().keys)
        .map(|key| format!("{KEY_PREFIX}{key}").into())
        .collect();
    let stored = MACHINES.iter().flat_map(|id| run.disk(*id).keys());
    let used = stored.chain(run.system.call.as_ref().map(|call| &call.key));
    let mut custom: Vec<Label> = used.filter(|key| !keys.contains(key)).cloned().collect();
    custom.sort();
    custom.dedup();
    if run.system.call.is_none() && !custom.is_empty() {
        keys.clear();
    }
    keys.extend(custom);
    keys
}

fn caption(run: &Scene<Capstone>) -> Caption {
    let (judge, Some(call)) = (&run.system.judge, &run.system.call) else {
        let text = "The client has not written anything yet.";
        return Caption::new(text.into(), text.into(), Tone::Ink);
    };
    let key = &call.key;
    let Some((value, _)) = &call.written else {
        let is_wrong = judge.wrong_reads.last().is_some_and(|at| *at > call.began);
        let (full, tone) = if !call.is_over {
            (format!("The client is reading {key}."), READ)
        } else if is_wrong {
            (format!("The read of {key} was wrong."), Tone::Bad)
        } else {
            (format!("The client has read {key}."), READ)
        };
        return Caption::new(full.clone(), full, tone);
    };
    let has_value = |id: &&NodeId| {
        run.disk(**id)
            .get(key)
            .is_some_and(|record| record.value == *value)
    };
    let copies = format!(
        "on {} of 3 replicas.",
        MACHINES.iter().filter(has_value).count()
    );
    let (verb, tone) = match judge.writes.last() {
        _ if !call.is_over => ("Writing", WRITE),
        Some((_, true)) => ("Wrote", WRITE),
        _ => ("Failed to write", Tone::Bad),
    };
    let full = format!("{verb} {key} = {value}, which is {copies}");
    Caption::new(full, format!("{verb} {key}: {copies}"), tone)
}

fn visit_at(run: &Scene<Capstone>, visit: usize) -> Time {
    Time::ZERO + run.config().period.scaled(visit as f64 + 1.0)
}

/// When the monkey will restart a replica that it has crashed.
fn returns_at(run: &Scene<Capstone>, id: NodeId) -> Option<Time> {
    let visit = run
        .system
        .monkey
        .killed
        .iter()
        .rposition(|victim| *victim == Some(id))?;
    let at = visit_at(run, visit) + run.config().after;
    (run.is_down(id) && run.config().returns != Return::Never && at >= run.now()).then_some(at)
}

/// Describes the monkey's next action, and returns its victim with the remaining share of the
/// countdown.
fn monkey_status(run: &Scene<Capstone>) -> (String, Option<(NodeId, f32)>) {
    let visit = run.system.monkey.killed.len();
    if run.system.monkey.is_off || visit >= VISITS_MAX as usize {
        return ("The chaos monkey is off.".into(), None);
    }
    let at = visit_at(run, visit);
    // Show no countdown to a crash that lies beyond the run. Test suites disable the monkey by
    // setting such a long period.
    if at.since(run.now()) > super::INFO.duration {
        return ("The chaos monkey is idle.".into(), None);
    }
    let will_be_up = |id| run.is_up(id) || returns_at(run, id).is_some_and(|back| back <= at);
    let Some(victim) = victim(run, visit as u32, &will_be_up) else {
        return (
            "The chaos monkey has no replica left to crash.".into(),
            None,
        );
    };
    let left = at.since(run.now());
    let text = format!(
        "The chaos monkey crashes {} in {}.",
        name(victim),
        seconds(left)
    );
    (text, Some((victim, share(left, run.config().period))))
}

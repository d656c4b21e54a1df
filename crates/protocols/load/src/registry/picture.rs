//! What there is to see: how long ago the registry has heard of each node and who is sent there,
//! the registry amid its nodes, and its table.

use faultline_runtime::panels::{bars, series, steps, table};
use faultline_runtime::text::grouped;
use faultline_runtime::{Scene, on_circle, topology};
use faultline_sim::{Flight, NodeId, Span, Time};
use faultline_view::picture::*;
use faultline_view::{Label, Panel, Tone, Topology, TopologyCell, TopologyNode, View};

use super::console::port;
use super::process::{HttpStatus, Message, Node, REGISTRY, name};
use super::{NOBODY, Registry, age, entries};

/// Up to so many nodes each has a caption and a row of its own.
const ROWS_MAX: u32 = 16;
/// Up to so many nodes the cluster says when each was heard of; of more, only the table does.
const AGES_MAX: u32 = 6;
/// From so many heartbeats without one on, an entry looks old.
const OLD_HEARTBEATS: f64 = 1.25;
/// How much of the circle the nodes share, turns; the client stands in the rest.
const ARC: f64 = 0.75;
/// Up to so many nodes stand at the registry's sides, a little lower.
const ROW_MAX: u32 = 2;
const ROW_Y: f32 = 0.15;
/// How far the picture goes on beyond the time after which an entry expires, in parts of that.
const BEYOND: f64 = 1.4;
/// From this part of that time on, words at the end of a bar have no room before the limit.
const NEAR_LIMIT: f64 = 0.75;

pub(super) fn view(run: &Scene<Registry>) -> View {
    let (system, now) = (&run.system, run.now());
    let lines = vec![
        steps("listed", Tone::Accent, system.listed.line(now)),
        steps("running", Tone::Muted, system.running.line(now)),
    ];
    let over_time = Panel::Series(series("Listed and running nodes", "nodes", lines));
    let wrong = u64::from(system.expired_running);
    let counts = [
        ("stopped", Tone::Ok, run.counter("expired") - wrong),
        ("running", Tone::Bad, wrong),
    ];
    let mut expired = bars("Entries that expired", "entries", counts);
    if let Panel::Bars(bars) = &mut expired {
        bars.bars[1].expected = Some(system.expected.total(now));
    }
    View {
        headline: headline(run),
        stage: stage(run),
        cluster: cluster_of(run),
        panels: vec![table_of_entries(run), over_time, expired],
        ..View::default()
    }
}

fn plural(count: usize, one: &str, many: &str) -> String {
    let word = if count == 1 { one } else { many };
    format!("{} {word}", grouped(count as u64))
}

/// How many were sent to a dead node since it died or, where none is listed, how many nodes are. On
/// a network that loses messages, how many were taken for dead.
fn headline(run: &Scene<Registry>) -> Block {
    let system = &run.system;
    if system.expected.total(run.now()) > 0.0 {
        let words = "times a living machine\nwas struck off the list";
        return figure(grouped(system.expired_running.into())).and(words);
    }
    let dead = system
        .states
        .current()
        .iter()
        .filter(|(state, _)| state.is_dead());
    let Some(since) = dead.map(|(_, since)| *since).min() else {
        let listed = system.count(|one| one.runs && one.listed);
        let running = system.count(|one| one.runs);
        let words = "running machines\nare on the list";
        return figure(format!("{listed} of {running}")).and(words);
    };
    let calls = system.calls.iter().filter(|(at, _)| *at >= since);
    let (all, in_vain) = calls.fold((0, 0), |(all, in_vain), (_, (_, answered))| {
        (all + 1, in_vain + u32::from(!answered))
    });
    figure(format!("{in_vain} of {all}")).and("people since then\nwere sent to a dead machine")
}

/// A row for each node: whether it is listed, and how long ago it was heard of.
fn stage(run: &Scene<Registry>) -> Picture {
    let ttl = run.config().ttl.as_secs_f64();
    let end = ttl * BEYOND;
    let heard = text("Last heard of").strong().and("  heartbeat").quiet();
    let limit = text(format!("{ttl}\u{a0}s: off the list\u{a0}"))
        .strong()
        .across(Align::End);
    let head = [
        text("").optional(),
        text("The list says").strong().optional(),
        track(0.0, end, [(0.0, ttl * 0.5, heard), (ttl * 0.5, ttl, limit)])
            .named("limit")
            .optional(),
    ];
    let mut shown: Vec<NodeId> = run.config().services().collect();
    let all = shown.len();
    if all > ROWS_MAX as usize {
        // Those that were not heard of for longest.
        shown.sort_by_key(|node| (entries(run).get(node).copied().unwrap_or(Time::MAX), *node));
        shown.truncate(ROWS_MAX as usize);
    }
    let ends = [shown.first(), shown.last()];
    let ends = ends
        .into_iter()
        .flatten()
        .map(|node| format!("row {}", node.0));
    let along: Vec<_> = ends.chain(["limit".to_owned()]).collect();
    let rows = shown.iter().map(|node| row_of(run, *node, ttl));
    let rows: Vec<_> = std::iter::once(head).chain(rows).collect();
    let more = format!("and {} more machines", grouped((all - shown.len()) as u64));
    let more = (all > shown.len()).then(|| text(more).quiet());
    let root = column([grid(rows).gap(0.4)].into_iter().chain(more)).gap(0.5);
    let limit = band(along, space().line(Line::Thick)).span(ttl, ttl);
    Picture::new(root).band(limit)
}

fn row_of(run: &Scene<Registry>, node: NodeId, ttl: f64) -> [Block; 3] {
    let (now, end) = (run.now(), ttl * BEYOND);
    let (state, since) = run.system.states.current()[node.index() - 1];
    let number = text(node.0.to_string())
        .strong()
        .size(TextSize::Large)
        .node(run.name(node));
    let says = match (state.listed, state.is_dead()) {
        (false, _) => text("not there").quiet(),
        (true, false) => text("✓\u{a0}alive"),
        (true, true) => text("✓")
            .strong()
            .and("\u{a0}")
            .and("alive")
            .strong()
            .size(TextSize::Large),
    };
    let row = format!("row {}", node.0);
    let Some(heard) = entries(run).get(&node).copied() else {
        let words = if state.runs {
            "it runs, but nobody knows"
        } else {
            ""
        };
        let row = track(0.0, end, [(0.0, ttl, text(words).quiet())]).named(row);
        return [number, says, row];
    };
    // So long ago by the registry's clock.
    let heard = now - run.clock_of(REGISTRY).since(heard);
    let after = |at: Time| at.since(heard).as_secs_f64();
    let silent = after(now);
    let mut spans = Vec::new();
    if state.runs || since <= heard {
        spans.push((0.0, silent, space().filled(Tone::Hair)));
    } else {
        spans.push((0.0, after(since), space().filled(Tone::Hair)));
        spans.push((after(since), silent, space().hatched(Tone::Bad)));
        spans.push((after(since), after(since), sign(Sign::Cross, Tone::Bad)));
    }
    let calls = run.system.calls.iter().filter(|(at, _)| *at > heard);
    for (at, (_, answered)) in calls.filter(|(_, (to, _))| *to == node) {
        let tone = if *answered {
            Tone::Series(0)
        } else {
            Tone::Bad
        };
        spans.push((after(*at), after(*at), sign(Sign::Person, tone)));
    }
    let ago = either([
        text(format!("\u{a0}{silent:.1}\u{a0}s\u{a0}ago")).strong(),
        text(format!("\u{a0}{silent:.1}\u{a0}s")).strong(),
    ]);
    // The limit's line does not run through the words: they end before it or begin after it.
    let (from, to) = match silent < ttl * NEAR_LIMIT {
        true => (silent, ttl),
        false => (silent.max(ttl), end.max(silent + 1.0)),
    };
    spans.push((from, to, ago));
    [number, says, track(0.0, end, spans).named(row).high(1.0)]
}

/// The registry in the middle, the client beneath it, one or two nodes at the registry's sides,
/// more in an arc above it.
fn place(node: NodeId, nodes: u32) -> (f32, f32) {
    match node {
        REGISTRY if nodes <= ROW_MAX => (0.5, 0.0),
        REGISTRY => (0.5, 0.45),
        NodeId(client) if client > nodes => on_circle(0.5),
        NodeId(node) if nodes <= ROW_MAX => (if node == 1 { 0.0 } else { 1.0 }, ROW_Y),
        NodeId(node) => {
            // An even number of places, so that none is at the top: there the registry would
            // stand in the client's way.
            let places = f64::from(nodes.next_multiple_of(2));
            on_circle((f64::from(node) - 0.5) / places * ARC - ARC / 2.0)
        }
    }
}

fn cluster_of(run: &Scene<Registry>) -> Topology {
    let nodes = run.config().nodes;
    let node = |id: NodeId| {
        let mut shown = TopologyNode {
            place: Some(place(id, nodes)),
            ..TopologyNode::default()
        };
        match run.node(id) {
            Node::Registry(_) => {
                let listed = run.system.count(|one| one.listed);
                shown.label = "R".into();
                shown.caption = format!("registry, {}", plural(listed, "entry", "entries")).into();
            }
            Node::Client(client) => {
                let failed = client.last_call.has_failed();
                shown.label = "C".into();
                shown.caption = format!("client: {}", client.last_call).into();
                shown.tone = if failed { Tone::Bad } else { Tone::Series(0) };
            }
            Node::Service(_) => {
                let (state, _) = run.system.states.current()[id.index() - 1];
                let (tone, words) = match (state.runs, state.listed) {
                    (true, true) => (Tone::Ok, "listed"),
                    (false, true) => (Tone::Bad, "still listed"),
                    (true, false) => (Tone::Accent, "not listed"),
                    (false, false) => (Tone::Muted, "not listed"),
                };
                (shown.tone, shown.filled) = (tone, tone == Tone::Ok);
                shown.label = id.0.to_string().into();
                if nodes <= ROWS_MAX {
                    shown.caption = format!("{}, {words}", name(id)).into();
                }
                if nodes <= AGES_MAX {
                    let last_seen = entries(run).get(&id);
                    shown.cells = last_seen.map(|at| cell(run, *at)).into_iter().collect();
                }
            }
        }
        Some(shown)
    };
    let message = |flight: &Flight<'_, Message>| match flight.message {
        Message::Register | Message::Registered => Tone::Accent,
        Message::Heartbeat => Tone::Ok,
        Message::HeartbeatReply { says } if *says == HttpStatus::NotFound => Tone::Bad,
        Message::HeartbeatReply { .. } => Tone::Muted,
        Message::Lookup { .. } | Message::Entries { .. } => Tone::Series(0),
        Message::Call { .. } | Message::CallReply { .. } => Tone::Ink,
    };
    let mut picture = topology(run, &run.names, Label::default(), node, message);
    // Nodes speak to the registry, and the client to all; nodes do not speak to each other.
    let links = &mut picture.links;
    links.retain(|link| link.a == REGISTRY.0 || link.b == run.system.client.0);
    picture
}

/// How long ago the registry has heard of a node, and whether that is too long.
fn cell(run: &Scene<Registry>, last_seen: Time) -> TopologyCell {
    let fresh = run.config().heartbeat_every.scaled(OLD_HEARTBEATS);
    let is_old = run.clock_of(REGISTRY).since(last_seen) > fresh;
    TopologyCell {
        label: age(run.clock_of(REGISTRY), last_seen).into(),
        tone: if is_old { Tone::Bad } else { Tone::Ok },
        solid: !is_old,
    }
}

/// The table as the workshop's visualiser shows it; of a long one, who was not heard of longest.
fn table_of_entries(run: &Scene<Registry>) -> Panel {
    let (now, ttl) = (run.clock_of(REGISTRY), run.config().ttl);
    let mut entries: Vec<(NodeId, Time)> = entries(run).iter().map(|(id, at)| (*id, *at)).collect();
    let all = entries.len();
    let title = match all {
        0 => NOBODY.into(),
        _ if all > ROWS_MAX as usize => {
            entries.sort_by_key(|(node, last_seen)| (*last_seen, *node));
            entries.truncate(ROWS_MAX as usize);
            format!("The {ROWS_MAX} of {all} entries longest unheard of")
        }
        _ => "What the registry knows".into(),
    };
    let row = |(node, last_seen): (NodeId, Time)| {
        let expires = match (last_seen + ttl).since(now) {
            Span::ZERO => "at the next look".into(),
            left => format!("in {:.1}s", left.as_secs_f64()),
        };
        let seen = age(now, last_seen);
        [name(node), port(node).to_string(), seen, expires].map(Label::from)
    };
    let columns = [
        ("node", false),
        ("port", true),
        ("last seen", true),
        ("expires", true),
    ];
    table(&title, columns, entries.into_iter().map(row))
}

//! What there is to see: how long ago the registry has heard of each node and who is sent there,
//! and its table.

use faultline_runtime::Scene;
use faultline_runtime::panels::{bars, series, steps, table};
use faultline_runtime::text::grouped;
use faultline_sim::{NodeId, Span, Time};
use faultline_view::picture::*;
use faultline_view::{Label, Panel, Tone, View};

use super::console::port;
use super::process::{REGISTRY, name};
use super::{NOBODY, Registry, age, entries, mechanism};

/// Up to so many nodes each has a row of its own.
const ROWS_MAX: u32 = 16;
/// So many nodes stand side by side in a low pane.
const BRIEF_MAX: usize = 6;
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
        legend: row([
            sign(Sign::Person, Tone::Series(0)),
            text("a request from the client"),
        ]),
        stage: stage(run),
        cluster: mechanism::cluster(run),
        mechanism: mechanism::diagram(run),
        panels: vec![table_of_entries(run), over_time, expired],
        ..View::default()
    }
}

/// How many were sent to a dead node since it died or, where none is listed, how many nodes are. On
/// a network that loses messages, how many were taken for dead.
fn headline(run: &Scene<Registry>) -> Block {
    let system = &run.system;
    if system.expected.total(run.now()) > 0.0 {
        let count = grouped(system.expired_running.into());
        let words = "false positives: entries of\nrunning nodes that expired";
        let brief = text(count.clone()).strong().and(" false positives");
        return either([figure(count).and(words), brief]);
    }
    let dead = system
        .states
        .current()
        .iter()
        .filter(|(state, _)| state.is_dead());
    let Some(since) = dead.map(|(_, since)| *since).min() else {
        let listed = system.count(|one| one.runs && one.listed);
        let running = system.count(|one| one.runs);
        let words = "running nodes\nare listed";
        return figure(format!("{listed} of {running}")).and(words);
    };
    let calls = system.calls.iter().filter(|(at, _)| *at >= since);
    let (all, in_vain) = calls.fold((0, 0), |(all, in_vain), (_, (_, answered))| {
        (all + 1, in_vain + u32::from(!answered))
    });
    figure(format!("{in_vain} of {all}")).and("requests since the failure\nwent to a failed node")
}

/// A row for each node: whether it is listed, and how long ago it was heard of.
fn stage(run: &Scene<Registry>) -> Picture {
    let ttl = run.config().ttl.as_secs_f64();
    let end = ttl * BEYOND;
    let heard = text("Last heartbeat").strong();
    // The heading may have no room, so the line is named in the first row that leaves some.
    let limit = text(format!("TTL\u{a0}{ttl}\u{a0}s")).strong();
    let mut limit = Some(either([limit, text("TTL").strong(), space()]));
    let head = [
        text("").optional(),
        text("Status").strong().optional(),
        track(0.0, end, [(0.0, ttl, heard)])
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
    let rows = shown.iter().map(|node| row_of(run, *node, ttl, &mut limit));
    let rows: Vec<_> = std::iter::once(head).chain(rows).collect();
    let more = format!("and {} more nodes", grouped((all - shown.len()) as u64));
    let more = (all > shown.len()).then(|| text(more).quiet());
    let root = column([grid(rows).gap(0.4)].into_iter().chain(more)).gap(0.5);
    let limit = band(along, space().line(Line::Thick)).span(ttl, ttl);
    // Without room for a row each, the nodes stand side by side.
    let brief = |with_words| {
        row(shown
            .iter()
            .take(BRIEF_MAX)
            .map(|node| chip(run, *node, with_words)))
        .gap(0.4)
    };
    Picture::new(either([root, brief(true), brief(false)])).band(limit)
}

/// A node's number, which is filled while the node is listed.
fn chip(run: &Scene<Registry>, node: NodeId, with_words: bool) -> Block {
    let (state, _) = run.system.states.current()[node.index() - 1];
    let number = text(node.0.to_string()).strong().centred();
    let tone = if state.runs == state.listed {
        Tone::Muted
    } else {
        Tone::Bad
    };
    let (number, words) = match (state.listed, state.runs) {
        (true, true) => (number.filled(Tone::Series(1)), "listed"),
        (true, false) => (number.filled(tone), "listed"),
        (false, true) => (number.outlined(tone).line(Line::Dashed), "missing"),
        (false, false) => (number.outlined(tone).line(Line::Dashed), "gone"),
    };
    let words = with_words.then(|| text(words).tone(tone).centred());
    column([number.node(run.name(node))].into_iter().chain(words)).gap(0.2)
}

fn row_of(run: &Scene<Registry>, node: NodeId, ttl: f64, limit: &mut Option<Block>) -> [Block; 3] {
    let (now, end) = (run.now(), ttl * BEYOND);
    let (state, since) = run.system.states.current()[node.index() - 1];
    let number = text(node.0.to_string())
        .strong()
        .size(TextSize::Large)
        .node(run.name(node));
    let says = match (state.listed, state.is_dead()) {
        (false, _) => text("not\u{a0}listed").quiet(),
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
        let words = if state.runs { "but running" } else { "" };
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
        text(format!("{silent:.1}\u{a0}s")).strong(),
    ]);
    // The limit's line does not run through the words: they end before it or begin after it.
    let (from, to) = match silent < ttl * NEAR_LIMIT {
        true => (silent, ttl),
        false => (silent.max(ttl), end.max(silent + 1.0)),
    };
    spans.push((from, to, ago));
    if let Some(name) = limit.take_if(|_| to == ttl) {
        spans.push((ttl * 1.04, end, name));
    }
    [number, says, track(0.0, end, spans).named(row).high(1.0)]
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
            format!("The {ROWS_MAX} of {all} entries closest to expiry")
        }
        _ => "Registry entries".into(),
    };
    let row = |(node, last_seen): (NodeId, Time)| {
        let expires = match (last_seen + ttl).since(now) {
            Span::ZERO => "at the next prune".into(),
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

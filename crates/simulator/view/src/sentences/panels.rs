//! Writes the text alternative of each kind of panel: a summary, and then sentences on its items.

use super::words::{NAMED, Sentence, list, sentence};
use crate::panel::{
    Bars, NodeStatus, Panel, Series, SeriesLine, Table, Topology, TopologyMessage, TopologyNode,
};

/// Appends a panel's summary.
pub fn summary(panel: &Panel, out: &mut Vec<String>) {
    match panel {
        Panel::Picture(_) => {}
        Panel::Topology(topology) => topology_summary(topology, out),
        Panel::Bars(bars) => bars_summary(bars, out),
        Panel::Table(table) => {
            let phrase = sentence().say(title_or(&table.title, "Table")).say(": ");
            out.push(phrase.count(table.rows.len(), "row").end());
        }
        Panel::Series(series) => {
            let phrase = sentence().say(title_or(&series.title, "Chart")).say(": ");
            let phrase = phrase.count(series.lines.len(), "line").say(", ");
            out.push(
                phrase
                    .say(&series.y_label)
                    .say(" over ")
                    .say(&series.x_label)
                    .end(),
            );
        }
    }
}

/// Appends sentences on a panel's individual items.
pub fn details(panel: &Panel, out: &mut Vec<String>) {
    match panel {
        Panel::Picture(picture) => super::picture::details(picture, out),
        Panel::Topology(topology) => topology_details(topology, out),
        Panel::Bars(bars) if bars.bars.len() <= NAMED => bars_details(bars, out),
        Panel::Bars(_) => {}
        Panel::Table(table) => table_details(table, out),
        Panel::Series(series) => series_details(series, out),
    }
}

fn title_or<'t>(title: &'t str, otherwise: &'t str) -> &'t str {
    if title.is_empty() { otherwise } else { title }
}

/// Describes nodes, links and messages in one string.
pub fn cluster(topology: &Topology) -> String {
    let mut out = Vec::new();
    topology_summary(topology, &mut out);
    topology_details(topology, &mut out);
    out.join(" ")
}

fn topology_summary(topology: &Topology, out: &mut Vec<String>) {
    let nodes = &topology.nodes;
    let mut phrase = sentence();
    if !topology.title.is_empty() {
        phrase = phrase.say(&topology.title).say(": ");
    }
    phrase = phrase.count(nodes.len(), "node").say(", ");
    let up = nodes.iter().filter(|node| node.status == NodeStatus::Up);
    phrase = match up.count() {
        up if up == nodes.len() => phrase.say("all up"),
        up => phrase.number(up).say(" up"),
    };
    phrase = phrase.say(", ").count(topology.messages.len(), "message");
    out.push(phrase.say(" in flight").end());
    for (status, state) in [
        (NodeStatus::Down, "crashed"),
        (NodeStatus::Paused, "paused"),
    ] {
        push_node_states(nodes, state, |node| node.status == status, out);
    }
    for node in nodes.iter().filter(|node| node.lead) {
        out.push(sentence().node(&node.name).say(" is the leader").end());
    }
    if let Some(split) = split(topology) {
        // The partition implies which links are cut.
        out.push(split);
        return;
    }
    for link in topology.links.iter().filter(|link| link.cut).take(NAMED) {
        out.push(cut(nodes, link.a, link.b));
    }
}

/// "The network is partitioned: Node 1 and Node 2 / Node 3."; `None` if there is no partition.
pub fn split(topology: &Topology) -> Option<String> {
    let mut sides = topology.sides.clone();
    sides.sort();
    sides.dedup();
    if sides.len() < 2 {
        return None;
    }
    let members = |side: &u32| {
        let members = topology.nodes.iter().zip(&topology.sides);
        let members = members.filter(|(_, of)| *of == side);
        let names: Vec<String> = members
            .map(|(node, _)| crate::paint::node_name(&node.name))
            .collect();
        match names.len() {
            0..=NAMED => list(&names),
            many => format!("{many} nodes"),
        }
    };
    let sides: Vec<String> = sides.iter().map(members).collect();
    let phrase = sentence().say("The network is partitioned: ");
    Some(phrase.say(&sides.join(" / ")).end())
}

/// "Node C and Node J are crashed." More than [`NAMED`] nodes are counted instead.
fn push_node_states(
    nodes: &[TopologyNode],
    state: &str,
    predicate: impl Fn(&TopologyNode) -> bool,
    out: &mut Vec<String>,
) {
    let names: Vec<String> = nodes
        .iter()
        .filter(|node| predicate(node))
        .map(|node| crate::paint::node_name(&node.name))
        .collect();
    let phrase = match names.len() {
        0 => return,
        1 => sentence().say(&names[0]).say(" is "),
        2..=NAMED => sentence().say(&list(&names)).say(" are "),
        many => sentence().count(many, "node").say(" are "),
    };
    out.push(phrase.say(state).end());
}

/// "The link between Node A and Node C is cut."
pub fn cut(nodes: &[TopologyNode], a: u32, b: u32) -> String {
    let phrase = sentence().say("The link between ").node(name(nodes, a));
    phrase
        .say(" and ")
        .node(name(nodes, b))
        .say(" is cut")
        .end()
}

fn name(nodes: &[TopologyNode], index: u32) -> &str {
    nodes.get(index as usize).map_or("?", |node| &node.name)
}

fn topology_details(topology: &Topology, out: &mut Vec<String>) {
    if topology.nodes.len() <= NAMED {
        for node in &topology.nodes {
            let mut parts: Vec<&str> = [&node.role, &node.state, &node.caption]
                .into_iter()
                .map(|part| &**part)
                .filter(|part| !part.is_empty())
                .collect();
            let cells: Vec<&str> = node.cells.iter().map(|cell| &*cell.label).collect();
            let held = format!("holds {}", cells.join(" "));
            if !cells.is_empty() {
                parts.push(&held);
            }
            if !parts.is_empty() {
                let phrase = sentence().node(&node.name).say(": ");
                out.push(phrase.say(&parts.join(", ")).end());
            }
        }
    }
    if topology.messages.len() <= NAMED {
        let messages = topology.messages.iter();
        out.extend(messages.map(|in_flight| message(topology, in_flight)));
    }
}

fn message(topology: &Topology, message: &TopologyMessage) -> String {
    let phrase = sentence()
        .say(title_or(&message.label, "A message"))
        .say(" from ");
    let phrase = phrase.node(name(&topology.nodes, message.from)).say(" to ");
    phrase.node(name(&topology.nodes, message.to)).end()
}

fn bars_summary(bars: &Bars, out: &mut Vec<String>) {
    let phrase = sentence().say(title_or(&bars.title, "Bars")).say(": ");
    let by_value = |a: &&crate::Bar, b: &&crate::Bar| a.value.total_cmp(&b.value);
    let (Some(highest), Some(lowest)) = (
        bars.bars.iter().max_by(by_value),
        bars.bars.iter().min_by(by_value),
    ) else {
        out.push(phrase.say("nothing yet").end());
        return;
    };
    let phrase = phrase.say("highest ").node(&highest.label).say(" with ");
    let phrase = with_unit(phrase.say(&highest.text), &bars.unit);
    let phrase = phrase.say(", lowest ").node(&lowest.label).say(" with ");
    let phrase = phrase.say(&lowest.text);
    let expected = bars.bars[0].expected;
    let same = bars.bars.iter().all(|bar| bar.expected == expected);
    let phrase = match expected {
        Some(value) if same => phrase.say(", expected ").value(value).say(" each"),
        _ => phrase,
    };
    out.push(phrase.end());
}

/// Adds a unit where there is one.
fn with_unit(phrase: Sentence, unit: &str) -> Sentence {
    if unit.is_empty() {
        phrase
    } else {
        phrase.say(" ").say(unit)
    }
}

fn bars_details(bars: &Bars, out: &mut Vec<String>) {
    let first = bars.bars.first().and_then(|bar| bar.expected);
    let same = bars.bars.iter().all(|bar| bar.expected == first);
    for bar in &bars.bars {
        let phrase = sentence().node(&bar.label).say(": ").say(&bar.text);
        let phrase = with_unit(phrase, &bars.unit);
        let phrase = match bar.expected {
            Some(value) if !same => phrase.say(", expected ").value(value),
            _ => phrase,
        };
        out.push(phrase.end());
    }
}

fn table_details(table: &Table, out: &mut Vec<String>) {
    for cells in table.rows.iter().take(NAMED) {
        let mut row = sentence();
        for (index, (cell, column)) in cells.iter().zip(&table.columns).enumerate() {
            if index > 0 {
                row = row.say(", ").say(&column.label).say(" ");
            }
            row = row.say(cell);
        }
        out.push(row.end());
    }
    if table.rows.len() > NAMED {
        let rest = table.rows.len() - NAMED;
        out.push(sentence().say("And ").number(rest).say(" more").end());
    }
}

fn series_details(series: &Series, out: &mut Vec<String>) {
    for series_line in series.lines.iter().take(NAMED) {
        out.extend(line(series_line));
    }
    for mark in series.marks.iter().take(NAMED) {
        let phrase = sentence().say(&mark.label).say(" at ").value(mark.x);
        out.push(phrase.end());
    }
}

/// "Node A: from 330 to 247, between 246 and 331."
fn line(line: &SeriesLine) -> Option<String> {
    let (first, last) = (line.points.first()?.1, line.points.last()?.1);
    let values = || line.points.iter().map(|point| point.1);
    let lowest = values().fold(first, f64::min);
    let highest = values().fold(first, f64::max);
    let phrase = sentence().say(title_or(&line.label, "A line")).say(": ");
    if lowest == highest {
        return Some(phrase.value(first).say(" throughout").end());
    }
    let phrase = phrase.say("from ").value(first).say(" to ").value(last);
    Some(
        phrase
            .say(", between ")
            .value(lowest)
            .say(" and ")
            .value(highest)
            .end(),
    )
}

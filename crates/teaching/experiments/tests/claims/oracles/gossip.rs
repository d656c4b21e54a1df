//! Who has the last update, from the version vectors in the messages that each node receives.

use std::collections::{BTreeMap, BTreeSet};

use faultline_sim::{Span, Time};
use faultline_systems::LogEntry;

use super::Facts;
use super::cluster::{Cluster, events};
use crate::trace::{Trace, node, peer};

/// The life and the number of each updated node's version.
type Vector = BTreeMap<String, (u32, u32)>;

#[derive(Default)]
struct Node {
    vector: Vector,
    restarts: u32,
    /// The rounds for which it will go on spreading a rumour.
    hot: i64,
}

struct Update<'a> {
    origin: &'a str,
    version: (u32, u32),
    at: Time,
    sent_before: u64,
    /// When each node first heard, in order.
    heard: Vec<Time>,
    /// When every live node had it, how many those were, and the messages sent by then.
    done: Option<(Time, usize, u64)>,
}

impl Update<'_> {
    fn is_in(&self, vector: &Vector) -> bool {
        vector.get(self.origin) >= Some(&self.version)
    }
}

/// The vector that a message carries, written such as "1:2 (life 2), 2:0" or "1:1, others 0".
fn carried(entry: &LogEntry) -> Option<Vector> {
    let (_, text) = entry
        .fields
        .iter()
        .find(|(name, _)| &**name == "versions")?;
    let version = |item: &str| {
        let (origin, version) = item.trim_end_matches(')').split_once(':')?;
        let (number, life) = version.split_once(" (life ").unwrap_or((version, "1"));
        let version = (life.parse().unwrap(), number.parse().unwrap());
        (version > (1, 0)).then(|| (origin.to_owned(), version))
    };
    Some(text.split(", ").filter_map(version).collect())
}

pub fn add(trace: &Trace, facts: &mut Facts) {
    let values = &trace.values;
    let (count, hot_rounds) = (values.int("nodes") as usize, values.int("hot_rounds"));
    let mut cluster = Cluster::default();
    let mut nodes: BTreeMap<&str, Node> = BTreeMap::new();
    let mut last: Option<Update> = None;
    // The live nodes that have the last update, and all that have ever had it.
    let (mut informed, mut reached) = (BTreeSet::new(), BTreeSet::new());
    let [mut sent, mut updates, mut forgotten, mut timeouts] = [0_u64; 4];
    for event in events(trace) {
        event.iter().for_each(|entry| cluster.follow(entry));
        sent += event.iter().filter(|entry| entry.kind == "sent").count() as u64;
        let (entry, name) = (&event[0], node(&event[0]));
        if name.is_empty() {
            continue;
        }
        let state = nodes.entry(name).or_default();
        match (entry.kind, &*entry.label) {
            ("started", _) => state.hot = hot_rounds,
            ("restarted", text) => {
                state.restarts += 1;
                state.hot = hot_rounds;
                state.vector.retain(|_, _| !text.ends_with("--empty"));
            }
            ("timer_fired", "Round") => state.hot -= 1,
            ("timer_fired", "Timeout") => timeouts += 1,
            ("command", "Update") => {
                let version = state.vector.entry(name.to_owned()).or_default();
                *version = (state.restarts + 1, version.1 + 1);
                state.hot = hot_rounds;
                updates += 1;
                let update = last.insert(Update {
                    origin: name,
                    version: *version,
                    at: entry.at,
                    sent_before: sent,
                    heard: Vec::new(),
                    done: None,
                });
                let holders = nodes.iter().filter(|(_, node)| update.is_in(&node.vector));
                reached = holders.map(|(name, _)| *name).collect();
                informed = &reached - &cluster.down;
                update.heard = vec![entry.at; reached.len()];
            }
            ("delivered", _) if let Some(mut vector) = carried(entry) => {
                for (origin, known) in &state.vector {
                    if vector.get(origin) >= Some(known) {
                        continue;
                    }
                    if values.choice("merge") == "latest" {
                        forgotten += 1;
                    } else {
                        vector.insert(origin.clone(), *known);
                    }
                }
                if vector != state.vector {
                    (state.vector, state.hot) = (vector, hot_rounds);
                }
            }
            _ => {}
        }
        let Some(update) = &mut last else { continue };
        informed.remove(name);
        if update.is_in(&nodes[name].vector) && !cluster.down.contains(name) {
            informed.insert(name);
            update
                .heard
                .extend(reached.insert(name).then_some(entry.at));
        }
        let live = count - cluster.down.len();
        if live > 0 && informed.len() == live {
            update.done = update.done.or(Some((entry.at, live, sent)));
        }
    }

    let live = count - cluster.down.len();
    facts.add("nodes_up", live);
    facts.add("informed", informed.len());
    facts.add("updates", updates);
    facts.add("forgotten", forgotten);
    facts.add("timeouts", timeouts);
    let Some(update) = last else {
        return facts.add("progress", "none");
    };
    let is_on_its_way = cluster.in_flight.values().any(|sent| {
        let is_needed = !informed.contains(peer(sent)) && !cluster.down.contains(peer(sent));
        is_needed && carried(sent).is_some_and(|vector| update.is_in(&vector))
    });
    let can_die = hot_rounds > 0
        && values.choice("mode") != "pull"
        && values.span("anti_entropy") == Span::ZERO;
    let progress = match informed.len() {
        all if all == live && all > 0 => "complete",
        _ if is_on_its_way => "spreading",
        0 => "lost",
        _ if can_die && informed.iter().all(|name| nodes[name].hot <= 0) => "died-out",
        _ => "spreading",
    };
    let (end, reached, sent) = update.done.unwrap_or((trace.end, 0, sent));
    let round =
        |at: Time| (at.since(update.at).as_nanos()).div_ceil(values.span("period").as_nanos());
    let is_finished = progress == "complete" && reached == live;
    facts.add("progress", progress);
    facts.add("finished", is_finished);
    facts.add(
        "finished_earlier",
        update.done.is_some() && end <= trace.since,
    );
    facts.add("spread_rounds", round(end));
    facts.add("spread_ms", end.since(update.at));
    facts.add("spread_messages", sent - update.sent_before);
    if is_finished {
        let most = update.heard[(live * 9).div_ceil(10) - 1];
        facts.add("tail_rounds", round(end) - round(most));
    }
    facts.headline = match progress {
        _ if is_finished => Some("spread_rounds".to_owned()),
        // The headline then reads "Never".
        "lost" | "died-out" if update.done.is_none() => None,
        _ => Some("informed".to_owned()),
    };
    // A line for a single node among many would be too low to see, so it is a note instead.
    if update.heard.len() > 1 {
        let percent = 100.0 * informed.len() as f64 / count as f64;
        facts.last_points = vec![("This run".to_owned(), percent)];
    }
}

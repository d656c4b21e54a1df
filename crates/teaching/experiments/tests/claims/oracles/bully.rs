//! Who leads when, from the nodes' log lines and the answers that they receive.

use std::collections::BTreeMap;

use faultline_sim::{Span, Time};
use faultline_systems::LogEntry;

use super::Facts;
use super::cluster::{Cluster, events};
use crate::trace::{Trace, node};

#[derive(Clone, Copy, Default)]
struct Belief {
    leader: Option<u32>,
    is_electing: bool,
}

/// A time without a leader, and the election that ended it.
struct Vacancy {
    from: Time,
    to: Time,
    successor: u32,
    has_returned: bool,
    messages: u64,
}

fn is_electoral(entry: &LogEntry) -> bool {
    ["Election", "Answer", "Coordinator"].contains(&&*entry.label)
}

pub fn add(trace: &Trace, facts: &mut Facts) {
    let mut cluster = Cluster::default();
    let mut beliefs: BTreeMap<u32, Belief> = BTreeMap::new();
    let running = |cluster: &Cluster, id: u32| cluster.is_running(&id.to_string());
    let later = |from: Time, to: Time| to.max(trace.since).since(from.max(trace.since));
    let (mut leaders, mut leaders_max): (Vec<u32>, usize) = (Vec::new(), 0);
    // The time spent with no leader, with one, and with several.
    let (mut spans, mut previous) = ([Span::ZERO; 3], Time::ZERO);
    // The same from the reader's action on, and how many nodes led just before it.
    let (mut later_spans, mut leaders_already) = ([Span::ZERO; 3], 0);
    let mut elections = 0_u64;
    let (mut messages, mut false_alarms, mut election_follows) = (0_u64, 0_u64, false);
    let mut vacancies: Vec<Vacancy> = Vec::new();
    let (mut vacant, mut last_leader, mut counts_from) = (None, None, None);
    for event in events(trace) {
        let now = event[0].at;
        spans[leaders.len().min(2)] += now.since(previous);
        later_spans[leaders.len().min(2)] += later(previous, now);
        previous = now;
        for entry in event {
            cluster.follow(entry);
            let Ok(id) = node(entry).parse::<u32>() else {
                continue;
            };
            let has_higher = beliefs
                .keys()
                .any(|other| *other > id && running(&cluster, *other));
            let belief = beliefs.entry(id).or_default();
            match (entry.kind, &*entry.label) {
                ("restarted", _) => *belief = Belief::default(),
                ("sent", _) => messages += u64::from(is_electoral(entry)),
                ("delivered", "Answer") if belief.is_electing => belief.leader = None,
                ("noted", "Initiating Election...") => {
                    election_follows |= now >= trace.since;
                    elections += 1;
                    belief.is_electing = true;
                    belief.leader = belief.leader.filter(|leader| *leader == id);
                }
                ("noted", line) if line.starts_with("I am the LEADER") => {
                    false_alarms += u64::from(has_higher);
                    (belief.leader, belief.is_electing) = (Some(id), false);
                }
                ("noted", line) if let Some(leader) = line.strip_prefix("New Leader: ") => {
                    (belief.leader, belief.is_electing) = (leader.parse().ok(), false);
                }
                _ => {}
            }
        }
        let up = || beliefs.iter().filter(|(id, _)| running(&cluster, **id));
        let leading = up().filter(|(id, belief)| belief.leader == Some(**id));
        leaders = leading.map(|(id, _)| *id).collect();
        leaders_max = leaders_max.max(leaders.len());
        if now < trace.since {
            leaders_already = leaders.len();
        }
        let Some(&leader) = leaders.last() else {
            vacant = vacant.or(Some((now, messages)));
            counts_from = None;
            continue;
        };
        if let Some((from, earlier)) = vacant.take().filter(|(from, _)| *from < now) {
            vacancies.push(Vacancy {
                from,
                to: now,
                successor: leader,
                has_returned: last_leader == Some(leader),
                messages: 0,
            });
            counts_from = Some(earlier);
        }
        last_leader = Some(leader);
        if let Some((earlier, vacancy)) = counts_from.zip(vacancies.last_mut()) {
            vacancy.messages = messages - earlier;
            let is_busy = up().any(|(_, belief)| belief.is_electing)
                || cluster.in_flight.values().any(|sent| is_electoral(sent));
            counts_from = counts_from.filter(|_| is_busy);
        }
    }
    spans[leaders.len().min(2)] += trace.end.since(previous);
    later_spans[leaders.len().min(2)] += later(previous, trace.end);

    let leader = leaders.last().copied();
    let up = || beliefs.iter().filter(|(id, _)| running(&cluster, **id));
    let followers = up().filter(|(_, belief)| leader.is_some() && belief.leader == leader);
    let is_apart = |from: &u32| {
        let is_cut = |to: &u32| cluster.is_cut(&from.to_string(), &to.to_string());
        leaders.iter().all(|to| to == from || is_cut(to))
    };
    facts.add("leader", leader.unwrap_or(0));
    facts.add("leaders", leaders.len());
    facts.add("leaders_max", leaders_max);
    facts.add(
        "leaders_apart",
        leaders.len() > 1 && leaders.iter().all(is_apart),
    );
    facts.add("followers", followers.count());
    facts.add("nodes_up", up().count());
    facts.add("leaderless_ms", spans[0]);
    facts.add("two_leaders_ms", spans[2]);
    facts.add("leaders_already", leaders_already);
    facts.add("later_leaderless_ms", later_spans[0]);
    facts.add("later_two_leaders_ms", later_spans[2]);
    facts.add("elections", elections);
    facts.add("election_messages", messages);
    facts.add("election_follows", election_follows);
    facts.add("false_alarms", false_alarms);
    let is_described = |vacancy: &&Vacancy| {
        trace.since == Time::ZERO || (vacancy.from..vacancy.to).contains(&trace.since)
    };
    if let Some(vacancy) = vacancies.iter().rfind(is_described) {
        facts.add("successor", vacancy.successor);
        facts.add("successor_returned", vacancy.has_returned);
        facts.add("takeover_ms", vacancy.to.since(vacancy.from));
        facts.add("takeover_messages", vacancy.messages);
    }
    let headline = if spans[2] > spans[0] {
        "two_leaders_ms"
    } else {
        "leaderless_ms"
    };
    facts.headline = Some(headline.to_owned());
    facts.last_points = vec![(String::new(), leaders.len() as f64)];
}

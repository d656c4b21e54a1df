//! The lessons' protocols, from the messages that they send and the events that they record. Their
//! metrics are written in Python, so nothing here can share code with them.

use std::collections::{BTreeMap, BTreeSet};

use faultline_sim::{Span, Time};
use faultline_systems::LogEntry;

use super::Facts;
use super::cluster::Cluster;
use crate::trace::{Trace, field, node, numbers, optional_field, peer};

/// The oracle for whatever a protocol has besides plain counts.
pub fn oracle(system: &str) -> fn(&Trace, &mut Facts) {
    match system {
        "two-generals" => two_generals,
        "clock-skew" => clock_skew,
        "vector-clocks" => vector_clocks,
        "crdts" => crdts,
        "paxos" => paxos,
        "isolation" => isolation,
        "sessions" => sessions,
        "total-order" => total_order,
        "snapshots" => snapshots,
        "mapreduce" => mapreduce,
        "chain" => chain,
        "outbox" => outbox,
        "shuffle-sharding" => shuffle_sharding,
        "byzantine" => byzantine,
        "fsync" => fsync,
        _ => |_, _| {},
    }
}

fn recorded<'a>(trace: &'a Trace, kind: &'a str) -> impl Iterator<Item = &'a LogEntry> {
    trace.labelled("recorded", kind)
}

/// Each node's latest event of a kind.
fn latest<'a>(trace: &'a Trace, kind: &'a str) -> BTreeMap<&'a str, &'a LogEntry> {
    let events = recorded(trace, kind);
    events.map(|event| (node(event), event)).collect()
}

/// The different values of a field.
fn distinct<'a>(entries: impl Iterator<Item = &'a LogEntry>, name: &str) -> BTreeSet<String> {
    entries.map(|entry| field(entry, name)).collect()
}

fn two_generals(trace: &Trace, facts: &mut Facts) {
    let has_ballot = |event: &&LogEntry| optional_field::<usize>(event, "ballot").is_some();
    let (members, generals): (Vec<_>, Vec<_>) = recorded(trace, "decide").partition(has_ballot);
    let attacks = |event: &&&LogEntry| field::<String>(event, "value") == "attacks";
    let attackers = generals.iter().filter(attacks).count();
    let ballot = |event: &LogEntry| field::<usize>(event, "ballot");
    let highest = recorded(trace, "enter").map(ballot).max().unwrap_or(0);
    facts.add("attackers", attackers);
    facts.add("deciders", members.len());
    facts.add("ballots", highest);
    facts.expect_headline(&match trace.values.choice("problem") {
        "detector" => vec![facts.count("suspicions")],
        "consensus" => vec![members.first().copied().map_or(highest, ballot)],
        _ => vec![attackers, 2],
    });
}

fn clock_skew(trace: &Trace, facts: &mut Facts) {
    let write = |entry: &LogEntry| field::<u32>(entry, "x");
    let mut arrivals = BTreeMap::new();
    for entry in trace.labelled("delivered", "write") {
        if peer(entry) == "C" {
            arrivals.entry(write(entry)).or_insert(entry.at);
        }
    }
    let mut replies = BTreeMap::new();
    let mut longest = Span::ZERO;
    for reply in trace.labelled("sent", "write_ok") {
        replies.entry(write(reply)).or_insert(reply.at);
        longest = longest.max(reply.at.since(arrivals[&write(reply)]));
    }
    // A write is lost if it gives way to one that was acknowledged before it arrived.
    let is_lost = |discard: &&LogEntry| {
        let winner = replies.get(&field::<u32>(discard, "winner"));
        replies.contains_key(&write(discard))
            && winner.is_some_and(|at| *at < arrivals[&write(discard)])
    };
    let lost = distinct(recorded(trace, "discard").filter(is_lost), "x");
    facts.add("longest_wait", longest.as_secs_f64());
    facts.expect_headline(&[lost.len(), replies.len()]);
}

fn vector_clocks(trace: &Trace, facts: &mut Facts) {
    let mut delivered: BTreeMap<&str, [f64; 3]> = BTreeMap::new();
    let mut early = BTreeSet::new();
    for event in recorded(trace, "deliver") {
        let counts = delivered.entry(node(event)).or_default();
        let [author, dependencies] = ["author", "deps"].map(|name| field::<String>(event, name));
        let mut needs = numbers(&dependencies).into_iter().zip(*counts);
        if needs.any(|(needed, count)| needed > count) {
            early.insert((node(event), author, dependencies));
        } else {
            early.remove(&(node(event), author, dependencies));
        }
        counts[field::<usize>(event, "author")] += 1.0;
    }
    let early: BTreeSet<_> = early
        .iter()
        .map(|(_, author, post)| (author, post))
        .collect();
    let posts = distinct(recorded(trace, "deliver"), "id").len();
    facts.add("posts", posts);
    facts.expect_headline(&[early.len(), posts]);
}

fn crdts(trace: &Trace, facts: &mut Facts) {
    let carts = distinct(latest(trace, "cart").into_values(), "items");
    facts.add("carts", carts.len());
    let gossip = trace.labelled("sent", "gossip").last();
    let state = gossip.map(|sent| field::<String>(sent, "state"));
    facts.add("state_size", state.map_or(0, |state| state.chars().count()));
}

fn paxos(trace: &Trace, facts: &mut Facts) {
    let mut voters: BTreeMap<[String; 2], BTreeSet<&str>> = BTreeMap::new();
    for vote in trace.labelled("sent", "accepted") {
        let proposal = ["value", "ballot"].map(|name| field(vote, name));
        voters.entry(proposal).or_default().insert(node(vote));
    }
    voters.retain(|_, nodes| nodes.len() >= 2);
    let chosen: BTreeSet<_> = voters.keys().map(|[value, _]| value).collect();
    let prepares = trace.labelled("sent", "prepare");
    let ballots = distinct(prepares.filter(|sent| node(sent) == "Q"), "ballot");
    facts.add("values_chosen", chosen.len());
    facts.add("ballots_by_q", ballots.len());
}

fn isolation(_: &Trace, facts: &mut Facts) {
    let [commits, aborts] = ["commits", "aborts"].map(|name| facts.count(name));
    let total = if commits > 0 { commits + aborts } else { 0 };
    facts.expect_headline(&[aborts, total]);
}

fn sessions(trace: &Trace, facts: &mut Facts) {
    let keys = |event: &LogEntry| -> BTreeSet<String> {
        let list: String = field(event, "keys");
        list.split('"').skip(1).step_by(2).map(Into::into).collect()
    };
    // The posts that a laptop has had acknowledged, or has been shown, by a time.
    let known = |laptop: &str, until: Time, kinds: &[&str]| -> BTreeSet<String> {
        let events = trace.of_kind("recorded");
        let own = events.filter(|event| node(event) == laptop && kinds.contains(&&*event.label));
        own.filter(|event| event.at <= until)
            .flat_map(keys)
            .collect()
    };
    let (mut missed_own, mut broken) = (0_usize, 0);
    for read in recorded(trace, "shown") {
        let shown = keys(read);
        let is_shown = |post: &&LogEntry| shown.contains(&field::<String>(post, "key"));
        let mut pasts = trace
            .labelled("sent", "post")
            .filter(is_shown)
            .chain([read]);
        let is_missing =
            |last: &LogEntry| !known(node(last), last.at, &["posted", "shown"]).is_subset(&shown);
        broken += usize::from(pasts.any(is_missing));
        missed_own += usize::from(!known(node(read), read.at, &["posted"]).is_subset(&shown));
    }
    facts.add("missed_own", missed_own);
    facts.expect_headline(&[broken, facts.count("reads")]);
}

fn total_order(trace: &Trace, facts: &mut Facts) {
    const OPENING_BALANCE: usize = 1_000;
    let deliveries = latest(trace, "delivered");
    let balance = |started: &LogEntry| {
        let last = deliveries.get(node(started));
        last.map_or(OPENING_BALANCE, |event| field(event, "balance"))
    };
    let balances: BTreeSet<usize> = trace.of_kind("started").map(balance).collect();
    let [low, high] = [balances.first(), balances.last()].map(|end| *end.unwrap());
    facts.expect_headline(&[if low == high { low } else { high - low }]);
}

fn snapshots(trace: &Trace, facts: &mut Facts) {
    let finished = || recorded(trace, "finished");
    if trace.values.bool("overlap") {
        let started = recorded(trace, "started").count();
        facts.expect_headline(&[distinct(finished(), "audit").len(), started]);
    } else {
        facts.expect_headline(&[finished().last().map_or(0, |last| field(last, "total"))]);
    }
}

fn mapreduce(trace: &Trace, facts: &mut Facts) {
    let first = |task: &str| {
        let mut outputs = recorded(trace, "published");
        let output = outputs.find(|event| field::<String>(event, "task") == task)?;
        Some(output.at)
    };
    let complete = first("R1").zip(first("R2")).map(|(one, two)| one.max(two));
    let seconds = complete.map_or(0.0, Time::as_secs_f64);
    facts.add_within("job_time", seconds, 0.05 / seconds.max(0.05));
    facts.headline_numbers = complete.map(|_| vec![seconds]);
}

fn chain(trace: &Trace, facts: &mut Facts) {
    let number = |event: &LogEntry| field::<u32>(event, "number");
    let latency = |ok: &LogEntry| {
        let is_own = |start: &&LogEntry| (node(start), number(start)) == (node(ok), number(ok));
        let start = recorded(trace, "invoke").filter(is_own).last().unwrap();
        ok.at.since(start.at).as_secs_f64()
    };
    let writes = || recorded(trace, "ok").filter(|ok| node(ok) == "Writer");
    let newest = writes().max_by_key(|ok| number(ok)).map_or(0.0, latency);
    let view = recorded(trace, "new_view").last();
    let length = view.map_or(3, |view| field::<String>(view, "chain").split(',').count());
    facts.add("writes", writes().count());
    facts.add_within("write_latency", newest, 0.0005 / newest.max(0.0005));
    facts.add("chain_length", length);
    facts.headline_numbers = Some(vec![recorded(trace, "ok").last().map_or(0.0, latency)]);
}

fn outbox(trace: &Trace, facts: &mut Facts) {
    let dollars = |kind| -> usize {
        let payments = recorded(trace, kind);
        payments.map(|event| field::<usize>(event, "price")).sum()
    };
    let spent = dollars("charged") - dollars("refunded");
    let price = |shipment: &LogEntry| {
        let order: u32 = field(shipment, "order");
        let mut charges = recorded(trace, "charged");
        let charge = charges.find(|charge| field::<u32>(charge, "order") == order);
        field::<f64>(charge.unwrap(), "price")
    };
    let goods: f64 = recorded(trace, "shipped").map(price).sum();
    facts.add("overpaid", spent as f64 - goods);
    facts.expect_headline(&[spent]);
}

fn shuffle_sharding(trace: &Trace, facts: &mut Facts) {
    const WORKERS: [&str; 8] = ["A", "B", "C", "D", "E", "F", "G", "H"];
    let mut cluster = Cluster::default();
    trace.entries.iter().for_each(|entry| cluster.follow(entry));
    // There is one customer for each pair of workers.
    let pairs = (0..8).flat_map(|first| (first + 1..8).map(move |second| vec![first, second]));
    let workers_left = |(customer, pair): (usize, Vec<usize>)| {
        let shard = match trace.values.choice("layout") {
            "shuffle" if !trace.values.bool("spill") => pair,
            "fixed" if !trace.values.bool("spill") => vec![customer / 7 * 2, customer / 7 * 2 + 1],
            _ => (0..8).collect(),
        };
        let is_up = |worker: &&usize| !cluster.down.contains(WORKERS[**worker]);
        shard.iter().filter(is_up).count()
    };
    let left: Vec<usize> = pairs.enumerate().map(workers_left).collect();
    let with = |workers: usize| left.iter().filter(|count| **count == workers).count();
    let failed = distinct(recorded(trace, "failed"), "customer");
    facts.add("cut_off", with(0));
    facts.add("on_last_worker", with(1));
    facts.add("customers_failed", failed.len());
    facts.expect_headline(&[with(0), left.len()]);
}

fn byzantine(trace: &Trace, facts: &mut Facts) {
    let mut decisions = latest(trace, "decide");
    if ["lieutenant", "both"].contains(&trace.values.choice("traitors")) {
        decisions.remove("L2");
    }
    for crash in trace.of_kind("crashed") {
        decisions.remove(node(crash));
    }
    for (figure, order) in [("attackers", "attack"), ("retreaters", "retreat")] {
        let is_for = |event: &&&LogEntry| field::<String>(event, "value") == order;
        facts.add(figure, decisions.values().filter(is_for).count());
    }
}

fn fsync(trace: &Trace, facts: &mut Facts) {
    let writes = distinct(recorded(trace, "acknowledged"), "n");
    facts.add("acknowledged", writes.len());
}

//! A counter that ends with the wrong total. Additions cannot be told apart, so the headline adds
//! what was observed without calling it the cause.

use faultline_nodes::{Finding, Outcome, Request, Status};
use faultline_runtime::text::shortened;
use faultline_sim::Time;

use super::store::Store;
use super::{Story, journal, requests};
use crate::body::Body;

pub fn tell(story: &mut Story, outcome: &Outcome, finding: &Finding) -> Option<()> {
    let read = &outcome.results.requests[*finding.requests.last()?];
    let (node, wrong) = (outcome.name(read.node), total(read)?);
    let sum: i64 = additions(outcome, Status::Ok).map(|(_, delta)| delta).sum();
    let is_exact = additions(outcome, Status::Info).next().is_none();
    story.show_final_reads(outcome, |read| match total(read).unwrap_or_default() {
        total if is_exact && total != sum => (format!("{total}, not {sum}"), true),
        total => (total.to_string(), total == wrong),
    });
    story.topic = "leading to the wrong total".into();
    let observed = show_store(story, outcome, read).or_else(|| show_peers(story, outcome, read));
    story.headline = format!(
        "{node}’s final total is {wrong}, but the acknowledged additions come to {sum}{}.",
        observed.map_or(String::new(), |words| format!("; {words}"))
    );
    Some(())
}

fn total(read: &Request) -> Option<i64> {
    Body::new(read.response.as_ref()?)
        .get("value")?
        .parse()
        .ok()
}

fn additions(outcome: &Outcome, status: Status) -> impl Iterator<Item = (&Request, i64)> {
    let requests = outcome
        .results
        .requests
        .iter()
        .filter(move |one| one.status == status);
    requests
        .filter_map(|one| Some((one, Body::new(&one.body).get("delta")?.parse().ok()?)))
        .filter(|(_, delta)| *delta != 0)
}

fn show_store(story: &mut Story, outcome: &Outcome, read: &Request) -> Option<String> {
    let store = Store::new(outcome);
    if let Some(accesses @ [_, lost, write]) = store.lost_update() {
        story
            .messages
            .extend(accesses.iter().flat_map(|one| [one.call, one.reply]));
        let [writer, other, service] =
            [write.node, lost.node, write.service].map(|node| outcome.name(node));
        story
            .remarks
            .insert(write.call, format!("Overwrites {other}’s update"));
        story.key = Some(write.call);
        return Some(format!(
            "{writer} overwrote an update by {other} in {service} without having read it"
        ));
    }
    let [stale, _] = store.show_stale_read(story, &requests::calls(outcome, read))?;
    story.show_request(outcome, read);
    story.key = Some(stale.reply);
    let (service, key) = (outcome.name(stale.service), shortened(stale.key, 30));
    Some(format!("{service} gave it a stale value of {key}"))
}

/// Shows an addition that the node may have missed, and the last that it heard from the others.
fn show_peers(story: &mut Story, outcome: &Outcome, read: &Request) -> Option<String> {
    let node = outcome.name(read.node);
    let incoming = || {
        journal::internal(outcome).filter(|(_, one)| one.to == read.node && one.sent <= read.start)
    };
    let dropped = || incoming().filter(|(_, one)| journal::is_dropped(one));
    let mut show_addition = |is_wanted: &dyn Fn(&Request) -> bool| {
        let wanted = additions(outcome, Status::Ok).filter(|(one, _)| is_wanted(one));
        story.show_request(outcome, wanted.last()?.0)
    };
    if let Some(crash) = journal::crash(outcome, read.node, Time::ZERO..=read.start) {
        let at = outcome.episodes()[crash].from;
        show_addition(&|one| one.node == read.node && one.start < at);
        story.show_request(outcome, read);
        story.fault = Some(crash);
        return Some(format!("{node} had crashed at {:.1} s", at.as_secs_f64()));
    }
    let copy = || incoming().find(|(_, one)| one.is_copy);
    if let Some((index, message)) = dropped().next_back().or_else(copy) {
        show_addition(&|one| one.node == message.from && one.start <= message.sent);
        let twins = incoming().filter(|(_, one)| {
            (one.from, one.sent, &one.body) == (message.from, message.sent, &message.body)
        });
        story
            .messages
            .extend(twins.take(2).map(|(twin, _)| twin).chain([index]));
        story.key = Some(index);
        let (verb, count) = match dropped().count() {
            0 => (
                "duplicated",
                incoming().filter(|(_, one)| one.is_copy).count(),
            ),
            count => ("dropped", count),
        };
        let messages = crate::words::counted(count, "message");
        return Some(format!("the network had {verb} {messages} to {node}"));
    }
    let is_alone = outcome.servers().len() == 1;
    show_addition(&|one| is_alone || one.node != read.node);
    story
        .messages
        .extend(incoming().rev().take(2).map(|(index, _)| index));
    requests::show(story, outcome, read, 2);
    let is_cut_off = !is_alone && !journal::internal(outcome).any(|(_, one)| one.to == read.node);
    is_cut_off.then(|| "no other node ever sent it a message".into())
}

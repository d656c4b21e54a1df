//! Labels Raft's messages with their names in the paper, and decides for which of them playback
//! slows down.

use faultline_runtime::text::shortened;
use faultline_runtime::{Interest, MessageStyle};
use faultline_sim::{Flight, World};
use faultline_view::Tone;

use crate::raft::leader;
use crate::raft::logs::term_tone;
use crate::raft::process::{Answer, ClientRequest, Message, Node};
use crate::raft::rpc::{AppendEntries, AppendReply, InstallSnapshot, RequestVote, Vote};
use crate::raft::server::Role;

/// A message's label and colour. One between servers has the colour of its term.
pub fn style(message: &Message) -> MessageStyle {
    let (style, term, entries) = match message {
        Message::Request { ask, .. } => return request(ask).tone(Tone::Ink),
        Message::Reply { answer, .. } => return reply(answer).tone(Tone::Ink),
        Message::RequestVote(RequestVote { term, pre_vote, .. }) => {
            let name = if *pre_vote { "PreVote" } else { "RequestVote" };
            (MessageStyle::request(name), term, String::new())
        }
        Message::Vote(Vote {
            term,
            granted,
            pre_vote,
            ..
        }) => {
            let name = match (pre_vote, granted) {
                (false, true) => "Vote granted",
                (false, false) => "Vote denied",
                (true, true) => "Pre-vote granted",
                (true, false) => "Pre-vote denied",
            };
            (MessageStyle::reply(name), term, String::new())
        }
        Message::AppendEntries(AppendEntries {
            term,
            previous,
            entries,
            ..
        }) => {
            let (first, last) = (previous.index + 1, previous.index + entries.0.len() as u32);
            let (name, entries) = match entries.0.len() {
                0 => ("Heartbeat", String::new()),
                1 => ("AppendEntries", format!(", entry {first}")),
                _ => ("AppendEntries", format!(", entries {first}–{last}")),
            };
            (MessageStyle::request(name), term, entries)
        }
        Message::AppendReply(AppendReply { term, success, .. }) => {
            let name = if *success { "OK" } else { "Rejected" };
            (MessageStyle::reply(name), term, String::new())
        }
        Message::InstallSnapshot(InstallSnapshot { term, snapshot, .. }) => {
            let entries = format!(", up to {}", snapshot.last.index);
            (MessageStyle::request("InstallSnapshot"), term, entries)
        }
        Message::TimeoutNow { term } => (MessageStyle::request("TimeoutNow"), term, String::new()),
    };
    let detail = format!("term {term}{entries}");
    style.tone(term_tone(*term)).detail(detail)
}

fn request(ask: &ClientRequest) -> MessageStyle {
    match ask {
        ClientRequest::Write(request) => {
            MessageStyle::request("Write").detail(shortened(&request.to_string(), 16))
        }
        ClientRequest::Read | ClientRequest::Get(_) => MessageStyle::request("Read"),
    }
}

fn reply(answer: &Answer) -> MessageStyle {
    match answer {
        Answer::Done(Ok(_)) => MessageStyle::reply("Committed"),
        Answer::Done(Err(_)) => MessageStyle::reply("Error"),
        Answer::Texts(_) | Answer::Value(_) => MessageStyle::reply("Result"),
        Answer::NotLeader(None) => MessageStyle::reply("No leader"),
        Answer::NotLeader(Some(node)) | Answer::Transferring(node) => {
            MessageStyle::reply("Redirect").detail(format!("try node {node}"))
        }
    }
}

/// How much playback slows down for a message. Heartbeats are routine, and so are retries that
/// cannot succeed.
pub fn interest(world: &World<Node>, flight: &Flight<'_, Message>) -> Interest {
    let is_routine = match flight.message {
        _ if !world.is_up(flight.to) => true,
        Message::AppendEntries(AppendEntries { term, entries, .. }) => {
            entries.0.is_empty() && *term == world.disk(flight.to).current_term
        }
        Message::AppendReply(AppendReply { success, index, .. }) => {
            let Node::Server(server) = world.node(flight.to) else {
                return Interest::Routine;
            };
            let Role::Leader(leader) = &server.role else {
                return Interest::Routine;
            };
            let mut peers = leader.peers.iter();
            *success && peers.any(|peer| peer.node == flight.from && peer.match_index >= *index)
        }
        Message::Request { .. } | Message::Reply { .. } => leader(world).is_none(),
        _ => false,
    };
    if is_routine {
        Interest::Routine
    } else {
        Interest::Notable
    }
}

//! What there is to see: who leads, and the logs beneath each other.

use std::ops::RangeInclusive;

use faultline_runtime::panels::table;
use faultline_runtime::text::listed;
use faultline_runtime::{Scene, topology};
use faultline_sim::{Flight, NodeId, Status, World};
use faultline_view::display::{DisplayList, Rect};
use faultline_view::picture::*;
use faultline_view::{Label, Panel, Tone, Topology, TopologyNode, View};

use super::chat::Request;
use super::client::Test;
use super::log::{Entry, EntryId, Log, Update};
use super::members::Members;
use super::process::{CLIENT, Message, Node, Timer};
use super::server::{Role, Server};
use super::{Raft, committed, leader, leaders, nodes, servers};

/// So many entries of the logs are shown, the latest: on a phone, short texts fit in their boxes.
const ENTRIES_SHOWN: u32 = 5;
/// Terms' colours, without the palette's grey and black.
const COLOURS: u32 = 6;

pub(super) fn view(run: &Scene<Raft>) -> View {
    let legend = match has_texts(run) {
        true => "Full box: safe. Dashed: not yet.",
        false => "Bar empty: it asks for votes.",
    };
    View {
        headline: headline(run),
        legend: text(legend),
        stage: stage(run),
        cluster: cluster_of(run),
        panels: vec![who_leads(run)],
        ..View::default()
    }
}

/// All that take themselves for the leader, and who follows each.
pub(crate) fn who_leads(world: &World<Node>) -> Panel {
    let row = |(id, _): (NodeId, &Server)| {
        let followers =
            servers(world).filter(|(other, server)| *other != id && server.leader == Some(id));
        let followers = listed(followers.map(|(other, _)| other.0), "and");
        [id.0.to_string(), world.disk(id).term.to_string(), followers].map(Label::from)
    };
    let nobody = leader(world)
        .is_none()
        .then(|| ["nobody", "", ""].map(Label::from));
    let columns = [("Leader", false), ("Term", false), ("Followed by", false)];
    table("Who leads", columns, leaders(world).map(row).chain(nobody))
}

/// Whether anybody has written anything; until then the picture is about who leads.
fn has_texts(run: &Scene<Raft>) -> bool {
    let mut logs = nodes(run).map(|id| &run.disk(id).log);
    logs.any(|log| log.snapshot.last.index > 0 || last_text(log).is_some())
}

/// Who belongs to the cluster, as the leader has it, or else node 1.
fn members(run: &Scene<Raft>) -> &Members {
    let knows = leader(run).map_or(NodeId(1), |(id, _)| id);
    run.disk(knows).log.members()
}

/// Whom a node has voted for in the newest term that it knows.
fn vote(run: &Scene<Raft>, id: NodeId) -> Option<(u32, NodeId)> {
    let disk = run.disk(id);
    Some((disk.term, disk.voted_for?))
}

/// How many machines have voted for this one in its term.
fn votes(run: &Scene<Raft>, id: NodeId) -> usize {
    let mine = Some((run.disk(id).term, id));
    nodes(run).filter(|id| vote(run, *id) == mine).count()
}

/// Whether a machine has voted for this leader, or follows it.
fn is_for(run: &Scene<Raft>, id: NodeId, leader: NodeId) -> bool {
    let follows = matches!(run.node(id), Node::Server(server) if server.leader == Some(leader));
    let disk = run.disk(id);
    disk.term == run.disk(leader).term && (follows || disk.voted_for == Some(leader))
}

/// Who asks for votes in the newest term.
fn candidates(run: &Scene<Raft>) -> Vec<NodeId> {
    let asks = |server: &Server| {
        matches!(
            server.role,
            Role::Candidate {
                pre_vote: false,
                ..
            }
        )
    };
    let all = servers(run).filter(|(_, server)| asks(server));
    let all: Vec<NodeId> = all.map(|(id, _)| id).collect();
    let newest = all.iter().map(|id| run.disk(*id).term).max();
    let is_newest = |id: &NodeId| Some(run.disk(*id).term) == newest;
    all.into_iter().filter(is_newest).collect()
}

/// The votes while machines want to lead or nobody has written; then who has the last text.
fn headline(run: &Scene<Raft>) -> Block {
    let members = members(run);
    let all = members.voters.len();
    let leader = leader(run).map(|(id, _)| id);
    if let Node::Client(client) = run.node(CLIENT)
        && !matches!(client.test, Test::None)
    {
        let (up, all) = (servers(run).count(), nodes(run).count());
        return figure(format!("{up} of {all}"))
            .and("machines run:\n")
            .and(match client.test {
                Test::Passed => "Alice can write",
                Test::Failed => "Alice cannot write",
                Test::Runs(..) | Test::None => "Alice is writing …",
            })
            .strong();
    }
    let leader = match (&*candidates(run), leader) {
        ([], None) => {
            let up = servers(run).count();
            return figure(format!("{up} of {all}")).and("machines run,\nand nobody leads");
        }
        ([one], None) => {
            return figure(format!("{} of {all}", votes(run, *one)))
                .and("votes:\n")
                .and(format!("machine {} wants to lead", run.name(*one)));
        }
        (several, None) => {
            let votes = several.iter().map(|id| votes(run, *id).to_string());
            let names = several.iter().map(|id| run.name(*id));
            return figure(votes.collect::<Vec<_>>().join(" : "))
                .and(format!("votes for machines {},\n", listed(names, "and")))
                .and(format!("and it takes {}", members.majority()));
        }
        (_, Some(leader)) => leader,
    };
    let texts = nodes(run).filter_map(|id| last_text(&run.disk(id).log));
    let Some((place, text)) = texts.max_by_key(|(place, _)| (place.index, place.term)) else {
        let followers = servers(run).filter(|(id, _)| is_for(run, *id, leader));
        return figure(format!("{} of {all}", followers.count())).and(format!(
            "have machine {}\nas their leader",
            run.name(leader)
        ));
    };
    let have = nodes(run).filter(|id| run.disk(*id).log.id_at(place.index) == Some(place));
    let have = have.count();
    let is_safe = servers(run).any(|(id, server)| {
        server.commit_index >= place.index && run.disk(id).log.id_at(place.index) == Some(place)
    });
    // A leader makes safe what it has, though copies count only of what it wrote itself (section
    // 5.4.2).
    let log = &run.disk(leader).log;
    let is_own = place.term == run.disk(leader).term;
    let may_be = log.id_at(place.index) == Some(place) && (is_own || have < members.majority());
    figure(format!("{have} of {all}"))
        .and(if have == 1 {
            "machines has "
        } else {
            "machines have "
        })
        .and(format!("“{text}”"))
        .strong()
        .and(match (is_safe, may_be) {
            (true, _) => ":\nit is safe",
            (false, true) => ":\nnot yet safe",
            (false, false) => ":\nand it is not safe",
        })
}

/// The last text that stands in a log itself, and where.
fn last_text(log: &Log) -> Option<(EntryId, &Request)> {
    let entries = (log.snapshot.last.index + 1..).zip(&log.entries);
    let texts = entries.filter_map(|(index, entry)| match &entry.update {
        Update::Request { request, .. } => Some((log.id_at(index)?, request)),
        Update::NoOp | Update::Members(_) => None,
    });
    texts.last()
}

/// What a node is, in a few words.
pub(super) fn role(run: &Scene<Raft>, id: NodeId) -> String {
    let Node::Server(server) = run.node(id) else {
        return "asks".into();
    };
    match (run.status(id), &server.role, server.leader) {
        (Some(Status::Down) | None, ..) => "dead".into(),
        (Some(Status::Paused), ..) => "frozen".into(),
        (_, Role::Leader(_), _) => "★ leads".into(),
        (_, Role::Candidate { pre_vote: true, .. }, _) => "wants to lead".into(),
        (_, Role::Candidate { .. }, _) => "asks for votes".into(),
        (_, Role::Follower, Some(_)) if members(run).learners.contains(&id) => "learns".into(),
        (_, Role::Follower, Some(leader)) => format!("follows {}", run.name(leader)),
        _ if members(run).nodes().all(|node| node != id) => "no member".into(),
        (_, Role::Follower, None) => "hears no leader".into(),
    }
}

fn colour(term: u32) -> u8 {
    (term.saturating_sub(1) % COLOURS) as u8
}

/// A row for each node: what it is, its vote, and its log or, before there are texts, how long it
/// still waits.
fn stage(run: &Scene<Raft>) -> Picture {
    let (settings, has_texts) = (run.config(), has_texts(run));
    let two_hosts = settings.two_hosts && settings.nodes == 5;
    let nothing = || Block::default().optional();
    let small = |words: &str| text(words).quiet().size(TextSize::Small).optional();
    let last = nodes(run).map(|id| run.disk(id).log.last().index);
    let last = last.max().unwrap_or(0).max(ENTRIES_SHOWN);
    let shown = last + 1 - ENTRIES_SHOWN..=last;
    let mut rows = Vec::new();
    for id in nodes(run) {
        let host = match id.0 {
            1 if two_hosts => "Computer A",
            3 if two_hosts => "Computer B",
            _ => "",
        };
        let cut = run.network().is_cut(NodeId(id.0 - 1), id) && id.0 > 1;
        if cut {
            let cable = text("cut").strong().tone(Tone::Bad).optional();
            let cut = space().hatched(Tone::Bad).high(0.3);
            rows.push([text(""), cable, nothing(), cut]);
        } else if host == "Computer B" {
            rows.push([nothing(), nothing(), nothing(), space()]);
        }
        if id.0 == 1 && has_texts {
            let places = places_of(shown.clone()).optional();
            rows.push([nothing(), small(host).named(host), small("vote"), places]);
        } else if id.0 == 1 || !host.is_empty() {
            let vote = if id.0 == 1 { "vote" } else { "" };
            rows.push([nothing(), small(host).named(host), small(vote), nothing()]);
        }
        let wide = match has_texts {
            true => log(run, id, shown.clone()),
            false => wait(run, id),
        };
        let wide = wide.named(format!("row {id}")).high(1.0).wide(3.0);
        rows.push([circle(run, id), state(run, id), ballot(run, id), wide]);
    }
    let mut picture = Picture::new(grid(rows).gap(0.6));
    if two_hosts {
        for (host, first, last) in [("Computer A", 1, 2), ("Computer B", 3, 5)] {
            let last = format!("row {last}").into();
            let names = [host.into(), run.name(NodeId(first)), last];
            picture = picture.band(band(names, space().soft()));
        }
    }
    match has_texts {
        true => picture,
        false => messages(run).fold(picture, Picture::link),
    }
}

/// The numbers of the places of a log.
fn places_of(shown: RangeInclusive<u32>) -> Block {
    let (from, to) = (f64::from(*shown.start()), f64::from(*shown.end() + 1));
    let numbers = shown.map(|index| {
        let middle = f64::from(index) + 0.5;
        (
            middle,
            middle,
            text(index.to_string()).quiet().size(TextSize::Small),
        )
    });
    track(from, to, numbers.collect::<Vec<_>>())
}

fn circle(run: &Scene<Raft>, id: NodeId) -> Block {
    let role = role(run, id);
    either([TextSize::Large, TextSize::Small].map(|size| {
        let name = text(run.name(id)).strong().size(size).round();
        let name = match &*role {
            "★ leads" => name.filled(Tone::Area(colour(run.disk(id).term))),
            "dead" | "frozen" => name.quiet().line(Line::Dashed),
            _ => name.outlined(Tone::Ink),
        };
        name.node(run.name(id))
    }))
}

/// What a node is, and in which term.
fn state(run: &Scene<Raft>, id: NodeId) -> Block {
    let role = role(run, id);
    let is = match &*role {
        "★ leads" => text(role).strong(),
        "dead" => text(role).strong().tone(Tone::Bad),
        _ => text(role),
    };
    let term = text(format!("term {}", run.disk(id).term)).quiet();
    // Where logs stand in the rows, the bars that run down are small, and there while nobody leads.
    let below = match left(run, id).filter(|_| has_texts(run) && leader(run).is_none()) {
        Some(left) => small_bar((left / LONGEST) as f32),
        None => term,
    };
    column([is, below.optional()]).gap(0.1).optional()
}

/// For whom a node has voted, in the colour of the term.
fn ballot(run: &Scene<Raft>, id: NodeId) -> Block {
    let Some((term, whom)) = vote(run, id) else {
        return text("").optional();
    };
    let tone = Tone::Series(colour(term));
    let ballot = text(run.name(whom)).strong().tone(tone).outlined(tone);
    ballot
        .says(format!("voted for {}", run.name(whom)))
        .optional()
}

/// The longest that a node waits for a leader, in parts of the least.
const LONGEST: f64 = 2.0;
/// On the same scale, room for words after a bar, and for messages after that.
const WORDS: f64 = 0.4;
const LANES: f64 = 1.1;

/// How long a node still waits before it wants to lead, in parts of the least.
fn left(run: &Scene<Raft>, id: NodeId) -> Option<f64> {
    let mut timers = run.timers(id).filter(|_| run.is_up(id));
    let due = timers.find_map(|(_, timer, due)| matches!(timer, Timer::Election).then_some(due))?;
    Some(due.since(run.now()).as_secs_f64() / run.config().election_timeout.as_secs_f64())
}

/// A bar that runs down until a node wants to lead.
fn wait(run: &Scene<Raft>, id: NodeId) -> Block {
    let end = LONGEST + WORDS + LANES;
    let bar = left(run, id).map(|left| {
        let seconds = left * run.config().election_timeout.as_secs_f64();
        let [above, bar, below] = [1.0, 2.0, 1.0].map(|part| space().high(part));
        let bar = column([above, bar.filled(Tone::Hair), below]).gap(0.0);
        let words = text(format!("{seconds:.1} s")).strong();
        [(0.0, left.max(0.01), bar), (left, end, words)]
    });
    track(0.0, end, bar.into_iter().flatten())
}

/// The same beneath a few words.
fn small_bar(part: f32) -> Block {
    let bar = |list: &mut DisplayList, part: f32, tone: Tone| {
        let bar = Rect::new(0.0, 5.0, 80.0 * part, 8.0);
        list.rect(bar, 3.0, Some(tone.into()), None);
    };
    let draw = |list: &mut DisplayList| {
        bar(list, 1.0, Tone::Hair);
        bar(list, part, Tone::Muted);
    };
    drawing(80.0, 18.0, draw)
}

/// Signs of life, questions for votes, and votes, each on its way from row to row.
fn messages(run: &Scene<Raft>) -> impl Iterator<Item = Link> {
    let lanes = nodes(run).count() as f64;
    // Each node but the one that leads, or wants to, has a lane for its messages.
    let way = move |from: NodeId, to: NodeId, lane: NodeId| {
        let at = LONGEST + WORDS + LANES * (f64::from(lane.0) - 0.9) / lanes;
        link((format!("row {from}"), at), (format!("row {to}"), at))
    };
    run.in_flight().filter_map(move |flight| {
        let (from, to) = (flight.from, flight.to);
        let (lane, term, words) = match flight.message {
            Message::AppendEntries { term, .. } => (to, *term, ""),
            Message::RequestVote { term, .. } => (to, *term, "?"),
            Message::Vote {
                term,
                granted: true,
                ..
            } => (from, *term, "yes"),
            Message::Vote { term, .. } => (from, *term, "no"),
            _ => return None,
        };
        let (gone, whole) = (
            run.now().since(flight.sent),
            flight.arrives.since(flight.sent),
        );
        let progress = gone.as_secs_f64() / whole.as_secs_f64().max(1e-9);
        let way = way(from, to, lane)
            .tone(Tone::Series(colour(term)))
            .label(words);
        Some(way.message("", progress as f32))
    })
}

/// The entries of a node's log.
fn log(run: &Scene<Raft>, id: NodeId, places: RangeInclusive<u32>) -> Block {
    // What is safe is the same everywhere, whoever knows it.
    let safe = committed(run);
    let knows = servers(run).find(|(_, server)| server.commit_index == safe);
    let knows = knows.map(|(id, _)| &run.disk(id).log);
    let log = &run.disk(id).log;
    let entries = (*places.start()..=log.last().index).map(|index| {
        let is_same = knows.is_some_and(|best| best.id_at(index) == log.id_at(index));
        let at = f64::from(index);
        (
            at,
            at + 1.0,
            shown(log.entry(index), index <= safe && is_same),
        )
    });
    let (from, to) = (f64::from(*places.start()), f64::from(*places.end() + 1));
    track(from, to, entries.collect::<Vec<_>>())
}

/// An entry: full if it is safe, dashed if not; one that a snapshot stands for is grey.
fn shown(entry: Option<&Entry>, is_safe: bool) -> Block {
    let Some(entry) = entry else {
        return text("").says("in a snapshot").filled(Tone::Hair);
    };
    let words: Label = match &entry.update {
        Update::NoOp => "★".into(),
        Update::Members(members) => match &*members.learners {
            [] => format!("{} vote", members.voters.len()).into(),
            [.., node] => format!("{node} learns").into(),
        },
        Update::Request { request, .. } => request.to_string().into(),
    };
    let colour = colour(entry.term);
    let words = text(words).strong().centred();
    match is_safe {
        true => words.filled(Tone::Area(colour)),
        false => words.outlined(Tone::Series(colour)).line(Line::Dashed),
    }
}

fn cluster_of(run: &Scene<Raft>) -> Topology {
    let node = |id: NodeId| {
        let term = run.disk(id).term;
        let is_client = id == CLIENT;
        Some(TopologyNode {
            label: if is_client { "?".into() } else { run.name(id) },
            caption: role(run, id).into(),
            tone: match is_client {
                true => Tone::Ink,
                false => Tone::Series(colour(term)),
            },
            lead: leader(run).is_some_and(|(leader, _)| leader == id),
            ..TopologyNode::default()
        })
    };
    let message = |flight: &Flight<'_, Message>| match flight.message {
        Message::RequestVote { .. } | Message::TimeoutNow { .. } => Tone::Accent,
        Message::Vote { granted: true, .. } => Tone::Ok,
        Message::Request { .. } | Message::Reply { .. } => Tone::Ink,
        _ => Tone::Muted,
    };
    topology(run, &run.names, Label::default(), node, message)
}

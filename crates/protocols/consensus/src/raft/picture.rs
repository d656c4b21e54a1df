//! The results: a chart of who led when and, once there are writes, a table of every node's log.

use faultline_runtime::Scene;
use faultline_runtime::panels::{seconds, table};
use faultline_runtime::text::{listed, pluralise, shortened};
use faultline_sim::{NodeId, Status, World};
use faultline_view::chart::{Axis, Chart};
use faultline_view::picture::*;
use faultline_view::{Label, Panel, Tone, View};

use super::client::{IDLE, Test};
use super::log::{EntryId, Log, Update};
use super::members::Members;
use super::process::{CLIENT, Node, Rule};
use super::server::{Role, Server};
use super::state_machine::Request;
use super::{Raft, leader, leaders, mechanism, nodes, servers};

mod table;

/// The least and the most time that a chart shows, in seconds.
const CHART_SPAN_SECS: std::ops::RangeInclusive<f64> = 10.0..=30.0;

pub(super) fn view(run: &Scene<Raft>) -> View {
    let (cluster, mechanism) = mechanism::view(run);
    let settings = run.config();
    let mut variant = pluralise(nodes(run).count(), "node");
    for (is_on, name) in [
        (settings.pre_vote, ", pre-vote"),
        (settings.check_quorum, ", check quorum"),
        (settings.left_out != Rule::None, ", a rule left out"),
    ] {
        variant.push_str(if is_on { name } else { "" });
    }
    View {
        title: "Raft".into(),
        term: variant.into(),
        cluster,
        mechanism,
        panels: vec![who_leads(run)],
        ..results(run)
    }
}

/// Builds the results. Under steady traffic they emphasise outages, and with only a few manual
/// writes they emphasise what became of each write.
fn results(run: &Scene<Raft>) -> View {
    let is_steady = run.config().write_every < IDLE;
    let leaders = chart(leader_chart(run, "Who led when"));
    if !is_steady && !has_writes(run) {
        return View {
            headline: downtime(run),
            stage: Picture::new(either([chart(role_chart(run)), leaders])),
            ..View::default()
        };
    }
    let (headline, stage) = if is_steady {
        let roles = either([chart(role_chart(run)), leaders.clone()]).high(1.0);
        let full = column([roles.clone(), table::logs(run)]).gap(0.2);
        let [compact, most_compact] = [true, false]
            .map(|has_text| column([leaders.clone(), table::compact(run, has_text)]).gap(0.2));
        (downtime(run), either([full, compact, most_compact, roles]))
    } else {
        (headline(run), table::logs(run))
    };
    View {
        headline,
        legend: text(
            "Solid: known to be committed (final). Dashed: not yet. No-op: an empty entry.",
        ),
        stage: Picture::new(stage),
        ..View::default()
    }
}

fn downtime(run: &Scene<Raft>) -> Block {
    let current_leader = match leader(run) {
        Some((id, _)) => format!("Node {id} now leads term {}", run.disk(id).current_term),
        None => "Nobody leads now".into(),
    };
    figure(seconds(run.system.leaderless.total(run.now())))
        .tone(Tone::Bad)
        .and("in total without a leader\n")
        .strong()
        .and(current_leader)
}

fn leader_chart(run: &Scene<Raft>, heading: &str) -> Chart {
    let leaders = run.system.leadership.leaders(run.now());
    run.time_chart(
        Axis::new(heading, "each election starts a term"),
        CHART_SPAN_SECS,
    )
    .lane("Leader", leaders)
}

fn role_chart(run: &Scene<Raft>) -> Chart {
    nodes(run).fold(leader_chart(run, "Roles over time"), |chart, id| {
        chart.lane(&run.title(id), run.system.leadership.roles(id, run.now()))
    })
}

/// A table of the nodes that believe they are the leader, with their followers.
pub(crate) fn who_leads(world: &World<Node>) -> Panel {
    let row = |(id, _): (NodeId, &Server)| {
        let followers =
            servers(world).filter(|(other, server)| *other != id && server.leader == Some(id));
        let followers = listed(followers.map(|(other, _)| other.0), "and");
        [
            id.0.to_string(),
            world.disk(id).current_term.to_string(),
            followers,
        ]
        .map(Label::from)
    };
    let nobody = leader(world)
        .is_none()
        .then(|| ["nobody", "", ""].map(Label::from));
    let columns = [("Leader", false), ("Term", false), ("Followed by", false)];
    table("Who leads", columns, leaders(world).map(row).chain(nobody))
}

/// Whether anything has been written. Until then, the picture is only about elections.
pub(super) fn has_writes(run: &Scene<Raft>) -> bool {
    let mut logs = nodes(run).map(|id| &run.disk(id).log);
    logs.any(|log| log.snapshot.last.index > 0 || last_request(log).is_some())
}

/// The configuration in the leader's log or, without a leader, in node 1's.
fn members(run: &Scene<Raft>) -> &Members {
    let source = leader(run).map_or(NodeId(1), |(id, _)| id);
    run.disk(source).log.members()
}

/// A node's current term, and the candidate that it voted for in that term.
fn vote(run: &Scene<Raft>, id: NodeId) -> Option<(u32, NodeId)> {
    let disk = run.disk(id);
    Some((disk.current_term, disk.voted_for?))
}

/// How many nodes have voted for this one in its term.
fn votes(run: &Scene<Raft>, id: NodeId) -> usize {
    let vote_for_this_node = Some((run.disk(id).current_term, id));
    nodes(run)
        .filter(|id| vote(run, *id) == vote_for_this_node)
        .count()
}

/// The candidates of the newest term.
fn candidates(run: &Scene<Raft>) -> Vec<NodeId> {
    let is_candidate = |server: &Server| {
        matches!(
            server.role,
            Role::Candidate {
                pre_vote: false,
                ..
            }
        )
    };
    let all = servers(run).filter(|(_, server)| is_candidate(server));
    let all: Vec<NodeId> = all.map(|(id, _)| id).collect();
    let newest = all.iter().map(|id| run.disk(*id).current_term).max();
    let is_newest = |id: &NodeId| Some(run.disk(*id).current_term) == newest;
    all.into_iter().filter(is_newest).collect()
}

/// The votes during an election; otherwise, how many nodes have the latest write.
fn headline(run: &Scene<Raft>) -> Block {
    let members = members(run);
    let total = members.voters.len();
    let leader = leader(run).map(|(id, _)| id);
    if let Node::Client(client) = run.node(CLIENT)
        && !matches!(client.test, Test::None)
    {
        let up = servers(run).count();
        let total = nodes(run).count();
        return figure(format!("{up} of {total}"))
            .and("nodes are up:\n")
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
            return figure(format!("{up} of {total}")).and("nodes are up,\nwith no leader");
        }
        ([candidate], None) => {
            return figure(format!("{} of {total}", votes(run, *candidate)))
                .and("votes for\n")
                .and(format!("candidate {}", run.name(*candidate)));
        }
        (several, None) => {
            let votes = several.iter().map(|id| votes(run, *id).to_string());
            let names = several.iter().map(|id| run.name(*id));
            return figure(votes.collect::<Vec<_>>().join(" : "))
                .and(format!("votes for nodes {},\n", listed(names, "and")))
                .and(format!("but a majority is {}", members.majority()));
        }
        (_, Some(leader)) => leader,
    };
    let requests = nodes(run).filter_map(|id| last_request(&run.disk(id).log));
    let Some((entry_id, text)) =
        requests.max_by_key(|(entry_id, _)| (entry_id.index, entry_id.term))
    else {
        return downtime(run);
    };
    let holders = nodes(run).filter(|id| run.disk(*id).log.id_at(entry_id.index) == Some(entry_id));
    let holders = holders.count();
    let is_committed = servers(run).any(|(id, server)| {
        server.commit_index >= entry_id.index
            && run.disk(id).log.id_at(entry_id.index) == Some(entry_id)
    });
    // The leader will commit an entry that it has, but it counts replicas only for entries of its
    // own term (section 5.4.2).
    let log = &run.disk(leader).log;
    let is_current_term = entry_id.term == run.disk(leader).current_term;
    let is_pending = log.id_at(entry_id.index) == Some(entry_id)
        && (is_current_term || holders < members.majority());
    figure(format!("{holders} of {total}"))
        .and(if holders == 1 {
            "nodes has "
        } else {
            "nodes have "
        })
        .and(format!("“{}”", shortened(&text.to_string(), 12)))
        .strong()
        .and(match (is_committed, is_pending) {
            (true, _) => ":\ncommitted, so it is safe",
            (false, true) => ":\nnot committed yet",
            (false, false) => ":\nit is not committed",
        })
}

/// The last client request in a log that is not compacted, with its id.
fn last_request(log: &Log) -> Option<(EntryId, &Request)> {
    let indexes = (log.snapshot.last.index + 1..=log.last().index).rev();
    let mut requests = indexes.filter_map(|index| match &log.entry(index)?.update {
        Update::Request { request, .. } => Some((log.id_at(index)?, request)),
        Update::NoOp | Update::Members(_) => None,
    });
    requests.next()
}

/// A node's role, in a few words.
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

//! The roles of nodes whose program elects a leader, which a fault may name.

use faultline_runtime::code::Datum;
use faultline_runtime::commands::{Names, Words};
use faultline_runtime::leader_faults::{LEADER, no_leader};
use faultline_runtime::{CommandError, ReadCommand, Scene};
use faultline_sim::NodeId;

use super::OwnNodes;
use crate::host::message::int;
use crate::host::settings::Role;
use crate::role_faults::{self, Targets};

type Run = Scene<OwnNodes>;

pub fn read(words: &Words, names: Names) -> ReadCommand<OwnNodes> {
    let find: fn(&Run) -> Targets = match (words.verb(), role_faults::role(words)) {
        (_, LEADER) => |run| Ok(vec![leader(run)?]),
        (_, "follower") => follower,
        ("partition", "leader-minority") => leader_minority,
        ("partition", "follower-minority") => |run| minority(run, followers(run)?),
        _ => return None,
    };
    role_faults::read(words, names, find)
}

/// Whether a node's attribute `leader` holds its own name.
pub fn leads(run: &Run, node: NodeId) -> bool {
    let leader = attribute(run, node, LEADER);
    !run.is_down(node) && leader.is_some_and(|leader| is_text(leader, &run.name(node)))
}

fn attribute<'a>(run: &'a Run, node: NodeId, name: &str) -> Option<&'a Datum> {
    let mut entries = run.node(node).state().iter();
    entries.find_map(|(key, value)| is_text(key, name).then_some(value))
}

fn is_text(datum: &Datum, expected: &str) -> bool {
    matches!(datum, Datum::Text(text) if text == expected)
}

/// The leader of the newest term.
fn leader(run: &Run) -> Result<NodeId, CommandError> {
    let leaders = run.config().servers().filter(|node| leads(run, *node));
    let newest = leaders.max_by_key(|node| attribute(run, *node, "term").and_then(int));
    newest.ok_or_else(no_leader)
}

/// The other nodes on the leader's side of any partition. Crashed ones are included, so that
/// `restart follower` finds the same node as the earlier `crash follower`.
fn followers(run: &Run) -> Targets {
    let leader = leader(run)?;
    let follows = |node: &NodeId| *node != leader && !run.network().is_cut(leader, *node);
    Ok(run.config().servers().filter(follows).collect())
}

fn follower(run: &Run) -> Targets {
    let first = followers(run)?.first().map(|node| vec![*node]);
    first.ok_or_else(|| CommandError("the leader has no follower".into()))
}

/// A minority made of the leader and its nearest followers. Followers that have restarted are
/// chosen last, since they may have lost their logs.
fn leader_minority(run: &Run) -> Targets {
    let leader = leader(run)?;
    let mut nodes = followers(run)?;
    nodes.sort_by_key(|node| (run.incarnation(*node), node.0.abs_diff(leader.0)));
    nodes.insert(0, leader);
    minority(run, nodes)
}

/// The longest prefix of these servers that is still a minority, together with their clients.
fn minority(run: &Run, mut servers: Vec<NodeId>) -> Targets {
    let settings = run.config();
    servers.truncate((settings.nodes as usize - 1) / 2);
    if servers.is_empty() {
        return Err(CommandError(
            "there are too few nodes for a minority".into(),
        ));
    }
    let is_inside = |node: &NodeId| match settings.role(*node) {
        Role::Client(number) => servers.contains(&settings.server_of(number)),
        _ => servers.contains(node),
    };
    Ok(run.ids().filter(is_inside).collect())
}

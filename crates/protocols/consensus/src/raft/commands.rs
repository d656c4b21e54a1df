//! The commands for the cluster and its chat.

use faultline_runtime::commands::{Names, Words};
use faultline_runtime::leader_faults::LEADER;
use faultline_runtime::text::excerpt;
use faultline_runtime::traffic::live;
use faultline_runtime::{CommandError, CommandSpec, OwnCommand, ReadCommand, Scene};
use faultline_sim::NodeId;
use faultline_view::Label;

use super::console::{fail_node, show_status};
use super::process::{Answer, CLIENT, ClientRequest, Node, NodeCommand, Rule};
use super::server::Role;
use super::state_machine::{Request, hash};
use super::target::current_leader;
use super::{Raft, leader, rate};

/// The longest message, in characters.
const TEXT_CHARS_MAX: usize = 40;
/// The highest request rate, per second.
const RATE_MAX: f64 = 10.0;
/// The most nodes there can be.
pub const NODES_MAX: u32 = 12;
/// The command that adds a member to the cluster, which may spawn a new simulated node.
pub const ADD_MEMBER: &str = "add-member";
/// The verbs whose response the client prints.
pub const CHAT_VERBS: &[&str] = &[
    "test", "account", "login", "list", "send", "messages", "delete", "write",
];

pub const SPECS: &[CommandSpec] = &[
    CommandSpec {
        usage: "write <text>",
        label: "Send a write",
        help: "The client posts a public message of up to 40 characters.",
    },
    CommandSpec {
        usage: "read <node>",
        label: "Read at a node",
        help: "Reads all public messages, at this node or through the client.",
    },
    CommandSpec {
        usage: "say <node> <text>",
        label: "Write at a node",
        help: "Posts a public message directly at this node. Only a leader accepts it.",
    },
    CommandSpec {
        usage: "timeout <node>",
        label: "Force a timeout",
        help: "The node's election timeout expires now, so it starts an election.",
    },
    CommandSpec {
        usage: "transfer <node>",
        label: "Transfer leadership",
        help: "The leader brings this node's log up to date, then hands leadership to it.",
    },
    CommandSpec {
        usage: "snapshot [node]",
        label: "Take a snapshot",
        help: "The node (by default the leader) replaces its applied entries with a snapshot.",
    },
    CommandSpec {
        usage: "add-member [node]",
        label: "Add a member",
        help: "The leader adds this node, or a new one, as a learner. It becomes a voter once \
               it has caught up.",
    },
    CommandSpec {
        usage: "remove-member <node>",
        label: "Remove a member",
        help: "The leader removes this node from the cluster.",
    },
    CommandSpec {
        usage: "test",
        label: "Test the chat",
        help: "The client creates the accounts alice and bob, logs in, and sends a message.",
    },
    CommandSpec {
        usage: "status",
        label: "Status",
        help: "Shows which nodes are up.",
    },
    CommandSpec {
        usage: "fail <node>",
        label: "Fail a node",
        help: "Crashes a node, but refuses to crash the first leader unless fail_leader is on. \
               The crash command has no such guard.",
    },
    CommandSpec {
        usage: "account <name> <password>",
        label: "New account",
        help: "Creates a chat account.",
    },
    CommandSpec {
        usage: "login <name> <password>",
        label: "Log in",
        help: "Logs in and reports the number of unread messages.",
    },
    CommandSpec {
        usage: "list [pattern]",
        label: "List accounts",
        help: "Lists the accounts that match a pattern such as a*.",
    },
    CommandSpec {
        usage: "send <from> <to> <text>",
        label: "Send a message",
        help: "Sends a message from one account to another.",
    },
    CommandSpec {
        usage: "messages <name>",
        label: "Read messages",
        help: "Lists the messages that an account has received, with their numbers.",
    },
    CommandSpec {
        usage: "delete <name> [number]",
        label: "Delete",
        help: "Deletes one of an account's messages or, without a number, the account itself.",
    },
    live::RATE,
    live::EVERY,
];

type RaftCommand = OwnCommand<Raft>;

pub fn read(words: &Words, names: Names) -> ReadCommand<Raft> {
    let verb = words.verb();
    let node = |usage: &'static str| -> Result<(NodeId, String), CommandError> {
        let [name] = words.arguments(usage)?;
        let node = names.node(name)?;
        match node {
            CLIENT => Err(CommandError(format!(
                "the client has no log; use {verb} with a node's number"
            ))),
            _ => Ok((node, format!("{verb} {}", names.of(node)))),
        }
    };
    let to_node = |usage, command: NodeCommand| {
        node(usage).map(|(node, text)| node_command(node, command, text))
    };
    Some(match verb {
        "write" => text("write <text>", words.rest()).map(|text| {
            let command_text = format!("write {text}");
            ask(
                CLIENT,
                ClientRequest::Write(Request::Say { text }),
                command_text,
            )
        }),
        "read" if words.rest().is_empty() => Ok(ask(CLIENT, ClientRequest::Read, "read".into())),
        "read" => words.arguments("read <node>").and_then(|[name]| {
            let node = names.node(name)?;
            Ok(ask(
                node,
                ClientRequest::Read,
                format!("read {}", names.of(node)),
            ))
        }),
        "rate" | "every" => {
            live::read_pace::<Raft>(words, "write_every", RATE_MAX, |run, interval| {
                let sentence = rate::set_interval(run, interval);
                run.system.journal.tell(run.world.now(), sentence);
                Ok(())
            })?
        }
        "say" => say(words, names),
        "timeout" => to_node("timeout <node>", NodeCommand::Timeout),
        "snapshot" if words.rest().is_empty() => {
            Ok(RaftCommand::new("snapshot".to_owned(), |run| {
                command_leader(run, NodeCommand::Snapshot)
            }))
        }
        "snapshot" => to_node("snapshot [node]", NodeCommand::Snapshot),
        "transfer" => node("transfer <node>").map(|(to, text)| {
            RaftCommand::new(text, move |run: &mut Scene<Raft>| transfer(run, to))
        }),
        ADD_MEMBER => match words.rest() {
            "" => Ok(RaftCommand::new(
                ADD_MEMBER.to_owned(),
                |run: &mut Scene<Raft>| add_member(run, None),
            )),
            _ => node("add-member [node]").map(|(node, text)| {
                RaftCommand::new(text, move |run: &mut Scene<Raft>| {
                    add_member(run, Some(node))
                })
            }),
        },
        "remove-member" => node("remove-member <node>").map(|(node, text)| {
            RaftCommand::new(text, move |run: &mut Scene<Raft>| remove_member(run, node))
        }),
        "test" => words
            .arguments::<0>("test")
            .map(|_| node_command(CLIENT, NodeCommand::Test, "test".into())),
        "status" => words
            .arguments::<0>("status")
            .map(|_| RaftCommand::new("status".to_owned(), show_status)),
        "fail" if words.rest().eq_ignore_ascii_case(LEADER) => {
            Ok(RaftCommand::new(format!("fail {LEADER}"), |run| {
                fail_node(run, current_leader(run)?)
            }))
        }
        "fail" => node("fail <node>").map(|(node, text)| {
            RaftCommand::new(text, move |run: &mut Scene<Raft>| fail_node(run, node))
        }),
        _ => return chat_request(words),
    })
}

/// A timeline command that delivers `command` to a node.
fn node_command(to: NodeId, command: NodeCommand, text: String) -> RaftCommand {
    RaftCommand::new(text, move |run: &mut Scene<Raft>| {
        run.ask(to, command.clone())
    })
}

fn ask(at: NodeId, ask: ClientRequest, text: String) -> RaftCommand {
    node_command(at, NodeCommand::Ask { ask }, text)
}

fn command_leader(run: &mut Scene<Raft>, command: NodeCommand) -> Result<(), CommandError> {
    let (leader, _) =
        leader(run).ok_or_else(|| CommandError("there is no leader right now".into()))?;
    run.ask(leader, command)
}

/// Starts a leadership transfer to `to`. A transfer blocks writes, so one that is pointless or
/// cannot succeed is refused.
fn transfer(run: &mut Scene<Raft>, to: NodeId) -> Result<(), CommandError> {
    let (id, server) =
        leader(run).ok_or_else(|| CommandError("there is no leader right now".into()))?;
    let members = run.disk(id).log.members();
    let votes = |disk| members.has_voter(to, disk);
    let obstacle = match server.transfer_target() {
        Some(target) if target == to => Some("is already the target of a transfer"),
        Some(_) if to == id => None,
        None if to == id => Some("is already the leader"),
        _ if members.nodes().all(|node| node != to) => Some("is not a member"),
        _ if run.is_down(to) => Some("is down"),
        _ if !run.is_up(to) => Some("is paused"),
        _ if !run.disk(to).id.is_some_and(votes) => Some("is not a voter until it has caught up"),
        _ => None,
    };
    match obstacle {
        Some(obstacle) => Err(CommandError(format!("node {to} {obstacle}"))),
        None => run.ask(id, NodeCommand::Transfer { to }),
    }
}

/// Parses `say`, which posts a message directly at a server.
fn say(words: &Words, names: Names) -> Result<RaftCommand, CommandError> {
    let usage = "say <node> <text>";
    let (name, rest) = words.rest().split_once(' ').unwrap_or((words.rest(), ""));
    let node = (!name.eq_ignore_ascii_case(LEADER)).then(|| names.node(name));
    let node = node.transpose()?;
    let text = text(usage, rest.trim())?;
    let name = node.map_or(LEADER.into(), |node| names.of(node));
    let command_text = format!("say {name} {text}");
    Ok(RaftCommand::new(
        command_text,
        move |run: &mut Scene<Raft>| {
            let node = node.map_or_else(|| current_leader(run), Ok)?;
            // A node's name is accepted if an `add-member` anywhere on the timeline can create it.
            // If that command comes after this one, the node does not exist yet.
            if run.status(node).is_none() {
                return Err(CommandError(format!("there is no node {node} yet")));
            }
            if let Node::Server(server) = run.node(node)
                && let Some(to) = server.transfer_target()
                && run.is_up(node)
            {
                return Err(CommandError(Answer::Transferring(to).to_string()));
            }
            let leads = matches!(run.node(node), Node::Server(server) if matches!(server.role, Role::Leader(_)));
            if run.is_up(node) && !leads {
                let leader = leader(run).map(|(leader, _)| leader);
                return Err(CommandError(Answer::NotLeader(leader).to_string()));
            }
            let ask = ClientRequest::Write(Request::Say { text: text.clone() });
            run.ask(node, NodeCommand::Ask { ask })?;
            let now = run.now();
            run.system.local_writes.begin(now, node, text.clone());
            Ok(())
        },
    ))
}

/// Refuses a membership change while another is uncommitted.
fn check_may_change(run: &Scene<Raft>) -> Result<(), CommandError> {
    let (id, server) =
        leader(run).ok_or_else(|| CommandError("there is no leader right now".into()))?;
    if server.may_change_members(run.disk(id)) || run.config().left_out == Rule::SingleChanges {
        Ok(())
    } else {
        Err(CommandError(
            "membership changes happen one at a time, and the last is not committed yet".into(),
        ))
    }
}

/// Adds `node` to the cluster or, by default, the first node that is not a member. A node that does
/// not exist yet is spawned.
fn add_member(run: &mut Scene<Raft>, node: Option<NodeId>) -> Result<(), CommandError> {
    check_may_change(run)?;
    let members = members(run);
    let free = |node: &NodeId| !members.contains(node);
    let node = node.or_else(|| (1..=NODES_MAX).map(NodeId).find(free));
    let node = node.filter(|node| node.0 <= NODES_MAX).ok_or_else(|| {
        CommandError(format!(
            "there are {NODES_MAX} nodes already, the most allowed"
        ))
    })?;
    if members.contains(&node) {
        return Err(CommandError(format!("node {node} is already a member")));
    }
    while run.node_count() <= node.0 {
        run.world.spawn();
    }
    command_leader(run, NodeCommand::Join { node })
}

fn remove_member(run: &mut Scene<Raft>, node: NodeId) -> Result<(), CommandError> {
    check_may_change(run)?;
    let is_last_voter = leader(run).is_some_and(
        |(id, _)| matches!(&*run.disk(id).log.members().voters, [only] if only.node == node),
    );
    match &*members(run) {
        [last] if *last == node => Err(CommandError(format!("node {node} is the last member"))),
        _ if is_last_voter => Err(CommandError(format!("node {node} is the last voter"))),
        members if members.contains(&node) => command_leader(run, NodeCommand::Leave { node }),
        _ => Err(CommandError(format!("node {node} is not a member"))),
    }
}

/// The members as the leader knows them.
fn members(run: &Scene<Raft>) -> Vec<NodeId> {
    let leader = leader(run).map(|(leader, _)| run.disk(leader).log.members());
    leader.map_or(Vec::new(), |members| members.nodes().collect())
}

/// Parses a chat command; `None` for any other command.
fn chat_request(words: &Words) -> ReadCommand<Raft> {
    let verb = words.verb();
    let rest = words.rest();
    let request = match verb {
        "account" | "login" => {
            let usage = match verb {
                "account" => "account <name> <password>",
                _ => "login <name> <password>",
            };
            words.arguments(usage).map(|[name, password]| {
                let name = name.into();
                let password = hash(password);
                match verb {
                    "account" => Request::CreateAccount { name, password },
                    _ => Request::Login { name, password },
                }
            })
        }
        "list" => Ok(Request::ListAccounts {
            pattern: if rest.is_empty() { "*" } else { rest }.into(),
        }),
        "send" => {
            let usage = "send <from> <to> <text>";
            let mut parts = rest.splitn(3, ' ');
            let mut next = || parts.next().unwrap_or_default().trim();
            let from = next();
            let to = next();
            let given = next();
            text(usage, given).map(|text| Request::Send {
                from: from.into(),
                to: to.into(),
                text,
            })
        }
        "messages" => words
            .arguments("messages <name>")
            .map(|[of]| Request::ReadMessages { of: of.into() }),
        "delete" => delete(words),
        _ => return None,
    };
    let text = format!("{verb} {rest}").trim().to_owned();
    Some(request.map(|request| ask(CLIENT, ClientRequest::Write(request), text)))
}

fn delete(words: &Words) -> Result<Request, CommandError> {
    let usage = "delete <name> [number]";
    let Some((name, number)) = words.rest().split_once(' ') else {
        let [name] = words.arguments(usage)?;
        return Ok(Request::DeleteAccount { name: name.into() });
    };
    let number = number.trim().parse();
    let number = number.map_err(|_| {
        CommandError(format!(
            "the message number must be a whole number; use {usage}"
        ))
    })?;
    Ok(Request::DeleteMessage {
        of: name.into(),
        number,
    })
}

/// Checks the length of a message's text.
fn text(usage: &str, text: &str) -> Result<Label, CommandError> {
    match text.chars().count() {
        0 => Err(format!("the text is missing; use {usage}")),
        1..=TEXT_CHARS_MAX => Ok(text.into()),
        _ => Err(format!(
            "text '{}' is too long; use at most {TEXT_CHARS_MAX} characters",
            excerpt(text)
        )),
    }
    .map_err(CommandError)
}

//! The `init` and `topology` requests that a node must answer whenever it has started.

use faultline_runtime::code::Datum;
use faultline_runtime::text::shortened;
use faultline_sim::{Fault, MessageAction, MessageId, NodeId, Span, Time};

use super::json;
use super::system::{Cluster, inject};
use super::topology::Topology;
use crate::host::finding::{Category, Finding};
use crate::host::message::Body;
use crate::host::schema;
use crate::host::settings::Settings;
use crate::host::workload::Workload;

const TIMEOUT: Span = Span::from_secs(10);
/// Maelstrom waits as long for `init`, but only this long for `topology`.
const MAELSTROMS_TOPOLOGY_TIMEOUT: Span = Span::from_secs(5);

/// The numbers are the requests' `msg_id`s.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    Init = 1,
    Topology = 2,
}

impl Step {
    const fn kind(self) -> &'static str {
        match self {
            Self::Init => "init",
            Self::Topology => "topology",
        }
    }
}

#[derive(Clone, Debug)]
struct Handshake {
    node: NodeId,
    step: Step,
    /// None until the request has been sent.
    deadline: Option<Time>,
    /// Messages from other nodes that wait until this one is ready.
    held: Vec<MessageId>,
}

#[derive(Clone, Debug)]
pub struct Setup {
    topology: Topology,
    pending: Vec<Handshake>,
    /// A node whose first `topology_ok` would have been too late for Maelstrom.
    pub straggler: Option<NodeId>,
}

/// The client that sends these requests.
pub const fn sender(settings: &Settings) -> NodeId {
    NodeId(settings.node_count() - 1)
}

impl Setup {
    pub fn new(topology: Topology, world: &mut Cluster) -> Self {
        let mut setup = Self {
            topology,
            pending: Vec::new(),
            straggler: None,
        };
        world.config().servers().for_each(|node| setup.begin(node));
        setup.send_requests(world);
        setup
    }

    pub fn is_pending(&self, node: NodeId) -> bool {
        self.pending.iter().any(|one| one.node == node)
    }

    /// The running node whose time is up first, with the type of request that it owes a reply to.
    pub fn next_deadline(&self, world: &Cluster) -> Option<(Time, NodeId, &'static str)> {
        let running = self.pending.iter().filter(|one| world.is_up(one.node));
        running
            .filter_map(|one| Some((one.deadline?, one.node, one.step.kind())))
            .min()
    }

    pub fn on_fault(&mut self, fault: &Fault, world: &mut Cluster) {
        match *fault {
            Fault::Crash { node } => self.end(node, MessageAction::Drop, world),
            Fault::Restart { node, .. } if node.0 < world.config().nodes => {
                self.end(node, MessageAction::Drop, world);
                self.begin(node);
                self.hold_messages(node, world);
            }
            Fault::Resume { node } => {
                for one in self.pending.iter_mut().filter(|one| one.node == node) {
                    one.deadline = one.deadline.map(|_| world.now() + TIMEOUT);
                }
            }
            _ => {}
        }
        self.send_requests(world);
    }

    /// Takes in a message that a node has sent to the [`sender`]. Returns what is wrong with it.
    pub fn on_reply(&mut self, node: NodeId, reply: &Body, world: &mut Cluster) -> Option<Finding> {
        let id = reply.number("in_reply_to")?;
        let mut all = self.pending.iter_mut();
        let handshake = all.find(|one| one.node == node && one.step as i64 == id)?;
        if let Err(text) = validate(handshake.step, reply, world.config()) {
            let name = format!("Invalid response from {}", world.config().name(node));
            return Some(Finding {
                category: Category::Invalid,
                ..Finding::new(&name, text, &[], &[])
            });
        }
        let left = handshake.deadline.map(|at| at.since(world.now()));
        let is_late = left.is_some_and(|left| left + MAELSTROMS_TOPOLOGY_TIMEOUT < TIMEOUT);
        if is_late && handshake.step == Step::Topology && world.life(node) == 0 {
            self.straggler = Some(node);
        }
        if handshake.step == Step::Init && world.config().workload == Workload::Broadcast {
            (handshake.step, handshake.deadline) = (Step::Topology, None);
        } else {
            self.end(node, MessageAction::DELIVER, world);
        }
        self.send_requests(world);
        None
    }

    /// Keeps other nodes' requests from one that has restarted, until it knows who it is. Replies
    /// pass, since it may need them to recover.
    pub fn hold_messages(&mut self, node: NodeId, world: &mut Cluster) {
        let mut all = self.pending.iter_mut();
        let Some(handshake) = all.find(|one| one.node == node && world.life(node) > 0) else {
            return;
        };
        let flights = world.in_flight().filter(|one| {
            one.to == node
                && one.from.0 < world.config().nodes
                && one.message.number("in_reply_to").is_none()
                && world.held_since(one.id).is_none()
        });
        let ids: Vec<_> = flights.map(|one| one.id).collect();
        act_on(&ids, MessageAction::HOLD, world);
        handshake.held.extend(ids);
    }

    fn begin(&mut self, node: NodeId) {
        self.pending.push(Handshake {
            node,
            step: Step::Init,
            deadline: None,
            held: Vec::new(),
        });
    }

    fn end(&mut self, node: NodeId, action: MessageAction, world: &mut Cluster) {
        for ended in self.pending.extract_if(.., |one| one.node == node) {
            act_on(&ended.held, action, world);
        }
    }

    /// No node learns of its neighbours while one of them is still starting.
    fn send_requests(&mut self, world: &mut Cluster) {
        let mut all = self.pending.iter();
        let is_starting = all.any(|one| one.step == Step::Init && world.is_up(one.node));
        for one in &mut self.pending {
            if one.deadline.is_none() && (one.step == Step::Init || !is_starting) {
                one.deadline = Some(world.now() + TIMEOUT);
                let request = request(one, self.topology, world.config());
                inject(world, sender(world.config()), one.node, request);
            }
        }
    }
}

fn validate(step: Step, reply: &Body, settings: &Settings) -> Result<(), String> {
    let kind = step.kind();
    if reply.kind().strip_suffix("_ok") != Some(kind) {
        let reply = shortened(&json::object(&reply.0).to_string(), 120);
        return Err(format!(
            "{kind} must be answered with {kind}_ok, not {reply}"
        ));
    }
    // Of `init_ok`, Maelstrom checks only the type.
    match step == Step::Init || settings.is_lax {
        true => Ok(()),
        false => schema::has_only(None, reply, settings),
    }
}

fn act_on(messages: &[MessageId], action: MessageAction, world: &mut Cluster) {
    for &id in messages {
        // The user may have dropped it meanwhile.
        _ = world.apply(&Fault::Message { id, action });
    }
}

fn request(handshake: &Handshake, topology: Topology, settings: &Settings) -> Body {
    let name = |node| Datum::Text(settings.name(node).to_string());
    let names = |nodes: Vec<NodeId>| Datum::List(nodes.into_iter().map(name).collect());
    let body = Body::new(handshake.step.kind(), []);
    let body = match handshake.step {
        Step::Init => body
            .with("node_id", name(handshake.node))
            .with("node_ids", names(settings.servers().collect())),
        Step::Topology => {
            let entry = |node| (name(node), names(topology.neighbours(node, settings)));
            body.with(
                "topology",
                Datum::Dict(settings.servers().map(entry).collect()),
            )
        }
    };
    body.with("msg_id", Datum::Int(handshake.step as i64))
}

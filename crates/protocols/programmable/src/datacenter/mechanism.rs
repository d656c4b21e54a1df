//! The state that the data centre's diagram shows: requests pass a load balancer, queue at a
//! worker, and are saved over one of a database's two connections.

mod diagram;
mod layout;

use faultline_runtime::text::{grouped, listed, pluralise};
use faultline_runtime::{ClusterView, Interest, MessageStyle, Scene};
use faultline_sim::{Flight, NodeId, Span};
use faultline_view::mechanism::Mechanism;
use faultline_view::{Label, NodeKind, Tone, Topology, TopologyNode};

use super::activity::Activity;
use super::process::{CONNECTIONS, Message, Node, USERS};
use super::program::Kind;
use super::users::User;
use super::{DataCenter, Overflow, latest};
use crate::caption::Caption;

/// A message crosses a link too quickly to be seen at most speeds, so a request's path stays lit
/// for this long after it was sent.
const AFTERGLOW: Span = Span::from_millis(30);

/// The most machines for which health checks are drawn. With more, they would bury everything else.
const HEALTH_CHECK_MACHINES_MAX: usize = 10;
const CHECK_LABEL: &str = "Health check";
const HEALTHY_LABEL: &str = "Healthy";

/// Everything that is drawn. Nodes are identified by their index in the cluster.
struct Site {
    caption: Caption,
    /// The node that users send their requests to.
    entry: Option<usize>,
    rate: Option<f64>,
    balancers: Vec<usize>,
    workers: Vec<Worker>,
    databases: Vec<Database>,
    /// Balancers, each with a worker that has failed its health check.
    unhealthy: Vec<(usize, usize)>,
}

struct Worker {
    node: usize,
    name: Label,
    activity: Activity,
    user: Option<User>,
    has_overflowed: bool,
    /// How recently it was sent a request, from 1 down to 0.
    glow: f32,
}

struct Database {
    node: usize,
    name: Label,
    /// For each connection, the worker that holds it and how far its save has come.
    connections: [Option<(usize, f32)>; CONNECTIONS as usize],
    /// The workers that wait for a connection.
    waiting: Vec<usize>,
}

pub(super) fn view(run: &Scene<DataCenter>) -> (Topology, Mechanism) {
    let attempt = run.system.attempts.last();
    let mut site = Site {
        caption: caption(run),
        entry: match run.node(USERS) {
            Node::Users(users) => users.entry().map(NodeId::index),
            _ => None,
        },
        rate: attempt.map(|attempt| attempt.rate),
        balancers: Vec::new(),
        workers: Vec::new(),
        databases: Vec::new(),
        unhealthy: Vec::new(),
    };
    for (machine, id) in run.system.machines.iter().zip(run.ids().skip(1)) {
        match machine.kind {
            Kind::Worker => site.workers.push(worker(run, id)),
            Kind::Database => site.databases.push(database(run, id)),
            Kind::Balancer => site.balancers.push(id.index()),
        }
        if let (Some(Node::Balancer(balancer)), None) = (state(run, id), overflow(run)) {
            let silent = balancer.silent.iter();
            site.unhealthy
                .extend(silent.map(|to| (id.index(), to.index())));
        }
    }
    let machine = |id: NodeId| run.system.machines.get(id.index().checked_sub(1)?);
    let mut cluster = ClusterView::of(run)
        .nodes(|id| Some(node(run, id, machine(id).map(|machine| machine.kind))))
        .messages(style)
        .links(|from, to| match machine(from) {
            Some(machine) => machine.backends.contains(&to),
            None => site.entry == Some(to.index()),
        })
        .build();
    if !shows_health_checks(run) {
        cluster
            .messages
            .retain(|message| !matches!(&*message.name, CHECK_LABEL | HEALTHY_LABEL));
    }
    (cluster, Mechanism::new(site))
}

/// The overflow that has stopped the latest simulation.
fn overflow(run: &Scene<DataCenter>) -> Option<&Overflow> {
    run.system.attempts.last()?.overflow.as_ref()
}

/// The machines' current state or, once an overflow has stopped the simulation, their state at that
/// moment. Crashes continue afterwards, and would wipe the full queue.
fn nodes(run: &Scene<DataCenter>) -> &[Node] {
    let stopped = overflow(run).filter(|overflow| overflow.nodes.len() == run.nodes().len());
    stopped.map_or(run.nodes(), |overflow| &overflow.nodes)
}

/// A machine's state for drawing; none if it has crashed.
fn state(run: &Scene<DataCenter>, id: NodeId) -> Option<&Node> {
    nodes(run).get(id.index()).filter(|_| !run.is_down(id))
}

fn shows_health_checks(run: &Scene<DataCenter>) -> bool {
    overflow(run).is_none() && run.system.machines.len() <= HEALTH_CHECK_MACHINES_MAX
}

pub(super) fn interest(run: &Scene<DataCenter>, message: &Message) -> Interest {
    match message {
        Message::Check | Message::Alive if !shows_health_checks(run) => Interest::None,
        Message::Overflow { .. } => Interest::Notable,
        _ => Interest::Routine,
    }
}

fn node(run: &Scene<DataCenter>, id: NodeId, kind: Option<Kind>) -> TopologyNode {
    let waiting = match state(run, id) {
        Some(Node::Worker(worker)) => worker.waiting.len(),
        Some(Node::Database(database)) => database.station.waiting(),
        _ => 0,
    };
    let (kind, queue) = match kind {
        None => (NodeKind::Client, None),
        Some(Kind::Balancer) => (NodeKind::Box, None),
        Some(Kind::Worker) => (NodeKind::Server, Some(waiting as u32)),
        Some(Kind::Database) => (NodeKind::Storage, Some(waiting as u32)),
    };
    TopologyNode {
        kind,
        queue,
        label: if id == USERS { "Users" } else { "" }.into(),
        ..TopologyNode::default()
    }
}

fn worker(run: &Scene<DataCenter>, id: NodeId) -> Worker {
    let mut view = Worker {
        node: id.index(),
        name: run.name(id),
        activity: Activity::Idle,
        user: None,
        has_overflowed: false,
        glow: 0.0,
    };
    let Some(Node::Worker(worker)) = state(run, id) else {
        return view;
    };
    let current = worker.current.as_ref().map(|current| &current.request);
    view.activity = Activity::of(nodes(run), id, run.now(), &|id| run.is_down(id));
    view.user = current.map(|request| request.user);
    view.has_overflowed = worker.overflowed.is_some();
    if let (Node::Users(users), Some(newest)) = (run.node(USERS), worker.waiting.back().or(current))
        && let Some((_, sent)) = users.open.get(&newest.number)
    {
        let age = run.now().since(*sent).as_secs_f64() / AFTERGLOW.as_secs_f64();
        view.glow = (1.0 - age as f32).max(0.0);
    }
    view
}

fn database(run: &Scene<DataCenter>, id: NodeId) -> Database {
    let station = match state(run, id) {
        Some(Node::Database(database)) => Some(&database.station),
        _ => None,
    };
    // An overflow stops the simulation, and with it the saves in progress.
    let ended = run.system.attempts.last().and_then(|attempt| attempt.ended);
    let connection = |index: usize| {
        let (job, progress) = station?
            .serving(index as u32, ended.unwrap_or(run.now()))
            .next()?;
        Some((job.about.0.index(), progress as f32))
    };
    let queue = station.into_iter().flat_map(|station| station.line());
    Database {
        node: id.index(),
        name: run.name(id),
        connections: std::array::from_fn(connection),
        waiting: queue.map(|job| job.about.0.index()).collect(),
    }
}

fn style(flight: &Flight<'_, Message>) -> MessageStyle {
    let saves = Activity::Saving.tone();
    match flight.message {
        Message::Request { request } => {
            let style = MessageStyle::request("Request").tone(Tone::Ink);
            style.detail(request.user.to_string())
        }
        Message::Done { .. } => MessageStyle::reply("Response").tone(Tone::Ink),
        Message::Save { .. } => MessageStyle::request("Save").tone(saves),
        Message::Resend { .. } => MessageStyle::request("Save (retry)").tone(saves),
        Message::CatchUp { .. } => MessageStyle::request("Missed updates").tone(saves),
        Message::Saved { .. } => MessageStyle::reply("Saved").tone(saves),
        Message::Overflow { .. } => MessageStyle::reply("Overflow").tone(Tone::Bad),
        Message::Halt => MessageStyle::request("Stop").tone(Tone::Muted),
        Message::Check => MessageStyle::request(CHECK_LABEL).tone(Tone::Muted),
        Message::Alive => MessageStyle::reply(HEALTHY_LABEL).tone(Tone::Muted),
    }
}

fn caption(run: &Scene<DataCenter>) -> Caption {
    let Some(attempt) = run.system.attempts.last() else {
        let text = "No simulation has started yet.";
        return Caption::new(text.into(), text.into(), Tone::Ink);
    };
    if let Some(Overflow { worker, user, .. }) = &attempt.overflow {
        let short = format!("{}'s queue overflowed", run.name(*worker));
        let full = format!("{short} when {user}'s request arrived, which ended the simulation.");
        return Caption::new(full, format!("{short}; the simulation ended."), Tone::Bad);
    }
    let (_, [sent, ok]) = latest(run);
    let open = match run.node(USERS) {
        Node::Users(users) => users.open.len() as u64,
        _ => 0,
    };
    let failed = sent.saturating_sub(ok + open);
    let short = format!("{} answered, {} failed", grouped(ok), grouped(failed));
    let full = match attempt.ended {
        Some(_) => format!("The simulation is over: {short}."),
        None => format!("Requests so far: {short}, {open} in progress."),
    };
    Caption::new(full, short, Tone::Ink)
}

impl Site {
    fn name_of_worker(&self, node: usize) -> &str {
        let worker = self.workers.iter().find(|worker| worker.node == node);
        worker.map_or("", |worker| &worker.name)
    }

    fn sentences(&self) -> Vec<String> {
        let mut sentences = vec![self.caption.full.clone()];
        for activity in Activity::ALL {
            let busy = self
                .workers
                .iter()
                .filter(|worker| worker.activity == activity);
            let names: Vec<_> = busy.map(|worker| &worker.name).collect();
            let verb = match names.len() {
                0 => continue,
                1 => "is",
                _ => "are",
            };
            let doing = match activity {
                Activity::Waiting => "waiting for a database",
                Activity::Saving => "saving an update",
                _ => "handling a request",
            };
            sentences.push(format!("{} {verb} {doing}.", listed(names, "and")));
        }
        for database in &self.databases {
            sentences.push(format!(
                "{} has {} of its {CONNECTIONS} connections in use, and {} in its queue.",
                database.name,
                database.connections.iter().flatten().count(),
                pluralise(database.waiting.len(), "save"),
            ));
        }
        for (_, worker) in &self.unhealthy {
            let name = self.name_of_worker(*worker);
            sentences.push(format!(
                "{name} has failed its health check and gets no requests."
            ));
        }
        sentences
    }
}

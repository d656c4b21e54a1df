//! What there is to see: who wants what, what each account holds, and which ones are locked.

use faultline_runtime::panels::seconds;
use faultline_runtime::text::listed;
use faultline_runtime::{NodeState, Scene, topology};
use faultline_sim::{Flight, NodeId};
use faultline_view::picture::*;
use faultline_view::{Label, Tone, Topology, TopologyNode, View};

use super::bank::{Account, Request};
use super::group::Role;
use super::process::{Message, Node, Settings, coordinator_name};
use super::shard::{Open, Vote};
use super::{Transactions, blocked, coins, coordinators, leader, shard, shard_name, totals};

pub(super) fn view(run: &Scene<Transactions>) -> View {
    View {
        headline: headline(run),
        stage: stage(run),
        cluster: cluster_of(run),
        ..View::default()
    }
}

/// What has gone, or who waits for a decision that nobody can tell; else that all is there.
fn headline(run: &Scene<Transactions>) -> Block {
    let [held, expected] = totals(run);
    if held != expected {
        let words = if held < expected {
            "are gone"
        } else {
            "too many"
        };
        return figure(format!("{} coins", held.abs_diff(expected)))
            .and(words)
            .tone(Tone::Bad);
    }
    let mut silent: Vec<Label> = blocked(run)
        .map(|id| coordinator_name(id.by).into())
        .collect();
    silent.dedup();
    if let Some(waited) = run
        .system
        .blocked
        .span(run.now())
        .filter(|_| !silent.is_empty())
    {
        let silent = listed(silent, "and");
        return figure(seconds(waited)).and(format!("they wait for {silent},\nand can do nothing"));
    }
    figure(format!("{held} coins")).and("in all accounts:\nnone is lost")
}

fn stage(run: &Scene<Transactions>) -> Picture {
    let coordinators = row(coordinators(run).map(|id| coordinator(run, id))).gap(1.0);
    let shards = row((0..run.config().shards).map(|number| machine(run, number))).gap(1.0);
    let all = column([coordinators, shards.high(1.0)]).gap(2.5);
    messages(run).fold(Picture::new(all), Picture::link)
}

/// What a coordinator is busy with.
fn coordinator(run: &Scene<Transactions>, id: NodeId) -> Block {
    let name = text(run.name(id)).strong().size(TextSize::Large);
    let Node::Coordinator(node) = run.node(id) else {
        return name;
    };
    let decisions = &run.disk(id).decisions;
    let (words, tone) = match &node.open {
        _ if !run.is_up(id) => ("is silent".to_owned(), Tone::Bad),
        Some(open) if decisions.iter().any(|one| one.id == open.id) => {
            ("“Do it!”".to_owned(), Tone::Ink)
        }
        Some(open) => (format!("“{}?”", wanted(&open.wish.request)), Tone::Ink),
        None => match node.counted {
            Some(coins) => (format!("has counted {coins} coins"), Tone::Ink),
            None => ("has nothing to do".to_owned(), Tone::Muted),
        },
    };
    let name = name.round().outlined(tone).node(run.name(id));
    let says = text(words).strong().tone(tone);
    row([space(), name, says, space()]).gap(0.6).wide(1.0)
}

/// What a client wants, in a few words.
fn wanted(request: &Request) -> String {
    match request {
        Request::Get(accounts) if accounts.0.len() > 2 => "How much is there".into(),
        Request::Get(accounts) => format!(
            "The coins of {}",
            listed(accounts.0.iter().map(|account| account.name()), "and")
        ),
        Request::Put(_) => "New balances".into(),
        Request::Swap([one, other]) => format!("Swap {one} and {other}"),
        Request::Transfer([from, to], coins) => format!("{coins} from {from} to {to}"),
    }
}

/// A shard with its accounts.
fn machine(run: &Scene<Transactions>, number: u32) -> Block {
    let shard = shard(run, number);
    let accounts = shard.held.iter().map(|(account, balance)| {
        let lock = shard
            .prepared()
            .find(|open| open.accounts.contains(account));
        heap(*account, balance.coins, coins(run, *account), lock)
    });
    let accounts = row(accounts).gap(0.6).high(1.0);
    let name = shard_name(number);
    let mut title = text(name).strong().size(TextSize::Large);
    if run.config().copies == 1 {
        title = title.node(name);
    }
    let is_silent = leader(run, number).is_none();
    let accounts = match is_silent {
        true => accounts.outlined(Tone::Bad).line(Line::Dashed),
        false => accounts,
    };
    let silent = is_silent.then(|| text("is silent").strong().tone(Tone::Bad));
    let title = row([title].into_iter().chain(silent)).gap(0.4);
    let copies = (run.config().copies > 1).then(|| copies(run, number));
    let all = [title, accounts].into_iter().chain(copies);
    column(all)
        .gap(0.3)
        .soft()
        .named(format!("shard {name}"))
        .wide(1.0)
}

/// An account with its coins, and who has locked it. Hollow coins are on their way: that is decided,
/// and the shard has not heard it.
fn heap(account: Account, held: i64, decided: i64, lock: Option<&Open>) -> Block {
    let tone = Tone::Series(account.0 as u8);
    let shown = |coins: i64| u32::try_from(coins.clamp(0, COINS_SHOWN)).unwrap_or(0);
    let on_their_way = group(shown((decided - held).abs()), tone).hollow();
    let heap = dots([group(shown(held.min(decided)), tone), on_their_way]);
    let name = text(account.name()).strong().and(format!("\u{a0}{held}"));
    let lock = lock.map_or(text(""), |open| {
        let words = [
            format!("locked for {}", coordinator_name(open.id.by)),
            "locked".into(),
        ];
        either(words.map(|words| text(words).strong().centred())).hatched(Tone::Accent)
    });
    let heap = heap.high(1.0).wide(1.0).boxed();
    column([lock, heap, name.centred()]).gap(0.1).wide(1.0)
}

/// More coins than that are not drawn.
const COINS_SHOWN: i64 = 2_000;

/// The machines that hold a shard: a star for the one that leads.
fn copies(run: &Scene<Transactions>, number: u32) -> Block {
    let leads = leader(run, number);
    row(run.config().group(number).map(|id| {
        let name = run.name(id);
        let words = if leads == Some(id) {
            format!("★ {name}")
        } else {
            name.to_string()
        };
        let words = text(words).size(TextSize::Small).node(name);
        match run.is_up(id) {
            true => words.outlined(Tone::Muted),
            false => words.tone(Tone::Bad).outlined(Tone::Bad).line(Line::Dashed),
        }
    }))
    .gap(0.3)
    .optional()
}

/// What coordinators and shards say to each other.
fn messages(run: &Scene<Transactions>) -> impl Iterator<Item = Link> {
    let place = |settings: &Settings, id: NodeId| match settings.shard_of(id) {
        Some(number) => format!("shard {}", shard_name(number)),
        None => coordinator_name(id).to_owned(),
    };
    run.in_flight().filter_map(move |flight| {
        let (words, tone) = words(flight.message)?;
        let [from, to] = [flight.from, flight.to].map(|id| place(run.config(), id));
        let [gone, whole] = [run.now(), flight.arrives].map(|time| time.since(flight.sent));
        let progress = gone.as_secs_f64() / whole.as_secs_f64().max(1e-9);
        let way = link(from, to).tone(tone).label(words);
        Some(way.message("", progress as f32))
    })
}

/// What a message says, in a word; none if it only keeps copies the same.
fn words(message: &Message) -> Option<(&'static str, Tone)> {
    Some(match message {
        Message::Prepare { .. } => ("can you?", Tone::Accent),
        Message::Vote {
            vote: Vote::Yes(_), ..
        } => ("yes", Tone::Ok),
        Message::Vote { .. } => ("no", Tone::Bad),
        Message::Commit { .. } => ("do it", Tone::Ok),
        Message::Abort { .. } => ("forget it", Tone::Bad),
        Message::Done { .. } => ("done", Tone::Muted),
        Message::Ask { .. } => ("and now?", Tone::Accent),
        Message::Hold { .. }
        | Message::Holds { .. }
        | Message::Lead { .. }
        | Message::Follow { .. } => return None,
    })
}

fn cluster_of(run: &Scene<Transactions>) -> Topology {
    let node = |id: NodeId| {
        let shard = run.config().shard_of(id);
        Some(TopologyNode {
            label: run.name(id),
            tone: shard.map_or(Tone::Ink, |number| Tone::Series(number as u8)),
            lead: shard.is_some_and(|number| leader(run, number) == Some(id)),
            ..TopologyNode::default()
        })
    };
    let message =
        |flight: &Flight<'_, Message>| words(flight.message).map_or(Tone::Muted, |(_, tone)| tone);
    topology(run, &run.names, Label::default(), node, message)
}

pub(super) fn inspect(run: &Scene<Transactions>, id: NodeId, into: &mut NodeState) {
    let disk = run.disk(id);
    match run.node(id) {
        Node::Coordinator(node) => {
            let open = node.open.as_ref().map(|open| open.wish.request.to_string());
            into.state("is busy with", &open.unwrap_or("nothing".into()));
            into.state("requests that wait", &node.waiting.len());
            into.disk("decisions that not all have heard", &disk.decisions.len());
        }
        Node::Replica(replica) => {
            let role = match &replica.role {
                Role::Leads(_) => "leads".to_owned(),
                Role::Asks(..) => "wants to lead".to_owned(),
                Role::Follows(Some(leader)) => format!("follows {}", run.name(*leader)),
                Role::Follows(None) => "hears no leader".to_owned(),
            };
            into.state("role", &role);
            into.disk("version", &disk.copy.version);
            for (account, balance) in &disk.copy.shard.held {
                into.disk(account.name(), balance);
            }
            let prepared: Vec<_> = disk
                .copy
                .shard
                .prepared()
                .map(|open| open.id.to_string())
                .collect();
            let prepared = match prepared.len() {
                0 => "nothing".into(),
                _ => prepared.join(", "),
            };
            into.disk("has said yes to", &prepared);
        }
    }
}

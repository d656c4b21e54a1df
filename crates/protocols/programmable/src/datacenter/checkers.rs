//! The checkers that test suites can apply to a design. Each judges the program's last simulation.

mod capacity;

use faultline_runtime::checker::{Checker, StageView, Violation};
use faultline_runtime::text::{grouped, listed, pluralise};
use faultline_runtime::{Lab, Scene};
use faultline_sim::NodeId;

use super::program::Kind;
use super::users::{HOT_USER, User};
use super::{DataCenter, price};

/// The checkers that test suites can name.
pub const CHECKERS: &[Checker] = &[
    Checker {
        name: "keeps-up",
        help: "The design survives its last simulation, or most of 11 repeats with other traffic. \
               Of several rates, the lowest that reaches the limit is judged.",
        check: capacity::keeps_up,
    },
    Checker {
        name: "rate",
        help: "The program sends at least the limit, in requests per second.",
        check: rate,
    },
    Checker {
        name: "budget",
        help: "All machines together cost at most the limit, in dollars.",
        check: budget,
    },
    Checker {
        name: "complete",
        help: "At least the limit, in percent, of the profiles are complete in one database, and \
               siddiqui's is among them.",
        check: complete,
    },
    Checker {
        name: "replicated",
        help: "Two databases each hold all of a user's acknowledged updates.",
        check: replicated,
    },
    Checker {
        name: "fails-over",
        help: "No worker gives up a save because all its databases are down.",
        check: fails_over,
    },
    Checker {
        name: "shards",
        help: "The requests reach at least as many shards as the limit.",
        check: shards,
    },
    Checker {
        name: "hot-key-alone",
        help: "A worker that serves siddiqui serves nobody else.",
        check: hot_key_alone,
    },
];

/// The most machines or users that a sentence names.
const NAMES_MAX: usize = 4;

type Run = Scene<DataCenter>;

/// Joins names into a list, and shortens a long one: "W2, W3 and W4", or "W2, W3, W4 and 7 more".
fn short_list(names: impl Iterator<Item = impl ToString>) -> String {
    let mut names: Vec<_> = names.map(|name| name.to_string()).collect();
    if names.len() > NAMES_MAX {
        let rest = names.split_off(NAMES_MAX - 1);
        names.push(format!("{} more", rest.len()));
    }
    listed(names, "and")
}

/// A sentence about the workers that got no requests, with a space in front; empty if all did.
fn idle_workers(run: &Run) -> String {
    let workers = run.system.all(Kind::Worker);
    let idle = workers.filter(|id| run.system.tally.received_by(*id) == 0);
    match short_list(idle.map(|id| run.name(id))).as_str() {
        "" => String::new(),
        names => format!(" {names} received no requests."),
    }
}

/// The workers that served a user in the last simulation.
fn workers_of(run: &Run, user: User) -> impl Iterator<Item = NodeId> {
    let pairs = run.system.tally.received.keys();
    pairs.filter_map(move |(worker, served)| (*served == user).then_some(*worker))
}

/// A violation that shows when the last simulation ends.
fn violation_at_end(run: &Run, message: String) -> Violation {
    Violation {
        at: run.system.attempts.last().and_then(|attempt| attempt.ended),
        ..Violation::new(message).in_view(StageView::Cluster)
    }
}

fn rate(lab: &Lab, min_rate: f64) -> Result<(), Violation> {
    let run = lab.scene::<DataCenter>();
    let rates = run.system.attempts.iter().map(|attempt| attempt.rate);
    match rates.reduce(f64::max) {
        Some(highest) if highest < min_rate => Err(violation_at_end(
            run,
            format!(
                "Your program sends only {highest} requests/s. Try a higher number in sim.run()."
            ),
        )
        .in_view(StageView::Results)),
        _ => Ok(()),
    }
}

fn budget(lab: &Lab, max_cost: f64) -> Result<(), Violation> {
    let run = lab.scene::<DataCenter>();
    let cost = run.system.cost() * 1_000;
    if cost as f64 <= max_cost {
        return Ok(());
    }
    let items = [Kind::Database, Kind::Worker, Kind::Balancer].map(|kind| {
        let count = run.system.all(kind).count();
        let total = grouped(count as u64 * price(kind) * 1_000);
        (count > 0).then(|| format!("${total} for {}", pluralise(count, kind.name())))
    });
    let items = listed(items.into_iter().flatten(), "and");
    let message = format!("Your design costs ${}: {items}.", grouped(cost));
    Err(violation_at_end(run, message).in_view(StageView::Results))
}

/// The most active user whose profile has fewer than `copies` complete copies.
fn missing_copies(run: &Run, copies: usize) -> Option<(User, u32)> {
    let tally = &run.system.tally;
    let users = tally
        .acknowledged
        .iter()
        .map(|(user, acknowledged)| (*user, *acknowledged));
    let missing = users.filter(|(user, _)| !tally.is_held(*user, copies));
    missing.max_by_key(|(_, acknowledged)| *acknowledged)
}

/// Says which databases hold a user's updates: "Of peter's 7 updates, DB1 holds 3 and DB2 holds 4."
fn describe_copies(run: &Run, user: User, acknowledged: u32) -> String {
    let parts = run.system.tally.parts(user);
    let parts =
        parts.map(|(id, count)| format!("{} holds {}", run.name(id), count.min(acknowledged)));
    let updates = pluralise(acknowledged as usize, "update");
    format!("Of {user}'s {updates}, {}.", listed(parts, "and"))
}

/// Finds a worker that serves this user but saves to only one database of a replicated pair.
/// Returns the worker, its database, and the database that it lacks.
fn without_replica(run: &Run, user: User) -> Option<(NodeId, NodeId, NodeId)> {
    let databases = |id| &run.system.machine(id).backends[..];
    workers_of(run, user).find_map(|worker| {
        workers_of(run, user).find_map(|other| match (databases(worker), databases(other)) {
            (&[only], &[a, b]) if only == a => Some((worker, only, b)),
            (&[only], &[a, b]) if only == b => Some((worker, only, a)),
            _ => None,
        })
    })
}

fn complete(lab: &Lab, min_percent: f64) -> Result<(), Violation> {
    let run = lab.scene::<DataCenter>();
    let system = &run.system;
    let percent = run.system.tally.complete_percent();
    let is_enough = percent >= min_percent && system.tally.is_held(HOT_USER, 1);
    let Some((user, acknowledged)) = missing_copies(run, 1).filter(|_| !is_enough) else {
        return Ok(());
    };
    let entry = system.attempts.last().and_then(|attempt| attempt.entry);
    let routes = entry.map_or(&[][..], |id| &system.machine(id).routes);
    let route = routes.iter().rfind(|(routed, _)| *routed == user);
    let workers = short_list(workers_of(run, user).map(|id| run.name(id)));
    let different_databases = "and they do not all save to the same database";
    let unreplicated = without_replica(run, user);
    // Mention `set_hash()` only if some of these workers share a database. Otherwise each worker
    // has its own database, a mistake that learners make before `set_hash()` has been taught.
    let shard = |id: NodeId| system.machine(id).shard();
    let is_pooled = workers_of(run, user)
        .any(|a| workers_of(run, user).any(|b| a != b && shard(a) == shard(b)));
    let reason = match (unreplicated, route) {
        (Some((worker, only, replica)), _) => {
            let [worker, only, replica] = [worker, only, replica].map(|id| run.name(id));
            format!("{worker} saves only to {only}, while other workers also save to {replica}")
        }
        (None, None) if is_pooled => format!(
            "The load balancer has no rule from set_hash(), so it picked {workers} at random, \
             {different_databases}"
        ),
        (None, None) => {
            format!("The load balancer picked {workers} at random, {different_databases}")
        }
        (None, Some((_, route))) if route.len() > 1 => {
            format!("Your rule chose {workers} at different times, {different_databases}")
        }
        (None, Some(_)) => {
            format!("Because of a crash, the requests went to {workers}, {different_databases}")
        }
    };
    let message = format!(
        "{} {reason}. {:.0}% of the profiles are complete.",
        describe_copies(run, user, acknowledged),
        percent.floor(),
    );
    let worker = unreplicated.map(|(worker, ..)| worker);
    let line = worker.and_then(|worker| lab.line_of(&run.name(worker)));
    Err(violation_at_end(run, message)
        .on_node(worker)
        .for_key(&user.to_string())
        .on_line(line))
}

fn replicated(lab: &Lab, _: f64) -> Result<(), Violation> {
    let run = lab.scene::<DataCenter>();
    let Some((user, acknowledged)) = missing_copies(run, 2) else {
        return Ok(());
    };
    let message = describe_copies(run, user, acknowledged);
    let single = workers_of(run, user).find_map(|id| match run.system.machine(id).backends[..] {
        [database] => Some((id, run.name(id), run.name(database))),
        _ => None,
    });
    Err(match single {
        Some((id, worker, database)) => {
            let message = format!("{message} {worker} saves only to {database}.");
            violation_at_end(run, message)
                .on_node(id)
                .on_line(lab.line_of(&worker))
        }
        None => violation_at_end(
            run,
            format!("{message} The workers use different pairs of databases."),
        ),
    })
}

fn fails_over(lab: &Lab, _: f64) -> Result<(), Violation> {
    let run = lab.scene::<DataCenter>();
    let Some((at, id, user)) = run.system.tally.stranded else {
        return Ok(());
    };
    let reason = match run.system.machine(id).backends[..] {
        [only] => format!("its only database, {}, was down", run.name(only)),
        _ => "both of its databases were down".to_owned(),
    };
    let worker = run.name(id);
    let seconds = at.as_secs_f64();
    let message =
        format!("At {seconds:.1} s, {worker} gave up on {user}'s update, because {reason}.");
    Err(Violation::new(message)
        .at(at)
        .on_node(id)
        .on_line(lab.line_of(&worker)))
}

fn shards(lab: &Lab, min_shards: f64) -> Result<(), Violation> {
    let run = lab.scene::<DataCenter>();
    let workers = run.system.tally.received.keys().map(|(worker, _)| *worker);
    let mut used: Vec<_> = workers.map(|id| run.system.machine(id).shard()).collect();
    used.sort_unstable();
    used.dedup();
    if used.is_empty() || used.len() as f64 >= min_shards {
        return Ok(());
    }
    let message = format!(
        "The requests reached only {}.{}",
        pluralise(used.len(), "shard"),
        idle_workers(run)
    );
    Err(violation_at_end(run, message))
}

fn hot_key_alone(lab: &Lab, _: f64) -> Result<(), Violation> {
    let run = lab.scene::<DataCenter>();
    for id in workers_of(run, HOT_USER) {
        let pairs = run.system.tally.received.keys();
        let others = pairs.filter(|(worker, user)| *worker == id && *user != HOT_USER);
        let others = short_list(others.map(|(_, user)| user));
        if !others.is_empty() {
            let message = format!(
                "{} serves {HOT_USER}, but also {others}. Check the range of your last return, \
                 and that you wrote \"{HOT_USER}\" in lower case.",
                run.name(id)
            );
            return Err(violation_at_end(run, message)
                .on_node(id)
                .for_key(&HOT_USER.to_string()));
        }
    }
    Ok(())
}

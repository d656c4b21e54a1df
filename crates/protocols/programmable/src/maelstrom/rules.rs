//! What each workload demands of a history.

mod counter;
pub mod kafka;
mod set;
pub mod transactions;

use faultline_linearizability::{Model, Operation, Verdict};
use faultline_runtime::code::Datum;
use faultline_runtime::lab::judge::judge;
use faultline_runtime::text::shortened;
use faultline_sim::{Time, World};
use faultline_view::sorting::SmallSort;
use litemap::LiteMap;

use super::history::{History, Outcome, Request};
use super::process::Node;
use super::settings::{Settings, Workload};
use crate::own_nodes::{not_linearizable, plain};

/// Something wrong, with the requests that show it.
#[derive(Clone, Debug)]
pub struct Finding {
    /// The anomaly's name, such as "Lost write".
    pub name: String,
    /// What happened, as a clause.
    pub text: String,
    /// Places in the history, in order.
    pub requests: Vec<usize>,
    pub at: Option<Time>,
    /// The line that sent the offending response.
    pub line: Option<u32>,
}

impl Finding {
    /// The last of `requests` is the one that is blamed.
    pub fn new(name: &str, text: String, history: &History, requests: &[usize]) -> Self {
        let blamed = requests.last().map(|place| &history[*place]);
        let ends = requests.iter().filter_map(|place| history[*place].end);
        let mut requests = requests.to_vec();
        let at = ends.max();
        requests.small_sort();
        requests.dedup();
        Self {
            name: name.into(),
            text,
            requests,
            at,
            line: blamed.and_then(|request| request.replied.as_ref()?.1.1),
        }
    }

    pub fn sentence(&self) -> String {
        format!("{}: {}.", self.name, self.text)
    }
}

pub enum Safety {
    Kept,
    Violated(Finding),
    Undecided,
}

/// A pair of numbers, with a number and the request that it came from. The rules share this one
/// type of map, since each type adds to the download.
type Index = LiteMap<(i64, i64), (i64, usize)>;

/// The requests with their places.
fn numbered(history: &History) -> impl DoubleEndedIterator<Item = (usize, &Request)> {
    history.iter().map(|request| &**request).enumerate()
}

/// The final reads that succeeded.
fn final_reads(history: &History) -> impl Iterator<Item = (usize, &Request)> {
    numbered(history).filter(|(_, request)| request.is_final && request.is_ok())
}

fn brief(value: &Datum) -> String {
    shortened(&plain(value), 24)
}

/// What is wrong with the form of a request's response.
pub fn invalid(history: &History, place: usize, settings: &Settings) -> Option<Finding> {
    let Outcome::Invalid(_, why) = &history[place].outcome else {
        return None;
    };
    let name = format!(
        "Invalid response from {}",
        settings.name(history[place].node)
    );
    Some(Finding::new(&name, why.to_string(), history, &[place]))
}

/// Whether any response so far is wrong, whatever happens next.
pub fn safety(history: &History, world: &World<Node>) -> Safety {
    let settings = world.config();
    let found = match settings.workload {
        Workload::Echo => wrong_echo(history, settings),
        Workload::UniqueIds => duplicate_id(history, settings),
        Workload::Broadcast | Workload::GSet => set::invented(history, settings),
        Workload::GCounter | Workload::PnCounter => counter::out_of_bounds(history, settings),
        Workload::Kafka => kafka::check(history, settings).err(),
        Workload::LinKv => return linearizability(history, world),
        Workload::TxnRwRegister | Workload::TxnListAppend => {
            return transactions::check(history, settings);
        }
    };
    found.map_or(Safety::Kept, Safety::Violated)
}

/// What the final reads lack, or disagree about.
pub fn divergence(history: &History, settings: &Settings) -> Option<Finding> {
    match settings.workload {
        Workload::Echo | Workload::UniqueIds | Workload::LinKv => None,
        Workload::Broadcast | Workload::GSet => set::missing(history, settings),
        Workload::GCounter | Workload::PnCounter => counter::wrong_total(history, settings),
        Workload::Kafka => kafka::unseen(history, settings),
        Workload::TxnRwRegister | Workload::TxnListAppend => {
            transactions::divergence(history, settings)
        }
    }
}

/// A node whose last attempt at a final read failed.
pub fn silence(history: &History, settings: &Settings) -> Option<Finding> {
    settings.servers().find_map(|node| {
        let (place, last) = numbered(history).rfind(|(_, one)| one.is_final && one.node == node)?;
        let text = format!("the final read at {} failed", settings.name(node));
        (!last.is_ok()).then(|| Finding::new("Unavailable", text, history, &[place]))
    })
}

fn wrong_echo(history: &History, settings: &Settings) -> Option<Finding> {
    numbered(history).find_map(|(place, request)| {
        let (sent, returned) = (request.body.get("echo")?, request.result("echo")?);
        (sent != returned).then(|| {
            let (node, returned) = (settings.name(request.node), brief(returned));
            let text = format!("{node} received {sent} but returned {returned}");
            Finding::new("Wrong echo", text, history, &[place])
        })
    })
}

fn duplicate_id(history: &History, settings: &Settings) -> Option<Finding> {
    let mut ids = LiteMap::<String, usize>::new();
    numbered(history).find_map(|(place, request)| {
        let id = request.result("id")?;
        let first = ids.insert(id.to_string(), place)?;
        let text = format!(
            "{} returned {} again",
            settings.name(request.node),
            brief(id)
        );
        Some(Finding::new("Duplicate ID", text, history, &[first, place]))
    })
}

fn linearizability(history: &History, world: &World<Node>) -> Safety {
    // Every request of this workload is an operation, so both lists are in the same order.
    let operations = world.operations().iter();
    let operations: Vec<Operation> = operations.map(|one| (**one).clone()).collect();
    match judge(Model::Register, &operations) {
        Verdict::Linearizable => Safety::Kept,
        Verdict::Undecided => Safety::Undecided,
        Verdict::NotLinearizable { operation, .. } => {
            let client = world.config().name(history[operation].client);
            let text = not_linearizable(&client, &operations[operation], &operations);
            let finding = Finding::new("Not linearizable", text, history, &[operation]);
            Safety::Violated(finding)
        }
    }
}

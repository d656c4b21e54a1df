//! The state of an attempt, as plain data for the page or a terminal to show.

use faultline_view::paint::node_name;
use faultline_view::{NodeKind, Topology, TopologyNode, push_message_id};

/// The state of an attempt at the cursor: its checklist, the available moves and any verdict.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Board {
    /// The conditions to meet, or the decisions to make.
    pub checklist: Vec<Line>,
    /// The moves or choices that are open now.
    pub offers: Vec<Offer>,
    /// In a *Find the cause* goal, the causes that the learner has named wrongly, each with its
    /// index among all the causes.
    pub ruled_out: Vec<(usize, Offer)>,
    /// The moves made so far.
    pub moves: usize,
    /// The maximum number of moves, if the goal has a limit.
    pub max_moves: Option<usize>,
    /// The question that is being decided.
    pub question: Option<String>,
    /// Feedback on the learner's last decision or guess at a cause.
    pub feedback: Option<Verdict>,
    /// The settings to choose.
    pub dials: Vec<Dial>,
    /// The results of the settings that were tried.
    pub chart: Option<Chart>,
    /// A remark: how to partition, which run is being tested or replayed, or the pass mark.
    pub caption: Option<String>,
    /// The text of the button that continues; none if a choice is due or the attempt is over.
    pub button: Option<String>,
    /// How the attempt has ended.
    pub verdict: Option<Verdict>,
    /// A mistake by the goal's author that this attempt has revealed.
    pub flaw: Option<String>,
    /// The decision that the question is about, with its answer.
    pub decision: Option<Decision>,
}

/// A decision with its answers, for a presenter.
#[derive(Clone, Debug, PartialEq)]
pub struct Decision {
    /// The number of earlier decisions.
    pub index: usize,
    /// The labels of its choices.
    pub options: Vec<String>,
    /// The indexes of the right choices, beginning with the one that the algorithm makes.
    pub right: Vec<usize>,
    /// The index of the learner's choice.
    pub chosen: Option<usize>,
}

impl Board {
    /// Whether the attempt is over, and has won.
    pub fn is_won(&self) -> bool {
        self.verdict.as_ref().is_some_and(|verdict| verdict.is_won)
    }
}

/// An item of the checklist.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// The requirement, in words.
    pub says: String,
    /// The measured value; may be empty.
    pub shows: String,
    /// Whether it is met.
    pub mark: Mark,
}

impl Line {
    /// An item with its requirement, its measured value and its status.
    pub fn new(says: String, shows: String, mark: Mark) -> Self {
        Self { says, shows, mark }
    }
}

/// The status of an item of the checklist.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Mark {
    /// It may still be met.
    Open,
    /// It holds for now, but only the end of the attempt settles it.
    Holding,
    /// It is met.
    Met,
    /// The attempt has failed it.
    Missed,
}

impl Mark {
    /// The mark of an item that is settled: met or missed.
    pub fn of(is_met: bool) -> Self {
        if is_met { Self::Met } else { Self::Missed }
    }

    /// Its name in a terminal and a style sheet.
    pub fn name(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Holding => "holding",
            Self::Met => "met",
            Self::Missed => "missed",
        }
    }
}

/// The outcome of an attempt or of one decision.
#[derive(Clone, Debug, PartialEq)]
pub struct Verdict {
    /// Whether it succeeded.
    pub is_won: bool,
    /// A few words, such as "Solved in 1 move."
    pub heading: String,
    /// Why, in terms of this run.
    pub reason: String,
}

impl Verdict {
    /// A win or a loss, with a short heading and the reason for it.
    pub fn new(is_won: bool, heading: String, reason: String) -> Self {
        Self {
            is_won,
            heading,
            reason,
        }
    }
}

/// A move that can be made now.
#[derive(Clone, Debug, PartialEq)]
pub struct Offer {
    /// The thing that is clicked to make the move.
    pub subject: Subject,
    /// Its text in a menu or on a button.
    pub label: String,
    /// A sentence beneath that text; may be empty.
    pub detail: String,
    /// The command to give to `Input::Move`.
    pub command: String,
    /// Whether time runs on by itself after this move.
    pub advances: bool,
}

/// The target of a move.
#[derive(Clone, Debug, PartialEq)]
pub enum Subject {
    /// Nothing in particular: the move is a button.
    System,
    /// A node, by its name.
    Node(String),
    /// A message, by its id.
    Message(String),
}

impl Subject {
    /// Describes the target as the stage names it: "Write (v2), from Alice to node 3".
    pub fn title(&self, cluster: &Topology) -> String {
        let id = match self {
            Self::System => return String::new(),
            Self::Node(name) => return node_title(cluster, name),
            Self::Message(id) => id,
        };
        let name = |index: u32| &*cluster.nodes[index as usize].name;
        let message = cluster.messages.iter().find(|message| {
            let mut message_id = String::new();
            push_message_id(
                &mut message_id,
                name(message.from),
                message.number,
                message.copy,
            );
            message_id == *id
        });
        let Some(message) = message else {
            return format!("Message {id}");
        };
        let [from, to] = [message.from, message.to]
            .map(|end| node_title(cluster, name(end)).replace("Node ", "node "));
        match &*message.detail {
            "" => format!("{}, from {from} to {to}", message.name),
            detail => format!("{} ({detail}), from {from} to {to}", message.name),
        }
    }
}

/// A node's name, or the label of a client that the stage calls something else, as it calls `bad`
/// "Greedy user".
fn node_title(cluster: &Topology, name: &str) -> String {
    let is_renamed = |node: &&TopologyNode| {
        *node.name == *name
            && node.kind == NodeKind::Client
            && !node.label.is_empty()
            && !node.label.eq_ignore_ascii_case(name)
    };
    let renamed = cluster.nodes.iter().find(is_renamed);
    node_name(renamed.map_or(name, |node| &*node.label))
}

/// A setting to choose.
#[derive(Clone, Debug, PartialEq)]
pub struct Dial {
    /// The setting's name.
    pub label: String,
    /// Its values in order.
    pub stops: Vec<Offer>,
    /// The index of the current one.
    pub chosen: usize,
}

/// A chart of results against a goal's only setting.
#[derive(Clone, Debug, PartialEq)]
pub struct Chart {
    /// The name of the measured quantity.
    pub label: String,
    /// The result to reach.
    pub target: f64,
    /// Whether the target is a maximum, rather than a minimum.
    pub is_ceiling: bool,
    /// For each of the setting's values that was tested, its worst result and whether it won.
    pub points: Vec<Option<(f64, bool)>>,
    /// For each value, what a formula predicts.
    pub(crate) theory: Vec<Option<f64>>,
}

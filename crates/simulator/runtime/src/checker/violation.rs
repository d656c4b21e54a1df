//! A checker's violation, together with a clue to where in the run it can be seen.

use faultline_sim::{MessageId, NodeId, Time};
use serde::{Deserialize, Serialize};

use super::Call;

/// Why a run does not satisfy a checker, and where to look for the mistake.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Violation {
    /// A description of the violation, in whole sentences that name the clue's node and time.
    pub found: String,
    /// When the violation shows; none for the end of the run.
    pub at: Option<Time>,
    /// The program's line that is involved, from 1.
    pub line: Option<u32>,
    /// The checker could not tell, which is neither a pass nor a failure.
    pub is_undecided: bool,
    /// Where in the run to look for the mistake.
    pub clue: Box<Clue>,
}

/// The place in a run where a checker's violation can be seen.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Clue {
    /// The time to look at, if it differs from the time at which the violation shows.
    pub at: Option<Time>,
    /// The node whose code is concerned.
    pub node: Option<NodeId>,
    /// A message that the node handled or sent then.
    pub message: Option<MessageId>,
    /// For a function that is called on a batch of arguments, such as a hash, the argument to look
    /// at.
    pub key: Option<String>,
    /// A variable that is worth comparing across the nodes.
    pub variable: Option<&'static str>,
    /// A variable of the node that holds a wrong value after the call that this clue points at.
    pub suspect: Option<String>,
    /// The view in which the violation can be seen. For a clue with a node, the default is the
    /// cluster.
    pub view: Option<StageView>,
    /// Labels that the stage should highlight, such as "value 17".
    pub marks: Vec<String>,
}

/// One of the stage's two views.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum StageView {
    /// The nodes and their messages.
    Cluster,
    /// The charts and figures.
    Results,
}

impl Violation {
    /// A violation that shows at the end of the run.
    pub fn new(found: impl Into<String>) -> Self {
        Self {
            found: found.into(),
            ..Self::default()
        }
    }

    /// A run that the checker cannot judge, and why.
    pub fn undecided(why: impl Into<String>) -> Self {
        Self {
            is_undecided: true,
            ..Self::new(why)
        }
    }

    /// Appends a sentence to the description.
    #[must_use]
    pub fn and(mut self, sentence: &str) -> Self {
        self.found.extend([" ", sentence]);
        self
    }

    /// Sets the time at which the violation shows.
    #[must_use]
    pub fn at(mut self, at: Time) -> Self {
        self.at = Some(at);
        self
    }

    /// Points at a line of the program, if one is known.
    #[must_use]
    pub fn on_line(mut self, line: Option<u32>) -> Self {
        self.line = line;
        self
    }

    /// Points at a node, if one is known.
    #[must_use]
    pub fn on_node(mut self, node: impl Into<Option<NodeId>>) -> Self {
        self.clue.node = node.into();
        self
    }

    /// Points at a call. Its time also becomes the time of the violation, unless that is already
    /// set.
    #[must_use]
    pub fn in_call(mut self, call: Call) -> Self {
        self.at.get_or_insert(call.at);
        self.clue.at = Some(call.at);
        self.clue.node = Some(call.node);
        self.clue.message = call.message;
        self
    }

    /// Points at the call of a batch function with this argument.
    #[must_use]
    pub fn for_key(mut self, key: &str) -> Self {
        self.clue.key = Some(key.to_owned());
        self
    }

    /// Suggests comparing a variable across the nodes.
    #[must_use]
    pub fn comparing(mut self, variable: &'static str) -> Self {
        self.clue.variable = Some(variable);
        self
    }

    /// Points at a variable of the node, instead of comparing one across the nodes.
    #[must_use]
    pub fn suspecting(mut self, variable: &str) -> Self {
        self.clue.suspect = Some(variable.to_owned());
        self.clue.variable = None;
        self
    }

    /// Chooses the view.
    #[must_use]
    pub fn in_view(mut self, view: StageView) -> Self {
        self.clue.view = Some(view);
        self
    }

    /// Has the stage highlight something.
    #[must_use]
    pub fn marking(mut self, mark: String) -> Self {
        self.clue.marks.push(mark);
        self
    }
}

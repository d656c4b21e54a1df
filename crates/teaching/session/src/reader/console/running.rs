//! A command line that is waiting for its answer, or printing as time goes on.

use faultline_sim::{Span, Time};
use faultline_systems::typed::{Output, Prints};
use faultline_systems::{Lab, LogEntry};

use super::panes::{self, lab, shown};
use crate::Session;

/// The time after which the terminal stops waiting for an answer.
const ANSWER_TIMEOUT: Span = Span::from_secs(20);
/// How long a long-running program or an open outcome is followed if more lines are queued.
const FOLLOW_DURATION: Span = Span::from_secs(3);

/// A command line that runs.
pub struct Running {
    /// Whether the answer is read from every pane, as for a system's own command. A guide's script
    /// reads only one.
    pub reads_every_pane: bool,
    pub since: Time,
    /// Its commands on the timeline.
    pub commands: Vec<u64>,
    pub prints: Activity,
    /// The line's earlier output.
    pub before: String,
    /// How long it is followed, if the guide leaves it running in a terminal of its own.
    pub background: Option<Span>,
    /// Whether it is a visualiser, whose output is shown again after each of the guide's later
    /// steps.
    pub stays_in_sight: bool,
    /// Whether its latest output was [pending](Output::is_pending).
    pub is_pending: bool,
}

pub enum Activity {
    Prints(Prints),
    Sleeps(Span),
}

impl Running {
    /// Its output so far, and whether it has finished.
    pub fn read(&self, session: &Session, detaches: bool) -> (Output, bool) {
        let lab = lab(session);
        let elapsed = session.now().since(self.since);
        // A command has taken effect once time has advanced past it.
        let has_applied = elapsed > Span::ZERO || self.commands.is_empty();
        let prints = match &self.prints {
            Activity::Sleeps(span) => return (Output::default(), elapsed >= *span),
            Activity::Prints(prints) => prints,
        };
        let placed = session.placed.iter();
        let refused: Vec<String> = placed
            .filter(|placed| self.commands.contains(&placed.id))
            .filter_map(|placed| session.refusal(placed))
            .collect();
        if !refused.is_empty() {
            return (refused.join("\n").into(), true);
        }
        let is_answered = has_applied && !lab.is_awaited() || elapsed > ANSWER_TIMEOUT;
        match prints {
            Prints::Text(text) => (text.trim_end().to_owned().into(), has_applied),
            Prints::Live(read, _) => {
                let output = read(lab);
                let follow_for = if output.is_pending {
                    ANSWER_TIMEOUT
                } else {
                    self.background.unwrap_or(FOLLOW_DURATION)
                };
                (output, detaches && elapsed > follow_for)
            }
            Prints::Experiment(..) => (panes::texts(session).into(), true),
            Prints::Answer(_) | Prints::Notes if !has_applied => (Output::default(), false),
            Prints::Answer(read) if self.reads_every_pane => {
                let answers = panes::each(session, |lab| Some(read(lab).text));
                (answers.unwrap_or_default().into(), is_answered)
            }
            Prints::Answer(read) => match read(lab) {
                output if output.is_pending => (
                    output,
                    elapsed
                        > if detaches {
                            FOLLOW_DURATION
                        } else {
                            ANSWER_TIMEOUT
                        },
                ),
                output if !is_answered => (output, false),
                output if output.text.is_empty() && self.is_request(session) => {
                    (no_response_message(lab).into(), true)
                }
                output => (output, true),
            },
            Prints::Notes => {
                // A fault finishes immediately, even if an earlier command is still waiting for its
                // answer.
                let is_request = self.is_request(session);
                let (text, is_over) = match self.notes(session) {
                    notes if !notes.is_empty() => (notes, is_answered || !is_request),
                    _ if !is_request => ("Done.".into(), true),
                    _ if is_answered => (no_response_message(lab), true),
                    empty => (empty, false),
                };
                (text.into(), is_over)
            }
        }
    }

    /// Whether a node was asked to do something, which it may fail to do.
    fn is_request(&self, session: &Session) -> bool {
        let ids = self.commands.iter();
        ids.filter_map(|id| session.id_in_pane(*id, shown(session)))
            .any(|id| lab(session).is_request(id))
    }

    /// The trace notes that the commands have caused.
    fn notes(&self, session: &Session) -> String {
        let answers = self
            .commands
            .iter()
            .flat_map(|id| session.answer(*id, shown(session)));
        let line = |line: LogEntry| match line.node {
            Some(node) if &*node != "client" => format!("{node}: {}", line.label),
            _ => line.label.to_string(),
        };
        answers.map(line).collect::<Vec<_>>().join("\n")
    }
}

/// The message for an unanswered request. It is never "Done.", because the request may be lost.
fn no_response_message(lab: &Lab) -> String {
    if lab.is_awaited() {
        "No response. The request may still take effect.".into()
    } else {
        "Requested, but not confirmed.".into()
    }
}

//! Everything that a room remembers: its questions, its devices and their votes.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::lab::Lab;
use crate::{Announcement, Ballot, Command, Phase, Question, Receipt, Refusal, Request, Shown};

/// The most devices in a room.
pub const DEVICES_MAX: usize = 2_000;
/// How long a silent device counts as present. It is long because students lock their phones
/// between questions.
pub const PRESENT_FOR_MS: u64 = 15 * 60 * 1_000;

/// The state that survives a reload.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Room {
    revision: u64,
    title: String,
    asked: Vec<AskedQuestion>,
    current: Option<usize>,
    devices: BTreeMap<String, Device>,
    locked: bool,
    lab: Lab,
}

#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
struct AskedQuestion {
    title: String,
    question: Question,
}

#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
struct Device {
    /// When the device was last heard from; `None` once it has left.
    seen_ms: Option<u64>,
    ballot_sequence: u64,
    lab_sequence: u64,
    /// The device's votes, by question and round. Totals are computed from these, so no vote can
    /// count twice.
    choices: BTreeMap<usize, [Option<u8>; 2]>,
    /// The questions and rounds in which its last vote came too late to count.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    late: BTreeSet<(usize, u8)>,
}

#[derive(Clone, Copy, PartialEq)]
enum Timing {
    InTime,
    /// Its round has closed.
    Late,
}

impl Device {
    fn vote(&mut self, ballot: Ballot, timing: Timing) {
        let round = usize::from(ballot.round - 1);
        if timing == Timing::InTime {
            self.choices.entry(ballot.question).or_default()[round] = Some(ballot.choice);
        }
        // A late ballot that repeats the counted vote changes nothing, so it is not reported as
        // late.
        let counted = self.choices.get(&ballot.question);
        if counted.and_then(|choices| choices[round]) == Some(ballot.choice) {
            self.late.remove(&(ballot.question, ballot.round));
        } else {
            self.late.insert((ballot.question, ballot.round));
        }
    }

    fn is_recent(&self, now_ms: u64) -> bool {
        (self.seen_ms).is_some_and(|seen| now_ms.saturating_sub(seen) < PRESENT_FOR_MS)
    }
}

/// The room's state that only the instructor sees.
#[derive(Debug, Serialize)]
pub struct Overview<'a> {
    /// Devices that were heard from lately, or have answered the current question.
    pub present: usize,
    /// Whether new devices are turned away.
    pub locked: bool,
    /// The current question's key.
    pub current: Option<&'a str>,
    /// The questions, in the order in which they were first asked.
    pub questions: Vec<Tally<'a>>,
}

/// A question with its totals.
#[derive(Debug, Serialize)]
pub struct Tally<'a> {
    /// Its lesson's title.
    pub title: &'a str,
    /// The question as it was last shown.
    #[serde(flatten)]
    pub question: &'a Question,
    /// The number of votes, by round and option.
    pub votes: [Vec<u32>; 2],
    /// By round, how many devices' last votes came too late to count.
    pub late: [usize; 2],
}

impl Room {
    pub(crate) fn apply(&mut self, command: Command) -> Result<(), Refusal> {
        let before = self.announcement();
        let mut result = Ok(());
        match command {
            Command::Show { title, question } => result = self.show(title, question),
            Command::Lock { locked } => self.locked = locked,
            Command::Lab { command } => {
                self.lab.apply(command);
            }
        }
        self.bump_revision_if_changed(&before);
        result
    }

    fn bump_revision_if_changed(&mut self, before: &Announcement) {
        self.revision += u64::from(self.announcement() != *before);
    }

    /// Sets the current question. The previous one is withdrawn even if the new one is refused,
    /// because it is no longer on the projector.
    fn show(&mut self, title: String, question: Option<Question>) -> Result<(), Refusal> {
        if let Some(previous) = self.current.take().and_then(|id| self.asked.get_mut(id))
            && previous.question.phase == Phase::Open
        {
            previous.question.phase = Phase::Closed;
        }
        self.title.clone_from(&title);
        let Some(question) = question.map(Question::checked).transpose()? else {
            return Ok(());
        };
        // Match on the options too: if the lesson has been edited, the old votes do not apply.
        let is_same = |AskedQuestion { question: old, .. }: &AskedQuestion| {
            old.key == question.key && old.options == question.options
        };
        let known = self.asked.iter().position(is_same);
        self.current = known.or(Some(self.asked.len()));
        match known {
            Some(id) => self.asked[id].question = question,
            None => self.asked.push(AskedQuestion { title, question }),
        }
        Ok(())
    }

    /// Returns whether anything has changed that must be stored before it is acknowledged.
    pub(crate) fn receive(&mut self, name: &str, request: Request, now_ms: u64) -> bool {
        let is_new = !self.devices.contains_key(name);
        if is_new && (self.locked || !self.make_space(now_ms)) {
            return false;
        }
        let timing = request.ballot.and_then(|ballot| self.timing(ballot));
        let device = self.devices.entry(name.to_owned()).or_default();
        device.seen_ms = (!request.leaving).then_some(now_ms);
        let ballot = (request.ballot).filter(|ballot| ballot.sequence > device.ballot_sequence);
        let lab = (request.lab).filter(|lab| lab.sequence > device.lab_sequence);
        let has_changed = is_new || ballot.is_some() || lab.is_some();
        if let Some(ballot) = ballot {
            // A late ballot also consumes its sequence number. Otherwise a duplicate of it could
            // count if the round reopens.
            device.ballot_sequence = ballot.sequence;
            if let Some(timing) = timing {
                device.vote(ballot, timing);
            }
        }
        if let Some(lab) = lab {
            device.lab_sequence = lab.sequence;
            let before = self.announcement();
            self.lab.receive(name, lab.report, now_ms);
            self.bump_revision_if_changed(&before);
        }
        has_changed
    }

    /// Whether a ballot is in time or late; `None` if it is for a question, a round or an option
    /// that does not exist.
    fn timing(&self, ballot: Ballot) -> Option<Timing> {
        let question = &self.asked.get(ballot.question)?.question;
        if !matches!(ballot.round, 1 | 2) || usize::from(ballot.choice) >= question.options.len() {
            return None;
        }
        let is_open = self.current == Some(ballot.question)
            && (question.round, question.phase) == (ballot.round, Phase::Open);
        Some(if is_open {
            Timing::InTime
        } else {
            Timing::Late
        })
    }

    /// Returns whether there is space for another device. A full room first evicts one that is no
    /// longer present and has never voted or reported.
    fn make_space(&mut self, now_ms: u64) -> bool {
        if self.devices.len() < DEVICES_MAX {
            return true;
        }
        let idle = (self.devices.iter())
            .filter(|(_, device)| device.ballot_sequence == 0 && device.lab_sequence == 0)
            .find(|(_, device)| !device.is_recent(now_ms))
            .map(|(name, _)| name.clone());
        idle.and_then(|name| self.devices.remove(&name)).is_some()
    }

    fn question(&self) -> Option<(usize, &Question)> {
        let id = self.current?;
        Some((id, &self.asked.get(id)?.question))
    }

    /// The state that every device should show.
    pub fn announcement(&self) -> Announcement {
        Announcement {
            revision: self.revision,
            title: self.title.clone(),
            question: self.question().map(|(id, question)| Shown {
                id,
                text: question.text.clone(),
                options: question.options.clone(),
                round: question.round,
                phase: question.phase,
                correct: question.correct.clone(),
                played: question.played,
            }),
            lab: json!(self.lab.announcement()),
        }
    }

    /// The receipt for a device, with the room's record of it.
    pub fn receipt(&self, name: &str) -> Receipt {
        let unknown_device = Device::default();
        let known = self.devices.get(name);
        let device = known.unwrap_or(&unknown_device);
        let choices = self.current.and_then(|id| device.choices.get(&id));
        Receipt {
            admitted: known.is_some(),
            revision: self.revision,
            ballot: device.ballot_sequence,
            lab: device.lab_sequence,
            question: self.current,
            choices: choices.copied().unwrap_or_default(),
            answered: device.choices.keys().next_back().copied(),
        }
    }

    /// The instructor's overview: how many devices are present, and every question's vote totals.
    pub fn overview(&self, now_ms: u64) -> Overview<'_> {
        let is_present = |device: &&Device| {
            device.is_recent(now_ms)
                || (self.current).is_some_and(|id| device.choices.contains_key(&id))
        };
        Overview {
            present: self.devices.values().filter(is_present).count(),
            locked: self.locked,
            current: self.question().map(|(_, question)| &*question.key),
            questions: (0..self.asked.len()).map(|id| self.tally(id)).collect(),
        }
    }

    fn tally(&self, id: usize) -> Tally<'_> {
        let AskedQuestion { title, question } = &self.asked[id];
        let votes = [0, 1].map(|round| {
            let mut totals = vec![0; question.options.len()];
            let choice = |device: &Device| device.choices.get(&id)?[round];
            for choice in self.devices.values().filter_map(choice) {
                totals[usize::from(choice)] += 1;
            }
            totals
        });
        let late = [1, 2].map(|round| {
            let was_late = |device: &&Device| device.late.contains(&(id, round));
            self.devices.values().filter(was_late).count()
        });
        Tally {
            title,
            question,
            votes,
            late,
        }
    }

    /// The students' progress.
    pub fn lab(&self) -> &Lab {
        &self.lab
    }
}

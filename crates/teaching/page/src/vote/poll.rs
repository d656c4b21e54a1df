//! A poll: one occasion on which a question is put to the class, with its two rounds of voting.

use faultline_view::plural::pluralise;
use serde::{Deserialize, Serialize};

use super::Subject;

/// The letter of the option at an index.
pub fn letter(index: usize) -> char {
    ('A'..='Z').nth(index).unwrap_or('?')
}

/// A share of the votes as a rounded percentage. It is 0 or 100 only if that is exact.
pub fn percent(votes: u32, all: u32) -> u32 {
    match votes {
        0 => 0,
        _ if votes >= all => 100,
        _ => ((votes * 100 + all / 2) / all).clamp(1, 99),
    }
}

/// Such as "2 votes arrived too late"; none if no vote did.
pub(super) fn late_votes(count: u32) -> Option<String> {
    (count > 0).then(|| format!("{} arrived too late", pluralise(count, "vote")))
}

/// Such as "A, B and C".
pub(super) fn letters(indexes: &[usize]) -> String {
    let mut text = String::new();
    for (position, index) in indexes.iter().enumerate() {
        text += match position {
            0 => "",
            _ if position + 1 == indexes.len() => " and ",
            _ => ", ",
        };
        text.push(letter(*index));
    }
    text
}

#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Phase {
    Open,
    Closed,
    Discuss,
    /// A decision waits for the presenter's casting vote.
    Tied,
    Revealed,
}

/// The votes for each option in one round. Typed totals override the phones' votes, which are still
/// kept.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub(super) struct Round {
    pub phones: Vec<u16>,
    /// Raised hands from students without a phone, added to the phones' votes. It may be empty.
    #[serde(default)]
    pub hands: Vec<u16>,
    pub typed: Vec<u16>,
    pub is_typed: bool,
}

impl Round {
    pub fn new(options: usize, is_typed: bool) -> Self {
        Self {
            phones: vec![0; options],
            hands: Vec::new(),
            typed: vec![0; options],
            is_typed,
        }
    }

    pub fn uses_typed(&self) -> bool {
        total(&self.typed) > 0 && (self.is_typed || total(&self.phones) + total(&self.hands) == 0)
    }

    /// The votes that count.
    pub fn votes(&self) -> Vec<u32> {
        if self.uses_typed() {
            return self.typed.iter().copied().map(u32::from).collect();
        }
        let hands = self.hands.iter().chain(std::iter::repeat(&0));
        let add = |(phones, hands): (&u16, &u16)| u32::from(*phones) + u32::from(*hands);
        self.phones.iter().zip(hands).map(add).collect()
    }

    pub fn turnout(&self) -> u32 {
        self.votes().iter().sum()
    }
}

pub(super) fn total(votes: &[u16]) -> u32 {
    votes.iter().copied().map(u32::from).sum()
}

#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub(super) struct Poll {
    /// The question's key, then `#` and a number that tells its polls apart.
    pub id: String,
    /// The code of the live room in which it was asked.
    pub room: Option<String>,
    pub lesson: String,
    pub question: String,
    pub options: Vec<String>,
    pub right: Vec<usize>,
    pub rounds: [Round; 2],
    /// How many phones' votes came too late for each round. It is not saved, because the room
    /// reports it again after a reload.
    #[serde(skip)]
    pub late: [u32; 2],
    pub is_second: bool,
    pub phase: Phase,
    /// The poll is off the screen and the phones, until the presenter resumes it.
    #[serde(default)]
    pub is_suspended: bool,
    /// The option that was made a goal's move.
    pub played: Option<usize>,
    /// When it was asked; release 0.5.0 did not note that.
    pub date: Option<String>,
    /// Its name in the [archive](super::archive): the time of its first vote, in milliseconds.
    pub stamp: Option<u64>,
    /// How often it has been saved there, which tells a tab that another has newer totals.
    #[serde(default)]
    pub revision: u32,
}

impl Poll {
    pub fn key(&self) -> &str {
        self.id.rsplit_once('#').map_or(&self.id, |(key, _)| key)
    }

    /// Whether it has a count for each option, which damaged storage might not.
    pub fn is_well_formed(&self) -> bool {
        let options = self.options.len();
        let fits = |round: &Round| round.phones.len() == options && round.typed.len() == options;
        self.rounds.iter().all(fits)
    }

    pub fn round(&self) -> &Round {
        &self.rounds[usize::from(self.is_second)]
    }

    pub fn round_mut(&mut self) -> &mut Round {
        &mut self.rounds[usize::from(self.is_second)]
    }

    pub fn has_votes(&self) -> bool {
        self.rounds.iter().any(|round| round.turnout() > 0)
    }

    /// The late votes of the current round, or of both once voting is over.
    pub fn late_on_screen(&self) -> u32 {
        match self.phase {
            Phase::Tied | Phase::Revealed => self.late.iter().sum(),
            _ => self.late[usize::from(self.is_second)],
        }
    }

    /// Whether the second round counts. From phones it needs more than half of the first round's
    /// turnout, so that a few quick taps cannot outvote the first when the presenter skips through
    /// it.
    pub fn has_second(&self) -> bool {
        let [first, second] = &self.rounds;
        let is_quorate = second.uses_typed() || second.turnout() * 2 > first.turnout();
        second.turnout() > 0 && (self.is_second && is_quorate || first.turnout() == 0)
    }

    /// The last round that counts.
    pub fn last_round(&self) -> &Round {
        &self.rounds[usize::from(self.has_second())]
    }

    /// The options with the most votes in that round; none without votes.
    pub fn leaders(&self) -> Vec<usize> {
        let votes = self.last_round().votes();
        let max_votes = votes
            .iter()
            .copied()
            .max()
            .filter(|max_votes| *max_votes > 0);
        (0..votes.len())
            .filter(|index| Some(votes[*index]) == max_votes)
            .collect()
    }

    pub fn open_second(&mut self) {
        if self.rounds[1].turnout() == 0 {
            self.rounds[1].is_typed = self.rounds[0].is_typed;
        }
        self.is_second = true;
        self.phase = Phase::Open;
    }

    /// Whether the forward button should now go to the answer, rather than to another phase of the
    /// vote.
    pub fn is_answer_due(&self, subject: &Subject) -> bool {
        match self.phase {
            // With no votes on a setting there is no value to apply, and going to the answer would
            // show the goal's solution. Make the presenter close the vote first.
            Phase::Open if subject.setting().is_some() && !self.has_votes() => false,
            _ if self.is_second || subject.takes_one_vote() => true,
            Phase::Closed => !self.has_wrong_votes(),
            phase => phase == Phase::Tied,
        }
    }

    /// Whether the current round leaves anything to discuss.
    pub fn has_wrong_votes(&self) -> bool {
        let mut votes = self.round().votes().into_iter().enumerate();
        votes.any(|(index, votes)| votes > 0 && !self.right.contains(&index))
    }

    /// Takes the next step towards the second vote.
    pub fn go_onward(&mut self) {
        match self.phase {
            Phase::Open => self.phase = Phase::Closed,
            Phase::Closed => self.phase = Phase::Discuss,
            _ => self.open_second(),
        }
    }

    /// Undoes the last step, and keeps every vote; false at the beginning.
    pub fn go_backward(&mut self) -> bool {
        match self.phase {
            Phase::Open if !self.is_second => return false,
            Phase::Open => (self.is_second, self.phase) = (false, Phase::Discuss),
            Phase::Discuss => self.phase = Phase::Closed,
            _ => self.phase = Phase::Open,
        }
        true
    }
}

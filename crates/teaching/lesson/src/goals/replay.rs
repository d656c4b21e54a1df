//! Separates a learner's moves from the rest of a run, and replays them one by one.

use faultline_run::{Run, TimedCommand, with_overrides};
use faultline_sim::Time;
use faultline_systems::{Lab, PlacedCommand};

use crate::goals::MAX_MOVES;
use crate::goals::game::GoalSession;
use crate::goals::scope::{Memory, Scope};

/// The most events simulated for one attempt, however many its moves cause. The trace keeps no more
/// than this.
const MAX_EVENTS: u64 = 200_000;

/// The commands that a session's run adds to a starting run. The error names any other difference.
pub fn moves_in(session: &dyn GoalSession, start: &Run) -> Result<Vec<PlacedCommand>, String> {
    let lab = session.lab(0);
    let system = session.system();
    let differs = |what: &str| Err(format!("its {what} differs from the goal's"));
    if system.name != start.system {
        return differs("system");
    } else if session.pane_count() != 1 {
        return differs("number of panes");
    } else if session.seed() != start.seed {
        return differs("seed");
    } else if session.code() != start.code {
        return differs("program");
    }
    let pane_params = start.panes.first().map_or(&[][..], |pane| &pane.set);
    let values = system
        .values(&with_overrides(&start.params, pane_params))
        .map_err(|why| why.to_string())?;
    let mut names = values.specs().iter().map(|spec| spec.name);
    if let Some(name) = names.find(|name| values.get(name) != lab.values().get(name)) {
        return differs(&format!("parameter {name}"));
    }
    if values != *lab.values() && system.takes_design() {
        return differs("design");
    }
    let mut start_commands = start.commands.iter().peekable();
    let mut moves = Vec::new();
    for command in lab.commands() {
        let at = command.at.as_nanos();
        match start_commands.next_if(|expected| expected.at <= at) {
            Some(expected)
                if expected.at == at
                    && lab.normal_form(&expected.text) == lab.normal_form(&command.text) => {}
            None if at >= start.at => moves.push(command),
            _ => return differs("timeline"),
        }
    }
    match start_commands.next() {
        Some(_) => differs("timeline"),
        None if moves.len() > MAX_MOVES => Err(format!("it has more than {MAX_MOVES} moves")),
        None => Ok(moves),
    }
}

/// A copy of a session's run, in which each move is placed only when its time has come. That way,
/// it can be checked against the state in which it was made.
pub(crate) struct Replay {
    pub lab: Lab,
    pub memory: Memory,
    pub moves: Vec<TimedCommand>,
    moves_made: usize,
}

impl Replay {
    pub fn new(session: &dyn GoalSession, start: &Run) -> Result<Self, String> {
        let placed = moves_in(session, start)?;
        let mut lab = session.lab(0).clone();
        // Rewind to before the moves, and only then remove them. Removing a move behind the cursor
        // would replay the run without it, which a Python program's tape has not recorded.
        seek(&mut lab, Time::from_nanos(start.at.saturating_sub(1)))?;
        for command in placed.iter().rev() {
            lab.remove(command.id);
        }
        seek(&mut lab, Time::from_nanos(start.at))?;
        let timed = |command: PlacedCommand| TimedCommand::new(command.at.as_nanos(), command.text);
        Ok(Self {
            memory: Memory::new(&lab),
            moves: placed.into_iter().map(timed).collect(),
            moves_made: 0,
            lab,
        })
    }

    /// An attempt that has no moves yet.
    pub fn of(mut lab: Lab, begins: Time) -> Result<Self, String> {
        seek(&mut lab, begins)?;
        Ok(Self {
            memory: Memory::new(&lab),
            moves: Vec::new(),
            moves_made: 0,
            lab,
        })
    }

    pub fn scope(&self) -> Scope<'_> {
        self.scope_at(&self.lab)
    }

    /// The same attempt at the cursor of another copy of its run.
    pub fn scope_at<'a>(&'a self, lab: &'a Lab) -> Scope<'a> {
        self.memory.scope(lab, &self.moves[..self.moves_made])
    }

    pub fn next_move(&self) -> Option<&TimedCommand> {
        self.moves.get(self.moves_made)
    }

    /// The next move, if its time has come.
    pub fn due_move(&self) -> Option<&str> {
        let due = self
            .next_move()
            .filter(|command| command.at == self.lab.now().as_nanos());
        due.map(|command| command.text.as_str())
    }

    /// Makes the move that is due.
    pub fn make(&mut self) -> Result<(), String> {
        let now = self.lab.now();
        let text = &self.moves[self.moves_made].text;
        let id = self.lab.insert(now, text).map_err(|why| why.0)?;
        seek(&mut self.lab, now)?;
        self.moves_made += 1;
        match self.lab.command(id).and_then(|command| command.refused) {
            Some(why) => Err(format!("\"{text}\" has no effect: {why}")),
            None => Ok(()),
        }
    }
}

pub(crate) fn seek(lab: &mut Lab, to: Time) -> Result<(), String> {
    if lab.seek(to, MAX_EVENTS).reached && lab.last_entry() <= MAX_EVENTS {
        Ok(())
    } else {
        Err(format!("the run takes more than {MAX_EVENTS} events"))
    }
}

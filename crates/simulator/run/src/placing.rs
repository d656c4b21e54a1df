//! Inserts a run's commands into the timelines of its panes (the variants that run side by side).

use faultline_runtime::Lab;
use faultline_sim::Time;

use crate::error::RunError;
use crate::run::{Pane, Panes, TimedCommand};

/// The maximum number of passes that retry refused commands after others were placed. Each pass
/// makes at least one more node known, and systems add few nodes.
const MAX_PASSES: u32 = 32;

/// One pane of a session.
pub struct SessionPane {
    /// The pane's name and parameter overrides.
    pub pane: Pane,
    /// Its run.
    pub lab: Lab,
}

/// A command on the timelines.
pub struct Placed {
    /// Unique within the session.
    pub id: u64,
    /// When it applies.
    pub at: Time,
    /// Its normal form.
    pub text: String,
    /// The panes it is meant for.
    pub panes: Panes,
    /// Its ID in each pane; `None` if it is not meant for that pane, or names a node that the pane
    /// lacks.
    pub in_panes: Vec<Option<u64>>,
}

impl Placed {
    /// Converts it back to the form that a run stores.
    pub fn command(&self) -> TimedCommand {
        TimedCommand {
            at: self.at.as_nanos(),
            text: self.text.clone(),
            panes: self.panes,
        }
    }
}

/// A command that is refused even after the others have been placed.
pub struct Refusal {
    /// Index of the command.
    pub index: usize,
    /// The pane that refuses it.
    pub pane: usize,
    /// The reason for the refusal.
    pub error: RunError,
}

/// Inserts a command into each of its panes that accepts it, since panes may have different nodes.
/// Cursors after the command's time may move.
///
/// # Errors
/// The first pane that refuses it, and why, if all do.
pub fn place(
    panes: &mut [SessionPane],
    id: u64,
    given: &TimedCommand,
) -> Result<Placed, (usize, RunError)> {
    let at = Time::from_nanos(given.at);
    let mut in_panes = vec![None; panes.len()];
    let mut refusal = None;
    for index in (0..panes.len()).filter(|&pane| given.panes.contain(pane)) {
        match panes[index].lab.insert(at, &given.text) {
            Ok(id) => in_panes[index] = Some(id),
            Err(why) => drop(refusal.get_or_insert((index, why))),
        }
    }
    match refusal {
        Some((index, why)) if in_panes.iter().all(Option::is_none) => {
            let pane = (panes.len() > 1).then(|| panes[index].pane.id.clone());
            let error = RunError::Command {
                at,
                text: given.text.clone(),
                pane,
                why,
            };
            Err((index, error))
        }
        _ => Ok(Placed {
            id,
            at,
            text: normal_text(panes, &in_panes, &given.text),
            panes: given.panes,
            in_panes,
        }),
    }
}

/// Places commands, in this order. A command may need a later one, as "crash D" at one second
/// needs "add D" at two: a node is known from the start if it ever joins.
///
/// # Errors
/// The first command that cannot be placed.
pub fn place_all(
    panes: &mut [SessionPane],
    first_id: u64,
    commands: &[TimedCommand],
) -> Result<Vec<Placed>, Refusal> {
    let place_one = |index: usize, panes: &mut [SessionPane]| {
        let refused = |(pane, error)| Refusal { index, pane, error };
        place(panes, first_id + index as u64, &commands[index]).map_err(refused)
    };
    let is_in_all_its_panes = |index: usize, placed: &Placed| {
        let mut ids = placed.in_panes.iter().enumerate();
        ids.all(|(pane, id)| id.is_some() || !commands[index].panes.contain(pane))
    };
    let mut placed: Vec<Option<Placed>> = commands.iter().map(|_| None).collect();
    let mut in_order = true;
    for pass in 0.. {
        let mut refusal = None;
        let mut progress = false;
        let mut any_partly_placed = false;
        for (index, slot) in placed.iter_mut().enumerate() {
            // A pane that refused a command may accept it once others have been placed.
            let before = match slot {
                Some(command) if is_in_all_its_panes(index, command) => continue,
                Some(command) => {
                    let count = command.in_panes.iter().flatten().count();
                    take_out(panes, &command.in_panes);
                    count
                }
                None => 0,
            };
            match place_one(index, panes) {
                Ok(command) => {
                    progress |= command.in_panes.iter().flatten().count() > before;
                    any_partly_placed |= !is_in_all_its_panes(index, &command);
                    *slot = Some(command);
                }
                Err(error) => drop(refusal.get_or_insert(error)),
            }
        }
        let should_retry = progress && pass < MAX_PASSES;
        match refusal {
            Some(refusal) if !should_retry => return Err(refusal),
            None if !any_partly_placed || !should_retry => break,
            _ => in_order = false,
        }
    }
    if !in_order {
        // Place all commands again in order, because among equal times the last placed applies
        // last.
        for (index, slot) in placed.iter_mut().enumerate() {
            take_out(
                panes,
                &slot
                    .take()
                    .map(|command| command.in_panes)
                    .unwrap_or_default(),
            );
            *slot = Some(place_one(index, panes)?);
        }
    }
    let mut sorted = Vec::with_capacity(placed.len());
    placed
        .into_iter()
        .flatten()
        .for_each(|command| keep_in_order(&mut sorted, command));
    Ok(sorted)
}

/// Places the commands of a run that has one pane.
///
/// # Errors
/// The first command that cannot be placed.
pub fn place_on(lab: Lab, commands: &[(u64, String)]) -> Result<Lab, RunError> {
    let pane = Pane::default();
    let mut panes = vec![SessionPane { pane, lab }];
    let commands = commands.iter();
    let commands: Vec<_> = commands
        .map(|(at, text)| TimedCommand::new(*at, text.clone()))
        .collect();
    place_all(&mut panes, 1, &commands).map_err(|refusal| refusal.error)?;
    Ok(panes.swap_remove(0).lab)
}

/// Adds a command after all that apply before it or at the same time.
pub fn keep_in_order(placed: &mut Vec<Placed>, command: Placed) {
    let index = placed.partition_point(|other| other.at <= command.at);
    placed.insert(index, command);
}

/// Removes a command from every pane that has it.
pub fn take_out(panes: &mut [SessionPane], in_panes: &[Option<u64>]) {
    for (pane, id) in panes.iter_mut().zip(in_panes) {
        if let Some(id) = id {
            pane.lab.remove(*id);
        }
    }
}

/// A command's normal form, according to the first pane that has it.
fn normal_text(panes: &[SessionPane], in_panes: &[Option<u64>], given: &str) -> String {
    let mut both = panes.iter().zip(in_panes);
    let found = both.find_map(|(pane, id)| pane.lab.command((*id)?));
    found.map_or_else(|| given.trim().to_owned(), |command| command.text)
}

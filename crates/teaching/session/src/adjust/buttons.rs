//! Adapts a lesson's failure buttons, which are written for its opening run, to other clusters.

use faultline_run::{Action, Panes, Run, RunError, TimedCommand};
use faultline_sim::{Span, Time};
use faultline_systems::CommandError;
use faultline_systems::commands::{FaultVerb, Words};

use super::cluster::Cluster;
use super::origin::by_name;
use super::pane_run::{PaneRun, merge};
use crate::Session;

impl Session {
    /// Like [`Session::act_in`], in a cluster that may differ from the lesson's opening. A missing
    /// node is replaced by another, unless the button's label names it.
    ///
    /// # Errors
    /// The cluster lacks the nodes to do what the label says; nothing is changed then.
    pub fn act_adjusted(&mut self, panes: Panes, action: &Action) -> Result<Span, RunError> {
        let Some(lesson) = self.lesson().filter(|_| action.run.is_none()) else {
            return self.act_in(panes, action);
        };
        self.check_panes(panes)?;
        let settings = Action {
            commands: Vec::new(),
            ..action.clone()
        };
        let opening = lesson.opening.after(Panes::All, &settings);
        let mut run = self.edits().after(panes, &settings);
        if !action.set.is_empty() {
            self.fit(&mut run)?;
        }
        for command in self.button_commands(panes, action, &opening, &run)? {
            run.place(command);
        }
        self.go_to(&run)?;
        Ok(action.play.parse().unwrap_or(Span::ZERO))
    }

    fn button_commands(
        &self,
        panes: Panes,
        action: &Action,
        opening: &Run,
        run: &Run,
    ) -> Result<Vec<TimedCommand>, RunError> {
        let sources = PaneRun::all(self.system(), opening)?;
        let mut targets = PaneRun::all(self.system(), run)?;
        let mut refusal = None;
        for (index, target) in targets.iter_mut().enumerate() {
            let new = Cluster::at(target, run.at);
            target.commands.clear();
            let clusters = sources.iter().map(|source| Cluster::at(source, opening.at));
            if panes.contain(index)
                && let Some(old) = clusters.max_by_key(|cluster| cluster.names.len())
            {
                match translate(action, run.at, old, new) {
                    Ok(commands) => target.commands = commands,
                    Err(error) => refusal = Some(error),
                }
            }
        }
        let commands = merge(&targets);
        refusal
            .filter(|_| commands.is_empty())
            .map_or(Ok(commands), Err)
    }
}

fn translate(
    action: &Action,
    at: u64,
    mut old: Cluster,
    mut new: Cluster,
) -> Result<Vec<TimedCommand>, RunError> {
    let mut substitutes = Vec::new();
    let mut commands = Vec::new();
    for text in &action.commands {
        let translated = by_name(text, &old, &new)
            .or_else(|| substitute(text, action, &mut substitutes, &old, &new));
        old.apply(at, text);
        if let Some(command) = translated.and_then(|text| new.apply(at, &text)) {
            commands.push(command);
        } else if commands.is_empty() || TimedCommand::new(at, text).is_fault() {
            // Refuse the button if its first command or a fault cannot be placed. Any other command
            // is only a request that shows the fault's effect, so it can be left out.
            let too_small = || CommandError("the cluster has too few nodes".to_owned());
            return Err(RunError::Command {
                at: Time::from_nanos(at),
                text: text.clone(),
                pane: None,
                why: new.lab.normal_form(text).err().unwrap_or_else(too_small),
            });
        }
    }
    Ok(commands)
}

/// Replaces missing nodes with others that the button leaves alone, and records them in `chosen`.
fn substitute(
    text: &str,
    action: &Action,
    chosen: &mut Vec<(usize, usize)>,
    old: &Cluster,
    new: &Cluster,
) -> Option<String> {
    if Words::split(text).is(FaultVerb::Partition) {
        return None;
    }
    old.rename(text, &mut |node| {
        let earlier = chosen.iter().find(|(missing, _)| *missing == node);
        if let Some(known) = new
            .corresponding_node(old, node)
            .or(earlier.map(|(_, peer)| *peer))
        {
            return Some(new.names[known].clone());
        }
        let name = &old.names[node];
        // A label may refer to `node2` as "node 2", so look for the bare number too.
        let number = name.trim_start_matches(char::is_alphabetic);
        if mentions(&action.label, name) || mentions(&action.label, number) {
            return None;
        }
        let peer = new.peers(old, node).rev().find(|peer| {
            chosen.iter().all(|(_, taken)| taken != peer)
                && !action
                    .commands
                    .iter()
                    .any(|text| mentions(text, &new.names[*peer]))
        })?;
        chosen.push((node, peer));
        Some(new.names[peer].clone())
    })
}

fn mentions(text: &str, name: &str) -> bool {
    !name.is_empty()
        && text
            .split(|c: char| !c.is_alphanumeric())
            .any(|word| word == name)
}

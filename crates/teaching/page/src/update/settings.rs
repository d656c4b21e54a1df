//! The reader's changes to settings, from the start of the run or only from now on.

use faultline_run::{Panes, Run, RunError, TimedCommand};
use faultline_session::Session;
use faultline_sim::Time;
use faultline_systems::Value;
use faultline_view::sentences;

use crate::LessonState;
use crate::experiment::Appearance;
use crate::panel::Panel;
use crate::settings::{Change, Key, SettingCommand, latency};
use crate::state::ViewChoice;

/// A notice of how a change of setting affected the run's commands, with the run that it is about.
pub(crate) struct SettingsNotice {
    words: String,
    run: Run,
}

impl LessonState {
    /// Describes how the last change of a setting affected the run's commands, until the run
    /// changes again.
    pub fn settings_notice(&self) -> Option<&str> {
        let notice = self.settings_notice.as_ref()?;
        (notice.run == without_cursor(self.session())).then_some(&notice.words)
    }

    /// The runs that a shared setting or a command changes.
    pub fn target_panes(&self) -> Panes {
        self.selection.target(self.session())
    }

    /// Applies a change of setting from the start of the run. If it is refused, the *Settings* tab
    /// shows why beside the control.
    pub(super) fn adjust(&mut self, change: Change) {
        let Change { key, panes, .. } = change;
        if self.is_leading_in() && self.step_control().is_some() {
            self.finish_lead_in();
        }
        if change.value.is_ok() {
            self.note_control(change.is_from_step);
        }
        let outcome = change.value.and_then(|value| {
            let revisable = change.is_live.then_some((key, panes, value));
            self.replay(revisable, |session| {
                session.check_panes(panes)?;
                let run = with_setting(session, key, panes, value, change.until);
                Ok(session.adjust_to(run)?.notice())
            })
        });
        if let (Ok(()), Panes::Only(pane)) = (&outcome, panes) {
            self.stage_view.choose(ViewChoice::Follow(pane));
        }
        if self.panels.open() != Some(Panel::Settings) {
            self.status.report(outcome.clone());
        }
        let invalid = outcome.err().map(|why| (key.spec().name, why));
        self.status.set_invalid_parameter(invalid);
    }

    /// Moves the last change of a setting from the start of the run to the cursor.
    pub(super) fn apply_only_from_now(&mut self) {
        let Some((key, panes, value)) = self.take_back_setting() else {
            return;
        };
        let Some(setter) = key.command(self.session()) else {
            return;
        };
        let outcome = self.set_from_now(panes, &setter, &value.to_string());
        let invalid = outcome.err().map(|why| (key.spec().name, why));
        self.status.set_invalid_parameter(invalid);
    }

    /// Makes a change with a control that is drawn on the stage, and so belongs to the run in view.
    pub(super) fn set_on_stage(&mut self, name: String, value: String) {
        let compared = self.session().compared_params();
        let panes = if compared.iter().any(|spec| spec.name == name) {
            Panes::Only(self.stage_view.followed(self.session()))
        } else {
            self.target_panes()
        };
        let params = [(name, value)];
        let outcome = self.replay(None, |session| Ok(session.adjust(panes, &params)?.notice()));
        self.status.report(outcome);
        // Show the notice as a refusal, since the *Settings* tab, where it belongs, may be closed.
        if let Some(notice) = self.settings_notice.take() {
            self.status.refuse(notice.words);
        }
    }

    pub(super) fn set_seed(&mut self, seed: u64) {
        let outcome = self.replay(None, |session| Ok(session.adjust_seed(seed)?.notice()));
        self.status.report(outcome);
    }

    /// Makes a change that starts the run again, and shows a run that it has affected.
    fn replay(
        &mut self,
        revisable: Option<(Key, Panes, Value)>,
        change: impl FnOnce(&mut Session) -> Result<Option<String>, RunError>,
    ) -> Result<(), String> {
        self.walkthrough.intervene();
        self.status.set_invalid_parameter(None);
        self.settings_notice = None;
        let pending = self.experiment.unchanged_panes.take();
        let before = pending.unwrap_or_else(|| self.appearances());
        let notice = self.replay_as_experiment(revisable, change);
        let notice = notice.map_err(|error| error.to_string())?;
        self.settings_notice = notice.map(|words| SettingsNotice {
            words,
            run: without_cursor(self.session()),
        });
        self.experiment.unchanged_panes = Some(before);
        self.show_affected_pane();
        Ok(())
    }

    /// Switches to a pane that the last change affected, if the current one was not. It waits until
    /// the runs have caught up with the cursor, since they cannot be compared before.
    pub(super) fn show_affected_pane(&mut self) {
        let is_settled = self.session().is_settled();
        let Some(before) = self.experiment.unchanged_panes.take_if(|_| is_settled) else {
            return;
        };
        let after = self.appearances();
        let is_affected = |pane: &usize| before.get(*pane) != after.get(*pane);
        if !is_affected(&self.stage_view.followed(self.session()))
            && let Some(pane) = (0..after.len()).find(is_affected)
        {
            self.stage_view.choose(ViewChoice::Follow(pane));
        }
    }

    /// Each pane's fingerprint, and the description of its cluster.
    fn appearances(&self) -> Vec<Appearance> {
        let session = self.session();
        let appearance = |pane: usize| {
            let words = sentences::mechanism(&self.playback.view(pane));
            (session.lab(pane).fingerprint(), words)
        };
        let count = session.pane_count();
        (0..count).filter(|_| count > 1).map(appearance).collect()
    }

    fn set_from_now(
        &mut self,
        panes: Panes,
        setter: &SettingCommand,
        value: &str,
    ) -> Result<(), String> {
        self.walkthrough.intervene();
        let session = self.session();
        let text = setter.text(value);
        let now = session.now();
        // Replace an earlier change of this setting at the same time, so that several changes
        // during one pause leave one mark on the timeline.
        let replaced = session.commands().into_iter().rfind(|command| {
            command.at == now
                && setter.matches(command.words())
                && session.panes_of(command.id) == Some(panes)
        });
        let placed = self.playback.change(|session| match replaced {
            Some(command) => session.edit_in(panes, command.id, now, &text),
            None => session.insert_in(panes, now, &text),
        });
        let id = placed.map_err(|error| match error {
            RunError::Command { why, .. } => why.to_string(),
            error => error.to_string(),
        })?;
        self.take_back_if_refused(id)?;
        // Playing on would show a class the answer to its question.
        if !(self.is_presenting() && self.walkthrough.awaits_answer(self.session())) {
            self.play_on_unless_held();
        }
        Ok(())
    }
}

/// The session's run with another setting from the start, before its commands are adapted.
pub(crate) fn with_setting(
    session: &Session,
    key: Key,
    panes: Panes,
    value: Value,
    until: Option<Time>,
) -> Run {
    let text = value.to_string();
    match key.command(session) {
        Some(setter) => with_value_from_start(session, key, panes, &setter, text, until),
        None if key.spec().name == latency::PARAM => with_latency(session, key, panes, value),
        None => {
            let mut run = session.edits();
            run.set(panes, &[(key.spec().name.to_owned(), text)]);
            run
        }
    }
}

pub(crate) fn without_cursor(session: &Session) -> Run {
    Run {
        at: 0,
        ..session.edits()
    }
}

/// Whether a system's network loses messages even without a command.
fn has_built_in_loss(session: &Session, panes: Panes) -> bool {
    let without_commands = Run {
        commands: Vec::new(),
        ..session.edits()
    };
    let labs = session.labs_of(&without_commands).unwrap_or_default();
    let mut changed = labs
        .iter()
        .enumerate()
        .filter(|(pane, _)| panes.contain(*pane));
    changed.any(|(_, lab)| lab.kernel().network().default_link().loss_percent > 0.0)
}

/// The run with another latency from the start, which stays constant if a command had made it so.
fn with_latency(session: &Session, key: Key, panes: Panes, value: Value) -> Run {
    let start = Some(Time::ZERO);
    let mut run = with_value_from_start(
        session,
        key,
        panes,
        &latency::COMMAND,
        value.to_string(),
        start,
    );
    let mut changed = (0..session.pane_count()).filter(|pane| panes.contain(*pane));
    if let Value::Span(span) = value
        && changed.any(|pane| latency::opening(session.lab(pane)).is_some())
    {
        run.commands
            .insert(0, latency::opening_command(panes, span));
    }
    run
}

/// The run in which a setting that has a command holds one value from the start up to the cursor,
/// or `until` a later time.
fn with_value_from_start(
    session: &Session,
    key: Key,
    panes: Panes,
    setter: &SettingCommand,
    value: String,
    until: Option<Time>,
) -> Run {
    let mut run = session.edits();
    let until = until.map_or(run.at, Time::as_nanos);
    for command in std::mem::take(&mut run.commands) {
        if command.at > until || !setter.matches(command.words()) {
            run.commands.push(command);
            continue;
        }
        let keeps = |pane: &usize| command.panes.contain(*pane) && !panes.contain(*pane);
        for pane in (0..session.pane_count()).filter(keeps) {
            run.commands.push(TimedCommand {
                panes: Panes::Only(pane),
                ..command.clone()
            });
        }
    }
    match key {
        Key::Param(spec) => run.set(panes, &[(spec.name.to_owned(), value)]),
        Key::Size(_) if value == "1" => {}
        Key::Loss if value == "0" && !has_built_in_loss(session, panes) => {}
        _ => run.place(TimedCommand {
            panes,
            ..TimedCommand::new(0, setter.text(&value))
        }),
    }
    run
}

//! Handling intents from the parts of the workspace.

use faultline_session::reader::console::Staged;
use faultline_sim::Time;
use faultline_view::Selection;
use faultline_view::arrangement::Shown;

use crate::activity::Entry;
use crate::intent::{Intent, Selected};
use crate::panel::Panel;
use crate::state::ViewChoice;
use crate::{Effect, LessonState, Region};

impl LessonState {
    fn show_staged(&mut self, staged: Staged) {
        match staged {
            Staged::Experiment => self.stage_view.choose(ViewChoice::Show(Shown::Result)),
            Staged::Cluster {
                replaces_experiment,
            } => {
                // The terminal's guides assume that commands are answered in real time.
                self.playback.set_slow_motion(false);
                self.playback.set_speed(1.0);
                if replaces_experiment {
                    self.stage_view.choose(ViewChoice::Show(Shown::Mechanism));
                }
            }
        }
    }

    pub(super) fn handle_intent(&mut self, intent: Intent) {
        match intent {
            Intent::Select(selected) => self.select(selected),
            Intent::OpenFaultMenu(selected, anchor) => self.open_popover(selected, None, anchor),
            Intent::Prompt(command, anchor) => {
                self.open_popover(Selected::default(), Some(command), anchor);
            }
            Intent::MoveKey(pane, key_move) => self.move_key(pane, &key_move),
            Intent::Cut(is_partitioning) => {
                self.playback.pause();
                self.selection.set_partitioning(is_partitioning);
                self.stage_view.watch();
                self.emit(Effect::Reveal(Region::PartitionControls));
            }

            Intent::Inject(text) => self.inject(&text),
            Intent::Place { at, text } => _ = self.place(at.map(Time::from_nanos), &text),
            Intent::Edit { id, at, text } => {
                let panes = self.selection.target_of_command(self.session(), id);
                let at = Time::from_nanos(at);
                self.try_change(|session| session.edit_in(panes, id, at, &text));
            }
            Intent::Remove(id) => {
                let panes = self.selection.target_of_command(self.session(), id);
                self.try_change(|session| session.remove_in(panes, id));
            }
            Intent::Set(name, value) => self.set_on_stage(name, value),
            Intent::Adjust(change) => self.adjust(*change),
            Intent::Slide(change) => {
                self.begin_drag();
                self.adjust(*change);
            }
            Intent::Release => self.end_drag(),
            Intent::OnlyFromNow => self.apply_only_from_now(),
            Intent::Ask(question) => self.ask(question),
            Intent::Seed(seed) => self.set_seed(seed),
            Intent::Act(action) => self.act(&action),
            Intent::Start(run) => {
                self.playback.show_key(None);
                self.start_scenario(&run);
            }

            Intent::Seek(at) => self.seek(Time::from_nanos(at)),
            Intent::ShowMoment { pane, at } => {
                self.stage_view.choose(ViewChoice::Follow(pane));
                self.stage_view.watch();
                self.seek(Time::from_nanos(at));
            }
            Intent::Until(check) => self.playback.search(self.search.look_for(check)),
            Intent::Hold => self.playback.pause(),
            Intent::Staged(staged) => self.show_staged(staged),

            Intent::Onward => self.go_onward(),
            Intent::Step(step) => {
                self.panels.set_modal(None);
                self.go_to_step(step);
            }
            Intent::Puzzle(puzzle) => {
                self.clear_stage();
                self.activity.enter(Entry::Puzzle(puzzle));
            }

            Intent::Code(code) => self.run_program(&code),
            Intent::Tested(tested) => self.note_tests(*tested),
            Intent::Counterexample(run, case) => self.show_failed_test(&run, *case),
            Intent::CaseJudged(result) => self.note_case_result(*result),
            Intent::ShowEvidence => self.show_evidence(),
            Intent::LeaveCase => self.leave_case(),
            Intent::ShowCall { node, at, entry } => {
                self.show_call(node, Time::from_nanos(at), entry)
            }
            Intent::ProgramFailed => self.show_program_error(),
            Intent::LinkedProgramReplaced => {
                self.exercise.note_graded_error(self.playback.session())
            }
            Intent::Saw(code) => self.note_program_seen(&code),
            Intent::CloseCode => self.close_protocol(),

            Intent::Show(Panel::Faults) if self.selection.popover().is_some() => {
                self.toggle_panel(Panel::Faults);
            }
            Intent::Show(Panel::Code) => self.show_code(),
            Intent::Show(panel) => self.panels.show(panel),
            Intent::Exploring(is_exploring) => {
                self.panels.set_exploring(is_exploring);
                // If a goal began during the search, close the tools, since it allows only its own
                // moves.
                if self.activity.has_stage() && !self.content.is_playground() {
                    self.panels.close_if(|panel| !panel.is_text());
                }
            }
            Intent::Refuse(why) => self.status.refuse(why),
            Intent::Say(words) => self.status.announce(words),
        }
    }

    fn select(&mut self, selected: Selected) {
        if selected.what == Selection::None {
            self.dismiss_popover();
        } else {
            self.close_popover();
            // Pause, so that the selection can be inspected.
            self.playback.pause();
        }
        let has_inspector = matches!(self.panels.open(), Some(Panel::Faults | Panel::Inspect(_)));
        if matches!(selected.what, Selection::Mark(_)) && !has_inspector {
            self.panels.show(Panel::Faults);
        }
        self.status.clear_refusal();
        self.selection.select(selected);
    }
}

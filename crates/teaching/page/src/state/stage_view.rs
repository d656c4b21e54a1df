//! The stage's view: the mechanism, the results or both.

use faultline_session::Session;
use faultline_view::View;
use faultline_view::arrangement::Shown;

use crate::playback::Playback;

/// The inputs that decide which view the stage shows: the reader's choices, the step and the
/// available space.
#[derive(Debug, Default)]
pub struct StageView {
    has_room: bool,
    /// Both pictures fit in smaller type, which is used only if the presenter or a story has
    /// chosen both.
    can_shrink: bool,
    /// The reader is watching the run rather than reading a step's result.
    is_live: bool,
    /// The view of the step that a playing one leads to.
    destination: Option<Shown>,
    chosen: Option<Shown>,
    /// The page has opened on a comparison, whose results come first where only one picture fits.
    leads_with_results: bool,
    pane: Option<usize>,
    shows_every_pane: bool,
}

/// A press on the switch above the stage.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ViewChoice {
    /// Another view.
    Show(Shown),
    /// The mechanism of another pane.
    Follow(usize),
}

impl StageView {
    /// Whether the stage is large enough to show the mechanism and the results together.
    pub fn has_room(&self) -> bool {
        self.has_room
    }

    /// Whether the reader can choose to see them together.
    pub fn offers_both(&self) -> bool {
        self.has_room || self.can_shrink
    }

    /// The view.
    pub fn shown(&self, playback: &Playback) -> Shown {
        self.shown_for(playback.session(), &playback.view(0))
    }

    fn shown_for(&self, session: &Session, view: &View) -> Shown {
        if !view.has_results() {
            return Shown::Mechanism;
        }
        let chosen = self
            .chosen
            .filter(|shown| self.offers_both() || *shown != Shown::Both)
            .or((self.leads_with_results && !self.has_room).then_some(Shown::Result));
        chosen.unwrap_or_else(|| {
            // While a step plays, use the next step's view, so that a chart that it shows beside
            // the mechanism is seen growing from the start.
            let mut staging = session.staging();
            staging.view = self.destination.unwrap_or(staging.view);
            let is_scene = (session.current_step()).is_some_and(|step| step.scene.is_some());
            staging.shown(self.has_room || self.can_shrink && is_scene, self.is_live)
        })
    }

    /// The pane whose mechanism is shown.
    pub fn followed(&self, session: &Session) -> usize {
        let chosen = self.pane.filter(|pane| *pane < session.pane_count());
        chosen.unwrap_or_else(|| match self.destination {
            Some(_) => session.playing_pane(),
            None => session.followed_pane(),
        })
    }

    /// Whether the other panes' mechanisms are shown beside the followed pane's.
    pub fn shows_every_pane(&self) -> bool {
        self.shows_every_pane
    }

    pub(crate) fn set_shows_every_pane(&mut self, shows: bool) {
        self.shows_every_pane = shows;
    }

    /// Whether the stage shows another picture than the one that the step's text is about.
    pub(crate) fn differs_from_step(&self, playback: &Playback) -> bool {
        let as_written = Self {
            has_room: self.has_room,
            can_shrink: self.can_shrink,
            ..Self::default()
        };
        let picture = |view: &Self| (view.shown(playback), view.followed(playback.session()));
        picture(self) != picture(&as_written)
    }

    /// Returns whether the value has changed.
    pub(crate) fn set_has_room(&mut self, has_room: bool) -> bool {
        std::mem::replace(&mut self.has_room, has_room) != has_room
    }

    /// Returns whether the value has changed.
    pub(crate) fn set_can_shrink(&mut self, can_shrink: bool) -> bool {
        std::mem::replace(&mut self.can_shrink, can_shrink) != can_shrink
    }

    pub(crate) fn set_live(&mut self, is_live: bool) {
        self.is_live = is_live;
    }

    pub(crate) fn set_destination(&mut self, view: Option<Shown>) {
        self.destination = view;
    }

    pub(crate) fn choose(&mut self, choice: ViewChoice) {
        match choice {
            ViewChoice::Show(shown) => self.chosen = Some(shown),
            ViewChoice::Follow(pane) => self.pane = Some(pane),
        }
    }

    /// Goes on to the next view.
    pub(crate) fn cycle(&mut self, playback: &Playback) {
        self.chosen = Some(match self.shown(playback) {
            Shown::Both => Shown::Mechanism,
            Shown::Mechanism => Shown::Result,
            Shown::Result if self.offers_both() => Shown::Both,
            Shown::Result => Shown::Mechanism,
        });
    }

    /// Switches to watching the run, which makes sure that the mechanism is visible.
    pub(crate) fn watch(&mut self) {
        self.is_live = true;
        self.leads_with_results = false;
        self.chosen.take_if(|shown| *shown == Shown::Result);
    }

    /// Shows the results unless both pictures fit, or the reader has chosen.
    pub(crate) fn prefer_results(&mut self) {
        if !self.has_room {
            self.chosen.get_or_insert(Shown::Result);
        }
    }

    /// Like `prefer_results`, for a stage that has yet to be measured.
    pub(crate) fn lead_with_results(&mut self) {
        self.leads_with_results = true;
    }

    /// Resets the reader's choices, so that a new step is shown as its author meant it.
    pub(crate) fn begin_step(&mut self) {
        *self = Self {
            has_room: self.has_room,
            can_shrink: self.can_shrink,
            ..Self::default()
        };
    }
}

#[cfg(test)]
mod tests {
    use faultline_lesson::Course;
    use faultline_run::Run;

    use super::*;

    fn playback(system: &str) -> Playback {
        let session = Session::open(&Course::default(), Run::of_system(system, 1)).unwrap();
        Playback::new(session, 1.0)
    }

    #[test]
    fn a_choice_holds_while_it_fits_and_until_the_next_step() {
        let playback = playback("bully");
        let mut view = StageView::default();
        assert_eq!(view.shown(&playback), Shown::Result);
        view.set_has_room(true);
        let seen = [(); 3].map(|()| {
            view.cycle(&playback);
            view.shown(&playback)
        });
        assert_eq!(seen, [Shown::Mechanism, Shown::Result, Shown::Both]);

        view.set_has_room(false);
        view.watch();
        assert_eq!(view.shown(&playback), Shown::Mechanism);
        view.choose(ViewChoice::Follow(3));
        assert_eq!(
            view.followed(playback.session()),
            0,
            "there is no such pane"
        );
        view.begin_step();
        assert_eq!(view.shown(&playback), Shown::Result);
        let shown = view.shown_for(playback.session(), &View::default());
        assert_eq!(shown, Shown::Mechanism, "it has no results");
    }
}

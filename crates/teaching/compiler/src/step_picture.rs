//! The picture that a reader sees beside a step's text: the run's, the goal's or the sweep's.

use faultline_lesson::goals::Goal;
use faultline_session::Session;
use faultline_view::View;
use faultline_view::arrangement::Shown;
use faultline_view::display::{DisplayList, Rect, Size};
use faultline_view::mechanism::Focus;

use crate::figures::StepChart;
use crate::screens::{self, Canvas, GOAL_SCREENS, SCREENS, Screen};

/// A step's picture as it first appears, before the reader has done anything.
pub struct StepPicture<'a> {
    /// The lesson's session at this step.
    pub session: &'a Session,
    /// The step's goal, and the session in which an attempt at it begins.
    pub(crate) goal: Option<(&'a Goal, &'a Session)>,
    pub(crate) sweep: Option<&'a StepChart>,
}

impl StepPicture<'_> {
    /// The two screens on which the picture is checked: a laptop and a phone.
    pub fn screens(&self) -> [Screen; 2] {
        if self.goal.is_some() || self.sweep.is_some() {
            [GOAL_SCREENS[0], GOAL_SCREENS[1]]
        } else {
            [SCREENS[0], SCREENS[2]]
        }
    }

    /// The size of the stage on a screen, and what is painted on it.
    pub fn paint(&self, screen: &Screen) -> (Size, Vec<Canvas>) {
        let views = screens::compared_views(self.staged());
        let marks = self.session.focus().marks;
        let canvases = self.paint_as(screen, &views, self.shown(screen), &marks);
        (screen.stage(self.staged()), canvases)
    }

    /// The session whose run is on the stage.
    pub(crate) fn staged(&self) -> &Session {
        self.goal.map_or(self.session, |(_, session)| session)
    }

    pub(crate) fn shown(&self, screen: &Screen) -> Shown {
        let choices = screen.choices(self.staged());
        let goal_view = self.goal.map(|(goal, _)| goal.view);
        goal_view
            .filter(|view| choices.contains(view))
            .unwrap_or(choices[0])
    }

    /// Paints the picture in any view and with any highlights. A sweep has only its chart.
    pub(crate) fn paint_as(
        &self,
        screen: &Screen,
        views: &[View],
        shown: Shown,
        marks: &[String],
    ) -> Vec<Canvas> {
        if let Some(sweep) = self.sweep {
            let size = screen.stage(self.session);
            let mut list = DisplayList::new();
            let mut chart = sweep.curves.chart(Some(sweep.curves.selected()));
            for words in marks {
                chart.highlight(words);
            }
            chart.paint(size, &mut list);
            return vec![Canvas {
                name: "sweep".to_owned(),
                rect: Rect::new(0.0, 0.0, size.width, size.height),
                size,
                list,
            }];
        }
        let focus = match self.goal {
            Some((goal, _)) => self.session.focus_during(goal),
            None => self.session.focus(),
        };
        let focus = Focus {
            marks: marks.to_vec(),
            ..focus
        };
        screen.paint_focused(self.staged(), views, shown, &focus)
    }
}

/// Every text of a picture, in painting order.
pub(crate) fn texts(list: &DisplayList) -> Vec<String> {
    list.texts().into_iter().map(str::to_owned).collect()
}

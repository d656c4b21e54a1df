//! The home page's tour: which lessons it shows, and the live demonstration of one of them on the
//! stage.

use faultline_experiments::demo::{Answerer, DEMOS, Demo, Move};
use faultline_lesson::Course;
use faultline_lesson::goals::Subject;
use faultline_lesson::outline::Outline;
use faultline_run::RunError;
use faultline_session::Session;
use faultline_systems::{Lab, SystemInfo};
use faultline_view::mechanism::{CONTROLS, Focus};

use crate::playback::{HasPlayback, Playback};

/// The demonstration that a visit begins with, if the course has it.
const FIRST_SYSTEM: &str = "bully";

/// The slugs of the lessons on a course's tour: those that it features, or else the seven lessons
/// with demonstrations if it has them all.
pub fn lessons<'a>(course: &Course, outline: &'a Outline) -> Vec<&'a str> {
    let demo_slugs = DEMOS.iter().map(|demo| demo.lesson);
    if outline.featured.is_empty() && demo_slugs.clone().all(|slug| course.lesson(slug).is_some()) {
        demo_slugs.collect()
    } else {
        outline.featured.iter().map(String::as_str).collect()
    }
}

/// A lesson's demonstration. The system must match too, because another course may use the same
/// slug for a different lesson.
pub fn demo_of(course: &Course, slug: &str) -> Option<&'static Demo> {
    let system = &course.lesson(slug)?.opening.system;
    DEMOS
        .iter()
        .find(|demo| demo.lesson == slug && demo.system == system)
}

/// The demonstration that is on the stage first; none if no lesson of the tour has one.
pub fn first_demo(course: &Course, outline: &Outline) -> Option<&'static Demo> {
    let slugs = lessons(course, outline).into_iter();
    slugs
        .filter_map(|slug| demo_of(course, slug))
        .min_by_key(|demo| demo.system != FIRST_SYSTEM)
}

/// A demonstration's session, whose cursor has yet to [settle](Session::settle) at its start.
///
/// # Errors
/// The system refuses the demonstration's run.
pub fn open(demo: &Demo, system: &'static SystemInfo) -> Result<Session, RunError> {
    let mut session = Session::open_among(&[system], &Course::default(), demo.run())?;
    session.seek(demo.start, 0);
    Ok(session)
}

/// A demonstration that is running.
pub struct LiveDemo {
    demo: &'static Demo,
    playback: Playback,
    latest: Option<LatestMove>,
}

/// The visitor's latest move.
struct LatestMove {
    action: Move,
    before: Lab,
    answer: Option<String>,
}

impl LiveDemo {
    /// Creates a demonstration, which is paused until [`play`](Self::play) or the first move.
    pub fn new(demo: &'static Demo, session: Session) -> Self {
        let mut playback = Playback::new(session, demo.speed);
        let hidden = demo.hidden.iter().chain(&[CONTROLS]);
        playback.set_focus(Focus {
            hidden: hidden.map(|part| (*part).to_owned()).collect(),
            ..Focus::default()
        });
        // Only nodes take a click.
        playback.set_clickable(Some(vec![Subject::System]));
        playback.set_slow_motion(false);
        Self {
            demo,
            playback,
            latest: None,
        }
    }

    /// The sentence that introduces the stage, or else says what the visitor did last.
    pub fn caption(&self) -> &str {
        let latest = self.latest.as_ref();
        latest.map_or(self.demo.introduction, |latest| &latest.action.report)
    }

    /// A sentence on the effect of the visitor's latest move, once the stage has shown it.
    pub fn answer(&self) -> Option<&str> {
        self.latest.as_ref()?.answer.as_deref()
    }

    /// The move on the button.
    pub fn suggestion(&self) -> Move {
        self.demo.suggestion(self.lab())
    }

    /// Makes the move on the button.
    pub fn press(&mut self) {
        self.apply_move(self.suggestion());
    }

    /// Makes the move for a node, if it has one.
    pub fn click(&mut self, node: &str) {
        if let Some(chosen) = self.demo.move_on(self.lab(), node) {
            self.apply_move(chosen);
        }
    }

    /// Lets time run on, past the end of the timeline too.
    pub fn play(&mut self) {
        let session = self.playback.session();
        if session.now() >= session.end() && !self.playback.change(Session::extend) {
            self.restart();
        }
        self.playback.play_to_end();
    }

    /// Catches up with the frames that have played.
    pub fn follow(&mut self, answerer: Option<Answerer>) {
        if self.playback.take_played_out() {
            self.play();
        }
        let lab = self.playback.session().lab(0);
        if let (Some(latest), Some(answerer)) = (&mut self.latest, answerer)
            && latest.answer.is_none()
        {
            latest.answer = answerer(self.demo, &latest.action, &latest.before, lab);
        }
    }

    fn lab(&self) -> &Lab {
        self.playback.session().lab(0)
    }

    fn apply_move(&mut self, action: Move) {
        let before = self.lab().untraced();
        let insert = |session: &mut Session| session.insert(session.now(), &action.command);
        if self.playback.change(insert).is_ok() {
            self.latest = Some(LatestMove {
                action,
                before,
                answer: None,
            });
        } else {
            // The run has reached its limit of commands.
            self.restart();
        }
        self.play();
    }

    fn restart(&mut self) {
        if let Ok(session) = open(self.demo, self.playback.session().system()) {
            *self = Self::new(self.demo, session);
        }
    }
}

impl HasPlayback for LiveDemo {
    fn playback(&self) -> &Playback {
        &self.playback
    }

    fn playback_mut(&mut self) -> &mut Playback {
        &mut self.playback
    }
}

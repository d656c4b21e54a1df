//! A lesson as plain data, for the page to show and check. It is compiled from a lesson folder
//! (`lesson.toml`, `lesson.md`) at build time.

use std::sync::Arc;

use faultline_run::error::listed;
use faultline_run::{Action, Panes, Run, RunError};
use faultline_sim::Span;
use faultline_systems::SystemInfo;
use serde::{Deserialize, Serialize};

use crate::annotations::Annotations;
use crate::caption::Caption;
use crate::check::Check;
use crate::glossary::Term;
use crate::goals::Goal;
use crate::incident::Incident;
use crate::parser::article_file;
use crate::path::Path;
use crate::prose::{Block, Inline, Link};
use crate::puzzle::Puzzle;
use crate::question::Question;
use crate::scene::Scene;
use crate::slider::Slider;
use crate::staging::Staging;
use crate::suite::Suite;
use crate::{practice, sweep};

/// The maximum length of a lesson's title, in characters.
pub const MAX_TITLE: usize = 50;
/// The maximum length of a step's narration, in characters. A laptop shows about 300 without
/// scrolling.
pub const MAX_SENTENCE: usize = 1_000;
/// The maximum length of an option, in characters.
pub const MAX_OPTION: usize = 40;
/// The maximum number of options in a question.
pub const MAX_OPTIONS: usize = 4;

/// The whole course.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Course {
    /// Tracks in order.
    pub tracks: Vec<Track>,
    /// Lessons in order of their number.
    pub lessons: Vec<Lesson>,
    /// The terms of the field, in alphabetical order.
    #[serde(default)]
    pub glossary: Vec<Term>,
    /// Selections of lessons. A new learner starts on the first.
    pub paths: Vec<Path>,
    /// Teaching plans. They are like `paths`, but a learner is on one only by choosing it.
    pub plans: Vec<Path>,
}

/// A track of the course, from `lessons/course.toml`.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Track {
    /// Stable name that lessons refer to, e.g. "first-steps".
    pub id: String,
    /// E.g. "First steps".
    pub title: String,
    /// One sentence.
    pub summary: String,
    /// Slugs of its lessons in the order of study. Those not listed follow, by number.
    #[serde(default)]
    pub order: Vec<String>,
}

/// A lesson.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Lesson {
    /// The folder's name, e.g. "05-sharding"; also its address.
    pub slug: String,
    /// From the folder's name, e.g. 5.
    pub number: u32,
    /// The track's id.
    pub track: String,
    /// Its topic, e.g. "Consistent hashing".
    pub title: String,
    /// The question that it answers, e.g. "Where does a key live?"; may be empty.
    #[serde(default)]
    pub subtitle: String,
    /// Slugs of the lessons to take first.
    #[serde(default)]
    pub requires: Vec<String>,
    /// One sentence that says what the reader will learn.
    pub promise: String,
    /// The field's terms for what it teaches, by which the course's search finds it.
    pub teaches: Vec<String>,
    /// The names and definitions of the terms that it teaches or links to.
    #[serde(default)]
    pub terms: Vec<Term>,
    /// Text that a learner who follows a workshop guide may type in the terminal, which then
    /// recommends or opens this lesson: program names such as "client.py", and address prefixes
    /// such as "localhost:700".
    pub hand_outs: Vec<String>,
    /// How long it takes, minutes.
    pub minutes: u32,
    /// The run with which it opens.
    pub opening: Run,
    /// The run that stands for the whole lesson, if that is not the opening.
    #[serde(default)]
    pub reference: Option<Run>,
    /// The names of the parameters that the lesson shows, in order.
    pub controls: Vec<String>,
    /// The parameters that the steps change only to keep clients quiet. A fault search resets them,
    /// because an idle system violates nothing.
    #[serde(default)]
    pub workload: Vec<String>,
    /// Whether its panes are stacked vertically, on a common scale, rather than side by side.
    pub stacked: bool,
    /// How long the timeline is, e.g. "10s"; text, a `Span`.
    pub duration: String,
    /// Virtual seconds per real second when playing, e.g. 0.5.
    pub speed: f64,
    /// How much of the opening plays as the page opens; text, a `Span`. Empty: three seconds' worth.
    #[serde(default)]
    pub lead_in: String,
    /// The time at which the lead-in ends and the cursor jumps to the opening run's time, as the
    /// text of a `Time`. If empty, the lead-in plays right up to that time.
    #[serde(default)]
    pub lead_in_until: String,
    /// How many sentences of the first step's narration are true throughout the lead-in.
    pub lead_in_sentences: usize,
    /// Programs to begin with; none for a lesson without code.
    pub code: Option<Code>,
    /// The introduction before the first step, for readers of the whole lesson as text.
    pub intro: Vec<Block>,
    /// Steps in order. The last one has no button: it is where the lesson ends.
    pub steps: Vec<Step>,
    /// The lesson's failure modes, one click each.
    pub failures: Vec<Action>,
    /// The puzzles, each of which asks the learner to violate a property.
    pub puzzles: Vec<Puzzle>,
    /// The recap, in a few sentences.
    pub remember: Vec<Block>,
    /// Further reading.
    pub reading: Vec<Block>,
    /// For the presenter only.
    pub notes: Vec<Block>,
    /// Whether its system is written in Python, in which case the opening run's program is that
    /// system's `protocol.py`.
    #[serde(default)]
    pub has_protocol: bool,
    /// The closing questions. Those on the "Go deeper" part come last.
    pub questions: Vec<Question>,
    /// The part before "Go deeper", if the lesson is divided.
    pub main_part: Option<MainPart>,
    /// The ids of its [`goals`](Self::goals), which the page needs before it has fetched them.
    pub goal_ids: Vec<String>,
    /// If it is an incident, the id of the step in which the cause is named.
    pub diagnosis: Option<String>,
    /// Set if it has been edited, whether by its course or by a link.
    pub annotations: Option<Annotations>,
    /// The encoded story from which the lesson was built; none for a lesson of the course.
    #[serde(skip)]
    pub story: Option<String>,
    /// The suites in `tests.toml`; see [`Lesson::suite`]. The page fetches them separately.
    #[serde(skip)]
    pub suites: Arc<[Suite]>,
    /// The goals of its steps in order, and then its challenges, which are the goals that belong to
    /// no step. The page fetches them separately.
    #[serde(skip)]
    pub goals: Arc<[Goal]>,
    /// Its monitoring and post-mortem, if it is an incident. The page fetches them separately.
    #[serde(skip)]
    pub incident: Option<Arc<Incident>>,
    /// Its kinds of practice problem. The page fetches them separately, as a [`practice::Topic`].
    #[serde(skip)]
    pub practice: Arc<[practice::Kind]>,
    /// The incidents whose post-mortems link to it. The page finds them in the outline.
    #[serde(skip)]
    pub related_incidents: Vec<Link>,
    /// The design briefs whose debriefs link to it. The page finds them in the outline.
    #[serde(skip)]
    pub related_briefs: Vec<Link>,
    /// The settings in its `article.toml`, if it has that file.
    #[serde(skip)]
    pub article: Option<Arc<article_file::Plan>>,
    /// The ids of the steps and challenges that a site leaves out, because they give an answer away.
    #[serde(skip)]
    pub withheld: Vec<String>,
}

/// How much of a lesson comes before its "Go deeper" part.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Serialize)]
pub struct MainPart {
    /// The number of steps: at least one, but not all.
    pub steps: usize,
    /// The number of closing questions.
    pub questions: usize,
}

/// The programs of a lesson with code.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Code {
    /// The starter program, with which the lesson opens; empty if the learner need not write
    /// anything.
    pub starter: String,
    /// A program that passes every check; empty if there is no starter.
    pub solution: String,
    /// Other programs, ready to be loaded.
    pub examples: Vec<Example>,
}

/// A program ready to be loaded.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Example {
    /// Its display name, e.g. "FNV-1a".
    pub label: String,
    /// Its text.
    pub code: String,
}

/// A step: a moment of a run, a sentence about it, and a button that leads to the next.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Step {
    /// Stable name, for progress and links, e.g. "add-node".
    pub id: String,
    /// The heading above the stage, which says what has happened, e.g. "A fourth machine, D, joins
    /// three.".
    pub event: String,
    /// The narration beneath the stage. Its bold words are highlighted there and on the stage.
    pub say: Vec<Inline>,
    /// The longer explanation, for readers who ask why.
    pub why: Vec<Block>,
    /// The options of the narration's question, which replace the button; empty if it asks none.
    pub options: Vec<String>,
    /// Index of the right answer.
    pub answer: usize,
    /// Whether to shuffle the options, if the author has said.
    #[serde(skip)]
    pub shuffle: Option<bool>,
    /// Once the options are [arranged](Lesson::arrange_options), the index at which the author
    /// wrote each.
    pub written_order: Vec<usize>,
    /// Why that answer is right, shown with the next step.
    #[serde(default)]
    pub feedback: Vec<Inline>,
    /// The button's action and label. The label is empty in the last step, and where options
    /// replace the button.
    pub action: Action,
    /// Whether the step is an exercise, whose button runs the learner's program.
    pub by_code: bool,
    /// The program that does this step, if it is not the lesson's solution; empty otherwise.
    #[serde(default)]
    pub solution: String,
    /// Conditions that hold at the cursor once the step is done, and did not before.
    pub checks: Vec<Check>,
    /// The step's stage directions.
    #[serde(default)]
    pub staging: Staging,
    /// The sentences that accompany the button's playback, in time order.
    pub captions: Vec<Caption>,
    /// The setting that the reader can try.
    pub slider: Option<Slider>,
    /// Whether it has a [`sweep`](Self::sweep), which the page needs to know before fetching it.
    pub shows_sweep: bool,
    /// The sweep whose chart replaces the stage. The page fetches it separately.
    #[serde(skip)]
    pub sweep: Option<Arc<sweep::Plan>>,
    /// Whether its goal is a design brief.
    pub is_brief: bool,
    /// In a story, its own system and run.
    #[serde(skip)]
    pub scene: Option<Arc<Scene>>,
}

impl Course {
    /// A course of one lesson.
    pub fn of(lesson: Lesson) -> Self {
        Self {
            lessons: vec![lesson],
            ..Self::default()
        }
    }

    /// The lessons in the order of study, track by track.
    pub fn syllabus(&self) -> impl Iterator<Item = &Lesson> {
        self.tracks.iter().flat_map(|track| self.lessons_of(track))
    }

    /// A track's lessons in the order of study.
    pub fn lessons_of<'a>(&'a self, track: &'a Track) -> impl Iterator<Item = &'a Lesson> {
        let listed = track.order.iter().filter_map(|slug| self.lesson(slug));
        let others = self.lessons.iter();
        let others = others.filter(|lesson| !track.order.contains(&lesson.slug));
        listed
            .chain(others)
            .filter(|lesson| lesson.track == track.id)
    }

    /// The built-in systems, then the protocols of its lessons.
    pub fn systems(&self) -> Vec<&'static SystemInfo> {
        let mut systems = faultline_systems::registry().to_vec();
        for lesson in self.lessons.iter().filter(|lesson| lesson.has_protocol) {
            let name = &lesson.opening.system;
            if systems.iter().all(|known| known.name != name) {
                systems.extend(faultline_systems::find(name));
            }
        }
        systems
    }

    /// The lesson of this slug.
    pub fn lesson(&self, slug: &str) -> Option<&Lesson> {
        self.lessons.iter().find(|lesson| lesson.slug == slug)
    }

    /// The path or teaching plan with this id.
    pub fn path(&self, id: &str) -> Option<&Path> {
        let mut all = self.paths.iter().chain(&self.plans);
        all.find(|path| path.id == id)
    }

    /// The run that a name refers to: a lesson's reference run, or a system with its defaults.
    ///
    /// # Errors
    /// A name that is neither.
    pub fn run_of(&self, name: &str, seed: u64) -> Result<Run, RunError> {
        if let Some(lesson) = self.lesson(name) {
            return Ok(lesson.reference_run().clone());
        }
        if let Some(system) = faultline_systems::find(name) {
            return Ok(Run {
                code: system.source().to_owned(),
                ..Run::of_system(name, seed)
            });
        }
        let lessons = self.lessons.iter().map(|lesson| lesson.slug.as_str());
        let systems = self.systems().into_iter().map(|info| info.name);
        Err(RunError::UnknownName {
            given: name.to_owned(),
            allowed: listed(lessons.chain(systems)),
        })
    }
}

impl Lesson {
    /// A one-step lesson that frames a run of a bare system, or of a lesson from another course.
    pub fn standalone(run: &Run, system: &SystemInfo) -> Lesson {
        let say =
            "This run is not part of a lesson. Play it, rewind it or inject faults of your own.";
        Lesson {
            slug: run.name().to_owned(),
            track: "workshop".to_owned(),
            title: system.title.to_owned(),
            promise: system.summary.to_owned(),
            teaches: vec![system.name.to_owned()],
            opening: Run {
                lesson: run.name().to_owned(),
                ..run.with_fewest_params(system)
            },
            controls: system
                .params
                .iter()
                .filter(|spec| !spec.is_design)
                .map(|spec| spec.name.to_owned())
                .collect(),
            duration: system.duration.to_string(),
            speed: system.playground.speed,
            code: system.code.as_ref().map(|_| Code::default()),
            has_protocol: system.protocol.is_some(),
            steps: vec![Step {
                id: "run".to_owned(),
                event: format!("A shared run of the {} system", system.name),
                say: vec![Inline::Text(say.to_owned())],
                staging: Staging {
                    mechanism_first: true,
                    ..Staging::default()
                },
                ..Step::default()
            }],
            ..Lesson::default()
        }
    }

    /// The run that the command line means by the lesson's name.
    pub fn reference_run(&self) -> &Run {
        self.reference.as_ref().unwrap_or(&self.opening)
    }

    /// A summary for lists of lessons: the lesson without its prose or its steps' actions.
    pub fn entry(&self) -> Lesson {
        let step = |step: &Step| Step {
            id: step.id.clone(),
            by_code: step.by_code,
            ..Step::default()
        };
        Lesson {
            steps: self.steps.iter().map(step).collect(),
            opening: Run {
                system: self.opening.system.clone(),
                ..Run::default()
            },
            reference: None,
            terms: Vec::new(),
            intro: Vec::new(),
            failures: Vec::new(),
            puzzles: Vec::new(),
            remember: Vec::new(),
            reading: Vec::new(),
            notes: Vec::new(),
            lead_in_sentences: 0,
            questions: Vec::new(),
            goal_ids: Vec::new(),
            goals: Arc::default(),
            incident: None,
            practice: Arc::default(),
            related_incidents: Vec::new(),
            related_briefs: Vec::new(),
            article: None,
            diagnosis: None,
            annotations: None,
            code: None,
            ..self.clone()
        }
    }

    /// The step with this id.
    pub fn step(&self, id: &str) -> Option<&Step> {
        self.steps.iter().find(|step| step.id == id)
    }

    /// The goal of the step with this id, or the challenge.
    pub fn goal(&self, id: &str) -> Option<&Goal> {
        self.goals.iter().find(|goal| goal.id == id)
    }

    /// The id of each step that shows a sweep, with that sweep.
    pub fn sweeps(&self) -> impl Iterator<Item = (&str, &sweep::Plan)> {
        let steps = self.steps.iter();
        steps.filter_map(|step| Some((step.id.as_str(), step.sweep.as_deref()?)))
    }

    /// Replaces the goals, and their ids with them.
    pub fn set_goals(&mut self, goals: Vec<Goal>) {
        self.goal_ids = goals.iter().map(|goal| goal.id.clone()).collect();
        self.goals = goals.into();
    }

    /// How many steps it takes to finish the lesson.
    pub fn main_steps(&self) -> usize {
        self.main_part.map_or(self.steps.len(), |part| part.steps)
    }

    /// The minutes that the main steps take, in proportion to their share of all steps.
    pub fn main_minutes(&self) -> usize {
        (self.minutes as usize * self.main_steps()).div_ceil(self.steps.len().max(1))
    }

    /// The index of the first step with a brief. Any later step may give its answer away.
    pub fn brief_step(&self) -> Option<usize> {
        self.steps.iter().position(|step| step.is_brief)
    }

    /// The solution to show at a step: the step's own, or else the lesson's. Empty if it has none.
    pub fn solution<'a>(&'a self, step: Option<&'a Step>) -> &'a str {
        match (step, &self.code) {
            (Some(step), _) if !step.solution.is_empty() => &step.solution,
            (_, Some(code)) => &code.solution,
            (_, None) => "",
        }
    }

    /// Whether the lesson has an exercise, or was built from a story of one system whose opening
    /// run has a program.
    pub fn is_written(&self) -> bool {
        self.steps.iter().any(|step| step.by_code)
            || self.story.is_some() && !self.opening.code.is_empty() && self.scene(0).is_none()
    }

    /// Whether the program is shown beside the stage in every step. A protocol's source is too long
    /// for that, so it stays under *Code* until the exercise.
    pub fn shows_program(&self) -> bool {
        self.is_written() && !self.has_protocol
    }

    /// Like [`Self::shows_program`], but false before the step that reveals the program.
    pub fn shows_program_at(&self, step: usize) -> bool {
        let later = self.steps.iter().skip(step + 1);
        let mut hidden = later.flat_map(|later| &later.staging.reveal);
        self.shows_program() && !hidden.any(|part| part == crate::staging::PROGRAM)
    }

    /// Whether a step opens the coding workspace: an exercise, or the last step after one.
    pub fn is_coding_step(&self, step: usize) -> bool {
        let is_last = step + 1 == self.steps.len();
        let mut steps = self.steps.iter().enumerate();
        steps.any(|(index, candidate)| candidate.by_code && (index == step || is_last))
    }

    /// The run at the start of a step: its scene's, or else the opening with the earlier steps'
    /// actions applied.
    pub fn moment(&self, step: usize) -> Run {
        let (start, applied) = match self.scene(step.min(self.steps.len().saturating_sub(1))) {
            Some(scene) => (&scene.run, 0),
            None => (&self.opening, step),
        };
        let before = self.steps.iter().take(applied);
        let run = before.fold(start.clone(), |run, step| {
            let run = run.after(Panes::All, &step.action);
            let played = step.action.play.parse().map_or(0, Span::as_nanos);
            let at = run.at + played;
            Run { at, ..run }
        });
        let step = self.steps.get(step).map(|step| step.id.clone());
        Run {
            step: step.unwrap_or_default(),
            ..run
        }
    }
}

impl Step {
    /// The narration's bold phrases, which are also highlighted on the stage.
    pub fn marks(&self) -> Vec<String> {
        let strong = self
            .say
            .iter()
            .filter(|inline| matches!(inline, Inline::Strong(_)));
        strong.map(Inline::plain).collect()
    }

    /// The right answer; none if it asks nothing.
    pub fn right(&self) -> Option<&str> {
        self.options.get(self.answer).map(String::as_str)
    }
}

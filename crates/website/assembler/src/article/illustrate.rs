//! Runs the simulations behind an article's figures, goals and sweeps.

use std::error::Error;

use faultline_compiler::play_solution;
use faultline_compiler::screens::views;
use faultline_experiments::sweeps::Curves;
use faultline_lesson::goals::{Goal, Kind};
use faultline_lesson::parser::article_file::Shows;
use faultline_lesson::{Course, Lesson};
use faultline_run::{Engine, Run};
use faultline_session::Session;
use faultline_session::attempts::Headless;
use faultline_session::reader::figure::{Figure, Width, shapes};
use faultline_sim::{Span, Time};
use faultline_view::View;
use faultline_view::arrangement::Shown;
use faultline_view::display::Size;
use faultline_view::mechanism::CONTROLS;

use crate::article::layout::{fit, needs_title};
use crate::article::parts::{Part, Playback, RunFigure, Still, Task};
use crate::article::slider::Slider;
use crate::article::wording::Wording;
use crate::article::{Article, Solutions, page};

/// The most events that may be simulated to reach the time that a figure shows. A lesson's step has
/// the same limit.
const MAX_EVENTS: u64 = 20_000_000;
/// The least and the most real seconds that a figure plays for, if the run is long enough.
const PLAY_SECONDS_RANGE: (f64, f64) = (4.0, 12.0);
/// The height of a goal's starting picture on a laptop, in pixels, unless it needs more.
const GOAL_HEIGHT: u16 = 260;
/// The most HTML that such a picture may add to a page.
const MAX_GOAL_PICTURE_BYTES: usize = 64_000;

type Result<T> = std::result::Result<T, Box<dyn Error>>;

impl Article {
    /// Runs its figures, goals and sweeps, and returns why any of them failed or is hard to read.
    /// Any that fails is left out.
    pub fn illustrate(&mut self, engine: Option<&dyn Engine>) -> Vec<String> {
        let mut illustrator = Illustrator {
            lesson: &self.lesson,
            solutions: &self.solutions,
            wording: self.wording.clone(),
            plays_goals: self.plays_goals,
            engine,
            played: None,
        };
        let mut problems = Vec::new();
        for part in &mut self.parts {
            let (place, result) = match part {
                Part::Task(task) => (format!("goal {}", task.step), illustrator.goal(task)),
                Part::RunFigure(run_figure) => {
                    let place = format!(
                        "the figure of step {}",
                        self.lesson.steps[run_figure.step].id
                    );
                    (place, illustrator.run_figure(run_figure))
                }
                Part::SweepChart(sweep) => {
                    let curves = Curves::compute(sweep.plan.clone(), engine);
                    let result =
                        curves.map(|curves| sweep.html = page::chart(&curves, &sweep.caption));
                    (
                        "a sweep".to_owned(),
                        result.map_err(|why| why.to_string().into()),
                    )
                }
                _ => continue,
            };
            problems.extend(result.err().map(|why| format!("{place}: {why}")));
        }
        problems
    }
}

struct Illustrator<'a> {
    lesson: &'a Lesson,
    solutions: &'a Solutions,
    wording: Wording,
    plays_goals: bool,
    engine: Option<&'a dyn Engine>,
    /// The latest goal, and the run that its figure shows.
    played: Option<(Goal, Run)>,
}

impl Illustrator<'_> {
    fn goal(&mut self, task: &mut Task) -> Result<()> {
        let Some(goal) = &task.goal else {
            return Ok(());
        };
        task.outcome.clear();
        self.played = Some((goal.clone(), goal.start.clone()));
        let course = Course::of(self.lesson.clone());
        let mut attempt = Headless::open(&course, goal, &goal.start, self.engine)?;
        if self.plays_goals {
            task.picture = starting_picture(goal, attempt.session()).unwrap_or_default();
        }
        // List no checklist or moves for a decision or a diagnosis, since they make sense only
        // beside the goal's questions.
        let has_moves = !matches!(goal.kind(), Kind::Decide | Kind::Diagnose);
        if has_moves {
            let lines = attempt.board().checklist.into_iter();
            task.checklist = lines.map(|line| line.says).collect();
        }
        if *self.solutions != Solutions::Shown {
            return Ok(());
        }
        let (board, moves) = play_solution(&mut attempt)?;
        let verdict = board.verdict.as_ref().filter(|verdict| verdict.is_won);
        let verdict = verdict.ok_or("its solution does not win")?;
        task.outcome = self.wording.words(&verdict.reason);
        if has_moves {
            if task.solution.is_none() {
                task.moves = moves;
            }
            self.played = Some((goal.clone(), attempt.session().edits()));
        }
        Ok(())
    }

    fn run_figure(&self, run_figure: &mut RunFigure) -> Result<()> {
        let lesson = self.lesson;
        let step = &self.lesson.steps[run_figure.step];
        let played = self.played.as_ref().filter(|(goal, _)| goal.id == step.id);
        let goal = played.map(|(goal, _)| goal);
        let run = played.map_or(&run_figure.run, |(_, run)| run);
        let system = faultline_systems::find(&run.system).ok_or("its system is unknown")?;
        let slider = run_figure.plan.slider.as_ref();
        // A stand-in (the placeholder for an unpublished program) gets no slider. It can only
        // replay the tapes of the lesson's own runs, and a slider would change the run.
        let slider = slider.filter(|_| !self.solutions.is_stand_in(&run.code));
        let mut slider =
            slider.and_then(|name| Slider::new(run, name.get_ref(), &run_figure.plan).ok());

        let mut figure = Figure::default();
        figure.run.clone_from(run);
        if run.code == system.source() {
            figure.run.code.clear();
        }
        figure.duration.clone_from(&lesson.duration);
        if !run_figure.is_extra {
            figure.marks = step.marks();
        }
        figure.is_stacked = lesson.stacked;
        let later = lesson.steps[run_figure.step + 1..].iter();
        let hidden = later
            .map(|step| &step.staging.reveal)
            .chain(goal.map(|goal| &goal.hide));
        figure.hidden = hidden.flatten().cloned().collect();
        figure.hidden.push(CONTROLS.to_owned());

        let mut session = figure.open(system, None)?;
        if let Some(request) = session.wanted_recording() {
            let engine = self.engine.ok_or("it needs the Python engine")?;
            session.play(engine.record(&request)?)?;
        }
        if !session.settle(MAX_EVENTS).reached {
            return Err(format!("it takes more than {MAX_EVENTS} events").into());
        }
        let views = views(&session);
        self.choose_pictures(&mut figure, run_figure, &session, &views);
        let defects = Width::ALL
            .map(|width| fit(&mut figure, &views, width, run_figure.plan.height))
            .concat();
        if run_figure.wants_slider {
            slider = Slider::suggested(lesson, &figure, &session);
        }
        figure
            .param
            .extend(slider.as_ref().map(|slider| &*slider.param));
        run_figure.still = Some(Still {
            drawings: drawings(&figure, &views),
            description: figure.describe(&views),
            playback: self.playback(run_figure, &figure, goal, session.end()),
            needs_engine: goal.is_some() && !run.code.is_empty(),
            slider,
            figure,
        });
        if defects.is_empty() {
            Ok(())
        } else {
            Err(defects.join("; ").into())
        }
    }

    fn choose_pictures(
        &self,
        figure: &mut Figure,
        run_figure: &RunFigure,
        session: &Session,
        views: &[View],
    ) {
        let staging = &self.lesson.steps[run_figure.step].staging;
        let shows = run_figure.plan.figure.unwrap_or(match staging.view {
            Shown::Mechanism => Shows::Mechanism,
            Shown::Result => Shows::Result,
            Shown::Both if staging.mechanism_first && views.len() == 1 => Shows::Mechanism,
            Shown::Both => Shows::Both,
        });
        figure.has_results =
            matches!(shows, Shows::Result | Shows::Both) && views.iter().any(View::has_results);
        let followed = (0..views.len()).find(|pane| session.pane_id(*pane) == staging.follow);
        figure.mechanisms = match shows {
            Shows::Result if figure.has_results => Vec::new(),
            Shows::Mechanisms => (0..views.len()).collect(),
            _ => vec![followed.unwrap_or(views.len() - 1)],
        };
        figure.has_titles = figure
            .mechanisms
            .iter()
            .any(|pane| needs_title(&views[*pane], figure));
    }

    /// The time range that a figure plays. By default it ends at the figure's moment, so that it
    /// never reveals the answer to a prediction.
    fn playback(
        &self,
        run_figure: &RunFigure,
        figure: &Figure,
        goal: Option<&Goal>,
        end: Time,
    ) -> Playback {
        let lesson = self.lesson;
        let at = figure.moment().as_secs_f64();
        let seconds = |text: &str| text.parse().map_or(0.0, Span::as_secs_f64);
        let (played, speed) = match (goal, lesson.steps[..run_figure.step].last()) {
            (Some(goal), _) => (
                at - Time::from_nanos(goal.start.at).as_secs_f64(),
                goal.speed,
            ),
            (_, Some(step)) => (
                seconds(&step.action.play),
                step.action.speed.unwrap_or(lesson.speed),
            ),
            (_, None) if lesson.lead_in_until.is_empty() => {
                (seconds(&lesson.lead_in), lesson.speed)
            }
            (_, None) => (0.0, lesson.speed),
        };
        let from = match run_figure.plan.from {
            Some(from) => from.as_secs_f64().min(at),
            None if played == 0.0 && figure.has_results => 0.0,
            None => (at - played.max(PLAY_SECONDS_RANGE.0 * speed)).max(0.0),
        };
        let until = match run_figure.plan.until {
            Some(until) => until.as_secs_f64(),
            None if from == at => at + PLAY_SECONDS_RANGE.0 * speed,
            None => at,
        };
        let until = until.min(end.as_secs_f64()).max(at);
        Playback {
            from,
            until,
            speed: speed.max((until - from) / PLAY_SECONDS_RANGE.1),
        }
    }
}

/// The system as a goal begins, in HTML. Its results stand in for a drawing that is hard to read or
/// heavy to download, unless they are so too.
fn starting_picture(goal: &Goal, session: &Session) -> Option<String> {
    let views = views(session);
    let draw = |mechanisms: Vec<usize>| {
        let mut figure = Figure {
            has_results: mechanisms.is_empty(),
            mechanisms,
            hidden: session.focus_during(goal).hidden,
            ..Figure::default()
        };
        let mut fits = |width| fit(&mut figure, &views, width, Some(GOAL_HEIGHT)).is_empty();
        if !Width::ALL.into_iter().all(&mut fits) {
            return None;
        }
        let html = page::picture(&drawings(&figure, &views), &figure.describe(&views));
        Some(html).filter(|html| html.len() <= MAX_GOAL_PICTURE_BYTES)
    };
    // The results could give away a decision or a diagnosis.
    let results = || (goal.kind() == Kind::Tune).then(|| draw(Vec::new()))?;
    draw(vec![session.followed_pane()]).or_else(results)
}

fn drawings(figure: &Figure, views: &[View]) -> [(String, Size); 2] {
    Width::ALL.map(|width| {
        let (list, size) = figure.paint(views, width, true);
        (shapes(&list), size)
    })
}

//! `faultline storyboard`: a lesson as one page.

use std::io::Write;
use std::process::ExitCode;

use faultline_compiler::{offered_slider, play_solution, sentences_at_stops};
use faultline_experiments::story_paper::PrintedStep;
use faultline_lesson::goals::Goal;
use faultline_lesson::parser::Files;
use faultline_lesson::slider::Slider;
use faultline_lesson::{Course, Lesson, Step};
use faultline_run::Run;
use faultline_session::Session;
use faultline_session::attempts::Headless;
use faultline_session::exports::html;
use faultline_session::reader::handout::closing_questions;
use faultline_sim::Time;
use faultline_view::display::Size;
use faultline_view::svg::escaped;

use crate::course::{LessonsFolder, SingleLesson};
use crate::execute::{advance_to_cursor, execute};
use crate::failure::Failure;
use crate::lint::Engine;
use crate::{handout, program, story};

/// Write a lesson as one HTML page for review, with the stage and narration of every step.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// A lesson (see `faultline list`) or a story: its file, its link, a text file containing the
    /// link, or its zip file.
    lesson: String,
    /// The width of each stage, in pixels.
    #[arg(long, default_value_t = 1352, value_parser = clap::value_parser!(u16).range(200..=8000))]
    width: u16,
    /// The height of each stage, in pixels.
    #[arg(long, default_value_t = 620, value_parser = clap::value_parser!(u16).range(200..=8000))]
    height: u16,
    /// Instead of the page, print the sentence of each step's slider at every stop.
    #[arg(long)]
    sliders: bool,
    #[command(flatten)]
    lessons: LessonsFolder,
}

const EXAMPLES: &str = "\
Examples:
  faultline storyboard 05-sharding > sharding.html
  faultline storyboard 05-sharding --width 390 --height 560 > phone.html
  faultline storyboard 05-sharding --sliders";

const CSS: &str = "body{font:16px/1.5 sans-serif;margin:2em auto}h2{font-size:1.2em}\
    section{break-inside:avoid;margin:3em 0}.say{font:1.8em/1.3 serif}mark{background:#f0e442}";

pub fn command(args: &Args, out: &mut dyn Write) -> Result<ExitCode, Failure> {
    let SingleLesson {
        course, sources, ..
    } = args.lessons.single_lesson(&args.lesson)?;
    let lesson = &course.lessons[0];
    let has_scenes = lesson.scene(0).is_some();
    if args.sliders {
        if has_scenes {
            print_scenes_sliders(lesson, out)?;
        } else {
            print_sliders(&course, sources.files(), out)?;
        }
        return Ok(ExitCode::SUCCESS);
    }
    let size = Size::new(args.width.into(), args.height.into());
    let mut body = format!("<h1>{}</h1>\n", escaped(&lesson.title));
    body += &if has_scenes {
        scenes_html(lesson, size)?
    } else {
        steps_html(&course, size)?
    };
    for challenge in lesson.goals.iter().filter(|goal| goal.is_challenge()) {
        body += &solved_goal_html(&course, challenge, size)?;
    }
    body += &closing_questions(&lesson.questions, true);
    let css = format!("{}{CSS}body{{max-width:{}px}}", handout::CSS, args.width);
    out.write_all(html::document(&lesson.title, &css, &body).as_bytes())?;
    Ok(ExitCode::SUCCESS)
}

fn steps_html(course: &Course, size: Size) -> Result<String, Failure> {
    let lesson = &course.lessons[0];
    let mut body = String::new();
    let mut session = execute(course, lesson.opening.clone(), program::UNNAMED)?;
    let charts = handout::charts(lesson, size)?;
    for (index, step) in lesson.steps.iter().enumerate() {
        let stage = match charts.iter().find(|(step, _)| *step == index) {
            Some((_, chart)) => chart.clone(),
            None => {
                html::mechanism(&session, session.followed_pane(), size)
                    + &html::stage(&session, size)
            }
        };
        body += &step_html(step, &stage);
        if let Some(goal) = lesson.goal(&step.id) {
            body += &solved_goal_html(course, goal, size)?;
        }
        play_step(&mut session, step, lesson.solution(Some(step)))?;
    }
    Ok(body)
}

fn scenes_html(story: &Lesson, size: Size) -> Result<String, Failure> {
    let results = story::results(story)?;
    let scene_html = |(index, step): (usize, &Step)| {
        let printed = PrintedStep::in_full(story, index, &results, size);
        let step = Step {
            say: printed.narration,
            ..step.clone()
        };
        step_html(&step, &printed.picture)
    };
    Ok(story.steps.iter().enumerate().map(scene_html).collect())
}

/// Goes on to the next step, with the solution if this one is an exercise.
fn play_step(session: &mut Session, step: &Step, solution: &str) -> Result<(), Failure> {
    if step.by_code {
        session.set_code(solution).map_err(Failure::refused)?;
    }
    let play = session.take_step().map_err(Failure::refused)?;
    let end = session.end();
    advance_to_cursor(session, end, program::UNNAMED)?;
    session.seek(session.now() + play, u64::MAX);
    session.finish_step();
    Ok(())
}

fn print_sliders(course: &Course, files: &Files, out: &mut dyn Write) -> Result<(), Failure> {
    let lesson = &course.lessons[0];
    let mut session = execute(course, lesson.opening.clone(), program::UNNAMED)?;
    for (index, step) in lesson.steps.iter().enumerate() {
        if let Some(slider) = &offered_slider(files, lesson, index) {
            print_slider(course, &session.run(), step, slider, out)?;
        }
        play_step(&mut session, step, lesson.solution(Some(step)))?;
    }
    Ok(())
}

fn print_scenes_sliders(story: &Lesson, out: &mut dyn Write) -> Result<(), Failure> {
    for (index, step) in story.steps.iter().enumerate() {
        let (Some(slider), Some(scene)) = (&step.slider, &step.scene) else {
            continue;
        };
        let mut run = story.moment(index);
        // The slider of a comparison keeps that comparison's period.
        if let Some(result) = &scene.result {
            run.at = result.end.as_nanos();
        }
        print_slider(&Course::of(story.at_scene(index)), &run, step, slider, out)?;
    }
    Ok(())
}

fn print_slider(
    course: &Course,
    run: &Run,
    step: &Step,
    slider: &Slider,
    out: &mut dyn Write,
) -> Result<(), Failure> {
    let moment = Time::from_nanos(run.at);
    writeln!(out, "{}, at {moment}: {}", step.id, step.event)?;
    let sentences = sentences_at_stops(course, run, slider, Some(&Engine));
    for (stop, sentence) in slider.stops.iter().zip(sentences) {
        let words = sentence.map_or_else(|why| format!("({why})"), |it| it.to_string());
        writeln!(out, "  {} = {stop}: {words}", slider.param)?;
    }
    Ok(())
}

/// A goal's texts, and the stage once its solution has been played.
fn solved_goal_html(course: &Course, goal: &Goal, size: Size) -> Result<String, Failure> {
    let failed = |why| Failure::Failed(format!("goal {}: {why} (see faultline lint)", goal.id));
    let mut attempt = Headless::open(course, goal, &goal.start, Some(&Engine)).map_err(failed)?;
    let played = play_solution(&mut attempt);
    let board = attempt.board();
    let mut lines: Vec<_> = goal.task.iter().chain(&goal.rules).cloned().collect();
    for item in &board.checklist {
        lines.push(format!(
            "[{}] {} {}",
            item.mark.name(),
            item.says,
            item.shows
        ));
    }
    lines.extend(goal.hints.iter().map(|hint| format!("Hint: {hint}")));
    let solution = played.as_ref().map_or(&goal.solution, |(_, words)| words);
    lines.push(format!("A solution: {}", solution.join("; ")));
    lines.extend(match board.verdict {
        Some(verdict) => Some(format!("{} {}", verdict.heading, verdict.reason)),
        None => played
            .err()
            .map(|why| format!("It cannot be played: {why}")),
    });
    let lines: Vec<_> = lines.iter().map(|line| escaped(line)).collect();
    Ok(format!(
        "<section class=goal>\n<h3>{} ({})</h3>\n{}\n<p>{}</p>\n</section>\n",
        escaped(&goal.title),
        goal.kind().label(),
        html::mechanism(attempt.session(), 0, size),
        lines.join("<br>\n"),
    ))
}

fn step_html(step: &Step, stage: &str) -> String {
    let buttons = step.options.iter().chain([&step.action.label]);
    let buttons = buttons.filter(|label| !label.is_empty());
    let buttons: Vec<_> = buttons
        .map(|label| format!("[ {} ]", escaped(label)))
        .collect();
    format!(
        "<section class=storyboard>\n<h2>{}</h2>\n{stage}\n<p class=say>{}</p>\n<p><b>{}</b></p>\n<p>{}</p>\n{}\n</section>\n",
        escaped(&step.event),
        html::sentence(step),
        buttons.join(" "),
        html::inlines(&step.feedback),
        html::blocks(&step.why),
    )
}

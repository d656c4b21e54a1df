//! `faultline handout`: writes a lesson's printable worksheet or answer key.

use std::io::Write;
use std::process::ExitCode;

use faultline_compiler::solution_in_words;
use faultline_experiments::story_paper;
use faultline_experiments::sweeps::Curves;
use faultline_lesson::Lesson;
use faultline_session::exports::html;
use faultline_session::reader::handout;
use faultline_view::display::Size;

use crate::course::{LessonsFolder, SingleLesson};
use crate::execute::execute;
use crate::failure::Failure;
use crate::lint::Engine;
use crate::{program, story};

/// The stylesheet that the page uses for printed handouts.
pub const CSS: &str = include_str!("../../../static/page/handout.css");

/// Write a lesson's printable worksheet.
///
/// The result is one self-contained HTML file for A4 or Letter paper, with the opening picture and
/// the questions. The answers appear only in the key (--key).
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// A lesson (see `faultline list`) or a story: its file, its link, a text file containing the
    /// link, or its zip file.
    lesson: String,
    /// The output format.
    #[arg(long, default_value = "html", value_parser = ["html"])]
    format: String,
    /// Write the answer key instead: answers, explanations, the solution and the presenter's notes.
    #[arg(long)]
    key: bool,
    /// The URL of your site, printed in front of the lesson's address.
    #[arg(
        long,
        default_value = "",
        hide_default_value = true,
        value_name = "URL"
    )]
    site: String,
    #[command(flatten)]
    lessons: LessonsFolder,
}

const EXAMPLES: &str = "\
Examples:
  faultline handout 05-sharding --format html > sharding.html
  faultline handout 05-sharding --key > sharding-key.html";

pub fn command(args: &Args, out: &mut dyn Write) -> Result<ExitCode, Failure> {
    let SingleLesson {
        course,
        sources,
        linked_edits,
    } = args.lessons.single_lesson(&args.lesson)?;
    let lesson = &course.lessons[0];
    let mut goals = lesson.goals.to_vec();
    for goal in goals.iter_mut().filter(|_| args.key) {
        // A solution that cannot be played stays as its author wrote it.
        if let Ok(words) = solution_in_words(&course, goal, Some(&Engine)) {
            goal.solution = words;
        }
    }
    let ids = &lesson.goal_ids;
    let results = story::results(lesson)?;
    let mut body = if args.key {
        handout::key(&story_paper::with_sentences(lesson, &results), &goals)
    } else if let Some(story) = linked_edits.as_ref().filter(|edits| edits.has_scenes()) {
        let link = story
            .to_address()
            .ok()
            .map(|address| address.on(&args.site));
        story_paper::worksheet(lesson, &results, link.as_deref())
    } else {
        let session = execute(&course, lesson.opening.clone(), program::UNNAMED)?;
        let published = sources.edits_of(lesson);
        let linked = linked_edits.as_ref().filter(|edits| edits.story.is_none());
        if let Some(edits) = linked.or(published) {
            // The lesson's usual address shows only the edits that the course publishes, so any
            // other edits need their own link.
            let address = edits.to_address().ok();
            let address = address.filter(|_| published != Some(edits));
            let link = address.map(|address| address.on(&args.site));
            handout::edited_worksheet(lesson, &session, &args.site, ids, link.as_deref())
        } else {
            handout::worksheet(lesson, &session, &args.site, ids)
        }
    };
    // On the worksheet, a chart would give the predictions away.
    if args.key {
        for (step, figure) in charts(lesson, Size::new(920.0, 460.0))? {
            let heading = format!("<h2>The chart of step {}</h2>", step + 1);
            body +=
                &format!("<article class=handout><section>{heading}{figure}</section></article>");
        }
    }
    // A brief's closing questions discuss its answer, so only the answer key includes them.
    if args.key || lesson.brief_step().is_none() {
        body += &handout::closing_questions(&lesson.questions, args.key);
    }
    out.write_all(html::document(&lesson.title, CSS, &body).as_bytes())?;
    Ok(ExitCode::SUCCESS)
}

/// The index of each step that shows a sweep, with its chart as HTML.
pub fn charts(lesson: &Lesson, size: Size) -> Result<Vec<(usize, String)>, Failure> {
    let mut charts = Vec::new();
    for (index, step) in lesson.steps.iter().enumerate() {
        if let Some(plan) = step.sweep.as_deref() {
            let failed =
                |why| Failure::Failed(format!("the sweep of step {} fails {why}", step.id));
            let curves = Curves::compute(plan.clone(), Some(&Engine)).map_err(failed)?;
            charts.push((index, curves.figure_html(size)));
        }
    }
    Ok(charts)
}

//! `faultline article`: one lesson's article, for proofreading.

use std::io::Write;
use std::process::ExitCode;

use faultline_assembler::article::{Article, Edition, Solutions};
use faultline_compiler::Compiled;

use crate::course::{LessonsFolder, lesson_named, locate};
use crate::failure::{Failure, one_line, say};
use crate::lint::Engine;

/// Print a lesson's article as text, for proofreading.
///
/// Standard error lists the stage directions that were dropped, those that may remain, and figures
/// that fail or are hard to read. The exit code is 1 if `article.toml` has mistakes.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// A lesson (see `faultline list`).
    lesson: String,
    /// Skip the simulations, which leaves placeholders for the numbers in goals' outcomes.
    #[arg(long)]
    draft: bool,
    /// Print its page instead, which needs the files of a site around it.
    #[arg(long, conflicts_with = "draft")]
    html: bool,
    #[command(flatten)]
    lessons: LessonsFolder,
}

const EXAMPLES: &str = "\
Examples:
  faultline article 05-sharding
  faultline article 10-breaker --draft";

pub fn command(args: &Args, out: &mut dyn Write) -> Result<ExitCode, Failure> {
    // Only the page links to the lessons before and after.
    let (Compiled { course, .. }, selection) = if args.html {
        args.lessons.course_and_sources()?
    } else {
        args.lessons.course_around(&args.lesson)?
    };
    args.lessons.warn_of_stray_edits();
    let lesson = lesson_named(&course, &args.lesson)?;
    let mut article = Article::new(selection.files(), lesson, &Solutions::Shown);
    let problems = if args.draft {
        Vec::new()
    } else {
        article.illustrate(Some(&Engine))
    };
    if args.html {
        let [(_, page), _] = Edition::new(&course, selection.title().as_deref()).files(&article);
        out.write_all(&page)?;
    } else {
        out.write_all(article.text().as_bytes())?;
    }
    out.flush()?;
    for (kind, remarks) in [
        ("note: dropped", article.dropped()),
        ("warning: stage direction", article.directions()),
        ("warning", &problems[..]),
    ] {
        for remark in remarks {
            say(&one_line(&format!("{kind}: {remark}")));
        }
    }
    for mistake in article.mistakes() {
        say(&one_line(&locate(
            args.lessons.folder().as_deref(),
            &selection,
            mistake,
        )));
    }
    Ok(ExitCode::from(u8::from(!article.mistakes().is_empty())))
}

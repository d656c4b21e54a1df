//! `faultline quiz`: many versions of some lessons' practice problems, for paper or a platform.

mod json;
mod markup;
mod moodle;
mod paper;
mod pool;
mod qti;

use std::io::{self, IsTerminal, Write};
use std::path::PathBuf;
use std::process::ExitCode;

use faultline_lesson::Course;
use faultline_lesson::practice::Topic;
use faultline_site::SiteAddress;
use faultline_systems::text::pluralise;

use crate::course::{LessonsFolder, lesson_named};
use crate::failure::{Failure, say};
use crate::{destination, secret};
use pool::{Pool, PoolSettings};

/// The most problems in a quiz, which is assembled in memory with a picture for each problem.
const MAX_PROBLEMS: usize = 5_000;

/// Write a quiz of fresh problems, for paper or a learning platform.
///
/// Each kind of practice problem in the lessons is drawn several times, and no problem is repeated.
/// A quiz can have up to 5,000 problems.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// Lessons that have practice problems.
    #[arg(value_name = "LESSON", required = true)]
    slugs: Vec<String>,
    /// How many problems of each kind, up to 1,000; for `html`, the number of papers.
    #[arg(long, value_name = "NUMBER", default_value_t = 4, value_parser = clap::value_parser!(u16).range(1..=1_000), allow_negative_numbers = true)]
    variants: u16,
    /// Write an earlier quiz again. By default a secret seed is drawn, and printed on standard error.
    #[arg(long, value_name = "NUMBER", allow_negative_numbers = true)]
    seed: Option<u64>,
    /// Write the key to the papers with this --seed, instead of the papers.
    #[arg(long, requires = "seed", conflicts_with = "format")]
    key: bool,
    /// The output format.
    #[arg(long, value_enum, default_value_t = Format::Html)]
    format: Format,
    /// The URL of your site, for the link from each answer to its run.
    #[arg(long, value_name = "URL")]
    site: Option<SiteAddress>,
    /// Write to this file instead of standard output.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    #[command(flatten)]
    lessons: LessonsFolder,
}

#[derive(Clone, Copy, PartialEq, clap::ValueEnum)]
enum Format {
    /// Numbered papers to print, without their key.
    Html,
    /// Moodle XML, with a category for each kind.
    Moodle,
    /// A QTI 1.2 zip file for Canvas, with a question group for each kind.
    Qti,
    /// The problems and their answers, without pictures.
    Json,
}

const EXAMPLES: &str = "\
Examples:
  faultline quiz 04-rate-limiting 05-sharding --out papers.html
  faultline quiz 04-rate-limiting 05-sharding --seed SEED --key --out key.html
  faultline quiz 09-bully --variants 30 --format moodle --site https://example.edu/ds > quiz.xml
  faultline quiz 09-bully --variants 30 --format qti --out quiz.zip";

pub fn command(args: &Args, out: &mut dyn Write) -> Result<ExitCode, Failure> {
    if let Some(path) = &args.out {
        destination::check(path, args.lessons.folder().as_deref())?;
    } else if args.format == Format::Qti && io::stdout().is_terminal() {
        return Err(Failure::refused(
            "--format qti writes a zip file; name it with --out",
        ));
    }
    let slugs: Vec<_> = args.slugs.iter().map(String::as_str).collect();
    let course = args.lessons.course_with_all(&slugs)?.course;
    args.lessons.warn_of_stray_edits();
    let seed = args.seed.map_or_else(secret::seed, Ok)?;
    let settings = PoolSettings {
        variants: args.variants.into(),
        seed,
        site: args.site.as_ref().map_or("", SiteAddress::as_str),
        has_pictures: args.format != Format::Json,
    };
    // An error lists the alternatives, which takes the whole course.
    let topics = topics_of(&args.slugs, &course)
        .or_else(|_| topics_of(&args.slugs, &args.lessons.course_if_any()?))?;
    let kinds: Vec<_> = (topics.iter())
        .flat_map(|topic| topic.kinds.iter().map(move |kind| (topic, kind)))
        .collect();
    let count = kinds.len() * settings.variants;
    if count > MAX_PROBLEMS {
        return Err(Failure::Refused(format!(
            "--variants: {} kinds would make {count} problems, but the limit is {MAX_PROBLEMS}; \
             allowed: up to {}",
            kinds.len(),
            MAX_PROBLEMS / kinds.len()
        )));
    }
    let quiz = Quiz {
        seed,
        pools: settings.generate_pools(&kinds)?,
    };
    let mut bytes = Vec::new();
    match args.format {
        Format::Html if args.key => bytes = paper::keys(&quiz).into_bytes(),
        Format::Html => bytes = paper::papers(&quiz).into_bytes(),
        Format::Moodle => bytes = moodle::document(&quiz).into_bytes(),
        Format::Qti => bytes = qti::package(&quiz).map_err(io::Error::from)?,
        Format::Json => json::write(&quiz, &mut bytes)?,
    }
    if args.site.is_none() && matches!(args.format, Format::Moodle | Format::Qti) {
        say("note: without --site, the feedback gives each run's address but cannot link to it");
    }
    if let Some(path) = &args.out {
        destination::write(path, &bytes)?;
        let (problems, kinds) = (pluralise(count, "problem"), pluralise(kinds.len(), "kind"));
        say(&format!(
            "Wrote {problems} of {kinds} to {}.",
            path.display()
        ));
    } else {
        out.write_all(&bytes)?;
    }
    advise(args, seed);
    Ok(ExitCode::SUCCESS)
}

/// Tells the instructor how to get the key, and how to keep the answers back.
fn advise(args: &Args, seed: u64) {
    if args.seed.is_none() {
        say(&format!(
            "The seed is {seed}. Keep it secret, because it gives this quiz again, with its answers."
        ));
    }
    match args.format {
        Format::Html if args.seed.is_none() => say(&format!(
            "For the key, repeat this command with --seed {seed} --key, and another file."
        )),
        Format::Moodle => say(
            "note: in the Moodle quiz's Review options, clear every box except those under \"After \
             the quiz is closed\", or the first student to submit will see the answers",
        ),
        _ => {}
    }
}

fn topics_of(slugs: &[String], course: &Course) -> Result<Vec<Topic>, Failure> {
    let topic = |(index, slug): (usize, &String)| {
        if slugs[..index].contains(slug) {
            return Err(Failure::Refused(format!("{slug} is named twice")));
        }
        let lesson = lesson_named(course, slug)?;
        Topic::of(lesson).ok_or_else(|| no_problems_error(slug, course))
    };
    slugs.iter().enumerate().map(topic).collect()
}

fn no_problems_error(slug: &str, course: &Course) -> Failure {
    let topics = course.lessons.iter().filter_map(Topic::of);
    let slugs: Vec<_> = topics.map(|topic| topic.lesson).collect();
    let advice = if slugs.is_empty() {
        "no lesson of this course has a practice.toml".to_owned()
    } else {
        format!("allowed: {}", slugs.join(", "))
    };
    Failure::Refused(format!("{slug} has no practice problems; {advice}"))
}

/// A generated quiz, from which every output format is written.
struct Quiz {
    seed: u64,
    /// A pool for each kind of problem. There is at least one, and all have the same size.
    pools: Vec<Pool>,
}

impl Quiz {
    /// The titles of the quiz's lessons, joined into one line.
    fn topics(&self) -> String {
        let lessons = (self.pools).chunk_by(|left, right| left.lesson == right.lesson);
        let titles: Vec<_> = lessons.map(|pools| &*pools[0].topic).collect();
        titles.join(" · ")
    }
}

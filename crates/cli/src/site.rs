//! `faultline site`: writes a course as a static site.

pub mod archive;
mod builder;
mod cache;
mod own_source;
mod page;

use std::io::Write;
use std::path::{self, Path, PathBuf};
use std::process::ExitCode;

use faultline_site::live::Live;
use faultline_site::{SiteAddress, output};
use faultline_systems::text::pluralise;

pub use builder::{Builder, CourseArgs, Draft, broker_diagnostic, cache_for, maker};
pub use cache::Purpose;
pub use page::{BUILDING, Page};

use crate::course::BUILT_IN_NAME;
use crate::failure::{Failure, one_line, say};

/// Write a course as a static site, for any web server.
///
/// The solutions and speaker notes of your own lessons and edits are left out, unless you ask for
/// them here or in `course.toml`.
///
/// The site works in any folder of the server, and offline. A second run replaces it, and leaves
/// any other files in the output folder alone. The exit code is 1 if a lesson is malformed; only
/// `faultline lint` checks what the steps do.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// The folder to write the site to.
    #[arg(long, value_name = "FOLDER")]
    out: PathBuf,
    /// Where the site will be published, for canonical links and `sitemap.xml`.
    #[arg(long, value_name = "URL")]
    url: Option<SiteAddress>,
    #[command(flatten)]
    course: CourseArgs,
}

const EXAMPLES: &str = "\
Examples:
  faultline site --lessons lessons --out public
  faultline site --only 01-nodes,05-sharding --title \"CS 425\" --out public
  faultline site --no-solutions --out public";

pub fn command(args: &Args, out: &mut dyn Write) -> Result<ExitCode, Failure> {
    let builder = Builder::new(&args.course, Purpose::Publishing)?;
    let page = args.course.page(Purpose::Publishing)?;
    let target = args.out.display();
    if let Some(lessons) = builder.folder()
        && resolved(&args.out).starts_with(resolved(lessons))
    {
        return Err(Failure::Refused(format!(
            "--out: {target} is inside the lessons folder {}; choose a folder outside it",
            lessons.display()
        )));
    }
    let selection = builder.select()?;
    let compiled = match broker_diagnostic(&selection) {
        Some(diagnostic) => Err(vec![diagnostic]),
        None => selection.compile(),
    };
    let compiled = compiled.map_err(|diagnostics| {
        (diagnostics.iter())
            .for_each(|diagnostic| say(&one_line(&builder.locate(&selection, diagnostic))));
        let problems = pluralise(diagnostics.len(), "problem");
        Failure::Failed(format!("the lessons have {problems}; nothing was written"))
    })?;
    let course = &compiled.course;
    let unwritable = |why| Failure::Failed(format!("--out: {why}"));
    if !page.is_built() {
        builder::require_lessons(course)?;
        output::prepare(&args.out).map_err(unwritable)?;
    }
    let mut page = page.get_or_build(&Live::default())?;
    page::add_missing_source(&mut page)?;
    let spinner = crate::progress::spinner("Running the lessons' programs");
    let cache = cache_for(&page);
    let built = builder
        .draft(&page, &cache, &selection, &compiled)
        .map(|draft| {
            let generated = draft.assembly.complete(maker(&cache));
            (draft, generated)
        });
    drop(spinner);
    let (Draft { mut site, assembly }, (files, failures)) = built?;
    site.replace_articles(files);
    for warning in assembly.warnings().iter().chain(&failures) {
        say(&one_line(&format!("warning: {warning}")));
    }
    for mistake in faultline_assembler::article::lint(&selection, compiled.unedited()) {
        say(&one_line(&format!(
            "warning: {}",
            builder.locate(&selection, &mistake)
        )));
    }
    let site = site.at(args.url.clone());
    let files = site.published().map_err(Failure::Failed)?;
    output::write(&args.out, &files).map_err(unwritable)?;
    for track in &course.tracks {
        let slugs: Vec<_> = course
            .lessons_of(track)
            .map(|lesson| &*lesson.slug)
            .collect();
        writeln!(out, "{}: {}", track.title, slugs.join(", "))?;
    }
    for note in assembly.withheld() {
        writeln!(out, "withheld: {}", one_line(note))?;
    }
    writeln!(out, "{}", assembly.summary())?;
    let megabytes = files.values().map(Vec::len).sum::<usize>() as f64 / 1e6;
    let lessons = pluralise(course.lessons.len(), "lesson");
    let origin = builder.folder().map(|folder| folder.display().to_string());
    let origin = origin.as_deref().unwrap_or(BUILT_IN_NAME);
    writeln!(
        out,
        "Wrote {lessons} from {origin} to {target} ({megabytes:.1} MB)"
    )?;
    Ok(ExitCode::SUCCESS)
}

/// An absolute path with symbolic links and `..` resolved in the part of it that exists.
fn resolved(path: &Path) -> PathBuf {
    let path = path::absolute(path).unwrap_or_else(|_| path.to_owned());
    let existing = |start: &Path| {
        let rest = path.strip_prefix(start).ok()?;
        Some(start.canonicalize().ok()?.join(rest))
    };
    path.ancestors().find_map(existing).unwrap_or(path.clone())
}

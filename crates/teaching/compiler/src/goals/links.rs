//! Links from an incident's post-mortem or a brief's debrief to other lessons, and back.

use faultline_input::nearest::did_you_mean;
use faultline_lesson::Link;
use faultline_lesson::parser::manifest::Text;
use faultline_lesson::parser::{Diagnostics, Files, Source};

use crate::Selection;

/// A link to a lesson, with its title; none if the course leaves that lesson out.
pub(super) fn link_to(files: &Files, slug: &str) -> Option<Link> {
    let manifest: toml::Table = toml::from_str(files.get(&format!("{slug}/lesson.toml"))?).ok()?;
    let title = manifest.get("title")?.as_str()?;
    Some(Link::new(slug.to_owned(), title.to_owned()))
}

/// Reports the slugs that name no lesson.
pub(super) fn check_lessons(
    selection: &Selection,
    slugs: &[Text],
    source: &Source,
    diagnostics: &mut Diagnostics,
) {
    let known = selection.known();
    for spanned in slugs {
        let slug = spanned.get_ref().as_str();
        if !known.contains(slug) {
            let hint = did_you_mean(slug, known.iter().copied());
            diagnostics.add(
                source,
                spanned.span(),
                format!("there is no lesson {slug:?}{hint}"),
            );
        }
    }
}

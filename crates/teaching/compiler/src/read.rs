//! Parsing every lesson folder of a course.

use std::sync::Arc;

use faultline_lesson::Course;
use faultline_lesson::parser::{
    Diagnostics, article_file, folder, manifest, prose, rules, sweeps_file,
};

use crate::designs::Designs;
use crate::draft::Draft;
use crate::glossary::Glossary;
use crate::protocol::Checks;
use crate::{
    Selection, course_file, goals, paths, practice, protocol, questions, sliders, suites, sweeps,
    syllabus,
};

/// How much of a lesson is read.
#[derive(Clone, Copy, PartialEq)]
pub enum Detail {
    /// Nothing, although other lessons keep their links to it.
    Omitted,
    /// Its title, its place in the course, its protocol and its opening run.
    Outline,
    /// Everything.
    Whole,
}

/// Reads as much of the course as possible, and reports the errors in the rest.
pub(crate) fn read<'a>(
    selection: &'a Selection,
    detail_of: &dyn Fn(&str) -> Detail,
    diagnostics: &mut Diagnostics,
) -> (Course, Vec<Draft<'a>>, Glossary) {
    let files = &selection.files;
    let folders = folder::sort_out(files, diagnostics);
    let own_tracks = course_file::check(selection, diagnostics);
    let mut tracks = selection.tracks();
    let former_tracks = selection.former_tracks();
    let slugs = selection.known();
    let mut glossary = Glossary::read(selection, diagnostics);
    // Stop if `course.toml` is malformed. Its tracks and included lessons are then unknown, so
    // valid lessons that name them would get spurious errors.
    if course_file::CourseFile::is_malformed(files) {
        return (Course::default(), Vec::new(), glossary);
    }
    let mut drafts = Vec::new();
    let mut outlines = Vec::new();
    let mut protocols = Vec::new();
    for folder in &folders {
        let is_whole = match detail_of(folder.slug) {
            Detail::Omitted => continue,
            Detail::Outline => false,
            Detail::Whole => true,
        };
        let manifest = manifest::read(&folder.toml, diagnostics);
        if manifest.is_none() && manifest::is_old(folder.toml.text) {
            continue;
        }
        let prose = is_whole.then(|| prose::read(&folder.md, &slugs, diagnostics));
        let Some(mut manifest) = manifest else {
            continue;
        };
        let designs = Designs {
            files,
            slug: folder.slug,
        };
        if !designs.install(&mut manifest, &folder.toml, diagnostics) {
            continue;
        }
        if !protocol::install(folder, &manifest, &mut protocols, diagnostics) {
            continue;
        }
        let mut sweeps = Vec::new();
        if let Some(prose) = &prose {
            let system = faultline_systems::find(manifest.system.get_ref());
            let liveness = system.map(Checks::of).unwrap_or_default().liveness;
            rules::check_manifest(&manifest, &tracks, &liveness, &folder.toml, diagnostics);
            sweeps = sweeps_file::read(folder, diagnostics);
            rules::check_alone(&manifest, &sweeps, folder, diagnostics);
            rules::check_code(&manifest, folder, diagnostics);
            sliders::check_templates(&manifest, &folder.toml, diagnostics);
            rules::check_steps_match(&manifest, &folder.toml, prose, &folder.md, diagnostics);
        } else {
            manifest.steps.get_mut().clear();
        }
        let mut lesson = folder::assemble(folder, &manifest, prose.unwrap_or_default());
        if lesson.duration.is_empty()
            && let Some(info) = faultline_systems::find(&lesson.opening.system)
        {
            lesson.duration = info.duration.to_string();
        }
        // Take the protocol's source from the system rather than from this folder. Several lessons
        // may share a protocol, and only the first has its file.
        if let Some(protocol) =
            faultline_systems::find(&lesson.opening.system).and_then(|system| system.protocol)
        {
            lesson.has_protocol = true;
            let pars = lesson.puzzles.iter_mut().map(|puzzle| &mut puzzle.par);
            let runs = [&mut lesson.opening]
                .into_iter()
                .chain(&mut lesson.reference);
            for run in runs.chain(pars) {
                run.code.clone_from(&protocol.source);
            }
            lesson.code.get_or_insert_default();
        }
        syllabus::assign_track(&mut lesson, &own_tracks, &former_tracks, selection);
        if !is_whole {
            outlines.push(lesson);
            continue;
        }
        lesson.suites = suites::read(folder, &lesson, diagnostics).into();
        let goals = goals::add_to(selection, &mut lesson, diagnostics);
        let incident = goals::incident::add_to(selection, &mut lesson, diagnostics);
        let practice = practice::add_to(files, &mut lesson, diagnostics);
        let (questions, main_questions) = questions::read(files, folder.slug, diagnostics);
        let has_deeper_questions = main_questions < questions.len();
        lesson.questions = questions;
        if let Some(part) = &mut lesson.main_part {
            part.questions = main_questions;
        }
        let sweeps = sweeps::add_to(folder, sweeps, &mut lesson, diagnostics);
        lesson.article = article_file::Plan::read(files, folder.slug).map(Arc::new);
        sliders::assign(&manifest, &mut lesson);
        glossary.link(&mut lesson);
        selection.unlink_omitted(&mut lesson);
        drafts.push(Draft {
            lesson,
            manifest,
            toml: folder.toml,
            md: folder.md,
            goals,
            incident,
            practice,
            sweeps: folder.sweeps.map(|source| (source, sweeps)),
            wrong_programs: folder.wrong_programs(),
            has_deeper_questions,
        });
    }
    goals::links::connect(&mut drafts);
    let mut lessons: Vec<_> = drafts.iter().map(|draft| draft.lesson.clone()).collect();
    lessons.append(&mut outlines);
    tracks.retain_mut(|track| {
        (track.order).retain(|slug| lessons.iter().any(|lesson| lesson.slug == *slug));
        lessons.iter().any(|lesson| lesson.track == track.id)
    });
    let mut course = Course {
        tracks,
        lessons,
        glossary: glossary.terms.clone(),
        ..Course::default()
    };
    selection.add_paths(&mut course);
    syllabus::check_numbers(&folders, selection, diagnostics);
    syllabus::check_order(files, &own_tracks, &slugs, diagnostics);
    syllabus::check_prerequisites(&mut course, &drafts, selection, diagnostics);
    paths::check(selection, &course, diagnostics);
    (course, drafts, glossary)
}

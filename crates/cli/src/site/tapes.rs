//! Records a course's tapes in memory.

use std::collections::BTreeMap;

use faultline_course::{Course, Lesson, RecordingRequest, Step};
use faultline_site::Files;
use rayon::prelude::*;

use super::solutions::Originals;

/// Records each lesson again only when its runs or programs have changed.
#[derive(Default)]
pub struct Recorder {
    lessons: Vec<Recording>,
    originals: Originals,
}

#[derive(Clone)]
struct Recording {
    /// The lesson without its text.
    script: Lesson,
    /// By name.
    tapes: BTreeMap<String, Vec<u8>>,
    /// Why it is incomplete.
    problem: Option<String>,
}

impl Recorder {
    /// The files of the site's tape folder, and a warning for each lesson whose steps fail.
    /// A stand-in's tapes are recorded with the program that it replaces.
    pub fn record(&mut self, course: &Course, originals: &Originals) -> (Files, Vec<String>) {
        if self.originals != *originals {
            self.lessons.clear();
            self.originals.clone_from(originals);
        }
        let recording = |lesson: &Lesson| {
            let script = script(lesson);
            let known = self.lessons.iter().find(|known| known.script == script);
            known.cloned().unwrap_or_else(|| record(script, originals))
        };
        let lessons = course.lessons.par_iter().with_max_len(1);
        self.lessons = lessons.map(recording).collect();

        let tapes = self.lessons.iter().flat_map(|lesson| &lesson.tapes);
        let tapes: BTreeMap<_, _> = tapes.collect();
        let index = serde_json::json!(tapes.keys().collect::<Vec<_>>()).to_string();
        let files = tapes.into_iter();
        let files = files.map(|(name, tape)| (format!("{name}.bin"), tape.clone()));
        let files = files.chain([(faultline_tapes::INDEX.to_owned(), index.into_bytes())]);
        let warning = |lesson: &Recording| {
            let (slug, why) = (&lesson.script.slug, lesson.problem.as_ref()?);
            Some(format!(
                "a step of {slug} fails: {why} (see faultline lint)"
            ))
        };
        let warnings = self.lessons.iter().filter_map(warning);
        (files.collect(), warnings.collect())
    }
}

fn script(lesson: &Lesson) -> Lesson {
    let step = |step: &Step| Step {
        id: step.id.clone(),
        action: step.action.clone(),
        by_code: step.by_code,
        solution: step.solution.clone(),
        ..Step::default()
    };
    Lesson {
        opening: lesson.opening.clone(),
        code: lesson.code.clone(),
        steps: lesson.steps.iter().map(step).collect(),
        ..lesson.entry()
    }
}

fn record(script: Lesson, originals: &Originals) -> Recording {
    let mut tapes: BTreeMap<String, Vec<u8>> = BTreeMap::new();
    let walked = faultline_tapes::walk(&script, &mut |request| {
        let name = faultline_tapes::name(request)?;
        if let Some(known) = tapes.get(&name).and_then(|one| faultline_tapes::read(one)) {
            return Ok(known);
        }
        let (recorded, tape) = faultline_tapes::record(&RecordingRequest {
            code: originals
                .get(&request.code)
                .unwrap_or(&request.code)
                .clone(),
            ..request.clone()
        })?;
        tapes.insert(name, tape);
        Ok(recorded)
    });
    Recording {
        script,
        tapes,
        problem: walked.err().map(|why| why.to_string()),
    }
}

//! Detecting whether a program gives an exercise's solution away.

use std::collections::BTreeSet;

use faultline_lesson::suite::{Options, Suite, Verdict};
use faultline_lesson::test_runner::Testing;
use faultline_lesson::{Course, Lesson};
use faultline_run::Runner;

use crate::cache::{self, Cache};

/// The least share of the solution's added lines that a program must contain to count as a copy.
const MIN_ADDED_SHARE: f64 = 0.9;
/// The least share of all the solution's lines that a copy must also contain.
const MIN_TOTAL_SHARE: f64 = 0.5;

pub struct Exercise {
    pub lesson: String,
    /// The id of its step.
    pub step: String,
    /// Its lesson's title.
    pub title: String,
    /// The program that its lesson's first exercise starts from.
    pub starter: String,
    suite: Suite,
    solution: BTreeSet<String>,
    /// The lines of the solution that the learner has to write.
    added: BTreeSet<String>,
}

impl Exercise {
    /// All of a course's exercises, in the order of study.
    pub fn all(course: &Course) -> Vec<Self> {
        let mut all = Vec::new();
        for lesson in course.syllabus() {
            all.extend((0..lesson.steps.len()).filter_map(|step| Self::new(lesson, step)));
        }
        all
    }

    fn new(lesson: &Lesson, index: usize) -> Option<Self> {
        let step = &lesson.steps[index];
        let suite = lesson.suite(&step.id)?;
        let first = lesson.steps.iter().position(|step| step.by_code)?;
        let solution = lines(lesson.solution(Some(step)));
        Some(Self {
            lesson: lesson.slug.clone(),
            step: step.id.clone(),
            title: lesson.title.clone(),
            starter: lesson.moment(first).code,
            suite,
            added: &solution - &lines(&lesson.moment(index).code),
            solution,
        })
    }

    pub fn system(&self) -> &str {
        &self.suite.system
    }

    /// Whether a program contains the solution, whatever its comments and whatever else it has.
    pub fn is_copied_in(&self, program: &str) -> bool {
        let program = lines(program);
        program == self.solution
            || contains_share(&program, &self.added, MIN_ADDED_SHARE)
                && contains_share(&program, &self.solution, MIN_TOTAL_SHARE)
    }

    /// Whether some code in the text shows what the learner has to write.
    pub fn is_quoted_in(&self, code: &str) -> bool {
        let code = lines(code);
        code == self.solution || contains_share(&code, &self.added, MIN_ADDED_SHARE)
    }

    /// Whether a program for a system passes its tests.
    pub fn accepts(&self, system: &str, program: &str, runner: &dyn Runner, cache: &Cache) -> bool {
        if self.suite.system != system {
            return false;
        }
        let protocol = faultline_systems::find(system).map(|system| system.source());
        let suite = serde_json::json!(self.suite).to_string();
        let key = cache::key(&(suite, protocol, program));
        let known = cache.get(&key);
        let known = known.and_then(|verdict| serde_json::from_slice(&verdict).ok());
        known.unwrap_or_else(|| {
            let passes = self.passes(program, runner);
            cache.put(&key, passes.to_string().as_bytes());
            passes
        })
    }

    fn passes(&self, program: &str, runner: &dyn Runner) -> bool {
        let options = Options {
            fail_fast: true,
            ..Options::default()
        };
        let testing = Testing::new(self.suite.clone(), program, &options);
        let report = testing.map(|testing| testing.finish(runner));
        report.is_ok_and(|report| report.verdict == Verdict::Passed)
    }
}

fn contains_share(program: &BTreeSet<String>, lines: &BTreeSet<String>, share: f64) -> bool {
    let found = lines.intersection(program).count();
    found > 0 && found as f64 >= share * lines.len() as f64
}

/// A program's lines, without comments and white space.
fn lines(program: &str) -> BTreeSet<String> {
    let code = |line: &str| {
        let line = line.split("  #").next().unwrap_or_default();
        let line: String = line.split_whitespace().collect();
        (!line.is_empty() && !line.starts_with('#')).then_some(line)
    };
    program.lines().filter_map(code).collect()
}

//! Testing a suite: the programs that it must accept and those that it must reject.

use crate::lesson::Lesson;
use crate::suite::{Kind, Options, Report, Suite, Verdict};

/// A program, and the verdict that a suite must give it.
#[derive(Clone, Debug, PartialEq)]
pub struct Specimen {
    /// Its name in messages, e.g. "the starter".
    pub name: String,
    /// The program.
    pub code: String,
    /// Why it is tried.
    pub role: Role,
    /// The scenario that must catch it; empty for any.
    pub scenario: String,
}

/// Why a program is tried.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Role {
    /// The reference solution, which must pass.
    Solution,
    /// Another correct design, which must pass.
    Right,
    /// The program that the learner has before the step, which must fail.
    Start,
    /// A mistake, which must violate a requirement.
    Wrong,
}

impl Suite {
    /// The programs that test this suite of a lesson, the solution first.
    pub fn specimens(&self, lesson: &Lesson) -> Vec<Specimen> {
        let index = lesson.steps.iter().position(|step| step.id == self.step);
        let (before, rest) = lesson.steps.split_at(index.unwrap_or_default());
        let specimen = |name: &str, code: &str, role| Specimen {
            name: name.to_owned(),
            code: code.to_owned(),
            role,
            scenario: String::new(),
        };
        let opening = if lesson.has_protocol {
            "protocol.py"
        } else {
            "the starter"
        };
        let mut all = vec![
            specimen(
                "the solution",
                lesson.solution(rest.first()),
                Role::Solution,
            ),
            specimen(opening, &lesson.opening.code, Role::Start),
        ];
        let initial_code = lesson.moment(before.len()).code;
        let earlier = before.iter().rfind(|step| step.by_code);
        let earlier = earlier.map_or("", |step| lesson.solution(Some(step)));
        for (name, code) in [
            (
                "the program that the step begins with",
                initial_code.as_str(),
            ),
            ("the previous exercise's solution", earlier),
        ] {
            // Skip a program that is listed already. In particular, the previous exercise may have
            // the same solution as this one, with an example loaded in between, and that solution
            // must not be required to fail.
            if !code.is_empty() && all.iter().all(|known| known.code != code) {
                all.push(specimen(name, code, Role::Start));
            }
        }
        for (variants, role) in [(&self.wrong, Role::Wrong), (&self.right, Role::Right)] {
            all.extend(variants.iter().map(|variant| Specimen {
                scenario: variant.fails.clone(),
                ..specimen(&format!("{:?}", variant.name), &variant.code, role)
            }));
        }
        all
    }
}

impl Specimen {
    /// The options that select just the runs needed to tell whether the suite judges this program
    /// correctly.
    pub fn options(&self) -> Options {
        Options {
            only: self.scenario.clone(),
            fail_fast: true,
            ..Options::default()
        }
    }

    /// How the suite has misjudged this program, given its report; none if the verdict is correct.
    pub fn problem(&self, report: &Report) -> Option<String> {
        let name = &self.name;
        let must_pass = matches!(self.role, Role::Solution | Role::Right);
        let Some((row, failure)) = report.worst() else {
            return (!must_pass).then(|| match self.scenario.as_str() {
                "" => format!("{name} passes the tests: add a scenario that catches it"),
                scenario => {
                    format!("{name} passes the scenario {scenario:?}, which should catch it")
                }
            });
        };
        let is_caught = failure.verdict == Verdict::Failed
            && (self.role == Role::Start || failure.kind != Kind::Error);
        let problem_text = match (must_pass, is_caught) {
            (true, _) => "does not pass",
            (false, false) => "does not violate a requirement in",
            (false, true) => return None,
        };
        let line = failure.line.map(|line| format!(" (line {line})"));
        Some(format!(
            "{name} {problem_text} {:?} with seed {}: {}{}",
            row.id,
            failure.seed,
            failure.found,
            line.unwrap_or_default()
        ))
    }
}

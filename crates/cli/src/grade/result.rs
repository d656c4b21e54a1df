//! The results of grading, which every format presents.

use faultline_lesson::suite::{self, Report, Row, Verdict};
use faultline_lesson::test_runner::Explored;
use serde::Serialize;

use super::class::Submission;
use super::credit;
use super::hand_in::file_name;
use super::mark::{Mark, abbreviated_list};

/// The results of one call of `faultline grade`, as JSON shows them.
#[derive(Serialize)]
pub struct Grades<'a> {
    pub lesson: &'a str,
    /// The exercise or goal; empty if each hand-in names its own goal.
    pub step: &'a str,
    pub seed: u32,
    pub passed: usize,
    pub total: usize,
    pub hand_ins: Vec<Grade>,
    #[serde(skip)]
    pub is_for_goals: bool,
}

/// The result of one student or hand-in.
#[derive(Serialize)]
pub struct Grade {
    /// The hand-in's path or link.
    pub name: String,
    pub verdict: Verdict,
    /// Why the hand-in has no test results.
    pub error: Option<String>,
    /// Whether `error` blames the hand-in itself, as empty, ambiguous or unreadable.
    #[serde(skip)]
    pub is_unusable: bool,
    pub runs_passed: usize,
    pub runs: usize,
    #[serde(flatten)]
    pub kinds: std::collections::BTreeMap<suite::Kind, Verdict>,
    pub scenarios: Vec<Row>,
    /// The coverage of exploration, if it began.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub exploration: Vec<Explored>,
    /// For a program that passed, the lines that no test ran.
    pub untested_lines: Option<Vec<u32>>,
    /// The index of the scenario with the most serious failure.
    #[serde(skip)]
    pub worst: Option<usize>,
    /// How a goal was solved, as in "Solved in 2 moves."
    #[serde(skip)]
    pub solved: Option<String>,
    /// The fraction of the points that was earned; none if it must be marked by hand.
    #[serde(skip)]
    pub share: Option<f64>,
    /// Sentences about which files counted.
    #[serde(skip)]
    pub notes: Vec<String>,
    /// For a grade that did not pass, the note that lists the student's files that were not
    /// counted.
    #[serde(skip)]
    pub not_counted_note: Option<String>,
    #[serde(flatten)]
    pub mark: Mark,
}

impl Grade {
    pub fn tested(name: String, mut report: Report, site: &str) -> Self {
        let site = site.split('#').next().unwrap_or_default();
        let failures = report.rows.iter_mut().flat_map(|row| &mut row.failure);
        for failure in failures {
            // Only the page can show evidence.
            failure.evidence = None;
            if let Some(link) = &mut failure.link {
                link.insert_str(0, site);
            }
        }
        let (runs_passed, runs) = report.score();
        let worst = report.worst().map(|(row, _)| &row.id);
        let is_undecided = report.verdict == Verdict::Undecided
            || report.rows.iter().any(credit::has_undecided_run);
        Self {
            name,
            verdict: report.verdict,
            error: None,
            is_unusable: false,
            runs_passed,
            runs,
            worst: report.rows.iter().position(|row| Some(&row.id) == worst),
            kinds: report.kinds,
            scenarios: report.rows,
            exploration: Vec::new(),
            untested_lines: None,
            solved: None,
            share: (!is_undecided).then_some(f64::from(report.verdict == Verdict::Passed)),
            notes: Vec::new(),
            not_counted_note: None,
            mark: Mark::default(),
        }
    }

    pub fn untested(name: String, verdict: Verdict, error: String) -> Self {
        Self {
            name,
            verdict,
            error: Some(error),
            is_unusable: false,
            runs_passed: 0,
            runs: 0,
            kinds: Default::default(),
            scenarios: Vec::new(),
            exploration: Vec::new(),
            untested_lines: None,
            worst: None,
            solved: None,
            share: (verdict == Verdict::Failed).then_some(0.0),
            notes: Vec::new(),
            not_counted_note: None,
            mark: Mark::default(),
        }
    }

    pub fn unreadable(name: String, why: &str) -> Self {
        Self {
            share: None,
            is_unusable: true,
            ..Self::untested(name, Verdict::Failed, format!("unreadable: {why}"))
        }
    }

    /// The grade of a student whose answer could be any of several hand-ins.
    pub fn ambiguous(submission: &Submission, why: &str) -> Self {
        let why = format!("ambiguous: {why}");
        Self {
            is_unusable: true,
            ..Self::untested(submission.path.clone(), Verdict::Undecided, why)
        }
    }

    /// The grade of a student none of whose hand-ins has results.
    pub fn without_answer(submission: &Submission, mut untested: Vec<Self>) -> Self {
        let why = match untested.len() {
            0 => "empty: no file was handed in".to_owned(),
            1 => return untested.remove(0),
            _ => abbreviated_list(untested.iter().map(Self::name_with_error)),
        };
        let verdict = untested
            .iter()
            .map(|grade| grade.verdict)
            .fold(Verdict::Failed, Ord::min);
        Self {
            share: untested
                .iter()
                .all(|grade| grade.share.is_some())
                .then_some(0.0),
            is_unusable: untested.is_empty(),
            ..Self::untested(submission.path.clone(), verdict, why)
        }
    }

    /// Names the student's other files, in case the answer is in one of them.
    pub fn note_not_counted(&mut self, others: &[Self]) {
        if self.verdict != Verdict::Passed && !others.is_empty() {
            let note = format!(
                "Not counted: {}.",
                abbreviated_list(others.iter().map(Self::name_with_error))
            );
            self.notes.push(note.clone());
            self.not_counted_note = Some(note);
        }
    }

    /// The hand-in's file name, followed by the reason why it has no results.
    pub fn name_with_error(&self) -> String {
        let why = self.error.as_deref().unwrap_or_default();
        format!("{} ({why})", file_name(&self.name))
    }

    pub fn worst(&self) -> Option<(&Row, &suite::Failure)> {
        let row = &self.scenarios[self.worst?];
        Some((row, row.failure.as_ref()?))
    }
}

/// The failure's description, with its line if that is known.
pub fn found(failure: &suite::Failure) -> String {
    match failure.line {
        Some(line) => format!("{} (line {line})", failure.found),
        None => failure.found.clone(),
    }
}

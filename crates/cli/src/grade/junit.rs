//! Grades for a CI service or an autograder, as JUnit XML.

use std::io::{self, Write};

use faultline_lesson::suite::{Failure, Kind, Row, Verdict};
use quick_xml::Writer;
use quick_xml::events::{BytesDecl, BytesText, Event};

use super::{Grade, Grades, found};
use crate::failure::one_line;

/// A test case.
struct Case<'a> {
    name: &'a str,
    problem: Option<Problem>,
}

struct Problem {
    /// "failure", "error" or "skipped".
    element: &'static str,
    kind: &'static str,
    message: String,
    details: Vec<String>,
}

pub fn write(grades: &Grades, out: &mut dyn Write) -> io::Result<()> {
    let fallback_name = if grades.is_for_goals {
        "The attempt"
    } else {
        "The program"
    };
    let suites: Vec<_> = grades
        .hand_ins
        .iter()
        .map(|grade| (grade, cases(grade, fallback_name)))
        .collect();
    let mut xml = Writer::new_with_indent(&mut *out, ' ', 2);
    xml.write_event(Event::Decl(BytesDecl::new("1.0", Some("UTF-8"), None)))?;
    let all = suites.iter().flat_map(|(_, cases)| cases);
    let head = attributes(format!("{} {}", grades.lesson, grades.step).trim_end(), all);
    xml.create_element("testsuites")
        .with_attributes(head.iter().map(|(name, value)| (*name, value.as_str())))
        .write_inner_content(|xml| {
            (suites.iter()).try_for_each(|(grade, cases)| write_suite(xml, &grade.name, cases))
        })?;
    writeln!(out)
}

fn write_suite<W: Write>(xml: &mut Writer<W>, hand_in: &str, cases: &[Case]) -> io::Result<()> {
    let head = attributes(hand_in, cases.iter());
    xml.create_element("testsuite")
        .with_attributes(head.iter().map(|(name, value)| (*name, value.as_str())))
        .write_inner_content(|xml| {
            cases
                .iter()
                .try_for_each(|test_case| write_case(xml, hand_in, test_case))
        })?;
    Ok(())
}

fn write_case<W: Write>(xml: &mut Writer<W>, hand_in: &str, case: &Case) -> io::Result<()> {
    let element = xml.create_element("testcase").with_attributes([
        ("name", xml_safe(case.name).as_str()),
        ("classname", &xml_safe(hand_in)),
    ]);
    let Some(problem) = &case.problem else {
        return element.write_empty().map(drop);
    };
    let details: Vec<_> = problem.details.iter().map(|line| xml_safe(line)).collect();
    let kind = (problem.element != "skipped").then_some(("type", problem.kind));
    let written = element.write_inner_content(|xml| {
        xml.create_element(problem.element)
            .with_attribute(("message", xml_safe(&problem.message).as_str()))
            .with_attributes(kind)
            .write_text_content(BytesText::new(&details.join("\n")))
            .map(drop)
    });
    written.map(drop)
}

fn attributes<'a>(
    name: &str,
    cases: impl Iterator<Item = &'a Case<'a>> + Clone,
) -> [(&'static str, String); 5] {
    let count = |element| {
        let problems = cases.clone().flat_map(|case| &case.problem);
        problems
            .filter(|problem| problem.element == element)
            .count()
            .to_string()
    };
    [
        ("name", xml_safe(name)),
        ("tests", cases.clone().count().to_string()),
        ("failures", count("failure")),
        ("errors", count("error")),
        ("skipped", count("skipped")),
    ]
}

/// The test cases of one hand-in. A hand-in without results has a single case, called
/// `fallback_name`.
fn cases<'a>(grade: &'a Grade, fallback_name: &'a str) -> Vec<Case<'a>> {
    let unreadable = grade.error.iter().map(|error| Case {
        name: fallback_name,
        problem: Some(Problem {
            element: "error",
            kind: grade.verdict.name(),
            message: error.clone(),
            details: Vec::new(),
        }),
    });
    let scenarios = grade.scenarios.iter().map(|row| Case {
        name: &row.name,
        problem: problem(row),
    });
    unreadable.chain(scenarios).collect()
}

fn problem(row: &Row) -> Option<Problem> {
    let Some(failure) = &row.failure else {
        return (row.verdict() != Verdict::Passed).then(|| Problem {
            element: "skipped",
            kind: "",
            message: "Not run, because another test failed.".to_owned(),
            details: Vec::new(),
        });
    };
    let (element, kind) = match (failure.verdict, failure.kind) {
        // CI services count a skipped test as a success, so an undecided one is an error.
        (Verdict::Undecided, _) => ("error", Verdict::Undecided.name()),
        (_, Kind::Error) => ("error", Kind::Error.name()),
        (_, kind) => ("failure", kind.name()),
    };
    Some(Problem {
        element,
        kind,
        message: found(failure),
        details: details(failure),
    })
}

/// The lines that describe a failure.
pub fn details(failure: &Failure) -> Vec<String> {
    let mut details = vec![
        format!("Expected: {}", failure.expected),
        format!("Found: {}", found(failure)),
        format!("Seed: {}", failure.seed),
    ];
    details.extend(failure.link.iter().map(|link| format!("Replay: {link}")));
    details
}

/// Escapes control characters and replaces U+FFFE and U+FFFF, none of which XML can hold, even as
/// character references.
fn xml_safe(text: &str) -> String {
    one_line(text).replace(['\u{fffe}', '\u{ffff}'], "\u{fffd}")
}

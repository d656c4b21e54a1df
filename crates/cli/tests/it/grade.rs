//! `faultline grade`, and the exit codes that `run` and `check` give on request.

use faultline_lesson::suite::Feedback;
use faultline_session::sharing::Address;
use serde_json::{Value, json};

use crate::scratch::Scratch;

pub const SOLUTION: &str = include_str!("../graded/01-ids/solution.py");
pub const STARTER: &str = include_str!("../graded/01-ids/starter.py");
pub const TESTS: &str = include_str!("../graded/01-ids/tests.toml");
const LESSON: &str = include_str!("../graded/01-ids/lesson.toml");

/// A folder with a course of one exercise, and its solution as `right.py`.
pub fn course(name: &str) -> Scratch {
    let scratch = Scratch::new(name);
    scratch.write("lessons/course.toml", include_str!("../graded/course.toml"));
    for (file, text) in [
        ("lesson.toml", LESSON),
        ("lesson.md", include_str!("../graded/01-ids/lesson.md")),
        ("tests.toml", TESTS),
        ("starter.py", STARTER),
        ("solution.py", SOLUTION),
    ] {
        scratch.write(&format!("lessons/01-ids/{file}"), text);
    }
    scratch.write("right.py", SOLUTION);
    scratch.write(
        "forgets.py",
        STARTER.replace("id=self.count", "id=[self.id, self.count]"),
    );
    scratch
}

fn handler(body: &str) -> String {
    format!(
        "from faultline import Node\nclass N(Node):\n    def on_generate(self, msg):\n        {body}\n"
    )
}

fn only_hand_in(scratch: &Scratch, args: &str) -> Value {
    scratch
        .call(&format!("grade 01-ids --format json {args}"))
        .json()["hand_ins"][0]
        .take()
}

#[test]
fn a_report_explains_the_terms_that_it_uses() {
    let scratch = course("grade-terms");
    for (file, has_seed) in [("right.py", false), ("forgets.py", true)] {
        let text = scratch.call(&format!("grade 01-ids {file}")).out;
        assert!(
            text.contains("Safety: ") && text.contains("Liveness: "),
            "{text}"
        );
        assert_eq!(text.contains("A seed fixes"), has_seed, "{text}");
    }
}

#[test]
fn a_failure_is_shrunk_and_its_link_replays_it() {
    let scratch = course("grade-shrunk");
    let grade = only_hand_in(&scratch, "forgets.py");
    assert_eq!([&grade["safety"], &grade["liveness"]], ["failed", "passed"]);
    assert_eq!(grade["scenarios"][0]["runs"], json!(["passed", "passed"]));
    let failure = &grade["scenarios"][1]["failure"];
    assert_eq!(failure["expected"], "Every ID is unique.");
    assert_eq!(
        failure["found"],
        "An ID was returned twice. This run leaves out the scenario's node pauses and slow nodes, \
         and still fails."
    );
    let commands = failure["schedule"].as_array().unwrap().iter();
    let verbs: Vec<_> = commands
        .map(|command| &command[1].as_str().unwrap()[..5])
        .collect();
    assert_eq!(verbs, ["crash", "resta"]);

    let replay = scratch
        .call(&format!("replay {}", failure["link"].as_str().unwrap()))
        .json();
    assert_eq!(replay["properties"]["right"], "violated");
    assert_eq!(replay["time_ms"].as_f64(), failure["at_ms"].as_f64());
    assert!(
        failure["at_ms"].as_u64() < Some(3_000),
        "it shows before the end"
    );
}

#[test]
fn a_pass_names_the_lines_that_no_test_ran() {
    let scratch = course("grade-untested");
    // Line 12 runs only after a restart, so it would be listed as untested unless the coverage of
    // all scenarios is combined.
    let restart = "    def on_start(self):\n        if self.disk:\n            pass\n";
    let unused = "    def unused(self):\n        a = 1\n        b = 2\n\n        return a + b\n";
    scratch.write("spare.py", [SOLUTION, restart, unused].concat());
    scratch.write("many.py", [SOLUTION, &unused.repeat(7)].concat());
    let lines = |file| only_hand_in(&scratch, file)["untested_lines"].take();
    assert_eq!(lines("spare.py"), json!([14, 15, 17]));
    assert_eq!(lines("right.py"), json!([]));
    assert_eq!(lines("forgets.py"), Value::Null);
    let text = scratch.call("grade 01-ids spare.py many.py right.py").out;
    assert!(
        text.contains("No test ran lines 14–15 and 17, so"),
        "{text}"
    );
    assert!(text.contains("36–37, 39 and 3 more, so"), "{text}");
    assert_eq!(text.matches("No test ran").count(), 2, "{text}");
}

#[test]
fn a_link_says_which_test_failed_and_how() {
    let scratch = course("grade-feedback");
    let grade = only_hand_in(&scratch, "forgets.py");
    let scenario = &grade["scenarios"][1];
    let link = scenario["failure"]["link"].as_str().unwrap();
    assert!(Address::parse(link).unwrap().run().unwrap().is_some());
    let feedback = Address::test_in(link)
        .and_then(Feedback::from_link)
        .unwrap();
    assert_eq!(scenario["name"], feedback.scenario);
    assert_eq!(feedback.expected, "Every ID is unique.");
    assert!(feedback.found.starts_with("An ID was returned twice."));
}

#[test]
fn the_search_finds_and_shrinks_what_no_scenario_aims_at() {
    let scratch = course("grade-search");
    let harmless = TESTS
        .replace("crash {node}", "pause {node}")
        .replace("restart", "resume");
    scratch.write("lessons/01-ids/tests.toml", harmless);
    let grade = only_hand_in(&scratch, "forgets.py");
    assert_eq!(grade["scenarios"][1]["failure"], Value::Null);
    let failure = &grade["scenarios"][2]["failure"];
    assert_eq!(failure["kind"], "safety");
    assert!(
        failure["schedule"].as_array().unwrap().len() <= 4,
        "{failure}"
    );
    let replay = scratch
        .call(&format!("replay {}", failure["link"].as_str().unwrap()))
        .json();
    assert_eq!(replay["properties"]["right"], "violated");
}

#[test]
fn a_program_that_never_replies_passes_safety_but_fails_liveness() {
    let scratch = course("grade-silent");
    scratch.write("silent.py", handler("pass"));
    let grade = only_hand_in(&scratch, "silent.py");
    assert_eq!([&grade["safety"], &grade["liveness"]], ["passed", "failed"]);
    assert_eq!(
        grade["scenarios"][0]["failure"]["found"],
        "Only 0 requests were answered. On line 3, on_generate never replies to the client: add \
         self.reply(msg, id=...)."
    );
}

#[test]
fn advice_for_an_error_warns_if_its_repair_fails_too() {
    let scratch = course("grade-retried");
    let found = |body: &str| {
        scratch.write("braces.py", handler(body));
        let grade = only_hand_in(&scratch, "braces.py");
        grade["scenarios"][0]["failure"]["found"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    for (name, is_enough) in [
        ("__import__('uuid').uuid4().hex", true),
        ("self.id", false),
        // This counter survives until the node crashes.
        ("self.last = getattr(self, 'last', self.id) + '+'", false),
    ] {
        let text = found(&format!("name = {name}; self.reply(msg, id={{name}})"));
        assert!(text.contains("Remove them: write name"), "{text}");
        let warning = "That alone does not make the tests pass.";
        assert_eq!(text.contains(warning), !is_enough, "{text}");
    }
}

#[test]
fn a_seed_adds_other_runs_and_gives_the_same_ones_again() {
    let scratch = course("grade-seed");
    let grade = only_hand_in(&scratch, "forgets.py --seed 7");
    assert_eq!(grade["scenarios"][0]["seeds"], json!([1, 2, 7001, 7002]));
    assert_eq!(
        grade,
        only_hand_in(&scratch, "forgets.py --seed 7 --jobs 1")
    );
}

#[test]
fn every_kind_of_hand_in_gets_its_own_verdict() {
    let scratch = course("grade-kinds");
    // The links hold a run without faults, in which both programs work. Grading must ignore that
    // run and use the suite's.
    let saved = |args: &str| scratch.call(&format!("run 01-ids {args}")).out;
    let right = saved("--code right.py --link");
    let wrong = saved("--code forgets.py --link");
    let backup = |key: &str| json!({"product": "Faultline progress", "version": 2, "lessons": {}, "storage": {key: SOLUTION}});
    let utf16 = [0xfeff].into_iter().chain(SOLUTION.encode_utf16());
    let files: [(&str, Vec<u8>, &str); 13] = [
        (
            "a/backup.json",
            backup("faultline.code.01-ids").to_string().into(),
            "passed",
        ),
        (
            "b/other-lesson.json",
            backup("faultline.code.31-echo").to_string().into(),
            "no program",
        ),
        ("empty.py", "\n".into(), "empty"),
        ("essay.docx", vec![0x50, 0x4b, 0xff, 0xfe, 0], "unreadable"),
        ("greedy.py", handler("bytes(9999999999)").into(), "failed"),
        (
            "link.txt",
            format!("Mine: https://example.org/{right}").into(),
            "passed",
        ),
        (
            "loop.py",
            handler("while True: pass").into(),
            "infinite loop",
        ),
        (
            "no-code.txt",
            scratch.call("run bully --link").out.into(),
            "no program",
        ),
        ("raises.py", handler("1 / 0").into(), "ZeroDivisionError"),
        (
            "run.json",
            saved("--code right.py --format run").into(),
            "passed",
        ),
        ("syntax.py", "def (".into(), "SyntaxError"),
        (
            "windows.PY",
            utf16.flat_map(u16::to_le_bytes).collect(),
            "passed",
        ),
        ("wrong.txt", wrong.clone().into(), "returned twice"),
    ];
    for (name, contents, _) in &files {
        scratch.write(&format!("in/{name}"), contents);
    }
    scratch.write("in/.DS_Store", "x");
    scratch.write("in/__pycache__/a.pyc", "x");
    let reply = scratch.call("grade 01-ids in --format csv --site https://example.org/ds/");
    assert_eq!((reply.code, &*reply.err), (1, ""));
    let rows: Vec<_> = reply.out.lines().skip(1).collect();
    assert_eq!(rows.len(), files.len(), "{}", reply.out);
    for (row, (name, _, expected)) in rows.iter().zip(&files) {
        let verdict = if *expected == "passed" {
            "passed"
        } else {
            "failed"
        };
        assert!(
            row.replace('\\', "/")
                .starts_with(&format!("in/{name},{verdict},")),
            "{row}"
        );
        assert!(row.contains(expected), "{row}");
    }
    assert!(rows[12].contains(",https://example.org/ds/#/01-ids?run="));

    scratch.write("links.txt", format!("{right}{wrong}"));
    let grades = scratch
        .call(&format!("grade 01-ids links.txt {right} --format json"))
        .json();
    assert_eq!([&grades["passed"], &grades["total"]], [2, 3]);
    assert_eq!(grades["hand_ins"][1]["name"], "links.txt:2");
}

#[test]
fn a_hint_that_ends_in_code_gets_no_full_stop() {
    let scratch = course("grade-hint");
    scratch.write("syntax.py", "def (");
    let report_text = scratch.call("grade 01-ids syntax.py").out;
    assert!(
        report_text.contains("write def name(key): (line 1)"),
        "{report_text}"
    );
}

#[test]
fn a_students_text_stays_text() {
    let scratch = course("grade-text");
    scratch.write(
        "=1+1.py",
        handler(r"raise ValueError('</error>\x1b[2J;=cmd()&')"),
    );
    let output = |format: &str| {
        scratch
            .call(&format!("grade 01-ids =1+1.py --format {format}"))
            .out
    };
    assert!(output("csv").contains("\r\n\"'=1+1.py\",failed,"));
    let xml = output("junit");
    assert!(
        xml.contains("&lt;/error&gt;")
            && xml.contains(r#"tests="3" failures="0" errors="2" skipped="1""#),
        "{xml}"
    );
    assert!(!xml.contains('\x1b') && !output("text").contains('\x1b'));
}

#[test]
fn an_exercise_without_a_suite_is_graded_by_its_checks() {
    let scratch = course("grade-checks");
    std::fs::remove_file(scratch.0.join("lessons/01-ids/tests.toml")).unwrap();
    let checks = r#"by_code = true
do = { set = { nodes = 2 }, from = "5s" }
checks = [{ metric = "passed", is = "equals", value = 1 }]"#;
    scratch.write(
        "lessons/01-ids/lesson.toml",
        LESSON.replace("by_code = true", checks),
    );
    assert_eq!(scratch.call("grade 01-ids right.py").code, 0);
    assert_eq!(
        scratch.call("grade 01-ids lessons/01-ids/starter.py").code,
        1
    );
}

#[test]
fn exit_codes_tell_failures_from_wrong_calls() {
    let scratch = course("grade-codes");
    std::fs::create_dir(scratch.0.join("none")).unwrap();
    let ids = "lab --set workload=unique-ids --set lasts=2s --code";
    for (args, code) in [
        ("grade 01-ids right.py", 0),
        ("grade 01-ids right.py --step write", 0),
        ("grade 01-ids right.py forgets.py", 1),
        ("grade 01-ids", 2),
        ("grade 01-ids missing.py", 2),
        ("grade 01-ids none", 2),
        ("grade 01-idz right.py", 2),
        ("grade 01-ids right.py --step end", 2),
        ("run 01-ids --code forgets.py", 0),
        ("run 01-ids --code forgets.py --exit-code --format json", 1),
        ("run 01-ids --code right.py --exit-code", 0),
        ("run bully --exit-code", 0),
        (&format!("run {ids} lessons/01-ids/starter.py"), 0),
        (
            &format!("run {ids} lessons/01-ids/starter.py --exit-code"),
            1,
        ),
        (
            &format!("run {ids} lessons/01-ids/starter.py --exit-code --seeds 1..2"),
            1,
        ),
        (&format!("run {ids} right.py --exit-code --seeds 1..2"), 0),
        ("check quorum --set r=1 --set w=1 --budget 30m", 1),
        (
            "check quorum --set r=1 --set w=1 --budget 30m --exit-code=false",
            0,
        ),
        (
            "check quorum --set r=1 --set w=1 --budget 30m --exit-code",
            1,
        ),
        ("check sharding --runs 1 --budget 30m --exit-code", 0),
    ] {
        let reply = scratch.call(args);
        assert_eq!(reply.code, code, "{args}: {reply:?}");
    }
    let report_text = scratch.call("run 01-ids --code forgets.py").out;
    assert!(
        report_text.contains("The exercise's tests fail. A crash: An ID was returned twice."),
        "{report_text}"
    );
}

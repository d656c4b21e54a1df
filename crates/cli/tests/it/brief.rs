//! Tests a design brief created with `faultline new --brief`, from the template through to a
//! filled-in gradebook.

use serde_json::json;

use crate::scratch::Scratch;

const GOAL: &str = "goal 60-tickets design";
const SOLUTION: &str = include_str!("../../src/new/brief/solution.design.toml");
const STARTER: &str = include_str!("../../src/new/brief/starter.design.toml");

fn course(name: &str) -> Scratch {
    let scratch = Scratch::new(name);
    expect_output(&scratch, "new tickets --brief", 0, "starter.design.toml");
    scratch.write("mine.toml", SOLUTION);
    scratch
}

#[track_caller]
fn expect_output(scratch: &Scratch, command: &str, code: i32, expected_text: &str) -> String {
    let reply = scratch.call(command);
    let has_text = reply.out.contains(expected_text) || reply.err.contains(expected_text);
    assert!(reply.code == code && has_text, "{command}: {reply:?}");
    reply.out
}

#[test]
fn a_new_brief_is_proved_and_a_weakened_one_is_not() {
    let scratch = course("brief-proof");
    expect_output(&scratch, "lint", 0, "no problems");
    expect_output(
        &scratch,
        "verify --designs 5 --verbose",
        0,
        "0 of 5 random designs won\n1 brief verified",
    );
    let file = "lessons/60-tickets/goals.toml";
    scratch.write(file, scratch.read(file).replace(">= 90", ">= 1"));
    expect_output(
        &scratch,
        "verify 60-tickets --solution-only --designs 2",
        1,
        "wins without the idea",
    );
}

#[test]
fn a_design_gets_a_verdict_with_its_figures() {
    let scratch = course("brief-goal");
    expect_output(&scratch, GOAL, 1, "[missed] 90% of requests");
    expect_output(
        &scratch,
        &format!("{GOAL} --solution --show now"),
        0,
        "now = 12",
    );
    expect_output(
        &scratch,
        &format!("{GOAL} --show target"),
        1,
        "target = Tickets1",
    );
    expect_output(
        &scratch,
        &format!("{GOAL} --show machines(target_kind)"),
        1,
        "machines(target_kind) = 1",
    );
    expect_output(&scratch, &format!("{GOAL} mine.toml"), 2, "--design FILE");
    expect_output(
        &scratch,
        &format!("{GOAL} --design gone.toml"),
        2,
        "cannot read gone.toml",
    );
    for (setting, outcome, cost) in [
        ("", "won", json!(225)),
        ("Tickets.instances=1", "broken", json!(185)),
        ("Tickets.instances=4", "over_budget", json!(null)),
        ("Customers.rate=1", "refused", json!(null)),
    ] {
        let reply = scratch.call(&format!(
            "{GOAL} --design mine.toml --format json {setting}"
        ));
        let report = reply.json();
        assert_eq!(
            (&report["outcome"], &report["score"]["cost"]),
            (&json!(outcome), &cost)
        );
        assert_eq!(reply.code, i32::from(outcome != "won"));
    }
}

#[test]
fn links_and_design_files_are_graded_by_testing_the_design() {
    let scratch = course("brief-grade");
    let link = |options: &str| {
        scratch
            .call(&format!("{GOAL} {options}"))
            .out
            .lines()
            .last()
            .unwrap()
            .to_owned()
    };
    let winning_link = link("--solution");
    let storage = json!({"faultline.results.v1.60-tickets": format!("goal design solved 0 {winning_link}\n")});
    let backup =
        json!({"product": "Faultline progress", "version": 2, "lessons": {}, "storage": storage});
    let hand_ins = [
        ("abe.json", backup.to_string(), 0, "Score: $225"),
        ("ann.txt", winning_link, 0, "Score: $225"),
        (
            "bob.toml",
            format!("\u{feff}{}", SOLUTION.replace('\n', "\r\n")),
            0,
            "Score: $225",
        ),
        ("cat.toml", STARTER.to_owned(), 1, "only one instance"),
        (
            "dan.txt",
            link("--design mine.toml Customers.rate=1"),
            1,
            "Against the rules",
        ),
        (
            "eve.toml",
            SOLUTION.replace("rate = 50", "rate ="),
            1,
            "line 7",
        ),
    ];
    let mut gradebook =
        "Student,ID,SIS User ID,SIS Login ID,Section,Brief (7)\n    Points Possible,,,,,10\n"
            .to_owned();
    for ((file, text, code, expected_text), id) in hand_ins.into_iter().zip(101..) {
        scratch.write(&format!("class/{file}"), text);
        expect_output(
            &scratch,
            &format!("grade 60-tickets class/{file}"),
            code,
            expected_text,
        );
        gradebook += &format!("{0},{id},,{0},A,\n", &file[..3]);
    }
    scratch.write("book.csv", gradebook);
    let filled = scratch
        .call("grade 60-tickets class --gradebook book.csv")
        .out;
    let points: Vec<_> = filled
        .lines()
        .filter_map(|row| Some(row.split_once(",A,")?.1))
        .collect();
    assert_eq!(points, ["10", "10", "10", "0", "0"], "{filled}");
}

#[test]
fn only_the_design_decides_however_it_is_handed_in() {
    let scratch = course("brief-containers");
    let backup = |key: &str, value: String| {
        let mut storage = json!({"faultline.brief.v1.60-tickets.design": STARTER});
        storage[format!("faultline.{key}")] = json!(value);
        json!({"product": "Faultline progress", "version": 2, "lessons": {}, "storage": storage})
            .to_string()
    };
    let studio = |options: &str| {
        scratch
            .call(&format!("run studio --until 10ms --design {options}"))
            .out
    };
    for (instances, other, points) in [(2, 1, 100.0), (1, 2, 0.0)] {
        let with = |count| SOLUTION.replace("instances = 2", &format!("instances = {count}"));
        let design = with(instances);
        scratch.write("mine.toml", &design);
        scratch.write("other.toml", with(other));
        let wins = json!([{"design": design, "cost_usd": 1, "latency_ms": 1, "availability_percent": 100}]);
        let hand_ins = [
            ("link.txt", studio("mine.toml --link")),
            (
                "overridden.txt",
                studio(&format!(
                    "other.toml --set Tickets.instances={instances} --link"
                )),
            ),
            ("run.json", studio("mine.toml --format run")),
            (
                "draft.json",
                backup("brief.v1.60-tickets.design", design.clone()),
            ),
            (
                "wins.json",
                backup("wins.v1.60-tickets.design", wins.to_string()),
            ),
            ("saved.json", backup("studio.v1.0", format!("1\n{design}"))),
            ("short.toml", design.replace("rate = 50", "")),
        ];
        for (file, text) in &hand_ins {
            scratch.write(&format!("class/{file}"), text);
        }
        let report = scratch.call("grade 60-tickets class --format json").json();
        assert_eq!(report["total"], hand_ins.len());
        for row in report["hand_ins"].as_array().unwrap() {
            assert!(row["points"] == points && row["error"].is_null(), "{row}");
        }
    }
    scratch.write("old.toml", b"# R\xe9sum\xe9\nformat = 6");
    expect_output(&scratch, "grade 60-tickets old.toml", 1, "UTF-8");
}

#[test]
fn a_file_may_omit_a_fixed_setting_but_not_contradict_it() {
    let scratch = course("brief-omission");
    // The brief fixes the rate at 50, and the studio's default is 100. An omitted rate must get the
    // brief's value.
    for (line, code, expected_text) in [
        ("", 0, "does not set Customers.rate"),
        ("rate = 100", 1, "fixed at 50"),
    ] {
        scratch.write("mine.toml", SOLUTION.replace("rate = 50", line));
        expect_output(
            &scratch,
            &format!("{GOAL} --design mine.toml"),
            code,
            expected_text,
        );
    }
}

#[test]
fn only_the_instructors_documents_have_the_answer() {
    let scratch = course("brief-papers");
    let sheet = expect_output(&scratch, "handout 60-tickets", 0, "survive a crash");
    assert!(!sheet.contains("balancer"));
    for command in [
        "handout 60-tickets --key",
        "storyboard 60-tickets",
        "article 60-tickets",
    ] {
        let document = expect_output(&scratch, command, 0, "Add Load balancer after Customers");
        assert!(!document.contains("[[part]]"), "{command}");
    }
}

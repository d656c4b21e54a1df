//! The lab, through the JSON that devices send and the lab view reads.

use serde_json::{Value, json};

use super::view::MINUTE_MS;
use super::{Command, Lab, MAX_RUNS, Outline, OutlineRow, Totals};

fn start(lab: &mut Lab) {
    let command = json!({"type": "start", "lesson": "06-quorums", "title": "Quorums"});
    lab.apply(serde_json::from_value(command).unwrap());
}

fn started() -> Lab {
    let mut lab = Lab::default();
    start(&mut lab);
    lab
}

fn place(step: &str) -> Value {
    json!({"lesson": "06-quorums", "step": step})
}

/// A student at a step, who has failed the task at "goal" twice.
fn progress_report(step: &str, unmet: &[&str]) -> Value {
    let task = json!({
        "place": place("goal"), "isSolved": false, "isShown": false,
        "failures": 2, "hints": 0, "best": 1, "tests": 0,
    });
    json!({"lab": 1, "progress": {"place": place(step), "unmet": unmet, "tasks": [task]}})
}

fn with_task(mut report: Value, field: &str, value: impl Into<Value>) -> Value {
    report["progress"]["tasks"][0][field] = value.into();
    report
}

fn request_report(ticket: usize, desk: &str, link: Option<&str>) -> Value {
    let run = link.map(|link| json!({"link": link, "isDesign": false, "place": place("goal")}));
    json!({"lab": 1, "request": {"ticket": ticket, "desk": desk, "run": run}})
}

fn view(lab: &Lab, minute: u64) -> Value {
    json!(lab.view(minute * MINUTE_MS))
}

fn queue(lab: &Lab) -> Vec<u32> {
    lab.announcement().unwrap().queue
}

#[test]
fn a_step_counts_each_student_once_however_often_they_report() {
    let mut lab = started();
    for _ in 0..3 {
        lab.receive(
            "a",
            progress_report("goal", &["Fast", "Fast", "Fast", "Stale"]),
            0,
        );
        lab.receive(
            "b",
            with_task(progress_report("goal", &["Stale"]), "hints", 3),
            0,
        );
        lab.receive(
            "c",
            with_task(progress_report("goal", &["Fast"]), "isSolved", true),
            0,
        );
        lab.receive(
            "d",
            with_task(progress_report("next", &[]), "isShown", true),
            0,
        );
    }
    let expected = json!({
        "place": place("goal"), "here": 3, "stuck": null, "unmet": ["Stale", 2], "tests": null,
        "reached": 4, "solved": 1, "hinted": 1, "shown": 1, "failures": 8,
    });
    assert_eq!(view(&lab, 0)["rows"][0], expected);
    assert_eq!(view(&lab, 2)["sharing"], 4);
    // Students who have left no longer count as sharing, but their results still count.
    assert_eq!(view(&lab, 3)["sharing"], 0);
    assert_eq!(view(&lab, 3)["absent"], 4);
    assert_eq!(view(&lab, 3)["rows"][0]["solved"], 1);
}

/// An exercise's row shows the median number of tests passed, among students who still fail some.
#[test]
fn an_exercise_has_the_median_of_those_who_still_fail() {
    let mut lab = started();
    for passed in [1, 19, 4, 20, 20] {
        let report = with_task(
            with_task(progress_report("goal", &[]), "tests", 20),
            "best",
            passed,
        );
        lab.receive(&passed.to_string(), report, 0);
    }
    assert_eq!(view(&lab, 0)["rows"][0]["tests"], json!([4, 20]));
}

#[test]
fn going_back_or_failing_again_is_no_progress_but_a_better_attempt_is() {
    let mut lab = started();
    for (minute, step) in [(0, "first"), (1, "goal"), (3, "first"), (4, "goal")] {
        lab.receive("a", progress_report(step, &[]), minute * MINUTE_MS);
    }
    lab.receive(
        "a",
        with_task(progress_report("goal", &[]), "failures", 9),
        5 * MINUTE_MS,
    );
    assert_eq!(view(&lab, 5)["rows"][0]["stuck"], Value::Null);
    assert_eq!(view(&lab, 7)["rows"][0]["stuck"], json!([1, 6]));
    lab.receive(
        "a",
        with_task(progress_report("goal", &[]), "best", 2),
        7 * MINUTE_MS,
    );
    assert_eq!(view(&lab, 7)["rows"][0]["stuck"], Value::Null);
}

#[test]
fn the_queue_is_in_order_of_asking_and_survives_a_restart() {
    let mut lab = started();
    lab.receive("a", request_report(1, "", Some("#/run")), 0);
    lab.receive("b", request_report(2, "14", None), 1);
    assert_eq!(queue(&lab), [2]);
    lab.receive("a", request_report(1, "3", Some("#/run")), 2);
    lab.receive("b", request_report(4, "14", Some("#/run")), 3);
    lab.receive("copy", request_report(4, "9", None), 4);
    assert_eq!(queue(&lab), [4, 1]);

    lab.apply(Command::Done { ticket: 4 });
    lab = serde_json::from_value(json!(lab)).unwrap();
    lab.receive("b", request_report(4, "14", Some("#/run")), 5);
    assert_eq!(
        (queue(&lab), lab.announcement().unwrap().done),
        (vec![1], vec![4])
    );
    lab.receive("b", request_report(5, "14", None), 6);
    assert_eq!(
        (queue(&lab), lab.announcement().unwrap().done),
        (vec![1, 5], vec![])
    );
}

/// A student shares a run, then asks for help. Resolving the help request leaves the run listed.
#[test]
fn a_run_that_was_sent_on_its_own_outlasts_a_call_for_help() {
    let run_only = request_report(1, "", Some("#/run"));
    let mut run_and_help = request_report(2, "7", None);
    run_and_help["sent"] = run_only["request"].clone();
    let mut lab = started();
    lab.receive("a", run_only.clone(), 0);
    let sent = view(&lab, 2)["requests"][0].clone();

    lab.receive("a", run_and_help.clone(), MINUTE_MS);
    let requests = view(&lab, 2)["requests"].clone();
    assert_eq!(requests[0], sent);
    assert_eq!(
        (&requests[1]["desk"], &requests[1]["run"]),
        (&json!("7"), &Value::Null)
    );

    lab.apply(Command::Done { ticket: 2 });
    for report in [run_and_help.clone(), run_only] {
        lab.receive("a", report, MINUTE_MS);
        assert_eq!(view(&lab, 2)["requests"], json!([sent]));
    }

    lab.apply(Command::Done { ticket: 1 });
    lab.receive("a", run_and_help, MINUTE_MS);
    assert_eq!(lab.announcement().unwrap().done, [1]);
    assert_eq!((queue(&lab), lab.requests().len()), (vec![2], 1));
}

#[test]
fn withdrawing_or_ending_leaves_nothing_and_consent_is_for_one_lab() {
    let mut lab = started();
    lab.receive("a", progress_report("goal", &[]), 0);
    lab.receive("a", request_report(1, "14", None), 0);
    assert!(!json!(lab).to_string().contains("goal"));
    lab.receive("a", Value::Null, 0);
    assert_eq!(lab, started());

    lab.receive("a", progress_report("goal", &[]), 0);
    start(&mut lab);
    assert_eq!(view(&lab, 0)["sharing"], 1);
    lab.apply(Command::End);
    lab.receive("a", progress_report("goal", &[]), 0);
    assert_eq!((lab.announcement(), lab.view(0)), (None, None));
    start(&mut lab);
    lab.receive("a", progress_report("goal", &[]), 0);
    assert!(lab.students.is_empty());
    assert_eq!(view(&lab, 0)["number"], 2);
}

#[test]
fn junk_and_oversized_reports_change_nothing() {
    let mut twice = progress_report("goal", &[]);
    twice["progress"]["tasks"]
        .as_array_mut()
        .unwrap()
        .extend_from_within(..);
    for report in [
        json!("hello"),
        json!({"lab": 1, "progress": 7}),
        twice,
        with_task(progress_report("goal", &[]), "failures", -1),
        progress_report(&"x".repeat(65), &[]),
        progress_report("goal", &[&"x".repeat(201)]),
        progress_report("goal", &["a", "b", "c", "d", "e", "f", "g"]),
        request_report(1, "123456789", None),
        request_report(1, "", Some(&"x".repeat(16_001))),
    ] {
        let mut lab = started();
        lab.receive("a", report, 0);
        assert_eq!(lab, started());
    }
}

#[test]
fn a_crowd_keeps_the_announcement_small_and_private_and_the_runs_few() {
    let mut lab = started();
    for device in 0..300 {
        lab.receive(
            &device.to_string(),
            request_report(4_000_000_000 + device, "Window", Some("#/run")),
            0,
        );
    }
    let public = json!(lab.announcement()).to_string();
    assert!(public.len() < 2_000 && !public.contains("Window") && !public.contains("#/run"));
    assert_eq!(view(&lab, 0).to_string().matches("#/run").count(), MAX_RUNS);
    assert_eq!(lab.requests().len(), 300);
    assert!(!lab.announcement().unwrap().takes_runs);
}

/// The lab view's download after six minutes, for lessons that each have two steps and an ending.
fn download(lab: &Lab) -> Vec<String> {
    let row = |(id, number): (&str, usize)| OutlineRow {
        id: id.to_owned(),
        number,
        kind: "step",
        title: format!("A \"{id}\", step"),
        is_optional: false,
    };
    let outline = |slug| {
        let rows = [("first", 1), ("goal", 2), ("(end)", 0)].map(row).into();
        let title = String::new();
        (slug, Outline { title, rows })
    };
    let totals: Totals = serde_json::from_value(view(lab, 6)).unwrap();
    let csv = totals.csv(&["01-other", "06-quorums"].map(outline).into(), "noon");
    csv.split_terminator("\r\n").map(str::to_owned).collect()
}

#[test]
fn the_download_has_every_step_of_the_lesson_and_the_visited_steps_of_others() {
    let mut lab = started();
    let stale = || progress_report("goal", &["Stale"]);
    lab.receive("a", stale(), 0);
    lab.receive("a", with_task(stale(), "hints", 1), 5 * MINUTE_MS);
    lab.receive("b", with_task(stale(), "isSolved", true), 5 * MINUTE_MS);
    for lesson in ["01-other", "99-unknown"] {
        let mut report = progress_report("first", &[]);
        report["progress"]["place"]["lesson"] = lesson.into();
        lab.receive(lesson, report, 5 * MINUTE_MS);
    }
    assert_eq!(
        download(&lab),
        [
            "saved_at,lesson,step,number,kind,title,here,stuck,reached,solved,used_hints,\
             saw_solution,failed_attempts,most_often_unmet,unmet_by",
            r#"noon,06-quorums,first,1,step,"A ""first"", step",0,0,0,0,0,0,0,,"#,
            r#"noon,06-quorums,goal,2,step,"A ""goal"", step",2,1,4,1,1,0,8,Stale,1"#,
            r#"noon,06-quorums,(end),,step,"A ""(end)"", step",0,0,0,0,0,0,0,,"#,
            r#"noon,01-other,first,1,step,"A ""first"", step",1,0,0,0,0,0,0,,"#,
        ]
    );
}

#[test]
fn the_download_has_no_text_that_a_spreadsheet_would_run() {
    let goal_line = |condition| {
        let mut lab = started();
        lab.receive("a", progress_report("goal", &[condition]), 5 * MINUTE_MS);
        download(&lab).swap_remove(2)
    };
    for formula in ["=1+1", "+1", "-1", "@SUM(A1)", " =1", "＝1+1", " ＠A1"] {
        let line = goal_line(formula);
        assert!(line.ends_with(&format!(",\"'{formula}\",1")), "{line}");
    }
    assert!(goal_line("a;=1").ends_with(",\"a;=1\",1"));
}

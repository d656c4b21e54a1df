//! Playing, grading and printing goals, on the lessons that test the goal engine.

use std::path::Path;

use faultline_run::{Run, SavedRun, TimedCommand};
use faultline_session::sharing::Address;
use serde_json::json;

use crate::scratch::{Scratch, call};

pub fn add_lessons(scratch: &Scratch) {
    let folder =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../python/integration/tests/it/goals/lessons");
    for (name, text) in faultline_compiler::course_files::read_folder(&folder).unwrap() {
        scratch.write(&format!("lessons/{name}"), text);
    }
}

fn course(name: &str) -> Scratch {
    let scratch = Scratch::new(name);
    add_lessons(&scratch);
    scratch
}

/// The link that `faultline goal` gives for these arguments.
fn link(scratch: &Scratch, args: &[&str]) -> String {
    let reply = call(&scratch.0, &[&["goal"], args].concat(), b"");
    assert_eq!(
        reply.code,
        i32::from(!reply.out.contains("\nSolved")),
        "{reply:?}"
    );
    reply.out.lines().last().unwrap().to_owned()
}

fn modified_link(link: &str, change: impl FnOnce(&mut Run)) -> String {
    let mut run = SavedRun::from_link(link, &|_| None).unwrap().run;
    change(&mut run);
    Address::of_run(&run, false).unwrap().to_string()
}

/// Grades a file of links, each of which must get a verdict and have a text in its row.
#[track_caller]
fn check_rows(scratch: &Scratch, options: &str, cases: &[(String, &str, &str)]) {
    let links: Vec<_> = cases.iter().map(|(link, ..)| link.as_str()).collect();
    scratch.write("links.txt", links.join("\r\n"));
    let reply = scratch.call(&format!("grade {options} links.txt --format csv"));
    let rows: Vec<_> = reply.out.lines().skip(1).collect();
    assert_eq!((reply.code, rows.len()), (1, cases.len()), "{reply:?}");
    for (row, (_, verdict, text)) in rows.iter().zip(cases) {
        assert_eq!(row.split(',').nth(1), Some(*verdict), "{row}");
        assert!(row.contains(text), "no {text:?} in {row}");
    }
}

#[test]
fn each_link_is_graded_against_its_goal_and_a_failure_has_its_cause() {
    let scratch = course("goals-links");
    let play = |goal, line| link(&scratch, &["01-leader", goal, line]);
    let winning_link = play("split", "partition 1");
    let tuning_link = play("patience", "--solution");
    let puzzle = modified_link(&play("puzzle-one-leader", "--solution"), |run| {
        run.step.clear()
    });
    let set = |link: &str, name: &str, value: &str| {
        modified_link(link, |run| run.params = vec![(name.into(), value.into())])
    };
    let add = |at, command: &str| {
        modified_link(&winning_link, |run| {
            run.place(TimedCommand::new(at, command))
        })
    };
    check_rows(
        &scratch,
        "01-leader",
        &[
            (
                winning_link.clone(),
                "passed",
                ",1,1,split,,,Solved in 1 move.,",
            ),
            (tuning_link.clone(), "passed", ",patience,"),
            (puzzle.clone(), "passed", ",puzzle-one-leader,"),
            (
                play("split", "crash 3"),
                "failed",
                "Node 3 is down. Missed: Two leaders.",
            ),
            (play("split", "wait"), "failed", "no move was made"),
            (
                modified_link(&winning_link, |run| run.seed = 9),
                "failed",
                "its seed differs",
            ),
            (
                modified_link(&puzzle, |run| run.seed = 9),
                "failed",
                "it names no goal",
            ),
            (
                set(&winning_link, "nodes", "4"),
                "failed",
                "its parameter nodes differs",
            ),
            (
                set(&tuning_link, "timeout", "600ms"),
                "failed",
                "not one of the goal's values",
            ),
            (add(0, "crash 2"), "failed", "its timeline differs"),
            (add(1_000_000_000, "loss 100"), "failed", "does not allow"),
            (
                add(999_000_000_000_000, "heal"),
                "failed",
                "after the attempt is over",
            ),
            (
                link(&scratch, &["03-route", "route"]),
                "failed",
                "is for 03-route, not 01-leader",
            ),
            (
                "#/01-leader?step=split".to_owned(),
                "failed",
                "holds no attempt",
            ),
            (winning_link[..60].to_owned(), "failed", "unreadable"),
        ],
    );
    for option in ["--goal", "--step"] {
        check_rows(
            &scratch,
            &format!("01-leader {option} split"),
            &[
                (winning_link.clone(), "passed", ",split,"),
                (
                    tuning_link.clone(),
                    "failed",
                    "is for goal patience, not split",
                ),
                (puzzle.clone(), "failed", "its seed differs"),
            ],
        );
        let reply = scratch.call(&format!("grade 01-leader {option} splat links.txt"));
        assert!(
            reply.code == 2 && reply.err.contains("use split, order"),
            "{reply:?}"
        );
    }
}

#[test]
fn only_the_lessons_program_runs_and_its_failure_is_undecided() {
    let scratch = course("goals-python");
    let winning_link = link(&scratch, &["02-relay", "reorder", "--solution"]);
    let add = |command: &str| {
        modified_link(&winning_link, |run| {
            run.place(TimedCommand::new(750_000_000, command))
        })
    };
    check_rows(
        &scratch,
        "02-relay",
        &[
            (add("explode B"), "undecided", "the lesson's program fails"),
            (add("explode A"), "failed", "does not allow"),
            (
                modified_link(&winning_link, |run| run.code = "while True: pass".into()),
                "passed",
                "2 moves",
            ),
            (
                link(&scratch, &["02-relay", "parity", "answer 0"]),
                "failed",
                "only 1 of 2 decisions",
            ),
        ],
    );
}

#[test]
fn a_students_best_attempt_at_each_goal_counts_once() {
    let scratch = course("goals-students");
    let play = |goal, line| link(&scratch, &["01-leader", goal, line]);
    let winning_link = play("split", "partition 1");
    let losing_link = play("split", "crash 3");
    let tuning_link = play("patience", "--solution");
    scratch.write(
        "in/ann_1_text.html",
        format!("<p>{losing_link}</p><p>{winning_link}&nbsp;{tuning_link}</p>"),
    );
    scratch.write(
        "in/bob_2_9_links.txt",
        format!("{winning_link}\n{winning_link}"),
    );
    scratch.write(
        "in/cy_3_text.html",
        format!("<p>&quot;{winning_link}&#160;{tuning_link}&quot;</p>"),
    );
    crate::gradebook::check_marks(
        &scratch,
        "01-leader in --goal split,patience",
        &[
            ("ann", Some(100.0), "Solved 2 of 2 goals."),
            ("bob", Some(50.0), "No attempt was handed in."),
            ("cy", Some(100.0), "Solved 2 of 2 goals."),
        ],
    );
}

#[test]
fn no_link_is_overlooked_and_a_damaged_one_is_marked_by_hand() {
    let scratch = course("goals-prose");
    let [winning_link, tuning_link] =
        ["split", "patience"].map(|goal| link(&scratch, &["01-leader", goal, "--solution"]));
    scratch.write(
        "in/ann.txt",
        format!("Mine are {winning_link} and {tuning_link}."),
    );
    scratch.write(
        "in/bob.rtf",
        format!(r"{{\rtf1 {winning_link}\par {tuning_link}}}"),
    );
    scratch.write(
        "in/cat.txt",
        format!(
            "{winning_link}\n{}\n{}",
            &tuning_link[..60],
            &tuning_link[60..]
        ),
    );
    let args = "01-leader in --goal split,patience";
    crate::gradebook::check_marks(
        &scratch,
        &format!("{args} --per student"),
        &[
            ("ann", Some(100.0), "2 of 2"),
            ("bob", Some(100.0), "2 of 2"),
            ("cat", None, "cat.txt:2"),
        ],
    );
    let notes = scratch.call(&format!("grade {args} --format csv")).err;
    assert!(
        notes.contains("ann; bob; cat: each link has a row"),
        "{notes}"
    );
    scratch.write("twice.txt", format!("{winning_link}\n\n{winning_link}\n"));
    let row = [("twice", Some(100.0), "Solved")];
    crate::gradebook::check_marks(&scratch, "01-leader twice.txt --goal split", &row);
}

#[test]
fn a_folder_of_run_files_and_backups_is_reported_in_every_format() {
    let scratch = course("goals-formats");
    let winning_link = link(&scratch, &["01-leader", "split", "--solution"]);
    let losing_link = link(&scratch, &["01-leader", "order", "crash 3"]);
    let backup = |results: &str| {
        let storage = json!({"faultline.results.v1.01-leader": results});
        json!({"product": "Faultline progress", "version": 2, "lessons": {}, "storage": storage})
            .to_string()
    };
    scratch.write(
        "in/a.json",
        scratch
            .call(&format!("replay {winning_link} --format run"))
            .out,
    );
    // A backup's own record of an attempt's result is not trusted.
    scratch.write(
        "in/b.json",
        backup(&format!(
            "goal split solved 1 {winning_link}\ngoal order solved 1 {losing_link}\n"
        )),
    );
    scratch.write("in/c.json", backup("goal split shown\n"));
    scratch.write("in/d.py", "print()");
    let grade = |format: &str| {
        scratch.call(&format!(
            "grade 01-leader in --site https://example.org/ --format {format}"
        ))
    };

    let grades = grade("json").json();
    assert_eq!([&grades["passed"], &grades["total"]], [2, 5]);
    let hand_ins = &grades["hand_ins"];
    assert_eq!(hand_ins[1]["scenarios"][0]["id"], "split");
    let failure = &hand_ins[2]["scenarios"][0]["failure"];
    assert_eq!(failure["schedule"], json!([["1s", "crash 3"]]));
    assert_eq!(
        failure["link"],
        format!("https://example.org/{losing_link}")
    );
    assert_eq!(
        hand_ins[3]["error"],
        "unreadable: the backup has no solved goal of 01-leader"
    );
    assert_eq!(
        hand_ins[4]["error"],
        "it is a program, but a goal is handed in as a link"
    );

    let xml = grade("junit").out;
    assert!(
        xml.contains(r#"name="01-leader" tests="5" failures="1" errors="2""#),
        "{xml}"
    );
    let text = grade("text").out;
    assert!(
        text.contains("a.json: passed (goal split)\n  Solved in 1 move.\n"),
        "{text}"
    );
    assert!(
        text.ends_with("2 of 5 hand-ins passed 01-leader.\n"),
        "{text}"
    );
}

#[test]
fn a_new_lesson_has_a_goal_which_is_graded_on_request() {
    let scratch = Scratch::new("goals-new");
    for (slug, option, id) in [
        ("60-pay", "", "spot-retries"),
        ("61-ring", "--protocol", "copies"),
    ] {
        assert_eq!(scratch.call(&format!("new {slug} {option}")).code, 0);
        scratch.write("link.txt", link(&scratch, &[slug, id, "--solution"]));
        let reply = scratch.call(&format!("grade {slug} link.txt"));
        assert!(
            reply.code == 1 && reply.out.contains(&format!("use --goal {id}")),
            "{reply:?}"
        );
        assert_eq!(
            scratch
                .call(&format!("grade {slug} link.txt --step {id}"))
                .code,
            0
        );
    }
    let question = "How much is counted?";
    let why = "Three different keys";
    let sheet = scratch.call("handout 60-pay").out;
    assert!(sheet.contains(question) && !sheet.contains(why));
    let key = scratch.call("handout 60-pay --key").out;
    assert!(key.contains("Answer: 15") && key.contains(why));
}

#[test]
fn a_worksheet_sets_a_goal_and_the_key_and_the_storyboard_solve_it() {
    let scratch = course("goals-paper");
    let sheet = scratch.call("handout 01-leader").out;
    assert!(sheet.contains("Click a node.") && sheet.contains("why did it work?"));
    for secret in [
        "gives the answer away",
        "partition 3",
        "Node 3: Cut off",
        "Go on",
    ] {
        assert!(!sheet.contains(secret), "{secret}");
    }
    for command in ["handout 01-leader --key", "storyboard 01-leader"] {
        let page = scratch.call(command).out;
        for text in [
            "A solution: Node 3: Cut off from the others (at ",
            "Cut &lt;one&gt; off.",
            "Challenge: order.",
        ] {
            assert!(page.contains(text), "{command}: {text}");
        }
    }
}

#[test]
fn a_held_message_survives_every_export() {
    let scratch = course("goals-exports");
    let winning_link = link(&scratch, &["02-relay", "reorder", "--solution"]);
    for (format, text) in [
        ("json", "\"hold A.1\""),
        ("run", "\"deliver A.1\""),
        ("jsonl", "until it is delivered by hand"),
        ("shiviz", "number"),
        ("svg", "</svg>"),
    ] {
        let reply = scratch.call(&format!("replay {winning_link} --format {format}"));
        assert_eq!((reply.code, &*reply.err), (0, ""), "{format}");
        assert!(reply.out.contains(text), "{reply:?}");
    }
}

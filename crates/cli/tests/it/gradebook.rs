//! Tests grading a learning platform's export into its gradebook, and the autograder for
//! Gradescope.

use std::io::{Cursor, Write as _};

use serde_json::{Value, json};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use crate::grade::{SOLUTION, STARTER, TESTS, course};
use crate::scratch::Scratch;

const SOLUTION_BYTES: &[u8] = SOLUTION.as_bytes();

fn zipped(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    let options = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    for (name, bytes) in files {
        zip.start_file(name, options).unwrap();
        zip.write_all(bytes).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

/// Grades with these arguments, and asserts that each row has the expected student, points and
/// feedback text.
#[track_caller]
pub fn check_marks(scratch: &Scratch, args: &str, expected: &[(&str, Option<f64>, &str)]) {
    let grades = scratch.call(&format!("grade {args} --format json")).json();
    let rows: &[Value] = grades["hand_ins"].as_array().unwrap();
    assert_eq!(rows.len(), expected.len(), "{grades}");
    for (row, (student, points, text)) in rows.iter().zip(expected) {
        assert_eq!(
            json!([row["student"], row["points"]]),
            json!([student, points]),
            "{row}"
        );
        assert!(row["feedback"].as_str().unwrap().contains(text), "{row}");
    }
}

#[test]
fn each_subfolder_gets_one_row() {
    let scratch = course("book-folders");
    for (file, text) in [
        ("ann/README.txt", "Hello"),
        ("ann/src/ids.py", SOLUTION),
        ("ann/src/same.py", &format!("# A copy\n{SOLUTION}")),
        ("ann/starter.py", STARTER),
        ("bob/.DS_Store", ""),
        ("cat/a.py", SOLUTION),
        ("cat/b.py", "print()"),
        ("dan/starter.py", STARTER),
        ("eve/starter.py", STARTER),
        ("eve/work.zip", "cut off"),
        ("fay/answer.txt", SOLUTION),
        ("fay/starter.py", STARTER),
    ] {
        scratch.write(&format!("in/class/{file}"), text);
    }
    let rows = [
        ("ann", Some(100.0), "Graded ids.py."),
        ("bob", Some(0.0), "empty"),
        ("cat", None, "several different programs (a.py; b.py)"),
        ("dan", Some(0.0), "the lesson's own code"),
        ("eve", None, "damaged"),
        ("fay", None, "answer.txt (unreadable"),
    ];
    check_marks(&scratch, "01-ids in", &rows);
    check_marks(&scratch, "01-ids in/class/[bc]* --per path", &rows[1..3]);
    let each_file = scratch.call("grade 01-ids in --per file").out;
    assert!(each_file.contains("3 of 11 hand-ins passed"), "{each_file}");
}

#[test]
fn neither_the_starters_passes_nor_idleness_earn_credit() {
    let scratch = course("book-credit");
    check_marks(
        &scratch,
        "01-ids forgets.py --points 10",
        &[("forgets", Some(3.33), "returned twice")],
    );
    let lenient = TESTS.replace(
        "kind = \"liveness\"",
        "kind = \"liveness\"\nonly = [\"calm\"]",
    );
    scratch.write("lessons/01-ids/tests.toml", lenient);
    scratch.write(
        "lessons/01-ids/starter.py",
        format!("# id=self.count\n{}", scratch.read("forgets.py")),
    );
    scratch.write(
        "idle.py",
        STARTER.replace("self.reply(msg, id=self.count)", "pass"),
    );
    check_marks(
        &scratch,
        "01-ids forgets.py idle.py",
        &[
            ("forgets", Some(0.0), "2 of 12"),
            ("idle", Some(0.0), "10 of 12"),
        ],
    );
}

#[test]
fn what_an_unfinished_example_passes_earns_no_credit() {
    let scratch = course("book-examples");
    let lesson = scratch.read("lessons/01-ids/lesson.toml");
    let examples = "[code]\nexamples = [{ label = \"An idea\", file = \"idea.py\" }]";
    scratch.write(
        "lessons/01-ids/lesson.toml",
        format!("{lesson}\n{examples}\n"),
    );
    scratch.write("edited.py", scratch.read("forgets.py") + "\nunused = 1\n");
    for (example, points) in [("forgets.py", 0.0), ("right.py", 10.0)] {
        scratch.write("lessons/01-ids/idea.py", scratch.read(example));
        let expected = ("edited", Some(points), "returned twice");
        check_marks(&scratch, "01-ids edited.py --points 30", &[expected]);
    }
}

#[test]
#[ignore = "long; --full runs it"]
fn a_lessons_own_protocol_earns_no_credit() {
    let scratch = course("book-protocol");
    scratch.write(
        "given.py",
        include_str!("../../../../lessons/44-crdts/protocol.py"),
    );
    let expected = ("given", Some(0.0), "Scenarios passed: 0 of");
    check_marks(&scratch, "44-crdts given.py --points 30", &[expected]);
}

#[test]
fn gradescope_shows_withheld_feedback_with_the_grades() {
    let scratch = course("book-withheld");
    let results = scratch
        .call("grade 01-ids forgets.py --seed 7 --format gradescope")
        .json();
    let summary = results["tests"].as_array().unwrap().last().unwrap();
    let explains = |part: &Value| {
        part["output"]
            .as_str()
            .unwrap()
            .contains("Scenarios passed: 1 of")
    };
    assert!(explains(summary) && !explains(&results), "{results}");
    assert_eq!(summary["visibility"], "after_published");
}

/// Gradescope's results, and all of them that a student sees before the grades are published.
fn results_before_publishing(scratch: &Scratch, program: &str) -> (Value, String) {
    scratch.write("a.py", program);
    let call = "grade 01-ids a.py --seed 7 --format gradescope";
    let results = scratch.call(call).json();
    let tests = results["tests"].as_array().unwrap().iter();
    let visible: Vec<_> = tests
        .filter(|test| test["visibility"] == "visible")
        .collect();
    let seen = json!([results["output"], visible]).to_string();
    (results, seen)
}

#[test]
fn gradescope_shows_at_once_why_a_program_does_not_load() {
    let scratch = course("book-load-error");
    for (program, text) in [
        (STARTER.replace("(Node):", "(Node)"), "(line 4)"),
        (format!("import numpy\n{STARTER}"), "numpy"),
    ] {
        let (_, seen) = results_before_publishing(&scratch, &program);
        for part in ["Your program has an error", "\"failed\"", text] {
            assert!(seen.contains(part), "{part}: {seen}");
        }
        assert!(!seen.contains("Seed") && !seen.contains("Replay"), "{seen}");
    }
}

#[test]
fn gradescope_shows_nothing_of_a_later_run_early() {
    let scratch = course("book-no-leak");
    let (_, solution_output) = results_before_publishing(&scratch, SOLUTION);
    assert!(solution_output.contains("\"passed\""), "{solution_output}");
    // This program raises only after a restart, when its disk is no longer empty. So it fails in a
    // later run, and not in the first.
    let spy = STARTER.replace(
        "self.count = 0",
        "self.count = 0\n        assert not self.disk, 'a secret'\n        self.disk['up'] = 1",
    );
    let (results, spy_output) = results_before_publishing(&scratch, &spy);
    assert!(results.to_string().contains("a secret"), "{results}");
    assert_eq!(spy_output, solution_output);
}

#[test]
fn a_short_canvas_id_needs_the_whole_name() {
    let scratch = course("book-short-id");
    let gradebook = "Student;ID;Section;IDs (8)\nPoints Possible;;;10\nLi, Jo A.;2;A;\n";
    for name in ["ann", "julia", "john"] {
        let rows = rows_changed(&scratch, gradebook, &format!("{name}_2_10_final.zip"));
        assert!(rows.is_empty(), "{name}");
    }
    assert_eq!(
        rows_changed(&scratch, gradebook, "lijoa_2_10_final.zip"),
        ["Li, Jo A."]
    );
}

#[test]
fn points_that_outlast_an_unreadable_hand_in_get_a_note() {
    let scratch = course("book-stale");
    let gradebook = "Student,ID,Section,IDs (8)\nPoints Possible,,,10\nAnn,4711,A,7\n";
    scratch.write("book.csv", gradebook);
    scratch.write("in/ann_4711_9000_essay.pdf", b"\xff");
    let reply = scratch.call("grade 01-ids in --gradebook book.csv");
    assert_eq!(reply.out, gradebook.replace("Ann,4711,A,7\n", ""));
    assert!(reply.err.contains("left as 7"), "{reply:?}");
}

#[test]
fn a_canvas_export_fills_in_one_column() {
    let scratch = course("book-canvas");
    let link = scratch.call("run 01-ids --code right.py --link").out;
    let page = format!(
        "<meta content=\"0; url={0}\">\n<a href=\"{0}\">{0}</a>",
        link.trim()
    );
    let export = zipped(&[
        (
            "wuzoë_LATE_1_70_ids.py",
            scratch.read("forgets.py").as_bytes(),
        ),
        ("bob_2_link.html", page.as_bytes()),
        (
            "cat_3_71_work.zip",
            &zipped(&[("../fay_6_1_ids.py", SOLUTION_BYTES)]),
        ),
        ("dan_4_72_ids.py", b"x"),
        ("eve_5_73_essay.pdf", b"\xff"),
        ("gone_9_74_ids.py", b"x"),
    ]);
    scratch.write("in.zip", export);
    let gradebook = |[a, b, c]: [&str; 3]| {
        format!(
            "\u{feff}Student;ID;SIS Login ID;Section;Quiz (7);IDs (8)\r\n;;;;;Manual Posting\r\n    \
             Points Possible;;;;5,00;10,00\r\n\"Wu, Zoë\";1;007;A;\"4,50\";{a}\r\nBob;2;b;A;;{b}\r\n\
             Cat;3;c;A;N/A;{c}\r\nDan;4;d;A;;EX\r\nEve;5;e;A;;6,00\r\nFay;6;f;A;;"
        )
    };
    scratch.write("book.csv", gradebook(["", "1,00", ""]));
    let call = "grade 01-ids in.zip --gradebook book.csv --column IDs --overwrite";
    let whole = scratch.call(&format!("{call} --whole-gradebook")).out;
    assert_eq!(whole, gradebook(["\"3,33\"", "10", "10"]));
    // Canvas would take any other cell, even a blank, to replace a mark entered since the export.
    let reply = scratch.call(&format!("{call} --out new.csv"));
    assert_eq!(
        scratch.read("new.csv"),
        "\u{feff}Student;ID;SIS Login ID;Section;IDs (8)\r\n    Points Possible;;;;10,00\r\n\
         \"Wu, Zoë\";1;007;A;\"3,33\"\r\nBob;2;b;A;10\r\nCat;3;c;A;10\r\n"
    );
    for note in [
        "from 1,00 to 10",
        "left as EX",
        "Eve (5): Not marked",
        "gone_9",
        "Fay (6)",
        "3 of 6",
    ] {
        assert!(reply.err.contains(note), "{note}: {reply:?}");
    }
    for (args, why) in [
        ("in.zip", "\"Quiz (7)\", \"IDs (8)\""),
        ("in.zip --column 8 --out ./book.csv", "would change"),
        ("in.zip --column 8 --out in.zip", "would change"),
        (". --column 8 --out right.py", "would change"),
        ("right.py --column 8", "no hand-in matches"),
    ] {
        let reply = scratch.call(&format!("grade 01-ids --gradebook book.csv {args}"));
        assert!(reply.code == 2 && reply.err.contains(why), "{reply:?}");
    }
    scratch.write("page.html", page);
    scratch.call("grade 01-ids page.html --format csv --out rows.csv");
    let rows = scratch.read("rows.csv");
    assert!(
        rows.starts_with("\u{feff}hand_in,") && rows.lines().count() == 2,
        "{rows}"
    );
}

#[test]
fn a_canvas_file_has_no_notes_or_overrides_and_takes_no_student_for_a_group() {
    let scratch = course("book-canvas-names");
    let start = "LastName,FirstName,ID,SIS User ID,SIS Login ID,Integration ID,Section";
    let mut gradebook = format!("{start},Notes,IDs (8),Quiz (9),Override Score\n");
    let mut expected = format!("{start},IDs (8)\nPoints Possible,,,,,,,10\n");
    gradebook += "Points Possible,,,,,,,,10,5,\n";
    for (id, listed, file) in [
        (101, "Tesh–Varo,Ila", "teshvaroila"),
        (102, "Puig·Roca,«Jo»", "puigrocajo"),
        (103, "ΠΑΠΑΣ,ΝΙΚΟΣ", "παπασνικοσ"),
        (104, "Ann,Wu", "wuann"),
        (105, "ロー・ハン,🙂", "ローハン"),
    ] {
        scratch.write(&format!("in/{file}_{id}_7_ids.zip/.keep"), "");
        gradebook += &format!("{listed},{id},s,l,i,A,ill,,4,80\n");
        expected += &format!("{listed},{id},s,l,i,A,0\n");
    }
    scratch.write("book.csv", gradebook);
    let reply = scratch.call("grade 01-ids in --gradebook book.csv --column IDs");
    assert_eq!(reply.out, expected, "{reply:?}");
    assert!(!reply.err.contains("group"), "{reply:?}");
}

#[test]
fn a_gradebook_that_a_spreadsheet_changed_is_refused_with_the_cause() {
    let scratch = course("book-resaved");
    let gradebook = "Student;ID;Section;IDs (8)\nPoints Possible;;;10\nAnn;4101;A;\n";
    let ids = ["4101.0", "4,101", "4.10E+03", "4 101"];
    let ids = ids.map(|id| {
        (
            gradebook.replace("4101", id),
            format!("\"Ann\" is \"{id}\""),
        )
    });
    let starts = [
        ("\u{feff}sep=;", "line 1 begins with \"sep=\""),
        ("Marks", "line 1 has only \"Marks\""),
        ("\nMarks;;;", "line 2 has only \"Marks\""),
    ];
    let starts = starts.map(|(start, why)| (format!("{start}\n{gradebook}"), why.to_owned()));
    for (text, why) in ids.into_iter().chain(starts) {
        scratch.write("book.csv", text);
        let reply = scratch.call("grade 01-ids right.py --gradebook book.csv");
        assert!(reply.code == 2 && reply.err.contains(&why), "{reply:?}");
    }
}

#[test]
fn a_moodle_file_has_only_the_rows_that_were_filled_in() {
    let scratch = course("book-moodle-excerpt");
    scratch.write("in/Al_1_assignsubmission_file/.keep", "");
    scratch.write("in/Bo_2_assignsubmission_file/essay.pdf", b"\xff");
    let headings = "Identifier,Full name,Grade,Maximum grade,Feedback comments\n";
    let rows = "P1,Al,,30,See me\nP2,Bo,12,30,Good\nP3,Cy,7,30,Oral exam\n";
    scratch.write("book.csv", format!("{headings}{rows}"));
    let reply = scratch.call("grade 01-ids in --gradebook book.csv");
    assert_eq!(reply.out, format!("{headings}P1,Al,0,30,See me\n"));
    let reply = scratch.call("grade 01-ids in --gradebook book.csv --overwrite");
    let row = "P1,Al,0,30,The hand-in is empty: no file was handed in.\n";
    assert_eq!(reply.out, format!("{headings}{row}"));
    let note = "earlier feedback is replaced: P1 (Al)\n";
    assert!(reply.err.contains(note), "{reply:?}");
}

#[test]
fn a_moodle_worksheet_tells_groups_from_participants_in_any_language() {
    let scratch = course("book-moodle");
    scratch.write("in/Team A_3_assignsubmission_file_/ids.py", SOLUTION);
    scratch.write(
        "in/Team A_3_assignsubmission_onlinetext_onlinetext.html",
        "Hi",
    );
    scratch.write(
        "in/Zoe\u{308} ONeil_4_assignsubmission_file/a.py",
        "raise ValueError('<b>')",
    );
    scratch.write(
        "book.csv",
        "ID,Name,Status,Gruppe,Bewertung,Bestwertung,Kommentar\n\
         Teilnehmer/in1,Al,,Team_A,,20,\nTeilnehmer/in2,Bo,,Team_A,,20,\n\
         Teilnehmer/in3,Zoë O'Neil,,B,,20,\nTeilnehmer/in4,Zoë O'Neil,,C,,20,\n",
    );
    let call = "grade 01-ids in --gradebook book.csv";
    assert!(scratch.call(call).err.contains("--column"));
    let out = scratch
        .call(&format!(
            "{call} --column Bewertung --feedback-column Kommentar"
        ))
        .out;
    let points: Vec<_> = out
        .lines()
        .filter_map(|row| row.split(',').nth(4))
        .collect();
    assert_eq!(points, ["Bewertung", "20", "20", "0"]);
    assert!(!out.contains("Teilnehmer/in3"), "{out}");
    assert!(out.contains("&lt;b&gt;") && !out.contains('<'), "{out}");
}

/// The rows of a gradebook, by their first cells, that an empty hand-in of this name changes.
fn rows_changed(scratch: &Scratch, gradebook: &str, name: &str) -> Vec<String> {
    scratch.write("book.csv", gradebook);
    scratch.write("in.zip", zipped(&[(&format!("{name}/.keep"), b"")]));
    let filled = scratch.call("grade 01-ids in.zip --gradebook book.csv").out;
    let changed = filled
        .lines()
        .filter(|new| gradebook.lines().all(|old| old != *new));
    changed
        .map(|row| row.split(';').next().unwrap().to_owned())
        .collect()
}

#[test]
fn points_reach_the_right_row_in_canvas_or_none() {
    let scratch = course("book-canvas-rows");
    let gradebook = "Student;ID;Section;IDs (8)\nPoints Possible;;;1 000,00\n\
                Wu, Ann;1;A;\nLee, Sam;2027;A;\nSam, Lee;4711;A;\n李, 明;55;A;\n";
    for (name, rows) in [
        ("wuann_1_55_2_ids.zip", &["Wu, Ann"][..]),
        ("李明_55_9_ids.zip", &["李, 明"]),
        ("team_2_4711_9_ids.zip", &["Sam, Lee"]),
        ("team_1_LATE_4711_9_ids.zip", &["Sam, Lee"]),
        ("team_1_4711_9_ids.zip", &[]),
        ("ann_2027_11_30.zip", &[]),
        ("bob_1_10_final.zip", &[]),
        ("annwu_1_10_final.zip", &["Wu, Ann"]),
        ("ann-wu", &["Wu, Ann"]),
        ("Sam Lee", &[]),
    ] {
        assert_eq!(rows_changed(&scratch, gradebook, name), rows, "{name}");
    }
}

#[test]
fn points_reach_the_right_rows_in_moodle_or_none() {
    let scratch = course("book-moodle-rows");
    let gradebook = "Identifier;Full name;Status;Group;Marker;Grade;Maximum grade;Grade can be changed\n\
                P1;Zoë O’Neil;;R&D;Tom Tutor;;20;Yes\nP2;. Singh;;R&D;;;20;Yes\n\
                P3;Al Wu;;1/11;;;20;Yes\nP4;Al Wu;;11/1;;;20;Yes\nP5;Bo Li;;B;;;20;No\n\
                P6;Cy;;Who Leads?;;;20;Yes\nP7;Di;;A* Crew;;;20;Yes\nP8;Ed;;A Crew;;;20;Yes\n\
                P9;Jo?;;I <3 \"Raft\": a|b;;;20;Yes\n";
    for (prefix, rows) in [
        ("Zoë ONeil_1", &["P1"][..]),
        (". Singh_2", &["P2"]),
        ("111-Al Wu_4", &["P4"]),
        ("aw12_Wu_Al_3", &["P3"]),
        ("Ramp;D_3", &["P1", "P2"]),
        ("Who Leads__20", &["P6"]),
        ("A_ Crew_21", &["P7"]),
        ("A Crew_22", &["P8"]),
        ("I lt;3 Raft ab_23", &["P9"]),
        ("Jo__9", &["P9"]),
        ("111_9", &[]),
        ("Tom Tutor_9", &[]),
        ("Al Wu_1", &[]),
        ("Bo Li_5", &[]),
    ] {
        let name = format!("{prefix}_assignsubmission_file");
        assert_eq!(rows_changed(&scratch, gradebook, &name), rows, "{name}");
    }
}

#[test]
fn a_class_is_never_taken_for_one_student() {
    let scratch = course("book-lookalikes");
    let unreadable_row = |student| (student, None, "not a .py program");
    let files = ["ann_1_7_a.pdf", "ann_LATE_1_9_a-1.pdf", "bob_2_8_b.pdf"];
    let export = zipped(&files.map(|name| (name, &b"\xff"[..])));
    scratch.write("cs_425_2027_spring.zip", &export);
    scratch.write("in/cs_425_2027_spring/all.zip", &export);
    for path in ["cs_425_2027_spring.zip", "in/cs_425_2027_spring", "in"] {
        check_marks(
            &scratch,
            &format!("01-ids {path}"),
            &["ann", "bob"].map(unreadable_row),
        );
    }
    scratch.write("own/all.zip", &export);
    scratch.write("own/hw_1_2027_ann.txt", "Hello");
    scratch.write("own/hw_1_2027_bob.txt", "Hello");
    let rows = [
        ("all", None, "several students"),
        unreadable_row("hw_1_2027_ann"),
        unreadable_row("hw_1_2027_bob"),
    ];
    check_marks(&scratch, "01-ids own", &rows);
}

#[test]
fn numbers_in_ordinary_names_neither_hide_nor_split_a_student() {
    let scratch = course("book-numbers");
    for name in ["lab_1_1001_ann", "lab_1_1002_bob"] {
        scratch.write(&format!("lab/{name}.txt"), "Hello");
        scratch.write(&format!("cs/{}.txt", name.replace("lab_1", "cs_425")), "Hi");
    }
    scratch.write("lab/cy/ids_1_2_final.py", SOLUTION);
    scratch.write("lab/cy/old_1_2_final.py", SOLUTION);
    let rows = [
        ("cy", Some(100.0), "12 of 12"),
        ("lab_1_1001_ann", None, "not a .py program"),
        ("lab_1_1002_bob", None, "not a .py program"),
    ];
    check_marks(&scratch, "01-ids lab", &rows);
    assert!(scratch.call("grade 01-ids cs").err.contains("--per file"));
}

#[test]
fn equal_links_in_a_tables_rows_all_count() {
    let scratch = course("book-table");
    let link = scratch.call("run 01-ids --code right.py --link").out;
    let row = format!("<tr><td><a href='{0}'>{0}</a></td></tr>", link.trim());
    scratch.write("all.html", format!("<table>{row}{row}</table>"));
    check_marks(
        &scratch,
        "01-ids all.html",
        &[("all", Some(100.0), "12 of 12"); 2],
    );
}

#[test]
fn doubtful_points_are_explained_to_the_instructor_and_the_student() {
    let scratch = course("book-doubts");
    scratch.write(
        "in/Al_1_assignsubmission_file/a.py",
        scratch.read("forgets.py"),
    );
    scratch.write("in/Al_1_assignsubmission_file/b.py.txt", SOLUTION);
    scratch.write(
        "in/Bo_2_assignsubmission_file/a.py",
        r#"raise ValueError('\\",')"#,
    );
    let gradebook = "Identifier,Full name,Status,Grade,Maximum grade,Feedback comments\n\
                P1,Al,Submitted - 2 days late,,30,\nP2,Bo,Draft (not submitted),,30,\n";
    scratch.write("book.csv", gradebook);
    let call = "grade 01-ids in --gradebook book.csv";
    let reply = scratch.call(call);
    for note in [
        "(Al): handed in late",
        "Not counted: b.py.txt",
        "still a draft",
    ] {
        assert!(reply.err.contains(note), "{note}: {reply:?}");
    }
    for text in [",10,30,", "Scenarios passed: 1 of 3.", "&#92;\"\","] {
        assert!(reply.out.contains(text), "{text}: {reply:?}");
    }
    scratch.write("book.csv", gradebook.replacen("30", "3", 1));
    assert!(scratch.call(call).err.contains("differs between students"));
}

#[test]
fn a_lesson_that_was_published_with_include_can_be_graded() {
    let scratch = course("book-included");
    scratch.write(
        "ann.py",
        include_str!("../../../../lessons/31-echo/solution.py"),
    );
    assert!(scratch.call("handout 31-echo").err.contains("`include`"));
    let reply = scratch.call("grade 31-echo ann.py");
    assert!(
        reply.code == 0 && reply.err.contains("built-in lesson"),
        "{reply:?}"
    );
}

#[test]
fn a_bad_archive_affects_only_its_student() {
    let scratch = course("book-archives");
    let names: Vec<_> = (0..1_001).map(|number| number.to_string()).collect();
    let many: Vec<_> = names.iter().map(|name| (&**name, &b""[..])).collect();
    let mut linked = ZipWriter::new(Cursor::new(Vec::new()));
    linked
        .add_symlink("a.py", "right.py", SimpleFileOptions::default())
        .unwrap();
    let export = zipped(&[
        (
            "all/deep.zip",
            &zipped(&[("a.zip", &zipped(&[("a.py", SOLUTION_BYTES)]))]),
        ),
        ("all/fine.py", SOLUTION_BYTES),
        ("all/large.py", &vec![b'#'; 70_000]),
        ("all/linked.zip", &linked.finish().unwrap().into_inner()),
        ("all/many.zip", &zipped(&many)),
        ("__MACOSX/all/._fine.py", b""),
    ]);
    scratch.write("in.zip", export);
    let rows = [
        ("deep", None, "nested"),
        ("fine", Some(100.0), "12 of 12"),
        ("large", None, "the limit for a program"),
        ("linked", None, "symbolic link"),
        ("many", None, "more than 1000"),
    ];
    check_marks(&scratch, "01-ids in.zip", &rows);
}

#[test]
#[cfg(all(target_os = "linux", target_arch = "x86_64"))]
fn the_autograder_always_writes_results() {
    use std::fs;
    use std::process::Command;

    let teacher = course("book-teacher");
    let server = Scratch::new("book-gradescope");
    assert_eq!(
        teacher.call("autograder 01-ids --executable right.py").code,
        2
    );
    teacher.call("autograder 01-ids --points 6 --seed 7 --site https://example.org/it's/");
    let at = |path: &str| server.0.join(path);
    let zip = fs::File::open(teacher.0.join("autograder.zip")).unwrap();
    zip::ZipArchive::new(zip)
        .unwrap()
        .extract(at("source"))
        .unwrap();
    fs::copy(at("source/run_autograder"), at("run_autograder")).unwrap();
    let run = |script| {
        let output = Command::new("bash").arg(at(script)).output().unwrap();
        assert!(output.status.success(), "{output:?}");
    };
    let results = |score: f64, text: &str| {
        run("run_autograder");
        let results: Value = server.read("results/results.json").parse().unwrap();
        assert_eq!(results["score"].as_f64(), Some(score), "{results}");
        assert!(
            results["output"].as_str().unwrap().contains(text),
            "{results}"
        );
        results
    };
    run("source/setup.sh");
    results(0.0, "empty");
    std::os::unix::fs::symlink(teacher.0.join("right.py"), at("submission/a.py")).unwrap();
    assert_eq!(
        results(0.0, "symbolic link")["extra_data"]["needs_review"],
        true
    );
    fs::remove_file(at("submission/a.py")).unwrap();
    server.write("submission/a.py", teacher.read("forgets.py"));
    let crash = &results(2.0, "when the grades are published")["tests"][1];
    assert_eq!(
        [&crash["status"], &crash["visibility"]],
        ["failed", "after_published"]
    );
    fs::remove_file(at("source/faultline")).unwrap();
    results(0.0, "did not finish");
}

#[test]
fn a_regrade_keeps_what_a_marker_entered_unless_asked() {
    let scratch = course("book-regrade");
    for folder in ["Al_1", "Bo_2"] {
        scratch.write(&format!("in/{folder}_assignsubmission_file/a.py"), SOLUTION);
    }
    let headings = "Identifier,Full name,Status,Grade,Maximum grade,Feedback comments\n";
    let rows = "P1,Al,,2.00,12.50,Copied\nP2,Bo,,12.50,12.50,Well done\n";
    scratch.write("book.csv", format!("{headings}{rows}"));
    let call = "grade 01-ids in --gradebook book.csv";
    let reply = scratch.call(call);
    assert_eq!(
        reply.out,
        format!("{headings}P2,Bo,,12.5,12.50,Well done\n")
    );
    for note in ["P1 (Al): left as 2.00", "P2 (Bo): feedback left"] {
        assert!(reply.err.contains(note), "{reply:?}");
    }
    let replaced = scratch.call(&format!("{call} --overwrite")).out;
    assert_eq!(replaced.matches(",12.5,12.50,Runs passed").count(), 2);
}

#[test]
fn a_resaved_canvas_gradebook_gives_the_same_file() {
    let scratch = course("book-reordered");
    scratch.write("in/ann_4711_9000_ids.py", SOLUTION);
    let exported = "Student,ID,Section,Quiz (7),IDs (8)\nPoints Possible,,,5,10\nAnn,4711,A,3,\n";
    let reordered = "IDs (8),Section,Student,Quiz (7),ID\n10,,Points Possible,5,\n,A,Ann,3,4711\n";
    let utf16 = format!("\u{feff}{exported}");
    let utf16: Vec<_> = utf16.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [exported.as_bytes(), reordered.as_bytes(), &utf16] {
        scratch.write("book.csv", bytes);
        let reply = scratch.call("grade 01-ids in --gradebook book.csv --column ids");
        let expected = "Student,ID,Section,IDs (8)\nPoints Possible,,,10\nAnn,4711,A,10\n";
        assert_eq!(reply.out, expected, "{reply:?}");
    }
}

#[test]
fn a_renamed_moodle_student_is_found_by_number() {
    let scratch = course("book-renamed");
    let gradebook =
        "Identifier;Full name;Status;Grade;Maximum grade\nP1;Al Wu;;;20\nP2;Bo Li;;;20\n";
    for (prefix, rows) in [("Alex Ng_1", &["P1"][..]), ("Bo Li_1", &[]), ("Cy_3", &[])] {
        let name = format!("{prefix}_assignsubmission_file");
        assert_eq!(rows_changed(&scratch, gradebook, &name), rows, "{name}");
    }
}

#[test]
fn a_random_seed_is_printed_for_a_regrade() {
    let scratch = course("book-random-seed");
    let reply = scratch.call("grade 01-ids right.py --seed random --format json");
    let seed = reply.json()["seed"].as_u64().unwrap();
    assert!(
        seed > 0 && reply.err.contains(&format!("--seed {seed} ")),
        "{reply:?}"
    );
}

//! Tests opening the links and files that users have saved, from a folder outside the checkout.

use faultline_compiler::course_files::read_folder;
use faultline_run::SavedRun;
use faultline_session::sharing::Address;

use crate::scratch::{Scratch, call, pinned};

/// Encodes text as Windows PowerShell's `>` writes it: UTF-16 with a byte order mark and CRLF.
fn utf16(text: &str) -> Vec<u8> {
    format!("\u{feff}{}", text.replace('\n', "\r\n"))
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect()
}

#[test]
fn the_course_is_built_in_and_a_course_on_disk_wins() {
    let scratch = Scratch::new("built-in");
    let moved = || {
        let run = scratch.call("run 05-sharding --format json").json();
        [0, 1].map(|pane| run["panes"][pane]["metrics"]["keys_moved"].clone())
    };
    assert_eq!(moved(), [746, 246]);
    scratch.write("lessons/piano/scales.pdf", [0xff, 0x80]);
    scratch.write("lessons/course.toml", "teacher = 'Zoë'");
    assert_eq!(moved(), [746, 246]);
    std::fs::remove_dir_all(scratch.0.join("lessons")).unwrap();
    for (path, text) in read_folder(&pinned("1386b63/lessons")).unwrap() {
        scratch.write(
            &format!("lessons/{path}"),
            utf16(&text.replace("seed = 42", "seed = 77")),
        );
    }
    assert_eq!(scratch.call("run 13-hash --format json").json()["seed"], 77);
}

#[test]
fn files_and_standard_input_may_come_from_windows() {
    let scratch = Scratch::new("windows");
    let program = "def hash(key):\n    return len(key)\n";
    let init = r#"{"src":"c0","dest":"n1","body":{"type":"init","msg_id":1,"node_id":"n1","node_ids":["n1"]}}"#;
    scratch.write("node.star", "def on_message(node, message):\n    pass\n");
    for (command, text) in [
        ("run sharding --format json --code -", program.to_owned()),
        ("replay -", scratch.call("run bully --link").out),
        ("replay -", scratch.call("run bully --format run").out),
        (
            "history - --model register",
            scratch.call("run quorum --format history").out,
        ),
        ("node --code node.star", format!("{init}\n")),
    ] {
        let args: Vec<_> = command.split(' ').collect();
        let plain = call(&scratch.0, &args, text.as_bytes());
        assert!(plain.code == 0 && !plain.out.is_empty(), "{plain:?}");
        for bytes in [utf16(&text), format!("\u{feff}{text}").into()] {
            assert_eq!(call(&scratch.0, &args, &bytes).out, plain.out, "{command}");
            scratch.write("saved", bytes);
            let by_name: Vec<_> = args
                .iter()
                .map(|arg| if *arg == "-" { "saved" } else { arg })
                .collect();
            if by_name != args {
                assert_eq!(call(&scratch.0, &by_name, b"").out, plain.out, "{command}");
            }
        }
    }
}

#[test]
fn a_run_that_replays_differently_opens_and_says_so() {
    let scratch = Scratch::new("differs");
    let file = scratch.call("run 13-hash --format run").out;
    let mut saved = SavedRun::from_file(&file, &|_| None).unwrap();
    for (fingerprint, differs) in [(saved.fingerprint.unwrap(), false), (0xabc, true)] {
        saved.fingerprint = Some(fingerprint);
        scratch.write("run.json", saved.to_file().unwrap());
        for command in [
            "replay run.json",
            "run run.json --format json",
            &format!("replay {}", saved.to_link().unwrap()),
        ] {
            let reply = scratch.call(command);
            assert_eq!(
                (reply.code, reply.err.contains("replays differently")),
                (0, differs)
            );
            assert_eq!(reply.json()["replays_differently"] == true, differs);
            assert_eq!(
                reply.json()["saved_fingerprint"] == "0000000000000abc",
                differs
            );
        }
        assert_eq!(scratch.call("run run.json --seed 5").err, "");
    }
}

#[test]
fn a_preset_still_applies_to_a_file_that_spells_out_its_defaults() {
    let scratch = Scratch::new("preset");
    scratch.write(
        "run.json",
        scratch.call("run service --until 1s --format run").out,
    );
    assert_eq!(
        scratch
            .call("run run.json --set phase=2 --format json")
            .json()["params"]["workers"],
        10
    );
}

#[test]
fn a_story_of_release_84052046_keeps_its_question() {
    for file in ["84052046/story-link.txt", "84052046/story.zip"] {
        let printed = [&["handout", file][..], &["handout", file, "--key"]]
            .map(|args| call(&pinned(""), args, b"").out)
            .concat();
        for text in [
            "Node 2 leads. What happens if it crashes?",
            "The cluster stops",
            "Answer: Another node leads",
        ] {
            assert!(printed.contains(text), "{file} has lost {text:?}");
        }
    }
}

#[test]
fn a_story_opens_from_its_link_and_its_zip_file() {
    let faultline = |args: &[&str]| call(&pinned(""), args, b"");
    for file in [
        "1386b63/story-link.txt",
        "1386b63/story.zip",
        "v3/story-link.txt",
    ] {
        assert_eq!(faultline(&["replay", file]).json()["time_ms"], 24_000);
        assert_eq!(
            faultline(&["replay", file, "--step", "2"]).json()["metrics"]["leader"],
            1
        );
        assert!(
            faultline(&["replay", file, "--step", "4"])
                .err
                .contains("steps 1 to 3")
        );
        assert!(
            faultline(&["storyboard", file])
                .out
                .contains("Who leads if 2 dies too?")
        );
        assert!(
            faultline(&["handout", file, "--key"])
                .out
                .contains("Answer: Machine 1")
        );
    }
    let link = std::fs::read_to_string(pinned("v3/story-link.txt")).unwrap();
    let mut story = Address::parse(&link)
        .unwrap()
        .saved_story()
        .unwrap()
        .unwrap();
    story.steps[2].fingerprint = Some(1);
    let link = Address::of_story("09-bully", &story, false)
        .unwrap()
        .to_string();
    for command in ["replay", "storyboard"] {
        assert!(
            faultline(&[command, &link])
                .err
                .contains("saved as 0000000000000001")
        );
    }
}

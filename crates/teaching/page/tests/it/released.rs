//! Tests that the lesson page still reads the votes and students' runs that earlier releases saved.
//! See `tests/compat/README.md`.

use faultline_page::keys::Press;
use faultline_page::lab::SentRun;
use serde_json::Value;

use crate::support::{COURSE, QUESTION, Tab, assert_says, pinned};

#[test]
fn a_lectures_totals_download_as_they_did() {
    for (storage, votes) in [
        ("cc79062b/room/host.json", "cc79062b/room/votes.csv"),
        ("b49450f4/tab.json", "b49450f4/votes.csv"),
        ("432c1697/tab.json", "432c1697/votes.csv"),
    ] {
        let host: Value = pinned(storage).parse().unwrap();
        let record = host["sessionStorage"]["faultline.votes.v1"].as_str();
        let earlier = Tab::open(QUESTION);
        earlier.device.lecture.replace(record.map(str::to_owned));
        let mut tab = earlier.visit(QUESTION);
        let file = tab.send(Press::SaveVotes).device.download.take();
        assert_eq!(file, pinned(votes).trim_start_matches('\u{feff}'));
    }
}

#[test]
fn the_runs_that_students_sent_can_be_replayed() {
    let messages: Vec<Value> = (pinned("cc79062b/room/messages.jsonl").lines())
        .map(|line| line.parse().unwrap())
        .collect();
    let [goal, design, exercise] = ["06-quorums", "studio", "31-echo"].map(|slug| {
        let mut runs = messages.iter().filter_map(|message| {
            let run = message.pointer("/plain/lab/report/request/run")?;
            Some(SentRun {
                link: run["link"].as_str()?.to_owned(),
                program: run["program"].as_u64().map(|index| index as usize),
            })
        });
        let sent = runs.find(|run| run.slug().as_deref() == Some(slug));
        sent.expect(slug).replay(COURSE.lesson(slug)).unwrap()
    });
    assert_says(Tab::open(&goal.to_string()).verdict(), "all three replicas");
    assert_eq!(design.run().unwrap().unwrap().system, "studio");
    let program = &COURSE.lesson("31-echo").unwrap().opening.code;
    assert_eq!(&exercise.run().unwrap().unwrap().code, program);
}

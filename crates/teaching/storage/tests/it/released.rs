//! What the page of release 0.3.0 stored. See `tests/compat/d0ac6bed/README.md`.

use faultline_course::SavedRun;
use faultline_course::incident::EntryKind;
use faultline_storage::backup::Backup;
use faultline_storage::progress::{KEY, Progress, Standing};
use faultline_storage::recovery::recover;
use faultline_storage::results::{self, GoalResult, Results};
use faultline_storage::{Store, incidents};

use crate::{COURSE, Memory, pinned};

fn held() -> Memory {
    Memory {
        values: serde_json::from_str(&pinned("d0ac6bed/storage.json")).unwrap(),
        quota: None,
    }
}

fn backup() -> Backup {
    Backup::from_text(&pinned("d0ac6bed/backup.json")).unwrap()
}

fn results_in(slug: &str) -> Results {
    Results::parse(&held().get(&results::key(slug)).unwrap()).unwrap()
}

#[test]
fn the_backup_brings_back_what_the_browser_held() {
    let restored = Memory::default();
    backup().restore(&restored, &COURSE).unwrap();
    assert_eq!(restored, held());
    recover(&restored, &COURSE, |_, _| true).unwrap();
    assert_eq!(restored, held());
}

#[test]
fn progress_and_the_program_are_unchanged() {
    let stored = Progress::parse(&held().get(KEY).unwrap()).unwrap();
    for progress in [stored, backup().progress] {
        assert_eq!(progress.clone().migrated(&COURSE), progress);
        let echo = progress.of("31-echo");
        assert_eq!(echo.steps_done(COURSE.lesson("31-echo").unwrap()), 3);
        assert_eq!(echo.standing("empty"), Standing::Solved);
        assert_eq!(echo.guess("written"), Some(2));
    }
    let programs = held().programs("31-echo");
    assert_eq!(programs.len(), 1);
    assert!(programs[0].starts_with("# Homework 2: écho ✓\n"));
}

#[test]
fn solved_goals_keep_their_moves_and_links() {
    for (slug, id, count) in [
        ("06-quorums", "in-both", 1),
        ("06-quorums", "dials", 0),
        ("47-paxos", "duel", 3),
        ("91-table-errors", "diagnose", 1),
        ("91-table-errors", "respond", 3),
    ] {
        let solved = GoalResult::Solved {
            moves: count,
            link: backup().goal_link(slug, id).unwrap(),
        };
        assert_eq!(results_in(slug).goal(id), Some(&solved));
        let saved = SavedRun::from_link(solved.link().unwrap(), &|_| None).unwrap();
        assert_eq!(saved.run.step, id);
    }
}

#[test]
fn unsolved_goals_and_answers_are_unchanged() {
    let bully = results_in("09-bully");
    assert_eq!(bully.goal("two-leaders"), Some(&GoalResult::Shown));
    assert_eq!(bully.goal("pings"), Some(&GoalResult::Skipped));
    assert_eq!(
        ["first-to-notice", "three-way-split", "frozen-leader"].map(|id| bully.answer(id)),
        [Some(true), Some(false), Some(false)]
    );
}

#[test]
fn incidents_keep_their_scores_and_timelines() {
    let [won, lost] =
        ["91-table-errors", "93-slow-site"].map(|slug| incidents::best(&held(), slug).unwrap());
    assert!(won.is_won && !lost.is_won);
    assert_eq!(
        [&won.score, &lost.score].map(|score| (score.failed, score.lost, score.recovery)),
        [(160_115.0, 0.0, Some(38)), (3_942.0, 1_368.0, None)]
    );
    assert_eq!([won.timeline.len(), lost.timeline.len()], [11, 7]);
    let actions: Vec<_> = (won.timeline.iter())
        .filter(|entry| entry.kind == EntryKind::Action)
        .map(|entry| (entry.at.as_nanos(), entry.says.as_str()))
        .collect();
    assert_eq!(
        actions,
        [
            (45_000_000_000, "Switch checks off"),
            (55_000_000_000, "Add metadata servers"),
            (65_000_000_000, "Switch checks on"),
        ]
    );
}

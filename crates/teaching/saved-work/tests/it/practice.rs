//! Progress in practice problems: earning it, keeping it, and merging it from a backup.

use faultline_saved_work::Store as _;
use faultline_saved_work::backup::Backup;
use faultline_saved_work::practice::Record;
use faultline_saved_work::progress::Progress;
use faultline_saved_work::results::reset;
use proptest::prelude::*;

use crate::{COURSE, Memory, seeded};

const KEY: &str = "faultline.practice.v1.09-bully.winner";

fn record(store: &Memory) -> Record {
    Record::read(store, "09-bully", "winner")
}

fn answer(store: &Memory, answers: &[(u64, bool)]) -> Record {
    for &(problem, is_right) in answers {
        let mut record = record(store);
        record.note(problem, is_right);
        record.save(store, "09-bully", "winner").unwrap();
    }
    record(store)
}

#[test]
fn a_kind_is_solved_by_two_fresh_problems_in_a_row() {
    let is_solved = |answers| answer(&Memory::default(), answers).is_solved();
    assert!(is_solved(&[(1, true), (2, true)]));
    assert!(is_solved(&[(1, true), (2, true), (3, false)]));
    assert!(!is_solved(&[(1, true), (2, false), (3, true)]));
    assert!(!is_solved(&[(1, true), (1, true)]));
    assert!(!is_solved(&[(1, false), (1, true), (2, true)]));

    let all_of_three = [(1, false), (2, true), (3, false), (3, true), (1, true)];
    assert_eq!(answer(&Memory::default(), &all_of_three).streak(), 1);
}

#[test]
fn a_backup_adds_solved_kinds_but_does_not_undo_a_wrong_answer() {
    let restore = |from: &Memory, to: &Memory| {
        let text = Backup::of(from, &Progress::default()).to_text();
        Backup::from_text(&text)
            .unwrap()
            .restore(to, &COURSE)
            .unwrap();
    };
    let laptop = Memory::default();
    let phone = Memory::default();
    answer(&laptop, &[(1, true)]);
    restore(&laptop, &phone);
    assert_eq!(phone.get(KEY).unwrap(), "open 1 00000001");

    answer(&phone, &[(2, false)]);
    restore(&laptop, &phone);
    assert_eq!(record(&phone).streak(), 0);

    answer(&laptop, &[(3, true)]);
    restore(&laptop, &phone);
    assert!(record(&phone).is_solved() && record(&phone).has_seen(2) && record(&phone).has_seen(3));

    reset(&phone, &COURSE).unwrap();
    assert_eq!(record(&phone), Record::default());
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn a_stored_text_is_read_or_set_aside(text in "(open|solved|done)( [0-9a-g-]{1,9}){0,4}") {
        let store = Memory::with(&[(KEY, &text)]);
        let before = record(&store);
        let after = answer(&store, &[(u64::from(u32::MAX), false)]);
        prop_assert_eq!(after.is_solved(), before.is_solved());
        let is_kept = store.values.borrow().values().any(|kept| kept.contains(&text));
        let is_empty = text.strip_prefix("open ").is_some_and(|rest| rest.parse() == Ok(0_u32));
        prop_assert!(is_kept || is_empty || before != Record::default());
    }
}

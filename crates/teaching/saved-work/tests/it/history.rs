use faultline_saved_work::Full;
use faultline_saved_work::draft::Draft;
use faultline_saved_work::history::latest;
use proptest::prelude::*;

use crate::{Memory, seeded};

const LEARNER_PROGRAM: &str = "def hash(key): return 31 * len(key)";

fn typed(store: &Memory) -> Draft {
    let mut draft = Draft::new("l", 1, "");
    for end in 1..=LEARNER_PROGRAM.len() {
        draft.edit(store, 1, &LEARNER_PROGRAM[..end]).unwrap();
    }
    draft
}

#[test]
fn typing_and_correcting_a_typo_make_one_version() {
    let store = Memory::default();
    let mut draft = typed(&store);
    draft
        .edit(&store, 2, &format!("{LEARNER_PROGRAM}é"))
        .unwrap();
    draft.edit(&store, 3, LEARNER_PROGRAM).unwrap();
    assert_eq!(store.programs("l"), [LEARNER_PROGRAM]);
}

#[test]
fn a_stray_key_in_the_lessons_program_does_not_replace_the_learners() {
    let store = Memory::default();
    let mut draft = typed(&store);
    draft.replace("example");
    draft.edit(&store, 2, "example#").unwrap();
    assert_eq!(latest(&store, "l"), LEARNER_PROGRAM);
    assert_eq!(store.programs("l"), ["example#", LEARNER_PROGRAM]);
    draft.run(&store, 3).unwrap();
    assert_eq!(latest(&store, "l"), "example#");
    assert_eq!(store.programs("l"), ["example#", LEARNER_PROGRAM]);
}

#[test]
fn a_restored_version_is_the_latest_and_the_abandoned_one_stays() {
    let store = Memory::default();
    let mut draft = typed(&store);
    draft.edit(&store, 2, "abandoned").unwrap();
    draft.restore(&store, LEARNER_PROGRAM).unwrap();
    assert_eq!(latest(&store, "l"), LEARNER_PROGRAM);
    assert_eq!(store.programs("l"), ["abandoned", LEARNER_PROGRAM]);
}

#[test]
fn deleting_at_once_or_key_by_key_keeps_the_text() {
    let backspacing: Vec<_> = (0..LEARNER_PROGRAM.len())
        .rev()
        .map(|end| &LEARNER_PROGRAM[..end])
        .collect();
    for edits in [&["x"][..], &["", "x"], &backspacing] {
        let store = Memory::default();
        let mut draft = typed(&store);
        for text in edits {
            draft.edit(&store, 2, text).unwrap();
        }
        let programs = store.programs("l");
        assert_eq!(
            (programs.len(), &*programs[1]),
            (2, LEARNER_PROGRAM),
            "{edits:?}"
        );
    }
}

#[test]
fn programs_of_earlier_releases_join_the_history() {
    let store = Memory::with(&[
        ("faultline.code.l", "wrote"),
        ("faultline.code.l.other", "other tab"),
        ("faultline.ran.l", "ran"),
    ]);
    assert_eq!(store.programs("l"), ["wrote", "other tab", "ran"]);
    typed(&store);
    assert_eq!(
        store.programs("l"),
        [LEARNER_PROGRAM, "wrote", "other tab", "ran"]
    );
}

#[test]
fn a_full_store_gives_up_only_autosaves() {
    let store = Memory {
        quota: Some(1_000),
        ..Memory::default()
    };
    let mut draft = typed(&store);
    draft.run(&store, 1).unwrap();
    let mut text = LEARNER_PROGRAM.to_owned();
    for hour in 1..50 {
        text.push('#');
        draft.edit(&store, hour * 3_600_000, &text).unwrap();
    }
    let programs = store.programs("l");
    assert!((4..10).contains(&programs.len()));
    assert_eq!(
        draft.edit(&store, 50 * 3_600_000, &text.repeat(20)),
        Err(Full)
    );
    assert_eq!(latest(&store, "l"), text);
    assert!(programs.contains(&LEARNER_PROGRAM.to_owned()));
    assert_eq!(
        store.programs("l"),
        programs,
        "the failed save lost versions"
    );
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn two_tabs_keep_every_text_that_was_run_replaced_or_left(
        actions in prop::collection::vec((0..2usize, 0..7u8, "[a-zé]{1,12}"), 1..60),
    ) {
        let store = Memory::default();
        let mut tabs = [1, 2].map(|id| (Draft::new("l", id, ""), String::new(), false));
        let mut must_keep = Vec::new();
        for (now, (tab, action, word)) in (1..).zip(actions) {
            let (draft, text, is_own) = &mut tabs[tab];
            if action < 3 && *is_own {
                must_keep.push(text.clone());
            }
            match action {
                0 => draft.run(&store, now).unwrap(),
                1 => draft.replace(&word),
                2 => *draft = Draft::new("l", 100 + now, &word),
                3 => drop(text.pop()),
                4 => text.clone_from(&word),
                _ => text.push_str(&word),
            }
            if action >= 3 {
                draft.edit(&store, now * 10_000, text).unwrap();
                *is_own = !text.is_empty();
            } else if action > 0 {
*text = word;
*is_own = false;
            }
        }
        must_keep.extend(tabs.into_iter().filter(|tab| tab.2).map(|tab| tab.1));
        let programs = store.programs("l");
        for text in must_keep {
            prop_assert!(programs.contains(&text), "{text} is not in {programs:?}");
        }
    }
}

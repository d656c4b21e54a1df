use faultline_saved_work::backup::Backup;
use faultline_saved_work::progress::Progress;
use faultline_saved_work::{Full, Store as _, studio};

use crate::{COURSE, Memory};

fn texts(store: &Memory) -> Vec<String> {
    studio::list(store)
        .into_iter()
        .map(|saved| saved.text)
        .collect()
}

#[test]
fn a_backup_adds_its_version_of_a_design_and_replaces_nothing() {
    let store = Memory::default();
    studio::save(&store, "first", 1, None).unwrap();
    let file = Backup::of(&store, &Progress::default()).to_text();
    studio::save(&store, "second", 2, Some(&studio::key("first"))).unwrap();
    assert_eq!(texts(&store), ["second"]);
    for _ in 0..2 {
        Backup::from_text(&file)
            .unwrap()
            .restore(&store, &COURSE)
            .unwrap();
        assert_eq!(texts(&store), ["second", "first"]);
    }
}

#[test]
fn a_full_store_keeps_the_earlier_version() {
    let store = Memory {
        quota: Some(100),
        ..Memory::default()
    };
    studio::save(&store, "first", 1, None).unwrap();
    let saved = studio::save(&store, &"x".repeat(100), 2, Some(&studio::key("first")));
    assert_eq!(saved, Err(Full));
    assert_eq!(texts(&store), ["first"]);
}

#[test]
fn a_damaged_design_is_listed_whole() {
    let store = Memory::with(&[
        ("faultline.studio.v1.0", "no date\ntitle"),
        (studio::DRAFT, "x"),
    ]);
    assert_eq!(texts(&store), ["no date\ntitle"]);
}

#[test]
fn a_backups_draft_is_kept_beside_the_one_that_is_here() {
    let [here, there] = ["here", "there"].map(|text| Memory::with(&[(studio::DRAFT, text)]));
    Backup::of(&there, &Progress::default())
        .restore(&here, &COURSE)
        .unwrap();
    assert_eq!(here.get(studio::DRAFT).unwrap(), "here");
    assert_eq!(studio::drafts(&here)[0].text, "there");
}

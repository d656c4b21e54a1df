use faultline_saved_work::Store as _;
use faultline_saved_work::backup::Backup;
use faultline_saved_work::copies::{self, Origin, Saved};
use faultline_saved_work::progress::Progress;

use crate::{COURSE, Memory};

fn files(store: &Memory) -> Vec<String> {
    Saved::all(store)
        .into_iter()
        .map(|copy| copy.file)
        .collect()
}

fn save(store: &Memory, former: Option<&Saved>, file: &str, now_ms: u64) -> Saved {
    Saved::save(store, former, file.to_owned(), now_ms).unwrap()
}

#[test]
fn a_change_replaces_its_copy_and_asks_for_another_download() {
    let store = Memory::default();
    let mut first = save(&store, None, "one", 1);
    first.mark_downloaded(&store).unwrap();
    assert_eq!(Saved::load(&store, &first.id).as_ref(), Some(&first));
    let second = save(&store, Some(&first), "two", 2);
    assert_eq!((&second.id, second.is_downloaded), (&first.id, false));
    assert_eq!(Saved::all(&store), [second]);
}

#[test]
fn two_tabs_that_change_one_copy_keep_both_versions() {
    let store = Memory::default();
    let mut shared = save(&store, None, "shared", 1);
    save(&store, Some(&shared), "left", 2);
    shared.mark_downloaded(&store).unwrap();
    save(&store, Some(&shared), "right", 3);
    assert_eq!(files(&store), ["right", "left"]);
}

#[test]
fn a_full_store_keeps_the_last_version() {
    let store = Memory {
        quota: Some(100),
        ..Memory::default()
    };
    let first = save(&store, None, "short", 1);
    assert!(Saved::save(&store, Some(&first), "long".repeat(50), 2).is_err());
    assert_eq!(files(&store), ["short"]);
}

#[test]
fn a_backup_brings_a_copy_back_beside_its_later_version() {
    let store = Memory::default();
    let first = save(&store, None, "then", 1);
    let backup = Backup::of(&store, &Progress::default()).to_text();
    save(&store, Some(&first), "now", 2);
    for _ in 0..2 {
        Backup::from_text(&backup)
            .unwrap()
            .restore(&store, &COURSE)
            .unwrap();
        assert_eq!(files(&store), ["now", "then"]);
    }
}

fn gossip(version: &str) -> String {
    format!("format = 9\nlesson = \"08-gossip\"\n# {version}\n")
}

fn restore(from: &Memory, into: &Memory) {
    let backup = Backup::of(from, &Progress::default()).to_text();
    Backup::from_text(&backup)
        .unwrap()
        .restore(into, &COURSE)
        .unwrap();
}

#[test]
fn an_opened_file_comes_after_the_newest_work_until_it_is_edited() {
    let store = Memory::default();
    let own = save(&store, None, &gossip("newest"), 1);
    let opened = Saved::import(&store, Origin::File, gossip("old"), 2).unwrap();
    assert_eq!(Saved::all(&store), [own.clone(), opened.clone()]);
    assert_eq!(
        store
            .get(&format!("faultline.copy.v2.{}", opened.id))
            .unwrap(),
        format!("2 downloaded file unedited\n{}", opened.file)
    );
    let elsewhere = Memory::default();
    restore(&store, &elsewhere);
    assert_eq!(Saved::all(&elsewhere), Saved::all(&store));

    let edited = save(&store, Some(&opened), &gossip("revived"), 3);
    assert_eq!(
        (&edited.id, edited.origin),
        (&opened.id, Some(Origin::File))
    );
    assert_eq!(Saved::all(&store), [edited.clone(), own.clone()]);
    own.delete(&store);
    assert_eq!(copies::lessons(&store), ["08-gossip"]);
    edited.delete(&store);
    assert!(store.keys().is_empty());
}

#[test]
fn a_restored_version_is_marked_and_takes_its_place_by_its_own_time() {
    for (changed_ms, expected) in [
        (1, [None, Some(Origin::Backup)]),
        (3, [Some(Origin::Backup), None]),
    ] {
        let here = Memory::default();
        let laptop = Memory::default();
        save(&here, None, &gossip("here"), 2);
        save(&laptop, None, &gossip("laptop"), changed_ms);
        restore(&laptop, &here);
        let origins: Vec<_> = Saved::all(&here).iter().map(|copy| copy.origin).collect();
        assert_eq!(origins, expected);
    }
}

//! The notice about a copy's other version.

use faultline_page::versions::OtherVersion;
use faultline_saved_work::copies::{Origin, Saved};
use faultline_saved_work::edits::Edits;

const STORY: &str = "[story]\nsystem = \"gossip\"\n";

fn copy(title: &str, kind: &str, changed_ms: u64, unedited: Option<Origin>) -> (Saved, Edits) {
    let file = format!("format = 9\nlesson = \"08-gossip\"\n{kind}[about]\ntitle = \"{title}\"\n");
    let edits = Edits::from_text(&file).unwrap();
    let saved = Saved {
        id: changed_ms.to_string(),
        changed_ms,
        is_downloaded: false,
        origin: unedited,
        is_edited: unedited.is_none(),
        file,
    };
    (saved, edits)
}

fn notice_text(rival: Option<OtherVersion>) -> String {
    rival
        .map(|rival| rival.words(&format!("day {}", rival.saved.changed_ms)))
        .unwrap_or_default()
}

fn on_opening(copies: &[(Saved, Edits)], index: usize, opened_by: Option<Origin>) -> String {
    let (saved, edits) = &copies[index];
    notice_text(OtherVersion::of(copies, Some(saved), edits, opened_by))
}

#[test]
fn an_opened_file_and_the_own_copy_each_name_the_other() {
    let copies = [
        copy("Mine", "", 1, None),
        copy("Old", "", 2, Some(Origin::File)),
    ];
    assert_eq!(
        on_opening(&copies, 1, Some(Origin::File)),
        "This version came from a file. This browser also has a different version, changed day 1. \
         That one stays your default until you change this one."
    );
    assert_eq!(
        on_opening(&copies, 0, None),
        "This browser also has a different version, opened from a file on day 2."
    );
}

#[test]
fn an_old_link_and_a_newer_backup_name_the_copy_that_was_here() {
    let copies = [copy("Mine", "", 1, None)];
    let (_, linked) = copy("Old", "", 0, None);
    let notice = notice_text(OtherVersion::of(&copies, None, &linked, Some(Origin::Link)));
    assert!(
        notice.starts_with("This version came from a link.") && notice.contains("your default")
    );
    let copies = [
        copy("Laptop", "", 2, Some(Origin::Backup)),
        copy("Mine", "", 1, None),
    ];
    assert_eq!(
        on_opening(&copies, 0, None),
        "This version came from a backup. This browser also has a different version, changed day 1."
    );
}

#[test]
fn only_the_copy_that_links_lead_to_is_called_the_default() {
    let copies = [
        copy("Rumours", STORY, 9, None),
        copy("Mine", "", 5, None),
        copy("Last year", "", 1, None),
        copy("Old", "", 7, Some(Origin::File)),
    ];
    for (index, opened_by) in [(2, None), (3, Some(Origin::File))] {
        let notice = on_opening(&copies, index, opened_by);
        assert!(
            notice.contains("a different version") && !notice.contains("default"),
            "{notice}"
        );
    }
}

#[test]
fn nothing_is_said_when_no_version_could_be_mistaken() {
    let copies = [
        copy("Mine", "", 5, None),
        copy("Last year", "", 1, None),
        copy("Rumours", STORY, 2, None),
        copy("Epidemics", STORY, 6, Some(Origin::File)),
        copy("Opened before the last edit", "", 4, Some(Origin::File)),
    ];
    for (index, opened_by) in [
        (0, None),
        (0, Some(Origin::Link)),
        (1, None),
        (3, Some(Origin::File)),
    ] {
        assert_eq!(on_opening(&copies, index, opened_by), "", "{index}");
    }
    let blank = Edits::of("08-gossip");
    assert_eq!(OtherVersion::of(&copies, None, &blank, None), None);
}

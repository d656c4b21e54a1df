use faultline_page::studio::{Edit, StudioDialog, StudioMessage};
use faultline_saved_work::studio;
use faultline_studio::design::{Design, Kind};

use super::{open, open_on};
use crate::support::{Tab, assert_says};

/// The saved designs, told apart by their number of instances.
fn saved(tab: &Tab) -> Vec<i64> {
    let designs = studio::list(&*tab.device)
        .into_iter()
        .map(|saved| Design::parse(&saved.text).unwrap());
    let mut counts: Vec<_> = designs
        .map(|design| {
            design.parts[design.find("Shop").unwrap()]
                .settings
                .int("instances")
        })
        .collect();
    counts.sort_unstable();
    counts
}

#[test]
fn a_design_has_one_entry_through_edits_undo_and_a_reload() {
    let mut tab = open();
    assert!(saved(&tab).is_empty());
    assert_eq!(
        saved(
            tab.set("Shop", "instances", "5")
                .set("Shop", "instances", "6")
        ),
        [6]
    );
    assert_eq!(saved(tab.press("z")), [5]);
    let mut again = open_on(&tab.device, &tab.address);
    assert_eq!(again.studio().design(), tab.studio().design());
    assert_eq!(saved(again.set("Shop", "instances", "7")), [7]);
    assert_eq!(
        saved(tab.set("Shop", "instances", "8")),
        [7, 8],
        "each tab keeps its own"
    );
}

#[test]
fn examples_links_and_copies_overwrite_nothing() {
    let mut tab = open();
    let title = tab
        .set("Shop", "instances", "5")
        .studio()
        .design()
        .title
        .clone();
    tab.open_example("starter")
        .set("Shop", "instances", "5")
        .set("Shop", "instances", "6");
    assert_ne!(tab.studio().design().title, title);
    assert_eq!(saved(tab.press("z z z y y y")), [5, 6]);
    tab.send(StudioMessage::Duplicate);
    assert_eq!(saved(tab.set("Shop", "instances", "7")), [5, 6, 7]);

    let link = open().set("Shop", "instances", "8").address.clone();
    let mut linked = open_on(&tab.device, &link);
    assert_eq!(saved(&linked), [5, 6, 7]);
    assert_eq!(saved(linked.set("Shop", "instances", "9")), [5, 6, 7, 9]);
}

#[test]
fn a_deleted_design_can_be_brought_back() {
    let mut tab = open();
    tab.set("Shop", "instances", "5")
        .open_example("shop")
        .send(StudioMessage::ShowDialog(Some(StudioDialog::Designs)));
    let key = tab.studio().library().entries()[0].saved.key.clone();
    assert!(saved(tab.send(StudioMessage::Delete(key))).is_empty());
    assert_eq!(saved(tab.send(StudioMessage::Undelete)), [5]);
}

#[test]
fn a_text_with_a_mistake_names_its_line_and_outlasts_a_reload() {
    let show = StudioMessage::ShowDialog(Some(StudioDialog::Text));
    let mut tab = open();
    let design = tab
        .set("Shop", "instances", "5")
        .send(show.clone())
        .studio()
        .design()
        .clone();
    let text = tab
        .studio()
        .editor()
        .text()
        .replace("instances = 5", "instances = 5000");
    tab.send(StudioMessage::Type(text.clone()))
        .send(StudioMessage::ApplyText);
    let editor = tab.studio().editor();
    let line = editor.error_range().unwrap();
    assert_eq!(
        &text[line.start as usize..line.end as usize],
        "instances = 5000"
    );
    assert_says(&editor.error().unwrap().message, "Shop");
    assert_eq!(tab.studio().design(), &design);
    assert_eq!(
        open_on(&tab.device, &tab.address)
            .send(show)
            .studio()
            .editor()
            .text(),
        text
    );

    tab.send(StudioMessage::Type(
        text.replace("instances = 5000", "instances = 6"),
    ))
    .send(StudioMessage::ApplyText);
    assert_eq!((saved(&tab), tab.studio().dialog()), (vec![6], None));
}

#[test]
fn typed_and_opened_comments_outlast_edits_and_a_reload() {
    let show = StudioMessage::ShowDialog(Some(StudioDialog::Text));
    let [mut typed, mut opened] = [open(), open()];
    let text = typed
        .studio()
        .design()
        .to_toml()
        .replace("instances = 2", "# Above\ninstances = 2 # Beside");
    let text = format!("# First\n{text}# Last\n");
    typed
        .send(show.clone())
        .send(StudioMessage::Type(text.clone()))
        .send(StudioMessage::ApplyText);
    opened.send(StudioMessage::Open(text.into_bytes()));
    for tab in [typed, opened] {
        let mut tab = open_on(&tab.device, &tab.address);
        tab.set("Shop", "instances", "1")
            .send(Edit::Add(Kind::Cache, None));
        tab.send(Edit::Rename(tab.part("Shop"), "Till".to_owned()));
        let mut again = open_on(&tab.device, &tab.address);
        let download = again.studio().design().to_toml();
        for comment in ["# First", "# Above\ninstances = 1 # Beside", "# Last"] {
            assert!(download.contains(comment), "{download}");
        }
        assert_eq!(again.send(show.clone()).studio().editor().text(), download);
        assert_eq!(studio::list(&*tab.device)[0].text, download);
    }
}

#[test]
fn the_opening_screen_offers_to_continue_saved_work() {
    let mut tab = open();
    assert!(tab.studio().library().to_continue().is_none());
    tab.set("Shop", "instances", "5");
    let mut again = open_on(&tab.device, "#/studio");
    let file = again.studio().library().to_continue().unwrap().1.into();
    again.send(StudioMessage::Open(file));
    assert_eq!(again.studio().design(), tab.studio().design());
    assert!(again.studio().library().to_continue().is_none());
    assert_eq!(saved(again.set("Shop", "instances", "6")), [6]);
}

#[test]
fn a_copy_of_a_design_with_the_longest_title_is_saved_apart() {
    let mut tab = open();
    tab.send(Edit::Retitle("é".repeat(80)))
        .send(StudioMessage::Duplicate);
    assert_eq!(tab.studio().design().title, "é".repeat(78) + " 2");
    assert_eq!(saved(tab.set("Shop", "instances", "5")), [2, 5]);
    assert_eq!(saved(tab.press("z z")), [2, 2]);
}

#[test]
fn a_second_tab_numbers_its_version_and_says_why() {
    let mut first = open();
    first.send(Edit::Retitle("Mine".into()));
    let mut second = open_on(&first.device, &first.address);
    assert_eq!(first.set("Shop", "instances", "5").studio().remark(), None);
    second.set("Shop", "instances", "6");
    assert_says(second.studio().remark().unwrap(), "another tab");
    assert_eq!(saved(second.set("Shop", "instances", "7")), [5, 7]);
    assert_eq!(second.studio().design().title, "Mine 2");
}

#[test]
fn a_file_is_corrected_without_disturbing_a_draft() {
    let show = StudioMessage::ShowDialog(Some(StudioDialog::Text));
    let mut tab = open();
    tab.send(show.clone())
        .send(StudioMessage::Type("mine".into()))
        .send(StudioMessage::Open(b"broken".into()))
        .send(StudioMessage::Type("broken!".into()));
    assert!(tab.studio().editor().is_listed());
    assert_eq!(tab.send(show.clone()).studio().editor().text(), "mine");

    let mut tab = open_on(&tab.device, &tab.address);
    let listed = tab.studio().library().entries()[0].saved.text.clone();
    assert_eq!(listed, "broken!");
    let corrected = tab
        .studio()
        .design()
        .to_toml()
        .replace("instances = 2", "instances = 5");
    tab.send(StudioMessage::Resume(listed))
        .send(StudioMessage::Type(corrected))
        .send(StudioMessage::ApplyText);
    assert_eq!(
        (saved(&tab), studio::drafts(&*tab.device)),
        (vec![5], vec![])
    );
    assert_eq!(tab.send(show).studio().editor().text(), "mine");
}

#[test]
fn without_storage_the_reader_is_told_and_the_address_keeps_the_design() {
    let mut tab = open();
    tab.device.is_full.set(true);
    assert!(!tab.studio().library().has_failed());
    assert!(
        tab.set("Shop", "instances", "5")
            .studio()
            .library()
            .has_failed()
    );
    assert_eq!(
        open_on(&tab.device, &tab.address).studio().design(),
        tab.studio().design()
    );
}

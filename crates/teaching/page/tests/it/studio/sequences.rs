//! Random actions in two tabs that share one storage, which is sometimes full.

use std::collections::BTreeSet;
use std::rc::Rc;

use faultline_page::Message;
use faultline_page::intent::Intent;
use faultline_page::keys::Press;
use faultline_page::state::ViewChoice;
use faultline_page::studio::{Edit, StudioDialog, StudioMessage};
use faultline_saved_work::{Store as _, studio};
use faultline_studio::design::limits::TITLE_CHARS_MAX;
use faultline_studio::design::{Design, example};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;

use super::open_on;
use crate::seeded;
use crate::support::{Device, Tab};

#[derive(Clone, Copy, Debug, PartialEq)]
enum Action {
    Set,
    SetParameter,
    Retitle,
    Undo,
    Redo,
    Duplicate,
    Compare,
    SwitchPane,
    OpenFile,
    OpenBrokenFile,
    OpenEntry,
    Delete,
    EditAsText,
    Type,
    Apply,
    Discard,
    Reload,
    OpenOtherTab,
}

use Action::*;

const ACTIONS: &[Action] = &[
    Set,
    Set,
    Set,
    SetParameter,
    Retitle,
    Undo,
    Undo,
    Redo,
    Duplicate,
    Compare,
    SwitchPane,
    OpenFile,
    OpenBrokenFile,
    OpenEntry,
    Delete,
    EditAsText,
    Type,
    Type,
    Type,
    Apply,
    Discard,
    Reload,
    OpenOtherTab,
];

fn designs(device: &Device) -> BTreeSet<String> {
    studio::list(device)
        .into_iter()
        .map(|saved| saved.text)
        .collect()
}

fn drafts(device: &Device) -> Vec<String> {
    let listed = studio::drafts(device).into_iter().map(|draft| draft.text);
    listed.chain(device.get(studio::DRAFT)).collect()
}

/// Opens the dialog that has an action's control, or closes any other.
fn prepare(tab: &mut Tab, action: Action) {
    let dialog = match action {
        Type | Apply | Discard if tab.studio().dialog() == Some(StudioDialog::Text) => return,
        Type | Apply | Discard | EditAsText => Some(StudioDialog::Text),
        Retitle | Duplicate | OpenEntry | Delete => Some(StudioDialog::Designs),
        _ => None,
    };
    tab.send(StudioMessage::ShowDialog(dialog));
}

/// Performs an action, using the turn's number to make its result unique. Returns any text that it
/// deletes.
fn perform(tab: &mut Tab, action: Action, turn: usize, other_address: &str) -> Option<String> {
    let entries = tab.studio().library().entries();
    let entry = entries
        .get(turn % entries.len().max(1))
        .map(|entry| entry.saved.clone());
    let message: Message = match action {
        Set => {
            tab.set("Customers", "users", &turn.to_string());
            return None;
        }
        SetParameter => Intent::Set("Customers.keys".into(), turn.to_string()).into(),
        Retitle => Edit::Retitle(format!("{turn:é<TITLE_CHARS_MAX$}")).into(),
        Undo => Press::Undo.into(),
        Redo => Press::Redo.into(),
        Duplicate => StudioMessage::Duplicate.into(),
        Compare => Press::Compare.into(),
        SwitchPane => {
            Message::ChooseView(ViewChoice::Follow(tab.studio().other_pane(tab.session())?))
        }
        OpenFile => {
            let mut design = example("starter").unwrap().design();
            design.note = format!("File {turn}");
            StudioMessage::Open(design.to_toml().into_bytes()).into()
        }
        OpenBrokenFile => StudioMessage::Open(format!("broken {turn}\n").into_bytes()).into(),
        OpenEntry if entry.as_ref()?.is_draft() => StudioMessage::Resume(entry?.text).into(),
        OpenEntry => StudioMessage::Open(entry?.text.into_bytes()).into(),
        Delete => {
            let entry = entry?;
            tab.send(StudioMessage::Delete(entry.key));
            return Some(entry.text);
        }
        EditAsText => return None,
        Type => StudioMessage::Type(format!("{}# {turn}\n", tab.studio().editor().text())).into(),
        Apply => StudioMessage::ApplyText.into(),
        Discard => StudioMessage::DiscardText.into(),
        Reload | OpenOtherTab => {
            let address = if action == Reload {
                tab.address.as_str()
            } else {
                other_address
            };
            *tab = open_on(&tab.device, address);
            return None;
        }
    };
    tab.send(message);
    None
}

/// Takes a turn, and checks that it removes from the storage only what it supersedes.
fn check(tab: &mut Tab, last_saved: &mut String, action: Action, turn: usize, other_address: &str) {
    prepare(tab, action);
    let old_designs = designs(&tab.device);
    let old_drafts = drafts(&tab.device);
    let old_design = tab.studio().design().clone();
    let old_text = tab.studio().editor().text().to_owned();
    let was_own = tab.studio().library().is_own();
    let had_failed = tab.studio().library().has_failed();
    if old_designs.contains(&old_design.to_toml()) && !had_failed {
        *last_saved = old_design.to_toml();
    }
    let deleted = perform(tab, action, turn, other_address);
    let designs = designs(&tab.device);
    let drafts = drafts(&tab.device);
    let studio = tab.studio();
    let is_saved = designs.contains(&studio.design().to_toml());
    let is_edit = matches!(action, Set | SetParameter | Retitle | Undo | Redo | Apply);
    let is_retry = had_failed && matches!(action, Duplicate | Delete);
    let mut panes = (0..tab.session().pane_count())
        .map(|pane| faultline_studio::design_of(tab.session().lab(pane).values()));

    for removed in old_designs
        .difference(&designs)
        .filter(|text| deleted.as_ref() != Some(*text))
    {
        assert!(
            (is_edit || is_retry) && is_saved && removed == last_saved,
            "a design is lost"
        );
        let removed = Design::parse(removed).unwrap();
        assert_eq!(
            removed.note,
            studio.design().note,
            "another file replaced it"
        );
        assert!(
            panes.all(|design| design != removed),
            "a pane still shows it"
        );
    }
    // In this test typing only appends, so a surviving draft starts with its old text.
    for old in old_drafts
        .iter()
        .filter(|text| deleted.as_ref() != Some(*text))
    {
        let is_finished =
            old_text.starts_with(old) && (action == Discard || (action == Apply && is_saved));
        assert!(
            is_finished || drafts.iter().any(|new| new.starts_with(old)),
            "a draft is lost"
        );
    }
    if is_saved && !studio.library().has_failed() {
        *last_saved = studio.design().to_toml();
    }
    let is_full = tab.device.is_full.get();
    match action {
        Set | SetParameter | Retitle | Duplicate if is_full => {
            assert!(studio.library().has_failed())
        }
        Set | SetParameter | Retitle => assert!(is_saved),
        Duplicate if was_own => {
            assert!(is_saved && designs.contains(&old_design.to_toml()));
            assert_ne!(studio.design().title, old_design.title);
        }
        Type if is_full => assert!(studio.editor().warning().is_some()),
        Type => assert!(drafts.iter().any(|text| text == studio.editor().text())),
        _ => {}
    }
}

proptest! {
    #![proptest_config(seeded(24, 400))]

    #[test]
    fn no_action_loses_a_design_or_a_draft(
        turns in vec((0..2_usize, select(ACTIONS), prop::bool::weighted(0.15)), 1..70),
    ) {
        let device = Rc::<Device>::default();
        let mut tabs = [(); 2].map(|()| (open_on(&device, "#/studio"), String::new()));
        for (turn, (index, action, is_full)) in turns.into_iter().enumerate() {
            device.is_full.set(is_full);
            let other_address = tabs[1 - index].0.address.clone();
            let (tab, last_saved) = &mut tabs[index];
            check(tab, last_saved, action, turn + 1, &other_address);
        }
    }
}

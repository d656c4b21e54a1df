//! The reader's own changes to a run, and the way back from them.

use faultline_page::Control;
use faultline_page::intent::Intent;
use faultline_page::keys::Press;
use faultline_run::Panes;
use faultline_systems::PlacedCommand;
use faultline_view::NodeStatus;

use crate::support::{BULLY, SHARDING, Tab, assert_says};

fn place(text: &str) -> Intent {
    Intent::Place {
        at: None,
        text: text.to_owned(),
    }
}

fn status(tab: &Tab, node: &str) -> NodeStatus {
    tab.session().lab(0).inspect(node).unwrap().status
}

#[test]
fn keys_crash_and_restart_the_selected_node_or_say_why_not() {
    let mut tab = Tab::open(SHARDING);
    let before = tab.commands();
    assert_says(tab.press("Delete").refusal(), "Select a node or a message");
    tab.click("B");
    assert_eq!(tab.focus(), Some(Control::FirstMenuItem));
    tab.press("Delete").rest();
    assert_eq!(status(&tab, "B"), NodeStatus::Down);
    assert_says(tab.press("Delete").refusal(), "The node is down.");
    assert_eq!(tab.commands(), format!("{before}; crash B"));
    tab.press("o").rest();
    assert_eq!((status(&tab, "B"), tab.refusal()), (NodeStatus::Up, ""));
}

#[test]
fn a_partition_is_healed_and_both_are_taken_back() {
    let mut tab = Tab::open("#/16-election");
    let before = tab.commands();
    tab.send(Intent::Cut(true));
    assert!(tab.state.selection().is_partitioning());
    let cut = tab.send(place("partition 1,2|3,4,5")).commands();
    assert_says(&cut, "partition ");
    assert_eq!(tab.press("j").commands(), format!("{cut}; heal"));
    assert_eq!(tab.press("z z").commands(), before);
    assert_eq!(tab.announcement(), "Undone.");
    assert!(!tab.press("Escape").state.selection().is_partitioning());
}

#[test]
fn a_fault_replaces_the_narration_with_the_way_back() {
    let mut tab = Tab::open(BULLY);
    let text = tab.text();
    let commands = tab.commands();
    tab.click("1").choose("pause 1");
    assert!(tab.is_playing());
    assert_eq!(tab.heading(), "Your own experiment");
    assert_says(tab.text(), "You have changed this run");
    assert_eq!(tab.button(), "Back to the lesson");
    tab.press("Enter").rest();
    assert_eq!(
        (tab.text(), tab.commands(), tab.step()),
        (text, commands, 1)
    );
}

#[test]
fn a_command_without_effect_is_taken_back_and_leaves_the_menu_open() {
    let mut tab = Tab::open(BULLY);
    let text = tab.text();
    let commands = tab.commands();
    tab.click("1").choose("restart 1");
    assert_says(tab.refusal(), "That had no effect");
    assert!(tab.state.selection().popover().is_some() && !tab.is_playing());
    assert_eq!((tab.text(), tab.commands()), (text, commands));
}

#[test]
fn rewinding_brings_a_crashed_node_back() {
    let mut tab = Tab::just_opened("#/raft");
    tab.seek(2_000).choose("crash 1").wait(500);
    assert_eq!(status(&tab, "1"), NodeStatus::Down);
    assert_eq!(status(tab.seek(1_999), "1"), NodeStatus::Up);
}

#[test]
fn a_command_on_the_timeline_is_rewritten_and_removed() {
    let mut tab = Tab::open(SHARDING);
    let PlacedCommand { id, at, .. } = tab.session().commands().pop().unwrap();
    let edit = |text: &str| Intent::Edit {
        id,
        at: at.as_nanos(),
        text: text.to_owned(),
    };
    assert_says(tab.send(edit("explode B")).refusal(), "crash");
    assert_eq!(
        tab.send(edit("crash B")).commands(),
        "lookup user_123; crash B"
    );
    assert_eq!(tab.send(Intent::Remove(id)).commands(), "lookup user_123");
}

#[test]
fn a_parameter_is_changed_undone_and_refused() {
    let mut tab = Tab::open(SHARDING);
    let before = tab.moment();
    let other = tab.adjust("virtual_nodes", "1").rest().moment();
    assert_ne!(other, before);
    assert_eq!(tab.press("z").rest().moment(), before);
    assert_eq!(tab.press("y").rest().moment(), other);
    assert_eq!(tab.press("y").announcement(), "Nothing to redo.");

    assert_eq!(tab.adjust("virtual_nodes", "5000").rest().moment(), other);
    let (name, why) = tab.state.status().invalid_parameter().unwrap();
    assert_eq!(name, "virtual_nodes");
    assert_says(why, "1,000");
}

#[test]
fn a_fork_differs_only_after_a_change_and_its_link_holds_both_runs() {
    let is_equal = |tab: &Tab| {
        let differences = tab.session().differences();
        assert!(differences.len() > 5);
        differences
            .iter()
            .all(|difference| difference.first == difference.second)
    };
    let mut tab = Tab::open(SHARDING);
    tab.seek(3_000).press("b").rest();
    assert_eq!(tab.state.selection().chosen_target(), Panes::Only(1));
    assert!(is_equal(&tab), "at the fork");
    let forked = tab.moment();

    let later = tab.send(place("add")).seek(9_000).moment();
    assert_eq!(tab.metric("a", "node.D.keys"), "251");
    assert!(!is_equal(&tab));
    assert!(is_equal(tab.seek(2_500)), "before the fork");
    assert_eq!(tab.seek(9_000).moment(), later);
    let opened = tab.reload();
    assert!(opened.session().is_compared() && opened.moment() == later);
    assert_eq!(opened.commands(), tab.commands());

    assert!(
        is_equal(tab.press("z").rest()),
        "with the change taken back"
    );
    assert_eq!(tab.seek(3_000).moment(), forked);
    tab.press("y").send(Press::Keep(1));
    assert!(!tab.session().is_compared());
    assert_eq!(tab.focus(), Some(Control::Compare));
}

//! In presenter mode, no key reveals an answer, spoils a vote or leaves the lesson by accident.

use faultline_page::keys::{HOT_KEYS, Press, REMOTE_KEYS};
use faultline_page::state::Slide;
use faultline_page::{Effect, Message};

use crate::support::{
    BULLY, DIALS, EXERCISE, QUESTION, ROUTING, STALE_READ, Tab, assert_says, at_closing_question,
};

const ONWARD: [&str; 4] = ["PageDown", "ArrowRight", "ArrowDown", "Enter"];
const BACKWARD: [&str; 4] = ["PageUp", "ArrowLeft", "ArrowUp", "Backspace"];
const PLAIN: &str = "#/09-bully?step=overruled";

/// Every key in `HOT_KEYS` and `REMOTE_KEYS`, so that a new one is tried too, and the other keys
/// that a presenter's remote sends.
fn every_key() -> Vec<&'static str> {
    let tables = HOT_KEYS
        .iter()
        .chain(REMOTE_KEYS)
        .flat_map(|line| line.keys);
    let named = tables.map(|name| if *name == " " { "Space" } else { *name });
    let others = ["Tab", "0", "9", "Shift+F5", "Shift+ArrowRight"];
    named.chain(others).collect()
}

fn presenting(address: &str, keys: &str) -> Tab {
    let mut tab = Tab::present(address);
    tab.press(keys).rest();
    tab
}

/// The state that an accidental key press could change, apart from the time.
fn snapshot(tab: &Tab) -> (usize, String, Vec<u32>, Option<Slide>) {
    (tab.step(), tab.commands(), tab.votes(), tab.state.slide())
}

/// A kind of step, and the keys that are meant to change it, besides those that lead on and back.
struct Case {
    name: &'static str,
    open: fn() -> Tab,
    intended_keys: &'static str,
    /// Whether the step asks a question, whose answer would show if the run went on.
    asks_question: bool,
}

#[rustfmt::skip]
const CASES: [Case; 11] = [
    Case { name: "a plain step", open: || Tab::present(PLAIN), intended_keys: "Space k End j a", asks_question: false },
    Case { name: "a question", open: || Tab::present(BULLY), intended_keys: "a", asks_question: true },
    Case { name: "a vote", open: || presenting(BULLY, "a 1 2 2"), intended_keys: "1 2 3 Escape", asks_question: true },
    Case { name: "a vote's result", open: || presenting(BULLY, "a 1 Shift+Enter"), intended_keys: "a", asks_question: false },
    Case { name: "a goal", open: || Tab::present(STALE_READ), intended_keys: "a d", asks_question: false },
    Case { name: "dials", open: || Tab::present(DIALS), intended_keys: "a d", asks_question: false },
    Case { name: "a decision", open: || Tab::present(ROUTING), intended_keys: "a d", asks_question: true },
    Case { name: "a decision's vote", open: || presenting(ROUTING, "a 1 2 2"), intended_keys: "1 2 3 Escape", asks_question: true },
    Case { name: "an exercise", open: || Tab::present(EXERCISE), intended_keys: "a d j", asks_question: false },
    Case { name: "a closing vote", open: || at_closing_question("a 1"), intended_keys: "1 2 3 4 End Escape ?", asks_question: true },
    Case { name: "the recap", open: || at_closing_question("End"), intended_keys: "a Escape ?", asks_question: true },
];

#[test]
fn no_key_has_an_unintended_effect_at_any_kind_of_step() {
    let mut accidents = Vec::new();
    for case in CASES {
        let before = (case.open)();
        let initial = snapshot(&before);
        for key in every_key() {
            let is_intended = key == "f"
                || ONWARD.contains(&key)
                || BACKWARD.contains(&key)
                || case
                    .intended_keys
                    .split(' ')
                    .any(|intended| intended == key);
            let mut tab = (case.open)();
            tab.press(key).wait(1_000);
            let has_left = tab
                .effects
                .iter()
                .any(|effect| matches!(effect, Effect::Navigate(_)))
                || tab.session().is_compared();
            let has_run_on = case.asks_question && tab.session().now() > before.session().now();
            if has_left || !is_intended && (has_run_on || snapshot(&tab) != initial) {
                accidents.push(format!("{key} at {}: {:?}", case.name, snapshot(&tab)));
            }
        }
    }
    assert!(accidents.is_empty(), "{accidents:#?}");
}

#[test]
fn going_back_during_a_vote_keeps_its_answers() {
    for case in CASES.iter().filter(|case| (case.open)().state.is_voting()) {
        for key in BACKWARD {
            let mut tab = (case.open)();
            let file = |tab: &mut Tab| tab.send(Press::SaveVotes).device.download.take();
            let before = file(&mut tab);
            assert_eq!(
                file(tab.press(key).rest()),
                before,
                "{key} at {}",
                case.name
            );
        }
    }
}

#[test]
fn a_key_that_is_held_or_pressed_twice_acts_once() {
    for key in ONWARD {
        let mut tab = Tab::present(PLAIN);
        let step = tab.step();
        assert!(tab.press(key).key_down(key, 120.0, false).is_playing());
        for _ in 0..100 {
            tab.key_down(key, 500.0, true).wait(500);
        }
        assert_eq!(tab.rest().step(), step + 1, "{key}");
    }
    // A presenter may count raised hands with quick presses, but a key that is held down counts
    // once.
    let mut tab = presenting(QUESTION, "a 1");
    tab.key_down("1", 90.0, false).key_down("1", 500.0, true);
    assert_eq!(tab.votes(), [2, 0, 0]);
}

#[test]
fn a_late_skip_does_not_answer_the_question_that_has_just_appeared() {
    let mut tab = Tab::present(PLAIN);
    tab.press("PageDown")
        .wait_until(|tab| tab.session().step_id() == "mended");
    assert!(!tab.wait(200).press("PageDown").is_playing());
    assert!(tab.wait(1_000).press("PageDown").is_playing());
}

#[test]
fn a_late_skip_does_not_solve_the_goal_that_has_just_appeared() {
    let mut tab = Tab::present("#/09-bully?step=healed");
    tab.press("PageDown")
        .wait_until(|tab| tab.state.activity().has_stage());
    assert!(tab.press("PageDown").goal().is_untouched());
    assert!(!tab.rest().press("PageDown").goal().is_untouched());
}

#[test]
fn playing_stops_at_the_next_question() {
    let asked_at = Tab::open("#/09-bully?step=mended").time();
    for keys in ["Space", "End", "PageDown Space Space"] {
        let mut tab = presenting(PLAIN, keys);
        assert_eq!(tab.press("Space").rest().time(), asked_at, "{keys}");
        assert_says(tab.state.presenter().note().unwrap(), "answer away");
    }
}

#[test]
fn a_blank_screen_comes_back_as_it_was() {
    for (blank, back) in [("b", "b"), (".", "PageDown"), ("B", "Escape"), (".", "2")] {
        let mut tab = presenting(BULLY, "a 1");
        let before = (snapshot(&tab), tab.moment());
        assert!(tab.press(blank).state.cue(true).is_blank);
        assert!(!tab.press(back).rest().state.presenter().is_blank());
        assert_eq!((snapshot(&tab), tab.moment()), before);
    }
}

#[test]
fn a_remotes_start_button_undoes_its_own_escape() {
    for key in ["F5", "Shift+F5", "b"] {
        let mut tab = presenting(BULLY, "Escape");
        assert!(!tab.state.is_presenting());
        assert!(tab.press(key).state.is_presenting(), "{key}");
    }
    assert!(!presenting(BULLY, "f F5").state.is_presenting());
}

#[test]
fn outside_presenter_mode_b_copies_the_run_that_is_shown() {
    let commands = Tab::open(BULLY).press("b").commands();
    assert!(
        commands.contains("partition") && !commands.contains("crash"),
        "{commands}"
    );
}

#[test]
fn a_second_vote_starts_blank_and_closes_as_its_answer_plays() {
    let mut tab = presenting(QUESTION, "a 1 1 Shift+A 2");
    tab.press("PageDown 1 5")
        .send(Message::SpeakerPress(Press::Hands(2, 9)));
    assert!(tab.is_playing());
    assert_eq!(tab.votes(), [0, 1, 0]);
    assert_eq!(tab.state.panels().open(), None);
}

#[test]
fn a_remote_shows_a_goals_solution_without_losing_it_first() {
    for address in [STALE_READ, DIALS, "#/09-bully?step=pings"] {
        assert_says(
            presenting(address, "PageDown").verdict(),
            "That is one solution.",
        );
    }
}

#[test]
fn a_remote_waits_at_every_decision() {
    let mut tab = Tab::present(ROUTING);
    for decisions_made in 0..tab.goal().board().checklist.len() {
        assert_eq!(tab.wait(10_000).goal().board().moves, decisions_made);
        assert_eq!(tab.verdict(), "");
        assert_eq!(tab.button(), "Show the answer");
        assert_eq!(
            tab.state.cue(true).now.options.len(),
            1,
            "the speaker's answer"
        );
        assert_says(tab.press("PageDown").rest().verdict(), "Right.");
        tab.press("PageDown").rest();
    }
    assert!(tab.goal().board().is_won());
}

#[test]
fn a_wrong_vote_on_a_diagnosis_does_not_give_the_cause_away() {
    let mut tab = presenting("#/91-table-errors?step=diagnose", "a");
    let cause = |tab: &Tab| tab.state.cue(true).vote.split.unwrap().right[0];
    let wrong = usize::from(cause(&tab) == 0);
    tab.send(Press::Hand(wrong, 1)).press("Shift+Enter").rest();
    assert_says(tab.verdict(), "rules that out");
    assert_eq!(tab.state.tally(), None);
    assert_eq!(tab.press("a").votes(), [0, 0, 0]);
    let right = cause(&tab);
    tab.send(Press::Hand(right, 1)).press("Shift+Enter").rest();
    assert_says(tab.verdict(), "found in 2 tries");
}

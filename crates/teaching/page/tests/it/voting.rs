//! Peer instruction, with typed totals and with a live room.

mod own;
mod room_faults;
mod settings;

use faultline_page::keys::Press;
use faultline_page::vote::{Split, Tally};
use faultline_page::{Effect, Message};
use proptest::prelude::*;
use serde_json::{Value, json};

use crate::support::{BULLY, LAST_STEP, QUESTION, ROUTING, Tab, assert_says, at_closing_question};

/// A decision goal in which Raft ignores the learner's answers. It denies the first two votes.
const VOTE_GRANTING_GOAL: &str = "#/17-agreement?step=restriction";

fn every_kind_of_question() -> [Tab; 3] {
    [
        Tab::present(QUESTION),
        Tab::present(VOTE_GRANTING_GOAL),
        at_closing_question("Tab"),
    ]
}

fn projected(tab: &Tab) -> Tally {
    tab.state.tally().expect("no vote is on the screen")
}

fn split(tab: &Tab) -> Split {
    tab.state.cue(true).vote.split.unwrap()
}

/// The votes for the first two options in each round that the class sees.
fn result(tab: &Tab) -> Vec<[u32; 2]> {
    let rounds = projected(tab).outcome.unwrap().rounds;
    rounds
        .iter()
        .map(|(_, votes)| [votes[0], votes[1]])
        .collect()
}

fn on_phones(tab: &Tab) -> Value {
    let request: Value = serde_json::from_str(&tab.device.room_request.borrow()).unwrap();
    request["question"].clone()
}

fn report(tab: &mut Tab, code: &str, questions: &[Value]) {
    let room = json!({
        "code": code, "address": "example.org/join", "qr": "", "rehearsal": code == "REHEARSAL",
        "connected": true, "present": 112, "questions": questions,
    });
    tab.send(Message::Room(json!({ "room": room }).to_string()));
}

fn with_room(mut tab: Tab) -> Tab {
    report(&mut tab, "ROOM", &[]);
    tab
}

/// Reports votes for the first two options, and returns the room's count.
fn phones_vote(tab: &mut Tab, rounds: [[u32; 2]; 2]) -> [Value; 1] {
    let mut count = on_phones(tab);
    let mut rounds = rounds.map(Vec::from);
    for votes in &mut rounds {
        votes.resize(projected(tab).options.len(), 0);
    }
    count["votes"] = json!(rounds);
    count["title"] = json!(tab.state.lesson().title);
    let counts = [count];
    report(tab, "ROOM", &counts);
    counts
}

fn csv(tab: &mut Tab) -> Vec<String> {
    let file = tab.send(Press::SaveVotes).device.download.take();
    file.lines().map(str::to_owned).collect()
}

#[test]
fn the_forward_button_leads_through_both_votes_and_a_reload_keeps_the_place() {
    let steps = [
        ("Open the vote", 1, "open", [[47, 40], [0, 0]]),
        ("Close the vote", 1, "closed", [[47, 41], [0, 0]]),
        ("Start the discussion", 1, "discuss", [[47, 41], [0, 0]]),
        ("Vote again", 2, "open", [[47, 41], [9, 80]]),
    ];
    for mut tab in every_kind_of_question().map(with_room) {
        for (button, round, phase, votes) in steps {
            assert_eq!(tab.state.cue(true).onward.unwrap().0, button);
            phones_vote(tab.press("PageDown"), votes);
            let asked = on_phones(&tab);
            let before = projected(&tab);
            assert_eq!(
                (&asked["round"], &asked["phase"]),
                (&json!(round), &json!(phase))
            );
            assert_eq!((&asked["correct"], &before.outcome), (&json!([]), &None));
            let reloaded = with_room(tab.reload());
            assert_eq!(
                (on_phones(&reloaded), projected(&reloaded)),
                (asked, before)
            );
            tab = reloaded;
        }
        assert_eq!(projected(&tab).turnout.figure, "89 of 112");
        assert_eq!(result(tab.press("PageDown").rest()), [[47, 41], [9, 80]]);
        assert_eq!(on_phones(&tab)["correct"], json!(split(&tab).right));
        assert_eq!(on_phones(tab.press("PageDown").rest()), Value::Null);
    }
}

#[test]
fn typed_totals_stay_private_and_a_second_vote_keeps_the_first() {
    for mut tab in every_kind_of_question() {
        tab.environment.screens.has_speaker = true;
        assert_eq!(projected(tab.press("a")), projected(tab.press("1 1")));
        let before = projected(tab.press("2"));
        assert_eq!(projected(tab.press("Shift+1 2")), before);
        assert_eq!(tab.press("Shift+A").votes()[..2], [0, 0]);
        tab.send(Message::SpeakerPress(Press::Hands(1, 30)));
        assert_eq!(result(tab.press("PageDown").rest()), [[1, 2], [0, 30]]);
    }
}

#[test]
fn the_answer_is_shown_after_the_run_and_the_chart_after_a_further_delay() {
    let mut tab = with_room(Tab::present(QUESTION));
    phones_vote(tab.press("PageDown"), [[1, 9], [0, 0]]);
    assert_says(split(&tab).advice.unwrap().1, "straight to the answer");
    assert!(tab.press("Shift+PageDown").is_playing());
    assert_eq!(on_phones(&tab)["phase"], "closed");
    assert_eq!(on_phones(&tab)["correct"], json!([]));
    tab.wait_until(|tab| projected(tab).outcome.is_some());
    let has_chart = |tab: &Tab| projected(tab).outcome.unwrap().chart_caption.is_some();
    assert!(!has_chart(&tab));
    assert!(has_chart(tab.rest()));
    assert!(has_chart(&tab.reload()));
    // Showing the run again does not ask again.
    assert_eq!(tab.press("PageUp").rest().state.tally(), None);
    assert_eq!(result(tab.press("PageDown").rest()), [[1, 9]]);
}

#[test]
fn the_back_button_reopens_a_vote_and_calls_off_only_an_empty_one() {
    for mut tab in every_kind_of_question() {
        assert_eq!(tab.press("a PageUp").state.tally(), None);
        let first = projected(tab.press("a 1 2"));
        tab.press("PageDown PageDown PageDown 2 PageUp PageUp PageUp");
        assert_eq!(projected(&tab), first);
        assert_eq!(tab.press("Shift+A").votes()[..2], [0, 1]);
    }
}

#[test]
fn a_vote_is_suspended_with_its_ballots_and_resumed() {
    for key in ["PageUp", "Escape"] {
        for address in [QUESTION, VOTE_GRANTING_GOAL] {
            let mut tab = with_room(Tab::present(address));
            let step = tab.step();
            phones_vote(tab.press("PageDown"), [[3, 1], [0, 0]]);
            assert_eq!(on_phones(tab.press(key).rest()), Value::Null);
            assert_eq!(tab.state.tally(), None);
            assert_eq!(tab.step() < step, key == "PageUp");
            let mut tab = tab.rest().visit(address);
            assert_eq!(tab.state.tally(), None);
            assert_eq!(tab.press("F5 a").votes()[..2], [3, 1]);
            assert_eq!(on_phones(&tab)["phase"], "open");
        }
    }
    let mut tab = Tab::present(QUESTION);
    let cue = tab.press("a 1 2 2 Escape").state.cue(true);
    assert_eq!(cue.onward.unwrap().0, "Resume the vote");
    assert_eq!(tab.press("PageDown").votes(), [1, 2, 0]);
    assert_eq!(result(tab.press("Escape Shift+Enter").rest()), [[1, 2]]);
}

#[test]
fn nothing_is_discussed_after_an_empty_or_unanimously_right_vote() {
    for voters in [0, 4] {
        for mut tab in every_kind_of_question().map(with_room) {
            let right = split(tab.press("PageDown")).right[0];
            let mut count = on_phones(&tab);
            let mut votes = vec![vec![0; projected(&tab).options.len()]; 2];
            votes[0][right] = voters;
            count["votes"] = json!(votes);
            count["title"] = json!("");
            report(&mut tab, "ROOM", &[count]);
            assert_eq!(tab.state.cue(true).onward.unwrap().0, "Close the vote");
            let cue = tab.press("PageDown").state.cue(true);
            assert_eq!(cue.onward.unwrap().0, "Show the answer");
            assert!(!tab.press("PageDown").rest().state.is_voting());
        }
    }
}

#[test]
fn the_projectors_button_does_not_tell_which_typed_total_is_right() {
    let button = |keys| Tab::present(QUESTION).press(keys).button();
    assert_eq!(button("a PageDown 1"), button("a PageDown 2"));
}

#[test]
fn a_question_can_go_without_a_vote() {
    for keys in ["Shift+Enter", "PageDown Shift+Enter"] {
        let mut tab = with_room(Tab::present(QUESTION));
        assert_says(tab.press(keys).rest().preface(), "The answer was");
        assert_eq!(tab.state.tally(), None);
    }
}

#[test]
fn a_decision_keeps_its_split_and_the_presenter_breaks_a_tie() {
    let mut tab = Tab::present(VOTE_GRANTING_GOAL);
    assert_eq!(result(tab.press("a 1 1 2 Shift+Enter").rest()), [[2, 1]]);
    assert_eq!(
        projected(&tab).status,
        "The room chose “Grant the vote”; the stage shows the algorithm’s choice, “Deny the vote”."
    );
    tab.press("PageDown").rest().press("a 1 2 Shift+Enter");
    assert_eq!(projected(&tab).status, "A and B are tied");
    assert_eq!(tab.press("3").rest().goal().board().moves, 1);
    assert_says(tab.press("2").rest().verdict(), "Right.");
    assert_eq!(result(&tab), [[1, 1]]);
    // A presenter with only a remote control can get past a tie.
    tab.press("PageDown")
        .rest()
        .press("a 1 2 Shift+Enter PageDown");
    assert_says(projected(tab.rest()).status, "tied, and we tried “Grant");
    assert_eq!(csv(&mut tab).len(), 1 + 3 * 2);
}

#[test]
fn only_a_choice_that_steers_the_run_is_said_to_be_played() {
    for (address, button, played) in [
        (ROUTING, "Play the room’s choice", json!(0)),
        (VOTE_GRANTING_GOAL, "Show the answer", Value::Null),
    ] {
        let mut tab = with_room(Tab::present(address));
        phones_vote(tab.press("PageDown Shift+A"), [[0, 0], [2, 0]]);
        assert_eq!(tab.button(), button);
        let shown = on_phones(tab.press("PageDown").rest());
        assert_eq!(shown["phase"], "revealed");
        assert_eq!(shown["played"], played);
    }
}

#[test]
fn a_new_variant_is_a_new_question() {
    let mut tab = Tab::present(ROUTING);
    assert_eq!(tab.press("a 1 2 2").votes(), [1, 2, 0]);
    tab.press("Shift+Enter").rest();
    tab.send(faultline_page::goal::GoalMessage::Restart).rest();
    assert_eq!(tab.press("a 3").votes(), [0, 0, 1]);
    let variant = format!("03-balancing/overloaded/{}/1#", tab.session().seed());
    let file = csv(&mut tab).concat();
    assert_says(&file, "03-balancing/overloaded/1#");
    assert_says(&file, &variant);
}

#[test]
fn hasty_presses_open_a_new_decisions_vote_but_do_not_close_it() {
    let mut tab = with_room(Tab::present(VOTE_GRANTING_GOAL));
    tab.press("Shift+Enter").rest().press("PageDown");
    tab.wait_until(|tab| tab.button() == "Open the vote");
    assert_eq!(tab.press("PageDown").button(), "Close the vote");
    assert_eq!(tab.press("PageDown").button(), "Close the vote");
}

#[test]
fn the_speaker_sees_the_projectors_heading_while_the_answer_plays() {
    let mut tab = Tab::present(QUESTION);
    let cue = tab.press("a 1 Shift+Enter").state.cue(true);
    assert_says(cue.now.event, "to find the answer");
}

#[test]
fn the_speakers_answer_follows_a_run_that_the_room_has_steered() {
    for choice in 0..3 {
        let mut tab = Tab::present(ROUTING);
        for _ in 0..3 {
            let right = split(tab.press("a").send(Press::Hand(choice, 1))).right;
            let verdict = tab.press("Shift+Enter").rest().verdict();
            assert_eq!(
                verdict.contains("no server was less busy"),
                right.contains(&choice)
            );
            tab.press("PageDown").rest();
        }
        assert_says(tab.press("PageDown").rest().verdict(), "Right.");
    }
}

#[test]
fn hands_add_to_the_phones_and_totals_replace_them_and_the_file_has_all() {
    let mut tab = with_room(Tab::present(QUESTION));
    phones_vote(tab.press("PageDown"), [[5, 7], [0, 0]]);
    assert_eq!(tab.press("1 2 2 Shift+1").votes(), [5, 9, 0]);
    assert_eq!(projected(&tab).turnout.figure, "14 of 114");
    assert_eq!(tab.press("a 2 2 3").votes(), [0, 2, 1]);
    assert_eq!(tab.press("a").votes(), [5, 9, 0]);
    let mut next = tab.press("a").visit(BULLY);
    let lines = csv(next.press("a a 1"));
    assert_says(
        &lines[0],
        "round,letter,option,correct,votes,turnout,phones,typed,hands,date",
    );
    assert_says(&lines[2], ",1,B,Three,yes,2,3,7,2,2,2026-03-09");
    assert!(
        lines[4].starts_with("ROOM,Bully") && lines[4].ends_with(",1,1,,1,,2026-03-09"),
        "{lines:?}"
    );
}

#[test]
fn another_tab_takes_up_the_rooms_vote_but_a_new_room_starts_afresh() {
    let mut first = with_room(Tab::present(QUESTION));
    let counts = phones_vote(first.press("PageDown"), [[5, 7], [0, 0]]);
    let mut tab = Tab::present(QUESTION);
    report(&mut tab, "ROOM", &counts);
    assert_eq!(split(&tab), split(&first));
    report(&mut tab, "NEXT", &[]);
    assert_eq!(tab.press("PageDown").votes(), [0, 0, 0]);
    assert_eq!(csv(&mut tab).len(), 1 + 3);
}

#[test]
fn a_room_that_comes_back_from_another_tab_does_not_reopen_its_vote() {
    let mut tab = with_room(Tab::present(QUESTION));
    let mut counts = phones_vote(tab.press("PageDown"), [[5, 7], [0, 0]]);
    tab.send(Message::Room(json!({ "room": null }).to_string()));
    counts[0]["phase"] = json!("revealed");
    report(&mut tab, "ROOM", &counts);
    assert_eq!(on_phones(&tab), Value::Null);
}

#[test]
fn a_rehearsals_votes_end_with_it() {
    let mut tab = Tab::present(QUESTION);
    report(&mut tab, "REHEARSAL", &[]);
    assert_eq!(csv(tab.press("a a 1")).len(), 1 + 3);
    assert_eq!(csv(&mut with_room(tab)).len(), 1);
}

#[test]
fn a_skipped_second_vote_does_not_outvote_the_first() {
    for (taps, keys) in [
        (2, "PageDown"),
        (55, "PageDown"),
        (70, "PageUp Shift+Enter"),
    ] {
        let mut tab = with_room(Tab::present(VOTE_GRANTING_GOAL));
        phones_vote(tab.press("a Shift+A"), [[20, 90], [taps, 0]]);
        assert_says(tab.press(keys).rest().verdict(), "Right.");
        assert_eq!(result(&tab), [[20, 90]]);
    }
}

#[test]
fn a_key_only_dismisses_the_full_screen_join_code() {
    let mut tab = with_room(Tab::present(QUESTION));
    assert!(tab.press("i").state.cue(true).vote.shows_code);
    let cue = tab.press("PageDown").state.cue(true).vote;
    assert_eq!((cue.shows_code, cue.split), (false, None));
}

#[test]
fn voting_loads_on_demand_and_keys_wait_for_it() {
    let mut tab = Tab::open(QUESTION);
    assert!(!tab.effects.contains(&Effect::LoadVoting));
    tab.is_offline = true;
    assert_says(tab.press("a").rest().refusal(), "did not load");
    tab.press("a 1 PageDown").is_offline = false;
    assert_eq!(tab.rest().votes(), [1, 0, 0]);
    assert_eq!(projected(&tab).status, "The first vote is closed");
}

#[test]
fn hands_that_an_earlier_release_saved_are_restored() {
    for (address, saved, keys) in [
        (QUESTION, "17-agreement written 4 5 6 ", "f"),
        (LAST_STEP, "09-bully ?1 4 5 6 0", "f PageDown"),
    ] {
        let tab = Tab::open(address);
        tab.device.vote.replace(Some(saved.to_owned()));
        assert_eq!(
            tab.visit(address).press(keys).rest().votes()[..3],
            [4, 5, 6]
        );
    }
}

const KEYS: [&str; 11] = [
    "PageDown",
    "PageDown",
    "PageUp",
    "a",
    "Shift+A",
    "Shift+Q",
    "Shift+Enter",
    "1",
    "2",
    "Escape",
    "F5",
];

proptest! {
    #![proptest_config(crate::seeded(4, 200))]

    #[test]
    fn no_keys_lose_a_round_or_tell_the_phones_more_than_the_projector(
        keys in prop::collection::vec(prop::sample::select(&KEYS[..]), 25),
    ) {
        for mut tab in every_kind_of_question().map(with_room) {
            let mut rows = csv(tab.press("a a 1")).len();
            for key in &keys {
                let now = csv(tab.press(key).wait(900)).len();
                prop_assert!(now >= std::mem::replace(&mut rows, now));
                let outcome = tab.state.tally().and_then(|vote| vote.outcome);
                let is_shown = outcome.is_some_and(|outcome| !outcome.right.is_empty());
                prop_assert_eq!(on_phones(&tab)["correct"].get(0).is_some(), is_shown);
            }
        }
    }
}

/// Closes the tab, and presents the question in a new one.
fn in_new_tab(tab: &Tab) -> Tab {
    tab.device.lecture.take();
    tab.device.vote.take();
    let mut next = tab.visit(QUESTION);
    next.press("f").rest();
    next
}

#[test]
fn totals_outlive_their_tab_until_they_are_discarded() {
    let mut first = Tab::present(QUESTION);
    let before = csv(first.press("a 1 2 2").rest());
    assert_eq!(before.len(), 4);

    let mut second = in_new_tab(&first);
    assert!(
        second.state.tally().is_none(),
        "the next class is asked afresh"
    );
    assert!(second.state.cue(true).vote.has_results);
    assert_eq!(csv(&mut second), before);
    let both = csv(second.press("a 3").rest());
    assert_eq!((&both[..4], both.len()), (&before[..], 7));
    assert_says(&both[6], "#2,");

    let mut third = in_new_tab(&second);
    third.device.declines.set(true);
    assert_eq!(csv(third.send(Press::DiscardVotes)), both);
    third.device.declines.set(false);
    assert_eq!(csv(third.send(Press::DiscardVotes)).len(), 1);
    assert_eq!(csv(&mut in_new_tab(&third)).len(), 1);
}

#[test]
fn a_resumed_room_still_has_its_raised_hands() {
    let mut first = with_room(Tab::present(QUESTION));
    let counts = phones_vote(first.press("PageDown"), [[3, 2], [0, 0]]);
    let before = csv(first.press("2 2").rest());
    assert_eq!(split(&first).votes[..2], [3, 4]);

    let mut second = in_new_tab(&first);
    report(&mut second, "ROOM", &counts);
    assert_eq!(split(&second).votes[..2], [3, 4]);
    assert_eq!(csv(&mut second), before);

    // If the first tab is still open, it neither hides nor undoes what the second has counted.
    let later = csv(second.press("1").rest());
    assert_ne!(later, before);
    assert_eq!(csv(&mut first), later);
    assert_eq!(csv(&mut in_new_tab(&first)), later);
}

#[test]
fn a_rehearsals_votes_are_not_kept() {
    let mut tab = Tab::present(QUESTION);
    report(&mut tab, "REHEARSAL", &[]);
    assert_eq!(csv(tab.press("PageDown 1").rest()).len(), 4);
    assert_eq!(csv(&mut in_new_tab(&tab)).len(), 1);
}

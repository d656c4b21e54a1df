//! A room that has lost its broker, or is open in another tab.

use faultline_page::Message;
use serde_json::json;

use super::{
    csv, every_kind_of_question, on_phones, phones_vote, projected, report, split, with_room,
};
use crate::support::{BULLY, DIALS, QUESTION, Tab, assert_says};

#[test]
fn the_projector_shows_a_lost_broker_and_warns_before_closing() {
    let room = json!({
        "code": "ROOM", "address": "", "qr": "", "rehearsal": false, "connected": false,
        "present": 112,
    });
    for key in ["PageDown", "Shift+Enter", "Shift+A", "Escape"] {
        for mut tab in every_kind_of_question().map(with_room) {
            phones_vote(tab.press("PageDown"), [[2, 1], [0, 0]]);
            assert_eq!(projected(&tab).turnout.warning, None);
            tab.send(Message::Room(json!({ "room": room }).to_string()));
            assert_says(projected(&tab).turnout.warning.unwrap(), "Reconnecting");
            let open = on_phones(&tab);
            assert_says(projected(tab.press(key)).status, "Answers may be waiting");
            assert_eq!(on_phones(&tab), open);
            assert_ne!(on_phones(tab.press(key)), open);
        }
    }
}

fn late_news(tab: &Tab) -> Option<String> {
    tab.state.voting().unwrap().late_news(&tab.state)
}

#[test]
fn a_result_says_that_votes_may_be_missing_and_then_how_many_came_late() {
    for mut tab in every_kind_of_question().map(with_room) {
        let mut counts = phones_vote(tab.press("PageDown"), [[1, 0], [0, 0]]);
        assert!(projected(tab.press("Shift+Enter").rest()).outcome.is_some());
        let stalled = json!({
            "code": "ROOM", "address": "", "qr": "", "rehearsal": false, "connected": false,
            "present": 3, "unconfirmed": [counts[0]["key"]],
        });
        tab.send(Message::Room(json!({ "room": stalled }).to_string()));
        let warnings = |tab: &Tab| {
            [projected(tab).turnout, split(tab).turnout].map(|turnout| turnout.warning.unwrap())
        };
        assert_eq!(warnings(&tab), ["Connection lost: votes may be missing"; 2]);

        counts[0]["late"] = json!([2, 0]);
        report(&mut tab, "ROOM", &counts);
        assert_eq!(warnings(&tab), ["2 votes arrived too late"; 2]);
        assert_eq!(late_news(&tab), None);
    }
}

#[test]
fn votes_that_arrive_after_their_question_has_gone_are_announced_once() {
    let mut tab = with_room(Tab::present(QUESTION));
    let mut counts = phones_vote(tab.press("PageDown"), [[1, 0], [0, 0]]);
    tab.press("Shift+Enter").rest().press("PageDown").rest();
    assert_eq!(tab.state.tally(), None);
    counts[0]["late"] = json!([1, 0]);
    report(&mut tab, "ROOM", &counts);
    assert_eq!(late_news(&tab).unwrap(), "1 vote arrived too late");
    assert_eq!(late_news(tab.press("PageDown")), None);

    let mut tab = tab.reload();
    report(&mut tab, "ROOM", &counts);
    assert_eq!(late_news(&tab), None);
    let (_, line) = tab.state.cue(true).vote.room.unwrap();
    assert_says(line, "1 vote has arrived too late to count");
}

#[test]
fn a_second_tab_offers_to_move_the_room_instead_of_answering() {
    for mut tab in every_kind_of_question()
        .into_iter()
        .chain([Tab::present(DIALS)])
    {
        let page_state = |tab: &Tab| (tab.step(), tab.moment(), tab.state.slide());
        tab.send(Message::Room(
            json!({ "room": null, "elsewhere": true }).to_string(),
        ));
        let before = page_state(&tab);
        for key in ["PageDown", "Enter", "a"] {
            assert_says(tab.device.room_request.take(), "dialog");
            assert_eq!(page_state(tab.press(key).rest()), before);
            assert_eq!(tab.state.tally(), None);
        }
        assert_eq!(on_phones(with_room(tab).press("PageDown"))["phase"], "open");
    }
}

#[test]
fn another_tabs_file_has_the_answer_to_a_vote_that_was_left() {
    let mut first = with_room(Tab::present(QUESTION));
    let counts = phones_vote(first.press("PageDown"), [[5, 7], [0, 0]]);
    let mut tab = Tab::present(BULLY);
    report(&mut tab, "ROOM", &counts);
    assert_says(&csv(&mut tab)[2], ",B,Three,yes,7,12,7,,,2026-03-09");
}

//! The presenter's own question.

use faultline_page::Message;
use faultline_page::vote::OwnQuestion;
use serde_json::{Value, json};

use super::{csv, on_phones, phones_vote, projected, result, with_room};
use crate::support::{QUESTION, SHARDING, STALE_READ, Tab, assert_says, at_closing_question};

fn ask<'a>(tab: &'a mut Tab, text: &str, options: [&str; 4], answer: Option<usize>) -> &'a mut Tab {
    let question = OwnQuestion {
        text: text.to_owned(),
        options: options.map(str::to_owned),
        answer,
    };
    tab.send(Message::SpeakerQuestion(question.to_json()))
}

#[test]
fn one_key_asks_for_an_opinion_over_any_stage_and_leaves_it_as_it_was() {
    let addresses = ["#/09-bully?step=overruled", STALE_READ];
    let tabs = addresses.map(Tab::present).into_iter();
    for mut tab in tabs.chain([at_closing_question("End")]).map(with_room) {
        let page_state = |tab: &Tab| (tab.step(), tab.moment(), tab.state.slide());
        let before = page_state(&tab);
        assert_eq!(projected(tab.press("a")).options.len(), 4);
        phones_vote(&mut tab, [[5, 2], [0, 0]]);
        let mut reloaded = tab.reload();
        assert_eq!(projected(&reloaded).options.len(), 4);
        assert_eq!(reloaded.press("3").votes(), [5, 2, 1, 0]);

        assert_eq!(result(tab.press("PageDown")), [[5, 2]]);
        assert!(projected(&tab).outcome.unwrap().right.is_empty());
        let shown = on_phones(&tab);
        assert_eq!(
            (&shown["phase"], &shown["correct"]),
            (&json!("revealed"), &json!([]))
        );
        assert_eq!(on_phones(tab.press("PageDown").rest()), Value::Null);
        assert_eq!(page_state(&tab), before);
        // The turnout includes the hand that was counted after the reload.
        assert_says(
            &csv(&mut tab)[1],
            "/own-question#1,Which do you choose?,1,A,Option A,,5,8",
        );
    }
}

#[test]
fn an_own_question_covers_the_lessons_vote_and_counts_hands() {
    let mut tab = Tab::present(QUESTION);
    assert_eq!(tab.press("a 1 Shift+Q 4 4").votes(), [0, 0, 0, 2]);
    assert_eq!(tab.press("PageDown PageDown").votes(), [1, 0, 0]);
    assert!(!tab.is_playing());
}

#[test]
fn a_typed_answer_reaches_the_class_only_with_the_result() {
    let mut tab = with_room(Tab::present(SHARDING));
    let options = ["Yes", " No ", "", ""];
    phones_vote(ask(&mut tab, "=W of 1?", options, None), [[5, 2], [0, 0]]);
    assert_eq!(on_phones(&tab)["options"], json!(["Yes", "No"]));
    assert_eq!(
        ask(&mut tab, "=W of 1 for a bank?", options, Some(1)).votes(),
        [5, 2]
    );
    assert_eq!(on_phones(&tab)["text"], "=W of 1 for a bank?");
    for _ in 0..4 {
        assert_eq!(on_phones(&tab)["correct"], json!([]));
        assert_eq!(projected(&tab).outcome, None);
        tab.press("PageDown");
    }
    assert_eq!(on_phones(&tab)["correct"], json!([1]));
    assert_says(&csv(&mut tab)[2], "\"'=W of 1 for a bank?\",1,B,No,yes,2,7");
}

#[test]
fn other_words_after_the_result_are_another_question() {
    let mut tab = with_room(Tab::present(QUESTION));
    let options = ["Yes", "No", "", ""];
    phones_vote(ask(&mut tab, "First?", options, None), [[5, 2], [0, 0]]);
    tab.press("PageDown");
    assert_eq!(ask(&mut tab, "Second?", options, Some(0)).votes(), [0, 0]);
}

#[test]
fn other_options_start_a_new_vote_within_the_limits() {
    let mut tab = Tab::present(SHARDING);
    tab.press("Shift+Q 1");
    let long = "é".repeat(500);
    let tally = projected(ask(&mut tab, &long, [&long, "", "", ""], Some(2)));
    assert_eq!(tally.question.chars().count(), OwnQuestion::TEXT_MAX);
    assert_eq!(tally.options[0].chars().count(), OwnQuestion::OPTION_MAX);
    assert_eq!(tally.options[1..], ["Option B", "Option C"]);
    assert_eq!(tab.votes(), [0, 0, 0]);
    assert_eq!(csv(&mut tab).len(), 1 + 4);
}

#[test]
fn a_suspended_question_resumes_only_at_its_step() {
    let mut tab = Tab::present("#/09-bully?step=overruled");
    assert_eq!(tab.press("a 2 Escape").state.tally(), None);
    assert_eq!(tab.press("a").votes(), [0, 1, 0, 0]);
    let mut elsewhere = tab.visit(STALE_READ);
    assert_eq!(elsewhere.state.tally(), None);
    assert_eq!(elsewhere.press("f a").votes(), [0, 0, 0, 0]);
}

#[test]
fn a_learner_alone_is_asked_nothing() {
    let mut tab = Tab::open("#/09-bully?step=overruled");
    assert_eq!(tab.press("a").state.tally(), None);
}

//! Playing goals, and saving their results.

use faultline_page::goal::{Author, GoalMessage};
use faultline_page::intent::Intent;
use faultline_page::playback::HasPlayback as _;
use faultline_page::{Control, Effect, Notice};
use faultline_saved_work::results::GoalResult;
use faultline_session::sharing::Address;

use crate::support::{DIALS, ROUTING, STALE_READ, Tab, assert_says};

fn marks(tab: &Tab) -> Vec<&'static str> {
    let lines = tab.goal().board().checklist.iter();
    lines.map(|line| line.mark.name()).collect()
}

fn result(tab: &Tab) -> Option<GoalResult> {
    tab.device.result("06-quorums", "in-both")
}

#[test]
fn a_stale_read_is_caused_at_the_second_attempt_and_kept() {
    let mut tab = Tab::open(STALE_READ);
    assert_says(tab.goal().coaching(&tab.state).unwrap(), "Time waits");
    assert_eq!(marks(&tab), ["met", "open", "open"]);
    assert!(tab.click("Alice.2").goal().menu().is_some());
    tab.choose("hold Alice.2").rest();
    assert_says(tab.announcement(), "Moves made: 1.");
    assert_says(tab.finish_goal(), "Not yet. You kept v1 on node");
    assert_eq!(marks(&tab), ["met", "met", "missed"]);
    assert_eq!(result(&tab), None);

    tab.send(GoalMessage::Hint);
    assert_eq!(tab.goal().hint().unwrap().0, "Hint 1 of 3: ");
    tab.press("z").rest().press("z").rest();
    assert_eq!(tab.goal().board().moves, 0);
    tab.click("Alice.3").press("Delete");
    assert_says(tab.finish_goal(), "Solved in 1 move.");
    assert_says(tab.announcement(), "Solved in 1 move.");
    assert!(matches!(
        result(&tab),
        Some(GoalResult::Solved { moves: 1, .. })
    ));
    assert!(tab.reload().goal().board().is_won());

    let afresh = tab.visit(STALE_READ);
    assert_eq!(afresh.goal().coaching(&afresh.state), None);
    let saved = afresh.goal().saved_solution(&afresh.state).unwrap();
    assert_says(tab.visit(saved).verdict(), "Solved in 1 move.");
}

#[test]
fn a_click_makes_the_only_move_at_once_and_undo_takes_it_back() {
    let mut tab = Tab::open("#/01-nodes?step=unknown");
    tab.click("2").rest();
    assert!(tab.goal().menu().is_none());
    assert_says(tab.commands(), "crash 2");
    assert_says(tab.announcement(), "Node 2: Crash. Time is paused");
    tab.send(Intent::Say("Focus moved.".to_owned()));
    assert_says(tab.announcement(), "Node 2: Crash.");
    assert_says(tab.announcement(), "Focus moved.");

    // A double click is one move, and opens nothing.
    tab.click("2").rest();
    assert!(tab.goal().menu().is_none());
    assert_eq!((tab.refusal(), tab.goal().board().moves), ("", 1));

    assert_eq!(tab.press("z").rest().goal().board().moves, 0);
    assert_says(tab.click("2").finish_goal(), "Solved in 1 move.");
}

#[test]
fn a_double_click_does_not_resume_the_node_that_it_has_paused() {
    let mut tab = Tab::open("#/04-rate-limiting?step=puzzle-no-double-burst");
    tab.click("server").rest().click("server").rest();
    assert_eq!(tab.goal().board().moves, 1);
    tab.press("Escape Enter").rest().click("server").rest();
    assert_says(tab.commands(), "resume server");
}

#[test]
fn runs_are_not_counted_when_all_of_them_fail() {
    let mut tab = Tab::open("#/04-rate-limiting?step=ten");
    let verdict = tab.choose("capacity=10").choose("refill=5").finish_goal();
    assert!(verdict.starts_with("Not yet. "), "{verdict}");
    assert_eq!(tab.goal().caption(&tab.state), "This run failed.");
}

#[test]
fn a_new_verdict_cannot_be_dismissed_unread() {
    let mut tab = Tab::open(STALE_READ);
    tab.choose("drop Alice.3").rest().press("Enter");
    tab.wait_until(|tab| tab.goal().board().is_won())
        .press("Enter");
    assert!(tab.goal().is_main_button_idle(&tab.state));
    assert_eq!(tab.rest().step(), 3);
    assert_eq!(tab.press("Enter").rest().step(), 4);
}

#[test]
fn an_update_in_flight_counts_as_a_copy() {
    let mut tab = Tab::open("#/08-gossip?step=push");
    let copies = |tab: &Tab| tab.goal().board().checklist[1].shows.clone();
    assert_eq!(copies(&tab), "copies: 2");
    tab.choose("crash 1").rest();
    assert_eq!(copies(&tab), "copies: 1");
    assert_eq!(marks(&tab), ["holding", "open"]);
    tab.choose("drop 1.1").rest();
    assert_eq!(marks(&tab), ["holding", "holding"]);
    assert_says(
        tab.goal().dead_end_advice(&tab.state).unwrap(),
        "Now press \u{201c}Let the nodes gossip\u{201d}",
    );
}

#[test]
fn quorums_are_tuned() {
    let mut tab = Tab::open(DIALS);
    tab.choose("r=3");
    assert_says(tab.finish_goal(), "Not yet: 1 of 3 runs failed.");
    assert_says(tab.goal().caption(&tab.state), "node 3 crashes");
    assert_eq!(marks(&tab), ["met", "missed"]);
    tab.choose("r=2").choose("w=2");
    assert_says(tab.finish_goal(), "Solved: 3 of 3 runs passed.");
}

#[test]
fn a_link_with_settings_wins_although_its_cursor_is_before_the_goal() {
    let mut tab = Tab::open(DIALS);
    let (start, _) = tab.moment();
    tab.choose("r=2").choose("w=2").rest();
    let mut saved = tab.session().saved();
    saved.run.at = start / 3;
    saved.run.steps = 0;
    saved.fingerprint = None;

    let mut other = Tab::open(&Address::of_saved(&saved, false).unwrap().to_string());
    assert_eq!(other.moment().0, start);
    assert_says(other.press("Enter").rest().verdict(), "Solved");
}

#[test]
fn requests_are_routed_by_clicking_servers() {
    let mut tab = Tab::open(ROUTING);
    let first = tab.moment();
    assert_eq!(
        tab.press("End ArrowRight").rest().moment(),
        first,
        "it looks ahead"
    );
    assert_eq!(tab.press("Enter").focus(), Some(Control::FirstOffer));
    assert_says(tab.choose("answer 3").rest().verdict(), "Not quite.");
    tab.press("z").rest();
    // A right answer needs no second click.
    for (request, server) in (1..).zip(["2", "2", "1", "2"]) {
        assert_says(tab.click(server).rest().verdict(), "Right.");
        assert_says(tab.verdict(), &format!("When request {request} arrived"));
    }
    assert_says(tab.click("1").rest().verdict(), "Solved: 5 of 5 right.");
    assert_eq!(tab.press("Enter").rest().step(), 4);
}

#[test]
fn a_shown_solution_stays_shown_after_undo_and_a_reload() {
    let mut tab = Tab::open(STALE_READ);
    tab.press("d").wait(200);
    assert_says(
        tab.goal().demonstration(&tab.state).unwrap(),
        "Showing a solution.",
    );
    assert_says(tab.rest().verdict(), "That is one solution.");
    assert_eq!(tab.goal().board().moves, 1);
    assert_eq!(tab.press("z").rest().verdict(), "");

    let mut tab = tab.reload();
    assert_says(tab.finish_goal(), "That is one solution.");
    assert_eq!(result(&tab), Some(GoalResult::Shown));
    tab.send(GoalMessage::Restart).rest();
    assert_eq!(tab.goal().author(), Author::Learner);
}

#[test]
fn a_goal_is_skipped_or_left_for_another_step() {
    let mut tab = Tab::open("#/09-bully?step=pings");
    assert_eq!(tab.send(GoalMessage::Skip).rest().step(), 4);
    assert_eq!(
        tab.device.result("09-bully", "pings"),
        Some(GoalResult::Skipped)
    );

    let mut tab = Tab::open(STALE_READ);
    tab.press("d").send(Intent::Step(0)).rest();
    assert!(!tab.state.activity().has_stage() && tab.step() == 1);
    assert_eq!(tab.state.playback().clickable(), None);
}

#[test]
fn a_puzzle_is_solved_and_leads_back_to_the_run_that_it_interrupted() {
    let mut tab = Tab::open("#/06-quorums");
    let before = tab.moment();
    let puzzle = tab.state.lesson().puzzles[0].clone();
    tab.send(Intent::Puzzle(Box::new(puzzle))).rest();
    for (at_ms, key) in [(7_000, "Delete"), (7_500, "o")] {
        tab.seek(at_ms).click("1").press(key).rest();
    }
    assert_says(tab.finish_goal(), "Solved in 2 moves.");
    assert_eq!(tab.device.puzzles.borrow().len(), 1);
    assert_eq!(tab.button(), "Back to the lesson");
    assert_eq!(tab.press("Enter").rest().moment(), before);
}

#[test]
fn goals_load_only_once_the_reader_starts_and_a_failed_load_is_retried() {
    let mut tab = Tab::open("#/06-quorums");
    assert!(!tab.effects.contains(&Effect::LoadGoals));
    assert!(tab.press("Enter").effects.contains(&Effect::LoadGoals));

    let mut tab = Tab::just_opened(STALE_READ);
    assert_eq!(tab.button(), "Your turn\u{2026}");
    tab.is_offline = true;
    assert_eq!(tab.rest().notices(), [Notice::GoalsUnloaded]);
    tab.is_offline = false;
    let step = tab.session().step_index();
    assert!(
        tab.send(Intent::Step(step))
            .rest()
            .state
            .activity()
            .has_stage()
    );
}

#[test]
fn a_win_replays_the_hardest_run_and_its_link_still_wins() {
    let mut tab = Tab::open("#/06-quorums?step=two-down");
    for setting in tab.goal().goal().solution.clone() {
        tab.choose(&setting);
    }
    assert_says(tab.finish_goal(), "Solved");
    assert_says(
        tab.goal().caption(&tab.state),
        "hardest run: three nodes crash",
    );
    assert_eq!(tab.commands().matches("crash").count(), 3);

    let result = tab.device.result("06-quorums", "two-down").unwrap();
    let mut other = Tab::open(result.link().unwrap());
    assert_says(other.goal().caption(&other.state), "from a link");
    assert_says(other.press("Enter").rest().verdict(), "Solved");
}

#[test]
fn the_main_button_fails_no_goal_before_the_first_move() {
    for (address, first_move) in [("#/01-nodes?step=unknown", "crash 1"), (DIALS, "r=3")] {
        let mut tab = Tab::open(address);
        let start = tab.moment();
        assert!(tab.goal().awaits_first_move());
        assert_eq!(tab.press("Enter").rest().moment(), start);
        assert_says(tab.goal().hint().unwrap().0, "first.");

        assert_says(tab.press("Enter").rest().verdict(), "if you change nothing");
        assert!(tab.goal().hint().is_none() && !marks(&tab).contains(&"missed"));

        tab.send(GoalMessage::Restart)
            .rest()
            .choose(first_move)
            .rest();
        assert!(!tab.goal().awaits_first_move());
        assert!(tab.press("Enter").rest().goal().board().verdict.is_some());
        assert!(!tab.goal().was_only_watched());
    }
}

#[test]
fn time_runs_at_once_while_there_is_a_later_chance_to_move() {
    let mut tab = Tab::open("#/01-nodes?step=forgot");
    let start = tab.moment();
    assert_ne!(tab.press("Enter").rest().moment(), start);
    assert!(tab.goal().hint().is_none() && tab.verdict().is_empty());
}

#[test]
fn a_double_click_is_one_move_but_another_answer_is_refused() {
    let mut tab = Tab::open(ROUTING);
    tab.choose("answer 2").choose("answer 2").rest();
    assert_says(tab.verdict(), "Right.");
    assert_eq!((tab.refusal(), tab.goal().board().moves), ("", 1));
    tab.choose("answer 3").choose("answer 3").rest();
    assert_eq!((tab.refusal(), tab.goal().board().moves), ("", 2));
    assert_says(tab.choose("answer 1").refusal(), "not possible");
}

#[test]
fn a_solution_is_marked_as_shared_on_other_devices_only() {
    let mut tab = Tab::open(STALE_READ);
    tab.choose("drop Alice.3").finish_goal();
    assert!(!tab.reload().verdict().contains("shared"));
    let other = Tab::open(&tab.address);
    assert_says(other.verdict(), "shared in a link");
    assert_eq!(result(&other), None);
}

#[test]
fn a_win_over_several_seeds_replays_the_run_closest_to_failing() {
    let mut tab = Tab::open("#/08-gossip?step=budget");
    let first = tab.session().seed();
    assert_says(tab.choose("anti_entropy=15s").finish_goal(), "Solved");
    assert_says(tab.goal().caption(&tab.state), "closest to failing");
    assert_ne!(tab.session().seed(), first);
}

#[test]
fn a_win_on_a_larger_stage_is_kept() {
    let mut tab = Tab::present(STALE_READ);
    tab.rest().click("Alice.3").press("Delete");
    assert_says(tab.finish_goal(), "Solved in 1 move.");
    assert!(result(&tab).unwrap().is_solved());
}

#[test]
fn what_the_forward_key_or_a_vote_plays_is_not_the_presenters_progress() {
    let mut tab = Tab::present(STALE_READ);
    for _ in 0..20 {
        if !tab.rest().goal().board().is_won() {
            tab.press("PageDown");
        }
    }
    assert!(tab.goal().board().is_won());
    assert_eq!(result(&tab), None);

    let mut tab = Tab::present(ROUTING);
    for _ in 0..20 {
        if tab.rest().goal().board().is_won() {
            break;
        }
        let right = tab.press("a").state.cue(true).vote.split.unwrap().right[0];
        tab.press(&format!("{} Shift+Enter", right + 1));
        if !tab.rest().goal().board().is_won() {
            tab.press("PageDown");
        }
    }
    assert!(tab.goal().board().is_won());
    assert_eq!(tab.device.result("03-balancing", "overloaded"), None);
}

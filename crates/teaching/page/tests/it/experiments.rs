//! Sliders, the result of the whole run, and the sentence on it.

use std::cell::Cell;

use faultline_experiments::{Side, questions};
use faultline_page::Message;
use faultline_page::intent::Intent;
use faultline_page::keys::Press;
use faultline_page::narration::Text;
use faultline_page::playback::{HasPlayback as _, Tick};
use faultline_page::settings::later_commands;
use faultline_run::Panes;
use faultline_sim::Time;
use faultline_systems::Value;
use faultline_view::comparison::Headline;
use faultline_view::sentences;

use crate::support::{COURSE, QUESTION, SHARDING, STALE_READ, TWO_STORES, Tab, assert_says};

const GOSSIP: &str = "#/gossip";
const THREE_POINTS: &str = "#/05-sharding?step=three-points";
pub const KEY_SYSTEMS: [&str; 7] = [
    "service",
    "rate-limit",
    "sharding",
    "quorum",
    "gossip",
    "bully",
    "breaker",
];

impl Tab {
    /// Moves a slider through some values without letting go, with a frame after each.
    fn drag(&mut self, name: &str, values: &[i64]) -> &mut Self {
        for value in values {
            let setting = self.setting(name, Panes::All);
            self.send(setting.slide(Value::Int(*value))).wait(100);
        }
        self
    }

    fn drag_in_step(&mut self, value: i64) -> &mut Self {
        let control = self.state.step_control().unwrap();
        self.send(control.slide(Value::Int(value)));
        self.send(Intent::Release).rest()
    }

    fn headline(&self) -> String {
        sentences::headline(&self.state.playback().results(0)).unwrap()
    }

    fn shows_whole_run(&self) -> bool {
        self.state.playback().summary().is_some()
    }

    fn line_labels(&self) -> Vec<String> {
        let results = self.state.playback().results(0);
        let charts = results.stage.charts();
        let lines = charts[0].lines().iter();
        lines.map(|line| line.label().to_owned()).collect()
    }
}

#[test]
fn a_playground_shows_the_end_of_its_run_without_moving_the_cursor() {
    let mut tab = Tab::paused(GOSSIP);
    assert_eq!(tab.session().now(), Time::ZERO);
    let headline = tab.headline();
    let sentence = tab.sentence();
    tab.send(Press::End).rest();
    let at_end = sentences::headline(&tab.state.playback().view(0));
    assert_eq!(at_end, Some(headline));
    assert_eq!(tab.sentence(), sentence);
}

#[test]
fn one_drag_compares_its_two_ends_and_is_undone_at_once() {
    let mut dragged = Tab::paused(GOSSIP);
    let opening = dragged.session().edits();
    dragged.drag("fanout", &[2, 3, 4]).send(Intent::Release);
    let mut typed = Tab::paused(GOSSIP);
    typed.adjust("fanout", "4").rest();
    assert_eq!(dragged.rest().sentence(), typed.sentence());
    assert_says(dragged.sentence(), "fanout of 4");
    assert_says(dragged.headline(), "fanout of 1");
    assert!(dragged.line_labels().contains(&"Before".to_owned()));

    dragged.drag("fanout", &[5]).send(Intent::Release).rest();
    assert_says(dragged.headline(), "fanout of 4");
    assert_eq!(dragged.press("z z").session().edits(), opening);
}

#[test]
fn a_drag_that_returns_to_its_start_leaves_no_trace() {
    let mut tab = Tab::paused(GOSSIP);
    let sentence = tab.sentence();
    let headline = tab.headline();
    tab.drag("fanout", &[2, 3, 1]).send(Intent::Release).rest();
    assert_eq!((tab.sentence(), tab.headline()), (sentence, headline));
    assert!(!tab.session().can_undo());
}

#[test]
fn a_screen_reader_hears_the_sentence_once_when_the_gesture_ends() {
    let mut tab = Tab::paused(GOSSIP);
    let count = tab.state.status().announcement_count();
    tab.drag("fanout", &[2, 3, 4]).wait(2_000);
    assert_eq!(tab.state.status().announcement_count(), count);
    tab.send(Intent::Release).wait(5_000);
    assert_eq!(tab.state.status().announcement_count(), count + 1);
    assert_eq!(tab.announcement(), tab.sentence());
}

#[test]
fn a_link_includes_the_run_before_a_change() {
    let mut tab = Tab::paused(GOSSIP);
    let copy = tab.adjust("fanout", "3").reload();
    assert_eq!(copy.moment(), tab.moment());
    assert!(copy.line_labels().contains(&"Before".to_owned()));
    assert_eq!(copy.sentence(), tab.sentence());
}

#[test]
fn a_long_run_is_computed_in_slices_while_the_last_result_stays() {
    let mut tab = Tab::paused(GOSSIP);
    let last = tab.seek(20_000).sentence();
    tab.adjust("nodes", "1000");
    assert!(tab.session().is_catching_up());
    let clock = Cell::new(0.0);
    let mut shares = Vec::new();
    for _ in 0..3 {
        let has_result = tab
            .state
            .playback_mut()
            .compute(|| clock.replace(clock.get() + 5.0));
        assert!(!has_result);
        shares.extend(tab.state.report_on_run().unwrap().progress);
    }
    assert!(shares.is_sorted() && shares[0] < shares[2] && shares[2] < 1.0);
    assert_eq!(tab.sentence(), last);
    assert_says(tab.rest().sentence(), "1,000 nodes");
    assert_eq!(tab.state.report_on_run().unwrap().progress, None);
}

#[test]
fn an_awaited_result_gets_the_frame_before_the_cluster_catches_up() {
    let mut tab = Tab::paused(GOSSIP);
    tab.seek(20_000).adjust("nodes", "1000");
    let clock = Cell::new(0.0);
    let clock_ms = || clock.replace(clock.get() + 1.0);
    let tick = Tick {
        now_ms: 0.0,
        watched_pane: None,
        is_stepped: false,
    };
    let playback = tab.state.playback_mut();
    assert!(!playback.compute(clock_ms));
    let computed_ms = clock.get();
    playback.advance(tick, clock_ms);
    assert!(playback.session().is_catching_up());
    assert!(computed_ms > 25.0 && clock.get() < 35.0, "{clock:?}");
}

#[test]
fn a_playground_that_has_run_on_compares_whole_runs_and_keeps_their_result() {
    let mut at_once = Tab::paused(GOSSIP);
    let length = at_once.session().end();
    let expected = at_once.adjust("fanout", "2").rest().sentence();

    let mut tab = Tab::just_opened(GOSSIP);
    tab.wait_until(|tab| tab.session().now() > length);
    assert_eq!(tab.adjust("fanout", "2").wait(200).sentence(), expected);
    tab.wait(100_000);
    assert!(tab.is_playing());
    assert_eq!((tab.session().end(), tab.sentence()), (length, expected));
}

#[test]
fn a_violated_invariant_leads_the_sentence_and_links_to_its_moment() {
    let mut tab = Tab::paused("#/quorum");
    let violation = |tab: &Tab| tab.state.playback().summary()?.sentence.violation.clone();
    assert_eq!(violation(&tab), None);
    let found = violation(tab.adjust("r", "1").adjust("w", "1").rest()).unwrap();
    assert!(tab.sentence().starts_with(&found.claim()));
    let pane = found.pane;
    let at = found.at.as_nanos();
    tab.send(Intent::ShowMoment { pane, at }).rest();
    assert_eq!(tab.session().now(), found.at);
}

#[test]
fn each_key_playground_answers_four_or_five_questions_at_one_press() {
    for system in KEY_SYSTEMS {
        let questions = questions(system);
        assert!((4..=5).contains(&questions.len()), "{system}");
        let mut tab = Tab::paused(&format!("#/{system}"));
        println!("{}", tab.sentence());
        // An answer must not depend on what was tried before it.
        tab.adjust("message_loss", "90");
        for question in questions {
            let sentence = tab.send(Intent::Ask(question)).rest().sentence();
            println!("{sentence}\n    {}", tab.headline());
            assert_says(&sentence, &format!("If {}, ", question.condition));
            assert_eq!(tab.refusal(), "");
            assert_eq!(tab.state.question(), Some(question));
            let mut fresh = Tab::paused(&format!("#/{system}"));
            assert_eq!(
                fresh.send(Intent::Ask(question)).rest().sentence(),
                sentence
            );
        }
        assert_eq!(tab.adjust("message_loss", "1").state.question(), None);
    }
}

#[test]
fn every_other_playground_compares_its_figures_too() {
    for system in faultline_systems::registry() {
        let opening = faultline_session::playground::opening(system);
        if KEY_SYSTEMS.contains(&system.name) || system.takes_design() || !opening.code.is_empty() {
            continue;
        }
        let mut tab = Tab::paused(&format!("#/{}", system.name));
        println!("{}", tab.sentence());
        let sentence = tab.send(Intent::Seed(7)).rest().sentence();
        assert_says(sentence, "With other random choices, ");
        let claims = &tab.state.playback().summary().unwrap().sentence.claims;
        assert!(
            claims.iter().any(|claim| claim.side == Side::Before),
            "{}",
            system.name
        );
    }
}

#[test]
fn a_steps_slider_keeps_the_step_and_its_picture() {
    let mut tab = Tab::open(THREE_POINTS);
    let step = tab.step();
    let button = tab.button();
    let text = tab.text();
    let picture = |tab: &Tab| {
        let playback = tab.state.playback();
        let shown = tab.state.stage_view().shown(playback);
        (shown, playback.focus().hidden.clone())
    };
    let before = picture(&tab);
    assert!(!tab.shows_whole_run());
    // The step's own button sets 100, which must not count as pressing it.
    for points in [10, 100] {
        tab.drag_in_step(points);
        assert_eq!((tab.step(), tab.button()), (step, button.clone()));
        assert_eq!(picture(&tab), before);
        assert_says(tab.text(), &format!("With {points} "));
        assert_says(tab.text(), "496");
    }
    assert_eq!(tab.drag_in_step(3).text(), text);
    assert!(!tab.shows_whole_run());
}

#[test]
fn the_forward_button_carries_on_from_the_lessons_own_run() {
    let key_lessons = COURSE.lessons.iter().filter(|lesson| {
        let number: u32 = lesson.slug[..2].parse().unwrap();
        (3..=10).contains(&number) && number != 7
    });
    for lesson in key_lessons {
        let opened = |step: &str| Tab::paused(&format!("#/{}?step={step}", lesson.slug));
        let early = lesson.steps.iter().take(6);
        let mut offering = early.filter(|step| opened(&step.id).state.step_control().is_some());
        let step = offering.next().expect(&lesson.slug);
        let mut moved = opened(&step.id);
        let mut unmoved = opened(&step.id);
        let control = moved.state.step_control().unwrap();
        let mut stops = control.track.stops().iter();
        let other = stops.find(|stop| **stop != control.original).unwrap();
        moved.send(control.set(&other.to_string())).rest();
        println!("{}: {}", lesson.slug, moved.text());
        assert!(matches!(moved.narration().text, Text::Experiment(_)));
        moved.go_on();
        unmoved.go_on();
        assert_eq!(
            (moved.step(), moved.moment()),
            (unmoved.step(), unmoved.moment())
        );
        assert!(!moved.shows_whole_run());
    }
}

#[test]
fn a_slider_that_is_moved_during_the_lead_in_compares_both_panes() {
    let mut tab = Tab::just_opened(SHARDING);
    tab.wait(300).drag_in_step(10);
    for words in [
        "10 nodes",
        "90.8% of the keys instead of 74.6%",
        "9.2% instead of 24.6%",
    ] {
        assert_says(tab.text(), words);
    }
    assert_eq!((tab.step(), tab.time().as_str()), (1, "2.0 s"));
}

#[test]
fn the_sentence_leaves_out_a_pane_that_is_not_on_the_stage() {
    let mut tab = Tab::paused("#/03-balancing");
    let sentence = tab.seek(9_000).adjust("rate", "50").rest().sentence();
    assert_says(&sentence, "With 50 requests a second, ");
    assert!(!sentence.contains("Least connections"), "{sentence}");
    let scope = tab.state.report_on_run().unwrap().scope;
    assert_says(scope.unwrap(), "Over the first 30");
}

#[test]
fn a_pane_that_the_slider_does_not_change_is_not_compared() {
    let mut tab = Tab::paused(TWO_STORES);
    let control = tab.state.step_control().unwrap();
    let playback = tab.send(control.set("3")).rest().state.playback();
    let is_compared = |pane| {
        let view = playback
            .summary()
            .unwrap()
            .results(pane, &playback.view(pane), 0.0);
        let words = Headline::of(&view).unwrap().words;
        words.contains("before") || words.contains("with R")
    };
    assert_eq!([0, 1].map(is_compared), [true, false]);
}

#[test]
fn a_fork_is_not_compared_with_the_panes_that_it_replaces() {
    let mut tab = Tab::paused(SHARDING);
    let sentence = tab.press("b").choose("add").rest().sentence();
    assert_says(sentence, "82.3% of the keys move.");
}

#[test]
fn a_value_that_a_steps_slider_refuses_changes_nothing() {
    let mut tab = Tab::open(THREE_POINTS);
    let control = tab.state.step_control().unwrap();
    let text = tab.text();
    assert_says(tab.send(control.set("lots")).rest().refusal(), "lots");
    assert_eq!(tab.text(), text);
}

#[test]
fn the_whole_run_is_never_shown_during_a_question_or_a_goal() {
    let mut question = Tab::open(QUESTION);
    assert_eq!(question.state.step_control(), None);
    assert!(!question.send(Intent::Seed(7)).rest().shows_whole_run());
    assert!(matches!(question.narration().text, Text::OffScript(_)));

    let goal = Tab::open(STALE_READ);
    assert!(goal.state.step_control().is_none() && !goal.shows_whole_run());

    let mut playing = Tab::open(SHARDING);
    assert_eq!(playing.press("Enter").state.step_control(), None);
}

#[test]
fn a_presenter_and_an_embedded_lesson_have_the_slider_too() {
    for mut tab in [
        Tab::present(THREE_POINTS),
        Tab::open("#/05-sharding?embed&text&step=three-points"),
    ] {
        assert_says(tab.drag_in_step(10).text(), "With 10 ");
    }
}

#[test]
fn a_lesson_whose_wording_does_not_load_still_says_that_the_run_has_changed() {
    let mut tab = Tab::open(THREE_POINTS);
    tab.environment.summarise = None;
    tab.drag_in_step(10).send(Message::ExperimentsLoaded);
    assert_says(tab.text(), "You have changed this run");
    tab.environment.summarise = Some(faultline_experiments::summarise);
    tab.drag_in_step(30).send(Message::ExperimentsLoaded);
    assert_says(tab.rest().text(), "With 30 ");
}

#[test]
fn the_events_of_later_steps_are_named_and_can_be_dropped() {
    let lesson = COURSE.lesson("10-breaker").unwrap();
    let mut tab = Tab::paused(&format!("#/10-breaker?step={}", lesson.steps[4].id));
    let later = later_commands(tab.adjust("recovery", "60s").rest().session());
    let (id, words) = later.last().unwrap();
    assert_eq!(words, "fail at 15.5 s");
    let remaining = later_commands(tab.send(Intent::Remove(*id)).rest().session());
    assert_eq!(remaining, later[..later.len() - 1]);
}

#[test]
fn the_reason_why_a_setting_is_idle_is_true_of_the_run_that_was_changed() {
    let mut tab = Tab::paused("#/breaker");
    tab.send(Intent::Ask(&questions("breaker")[1])).rest();
    tab.press("b")
        .rest()
        .adjust_in(Panes::Only(1), "queue", "50");
    assert_says(tab.rest().sentence(), "With a queue of 50");
    tab.adjust_in(Panes::Only(1), "probes", "2");
    assert!(!tab.rest().sentence().contains("there is no breaker"));

    let mut tab = Tab::paused("#/service");
    for (name, value) in [
        ("arrivals", "even"),
        ("rate", "1"),
        ("workers", "4"),
        ("cores", "1"),
    ] {
        tab.adjust(name, value).rest();
    }
    let sentence = tab.adjust("cores", "4").rest().sentence();
    assert_says(&sentence, "makes no difference here");
    assert!(!sentence.contains("every worker has a core"), "{sentence}");
}

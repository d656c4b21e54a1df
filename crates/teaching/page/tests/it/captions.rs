//! Captions while a step plays, the system beside its chart, and the scales of compared charts.

use faultline_compiler::screens::{self, SCREENS};
use faultline_lesson::{Lesson, plain};
use faultline_page::Message;
use faultline_page::keys::Press;
use faultline_page::panel::leaves_room_for_both;
use faultline_page::playback::HasPlayback as _;
use faultline_saved_work::edits::{Editor, Edits, Field, Place};
use faultline_session::events::events_between;
use faultline_sim::{Span, Time};
use faultline_view::arrangement::Shown;
use faultline_view::comparison::share_heights;
use faultline_view::display::{DisplayList, Size};
use faultline_view::{View, legibility};

use crate::support::{COURSE, Tab, assert_says, original};

const KEY_LESSONS: [u32; 9] = [1, 2, 3, 4, 5, 6, 8, 9, 10];
const STORM: &str = "#/10-breaker?step=storm";

fn key_lessons() -> impl Iterator<Item = &'static Lesson> {
    let lessons = COURSE.lessons.iter();
    lessons.filter(|lesson| KEY_LESSONS.contains(&lesson.number))
}

/// A text that was displayed beneath the stage.
#[derive(Debug)]
struct DisplayedText {
    words: String,
    since: Time,
    duration_ms: u32,
}

/// Presses the step's button, or gives its first answer.
fn start(tab: &mut Tab) -> &mut Tab {
    let step = tab.session().current_step().unwrap();
    if step.options.is_empty() {
        tab.send(Press::Onward)
    } else {
        tab.send(Message::Answer(0))
    }
}

/// Watches a playing step to its end, and returns what was seen and heard meanwhile.
fn watch(tab: &mut Tab) -> (Vec<DisplayedText>, Vec<String>) {
    let mut seen = Vec::<DisplayedText>::new();
    let mut announced = Vec::new();
    let mut announcements = None;
    while tab.state.walkthrough().is_playing() {
        let words = tab.text();
        let since = tab.session().now();
        if seen.last().is_none_or(|last| last.words != words) {
            let duration_ms = 0;
            seen.push(DisplayedText {
                words,
                since,
                duration_ms,
            });
        }
        let count = Some(tab.state.status().announcement_count());
        if std::mem::replace(&mut announcements, count) != count {
            announced.push(tab.announcement().to_owned());
        }
        tab.wait(100);
        seen.last_mut().unwrap().duration_ms += 100;
    }
    (seen, announced)
}

#[test]
fn every_playing_step_of_a_key_lesson_has_captions_of_its_own() {
    for lesson in key_lessons() {
        for step in &lesson.steps {
            let plays = step
                .action
                .play
                .parse()
                .is_ok_and(|span: Span| span > Span::ZERO);
            let has_captions = !step.captions.is_empty();
            assert_eq!(plays, has_captions, "{} {}", lesson.slug, step.id);
        }
    }
}

#[test]
fn each_caption_waits_for_its_moment_stays_to_be_read_and_is_heard_once() {
    let lesson = COURSE.lesson("10-breaker").unwrap();
    let storm = lesson.steps.iter().find(|step| step.id == "storm");
    let captions = &storm.unwrap().captions;
    let (seen, announced) = watch(start(&mut Tab::open(STORM)));
    assert_eq!(seen.len(), captions.len(), "{seen:#?}");
    for (index, (seen, caption)) in seen.iter().zip(captions).enumerate() {
        assert_eq!(seen.words, caption.words);
        assert!(index == 0 || seen.since == caption.at, "{seen:?}");
        assert!(
            seen.duration_ms as usize >= 50 * seen.words.len(),
            "{seen:?}"
        );
    }
    assert!(
        announced.iter().eq(seen.iter().map(|seen| &seen.words)),
        "{announced:#?}"
    );
}

#[test]
fn a_playing_step_reserves_space_for_its_heading() {
    let mut tab = Tab::open(STORM);
    let heading = tab.heading();
    assert_ne!(start(&mut tab).heading(), heading);
    assert_eq!(tab.state.reserved_heading(), Some(heading));
}

#[test]
fn a_caption_follows_the_cursor_and_goes_with_its_step_or_its_run() {
    let mut tab = Tab::open(STORM);
    let first = start(&mut tab).text();
    tab.wait_until(|tab| tab.text() != first);
    let second = tab.text();
    assert_says(tab.send(Press::Play).rest().text(), &second);
    assert_says(tab.seek(1_500).rest().text(), &first);
    assert_says(tab.text(), "paused");
    let next = plain(&tab.state.lesson().steps[tab.step()].say);
    assert_eq!(tab.send(Message::SkipAhead).rest().text(), next);

    let mut tab = Tab::open(STORM);
    start(&mut tab).wait(200).choose("crash server");
    assert!(tab.state.interim_text().is_none());
}

#[test]
fn a_step_without_captions_shows_events_of_its_run_once_they_have_happened() {
    let mut checked = 0;
    for lesson in COURSE.lessons.iter().filter(|lesson| lesson.code.is_none()) {
        for pair in lesson.steps.windows(2) {
            let step = &pair[0];
            let answer = pair[1].right();
            if step.action.play.is_empty() || !step.captions.is_empty() {
                continue;
            }
            let mut tab = Tab::open(&format!("#/{}?step={}", lesson.slug, step.id));
            if tab.state.activity().has_stage() {
                continue;
            }
            let from = start(&mut tab).session().now();
            // The button of a main part's last step leads to the ending instead.
            let Some(until) = tab.state.playback().playing_until() else {
                continue;
            };
            let pane = tab.state.stage_view().followed(tab.session());
            let mut events = events_between(tab.session().lab(pane), from, until, u64::MAX);
            events.retain(|(_, sentence)| !sentence.starts_with("The latency becomes"));
            let (seen, _) = watch(&mut tab);
            assert!(seen.len() <= 4, "{seen:#?}");
            for DisplayedText { words, since, .. } in &seen {
                let event = words.trim_start_matches("This is a new run.").trim();
                if event.is_empty() || event.ends_with('?') || events.is_empty() {
                    continue;
                }
                let has_happened =
                    |(at, sentence): &(Time, String)| at <= since && sentence == event;
                assert!(events.iter().any(has_happened), "{}: {seen:#?}", step.id);
                assert!(
                    answer.is_none_or(|answer| !event.contains(answer)),
                    "{event}"
                );
                checked += 1;
            }
        }
    }
    assert!(checked > 100, "{checked}");
}

#[test]
fn the_main_events_of_an_election_are_its_start_and_its_winner() {
    let (seen, _) = watch(start(&mut Tab::open("#/16-election?step=again")));
    assert_says(&seen[1].words, "Node 4 starts an election");
    assert_says(&seen[2].words, "Node 4 wins a majority");
}

#[test]
fn a_lead_in_without_a_set_up_has_captions_that_are_not_spoken() {
    let mut tab = Tab::just_opened("#/30-once-or-twice");
    tab.wait_until(|tab| tab.text().contains("sends request"));
    assert!(tab.state.is_leading_in());
    assert_eq!(tab.announcement(), "");
    let say = plain(&tab.state.lesson().steps[0].say);
    assert_eq!(tab.rest().text(), say);
}

#[test]
fn a_copy_keeps_a_steps_captions_only_while_it_leads_to_the_same_step() {
    let first_words = |skipped: &str| {
        let mut editor = Editor::new(&original("10-breaker"), Edits::of("10-breaker"));
        editor.follow(skipped);
        editor.toggle_skip();
        let address = editor.edits().to_address().unwrap();
        start(&mut Tab::open(&format!("{address}&step=fail-fast"))).text()
    };
    let authored = start(&mut Tab::open("#/10-breaker?step=fail-fast")).text();
    assert_eq!(first_words("outage"), authored);
    assert_ne!(first_words("open"), authored);
}

#[test]
fn a_translated_step_plays_without_captions() {
    let first_words = |lang: &str| {
        let mut editor = Editor::new(&original("10-breaker"), Edits::of("10-breaker"));
        editor.select(Place::About);
        editor.set_text(Field::Lang, lang.to_owned());
        editor.follow("fail-fast");
        editor.set_text(Field::Narration, "Und nun?".to_owned());
        let address = editor.edits().to_address().unwrap();
        start(&mut Tab::open(&format!("{address}&step=fail-fast"))).text()
    };
    let authored = start(&mut Tab::open("#/10-breaker?step=fail-fast")).text();
    assert_eq!(first_words("en-GB"), authored);
    assert_ne!(first_words("de"), authored);
}

#[test]
fn a_button_plays_the_run_that_it_names() {
    let mut tab = Tab::open("#/11-stampede?step=together");
    assert_eq!(tab.button(), "Replay with jitter");
    start(&mut tab);
    let pane = tab.state.stage_view().followed(tab.session());
    assert_eq!(tab.session().pane_id(pane), "jitter");
}

#[test]
fn a_wide_stage_keeps_the_system_beside_the_chart_that_grows() {
    for (has_room, playing, at_rest) in [
        (true, Shown::Both, Shown::Both),
        (false, Shown::Mechanism, Shown::Result),
    ] {
        let mut tab = Tab::open("#/10-breaker?step=switch");
        let shown = |tab: &Tab| tab.state.stage_view().shown(tab.state.playback());
        assert_eq!(
            shown(tab.send(Message::Resized {
                has_room,
                can_shrink: false
            })),
            Shown::Mechanism
        );
        assert_eq!(shown(start(&mut tab).wait(100)), playing);
        assert_eq!(shown(tab.rest()), at_rest);
    }
}

#[test]
fn a_system_beside_its_chart_is_legible_in_the_narrowest_stage_that_has_both() {
    let mut screen = SCREENS[0];
    let fits = |width: &f32| leaves_room_for_both(Size::new(*width, screen.height));
    screen.widths.0 = (0..u16::MAX).map(f32::from).find(fits).unwrap();
    let mut problems = Vec::new();
    for lesson in key_lessons() {
        let steps = lesson.steps.iter();
        for step in steps.filter(|step| step.staging.view == Shown::Both) {
            let tab = Tab::open(&format!("#/{}?step={}", lesson.slug, step.id));
            let views = screens::views(tab.session());
            for canvas in screen.paint(tab.session(), &views, Shown::Both) {
                let found = legibility::faults(&canvas.list, canvas.size).into_iter();
                problems.extend(found.map(|fault| format!("{} {}: {fault}", lesson.slug, step.id)));
            }
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

/// For each chart of each pane, its title and the share of its height that the value 1 takes.
fn scales(tab: &Tab) -> Vec<(String, f32)> {
    let panes = 0..tab.session().pane_count();
    let views: Vec<_> = panes
        .map(|pane| View::clone(&tab.state.playback().results(pane)))
        .collect();
    let mut scales = Vec::new();
    for mut view in views.clone() {
        // The stage does this for its panes as it paints them.
        share_heights(&mut view, &views);
        for chart in view.stage.charts() {
            let plot = chart.paint(Size::new(800.0, 400.0), &mut DisplayList::new());
            let share = plot.map(|plot| (plot.y_of(0.0) - plot.y_of(1.0)) / plot.area().height);
            let share = share.filter(|share| share.is_finite());
            scales.extend(share.map(|share| (chart.title().to_owned(), share)));
        }
    }
    scales
}

#[test]
fn a_key_lesson_draws_a_chart_on_one_scale_in_all_panes_and_in_consecutive_steps() {
    let mut compared = Vec::new();
    for lesson in key_lessons() {
        let mut previous = Vec::new();
        for step in &lesson.steps {
            if step.staging.view == Shown::Mechanism {
                previous.clear();
                continue;
            }
            let current = scales(&Tab::open(&format!("#/{}?step={}", lesson.slug, step.id)));
            for (title, share) in &current {
                let others = current.iter().chain(&previous);
                for (_, other) in others.filter(|(other, _)| other == title) {
                    assert!((share / other - 1.0).abs() < 0.01, "{} {title}", step.id);
                }
                if previous.iter().any(|(other, _)| other == title) {
                    compared.push(step.id.as_str());
                }
            }
            previous = current;
        }
    }
    assert!(compared.contains(&"recovered"), "{compared:?}");
}

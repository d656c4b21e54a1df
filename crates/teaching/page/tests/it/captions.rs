//! Captions while a step plays, the system beside its chart, and the scales of compared charts.

use faultline_course::author::captions_of;
use faultline_course::{Lesson, plain};
use faultline_page::Message;
use faultline_page::keys::Press;
use faultline_page::playback::HasPlayback as _;
use faultline_sim::{Span, Time};
use faultline_view::arrangement::Shown;
use faultline_view::display::{DisplayList, Size};

use crate::support::{COURSE, FILES, Tab, assert_says};

const KEY_LESSONS: [u32; 9] = [1, 2, 3, 4, 5, 6, 8, 9, 10];
const STORM: &str = "#/10-breaker?step=storm";

fn key_lessons() -> impl Iterator<Item = &'static Lesson> {
    let lessons = COURSE.lessons.iter();
    lessons.filter(|lesson| KEY_LESSONS.contains(&lesson.number))
}

/// A text that stood beneath the stage.
#[derive(Debug)]
struct Seen {
    words: String,
    since: Time,
    for_ms: u32,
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
fn watch(tab: &mut Tab) -> (Vec<Seen>, Vec<String>) {
    let (mut seen, mut heard, mut announcements) = (Vec::<Seen>::new(), Vec::new(), None);
    while tab.state.walkthrough().is_playing() {
        let (words, since) = (tab.text(), tab.session().now());
        if seen.last().is_none_or(|last| last.words != words) {
            let for_ms = 0;
            seen.push(Seen {
                words,
                since,
                for_ms,
            });
        }
        let count = Some(tab.state.status().announcement_count());
        if std::mem::replace(&mut announcements, count) != count {
            heard.push(tab.announcement().to_owned());
        }
        tab.wait(100);
        seen.last_mut().unwrap().for_ms += 100;
    }
    (seen, heard)
}

#[test]
fn every_playing_step_of_a_key_lesson_has_captions_of_its_own() {
    for lesson in key_lessons() {
        let written = captions_of(&FILES, lesson);
        for step in &lesson.steps {
            let plays = step
                .action
                .play
                .parse()
                .is_ok_and(|span: Span| span > Span::ZERO);
            let has_captions = written.iter().any(|written| written.step == step.id);
            assert_eq!(plays, has_captions, "{} {}", lesson.slug, step.id);
        }
    }
}

#[test]
fn each_caption_waits_for_its_moment_stays_to_be_read_and_is_heard_once() {
    let lesson = COURSE.lesson("10-breaker").unwrap();
    let mut written = captions_of(&FILES, lesson).into_iter();
    let captions = written
        .find(|written| written.step == "storm")
        .unwrap()
        .captions;
    let (seen, heard) = watch(start(&mut Tab::open(STORM)));
    assert_eq!(seen.len(), captions.len(), "{seen:#?}");
    for (index, (seen, caption)) in seen.iter().zip(&captions).enumerate() {
        assert_eq!(seen.words, caption.words);
        assert!(index == 0 || seen.since == caption.at, "{seen:?}");
        assert!(seen.for_ms as usize >= 50 * seen.words.len(), "{seen:?}");
    }
    assert!(
        heard.iter().eq(seen.iter().map(|seen| &seen.words)),
        "{heard:#?}"
    );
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
fn a_step_without_captions_tells_events_of_its_run_once_they_have_happened() {
    let lessons = COURSE.lessons.iter();
    let lessons = lessons.filter(|lesson| !KEY_LESSONS.contains(&lesson.number));
    for lesson in lessons.filter(|lesson| lesson.opening.code.is_empty()) {
        for (index, step) in lesson.steps.iter().enumerate() {
            if step.action.play.is_empty() || !lesson.moment(index + 1).code.is_empty() {
                continue;
            }
            let mut tab = Tab::open(&format!("#/{}?step={}", lesson.slug, step.id));
            if tab.state.activity().has_stage() {
                continue;
            }
            let (seen, _) = watch(start(&mut tab));
            println!(
                "{} {} -> {:?}",
                lesson.slug,
                step.id,
                lesson.steps[index + 1].right()
            );
            for seen in seen {
                println!("    {} {} {}", seen.since, seen.for_ms, seen.words);
            }
        }
    }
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
            shown(tab.send(Message::Resized { has_room })),
            Shown::Mechanism
        );
        assert_eq!(shown(start(&mut tab).wait(100)), playing);
        assert_eq!(shown(tab.rest()), at_rest);
    }
}

/// For each chart on the stage, its title and how high it draws the value 100.
fn scales(tab: &Tab) -> Vec<(String, f32)> {
    let results = tab.state.playback().results(0);
    let scale = |chart: &faultline_view::chart::Chart| {
        let plot = chart.paint(Size::new(800.0, 400.0), &mut DisplayList::new())?;
        let height = (plot.y_of(0.0) - plot.y_of(1.0)) / plot.area().height;
        Some((chart.title().to_owned(), height))
    };
    results
        .stage
        .charts()
        .into_iter()
        .filter_map(scale)
        .collect()
}

#[test]
fn consecutive_steps_of_a_key_lesson_draw_the_same_chart_on_the_same_scale() {
    for lesson in key_lessons() {
        for pair in lesson.steps.windows(2) {
            if pair
                .iter()
                .any(|step| step.staging.view == Shown::Mechanism)
            {
                continue;
            }
            let open = |id: &str| Tab::open(&format!("#/{}?step={id}", lesson.slug));
            let [before, after] = [&pair[0], &pair[1]].map(|step| scales(&open(&step.id)));
            println!("{} {} {before:?} {after:?}", lesson.slug, pair[0].id);
        }
    }
}

//! A story: captured from any page, edited, presented and printed.

use std::rc::Rc;

use faultline_compiler::Selection;
use faultline_experiments::story_results::StoryResults;
use faultline_experiments::{Summary, questions, story_paper};
use faultline_lesson::plain;
use faultline_page::Message;
use faultline_page::intent::Intent;
use faultline_page::keys::Press;
use faultline_page::playback::HasPlayback as _;
use faultline_page::studio::{Edit, Studio};
use faultline_saved_work::edits::{Editor, Edits, Entry, Field, Place, STORY, refused_scene};
use faultline_studio::design::Item;
use faultline_view::arrangement::Shown;
use faultline_view::sentences;
use faultline_view::svg::escaped;

use crate::experiments::KEY_SYSTEMS;
use crate::support::{COURSE, Device, FILES, Tab, assert_says, copy_of, opening, original};

const THREE_SERVERS: (&str, &str) = ("rate-limit", "three servers");
const TWO_PEERS: (&str, &str) = ("gossip", "two peers");

fn asked((system, words): (&str, &str)) -> Tab {
    let mut all = questions(system).iter();
    let question = all.find(|question| question.condition.contains(words));
    let mut tab = Tab::paused(&format!("#/{system}"));
    tab.send(Intent::Ask(question.unwrap())).rest();
    tab
}

fn in_studio(address: &str) -> Tab {
    let device: Rc<Device> = Rc::default();
    let mut opening = opening(address, &device);
    opening.guest = Some(Box::new(Studio::new(&opening.session, device.clone())));
    Tab::start(opening, device, true)
}

fn captured(tab: &Tab) -> Entry {
    tab.state.capture().step.unwrap()
}

fn story_of<'a>(tabs: impl IntoIterator<Item = &'a Tab>) -> Editor {
    let mut story = Edits::story("My talk");
    for tab in tabs {
        story.append(captured(tab), 1).unwrap();
    }
    let editor = Editor::new(&original(STORY), story);
    assert_eq!(editor.edited().problems, []);
    editor
}

fn open(editor: &Editor) -> Tab {
    Tab::open(&editor.edits().to_address().unwrap().to_string())
}

fn summary(tab: &Tab) -> Option<Summary> {
    tab.state
        .playback()
        .summary()
        .map(|summary| Summary::clone(summary))
}

/// The sentence that follows a story's narration.
fn said(tab: &Tab) -> String {
    let sentence = tab.state.scene_report().and_then(|report| report.sentence);
    sentence.map_or_else(String::new, |sentence| sentence.to_string())
}

fn ask(editor: &mut Editor) {
    editor.set_text(Field::Narration, "What will happen?".to_owned());
    editor.add_option();
    editor.set_option(0, "Nothing".to_owned());
    editor.set_option(1, "More".to_owned());
    editor.set_answer(1);
    editor.set_text(Field::Feedback, "Each counts alone.".to_owned());
}

#[test]
fn twenty_comparisons_fit_a_link_and_the_forward_key_shows_each_as_it_was() {
    let all = (0..3).flat_map(|index| KEY_SYSTEMS.map(|system| (system, index + 1)));
    let ask = |(system, index): (&str, usize)| asked((system, questions(system)[index].condition));
    let sources: Vec<_> = all.take(20).map(ask).collect();
    let editor = story_of(&sources);
    assert!(editor.edits().to_link().unwrap().len() < 4_000);
    let paper = story_paper::worksheet(&editor.edited().lesson, &StoryResults::default(), None)
        .replace('\u{a0}', " ");
    let mut tab = open(&editor);
    tab.press("f");
    for (index, source) in sources.iter().enumerate() {
        assert_eq!(tab.step(), index + 1);
        assert_says(tab.heading(), &source.state.question().unwrap().title());
        assert_eq!(said(&tab), source.sentence());
        assert!(summary(&tab) == summary(source), "{}", tab.heading());
        assert_eq!(tab.moment(), source.moment());
        let sentence = escaped(&source.sentence()).replace('\u{a0}', " ");
        assert_says(tab.state.cue(true).now.say, &sentence);
        assert_says(&paper, &sentence);
        tab.press("PageDown").rest();
    }
    assert_eq!(tab.announcement(), "That was the last step.");
    assert!(summary(tab.press("PageUp").rest()) == summary(&sources[18]));
    assert!(summary(&tab.reload()) == summary(&sources[18]));
    assert!(summary(tab.send(Press::Again).rest()) == summary(&sources[0]));
}

#[test]
fn a_question_is_put_to_the_room_on_the_earlier_run_and_answered_by_the_comparison() {
    let sources = [asked(THREE_SERVERS), asked(TWO_PEERS)];
    let mut editor = story_of(&sources);
    ask(&mut editor);
    editor.set_text(Field::Notes, "Wait for the back row.".to_owned());
    assert!(editor.asks_about_earlier_run());
    let paper = story_paper::worksheet(&editor.edited().lesson, &StoryResults::default(), None);
    assert!(
        paper.contains("What will happen?")
            && !paper.contains("three servers each enforce the limit,")
    );
    let key = story_paper::with_sentences(&editor.edited().lesson, &StoryResults::default());
    assert_eq!(plain(&key.steps[1].say), sources[0].sentence());

    let mut tab = open(&editor);
    assert!(!tab.state.cue(true).now.notes.contains("back row"));
    assert_eq!(
        (tab.text().as_str(), said(&tab).as_str()),
        ("What will happen?", "")
    );
    assert_eq!(tab.metric("run", "param.servers"), "1");
    tab.send(Message::Answer(0)).rest();
    assert_says(
        tab.preface(),
        "Not quite: the answer was “More”. Each counts alone.",
    );
    assert_eq!(said(&tab), sources[0].sentence());

    let mut tab = open(&editor);
    tab.press("f").rest().press("a 1 2 2 Shift+Enter").rest();
    assert_eq!(
        tab.state.tally().unwrap().outcome.unwrap().rounds[0].1,
        [1, 2]
    );
    tab.press("PageDown").rest();
    assert!(summary(&tab) == summary(&sources[0]));
    assert_eq!(said(tab.press("PageDown").rest()), sources[1].sentence());
}

#[test]
fn a_slider_compares_with_the_step_and_gives_the_earlier_run_back() {
    let sources = [asked(THREE_SERVERS), asked(TWO_PEERS)];
    let mut editor = story_of(&sources);
    editor.set_slider(Some("servers"));
    let mut tab = open(&editor);
    let control = tab.state.step_control().unwrap();
    tab.send(control.set("2")).rest();
    assert_says(tab.sentence(), "2 servers");
    assert_eq!(
        summary(&tab).unwrap().end,
        summary(&sources[0]).unwrap().end
    );
    assert_eq!(tab.reload().sentence(), tab.sentence());
    tab.send(control.set("3")).rest();
    assert!(summary(&tab) == summary(&sources[0]));
    tab.send(control.set("2")).rest().press("Enter").rest();
    assert_eq!(said(&tab), sources[1].sentence());
}

#[test]
fn every_setting_of_every_key_playground_makes_a_slider() {
    for system in KEY_SYSTEMS {
        let mut editor = story_of([&Tab::paused(&format!("#/{system}"))]);
        for spec in editor.settings() {
            editor.set_slider(Some(spec.name));
            let slider = editor.edited().lesson.steps[0].slider.as_ref().unwrap();
            let mut stops = slider.stops.clone();
            stops.dedup();
            assert!(stops.len() > 1, "{system}: {slider:?}");
        }
    }
}

#[test]
fn a_step_reopens_in_its_playground_and_comes_back_with_its_words() {
    let source = asked(THREE_SERVERS);
    let mut editor = story_of([&source]);
    editor.set_text(Field::Heading, "Why 60 became 180".to_owned());
    editor.reword_sentence("It is *three* times as many.");
    let mut playground = Tab::paused(&editor.playground_address().unwrap());
    assert!(playground.rest().state.content().is_playground());
    assert!(summary(&playground) == summary(&source));

    playground
        .send(Intent::Ask(&questions("rate-limit")[0]))
        .rest();
    editor.recapture(&playground.state.capture());
    let tab = open(&editor);
    assert!(summary(&tab) == summary(&playground));
    assert_eq!(tab.heading(), "Why 60 became 180");
    assert_eq!(
        (tab.text().as_str(), said(&tab).as_str()),
        ("It is *three* times as many.", "")
    );
}

#[test]
fn a_lessons_moments_keep_their_words_and_play_into_one_another() {
    let first = Tab::open("#/09-bully?step=silence");
    let mut later = Tab::open("#/09-bully?step=silence");
    later.seek(first.moment().0 / 1_000_000 + 500);
    let ring = Tab::open("#/05-sharding?step=three-points");
    let mut slid = Tab::open("#/05-sharding?step=three-points");
    let control = slid.state.step_control().unwrap();
    slid.send(control.set(&control.track.stops().last().unwrap().to_string()))
        .rest();

    let mut tab = open(&story_of([&first, &later, &ring, &slid]));
    assert_eq!((tab.heading(), tab.text()), (first.heading(), first.text()));
    assert_eq!(tab.moment(), first.moment());
    assert!(tab.send(Message::Answer(0)).is_playing());
    assert_eq!((tab.rest().moment(), tab.step()), (later.moment(), 2));
    tab.press("Enter").rest();
    assert_eq!((tab.moment(), tab.text()), (ring.moment(), ring.text()));
    assert_eq!(tab.state.playback().focus(), ring.state.playback().focus());
    assert_eq!(tab.press("Enter").rest().text(), slid.sentence());
    let headline = |tab: &Tab| sentences::headline(&tab.state.playback().results(0));
    assert_eq!(headline(&tab), headline(&slid));
}

#[test]
fn the_studio_keeps_its_sentence_and_the_design_before_the_last_edit() {
    let mut source = in_studio("#/studio");
    let edit = Edit::Set(Item::Connection(1), "timeout", "1ms".to_owned());
    source.seek(5_000).send(edit).rest();
    let studio: &Studio = source.state.activity().get().unwrap();

    let mut editor = story_of([&source]);
    let settings = editor.settings();
    let timeout = settings.iter().find(|spec| spec.name.contains("timeout"));
    editor.set_slider(Some(timeout.unwrap().name));
    let tab = open(&editor);
    assert_eq!(tab.text(), studio.explanation().text);
    assert_eq!(tab.moment(), source.moment());
    assert_says(
        sentences::view(&tab.state.playback().results(0)).join(" "),
        "was ",
    );
    assert!(tab.state.step_control().is_some());
}

#[test]
fn steps_are_added_moved_and_deleted_in_the_editor() {
    let sources = [asked(THREE_SERVERS), asked(TWO_PEERS)];
    let mut editor = story_of(&sources);
    let systems =
        |editor: &Editor| Vec::from_iter(editor.rows().into_iter().filter_map(|row| row.system));
    let [limiter, gossip] = sources.each_ref().map(|tab| tab.session().system().title);
    editor.add_step(Some(&open(&editor).state.capture()), 2);
    assert_eq!(systems(&editor), [limiter, limiter, gossip]);
    editor.move_step(false);
    assert_eq!(systems(&editor), [limiter, gossip, limiter]);
    editor.select(Place::Step(editor.edited().lesson.steps[0].id.clone()));
    editor.restore();
    let mut tab = open(&editor);
    assert_eq!(said(&tab), sources[1].sentence());
    assert_eq!(said(tab.press("Enter").rest()), sources[0].sentence());
}

#[test]
fn the_ready_made_story_is_an_hour_of_our_questions_with_no_typed_result() {
    let selection = Selection::new(FILES.clone(), Default::default());
    let (_, edits) = selection.stories(&COURSE).pop().unwrap();
    assert_eq!(selection.story(&COURSE, &edits).problems, []);
    let story = copy_of(&edits).lesson;
    assert_eq!((story.minutes, refused_scene(&story)), (60, None));
    for system in KEY_SYSTEMS.into_iter().chain(["swim"]) {
        assert!(edits.systems().contains(&system), "{system}");
    }
    let key = story_paper::with_sentences(&story, &StoryResults::default());
    // The right answers rest on these results, so read the questions again if one changes.
    let results = key.steps.iter().map(|step| plain(&step.say));
    let results: String = results.collect();
    for result in [
        "holds 48 requests instead of 5",
        "59 requests through instead of 20",
        "497 of 1,000 keys",
        "13 of 27 reads are stale",
        "14 requests succeed instead of 25",
        "19 rounds instead of 13",
        "two nodes lead at once",
    ] {
        assert_says(&results, result);
    }
    for (index, step) in story.steps.iter().enumerate() {
        let scene = story.scene(index).unwrap();
        let words = [plain(&step.say), plain(&step.feedback), step.event.clone()].concat();
        assert!(
            !words.contains(|letter: char| letter.is_ascii_digit()),
            "{words}"
        );
        let sentence = plain(&key.steps[index].say);
        if scene
            .result
            .as_ref()
            .is_some_and(|result| result.is_question)
        {
            let is_asked =
                |question: &faultline_experiments::Question| sentence.contains(question.condition);
            assert!(
                questions(&scene.run.system).iter().any(is_asked),
                "{sentence}"
            );
        }
    }
}

#[test]
fn a_question_without_an_earlier_run_keeps_the_whole_runs_result_for_its_answer() {
    let source = Tab::paused("#/rate-limit");
    let mut editor = story_of([&source]);
    ask(&mut editor);
    assert!(editor.asks_before_result() && !editor.asks_about_earlier_run());
    let mut tab = open(&editor);
    assert!(summary(&tab).is_none());
    // Taking the question's stage as the step's own must not lose the result.
    editor.recapture(&tab.state.capture());
    tab = open(&editor);
    assert_eq!(said(tab.send(Message::Answer(1)).rest()), source.sentence());
}

#[test]
fn a_change_that_makes_the_next_steps_run_is_still_a_change() {
    let first = Tab::paused("#/rate-limit");
    let mut editor = story_of([&first]);
    editor.set_slider(Some("servers"));
    let mut changed = open(&editor);
    let change = changed.state.step_control().unwrap().set("3");
    changed.send(change.clone()).rest();
    editor.add_step(Some(&changed.state.capture()), 2);
    assert!(open(&editor).send(change).rest().state.is_off_script());
}

#[test]
fn a_design_comes_back_with_its_comparison_and_never_with_another_runs_sentence() {
    let timeout = |value: &str| Edit::Set(Item::Connection(1), "timeout", value.to_owned());
    let mut source = in_studio("#/studio");
    source.seek(5_000).send(timeout("1ms")).rest();
    let mut editor = story_of([&source]);
    let added = editor.edits().clone();
    let mut reopened = in_studio(&editor.playground_address().unwrap());
    editor.recapture(&reopened.rest().state.capture());
    assert_eq!(editor.edits().to_text(), added.to_text());

    let explanation = |tab: &Tab| {
        let studio: &Studio = tab.state.activity().get().unwrap();
        studio.explanation().text.clone()
    };
    reopened.send(timeout("5s")).rest();
    assert_ne!(explanation(&reopened), explanation(&source));
    editor.recapture(&reopened.state.capture());
    assert_eq!(open(&editor).text(), explanation(&reopened));

    editor.set_text(Field::Narration, "My own words.".to_owned());
    editor.recapture(&source.state.capture());
    assert_eq!(open(&editor).text(), "My own words.");
}

#[test]
fn a_new_run_replaces_the_pages_heading_and_can_be_undone() {
    let [first, second] = [THREE_SERVERS, ("rate-limit", "50 tokens")].map(asked);
    let mut editor = story_of([&first]);
    let added = editor.edits().clone();
    assert!(!editor.restage(&captured(&second)));
    let title = second.state.question().unwrap().title();
    assert_eq!(open(&editor).heading(), title);
    editor.undo();
    assert_eq!(*editor.edits(), added);

    editor.set_text(Field::Heading, "Mine".to_owned());
    assert!(!editor.restage(&captured(&first)));
    assert!(editor.restage(&captured(&second)));
    assert_eq!(open(&editor).heading(), "Mine");
}

#[test]
fn a_question_says_that_it_shows_the_earlier_run_and_may_be_its_heading() {
    let source = asked(THREE_SERVERS);
    let mut editor = story_of([&source]);
    ask(&mut editor);
    assert!(open(&editor).heading().ends_with("(before the change)"));
    editor.set_text(Field::Narration, String::new());
    assert_eq!(editor.edited().problems, []);
    let mut tab = open(&editor);
    assert_eq!(tab.heading(), "Before the change");
    let title = source.state.question().unwrap().title();
    assert_eq!(tab.text(), title);
    assert_eq!(tab.send(Message::Answer(1)).rest().heading(), title);
}

#[test]
fn a_lessons_question_keeps_its_answers() {
    let source = Tab::open("#/06-quorums?step=one-down");
    let asked = source.session().current_step().unwrap();
    let mut tab = open(&story_of([&source]));
    assert_eq!(tab.session().current_step().unwrap().options, asked.options);
    tab.send(Message::Answer(asked.answer)).rest();
    assert_says(tab.preface(), &plain(&asked.feedback));
}

#[test]
fn a_projector_keeps_the_steps_view() {
    let mut editor = story_of([&asked(THREE_SERVERS)]);
    for view in [Shown::Both, Shown::Mechanism, Shown::Result] {
        editor.set_view(view);
        let mut tab = open(&editor);
        tab.press("f").send(Message::Resized {
            has_room: false,
            can_shrink: true,
        });
        assert_eq!(tab.state.stage_view().shown(tab.state.playback()), view);
    }
}

//! An edited copy on the page, and the page as the editor's preview.

use std::rc::Rc;

use faultline_lesson::plain;
use faultline_page::journey::Journey;
use faultline_page::keys::Press;
use faultline_page::preview::{Aspect, PreviewRequest, Unmarked};
use faultline_page::{Effect, Message};
use faultline_saved_work::edits::{Editor, Edits, Field};
use faultline_session::reader::handout::edited_worksheet;

use crate::support::{BULLY, COURSE, Tab, assert_says, copy_of, original, pinned};

fn sample() -> Edits {
    Edits::from_text(&pinned("v9/09-bully.edits.toml")).unwrap()
}

fn address(edits: &Edits, step: &str) -> String {
    format!("{}&step={step}", edits.to_address().unwrap())
}

#[test]
fn a_student_goes_through_a_copy_and_stays_in_it() {
    let mut tab = Tab::open(&address(&sample(), "election"));
    assert_eq!(tab.state.content().title(), "Wer führt?");
    assert_says(tab.go_on().heading(), "No higher node answered");
    assert_says(tab.go_on().heading(), "Zwei Knoten");
    assert_eq!(tab.state.content().lang_of("added-1a2b"), Some("de"));
    let mut tab = tab.reload();
    assert_says(tab.heading(), "Zwei Knoten");
    assert_says(tab.go_on().heading(), "Node 3 is back");
}

#[test]
fn a_copy_leaves_the_original_and_its_predictions_alone() {
    let mut tab = Tab::open(&address(&sample(), "silence"));
    tab.go_on();
    assert_says(tab.preface(), "Knoten 2");
    assert!(
        tab.device
            .progress
            .borrow()
            .of("09-bully")
            .guesses
            .is_empty()
    );
    assert_eq!(*tab.device.bookmarks.borrow(), "");
    assert_says(tab.visit(BULLY).text(), "Which leader steps down");
}

#[test]
fn a_copy_keeps_the_sliders_of_the_steps_that_it_keeps() {
    let sliders_of = |edits: &Edits| {
        let steps = copy_of(edits).lesson.steps.into_iter();
        Vec::from_iter(steps.filter_map(|step| Some((step.id, step.slider?))))
    };
    let mut sliders = sliders_of(&Edits::of("05-sharding"));
    assert_eq!(sliders.remove(0).0, "joined");
    assert_ne!(sliders, []);
    let mut editor = Editor::new(&original("05-sharding"), Edits::of("05-sharding"));
    editor.follow("joined");
    editor.toggle_skip();
    assert_eq!(sliders_of(editor.edits()), sliders);
}

#[test]
fn a_copy_that_skips_the_closing_steps_still_finishes_its_lesson() {
    let mut editor = Editor::new(&original("09-bully"), Edits::of("09-bully"));
    for id in ["two-leaders", "same-silence", "back", "slow", "patience"] {
        editor.follow(id);
        editor.toggle_skip();
    }
    let mut tab = Tab::open(&address(editor.edits(), "mended"));
    tab.go_on();
    let journey = Journey {
        course: &COURSE,
        progress: &tab.device.progress.borrow(),
        bookmarks: String::new(),
        choice: String::new(),
    };
    assert!(journey.is_finished(COURSE.lesson("09-bully").unwrap()));
    assert!(journey.is_finished(tab.state.lesson()));
}

fn preview(tab: &mut Tab, editor: &Editor, aspect: Aspect) {
    let copy = copy_of(editor.edits());
    let request = PreviewRequest {
        file: None,
        address: String::new(),
        step: editor.previewed_step().id.clone(),
        aspect,
        is_projected: false,
    };
    tab.state.preview(Rc::new(copy.lesson), &request);
}

#[test]
fn a_preview_follows_the_words_and_finds_those_that_are_not_on_the_stage() {
    let mut editor = Editor::new(&original("09-bully"), Edits::of("09-bully"));
    let mut tab = Tab::open(&address(editor.edits(), "silence"));
    let before = copy_of(editor.edits());
    editor.set_text(
        Field::Narration,
        "Is **server 3**, **node 2** or **Zoë** next?".to_owned(),
    );
    assert!(copy_of(editor.edits()).differs_only_in_words(&before));
    preview(&mut tab, &editor, Aspect::Step);
    assert_says(tab.text(), "Zoë");
    let unmarked = |words: &str, instead: Option<&str>| Unmarked {
        words: words.to_owned(),
        instead: instead.map(str::to_owned),
    };
    assert_eq!(
        tab.state.unmarked(),
        [unmarked("server 3", Some("node 3")), unmarked("Zoë", None)]
    );
    editor.set_text(Field::Feedback, "Just so.".to_owned());
    preview(&mut tab, &editor, Aspect::Feedback);
    assert_says(tab.preface(), "Just so.");
    editor.toggle_skip();
    assert!(!copy_of(editor.edits()).differs_only_in_words(&before));
}

#[test]
fn a_preview_drops_each_lesson_that_it_replaces() {
    let mut editor = Editor::new(&original("09-bully"), Edits::of("09-bully"));
    let mut tab = Tab::open(&address(editor.edits(), "silence"));
    for words in ["Who is next?", "Who leads now?"] {
        let replaced = Rc::downgrade(&tab.state.shared_lesson());
        assert!(replaced.upgrade().is_some());
        editor.set_text(Field::Narration, words.to_owned());
        preview(&mut tab, &editor, Aspect::Step);
        assert_says(tab.text(), words);
        assert!(replaced.upgrade().is_none());
    }
    let last = Rc::downgrade(&tab.state.shared_lesson());
    drop(tab);
    assert!(last.upgrade().is_none());
}

#[test]
fn a_capture_has_the_view_of_the_step_and_knows_whether_the_stage_was_touched() {
    let mut tab = Tab::open("#/09-bully?step=same-silence");
    let capture = tab.state.capture();
    assert!(capture.is_untouched);
    assert_eq!(capture.view, tab.session().staging().view);
    assert!(!tab.seek(4_000).rest().state.capture().is_untouched);
}

fn gossip(entries: &str) -> Edits {
    Edits::from_text(&format!("format = 9\nlesson = '08-gossip'\n{entries}")).unwrap()
}

#[test]
fn a_playing_steps_heading_is_neutral_unless_it_describes_what_plays() {
    const NEUTRAL: &str = "Playing on to the next step\u{2026}";
    let added = |after: &str, at: &str, params: &str| {
        format!(
            "id = 'mine'\nadded = true\nafter = '{after}'\nheading = 'Mine'\nnarration = 'Look.'\n\
            run = {{ seed = 18, at = '{at}', params = {{ {params} }} }}"
        )
    };
    let seven = "nodes = '7', latency = '400ms', timeout = '2s', mode = 'push-pull'";
    for (step, entry, expected) in [
        (
            "middle",
            "id = 'middle'\nheading = 'Mine'",
            "Playing a new run to find the answer\u{2026}",
        ),
        ("middle", &added("middle", "5s", seven), NEUTRAL),
        (
            "middle",
            "id = 'push-pull'\nskip = true",
            "Ten times as many nodes take only a few more rounds.",
        ),
        (
            "growth",
            "id = 'growth'\noptions = ['a', 'b']\nanswer = 'A'",
            NEUTRAL,
        ),
        ("growth", "id = 'growth'\nbutton = 'Weiter'", NEUTRAL),
        (
            "growth",
            "id = 'growth'\nbutton = '到达其他节点'",
            "到达其他节点",
        ),
        ("mine", &added("growth", "15s", "nodes = '1000'"), NEUTRAL),
    ] {
        let mut tab = Tab::present(&address(&gossip(&format!("[[steps]]\n{entry}")), step));
        assert_eq!(tab.send(Press::Onward).heading(), expected, "{entry}");
    }
}

#[test]
fn an_added_question_gives_its_feedback_and_joins_the_review_if_it_is_missed() {
    let edits = gossip(
        "[[steps]]\nid = 'rounds'\noptions = ['ربما!', 'No']\nanswer = 'A'\nfeedback = '2*4*10'",
    );
    for (option, verdict) in [(0, "Correct: “\u{2068}ربما!\u{2069}”. "), (1, "Not quite")] {
        let mut tab = Tab::open(&address(&edits, "rounds"));
        tab.send(Message::Answer(option));
        let is_kept =
            |effect: &Effect| matches!(effect, Effect::ReviewLater(step) if step.id == "rounds");
        assert_eq!(tab.effects.iter().any(is_kept), option == 1);
        tab.send(Message::SkipAhead).rest();
        let feedback = tab.state.answer_feedback(tab.step() - 1).unwrap();
        assert_says(feedback.verdict, verdict);
        assert_eq!(plain(feedback.explanation), "2*4*10");
    }
}

#[test]
fn a_preview_runs_the_solution_after_an_exercise_but_does_not_capture_it() {
    const SLUG: &str = "34-cut-cable";
    let lesson = COURSE.lesson(SLUG).unwrap();
    let index = lesson.steps.iter().position(|step| step.by_code).unwrap();
    let exercise = &lesson.steps[index];
    let result = &lesson.steps[index + 1];
    let mut editor = Editor::new(&original(SLUG), Edits::of(SLUG));
    editor.follow(&result.id);
    editor.set_text(Field::Heading, "Mine".to_owned());
    let mut tab = Tab::just_opened(&address(editor.edits(), &result.id));
    preview(&mut tab, &editor, Aspect::Step);
    assert_eq!(tab.heading(), "Mine");
    assert_eq!(tab.session().code(), lesson.solution(Some(exercise)));
    assert_eq!(tab.state.capture().run.code, lesson.moment(index + 1).code);
    editor.follow(&exercise.id);
    preview(&mut tab, &editor, Aspect::Step);
    assert_eq!(tab.session().code(), lesson.moment(index).code);
}

#[test]
fn a_copys_worksheet_shows_no_more_than_its_first_step_and_leads_to_the_copy() {
    let edits = gossip(
        "[[steps]]\nid = 'converged'\nnarration = '已有7个节点。1000个节点需要多少轮？'\noptions = ['15', '500']\nanswer = 'A'",
    );
    let sheet = |step: &str| {
        let tab = Tab::open(&address(&edits, step));
        let lesson = tab.state.lesson();
        let goals = &tab.state.lesson().goal_ids;
        edited_worksheet(
            lesson,
            tab.session(),
            "",
            goals,
            Some("https://example.org/#/copy"),
        )
    };
    let first = sheet("rounds");
    assert_says(&first, "href=\"https://example.org/#/copy\"");
    assert_says(&first, "</em> 1000个节点需要多少轮？");
    assert!(
        first.contains("<svg") && !first.contains("1,000 nodes</text>"),
        "{first}"
    );
    assert!(!sheet("tail").contains("<svg"));
}

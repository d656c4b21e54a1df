//! An edited copy on the page, and the page as the editor's preview.

use faultline_edits::{Editor, Edits, Field};
use faultline_page::journey::Journey;
use faultline_page::preview::{Aspect, Unmarked, Wanted};

use crate::support::{BULLY, COURSE, ROADMAP, Tab, assert_says, copy_of, original, pinned};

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
    let mut sliders = copy_of(&Edits::of("05-sharding")).extras.sliders;
    assert_eq!(sliders.remove(0).step, "joined");
    assert_ne!(sliders, []);
    let mut editor = Editor::new(&original("05-sharding"), Edits::of("05-sharding"));
    editor.follow("joined");
    editor.toggle_skip();
    assert_eq!(copy_of(editor.edits()).extras.sliders, sliders);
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
        roadmap: &ROADMAP,
        progress: &tab.device.progress.borrow(),
        bookmarks: String::new(),
        choice: String::new(),
    };
    assert!(journey.is_finished(COURSE.lesson("09-bully").unwrap()));
    assert!(journey.is_finished(tab.state.lesson()));
}

fn preview(tab: &mut Tab, editor: &Editor, aspect: Aspect) {
    let copy = copy_of(editor.edits());
    let wanted = Wanted {
        address: String::new(),
        step: editor.previewed_step().id.clone(),
        aspect,
        is_projected: false,
    };
    tab.state
        .preview(Box::leak(Box::new(copy.lesson)), copy.extras, &wanted);
}

#[test]
fn a_preview_follows_the_words_and_finds_those_that_are_not_on_the_stage() {
    let mut editor = Editor::new(&original("09-bully"), Edits::of("09-bully"));
    let (mut tab, before) = (
        Tab::open(&address(editor.edits(), "silence")),
        copy_of(editor.edits()),
    );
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
fn a_capture_has_the_view_of_the_step_and_knows_whether_the_stage_was_touched() {
    let mut tab = Tab::open("#/09-bully?step=same-silence");
    let capture = tab.state.capture();
    assert!(capture.is_untouched);
    assert_eq!(capture.view, tab.session().staging().view);
    assert!(!tab.seek(4_000).rest().state.capture().is_untouched);
}

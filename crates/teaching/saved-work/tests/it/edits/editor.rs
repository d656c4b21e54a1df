//! The editor's list, Undo and stories.

use faultline_saved_work::edits::{Editor, Edits, Field, Place};
use faultline_session::sharing::{Address, Story};

use crate::edits::steps::capture;
use crate::edits::{compat_file, editor_at, ids, messages, original};

#[test]
fn undo_takes_back_a_stretch_of_typing_and_opens_its_form() {
    let mut editor = editor_at("09-bully", "healed");
    for text in ["A", "Al", "All"] {
        editor.set_text(Field::Heading, text.to_owned());
    }
    editor.select(Place::Step("election".to_owned()));
    editor.toggle_skip();
    let skipped = editor.edits().clone();
    editor.undo();
    assert!(!editor.is_skipped());
    editor.undo();
    assert!(editor.edits().is_empty());
    assert_eq!(
        (editor.selected().id(), editor.history()),
        (Some("healed"), (false, true))
    );
    editor.redo();
    editor.redo();
    assert_eq!(*editor.edits(), skipped);
}

#[test]
fn a_text_that_is_typed_back_is_no_change() {
    let mut editor = editor_at("09-bully", "healed");
    for field in [Field::Narration, Field::Button] {
        let text = editor.text(field);
        editor.set_text(field, "Other".to_owned());
        editor.set_text(field, text);
    }
    assert!(editor.edits().is_empty());
}

#[test]
fn the_list_numbers_the_steps_as_students_see_them() {
    let mut editor = editor_at("09-bully", "healed");
    editor.toggle_skip();
    assert_eq!(editor.previewed_step().id, "pings");
    editor.add_question(1);
    let rows = editor.rows();
    let numbers: Vec<_> = rows[1..4]
        .iter()
        .map(|row| (row.number, row.is_left_out))
        .collect();
    assert_eq!(numbers, [(Some(1), false), (None, true), (Some(2), false)]);
    let flagged: Vec<_> = rows
        .iter()
        .filter(|row| row.needs_attention)
        .map(|row| &*row.title)
        .collect();
    assert_eq!(flagged, ["New question"]);
}

#[test]
fn an_outdated_change_can_be_kept_and_an_orphan_can_be_read() {
    let file = "format = 9\nlesson = '09-bully'\n\
        [[steps]]\nid = 'healed'\noriginal = '0'\nheading = 'Mine'\n\
        [[steps]]\nid = 'gone'\noriginal = '0'\nnarration = 'Lost?'";
    let mut editor = Editor::new(original("09-bully"), Edits::from_text(file).unwrap());
    editor.follow("healed");
    assert!(
        editor
            .replaced_text(Field::Heading)
            .unwrap()
            .contains("has healed")
    );
    editor.keep_changes();
    assert_eq!(
        (editor.problems(None).count(), &*editor.text(Field::Heading)),
        (0, "Mine")
    );
    editor.select(
        editor
            .rows()
            .pop()
            .filter(|row| row.is_orphan)
            .unwrap()
            .place,
    );
    assert_eq!(
        (editor.fields(), &*editor.text(Field::Narration)),
        (vec![Field::Narration], "Lost?")
    );
}

#[test]
fn a_presentation_resumes_at_the_open_step_or_after_a_skipped_one() {
    let resumed = |editor: &Editor| {
        editor
            .resumed_step()
            .map(|(number, step)| (number, step.id.clone()))
    };
    let steps = ids(original("09-bully").lesson());
    assert_eq!(resumed(&editor_at("09-bully", steps[0])), None);
    let mut editor = editor_at("09-bully", steps[2]);
    assert_eq!(resumed(&editor), Some((3, steps[2].to_owned())));
    let skip = format!(
        "format = 9\nlesson = \"09-bully\"\n[[steps]]\nid = \"{}\"\nskip = true",
        steps[2]
    );
    editor.replace(faultline_saved_work::edits::Edits::from_text(&skip).unwrap());
    assert_eq!(resumed(&editor), Some((3, steps[3].to_owned())));
    editor.select(faultline_saved_work::edits::Place::About);
    assert_eq!(resumed(&editor), None);
}

#[test]
fn a_story_has_only_its_own_steps_and_keeps_their_view() {
    let original = original("06-quorums");
    let mut editor = Editor::new(original, original.new_story());
    assert_eq!(
        messages(editor.edited()),
        "This cannot be empty.\nAdd at least one step."
    );
    editor.set_text(Field::Title, "Mine".to_owned());
    let moment = capture(original.lesson().moment(1), true);
    editor.add_step(Some(&moment), 1);
    editor.set_text(Field::Heading, "One".to_owned());
    editor.set_text(Field::Narration, "Look.".to_owned());
    assert_eq!(messages(editor.edited()), "");
    let lesson = &editor.edited().lesson;
    assert!(lesson.goals.is_empty() && lesson.questions.is_empty());
    assert_eq!(ids(lesson).len(), 1);
    assert_eq!(
        (lesson.steps[0].staging.view, lesson.opening.at),
        (moment.view, moment.run.at)
    );
}

#[test]
fn a_stored_story_of_each_release_opens_with_the_same_texts_and_runs() {
    for release in ["1386b63", "84052046"] {
        let address = Address::parse(&compat_file(&format!("{release}/story-link.txt"))).unwrap();
        let Address::Lesson { slug, .. } = &address else {
            panic!("{address}");
        };
        let original = original(slug);
        let story = address.saved_story().unwrap().unwrap();
        let edited = original.apply(&original.edits_of(&story));
        assert_eq!(messages(&edited), "");
        let system = faultline_systems::find(&story.steps[0].moment.system).unwrap();
        let again: Story = edited.to_story();
        assert!(again.is_same(&story, system), "{again:?}\n{story:?}");
    }
}

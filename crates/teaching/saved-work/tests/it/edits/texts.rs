//! Rewording, and the messages about invalid texts.

use faultline_lesson::{Block, Inline, plain};
use faultline_saved_work::edits::{Editor, Edits, Field, Place, Severity};

use crate::edits::{ORIGINALS, edited, editor_at, messages};

#[test]
fn a_copy_without_changes_is_the_lesson() {
    for original in ORIGINALS.iter() {
        let slug = &original.lesson().slug;
        let edited = original.apply(&Edits::of(slug));
        assert_eq!(messages(&edited), "", "{slug}");
        for (new, old) in edited.lesson.steps.iter().zip(&original.lesson().steps) {
            assert_eq!(new, old, "{slug}");
        }
        assert!(edited.lesson == *original.lesson(), "{slug}");
    }
}

#[test]
fn every_text_of_every_lesson_survives_its_form() {
    for original in ORIGINALS.iter() {
        let before = original.lesson();
        let slug = &original.lesson().slug;
        let mut editor = Editor::new(original, Edits::of(slug));
        let mut file = Edits::of(slug).to_text();
        for row in editor.rows() {
            editor.select(row.place.clone());
            let table = match &row.place {
                Place::About => "[about]".to_owned(),
                Place::Recap => "[recap]".to_owned(),
                place => format!("[[{}s]]\nid = {:?}", place.kind(), place.id().unwrap()),
            };
            file += &format!("\n{table}\n");
            for field in editor
                .fields()
                .into_iter()
                .filter(|field| ![Field::Options, Field::Labels].contains(field))
            {
                file += &format!("{} = '''\n{}\n'''\n", field.key(), editor.text(field));
            }
        }
        let after = original.apply(&Edits::from_text(&file).unwrap());
        assert_eq!(messages(&after), "", "{slug}");
        let new = &after.lesson;
        let old = before;
        for (new, old) in new.steps.iter().zip(&old.steps) {
            assert_eq!(new, old, "{slug}");
        }
        for part in [
            (&new.intro, &old.intro),
            (&new.remember, &old.remember),
            (&new.reading, &old.reading),
            (&new.notes, &old.notes),
        ] {
            assert_eq!(part.0, part.1, "{slug}");
        }
        assert!(after.lesson == *before, "{slug}");
    }
}

#[test]
fn any_script_and_punctuation_is_text() {
    for text in [
        "1. Schritt: „R + W > N“ — oder <etwa> nicht?",
        "# 节点 3 会怎样？",
        "- ما هي العقدة التي تتنحى؟",
        "<script>alert(1)</script> & so on",
    ] {
        let mut editor = editor_at("09-bully", "healed");
        editor.set_text(Field::Narration, format!("{text}\n"));
        assert_eq!(messages(editor.edited()), "");
        let say = &editor.edited().lesson.steps[1].say;
        assert_eq!(*say, [Inline::Text(text.to_owned())]);
    }
}

#[test]
fn a_problem_names_its_field_and_leaves_the_original_in_place() {
    let nested = format!("{0}deep{0}", "*".repeat(400));
    for (field, text, expected) in [
        (Field::Heading, " ", "cannot be empty"),
        (
            Field::Heading,
            &"é".repeat(91),
            "91 characters, and the limit is 90",
        ),
        (
            Field::Narration,
            "See [this](https://example.org).",
            "cannot have links",
        ),
        (Field::Narration, &nested, "nested too deeply"),
        (Field::Button, "", "cannot be empty"),
        (Field::Why, "[this](javascript:alert(1))", "Cannot link to"),
        (
            Field::Why,
            "![a picture](https://example.org/a.png)",
            "Images are not allowed",
        ),
        (Field::Why, "<div>\nhello\n</div>", "HTML is not allowed"),
    ] {
        let mut editor = editor_at("09-bully", "healed");
        let before = editor.edited().lesson.clone();
        editor.set_text(field, text.to_owned());
        let found: Vec<_> = editor.problems(Some(field)).collect();
        assert!(
            matches!(found[..], [only] if only.message.contains(expected)),
            "{text}: {found:?}"
        );
        assert_eq!(editor.text(field), text);
        assert!(editor.edited().lesson == before, "{text}");
    }
}

#[test]
fn a_question_needs_distinct_answers_and_a_right_one() {
    let mut editor = editor_at("09-bully", "healed");
    editor.add_option();
    assert_eq!(
        messages(editor.edited()),
        "A question needs 2 to 4 answers."
    );
    editor.add_option();
    editor.set_option(0, "Yes".to_owned());
    editor.set_option(2, "Yes".to_owned());
    assert_eq!(messages(editor.edited()), "“Yes” appears twice.");
    editor.set_option(2, "No".to_owned());
    assert_eq!(messages(editor.edited()), "Mark the right answer.");
    editor.set_answer(2);
    assert_eq!(messages(editor.edited()), "");
    let step = &editor.edited().lesson.steps[1];
    assert_eq!((step.options.len(), step.right()), (2, Some("No")));
    assert_eq!(step.action.label, "");
}

#[test]
fn a_term_opens_its_definition_and_a_goal_takes_its_steps_heading() {
    let edited = edited(
        "09-bully",
        "[[steps]]\nid = 'pings'\nheading = 'Your turn: crown node 1.'\n\
         narration = 'Avoid *split brain*, *please*.'\nhints = \"One\\n\\nTwo\"",
    );
    let say = &edited.lesson.steps[2].say;
    assert!(
        matches!(&say[1], Inline::Link { to, .. } if to == "glossary/split-brain"),
        "{say:?}"
    );
    assert!(matches!(&say[3], Inline::Emphasis(_)));
    let goal = &edited.lesson.goals[0];
    assert_eq!(
        (&*goal.title, goal.hints.join("|")),
        ("Your turn: crown node 1.", "One|Two".to_owned())
    );
}

#[test]
fn bold_that_is_not_closed_gets_a_warning() {
    for (narration, is_warned) in [
        ("See **node 3 first.", true),
        ("See ** node 3** first.", true),
        ("See **node 3** and `2 ** 8`.", false),
        (r"See \*\* first.", false),
    ] {
        let entry = format!("[[steps]]\nid = 'healed'\nnarration = '{narration}'");
        let edited = edited("09-bully", &entry);
        assert_eq!(messages(&edited).contains("**"), is_warned, "{narration}");
        assert_eq!(edited.errors().count(), 0);
    }
}

#[test]
fn a_closing_question_with_other_answers_has_results_of_its_own() {
    let id = &crate::edits::original("09-bully").lesson().questions[0].id;
    let id_after = |change: &str| {
        let edited = edited("09-bully", &format!("[[questions]]\nid = '{id}'\n{change}"));
        edited.lesson.questions[0].id.clone()
    };
    assert_eq!(id_after("ask = 'In other words?'"), *id);
    assert_ne!(id_after("options = ['Ja', 'Nein']\nanswer = 'A'"), *id);
}

#[test]
fn a_later_release_keeps_the_instructors_text_and_says_what_no_longer_fits() {
    let edited = edited(
        "09-bully",
        "[[steps]]\nid = 'healed'\noriginal = '00000000'\nnarration = 'Mine.'\n\
         [[steps]]\nid = 'gone'\noriginal = '00000000'\nnarration = 'Lost?'\n\
         [[steps]]\nid = 'heald'\nnarration = 'A slip.'\n\
         [[steps]]\nid = 'new'\nadded = true\nafter = 'gone'\nheading = 'Mine'\nnarration = 'Too.'\nnotes = 'Hello'",
    );
    let severities: Vec<_> = edited
        .problems
        .iter()
        .map(|problem| problem.severity)
        .collect();
    let expected = [
        Severity::Outdated,
        Severity::Orphaned,
        Severity::Error,
        Severity::Warning,
    ];
    assert_eq!(severities, expected, "{}", messages(&edited));
    assert!(messages(&edited).contains("healed"));
    let lesson = &edited.lesson;
    assert_eq!(plain(&lesson.steps[1].say), "Mine.");
    assert_eq!(lesson.steps.last().unwrap().id, "new");
    assert_eq!(lesson.notes.last().map(Block::plain).unwrap(), "Hello");
}

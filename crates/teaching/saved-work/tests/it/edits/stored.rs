//! Tests of saving edits as a file and as a link, and of opening those of earlier releases.

use faultline_lesson::{Lesson, plain};
use faultline_run::{LINK_VERSION, decode};
use faultline_saved_work::edits::{CopyLinkError, Editor, Edits, Field};
use faultline_session::sharing::Address;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};

use crate::edits::steps::randomly_edited;
use crate::edits::{ORIGINALS, compat_file, editor_at, ids, messages, original};

const SAMPLE: &str = "v9/09-bully.edits.toml";

#[test]
fn format_9_opens_and_is_written_back_unchanged() {
    let text = compat_file(SAMPLE);
    let edits = Edits::from_text(&text).unwrap();
    assert_eq!(edits.to_text(), text);
    assert_eq!(
        Edits::from_text(&text.replace('\n', "\r\n")).unwrap(),
        edits
    );
    let edited = original("09-bully").apply(&edits);
    assert_eq!(edited.errors().count(), 0);
    let lesson = &edited.lesson;
    assert_eq!((&*lesson.title, &*edited.lang), ("Wer führt?", "de"));
    assert_eq!(lesson.steps[0].right(), Some("Knoten 2"));
    assert_eq!(ids(lesson)[3..6], ["election", "mended", "added-1a2b"]);
    assert_eq!(lesson.moment(5).commands[1].text, "crash 2");
    let link = Address::parse(&compat_file("v9/link.txt")).unwrap();
    assert_eq!(Edits::in_address(&link), Ok(Some(edits.without_notes())));
}

/// The human-readable texts in a file of edits, without ids and other structure.
fn texts_in(value: &toml::Value) -> Vec<&str> {
    const STRUCTURE: [&str; 7] = ["lesson", "id", "after", "original", "answer", "view", "run"];
    match value {
        toml::Value::String(text) => vec![text],
        toml::Value::Array(items) => items.iter().flat_map(texts_in).collect(),
        toml::Value::Table(table) => (table.iter())
            .filter(|(key, _)| !STRUCTURE.contains(&key.as_str()))
            .flat_map(|(_, value)| texts_in(value))
            .collect(),
        _ => Vec::new(),
    }
}

#[test]
fn the_copies_of_release_0_6_0_keep_every_text() {
    for (slug, count, added, skipped) in [
        ("08-gossip", 28, "added-de2f", "tail"),
        ("34-cut-cable", 11, "added-2774", "dropped"),
        ("82-front-page", 10, "added-9d7f", "who-gains"),
    ] {
        let file = compat_file(&format!("b49450f4/lessons/edits/{slug}.edits.toml"));
        let edits = Edits::from_text(&file).unwrap();
        assert_eq!(edits.to_text(), file);
        let link = Address::parse(&compat_file(&format!("b49450f4/{slug}.link.txt"))).unwrap();
        assert_eq!(Edits::in_address(&link), Ok(Some(edits.without_notes())));

        let edited = original(slug).apply(&edits);
        assert_eq!(edited.errors().count(), 0, "{}", messages(&edited));
        let has_id = |lesson: &Lesson, id: &str| {
            let mut questions = lesson.questions.iter();
            ids(lesson).contains(&id) || questions.any(|question| question.id == id)
        };
        assert!(has_id(&edited.lesson, added), "{slug}");
        assert!(has_id(original(slug).lesson(), skipped), "{slug}");
        assert!(!has_id(&edited.lesson, skipped), "{slug}");

        // Markup divides a text into pieces, so each word is looked up by itself.
        let shown = format!("{:?}", (&edited.lesson, &edited.notes, &edited.lang));
        let contents = toml::from_str(&file).unwrap();
        let texts = texts_in(&contents);
        assert_eq!(texts.len(), count, "{slug}");
        for text in texts {
            for word in text.split(|letter: char| !letter.is_alphanumeric()) {
                let escaped = format!("{word:?}").replace('"', "");
                assert!(shown.contains(&escaped), "{slug} has lost {word}: {text}");
            }
        }
    }
}

#[test]
fn any_copy_reopens_from_its_file_and_from_its_link() {
    for original in ORIGINALS.iter() {
        let editor = randomly_edited(original, 0);
        let edits = editor.edits();
        let text = editor.edits().to_text();
        assert_eq!(Edits::from_text(&text).unwrap().to_text(), text);
        let address = Address::parse(&edits.to_address().unwrap().to_string()).unwrap();
        assert_eq!(Edits::in_address(&address).unwrap().as_ref(), Some(edits));
    }
}

#[test]
fn a_link_has_no_speaker_notes() {
    let mut editor = editor_at("09-bully", "healed");
    let blank = editor.edits().to_link();
    editor.set_text(Field::Notes, "The answer is B.".to_owned());
    assert_eq!(editor.edits().to_link(), blank);
    assert!(editor.edits().to_text().contains("The answer is B."));
}

#[test]
fn no_note_is_in_a_link_wherever_it_was_typed() {
    let edits = Edits::from_text(&compat_file(SAMPLE)).unwrap();
    let mut editor = Editor::new(original("09-bully"), edits);
    let mut count = 0;
    for row in editor.rows() {
        editor.select(row.place);
        if editor.fields().contains(&Field::Notes) {
            editor.set_text(Field::Notes, "Ask Marta.".to_owned());
            count += 1;
        }
    }
    assert!(count > 10);
    assert_eq!(editor.edits().to_text().matches("Marta").count(), count);

    // Search the link's raw bytes, because opening the link could ignore a field that is present.
    let link = editor.edits().to_link().unwrap();
    let (_, body) = link.split_once('.').unwrap();
    let (_, bytes) = decode(&format!("{LINK_VERSION}.{body}")).unwrap();
    let contents = String::from_utf8_lossy(&bytes);
    assert!(contents.contains("Wer führt?"), "{contents}");
    assert!(!contents.contains("Marta"), "{contents}");
}

#[test]
fn a_damaged_or_misplaced_link_says_so() {
    let link = compat_file("v9/link.txt");
    let read = |text: &str| Edits::in_address(&Address::parse(text).unwrap());
    assert_eq!(read(&link[..link.len() - 20]), Err(CopyLinkError::Damaged));
    let moved = link.replace("09-bully", "06-quorums");
    assert_eq!(
        read(&moved),
        Err(CopyLinkError::OtherLesson("09-bully".to_owned()))
    );
    let mut editor = editor_at("09-bully", "healed");
    editor.set_text(Field::Why, "word ".repeat(20_000));
    assert_eq!(editor.edits().to_link(), Err(CopyLinkError::TooLong));
    let draft = editor.edits().to_text();
    assert_eq!(Edits::from_draft(&draft).as_ref(), Ok(editor.edits()));
    assert!(
        Edits::from_text(&draft)
            .unwrap_err()
            .message
            .contains("at most 65536")
    );
}

#[test]
fn a_mistake_in_a_file_is_named_with_its_line() {
    for (old, new, line, expected) in [
        ("format = 9", "format = 10", 1, "newer Faultline"),
        ("format = 9", "", 1, "begins with `format = 9`"),
        (
            "lesson = \"09-bully\"",
            "lesson = \"../x\"",
            1,
            "a lesson's name",
        ),
        ("skip = true", "skp = true", 23, "skp"),
        (
            "skip = true",
            "ask = \"What?\"",
            23,
            "`ask` does not belong in this step",
        ),
        ("skip = true", "answer = \"A\"", 23, "needs `options`"),
        (
            "id = \"overruled\"",
            "id = \"silence\"",
            22,
            "`id` appears twice",
        ),
        ("title = \"Wer führt?\"", "title = “Wer”", 8, "quot"),
    ] {
        let error = Edits::from_text(&compat_file(SAMPLE).replace(old, new)).unwrap_err();
        assert!(
            error.line == line && error.message.contains(expected),
            "{new}: {error}"
        );
    }
}

proptest! {
    #![proptest_config(Config { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() })]

    #[test]
    fn any_text_survives_the_file(text in "[-*_`\\[\\]()<>&#|'\"\\\\ \n\t\0a1é节.]{0,40}") {
        let mut editor = editor_at("09-bully", "healed");
        for field in [Field::Heading, Field::Narration, Field::Why] {
            editor.set_text(field, text.clone());
        }
        prop_assert_eq!(&Edits::from_text(&editor.edits().to_text()).unwrap(), editor.edits());
        prop_assert!(!plain(&editor.edited().lesson.steps[1].say).is_empty());
    }

    #[test]
    fn a_damaged_file_is_refused_or_makes_a_lesson(at in 0..900usize, cut in 0..30usize, filler in "[a-z0-9\"= \n\\[\\]]{0,4}") {
        let mut letters: Vec<_> = compat_file(SAMPLE).chars().collect();
        letters.splice(at..at + cut, filler.chars());
        if let Ok(edits) = Edits::from_text(&String::from_iter(letters)) {
            prop_assert!(!original("09-bully").apply(&edits).lesson.steps.is_empty());
        }
    }
}

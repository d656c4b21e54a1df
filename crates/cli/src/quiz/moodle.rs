//! A quiz as Moodle XML, with a category for each kind.
//!
//! The importer is Moodle's `question/format/xml/format.php`.

use base64::prelude::{BASE64_STANDARD, Engine};
use faultline_view::svg::escaped;

use super::pool::{Item, Pool};
use super::{Quiz, markup};

/// The file name of every question's picture. Moodle keeps each question's files separate.
const PICTURE: &str = "stage.png";

pub fn document(quiz: &Quiz) -> String {
    let mut xml = String::from("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<quiz>\n");
    for pool in &quiz.pools {
        xml += &category(quiz, pool);
        for (item, number) in pool.items.iter().zip(1..) {
            xml += &question(item, &format!("{} ({number})", pool.title));
        }
    }
    xml + "</quiz>\n"
}

/// The category for a pool, which holds the questions that follow it. Moodle merges categories of
/// the same name, so the name includes the quiz's seed and the kind's ID.
fn category(quiz: &Quiz, pool: &Pool) -> String {
    let kind = format!("{} ({}.{})", pool.title, pool.lesson, pool.kind);
    // Double each slash, since a single one begins a subcategory. The space keeps a leading slash
    // from merging with the separator before it.
    let kind = escape_name(&kind).replace('/', "//");
    let space = if kind.starts_with('/') { " " } else { "" };
    let path = format!("$course$/top/Faultline quiz {}/{space}{kind}", quiz.seed);
    format!(
        "<question type=\"category\">\n<category><text>{}</text></category>\n</question>\n",
        escaped(&path)
    )
}

/// Escapes a name, because Moodle strips tags from it and shows the rest as HTML.
fn escape_name(plain: &str) -> String {
    quick_xml::escape::partial_escape(plain).into_owned()
}

fn question(item: &Item, title: &str) -> String {
    let (kind, settings) = if item.unit.is_some() {
        ("numerical", "")
    } else {
        let settings = "<single>true</single>\n<shuffleanswers>false</shuffleanswers>\n\
                        <answernumbering>none</answernumbering>\n";
        ("multichoice", settings)
    };
    let answers: String = (0..item.options.len())
        .map(|index| answer(item, index))
        .collect();
    format!(
        "<question type=\"{kind}\">\n<name><text>{}</text></name>\n\
         <questiontext format=\"html\"><text>{}</text>\n\
         <file name=\"{PICTURE}\" path=\"/\" encoding=\"base64\">{}</file>\n</questiontext>\n\
         <generalfeedback format=\"html\"><text>{}</text></generalfeedback>\n\
         <defaultgrade>1</defaultgrade>\n{settings}{answers}</question>\n",
        escaped(&escape_name(title)),
        escaped(&markup::question(
            item,
            &format!("@@PLUGINFILE@@/{PICTURE}")
        )),
        BASE64_STANDARD.encode(&item.picture.png),
        escaped(&markup::solution(item))
    )
}

fn answer(item: &Item, index: usize) -> String {
    let option = &item.options[index];
    let fraction = if index == item.answer { 100 } else { 0 };
    let (format, text, tolerance) = if item.unit.is_some() {
        (
            "plain_text",
            option.value.clone(),
            "<tolerance>0</tolerance>",
        )
    } else {
        ("html", markup::paragraph(&option.label), "")
    };
    let feedback = option.feedback.as_deref().map(markup::paragraph);
    format!(
        "<answer fraction=\"{fraction}\" format=\"{format}\"><text>{}</text>{tolerance}\
         <feedback format=\"html\"><text>{}</text></feedback></answer>\n",
        escaped(&text),
        escaped(&feedback.unwrap_or_default())
    )
}

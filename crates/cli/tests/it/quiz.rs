//! `faultline quiz`, on a lesson whose texts are full of markup.

use std::collections::BTreeSet;
use std::io::{Cursor, Read};

use base64::prelude::{BASE64_STANDARD, Engine};
use quick_xml::Reader;
use quick_xml::escape::unescape;
use quick_xml::events::Event;
use serde_json::Value;
use zip::ZipArchive;

use crate::common::faultline;
use crate::scratch::{Reply, Scratch};
use crate::site::{fails, succeeds};

const COURSE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/quiz");
const SITE: &str = "https://example.edu/a&b/";
const PNG: &[u8] = b"\x89PNG";

fn call(args: &str) -> std::process::Output {
    let mut all_args = vec!["quiz", "--lessons", COURSE];
    all_args.extend(args.split_whitespace());
    faultline(&all_args)
}

/// Two problems of each of the two kinds.
fn quiz(format: &str, seed: u64) -> Vec<u8> {
    let output = call(&format!(
        "60-bucket --variants 2 --seed {seed} --format {format} --site {SITE}"
    ));
    let notes = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{notes}");
    assert_eq!(notes.contains("Review options"), format == "moodle");
    assert_eq!(notes.lines().count(), usize::from(format == "moodle"));
    output.stdout
}

fn problems(json: &[u8]) -> Vec<Value> {
    let quiz: Value = serde_json::from_slice(json).unwrap();
    quiz["problems"].as_array().unwrap().clone()
}

fn field<'a>(problem: &'a Value, name: &str) -> &'a str {
    problem[name].as_str().unwrap()
}

/// The content of each element whose start tag begins with `start`. Its tags must be balanced.
fn elements<'a>(xml: &'a str, start: &str) -> Vec<&'a str> {
    let mut reader = Reader::from_str(xml);
    let mut found = Vec::new();
    loop {
        match reader.read_event().unwrap() {
            Event::Start(tag) if format!("{}>", &*tag).starts_with(start) => {
                let span = reader.read_to_end(tag.name()).unwrap();
                found.push(&xml[span.start as usize..span.end as usize]);
            }
            Event::Eof => return found,
            _ => {}
        }
    }
}

/// The text that a browser shows for some HTML. Asserts that it has no sequence that a learning
/// platform would interpret.
fn visible_text(html: &str) -> String {
    let pieces: Vec<_> = (html.split('<'))
        .map(|piece| piece.split_once('>').map_or(piece, |(_, text)| text))
        .collect();
    for trigger in ["$$", "@@", "__"] {
        assert!(!pieces.iter().any(|text| text.contains(trigger)), "{html}");
    }
    unescape(&pieces.concat()).unwrap().into_owned()
}

/// Like [`visible_text`], for the HTML in the first element of a name.
fn visible_text_in(xml: &str, name: &str) -> String {
    visible_text(&unescape(elements(xml, name)[0]).unwrap())
}

/// The right answer as a student would type or see it.
fn right_answer(problem: &Value) -> &str {
    let mut options = problem["options"].as_array().unwrap().iter();
    let option = options.find(|option| option["value"] == problem["answer"]);
    option.map_or(field(problem, "answer"), |option| field(option, "label"))
}

#[test]
fn a_seed_gives_the_same_bytes_and_another_gives_other_problems() {
    for format in ["json", "html", "moodle", "qti"] {
        assert!(quiz(format, 7) == quiz(format, 7), "{format}");
    }
    assert_ne!(problems(&quiz("json", 7)), problems(&quiz("json", 8)));
}

#[test]
fn no_problem_is_repeated_even_if_a_kind_runs_out() {
    let problems = problems(&call("60-bucket --variants 36 --format json").stdout);
    let questions: BTreeSet<_> = problems
        .iter()
        .map(|problem| field(problem, "ask"))
        .collect();
    assert_eq!(questions.len(), 72);
    for problem in &problems {
        let tokens = format!(" {} tokens", field(problem, "answer"));
        assert!(field(problem, "ask").contains(&tokens), "{problem}");
        let lesson = field(problem, "lesson");
        let kind = field(problem, "kind");
        assert!(
            field(problem, "link").starts_with(&format!("#/practice?problem={lesson}.{kind}."))
        );
    }
    let reply = Reply::from(call("60-bucket --variants 37 --format json"));
    assert_eq!(reply.out, "");
    fails(
        reply,
        2,
        "\"number\" of 60-bucket ran out of different problems after 36",
    );
}

#[test]
fn a_quiz_that_cannot_be_written_is_refused() {
    for (args, cause) in [
        ("60-bucket --variants 0", "1000"),
        ("60-bucket --variants 1001", "1000"),
        ("01-nodes", "has no practice problems; allowed: 60-bucket"),
        ("60-buckets", "is not a lesson"),
        ("60-bucket 60-bucket", "named twice"),
        ("60-bucket --key", "--seed"),
        ("60-bucket --site example.edu", "https://"),
        ("60-bucket --out nowhere/quiz.html", "does not exist"),
    ] {
        fails(call(args).into(), 2, cause);
    }
    let scratch = Scratch::new("quiz-limit");
    let large = scratch.call("quiz 04-rate-limiting 05-sharding --variants 1000");
    fails(large, 2, "the limit is 5000");
    let reply =
        succeeds(scratch.call("quiz 04-rate-limiting --variants 1 --format moodle --out q.xml"));
    assert!(
        reply.out.is_empty() && reply.err.contains("--site"),
        "{reply:?}"
    );
    // A picture in Base64 may spell "href" by chance, but it has no spaces.
    assert!(!scratch.read("q.xml").contains(" href"));
}

#[test]
fn each_paper_has_one_problem_of_each_kind_and_only_the_key_has_answers() {
    let papers = String::from_utf8(quiz("html", 7)).unwrap();
    assert!(!papers.contains("Seed") && !papers.contains("Answer:"));
    let keys = call(&format!(
        "60-bucket --variants 2 --seed 7 --key --site {SITE}"
    ))
    .stdout;
    let html = papers + str::from_utf8(&keys).unwrap();
    let html = html.replace('\u{a0}', " ");
    let parts: Vec<_> = html.split("<article").skip(1).collect();
    assert_eq!(parts.len(), 4);
    for (index, problem) in problems(&quiz("json", 7)).iter().enumerate() {
        let [paper, key] = [parts[index % 2], parts[2 + index % 2]];
        let has =
            |part: &str, name| part.contains(&faultline_view::svg::escaped(field(problem, name)));
        assert!(has(paper, "ask") && !has(paper, "working") && !has(paper, "link"));
        assert!(has(key, "working") && has(key, "link"));
        assert_eq!(paper.matches("data:image/png").count(), 2);
    }
}

#[test]
fn moodle_gets_a_category_for_each_kind_and_marks_the_right_answer() {
    let xml = String::from_utf8(quiz("moodle", 7)).unwrap();
    let paths = elements(&xml, "category>").into_iter();
    let paths: Vec<_> = paths.map(|path| visible_text_in(path, "text>")).collect();
    assert_eq!(
        paths,
        [
            "$course$/top/Faultline quiz 7/Reads//writes & <b> (60-bucket.number)",
            "$course$/top/Faultline quiz 7/ //Who is \"right\"? (60-bucket.choice)"
        ]
    );
    let kinds = ["numerical", "multichoice"];
    let questions = kinds.map(|kind| elements(&xml, &format!("question type=\"{kind}\"")));
    assert_eq!(questions.each_ref().map(Vec::len), [2, 2]);
    for (question, problem) in questions.concat().iter().zip(problems(&quiz("json", 7))) {
        let part = |start| elements(question, start)[0];
        assert!(visible_text_in(part("questiontext"), "text>").starts_with(field(&problem, "ask")));
        assert!(
            BASE64_STANDARD
                .decode(part("file"))
                .unwrap()
                .starts_with(PNG)
        );
        let right = elements(question, "answer fraction=\"100\"");
        assert_eq!(right.len(), 1);
        assert_eq!(visible_text_in(right[0], "text>"), right_answer(&problem));
        assert!(
            visible_text_in(part("generalfeedback"), "text>").contains(field(&problem, "working"))
        );
        let link = field(&problem, "link").replace('&', "&amp;amp;");
        assert!(
            part("generalfeedback").contains(&link) && !part("questiontext").contains("problem=")
        );
        let mistake_feedback = field(&problem["mistakes"][0], "feedback");
        let feedback = elements(question, "feedback");
        assert!(
            feedback
                .iter()
                .any(|feedback| visible_text_in(feedback, "text>") == mistake_feedback)
        );
    }
}

#[test]
fn canvas_gets_a_group_for_each_kind_and_no_mistake_earns_marks() {
    let mut zip = ZipArchive::new(Cursor::new(quiz("qti", 7))).unwrap();
    let mut read = |path: &str| {
        let mut bytes = Vec::new();
        zip.by_name(path).unwrap().read_to_end(&mut bytes).unwrap();
        bytes
    };
    let manifest = String::from_utf8(read("imsmanifest.xml")).unwrap();
    let files = manifest.split("<file href=\"").skip(1);
    let files: Vec<_> = files.map(|rest| rest.split('"').next().unwrap()).collect();
    let [xml, settings] = [0, 1].map(|index| String::from_utf8(read(files[index])).unwrap());
    assert_eq!(
        elements(&settings, "title>"),
        ["Quiz: Buckets &amp; &lt;bursts&gt;"]
    );
    assert_eq!(elements(&settings, "hide_results>"), ["always"]);
    assert_eq!(elements(&settings, "show_correct_answers>"), ["false"]);
    let groups = elements(&xml, "section ident=\"faultline");
    assert_eq!((groups.len(), files.len()), (2, 6));
    for group in groups {
        assert_eq!(elements(group, "selection_number>"), ["1"]);
        assert_eq!(elements(group, "item ").len(), 2);
    }
    let items = elements(&xml, "item ").into_iter().zip(&files[2..]);
    for ((item, picture), problem) in items.zip(problems(&quiz("json", 7))) {
        assert!(visible_text_in(item, "mattext").starts_with(field(&problem, "ask")));
        assert!(item.contains(picture) && read(picture).starts_with(PNG));
        let scoring = elements(item, "respcondition continue=\"No\"");
        assert_eq!(scoring.len(), 1);
        let right = elements(scoring[0], "varequal")[0];
        if problem["unit"].is_null() {
            let label = elements(item, &format!("response_label ident=\"{right}\""))[0];
            assert_eq!(visible_text_in(label, "mattext"), right_answer(&problem));
        } else {
            assert_eq!(elements(item, "varequal"), [right_answer(&problem)]);
        }
        let feedback = elements(item, "itemfeedback");
        assert!(visible_text_in(feedback[0], "mattext").contains(field(&problem, "working")));
        assert!(
            visible_text_in(feedback[1], "mattext")
                .contains(field(&problem["mistakes"][0], "feedback"))
        );
    }
}

#[test]
fn by_default_the_seed_is_secret_and_is_printed_for_the_instructor() {
    let [first, second] = [(); 2].map(|()| Reply::from(call("60-bucket --format json")));
    let seed = &first.json()["seed"];
    assert_ne!(*seed, second.json()["seed"]);
    assert!(
        first.err.contains(&format!("The seed is {seed}.")),
        "{first:?}"
    );
    let again = call(&format!("60-bucket --format json --seed {seed}"));
    assert_eq!(Reply::from(again).out, first.out);
}

#[test]
#[cfg(unix)]
fn a_failed_write_leaves_the_earlier_file_and_nothing_else() {
    let scratch = Scratch::new("quiz-full-disk");
    scratch.write("quiz.html", "Last week's quiz");
    let program = env!("CARGO_BIN_EXE_faultline");
    let quiz = format!("'{program}' quiz --lessons '{COURSE}' 60-bucket --out quiz.html");
    let reply = scratch.shell(&format!("trap '' XFSZ; ulimit -f 5; {quiz}"));
    fails(reply, 2, "cannot write quiz.html");
    assert_eq!(scratch.read("quiz.html"), "Last week's quiz");
    assert_eq!(scratch.shell("ls -A").out, "quiz.html\n");

    let private = format!("chmod 600 quiz.html; {quiz}; ls -l quiz.html");
    assert!(scratch.shell(&private).out.starts_with("-rw-------"));
    assert!(scratch.read("quiz.html").contains("Paper 4"));
}

//! An instructor's words reach students as they were typed.

use faultline_lesson::parser::{Diagnostics, Source, prose, snippet};
use faultline_lesson::{Block, Inline, plain, sentences};
use faultline_saved_work::edits::{Editor, Field, Place};
use faultline_session::exports::html;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};

use crate::edits::{edited, editor_at, messages};

const ARITHMETIC: [&str; 13] = [
    "2*4*10 dollars",
    "2**10 = 1024 y 2**20",
    "a*b and c*d, or 2 * 4 * 10 and 2 ** 8",
    "n*(n-1)*2, (a+b)*(c+d)*e and |S|*2*|T|",
    "x**n + y**n, 2**-3 or 2**(n-1)",
    "α*β*γ, 50%*2*3 and ٢*٤*١٠",
    "节点数*副本数*10，即2**10或2**20",
    "snake_case_name, x_1 + x_2 and max_lag",
    "p* and q*, *.txt or *.md",
    "COUNT(*) or SUM(*), and “*” or “*”",
    "5!*n*m and 2€*a*b",
    "sensor/*/temp and room/*/humidity, n′*m*k",
    "总数是副本数*N + 分片数*M条",
];
const OTHER_SIGNS: [&str; 7] = [
    "n < 100 & f > 2, a<b and c>d, List<Node>, <key:value>",
    "R&D; &lt; &amp; &copy; &#65;",
    r"C:\temp\new, \\server\share, \n and \{a\} \ b",
    r"50\% of \[1, 2\] ends in \",
    "__init__, __name__ and __init_subclass__",
    "需要___轮，___个",
    "[1]: Lamport",
];

fn editor_with(field: Field, text: &str) -> Editor {
    let mut editor = editor_at("09-bully", "silence");
    editor.set_text(field, text.to_owned());
    editor
}

fn step(editor: &Editor) -> &faultline_lesson::Step {
    editor.previewed_step()
}

/// Parses a text as the introduction of a `lesson.md`.
fn parse_as_lesson_intro(text: &str) -> Vec<Block> {
    let source = Source { path: "", text };
    prose::read(&source, &Default::default(), &mut Diagnostics::default()).intro
}

#[test]
fn symbols_survive_in_every_field_and_in_an_exported_lesson() {
    for text in ARITHMETIC.into_iter().chain(OTHER_SIGNS) {
        let typed = vec![Inline::Text(text.to_owned())];
        let paragraph = [Block::Paragraph(typed.clone())];
        let fields = [
            Field::Heading,
            Field::Narration,
            Field::Feedback,
            Field::Why,
            Field::Notes,
        ];
        let mut editor = editor_at("09-bully", "silence");
        for field in fields {
            editor.set_text(field, text.to_owned());
        }
        let step = step(&editor);
        assert_eq!(messages(editor.edited()), "", "{text}");
        assert_eq!(step.event, text);
        assert_eq!([&step.say, &step.feedback], [&typed; 2]);
        assert_eq!(step.why, paragraph);
        assert_eq!(editor.edited().notes[0].notes, paragraph);
        assert_eq!(parse_as_lesson_intro(&snippet::for_file(text)), paragraph);
    }
    for text in ARITHMETIC {
        assert_eq!(
            html::blocks(&parse_as_lesson_intro(text)).replace('\u{a0}', " "),
            format!("<p>{text}</p>")
        );
    }
}

#[test]
fn emphasis_works_beside_arithmetic_and_in_any_script() {
    for (text, expected) in [
        ("**2*4*10** or *a*b*", "[2*4*10] or {a*b}"),
        (
            "**2**10 = 1024** and **x**n**.",
            "[2**10 = 1024] and [x**n].",
        ),
        (
            "Two **node**s, **push**-pull, 2**10",
            "Two [node]s, [push]-pull, 2**10",
        ),
        (
            "***so*** **a (*b*)** **c *d*** __e f__ _g_",
            "{[so]} [a ({b})] [c {d}] [e f] {g}",
        ),
        (
            "注意**“推送”**很慢，**拉取**快",
            "注意[“推送”]很慢，[拉取]快",
        ),
        (
            "第**3**轮**很慢。**用Raft**《论文》**和*foo*吧",
            "第[3]轮[很慢。]用Raft[《论文》]和{foo}吧",
        ),
        ("这叫做*法定人数*。", "这叫做{法定人数}。"),
        (
            "The **write**-ahead log (**`wal`**), a **read**-only one (**“a”**)",
            "The [write]-ahead log ([<code>wal</code>]), a [read]-only one ([“a”])",
        ),
        ("هذه و**«العقدة»**تتنحى", "هذه و[«العقدة»]تتنحى"),
        (
            r"\*a\* \\**b** `2*3 \\` **c**",
            r"*a* \[b] <code>2*3 \\</code> [c]",
        ),
    ] {
        let mut found = html::inlines(&step(&editor_with(Field::Narration, text)).say);
        for (tag, sign) in [
            ("<strong>", "["),
            ("</strong>", "]"),
            ("<em>", "{"),
            ("</em>", "}"),
            ("\u{a0}", " "),
        ] {
            found = found.replace(tag, sign);
        }
        assert_eq!(found, expected);
        assert_eq!(
            messages(editor_with(Field::Narration, text).edited()),
            "",
            "{text}"
        );
    }
}

#[test]
fn a_links_address_keeps_its_signs() {
    let to = "https://example.org/__init__/a*b*c?x=1&y=2";
    for text in [
        format!("[2*4*10]({to})"),
        format!("[R&D](<{to}>)"),
        format!("<{to}>"),
    ] {
        let read = snippet::paragraph(&text, &[]).unwrap();
        assert!(
            matches!(&read[..], [Inline::Link { to: found, .. }] if found == to),
            "{text}: {read:?}"
        );
    }
}

#[test]
fn markup_that_will_not_work_gets_a_warning() {
    for (field, text, expected) in [
        (Field::Narration, r"It takes $O(\log n)$ rounds.", "LaTeX"),
        (Field::Why, r"- **So \(n^2\)** it is", "LaTeX"),
        (Field::Heading, "With $$n$$ nodes", "LaTeX"),
        (Field::Narration, "It costs $5, or $5-$10 (20$ or 30$).", ""),
        (Field::Feedback, "It is <b>down</b>.", "HTML"),
        (Field::Notes, "It is ~~up~~ down.", "Strikethrough"),
        (Field::Narration, "Either:\n- up\n- down", "one paragraph"),
        (Field::Narration, "这是**推送方式", "will see **"),
        (Field::Narration, "这是*重要*的", "use ** instead"),
        (Field::Heading, "Node **3** is down", "cannot have bold"),
        (Field::Options, "`leader`", "cannot have bold"),
    ] {
        let mut editor = editor_at("09-bully", "silence");
        match field {
            Field::Options => editor.set_option(0, text.to_owned()),
            _ => editor.set_text(field, text.to_owned()),
        }
        let found: Vec<_> = editor.problems(Some(field)).collect();
        assert_eq!(
            found.len(),
            usize::from(!expected.is_empty()),
            "{text}: {found:?}"
        );
        assert!(
            messages(editor.edited()).contains(expected),
            "{text}: {found:?}"
        );
        assert_eq!(editor.edited().errors().count(), 0);
    }
}

#[test]
fn arabic_runs_from_right_to_left_even_after_a_latin_name() {
    for (text, mark) in [
        ("Raft ينتخب قائدًا!", "\u{200f}"),
        ("ينتخب Raft قائدًا!", ""),
        ("The word for node is عقدة.", ""),
    ] {
        let mut editor = editor_with(Field::Narration, text);
        editor.set_text(Field::Heading, text.to_owned());
        editor.set_text(Field::Why, text.to_owned());
        editor.set_option(0, text.to_owned());
        let step = step(&editor);
        let found = [
            &plain(&step.say),
            &step.event,
            &step.why[0].plain(),
            &step.options[0],
        ];
        assert_eq!(found, [&format!("{mark}{text}"); 4]);
    }
}

#[test]
fn the_editor_shows_the_question_for_phones_and_blank_lines_correct_it() {
    let question = |editor: &Editor| editor.phone_question().unwrap();
    let editor = editor_with(
        Field::Narration,
        "Look. Take N = 5. Who gives way\nin Fig. 2?\n\n",
    );
    assert_eq!(
        question(&editor),
        ("Who gives way in Fig. 2?".to_owned(), false)
    );
    let mut editor = editor_with(
        Field::Narration,
        "Look.\n\nTake **N** = 5. Who leads?\n \nThink.",
    );
    assert_eq!(
        question(&editor),
        ("Take N = 5. Who leads?".to_owned(), false)
    );
    let narration = "Look. Take N = 5. Who leads? Think.";
    assert_eq!(plain(&step(&editor).say).replace('\n', " "), narration);
    editor.ask_whole_narration();
    assert_eq!(question(&editor), (narration.to_owned(), true));
    let linked =
        faultline_saved_work::edits::Edits::in_address(&editor.edits().to_address().unwrap());
    assert_eq!(linked.unwrap().as_ref(), Some(editor.edits()));
}

#[test]
fn a_prediction_that_loses_its_result_gets_a_warning() {
    let added = "[[steps]]\nid = 'mine'\nadded = true\nafter = 'middle'\nheading = 'Mine'\nnarration = 'Look.'\n";
    let own_run = format!("{added}run = {{ seed = 3, at = '2s' }}");
    let skipped = "[[steps]]\nid = 'push-pull'\nskip = true\n";
    let unasked = format!("{skipped}[[steps]]\nid = 'middle'\noptions = []");
    for (entries, warned) in [
        (&*own_run, &["mine", "middle"][..]),
        (skipped, &["push-pull", "middle"]),
        (added, &[]),
        (&unasked, &[]),
    ] {
        let edited = edited("08-gossip", entries);
        let found: Vec<_> = edited
            .problems
            .iter()
            .map(|problem| &problem.place)
            .collect();
        let expected: Vec<_> = warned
            .iter()
            .map(|id| Place::Step((*id).to_owned()))
            .collect();
        assert_eq!(found, Vec::from_iter(&expected), "{}", messages(&edited));
        assert_eq!(edited.errors().count(), 0);
    }
}

proptest! {
    #![proptest_config(Config { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() })]

    #[test]
    fn arithmetic_is_never_markup(text in r"(([0-9]{1,2}|[a-zα]|\([a-z]\+1\))(\*|\*\*| \* |/| and |, )){1,8}[0-9n]") {
        let typed = vec![Inline::Text(text.clone())];
        prop_assert_eq!(&snippet::paragraph(&text, &[]).unwrap(), &typed);
        prop_assert_eq!(parse_as_lesson_intro(&text), [Block::Paragraph(typed)]);
        let bold = snippet::paragraph(&format!("So **{text}**."), &[]).unwrap();
        prop_assert_eq!(&bold[1], &Inline::Strong(vec![Inline::Text(text)]));
    }

    #[test]
    fn no_internal_placeholder_character_reaches_a_reader(text in "([-*_`\\[\\]()<>&#|:\\\\ \n\u{1}\u{7}a1节“”]|\\*\\*|\n\n|    ){0,30}") {
        let typed = snippet::blocks(&text, &[]).unwrap_or_default();
        for blocks in [typed, parse_as_lesson_intro(&text)] {
            let shown = format!("{blocks:?}");
            prop_assert!(!shown.contains("\\u{"), "{shown}");
        }
    }

    #[test]
    fn splitting_sentences_loses_nothing(text in "([.?!。？؟“”() \na1A节د]|Fig|\\. ){0,30}") {
        let all = sentences::split(&[Inline::Text(text.clone())]);
        prop_assert_eq!(plain(&all.concat()), text);
    }
}

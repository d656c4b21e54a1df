use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

use super::*;

fn read(bytes: &[u8]) -> Result<KeyFile, KeyFileError> {
    parse(&text_of(bytes)?)
}

fn utf16(text: &str, unit: fn(u16) -> [u8; 2]) -> Vec<u8> {
    let marked = format!("\u{feff}{text}");
    marked.encode_utf16().flat_map(unit).collect()
}

#[test]
fn keys_stay_text() {
    let keys = [
        "007", "7", "1e5", "=A1", "<b>", "a, b", "a,", "5\"", "#1", "É", "é",
    ];
    let file = parse(&keys.join("\n\n")).unwrap();
    assert_eq!(file.keys, keys);
    assert_eq!(file.notes, [""; 0]);
}

#[test]
fn every_change_or_doubt_has_a_note() {
    for (text, keys, note) in [
        ("a\nb\na", ["a", "b"], "1 repeated key was counted once."),
        (
            "a\nb\na\nb",
            ["a", "b"],
            "2 repeated keys were counted once.",
        ),
        (" a\n\t\nb\t\t", ["a", "b"], "White space around 2 keys"),
        (
            "\"a,\"\"\"\n\"\"\nb",
            ["a,\"", "b"],
            "Quotation marks around 1 key",
        ),
        ("a,,\n,,\nb,,", ["a", "b"], "The commas of empty columns"),
        ("sep=,\na\nb", ["a", "b"], "Lines such as “sep=,”"),
        ("```\na\nb\n```", ["a", "b"], "Lines such as “```”"),
        (";a\n;b", ["a", "b"], "The semicolons of empty columns"),
        ("\"a\nb\"", ["\"a", "b\""], "Line 1 has an unclosed"),
        ("Email\nb", ["Email", "b"], "The first line, “Email”, was"),
        (
            "a,1\n\"b\",\"2\"",
            ["a,1", "\"b\",\"2\""],
            "Each whole line",
        ),
    ] {
        let file = parse(text).unwrap();
        assert_eq!(file.keys, keys);
        assert!(
            matches!(&file.notes[..], [only] if only.starts_with(note)),
            "{file:?}"
        );
    }
}

#[test]
fn other_files_are_refused_with_their_cause() {
    let long = format!("a\n{}", "é".repeat(KEY_CHARS_MAX + 1));
    for (bytes, cause) in [
        (&b""[..], "there are no keys"),
        (b"\xEF\xBB\xBF \r\n,,\r\n", "there are no keys"),
        (b"PK\x03\x04\x14\0", ".xlsx"),
        (b"\x89PNG\r\n\x1A\n\0\0", "binary"),
        (b"\0\0\0", "binary"),
        (b"a\ncaf\xE9", "line 2 is neither UTF-8"),
        (b"a\n\nb\tc", "line 3 has several columns"),
        (b"a\x1B[2J", "line 1 has the control character U+001B"),
        (long.as_bytes(), "line 2 has more than 1,000 characters"),
        (&vec![b'\n'; BYTES_MAX + 1], "more than 32 MB"),
    ] {
        let error = read(bytes).unwrap_err().to_string();
        assert!(error.contains(cause), "{error}");
    }
}

#[test]
fn the_limit_counts_different_keys() {
    let full: String = (0..KEYS_MAX).map(|key| format!("{key}\n")).collect();
    assert_eq!(parse(&format!("{full}0")).unwrap().keys.len(), KEYS_MAX);
    assert_eq!(
        parse(&format!("{full}x")),
        Err(KeyFileError::TooMany(KEYS_MAX + 1))
    );
}

#[test]
fn a_column_is_found_in_every_dialect() {
    for text in [
        "id,email\n1,a@x\n2,b@x",
        "\u{feff}id;email\r\n1,5;a@x\r\n2,5;b@x\r\n",
        "id\temail\n1, 2\ta@x\n3, 4\tb@x",
        "sep=;\nid;Email\n\n1;a@x\n;\n2;b@x",
        "Members,,\n,,\nid,email,\n1,a@x,\n2,b@x,",
        "Members\nid,email\n1,a@x\n2,b@x",
        "\"id\", email\n\"1,\n\"\"\", \"a@x\"\n2, b@x",
        ",email\n0,a@x\n1,\n2,b@x\n3,a@x",
        "id,email\n1,a@x\n\u{feff}id,email\n2,b@x",
    ] {
        let table = Table::new(text);
        assert!(table.has_several_columns(), "{text}");
        for name in ["email", "2"] {
            let keys = table.keys_named(name).map(|file| file.keys);
            assert_eq!(keys.unwrap(), ["a@x", "b@x"], "{text}");
        }
    }
}

#[test]
fn a_plain_list_is_not_read_as_a_table() {
    for text in [
        "a\nb",
        "a,\nb,",
        "a\n\tb\nc",
        "a, b\nc\nd",
        "\"a,b\"\n\"c,d\"",
        "a,b",
        "",
    ] {
        assert!(!Table::new(text).has_several_columns(), "{text}");
    }
    let keys = Table::new("email\na, b\nc\nd")
        .keys_named("email")
        .unwrap()
        .keys;
    assert_eq!(keys, ["a, b", "c", "d"]);
}

#[test]
fn a_table_says_which_rows_it_used() {
    let table = Table::new("1,ada\n2,\n3,grace,hopper");
    let file = table.keys_named("2").unwrap();
    assert_eq!(file.keys, ["ada", "grace"]);
    let notes = file.notes.join(" ");
    for words in [
        "from the first line",
        "1 row has nothing",
        "Line 3 has more cells",
    ] {
        assert!(notes.contains(words), "{notes}");
    }
    let [first, second, ..] = &table.columns(true)[..] else {
        panic!("too few columns");
    };
    assert_eq!((&*first.name, &*second.name), ("1", "ada"));
    assert_eq!(first.examples, ["2", "3"]);
    let beneath_keys = Table::new(&with_paste("a\nb", "id\tto\n1\tc", ""));
    let notes = beneath_keys.keys(0, true).unwrap().notes.join(" ");
    assert!(notes.contains("leaves out 2 lines above"), "{notes}");
}

#[test]
fn a_column_that_cannot_be_read_is_refused() {
    for (text, name, cause) in [
        (
            "id,to\n1,a",
            "from",
            "the columns are 1 (“id”) and 2 (“to”)",
        ),
        ("id,to\n1,a", "3", "there is no column “3”"),
        ("id,ID\n1,a", "id", "several columns are headed “id”"),
        ("id,to\n1,\n2,", "to", "column 2 has no keys"),
        ("id,to\n0,z\n\n1,\"a\n2,b", "id", "line 4 has an unclosed"),
        ("id,to\n1,\"a\nb\"", "to", "on line 2 has a line break"),
        ("id,to\n1,a\tb", "to", "on line 2 has a tab"),
        ("", "id", "there are no keys"),
    ] {
        let error = Table::new(text).keys_named(name).unwrap_err().to_string();
        assert!(error.contains(cause), "{error}");
    }
}

#[test]
fn a_paste_keeps_the_keys_around_it() {
    let keys = parse(&with_paste("a\nb", "c\r\nd", "e\n")).unwrap().keys;
    assert_eq!(keys, ["a", "b", "c", "d", "e"]);
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: faultline_testing::seeds(200, 20_000).count() as u32,
        rng_seed: RngSeed::Fixed(1),
        ..ProptestConfig::default()
    })]

    #[test]
    fn a_column_survives_however_it_is_saved(
        cells in prop::collection::vec(("[0 ,;\"é]{0,2}[k鍵🔑][0 ,;\"']{0,2}", any::<bool>()), 1..20),
        newline in select(&["\n", "\r\n", "\r"][..]),
        padding in select(&["", ",", ";;", "\t"][..]),
        rows_per_key in 1..3usize,
        encoding in 0..4,
    ) {
let mut keys = Vec::new();
let mut text = String::new();
        for (key, is_quoted) in cells {
            if is_quoted || key.contains([' ', ',', ';', '"']) {
                text += &format!("\"{}\"", key.replace('"', "\"\""));
            } else {
                text += &key;
            }
            text += &format!("{padding}{newline}").repeat(rows_per_key);
            if !keys.contains(&key) {
                keys.push(key);
            }
        }
        let bytes = match encoding {
            0 => utf16(&text, u16::to_le_bytes),
            1 => utf16(&text, u16::to_be_bytes),
            2 => format!("\u{feff}{text}").into_bytes(),
            _ => text.into_bytes(),
        };
        prop_assert_eq!(read(&bytes).map(|file| file.keys), Ok(keys));
    }

    #[test]
    fn a_table_gives_back_its_column(
        rows in prop::collection::vec(("[a ,;\"\n]{0,4}", "[k鍵🔑][0 ,;\"]{0,3}k"), 1..20),
        separator in select(&[",", ";", "\t"][..]),
        newline in select(&["\n", "\r\n", "\r"][..]),
    ) {
        let cell = |text: &str| {
            if text.contains(['"', '\n']) || text.contains(separator) {
                format!("\"{}\"", text.replace('"', "\"\""))
            } else {
                text.to_owned()
            }
        };
let mut keys = Vec::new();
let mut text = format!("note{separator}key{newline}");
        for (note, key) in rows {
            text += &format!("{}{separator}{}{newline}", cell(&note), cell(&key));
            if !keys.contains(&key) {
                keys.push(key);
            }
        }
        prop_assert_eq!(Table::new(&text).keys_named("key").map(|file| file.keys), Ok(keys));
    }

    #[test]
    fn any_text_is_read_as_a_table_or_refused(text in "[aé1 ,;\t\"\r\n\u{feff}]{0,30}") {
        let table = Table::new(&text);
        for has_headings in [false, true] {
            for column in table.columns(has_headings) {
                if let Ok(file) = table.keys(column.index, has_headings) {
                    prop_assert!(file.keys.iter().all(|key| check(key, 1).is_ok()));
                }
            }
        }
    }
}

#[test]
fn a_sparse_column_does_not_make_the_first_rows_a_title() {
    let table = Table::new("email,\na@x.com,\nb@x.com,\nc@x.com,vip\nd@x.com,");
    assert_eq!(table.keys_named("email").unwrap().keys.len(), 4);
}

#[test]
fn lines_that_stray_quotation_marks_join_get_a_note() {
    let table = Table::new("1,a@x.com,\"5 disk\n2,b@x.com,foo\n3,c@x.com,3\" disk\n4,d@x.com,bar");
    let notes = table.keys_named("2").unwrap().notes.join(" ");
    assert!(notes.contains("on line 1 joins several lines"), "{notes}");
}

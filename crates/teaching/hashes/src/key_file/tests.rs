use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

use super::*;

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
        let (mut keys, mut text) = (Vec::new(), String::new());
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
}

use std::fs;

use faultline_studio::design::{Design, EXAMPLES, Item, Kind};

use crate::design::{SMALL, small};

#[test]
fn every_example_is_listed_and_canonical_and_has_a_note() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../examples/studio");
    assert_eq!(fs::read_dir(folder).unwrap().count(), EXAMPLES.len());
    for example in EXAMPLES {
        let design = example.design();
        assert_eq!(design.to_toml(), example.text.replace('\r', ""));
        assert!(design.note.ends_with('.'), "{}", example.name);
    }
}

#[test]
fn a_file_is_read_alike_however_it_was_saved() {
    let text = SMALL.replace("Shop", "Ann’s café");
    let expected = Design::parse(&text);
    assert!(expected.is_ok());
    for saved in [
        format!("\u{feff}{text}"),
        format!("```toml\n{text}```\n"),
        text.replace('\n', "\r\n"),
        text.replace('\n', "\r"),
        text.replace('\n', "  \n\t"),
        text.replace(" = ", "\u{a0}=\u{a0}"),
        text.replace("= \"", "= “").replace('"', "”"),
        text.replace("= \"", "= „").replace('"', "“"),
        text.replace("= \"", "= ‘").replace('"', "’"),
        text.replace("service", "Service"),
        text.replace("to = \"A\"", "to = \"Database A\""),
        text.trim_end().to_owned(),
    ] {
        assert_eq!(Design::read(saved.as_bytes()), expected, "{saved}");
        for order in [u16::to_le_bytes, u16::to_be_bytes] {
            let marked = format!("\u{feff}{saved}");
            let bytes: Vec<_> = marked.encode_utf16().flat_map(order).collect();
            assert_eq!(Design::read(&bytes), expected, "{saved}");
        }
    }
    assert_eq!(
        Design::read(b"format = 6\n# caf\xe9").unwrap_err().line,
        Some(2)
    );
}

#[test]
fn inline_tables_and_other_spellings_of_values_are_read() {
    let text = r#"format = 6
        connection = [{from = "users", to = "Shop", timeout = "250 ms"}, {from = "Shop", to = "A"}]
        part = [
            {name = "Users", kind = "clients", rate = 1_000, writes = "30%"},
            {name = "Shop", kind = "service", workers = 10.0, idempotency = "on"},
            {name = "A", kind = "database"},
        ]"#;
    let expected = small().with_parameters(&[
        ("Users.Shop.timeout", "250ms"),
        ("Users.rate", "1000"),
        ("Users.writes", "30"),
        ("Shop.workers", "10"),
        ("Shop.idempotency", "true"),
    ]);
    assert_eq!(Design::parse(text).unwrap(), expected.unwrap());
}

#[test]
fn comments_stay_with_their_lines_through_edits() {
    let commented = SMALL
        .replace(
            "format = 6",
            "# Ours\nformat = 6\ntitle = \"Plan #2\" # a # b",
        )
        .replace(
            "[[part]]\nname = \"A\"",
            "# The data\n# lives here\n[[part]] # old\nname = \"A\"",
        )
        .replace(
            "\"service\"",
            "\"service\"\n# Measured\nworkers = 4 # in May",
        )
        + "\n# The end\n";
    let design = Design::parse(&commented).unwrap();
    assert_eq!(design.to_toml(), commented);
    let (design, cache) = design.add(Kind::Cache).unwrap();
    let design = design
        .rename(1, "Till")
        .unwrap()
        .set(Item::Part(1), "workers", "8")
        .unwrap();
    let expected = commented.replace("Shop", "Till").replace("= 4", "= 8");
    assert_eq!(design.remove(cache).unwrap().to_toml(), expected);
}

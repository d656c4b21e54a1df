//! Links: runs survive a round trip, old links stay readable, and each error has its own message.

use faultline_run::{
    LinkError, MAX_COMMANDS, MAX_LINK_CHARS, MAX_TIME_NS, Pane, Panes, Run, TimedCommand,
};
use faultline_session::sharing::{Address, AddressError};
use faultline_testing::seeds;

use crate::fuzz::{Random, any_run};
use crate::tiny::{commands, pairs};

fn sample() -> Run {
    Run {
        lesson: "05-sharding".into(),
        params: pairs(&[("virtual_nodes", "200")]),
        commands: commands(&[(2_000_000_000, "add"), (4_000_000_000, "crash B")]),
        at: 5_000_000_000,
        step: "add-node".into(),
        ..Run::of_system("sharding", 42)
    }
}

#[test]
fn every_run_comes_back_from_its_link() {
    for seed in seeds(500, 2_000) {
        let random = &mut Random::new(seed);
        let run = any_run(random);
        let code = run.to_link().expect("within the limits");
        assert_eq!(Run::from_link(&code).as_ref(), Ok(&run));
        let address = Address::of_run(&run, seed % 2 == 0).expect("within the limits");
        let url = address.on("https://example.org/faultline/#/old");
        assert_eq!(Run::from_link(&url).as_ref(), Ok(&run));
        let parsed = Address::parse(&url).expect("our own address");
        assert_eq!(parsed, address);
        assert_eq!(parsed.run(), Ok(Some(run)));
    }
}

/// Links that have been shared must stay readable. Each line of `links.txt` is a code, a space, and
/// the run as JSON. Never change a line; add one for each new format.
#[test]
fn pinned_links_stay_readable() {
    let lines = include_str!("../links.txt").lines();
    let lines: Vec<&str> = lines.filter(|line| !line.starts_with('#')).collect();
    assert!(lines.len() >= 2, "links were removed from links.txt");
    for line in lines {
        let (code, json) = line.split_once(' ').expect("a code and a run");
        let run: Run = serde_json::from_str(json).expect("a run as JSON");
        assert_eq!(Run::from_link(code), Ok(run), "{code}");
    }
}

#[test]
fn a_run_is_found_in_whatever_was_copied() {
    let run = sample();
    let code = run.to_link().expect("within the limits");
    for text in [
        code.clone(),
        format!("  {code}\n"),
        format!("<https://example.org/f/#/05-sharding?run={code}>"),
        format!("\"#/05-sharding?embed&run={code}\","),
        format!("#/05-sharding?run={code}&embed"),
        format!("?run={code}"),
        format!("run={code}"),
    ] {
        assert_eq!(Run::from_link(&text).as_ref(), Ok(&run), "{text}");
    }
}

#[test]
fn a_typical_link_is_short() {
    let code = sample().to_link().expect("within the limits");
    assert!(code.len() < 220, "{} characters: {code}", code.len());
}

/// Packs any bytes as a code.
fn pack(bytes: &[u8]) -> String {
    use base64::Engine as _;
    let packed = miniz_oxide::deflate::compress_to_vec_zlib(bytes, 9);
    format!(
        "1.{}",
        base64::engine::general_purpose::URL_SAFE_NO_PAD.encode(packed)
    )
}

fn bytes(run: &Run) -> Vec<u8> {
    postcard::to_vec(run).expect("plain data")
}

#[test]
fn each_error_has_its_own_message() {
    let check = |text: &str, expected: &str| {
        let error = Run::from_link(text).expect_err(text).to_string();
        assert!(
            error.contains(expected),
            "{error:?} does not say {expected:?}"
        );
        assert!(
            !error.contains('\n') && error.len() < 400,
            "{error:?} is not one short line"
        );
    };
    let code = sample().to_link().expect("within the limits");

    check("", "contains no run");
    check("https://example.org/#/05-sharding", "contains no run");
    check("https://example.org/#/05-sharding?embed", "contains no run");
    check(
        "hello",
        "must start with its version, such as \"3.\"; this one starts with \"hello\"",
    );
    check("0.abc", "must start with its version");
    check(
        "4.abc",
        "version 4, made by a newer Faultline; this one reads versions up to 3",
    );
    check("99999999999999999999999.abc", "reload the page");
    check(
        &format!("1.{}", "a".repeat(MAX_LINK_CHARS)),
        "at most 32768 are allowed",
    );
    check(
        "1.eJ+rVq",
        "character 3 of the link's code is '+'; allowed: A-Z a-z 0-9 - _",
    );
    check("1.", "cut off or damaged");
    for cut in 3..code.len() {
        check(&code[..cut], "cut off or damaged");
    }
    check(&pack(&[b' '; 300 * 1024]), "more than 262144 bytes");
    let encoded = bytes(&sample());
    for cut in 0..encoded.len() {
        check(&pack(&encoded[..cut]), "contains no run");
    }
    check(&pack(b"{}"), "contains no run");
    check(
        &pack(&[encoded.as_slice(), &[0]].concat()),
        "contains no run",
    );

    let run = |change: &dyn Fn(&mut Run), expected: &str| {
        let mut run = sample();
        change(&mut run);
        check(&pack(&bytes(&run)), expected);
    };
    let long = "y".repeat(201);
    run(&|run| run.system.clear(), "system has no name");
    run(
        &|run| run.lesson = "<b>".into(),
        "names may contain only a-z 0-9 - _",
    );
    run(&|run| run.at = MAX_TIME_NS + 1, "cursor is at");
    run(&|run| run.steps = 1_000_001, "cursor takes 1000001 steps");
    run(
        &|run| run.params = pairs(&[("a", "1"), ("a", "2")]),
        "a is set twice",
    );
    run(
        &|run| run.params = pairs(&[("a", &long)]),
        "parameter a has 201",
    );
    run(
        &|run| run.commands = commands(&[(0, "a\0")]),
        "command 1 contains the control",
    );
    run(
        &|run| run.commands = commands(&[(2, ""), (1, "")]),
        "command 2 is earlier than",
    );
    run(
        &|run| run.commands = commands(&[(0, &"y".repeat(1_025))]),
        "at most 1024 are allowed",
    );
    run(
        &|run| run.commands = commands(&[(0, ""); MAX_COMMANDS + 1]),
        "at most 1000 are allowed",
    );
    run(
        &|run| run.commands[0].panes = Panes::Only(1),
        "refers to a pane that does not exist; the run has 1",
    );
    run(
        &|run| run.code = "\u{7}".into(),
        "program contains the control",
    );
    run(&|run| run.step.clone_from(&long), "step has 201 bytes");
    let pane = |id: &str, title: &str| Pane {
        id: id.into(),
        title: title.into(),
        ..Pane::default()
    };
    run(
        &|run| run.panes = vec![pane("a", "x"); 4],
        "list of panes has 4 entries",
    );
    run(
        &|run| run.panes = vec![pane("<i>", "")],
        "pane is named \"<i>\"",
    );
    run(
        &|run| run.panes = vec![pane("a", "x\ny")],
        "pane's title contains the control",
    );
}

#[test]
fn a_run_that_no_link_can_hold_is_refused_when_written() {
    let mut random = Random::new(1);
    let letters: Vec<char> = ('!'..='~').collect();
    let incompressible: String = (0..60_000).map(|_| *random.pick(&letters)).collect();
    let too_long = Run {
        code: incompressible,
        ..sample()
    };
    assert!(matches!(too_long.to_link(), Err(LinkError::TooLong { .. })));
    let too_many = Run {
        commands: vec![TimedCommand::new(0, "add"); MAX_COMMANDS + 1],
        ..sample()
    };
    assert!(matches!(too_many.to_link(), Err(LinkError::Limit { .. })));
    // Each part is within its own limit, but the run as a whole is too large.
    let too_large = Run {
        commands: vec![TimedCommand::new(0, "é".repeat(100)); MAX_COMMANDS],
        ..sample()
    };
    let too_large = Run {
        code: "\"".repeat(60_000),
        ..too_large
    };
    assert_eq!(too_large.to_link(), Err(LinkError::TooLarge));
}

#[test]
fn addresses_lead_somewhere_or_say_why_not() {
    let lesson = |slug: &str, code: Option<&str>, embed| Address::Lesson {
        slug: slug.into(),
        code: code.map(str::to_owned),
        story: None,
        comparison: String::new(),
        embed,
    };
    for (text, expected, written) in [
        ("", Address::Course, "#/"),
        ("#", Address::Course, "#/"),
        ("#/", Address::Course, "#/"),
        ("https://example.org/faultline/", Address::Course, "#/"),
        ("https://example.org/faultline/#/", Address::Course, "#/"),
        (
            "#/05-sharding",
            lesson("05-sharding", None, false),
            "#/05-sharding",
        ),
        (
            "/05-sharding/",
            lesson("05-sharding", None, false),
            "#/05-sharding",
        ),
        (
            "#/sharding?embed",
            lesson("sharding", None, true),
            "#/sharding?embed",
        ),
        (
            "#/a?embed&run=1.x",
            lesson("a", Some("1.x"), true),
            "#/a?run=1.x&embed",
        ),
        (
            "https://e.org/?x=1#/a?run=1.x",
            lesson("a", Some("1.x"), false),
            "#/a?run=1.x",
        ),
        // A link copied from a sentence, together with the closing punctuation.
        (
            "https://e.org/#/a?run=1.x).",
            lesson("a", Some("1.x"), false),
            "#/a?run=1.x",
        ),
    ] {
        let address = Address::parse(text).expect(text);
        assert_eq!(address, expected, "{text}");
        assert_eq!(address.to_string(), written, "{text}");
        assert_eq!(Address::parse(written).as_ref(), Ok(&address), "{written}");
    }
    for (text, expected) in [
        ("#main", "\"main\" is not a page"),
        ("#/Ä", "is not a page"),
        ("#/a/b", "is not a page"),
        ("#/?embed", "is not a page"),
        ("#/<script>alert(1)</script>", "is not a page"),
        ("#/a?seed=1", "\"seed=1\" is not recognised"),
        ("#/a?embed=1", "\"embed=1\" is not recognised"),
        ("#/a?run=1.x&run=1.y", "\"run=1.y\" is not recognised"),
    ] {
        let error = Address::parse(text).expect_err(text).to_string();
        assert!(
            error.contains(expected),
            "{error:?} does not say {expected:?}"
        );
    }
    let long = format!("#/a?run={}", "x".repeat(MAX_LINK_CHARS + 1));
    assert!(matches!(
        Address::parse(&long),
        Err(AddressError::Link(LinkError::TooLong { given })) if given == MAX_LINK_CHARS + 1
    ));
}

#[test]
fn a_run_must_be_of_the_lesson_its_address_names() {
    let code = sample().to_link().expect("within the limits");
    let address = Address::parse(&format!("#/01-rpc?run={code}")).expect("a route");
    assert_eq!(
        address.run(),
        Err(LinkError::OtherLesson {
            address: "01-rpc".into(),
            run: "05-sharding".into()
        })
    );
    assert_eq!(Address::lesson("01-rpc").run(), Ok(None));
}

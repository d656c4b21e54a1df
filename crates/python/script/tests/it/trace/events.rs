//! The lines and the values within one call.

use faultline_script::trace::EventKind;
use faultline_testing::seeds;

use super::{event_texts, python};
use crate::differential::from_cpython;

#[test]
fn lines_agree_with_cpython() {
    let written = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/python/traced.py").to_owned();
    for source in seeds(10, 300).map(|seed| seed.to_string()).chain([written]) {
        let Some(case) = from_cpython("lines.py", &[&source]) else {
            return;
        };
        let program = case["program"].as_str().unwrap();
        let trace = python().trace_hash(program, "abc");
        assert!(trace.failure.is_none(), "{:?}", trace.failure);
        let events = trace.calls.last().unwrap().events.iter().flatten();
        let lines: Vec<_> = events
            .filter(|event| event.kind == EventKind::Line)
            .map(|event| event.place.line)
            .collect();
        let expected: Vec<u32> = serde_json::from_value(case["lines"].clone()).unwrap();
        assert_eq!(lines, expected, "{source}:\n{program}");
    }
}

/// The events of a function with this body, between its entry and its return.
fn events(body: &str) -> Vec<String> {
    let trace = python().trace_hash(&format!("def hash(key):{body}\n    return 0"), "ab");
    assert!(trace.failure.is_none(), "{:?}", trace.failure);
    let event_texts = event_texts(trace.calls.last().unwrap());
    event_texts[1..event_texts.len() - 1].to_vec()
}

#[test]
fn a_hash_is_built_in_full() {
    let body = "
    h = 2**255
    for c in key:
        h += ord(c)";
    let start = "57896044618658097711785492504343953926634992332820282019728792003956564";
    assert_eq!(
        events(body),
        [
            &format!("2 h = {start}819968"),
            r#"3 c = "a""#,
            &format!("4 h = {start}820065"),
            r#"3 c = "b""#,
            &format!("4 h = {start}820163")
        ]
    );
}

#[test]
fn conditions_show_only_what_was_evaluated() {
    let body = "
    ok = len(key) > 3 or None
    if ok and 1 / 0: pass
    elif not (ok or 5 < len(key) < 9): pass
    print(1 if ok is None else 2, 1 + 1 >= 2)
    assert [n for n in (0, 1) if n]
    match [1, 2]:
        case []: pass
        case [a, _] if a: pass
    try: {}[key]
    except KeyError: pass";
    assert_eq!(
        events(body),
        [
            "2 2 > 3 or None: false",
            "2 ok = None",
            "3 None: false",
            "4 not (None or 5 < 2): true",
            "5 None is None: true",
            "5 2 >= 2: true",
            "5 print 1 True",
            "6 0: false",
            "6 1: true",
            "6 [1]: true",
            "9 1: true",
            "9 [1, 2] matches [a, _]: true",
            "9 a = 1",
            r#"11 catch KeyError: "ab""#
        ]
    );
}

#[test]
fn targets_show_their_indices() {
    let body = "
    d, *rest = {key: [1]}, (2.0,), set()
    d[key][-1] += 1
    d[key].append(n := 3)
    d.setdefault(key, 0)
    d[key][:1] = []
    del d[key]
    d[1, 2] = (lambda x: -x)(n)";
    assert_eq!(
        events(body),
        [
            r#"2 d = {"ab": [1]}"#,
            "2 rest = [(2.0,), set()]",
            r#"3 d["ab"][-1] = 2"#,
            "4 n = 3",
            r#"4 d["ab"] = [2, 3]"#,
            r#"5 d is still {"ab": [2, 3]}"#,
            r#"6 d["ab"] = [3]"#,
            "7 d = {}",
            "8 enter(x=3)",
            "8 return -3",
            "8 d[(1, 2)] = -3"
        ]
    );
}

#[test]
fn a_long_list_keeps_both_ends() {
    let text = &events("\n    log = list(range(1000))")[0];
    assert!(
        text.starts_with("2 log = [0, 1, ") && text.ends_with("998, 999]"),
        "{text}"
    );
    assert!(text.contains(", …, ") && text.len() < 120, "{text}");
}

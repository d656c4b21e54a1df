//! Hash functions work as people write them, or get a fix that does.

use std::collections::BTreeSet;
use std::fs;

use faultline_script::{CodeError, HashRunner, Hashed, Limits, Source, record};
use faultline_systems::sharding::{self, hashing::Hash};
use faultline_testing::seeds;
use serde_json::Value;

use crate::python::printed;

const WELL_KNOWN: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/cases/hashes");

fn run(text: &str, keys: &[impl ToString]) -> Result<Hashed, CodeError> {
    let runner = HashRunner {
        spec: sharding::INFO.code.as_ref().unwrap(),
        read: sharding::returned::words,
        clock: None,
    };
    let keys: Vec<_> = keys.iter().map(ToString::to_string).collect();
    runner.run(
        Source {
            name: "hash.py",
            text,
        },
        &keys,
    )
}

fn sample_keys() -> Vec<String> {
    let others = [
        String::new(),
        "naïve".to_owned(),
        format!("https://{}", "long/".repeat(20)),
    ];
    (0..60)
        .map(|number| format!("key_{number}"))
        .chain(others)
        .collect()
}

/// `values.json` has CPython's result for each of its keys, and published test vectors.
#[test]
fn well_known_hashes_give_their_known_values() {
    let values: Value = serde_json::from_str(include_str!("../cases/hashes/values.json")).unwrap();
    let texts = |list: &Value| serde_json::from_value::<Vec<String>>(list.clone()).unwrap();
    for (file, known) in values["programs"].as_object().unwrap() {
        let mut keys = texts(&values["keys"]);
        let mut expected = texts(&known["cpython"]);
        for (key, value) in known["published"].as_object().unwrap() {
            keys.push(key.clone());
            expected.push(value.as_str().unwrap().to_owned());
        }
        let program = fs::read_to_string(format!("{WELL_KNOWN}/{file}")).unwrap();
        let hashed = run(&program, &keys).unwrap_or_else(|error| panic!("{file}: {error}"));
        let found: Vec<_> = hashed
            .hashes
            .iter()
            .map(|words| Hash(*words).hex())
            .collect();
        let expected: Vec<_> = expected.iter().map(|hex| format!("{hex:0>64}")).collect();
        assert_eq!(found, expected, "{file}");
        assert_eq!(
            run(&program, &sample_keys()).unwrap().advice,
            None,
            "{file}"
        );
    }
}

#[test]
fn mmh3_and_xxhash_agree_with_the_packages() {
    assert_eq!(printed(include_str!("../python/hash_packages.py")), [""; 0]);
}

/// The program after one of the fixes in `hash_fixes.txt`, and the text that was added.
fn fixed<'a>(program: &str, line: usize, fix: &'a str) -> (String, &'a str) {
    if let Some((old, new)) = fix.split_once(" =>") {
        (program.replace(old, new.trim()), new.trim())
    } else if let Some(new) = fix.strip_prefix("+ ") {
        let header = program
            .lines()
            .find(|line| line.starts_with("def hash"))
            .unwrap();
        (
            program.replace(header, &format!("{header}\n    {new}")),
            new,
        )
    } else {
        (
            program.replace(program.lines().nth(line - 1).unwrap().trim(), fix),
            fix,
        )
    }
}

#[test]
fn each_suggested_fix_makes_the_program_work() {
    let keys = sample_keys();
    let mut misses = Vec::new();
    for case in include_str!("../hash_fixes.txt").split("\n--- ").skip(1) {
        let (name, rest) = case.split_once('\n').unwrap();
        let (program, rest) = rest.split_once("=== ").unwrap();
        let mut parts = rest.trim_end().split("\n>>> ");
        let (line, expected_text) = parts.next().unwrap().split_once(' ').unwrap();
        let (message, place) = match run(program, &keys) {
            Ok(hashed) => (
                hashed.advice.unwrap_or_default(),
                format!("On line {line}, "),
            ),
            Err(error) => (error.to_string(), format!("hash.py:{line}:")),
        };
        println!("{name}: {message}");
        let mut is_right = message.starts_with(&place) && message.contains(expected_text);
        let program = parts.fold(program.to_owned(), |program, fix| {
            let (program, new) = fixed(&program, line.parse().unwrap(), fix);
            is_right &= message.contains(new);
            program
        });
        let outcome = run(&program, &keys)
            .map(|hashed| (BTreeSet::from_iter(hashed.hashes).len(), hashed.advice));
        if !is_right || outcome != Ok((keys.len(), None)) {
            misses.push(format!("{name}: {outcome:?}"));
        }
    }
    assert!(misses.is_empty(), "{misses:#?}");
}

#[test]
fn a_weak_hash_without_a_slip_gets_no_advice() {
    for result in [
        "0",
        "len(key)",
        "sum(key.encode())",
        "len(key) % 1000",
        "len(key) << 2 ^ 32",
    ] {
        let hashed = run(
            &format!("def hash(key):\n    return {result}"),
            &sample_keys(),
        );
        assert_eq!(hashed.unwrap().advice, None, "{result}");
    }
}

#[test]
fn the_error_for_a_pasted_program_names_its_language() {
    for (language, header) in [
        ("JavaScript", "function hash(key) {"),
        (
            "JavaScript",
            "export const cyrb53 = (str: string, seed = 0) => {",
        ),
        ("Java", "public static int hash(String key) {"),
        ("C", "unsigned long\nhash(unsigned char *str)\n{"),
        ("C", "uint32_t fnv(const void *key, int len) {"),
        ("C++", "size_t hash(const std::string& key) {"),
        ("C#", "public static uint Hash(string key) {"),
        ("Go", "func hash(key string) uint32 {"),
        ("Rust", "pub fn hash(key: &str) -> u32 {"),
    ] {
        let program = format!("// Bob's function (unsigned):\n{header}\n    return h ^ 1;\n}}\n");
        let error = run(&program, &["a"]).unwrap_err();
        assert_eq!(error.line, 2, "{error}");
        for part in [
            &format!("like {language},"),
            "def hash(key):",
            "& 0xFFFFFFFF",
        ] {
            assert!(error.message.contains(part), "{error}");
        }
    }
    let habit = run("def hash(key):\n    let mut h = 0;\n", &["a"]).unwrap_err();
    assert!(habit.message.ends_with("remove let"), "{habit}");
}

#[test]
fn an_error_names_its_key() {
    let program = "def hash(key):\n    print(len(key))\n    return ord(key[1])";
    let error = run(program, &["ab", "\t", "cd"]).unwrap_err();
    assert!(error.message.ends_with(r#"in hash("\t")"#), "{error}");
    assert_eq!((error.line, error.printed.join(" ").as_str()), (3, "2 1"));
    let endless = run("def hash(key):\n    while key: pass", &["a"]).unwrap_err();
    assert!(
        endless.line == 2 && endless.message.contains("infinite loop"),
        "{endless}"
    );
}

#[test]
fn a_hash_must_depend_on_the_key_alone() {
    for result in [
        "next(counter)",
        "random.getrandbits(32)",
        "int(time.time())",
        "seen.setdefault(key, len(seen))",
    ] {
        let program = format!(
            "import random, time\ncounter, seen = iter(range(99)), {{}}\ndef hash(key): return {result}"
        );
        let error = run(&program, &["a", "b"]).unwrap_err();
        assert!(error.message.contains("a different number"), "{error}");
    }
}

#[test]
fn an_empty_batch_only_loads_the_program() {
    let hashed = run("print('loaded')\ndef hash(key): 1 / 0", &[""; 0]).unwrap();
    assert_eq!(
        (hashed.hashes.len(), hashed.printed),
        (0, vec!["loaded".to_owned()])
    );
    let error = run("\ndef get_node(key): return nodes[0]", &[""; 0]).unwrap_err();
    assert!(
        error.line == 2 && error.message.ends_with("def hash(key):"),
        "{error}"
    );
}

#[test]
fn the_top_level_prints_once() {
    let text = "print('top')\ndef hash(key):\n    print(key)\n    return 1";
    assert_eq!(run(text, &["a", "b"]).unwrap().printed, ["top", "a", "b"]);
    let limits = Limits::default();
    assert_eq!(
        run(text, &["a"; 300]).unwrap().printed.len(),
        limits.printed_lines
    );
    let source = Source {
        name: "hash.py",
        text,
    };
    let recorded = record(source, &limits, 1, &[], &[], |program| {
        for key in ["a", "b"] {
            program.each("hash", &[], &[key.to_owned()]);
        }
    });
    assert_eq!(recorded.unwrap().2.printed, ["top", "a", "b"]);
}

#[test]
fn a_costly_hash_of_long_keys_stays_within_the_limits() {
    let keys: Vec<_> = seeds(20, 2_000)
        .map(|number| format!("{number:0100}"))
        .collect();
    for program in [
        include_str!("../cases/hashes/sha1.py"),
        include_str!("../cases/hashes/siphash.py"),
    ] {
        assert_eq!(run(program, &keys).unwrap().hashes.len(), keys.len());
    }
}

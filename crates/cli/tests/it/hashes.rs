//! Well-known hashes, their verdicts, and files of keys.

use faultline_systems::sharding::known::KnownHash;
use serde_json::json;

use crate::common::{command, stdout};
use crate::scratch::{Reply, Scratch};

/// Key counts computed in CPython with zlib, mmh3, xxhash and hashlib. Each array has the number of
/// keys that move when node D joins, then the numbers on nodes A, B and C. The first array is for
/// modulo hashing, and the second for a ring.
const REFERENCE_COUNTS: [(&str, [u32; 4], [u32; 4]); 7] = [
    ("djb2", [750, 249, 249, 251], [0, 1000, 0, 0]),
    ("fnv-1a", [734, 251, 249, 249], [247, 69, 170, 514]),
    ("crc32", [765, 251, 249, 251], [264, 250, 248, 238]),
    ("murmur3", [748, 250, 249, 241], [227, 259, 252, 262]),
    ("xxhash32", [727, 241, 266, 266], [278, 227, 247, 248]),
    ("md5", [768, 262, 246, 247], [242, 264, 254, 240]),
    ("sha-256", [746, 230, 262, 257], [246, 273, 200, 281]),
];

#[test]
fn well_known_hashes_place_keys_as_their_references_do() {
    let scratch = Scratch::new("known-hashes");
    for (hash, modulo, ring) in REFERENCE_COUNTS {
        for (strategy, expected) in [("modulo", modulo), ("ring", ring)] {
            let call =
                format!("run sharding --set hash={hash} --set strategy={strategy} --format json");
            let run = scratch.call(&call).json();
            let names = ["keys_moved", "node.A.keys", "node.B.keys", "node.C.keys"];
            assert_eq!(
                json!(names.map(|name| &run["metrics"][name])),
                json!(expected),
                "{call}"
            );
        }
    }
}

#[test]
fn each_python_version_returns_the_same_values() {
    let scratch = Scratch::new("python-hashes");
    let text = "https://example.com/customers/104729/caf\u{e9}/\u{1f511}";
    let keys: Vec<String> = (0..=text.chars().count())
        .map(|length| text.chars().take(length).collect())
        .collect();
    for known in KnownHash::ALL {
        let check = |key: &String| format!("assert hash({key:?}) == 0x{}\n", known.hash(key).hex());
        let checks: String = keys.iter().map(check).collect();
        scratch.write("hash.py", format!("{}\n{checks}", known.python()));
        let run = scratch.call("run sharding --code hash.py --set keys=1 --set strategy=modulo --until 0s --format json");
        assert_eq!((run.code, &*run.err), (0, ""), "{known:?}");
    }
}

#[test]
fn the_three_verdicts_are_separate_and_an_uneven_load_is_not_praised() {
    for (hash, moves, spread, avalanche) in [
        (
            "djb2",
            "no help when node A owns all 1,000 keys",
            "poor",
            "poor",
        ),
        (
            "fnv-1a",
            "no help when node C owns 2.1 times its share",
            "poor",
            "poor",
        ),
        ("crc32", "LOW IMPACT", "good", "poor"),
        ("murmur3", "LOW IMPACT", "good", "good"),
    ] {
        let text = stdout(&["run", "sharding", "--set", &format!("hash={hash}")]);
        let spread = format!("Spread:       {spread}");
        let avalanche = format!("Avalanche:    {avalanche}");
        for expected_text in [moves, &spread, "Collisions:   good", &avalanche] {
            assert!(text.contains(expected_text), "{expected_text}: {text}");
        }
    }
    let unfinished = stdout(&[
        "run",
        "sharding",
        "--set",
        "strategy=modulo",
        "--until",
        "1050ms",
    ]);
    assert!(unfinished.contains("HIGH IMPACT"), "{unfinished}");
}

#[test]
fn a_program_that_fails_only_on_the_avalanche_tests_keys_still_runs() {
    let scratch = Scratch::new("narrow-hash");
    scratch.write("hash.py", "def hash(key): return int(key[4:])");
    let run = scratch.call("run sharding --code hash.py --set strategy=modulo");
    assert_eq!(run.code, 0, "{}", run.err);
    assert!(run.out.contains("Avalanche:    not judged"), "{}", run.out);
}

#[test]
fn a_limit_in_the_avalanche_test_is_not_blamed_on_the_length_of_the_run() {
    let scratch = Scratch::new("slow-hash");
    // The hash is quick for the run's own keys and labels and for their lowest-bit flips, so only
    // the other keys of the avalanche test are slow.
    let code = "def hash(key):\n    for _ in range(0 if key[0] in 'kjN' else 500_000):\n        \
                pass\n    return len(key)";
    scratch.write("hash.py", code);
    let mut command = command();
    command.args("run sharding --code hash.py --set strategy=modulo".split(' '));
    command.env("FAULTLINE_TIME_LIMIT", "3s");
    let run = Reply::from(command.current_dir(&scratch.0).output().unwrap());
    assert!(run.out.contains("Try shorter keys"), "{}", run.out);
    assert!(!run.out.contains("--until"), "{}", run.out);
}

#[test]
fn a_file_of_the_default_keys_gives_the_default_run() {
    let scratch = Scratch::new("default-keys");
    let keys: String = (0..1_002)
        .map(|key| format!("key_{}\r\n", key % 1_000))
        .collect();
    scratch.write("keys.txt", format!("\u{feff}{keys}"));
    let run = scratch.call("run sharding --keys keys.txt --format json");
    assert_eq!(
        run.json(),
        scratch.call("run sharding --format json").json()
    );
    assert!(
        run.err.contains("2 repeated keys were counted once."),
        "{}",
        run.err
    );
}

#[test]
fn own_keys_are_hashed_and_logged_by_name() {
    let scratch = Scratch::new("own-keys");
    scratch.write("keys.txt", "<b>\n007\n1e5\n");
    scratch.write("hash.py", "def hash(key): return len(key)");
    for (options, expected_text) in [
        ("--format text", "\"<b>\" and \"007\" collide"),
        ("--format csv", "node.D.keys,3,"),
        ("--format jsonl", "\"key\":\"007\""),
        ("--format svg --set picture=collisions", "&lt;b&gt;"),
    ] {
        let run = scratch.call(&format!(
            "run sharding --keys keys.txt --code hash.py --set strategy=modulo {options}"
        ));
        assert!(
            run.out.contains(expected_text) && !run.out.contains("key_0"),
            "{options}: {}",
            run.out
        );
    }
}

#[test]
fn a_table_of_keys_offers_its_columns() {
    let scratch = Scratch::new("key-columns");
    scratch.write("people.csv", "id,email\n1,a@x\n2,b@x\n3,a@x\n");
    scratch.write("people.tsv", "id\temail\n1\ta@x\n");
    let offer = "1 (“id”) and 2 (“email”); use --key-column";
    for (arguments, keys, expected_text) in [
        ("people.csv", Some(4), offer),
        ("people.csv --key-column email", Some(2), "column “email”"),
        ("people.csv --key-column 1", Some(3), "column “id”"),
        ("people.csv --key-column name", None, "no column “name”"),
        ("people.tsv", None, offer),
        ("people.tsv --key-column email", Some(1), "column “email”"),
    ] {
        let run = scratch.call(&format!("run sharding --format json --keys {arguments}"));
        assert!(run.err.contains(expected_text), "{arguments}: {}", run.err);
        match keys {
            Some(count) => assert_eq!(run.json()["metrics"]["keys_total"], count),
            None => assert_eq!(run.code, 2),
        }
    }
}

#[test]
fn avalanche_is_judged_on_keys_like_those_of_the_file() {
    let scratch = Scratch::new("ignored-tail");
    scratch.write("keys.txt", "ada@example.org\ngrace@example.org\n");
    scratch.write(
        "hash.py",
        "import hashlib\ndef hash(key): return int(hashlib.md5(key[:8].encode()).hexdigest(), 16)",
    );
    let run = scratch.call("run sharding --keys keys.txt --code hash.py");
    let verdict = "poor. With your hash, characters after the 8th are ignored";
    assert!(run.out.contains(verdict), "{}", run.out);
}

#[test]
fn flags_that_conflict_with_a_file_of_keys_are_refused() {
    let scratch = Scratch::new("refused-keys");
    scratch.write("keys.txt", "a\nb\n");
    for (call, expected_text) in [
        ("run sharding --link", "cannot hold your keys"),
        ("run sharding --format run", "cannot hold your keys"),
        (
            "sweep sharding --vary nodes=2,3 --link",
            "cannot hold your keys",
        ),
        ("run sharding --set keys=5", "the file decides"),
        ("sweep sharding --vary keys=2,3", "the file decides"),
        ("run gossip", "only the system sharding"),
    ] {
        let run = scratch.call(&format!("{call} --keys keys.txt"));
        assert!(
            run.code == 2 && run.err.contains(expected_text),
            "{call}: {}",
            run.err
        );
    }
}

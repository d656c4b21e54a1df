//! Random programs and mutated ones: none panics, overflows the stack or exceeds its budget of work
//! and memory, and every error has a location in the text.
//!
//! The current program is saved in a file whose path is printed first, so a failing one can be
//! found even if the whole process crashes.

mod programs;

use std::path::Path;

use faultline_script::memory;
use faultline_script::{Limits, Source, check, record};
use faultline_systems::code::FunctionSpec;
use faultline_systems::sharding::strategies::BUILTINS;
use faultline_testing::seeds;

use crate::limits::counted;

const HASH: FunctionSpec = FunctionSpec {
    usage: "hash(key)",
    help: "A whole number for a key.",
};
/// The memory limit, plus half for the heap's growth, plus the engine's own memory.
const BYTES_MAX: isize = 20 << 20;
/// Several times the allocations that any of these programs needs to compile and use up its steps.
const ALLOCATIONS_MAX: u64 = 2_000_000;

fn limits() -> Limits {
    Limits {
        steps: 100_000,
        question_steps: 3_000,
        memory_bytes: 8 << 20,
        text_bytes: 20_000,
        list_items: 20_000,
        int_bits: 4_096,
        ..Limits::default()
    }
}

/// Runs a program with two keys. Describes any budget that it exceeded, or any malformed error.
fn find_violation(text: &str, limits: &Limits) -> Option<String> {
    let source = Source {
        name: "fuzz.star",
        text,
    };
    let keys = ["user_1".to_owned(), "user_2".to_owned()];
    let ((before, checked, recorded), allocations) = counted(|| {
        let before = memory::taken();
        memory::reset_peak();
        let checked = check(source, BUILTINS);
        let recorded = record(source, limits, 1, &[HASH], BUILTINS, |program| {
            if program.defines("hash") {
                program.each("hash", &[], &keys);
            }
        });
        (before, checked, recorded)
    });
    let bytes = memory::peak() - before;
    let lines = text.split('\n').count() as u32;
    if bytes > BYTES_MAX {
        return Some(format!("{bytes} bytes"));
    }
    if allocations > ALLOCATIONS_MAX {
        return Some(format!("{allocations} allocations"));
    }
    for error in checked.err().into_iter().chain(recorded.err()) {
        let placed = (1..=lines).contains(&error.line) && error.column > 0;
        if !placed || error.end_line < error.line || error.message.is_empty() {
            return Some(format!("a fault without a place: {error:?}"));
        }
        // A message must not reveal the engine's internal names.
        let reveals_internals = error.message.contains("__") && !text.contains("__");
        if error.message.chars().count() > 400 || reveals_internals {
            return Some(format!("a message that says too much: {error}"));
        }
    }
    None
}

fn run_all(kind: &str, make: fn(u64) -> String) {
    let file = format!("fuzz-{kind}-current.star");
    let current = Path::new(env!("CARGO_TARGET_TMPDIR")).join(file);
    println!("the program that runs is in {}", current.display());
    let mut tried = 0;
    let mut valid = 0;
    for seed in seeds(300, 10_500) {
        let text = make(seed);
        std::fs::write(&current, &text).unwrap();
        assert_eq!(find_violation(&text, &limits()), None, "{text}");
        let name = "fuzz.star";
        valid += u64::from(check(Source { name, text: &text }, BUILTINS).is_ok());
        tried += 1;
    }
    println!("{kind}: {valid} of {tried} are sound programs");
}

#[test]
fn random_programs_keep_to_their_limits() {
    run_all("random", programs::random);
}

#[test]
fn mutated_programs_keep_to_their_limits() {
    run_all("mutated", programs::mutated);
}

#[test]
fn the_programs_that_mutation_starts_from_are_valid() {
    for text in programs::GOOD {
        let source = Source {
            name: "good.star",
            text,
        };
        let keys = ["user_1".to_owned(), "user_2".to_owned()];
        let recorded = record(
            source,
            &Limits::default(),
            1,
            &[HASH],
            BUILTINS,
            |program| program.each("hash", &[], &keys),
        );
        recorded.unwrap_or_else(|error| panic!("{error}\n{text}"));
    }
}

#[test]
fn the_fuzzer_reports_a_violation_when_the_limits_are_lifted() {
    let unguarded = Limits {
        steps: u64::MAX,
        question_steps: u64::MAX,
        memory_bytes: usize::MAX,
        text_bytes: usize::MAX,
        list_items: usize::MAX,
        ..limits()
    };
    let doubling = |first: &str| {
        let lines = format!("    x = {first}\n    for i in range(23):\n        x = x + x\n");
        format!("def hash(key):\n{lines}    return 1\n")
    };
    for text in [doubling("\"abcd\""), doubling("[1]")] {
        assert_eq!(find_violation(&text, &limits()), None);
        let violation = find_violation(&text, &unguarded).unwrap();
        assert!(violation.ends_with("bytes"), "{violation}");
    }
    let endless = "def hash(key):\n    for i in range(4000000):\n        pass\n";
    assert_eq!(find_violation(endless, &limits()), None);
    let violation = find_violation(endless, &unguarded).unwrap();
    assert!(violation.ends_with("allocations"), "{violation}");
}

//! Histories as people type them: each is read as it was meant, or refused with its line.

use faultline_history::Options;
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg64Mcg;

use crate::{log, read_and_check, read_and_check_with};

const STALE: &str = "0 :invoke :write 1; 0 :ok :write 1; 0 :invoke :write 2; 0 :ok :write 2; \
                     1 :invoke :read nil; 1 :ok :read 1";

#[test]
fn a_stale_read_is_found_however_it_is_typed() {
    let keyed = (STALE.replace(":write", ":write x")).replace(":read", ":read x");
    for text in [
        keyed.clone(),
        keyed.replace("x nil", "x"),
        keyed.replace(' ', "\t").replace(";\t", "; "),
        STALE.replace(':', ""),
        STALE.replace(
            ":invoke :write 2; 0 :ok :write",
            "invoke write 2; 0 ok write",
        ),
        STALE.replace("1 :", "c2 :"),
        STALE.replace("1 :", "alice: :"),
        STALE.replace(" nil", ""),
        STALE.replace("nil", "null"),
        format!("{STALE} # stale"),
        format!("{STALE}\t:slow"),
    ] {
        let (timeline, finding) = read_and_check(&log(&text));
        assert_eq!(timeline.bars.len(), 3, "{text}");
        assert_eq!(finding.is_correct, Some(false), "{text}");
        assert!(finding.text.contains("(line 6) returned 1"), "{text}");
    }
}

#[test]
fn each_key_is_a_register_of_its_own() {
    let text = "0 invoke write x 1; 0 ok write x 1; 0 invoke cas y [nil 2]; 0 ok cas y [nil 2]; \
                1 invoke read x; 1 ok read x 1";
    let (timeline, finding) = read_and_check(&log(text));
    assert_eq!((timeline.keys.len(), finding.is_correct), (2, Some(true)));
}

#[test]
fn what_is_ambiguous_is_refused_with_its_line() {
    let malformed = "line 3: this event is malformed";
    for (events, expected) in [
        ("0 write 2", malformed),
        ("0, invoke, write, 2", malformed),
        ("c1: write(x, 2)", malformed),
        ("0 OK WRITE 2", malformed),
        ("[10:00:01] 0 :invoke :write 2", malformed),
        ("client 1 :invoke :write 2", malformed),
        ("{:process 0 :type :invoke :f :write :value 2}", malformed),
        ("0 :invoke :write x 2 3", "line 3: cannot read x 2 3"),
        ("0 :invoke :write x=2", "line 3: separate a key"),
        ("0 :invoke :write x 2", "line 3: this has a key and a value"),
        ("0 :invoke :txn [] []", "line 3: cannot read"),
        ("0 :info :write 2", "line 3: process 0 completes"),
        ("0 :invoke :write 2; 0 :ok :write 3", "line 4: value is 3"),
        (
            "0 :invoke :read nil; 0 :ok :read 1 2",
            "line 4: this completion",
        ),
        (
            "0 :invoke :read x nil; 0 :ok :read y 1",
            "line 4: this completion",
        ),
        (
            "0 :invoke :read x nil; 0 :ok :read 1",
            "line 4: this completion",
        ),
    ] {
        let text = log(&format!("0 :invoke :write 1; 0 :ok :write 1; {events}"));
        let refusal = read_and_check_with(&text, &Options::default()).expect_err(events);
        assert!(refusal.starts_with(expected), "{events}: {refusal}");
    }
}

#[test]
fn a_misspelt_or_missing_field_is_not_taken_for_nil() {
    let text = "{:process 0 :type :invoke :f :write :key 1 :value 1}
                {:process 0 :type :ok :f :write :key 1 :value 1}
                {:process 0 :type :invoke :f :write :key 1 :value 2}
                {:process 1 :type :invoke :f :read :key 1 :value nil}
                {:process 1 :type :ok :f :read :value 3}";
    for (from, to, expected) in [
        (":value 1", ":val 1", "line 1: value is missing"),
        (":value 3", ":result 3", "line 5: value is missing"),
        (":read :key", ":read :kye", "line 4: this has no key"),
        (":value 3", ":key 2 :value 3", "line 5: this completion"),
    ] {
        let refusal = read_and_check_with(&text.replace(from, to), &Options::default());
        let refusal = refusal.expect_err(to);
        assert!(refusal.starts_with(expected), "{refusal}");
    }
}

#[test]
fn the_verdict_counts_the_lines_that_were_skipped() {
    let text = "History of the write test; ; 0 :invoke :write 1; # 0 :ok :write 2; 0 :ok :write 1";
    let (_, finding) = read_and_check(&log(text));
    let count = "Skipped 2 lines that are not events (the first is line 1).";
    assert!(finding.text.ends_with(count), "{}", finding.text);
}

#[test]
fn one_slip_never_makes_an_event_vanish() {
    let slips = [" ", ":", ",", "x", " x ", "\t", "(", "."];
    for seed in 0..3_000 {
        let mut rng = Pcg64Mcg::seed_from_u64(seed);
        let mut text = log(STALE);
        let position = rng.random_range(0..text.len());
        match slips.get(rng.random_range(0..2 * slips.len())) {
            Some(slip) => text.insert_str(position, slip),
            None => drop(text.remove(position)),
        }
        if let Ok((timeline, finding)) = read_and_check_with(&text, &Options::default()) {
            assert_eq!(timeline.bars.len(), 3, "{text}");
            assert!(finding.text.ends_with("0 indeterminate."), "{text}");
        }
    }
}

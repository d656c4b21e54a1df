//! Jepsen's formats and the meaning of its events.

use faultline_history::Options;

use crate::{STALE_READ, log, read_and_check, read_and_check_with};

#[test]
fn every_spelling_of_a_history_gets_the_same_verdict() {
    let json = r#"{"type":"invoke","f":"write","value":1,"process":"a"}
        {"type":"ok","f":"write","value":1,"process":"a"}
        {"type":"info","f":"start","process":"nemesis"}
        {"type":"invoke","f":"cas","value":[1,2],"process":"a"}
        {"type":"ok","f":"cas","value":[1,2],"process":"a"}
        {"type":"invoke","f":"read","process":1}
        {"type":"ok","f":"read","value":1,"process":1}"#;
    let text = log(
        "0\t:invoke\t:write\t1; 0 :ok :write 1; :nemesis :info :start nil; 0 :invoke :cas [1 2]; \
         0 :ok :cas [1 2]; 1 :invoke :read nil; 1 :ok :read 1",
    );
    let with_prefix = |prefix: &str| {
        text.lines()
            .map(|line| format!("{prefix}{line}\n"))
            .collect::<String>()
    };
    let extras = r#", :time 1.5, :error #object[Timeout 0x1f "late\n"], :at #inst "2020"}"#;
    let clojure_forms = r#", :error [5N -1.5M ##-Inf ##NaN #"\d;\"" "\b \u00e9" \" \;]}"#;
    for (format, file) in [
        (
            "Jepsen EDN",
            (STALE_READ.replace("}\n", &format!("{clojure_forms}\n"))).replace("[1 2]", "[1N 2]"),
        ),
        ("Jepsen EDN", STALE_READ.to_owned()),
        ("Jepsen EDN", format!("[{STALE_READ}] ; done")),
        (
            "Jepsen EDN",
            format!("\u{feff}({STALE_READ})").replace('\n', "\r\n"),
        ),
        (
            "Jepsen EDN",
            STALE_READ.replace("{:type", "#jepsen.history.Op{:type"),
        ),
        (
            "Jepsen EDN",
            STALE_READ.replace("}\n", &format!("{extras}\n")),
        ),
        ("Jepsen JSON", json.to_owned()),
        ("Jepsen JSON", format!("[{}]", json.replace('\n', ",\n"))),
        ("plain text", text.clone()),
        (
            "plain text",
            with_prefix("\u{1b}[1;32m").replace('\n', "\u{1b}[0m\n"),
        ),
        (
            "Jepsen log",
            with_prefix("INFO  jepsen.util - ") + "{:valid? false, :op {:type :ok}}",
        ),
        (
            "Jepsen log",
            with_prefix("INFO [2021-02-08 11:17:57,842] jepsen worker 0 - jepsen.util "),
        ),
        (
            "Jepsen log",
            with_prefix("2024-01-01 10:00:00,000{GMT}\tINFO\t[jepsen worker 0] jepsen.print: "),
        ),
    ] {
        let (timeline, finding) = read_and_check(&file);
        assert_eq!(
            (timeline.format, timeline.bars.len()),
            (format, 3),
            "{file}"
        );
        let expected = "Client 1's read (line 7) returned 1, which no valid order of the \
                        operations explains; 2 would have been valid. Operations: 3 ok, 0 \
                        failed, 0 indeterminate.";
        let skipped = if file.ends_with(":ok}}") {
            " Skipped 1 line that is not an event (line 8)."
        } else {
            ""
        };
        assert_eq!(finding.text, format!("{expected}{skipped}"), "{file}");
    }
}

#[test]
fn events_mean_what_they_mean_to_jepsen() {
    let read = |value| format!("1 :invoke :read nil; 1 :ok :read {value}");
    for (write, reads, is_correct) in [
        ("0 :fail :write 1 :busy", &["1"][..], false),
        ("0 :fail :write 1 :busy", &["nil"], true),
        // A timed-out write may take effect long after its client gave up, but only once.
        ("0 :info :write :timed-out", &["nil", "1"], true),
        ("0 :info :write :timed-out", &["1", "nil"], false),
        ("2 :info :remark nil", &["nil", "1"], true),
        ("0 :ok :write 1", &["nil"], false),
        ("0 :ok :write 1", &["\"1\""], false),
        (
            "0 :ok :write 1; 0 :invoke :cas [1 2]; 0 :fail :cas [1 2]",
            &["1"],
            true,
        ),
        (
            "0 :ok :write 1; 0 :invoke :cas [1 2]; 0 :info :cas [1 2]",
            &["1", "2"],
            true,
        ),
        (
            "0 :ok :write 1; 0 :invoke :cas [3 2]; 0 :ok :cas [3 2]",
            &["2"],
            false,
        ),
    ] {
        let reads: Vec<String> = reads.iter().map(read).collect();
        let text = log(&format!(
            "0 :invoke :write 1; {write}; {}",
            reads.join("; ")
        ));
        assert_eq!(
            read_and_check(&text).1.is_correct,
            Some(is_correct),
            "{text}"
        );
    }
}

#[test]
fn the_model_is_detected() {
    let independent = "0 :invoke :write [7 1]; 0 :ok :write [7 1]; 0 :invoke :cas [7 [1 2]]; \
                       0 :ok :cas [7 [1 2]]; 0 :invoke :read [8 nil]; 0 :ok :read [8 nil]";
    let kv = r#"{:process 0 :type :invoke :f :append :key "k" :value "a"}
                {:process 0 :type :ok :f :append :key "k" :value "a"}
                {:process 0 :type :invoke :f :get :key "k" :value nil}
                {:process 0 :type :ok :f :get :key "k" :value "a"}"#;
    let two_transactions = |read: &str, write: &str| {
        format!(
            "0 :invoke :txn [[:r :x nil] [{write} :y 1]]; 1 :invoke :txn [[:r :y nil] [{write} :x 1]]; \
             0 :ok :txn [[:r :x {read}] [{write} :y 1]]; 1 :ok :txn [[:r :y {read}] [{write} :x 1]]"
        )
    };
    let skew = "Not serialisable: write skew (G2)";
    let multi = "0 :invoke :txn [[:read :x nil]]; 0 :ok :txn [[:read :x 0]]";
    for (text, model, headline) in [
        (independent.to_owned(), "register", "Linearizable"),
        (
            independent.replace("[8 ", "[7 "),
            "register",
            "Not linearizable",
        ),
        (kv.to_owned(), "key-value store", "Linearizable"),
        (
            kv.replacen("\"k\"", "1", 2),
            "key-value store",
            "Not linearizable",
        ),
        (
            "0 :invoke :get [7 nil]; 0 :ok :get [7 \"\"]; 0 :invoke :put [7 \"a\"]".to_owned(),
            "key-value store",
            "Linearizable",
        ),
        (two_transactions("[]", ":append"), "list-append", skew),
        (two_transactions("nil", ":w"), "read-write registers", skew),
        (
            multi.to_owned(),
            "read-write registers",
            "Strictly serialisable",
        ),
        (
            multi.replace(":read", ":r"),
            "read-write registers",
            "Not read committed: unwritten",
        ),
    ] {
        let (timeline, finding) = read_and_check(&log(&text));
        assert_eq!(
            (timeline.model, &*finding.headline),
            (model, headline),
            "{text}"
        );
    }
    assert!(
        read_and_check(&log(multi))
            .1
            .text
            .contains("taken to start at 0")
    );
}

#[test]
fn an_initial_value_can_be_given() {
    for text in [
        "0 :invoke :read nil; 0 :ok :read 5",
        "0 :invoke :txn [[:r :x nil]]; 0 :ok :txn [[:r :x 5]]",
    ] {
        for (initial, is_correct) in [("5", true), ("6", false), ("nil", false), ("\"5\"", false)] {
            let options = Options {
                kind: None,
                initial: Some(initial.into()),
            };
            let (_, finding) = read_and_check_with(&log(text), &options).unwrap();
            assert_eq!(
                finding.is_correct,
                Some(is_correct),
                "{text} from {initial}"
            );
        }
    }
}

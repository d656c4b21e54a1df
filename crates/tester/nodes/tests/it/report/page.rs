//! Tests of the HTML page: its escaping, its size and the text around the diagram.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use faultline_nodes::report::Report;
use faultline_nodes::{EventKind, Mistake, MistakeKind, Outcome};
use serde_json::json;
use sha2::{Digest, Sha256};

use crate::report::common::{between, data, headline, outcome, test};

const MARKUP: &str = "</script><img src=x><!--";

/// Nodes that put markup in their IDs, their messages and their logs.
fn markup(settings: &str) -> Outcome {
    let test = test(
        &format!("workload=unique-ids {settings}"),
        &[(1_000, "loss 25")],
    );
    outcome(&test, |(): &mut (), node, kind, _| {
        node.emit(EventKind::Stderr(format!("{MARKUP}\n").into()));
        if kind == "generate" {
            node.broadcast(&json!({ "type": MARKUP }));
            node.reply(json!({ "id": MARKUP }));
        }
    })
}

#[test]
fn text_stays_text() {
    let mut outcome = markup("");
    let mistake = Mistake::new(MistakeKind::BadOutput, MARKUP, format!("`{MARKUP}`"));
    for mistake in [None, Some(mistake.quoting(MARKUP))] {
        outcome.mistake = mistake;
        let report = Report::new(&outcome, MARKUP)
            .language(MARKUP)
            .warning(MARKUP)
            .command(MARKUP);
        let html = report
            .runs(&[outcome.summary(), outcome.summary()])
            .site("javascript:x")
            .html();
        assert!(!html.contains("<img") && !html.contains("<!--"));
        assert_eq!(html.matches("</script>").count(), 2);
        assert!(between(&html, "<h1>", "</h1>").contains("&lt;img src=x&gt;"));
        assert_eq!(data(&html)["logs"][0][0]["text"], MARKUP);
        assert_eq!(data(&html)["site"], "");
    }
}

#[test]
fn the_policy_names_the_script_and_style() {
    let html = Report::new(&markup(""), "./node").html();
    let script = between(&html, r#"<script type="module">"#, "</script>");
    for text in [between(&html, "<style>", "</style>"), script] {
        let hash = STANDARD.encode(Sha256::digest(text));
        assert!(between(&html, "default-src 'none'", ">").contains(&hash));
    }
}

#[test]
fn busy_runs_stay_small() {
    let outcome = markup("rate=1000 time_limit=3s");
    assert!(headline(&outcome).contains("given out twice"));
    let html = Report::new(&outcome, "./node")
        .recording(&vec![0; 9 << 20])
        .html();
    assert!(html.len() < 500_000, "{}", html.len());
    assert!(html.contains("lines left out of this report") && html.contains("share one dot"));
    assert!(data(&html)["recording"].is_null());
}

#[test]
fn only_minimal_faults_are_called_necessary() {
    let outcome = markup("");
    for is_minimal in [false, true] {
        let html = Report::new(&outcome, "./node")
            .shrunk(11, is_minimal)
            .html();
        assert!(html.contains("shrunk from 11"));
        assert_eq!(html.contains("Remove it and this run passes."), is_minimal);
    }
}

#[test]
fn mistakes_have_cause_advice_and_evidence() {
    let mut outcome = outcome(&test("workload=echo", &[]), |(): &mut (), node, _, _| {
        node.emit(EventKind::Stdout(b"got a request\n".into()));
    });
    assert_eq!(headline(&outcome), outcome.mistake.as_ref().unwrap().cause);
    let html = Report::new(&outcome, "./node").html();
    assert!(between(&html, "<pre", "</pre>").contains("got a request"));

    outcome.mistake = Some(Mistake::new(
        MistakeKind::Limit,
        "Too large.",
        "Lower `--rate`.",
    ));
    outcome.messages.clear();
    let html = Report::new(&outcome, "./node").html();
    assert!(html.contains("<title>Undecided") && html.contains("Lower <code>--rate</code>."));
}

#[test]
fn a_crash_is_shown_with_the_last_message_that_the_node_read() {
    let outcome = outcome(&test("workload=echo", &[]), |(): &mut (), node, _, body| {
        if body["msg_id"] == 2 {
            node.emit(EventKind::Exited("exited with status 1".into()))
        } else {
            node.reply(json!({ "echo": body["echo"] }))
        }
    });
    assert!(headline(&outcome).contains("exited with status 1"));
    let report = Report::new(&outcome, "node").warning("The machine was busy.");
    let note = &report.notes()[0];
    let html = report.html();
    assert!(note.starts_with("The last message that") && note.contains(r#""msg_id":2"#));
    let verdict = between(&html, r#"<div id="verdict">"#, "</div>");
    assert!(verdict.contains("The last message that") && verdict.contains("machine was busy"));
    assert!(html.contains("Your program “node”: echo on 3 nodes"));
}

//! Chain replication's latency, its tolerance of crashes, and each part of its repair.

use crate::trials::Trials;

const NO_WORKLOAD: &str = "--set auto=off --until 11s";
const WRITE: &str = "0s latency 100-100ms; 500ms write Writer";

#[test]
fn a_write_is_answered_after_four_hops() {
    let report = Trials::new("chain", "hops").run("--set auto=off --until 2s", WRITE);
    assert_eq!(report["metrics"]["write_latency"], 0.4);
}

#[test]
fn any_one_server_can_carry_on_alone() {
    let chain = Trials::new("chain", "survivor");
    for (first, second) in [("A", "B"), ("B", "C"), ("C", "A")] {
        let crashes = format!("2s crash {first}; 3s crash {second}");
        let report = chain.run(
            NO_WORKLOAD,
            &format!("{WRITE}; {crashes}; 7s read Reader; 8s write Writer"),
        );
        assert_eq!(report["metrics"]["writes"], 2, "{crashes}");
        assert_eq!(report["metrics"]["timeouts"], 0, "{crashes}");
        assert_eq!(report["properties"]["linearizable"], "open", "{crashes}");
    }
}

#[test]
fn nothing_succeeds_without_the_view_service() {
    let report = Trials::new("chain", "views").run("--until 24s", "1s crash Views; 1s crash B");
    assert_eq!(report["properties"]["requests_succeed"], "violated");
}

#[test]
fn each_protection_prevents_its_own_failure() {
    let chain = Trials::new("chain", "protections");
    for (protection, property, faults) in [
        (
            "tail_reads",
            "linearizable",
            "550ms cut A>B; 1s read Reader A; 2s read Reader C",
        ),
        ("resend", "prefixes", "550ms crash B; 5s write Writer"),
        (
            "transfer",
            "linearizable",
            "550ms crash C; 5s restart C; 6s read Reader",
        ),
        (
            "fence",
            "linearizable",
            "550ms partition C,Reader; 5s read Reader",
        ),
    ] {
        chain.assert_needs(
            protection,
            property,
            "--set auto=off --until 7s",
            &format!("{WRITE}; {faults}"),
        );
    }
}

#[test]
#[ignore = "long; --full runs it"]
fn the_search_breaks_only_the_naive_chain() {
    let chain = Trials::new("chain", "search");
    let naive = "--set tail_reads=off --faults partition --until 8s";
    chain.assert_breaks("linearizable", naive);
    chain.assert_holds("--until 12s");
}

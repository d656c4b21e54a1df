//! The search, on the real course.

use faultline_compiler::Selection;
use faultline_lesson::parser::Files;
use faultline_session::reader::search::{Corpus, Field, Index};
use faultline_sim::{Purpose, Stream};

use crate::lessons::{course, lessons};

fn corpus() -> Corpus {
    let keywords = Selection::new(lessons(), Files::new()).keywords();
    Corpus::with_keywords(&course(), keywords)
}

#[test]
fn topics_find_their_lesson_first() {
    let corpus = corpus();
    let index = Index::new(&corpus);
    for (query, slug) in [
        ("Raft log replication", "17-agreement"),
        ("2PC", "19-canary"),
        ("idempotent", "30-once-or-twice"),
        ("CAP", "44-crdts"),
        ("Paxos", "47-paxos"),
        ("fencing token", "45-leases"),
        ("write skew", "48-isolation"),
        ("fsync", "60-fsync"),
        ("NTP", "42-clock-skew"),
        ("half-open", "10-breaker"),
        ("what is a quorum?", "06-quorums"),
        ("thundering herds", "11-stampede"),
        ("load balancers", "03-balancing"),
        ("replicating the log in raft", "17-agreement"),
        ("vnodes", "05-sharding"),
        ("consistent hash", "05-sharding"),
        ("lineariz", "37-old-answer"),
        ("CRDT", "36-counter"),
        ("deadlock", "39-transfer"),
        ("etcd kubernetes state", "17-agreement"),
    ] {
        let found: Vec<_> = index.search(query).iter().map(|hit| hit.slug).collect();
        assert_eq!(found.first(), Some(&slug), "{query}: {found:?}");
    }
    for nothing in ["", " ?! ", "quorum zebra"] {
        assert_eq!(index.search(nothing), [], "{nothing}");
    }
}

#[test]
fn a_hit_says_why_it_matched() {
    let corpus = corpus();
    let index = Index::new(&corpus);
    let hit = index.search("thundering herd").remove(0);
    assert_eq!(hit.field, Field::Title);
    let hit = index.search("Resilience4j").remove(0);
    let marked: Vec<_> = hit
        .matches
        .into_iter()
        .map(|word| &hit.text[word])
        .collect();
    assert_eq!((hit.field, marked), (Field::Text, vec!["Resilience4j"]));
    assert_eq!(index.term("2pc").unwrap().name, "two-phase commit");
    assert_eq!(index.term("?"), None);
}

#[test]
fn a_keyword_finds_its_term_and_lessons_without_being_a_name() {
    let corpus = corpus();
    let index = Index::new(&corpus);
    for (keyword, name, slug) in [
        ("HTTP", "remote procedure call", "01-nodes"),
        ("Jepsen", "Maelstrom", "31-echo"),
        ("XFetch", "early expiry", "11-stampede"),
        ("ACID", "transaction", "39-transfer"),
    ] {
        let term = index.term(keyword).expect(keyword);
        assert_eq!(term.name, name);
        assert!(term.names().all(|name| name != keyword), "{keyword}");
        let hits = index.search(keyword);
        assert!(hits.iter().any(|hit| hit.slug == slug), "{keyword}");
    }
    let term = index.term("cascading failures").unwrap();
    assert_eq!(term.name, "cascading failure");
}

#[test]
fn any_query_gives_ordered_ranges_of_whole_characters() {
    let corpus = corpus();
    let index = Index::new(&corpus);
    let pieces = [
        "raft", "İ", "’", " ", "-", "é", "node", "2", "\u{202e}", "the", "ß", "qu",
    ];
    let mut random = Stream::derive(1, Purpose::Chaos, 0);
    for _ in 0..100 {
        let query: String = (0..3).map(|_| pieces[random.index(pieces.len())]).collect();
        for hit in index.search(&query) {
            assert!(hit.matches.windows(2).all(|two| two[0].end <= two[1].start));
            assert!(
                hit.matches
                    .into_iter()
                    .all(|word| hit.text.get(word).is_some()),
                "{query}"
            );
        }
    }
}

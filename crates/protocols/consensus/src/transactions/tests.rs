//! Fixed schedules, crashes at every step, random faults, and runs that leave out a rule.

use faultline_consistency::isolation::{Level, check};
use faultline_runtime::testing::{is_violated, number, numbers, play, replay, seek, troubles};
use faultline_runtime::{Lab, Scene};
use faultline_sim::{NodeId, Purpose, Span, Stream, Time};
use faultline_testing::seeds;

use super::bank::{Account, Accounts};
use super::process::Message;
use super::{Id, Transactions, coins, shard};

/// No automatic transactions, and no replication.
const MANUAL: &str = "every=60s copies=1";
const K: NodeId = NodeId(0);
const A: NodeId = NodeId(2);

/// The steps at which a node can crash during a transfer.
const CRASH_POINTS: [&str; 6] = [
    "coordinator-before-prepare",
    "coordinator-after-prepare",
    "coordinator-after-decision",
    "participant-before-prepare",
    "participant-after-prepare",
    "participant-after-decision",
];

/// The committed balances of Ann, Ben and Cleo, who are on shards A, B and C.
fn committed_balances(lab: &Lab) -> [i64; 3] {
    let run = lab.scene::<Transactions>();
    [0, 1, 2].map(|account| coins(run, Account(account)))
}

/// The same balances as the shards store them, without commits that they have yet to apply.
fn stored_balances(lab: &Lab) -> [i64; 3] {
    let run = lab.scene::<Transactions>();
    [0, 1, 2].map(|number| shard(run, number).held[0].1.coins)
}

/// Steps the run until a condition holds.
#[track_caller]
fn step_until(lab: &mut Lab, happened: impl Fn(&Scene<Transactions>) -> bool) {
    let end = lab.now() + Span::from_secs(30);
    while !happened(lab.scene::<Transactions>()) {
        assert!(lab.step() && lab.now() < end, "{}", replay(lab));
    }
}

fn command(lab: &mut Lab, text: &str) {
    lab.insert(lab.now(), text)
        .unwrap_or_else(|error| panic!("{text}: {error}"));
}

fn prepared(run: &Scene<Transactions>, numbers: &[u32]) -> bool {
    numbers
        .iter()
        .all(|number| shard(run, *number).prepared().next().is_some())
}

#[track_caller]
fn expect_safe(lab: &Lab) {
    assert!(!is_violated(lab, "money_is_conserved"), "{}", replay(lab));
    let verdict = check(&lab.transactions(), &mut || true);
    assert_eq!(
        verdict.allows(Level::Strict),
        Some(true),
        "{verdict:?}: {}",
        replay(lab)
    );
    assert_eq!(
        numbers(lab, ["conserved", "serializable"]),
        [1.0; 2],
        "{}",
        replay(lab)
    );
}

/// Shards A and B vote Yes. C votes No, because an older transaction has locked Cleo's account.
#[test]
fn a_single_no_vote_aborts() {
    let mut lab = play::<Transactions>(MANUAL, "1s get Cleo", "1s", 1);
    step_until(&mut lab, |run| prepared(run, &[2]));
    command(&mut lab, "crash K");
    command(&mut lab, "put Ann=1 Ben=2 Cleo=3");
    step_until(&mut lab, |run| prepared(run, &[0, 1]));
    step_until(&mut lab, |run| {
        run.counter("aborts") > 0 && !prepared(run, &[0]) && !prepared(run, &[1])
    });
    assert_eq!(
        (committed_balances(&lab), stored_balances(&lab)),
        ([100; 3], [100; 3])
    );
    seek(&mut lab, "20s");
    assert_eq!(number(&lab, "commits"), 0.0, "{}", replay(&lab));
    command(&mut lab, "restart K");
    seek(&mut lab, "25s");
    assert_eq!(stored_balances(&lab), [1, 2, 3], "{}", replay(&lab));
    expect_safe(&lab);
}

/// Coordinator K crashes before deciding. The shards stay prepared, which blocks other transactions
/// on the same accounts. K restarts, finds no commit record, and answers with an abort.
#[test]
fn prepared_shards_block_without_the_coordinator() {
    let mut lab = play::<Transactions>(MANUAL, "1s transfer Ann Ben 30", "1s", 1);
    step_until(&mut lab, |run| prepared(run, &[0, 1]));
    command(&mut lab, "crash K");
    command(&mut lab, "transfer Ben Cleo 5");
    seek(&mut lab, "40s");
    assert!(prepared(lab.scene(), &[0, 1]), "{}", replay(&lab));
    assert_eq!(
        numbers(&lab, ["commits", "blocked"]),
        [0.0, 2.0],
        "{}",
        replay(&lab)
    );
    command(&mut lab, "restart K");
    seek(&mut lab, "45s");
    assert_eq!(stored_balances(&lab), [100, 95, 105], "{}", replay(&lab));
    expect_safe(&lab);
}

/// K crashes after logging the commit, before sending it. When K restarts, all shards commit.
#[test]
fn a_logged_commit_survives_a_coordinator_crash() {
    let mut lab = play::<Transactions>(MANUAL, "1s transfer Ann Ben 30", "1s", 1);
    step_until(&mut lab, |run| !run.disk(K).commit_records.is_empty());
    command(&mut lab, "crash K");
    seek(&mut lab, "40s");
    assert_eq!(stored_balances(&lab), [100; 3], "{}", replay(&lab));
    command(&mut lab, "restart K");
    seek(&mut lab, "45s");
    assert_eq!(stored_balances(&lab), [70, 130, 100], "{}", replay(&lab));
    expect_safe(&lab);
}

/// Shard A has applied the commit and B is unreachable. A reader of both waits, then sees both
/// writes.
#[test]
fn a_partly_applied_commit_is_never_read() {
    let play_partial_commit = |params: &str| {
        let params = format!("{MANUAL} {params}");
        let mut lab = play::<Transactions>(&params, "1s transfer Ann Ben 30", "1s", 1);
        step_until(&mut lab, |run| !run.disk(K).commit_records.is_empty());
        command(&mut lab, "cut K>B");
        step_until(&mut lab, |run| !prepared(run, &[0]));
        assert_eq!(stored_balances(&lab), [70, 100, 100]);
        // Crash K, so that L runs the read.
        command(&mut lab, "crash K");
        command(&mut lab, "get Ann Ben");
        seek(&mut lab, "20s");
        lab
    };
    let mut lab = play_partial_commit("");
    assert_eq!(
        number(&lab, "commits"),
        1.0,
        "the read is still blocked: {}",
        replay(&lab)
    );
    command(&mut lab, "heal");
    command(&mut lab, "restart K");
    seek(&mut lab, "30s");
    assert_eq!(number(&lab, "commits"), 2.0, "{}", replay(&lab));
    expect_safe(&lab);
    // Without locks the reader misses 30 coins.
    let lab = play_partial_commit("without=locks");
    assert_eq!(
        numbers(&lab, ["commits", "serializable"]),
        [2.0, 0.0],
        "{}",
        replay(&lab)
    );
}

/// A prepared shard that hears no decision asks K, and does not decide alone.
#[test]
fn a_shard_in_doubt_asks_for_the_decision() {
    for (params, conserved) in [
        (MANUAL.to_owned(), 1.0),
        (format!("{MANUAL} without=waiting"), 0.0),
    ] {
        let mut lab = play::<Transactions>(&params, "1s transfer Ann Ben 30", "1s", 1);
        step_until(&mut lab, |run| !run.disk(K).commit_records.is_empty());
        command(&mut lab, "cut K>B");
        seek(&mut lab, "10s");
        assert_eq!(stored_balances(&lab), [70, 100, 100], "{}", replay(&lab));
        command(&mut lab, "heal");
        seek(&mut lab, "20s");
        assert_eq!(number(&lab, "conserved"), conserved, "{}", replay(&lab));
    }
}

/// A duplicate `Prepare` arrives after the decision, and locks nothing.
#[test]
fn an_old_request_is_refused() {
    let mut lab = play::<Transactions>(MANUAL, "1s transfer Ann Ben 30", "10s", 1);
    let mut world = lab.scene::<Transactions>().world.clone();
    let id = Id {
        by: K,
        incarnation: 0,
        number: 1,
    };
    let message = Message::Prepare(super::process::Prepare {
        id,
        since: Time::from_secs(1),
        accounts: Accounts(vec![Account(0)]),
    });
    assert_eq!(
        world.disk(A).copy.shard.held[0].1.by,
        id,
        "the transfer has committed"
    );
    world.send(K, A, message);
    world.run_until(Time::from_secs(20), u64::MAX);
    assert_eq!(world.disk(A).copy.shard.open, []);
    // The same with a delay: the first `Prepare` arrives only after its retry has committed.
    lab = play::<Transactions>(MANUAL, "1s transfer Ann Ben 30", "1s", 1);
    step_until(&mut lab, |run| run.in_flight().any(|flight| flight.to == A));
    let first = lab.trace(0, 100_000).into_iter().rev();
    let first = first
        .filter(|entry| entry.peer.as_deref() == Some("A"))
        .find_map(|entry| entry.message);
    command(
        &mut lab,
        &format!("delay {} 10s", first.expect("a message to A")),
    );
    seek(&mut lab, "20s");
    assert_eq!(
        (stored_balances(&lab), number(&lab, "prepared")),
        ([70, 130, 100], 0.0),
        "{}",
        replay(&lab)
    );
    expect_safe(&lab);
}

#[test]
fn a_crash_at_any_step_loses_no_money() {
    for seed in seeds(20, 300) {
        for step in CRASH_POINTS {
            for copies in [1, 3] {
                let params = format!("crash={step} copies={copies}");
                let lab = play::<Transactions>(&params, "", "20s", seed);
                expect_safe(&lab);
                let [commits, prepared] = numbers(&lab, ["commits", "blocked"]);
                assert!(
                    commits > 8.0 && prepared == 0.0,
                    "{commits}: {}",
                    replay(&lab)
                );
            }
        }
    }
}

/// Another replica takes over, and the shard's votes still hold.
#[test]
fn a_shard_survives_the_crash_of_one_replica() {
    for seed in seeds(20, 300) {
        let lab =
            play::<Transactions>("", "3s crash A1; 10s crash B1; 10s restart A1", "30s", seed);
        expect_safe(&lab);
        let [commits, takeovers] = numbers(&lab, ["commits", "takeovers"]);
        assert!(
            commits > 15.0 && takeovers >= 2.0,
            "{commits} {takeovers}: {}",
            replay(&lab)
        );
        // One replica of three is not a majority.
        let alone = play::<Transactions>("", "3s crash A1; 3s crash A2; 3s get Ann", "30s", seed);
        // Other shards go on committing, but no transaction that needs shard A's accounts, Ann and
        // Dan, can commit.
        let mut doomed = Vec::new();
        for (at, _, line) in alone.scene::<Transactions>().log_after(0) {
            let line = line.to_string();
            let (id, event) = line.split_once(": ").unwrap_or_default();
            if *at >= Time::from_secs(3) && (event.contains("Ann") || event.contains("Dan")) {
                doomed.push(id.to_owned());
            }
            let commits =
                event.contains("commit") && doomed.iter().any(|doomed_id| doomed_id == id);
            assert!(!commits, "{line}: {}", replay(&alone));
        }
        let aborts = number(&alone, "aborts");
        assert!(doomed.len() > 5 && aborts > 5.0, "{}", replay(&alone));
    }
}

/// Two opposite transfers each hold a lock that the other needs. The younger one aborts.
#[test]
fn wait_die_prevents_deadlock() {
    let crossing = "1s transfer Ann Ben 10; 1s transfer Ben Ann 10";
    let commits_after_crossing = |params: &str, seed| {
        let params = format!("{MANUAL} timeout=10s {params}");
        let mut lab = play::<Transactions>(&params, crossing, "9s", seed);
        let commits = number(&lab, "commits");
        seek(&mut lab, "50s");
        expect_safe(&lab);
        commits
    };
    let min_commits = |params: &str| {
        seeds(20, 200)
            .map(|seed| commits_after_crossing(params, seed))
            .fold(2.0, f64::min)
    };
    assert_eq!(min_commits(""), 2.0);
    assert_eq!(min_commits("without=wait-die"), 0.0, "some seed deadlocks");
}

/// Random faults, all repaired at `until`.
fn random_faults(seed: u64, until: Time) -> Vec<(Time, String)> {
    const NAMES: [&str; 11] = [
        "K", "L", "A1", "A2", "A3", "B1", "B2", "B3", "C1", "C2", "C3",
    ];
    let random = &mut Stream::derive(seed, Purpose::Chaos, 0);
    let mut commands = Vec::new();
    let mut at = Time::from_secs(2);
    while at < until {
        let [node, other] = [0; 2].map(|_| NAMES[random.index(NAMES.len())]);
        let text = match random.index(12) {
            0..=2 => format!("crash {node}"),
            3..=5 => format!("restart {node}"),
            6 if node != other => format!("partition {node},{other}"),
            7 if node != other => format!("cut {node}>{other}"),
            8 => "heal".to_owned(),
            9 => format!("loss {}", random.index(30)),
            10 => format!("duplication {}", random.index(30)),
            _ => format!("latency 5-{}ms", random.range(20, 500)),
        };
        commands.push((at, text));
        at += random.span(Span::from_millis(50), Span::from_secs(2));
    }
    let repairs = ["heal", "loss 0", "duplication 0", "latency 5-15ms"];
    commands.extend(repairs.map(|text| (until, text.to_owned())));
    commands.extend(NAMES.map(|node| (until, format!("restart {node}"))));
    commands
}

#[test]
fn transactions_are_atomic_under_random_faults() {
    for seed in seeds(60, 1_000) {
        let mut lab = play::<Transactions>("every=300ms", "", "0s", seed);
        for (at, text) in random_faults(seed, Time::from_secs(30)) {
            lab.insert(at, &text)
                .unwrap_or_else(|error| panic!("{text}: {error}"));
        }
        seek(&mut lab, "30s");
        let before = number(&lab, "commits");
        seek(&mut lab, "50s");
        expect_safe(&lab);
        let [after, blocked] = numbers(&lab, ["commits", "blocked"]);
        assert!(
            after > before + 10.0 && blocked == 0.0,
            "{before} {after}: {}",
            replay(&lab)
        );
    }
}

#[test]
fn canary_without_locks_money_is_lost() {
    for seed in seeds(20, 200) {
        let lab = play::<Transactions>("without=locks every=100ms", "", "20s", seed);
        let found = numbers(&lab, ["conserved", "serializable"]);
        assert_eq!(found, [0.0; 2], "{}", replay(&lab));
    }
}

const TWO_ACCOUNTS: &str = "shards=2 accounts=2 copies=1 every=60s timeout=3s write_time=300ms";

#[test]
fn the_mechanism_shows_a_lock_that_outlasts_its_coordinator() {
    let commands = "0s latency 400-400ms; 1s transfer Ann Ben 30; 2s cut K>B; 2200ms crash K";
    let mut lab = play::<Transactions>(TWO_ACCOUNTS, commands, "1200ms", 1);
    let messages = lab.view().cluster.messages;
    let names: Vec<&str> = messages.iter().map(|message| &*message.name).collect();
    assert_eq!(names, ["Prepare"; 2]);
    seek(&mut lab, "4s");
    assert_eq!(
        lab.view().mechanism.describe(),
        [
            "Coordinator K runs no transaction (Commit is in its log).",
            "Coordinator L runs no transaction (idle).",
            "Ann has 70 coins on shard A.",
            "Shard B is blocked.",
            "Ben has 100 coins on shard B, and 130 once it hears the Commit; K holds the lock.",
        ]
    );
}

#[test]
fn the_mechanism_finds_a_deadlock_only_without_wait_die() {
    let commands = "1s transfer Ann Ben 30; 1s transfer Ben Ann 10";
    for (without, is_expected) in [("wait-die", true), ("nothing", false)] {
        let params = format!("{TWO_ACCOUNTS} latency=400ms without={without}");
        let view = play::<Transactions>(&params, commands, "3s", 1).view();
        let description = view.mechanism.describe().join(" ");
        assert_eq!(
            description.contains("Deadlock"),
            is_expected,
            "{description}"
        );
    }
}

#[test]
fn the_chart_and_the_story_show_how_an_impatient_shard_loses_money() {
    let params = "shards=2 accounts=2 copies=1 coordinators=1 every=60s timeout=3s write_time=300ms without=waiting";
    let commands = "0s latency 400-400ms; 1s transfer Ann Ben 30; 2s cut K>B; 3s crash K";
    let lab = play::<Transactions>(params, commands, "7s", 1);
    let view = lab.view();
    let chart = view.stage.charts()[0];
    assert_eq!(
        chart.lines()[0].points(),
        [(0.0, 200.0), (4.4, 170.0), (7.0, 170.0)]
    );
    let lane = "Ben: Locked by K from 1.4 s to 3 s, Blocked: still locked from 3 s to 4.4 s.";
    assert!(chart.describe().contains(&lane.into()));
    assert_eq!(
        faultline_runtime::testing::told(&lab, 7),
        [
            "K starts a transfer of 30 from Ann to Ben.",
            "K gets the lock on Ben's account.",
            "K gets the lock on Ann's account.",
            "K commits the transfer of 30 from Ann to Ben.",
            "The link from coordinator K to shard B is cut.",
            "Coordinator K crashes.",
            "Shard B hears no decision, and aborts on its own.",
        ]
    );
}

#[test]
fn a_larger_bank_charts_its_outcomes() {
    let lab = play::<Transactions>("every=100ms", "", "5s", 1);
    let view = lab.view();
    for (line, metric) in view.stage.charts()[0]
        .lines()
        .iter()
        .zip(["aborts", "commits"])
    {
        assert_eq!(line.points().last(), Some(&(5.0, number(&lab, metric))));
    }
}

#[test]
fn the_running_verdict_is_that_of_a_search_through_the_whole_history() {
    let mut verdicts = Vec::new();
    for seed in seeds(12, 600) {
        let without = ["nothing", "locks", "waiting"][seed as usize % 3];
        let params = format!("without={without} accounts=3 every=200ms");
        let mut lab = play::<Transactions>(&params, "", "0s", seed);
        for (at, text) in troubles(seed, &["K", "L", "A1", "B1"], 10) {
            lab.insert(at, &text).unwrap();
        }
        for millis in (0..12_000).step_by(300) {
            seek(&mut lab, &format!("{millis}ms"));
            let history = &lab.scene::<Transactions>().system.history;
            assert_eq!(
                history.is_serializable(),
                history.search(),
                "{}",
                replay(&lab)
            );
            verdicts.push(history.is_serializable());
        }
    }
    let is_varied = verdicts.contains(&Some(true)) && verdicts.contains(&Some(false));
    assert!(is_varied || verdicts.len() == 40, "one kind of verdict");
}

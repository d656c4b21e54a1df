//! Long histories of transactions are decided with work in proportion to their length.

#[path = "../../examples/generate/workload.rs"]
mod workload;

use faultline_consistency::isolation::{Action, Anomaly, Transaction, Verdict, check};
use workload::{Planted, Workload};

const TRANSACTIONS: usize = 5_000;

/// Checks a history with a work budget proportional to its length. The checker polls
/// `should_continue` every million steps, so this allows about 400 steps per transaction. A search
/// that compares all pairs needs many times as much.
fn check_in_linear_work(history: &[Transaction]) -> Verdict {
    let mut polls = 0;
    check(history, &mut || {
        polls += 1;
        polls < history.len() / 2_500
    })
}

/// Asserts that exactly the weakest `levels` levels allow the history, and that only the planted
/// transactions are blamed.
fn assert_decided(workload: Workload, levels: usize, name: Option<&str>) {
    let (clients, history): (Vec<_>, Vec<_>) = workload.history().into_iter().unzip();
    let verdict = check_in_linear_work(&history);
    let allowed = std::array::from_fn(|level| Some(level < levels));
    assert_eq!(verdict.allowed, allowed, "{workload:?}");
    assert_eq!(
        verdict.anomaly.as_ref().map(Anomaly::name),
        name,
        "{workload:?}"
    );
    if let Some(Anomaly::Cycle(cycle)) = &verdict.anomaly {
        let are_planted = cycle
            .iter()
            .map(|step| clients[step.first] >= workload.clients);
        assert!(are_planted.eq([true; 2]), "{cycle:?} in {workload:?}");
    }
}

/// Lists and registers, on many short-lived keys and on a few long-lived ones.
fn workloads(transactions: usize, clients: usize) -> [Workload; 4] {
    let lists = Workload {
        transactions,
        clients,
        faults: 0.1,
        ..Workload::default()
    };
    let registers = Workload {
        has_registers: true,
        ..lists
    };
    let writes_per_key = usize::MAX;
    [
        lists,
        Workload {
            writes_per_key,
            reads: 0.002,
            ..lists
        },
        registers,
        Workload {
            writes_per_key,
            ..registers
        },
    ]
}

#[test]
fn valid_histories_take_linear_work() {
    for (transactions, clients) in [(TRANSACTIONS, 5), (4 * TRANSACTIONS, 50)] {
        for workload in workloads(transactions, clients) {
            assert_decided(workload, 4, None);
        }
    }
}

#[test]
fn a_single_anomaly_is_found_early_or_late() {
    for (planted, levels, name) in [
        (Planted::StaleRead, 3, "real time"),
        (Planted::WriteSkew, 2, "G2"),
        (Planted::ReadSkew, 1, "G-single"),
    ] {
        for (clients, at) in [(5, 0.01), (50, 0.97)] {
            for mut workload in workloads(TRANSACTIONS, clients) {
                workload.anomaly = Some(planted);
                workload.at = at;
                assert_decided(workload, levels, Some(name));
            }
        }
    }
}

#[test]
fn a_store_that_loses_every_write_takes_linear_work() {
    for mut workload in workloads(TRANSACTIONS, 5) {
        workload.reads = 0.2;
        let (_, mut history): (Vec<_>, Vec<_>) = workload.history().into_iter().unzip();
        for transaction in &mut history {
            transaction.operations.truncate(1);
            if let Action::Read(Some(found)) = &mut transaction.operations[0].action {
                found.clear();
            }
        }
        let allowed = check_in_linear_work(&history).allowed;
        assert_eq!(allowed, [true, true, true, false].map(Some), "{workload:?}");
    }
}

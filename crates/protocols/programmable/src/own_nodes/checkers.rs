//! The checkers that a test suite can apply to a run of the lab.

mod availability;
mod ball;
mod broadcast;
mod counter;
mod orders;
mod retries;
mod trace;

use faultline_runtime::Lab;
use faultline_runtime::checker::{Checker, Violation};
use faultline_runtime::text::grouped;

use super::OwnNodes;
use super::wording::Wording;
use crate::host::calls::at_request;
use crate::host::finding::Category;
use crate::host::history::Outcome;
use crate::host::judge::Judge;
use crate::host::workload::Workload;
use crate::sentences::seconds;
use trace::Trace;

/// The checkers that test suites can name.
pub const CHECKERS: &[Checker] = &[
    Checker {
        name: "valid-responses",
        help: "Every response has the type and the fields that its request calls for.",
        check: |lab, _| valid_responses(lab),
    },
    Checker {
        name: "correct-responses",
        help: "No response has a wrong echo, a repeated ID, a value that nobody broadcast, or a \
               count above what was added.",
        check: |lab, _| correct_responses(lab),
    },
    Checker {
        name: "linearizable",
        help: "The clients' history is linearizable. Undecided if the search runs out of budget.",
        check: linearizable,
    },
    Checker {
        name: "responds",
        help: "A node that stays up answers every request that reaches it, without an error, \
               within `limit` seconds.",
        check: |lab, limit| explain_by_storm(lab, availability::responds(lab, limit)),
    },
    Checker {
        name: "available",
        help: "Every request that is sent `limit` seconds or more after the last fault or repair \
               succeeds, if its node is up and can reach a majority.",
        check: |lab, limit| explain_by_storm(lab, availability::available(lab, limit)),
    },
    Checker {
        name: "converges",
        help: "Every node's final read has every acknowledged value or addition.",
        check: |lab, _| explain_by_storm(lab, converges(lab)),
    },
    Checker {
        name: "no-storm",
        help: "No node exceeds the lab's limit on messages per second.",
        check: |lab, _| no_storm(lab),
    },
    Checker {
        name: "retries-stop",
        help: "After the last fault, no node retries a broadcast value `limit` seconds after it \
               has arrived. Periodic anti-entropy is allowed. Needs numbers=random.",
        check: retries::retries_stop,
    },
    Checker {
        name: "median-latency",
        help: "Half of the broadcast values reach every node in under `limit` milliseconds.",
        check: broadcast::median_latency,
    },
    Checker {
        name: "max-latency",
        help: "Every broadcast value reaches every node in under `limit` milliseconds.",
        check: broadcast::max_latency,
    },
    Checker {
        name: "own-additions",
        help: "A read of the counter includes the additions that the same node has acknowledged.",
        check: |lab, _| counter::own_additions(lab),
    },
    Checker {
        name: "monotonic-reads",
        help: "A node's reads of the counter never decrease, unless it restarts.",
        check: |lab, _| counter::monotonic_reads(lab),
    },
    Checker {
        name: "one-ball",
        help: "At most one message of type ball is in flight at a time.",
        check: |lab, _| ball::one_ball(lab),
    },
    Checker {
        name: "returns-ball",
        help: "A node that receives a ball throws one within `limit` seconds.",
        check: ball::returns_ball,
    },
    Checker {
        name: "keeps-playing",
        help: "The nodes never go for more than `limit` seconds without throwing a ball.",
        check: ball::keeps_playing,
    },
    Checker {
        name: "distinct-orders",
        help: "The client n1 uses at most `limit` order numbers.",
        check: orders::distinct_orders,
    },
    Checker {
        name: "uses-gateways",
        help: "The client n1 sends nothing directly to the server n4.",
        check: |lab, _| orders::uses_gateways(lab),
    },
    Checker {
        name: "orders-arrive",
        help: "`limit` different orders reach the server n4.",
        check: |lab, limit| explain_by_storm(lab, orders::orders_arrive(lab, limit)),
    },
    Checker {
        name: "orders-sent",
        help: "The client n1 sends at most `limit` messages of type order.",
        check: orders::orders_sent,
    },
    Checker {
        name: "orders-stop",
        help: "The client n1 stops sending an order within `limit` seconds of its response, or of \
               the last fault if that is later.",
        check: orders::orders_stop,
    },
];

type CheckResult = Result<(), Violation>;

fn no_mistake(lab: &Lab, judge: &Judge, category: Category) -> CheckResult {
    let Some((finding, index)) = judge
        .mistake(category)
        .and_then(|finding| Some((finding, finding.blamed?)))
    else {
        return Ok(());
    };
    let request = &judge.history[index];
    let settings = &judge.settings;
    let node = settings.name(request.responder);
    let kind = request.body.kind();
    let at = request.end.unwrap_or(request.start);
    let mut text = Wording::of(finding, judge).sentence.to_string();
    // Explain a common mistake: the learner passes the result to `reply` as a positional argument,
    // which sets the response's type instead of a field.
    if let (Outcome::Invalid(response, _), "echo" | "generate") = (&request.outcome, kind)
        && let Some(field) = settings.workload.field(kind).map(|field| field.name)
        && response.kind() != format!("{kind}_ok")
        && response.get(field).is_none()
    {
        text = format!(
            "{node}'s response has the type {:?} instead of {kind}_ok. The second \
             argument of reply() sets the type. To send a field, name it: \
             self.reply(msg, {field}=...).",
            response.kind()
        );
    }
    let line = match &request.outcome {
        Outcome::Invalid(response, _) => response.1,
        // A stale read is seldom the fault of the line that sent it.
        Outcome::Ok(response) if settings.workload != Workload::LinKv => response.1,
        _ => None,
    };
    let is_incorrect = category == Category::Incorrect;
    if is_incorrect
        && settings.workload == Workload::UniqueIds
        && let Some(other) = finding.requests.iter().find(|other| **other != index)
        && let Some((first, _)) = judge.history[*other].replied
    {
        text += &format!(
            " The other response with that ID was sent at {}.",
            seconds(first)
        );
    }
    let violation = at_request(Violation::new(text).at(at).on_line(line), lab, request);
    Err(match settings.workload {
        Workload::GCounter if is_incorrect => {
            counter::at_excess(violation, lab, request.responder, at)
        }
        _ => violation,
    })
}

fn valid_responses(lab: &Lab) -> CheckResult {
    no_mistake(
        lab,
        &lab.scene::<OwnNodes>().system.judge,
        Category::Invalid,
    )
}

fn correct_responses(lab: &Lab) -> CheckResult {
    let run = lab.scene::<OwnNodes>();
    match run.config().workload {
        Workload::LinKv => Ok(()),
        _ => no_mistake(lab, &run.system.judge, Category::Incorrect),
    }
}

fn linearizable(lab: &Lab, _: f64) -> CheckResult {
    let run = lab.scene::<OwnNodes>();
    let mut judge = run.system.judge.clone();
    // The judge checks the whole history only once all clients are done, which a fault can prevent.
    // In that case, check it now.
    if !judge.is_over() {
        judge.check::<OwnNodes>(run);
    }
    match run.config().workload {
        _ if judge.gave_up => Err(Violation::undecided(Wording::undecided().sentence)),
        Workload::LinKv => no_mistake(lab, &judge, Category::Incorrect),
        _ => Ok(()),
    }
}

fn converges(lab: &Lab) -> CheckResult {
    let run = lab.scene::<OwnNodes>();
    let judge = &run.system.judge;
    let settings = run.config();
    if let Some(node) = run.system.silent {
        let name = run.name(node);
        let at = settings.final_reads();
        let text = format!(
            "The final read from {name} at {} did not succeed.",
            seconds(at)
        );
        let violation = Violation::new(text).at(at).on_node(node);
        let mut requests = judge.history.iter();
        return Err(
            match requests.find(|request| request.is_final && request.node == node) {
                Some(read) => at_request(violation, lab, read),
                None => violation,
            },
        );
    }
    if !judge.is_over() {
        return Err(Violation::undecided(
            "The run ended before every node had answered its final read.",
        ));
    }
    match settings.workload {
        Workload::GCounter => counter::converges(lab),
        _ => broadcast::converges(lab),
    }
}

fn no_storm(lab: &Lab) -> CheckResult {
    let run = lab.scene::<OwnNodes>();
    let Some(storm) = run.system.judge.mistake(Category::Storm) else {
        return Ok(());
    };
    let at = storm.at.unwrap_or(run.now());
    let mut text = format!(
        "By {}, {} had sent more than {} messages in one second, so the lab stopped it from \
         sending.",
        seconds(at),
        run.name(storm.node),
        grouped(run.config().sent_max.into()),
    );
    let trace = Trace::of(lab).ok();
    if let Some((message, times @ 10..)) = trace
        .as_ref()
        .and_then(|trace| trace.most_repeated(storm.node))
    {
        let kind = message.kind();
        let to = run.name(message.to);
        text += &format!(" It sent the same {kind} message to {to} {times} times.");
    }
    Err(Violation::new(text)
        .at(at)
        .on_node(storm.node)
        .on_line(storm.line))
}

/// Adds a message storm, if there was one, to a failed check as its likely cause. A storm silences
/// its node, which explains whatever fails to happen afterwards.
fn explain_by_storm(lab: &Lab, result: CheckResult) -> CheckResult {
    result.map_err(|violation| match no_storm(lab) {
        Ok(()) => violation,
        Err(storm) => Violation {
            found: format!(
                "{} The likely cause is a message storm. {}",
                violation.found, storm.found
            ),
            ..storm
        },
    })
}

#[cfg(test)]
mod tests;

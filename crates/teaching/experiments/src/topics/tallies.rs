//! Topics whose metrics already say everything: they list what went wrong, and then their main
//! figure.

use faultline_sim::Time;
use faultline_systems::{Lab, MetricValue, NodeReport};
use faultline_view::NodeStatus;

use super::{Finding, Rank, Runs, Topic};
use crate::Figures;

/// A few requests are in flight whenever a run ends, so only a larger share is bad news.
const IN_FLIGHT_SHARE_MAX: f64 = 0.1;

pub(super) struct Tallies {
    /// The counts of things that should not happen, worst first. Each has the words that follow a
    /// count of one, and those that follow any other.
    harms: &'static [[&'static str; 3]],
    /// The metrics for the requests that were made and those that were answered, if a request can
    /// wait for ever.
    requests: Option<[&'static str; 2]>,
    effect: &'static str,
    /// Each is given if its figure is above zero, and is news.
    details: &'static [[&'static str; 2]],
    /// The clauses for the system's own commands, by their verbs, with `_` for the first argument.
    events: &'static [[&'static str; 2]],
}

pub(super) const KV: Tallies = Tallies {
    harms: &[["given_up", "request times out", "requests time out"]],
    requests: None,
    effect: "the store answers {answered|0: no requests|1: # request|# requests}{instead of answered}",
    details: &[["read_ms", "a read takes {read_ms} on average"]],
    events: &[],
};

pub(super) const CANARY: Tallies = Tallies {
    harms: &[
        [
            "blocked",
            "participant is left blocked",
            "participants are left blocked",
        ],
        [
            "rollbacks",
            "rollout is rolled back",
            "rollouts are rolled back",
        ],
        ["aborts", "proposal is aborted", "proposals are aborted"],
    ],
    requests: None,
    effect: "the new model ends with {canary_percent:0} of the traffic{instead of canary_percent:0}",
    details: &[["blocked_ms", "participants are blocked for {blocked_ms}"]],
    events: &[
        ["rollout", "a rollout to _% is requested"],
        ["degrade", "node _ becomes unhealthy"],
        ["recover", "node _ recovers"],
        ["errors", "the error rate becomes _%"],
    ],
};

pub(super) const TRANSACTIONS: Tallies = Tallies {
    harms: &[[
        "blocked",
        "vote is left waiting for a coordinator that is down",
        "votes are left waiting for a coordinator that is down",
    ]],
    requests: None,
    effect: "{commits|0: no transactions commit|1: # transaction commits|# transactions commit}{instead of commits}",
    details: &[["aborts", "{aborts|1: # attempt aborts|# attempts abort}"]],
    events: &[
        ["transfer", "a transfer is requested"],
        ["get", "a client reads the accounts"],
        ["put", "a client sets the balances"],
        ["swap", "a swap is requested"],
    ],
};

pub(super) const REGISTRY: Tallies = Tallies {
    harms: &[
        ["calls_failed", "request fails", "requests fail"],
        [
            "missing",
            "running node is left unlisted",
            "running nodes are left unlisted",
        ],
        [
            "dead_entries",
            "stopped node is still listed",
            "stopped nodes are still listed",
        ],
        [
            "expired_running",
            "entry of a running node expires",
            "entries of running nodes expire",
        ],
    ],
    requests: None,
    effect: "the registry ends with {registered|0: no entries|1: # entry|# entries}{instead of registered}",
    details: &[
        [
            "detected_ms",
            "the latest failure is noticed after {detected_ms}",
        ],
        [
            "calls_ok",
            "{calls_ok|1: # request succeeds|# requests succeed}",
        ],
    ],
    events: &[],
};

pub(super) const STAMPEDE: Tallies = Tallies {
    harms: &[],
    requests: Some(["requests", "answered"]),
    effect: "the app sends the database {db_queries|0: no queries|1: # query|# queries}{instead of db_queries}",
    details: &[
        [
            "stale_served",
            "{stale_served|1: # response is|# responses are} stale",
        ],
        ["total_ms", "the longest wait is {total_ms}"],
    ],
    events: &[
        ["ask", "all the clients ask together"],
        ["expire", "the cached value expires"],
        ["flush", "the cache is flushed"],
    ],
};

pub(super) const RPC: Tallies = Tallies {
    harms: &[
        [
            "wrong",
            "reply goes to the wrong client",
            "replies go to the wrong client",
        ],
        [
            "duplicates_applied",
            "execution is a duplicate",
            "executions are duplicates",
        ],
        ["lost", "request fails to run", "requests fail to run"],
        [
            "unknown",
            "request runs without its client knowing",
            "requests run without their clients knowing",
        ],
    ],
    requests: None,
    effect: "the clients make {orders|1: # request|# requests}{instead of orders}, and get \
             {answered|0: no replies|1: # reply|# replies}{instead of answered}",
    details: &[],
    events: &[],
};

pub(super) const DATACENTER: Tallies = Tallies {
    harms: &[["overflowed", "queue overflows", "queues overflow"]],
    requests: None,
    effect: "the latest simulation answers {requests_ok} of {requests_sent|1: # request|# requests}\
             {instead of requests_ok}",
    details: &[[
        "max_rate",
        "the design sustains {max_rate} requests a second",
    ]],
    events: &[],
};

impl Topic for Tallies {
    fn event(&self, command: &[&str]) -> Option<String> {
        let [_, clause] = self.events.iter().find(|[verb, _]| *verb == command[0])?;
        Some(clause.replace('_', command.get(1).copied().unwrap_or_default()))
    }

    fn measure(&self, lab: &Lab, _since: Time, figures: &mut Figures) {
        if let Some([made, answered]) = self.requests {
            let unanswered = figures.number(made) - figures.number(answered);
            figures.add("unanswered", MetricValue::Int(unanswered as i64), "");
            let is_down = |clients: NodeReport| clients.status == NodeStatus::Down;
            figures.add(
                "clients_down",
                lab.inspect("clients").is_some_and(is_down),
                "",
            );
        }
        if figures.get("weight_canary").is_some() {
            figures.add(
                "canary_percent",
                figures.number("weight_canary") * 100.0,
                "%",
            );
        }
    }

    fn findings(&self, runs: &Runs) -> Vec<Finding> {
        let mut findings = vec![Rank::Effect.says(self.effect(runs))];
        if let Some([made, _]) = self.requests
            && runs.now.number("unanswered") > runs.now.number(made) * IN_FLIGHT_SHARE_MAX
        {
            let words = [
                "request is unanswered at the end",
                "requests are unanswered at the end",
            ];
            findings.extend(harm(runs, "unanswered", words));
        }
        for [name, one, many] in self.harms {
            findings.extend(harm(runs, name, [one, many]));
        }
        for [name, template] in self.details {
            // Clients that are down wait for nothing, although their requests go on ageing.
            let is_real = *name != "total_ms" || !runs.now.has("clients_down");
            if is_real && runs.now.has(name) && (runs.before.is_none() || runs.differs(name)) {
                let contrast = runs.contrast_if_had(name);
                findings.push(Rank::Detail.says(format!("{template}{contrast}")));
            }
        }
        findings
    }
}

impl Tallies {
    /// The main finding, which avoids "no replies instead of 9".
    fn effect(&self, runs: &Runs) -> String {
        let (words, contrast) = self.effect.rsplit_once("{instead of ").unwrap_or_default();
        let name = contrast.trim_end_matches('}');
        if runs.had(name) && !runs.now.has(name) {
            format!("{words}, compared with {{before {name}}} before")
        } else {
            self.effect.to_owned()
        }
    }
}

/// The count of something that should not happen, if either run has any.
fn harm(runs: &Runs, name: &str, [one, many]: [&str; 2]) -> Option<Finding> {
    if runs.now.has(name) {
        let template = format!("{{{name}|1: # {one}|# {many}}}{{instead of {name}}}");
        Some(Rank::Harm.says(template))
    } else {
        let template = format!("no {one}, compared with {{before {name}}} before");
        runs.had(name).then(|| Rank::Effect.says(template))
    }
}

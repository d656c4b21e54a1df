//! Writes the sentence that describes the effect of a visitor's move, once the run has shown it.

use faultline_design::value::time_text;
use faultline_sim::Span;
use faultline_systems::text::{capitalised, counted};
use faultline_systems::{Lab, bully, gossip};

use super::catalogue::{BURST_REQUESTS, is_down, numbered_nodes};
use super::{Demo, Move};
use crate::topics;
use crate::words::{Readings, instead_of};

/// The type of [`answer`], which a page loads on demand.
pub type Answerer = fn(&Demo, &Move, &Lab, &Lab) -> Option<String>;

/// In the quorum demonstration, a move's effect is described after this many reads and writes.
const QUORUM_REQUESTS: u64 = 4;
/// How long to wait after a move for any election that it caused to finish.
const ELECTION_WAIT: Span = Span::from_secs(2);
/// How long to wait for the nodes to agree. This covers several rounds of pings, so nodes that
/// still disagree are not about to agree.
const AGREEMENT_WAIT: Span = Span::from_secs(12);

/// Describes a move's effect by comparing the run `now` with its state just `before` the move; none
/// until the effect can be seen.
pub fn answer(demo: &Demo, last_move: &Move, before: &Lab, now: &Lab) -> Option<String> {
    let change = Change {
        last_move,
        before,
        now,
    };
    let clause = match demo.system {
        "service" => change.server_share(),
        "rate-limit" => change.burst(),
        "sharding" => change.moved_keys(),
        "quorum" => change.availability(),
        "gossip" => change.spread(),
        "bully" => change.election(),
        _ => change.breaker(),
    };
    clause.map(|clause| capitalised(&clause) + ".")
}

struct Change<'a> {
    last_move: &'a Move,
    before: &'a Lab,
    now: &'a Lab,
}

impl Change<'_> {
    fn elapsed(&self) -> Span {
        self.now.now().since(self.before.now())
    }

    /// How much a counter has grown since the move.
    fn added(&self, metric: &str) -> u64 {
        let [before, now] = [self.before, self.now].map(|lab| Readings::of(lab).count(metric));
        now - before
    }

    /// The node that the command names.
    fn node(&self) -> &str {
        self.last_move.command.split(' ').nth(1).unwrap_or_default()
    }

    /// The main effect, as the system's playground would describe it.
    fn effect(&self, system: &str) -> Option<String> {
        Some(topics::of(system).finding(self.now, None).effect)
    }

    /// Describes the server's share of requests, once a whole window has passed since the move. The
    /// shares on the stage are measured over that window.
    fn server_share(&self) -> Option<String> {
        let window = self.now.values().span("window");
        if self.elapsed() < window {
            return None;
        }
        let metric = format!("node.{}.share_percent", self.node());
        let [before, now] = [self.before, self.now].map(|lab| Readings::of(lab).number(&metric));
        let [before, now] = [before, now].map(|share| format!("{share:.0}%"));
        let contrast = instead_of(&now, Some(before));
        Some(format!(
            "over the next {}, it gets {now} of the requests{contrast}",
            time_text(window)
        ))
    }

    fn burst(&self) -> Option<String> {
        let metric = |name: &str| format!("client.{}.{name}", self.node());
        let count = |name: &str| Readings::of(self.now).count(&metric(name));
        if self.added(&metric("sent")) == 0 || count("sent") > count("allowed") + count("rejected")
        {
            return None;
        }
        let [passed, rejected] = ["allowed", "rejected"].map(|name| self.added(&metric(name)));
        Some(match passed {
            // The counts also include some of the user's ordinary requests, which cannot be told
            // from those of the burst, so describe them together.
            _ if passed + rejected != BURST_REQUESTS => {
                format!(
                    "the bucket runs out of tokens, and rejects {rejected} of this user\u{2019}s last {} requests",
                    passed + rejected
                )
            }
            0 => format!("the bucket is empty, so all {rejected} are rejected"),
            _ => format!(
                "the bucket has {} for them, so {rejected} are rejected",
                counted(passed, "token", "tokens")
            ),
        })
    }

    fn moved_keys(&self) -> Option<String> {
        let is_settled = Readings::of(self.now).count("keys_misplaced") == 0;
        (self.elapsed() >= Span::from_secs(1) && is_settled).then(|| self.effect("sharding"))?
    }

    fn availability(&self) -> Option<String> {
        let [ok, failed] = ["ok", "failed"].map(|outcome| {
            self.added(&format!("reads_{outcome}")) + self.added(&format!("writes_{outcome}"))
        });
        if ok + failed < QUORUM_REQUESTS {
            return None;
        }
        let nodes = numbered_nodes(self.now);
        let up = nodes.iter().filter(|node| !is_down(self.now, node)).count();
        // Require at least two results, because a request that was in flight during the move may
        // have succeeded or failed.
        match (up, ok, failed) {
            (0, _, 2..) => Some("no node is left, so reads and writes fail".to_owned()),
            (1, _, 2..) => Some("one node is not a quorum, so reads and writes fail".to_owned()),
            (2, 2.., _) => Some("two nodes are a quorum, so reads and writes succeed".to_owned()),
            (3, 2.., _) => Some("all three are up, and reads and writes succeed".to_owned()),
            _ => None,
        }
    }

    fn spread(&self) -> Option<String> {
        let has_spread = self.added("updates") > 0 && gossip::Summary::of(self.now).is_finished;
        has_spread.then(|| self.effect("gossip"))?
    }

    fn election(&self) -> Option<String> {
        let readings = Readings::of(self.now);
        let [before, now] = [self.before, self.now].map(bully::Summary::of);
        let up = readings.count("nodes_up");
        let Some(leader) = now.leader else {
            return (up == 0).then(|| "no node is left to lead".to_owned());
        };
        let nodes = numbered_nodes(self.now);
        let highest = nodes.iter().rfind(|node| !is_down(self.now, node))?;
        let is_agreed = readings.count("leaders") == 1 && readings.count("followers") == up;
        if !is_agreed || *highest != leader.to_string() {
            // Leader announcements that cross in flight can leave the nodes disagreeing for good,
            // so report that after a while instead of waiting for ever.
            return (self.elapsed() >= AGREEMENT_WAIT)
                .then(|| "the nodes now disagree about who leads".to_owned());
        }
        if before.leader == now.leader {
            let is_over = self.elapsed() >= ELECTION_WAIT;
            return is_over.then(|| format!("node {leader} still leads, as the highest live node"));
        }
        let is_takeover = now.takeover != before.takeover
            && now.takeover.is_some_and(|latest| latest.leader == leader);
        if is_takeover && !now.is_split() {
            self.effect("bully")
        } else {
            Some(format!(
                "node {leader} takes the lead, as the highest live node"
            ))
        }
    }

    fn breaker(&self) -> Option<String> {
        let [before, now] = [self.before, self.now].map(|lab| Readings::of(lab).text("state"));
        if self.last_move.command == "fail" {
            if now != "open" || self.added("spared") == 0 {
                return None;
            }
            let threshold = self.now.values().int("threshold");
            return Some(if before == "closed" {
                format!("after {threshold} failures the breaker opens, and requests fail fast")
            } else {
                "the breaker is open, so requests fail fast".to_owned()
            });
        }
        if now != "closed" || self.added("ok") == 0 {
            return None;
        }
        Some(if self.added("closed") > 0 {
            "a trial request succeeds, so the breaker closes again".to_owned()
        } else {
            "requests succeed again, and the breaker stays closed".to_owned()
        })
    }
}

//! Writes the sentence that describes the effect of a visitor's move, once the run has shown it.

use faultline_sim::Span;
use faultline_systems::Lab;
use faultline_systems::text::capitalised;

use super::catalogue::{BURST_REQUESTS, is_down, numbered_nodes};
use super::{Demo, Move};
use crate::Figures;
use crate::template::{Reference, Side, Template};
use crate::topics::hashing::flow;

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
    let mut change = Change {
        last_move,
        lab: now,
        elapsed: now.now().since(before.now()),
        before: Figures::of(before, before.now()),
        now: Figures::of(now, before.now()),
    };
    let template = match demo.system {
        "service" => change.server_share()?,
        "rate-limit" => change.burst()?.to_owned(),
        "sharding" => change.moved_keys()?,
        "quorum" => change.availability()?.to_owned(),
        "gossip" => change.spread()?.to_owned(),
        "bully" => change.election()?.to_owned(),
        _ => change.breaker()?.to_owned(),
    };
    let lookup = |side, reference: &Reference| match side {
        Side::Before => Some((0, change.before.get(&reference.name)?)),
        Side::After => Some((0, change.now.get(&reference.name)?)),
    };
    let clause = Template::parse(&template).and_then(|it| it.fill(&lookup, &mut Vec::new()));
    Some(capitalised(&clause.expect("the templates quote only what was measured")) + ".")
}

/// A run's figures at a move and now. Its methods give templates for the move's effect.
struct Change<'a> {
    last_move: &'a Move,
    lab: &'a Lab,
    elapsed: Span,
    before: Figures,
    now: Figures,
}

impl Change<'_> {
    /// How much a counter has grown since the move.
    fn added(&self, metric: &str) -> u64 {
        (self.now.number(metric) - self.before.number(metric)) as u64
    }

    /// The node that the command names.
    fn node(&self) -> &str {
        self.last_move.command.split(' ').nth(1).unwrap_or_default()
    }

    /// Describes the server's share of requests, once a whole window has passed since the move. The
    /// shares on the stage are measured over that window.
    fn server_share(&self) -> Option<String> {
        let share = format!("node.{}.share_percent:0", self.node());
        (self.elapsed >= self.lab.values().span("window")).then(|| {
            format!(
                "over the next {{param.window}}, it gets {{{share}}} of the \
                 requests{{instead of {share}}}"
            )
        })
    }

    fn burst(&mut self) -> Option<&'static str> {
        let names = ["sent", "allowed", "rejected"];
        let names = names.map(|name| format!("client.{}.{name}", self.node()));
        let [sent, passed, rejected] = names.each_ref().map(|name| self.now.number(name));
        let is_waiting = sent > passed + rejected;
        let [sent, passed, rejected] = names.map(|name| self.added(&name));
        if sent == 0 || is_waiting {
            return None;
        }
        self.now.add("burst.passed", passed, "");
        self.now.add("burst.rejected", rejected, "");
        self.now.add("burst.ended", passed + rejected, "");
        Some(match passed {
            // The counts also include some of the user's ordinary requests, which cannot be told
            // from those of the burst, so describe them together.
            _ if passed + rejected != BURST_REQUESTS => {
                "the bucket runs out of tokens, and rejects {burst.rejected} of this \
                 user\u{2019}s last {burst.ended} requests"
            }
            0 => "the bucket is empty, so all {burst.rejected} are rejected",
            _ => {
                "the bucket has {burst.passed|1: # token|# tokens} for them, so {burst.rejected} \
                 are rejected"
            }
        })
    }

    fn moved_keys(&self) -> Option<String> {
        let is_settled = self.elapsed >= Span::from_secs(1) && !self.now.has("keys_misplaced");
        let flow = flow(&self.now);
        is_settled.then(|| format!("{{reassigned_percent}} of the keys move{flow}"))
    }

    fn availability(&self) -> Option<&'static str> {
        let [ok, failed] = ["ok", "failed"].map(|outcome| {
            self.added(&format!("reads_{outcome}")) + self.added(&format!("writes_{outcome}"))
        });
        if ok + failed < QUORUM_REQUESTS {
            return None;
        }
        let nodes = numbered_nodes(self.lab);
        let up = nodes.iter().filter(|node| !is_down(self.lab, node)).count();
        // Require at least two results, because a request that was in flight during the move may
        // have succeeded or failed.
        match (up, ok, failed) {
            (0, _, 2..) => Some("no node is left, so reads and writes fail"),
            (1, _, 2..) => Some("one node is not a quorum, so reads and writes fail"),
            (2, 2.., _) => Some("two nodes are a quorum, so reads and writes succeed"),
            (3, 2.., _) => Some("all three are up, and reads and writes succeed"),
            _ => None,
        }
    }

    fn spread(&self) -> Option<&'static str> {
        let has_spread = self.added("updates") > 0 && self.now.has("finished");
        has_spread.then_some("the update reaches everyone in {spread_rounds|1: # round|# rounds}")
    }

    fn election(&self) -> Option<&'static str> {
        let now = &self.now;
        let nodes = numbered_nodes(self.lab);
        let Some(highest) = nodes.iter().rfind(|node| !is_down(self.lab, node)) else {
            return Some("no node is left to lead");
        };
        let leader = now.has("leader").then(|| now.number("leader"))?;
        let is_agreed =
            now.number("leaders") == 1.0 && now.number("followers") == now.number("nodes_up");
        if !is_agreed || *highest != leader.to_string() {
            // Leader announcements that cross in flight can leave the nodes disagreeing for good,
            // so report that after a while instead of waiting for ever.
            return (self.elapsed >= AGREEMENT_WAIT)
                .then_some("the nodes now disagree about who leads");
        }
        if self.before.number("leader") == leader {
            let is_over = self.elapsed >= ELECTION_WAIT;
            return is_over.then_some("node {leader} still leads, as the highest live node");
        }
        // Time a takeover only if this very move left the cluster without a leader.
        let has_crashed_leader = self.before.number("leader").to_string() == self.node();
        if has_crashed_leader && now.has("successor") && now.number("successor") == leader {
            Some("node {leader} takes over after {takeover_ms}")
        } else {
            Some("node {leader} takes the lead, as the highest live node")
        }
    }

    fn breaker(&self) -> Option<&'static str> {
        let [before, now] = [&self.before, &self.now].map(|figures| figures.text("state"));
        if self.last_move.command == "fail" {
            if now != "open" || self.added("spared") == 0 {
                return None;
            }
            return Some(if before == "closed" {
                "after {param.threshold} failures the breaker opens, and requests fail fast"
            } else {
                "the breaker is open, so requests fail fast"
            });
        }
        if now != "closed" || self.added("ok") == 0 {
            return None;
        }
        Some(if self.added("closed") > 0 {
            "a trial request succeeds, so the breaker closes again"
        } else {
            "requests succeed again, and the breaker stays closed"
        })
    }
}

//! Two-phase commit for a rollout (Gray, "Notes on Data Base Operating Systems", 1978). Node A asks
//! all nodes to prepare, then commits if all vote Yes and otherwise aborts. A node that has voted
//! Yes must wait for the decision, which it may also learn from another participant.
//!
//! `transactions/two_phase_commit.rs` explains the protocol and why it is safe.

use faultline_sim::{NodeId, Outbox};

use super::log::{ProposalReason, Routing, Status};
use super::process::{COORDINATOR, Health, Message, Node, Timer, Vote, host_name};

/// The new model's share of traffic at each stage, in percent.
const STEPS: [u32; 4] = [5, 20, 50, 100];
const YES: Vote = Vote {
    yes: true,
    reason: "health gates met",
};

type Out<'a> = Outbox<'a, Node>;

/// The coordinator's side.
impl Node {
    /// Proposes the next stage, unless a user's rollout or a rollback has ended the automatic
    /// rollout. After a restart, A retries a stage that was not committed.
    pub fn next_step(&mut self, out: &mut Out) {
        let last = out.disk().log.last().map(|(state, _)| *state);
        let why = last.unwrap_or(self.routing).why;
        let stage_count = if out.config().to_all { 4 } else { 3 };
        let reached = self.routing.percent.max(self.tried_percent);
        let next = STEPS[..stage_count].iter().find(|step| **step > reached);
        if let Some(percent) = next.filter(|_| out.config().steps && why == ProposalReason::Step) {
            if self.routing.percent > 0 && !self.is_tested() {
                out.set_timer(Timer::Step, out.config().pause);
                return out.log("Waiting for a request to reach the canary...");
            }
            self.tried_percent = *percent;
            self.propose(*percent, ProposalReason::Step, out);
        }
    }

    /// Whether the new model has served a request at its current share of the traffic. Until it
    /// has, a healthy node is no evidence that the model works.
    fn is_tested(&self) -> bool {
        self.tested_version >= self.routing.version
    }

    /// Whether a proposal gives more traffic to the new model before it has been tested. Each
    /// automatic stage after the first needs a request served at the current share. A user may skip
    /// stages, but may not go to 100% before the new model has served any request.
    fn is_premature(&self, state: Routing) -> bool {
        match state.why {
            ProposalReason::Step => state.percent > STEPS[0] && !self.is_tested(),
            ProposalReason::Asked => state.percent == 100 && self.tested_version == 0,
            ProposalReason::RollBack => false,
        }
    }

    /// Phase 1: A sends `Prepare` to the other nodes, unless it is already collecting votes.
    pub fn propose(&mut self, percent: u32, why: ProposalReason, out: &mut Out) {
        let disk = out.disk();
        if disk.in_doubt().is_some() {
            return;
        }
        let transaction = disk.newest.max(disk.knows_after.unwrap_or(0)) + 1;
        let state = Routing {
            version: self.routing.version.max(self.highest_heard) + 1,
            percent,
            transaction,
            why,
        };
        out.log(match why {
            ProposalReason::Step if percent == STEPS[0] => {
                format!("Initiating first rollout ({percent}% canary)...")
            }
            ProposalReason::Step => format!("Extending to {percent}% canary..."),
            ProposalReason::Asked => format!("Rolling out to {percent}% canary..."),
            ProposalReason::RollBack => format!("Rolling back to {percent}% canary..."),
        });
        self.agreed.clear();
        self.veto = None;
        out.write_disk(|disk| disk.add(state, Status::Prepared));
        for to in out.others() {
            out.send(to, Message::Prepare { state });
        }
        out.set_timer(Timer::VotesDue { transaction }, out.config().vote_timeout);
    }

    /// The proposal with this transaction number, if this node is A and is collecting votes on it.
    fn open_proposal(transaction: u32, out: &Out) -> Option<Routing> {
        let open = out.disk().in_doubt();
        open.filter(|state| state.transaction == transaction && out.me() == COORDINATOR)
    }

    /// Phase 2: one No aborts. Once all participants have voted Yes, A casts its own vote.
    pub fn on_vote(&mut self, from: NodeId, transaction: u32, vote: Vote, out: &mut Out) {
        let Some(state) = Self::open_proposal(transaction, out) else {
            return;
        };
        if !vote.yes {
            self.veto = Some(from);
            return self.decide(state, from, vote, out);
        }
        if !self.agreed.contains(&from) {
            self.agreed.push(from);
        }
        if self.agreed.len() == out.others().count() {
            let mut vote = self.vote(state, out);
            if vote.yes && self.is_premature(state) {
                vote = Vote::no("the canary has served no request");
                // The automatic rollout moves on to the next stage even after an abort, so it can
                // get here without having tested the earlier stages. Start it over instead of
                // skipping them.
                self.tried_percent = 0;
            }
            self.veto = (!vote.yes).then_some(COORDINATOR);
            self.decide(state, COORDINATOR, vote, out);
        }
    }

    pub fn on_votes_due(&mut self, transaction: u32, out: &mut Out) {
        if let Some(state) = Self::open_proposal(transaction, out) {
            let mut others = out.others();
            let silent = others.find(|id| !self.agreed.contains(id));
            let silent = silent.unwrap_or(COORDINATOR);
            self.decide(state, silent, Vote::no("no vote in time"), out);
        }
    }

    /// Commits or aborts according to `deciding_vote`. The decision is on disk before it is sent.
    fn decide(&mut self, state: Routing, voter: NodeId, deciding_vote: Vote, out: &mut Out) {
        let commit = deciding_vote.yes;
        self.record_decision(state, commit, out);
        out.log(if commit {
            format!("COMMIT {state}")
        } else {
            format!(
                "ABORT {state}: {}: {}",
                host_name(voter),
                deciding_vote.reason
            )
        });
        out.count(
            match (commit, state.why) {
                (true, ProposalReason::RollBack) => "rollbacks",
                (true, _) => "commits",
                (false, _) => "aborts",
            },
            1,
        );
        for to in out.others() {
            out.send(to, Message::Decision { state, commit });
        }
        out.set_timer(Timer::Step, out.config().pause);
    }

    /// On the coordinator, proposes a rollback to the last lower share if a node reports bad
    /// health.
    pub fn roll_back_if_unhealthy(&mut self, health: Health, out: &mut Out) {
        let settings = out.config();
        let is_good = health.is_good(settings) || !settings.roll_back;
        if out.me() != COORDINATOR || is_good || self.routing.percent == 0 {
            return;
        }
        let current_percent = self.routing.percent;
        let before = out
            .disk()
            .committed()
            .find(|state| state.percent < current_percent);
        let percent = before.map_or(0, |state| state.percent);
        self.propose(percent, ProposalReason::RollBack, out);
    }
}

/// The participants' side, parts of which A uses too.
impl Node {
    /// Votes Yes if this node is healthy, or if the proposal does not raise the new model's share.
    fn vote(&self, state: Routing, out: &Out) -> Vote {
        let is_no_increase = state.percent <= self.routing.percent;
        if is_no_increase || self.health.is_good(out.config()) {
            YES
        } else {
            Vote::no("health gate triggered")
        }
    }

    pub fn on_prepare(&mut self, from: NodeId, state: Routing, out: &mut Out) {
        let transaction = state.transaction;
        let rules = out.config().rules;
        let disk = out.disk();
        let open = disk.in_doubt();
        if open == Some(state) {
            // A duplicate `Prepare` gets the same vote.
            return Self::send_vote(from, transaction, YES, out);
        }
        if transaction <= disk.newest {
            return out.log(format!("Refuses {state}: it comes too late"));
        }
        let vote = if open.is_some() {
            Vote::no("waits for an earlier decision")
        } else if rules.versions_are_new && state.version <= self.routing.version {
            Vote::no("has a newer version")
        } else {
            self.drift(out);
            self.vote(state, out)
        };
        let (verb, status) = if vote.yes {
            ("COMMIT", Status::Prepared)
        } else {
            ("ABORT", Status::Aborted)
        };
        out.write_disk(|disk| disk.add(state, status));
        out.log(format!("Votes {verb} on {state}: {}", vote.reason));
        if vote.yes {
            Self::await_decision(transaction, out);
        }
        Self::send_vote(from, transaction, vote, out);
    }

    fn send_vote(to: NodeId, transaction: u32, vote: Vote, out: &mut Out) {
        out.send(to, Message::Vote { transaction, vote });
    }

    fn await_decision(transaction: u32, out: &mut Out) {
        let wait = out.config().vote_timeout;
        out.set_timer(Timer::DecisionDue { transaction }, wait);
    }

    /// Handles a prepared node's timeout for the decision. The node must not decide alone, so it
    /// asks the others and keeps waiting.
    pub fn on_decision_due(&mut self, transaction: u32, out: &mut Out) {
        let open = out.disk().in_doubt();
        let Some(state) = open.filter(|state| state.transaction == transaction) else {
            return;
        };
        if !out.config().rules.waits_for_decision {
            self.record_decision(state, false, out);
            return;
        }
        if self.asked == 0 {
            out.log(format!("Waits for the decision on {state}"));
        }
        self.asked += 1;
        for to in out.others() {
            out.send(to, Message::Ask { state });
        }
        Self::await_decision(transaction, out);
    }

    /// Cooperative termination: a node that knows the decision replies with it. A node that has not
    /// voted yet can abort, because without its Yes no node can have committed.
    pub fn on_ask(&mut self, from: NodeId, state: Routing, out: &mut Out) {
        let disk = out.disk();
        let remembers = disk
            .knows_after
            .is_some_and(|last| state.transaction > last);
        let commit = match disk.status(state.transaction) {
            Some(Status::Prepared) => return,
            None if !remembers => return,
            Some(Status::Committed) => true,
            Some(Status::Aborted) => false,
            None => {
                self.record_decision(state, false, out);
                false
            }
        };
        out.send(from, Message::Decision { state, commit });
    }

    pub fn on_decision(&mut self, state: Routing, commit: bool, out: &mut Out) {
        if self.record_decision(state, commit, out) {
            let verb = if commit { "Commits" } else { "Aborts" };
            out.log(format!("{verb} {state}"));
        }
    }

    /// Catches up with a newer split that a heartbeat reports as committed. This is safe for a node
    /// that missed the decision, because a split is committed only if all nodes voted for it.
    pub fn on_heartbeat(&mut self, committed: Routing, out: &mut Out) {
        self.highest_heard = self.highest_heard.max(committed.version);
        if committed.version > self.routing.version {
            self.on_decision(committed, true, out);
        }
    }

    /// Logs a decision and applies it. Returns `false` if the transaction was already decided here.
    fn record_decision(&mut self, state: Routing, commit: bool, out: &mut Out) -> bool {
        let known = out.disk().status(state.transaction);
        if matches!(known, Some(Status::Committed | Status::Aborted)) {
            return false;
        }
        let status = if commit {
            Status::Committed
        } else {
            Status::Aborted
        };
        out.write_disk(|disk| disk.add(state, status));
        if commit && state.version > self.routing.version {
            self.routing = state;
            self.served = [0; 2];
            self.measure(out.config());
        }
        self.asked = 0;
        true
    }

    /// Recovers after a restart, from the last committed split. If A finds no decision for its last
    /// proposal, it aborts; otherwise it resends the decision, which the others may have missed.
    pub fn recover(&mut self, out: &mut Out) {
        out.log(format!("Recovered {} from the log", self.routing));
        let open = out.disk().in_doubt();
        if out.me() != COORDINATOR {
            if let Some(state) = open {
                self.on_decision_due(state.transaction, out);
            }
        } else if let Some(state) = open {
            let vote = Vote::no("no decision in the log");
            self.decide(state, COORDINATOR, vote, out);
        } else if let Some((state, status)) = out.disk().log.last().copied() {
            let commit = status == Status::Committed;
            for to in out.others() {
                out.send(to, Message::Decision { state, commit });
            }
        }
    }

    /// Commits without knowing the decision, at a user's command. The protocol forbids this.
    pub fn go_alone(&mut self, out: &mut Out) {
        match out.disk().in_doubt().filter(|_| out.me() != COORDINATOR) {
            Some(state) => {
                self.record_decision(state, true, out);
                out.log(format!("Commits {state} alone"));
            }
            None => out.log("Waits for no decision"),
        }
    }
}

//! Raft: who leads at the end, whether that node can commit, and what the client gets.

use faultline_sim::Time;
use faultline_systems::{Lab, raft};

use super::{Finding, Rank, Runs, Topic};
use crate::Figures;

pub(super) struct Raft;

impl Topic for Raft {
    fn event(&self, command: &[&str]) -> Option<String> {
        Some(match *command {
            ["write" | "say", ..] => "a client writes".to_owned(),
            ["read", ..] => "a client reads".to_owned(),
            ["timeout", node] => format!("node {node} starts an election"),
            ["transfer", node] => format!("the lead is offered to node {node}"),
            ["add-member", ..] => "another node joins".to_owned(),
            ["remove-member", node] => format!("node {node} is removed"),
            _ => return None,
        })
    }

    fn measure(&self, lab: &Lab, _since: Time, figures: &mut Figures) {
        let stranded = raft::stranded_leader(lab).map_or(0, |node| node.0);
        figures.add("stranded_leader", stranded, "");
        // A request that is younger than this may simply be in flight.
        let patience = lab.values().span("election_timeout");
        let wait = raft::client_wait(lab).filter(|wait| *wait > patience);
        figures.add("unanswered_ms", wait.unwrap_or_default(), "ms");
    }

    fn findings(&self, runs: &Runs) -> Vec<Finding> {
        let now = runs.now;
        let mut findings = Vec::new();
        if now.has("stranded_leader") {
            let is_old = runs.before.is_some() && !runs.differs("stranded_leader");
            let again = if is_old { ", as before" } else { "" };
            findings.push(Rank::Harm.says(format!(
                "node {{stranded_leader}} still believes that it leads, but it hears from no \
                 majority, so it cannot commit{again}"
            )));
        } else if now.number("leaders") > 1.0 {
            findings.push(Rank::Harm.says("{leaders} nodes end up believing that they lead"));
        }
        if !now.has("leader") {
            findings.push(Rank::Harm.says("no node leads at the end"));
        }
        if now.has("unanswered_ms") {
            let template = "a request is still unanswered after {unanswered_ms}";
            findings.push(Rank::Harm.says(template));
        }
        let is_other_leader = now.number("leader") != now.number("stranded_leader");
        if now.has("leader") && now.number("leaders") > 1.0 && is_other_leader {
            findings.push(Rank::Effect.says("node {leader} leads the newest term"));
        }
        // Time that both runs spend without a leader is not the result of the change.
        if runs.before.is_none() || runs.differs("leaderless_ms") {
            findings.push(Rank::Effect.says(
                "the cluster spends {leaderless_ms} without a leader{instead of leaderless_ms}",
            ));
        }
        findings.push(
            Rank::Effect
                .says("the client gets {answered|0: no responses|1: # response|# responses}{instead of answered}"),
        );
        if runs.differs("elections") {
            findings.push(Rank::Detail.says(
                "the nodes start {elections|1: # election|# elections}{instead of elections}",
            ));
        }
        findings
    }
}

#[cfg(test)]
mod tests {
    use crate::question::Changes;
    use crate::testing::on_most_seeds;

    #[test]
    fn an_isolated_leader_still_believes_that_it_leads() {
        let isolation = Changes::commands(&[(6_000, "partition leader")]);
        on_most_seeds("raft", Changes::NONE, isolation, |trial| {
            trial.sentence.contains("still believes that it leads")
                && trial.sentence.contains("leads the newest term")
                && !trial.sentence.contains("without a leader, as before")
        });
    }
}

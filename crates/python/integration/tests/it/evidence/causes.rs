//! A failure quotes the values that it blames, and opens on the call that first went wrong.

use faultline_script::debugger::{Action, Debugger, Moment, Subject, View};
use faultline_tapes::engine;

use super::Failed;
use crate::support::assert_says;

impl Failed {
    /// The debugger after *Show me*.
    fn debugger_view(&self) -> View {
        let evidence = self.evidence.clone();
        let cursor = Moment {
            at: evidence.at,
            entry: None,
        };
        let mut debugger = Debugger::open(&engine(), Subject::Run(self.request(), 0), cursor, None);
        let action = Action::Evidence {
            at: evidence.at,
            node: evidence.node,
            message: evidence.message,
            key: evidence.key,
            variable: evidence.variable,
            suspect: evidence.suspect,
        };
        debugger.update(&engine(), action)
    }

    /// The line of the program that the debugger highlights.
    fn highlighted_line(&self, view: &View) -> String {
        let call = view.call.as_ref().unwrap();
        assert!(call.is_pointed, "{}", self.failure.found);
        let code = self.request().code;
        let line = code.lines().nth(call.focus.unwrap().number as usize - 1);
        line.unwrap().trim().to_owned()
    }
}

/// The variable that the State tab marks as suspect.
fn suspect(view: &View) -> &str {
    let mut rows = view.state.groups.iter().flat_map(|group| &group.rows);
    &rows.find(|row| row.is_suspect).unwrap().name.text
}

#[test]
fn a_late_expiry_opens_on_the_first_renewal_that_set_it() {
    let edit = ["asked + LEASE", "self.expiry + LEASE"];
    // In the scenario `isolated`, the client goes on to write without a lease.
    for scenario in ["calm", "isolated"] {
        let failed = Failed::after_edit("45-leases", scenario, edit);
        let view = failed.debugger_view();
        assert!(failed.evidence.at < 2_000_000_000, "{:?}", failed.evidence);
        assert_says(&failed.failure.found, "A set self.expiry to 8.000 s");
        assert_eq!(
            failed.highlighted_line(&view),
            "self.expiry = self.expiry + LEASE"
        );
        assert_eq!(suspect(&view), "self.expiry");
    }
}

#[test]
fn votes_from_an_earlier_term_are_quoted_and_shown() {
    let edit = ["self.votes = {self.id}", "self.votes.add(self.id)"];
    let failed = Failed::after_edit("40-own-store", "recovery", edit);
    assert_says(&failed.failure.found, "variable votes held n");
    assert_says(&failed.failure.found, "cleared for each election");
    let view = failed.debugger_view();
    assert_eq!(suspect(&view), "self.votes");
    assert!(view.comparison.is_none());
    let passes = view
        .call
        .unwrap()
        .lines
        .into_iter()
        .flat_map(|line| line.passes);
    let mut notes = passes.flat_map(|pass| pass.notes);
    assert!(notes.any(|note| note.text().starts_with("self.votes is still {")));
}

#[test]
fn a_wrong_count_opens_on_the_merge_that_spoiled_it() {
    for merge in ["count", "count + counts.get(name, 0)"] {
        let edit = ["max(count, counts.get(name, 0))", merge];
        let failed = Failed::after_edit("36-counter", "calm", edit);
        assert_says(&failed.failure.found, "variable counts went from");
        let view = failed.debugger_view();
        assert_eq!(
            failed.highlighted_line(&view),
            format!("counts[name] = {merge}")
        );
        assert_eq!(suspect(&view), r#"self.disk["counts"]"#);
    }
}

#[test]
fn a_missing_value_opens_on_the_call_that_removed_it() {
    let forgets = "if self.id == 'n2' and len(self.seen) == 3 and self.now < 3: self.seen.pop()
        self.seen.add(msg.message)";
    let failed = Failed::after_edit(
        "34-cut-cable",
        "calm",
        ["self.seen.add(msg.message)", forgets],
    );
    assert_says(&failed.failure.found, "from its variable seen");
    let view = failed.debugger_view();
    assert_eq!((&*view.state.node, suspect(&view)), ("n2", "self.seen"));
}

#[test]
fn a_value_that_is_no_longer_retried_opens_on_the_call_that_dropped_it() {
    for forgets in ["self.pending.clear()", "self.pending = set()"] {
        let retries = format!(
            "def on_start(self):
        self.seen, self.pending = set(), set()
        self.every(1, self.retry)

    def retry(self):
        for other, value in self.pending:
            self.send(other, 'gossip', message=value)

    def on_gossip(self, msg):
        self.send(msg.src, 'ack', message=msg.message)
        self.learn(msg)

    def on_ack(self, msg):
        {forgets}

    def spawn(self, task):
        self.pending.add(task)

    def deliver(self, other, value):
        return other, value"
        );
        let (suite, solution) = super::exercise("34-cut-cable", "partition");
        let (kept, _) = solution.split_once("async def deliver").unwrap();
        let code = kept.replace("def on_start(self):\n        self.seen = set()", &retries);
        let options = super::Options {
            only: "partition".into(),
            ..Default::default()
        };
        let failed = Failed::new(&suite, &code, &options);
        assert_says(&failed.failure.found, "from its variable pending");
        let view = failed.debugger_view();
        assert_eq!(failed.highlighted_line(&view), forgets);
        assert_eq!(suspect(&view), "self.pending");
    }
}

#[test]
fn a_duplicate_that_gets_no_reply_opens_on_the_node_that_ignored_it() {
    let returns = "on_news(self, msg):\n        if msg.message in self.seen:\n            return\n";
    let failed = Failed::after_edit("34-cut-cable", "loss", ["on_news(self, msg):\n", returns]);
    let view = failed.debugger_view();
    let blame = format!("{} never replied", view.state.node);
    assert_says(&failed.failure.found, &blame);
    assert_says(&view.call.unwrap().heading, "news");
}

#[test]
fn a_chat_opens_on_the_call_that_first_dropped_a_post() {
    let trims = "def advertise(self):\n        del self.chat[1:]";
    let failed = Failed::after_edit("43-vector-clocks", "calm", ["def advertise(self):", trims]);
    assert_eq!(
        failed.highlighted_line(&failed.debugger_view()),
        "del self.chat[1:]"
    );
}

#[test]
fn an_order_that_ends_badly_opens_on_its_cancellation() {
    for (scenario, old) in [
        ("packing", r#"self.publish("stop", order)"#),
        ("early", r#"self.publish("refund", order)"#),
        ("early", "self.mark_cancelled(order)"),
    ] {
        let failed = Failed::after_edit("57-outbox", scenario, [old, "pass"]);
        assert_says(&failed.debugger_view().call.unwrap().heading, "cancel");
    }
}

#[test]
fn a_poll_is_quoted_with_the_offsets_that_it_gave() {
    let renumbers = [
        r#"list(enumerate(self.disk.get(f"log {key}", [])))[start:]"#,
        r#"list(enumerate(self.disk.get(f"log {key}", [])[start:]))"#,
    ];
    let found = Failed::after_edit("49-kafka-log", "three", renumbers)
        .failure
        .found;
    let (_, rest) = found.split_once(" and ").unwrap();
    let (message, _) = rest.split_once(" both have offset 0").expect(&found);
    assert_says(&found, &format!("returned [0, {message}]"));
}

#[test]
fn a_lost_commit_opens_on_the_lower_commit() {
    let overwrites = ["max(offset, committed.get(key, 0))", "offset"];
    let failed = Failed::after_edit("49-kafka-log", "slow", overwrites);
    assert_says(
        &failed.debugger_view().call.unwrap().heading,
        "commit_offsets",
    );
}

#[test]
fn a_transaction_that_goes_on_to_its_next_key_is_not_said_to_be_applied_twice() {
    let key_by_key = "async def attempt(self, txn):
        results = []
        for function, key, value in txn:
            while True:
                old = (await self.call('lin-kv', 'read', key=key)).get('value')
                if function == 'r':
                    value = old
                    break
                swap = {'from': old, 'to': value, 'create_if_not_exists': True}
                if (await self.call('lin-kv', 'cas', key=key, **swap)).type == 'cas_ok':
                    break
            results.append([function, key, value])
        return results

    async def unused(self, txn):";
    for scenario in ["calm", "contention"] {
        let edit = ["async def attempt(self, txn):", key_by_key];
        let failure = Failed::after_edit("50-transactions", scenario, edit).failure;
        assert_says(&failure.found, "write k");
        assert!(!failure.found.contains("twice"), "{}", failure.found);
    }
}

#[test]
fn only_a_transaction_that_ran_again_is_said_to_be_applied_twice() {
    let retries = [
        r#"self.reply(msg, "error", code=0, text="lin-kv did not answer")"#,
        "await self.on_txn(msg)",
    ];
    let failed = Failed::after_edit("50-transactions", "lost-responses", retries);
    assert_says(
        &failed.failure.found,
        "was applied twice: lin-kv stored its write of ",
    );
    assert_eq!(&*failed.replayed().1.unwrap().kind, "read");
    // Its cycle is long, so it has a headline, and only the blamed request is quoted.
    let found = &failed.failure.found;
    assert_says(found, "7 transactions form a cycle. T");
    assert_eq!(found.matches("(ok)").count(), 1, "{found}");

    let ignores_conflicts = [r#" if reply.type == "cas_ok" else None"#, ""];
    let failed = Failed::after_edit("50-transactions", "contention", ignores_conflicts);
    let found = failed.failure.found;
    assert!(
        found.contains("'s write of ") && !found.contains("twice"),
        "{found}"
    );
}

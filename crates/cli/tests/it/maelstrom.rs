//! Maelstrom's workloads and services: each rule passes a right program and catches a wrong one.

use std::path::Path;
use std::sync::atomic::{AtomicU32, Ordering};

use crate::common::json_of;

const PROXY: &str = "crates/protocols/programmable/src/maelstrom/programs/lin-kv-proxy.py";
const SEQ_COUNTER: &str = "crates/protocols/programmable/src/maelstrom/programs/seq-kv-counter.py";
const PN_COUNTER: &str = "crates/protocols/programmable/src/maelstrom/programs/pn-counter.py";
const IDS: &str = "crates/protocols/programmable/src/maelstrom/programs/timestamp-ids.py";
const SET: &str = "crates/cli/tests/lab/g-set.py";
const LOG: &str = "lessons/49-kafka-log/single.py";
const AVAILABLE: &str = "lessons/50-transactions/available.py";
const SERIALIZABLE: &str = "lessons/50-transactions/solution.py";

/// Turns one of lesson 50's stores of registers into a store of lists.
const LISTS: (&str, &str) = (
    "new[f\"k{key}\"] = value",
    "new[f\"k{key}\"] = [*new.get(f\"k{key}\", []), value]",
);

/// Runs an edited program, and expects "passed" or the start of the reason for its failure.
#[track_caller]
fn expect(outcome: &str, file: &str, edits: &[(&str, &str)], set: &str) {
    expect_with(outcome, file, edits, set, &[]);
}

/// Like [`expect`], with more arguments.
#[track_caller]
fn expect_with(outcome: &str, file: &str, edits: &[(&str, &str)], set: &str, extra_args: &[&str]) {
    static RUNS: AtomicU32 = AtomicU32::new(0);
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let mut program = std::fs::read_to_string(root.join(file)).unwrap();
    for (old, new) in edits {
        assert!(program.contains(old), "{file} has no {old}");
        program = program.replace(old, new);
    }
    let run = RUNS.fetch_add(1, Ordering::Relaxed);
    let name = format!("maelstrom-{}-{run}.py", std::process::id());
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, program).unwrap();
    let mut args = vec!["run", "lab", "--format=json", "--until=12s", "--code"];
    args.push(path.to_str().unwrap());
    let set = format!("lasts=2s rate=30 concurrency=2 {set}");
    args.extend(set.split(' ').flat_map(|pair| ["--set", pair]));
    args.extend(extra_args);
    let metrics = json_of(&args)["metrics"].take();
    std::fs::remove_file(path).unwrap();
    assert_eq!(metrics["passed"] == 1, outcome == "passed", "{metrics}");
    let reason = metrics["reason"].as_str().unwrap();
    assert!(
        outcome == "passed" || reason.starts_with(outcome),
        "{reason}"
    );
}

#[test]
fn only_lin_kv_is_linearizable() {
    expect("passed", PROXY, &[], "workload=lin-kv");
    for service in ["= \"seq-kv\"", "= \"lww-kv\""] {
        let edit = ("= \"lin-kv\"", service);
        expect("Not linearizable", PROXY, &[edit], "workload=lin-kv");
    }
}

#[test]
fn a_store_must_answer_some_read_with_a_value() {
    let refuses = (
        "self.reply(msg, value=reply.value)",
        "self.reply(msg, \"error\", code=11)",
    );
    expect("Unavailable: no read", PROXY, &[refuses], "workload=lin-kv");
}

#[test]
fn the_order_of_a_dictionary_does_not_change_a_key() {
    let call = "        try:";
    let reordered = format!(
        "        pairs = [('a', msg.key), ('b', 0)]\n        \
         fields['key'] = dict(sorted(pairs, reverse=self.id == 'n1'))\n{call}"
    );
    expect("passed", PROXY, &[(call, &reordered)], "workload=lin-kv");
}

#[test]
fn an_echo_must_match_and_a_broadcast_must_spread() {
    let uppercases = ("msg.echo", "msg.echo.upper()");
    expect(
        "Wrong echo",
        "lessons/31-echo/solution.py",
        &[uppercases],
        "workload=echo",
    );
    expect(
        "Missing value",
        "lessons/33-broadcast/starter.py",
        &[],
        "workload=broadcast",
    );
}

#[test]
fn the_timestamp_oracle_gives_unique_ids() {
    expect("passed", IDS, &[], "workload=unique-ids");
    let halved = ("reply.ts", "reply.ts // 2");
    expect("Duplicate ID", IDS, &[halved], "workload=unique-ids");
}

#[test]
fn a_counter_on_seq_kv_must_write_before_it_reads() {
    let set = "workload=g-counter nodes=5 trouble=partition availability=total";
    expect("passed", SEQ_COUNTER, &[], set);
    let stale = ("await self.ask(\"write\"", "dict(kind=\"write\"");
    expect("Wrong total", SEQ_COUNTER, &[stale], set);
}

#[test]
fn a_set_has_all_that_was_added_and_nothing_else() {
    let set = "workload=g-set trouble=partition";
    expect("passed", SET, &[], set);
    expect("Missing value", SET, &[("every(", "after(")], set);
    expect("Invented value", SET, &[("= set()", "= {-1}")], set);
    let flood = ("every(0.5", "every(0.001");
    expect("Message storm", SET, &[flood], set);
    let invalid = "Invalid response from";
    expect(invalid, SET, &[("value=", "elements=")], set);
    expect(invalid, SET, &[("reply(msg)", "reply(msg, by=1)")], set);
}

#[test]
fn a_counter_with_decrements_must_keep_them() {
    let set = "workload=pn-counter trouble=partition";
    expect("passed", PN_COUNTER, &[], set);
    expect("Wrong total", PN_COUNTER, &[(", key=abs", "")], set);
    let high = ("value=sum", "value=1000 + sum");
    expect("Impossible total", PN_COUNTER, &[high], set);
    // An addition whose outcome is unknown may count.
    let indeterminate = "self.reply(msg, \"error\", code=13) if msg.delta % 2 else self.reply(msg)";
    expect(
        "passed",
        PN_COUNTER,
        &[("self.reply(msg)", indeterminate)],
        set,
    );
}

#[test]
fn each_anomaly_of_a_log_is_named() {
    let set = "workload=kafka nodes=1";
    expect("passed", LOG, &[], set);
    expect("Offset conflict", LOG, &[], "workload=kafka nodes=2");
    for (anomaly, old, new) in [
        ("Lost write", "enumerate(log)", "enumerate(log[:3])"),
        ("Skipped message", "[start:]", "[start:][-1:]"),
        ("Out of order", "[start:]", "[start:][::-1]"),
        ("Out of order", "[start:]", ""),
        ("Out of order", "len(log) - 1", "-len(log)"),
        ("Duplicate", "append(msg.msg)", "extend([msg.msg] * 2)"),
        ("Invented message", "enumerate(log)", "enumerate([*log, 0])"),
        (
            "Invented commit",
            "key: committed[key]",
            "key: committed[key] + 9",
        ),
    ] {
        // The edit that negates offsets would also make them contradict the polls, which is a
        // different anomaly. So in that case, make the polls return nothing.
        let empty_polls = (
            "msgs=msgs",
            if new == "-len(log)" {
                "msgs={}"
            } else {
                "msgs=msgs"
            },
        );
        expect(anomaly, LOG, &[(old, new), empty_polls], set);
    }
    let from_one = [
        ("len(log) - 1", "len(log)"),
        ("enumerate(log)", "enumerate(log, 1)"),
        ("[start:]", "[max(start - 1, 0):]"),
        ("key: committed[key]", "key: committed.get(key, 1)"),
        (" if key in committed", ""),
    ];
    expect("passed", LOG, &from_one, set);
    let rejects = ("offset=len(log) - 1", "\"error\", code=11");
    expect("Aborted read", LOG, &[rejects], set);
}

#[test]
fn the_logs_of_the_lesson_take_other_keys() {
    for names in ["numbers", "words"] {
        for (file, nodes) in [("single", 1), ("cas", 2), ("solution", 3)] {
            let file = format!("lessons/49-kafka-log/{file}.py");
            let set = format!("workload=kafka keys=8 nodes={nodes} log_names={names}");
            expect("passed", &file, &[], &set);
        }
    }
}

#[test]
fn a_message_in_one_log_does_not_stand_in_for_the_same_in_another() {
    // Hides any log that shares a message with the log "0".
    let hides = (
        "            msgs[key] =",
        "            if key != '0' and set(log) & set(self.disk.get('0', [])):\n                continue\n            msgs[key] =",
    );
    let set = "workload=kafka nodes=1 concurrency=1 log_names=numbers";
    let lost = "Lost write: n1 acknowledged message 1 at offset 0";
    expect(lost, LOG, &[hides], set);
}

#[test]
fn the_final_reads_can_include_the_committed_offsets() {
    let late = (
        "key: committed[key]",
        "key: committed[key] + 9 * (self.now > 4)",
    );
    let set = "workload=kafka nodes=1";
    expect("passed", LOG, &[late], set);
    let set = format!("{set} final_offsets=true");
    expect("passed", LOG, &[], &set);
    expect("Invented commit", LOG, &[late], &set);
}

#[test]
fn a_request_after_the_end_of_the_workload_counts() {
    let late = ("value=sum", "value=(self.now > 7) + sum");
    let set = "workload=pn-counter";
    let again = ["--at", "8s", "crash c1", "--at", "9s", "restart c1"];
    expect("passed", PN_COUNTER, &[late], set);
    expect_with("passed", PN_COUNTER, &[], set, &again);
    expect_with("Wrong total", PN_COUNTER, &[late], set, &again);
}

#[test]
fn each_consistency_model_allows_less_than_the_one_before() {
    let with_model =
        |model| format!("workload=txn-rw-register latency=50ms lasts=4s consistency={model}");
    let eager = "lessons/50-transactions/eager.py";
    expect("passed", eager, &[], &with_model("read-uncommitted"));
    expect(
        "Intermediate read",
        eager,
        &[],
        &with_model("read-committed"),
    );
    expect("passed", AVAILABLE, &[], &with_model("read-committed"));
    let one_key = with_model("snapshot-isolation keys=1");
    expect("Lost update", AVAILABLE, &[], &one_key);
    let stale = ("self.call(\"lin-kv\"", "self.call(\"seq-kv\"");
    expect(
        "passed",
        SERIALIZABLE,
        &[stale],
        &with_model("serializable"),
    );
    expect(
        "Serializable, but not",
        SERIALIZABLE,
        &[stale],
        &with_model("strict-serializable"),
    );
    expect(
        "passed",
        SERIALIZABLE,
        &[],
        &with_model("strict-serializable"),
    );
}

#[test]
fn lists_show_dirty_writes_and_lost_appends() {
    let set = "workload=txn-list-append";
    expect("passed", SERIALIZABLE, &[LISTS], set);
    let blind_write = [
        LISTS,
        (
            "\"cas\", create_if_not_exists=True, **swap",
            "\"write\", value=new",
        ),
        ("cas_ok", "write_ok"),
    ];
    expect("Dirty write", SERIALIZABLE, &blind_write, set);
    let weakest = "workload=txn-list-append consistency=read-uncommitted";
    let interleaved = "crates/cli/tests/lab/interleaved.py";
    expect(
        "passed",
        interleaved,
        &[],
        &format!("{weakest} nodes=1 concurrency=1"),
    );
    expect(
        "Dirty write",
        interleaved,
        &[],
        &format!("{weakest} nodes=1 concurrency=4"),
    );
    expect(
        "Incompatible order",
        interleaved,
        &[],
        &format!("{weakest} nodes=2 concurrency=1"),
    );
}

#[test]
fn total_availability_allows_no_failed_request() {
    let set = "workload=txn-rw-register consistency=read-committed trouble=partition";
    let total = format!("{set} availability=total");
    expect("passed", AVAILABLE, &[], &total);
    let rejects_four_ops = (
        "        results = []",
        "        if len(msg.txn) == 4:\n            return self.reply(msg, \"error\", code=30)\n        results = []",
    );
    expect("passed", AVAILABLE, &[rejects_four_ops], set);
    expect("Unavailable", AVAILABLE, &[rejects_four_ops], &total);
    // Only the final read has more than four operations. Rejecting it does not violate total
    // availability, because the real Maelstrom makes no such read.
    let rejects_over_four_ops = rejects_four_ops.1.replace("== 4", "> 4");
    let many_keys = format!("{total} keys=5");
    expect(
        "passed",
        AVAILABLE,
        &[(rejects_four_ops.0, &rejects_over_four_ops)],
        &many_keys,
    );
}

#[test]
fn solutions_work_when_nodes_are_numbered_from_zero() {
    for (file, workload) in [
        ("lessons/31-echo/solution.py", "echo"),
        ("lessons/32-unique-ids/solution.py", "unique-ids"),
        ("lessons/34-cut-cable/solution.py", "broadcast"),
        ("lessons/35-few-messages/solution.py", "broadcast nodes=1"),
        ("lessons/36-counter/solution.py", "g-counter"),
        ("lessons/40-own-store/alone.py", "lin-kv nodes=1"),
        ("lessons/40-own-store/solution.py", "lin-kv nodes=3"),
        ("lessons/49-kafka-log/solution.py", "kafka"),
    ] {
        expect(
            "passed",
            file,
            &[],
            &format!("first_node=0 workload={workload}"),
        );
    }
}

const EFFICIENT: &str = "workload=broadcast first_node=0 nodes=25 cables=grid latency=100ms \
                         jitter=false rate=100 lasts=2s settle=1s";

#[test]
fn efficient_broadcast_is_measured_under_maelstroms_rules() {
    for (lesson, is_efficient) in [("35-few-messages", true), ("34-cut-cable", false)] {
        let file = format!(
            "{}/../../lessons/{lesson}/solution.py",
            env!("CARGO_MANIFEST_DIR")
        );
        let mut args = vec![
            "run",
            "maelstrom",
            "--format=json",
            "--until=5s",
            "--code",
            &file,
        ];
        args.extend(EFFICIENT.split(' ').flat_map(|pair| ["--set", pair]));
        let metrics = json_of(&args)["metrics"].take();
        assert_eq!(metrics["passed"], 1, "{metrics}");
        let figure = |name: &str| metrics[name].as_f64().unwrap();
        assert_eq!(figure("messages_per_op") < 20.0, is_efficient, "{metrics}");
        // The efficient solution takes at most 400 ms: two hops through its hub, and a wait for the
        // batch. The other crosses the grid, which takes up to 800 ms.
        assert_eq!(figure("stable_ms_max") <= 400.0, is_efficient, "{metrics}");
        assert!(
            (1.0..figure("stable_ms_max")).contains(&figure("stable_ms_p50")),
            "{metrics}"
        );
    }
}

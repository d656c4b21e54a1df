//! The files that a test leaves in `store`, and replaying its recording.

use std::fs;

use super::{assert_contains, assert_reply, folder, for_each_in_parallel, is_full_sweep};

const SHORT_RUN: &str = "--time-limit 1 --rate 200";

#[test]
fn a_test_leaves_maelstroms_files_and_a_recording_that_starts_nothing() {
    let folder = folder("files-left");
    folder.write("wrapper", "echo started >> starts; exec ./echo.py");
    let reply = folder.call(&format!(
        "test -w echo --node-count 1 {SHORT_RUN} --bin sh wrapper"
    ));
    assert_reply(
        &reply,
        0,
        &[
            "Testing sh wrapper: ",
            "✓ Valid.",
            "median",
            "0.00 per operation",
        ],
    );
    for (file, part) in [
        (
            "latest/results.edn",
            ":availability {:valid? true, :ok-fraction 1.0}",
        ),
        ("latest/results.edn", ":msg-count 0, :msgs-per-op 0.0}"),
        (
            "latest/history.edn",
            ":type :ok, :process 0, :f :echo, :value {:echo \"",
        ),
        ("latest/history.txt", "0\t:invoke\t:echo\t\""),
        ("current/jepsen.log", "✓ Valid."),
        ("echo/latest/node-logs/n0.log", "'node_id': 'n0'"),
    ] {
        assert_contains(&folder.read(&format!("store/{file}")), &[part]);
    }

    let replayed = folder.call("replay store/latest/run.faultline").json();
    assert_eq!(replayed["params"]["workload"], "echo");
    assert_eq!(replayed.get("replays_differently"), None);
    assert_eq!(folder.read("starts").lines().count(), 1);

    let (_, suggested) = reply.out.rsplit_once(" faultline replay ").unwrap();
    let again = folder.call(&format!("replay {}", suggested.replace('\'', "")));
    assert_reply(&again, 0, &["same seed and faults"]);
    assert_eq!(folder.read("starts").lines().count(), 2);

    let recording = fs::read(folder.0.join("store/latest/run.faultline")).unwrap();
    folder.write("cut", &recording[..recording.len() / 2]);
    assert_reply(&folder.call("replay cut"), 2, &["cut short"]);
    assert_reply(
        &folder.call("replay cut --bin echo.py"),
        254,
        &["cut short"],
    );
}

#[test]
fn the_history_command_agrees_with_the_verdict() {
    // Register writes do not reveal their order, so checking a long history occasionally takes
    // exponential time; hence the lower rate for `txn-rw-register`. The search also gets a generous
    // budget, because the usual one would make the result depend on the machine's speed.
    let workloads = [
        ("lin-kv", "linearizable", 200),
        ("txn-list-append", "strict", 200),
        ("txn-rw-register", "strict", 60),
    ];
    for_each_in_parallel(&workloads, |(workload, verdict, rate)| {
        let folder = folder(workload);
        for (nodes, is_valid) in [(1, true), (2, false)] {
            let reply = folder.call(&format!(
                "test -w {workload} --bin store.py --node-count {nodes} --concurrency 2n \
                 --time-limit 1 --rate {rate}"
            ));
            assert_reply(&reply, i32::from(!is_valid), &[]);
            for file in ["history.edn", "history.txt", "jepsen.log"] {
                let checked = folder.call(&format!(
                    "history store/latest/{file} --budget 5m --format json"
                ));
                assert_eq!(checked.json()[verdict], is_valid, "{file}: {checked:?}");
            }
        }
    });
}

#[test]
fn results_have_each_workloads_own_figures() {
    let mut cases = vec![(
        "unique-ids",
        ":duplicated-count 0",
        ":f :generate, :value 1}",
    )];
    if is_full_sweep() {
        cases.extend([
            ("broadcast", ":stable-latencies {0 0, 0.5 0", ":final? true"),
            (
                "kafka",
                ":poll {:valid? true",
                ":f :send, :value [[:send \"",
            ),
        ]);
    }
    for_each_in_parallel(&cases, |(workload, figure, operation)| {
        let folder = folder(workload);
        let reply = folder.call(&format!(
            "test -w {workload} --bin store.py -n n1 {SHORT_RUN}"
        ));
        assert_reply(&reply, 0, &[]);
        assert_contains(&folder.read("store/latest/results.edn"), &[figure]);
        assert_contains(&folder.read("store/latest/history.edn"), &[operation]);
    });
}

#[test]
fn the_sections_of_the_results_agree_with_the_verdict_and_the_exit_code() {
    let cases = [
        ("valid", "-w lin-kv --availability total", "", 0, "true"),
        ("invalid", "-w lin-kv", "val", 1, "false"),
        ("unknown", "-w txn-rw-register --rate 0", "", 2, ":unknown"),
    ];
    for_each_in_parallel(&cases, |(name, options, misnamed, code, verdict)| {
        let folder = folder(&format!("sections-{name}"));
        let mut program = folder.read("store.py");
        if !misnamed.is_empty() {
            program = program.replace("{\"value\":", &format!("{{\"{misnamed}\":"));
        }
        folder.write("node.py", program);
        let reply = folder.call(&format!(
            "test -n n1 --concurrency 2n {SHORT_RUN} {options} --max-writes-per-key 10000000 \
             --consistency-models read-atomic,repeatable-read --bin python3 node.py"
        ));
        assert_reply(&reply, *code, &[]);
        let results = folder.read("store/latest/results.edn");
        let all = results.split(":valid? ").skip(1);
        let all: Vec<_> = all
            .filter_map(|rest| rest.split([',', '}']).next())
            .collect();
        let (overall, sections) = all.split_last().unwrap();
        assert_eq!(overall, verdict, "{results}");
        assert!(sections.contains(verdict), "{results}");
        let agrees = |section: &&str| section == verdict || *section == "true";
        assert!(sections.iter().all(agrees), "{results}");
    });
}

#[test]
fn the_results_give_the_same_reason_as_the_terminal() {
    let folder = folder("same-reason");
    let program = folder.read("store.py");
    folder.write("node.py", program.replace("{\"id\":", "{\"id\": None and"));
    let reply = folder.call(&format!(
        "test -w unique-ids -n n1 {SHORT_RUN} --bin python3 node.py"
    ));
    let sentence = "The ID null was given out twice, both times by n1.";
    assert_reply(&reply, 1, &[sentence]);
    let results = folder.read("store/latest/results.edn");
    assert_contains(&results, &[&format!(":reason \"{sentence}\"")]);
}

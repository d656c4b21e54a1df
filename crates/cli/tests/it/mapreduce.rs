//! MapReduce's intermediate files, re-execution, atomic output and backup tasks.

use crate::trials::Trials;

#[test]
fn six_maps_and_two_reducers_make_twelve_files() {
    let report = Trials::new("mapreduce", "files").run("", "");
    assert_eq!(report["metrics"]["intermediate_files"], 12);
    assert_eq!(report["metrics"]["attempts"], 8);
    assert_eq!(report["properties"]["job_finishes"], "held");
    assert_eq!(report["properties"]["correct_counts"], "open");
}

#[test]
fn each_protection_prevents_its_own_failure() {
    let job = Trials::new("mapreduce", "protections");
    job.assert_needs("rerun", "job_finishes", "--until 36s", "4s crash W3");
    job.assert_needs("atomic", "correct_counts", "", "7s pause W1; 13s resume W1");
}

#[test]
fn a_straggler_costs_nearly_half_as_long_again_without_backup_tasks() {
    let job = Trials::new("mapreduce", "straggler");
    for (backups, seconds) in [(false, 13.7), (true, 9.3)] {
        let options = format!("--set backups={backups}");
        let report = job.run(&options, "0s latency 200-200ms; 0s degrade W4 4");
        assert_eq!(report["metrics"]["job_time"], seconds);
    }
}

#[test]
#[ignore = "long; --full runs it"]
fn the_search_breaks_only_the_naive_job() {
    let job = Trials::new("mapreduce", "search");
    let naive = "--set atomic=off --set work=500ms --faults duplicate --until 5s";
    job.assert_breaks("correct_counts", naive);
    job.assert_holds("--set backups=on --until 10s");
}

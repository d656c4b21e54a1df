//! The manual's table of Gossip Glomers challenges, run as it is written.

use crate::common::json_of;

const MANUAL: &str = include_str!("../../../../docs/maelstrom.md");

#[test]
fn every_challenge_has_a_program_that_passes() {
    let rows = MANUAL.lines().filter(|line| line.contains("| `workload="));
    let mut challenges = Vec::new();
    for row in rows {
        let cells: Vec<_> = row.split('|').map(str::trim).collect();
        let (_, file) = cells[4].trim_end_matches(')').split_once("(../").unwrap();
        let file = format!("{}/../../{file}", env!("CARGO_MANIFEST_DIR"));
        let mut args = vec!["run", "lab", "--format=json", "--code", &file];
        let settings = cells[3].trim_matches('`').split(' ');
        args.extend(settings.flat_map(|pair| ["--set", pair]));
        let (number, _) = cells[1].split_once('.').unwrap();
        let is_efficient = number == "3d, 3e";
        if is_efficient {
            args.extend(["--at", "0s", "latency 100ms"]);
        }
        let metrics = json_of(&args)["metrics"].take();
        assert_eq!(metrics["passed"], 1, "{number}: {metrics}");
        if is_efficient {
            let limits = [
                ("messages_per_op", 20.0),
                ("latency_ms_p50", 400.0),
                ("spread_ms_max", 600.0),
            ];
            for (name, limit) in limits {
                assert!(metrics[name].as_f64().unwrap() < limit, "{name}: {metrics}");
            }
        }
        challenges.push(number);
    }
    assert_eq!(
        challenges.join(", "),
        "1, 2, 3a, 3b, 3c, 3d, 3e, 4, 5a, 5b, 5c, 6a, 6b, 6c"
    );
}

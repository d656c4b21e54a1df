//! Advice on a hash function that runs.

use crate::scratch::Scratch;

#[test]
fn a_run_points_out_a_caret_for_a_power() {
    let scratch = Scratch::new("hash-advice");
    for (power, is_advised) in [("2^32", true), ("2**32", false)] {
        let program =
            format!("def hash(key):\n    return int.from_bytes(key.encode()) % ({power})");
        scratch.write("hash.py", program);
        let output = scratch.call("run sharding --code hash.py").out;
        assert_eq!(
            output.contains("On line 2, ^ is exclusive or"),
            is_advised,
            "{output}"
        );
    }
}

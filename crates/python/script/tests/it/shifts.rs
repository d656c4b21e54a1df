//! Shifts give Python's results on both sides of the 32-bit and 64-bit boundaries.

use faultline_script::Limits;

use crate::limits::{body, run};

#[test]
fn shifts_lose_no_bits() {
    for number in [
        0,
        1,
        -1,
        3,
        -3,
        1024,
        (1 << 31) - 1,
        -(1 << 31),
        1_i128 << 31,
    ] {
        for by in [0, 1, 21, 22, 30, 31, 32, 33, 63, 64] {
            let (left, right) = (number << by, number >> by);
            let program = body(&format!(
                "n, x, items = {number}, {number}, [{number}]\n\
                 x <<= {by}\n\
                 items[0] <<= {by}\n\
                 found = [{number} << {by}, n << {by}, x, items[0], n >> {by}, x >> {by}]\n\
                 if found != [{left}] * 4 + [{right}, n]:\n    fail(found)"
            ));
            let (result, ..) = run(&program, &Limits::default());
            assert!(result.is_ok(), "{number} shifted by {by}: {result:?}");
        }
    }
}

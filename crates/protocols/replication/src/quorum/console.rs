//! The terminal's `visualize_availability.py`, which imitates the script in the workshop, a
//! tutorial written for real machines.

use faultline_runtime::typed::{Guide, Script, Typed};

pub const GUIDE: Guide = Guide::new(SCRIPTS, |_| Vec::new());

const SCRIPTS: &[Script] = &[Script::new("visualize_availability.py", &[], |_, _| {
    Ok(Typed::experiment("scenario", &["guide"]))
})];

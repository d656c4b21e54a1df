//! The workshop guide's availability script.

use faultline_runtime::typed::{Guide, Script, Typed};

pub const GUIDE: Guide = Guide::new(SCRIPTS, |_| Vec::new());

const SCRIPTS: &[Script] = &[Script::new("visualize_availability.py", &[], |_, _| {
    Ok(Typed::experiment("scenario", &["guide"]))
})];

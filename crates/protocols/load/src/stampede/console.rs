//! The workshop guide's cache stampede script.

use faultline_runtime::typed::{Guide, Script, Typed};

pub const GUIDE: Guide = Guide::new(SCRIPTS, |_| Vec::new());

const SCRIPTS: &[Script] = &[Script::new("cache_stampede.py", &[], |_, _| {
    Ok(Typed::experiment("protection", &["none", "single-flight"]))
})];

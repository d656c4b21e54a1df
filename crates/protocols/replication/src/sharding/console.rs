//! The workshop guide's sharding scripts.

use faultline_runtime::Lab;
use faultline_runtime::typed::{Guide, Script, Typed};

use super::{Sharding, asked};

pub const GUIDE: Guide = Guide::new(SCRIPTS, |_| Vec::new());

const SCRIPTS: &[Script] = &[
    Script::new("visualize_rebalancing.py", &[], |_, _| {
        Ok(Typed::experiment("strategy", &["modulo", "ring"]))
    }),
    // A real lookup, because a learner's hash function is only consulted as part of the run.
    Script::new("router.py", &[], |_, _| {
        Ok(Typed::answer([format!("lookup {GUIDE_KEY}")], route))
    }),
];

/// What the guide's router looks up.
const GUIDE_KEY: &str = "user_123";

fn route(lab: &Lab) -> String {
    let run = lab.scene::<Sharding>();
    let Some((_, owner)) = asked(run).filter(|(asked, _)| asked.key.to_string() == GUIDE_KEY)
    else {
        return "The client is not responding.".into();
    };
    let down = if run.is_down(owner.node()) {
        ", which is down"
    } else {
        ""
    };
    format!("Key '{GUIDE_KEY}' maps to {}{down}", owner.long_name())
}

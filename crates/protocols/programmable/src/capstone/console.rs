//! The workshop guide's capstone scripts.

use std::rc::Rc;

use faultline_runtime::Lab;
use faultline_runtime::typed::{Guide, Prints, Script, Typed};

use super::Capstone;

pub const GUIDE: Guide = Guide::new(SCRIPTS, |_| Vec::new());

const SCRIPTS: &[Script] = &[
    Script::new("kill_script.py", &[], |_, _| {
        Ok(Typed {
            set: Vec::new(),
            commands: vec!["monkey on".into()],
            prints: Prints::Live(Rc::new(kills), Some("monkey off".into())),
        })
    }),
    Script::new("capstone_client.py", &[], |_, _| Ok(Typed::screen())),
];

fn kills(lab: &Lab) -> String {
    let lines = lab.scene::<Capstone>().system.monkey.lines.iter();
    let lines: String = lines.map(|(_, line)| format!("\n{line}")).collect();
    format!("😈 Chaos Script Started... (Press Ctrl+C to stop){lines}")
}

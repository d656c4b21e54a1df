//! The workshop guide's rate-limiting scripts.

use faultline_runtime::typed::{CommandLine, Endpoint, Guide, Script, Typed};
use faultline_runtime::{CommandError, Lab};

use super::RateLimit;
use super::process::SERVER;

pub const GUIDE: Guide = Guide::new(SCRIPTS, |_| vec![Endpoint::local(SERVER, PORT)]);

const SCRIPTS: &[Script] = &[
    Script::new("node.py", &["--port PORT", "--id ID"], start),
    Script::new("visualize_rate_limit.py", &[], |_, _| Ok(Typed::screen())),
];

const PORT: u32 = 5_001;

fn start(lab: &Lab, line: &CommandLine) -> Result<Typed, CommandError> {
    let ignored = line.fixed("--port", &PORT) + &line.fixed("--id", &1);
    let text = ignored + "The server runs, with its rate limit.";
    Ok(Typed::starts(lab.scene::<RateLimit>(), SERVER, text))
}

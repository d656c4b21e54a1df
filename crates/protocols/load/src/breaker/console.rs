//! The workshop guide's circuit breaker scripts and HTTP API.

use faultline_runtime::commands::Words;
use faultline_runtime::text::excerpt;
use faultline_runtime::typed::{CommandLine, Endpoint, Guide, Script, Typed};
use faultline_runtime::{CommandError, Lab, Scene};

use super::process::{SERVER, ServerCommand};
use super::{Breaker, server};

pub const GUIDE: Guide = Guide::new(SCRIPTS, |_| vec![Endpoint::local(SERVER, PORT)]);

const SCRIPTS: &[Script] = &[
    Script::new("flaky_server.py", &[], |lab, _| {
        let text = format!("The server runs on port {PORT}.");
        Ok(Typed::starts(lab.scene::<Breaker>(), SERVER, text))
    }),
    Script::new("visualize_breaker.py", &[], visualize),
    Script::new("curl", &["..."], curl),
];

const PORT: u32 = 9_001;

/// Runs the guide's visualiser. That script is also the client, so this restarts any clients that
/// are down.
fn visualize(lab: &Lab, _: &CommandLine) -> Result<Typed, CommandError> {
    let run = lab.scene::<Breaker>();
    let stopped = run.ids().filter(|id| *id != SERVER && run.is_down(*id));
    let start = |client| format!("restart {}", run.name(client));
    Ok(Typed {
        commands: stopped.map(start).collect(),
        ..Typed::screen()
    })
}

fn curl(lab: &Lab, line: &CommandLine) -> Result<Typed, CommandError> {
    line.connect(lab)?;
    Ok(Typed::answer([line.text.clone()], |lab| {
        let mode = server(lab.scene::<Breaker>()).mode();
        format!(r#"{{"status":"{mode}"}}"#)
    }))
}

/// Reads a `curl` command on the timeline.
pub fn read_command(words: &Words) -> Option<Result<ServerCommand, CommandError>> {
    (words.verb() == "curl").then(|| {
        match words
            .request()
            .filter(|request| request.is_post && request.port == PORT)
        {
            Some(request) if request.path == "fail" => Ok(ServerCommand::Fail),
            Some(request) if request.path == "recover" => Ok(ServerCommand::Recover),
            _ => Err(CommandError(format!(
                "'curl {}' does nothing here; use curl -X POST http://localhost:{PORT}/fail \
                 or http://localhost:{PORT}/recover",
                excerpt(words.rest())
            ))),
        }
    })
}

/// The server's row in the visualiser.
pub fn server_row(run: &Scene<Breaker>) -> String {
    let state = if run.is_up(SERVER) {
        server(run).mode()
    } else {
        "[OFFLINE]"
    };
    format!("server | {PORT} | {state}")
}

//! The verdicts on a hash function, beneath a run of `sharding`.

use std::io::Write;

use faultline_run::{RecordingPane, RecordingRequest};
use faultline_session::Session;
use faultline_systems::sharding::quality::Probes;
use faultline_systems::sharding::verdicts::{Finding, Trial};

use crate::failure::{Failure, one_line};
use crate::program;

/// Writes the hash function's spread, collision and avalanche results. Writes nothing unless the
/// pane uses a program's hash, or one that was chosen by name.
pub fn write(session: &Session, pane: usize, out: &mut dyn Write) -> Result<(), Failure> {
    let Some(trial) = Trial::of(session.lab(pane)) else {
        return Ok(());
    };
    let probes = trial.probes();
    let avalanche = if trial.has_program() {
        avalanche_of_program(session, &probes)?
    } else {
        trial.avalanche(&probes)
    };
    writeln!(out)?;
    for (test, Finding { is_good, text }) in [
        ("Spread:", trial.spread()),
        ("Collisions:", trial.collisions()),
        ("Avalanche:", avalanche),
    ] {
        let grade = match is_good {
            Some(true) => "good",
            Some(false) => "poor",
            None => "not judged",
        };
        writeln!(out, "{test:<14}{grade}. {text}")?;
    }
    if trial.has_program() {
        super::hash_advice::write(session.code(), out)?;
    }
    Ok(())
}

/// Tests the avalanche effect of a program's hash, by hashing `probes` with their bits flipped. The
/// test has a run of its own, because a program that handles the real keys may fail on these.
fn avalanche_of_program(session: &Session, probes: &Probes) -> Result<Finding, Failure> {
    let params = [("keys", "1"), ("strategy", "modulo")];
    let request = RecordingRequest {
        system: session.system().name.to_owned(),
        code: session.code().to_owned(),
        seed: session.edits().seed,
        until: 0,
        panes: vec![RecordingPane {
            params: params
                .map(|(name, value)| (name.to_owned(), value.to_owned()))
                .into(),
            commands: Vec::new(),
        }],
        protocol: String::new(),
    };
    let suggestion = "shorter keys or a quicker hash";
    let result = program::start_suggesting(&request, program::UNNAMED, suggestion, |lab| {
        Trial::of(lab).map(|trial| trial.avalanche(probes))
    });
    let text = match result {
        Ok(Some(finding)) => return Ok(finding),
        Ok(None) => "The program defines no hash function.".to_owned(),
        Err(Failure::Refused(why)) => one_line(&format!(
            "The program did not get through the keys with flipped bits: {why}"
        )),
        Err(failure) => return Err(failure),
    };
    Ok(Finding {
        is_good: None,
        text,
    })
}

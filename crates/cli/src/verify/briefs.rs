//! `faultline verify` for a design brief: runs lint's checks of the brief, and searches for designs
//! that pass it by a loophole.

use faultline_compiler::AnswerKey;
use faultline_lesson::Course;
use faultline_systems::text::pluralise;

use super::{Args, Finding};
use crate::failure::Failure;
use crate::goal::link_to;
use crate::parallel::in_parallel;

/// How many designs `--mutants` tries, unless `--designs` says.
const DEFAULT_DESIGN_COUNT: u32 = 200;
/// The most designs that are reported as winning by a loophole. The simplest come first, since one
/// loophole lets many designs through.
const TRICKS_SHOWN: usize = 5;

pub fn findings(args: &Args, course: &Course, key: &AnswerKey) -> Result<Vec<Finding>, Failure> {
    let mut findings = key.prove(!args.solution_only);
    let Some(count) = args
        .designs
        .or(args.mutants.then_some(DEFAULT_DESIGN_COUNT))
    else {
        return Ok(findings);
    };
    let suspects = key.suspects(args.seed, count as usize);
    let test = |index: usize| Ok::<_, Failure>(key.trick(&suspects[index]));
    let results = in_parallel(suspects.len(), args.parallelism.count(), test)?;
    let mut tricks: Vec<_> = results.into_iter().flatten().collect();
    tricks.sort_by_key(|trick| trick.message.len());
    for trick in tricks.iter().take(TRICKS_SHOWN) {
        findings.push(Err(format!(
            "{}; see {}",
            trick.message,
            link_to(course, &trick.run)?
        )));
    }
    let total = format!(
        "{} of {} won",
        tricks.len(),
        pluralise(suspects.len(), "random design")
    );
    findings.push(if tricks.len() > TRICKS_SHOWN {
        Err(total)
    } else {
        Ok(total)
    });
    Ok(findings)
}

//! Times `faultline quiz` as it generates a thousand problems with their pictures.

use std::path::Path;
use std::time::Instant;

use anyhow::{Result, ensure};

use crate::context::Context;
use crate::process;

const LESSONS: &str =
    "03-balancing 04-rate-limiting 05-sharding 06-quorums 08-gossip 09-bully 10-breaker";
const PROBLEMS: usize = 1_000;
const BUDGET_SECONDS: f64 = 60.0;

/// Times the command line from start to exit, and fails if it is over budget.
pub fn run(context: &Context, program: Option<&Path>) -> Result<()> {
    let program = super::command_line(context, program)?;
    let write = |variants: usize| {
        let mut quiz = process::command(&program, &context.root);
        let options = format!(
            "quiz {LESSONS} --variants {variants} --format moodle --site https://example.edu/"
        );
        process::capture(quiz.args(options.split_whitespace()))
    };
    let problems_in = |xml: &str| xml.matches("<questiontext").count();
    let kinds = problems_in(&write(1)?);
    ensure!(kinds > 0, "the quiz has no problems");
    let start = Instant::now();
    let xml = write(PROBLEMS.div_ceil(kinds))?;
    let seconds = start.elapsed().as_secs_f64();
    println!(
        "A quiz of {} problems takes {seconds:.1} s (budget {BUDGET_SECONDS}) and {:.1} MB",
        problems_in(&xml),
        xml.len() as f64 / 1e6
    );
    let missed = (seconds > BUDGET_SECONDS).then(|| "the quiz".to_owned());
    super::fail_if_over_budget(missed.as_slice())
}

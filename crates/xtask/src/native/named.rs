//! `cargo xtask test native --only NAME`: a few native tests, from the build that all of them share.
//!
//! Unlike `cargo test`, it finds them in any package, and fails if there is none.

use anyhow::{Result, ensure};

use super::{Program, WITH_LONG_TESTS};
use crate::context::Context;
use crate::jobs::run_all;
use crate::test::{SWEEP, WORKSPACE};
use crate::{filters, process};

/// Runs the tests that the names select. A name that selects none is an error, so that a typo
/// cannot pass.
pub fn run(context: &Context, names: &[String], is_full: bool) -> Result<()> {
    let mut unmatched: Vec<&str> = names.iter().map(String::as_str).collect();
    let mut jobs = Vec::new();
    for program in super::compile(context, WORKSPACE)? {
        let listing = list(&program)?;
        let mut filters = Vec::new();
        for name in names {
            if let Some(filter) = filter(name, &program.package, &listing) {
                unmatched.retain(|other| other != name);
                filters.push(filter);
            }
        }
        if !filters.is_empty() {
            let mut job = program.job(program.title());
            job.command.args(filters).envs(is_full.then_some(SWEEP));
            // A test that is asked for by name runs however long it takes.
            job.command.args(WITH_LONG_TESTS);
            jobs.push(job);
        }
    }
    ensure!(
        unmatched.is_empty(),
        "no native test matches {}; give a package, part of a test's name, or both, as in \
         faultline-systems::catalogue (xtask's own tests run with `cargo test -p xtask`)",
        unmatched.join(" or ")
    );
    run_all(jobs)
}

fn list(program: &Program) -> Result<String> {
    process::capture(program.job(program.title()).command.arg("--list"))
}

/// The libtest filter for a name, if it selects any test in a program's listing.
fn filter<'a>(name: &'a str, package: &str, listing: &str) -> Option<&'a str> {
    let (first, rest) = name.split_once("::").unwrap_or((name, ""));
    let filter = if first == package { rest } else { name };
    filters::matches(filter, listing).then_some(filter)
}

#[cfg(test)]
mod tests {
    use super::filter;

    #[test]
    fn a_name_is_a_package_a_part_of_a_test_or_both() {
        let listing = "panels::one_opens: test\nkeys::space_plays: test\n\n2 tests, 0 benchmarks\n";
        for (name, expected) in [
            ("faultline-page", Some("")),
            ("faultline-page::keys::space", Some("keys::space")),
            ("panels::one", Some("panels::one")),
            ("opens", Some("opens")),
            ("faultline", None),
            ("faultline-cli::panels", None),
            ("faultline-page::pannels", None),
            ("test", None),
        ] {
            assert_eq!(filter(name, "faultline-page", listing), expected, "{name}");
        }
    }
}

//! The parts of `cargo xtask test --full`, which the nightly workflow runs as separate jobs.
//!
//! Each should take under an hour on two cores, including the time to compile what it needs.

use clap::ValueEnum;

use super::Step;

/// A group of steps that needs no other part to have run.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub(super) enum Part {
    /// Formatting, lints and rustdoc.
    Checks,
    /// The tests of plain `cargo test`, on all their seeds.
    Core,
    /// The other native tests, on all their seeds, Go programs as nodes, and the comparisons with
    /// real software.
    Tools,
    /// The lint of every lesson.
    Lessons,
    /// Every exercise's test suite against mutants, and every brief against random designs.
    Verify,
    /// The components and the journeys, on the development site.
    Browser,
    /// A walk through every lesson, on the published site.
    Walks,
    /// Every step of every lesson fits a phone and a projector.
    Layouts,
    /// Random presses on every lesson, playground and tool.
    Presses,
    /// The development site as Trunk builds it.
    Trunk,
    /// The published site: its sizes, offline use and the journeys.
    Published,
}

impl Part {
    pub(super) fn steps(self) -> &'static [Step] {
        match self {
            Self::Checks => &[Step::Fmt, Step::Scripts, Step::Clippy, Step::Doc],
            Self::Core => &[Step::Core],
            Self::Tools => &[Step::Tools, Step::Go, Step::RealSoftware],
            Self::Lessons => &[Step::Lessons],
            Self::Verify => &[Step::Verify],
            Self::Browser => &[Step::Site, Step::Wasm, Step::Journeys],
            Self::Walks => &[Step::Walks],
            Self::Layouts => &[Step::Site, Step::Layouts],
            Self::Presses => &[Step::Site, Step::Presses],
            Self::Trunk => &[Step::Trunk],
            Self::Published => &[Step::Published],
        }
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use clap::Parser as _;

    use super::*;
    use crate::context::Context;
    use crate::{Arguments, Task, process};

    /// The steps that `cargo xtask test` would run with these arguments.
    fn steps(arguments: &str) -> Result<Vec<&'static str>, clap::Error> {
        let line = format!("xtask test {arguments}");
        let Task::Test(options) = Arguments::try_parse_from(line.split_whitespace())?.task else {
            panic!("{line} is another task");
        };
        Ok(options.requested_steps().map(Step::name).collect())
    }

    fn names() -> Vec<String> {
        let name = |part: &Part| part.to_possible_value().unwrap().get_name().to_owned();
        Part::value_variants().iter().map(name).collect()
    }

    #[test]
    fn every_step_of_a_full_run_is_in_exactly_one_part() {
        let of_part = |name: &String| steps(&format!("--full --part {name}")).unwrap();
        let mut parts: Vec<_> = names().iter().flat_map(of_part).collect();
        let mut whole = steps("--full").unwrap();
        for steps in [&mut parts, &mut whole] {
            // These only build what other steps test.
            steps.retain(|step| !["compile", "site"].contains(step));
            steps.sort_unstable();
        }
        assert_eq!(parts, whole);
    }

    #[test]
    fn the_arguments_choose_the_steps() {
        for (arguments, expected) in [
            ("", "fmt scripts clippy compile native site wasm e2e"),
            ("native --full", "native"),
            ("--full --browser firefox", "site e2e"),
            (
                "--full --part layouts --part browser",
                "site wasm journeys layouts",
            ),
            (
                "--full --skip-core",
                "fmt scripts clippy compile tools lessons go real-software verify site wasm \
                 journeys layouts presses trunk doc published walks",
            ),
            (
                "--full --only share::",
                "fmt scripts clippy compile native go real-software verify site wasm e2e trunk doc \
                 published",
            ),
        ] {
            assert_eq!(steps(arguments).unwrap().join(" "), expected);
        }
        for arguments in [
            "--part core",
            "--part core --changed",
            "--full --part nothing",
            "--full --part core native",
            "--full --part core --skip-core",
            "--full --part walks --browser firefox",
        ] {
            assert!(steps(arguments).is_err(), "{arguments}");
        }
    }

    #[test]
    fn the_nightly_workflow_and_the_guide_name_every_part() {
        let read = |file| fs::read_to_string(Context::new().unwrap().root.join(file)).unwrap();
        let workflow = read(".github/workflows/nightly.yml");
        let matrix = format!("part: [{}]", names().join(", "));
        assert!(workflow.contains(&matrix), "nightly.yml needs {matrix}");
        assert!(workflow.contains("cargo xtask test --full --part ${{ matrix.part }}"));
        let guide = read("CONTRIBUTING.md");
        for name in names() {
            assert!(guide.contains(&format!("\n| `{name}` |")), "{name}");
        }
    }

    /// None of the nightly parts would run any other ignored test, so there must be none.
    #[test]
    fn only_long_native_tests_and_those_that_need_go_or_real_software_are_ignored() {
        let mut grep = process::from_line("git grep -E", &Context::new().unwrap().root);
        let lines = process::capture(grep.args([r"^ *#\[ignore", "--", "*.rs"])).unwrap();
        for line in lines.lines() {
            let is_long = line.starts_with("crates/cli/tests/it/")
                && line.ends_with(r#"#[ignore = "long; --full runs it"]"#);
            let has_own_step = line.starts_with("crates/cli/tests/it/external/go.rs")
                || line.starts_with("crates/protocols/load/tests/it/real_software/");
            assert!(is_long || has_own_step, "{line}");
        }
    }
}

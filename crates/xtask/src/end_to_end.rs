//! End-to-end tests: the finished site in a real browser.

use std::io::{self, BufRead as _, BufReader, Read as _, Write as _};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, bail};

use crate::assembler::Assembler;
use crate::changes::recent_lesson_files;
use crate::context::Context;
use crate::failures;
use crate::process;
use crate::setup::browser::{Browser, headless_shell};
use crate::setup::{apt, npm};
use crate::test;

/// The test that checks that the browser draws frames. If it does not, every other test would wait
/// until it timed out.
const PREFLIGHT: &str = "preflight::the_browser_draws_frames";
/// How long a driver may take to start or stop, on a machine that is busy with other work.
const DRIVER_TIMEOUT: Duration = Duration::from_secs(120);

/// The tests that go through whole lessons.
const WALKS: [&str; 2] = [
    "every_lesson::every_lesson_leads_to_its_end",
    "every_lesson::every_other_lesson_leads_to_its_end",
];
/// The tests that measure each step of a lesson.
const LAYOUTS: [&str; 3] = [
    "calm::every_step_fits_a_phone",
    "calm::every_step_holds_still_with_its_slider_at_both_ends",
    "present::every_step_fits_a_low_screen",
];
/// The random walk over every page.
const PRESSES: [&str; 1] = ["random_walk::no_press_stops_the_page"];

/// The longest tests, which run only with `--full` or by name.
const LONG: [&str; 8] = [
    "calm::every_step_holds_still_with_its_slider_at_both_ends",
    "first_sight::every_lesson_begins_with_a_large_picture",
    "first_sight::every_panel_opens_on_every_screen",
    "handout::every_lesson_prints_with_all_its_questions_and_its_whole_picture",
    "incidents::a_shift_leads_from_the_briefing_to_the_post_mortem",
    "present::every_step_fits_a_low_screen",
    "protocol::paxos_chooses_two_values_without_its_promise_check",
    "stored::links_and_files_open_with_the_command_lines_fingerprints",
];
/// The modules whose tests are for another browser or another build of the site.
const NOT_FOR_DEVELOPMENT: [&str; 4] = ["any_browser::", "webkit::", "published::", "trunk::"];

/// One journey for each part of the site that is built separately.
const TRUNK: [&str; 6] = [
    "trunk::the_hash_lesson_is_solved_under_a_sub_path",
    "article::a_protocol_in_python_plays_too",
    "studio::a_cache_is_put_before_two_shards_and_one_of_them_dies",
    "history_checker::a_dropped_history_is_checked_and_opens_at_the_violation",
    "node_test::a_module_fails_and_shrinks_exactly_as_in_the_command_lines_recording",
    "lecture::a_class_votes_through_reloads_and_a_broker_restart",
];

/// Which tests run in Chromium. Other browsers run only the tests that every browser must pass.
#[derive(Clone, Copy, PartialEq)]
pub enum Suite {
    /// Those for the development site but [`LONG`], on one lesson per system and on changed lessons.
    Development,
    /// The development site's tests on every lesson, without those of the next three suites.
    Journeys,
    /// [`WALKS`], on every lesson of the published site.
    Walks,
    /// [`LAYOUTS`], on every lesson.
    Layouts,
    /// [`PRESSES`], on every lesson, playground and tool.
    Presses,
    /// [`TRUNK`], on the development site as Trunk builds it.
    Trunk,
    /// The tests for the published site. They repeat the development site's, because splitting and
    /// minifying the program can break any of them.
    Published,
    /// Every lesson opens and plays. Publishing waits for this, so it has no download budget.
    Smoke,
    /// The download budgets of the published site.
    Budgets,
}

impl Suite {
    /// Whether its tests take every lesson instead of a sample.
    fn covers_every_lesson(self, only: &[String]) -> bool {
        match self {
            Self::Journeys | Self::Walks | Self::Layouts | Self::Presses => true,
            // There is time to cover every lesson only if `--only` selects a few tests.
            Self::Published => !only.is_empty(),
            Self::Development | Self::Trunk | Self::Smoke | Self::Budgets => false,
        }
    }
}

/// How the browser's processes are scheduled.
#[derive(Clone, Copy, PartialEq)]
pub enum Scheduling {
    /// As for a user, which measurements need.
    Normal,
    /// Linux's batch policy, where available. A thread that wakes up does not interrupt the running
    /// one, which saves about 5% on busy cores.
    Batch,
}

impl Scheduling {
    fn command(self, program: &Path) -> Command {
        let batch = |program: &Path| {
            let mut chrt = Command::new("chrt");
            chrt.args(["--batch", "0"]).arg(program);
            chrt
        };
        // Try the policy first, because a sandbox may forbid it even if chrt is installed.
        if self == Self::Batch && process::output(&mut batch(Path::new("true"))).is_some() {
            return batch(program);
        }
        Command::new(program)
    }
}

/// Sets up what the tests need, so that anything missing is reported before the builds.
pub fn prepare(context: &Context, browser: Browser) -> Result<()> {
    browser.driver(context)?;
    npm::Packages::required(context)?;
    if browser == Browser::Chromium && process::find("pdftotext").is_none() {
        apt::install("pdftotext, which reads hand-outs,", &["poppler-utils"])?;
    }
    // Debian puts mosquitto in /usr/sbin, which is only on root's PATH.
    let has_broker =
        process::find("mosquitto").is_some() || Path::new("/usr/sbin/mosquitto").is_file();
    if browser == Browser::Chromium && !has_broker {
        apt::install("mosquitto, the live room's broker,", &["mosquitto"])?;
    }
    Ok(())
}

/// Runs `tests/e2e` against a site. With `only`, just the tests whose names contain one of them.
pub fn run(
    context: &Context,
    site: &Path,
    browser: Browser,
    suite: Suite,
    only: &[String],
) -> Result<()> {
    // Chromium's headless shell is quicker, but a site that will be published is tested in the full
    // browser.
    let (scheduling, shell) = match suite {
        Suite::Published | Suite::Walks | Suite::Smoke | Suite::Budgets => {
            (Scheduling::Normal, None)
        }
        _ => (Scheduling::Batch, headless_shell()),
    };
    after_preflight(&filters(browser, suite, only), |filters| {
        let (_driver, mut tests) = tests(context, site, "browser", browser, scheduling)?;
        tests.envs(suite.covers_every_lesson(only).then_some(test::SWEEP));
        tests.env("FAULTLINE_CHANGED_FILES", recent_lesson_files(context));
        tests.envs(shell.map(|shell| ("FAULTLINE_CHROMIUM", shell)));
        // libtest would otherwise hold a failure's message back until every test has ended.
        failures::run_tests(tests.args(["--", "--nocapture"]).args(filters))
    })
}

/// The arguments that select the tests.
fn filters(browser: Browser, suite: Suite, only: &[String]) -> Vec<&str> {
    let filters = match suite {
        _ if !only.is_empty() => return only.iter().map(String::as_str).collect(),
        _ if browser == Browser::Webkit => "any_browser:: webkit::",
        _ if browser != Browser::Chromium => "any_browser::",
        Suite::Development => return skipping(&[&NOT_FOR_DEVELOPMENT, &LONG]),
        Suite::Journeys => return skipping(&[&NOT_FOR_DEVELOPMENT, &WALKS, &LAYOUTS, &PRESSES]),
        Suite::Walks => return WALKS.to_vec(),
        Suite::Layouts => return LAYOUTS.to_vec(),
        Suite::Presses => return PRESSES.to_vec(),
        Suite::Trunk => return TRUNK.to_vec(),
        Suite::Published => "--skip any_browser:: --skip webkit:: --skip conformance::",
        Suite::Smoke => "any_browser::",
        Suite::Budgets => "published::size::",
    };
    filters.split(' ').collect()
}

fn skipping(lists: &[&[&'static str]]) -> Vec<&'static str> {
    let names = lists.concat().into_iter();
    names.flat_map(|name| ["--skip", name]).collect()
}

/// Fails unless each of these names selects a test.
pub fn ensure_exist(context: &Context, names: &[String]) -> Result<()> {
    let listing = process::capture(cargo(context, "browser").args(["--", "--list"]))?;
    crate::filters::ensure_all_match(names, &listing, "browser")
}

/// Runs the tests that `filters` selects, unless the browser is unfit for them.
fn after_preflight(filters: &[&str], mut run: impl FnMut(&[&str]) -> Result<()>) -> Result<()> {
    run(&[PREFLIGHT]).context("the check of the browser did not pass, so no other test was run")?;
    run(&[filters, &["--skip", PREFLIGHT]].concat())
}

/// One of the tests of `tests/e2e`, ready to run against a site, and the driver that it needs.
pub fn tests(
    context: &Context,
    site: &Path,
    name: &str,
    browser: Browser,
    scheduling: Scheduling,
) -> Result<(Driver, Command)> {
    if !site.join("index.html").is_file() {
        bail!(
            "there is no site to test; build it first: cargo xtask test site, or cargo xtask build"
        );
    }
    let driver = Driver::start(context, browser, scheduling)?;
    let mut tests = cargo(context, name);
    tests
        .env("FAULTLINE_DIST", site)
        .env("FAULTLINE_AXE_JS", npm::Packages::required(context)?.axe())
        .env("FAULTLINE_CLI", test::command_line(context)?)
        .env("FAULTLINE_ASSEMBLER", Assembler::script(context))
        .env("FAULTLINE_BROWSER", browser.name())
        .env("FAULTLINE_PICTURES", context.target().join("e2e"))
        .env(
            "FAULTLINE_WEBDRIVER_URL",
            format!("http://127.0.0.1:{}", driver.port),
        );
    Ok((driver, tests))
}

fn cargo(context: &Context, name: &str) -> Command {
    let packages = test::WORKSPACE;
    let line = format!("cargo test --test {name} {packages} --features faultline-e2e/browser");
    process::from_line(&line, &context.root)
}

/// WebKit gives a worker the system's default stack, which is 512 KB on macOS and iOS. On Linux,
/// that default is the process's limit, usually 8 MB.
fn with_safaris_stack(driver: &Command) -> Command {
    let mut shell = Command::new("sh");
    shell.args(["-c", r#"ulimit -s 512 && exec "$@""#, "sh"]);
    shell.arg(driver.get_program()).args(driver.get_args());
    shell
}

/// A browser's driver, stopped when dropped, with the screen that it needs.
pub struct Driver {
    port: u16,
    processes: Vec<Child>,
}

impl Driver {
    fn start(context: &Context, browser: Browser, scheduling: Scheduling) -> Result<Self> {
        let program = browser.driver(context)?;
        // Assumes that no other process takes a port that was free a moment ago.
        let port = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?
            .local_addr()?
            .port();
        let processes = Vec::new();
        let mut driver = Self { port, processes };
        let mut command = scheduling.command(&program);
        if browser == Browser::Webkit {
            command = with_safaris_stack(&command);
            // WebKit has no headless mode, so give it a virtual screen.
            let mut screen = Command::new("Xvfb");
            screen.args(["-displayfd", "1", "-screen", "0", "1600x1000x24"]);
            let mut screen = screen
                .stdout(Stdio::piped())
                .stderr(Stdio::null())
                .spawn()
                .context("starting Xvfb")?;
            let mut number = String::new();
            let stdout = screen.stdout.take().context("Xvfb's stdout is not piped")?;
            driver.processes.push(screen);
            BufReader::new(stdout).read_line(&mut number)?;
            command.env("DISPLAY", format!(":{}", number.trim()));
        }
        command.arg(format!("--port={port}"));
        let silent = command.stdout(Stdio::null()).stderr(Stdio::null());
        driver
            .processes
            .push(silent.spawn().context("starting the browser's driver")?);
        let start = Instant::now();
        while TcpStream::connect((Ipv4Addr::LOCALHOST, port)).is_err() {
            if start.elapsed() > DRIVER_TIMEOUT {
                bail!("the browser's driver does not answer within {DRIVER_TIMEOUT:?}");
            }
            thread::sleep(Duration::from_millis(50));
        }
        Ok(driver)
    }

    /// Waits for the reply, which chromedriver sends once its browsers have closed.
    fn shut_down(&self) -> io::Result<()> {
        let mut connection = TcpStream::connect((Ipv4Addr::LOCALHOST, self.port))?;
        connection.set_read_timeout(Some(DRIVER_TIMEOUT))?;
        let request = "GET /shutdown HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n";
        connection.write_all(request.as_bytes())?;
        connection.read_exact(&mut [0])
    }
}

impl Drop for Driver {
    fn drop(&mut self) {
        // On request, chromedriver closes the browsers that it opened. If killed, it leaves them.
        let _ = self.shut_down();
        for process in self.processes.iter_mut().rev() {
            // It may have exited already, which is fine.
            let _ = process.kill();
            let _ = process.wait();
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;
    use std::fs;
    use std::sync::mpsc;

    use anyhow::ensure;

    use super::*;

    #[test]
    fn no_test_runs_in_a_browser_that_draws_no_frames() {
        let runs = |draws_frames: bool| {
            let mut runs = Vec::new();
            let result = after_preflight(&["share::"], |filters| {
                runs.push(filters.join(" "));
                ensure!(draws_frames, "no frames");
                Ok(())
            });
            (runs, result.is_ok())
        };
        assert_eq!(runs(false), (vec![PREFLIGHT.to_owned()], false));
        let rest = format!("share:: --skip {PREFLIGHT}");
        assert_eq!(runs(true), (vec![PREFLIGHT.to_owned(), rest], true));
    }

    #[test]
    fn a_slow_driver_has_time_to_close_its_browsers() {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let driver = Driver {
            port: listener.local_addr().unwrap().port(),
            processes: Vec::new(),
        };
        let (finish, finished) = mpsc::channel();
        thread::spawn(move || {
            let (mut connection, _) = listener.accept().unwrap();
            let request = BufReader::new(&connection).lines().next().unwrap();
            thread::sleep(Duration::from_secs(1));
            finish.send(request.unwrap()).unwrap();
            connection.write_all(b"HTTP/1.1 200 OK\r\n\r\n").unwrap();
        });
        drop(driver);
        assert_eq!(finished.try_recv().unwrap(), "GET /shutdown HTTP/1.1");
    }

    /// A filter that matches no test passes, so a renamed test would otherwise be skipped silently.
    #[test]
    fn the_tests_that_are_named_here_exist() {
        let folder = Context::new().unwrap().root.join("tests/e2e/tests/browser");
        for test in WALKS
            .into_iter()
            .chain(LAYOUTS)
            .chain(PRESSES)
            .chain(LONG)
            .chain(TRUNK)
            .chain([PREFLIGHT])
        {
            let (module, name) = test.split_once("::").unwrap();
            let source = fs::read_to_string(folder.join(format!("{module}.rs"))).unwrap();
            assert!(source.contains(&format!("async fn {name}()")), "{test}");
        }
    }

    #[test]
    fn the_journeys_skip_exactly_what_the_other_parts_run() {
        let filters_of = |suite| filters(Browser::Chromium, suite, &[]);
        let divided_tests = [
            filters_of(Suite::Walks),
            filters_of(Suite::Layouts),
            filters_of(Suite::Presses),
        ]
        .concat();
        assert_eq!(
            BTreeSet::from_iter(&divided_tests).len(),
            divided_tests.len()
        );
        let development = skipping(&[&NOT_FOR_DEVELOPMENT]).join(" ");
        let expected = format!("{development} --skip {}", divided_tests.join(" --skip "));
        assert_eq!(filters_of(Suite::Journeys).join(" "), expected);
    }

    #[test]
    fn a_full_run_has_the_long_tests() {
        for test in LONG {
            assert!(!selects(Suite::Development, test), "{test}");
            assert!(selects(Suite::Journeys, test) || selects(Suite::Layouts, test));
            assert!(selects(Suite::Published, test), "{test}");
        }
    }

    /// Whether libtest runs a test, given a suite's arguments.
    fn selects(suite: Suite, test: &str) -> bool {
        let mut arguments = filters(Browser::Chromium, suite, &[]).into_iter();
        let mut included = Vec::new();
        let mut skipped = Vec::new();
        while let Some(argument) = arguments.next() {
            match argument {
                "--skip" => skipped.extend(arguments.next()),
                name => included.push(name),
            }
        }
        let matches = |names: &[&str]| names.iter().any(|name| test.contains(name));
        (included.is_empty() || matches(&included)) && !matches(&skipped)
    }

    #[test]
    fn download_budgets_are_in_no_suite_that_publishing_waits_for() {
        let budget = "browser::published::size::the_engine_is_within_its_budget";
        assert!(selects(Suite::Budgets, budget) && selects(Suite::Published, budget));
        assert!(!selects(Suite::Smoke, budget) && !selects(Suite::Development, budget));

        let mut grep = process::from_line("git grep -l gzip_bytes", &Context::new().unwrap().root);
        let measuring = process::capture(grep.arg("tests/e2e/tests/browser")).unwrap();
        assert_eq!(
            measuring.trim(),
            "tests/e2e/tests/browser/published/size.rs"
        );
    }

    #[test]
    fn a_full_run_takes_every_lesson_even_in_a_selected_test() {
        let divided = [
            Suite::Journeys,
            Suite::Walks,
            Suite::Layouts,
            Suite::Presses,
        ];
        assert!(divided.iter().all(|suite| suite.covers_every_lesson(&[])));
        let only = ["every_lesson::".to_owned()];
        assert!(
            Suite::Published.covers_every_lesson(&only)
                && !Suite::Development.covers_every_lesson(&only)
        );
    }
}

use serde_json::Value;

use super::*;

/// Requests a file from a site whose disk has every file.
fn get(live: &Live, target: &str) -> Option<String> {
    let (_, content) = live.answer(target, |_| Some(b"from disk".to_vec()))?;
    String::from_utf8(content).ok()
}

fn news(live: &Live) -> Value {
    serde_json::from_str(&get(live, "/news?0").unwrap()).unwrap()
}

fn shows_progress(live: &Live, target: &str) -> bool {
    get(live, target).unwrap().contains("id=\"build-page\"")
}

#[test]
fn nothing_of_an_earlier_build_is_served() {
    let live = Live::default();
    for page in ["/", "/?x=1", "/index.html", "/read/a/", "/test/manual.html"] {
        assert!(shows_progress(&live, page), "{page}");
    }
    assert!(get(&live, "/read/a/").unwrap().contains("\"../../live.js"));
    assert_eq!(get(&live, "/app.js"), None);
    live.reload();
    assert_eq!(get(&live, "/app.js").unwrap(), "from disk");
    let script = format!("live.js?version={}", news(&live)["version"]);
    assert!(get(&live, "/").unwrap().contains(&script));
}

#[test]
fn files_are_withheld_until_their_step_is_done_and_no_page_reloads_for_it() {
    let live = Live::default();
    live.withhold("late", &["engine", "read/"]);
    live.reload();
    let version = news(&live)["version"].clone();
    let engine_metadata = || get(&live, "/engine.json").unwrap();
    assert_eq!(engine_metadata(), r#"{"build":"waiting"}"#);
    assert_eq!(get(&live, "/engine.js"), None);
    assert!(shows_progress(&live, "/read/") && !shows_progress(&live, "/"));

    live.step("late", || Err::<(), _>("no linker")).unwrap_err();
    assert_eq!(engine_metadata(), r#"{"build":"failed"}"#);
    assert_eq!(news(&live)["steps"][0]["error"], "no linker");

    live.step("late", || Ok::<_, String>(())).unwrap();
    assert_eq!(engine_metadata(), "from disk");
    assert_eq!(news(&live)["version"], version);

    live.plan(&["late"]);
    assert_eq!(engine_metadata(), r#"{"build":"waiting"}"#);
}

#[cfg(unix)]
#[test]
fn a_step_shows_the_count_while_its_command_runs_and_then_its_errors() {
    let script = r#"printf '    Building [> ] 3/9: %s\r' "$CARGO_TERM_PROGRESS_WHEN" >&2
        read -r _; echo 'expected by this test' >&2; exit 1"#;
    let live = Live::default();
    let (input, release) = io::pipe().unwrap();
    let build = || {
        let status = live.run(Command::new("sh").args(["-c", script]).stdin(input));
        status.unwrap().success().then_some(()).ok_or("it failed")
    };
    std::thread::scope(|scope| {
        scope.spawn(|| live.step("page", build));
        let count = || news(&live)["steps"][0]["count"].clone();
        let deadline = Instant::now() + Duration::from_secs(60);
        while count().is_null() && Instant::now() < deadline {
            std::thread::sleep(Duration::from_millis(5));
        }
        assert_eq!(count(), json!({"done": 3, "total": 9, "crates": "always"}));
        drop(release);
    });
    let error = &news(&live)["steps"][0]["error"];
    assert_eq!(error, "expected by this test\n\nit failed");
}

#[test]
fn durations_are_formatted_in_minutes_and_seconds() {
    let texts = [300, 59_900, 500_000].map(|ms| spoken(Duration::from_millis(ms)));
    assert_eq!(texts, ["0.3 s", "59 s", "8 min 20 s"]);
}

#[test]
fn the_progress_page_has_the_colours_of_the_lab() {
    let lab = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../static/page/base.css");
    let lab = std::fs::read_to_string(lab).unwrap();
    let colours: Vec<_> = STYLE
        .1
        .lines()
        .filter(|line| line.contains(": #"))
        .collect();
    assert!(!colours.is_empty());
    for colour in colours {
        assert!(lab.contains(colour.trim()), "{colour}");
    }
}

#[test]
fn a_file_that_takes_long_to_make_is_shown_as_a_step() {
    let live = Live::default();
    let is_shown = || live.state().steps.iter().any(Step::is_running);
    let made = live.making("read/a/index.html", || {
        let shown = |state: &mut State| state.steps.is_empty();
        let waited = live
            .changed
            .wait_timeout_while(live.state(), Duration::from_secs(60), shown);
        drop(waited);
        is_shown()
    });
    assert!(made && !is_shown());
    assert_eq!(live.state().steps[0].name, ARTICLE_STEP);
}

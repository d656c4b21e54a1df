//! `[suites.explore]`, as `grade`, `lint` and `verify` use it.

use std::path::Path;

use faultline_compiler::compile;
use faultline_compiler::course_files::read_folder;
use faultline_lesson::parser::Files;
use faultline_lesson::test_runner::{Case, retest};
use faultline_run::recording::{RecordingPane, RecordingRequest};
use faultline_session::sharing::Address;
use faultline_sim::{Purpose, Stream};
use faultline_tapes::engine;
use serde_json::Value;

use crate::grade::{SOLUTION, TESTS, course};
use crate::scratch::Scratch;

const FILE: &str = "lessons/01-ids/tests.toml";

const TABLE: &str = r#"
[suites.explore]
runs = 4
faults = ["pause", "latency"]
latency = "5ms..50ms"
uptime = "1s..3s"
outage = "100ms..1s"
requests = 20
pace = "20ms..200ms"
params = { rate = 10, lasts = "{end}" }
until = "+2s"

[suites.explore.short]
runs = 8
faults = ["crash"]
window = "500ms..900ms"
outage = "10ms"
params = { lasts = "2s" }
until = "+3s"
"#;

/// A program that saves its count 2 ms too late, so only a crash just after a handler reveals the
/// bug.
const SAVES_LATE: &str = "\
from faultline import Node
class N(Node):
    def on_start(self):
        self.count = self.disk.get('count', 0)
    def on_generate(self, msg):
        self.count += 1
        self.after(0.002, self.save)
        self.reply(msg, id=f'{self.id}-{self.count}')
    def save(self):
        self.disk['count'] = self.count
";

/// The scenarios, without the search or any program.
fn scenarios() -> &'static str {
    TESTS.split("[suites.search]").next().unwrap()
}

fn course_with_exploration(name: &str) -> Scratch {
    let scratch = course(name);
    scratch.write(FILE, [scenarios(), TABLE].concat());
    scratch.write("late.py", SAVES_LATE);
    scratch
}

fn grade(scratch: &Scratch, args: &str) -> Value {
    let reply = scratch.call(&format!("grade 01-ids {args} --format json"));
    reply.json()["hand_ins"][0].take()
}

#[test]
fn a_pass_says_what_was_covered_and_within_which_limits() {
    let scratch = course_with_exploration("explore-pass");
    let graded = grade(&scratch, "right.py");
    assert_eq!(graded["verdict"], "passed", "{graded}");
    assert_eq!([&graded["runs"], &graded["runs_passed"]], [4 + 4 + 8; 2]);
    let field = |row: usize, name| graded["exploration"][row][name].as_str().unwrap();
    let varied = field(0, "covered");
    let short = field(1, "covered");
    assert_eq!(
        varied,
        "4 runs with varied latency, pace, workload and faults"
    );
    let numbers: Vec<u64> = short.split(' ').flat_map(str::parse).collect();
    let [singles, 1, pairs] = numbers[..] else {
        panic!("{short}");
    };
    assert!(short.starts_with("all "), "{short}");
    assert_eq!(1 + singles + pairs, 8);
    assert_eq!(graded["scenarios"][3]["detail"], short);
    let text = scratch.call("grade 01-ids right.py").out;
    for line in [&format!("Explored: {varied}; {short}."), field(0, "limits")] {
        assert!(text.contains(line), "{text}");
    }

    let private = grade(&scratch, "right.py --seed 7");
    assert_eq!(private["verdict"], "passed");
    assert_eq!(private["scenarios"][2]["seeds"][4], 7_001);
    assert_eq!(private["scenarios"][3]["seeds"][8], 7_001);

    let small = TABLE.replace("runs = 8", "runs = 3");
    scratch.write(FILE, [scenarios(), &small].concat());
    assert_eq!(
        grade(&scratch, "right.py")["exploration"][1]["covered"],
        format!("2 of the {singles} single faults in 1 short run")
    );
}

#[test]
fn a_single_fault_finds_what_the_scenarios_miss_and_its_link_replays() {
    let scratch = course_with_exploration("explore-fail");
    let graded = grade(&scratch, "late.py");
    assert_eq!(graded["safety"], "failed", "{graded}");
    let failure = &graded["scenarios"][3]["failure"];
    let schedule = failure["schedule"].as_array().unwrap().iter();
    let verbs: Vec<_> = schedule
        .filter_map(|command| command[1].as_str()?.split(' ').next())
        .collect();
    assert_eq!(verbs, ["crash", "restart"]);
    let link = failure["link"].as_str().unwrap();
    let replayed = scratch.call(&format!("replay {link} --format json")).json();
    assert_eq!(replayed["properties"]["right"], "violated");

    scratch.write(FILE, scenarios());
    let without = grade(&scratch, "late.py");
    assert_eq!(without["verdict"], "passed");
    assert_eq!(
        without["scenarios"].as_array().unwrap()[..],
        graded["scenarios"].as_array().unwrap()[..2]
    );
}

#[test]
fn a_program_that_fails_a_scenario_is_graded_as_without_exploration() {
    let scratch = course_with_exploration("explore-skip");
    let graded = grade(&scratch, "forgets.py --points 10");
    assert_eq!(graded["verdict"], "failed");
    scratch.write(FILE, scenarios());
    assert_eq!(grade(&scratch, "forgets.py --points 10"), graded);
}

#[test]
fn a_requirement_of_exploration_alone_is_undecided_until_it_begins() {
    let scratch = course_with_exploration("explore-unbegun");
    let requirement = "[[suites.requirements]]\nkind = 'efficiency'\ntext = 'The work is bounded.'\n\
        metric = 'commands_processed'\nis = 'at-most'\nvalue = 9999\nonly = ['varied']\n";
    scratch.write(FILE, [scenarios(), requirement, TABLE].concat());
    assert_eq!(grade(&scratch, "right.py")["efficiency"], "passed");
    assert_eq!(grade(&scratch, "forgets.py")["efficiency"], "undecided");
}

#[test]
fn a_wrong_program_can_name_the_exploration_that_must_catch_it() {
    let scratch = course_with_exploration("explore-verify");
    scratch.write("lessons/01-ids/wrong-late.py", SAVES_LATE);
    let wrong = "[[suites.wrong]]\nname = 'saves late'\nfile = 'wrong-late.py'\nfails = ";
    for (id, code) in [("'short'", 0), ("'varied'", 1)] {
        scratch.write(FILE, [scenarios(), TABLE, wrong, id].concat());
        let reply = scratch.call("verify --seeds 20");
        assert_eq!(reply.code, code, "{reply:?}");
    }
}

fn files_with(table: &str) -> Files {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/graded");
    let mut files = read_folder(&folder).unwrap();
    let tests = [scenarios(), table].concat();
    files.insert("01-ids/tests.toml".to_owned(), tests);
    files
}

/// The page retests a failed case in this way after *Show me*, a reload or a grader's link.
#[test]
fn an_explored_failure_fails_its_retest_until_the_program_is_fixed() {
    let scratch = course_with_exploration("explore-retest");
    let varied = TABLE.replace("[\"pause\", \"latency\"]", "[\"crash\"]");
    // This program stops saving after a longer uptime than any scenario has.
    let forgets = SAVES_LATE.replace("0.002", "99 if self.now > 1.5 else 0");
    for (table, code, row) in [(TABLE, SAVES_LATE, 3), (&*varied, &*forgets, 2)] {
        scratch.write(FILE, [scenarios(), table].concat());
        scratch.write("wrong.py", code);
        let row = grade(&scratch, "wrong.py")["scenarios"][row].take();
        let address = Address::parse(row["failure"]["link"].as_str().unwrap()).unwrap();
        let run = address.run().unwrap().unwrap();
        let course = compile(&files_with(table)).unwrap();
        let commands = run.commands.iter();
        let pane = RecordingPane {
            params: run.params.clone(),
            commands: (commands.map(|command| (command.at, command.text.clone()))).collect(),
        };
        let retest_with = |code: &str| {
            let request = RecordingRequest {
                system: run.system.clone(),
                protocol: String::new(),
                code: code.to_owned(),
                seed: run.seed,
                until: 1,
                panes: vec![pane.clone()],
            };
            let suite = course.lessons[0].suite("write").unwrap();
            retest(suite, row["name"].as_str().unwrap(), &request, &engine()).unwrap()
        };
        let retested = retest_with(code).unwrap();
        assert_eq!(retested.at_ms, row["failure"]["at_ms"]);
        assert_eq!(retested.found, row["failure"]["found"]);
        assert_eq!(retest_with(SOLUTION), None);
    }
}

#[test]
fn mistakes_in_the_table_are_reported() {
    for (old, new, problem) in [
        ("1s..3s", "3s..1s", "\"3s..1s\" is not a range of times"),
        ("pace =", "paste =", "unknown field `paste`"),
        ("\"pause\"", "\"clock\"", "cannot inject the kind \"clock\""),
        ("runs = 4", "runs = 0", "from 1 to 1000"),
        ("runs = 8", "runs = 8\non = ['n9']", "n9"),
        ("{end}", "{ends}", "no entry for {ends}"),
        ("+2s", "9s", "counts from the last command"),
    ] {
        let problems = compile(&files_with(&TABLE.replace(old, new))).expect_err(new);
        let is_reported = problems.iter().any(|found| found.message.contains(problem));
        assert!(is_reported, "{new}: {problems:?}");
    }
}

#[test]
fn exploration_is_not_a_command() {
    for (command, refusal) in [("explore:", "explore:"), ("explore:{}", "no entry for {}")] {
        let events = format!("[{{ at = '1s', command = '{command}' }}]");
        let scenario = "[[suites.scenarios]]\nid = 'own'\nname = 'Own'";
        let mut tables = vec![format!("{scenario}\ntimeline = {events}")];
        for runs in ["runs = 4", "runs = 8"] {
            for key in ["timeline", "afterwards"] {
                tables.push(TABLE.replace(runs, &format!("{runs}\n{key} = {events}")));
            }
        }
        for table in tables {
            let problems = compile(&files_with(&table)).expect_err(&table);
            let is_refused = problems.iter().any(|found| found.message.contains(refusal));
            assert!(is_refused, "{table}: {problems:?}");
        }
    }
}

#[test]
fn limits_cannot_be_written_in_a_scenario() {
    let limits = "{ faults = [], on = [], uptime = '1s', outage = '0s' }";
    let plan = format!("explore = {{ position = 9, method.Varied = {limits} }}");
    let scenario = format!("[[suites.scenarios]]\nid = 'own'\nname = 'Own'\n{plan}");
    for (table, refusal) in [
        (scenario, "cannot explore by itself; use [suites.explore]"),
        (
            TABLE.replace("runs = 4", &format!("runs = 4\n{plan}")),
            "unknown field `explore`",
        ),
    ] {
        let problems = compile(&files_with(&table)).expect_err(&table);
        let is_refused = problems.iter().any(|found| found.message.contains(refusal));
        assert!(is_refused, "{table}: {problems:?}");
    }
}

#[test]
fn a_damaged_table_never_panics_and_its_cases_stay_within_their_run() {
    let pieces = ["{", "..", ".", "0", "9", "99999999999", "s", "é", "-", ""];
    for seed in faultline_testing::seeds(200, 5_000) {
        let mut random = Stream::derive(seed, Purpose::Chaos, 0);
        let mut table = TABLE.to_owned();
        let at = random.index(table.len());
        table.replace_range(at..at + random.index(2), pieces[random.index(pieces.len())]);
        let Ok(course) = compile(&files_with(&table)) else {
            continue;
        };
        let suite = course.lessons[0].suite("write").unwrap();
        for scenario in &suite.scenarios {
            let case = Case::new(&suite, scenario, seed).unwrap();
            let commands = case.commands();
            assert!(commands.iter().all(|command| command.at <= case.until));
        }
    }
}

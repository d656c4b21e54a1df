use faultline_run::Run;
use faultline_sim::{Purpose, Stream, Time};
use faultline_testing::seeds;

use super::reader::{Reader, Segment};
use super::*;

/// The programs that a shell would start for these lines.
fn programs(lines: &[&str]) -> Vec<String> {
    let mut reader = Reader::default();
    let read = lines.iter().flat_map(|line| reader.read(line));
    read.map(|segment| match segment {
        Segment::Line(line) => format!("{}({})", line.program, line.arguments.join(",")),
        Segment::File => "file".into(),
        Segment::Pipe(rest) => rest,
    })
    .collect()
}

#[test]
fn lines_are_read_as_a_shell_reads_them() {
    assert_eq!(programs(&["# nothing", "  "]), [""; 0]);
    assert_eq!(programs(&["python3 a/b.py --id 1 # one"]), ["b.py(--id,1)"]);
    assert_eq!(
        programs(&["curl \\", "  -d '{\"a\": 1}'"]),
        ["curl(-d,{\"a\": 1})"]
    );
    assert_eq!(
        programs(&["source x && b.py | grep c"]),
        ["source(x)", "b.py()", "| grep c"]
    );
    assert_eq!(
        programs(&["cat > a << 'EOF'", "b && c", "EOF", "d"]),
        ["file", "d()"]
    );
    assert_eq!(programs(&["a.b('c/d')  # e"]), ["a.b('c/d'))"]);
    assert_eq!(programs(&["a.b = C(d)"]), ["a.b(C(d))"]);
    assert_eq!(programs(&["write it's late"]), ["write(it's,late)"]);
}

fn session(system: &str) -> Session {
    let run = Course::default().run_of(system, 1).expect("a system");
    Session::open(&Course::default(), Run { at: 0, ..run }).expect("its run")
}

/// Types lines and lets time pass until all are answered.
fn answers(session: &mut Session, console: &mut Console, lines: &str) -> Vec<String> {
    console.enter(lines);
    console.turn(session, &Course::default());
    while console.is_busy() {
        assert!(session.now() < Time::from_secs(600), "{lines} never ends");
        let next = session.now() + Span::from_millis(10);
        session.seek(next, u64::MAX);
        console.turn(session, &Course::default());
    }
    let entries = console.entries().iter();
    entries.map(|entry| entry.text.clone()).collect()
}

#[test]
fn what_is_typed_is_a_command_that_can_be_undone() {
    let mut session = session("bully");
    let mut console = Console::default();
    let output = answers(
        &mut session,
        &mut console,
        "crash 3\ncrash 3\ncrahs 3\ncrash 9",
    );
    assert_eq!(output[..2], ["Done.", "node 3 is down"]);
    assert!(output[2].contains("did you mean \"crash\"?"), "{output:?}");
    assert!(output[3].contains("there is no node '9'"), "{output:?}");
    let texts = |session: &Session| -> Vec<String> {
        let commands = session.commands().into_iter();
        commands.map(|command| command.text).collect()
    };
    assert_eq!(texts(&session), ["crash 3", "crash 3"]);
    assert!(session.undo() && session.undo());
    assert_eq!(texts(&session), [""; 0]);
}

#[test]
fn ctrl_c_stops_a_long_running_program() {
    let mut session = session("service");
    let mut console = Console::default();
    console.enter("client.py --concurrent 2");
    console.turn(&mut session, &Course::default());
    session.seek(Time::from_secs(30), u64::MAX);
    assert!(console.read(&session) && console.is_busy());
    assert!(console.entries()[0].text.contains("✅"));
    console.interrupt(&mut session);
    assert!(!console.is_busy() && console.entries()[0].text.ends_with("^C"));
    assert_eq!(
        session.commands().last().expect("a command").text,
        "requests 0"
    );
}

#[test]
fn a_word_is_completed_by_commands_then_by_names() {
    let completion = Completion::of(&session("bully"));
    assert_eq!(completion.words("cra"), (0, vec!["crash".to_owned()]));
    assert_eq!(
        completion.words("crash "),
        (6, ["1", "2", "3"].map(str::to_owned).to_vec())
    );
}

#[test]
fn an_experiment_goes_on_the_stage_and_can_be_undone() {
    for (system, script, panes) in [
        ("sharding", "visualize_rebalancing.py", 2),
        ("stampede", "cache_stampede.py", 2),
        ("quorum", "visualize_availability.py", 1),
    ] {
        let mut session = session(system);
        session.insert(Time::ZERO, "loss 100").unwrap();
        let mut console = Console::default();
        let output = answers(&mut session, &mut console, script);
        assert_eq!(console.take_staged(), Some(Staged::Experiment));
        assert_eq!(
            (session.pane_count(), session.has_commands()),
            (panes, false)
        );
        for pane in 0..panes {
            assert!(
                output[0].contains(session.lab(pane).text().trim_end()),
                "{output:?}"
            );
        }
        assert!(session.undo());
        assert_eq!((session.pane_count(), session.has_commands()), (1, true));
    }
}

#[test]
fn a_line_that_fails_places_nothing() {
    let mut session = session("gossip");
    let mut console = Console::default();
    answers(&mut session, &mut console, "gossip_node.py --id 2");
    let before = session.edits().commands;
    let line = "gossip_node.py --id 1 --neighbors 7001";
    let output = answers(&mut session, &mut console, line);
    assert_eq!(output[1], "node 1 is named twice");
    assert_eq!(session.edits().commands, before);
}

#[test]
fn every_step_of_a_guide_is_a_script_of_a_cluster_that_opens() {
    for module in guides::MODULES {
        for step in module.steps {
            let mut session = session(module.system);
            session.insert(Time::ZERO, "loss 100").unwrap();
            assert!(session.system().guide.script(step.program).is_some());
            let staged = cluster::Cluster::new(module, step.catch_up).stage(&mut session);
            assert_eq!(staged, Ok(()), "{}", step.program);
            assert!(cluster::is_staged(&session, module), "{}", step.program);
            assert!(session.undo());
            assert_eq!(session.edits().commands.len(), 1);
        }
    }
}

#[test]
fn a_guides_cluster_survives_a_link_and_other_settings() {
    let mut session = session("service");
    answers(&mut session, &mut Console::default(), "node.py --id 1");
    session.set("arrivals", "poisson").unwrap();
    let mut reopened = Session::open(&Course::default(), session.run()).unwrap();
    let lines = "node.py --id 2 --load-factor 35\nstatus";
    let output = answers(&mut reopened, &mut Console::default(), lines);
    assert!(
        output[0].starts_with("Stopped the background traffic"),
        "{output:?}"
    );
    assert!(output[1].ends_with("1          runs\n2          runs\n3          is down"));
}

#[test]
fn pasted_lines_wait_for_the_playground_and_are_dropped_without_it() {
    let lines = "bully_node.py --id 3\nstatus";
    let mut here = session("gossip");
    let mut console = Console::default();
    console.enter(lines);
    console.turn(&mut here, &Course::default());
    assert_eq!(console.entries()[0].lesson.as_deref(), Some("bully"));
    assert_eq!(console.queued().collect::<Vec<_>>(), ["status"]);
    let output = answers(&mut session("bully"), &mut console, "");
    assert!(output[1].ends_with("2          is down\n3          runs"));

    let output = answers(&mut here, &mut Console::default(), lines);
    assert!(output[0].ends_with("bully did not open, so nothing more was run."));
    assert_eq!((output.len(), here.has_commands()), (1, false));

    let mut console = Console::default();
    console.enter(lines);
    console.turn(&mut here, &Course::default());
    assert_eq!(console.take_rest(), lines);
    assert!(!console.is_busy());
}

#[test]
fn restarting_a_flooded_node_leaves_no_request_to_time_out() {
    let mut session = session("service");
    let flood = "client.py --concurrent 5 --target localhost:5002";
    let start = "node.py --id 2 --load-factor 35";
    let lines = format!("{start}\n{flood}\nsleep 1\n{start} --workers 10\n{flood}\nsleep 6");
    answers(&mut session, &mut Console::for_printing(), &lines);
    let timeouts = ("timeouts".into(), faultline_systems::MetricValue::Int(0));
    assert!(session.lab(0).metrics().contains(&timeouts));
}

#[test]
fn the_client_without_options_sends_only_health_checks() {
    let mut session = session("service");
    let lines = "node.py --id 1\nclient.py";
    let output = answers(&mut session, &mut Console::for_printing(), lines);
    assert!(output[1].contains("200 | Latency"), "{output:?}");
    let server = format!("{:?}", session.lab(0).inspect("1"));
    assert!(!server.contains("Alice"), "{server}");
}

#[test]
fn a_node_that_runs_in_its_own_terminal_does_not_block_input() {
    let mut session = session("canary");
    let mut console = Console::for_blocking_input();
    answers(&mut session, &mut console, "run_nodes.py coordinator");
    let output = answers(&mut session, &mut console, "ping A");
    assert!(output[1].contains("node A is up"), "{output:?}");

    console.enter("run_nodes.py participant_b");
    console.turn(&mut session, &Course::default());
    console.interrupt(&mut session);
    assert!(console.entries()[2].text.contains("has stopped (crash B)"));
}

#[test]
fn every_script_reports_an_unknown_option() {
    for info in faultline_systems::registry() {
        for script in info
            .guide
            .scripts
            .iter()
            .filter(|script| script.options != ["..."])
        {
            let mut session = session(info.name);
            let line = CommandLine {
                text: format!("{} --verbose", script.program),
                program: script.program.to_owned(),
                arguments: vec!["--verbose".to_owned()],
            };
            // Straight to the system, without opening a guide's cluster first.
            let mut console = Console::default();
            console.entries.push(Entry::default());
            console.run_line(&line, &mut session, &Course::default());
            let output = &console.entries()[0].text;
            assert!(
                output.starts_with("Ignored --verbose"),
                "{}: {output}",
                script.program
            );
        }
    }
}

#[test]
fn any_json_string_survives_the_terminal_and_the_timeline() {
    let pieces = [
        "\"", "'", "\\", "/", " ", "\n", "é", "<<", "|", "#", "}", "\"key\":",
    ];
    for seed in seeds(40, 2_000) {
        let mut random = Stream::derive(seed, Purpose::Chaos, 0);
        let value: String = (0..5).map(|_| pieces[random.index(pieces.len())]).collect();
        let body =
            serde_json::json!({"a": {"key": "decoy"}, "key": "k", "value": value}).to_string();
        let body = shlex::try_quote(&body).unwrap();
        let lines = format!("curl localhost:5001/data -d {body}\ncurl localhost:5001/data/k");
        let mut session = session("service");
        let output = answers(&mut session, &mut Console::default(), &lines);
        let read: serde_json::Value = serde_json::from_str(output.last().unwrap()).expect(&lines);
        assert_eq!(read["value"], value, "{lines}");
        let reopened = Session::open(&Course::default(), session.run()).unwrap();
        assert_eq!(reopened.fingerprint(), session.fingerprint(), "{lines}");
    }
}

#[test]
fn arbitrary_arguments_get_an_answer() {
    let programs = [
        "curl",
        "ping",
        "netstat",
        "sudo",
        "gossip_node.py",
        "clear && ps",
    ];
    let words: Vec<_> = "-X -d -H -é -c --id --id=1 --port --neighbors 1 7002 , = ' | : \
                         localhost:7001/update http://:99999999999"
        .split(' ')
        .collect();
    for seed in seeds(300, 20_000) {
        let mut random = Stream::derive(seed, Purpose::Chaos, 0);
        let mut line = vec![programs[random.index(programs.len())]];
        line.extend((0..random.index(6)).map(|_| words[random.index(words.len())]));
        let output = answers(
            &mut session("gossip"),
            &mut Console::default(),
            &line.join(" "),
        );
        assert_ne!(output[0], "", "{line:?}");
    }
}

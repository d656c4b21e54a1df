//! The terminal, the chat and the latest events say what became of a write.

use faultline_lesson::Course;
use faultline_run::Run;
use faultline_session::reader::console::Console;
use faultline_session::{Session, playground};
use faultline_sim::{Span, Time};
use faultline_systems::find;
use faultline_view::sentences;

const LOST: &str = "The write “lost” at node 2 was overwritten, never committed.";

struct Terminal {
    session: Session,
    console: Console,
}

impl Terminal {
    /// Raft's playground at 4 s, when node 2 leads.
    fn of_raft(set: &[(&str, &str)]) -> Self {
        let mut run = playground::opening(find("raft").unwrap());
        for (name, value) in set {
            run.params.retain(|(other, _)| other != name);
            run.params.push(((*name).into(), (*value).into()));
        }
        Self::at_four_seconds(run)
    }

    fn at_four_seconds(run: Run) -> Self {
        let mut session = Session::open(&Course::default(), run).unwrap();
        session.seek(Time::from_secs(4), u64::MAX);
        let console = Console::default();
        Self { session, console }
    }

    fn advance(&mut self, span: Span) {
        let next = self.session.now() + span;
        if next > self.session.end() {
            self.session.extend();
        }
        self.session.seek(next, u64::MAX);
        self.console.turn(&mut self.session, &Course::default());
    }

    fn enter(&mut self, lines: &str) {
        self.console.enter(lines);
        self.advance(Span::ZERO);
    }

    /// The output of these lines, once the terminal is idle.
    fn output_of(&mut self, lines: &str) -> Vec<String> {
        let before = self.console.entries().len();
        self.enter(lines);
        while self.console.is_busy() {
            self.advance(Span::from_millis(50));
        }
        let entries = self.console.entries()[before..].iter();
        entries.map(|entry| entry.text.clone()).collect()
    }
}

#[test]
fn a_write_that_is_overwritten_while_it_is_awaited_says_so() {
    // The old leader catches up by entries, or by a snapshot.
    for snapshot_after in ["1000", "4"] {
        let set = [("snapshot_after", snapshot_after), ("write_every", "1s")];
        let mut terminal = Terminal::of_raft(&set);
        terminal
            .session
            .insert(Time::from_secs(18), "heal")
            .unwrap();
        let output = terminal.output_of("partition 2\nsay 2 lost");
        assert_eq!(output, ["Done.", LOST]);
    }
}

#[test]
fn an_open_outcome_holds_up_no_other_command_and_is_reported_once() {
    let mut terminal = Terminal::of_raft(&[]);
    let lines = "partition 2\nsay 2 lost\nsleep 6\nsay leader kept\nheal\nsleep 4\nsleep 4";
    let output = terminal.output_of(lines);
    assert!(output[1].contains("is still uncommitted"), "{output:?}");
    assert!(output[3].contains("was committed at index"), "{output:?}");
    assert_eq!(output[4..], ["Done.", LOST, ""]);
    assert!(terminal.session.now() < Time::from_secs(24));
    assert!(terminal.session.lab(0).text().contains(LOST));
}

#[test]
fn a_write_that_outlives_its_leader_is_not_called_lost() {
    let mut terminal = Terminal::of_raft(&[]);
    // The followers have the entry, but their acknowledgements find the leader down.
    let crash = Time::from_millis(4_150);
    terminal.session.insert(crash, "crash 2").unwrap();
    let output = terminal.output_of("say 2 kept");
    assert!(output[0].contains("was committed at index"), "{output:?}");
}

#[test]
fn a_request_that_may_be_lost_is_not_reported_as_done() {
    for (system, lines) in [
        ("raft", "partition 2\nread 2"),
        ("raft", "partition 2\ntransfer 3"),
        ("raft", "partition 2\nremove-member 3"),
        ("raft", "partition client\nwrite hello"),
        ("raft", "pause 2\nsay 2 hello"),
        ("raft", "pause 2\nread 2"),
        ("quorum", "loss 100\nwrite 7"),
    ] {
        let mut terminal = Terminal::at_four_seconds(playground::opening(find(system).unwrap()));
        let output = terminal.output_of(lines);
        assert_eq!(terminal.session.command_count(), 2, "{lines}: {output:?}");
        assert_eq!(output[0], "Done.");
        assert!(!["", "Done."].contains(&&*output[1]), "{lines}: {output:?}");
    }
}

#[test]
fn queued_lines_are_listed_and_not_discarded_silently() {
    let mut terminal = Terminal::of_raft(&[]);
    terminal.output_of("partition 2");
    terminal.enter("say 2 lost\nheal\n\nstatus");
    terminal.advance(Span::from_secs(1));
    assert_eq!(
        Vec::from_iter(terminal.console.queued()),
        ["heal", "status"]
    );
    terminal.console.interrupt(&mut terminal.session);
    let text = &terminal.console.entries()[1].text;
    assert!(text.ends_with("^C\nDiscarded 2 queued lines."), "{text}");
    assert!(terminal.console.awaits_outcome());
    terminal.session.undo();
    terminal.advance(Span::from_secs(1));
    assert!(!terminal.console.awaits_outcome());
}

#[test]
fn the_playgrounds_scenario_shows_the_loss_in_the_chat_and_the_events() {
    let raft = find("raft").unwrap();
    let mut scenarios = raft.playground.scenarios.iter();
    let scenario = scenarios.find(|scenario| scenario.title.contains("overwritten"));
    let run = playground::run_of(raft, scenario.unwrap());
    let mut session = Session::open(&Course::default(), run).unwrap();
    let mut description_at = |seconds| {
        session.seek(Time::from_secs(seconds), u64::MAX);
        let events = playground::latest_events(&session, 5).into_iter();
        let mut parts = sentences::mechanism(&session.view(0));
        parts.extend(events.map(|(_, sentence)| sentence));
        parts.join(" ")
    };
    let before = description_at(9);
    assert!(
        before.contains("“hello” (to everybody) is not committed yet"),
        "{before}"
    );
    assert!(!before.contains("overwritten"), "{before}");
    let after = description_at(12);
    assert!(
        after.contains("“hello” (lost: overwritten) was never committed"),
        "{after}"
    );
    assert!(after.contains("“hello” is overwritten and lost"), "{after}");
}

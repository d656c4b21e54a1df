//! Schedules from other implementations' tests and bug reports, with their expected outcomes.

use faultline_consistency::linearizability::Action;
use faultline_runtime::commands::{Names, Words, read_fault};
use faultline_runtime::{System, Values};
use faultline_sim::{Network, NodeId, Span, Time, World};
use faultline_view::Label;

use crate::raft::log::{Entries, Entry, EntryId, Update};
use crate::raft::process::{CLIENT, ClientRequest, Message, Node, NodeCommand, Rule, Settings};
use crate::raft::rpc::{AppendEntries, RequestVote, Vote};
use crate::raft::safety::{Broken, Safety};
use crate::raft::server::{Role, Server};
use crate::raft::state_machine::{Request, hash};
use crate::raft::{Raft, leader};

/// A cluster that follows a schedule deterministically: each message takes 10 ms, and there are no
/// spontaneous elections or writes.
struct Schedule {
    world: World<Node>,
    safety: Safety,
}

impl Schedule {
    /// Plays lines such as "1500 crash 2": milliseconds, and a command.
    fn play(left_out: Rule, lines: &str) -> Self {
        Self::play_with_members(5, left_out, lines)
    }

    /// Like `play`, but only the first `members` of the five nodes are members.
    fn play_with_members(members: u32, left_out: Rule, lines: &str) -> Self {
        let params = [("election_timeout", "60s")];
        let values = Values::parse(Raft::info().params, &params).unwrap();
        let settings = Settings {
            left_out,
            nodes: members,
            write_every: Span::from_secs(3_600),
            pre_vote: false,
            check_quorum: false,
            entries_per_message: 1,
            heartbeat_every: Span::from_millis(100),
            ..Settings::read(&values)
        };
        let network = Network::constant(Span::from_millis(10));
        let mut schedule = Self {
            world: World::new(settings, 6, network, 1),
            safety: Safety::default(),
        };
        for line in lines.lines().map(str::trim).filter(|line| !line.is_empty()) {
            let (at, command) = line.split_once(' ').unwrap();
            schedule.advance_to(Time::from_millis(at.parse().unwrap()));
            schedule.apply_command(command);
        }
        schedule
    }

    fn advance_to(&mut self, at: Time) {
        while self.world.next_time().is_some_and(|next| next <= at) {
            self.world.run_until(at, 1);
            self.safety.observe(&self.world);
        }
        self.world.run_until(at, 1);
    }

    fn apply_command(&mut self, text: &str) {
        let words = Words::new(text).unwrap();
        let names = ["client", "1", "2", "3", "4", "5"].map(Into::into);
        let node = || NodeId(words.rest().parse().unwrap());
        let leader = || leader(&self.world).unwrap().0;
        let name = || Label::from(words.rest());
        let request = match words.verb() {
            "write" => Some(Request::Say { text: name() }),
            "delete" => Some(Request::DeleteAccount { name: name() }),
            "account" => Some(Request::CreateAccount {
                name: name(),
                password: hash("password"),
            }),
            _ => None,
        };
        if let Some(request) = request {
            let ask = ClientRequest::Write(request);
            assert!(self.world.command(CLIENT, NodeCommand::Ask { ask }));
            return self.safety.observe(&self.world);
        }
        match words.verb() {
            "join" => assert!(
                self.world
                    .command(leader(), NodeCommand::Join { node: node() })
            ),
            "leave" => assert!(
                self.world
                    .command(leader(), NodeCommand::Leave { node: node() })
            ),
            "timeout" => assert!(self.world.command(node(), NodeCommand::Timeout)),
            "snapshot" => assert!(self.world.command(node(), NodeCommand::Snapshot)),
            "read" => {
                let at = if name().is_empty() { CLIENT } else { node() };
                assert!(self.world.command(
                    at,
                    NodeCommand::Ask {
                        ask: ClientRequest::Read
                    }
                ));
            }
            _ => {
                let fault = read_fault(&words, Names(&names)).unwrap().unwrap();
                self.world.apply(&fault).unwrap();
            }
        }
        self.safety.observe(&self.world);
    }

    /// Starts a node from a disk whose log has entries of these terms.
    fn set_log(&mut self, id: u32, term: u32, terms: &[u32]) {
        let node = NodeId(id);
        self.apply_command(&format!("crash {id}"));
        let disk = self.world.disk_mut(node);
        disk.current_term = term;
        disk.log.entries = entries(terms).0;
        self.apply_command(&format!("restart {id}"));
    }

    /// Sends a message on behalf of node `from`, and returns the reply.
    fn exchange(&mut self, from: u32, to: u32, message: Message) -> Message {
        self.world.send(NodeId(from), NodeId(to), message);
        self.advance_to(self.world.now() + Span::from_millis(10));
        let mut answers = self.world.in_flight();
        let answer = answers.find(|flight| (flight.from, flight.to) == (NodeId(to), NodeId(from)));
        answer.expect("an answer").message.clone()
    }

    /// Whether `node` votes for `candidate` in a term; `last` is the candidate's last log entry.
    fn grants_vote(&mut self, node: u32, candidate: u32, term: u32, last: (u32, u32)) -> bool {
        let request = Message::RequestVote(RequestVote {
            term,
            last: entry_id(last),
            pre_vote: false,
            transfer: false,
        });
        matches!(
            self.exchange(candidate, node, request),
            Message::Vote(Vote { granted: true, .. })
        )
    }

    /// Delivers an `AppendEntries` from node 1, with entries of these terms after `previous`.
    fn deliver_append(
        &mut self,
        node: u32,
        term: u32,
        previous: (u32, u32),
        terms: &[u32],
        commit: u32,
    ) {
        let message = Message::AppendEntries(AppendEntries {
            term,
            previous: entry_id(previous),
            entries: entries(terms),
            leader_commit: commit,
            sent: Time::ZERO,
        });
        self.exchange(1, node, message);
    }

    fn terms(&self, id: u32) -> Vec<u32> {
        let log = &self.world.disk(NodeId(id)).log;
        log.entries.iter().map(|entry| entry.term).collect()
    }

    fn members(&self, id: u32) -> String {
        self.world.disk(NodeId(id)).log.members().to_string()
    }

    fn server(&self, id: u32) -> &Server {
        match self.world.node(NodeId(id)) {
            Node::Server(server) => server,
            Node::Client(_) => panic!("{id} is the client"),
        }
    }

    fn texts(&self, id: u32) -> Vec<String> {
        let texts = self.server(id).state_machine.texts.iter();
        texts.map(|text| text.to_string()).collect()
    }
}

/// An entry by its term and index.
fn entry_id((term, index): (u32, u32)) -> EntryId {
    EntryId { term, index }
}

fn entries(terms: &[u32]) -> Entries {
    let entry = |term: &u32| Entry {
        term: *term,
        update: Update::NoOp,
    };
    Entries(terms.iter().map(entry).collect())
}

/// The result of the last operation, if it is a completed read.
fn last_read(schedule: &Schedule) -> Option<String> {
    let last = schedule.world.operations().last()?;
    match &last.action {
        Action::Read { result } if last.end.is_some() => result.clone(),
        _ => None,
    }
}

/// Reads see every acknowledged write across leader changes, and a leader in the minority answers
/// none.
#[test]
fn reads_are_never_stale() {
    let play = |lines| Schedule::play(Rule::None, lines);

    // The leader crashes, and then so does its successor.
    let mut failover = play(
        "100 timeout 1 \n 500 write one \n 700 write two \n 900 crash 1 \n 1000 timeout 2
        1100 read",
    );
    failover.advance_to(Time::from_secs(70));
    assert_eq!(last_read(&failover).as_deref(), Some("one\ntwo\n"));
    failover.apply_command("crash 2");
    failover.apply_command("timeout 3");
    failover.apply_command("read");
    failover.advance_to(Time::from_secs(200));
    assert!(leads(&failover, 3));
    assert_eq!(last_read(&failover).as_deref(), Some("one\ntwo\n"));

    // The client sees only the old leader, which does not know that there is another.
    let mut old = play(
        "100 timeout 1 \n 500 write one \n 700 partition client,1|2,3,4,5 \n 800 timeout 2
        1000 read",
    );
    old.advance_to(Time::from_secs(50));
    assert!(leads(&old, 1) && leads(&old, 2));
    assert_eq!(last_read(&old), None);
    old.apply_command("heal");
    old.advance_to(Time::from_secs(200));
    assert_eq!(last_read(&old).as_deref(), Some("one\n"));

    for all in [failover, old] {
        assert_eq!(all.safety.broken, Broken::default());
    }
}

fn leads(schedule: &Schedule, id: u32) -> bool {
    matches!(schedule.server(id).role, Role::Leader(_))
}

fn term(schedule: &Schedule, id: u32) -> u32 {
    schedule.world.disk(NodeId(id)).current_term
}

#[test]
fn known_schedules_have_the_expected_outcome() {
    let play = |lines| Schedule::play(Rule::None, lines);

    // The first leader's no-op is committed everywhere without any client write.
    let first = play("100 timeout 1 \n 500 heal");
    assert!(leads(&first, 1) && (1..=5).all(|id| first.server(id).commit_index == 1));
    assert_eq!(term(&first, 5), 1);

    // Two nodes time out together while a third is down. Each gets two votes, and the retry
    // succeeds.
    let split = "100 crash 5 \n 200 cut 1>4 \n 200 cut 2>3 \n 201 timeout 1 \n 201 timeout 2";
    let mut split = play(split);
    split.advance_to(Time::from_secs(1));
    assert!((1..=4).all(|id| !leads(&split, id)));
    split.apply_command("heal");
    split.apply_command("timeout 1");
    split.advance_to(Time::from_secs(2));
    assert!(leads(&split, 1) && term(&split, 1) == 2);

    // The client gets its response only once a majority has the entry.
    let minority = "100 timeout 1 \n 500 partition client,1,2|3,4,5 \n 600 write hello \n 900 heal";
    let mut minority = play(minority);
    assert_eq!(
        (
            minority.server(1).commit_index,
            minority.world.counter("answered")
        ),
        (1, 0)
    );
    minority.advance_to(Time::from_secs(2));
    assert_eq!(
        (
            minority.server(1).commit_index,
            minority.world.counter("answered")
        ),
        (2, 1)
    );

    // A leader in the minority appends an entry, which is overwritten when the partition heals.
    let mut overwritten = play(
        "100 timeout 1 \n 500 partition client,1,2|3,4,5 \n 600 write lost \n 700 timeout 3
        1000 crash client \n 1000 heal",
    );
    overwritten.advance_to(Time::from_secs(3));
    assert!(leads(&overwritten, 3) && !leads(&overwritten, 1) && overwritten.texts(1).is_empty());
    assert_eq!(
        overwritten.world.disk(NodeId(1)).log.last(),
        overwritten.world.disk(NodeId(3)).log.last()
    );

    // A follower that is behind the leader's snapshot gets the snapshot instead of entries.
    let mut lagging = play(
        "100 timeout 1 \n 300 partition 5 \n 400 write one \n 500 write two \n 600 write three
        800 snapshot 1 \n 900 heal \n 1000 write four",
    );
    lagging.advance_to(Time::from_secs(3));
    assert_eq!(lagging.texts(5), ["one", "two", "three", "four"]);
    assert_eq!(lagging.world.disk(NodeId(5)).log.snapshot.last.index, 4);

    // A retried write is applied once: the leader commits it, but crashes before its reply arrives.
    let mut retried = play(
        "100 timeout 1 \n 500 cut 1>client \n 501 write hello \n 700 crash 1 \n 800 timeout 2",
    );
    retried.advance_to(Time::from_secs(100));
    assert_eq!(retried.texts(2), ["hello"]);
    assert_eq!(
        retried.world.counter("answered"),
        1,
        "the retry gets the original response"
    );

    // The same, when the next leader has restarted from a snapshot.
    let mut retried_after_snapshot = play(
        "100 timeout 1 \n 500 cut 1>client \n 501 write hello \n 650 snapshot 2 \n 660 crash 2
        670 restart 2 \n 700 crash 1 \n 800 timeout 2",
    );
    retried_after_snapshot.advance_to(Time::from_secs(100));
    assert_eq!(
        retried_after_snapshot
            .world
            .disk(NodeId(2))
            .log
            .snapshot
            .last
            .index,
        2
    );
    assert_eq!(
        (
            retried_after_snapshot.texts(2).len(),
            retried_after_snapshot.world.counter("answered")
        ),
        (1, 1)
    );

    for all in [
        first,
        split,
        minority,
        overwritten,
        lagging,
        retried,
        retried_after_snapshot,
    ] {
        assert_eq!(all.safety.broken, Broken::default());
    }
}

/// Figure 8 of the paper: an entry is on three of five nodes, and is still lost.
const FIGURE_8: &str = "
    100 timeout 1
    500 partition client,1,2|3,4,5
    600 write hello
    700 crash 1
    800 timeout 5
    815 cut 5>3
    815 cut 5>4
    900 crash 5
    1000 heal
    1000 restart 1
    1050 timeout 1
    1100 timeout 1
    1115 cut 1>2
    1155 cut 1>3
    1155 cut 1>4
    1200 crash 1
    1300 heal
    1300 restart 5
    1400 timeout 5
    1500 timeout 5
    2000 restart 1
";

#[test]
fn an_entry_on_a_majority_can_still_be_lost() {
    let mut with_all_rules = Schedule::play(Rule::None, FIGURE_8);
    with_all_rules.advance_to(Time::from_secs(4));
    assert_eq!(with_all_rules.safety.broken, Broken::default());
    assert_eq!(
        with_all_rules.world.counter("answered"),
        0,
        "the write was never acknowledged"
    );
    assert!(matches!(with_all_rules.server(5).role, Role::Leader(_)));
    assert!(
        (1..=5).all(|id| with_all_rules.texts(id).is_empty()),
        "the entry is lost"
    );
    let broken = Schedule::play(Rule::OwnTerm, FIGURE_8).safety.broken;
    assert!(broken.leader_completeness, "{broken:?}");
}

/// One vote per term, and only for an up-to-date log, despite late messages and restarts.
#[test]
fn a_node_votes_once_a_term_for_a_log_as_new_as_its_own() {
    let mut run = Schedule::play(Rule::None, "");
    assert!(run.grants_vote(3, 1, 2, (0, 0)));
    assert!(!run.grants_vote(3, 2, 2, (0, 0)) && run.grants_vote(3, 1, 2, (0, 0)));
    run.apply_command("crash 3");
    run.apply_command("restart 3");
    assert!(
        !run.grants_vote(3, 2, 2, (0, 0)),
        "the vote survives a restart"
    );

    // The last entry's term counts first, the length only if those are equal.
    run.set_log(4, 2, &[1, 1]);
    assert!(
        !run.grants_vote(4, 1, 3, (1, 1))
            && run.grants_vote(4, 1, 4, (1, 2))
            && run.grants_vote(4, 1, 5, (2, 1))
    );
    run.set_log(4, 5, &[2]);
    assert!(!run.grants_vote(4, 1, 6, (1, 2)));

    // A heartbeat does not make it forget its vote, so a late request of that term gets none.
    assert!(run.grants_vote(5, 1, 7, (1, 1)));
    run.deliver_append(5, 7, (0, 0), &[], 0);
    assert!(!run.grants_vote(5, 2, 7, (1, 9)));
}

/// Late and empty messages neither delete what is committed nor commit what is not.
#[test]
fn a_follower_commits_and_truncates_only_what_a_message_covers() {
    // The logs match up to index 2 and the leader has committed 4, but entry 3 differs here.
    let mut run = Schedule::play(Rule::None, "");
    run.set_log(3, 1, &[1, 1, 1]);
    run.deliver_append(3, 2, (1, 2), &[], 4);
    assert_eq!(
        (run.server(3).commit_index, run.terms(3)),
        (2, vec![1, 1, 1])
    );

    // The node restarts from a snapshot, and a late message has entries from before it.
    run.deliver_append(3, 2, (1, 3), &[2, 2, 2], 5);
    run.apply_command("snapshot 3");
    run.apply_command("crash 3");
    run.apply_command("restart 3");
    run.deliver_append(3, 2, (1, 1), &[1, 1], 3);
    let log = &run.world.disk(NodeId(3)).log;
    assert_eq!(
        (log.snapshot.last, log.last()),
        (entry_id((2, 5)), entry_id((2, 6)))
    );
}

/// Figure 7 of the paper: the followers' logs all differ, and converge on the leader's.
#[test]
fn divergent_logs_converge_on_the_leaders() {
    let mut run = Schedule::play(Rule::None, "");
    let logs: [&[u32]; 5] = [
        &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
        &[1, 1, 1, 4],
        &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
        &[1, 1, 1, 4, 4, 4, 4],
        &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
    ];
    for (id, log) in (1..).zip(logs) {
        run.set_log(id, 7, log);
    }
    run.apply_command("timeout 1");
    run.advance_to(Time::from_millis(100));
    let votes = |id: u32| run.world.disk(NodeId(id)).voted_for == Some(NodeId(1));
    assert_eq!([2, 3, 4, 5].map(votes), [true, false, true, true]);
    run.apply_command("write hello");
    run.advance_to(Time::from_secs(70));
    let all = [logs[0], &[8, 8]].concat();
    assert!((1..=5).all(|id| run.terms(id) == all));
}

/// Entries of an older term are committed only with an entry of the leader's own term.
#[test]
fn old_entries_wait_for_a_new_one() {
    let mut run = Schedule::play(
        Rule::None,
        "100 timeout 1 \n 500 partition client,1,2|3,4,5 \n 600 write one \n 650 crash client
        700 heal \n 700 crash 1 \n 700 timeout 2",
    );
    // Node 2 has entry 2 from term 1, and its own entry 3. It replicates them one after the other,
    // so wait until nodes 3 and 4 have only the first.
    while run.terms(3).len() < 2 || run.terms(4).len() < 2 {
        run.advance_to(run.world.now() + Span::from_millis(1));
    }
    let has_old = |id: u32| run.terms(id) == [1, 1];
    assert!(has_old(3) && has_old(4));
    run.advance_to(run.world.now() + Span::from_millis(15));
    assert_eq!(run.server(2).commit_index, 1, "three of five have it");
    run.advance_to(run.world.now() + Span::from_millis(30));
    assert_eq!(run.server(2).commit_index, 3, "and now its own entry");
}

/// A new leader does not know the commit index yet, and delays reads until it does.
#[test]
fn a_new_leader_reads_acknowledged_writes() {
    let mut run = Schedule::play(
        Rule::None,
        "100 timeout 2 \n 500 write hello \n 550 crash 2 \n 560 timeout 1 \n 585 cut 3>1
        585 cut 4>1 \n 585 cut 5>1 \n 600 read 1",
    );
    run.advance_to(Time::from_secs(1));
    assert!(leads(&run, 1) && run.server(1).commit_index < 2);
    assert_eq!(last_read(&run), None);
    run.apply_command("heal");
    run.advance_to(Time::from_secs(70));
    assert_eq!(last_read(&run).as_deref(), Some("hello\n"));
}

/// A snapshot replaces the state, so a deleted account does not come back.
#[test]
fn a_snapshot_replaces_the_state() {
    let mut run = Schedule::play(
        Rule::None,
        "100 timeout 1 \n 300 account x \n 500 partition 5 \n 600 delete x \n 700 snapshot 1
        800 heal",
    );
    assert!(run.server(5).state_machine != run.server(1).state_machine);
    run.advance_to(Time::from_secs(2));
    assert!(run.server(5).state_machine == run.server(1).state_machine);
}

/// Members change one at a time, even across a change of leader.
#[test]
fn members_change_one_at_a_time() {
    let run = |lines| Schedule::play_with_members(3, Rule::None, lines);
    let cut = "100 timeout 1 \n 400 partition 1,4,5|2,3,client \n 500 join 4 \n 600 join 5";
    let mut cut = run(cut);
    assert_eq!(cut.members(1), "1, 2, 3 (4 learns)");
    cut.apply_command("heal");
    cut.advance_to(Time::from_secs(1));
    assert_eq!(cut.members(1), "1, 2, 3, 4");

    // The change is appended but not known to be committed, so the next leader waits too.
    let mut next = run(
        "100 timeout 1 \n 500 join 4 \n 505 cut 2>1 \n 505 cut 3>1 \n 530 crash 1 \n 540 timeout 2
        561 join 5",
    );
    assert!(leads(&next, 2));
    assert_eq!(next.members(2), "1, 2, 3 (4 learns)");
    next.advance_to(Time::from_secs(1));
    next.apply_command("join 5");
    next.advance_to(Time::from_secs(2));
    assert_eq!(next.members(2), "1, 2, 3, 4, 5");
}

/// Two leaders change the membership concurrently (Ongaro, "Bug in single-server membership
/// changes", 2015): each has a majority of its own configuration.
const TWO_CHANGES: &str = "
    100 timeout 1
    500 partition 1,5|client,2,3,4
    600 join 5
    700 timeout 2
    715 cut 2>4
    800 leave 1
    900 write hello
    1000 heal
    1000 partition 1,4,5|client,2,3
    1010 timeout 1
    1100 timeout 1
    1200 heal
";

#[test]
fn a_premature_membership_change_loses_a_committed_entry() {
    let outcome = |left_out| {
        let mut run = Schedule::play_with_members(4, left_out, TWO_CHANGES);
        run.advance_to(Time::from_secs(3));
        run.safety.broken
    };
    assert_eq!(outcome(Rule::None), Broken::default());
    let broken = outcome(Rule::SingleChanges);
    assert!(broken.leader_completeness, "{broken:?}");
}

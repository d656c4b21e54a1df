//! A learner's program as real processes, which talk through this test as they would through
//! Maelstrom.

use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, Command, Stdio};
use std::sync::mpsc::{Receiver, channel};
use std::thread;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::scratch::{Reply, call};

/// How long the nodes may take to respond on a busy computer.
const TIMEOUT: Duration = Duration::from_secs(60);

fn lesson(file: &str) -> PathBuf {
    let lessons = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons");
    lessons.join(file)
}

/// Several nodes that run the same program, and the pipes between them.
struct Network {
    nodes: Vec<(Child, ChildStdin)>,
    output_lines: Receiver<String>,
    last_msg_id: u64,
}

impl Network {
    fn start(nodes: usize, code: &Path) -> Self {
        let (sender, output_lines) = channel();
        let start = |_| {
            let mut child = Command::new(env!("CARGO_BIN_EXE_faultline"))
                .args(["node", "--code", code.to_str().unwrap()])
                .stdin(Stdio::piped())
                .stdout(Stdio::piped())
                .stderr(Stdio::null())
                .spawn()
                .unwrap();
            let input = child.stdin.take().unwrap();
            let output = child.stdout.take().unwrap();
            let sender = sender.clone();
            thread::spawn(move || {
                for line in BufReader::new(output).lines() {
                    if sender.send(line.unwrap()).is_err() {
                        break;
                    }
                }
            });
            (child, input)
        };
        let mut network = Self {
            nodes: (0..nodes).map(start).collect(),
            output_lines,
            last_msg_id: 0,
        };
        let names: Vec<_> = (1..=nodes).map(|number| format!("n{number}")).collect();
        for name in &names {
            let init = json!({ "type": "init", "node_id": name, "node_ids": names });
            assert_eq!(network.ask(name, init)["type"], "init_ok");
        }
        network
    }

    /// Delivers a message to a node; one that was killed receives nothing.
    fn deliver(&mut self, message: &Value) {
        let name = message["dest"].as_str().unwrap();
        let number: usize = name[1..].parse().unwrap();
        let _ = writeln!(self.nodes[number - 1].1, "{message}");
    }

    /// Sends a request to a node, relays the messages between nodes, and returns the response.
    fn ask(&mut self, name: &str, mut body: Value) -> Value {
        self.last_msg_id += 1;
        body["msg_id"] = json!(self.last_msg_id);
        self.deliver(&json!({ "src": "c1", "dest": name, "body": body }));
        let end = Instant::now() + TIMEOUT;
        while let Ok(line) = self
            .output_lines
            .recv_timeout(end.saturating_duration_since(Instant::now()))
        {
            let message: Value = serde_json::from_str(&line).unwrap();
            if message["dest"] != "c1" {
                self.deliver(&message);
            } else if message["body"]["in_reply_to"] == self.last_msg_id {
                return message["body"].clone();
            }
        }
        panic!("{name} does not answer {body}");
    }

    /// Sends a request to one node after another until the response is right.
    fn ask_until(&mut self, body: &Value, is_expected: impl Fn(&Value) -> bool) -> Value {
        let end = Instant::now() + TIMEOUT;
        let nodes = self.nodes.len();
        for number in (1..=nodes).cycle() {
            if self.nodes[number - 1].0.try_wait().unwrap().is_none() {
                let answer = self.ask(&format!("n{number}"), body.clone());
                if is_expected(&answer) {
                    return answer;
                }
                assert!(Instant::now() < end, "{body}: {answer}");
            }
            // Allows time for elections and replication.
            thread::sleep(Duration::from_millis(20));
        }
        unreachable!("there is at least one node")
    }
}

impl Drop for Network {
    fn drop(&mut self) {
        for (child, _) in &mut self.nodes {
            let _ = child.kill();
            let _ = child.wait();
        }
    }
}

#[test]
fn a_node_echoes_a_clients_message() {
    let mut network = Network::start(1, &lesson("31-echo/solution.py"));
    let answer = network.ask("n1", json!({ "type": "echo", "echo": "hello there" }));
    let expected = json!({ "type": "echo_ok", "in_reply_to": 2, "echo": "hello there" });
    assert_eq!(answer, expected);
}

#[test]
fn a_class_node_awaits_replies_and_timeouts() {
    let code = Path::new(env!("CARGO_TARGET_TMPDIR")).join("relay.py");
    let program = "\
from faultline import Node, Timeout

class Relay(Node):
    async def on_ask(self, msg):
        try:
            reply = await self.call(self.peers[0], msg.question, timeout=msg.seconds)
            self.reply(msg, answer=reply.name)
        except Timeout:
            self.reply(msg, answer=None)

    def on_name(self, msg):
        self.reply(msg, name=self.id)

    def on_ignored(self, msg):
        pass
";
    std::fs::write(&code, program).unwrap();
    let mut network = Network::start(2, &code);
    for (question, seconds, answer) in [("name", 60.0, json!("n2")), ("ignored", 0.01, json!(null))]
    {
        let body = json!({ "type": "ask", "question": question, "seconds": seconds });
        assert_eq!(network.ask("n1", body).get("answer"), Some(&answer));
    }
}

#[test]
fn a_broadcast_reaches_all_five_nodes() {
    let mut network = Network::start(5, &lesson("34-cut-cable/solution.py"));
    let line = json!({
        "n1": ["n2"], "n2": ["n1", "n3"], "n3": ["n2", "n4"], "n4": ["n3", "n5"], "n5": ["n4"],
    });
    for number in 1..=5 {
        let body = json!({ "type": "topology", "topology": line });
        assert_eq!(
            network.ask(&format!("n{number}"), body)["type"],
            "topology_ok"
        );
    }
    let response = network.ask("n1", json!({ "type": "broadcast", "message": 42 }));
    assert_eq!(response["type"], "broadcast_ok");
    let end = Instant::now() + TIMEOUT;
    while network.ask("n5", json!({ "type": "read" }))["messages"] != json!([42]) {
        assert!(Instant::now() < end, "n5 never hears of it");
        thread::sleep(Duration::from_millis(20));
    }
}

#[test]
fn a_store_of_five_nodes_survives_two_crashes() {
    let mut network = Network::start(5, &lesson("40-own-store/solution.py"));
    let has_type = |kind: &'static str| move |answer: &Value| answer["type"] == kind;
    network.ask_until(
        &json!({ "type": "write", "key": 0, "value": 3 }),
        has_type("write_ok"),
    );
    for (child, _) in &mut network.nodes[..2] {
        child.kill().unwrap();
        child.wait().unwrap();
    }
    let read_response =
        network.ask_until(&json!({ "type": "read", "key": 0 }), has_type("read_ok"));
    assert_eq!(read_response["value"], 3);
    let cas = |from: i64| json!({ "type": "cas", "key": 0, "from": from, "to": 4 });
    let is_decided = |answer: &Value| answer["code"] != 11;
    let refused = network.ask_until(&cas(9), is_decided);
    assert_eq!(refused["code"], 22);
    assert_eq!(network.ask_until(&cas(3), is_decided)["type"], "cas_ok");
}

/// Runs a program as n0 of three nodes, on messages that are each a sender and a body.
fn session(name: &str, program: &str, flags: &[&str], messages: &[(&str, Value)]) -> Reply {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(folder.join(name), program).unwrap();
    let init =
        json!({ "type": "init", "msg_id": 1, "node_id": "n0", "node_ids": ["n0", "n1", "n2"] });
    let line = |(from, body): &(&str, Value)| {
        json!({ "src": from, "dest": "n0", "body": body }).to_string() + "\n"
    };
    let input: String = [("c0", init)].iter().chain(messages).map(line).collect();
    let args = [&["node", "--code", name], flags].concat();
    call(folder, &args, input.as_bytes())
}

#[test]
fn print_goes_to_standard_error() {
    let program = "def on_message(node, message):\n    print('got', {message.n}, sep=': ')";
    let messages = [1, 2].map(|n| ("c1", json!({ "type": "say", "n": n })));
    let reply = session("prints.py", program, &[], &messages);
    assert_eq!(reply.err, "got: {1}\ngot: {2}\n");
    assert_eq!(reply.out.lines().count(), 1, "{reply:?}");
}

#[test]
fn random_numbers_repeat_after_a_restart_only_with_a_seed() {
    let program = "import random\ndef on_message(node, message):\n    node.log(random.random())";
    let draw = |flags| {
        session(
            "draws.py",
            program,
            flags,
            &[("c1", json!({ "type": "go" }))],
        )
        .err
    };
    assert_ne!(draw(&[]), draw(&[]));
    assert_eq!(draw(&["--seed=7"]), draw(&["--seed=7"]));
}

#[test]
fn on_start_sees_the_topology_and_misses_no_message() {
    let program = "def on_start(node):\n    node.log(node.neighbours)\n\
                   def on_message(node, message):\n    node.log(message.type)";
    let topology = json!({ "type": "topology", "msg_id": 2, "topology": { "n0": ["n2"] } });
    let early = ("n2", json!({ "type": "early" }));
    let with = session("near.py", program, &[], &[early.clone(), ("c1", topology)]);
    assert_eq!(with.err, "[\"n2\"]\nearly\n");
    let without = session("near.py", program, &[], &[early]);
    assert_eq!(without.err, "[\"n1\", \"n2\"]\nearly\n");
}

/// The log of a class with these methods while three messages are waiting. A timer of 0 seconds is
/// due at once on any machine.
fn logged_under_load(name: &str, methods: &str) -> String {
    let program = format!("from faultline import Node\nclass Busy(Node):{methods}\n");
    let messages = [(); 3].map(|()| ("c1", json!({ "type": "work" })));
    let reply = session(name, &program, &[], &messages);
    assert_eq!(reply.code, 0, "{reply:?}");
    reply.err.replace('\n', " ")
}

#[test]
fn every_due_timer_fires_before_the_next_message() {
    let methods = "
    def on_work(self, msg):
        self.log('work')
        self.after(0, self.log, 'first')
        self.after(0, self.log, 'second')";
    let logged = logged_under_load("due.py", methods);
    assert_eq!(
        logged.replace("second", "first"),
        "work first first ".repeat(3)
    );
    assert_eq!(logged.matches("second").count(), 3);
}

#[test]
fn a_timer_that_is_always_due_starves_no_message() {
    let methods = "
    def on_start(self):
        self.after(0, self.on_start)
    def on_work(self, msg):
        self.log('work')";
    assert_eq!(logged_under_load("spin.py", methods), "work ".repeat(3));
}

#[test]
fn a_due_timer_can_still_be_cancelled_by_an_earlier_one() {
    let methods = "
    def on_work(self, msg):
        self.after(0, self.earlier)
        self.later = self.after(0, self.log, 'later')
    def earlier(self):
        self.log('earlier')
        self.later.cancel()";
    assert_eq!(
        logged_under_load("cancel.py", methods),
        "earlier ".repeat(3)
    );
}

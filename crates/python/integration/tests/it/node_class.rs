//! Lab nodes written as subclasses of `faultline.Node`.

use faultline_lesson::Course;
use faultline_run::{Engine as _, Panes, Run, TimedCommand};
use faultline_script::{Limits, Python};
use faultline_session::Session;
use faultline_sim::Time;
use faultline_systems::registry;

const END: Time = Time::from_secs(5);

/// Runs a class with these methods on two nodes, with commands at times in milliseconds.
fn run(methods: &str, commands: &[(u64, &str)]) -> Result<Session, String> {
    let command = |(at, text): &(u64, &str)| TimedCommand {
        at: Time::from_millis(*at).as_nanos(),
        text: (*text).to_owned(),
        panes: Panes::All,
    };
    let params = [("workload", "none"), ("nodes", "2"), ("latency", "100ms")];
    let params = params.map(|(name, value)| (name.to_owned(), value.to_owned()));
    let run = Run {
        params: params.into_iter().collect(),
        code: format!("from faultline import Node, Timeout\nclass Test(Node):{methods}\n"),
        commands: commands.iter().map(command).collect(),
        ..Run::of_system("lab", 1)
    };
    let engine = Python {
        systems: registry(),
        name: "program",
        limits: Limits::default(),
        progress: &|_| {},
    };
    let mut session = Session::open(&Course::default(), run).unwrap();
    let recorded = engine.record(&session.recording(END).unwrap());
    let recorded = recorded.map_err(|error| error.to_string())?;
    session.play(recorded).unwrap();
    assert!(session.seek(END, 100_000).reached);
    Ok(session)
}

/// Node 1's attributes at the end, as `name=number`. A collection's number is its length.
fn attributes(methods: &str, commands: &[(u64, &str)]) -> String {
    let metrics = run(methods, commands).unwrap().lab(0).metrics();
    let pairs = metrics.iter().filter_map(|(name, value)| {
        let number = serde_json::to_value(value).unwrap().as_f64()?;
        Some(format!("{}={number}", name.strip_prefix("state.n1:")?))
    });
    pairs.collect::<Vec<_>>().join(" ")
}

#[test]
fn attributes_are_the_nodes_state() {
    let methods = "
    def on_start(self):
        from dataclasses import dataclass
        @dataclass
        class Entry:
            term: int
            command: str
        self.seen = {3, 5, 7}
        self.last = Entry(1, 'x')
        self.pending = {(peer, 7): 0 for peer in self.peers}
        self.timer = self.after(1, print)";
    assert_eq!(attributes(methods, &[]), "seen=3 last=2 pending=1");
}

#[test]
fn an_awaited_call_returns_the_reply_or_times_out() {
    let methods = "
    async def on_go(self, msg):
        try:
            self.answer = (await self.call('n2', 'double', value=21, timeout=0.5)).value
        except Timeout:
            self.failed_at = self.now
    def on_double(self, msg):
        self.reply(msg, value=2 * msg.value)";
    let go = (1_000, "tell n1 go");
    assert_eq!(attributes(methods, &[go]), "answer=42");
    let failed = attributes(methods, &[(500, "crash n2"), go]);
    assert_eq!(failed, "failed_at=1.5");
}

#[test]
fn a_call_runs_exactly_one_of_its_callbacks() {
    let methods = "
    def on_start(self):
        self.replies, self.timeouts = [], []
        for timeout in (0.01, 1, 2):
            self.call('n2', 'ping', timeout=timeout, on_reply=self.replies.append,
                      on_timeout=lambda: self.timeouts.append(self.now))
    def on_ping(self, msg):
        self.reply(msg)";
    assert_eq!(attributes(methods, &[]), "replies=2 timeouts=1");
}

#[test]
fn a_reply_to_an_earlier_incarnation_is_ignored() {
    let methods = "
    async def on_go(self, msg):
        self.answer = (await self.call('n2', 'slow', value=msg.value, timeout=3)).value
    async def on_slow(self, msg):
        await self.sleep(1)
        self.reply(msg, value=msg.value)";
    let commands = [
        (100, "tell n1 go value=1"),
        (200, "crash n1"),
        (300, "restart n1"),
        (900, "tell n1 go value=2"),
    ];
    assert_eq!(attributes(methods, &commands), "answer=2");
}

#[test]
fn timers_repeat_cancel_and_restart() {
    let methods = "
    def on_start(self):
        self.ticks = self.rings = 0
        self.ticker = self.every(0.5, self.tick)
        self.after(1, self.ring, 100).cancel()
        self.after(1, self.ring, 1)
        self.after(1, self.ring, 10).restart(3)
    def tick(self):
        self.ticks += 1
        if self.ticks == 3:
            self.ticker.cancel()
    def ring(self, amount):
        self.rings += amount
        self.rang_at = self.now";
    assert_eq!(attributes(methods, &[]), "ticks=3 rings=11 rang_at=3");
}

#[test]
fn spawned_methods_run_concurrently() {
    let methods = "
    def on_start(self):
        self.spawn(self.wait('long', 2))
        self.spawn(self.wait('short', 1))
    async def wait(self, name, seconds):
        await self.sleep(seconds)
        setattr(self, name, self.now)";
    assert_eq!(attributes(methods, &[]), "short=1 long=2");
}

#[test]
fn a_crash_loses_attributes_and_timers_but_not_the_disk() {
    let methods = "
    def on_start(self):
        self.disk['starts'] = self.starts = self.disk.get('starts', 0) + 1
    def on_go(self, msg):
        self.remembered = 1
        self.after(1, setattr, self, 'fired', 1)";
    let commands = [(100, "tell n1 go"), (200, "crash n1"), (300, "restart n1")];
    let without_crash = attributes(methods, &commands[..1]);
    assert_eq!(without_crash, "starts=1 remembered=1 fired=1");
    assert_eq!(attributes(methods, &commands), "starts=2");
}

#[test]
fn mistakes_get_errors_that_say_what_to_write() {
    for (statement, advice) in [
        ("self.send('n2', 'gossip')", "def on_gossip(self, msg):"),
        ("self.send('n2', {'type': 'go'})", "keyword arguments"),
        ("self.broadcast('go', seen={1})", "sorted() turns a set"),
        ("self.after(self.on_go, 1)", "number of seconds first"),
        ("self.every(1, print())", "without ()"),
        ("async def retry(): pass\n        retry()", "never awaited"),
        ("self.spawn(self.on_go)", "a call of an async method"),
    ] {
        let methods = format!("\n    def on_go(self, msg):\n        {statement}");
        let error = run(&methods, &[(100, "tell n1 go")]).err();
        let error = error.expect(statement);
        assert!(error.contains(advice), "{statement}: {error}");
    }
}

#[test]
fn timers_that_multiply_are_stopped() {
    for work in ["self.send('n2', 'ping_ok')", "pass"] {
        let methods = format!(
            "
    def on_start(self):
        {work}
        if self.id == 'n1': self.every(0.1, self.on_start)"
        );
        let error = run(&methods, &[]).err().unwrap();
        assert!(
            error.starts_with("5:") && error.contains("timers are multiplying"),
            "{error}"
        );
    }
}

/// The error of a handler with these statements. They begin on line 4.
fn error_of(statements: &str) -> Option<String> {
    let methods = format!(
        "
    async def on_go(self, msg):
        {}
    def on_ping(self, msg):
        self.reply(msg, value=1)
    async def fetch(self):
        return await self.call('n2', 'ping')
    def push(self, peer=None):
        self.send('n2', 'ping')
    def pusher(self, peer):
        return lambda: self.push(peer)",
        statements.replace('\n', "\n        ")
    );
    run(&methods, &[(100, "tell n1 go")]).err()
}

#[test]
fn a_missing_await_is_named_at_its_line() {
    for (statements, line) in [
        ("reply = self.call('n2', 'ping')\nreply.type", 5),
        ("reply = self.call('n2', 'ping')\nreply['value']", 5),
        ("reply = self.call('n2', 'ping')\n'value' in reply", 5),
        ("reply = self.call('n2', 'ping')\nreply.get('value')", 5),
        ("self.call('n2', 'ping') + 1", 4),
        ("a, b = self.call('n2', 'ping')", 4),
        ("await self.call('n2', 'ping').value", 4),
        ("self.send('n2', 'ping', value=self.call('n2', 'ping'))", 4),
        ("reply = self.fetch()\nreply.value", 5),
        ("self.fetch()['value']", 4),
        ("for one in self.fetch(): pass", 4),
        ("self.send('n2', 'ping', value=self.fetch())", 4),
        ("if self.fetch(): pass", 4),
        ("reply = self.fetch()\nif reply: pass", 4),
        ("await self.fetch()\nunused = self.fetch()", 5),
        // Either call could be the unawaited one, so the error points at the definition.
        ("a = self.fetch()\nb = self.fetch()", 8),
        ("await self.push()", 4),
    ] {
        let error = error_of(statements).expect(statements);
        let is_right = error.contains("await") && error.starts_with(&format!("{line}:"));
        assert!(
            is_right && !error.contains("missing its return"),
            "{statements}: {error}"
        );
    }
}

#[test]
fn a_callback_that_is_called_rather_than_passed_is_named() {
    for (statement, advice) in [
        (
            "self.call('n2', 'ping', on_timeout=self.on_go(msg))",
            "on_timeout=lambda: self.on_go(msg)",
        ),
        ("self.after(1, self.fetch())", "without (): self.fetch"),
        (
            "self.every(1, self.send('n2', 'ping'))",
            "lambda: self.send('n2', 'ping')",
        ),
        ("self.after(1, len(self.peers))", "put lambda: before it"),
    ] {
        let error = error_of(statement).expect(statement);
        assert!(
            error.starts_with("4:") && error.contains("rather than passed"),
            "{error}"
        );
        assert!(error.contains(advice), "{statement}: {error}");
    }
    let recursive = "
    def on_start(self):
        return self.call('n2', 'ping', on_timeout=self.on_start())";
    let error = run(recursive, &[]).err().unwrap();
    assert!(error.contains("rather than passed"), "{error}");
    let resends = "
    def on_start(self):
        self.push('n2')
    def push(self, peer):
        self.call(peer, 'ping', on_timeout=self.push(peer))";
    let error = run(resends, &[]).err().unwrap();
    assert!(error.contains("lambda: self.push(peer)"), "{error}");
}

#[test]
fn a_slip_that_raises_no_error_does_not_stop_the_program() {
    for statements in [
        "self.sleep(1)",
        "if self.call('n2', 'ping'): pass",
        "try:\n    self.call('n2', 'ping')\nexcept Timeout:\n    pass",
        "self.call('n2', 'ping', on_timeout=self.push('n2'))",
        "if msg is None: self.after(1, self.fetch())",
    ] {
        assert_eq!(error_of(statements), None, "{statements}");
    }
}

#[test]
fn calls_and_callbacks_that_only_resemble_those_slips_run() {
    for statements in [
        "self.call('n2', 'ping')",
        "self.call('n2', 'ping', on_timeout=self.pusher('n2'), on_reply=None)",
        "self.after(1, self.pusher('n2'))",
        "self.after(1, self.log, self.push())",
        "call = self.call('n2', 'ping')\nif call: await call",
        "self.pending = self.call('n2', 'ping')\nif self.pending: pass",
        "pause = self.sleep(1)\nawait pause",
        "try:\n    call = self.call('n2', 'ping')\n    await call\nexcept Timeout:\n    pass",
        "work = self.fetch()\nif work: self.spawn(work)",
    ] {
        assert_eq!(error_of(statements), None, "{statements}");
    }
}

#[test]
fn advice_is_given_once() {
    let error = error_of("self.send('n2', 'ping', seen={1})").unwrap();
    assert_eq!(error.matches("sorted(").count(), 1, "{error}");
}

#[test]
fn a_stored_message_is_inspected_by_its_fields() {
    let methods = "
    def on_start(self): self.broadcast('ping', round=7)
    def on_ping(self, msg): self.waiting = {msg.src: [msg]}";
    let report = run(methods, &[]).unwrap().lab(0).inspect("n1").unwrap();
    let report_text = format!("{report:?}").replace(['\\', '"'], "");
    assert!(
        report_text.contains("{n2: [{type: ping, round: 7, src: n2, dest: n1}]}"),
        "{report_text}"
    );
}

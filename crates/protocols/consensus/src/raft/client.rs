//! The client. It sends one request at a time, and retries each until it gets a response.

use std::collections::VecDeque;

use faultline_consistency::linearizability::Action;
use faultline_runtime::traffic::live::NEVER;
use faultline_sim::{NodeId, OperationId, Outbox, Span, Time, TimerId};
use faultline_view::Label;

use super::process::{Answer, ClientRequest, Line, Message, Node, Reads, Settings, Timer};
use super::state_machine::{Request, hash};

/// The linearizability checker sees the chat's public messages as the value of one key, which has
/// this name.
const KEY: &str = "texts";
/// The key names of the key-value workload.
pub const KEYS: [&str; 5] = ["x", "y", "z", "u", "v"];
/// A key-value client gives up on a request after this many election timeouts.
const GIVE_UP_AFTER_TIMEOUTS: f64 = 1.5;
/// The most user requests that can be queued behind the one in progress.
const WAITING_MAX: usize = 100;
/// A test that takes longer has failed.
const TEST_TIMEOUT: Span = Span::from_secs(10);

/// If the interval between the client's automatic requests is at least this long, the stage treats
/// it as idle.
pub const IDLE: Span = Span::from_secs(60);

/// The number of a text such as "text 3", which the client writes without being asked.
pub fn automatic_number(text: &str) -> Option<u32> {
    text.strip_prefix("text ")?.parse().ok()
}

#[derive(Clone, Debug)]
pub struct Client {
    last_number: u32,
    /// How many automatic writes it has made.
    texts: u32,
    reads_next: bool,
    next_request: Option<TimerId>,
    pub open: Option<Open>,
    /// The queue of requests, each with whether a user made it.
    waiting: VecDeque<(ClientRequest, bool)>,
    /// The node that it believes to be the leader.
    pub leader: NodeId,
    pub test: Test,
    /// Tests that passed.
    passed: u32,
    /// Whether an earlier chat test has created the accounts for alice and bob, as far as the
    /// client knows.
    has_accounts: bool,
    /// Whether a user or a test has made any request.
    pub has_user: bool,
    /// The latest request that was answered or given up.
    pub last: Option<Finished>,
}

/// A request that was answered or given up.
#[derive(Clone, Debug)]
pub struct Finished {
    pub ask: ClientRequest,
    pub since: Time,
    pub until: Time,
    /// The response; `None` if the client gave up.
    pub answer: Option<Label>,
}

/// The state of the chat test.
#[derive(Clone, Debug, Default)]
pub enum Test {
    /// No test has been run.
    #[default]
    None,
    /// The remaining requests, and the timer of the test's deadline.
    Runs(VecDeque<Request>, TimerId),
    Passed,
    Failed,
}

impl Default for Client {
    fn default() -> Self {
        Self {
            last_number: 0,
            texts: 0,
            reads_next: false,
            next_request: None,
            open: None,
            waiting: VecDeque::new(),
            leader: NodeId(1),
            test: Test::None,
            passed: 0,
            has_accounts: false,
            has_user: false,
            last: None,
        }
    }
}

/// The request in progress.
#[derive(Clone, Debug)]
pub struct Open {
    pub number: u32,
    pub ask: ClientRequest,
    pub since: Time,
    operation: Operation,
    timer: TimerId,
    is_test: bool,
    is_from_user: bool,
}

impl Open {
    fn finished(&self, answer: Option<Label>, until: Time) -> Finished {
        Finished {
            ask: self.ask.clone(),
            since: self.since,
            until,
            answer,
        }
    }
}

type Out<'a> = Outbox<'a, Node>;

impl Client {
    pub fn start(&mut self, out: &mut Out) {
        self.last_number = out.first_number();
        self.follow_rate(out);
    }

    /// Restarts the automatic requests at the interval in the current settings.
    pub fn follow_rate(&mut self, out: &mut Out) {
        if let Some(timer) = self.next_request.take() {
            out.cancel_timer(timer);
        }
        let settings = out.config();
        // Stagger the clients' requests.
        let position = f64::from(settings.client(out.me()).unwrap_or(0));
        self.schedule(position / f64::from(settings.users.clients), out);
    }

    /// Schedules the next automatic request after one interval, plus an extra fraction `share` of
    /// an interval.
    fn schedule(&mut self, share: f64, out: &mut Out) {
        let every = out.config().write_every;
        self.next_request =
            (every != NEVER).then(|| out.set_timer(Timer::Next, every + every.scaled(share)));
    }

    /// Makes the next automatic request, alternating between writes and reads.
    pub fn next(&mut self, out: &mut Out) {
        self.schedule(0.0, out);
        if self.open.is_some() {
            return;
        }
        self.texts += u32::from(!self.reads_next);
        let ask = match (out.config().users.keys, self.reads_next) {
            (0, true) => ClientRequest::Read,
            (0, false) => ClientRequest::Write(Request::Say {
                text: format!("text {}", self.texts).into(),
            }),
            (keys, _) => self.key_request(keys, out),
        };
        self.reads_next = !self.reads_next;
        self.ask(ask, false, out);
    }

    /// A write or read of a random key. No two writes have the same value.
    fn key_request(&self, keys: u32, out: &mut Out) -> ClientRequest {
        let key: Label = KEYS[out.random().index(keys as usize)].into();
        let settings = out.config();
        if !self.reads_next {
            let write_number = out.incarnation() * 1_000 + self.texts - 1;
            let position = settings.client(out.me()).unwrap_or(0);
            let value = write_number * settings.users.clients + position + 1;
            let value = value.to_string().into();
            return ClientRequest::Write(Request::Put { key, value });
        }
        match settings.users.reads {
            Reads::Log => ClientRequest::Write(Request::Get { key }),
            Reads::Leader | Reads::Follower => ClientRequest::Get(key),
        }
    }

    pub fn ask(&mut self, ask: ClientRequest, is_from_user: bool, out: &mut Out) {
        if self.waiting.len() < WAITING_MAX {
            self.waiting.push_back((ask, is_from_user));
        } else {
            out.log(format!(
                "Rejected '{ask}': {WAITING_MAX} requests are waiting already."
            ));
        }
        self.send_next(out);
    }

    /// Whether it has sent a request, or is about to.
    pub fn is_active(&self, settings: &Settings) -> bool {
        settings.write_every < IDLE || self.open.is_some() || self.last.is_some()
    }

    /// Whether a user waits for an answer.
    pub fn is_awaited(&self) -> bool {
        let is_open = self.open.as_ref().is_some_and(|open| open.is_from_user);
        is_open
            || matches!(self.test, Test::Runs(..))
            || self.waiting.iter().any(|(_, is_from_user)| *is_from_user)
    }

    /// Sends the next request, unless one is in progress. A test's requests come first.
    fn send_next(&mut self, out: &mut Out) {
        if self.open.is_some() {
            return;
        }
        let test_request = match &mut self.test {
            Test::Runs(steps, _) => steps.pop_front(),
            _ => None,
        };
        let is_test = test_request.is_some();
        let test_request = test_request.map(|request| (ClientRequest::Write(request), false));
        let Some((ask, is_from_user)) = test_request.or_else(|| self.waiting.pop_front()) else {
            return;
        };
        self.has_user |= is_from_user || is_test;
        self.last_number += 1;
        let number = self.last_number;
        let timer = out.set_timer(Timer::Unanswered { number }, out.config().election_timeout);
        self.open = Some(Open {
            number,
            operation: Operation::begin(&ask, out),
            ask,
            since: out.now(),
            timer,
            is_test,
            is_from_user,
        });
        self.send(out);
    }

    fn send(&self, out: &mut Out) {
        if let Some(open) = &self.open {
            let number = open.number;
            let ask = open.ask.clone();
            let to = match (&ask, out.config().users.reads) {
                (ClientRequest::Get(_), Reads::Follower) => out.config().nearest(out.me()),
                _ => self.leader,
            };
            out.send(to, Message::Request { number, ask });
        }
    }

    /// Handles a request's timeout by trying the next server.
    pub fn try_next(&mut self, number: u32, out: &mut Out) {
        let wait = out.config().election_timeout;
        let users = out.config().users;
        let nodes = out.node_count() - users.clients;
        let Some(open) = self.open.as_mut().filter(|open| open.number == number) else {
            return;
        };
        if users.keys > 0 && out.now().since(open.since) > wait.scaled(GIVE_UP_AFTER_TIMEOUTS) {
            // The request may or may not take effect later.
            self.last = Some(open.finished(None, out.now()));
            self.open = None;
            out.count("given_up", 1);
            return self.send_next(out);
        }
        open.timer = out.set_timer(Timer::Unanswered { number }, wait);
        self.leader = NodeId(self.leader.0 % nodes + 1);
        self.send(out);
    }

    pub fn on_reply(&mut self, number: u32, answer: &Answer, out: &mut Out) {
        let is_answered = |open: &mut Open| open.number == number;
        if let Answer::Transferring(_) = answer {
            // Retry after one heartbeat interval, since a leadership transfer usually takes far
            // less time than the request's timeout.
            if let Some(open) = self.open.as_ref().filter(|open| open.number == number) {
                out.reset_timer(open.timer, out.config().heartbeat_every);
            }
            return;
        }
        if let Answer::NotLeader(leader) = answer {
            // If no new leader is named, the client retries when its timeout expires.
            if let Some(leader) = leader.filter(|leader| *leader != self.leader)
                && self.open.as_mut().is_some_and(is_answered)
            {
                self.leader = leader;
                self.send(out);
            }
            return;
        }
        let Some(open) = self.open.take_if(is_answered) else {
            return;
        };
        out.cancel_timer(open.timer);
        self.last = Some(open.finished(Some(answer.to_string().into()), out.now()));
        open.operation.end(answer, out);
        out.count("answered", 1);
        let latency_ms = out.now().since(open.since).as_millis_f64();
        out.sample("answer_ms", latency_ms);
        if let ClientRequest::Get(_) | ClientRequest::Write(Request::Get { .. }) = open.ask {
            out.sample("read_ms", latency_ms);
        }
        if open.is_from_user || open.is_test {
            out.log(answer.to_string());
        }
        if open.is_test
            && let Test::Runs(steps, _) = &mut self.test
        {
            // It does not matter if the account already exists.
            let is_account = matches!(
                open.ask,
                ClientRequest::Write(Request::CreateAccount { .. })
            );
            let has_succeeded = is_account || matches!(answer, Answer::Done(Ok(_)));
            if !has_succeeded && std::mem::take(&mut self.has_accounts) {
                *steps = test_steps(false, self.passed + 1);
            } else if !has_succeeded || steps.is_empty() {
                self.end_test(has_succeeded, out);
            }
        }
        self.send_next(out);
    }

    /// Tests the chat: creates two accounts, logs in, and sends a message from one to the other.
    pub fn test(&mut self, out: &mut Out) {
        if matches!(self.test, Test::Runs(..)) {
            return out.log("A test runs already.");
        }
        let steps = test_steps(self.has_accounts, self.passed + 1);
        self.test = Test::Runs(steps, out.set_timer(Timer::TestOver, TEST_TIMEOUT));
        self.send_next(out);
    }

    /// Ends the test. A request that is still in progress may take effect later.
    pub fn end_test(&mut self, has_passed: bool, out: &mut Out) {
        let state = if has_passed {
            Test::Passed
        } else {
            Test::Failed
        };
        if let Test::Runs(_, timer) = std::mem::replace(&mut self.test, state) {
            out.cancel_timer(timer);
        }
        if let Some(open) = &mut self.open {
            open.is_test = false;
        }
        self.has_accounts |= has_passed;
        self.passed += u32::from(has_passed);
        let counter = if has_passed {
            "tests_passed"
        } else {
            "tests_failed"
        };
        out.log(Line::Tested { has_passed });
        out.count(counter, 1);
    }

    pub fn size_bytes(&self) -> usize {
        self.waiting.len() * size_of::<(ClientRequest, bool)>()
    }
}

/// A test's requests. The first test's message is "hi".
fn test_steps(has_accounts: bool, number: u32) -> VecDeque<Request> {
    let [alice, bob] = ["alice", "bob"].map(Label::from);
    let password = hash("password");
    let create = |name: &Label| Request::CreateAccount {
        name: name.clone(),
        password,
    };
    let accounts = [create(&alice), create(&bob)];
    let message = [
        Request::Login {
            name: alice.clone(),
            password,
        },
        Request::Send {
            from: alice,
            to: bob,
            text: match number {
                1 => "hi".into(),
                _ => format!("hi {number}").into(),
            },
        },
    ];
    let accounts = accounts.into_iter().filter(|_| !has_accounts);
    accounts.chain(message).collect()
}

/// A request as recorded for the linearizability checker. The public messages are modelled as one
/// more key, to which each message appends a line.
#[derive(Clone, Debug)]
pub struct Operation(Option<(OperationId, Action)>);

impl Operation {
    pub fn begin(ask: &ClientRequest, out: &mut Out) -> Self {
        let (key, action) = match ask {
            ClientRequest::Read => (KEY, Action::Read { result: None }),
            ClientRequest::Write(Request::Say { text }) => {
                let text = format!("{text}\n");
                (KEY, Action::Append { text })
            }
            ClientRequest::Get(key) | ClientRequest::Write(Request::Get { key }) => {
                (&**key, Action::Read { result: None })
            }
            ClientRequest::Write(Request::Put { key, value }) => {
                let value = Some(value.to_string());
                (&**key, Action::Write { value })
            }
            ClientRequest::Write(_) => return Self(None),
        };
        Self(Some((out.begin_operation(key, action.clone()), action)))
    }

    pub fn is_read(&self) -> bool {
        matches!(self.0, Some((_, Action::Read { .. })))
    }

    pub fn end(self, answer: &Answer, out: &mut Out) {
        let Some((id, invoked)) = self.0 else { return };
        let action = match answer {
            Answer::NotLeader(_) | Answer::Transferring(_) => return,
            Answer::Value(value) | Answer::Done(Ok(value))
                if matches!(invoked, Action::Read { .. }) =>
            {
                let result = Some(value.to_string());
                Action::Read { result }
            }
            Answer::Done(_) | Answer::Value(_) => invoked,
            Answer::Texts(_) if !out.records_operations() => return,
            Answer::Texts(texts) => {
                let mut lines =
                    String::with_capacity(texts.iter().map(|text| text.len() + 1).sum());
                lines.extend(texts.iter().flat_map(|text| [&**text, "\n"]));
                let result = Some(lines);
                Action::Read { result }
            }
        };
        out.end_operation(id, action);
    }
}

//! The server: it admits or rejects each request, using a built-in limiter or a learner's program.

use faultline_runtime::code::{Datum, Program, Turn};
use faultline_sim::{NodeId, Outbox, Span, Time};

use super::limiter::{Algorithm, Decision, Gate};
use super::process::{CLIENTS, Key, Line, Message, Node, Settings, Timer};

/// The name of the function that a learner's program defines.
pub const ALLOW: &str = "allow";
/// The longest wait that a program can ask for, seconds.
const WAIT_MAX_S: f64 = 3_600.0;

#[derive(Clone, Debug)]
pub struct Server {
    /// One for each client, or one for all.
    gates: Vec<Gate>,
    /// How many requests wait in leaky buckets.
    pub waiting: u32,
    /// Identifies the next call to a learner's program.
    turn: Turn,
}

impl Server {
    pub fn new(settings: &Settings) -> Self {
        let gates = match settings.key {
            Key::User => CLIENTS.len(),
            Key::Address => 1,
        };
        Self {
            gates: vec![Gate::new(settings.algorithm, settings.quota); gates],
            waiting: 0,
            turn: Turn::default(),
        }
    }

    /// The limiter that applies to a client.
    pub fn gate(&self, client: NodeId) -> &Gate {
        &self.gates[self.index(client)]
    }

    fn index(&self, client: NodeId) -> usize {
        (client.index() - 1).min(self.gates.len() - 1)
    }

    pub fn start(&mut self, out: &Outbox<'_, Node>) {
        self.turn = Turn {
            node: out.me().0,
            incarnation: out.now(),
            number: 0,
        };
    }

    pub fn on_request(&mut self, client: NodeId, number: u32, out: &mut Outbox<'_, Node>) {
        let decision = self.decide(client, out);
        out.count("decisions", 1);
        out.report(Line::Decided { client, decision });
        match decision {
            Decision::Pass { wait: Span::ZERO } => self.serve(client, number, out),
            Decision::Pass { wait } => {
                self.waiting += 1;
                out.set_timer(Timer::Serve { client, number }, wait);
            }
            Decision::Refuse { retry_after } => {
                let message = Message::TooManyRequests {
                    status: 429,
                    retry_after: retry_after.as_nanos().div_ceil(1_000_000_000),
                    number,
                };
                out.send(client, message);
            }
        }
    }

    pub fn serve(&self, client: NodeId, number: u32, out: &mut Outbox<'_, Node>) {
        let status = 200;
        out.send(client, Message::OK { status, number });
    }

    fn decide(&mut self, client: NodeId, out: &Outbox<'_, Node>) -> Decision {
        let settings = out.config();
        let now = out.clock();
        let index = self.index(client);
        let gate = &mut self.gates[index];
        let program = settings.program.as_ref();
        let Some(program) = program.filter(|_| settings.algorithm == Algorithm::Custom) else {
            return gate.admit(now);
        };
        let decision = call_allow(&**program, self.turn, client, now);
        self.turn.number += 1;
        if matches!(decision, Decision::Pass { .. }) {
            gate.count(now);
        }
        decision
    }

    pub fn size_bytes(&self) -> usize {
        self.gates.iter().map(Gate::size_bytes).sum()
    }
}

/// Calls a learner's `allow(client, now)`. If the program fails, the request is rejected.
fn call_allow(program: &dyn Program, turn: Turn, client: NodeId, now: Time) -> Decision {
    let refuse = |seconds| Decision::Refuse {
        retry_after: Span::from_secs(1).scaled(seconds),
    };
    let arguments = || {
        let (name, _) = CLIENTS[client.index() - 1];
        vec![Datum::Text(name.into()), Datum::Float(now.as_secs_f64())]
    };
    program.set_clock(now);
    let Some(answer) = program.ask(ALLOW, turn, &arguments) else {
        return refuse(0.0);
    };
    let seconds = match answer {
        Datum::Bool(true) => return Decision::Pass { wait: Span::ZERO },
        Datum::Bool(false) => 0.0,
        Datum::Int(seconds) => seconds as f64,
        Datum::Float(seconds) => seconds,
        _ => f64::NAN,
    };
    if (0.0..=WAIT_MAX_S).contains(&seconds) {
        return refuse(seconds);
    }
    let message = format!(
        "allow must return True, False, or the seconds to wait from 0 to {WAIT_MAX_S}, but it \
         returned {}",
        answer.describe()
    );
    program.refuse(ALLOW, &message);
    refuse(0.0)
}

//! The messages that the real processes wrote, and their times. The simulator reads them through
//! the [`Program`] interface, as if they were a program's return values. A finished transcript is
//! therefore an ordinary [`Tape`], and a running test answers with the output so far.

use std::rc::Rc;

use faultline_runtime::code::{Datum, Entries, Program, Tape, Turn};
use faultline_sim::{NodeId, Time};

use crate::host::message::Body;

/// The two kinds of question that a transcript answers: an output's time, and its message. They are
/// separate because times are asked for far more often.
const TIME: u32 = 0;
const MESSAGE: u32 = 1;

/// A message that a node wrote.
#[derive(Clone, Debug)]
pub struct Output {
    at: Time,
    from: NodeId,
    to: NodeId,
    body: Entries,
}

impl Output {
    /// A message that enters the network at this time.
    pub const fn new(at: Time, from: NodeId, to: NodeId, body: Entries) -> Self {
        Self { at, from, to, body }
    }

    /// This output's time or its message, whichever `turn` asks for. `turn.node` selects the
    /// question, and `turn.number` is the output's index. Where there is no such output yet, the
    /// caller answers [`Datum::None`].
    pub fn answer(&self, turn: Turn) -> Datum {
        if turn.node == TIME {
            return Datum::Int(self.at.as_nanos() as i64);
        }
        let [from, to] = [self.from, self.to].map(|node| Datum::Int(node.0.into()));
        Datum::List(vec![from, to, Datum::Dict(self.body.clone())])
    }
}

const fn turn(question: u32, index: u64) -> Turn {
    Turn {
        node: question,
        incarnation: Time::ZERO,
        number: index,
    }
}

/// A finished transcript. The outputs are in order of time.
pub fn tape(outputs: &[Output]) -> Tape {
    let mut tape = Tape::default();
    for question in [TIME, MESSAGE] {
        for index in 0..=outputs.len() {
            let turn = turn(question, index as u64);
            let answer = outputs.get(index).map(|output| output.answer(turn));
            tape.turns.insert(turn, answer.unwrap_or(Datum::None));
        }
    }
    tape
}

/// When an output is due; none if it has not been written.
pub(crate) fn time(transcript: &dyn Program, index: u64) -> Option<Time> {
    match transcript.ask("output", turn(TIME, index), &Vec::new)? {
        Datum::Int(nanos) => Some(Time::from_nanos(nanos as u64)),
        _ => None,
    }
}

/// An output's sender, receiver and body.
pub(crate) fn message(transcript: &dyn Program, index: u64) -> Option<(NodeId, NodeId, Body)> {
    let Datum::List(parts) = transcript.ask("output", turn(MESSAGE, index), &Vec::new)? else {
        return None;
    };
    let Ok([Datum::Int(from), Datum::Int(to), Datum::Dict(body)]) = <[_; 3]>::try_from(parts)
    else {
        return None;
    };
    Some((
        NodeId(from as u32),
        NodeId(to as u32),
        Body(Rc::new(body), None),
    ))
}

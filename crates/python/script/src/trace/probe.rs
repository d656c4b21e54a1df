//! The meaning of each probe in a traced program.

use rustpython_compiler::CodeObject;

use super::{Place, Text};

/// An index into [`Probes::all`].
pub type ProbeId = usize;

/// A program and its lesson's protocol, compiled with probes.
pub struct Probed {
    pub probes: Probes,
    pub program: CodeObject,
    pub without_demo: Option<CodeObject>,
    pub protocol: Option<CodeObject>,
}

#[derive(Default)]
pub struct Probes {
    pub all: Vec<Probe>,
    /// Where statements and clauses begin, in order.
    pub statements: Vec<Place>,
    /// Each function's `def` and last line, with inner functions after outer ones.
    pub functions: Vec<(Place, u32)>,
}

impl Probes {
    /// The first line of the statement to which a line belongs.
    pub fn statement_at(&self, place: Place) -> Place {
        let earlier = &self.statements[..self.statements.partition_point(|start| *start <= place)];
        let start = earlier.last().filter(|start| start.file == place.file);
        start.copied().unwrap_or(place)
    }

    /// The first and the last line of the innermost function around a line, or else of its file.
    pub fn function_at(&self, place: Place) -> (u32, u32) {
        let around = (self.functions.iter()).rfind(|(start, last)| {
            start.file == place.file && (start.line..=*last).contains(&place.line)
        });
        let end = Place {
            line: u32::MAX,
            ..place
        };
        around.map_or_else(
            || (1, self.statement_at(end).line),
            |(start, last)| (start.line, *last),
        )
    }
}

pub struct Probe {
    pub place: Place,
    /// Whether the probe is in an `async def`. Reaching such a probe may be the first sign that a
    /// suspended coroutine has resumed.
    pub is_async: bool,
    pub kind: ProbeKind,
}

pub enum ProbeKind {
    Enter {
        last_line: u32,
    },
    Line,
    /// A line that is part of the statement before it: a `case`.
    Clause,
    /// The line of a `for`, before it takes an item.
    LoopHeader,
    /// A `for` has taken an item or ended. The ID is that of its `LoopHeader` probe, which
    /// `continue` skips.
    LoopRound(ProbeId),
    /// A value whose text a later probe needs.
    Operand,
    Condition(Test),
    /// A variable's new value.
    Variable {
        name: Text,
        scope: Scope,
        is_augmented: bool,
    },
    /// The object that is about to be assigned to, with the attribute's name, or none for an item.
    Owner(Option<Text>),
    /// The key of the item that is assigned in `owner`, or the name that `setattr` is given.
    Key {
        is_attribute: bool,
        owner: ProbeId,
    },
    /// The assignment to `owner` has happened.
    Stored {
        owner: ProbeId,
        target: Vec<Piece>,
    },
    /// A container that may be about to change in place.
    Container,
    /// The operation on `container` has ended. `resizes` is true if any change that it makes also
    /// changes the length.
    Mutated {
        container: ProbeId,
        target: Vec<Piece>,
        resizes: bool,
    },
    Return,
    /// A value that is about to be awaited.
    Await,
    Awaited,
    Catch,
}

/// Where a variable lives.
#[derive(Clone, Copy, PartialEq)]
pub enum Scope {
    Local,
    Enclosing,
    Global,
    Class,
}

/// A part of a target or a condition.
pub enum Piece {
    Source(String),
    Operand(ProbeId),
}

/// The structure of a condition.
pub enum Test {
    /// A value or a chain of comparisons, with the operator before each operand.
    Chain(Vec<(&'static str, Piece)>),
    Not(Box<Test>),
    /// Parts that are joined by `and` or `or`.
    Joined(&'static str, Vec<Test>),
}

impl Test {
    /// Writes the part that was evaluated. `operand` writes a piece, or returns false if that was
    /// not evaluated.
    pub fn write(
        &self,
        out: &mut String,
        operand: &mut dyn FnMut(&Piece, &mut String) -> bool,
    ) -> bool {
        let start = out.len();
        let mut end = start;
        match self {
            Self::Chain(links) => {
                for (operator, piece) in links {
                    if end > start {
                        out.extend([" ", operator, " "]);
                    }
                    if !operand(piece, out) {
                        break;
                    }
                    end = out.len();
                }
            }
            Self::Not(inner) => {
                out.push_str("not ");
                if inner.write_nested(out, operand) {
                    end = out.len();
                }
            }
            Self::Joined(operator, parts) => {
                for part in parts {
                    if end > start {
                        out.extend([" ", operator, " "]);
                    }
                    if !part.write_nested(out, operand) {
                        break;
                    }
                    end = out.len();
                }
            }
        }
        out.truncate(end);
        end > start
    }

    fn write_nested(
        &self,
        out: &mut String,
        operand: &mut dyn FnMut(&Piece, &mut String) -> bool,
    ) -> bool {
        let has_brackets = matches!(self, Self::Joined(..));
        out.extend(has_brackets.then_some('('));
        let was_evaluated = self.write(out, operand);
        out.extend(has_brackets.then_some(')'));
        was_evaluated
    }
}

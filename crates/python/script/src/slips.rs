//! Beginners' slips, found in the syntax tree. An exception is often far from its cause, and many
//! slips raise none at all.
//!
//! Nothing here runs until a program has failed, so it never changes a verdict. A finding is passed
//! on only with evidence: either it [explains](Finding::explains) the very error that was raised,
//! or a test suite has tried its [repair](Finding::repair). The few that have no repair to try come
//! with a warning that they may not be the cause.

mod callbacks;
mod calls;
mod collections;
mod conditions;
mod flow;
mod handlers;
mod hash_calls;
mod hash_results;
mod messaging;
mod names;
mod operators;
mod program;
mod state;
mod timers;
mod values;

use faultline_run::slip::{Confidence, Slip};
use ruff_text_size::{Ranged, TextRange};
use rustpython_compiler::Mode;
use rustpython_compiler::ast::{Expr, ExprCall, Mod, Stmt, StmtFunctionDef};

use crate::compile;
use crate::error::CodeError;
use crate::text::Text;
use program::Program;

/// Rules compare a program's parts in pairs, so a larger one is not examined.
const PARTS_MAX: usize = 5_000;
/// The most slips that a suite is given to try.
const SLIPS_MAX: usize = 24;

/// Looks for one kind of slip in one part of a program.
enum Rule {
    Function(fn(&Program, &StmtFunctionDef) -> Option<Finding>),
    Statement(fn(&Program, &Stmt) -> Option<Finding>),
    Call(fn(&Program, &ExprCall) -> Option<Finding>),
    /// For a slip with several possible repairs.
    CallWithChoices(fn(&Program, &ExprCall) -> Vec<Finding>),
    Expression(fn(&Program, &Expr) -> Option<Finding>),
}

/// Causes come before their consequences: a misspelt `on_start` before the attribute that it sets.
const RULES: &[&[Rule]] = &[
    handlers::RULES,
    hash_calls::RULES,
    callbacks::RULES,
    calls::RULES,
    messaging::RULES,
    conditions::RULES,
    flow::RULES,
    names::RULES,
    collections::RULES,
    values::RULES,
    hash_results::RULES,
    hash_calls::FALLBACKS,
    state::RULES,
    timers::RULES,
    operators::RULES,
];

/// A possible slip.
struct Finding {
    place: TextRange,
    /// What follows "On line 5, ".
    advice: String,
    explains_error: bool,
    /// None if only an error can confirm it.
    confidence: Option<Confidence>,
    edit: Option<(TextRange, String)>,
    is_partial: bool,
    /// Edits that must not pass the tests too.
    controls: Vec<(TextRange, &'static str)>,
}

impl Finding {
    fn at(place: impl Ranged, advice: impl Into<String>) -> Self {
        Self {
            place: place.range(),
            advice: advice.into(),
            explains_error: false,
            confidence: None,
            edit: None,
            is_partial: false,
            controls: Vec::new(),
        }
    }

    /// A slip that has caused the program's error.
    fn cause(place: impl Ranged, advice: impl Into<String>) -> Self {
        Self::at(place, advice).explains(true)
    }

    /// Says whether the program's error is one that this slip would cause.
    fn explains(mut self, explains_error: bool) -> Self {
        self.explains_error = explains_error;
        self
    }

    /// Offers it to a test suite, with the text to put in place of a part of the program.
    fn repair(mut self, confidence: Confidence, old: impl Ranged, new: impl Into<String>) -> Self {
        self.confidence = Some(confidence);
        self.edit = Some((old.range(), new.into()));
        self
    }

    /// Says that the repair does only a part of what the advice asks for.
    fn partial(mut self) -> Self {
        self.is_partial = true;
        self
    }

    /// Withholds it if the tests also pass with any of these in place of a part of the program.
    fn unless_passing_with(mut self, part: impl Ranged, texts: &[&'static str]) -> Self {
        self.controls
            .extend(texts.iter().map(|text| (part.range(), *text)));
        self
    }

    /// Offers it to a test suite without a repair, if nobody would write this on purpose.
    fn certain_if(mut self, is_certain: bool) -> Self {
        self.confidence = is_certain.then_some(Confidence::Certain);
        self
    }

    fn sentence(&self, text: &Text) -> String {
        let (line, _) = text.place(self.place.start());
        format!("{}{line}, {}", Slip::OPENING, self.advice)
    }
}

fn findings(text: &Text, error: Option<&CodeError>) -> Vec<Finding> {
    let Ok(Mod::Module(module)) = compile::parse(text, Mode::Exec) else {
        return Vec::new();
    };
    let program = &Program::new(text, &module.body, error);
    let mut found = Vec::new();
    if program.expressions().count() > PARTS_MAX || program.statements().count() > PARTS_MAX {
        return found;
    }
    for rule in RULES.iter().copied().flatten() {
        match rule {
            Rule::Function(rule) => {
                found.extend(program.functions().filter_map(|it| rule(program, it)))
            }
            Rule::Statement(rule) => {
                found.extend(program.statements().filter_map(|it| rule(program, it)))
            }
            Rule::Call(rule) => found.extend(program.calls().filter_map(|it| rule(program, it))),
            Rule::CallWithChoices(rule) => {
                found.extend(program.calls().flat_map(|call| rule(program, call)))
            }
            Rule::Expression(rule) => {
                found.extend(program.expressions().filter_map(|it| rule(program, it)))
            }
        }
    }
    // A protocol has its own messages and callers, so what looks pointless may not be.
    if program.is_protocol() {
        found.retain(|one| one.explains_error || one.edit.is_some());
    }
    if program.is_exhausted() {
        found.clear();
    }
    found
}

/// The place of the slip that has caused an error, and what to do about it.
pub fn behind(error: &CodeError, text: &Text) -> Option<(TextRange, String)> {
    let mut findings = findings(text, Some(error)).into_iter();
    let cause = findings.find(|one| one.explains_error)?;
    Some((cause.place, cause.sentence(text)))
}

/// The slips that might make a program fail its tests, the likeliest first.
pub fn suspects(text: &Text) -> Vec<Slip> {
    let mut findings = findings(text, None);
    findings.sort_by_key(|one| one.confidence);
    let edited = |old: TextRange, new: &str| {
        [
            text.split_at(old.start()).0,
            new,
            text.split_at(old.end()).1,
        ]
        .concat()
    };
    let slips = findings.iter().filter_map(|finding| {
        Some(Slip {
            confidence: finding.confidence?,
            line: text.place(finding.place.start()).0,
            advice: finding.sentence(text),
            repaired: finding.edit.as_ref().map(|(old, new)| edited(*old, new)),
            is_partial: finding.is_partial,
            controls: (finding.controls.iter())
                .map(|(old, new)| edited(*old, new))
                .collect(),
        })
    });
    slips.take(SLIPS_MAX).collect()
}

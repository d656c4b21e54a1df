//! Compiles a program with the tracer's probes.
//!
//! The probes are inserted after the step checks, so a traced run counts the same steps as an
//! untraced one.

mod expressions;
mod statements;
mod targets;

use std::cell::{Cell, RefCell};

use ruff_text_size::{Ranged as _, TextRange, TextSize};
use rustpython_compiler::ast::{Expr, Mod, Stmt};

use super::probe::{Probe, ProbeId, ProbeKind, Probed, Probes, Scope};
use super::{File, Place};
use crate::compile::instrument::{statement, wrap};
use crate::compile::{self, Code, probes};
use crate::text::Text;
use crate::{CodeError, Source};

pub fn compile(source: Source<'_>, protocol: Option<&str>) -> Result<Probed, CodeError> {
    // Syntax errors are reported as they are without probes.
    Code::read(source)?;
    let probes = RefCell::default();
    let insert = |file, tree: &mut Mod, text: &Text| {
        let inserter = Inserter {
            probes: &probes,
            text,
            file,
            offset: Cell::default(),
            has_continue: Cell::new(false),
            scope: Scope::Global,
            declared: RefCell::default(),
            class: "",
            is_async: false,
        };
        if let Mod::Module(module) = tree {
            inserter.block(&mut module.body, Vec::new());
        }
    };
    let code = Code::compile(
        source,
        Some(&|tree, text| insert(File::Program, tree, text)),
    )?;
    let protocol = protocol.map(|text| {
        compile::probed_protocol(text, &|tree, text| insert(File::Protocol, tree, text))
    });
    Ok(Probed {
        probes: probes.into_inner(),
        program: code.bytecode,
        without_demo: code.without_demo,
        protocol: protocol.transpose()?,
    })
}

/// Inserts the probes of one scope.
#[derive(Clone)]
struct Inserter<'a> {
    probes: &'a RefCell<Probes>,
    text: &'a Text,
    file: File,
    /// Where the current statement or clause begins.
    offset: Cell<TextSize>,
    /// Whether the current loop has a `continue`.
    has_continue: Cell<bool>,
    /// Where variables live, apart from those that are `declared` global or nonlocal.
    scope: Scope,
    declared: RefCell<Vec<(String, Scope)>>,
    /// The name of the enclosing class, if there is one.
    class: &'a str,
    is_async: bool,
}

impl Inserter<'_> {
    fn nested(&self, scope: Scope, is_async: bool) -> Self {
        Self {
            scope,
            is_async,
            declared: RefCell::default(),
            ..self.clone()
        }
    }

    fn line_of(&self, offset: TextSize) -> u32 {
        self.text.file().to_source_code().line_index(offset).get() as u32
    }

    fn place(&self) -> Place {
        Place {
            file: self.file,
            line: self.line_of(self.offset.get()),
        }
    }

    /// Moves on to the statement or the clause that begins here.
    fn begin(&self, offset: TextSize) {
        self.offset.set(offset);
        let place = self.place();
        let statements = &mut self.probes.borrow_mut().statements;
        if let Err(index) = statements.binary_search(&place) {
            statements.insert(index, place);
        }
    }

    /// The source range given to all inserted code. It is empty, so that `stack.rs` can tell probes
    /// from the program's own code.
    fn range(&self) -> TextRange {
        TextRange::empty(self.offset.get())
    }

    /// Some source text, on one line.
    fn source(&self, range: TextRange) -> String {
        let lines: Vec<_> = self.text.part(range).lines().map(str::trim).collect();
        lines.join(" ")
    }

    fn register(&self, kind: ProbeKind) -> ProbeId {
        let all = &mut self.probes.borrow_mut().all;
        all.push(Probe {
            place: self.place(),
            is_async: self.is_async,
            kind,
        });
        all.len() - 1
    }

    /// A probe that evaluates to `value`, or else to `None`.
    fn probe(&self, id: ProbeId, value: Option<Expr>) -> Expr {
        probes::probe(id as u32, value, self.range())
    }

    fn marker(&self, kind: ProbeKind) -> Expr {
        self.probe(self.register(kind), None)
    }

    fn marker_statement(&self, kind: ProbeKind) -> Stmt {
        statement(self.marker(kind))
    }

    /// Passes an expression's value through a new probe.
    fn watch(&self, expr: &mut Expr, kind: ProbeKind) -> ProbeId {
        let id = self.register(kind);
        // A constant is folded into its probe and leaves no instruction of its own, so the probe
        // takes the constant's range.
        let range = if expressions::is_constant(expr) {
            let last = expr.as_tuple_expr().and_then(|tuple| tuple.elts.last());
            last.unwrap_or(expr).range()
        } else {
            TextRange::empty(expr.start())
        };
        wrap(expr, |value| probes::probe(id as u32, Some(value), range));
        id
    }
}

/// Whether this is `...[...]` or `...[None]`, which count a step.
fn is_step(expr: &Expr) -> bool {
    expr.as_subscript_expr().is_some_and(|check| {
        check.value.is_ellipsis_literal_expr()
            && matches!(
                *check.slice,
                Expr::EllipsisLiteral(_) | Expr::NoneLiteral(_)
            )
    })
}

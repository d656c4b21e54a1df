//! Inserts the tracer's probes into statements and their clauses.

use std::mem;

use ruff_text_size::Ranged as _;
use rustpython_compiler::ast::visitor::transformer::{self, Transformer as _};
use rustpython_compiler::ast::{self, Expr, Pattern, Stmt};

use super::{Inserter, is_step};
use crate::compile::instrument::{or, statement, wrap};
use crate::compile::probes::is_declaration;
use crate::corrections::At;
use crate::trace::probe::{Piece, ProbeKind, Scope, Test};

impl Inserter<'_> {
    /// Adds probes to a block. Those of `opening` come first, after its docstring and step check.
    pub(super) fn block(&self, body: &mut Vec<Stmt>, mut opening: Vec<Stmt>) {
        let header = self.offset.get();
        for mut stmt in mem::take(body) {
            self.note_declared(&stmt);
            if is_declaration(&stmt) || stmt.as_expr_stmt().is_some_and(|it| is_step(&it.value)) {
                body.push(stmt);
                continue;
            }
            body.append(&mut opening);
            self.begin(match &stmt {
                Stmt::FunctionDef(function) => function.name.start(),
                Stmt::ClassDef(class) => class.name.start(),
                _ => stmt.start(),
            });
            let mut after = Vec::new();
            match &mut stmt {
                Stmt::For(it) => body.push(self.for_loop(it)),
                Stmt::While(it) => {
                    self.clause_test(&mut it.test);
                    self.block(&mut it.body, Vec::new());
                    self.block(&mut it.orelse, Vec::new());
                }
                other => {
                    body.push(self.marker_statement(ProbeKind::Line));
                    self.statement(other, &mut after);
                }
            }
            body.push(stmt);
            body.append(&mut after);
        }
        body.append(&mut opening);
        self.offset.set(header);
    }

    fn note_declared(&self, stmt: &Stmt) {
        let (names, scope) = match stmt {
            Stmt::Global(it) => (&it.names, Scope::Global),
            Stmt::Nonlocal(it) => (&it.names, Scope::Enclosing),
            _ => return,
        };
        let names = names.iter().map(|name| (name.to_string(), scope));
        self.declared.borrow_mut().extend(names);
    }

    fn statement(&self, stmt: &mut Stmt, after: &mut Vec<Stmt>) {
        match stmt {
            Stmt::FunctionDef(it) => {
                self.visit_parameters(&mut it.parameters);
                let last_line = self.line_of(it.end());
                self.probes
                    .borrow_mut()
                    .functions
                    .push((self.place(), last_line));
                let inner = self.nested(Scope::Local, it.is_async);
                let enter = inner.marker_statement(ProbeKind::Enter { last_line });
                inner.block(&mut it.body, vec![enter]);
            }
            Stmt::ClassDef(it) => {
                let inner = Inserter {
                    class: &it.name,
                    ..self.nested(Scope::Class, false)
                };
                inner.block(&mut it.body, Vec::new());
            }
            Stmt::Assign(it) => {
                self.visit_expr(&mut it.value);
                for target in &mut it.targets {
                    self.target(target, false, after);
                }
            }
            Stmt::AnnAssign(ast::StmtAnnAssign {
                target,
                value: Some(value),
                ..
            }) => {
                self.visit_expr(value);
                self.target(target, false, after);
            }
            Stmt::AugAssign(it) => {
                self.visit_expr(&mut it.value);
                self.target(&mut it.target, true, after);
            }
            Stmt::Delete(it) => {
                for target in &mut it.targets {
                    self.target(target, false, after);
                }
            }
            Stmt::Return(ast::StmtReturn {
                value: Some(value), ..
            }) => {
                self.visit_expr(value);
                self.watch(value, ProbeKind::Return);
            }
            Stmt::If(it) => {
                self.branch(&mut it.test);
                self.block(&mut it.body, Vec::new());
                for clause in &mut it.elif_else_clauses {
                    self.begin(clause.start());
                    if let Some(test) = &mut clause.test {
                        self.clause_test(test);
                    }
                    self.block(&mut clause.body, Vec::new());
                }
            }
            Stmt::With(it) => {
                let mut opening = Vec::new();
                for item in &mut it.items {
                    self.visit_expr(&mut item.context_expr);
                    if let Some(target) = &mut item.optional_vars {
                        self.target(target, false, &mut opening);
                    }
                }
                self.block(&mut it.body, opening);
            }
            Stmt::Assert(it) => self.branch(&mut it.test),
            Stmt::Try(it) => self.try_statement(it),
            Stmt::Match(it) => self.match_statement(it),
            Stmt::Continue(_) => self.has_continue.set(true),
            Stmt::Expr(_) | Stmt::Raise(_) => transformer::walk_stmt(self, stmt),
            _ => {}
        }
    }

    /// Adds probes inside the test of an `elif` or a `while`, because no probe statement can
    /// precede it.
    fn clause_test(&self, test: &mut Expr) {
        self.branch(test);
        wrap(test, |test| or(self.marker(ProbeKind::Line), test));
    }

    /// Returns the probe that goes before the loop.
    fn for_loop(&self, it: &mut ast::StmtFor) -> Stmt {
        let header = self.register(ProbeKind::LoopHeader);
        self.visit_expr(&mut it.iter);
        let mut opening = Vec::new();
        self.target(&mut it.target, false, &mut opening);
        let outer = self.has_continue.replace(false);
        self.block(&mut it.body, opening);
        it.body.push(statement(self.probe(header, None)));
        let mut ending = Vec::new();
        if self.has_continue.replace(outer) {
            it.body
                .insert(0, self.marker_statement(ProbeKind::LoopRound(header)));
            ending.push(self.marker_statement(ProbeKind::LoopRound(header)));
        }
        self.block(&mut it.orelse, ending);
        statement(self.probe(header, None))
    }

    fn try_statement(&self, it: &mut ast::StmtTry) {
        self.block(&mut it.body, Vec::new());
        for ast::ExceptHandler::ExceptHandler(handler) in &mut it.handlers {
            self.begin(handler.start());
            let line = self.marker(ProbeKind::Line);
            let mut opening = Vec::new();
            match &mut handler.type_ {
                Some(class) => wrap(class, |class| or(line, class)),
                None => opening.push(statement(line)),
            }
            opening.push(self.marker_statement(ProbeKind::Catch));
            self.block(&mut handler.body, opening);
        }
        self.block(&mut it.orelse, Vec::new());
        self.block(&mut it.finalbody, Vec::new());
    }

    /// Adds probes to a `match`. A pattern cannot contain a probe, so an extra `case _ if probe:`
    /// goes before each case. It records that the case is being tried, and never matches.
    fn match_statement(&self, it: &mut ast::StmtMatch) {
        self.visit_expr(&mut it.subject);
        let subject = self.watch(&mut it.subject, ProbeKind::Operand);
        for mut case in mem::take(&mut it.cases) {
            self.begin(case.start());
            let range = self.range();
            it.cases.push(ast::MatchCase {
                node_index: Default::default(),
                range,
                pattern: Pattern::MatchAs(ast::PatternMatchAs {
                    node_index: Default::default(),
                    range,
                    pattern: None,
                    name: None,
                }),
                guard: Some(Box::new(self.marker(ProbeKind::Clause))),
                body: vec![At(range).pass()],
            });
            if let Some(guard) = &mut case.guard {
                self.branch(guard);
            }
            let pattern = Piece::Source(self.source(case.pattern.range()));
            let test = Test::Chain(vec![("", Piece::Operand(subject)), ("matches", pattern)]);
            let matched = self.register(ProbeKind::Condition(test));
            let mut opening = vec![statement(self.probe(matched, Some(At(range).truth())))];
            self.captures(&case.pattern, &mut opening);
            self.block(&mut case.body, opening);
            it.cases.push(case);
        }
    }
}

//! Inserts the tracer's probes around whatever is assigned, deleted or changed in place.

use ruff_text_size::Ranged as _;
use rustpython_compiler::ast::visitor::transformer::Transformer as _;
use rustpython_compiler::ast::{self, Expr, Pattern, Stmt};

use super::Inserter;
use crate::compile::instrument::statement;
use crate::corrections::At;
use crate::trace::probe::{Piece, ProbeKind, Scope};

/// Methods that have changed their container only if its length has changed.
const RESIZING_METHODS: &str = "add clear difference_update discard insert intersection_update \
    pop popitem popleft remove setdefault";
/// The other methods that change a container, even if its length stays the same, as when appending
/// to a full deque. The last three belong to a protocol's queues.
const OTHER_MUTATING_METHODS: &str = "append appendleft extend extendleft reverse rotate sort subtract \
    move_to_end symmetric_difference_update update answer expire resize";
/// Functions that change their first argument.
const MUTATING_FUNCTIONS: &str = "heapify heappop heappush heappushpop heapreplace insort \
    insort_left insort_right shuffle";

impl Inserter<'_> {
    pub(super) fn variable(&self, name: &str, is_augmented: bool) -> ProbeKind {
        let declared = self.declared.borrow();
        let declared = declared.iter().find(|(known, _)| known == name);
        let scope = declared.map_or(self.scope, |(_, scope)| *scope);
        ProbeKind::Variable {
            name: name.into(),
            scope,
            is_augmented,
        }
    }

    fn read_back(&self, name: &str, is_augmented: bool, after: &mut Vec<Stmt>) {
        // Skip class variables, because a metaclass could notice that its namespace is read.
        if self.scope != Scope::Class && name != "_" {
            let id = self.register(self.variable(name, is_augmented));
            after.push(statement(self.probe(id, Some(At(self.range()).load(name)))));
        }
    }

    /// Adds probes to a target, and to `after` those that must follow its statement.
    pub(super) fn target(&self, target: &mut Expr, is_augmented: bool, after: &mut Vec<Stmt>) {
        let done = match target {
            Expr::Name(name) if name.ctx.is_store() => {
                return self.read_back(&name.id, is_augmented, after);
            }
            Expr::Starred(it) => return self.target(&mut it.value, false, after),
            Expr::Tuple(ast::ExprTuple { elts, .. }) | Expr::List(ast::ExprList { elts, .. }) => {
                return elts
                    .iter_mut()
                    .for_each(|part| self.target(part, false, after));
            }
            Expr::Attribute(it) => {
                let target = self.path(&mut it.value);
                let name = self.mangled(&it.attr).into();
                let owner = self.watch(&mut it.value, ProbeKind::Owner(Some(name)));
                ProbeKind::Stored { owner, target }
            }
            Expr::Subscript(it) if it.ctx.is_del() || it.slice.is_slice_expr() => {
                self.visit_expr(&mut it.slice);
                self.mutation(&mut it.value, it.ctx.is_del())
            }
            Expr::Subscript(it) => {
                let target = self.path(&mut it.value);
                let owner = self.watch(&mut it.value, ProbeKind::Owner(None));
                self.visit_expr(&mut it.slice);
                self.watch(
                    &mut it.slice,
                    ProbeKind::Key {
                        owner,
                        is_attribute: false,
                    },
                );
                ProbeKind::Stored { owner, target }
            }
            _ => return,
        };
        after.push(self.marker_statement(done));
    }

    /// The name under which Python stores an attribute such as `self.__count`.
    fn mangled(&self, name: &str) -> String {
        let class = self.class.trim_start_matches('_');
        if name.starts_with("__") && !name.ends_with("__") && !class.is_empty() {
            format!("_{class}{name}")
        } else {
            name.to_owned()
        }
    }

    /// Adds probes to an expression, and gives its text with a gap for each index.
    fn path(&self, expr: &mut Expr) -> Vec<Piece> {
        match expr {
            Expr::Attribute(it) => {
                let mut path = self.path(&mut it.value);
                path.push(Piece::Source(format!(".{}", it.attr)));
                path
            }
            Expr::Subscript(it)
                if !it.slice.is_slice_expr() && !it.value.is_ellipsis_literal_expr() =>
            {
                let mut path = self.path(&mut it.value);
                let index = self.operand(&mut it.slice);
                path.extend([Piece::Source("[".into()), index, Piece::Source("]".into())]);
                path
            }
            _ => {
                let source = self.source(expr.range());
                self.visit_expr(expr);
                vec![Piece::Source(source)]
            }
        }
    }

    fn mutation(&self, container: &mut Expr, resizes: bool) -> ProbeKind {
        let target = self.path(container);
        let container = self.watch(container, ProbeKind::Container);
        ProbeKind::Mutated {
            container,
            target,
            resizes,
        }
    }

    /// If a call may change a container, adds its probes and gives the one that must follow it.
    pub(super) fn mutating_call(&self, call: &mut ast::ExprCall) -> Option<ProbeKind> {
        let (name, receiver) = match &mut *call.func {
            Expr::Attribute(method) => (method.attr.as_str(), Some(&mut *method.value)),
            Expr::Name(function) => (function.id.as_str(), None),
            _ => return None,
        };
        if let ("setattr", [object, name, value]) = (name, &mut *call.arguments.args)
            && !object.is_starred_expr()
            && !name.is_starred_expr()
        {
            let target = self.path(object);
            let owner = self.watch(object, ProbeKind::Owner(None));
            self.visit_expr(name);
            self.watch(
                name,
                ProbeKind::Key {
                    owner,
                    is_attribute: true,
                },
            );
            self.visit_expr(value);
            return Some(ProbeKind::Stored { owner, target });
        }
        let is_among = |names: &str| names.split(' ').any(|known| known == name);
        if is_among(MUTATING_FUNCTIONS) {
            let (first, others) = call.arguments.args.split_first_mut()?;
            return (!first.is_starred_expr()).then(|| {
                others.iter_mut().for_each(|other| self.visit_expr(other));
                (call.arguments.keywords.iter_mut()).for_each(|other| self.visit_keyword(other));
                self.mutation(first, false)
            });
        }
        // Skip `super().method(...)`. The compiler treats `super().method` as one expression, so a
        // probe cannot go around its receiver.
        let receiver = receiver.filter(|it| !self.text.part(it.range()).starts_with("super("))?;
        let resizes = is_among(RESIZING_METHODS);
        (resizes || is_among(OTHER_MUTATING_METHODS)).then(|| {
            self.visit_arguments(&mut call.arguments);
            self.mutation(receiver, resizes)
        })
    }

    /// Adds a probe for each variable that a pattern binds.
    pub(super) fn captures(&self, pattern: &Pattern, after: &mut Vec<Stmt>) {
        let (parts, name): (Vec<&Pattern>, _) = match pattern {
            Pattern::MatchAs(it) => (it.pattern.as_deref().into_iter().collect(), &it.name),
            Pattern::MatchStar(it) => (Vec::new(), &it.name),
            Pattern::MatchMapping(it) => (it.patterns.iter().collect(), &it.rest),
            Pattern::MatchSequence(it) => (it.patterns.iter().collect(), &None),
            // All alternatives bind the same names.
            Pattern::MatchOr(it) => (vec![&it.patterns[0]], &None),
            Pattern::MatchClass(it) => {
                let named = it.arguments.keywords.iter().map(|keyword| &keyword.pattern);
                (it.arguments.patterns.iter().chain(named).collect(), &None)
            }
            Pattern::MatchValue(_) | Pattern::MatchSingleton(_) => return,
        };
        parts.iter().for_each(|part| self.captures(part, after));
        if let Some(name) = name {
            self.read_back(name, false, after);
        }
    }
}

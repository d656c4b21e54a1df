//! Keeps programs running that were written for Starlark, the engine of earlier releases.
//!
//! Links and drafts do not say which language they are in, so we decide from the text. In Starlark,
//! `zip`, `keys()` and their like return lists; here they are wrapped in `[*…]` where that matters.

use std::collections::BTreeMap;

use ruff_text_size::{Ranged as _, TextRange};
use rustpython_compiler::ast::visitor::transformer::{self, Transformer};
use rustpython_compiler::ast::visitor::{self, Visitor};
use rustpython_compiler::ast::{self, CmpOp, Expr, Mod, Operator, Stmt};

use super::Names;
use super::imports::imports_simulator;
use super::instrument::wrap;

/// Which language a program is in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialect {
    /// It uses something that Starlark did not have.
    Python,
    /// It could be either. It runs as Python, but code that Python would reject keeps its Starlark
    /// meaning.
    Either,
    /// It is a `.star` file, or uses something that only Starlark had.
    Starlark,
}

/// Built-ins that only Starlark programs use without an import.
const STARLARK_BUILTINS: [&str; 5] = ["choice", "fail", "randint", "random", "struct"];
/// Common built-ins of Python that Starlark lacked.
const PYTHON_BUILTINS: &str = "bin bytearray callable divmod format frozenset hex id isinstance iter \
    next object oct set setattr slice vars";
const ITERATORS: [&str; 5] = ["enumerate", "filter", "map", "reversed", "zip"];
const VIEWS: [&str; 3] = ["items", "keys", "values"];
/// Built-ins that accept an iterator as well as a list.
const CONSUMERS: &str =
    "all any bool dict enumerate filter list map max min print repr sorted str sum tuple zip";

/// Finds a program's dialect, and adapts its tree.
pub fn adapt(tree: &mut Mod, names: &Names, file_name: &str) -> Dialect {
    let Mod::Module(module) = tree else {
        return Dialect::Python;
    };
    let mut survey = Survey {
        names,
        has_python_feature: PYTHON_BUILTINS
            .split_whitespace()
            .any(|name| names.uses(name)),
        has_starlark_feature: file_name.ends_with(".star")
            || STARLARK_BUILTINS.iter().any(|name| names.uses(name)),
        lazy: Vec::new(),
        assigned: Vec::new(),
        consumer_uses: BTreeMap::new(),
        len_uses: BTreeMap::new(),
    };
    survey.visit_body(&module.body);
    if survey.has_python_feature {
        return Dialect::Python;
    }
    let (dialect, lazy) = if survey.has_starlark_feature {
        (Dialect::Starlark, Vec::new())
    } else {
        (Dialect::Either, survey.lazy())
    };
    Eager { names, lazy }.visit_body(&mut module.body);
    dialect
}

/// The kind of lazy value that an expression gives in Python, where Starlark gave a list.
#[derive(Clone, Copy, PartialEq)]
enum Lazy {
    Iterator,
    View,
}

fn lazy_kind(expr: &Expr, names: &Names) -> Option<Lazy> {
    match expr {
        Expr::Generator(_) => Some(Lazy::Iterator),
        Expr::Call(call) => match &*call.func {
            Expr::Attribute(method) if call.arguments.is_empty() => {
                VIEWS.contains(&method.attr.as_str()).then_some(Lazy::View)
            }
            _ => ITERATORS
                .contains(&builtin(expr, names)?)
                .then_some(Lazy::Iterator),
        },
        _ => None,
    }
}

/// The name of the built-in that an expression calls.
fn builtin<'a>(expr: &'a Expr, names: &Names) -> Option<&'a str> {
    let name = expr.as_call_expr()?.func.as_name_expr()?.id.as_str();
    (!names.bound.contains(name)).then_some(name)
}

/// Looks for signs of either language, and for iterators and views that Python can use as they are.
struct Survey<'a> {
    names: &'a Names,
    has_python_feature: bool,
    has_starlark_feature: bool,
    lazy: Vec<TextRange>,
    /// Iterators and views that are assigned to a variable.
    assigned: Vec<(String, Lazy, TextRange)>,
    /// How often each variable is passed to one of [`CONSUMERS`], and to `len`.
    consumer_uses: BTreeMap<String, usize>,
    len_uses: BTreeMap<String, usize>,
}

impl Survey<'_> {
    fn lazy(mut self) -> Vec<TextRange> {
        for (name, kind, range) in &self.assigned {
            let count = |uses: &BTreeMap<String, usize>| uses.get(name).copied().unwrap_or(0);
            let len_uses = if *kind == Lazy::View {
                count(&self.len_uses)
            } else {
                0
            };
            if count(&self.consumer_uses) + len_uses == self.names.reads(name) {
                self.lazy.push(*range);
            }
        }
        self.lazy
    }

    fn call(&mut self, function: &str, arguments: &[Expr]) {
        let consumes = CONSUMERS.split_whitespace().any(|name| name == function);
        for argument in arguments {
            let uses = match function {
                "len" => &mut self.len_uses,
                _ if consumes => &mut self.consumer_uses,
                _ => return,
            };
            match argument {
                Expr::Name(name) => *uses.entry(name.id.to_string()).or_default() += 1,
                _ if consumes => self.lazy.push(argument.range()),
                _ => {}
            }
        }
    }

    fn compare(&mut self, compare: &ast::ExprCompare) {
        let is_identity = |op: &CmpOp| matches!(op, CmpOp::Is | CmpOp::IsNot);
        self.has_python_feature |= compare.ops.len() > 1 || compare.ops.iter().any(is_identity);
        let (left, right) = (&*compare.left, &compare.comparators[0]);
        let is_type_name = |expr: &Expr| match expr {
            Expr::List(list) => list.elts.iter().any(Expr::is_string_literal_expr),
            Expr::Tuple(tuple) => tuple.elts.iter().any(Expr::is_string_literal_expr),
            _ => expr.is_string_literal_expr(),
        };
        self.has_starlark_feature |=
            builtin(left, self.names) == Some("type") && is_type_name(right);
        let is_view = |expr| lazy_kind(expr, self.names) == Some(Lazy::View);
        if is_view(left) && is_view(right) {
            self.lazy.extend([left.range(), right.range()]);
        }
    }
}

impl Visitor<'_> for Survey<'_> {
    fn visit_stmt(&mut self, stmt: &Stmt) {
        match stmt {
            Stmt::Assign(it) => {
                self.has_python_feature |= it.targets.len() > 1;
                if let (Expr::Name(name), Some(kind)) =
                    (&it.targets[0], lazy_kind(&it.value, self.names))
                {
                    self.assigned
                        .push((name.id.to_string(), kind, it.value.range()));
                }
            }
            // Only an iterator stays lazy in a `for`. A dict view such as `d.keys()` is copied to a
            // list, because Starlark programs delete keys while they loop over it.
            Stmt::For(it) => {
                self.has_python_feature |= !it.orelse.is_empty();
                if lazy_kind(&it.iter, self.names) == Some(Lazy::Iterator) {
                    self.lazy.push(it.iter.range());
                }
            }
            Stmt::FunctionDef(it) => {
                self.has_python_feature |= it.is_async || !it.decorator_list.is_empty()
            }
            Stmt::AnnAssign(_) | Stmt::AugAssign(_) | Stmt::Expr(_) | Stmt::If(_) => {}
            Stmt::Break(_) | Stmt::Continue(_) | Stmt::Pass(_) | Stmt::Return(_) => {}
            _ => self.has_python_feature |= !imports_simulator(stmt),
        }
        visitor::walk_stmt(self, stmt);
    }

    fn visit_annotation(&mut self, _: &Expr) {}

    fn visit_expr(&mut self, expr: &Expr) {
        match expr {
            Expr::Named(_) | Expr::Set(_) | Expr::SetComp(_) => self.has_python_feature = true,
            Expr::Yield(_) | Expr::YieldFrom(_) => self.has_python_feature = true,
            Expr::Attribute(it) => {
                self.has_starlark_feature |= matches!(&*it.attr, "elems" | "codepoints")
            }
            Expr::Compare(it) => self.compare(it),
            Expr::BinOp(it) => {
                self.has_python_feature |= it.op == Operator::Pow;
                // Leave the operands lazy, because dict views support set operators such as `&` and
                // `-`, which lists do not.
                if !matches!(it.op, Operator::Add | Operator::Mult) {
                    self.lazy.extend([it.left.range(), it.right.range()]);
                }
            }
            Expr::Call(it) => {
                if let Some(function) = builtin(expr, self.names) {
                    self.call(function, &it.arguments.args);
                }
            }
            _ => {}
        }
        visitor::walk_expr(self, expr);
    }
}

/// Turns iterators and views into lists, except those at the ranges in `lazy`.
struct Eager<'a> {
    names: &'a Names,
    lazy: Vec<TextRange>,
}

impl Transformer for Eager<'_> {
    fn visit_expr(&self, expr: &mut Expr) {
        transformer::walk_expr(self, expr);
        let range = expr.range();
        if lazy_kind(expr, self.names).is_none() || self.lazy.contains(&range) {
            return;
        }
        wrap(expr, |value| {
            let items = Expr::Starred(ast::ExprStarred {
                node_index: Default::default(),
                range,
                value: Box::new(value),
                ctx: ast::ExprContext::Load,
            });
            Expr::List(ast::ExprList {
                node_index: Default::default(),
                range,
                elts: vec![items],
                ctx: ast::ExprContext::Load,
            })
        });
    }
}

//! Callbacks that are called instead of passed. The error that follows, often a `RecursionError`,
//! is far from the cause, which only the syntax tree shows.

use ruff_text_size::{Ranged as _, TextRange};
use rustpython_compiler::ast::visitor::{self, Visitor};
use rustpython_compiler::ast::{Expr, ExprCall, Mod, Stmt, StmtFunctionDef};

use crate::compile::Names;
use crate::error::{CodeError, Kind};
use crate::text::Text;

/// Methods of `Node`, and of timers and collections, that never return a function.
const NODE_METHODS: &str = "after broadcast call every log record reply send sleep spawn";
const OTHER_METHODS: &str = "add append cancel clear discard extend remove restart update";
/// The callbacks of `Node.call`.
const CALLBACKS: [&str; 2] = ["on_reply", "on_timeout"];
/// A longer call is not repeated in the advice.
const QUOTED_CHARS_MAX: usize = 60;

/// A program's slips. They only explain errors: a program that runs in spite of one is left alone.
pub fn find_slips(tree: &Mod, names: &Names, text: &Text) -> Vec<CodeError> {
    let has_nodes =
        (names.imports.iter()).any(|(name, _)| name == "faultline" || name == "protocol");
    let (Mod::Module(module), true) = (tree, has_nodes) else {
        return Vec::new();
    };
    let program = Program {
        text,
        parts: Parts::of(&module.body, true),
    };
    let slips = program
        .parts
        .calls()
        .filter_map(|call| program.called_callback(call));
    slips
        .map(|(place, message)| text.fault(Kind::Runtime, place, message))
        .collect()
}

/// Gives an error the place and the words of the slip that has caused it, if one has.
pub fn blame_slip(fault: CodeError, slips: &[CodeError]) -> CodeError {
    let is_symptom = ["RecursionError", "rather than passed"]
        .iter()
        .any(|words| fault.message.contains(words));
    // Too deep a call fails as it enters its function, so the slip is then in the caller.
    let caller = fault.trace.last().map(|call| call.line);
    let is_there = |slip: &&CodeError| {
        slip.line <= fault.end_line && fault.line <= slip.end_line
            || caller.is_some_and(|line| (slip.line..=slip.end_line).contains(&line))
    };
    if let Some(slip) = slips.iter().find(is_there).filter(|_| is_symptom) {
        return CodeError {
            kind: fault.kind,
            trace: fault.trace,
            printed: fault.printed,
            ..slip.clone()
        };
    }
    fault
}

type Slip = (TextRange, String);

/// The statements and expressions of a block, at any depth.
#[derive(Default)]
struct Parts<'a> {
    enters_functions: bool,
    functions: Vec<&'a StmtFunctionDef>,
    statements: Vec<&'a Stmt>,
    expressions: Vec<&'a Expr>,
}

impl<'a> Parts<'a> {
    fn of(body: &'a [Stmt], enters_functions: bool) -> Self {
        let mut parts = Self {
            enters_functions,
            ..Self::default()
        };
        parts.visit_body(body);
        parts
    }

    fn calls(&self) -> impl Iterator<Item = &'a ExprCall> {
        self.expressions.iter().filter_map(|one| one.as_call_expr())
    }
}

impl<'a> Visitor<'a> for Parts<'a> {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        self.statements.push(stmt);
        self.functions.extend(stmt.as_function_def_stmt());
        if self.enters_functions || !stmt.is_function_def_stmt() {
            visitor::walk_stmt(self, stmt);
        }
    }

    fn visit_expr(&mut self, expr: &'a Expr) {
        self.expressions.push(expr);
        visitor::walk_expr(self, expr);
    }
}

struct Program<'a> {
    text: &'a Text,
    parts: Parts<'a>,
}

impl Program<'_> {
    fn definitions(&self, name: &str) -> impl Iterator<Item = &&StmtFunctionDef> {
        let functions = self.parts.functions.iter();
        functions.filter(move |function| function.name.as_str() == name)
    }

    /// Whether a variable, a parameter or an attribute has this name, and so could hold anything.
    fn is_assigned(&self, name: &str, is_attribute: bool) -> bool {
        let is_parameter = |function: &&StmtFunctionDef| function.parameters.includes(name);
        let is_target = |expression: &&Expr| match expression {
            Expr::Attribute(it) => is_attribute && it.ctx.is_store() && it.attr.as_str() == name,
            Expr::Name(it) => !is_attribute && it.ctx.is_store() && it.id == name,
            _ => false,
        };
        self.parts.expressions.iter().any(is_target)
            || !is_attribute && self.parts.functions.iter().any(is_parameter)
    }

    /// The name of the method of `Node` that is called, unless the program has one of its own.
    fn node_method<'a>(&self, call: &'a ExprCall) -> Option<&'a str> {
        own_method(call).filter(|name| {
            is_among(name, NODE_METHODS)
                && self.definitions(name).next().is_none()
                && !self.is_assigned(name, true)
        })
    }

    /// Whether a call certainly gives something other than a function.
    fn gives_no_function(&self, call: &ExprCall) -> bool {
        let (name, is_attribute) = match &*call.func {
            Expr::Attribute(it) => (it.attr.as_str(), true),
            Expr::Name(it) => (it.id.as_str(), false),
            _ => return false,
        };
        let mut definitions = self.definitions(name).peekable();
        match definitions.peek() {
            _ if self.is_assigned(name, is_attribute) => false,
            Some(_) if is_attribute && own_method(call).is_none() => false,
            Some(_) => definitions.all(|function| self.returns_no_function(function)),
            None if is_attribute => {
                self.node_method(call).is_some() || is_among(name, OTHER_METHODS)
            }
            None => name == "print",
        }
    }

    fn returns_no_function(&self, function: &StmtFunctionDef) -> bool {
        let body = Parts::of(&function.body, false);
        let returns = body
            .statements
            .iter()
            .filter_map(|one| one.as_return_stmt());
        let is_plain = |value: &Expr| match value {
            Expr::Call(call) => self.node_method(call).is_some(),
            _ => value.is_literal_expr(),
        };
        function.decorator_list.is_empty()
            && (function.is_async || returns.filter_map(|it| it.value.as_deref()).all(is_plain))
    }

    /// `on_timeout=self.retry(msg)`, or `self.after(1, self.flush())`.
    fn called_callback(&self, call: &ExprCall) -> Option<Slip> {
        let keywords: &[&str] = match self.node_method(call)? {
            "call" => &CALLBACKS,
            "after" | "every" => &["callback"],
            _ => return None,
        };
        keywords.iter().find_map(|keyword| {
            let given = match *keyword {
                "callback" => call.arguments.find_argument_value(keyword, 1)?,
                _ => &call.arguments.find_keyword(keyword)?.value,
            };
            let given = given
                .as_call_expr()
                .filter(|given| self.gives_no_function(given))?;
            let function = self.text.part(given.func.range());
            let whole = Some(self.text.part(given.range()))
                .filter(|whole| whole.chars().count() <= QUOTED_CHARS_MAX && !whole.contains('\n'))
                .map_or_else(|| format!("{function}(...)"), str::to_owned);
            let remedy = match *keyword {
                "on_reply" => format!("Write on_reply=lambda reply: {whole}"),
                _ if given.arguments.is_empty() => format!("Pass it without (): {function}"),
                "on_timeout" => format!("Write on_timeout=lambda: {whole}"),
                _ => format!("Write lambda: {whole}"),
            };
            let slip = format!(
                "the callback {function} is called here rather than passed, so it would run at once"
            );
            Some((given.range(), format!("{slip}. {remedy}")))
        })
    }
}

fn is_among(name: &str, names: &str) -> bool {
    names.split(' ').any(|one| one == name)
}

/// The name in `self.name(...)`.
fn own_method(call: &ExprCall) -> Option<&str> {
    let method = call.func.as_attribute_expr()?;
    (method.value.as_name_expr()?.id == "self").then_some(method.attr.as_str())
}

//! The names that a program binds and reads, found without running it.

use std::collections::BTreeSet;

use ruff_text_size::TextRange;
use rustpython_compiler::ast::visitor::{self, Visitor};
use rustpython_compiler::ast::{self, Expr, Identifier, Mod, Pattern, Stmt};

/// The functions that `faultline.py` supplies for a subclass of `Node`.
const HANDLERS: [&str; 3] = ["on_message", "on_start", "on_timer"];

/// A program's names. Scopes are not told apart, so a name bound anywhere counts as known.
#[derive(Default)]
pub struct Names {
    /// The names bound outside functions and classes, each with the place of its last binding.
    pub global: Vec<(String, TextRange)>,
    pub bound: BTreeSet<String>,
    read: Vec<(String, TextRange)>,
    /// The modules that the program imports, except those whose import is deferred, meaning that it
    /// fails only when an imported name is used.
    pub imports: Vec<(String, TextRange)>,
    /// The source ranges of the program's [demo](super::demo): its `if __name__ == "__main__":`
    /// blocks.
    pub demo: Vec<TextRange>,
    /// Whether the program may bind names that static analysis cannot see, or expects some to be
    /// missing.
    pub is_dynamic: bool,
    /// The name of its last subclass of `Node`.
    node_class: Option<TextRange>,
    depth: usize,
}

impl Names {
    pub fn of(tree: &Mod) -> Self {
        let mut names = Self::default();
        if let Mod::Module(module) = tree {
            names.visit_body(&module.body);
            names.demo = super::demo::places(&module.body);
            let is_deferred = super::imports::deferred(&module.body);
            names.imports.retain(|(name, _)| !is_deferred(name));
        }
        names.is_dynamic |= names.uses("globals") || names.uses("exec");
        if let Some(class) = names.node_class
            && names.imports.iter().any(|(name, _)| name == "faultline")
            && names.place(HANDLERS[0]).is_none()
        {
            names
                .global
                .extend(HANDLERS.map(|name| (name.into(), class)));
        }
        names
    }

    /// Where a global name is bound.
    pub fn place(&self, name: &str) -> Option<TextRange> {
        let found = self.global.iter().find(|(known, _)| known == name);
        found.map(|(_, range)| *range)
    }

    /// The uses of names that the program binds nowhere: built-ins and mistakes.
    pub fn free(&self) -> impl Iterator<Item = (&str, TextRange)> {
        let read = self
            .read
            .iter()
            .map(|(name, range)| (name.as_str(), *range));
        read.filter(|(name, _)| !self.bound.contains(*name))
    }

    /// Whether the program uses the built-in of this name.
    pub fn uses(&self, builtin: &str) -> bool {
        self.free().any(|(name, _)| name == builtin)
    }

    /// How often a name is read.
    pub fn reads(&self, name: &str) -> usize {
        self.read.iter().filter(|(read, _)| read == name).count()
    }

    fn bind(&mut self, name: &str, range: TextRange) {
        self.bound.insert(name.to_owned());
        if self.depth == 0 {
            self.global.retain(|(known, _)| known != name);
            self.global.push((name.to_owned(), range));
        }
    }

    fn bind_if_some(&mut self, name: Option<&Identifier>) {
        if let Some(name) = name {
            self.bind(name, name.range);
        }
    }

    fn nested(&mut self, walk: impl FnOnce(&mut Self)) {
        self.depth += 1;
        walk(self);
        self.depth -= 1;
    }
}

impl Visitor<'_> for Names {
    fn visit_stmt(&mut self, stmt: &Stmt) {
        match stmt {
            Stmt::FunctionDef(it) => self.bind_if_some(Some(&it.name)),
            Stmt::ClassDef(it) => {
                self.bind_if_some(Some(&it.name));
                if it.bases().iter().any(is_node) {
                    self.node_class = Some(it.name.range);
                }
            }
            Stmt::Import(it) => {
                let imported = |alias: &ast::Alias| (alias.name.to_string(), alias.range);
                self.imports.extend(it.names.iter().map(imported));
            }
            Stmt::ImportFrom(it) => {
                let imported = |module: &Identifier| (module.to_string(), module.range);
                self.imports.extend(it.module.iter().map(imported));
            }
            _ => {}
        }
        match stmt {
            Stmt::FunctionDef(_) | Stmt::ClassDef(_) => {
                self.nested(|names| visitor::walk_stmt(names, stmt));
            }
            // An import of `simulator` binds nothing; see `imports.rs`.
            _ if super::imports::imports_simulator(stmt) => {}
            _ => visitor::walk_stmt(self, stmt),
        }
    }

    fn visit_expr(&mut self, expr: &Expr) {
        match expr {
            Expr::Name(name) if name.ctx.is_store() => self.bind(&name.id, name.range),
            Expr::Name(name) => self.read.push((name.id.to_string(), name.range)),
            Expr::Lambda(_)
            | Expr::ListComp(_)
            | Expr::SetComp(_)
            | Expr::DictComp(_)
            | Expr::Generator(_) => self.nested(|names| visitor::walk_expr(names, expr)),
            _ => visitor::walk_expr(self, expr),
        }
    }

    // Annotations are not evaluated.
    fn visit_annotation(&mut self, _: &Expr) {}

    fn visit_alias(&mut self, alias: &ast::Alias) {
        let name = alias.asname.as_ref().unwrap_or(&alias.name);
        self.is_dynamic |= name == "*";
        self.bind(name.split('.').next().unwrap_or(name), name.range);
    }

    fn visit_parameter(&mut self, parameter: &ast::Parameter) {
        self.bind_if_some(Some(&parameter.name));
    }

    fn visit_type_param(&mut self, parameter: &ast::TypeParam) {
        self.bind_if_some(Some(parameter.name()));
    }

    fn visit_except_handler(&mut self, handler: &ast::ExceptHandler) {
        let ast::ExceptHandler::ExceptHandler(it) = handler;
        self.bind_if_some(it.name.as_ref());
        if let Some(Expr::Name(caught)) = it.type_.as_deref() {
            let expected = ["NameError", "ImportError", "ModuleNotFoundError"];
            self.is_dynamic |= expected.contains(&caught.id.as_str());
        }
        visitor::walk_except_handler(self, handler);
    }

    fn visit_pattern(&mut self, pattern: &Pattern) {
        self.bind_if_some(match pattern {
            Pattern::MatchAs(it) => it.name.as_ref(),
            Pattern::MatchStar(it) => it.name.as_ref(),
            Pattern::MatchMapping(it) => it.rest.as_ref(),
            _ => None,
        });
        visitor::walk_pattern(self, pattern);
    }
}

fn is_node(base: &Expr) -> bool {
    match base {
        Expr::Name(name) => name.id == "Node",
        Expr::Attribute(attribute) => &attribute.attr == "Node",
        _ => false,
    }
}

//! Marks the imports that a program may not make.
//!
//! The library and the VM import further modules on a program's behalf, so the importer cannot
//! apply the list itself. A marked import fails when it runs, which lets a program catch it.

use rustpython_compiler::ast::visitor::transformer::{self, Transformer};
use rustpython_compiler::ast::{self, Identifier, Mod, Stmt};

use crate::vm::import::{DENIED, is_available};

pub fn restrict(tree: &mut Mod) {
    if let Mod::Module(module) = tree {
        Restrict.visit_body(&mut module.body);
    }
}

/// Whether this is `import simulator` or `from simulator import …`. The guides' scripts begin with
/// it, and what it would import is built in.
pub fn imports_simulator(stmt: &Stmt) -> bool {
    match stmt {
        Stmt::Import(it) => it.names.iter().all(|alias| &alias.name == "simulator"),
        Stmt::ImportFrom(it) => it.module.as_ref().is_some_and(|name| name == "simulator"),
        _ => false,
    }
}

struct Restrict;

impl Transformer for Restrict {
    fn visit_stmt(&self, stmt: &mut Stmt) {
        let mark = |name: &mut Identifier| {
            if !is_available(name) {
                name.id = format!("{DENIED}{name}").into();
            }
        };
        if imports_simulator(stmt) {
            *stmt = Stmt::Pass(ast::StmtPass {
                node_index: Default::default(),
                range: ruff_text_size::Ranged::range(stmt),
            });
        }
        match stmt {
            Stmt::Import(it) => it.names.iter_mut().for_each(|alias| mark(&mut alias.name)),
            Stmt::ImportFrom(it) => {
                it.level = 0;
                it.module.iter_mut().for_each(mark);
            }
            _ => transformer::walk_stmt(self, stmt),
        }
    }
}

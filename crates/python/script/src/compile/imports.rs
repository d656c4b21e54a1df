//! Marks the imports that a program may not make.
//!
//! The importer cannot enforce the list of allowed modules itself, because the library and the VM
//! import further modules on a program's behalf. A marked import fails only when it runs, which
//! lets a program catch the error.

use rustpython_compiler::ast::visitor::transformer::{self, Transformer};
use rustpython_compiler::ast::{self, Identifier, Mod, Stmt};

use super::demo;
use crate::vm::import::{DEFERRED, DENIED, PROGRAMS_SYS, is_available};

/// Modules that programs pasted from elsewhere tend to import only for their tests or their *demo*,
/// which is the code under `if __name__ == "__main__":`.
const DEMO_ONLY_MODULES: &str = "argparse csv datetime doctest io matplotlib os pathlib pytest statistics timeit traceback unittest";

/// Returns a predicate for the modules whose import is *deferred*: it fails only when the imported
/// name is used. These are unavailable modules, imported at the top level, that perhaps only a demo
/// needs.
pub fn deferred(body: &[Stmt]) -> impl Fn(&str) -> bool + use<> {
    let has_demo = !demo::places(body).is_empty();
    move |module| {
        let package = module.split('.').next();
        let is_for_demos = DEMO_ONLY_MODULES
            .split(' ')
            .any(|name| Some(name) == package);
        !is_available(module) && module != "simulator" && (has_demo || is_for_demos)
    }
}

/// Marks the [deferred] imports.
pub fn defer(tree: &mut Mod) {
    let Mod::Module(module) = tree else {
        return;
    };
    let is_deferred = deferred(&module.body);
    // Keep only the top-level package, because the compiler would look up each part of a dotted
    // name.
    let package = |name: &Identifier| name.split('.').next().unwrap_or_default().to_owned();
    let mark = |name: &mut Identifier| name.id = format!("{DEFERRED}{}", package(name)).into();
    for stmt in &mut module.body {
        match stmt {
            Stmt::Import(it) => {
                for alias in it.names.iter_mut().filter(|it| is_deferred(&it.name)) {
                    let bound = Identifier::new(package(&alias.name), alias.name.range);
                    alias.asname.get_or_insert(bound);
                    mark(&mut alias.name);
                }
            }
            Stmt::ImportFrom(it) if it.names.iter().all(|alias| &alias.name != "*") => {
                let module = it.module.iter_mut();
                module.filter(|name| is_deferred(name)).for_each(mark);
            }
            _ => {}
        }
    }
}

pub fn restrict(tree: &mut Mod) {
    if let Mod::Module(module) = tree {
        Restrict.visit_body(&mut module.body);
    }
}

/// Whether this is `import simulator` or `from simulator import …`. The guides' scripts begin with
/// such an import, but the names that it would provide are already built in.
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
            if name.as_str() == "sys" {
                name.id = PROGRAMS_SYS.into();
            } else if !is_available(name) && !name.starts_with(DEFERRED) {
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
            Stmt::Import(it) => {
                for alias in &mut it.names {
                    if alias.name.as_str() == "sys" {
                        alias.asname.get_or_insert(alias.name.clone());
                    }
                    mark(&mut alias.name);
                }
            }
            Stmt::ImportFrom(it) => {
                it.level = 0;
                it.module.iter_mut().for_each(mark);
            }
            _ => transformer::walk_stmt(self, stmt),
        }
    }
}

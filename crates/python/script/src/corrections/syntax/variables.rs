//! Renames the variables of comprehensions.
//!
//! The compiler merges these with the variables of the enclosing function, where they get mixed up
//! with others of the same name. So each gets a name of its own.

use std::collections::BTreeMap;

use rustpython_compiler::ast::Expr;
use rustpython_compiler::ast::visitor::transformer::{self, Transformer};

use super::comprehensions::parts;
use super::search::{has_reflection, is_comprehension};

/// Renames an expression's variables, if it is a comprehension. Nested comprehensions must have
/// been renamed already.
pub fn make_unique(expr: &mut Expr, suffix: impl Fn() -> String) {
    if !is_comprehension(expr) || has_reflection(expr) {
        return;
    }
    let Some((values, clauses)) = parts(expr) else {
        return;
    };
    let mut names = Vec::new();
    (clauses.iter()).for_each(|clause| add_targets(&clause.target, &mut names));
    let suffix = suffix();
    let renamed = |name: &&str| (name.to_string(), format!("{name}{suffix}"));
    let rename = Rename(names.iter().map(renamed).collect());
    for (index, clause) in clauses.iter_mut().enumerate() {
        rename.visit_expr(&mut clause.target);
        // The first iterable belongs to the enclosing scope.
        if index > 0 {
            rename.visit_expr(&mut clause.iter);
        }
        (clause.ifs.iter_mut()).for_each(|test| rename.visit_expr(test));
    }
    (values.into_iter()).for_each(|value| rename.visit_expr(value));
}

fn add_targets<'a>(target: &'a Expr, names: &mut Vec<&'a str>) {
    match target {
        Expr::Name(it) => names.push(&it.id),
        Expr::Starred(it) => add_targets(&it.value, names),
        Expr::Tuple(it) => it.iter().for_each(|part| add_targets(part, names)),
        Expr::List(it) => it.iter().for_each(|part| add_targets(part, names)),
        _ => {}
    }
}

/// The new name for each old one.
struct Rename(BTreeMap<String, String>);

impl Transformer for Rename {
    fn visit_expr(&self, expr: &mut Expr) {
        match expr {
            Expr::Name(name) => {
                if let Some(new) = self.0.get(name.id.as_str()) {
                    name.id = new.as_str().into();
                }
            }
            Expr::Lambda(lambda) => {
                let mut visible = self.0.clone();
                if let Some(parameters) = &mut lambda.parameters {
                    self.visit_parameters(parameters);
                    visible.retain(|name, _| !parameters.includes(name));
                }
                Self(visible).visit_expr(&mut lambda.body);
            }
            _ => transformer::walk_expr(self, expr),
        }
    }
}

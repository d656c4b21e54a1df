//! The typed stub covers the learner API, and the references generated from it are current.
//! `UPDATE_MANUAL=1` rewrites them.

use std::path::{Path, PathBuf};
use std::{env, fs};

use faultline_systems::code::{name_of, parameters};
use faultline_systems::registry;
use ruff_text_size::{Ranged as _, TextRange};
use rustpython_compiler::ast::{AnyParameterRef, Expr, Stmt, StmtClassDef, StmtFunctionDef};
use rustpython_compiler::parser::parse_module;
use serde_json::{Value, json};

const STUB: &str = "docs/faultline.pyi";
const LIBRARY: &str = "crates/python/script/python/library/faultline.py";
const SYSTEMS_COMMENT: &str = "\n# Systems: ";

fn path(file: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../../..")
        .join(file)
}

fn parse(file: &str) -> (String, Vec<Stmt>) {
    let text = fs::read_to_string(path(file)).expect("the file exists");
    let body = parse_module(&text)
        .expect("valid Python")
        .into_syntax()
        .body;
    (text, body)
}

/// One documented name.
struct Entry {
    name: String,
    /// The class that it is a member of, if any.
    owner: String,
    kind: &'static str,
    /// Each as `name`, `name=default`, `*name` or `**name`; `None` if the entry has no call
    /// signature.
    parameters: Option<Vec<String>>,
    doc: String,
    systems: Vec<String>,
}

impl Entry {
    fn signature(&self) -> String {
        match &self.parameters {
            Some(parameters) => format!("{}({})", self.name, parameters.join(", ")),
            None => self.name.clone(),
        }
    }

    /// Its qualified name, such as `node.send`, as in programs and in systems' `usage` signatures.
    fn path(&self) -> String {
        match self.owner.as_str() {
            "" => self.name.clone(),
            owner => format!("{owner}.{}", self.name),
        }
    }
}

/// The stub's entries, in its own order.
fn entries() -> Vec<Entry> {
    let (text, body) = parse(STUB);
    let mut entries = Vec::new();
    for (index, statement) in body.iter().enumerate() {
        let mut add = |owner: &str, name: &str, kind, parameters, documented: &[Stmt]| {
            entries.push(Entry {
                name: name.to_owned(),
                owner: owner.replace("NodeContext", "node"),
                kind,
                parameters,
                doc: docstring(documented).unwrap_or_else(|| panic!("{name} has no docstring")),
                systems: systems(&text[..statement.start().to_usize()]),
            });
        };
        match statement {
            Stmt::FunctionDef(function) => {
                let kind = if is_decorated(function, "type_check_only") {
                    "handler"
                } else {
                    "function"
                };
                let parameters = parameters_of(function, &text);
                add("", &function.name, kind, Some(parameters), &function.body);
            }
            Stmt::AnnAssign(value) => {
                let name = &text[value.target.range()];
                add("", name, "value", None, &body[index + 1..]);
            }
            Stmt::ClassDef(class) => {
                let constructor = methods(class).find(|method| &method.name == "__init__");
                let parameters = constructor.map(|method| parameters_of(method, &text));
                add("", &class.name, "class", parameters, &class.body);
                for method in methods(class).filter(|method| !method.name.starts_with('_')) {
                    let kind = if is_decorated(method, "property") {
                        "property"
                    } else if method.name.starts_with("on_") {
                        "handler"
                    } else {
                        "method"
                    };
                    let parameters = (kind != "property").then(|| parameters_of(method, &text));
                    add(&class.name, &method.name, kind, parameters, &method.body);
                }
                for (index, member) in class.body.iter().enumerate() {
                    if let Stmt::AnnAssign(value) = member {
                        let name = &text[value.target.range()];
                        let doc = &class.body[index + 1..];
                        add(&class.name, name, "property", None, doc);
                    }
                }
            }
            _ => {}
        }
    }
    entries
}

fn methods(class: &StmtClassDef) -> impl Iterator<Item = &StmtFunctionDef> {
    class.body.iter().filter_map(Stmt::as_function_def_stmt)
}

fn is_decorated(function: &StmtFunctionDef, name: &str) -> bool {
    let mut decorators = function.decorator_list.iter();
    decorators
        .any(|decorator| matches!(&decorator.expression, Expr::Name(found) if found.id == name))
}

fn parameters_of(function: &StmtFunctionDef, text: &str) -> Vec<String> {
    let parameters = function.parameters.iter();
    let written = parameters.map(|parameter| match (parameter, parameter.default()) {
        // Its range begins with its stars.
        (AnyParameterRef::Variadic(it), _) => {
            text[TextRange::new(it.start(), it.name.end())].to_owned()
        }
        (_, Some(default)) => format!("{}={}", parameter.name(), &text[default.range()]),
        (_, None) => parameter.name().to_string(),
    });
    written.filter(|name| name != "self").collect()
}

/// The string that these statements begin with, with each paragraph on one line.
fn docstring(body: &[Stmt]) -> Option<String> {
    let literal = body.first()?.as_expr_stmt()?.value.as_string_literal_expr();
    let paragraphs = literal?.value.to_str().trim().split("\n\n");
    let unwrapped = paragraphs.map(|text| text.split_whitespace().collect::<Vec<_>>().join(" "));
    Some(unwrapped.collect::<Vec<_>>().join("\n\n"))
}

/// The systems that the last "Systems:" comment of this text names.
fn systems(text: &str) -> Vec<String> {
    let (_, rest) = text.rsplit_once(SYSTEMS_COMMENT).expect("a comment");
    let programmable = registry().iter().filter(|system| system.code.is_some());
    // Every system that is written in Python has the same API.
    let names = programmable.map(|system| system.name).chain(["protocol"]);
    let all: Vec<_> = names.map(str::to_owned).collect();
    let named: Vec<_> = match rest.lines().next().unwrap_or_default() {
        "all" => return all,
        line => line.split(", ").map(str::to_owned).collect(),
    };
    let is_known = named.iter().all(|name| all.contains(name));
    assert!(is_known, "one of {named:?} runs no programs");
    named
}

fn api_json(entries: &[Entry]) -> String {
    let lines = entries.iter().map(|entry| {
        let entry: Value = json!({
            "name": entry.name,
            "owner": entry.owner,
            "kind": entry.kind,
            "signature": entry.signature(),
            "doc": entry.doc,
            "systems": entry.systems,
        });
        entry.to_string()
    });
    format!(
        "{{\"modules\":{},\"entries\":[\n{}\n]}}\n",
        json!(faultline_script::MODULES),
        lines.collect::<Vec<_>>().join(",\n")
    )
}

fn api_markdown(entries: &[Entry]) -> String {
    let mut page = format!(
        "# API reference\n\n\
         <!-- Generated from {STUB} by crates/python/script/tests/it/reference.rs. -->\n\n\
         This page lists what a [learner's program](learner-code.md) can use in each system.\n\
         For completion and type checking in your own editor, save [faultline.pyi](faultline.pyi) \
         beside your program.\n\
         A system's built-ins need no import, but importing them tells the editor what they are: \
         `from faultline import Worker`.\n"
    );
    let mut names: Vec<&String> = Vec::new();
    for name in entries.iter().flat_map(|entry| &entry.systems) {
        if !names.contains(&name) {
            names.push(name);
        }
    }
    let is_common = |entry: &Entry| entry.systems.len() == names.len();
    for (index, name) in names.iter().enumerate() {
        let is_specific = |entry: &&Entry| entry.systems.contains(name) && !is_common(entry);
        let earlier = &names[..index];
        let is_above = |entry: &&Entry| earlier.iter().any(|system| entry.systems.contains(system));
        let (above, new): (Vec<_>, Vec<_>) = entries.iter().filter(is_specific).partition(is_above);
        page += &section(&format!("`{name}`"), &above, &new);
    }
    let common: Vec<_> = entries.iter().filter(|entry| is_common(entry)).collect();
    page + &section("All systems", &[], &common)
}

/// A section of the reference that describes `entries`, and only lists the names of those that a
/// section `above` has described.
fn section(title: &str, above: &[&Entry], entries: &[&Entry]) -> String {
    let mut text = format!("\n## {title}\n");
    let shared = above.iter().filter(|entry| entry.owner.is_empty());
    let shared: Vec<_> = shared.map(|entry| format!("`{}`", entry.name)).collect();
    if !shared.is_empty() {
        text += &format!("\nAs described above: {}.\n", shared.join(", "));
    }
    if !entries.is_empty() {
        text += "\n| name | description |\n| --- | --- |\n";
    }
    for entry in entries {
        let signature = entry.signature().replacen(&entry.name, &entry.path(), 1);
        let note = match entry.kind {
            "handler" => "*You define this.* ",
            _ => "",
        };
        let doc = entry.doc.replace("\n\n", " ");
        text += &format!("| `{signature}` | {note}{doc} |\n");
    }
    text
}

#[test]
fn the_references_are_current() {
    let entries = entries();
    for (file, expected) in [
        ("static/code/api.json", api_json(&entries)),
        ("docs/api.md", api_markdown(&entries)),
    ] {
        if env::var_os("UPDATE_MANUAL").is_some() {
            fs::write(path(file), expected).expect("the file is writable");
        } else {
            assert!(
                fs::read_to_string(path(file)).is_ok_and(|found| found == expected),
                "{file} is stale; run UPDATE_MANUAL=1 cargo xtask test native --only reference::"
            );
        }
    }
}

#[test]
fn the_stub_has_every_function_and_built_in_of_every_system() {
    let entries = entries();
    for system in registry() {
        let Some(code) = &system.code else { continue };
        let functions = code.functions.iter().map(|function| function.usage);
        for usage in functions.chain(code.builtins.iter().map(|builtin| builtin.usage)) {
            let found = entries.iter().find(|entry| {
                entry.path() == name_of(usage)
                    && entry.systems.iter().any(|name| name == system.name)
            });
            let found = found.unwrap_or_else(|| panic!("{STUB} lacks {}'s {usage}", system.name));
            let expected = parameters(usage).map(|parameters| {
                let written = parameters.map(|(name, default)| match default {
                    Some(default) => format!("{name}={default}"),
                    None => name.to_owned(),
                });
                written.collect::<Vec<_>>()
            });
            assert_eq!(found.parameters, expected, "the parameters of {usage}");
        }
    }
}

#[test]
fn the_stub_and_the_library_agree_on_the_public_members_of_classes() {
    let entries = entries();
    let (text, body) = parse(LIBRARY);
    let classes = body.iter().filter_map(Stmt::as_class_def_stmt);
    for class in classes.filter(|class| !class.name.starts_with('_')) {
        let members = class.body.iter().filter_map(|member| match member {
            Stmt::FunctionDef(method) => Some(method.name.as_str()),
            Stmt::AnnAssign(slot) => Some(&text[slot.target.range()]),
            Stmt::Assign(value) => Some(&text[value.targets[0].range()]),
            _ => None,
        });
        let mut defined: Vec<_> = members.filter(|name| !name.starts_with('_')).collect();
        let system_entries = entries
            .iter()
            .filter(|entry| class.name.as_str() == entry.owner);
        let mut documented: Vec<_> = system_entries.map(|entry| entry.name.as_str()).collect();
        defined.sort_unstable();
        documented.sort_unstable();
        assert_eq!(defined, documented, "the members of {}", class.name);
    }
}

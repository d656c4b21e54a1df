//! A hash function that expects to be called differently: by another name, with more arguments, or
//! with bytes.

use ruff_text_size::Ranged as _;
use rustpython_compiler::ast::{Expr, Operator, Stmt, StmtFunctionDef};

use super::program::{Program, contains, is_among, last_name, parameters, string, variable};
use super::{Finding, Rule};
use crate::engine::NO_FUNCTIONS;
use crate::hashing::NO_HASH;

/// These come before the general rules, which would suggest `ord()`.
pub const RULES: &[Rule] = &[
    Rule::Function(other_name),
    Rule::Function(extra_parameters),
    Rule::Function(declares_bytes),
    Rule::Statement(numpy),
];
/// This comes after them, because they know more exactly what a string is doing in a sum.
pub const FALLBACKS: &[Rule] = &[Rule::Function(needs_bytes)];

const BYTES_NAMES: &str = "b buf buffer byte data octet";
const LENGTH_NAMES: &str = "key_len keylen len length";
const SIZE_NAMES: &str = "buckets capacity m mod modulus size table_size";
const BASE_NAMES: &str = "base multiplier p prime";
/// Without these, the key is the only string that a hash is likely to calculate with.
const TEXT_FUNCTIONS: &str = "bin chr encode format hex hexdigest join lower ord split str upper";

/// `def djb2(key)`, and no `hash`.
fn other_name(program: &Program, function: &StmtFunctionDef) -> Option<Finding> {
    if !program.raised(NO_HASH) && !program.raised(&format!("{NO_FUNCTIONS}|def hash("))
        || program.is_used("nodes")
        || entry_point(program)?.range != function.range
    {
        return None;
    }
    let name = function.name.as_str();
    let header = header(program, function, "hash")
        .filter(|_| !program.is_used(name) && !is_for_bytes(program, function));
    let advice = match header {
        Some(header) => format!("rename {name} to hash: write {header}"),
        None => format!(
            "{name} looks like your hash. To use it, add this at the end: def hash(key): return {}",
            call(program, function)
        ),
    };
    Some(Finding::cause(&function.name, advice))
}

/// The last function that calculates a result from an argument, and is no helper of another.
fn entry_point<'a>(program: &Program<'a>) -> Option<&'a StmtFunctionDef> {
    let candidates: Vec<_> = (program.top_level().filter_map(Stmt::as_function_def_stmt))
        .filter(|function| !function.parameters.is_empty())
        .filter(|function| program.results(function).next().is_some())
        .collect();
    candidates.iter().copied().rfind(|function| {
        program.reads(&function.name).all(|read| {
            contains(function, read) || !candidates.iter().any(|caller| contains(caller, read))
        })
    })
}

/// `def hash(key, seed)`, or `def hash(self, key)` outside its class.
fn extra_parameters(program: &Program, function: &StmtFunctionDef) -> Option<Finding> {
    if !program.raised("wrong parameters|def hash(") || !program.is_hash(function) {
        return None;
    }
    let names = parameters(function);
    let key = names.iter().find(|name| **name != "self")?;
    let advice = match header(program, function, &function.name) {
        Some(header) => format!("hash is given only the key: write {header}"),
        None => {
            let length = names.iter().find(|name| is_among(name, LENGTH_NAMES))?;
            format!("hash is given only the key: remove {length}, and use len({key}) in its place")
        }
    };
    Some(Finding::cause(&function.name, advice))
}

/// The function's first line, with a default for all but the key; none if it needs the key's length.
fn header(program: &Program, function: &StmtFunctionDef, name: &str) -> Option<String> {
    let all = function.parameters.iter_non_variadic_params();
    let mut own = all.filter(|parameter| parameter.name() != "self");
    let mut written = vec![own.next()?.name().to_string()];
    for parameter in own {
        let name = parameter.name();
        let value = match parameter.default() {
            Some(default) => program.source(default),
            None => usual_value(program, name)?,
        };
        written.push(format!("{name}={value}"));
    }
    Some(format!("def {name}({}):", written.join(", ")))
}

/// A call of the function for `key`.
fn call(program: &Program, function: &StmtFunctionDef) -> String {
    let key = if is_for_bytes(program, function) {
        "key.encode()"
    } else {
        "key"
    };
    let length = format!("len({key})");
    let others = (function.parameters.iter_non_variadic_params().skip(1))
        .filter(|parameter| parameter.default.is_none())
        .map(|parameter| usual_value(program, parameter.name()).unwrap_or(&length));
    let arguments: Vec<_> = [key].into_iter().chain(others).collect();
    format!("{}({})", function.name, arguments.join(", "))
}

/// A value for a table's size, a multiplier or a seed; none for the key's length.
fn usual_value(program: &Program, name: &str) -> Option<&'static str> {
    let operations = || program.expressions().filter_map(Expr::as_bin_op_expr);
    let follows = |operator| {
        operations()
            .any(|operation| operation.op == operator && variable(&operation.right) == Some(name))
    };
    if follows(Operator::Mod) || is_among(name, SIZE_NAMES) {
        Some("2**32")
    } else if is_among(name, LENGTH_NAMES) {
        None
    } else if follows(Operator::Mult) || is_among(name, BASE_NAMES) {
        Some("31")
    } else {
        // A seed of 0 is the one in published test vectors, but would ruin an unknown factor.
        Some(if name.contains("seed") { "0" } else { "1" })
    }
}

/// Whether its annotation or its names say that a function takes bytes.
fn is_for_bytes(program: &Program, function: &StmtFunctionDef) -> bool {
    let Some(key) = function.parameters.iter().next() else {
        return false;
    };
    if let Some(annotation) = key.annotation() {
        return program.source(annotation).starts_with("byte");
    }
    let loops_over_bytes = program.loops().any(|(item, items)| {
        variable(items) == Some(key.name()) && is_among(program.source(item), BYTES_NAMES)
    });
    (loops_over_bytes || is_among(key.name(), BYTES_NAMES)) && !handles_text(program, function)
}

fn handles_text(program: &Program, function: &StmtFunctionDef) -> bool {
    let mut names = program.expressions_in(function).filter_map(last_name);
    names.any(|name| is_among(name, TEXT_FUNCTIONS))
}

fn declares_bytes(program: &Program, function: &StmtFunctionDef) -> Option<Finding> {
    needs_bytes(program, function).filter(|_| is_for_bytes(program, function))
}

/// `h ^= key[i]`, or `zlib.crc32(key)`.
fn needs_bytes(program: &Program, function: &StmtFunctionDef) -> Option<Finding> {
    let symptoms = [
        "TypeError|str|int",
        "TypeError|str|byte",
        "without an encoding",
    ];
    if !symptoms.iter().any(|symptom| program.raised(symptom)) || !program.is_hash(function) {
        return None;
    }
    let key = *parameters(function).first()?;
    let mut involved = (program.functions())
        .filter(|other| other.range == function.range || program.raised_at(other, ""));
    let has_other_text = involved.any(|involved| handles_text(program, involved))
        || program
            .assignments()
            .any(|(_, value)| string(value).is_some() && contains(function, value))
        || program
            .expressions()
            .filter_map(Expr::as_bin_op_expr)
            .any(|operation| {
                program.raised_at(operation, "")
                    && (string(&operation.left).is_some() || string(&operation.right).is_some())
            });
    let is_read = program
        .reads(key)
        .any(|read| contains(function.range(), read));
    let advice = format!(
        "{key} is a string, but this code needs its bytes: begin the function with \
         {key} = {key}.encode()"
    );
    (is_read && !has_other_text).then(|| Finding::cause(&function.name, advice))
}

/// NumPy, imported for integers that wrap around.
fn numpy(program: &Program, statement: &Stmt) -> Option<Finding> {
    let is_import = statement.is_import_stmt() || statement.is_import_from_stmt();
    if !is_import
        || !program.raised("named 'numpy'")
        || !program.source(statement).contains("numpy")
    {
        return None;
    }
    let types = [("uint64", 16), ("int64", 16), ("uint32", 8), ("int32", 8)];
    let (name, digits) = types.into_iter().find(|(name, _)| program.is_used(name))?;
    let advice = format!(
        "remove the import and use plain integers: in place of {name}(), apply & 0x{} to the \
         result of each sum, product and left shift",
        "F".repeat(digits)
    );
    Some(Finding::cause(statement, advice))
}

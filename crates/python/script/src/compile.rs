//! Compiles a learner's program to bytecode, rewriting its syntax tree on the way.

mod demo;
mod imports;
pub mod instrument;
pub mod legacy;
mod names;
pub mod probes;
pub mod returns;

use std::cell::RefCell;
use std::rc::Rc;

use faultline_declarations::check_nesting;
use faultline_run::MAX_CODE_BYTES;
use faultline_runtime::protocol::FILE as PROTOCOL_FILE;
use faultline_runtime::text::grouped;
use ruff_text_size::TextRange;
use rustpython_compiler::ast::Mod;
use rustpython_compiler::codegen::compile::compile_top;
use rustpython_compiler::{CodeObject, CompileOpts, Mode, parser};

use crate::error::{CodeError, Kind};
use crate::text::{Source, Text, span};
use crate::{corrections, coverage, messages, panic};
use legacy::Dialect;
pub use names::Names;

/// A function that inserts the debugger's tracing probes into a syntax tree. It is called after
/// step counting has been inserted.
type Tracing<'a> = &'a dyn Fn(&mut Mod, &Text);

/// A compiled program.
pub struct Code {
    pub text: Text,
    pub bytecode: CodeObject,
    /// The bytecode without the program's [demo] (its `if __name__ == "__main__":` blocks), if it
    /// has one. This is run instead if the demo fails.
    pub without_demo: Option<CodeObject>,
    pub names: Names,
    pub dialect: Dialect,
    /// The source range of each expression that the learner's `hash` function [returns].
    pub returns: Vec<TextRange>,
}

thread_local! {
    /// The last compiled program, cached because a sweep or a fault search runs the same one
    /// hundreds of times.
    static LAST_PROGRAM: RefCell<Option<Rc<Code>>> = const { RefCell::new(None) };
    static LAST_PROTOCOL: RefCell<Option<(String, Rc<CodeObject>)>> = const { RefCell::new(None) };
}

impl Code {
    /// Compiles a program.
    pub fn read(source: Source<'_>) -> Result<Rc<Self>, CodeError> {
        let is_same =
            |code: &Rc<Self>| code.text.as_str() == source.text && code.text.name() == source.name;
        if let Some(code) = LAST_PROGRAM.take().filter(is_same) {
            LAST_PROGRAM.set(Some(code.clone()));
            return Ok(code);
        }
        let code = Rc::new(Self::compile(source, None)?);
        LAST_PROGRAM.set(Some(code.clone()));
        Ok(code)
    }

    /// Compiles a program without using the cache.
    pub fn compile(source: Source<'_>, tracing: Option<Tracing<'_>>) -> Result<Self, CodeError> {
        let text = Text::new(source);
        let mut tree = parse(&text, Mode::Exec)?;
        let names = Names::of(&tree);
        let dialect = legacy::adapt(&mut tree, &names, source.name);
        imports::defer(&mut tree);
        let returns = returns::mark(&mut tree);
        if tracing.is_none() {
            coverage::prepare(&mut tree, &text, &names);
        }
        let without_demo = (!names.demo.is_empty()).then(|| tree.clone());
        let generate = |tree| generate(tree, &text, text.file(), Mode::Exec, tracing);
        let bytecode = generate(tree)?;
        let without_demo = without_demo.map(|mut tree| {
            demo::leave_out(&mut tree);
            generate(tree)
        });
        Ok(Self {
            bytecode,
            without_demo: without_demo.transpose()?,
            text,
            names,
            dialect,
            returns,
        })
    }

    /// Clears the cache, so that the next program is compiled even if it is the same as the last.
    pub fn forget_last() {
        LAST_PROGRAM.set(None);
    }

    /// Whether the program binds this name outside its functions.
    pub fn defines(&self, function: &str) -> bool {
        self.names.place(function).is_some()
    }

    /// Whether a line, counted from 1, belongs to the program's [demo].
    pub fn is_in_demo(&self, line: u32) -> bool {
        let line_of = |offset| self.text.place(offset).0;
        let mut blocks = self.names.demo.iter();
        blocks.any(|block| (line_of(block.start())..=line_of(block.end())).contains(&line))
    }

    /// An error at the definition of a function, or at the first line if there is none.
    pub fn fault_at(&self, function: &str, kind: Kind, message: impl Into<String>) -> CodeError {
        let place = self.names.place(function).unwrap_or_default();
        self.text.fault(kind, place, message)
    }
}

/// Compiles the text given to `eval`, `exec` or `compile`, under the same rules as a program.
pub fn dynamic(text: &str, mode: Mode) -> Result<CodeObject, CodeError> {
    compile_auxiliary("<string>", text, mode, None)
}

/// Compiles a lesson's `protocol.py`, whose lines are not the program's.
pub fn protocol(text: &str) -> Result<Rc<CodeObject>, CodeError> {
    LAST_PROTOCOL.with_borrow_mut(|last| match last {
        Some((known, code)) if known == text => Ok(code.clone()),
        _ => {
            let code = Rc::new(compile_auxiliary(PROTOCOL_FILE, text, Mode::Exec, None)?);
            *last = Some((text.to_owned(), code.clone()));
            Ok(code)
        }
    })
}

/// Compiles a lesson's `protocol.py` with the tracer's probes.
pub fn probed_protocol(text: &str, tracing: Tracing<'_>) -> Result<CodeObject, CodeError> {
    compile_auxiliary(PROTOCOL_FILE, text, Mode::Exec, Some(tracing))
}

fn compile_auxiliary(
    name: &str,
    text: &str,
    mode: Mode,
    tracing: Option<Tracing<'_>>,
) -> Result<CodeObject, CodeError> {
    let file = ruff_source_file::SourceFileBuilder::new(name, text).finish();
    let text = Text::new(Source { name, text });
    generate(parse(&text, mode)?, &text, file, mode, tracing)
}

pub fn parse(text: &Text, mode: Mode) -> Result<Mod, CodeError> {
    let length = text.as_str().len();
    if length > MAX_CODE_BYTES {
        let message = format!(
            "this program is too long: it has {} bytes, and the limit is {}",
            grouped(length as u64),
            grouped(MAX_CODE_BYTES as u64)
        );
        return Err(text.fault(Kind::Limit, TextRange::default(), message));
    }
    check_nesting(text.as_str())
        .map_err(|why| text.fault(Kind::Limit, span(why.span.start, 0), why.message))?;
    let mode = match mode {
        Mode::Eval => parser::Mode::Expression,
        _ => parser::Mode::Module,
    };
    match parser::parse(text.as_str(), mode.into()) {
        Ok(parsed) => Ok(parsed.into_syntax()),
        Err(error) => Err(messages::parse_error(text, &error)),
    }
}

fn generate(
    mut tree: Mod,
    text: &Text,
    file: ruff_source_file::SourceFile,
    mode: Mode,
    tracing: Option<Tracing<'_>>,
) -> Result<CodeObject, CodeError> {
    imports::restrict(&mut tree);
    instrument::instrument(&mut tree);
    if let Some(insert_probes) = tracing {
        insert_probes(&mut tree, text);
    }
    corrections::correct_syntax(&mut tree);
    let options = CompileOpts {
        optimize: 0,
        debug_ranges: true,
    };
    let compiled = panic::contain(|| compile_top(tree, file, mode, options));
    let compiled = compiled.map_err(|it| text.fault(it.kind, TextRange::default(), it.message))?;
    let mut code = compiled.map_err(|error| messages::compile_error(text, &error))?;
    corrections::correct_module(&mut code);
    Ok(code)
}

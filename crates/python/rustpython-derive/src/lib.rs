//! RustPython's macros, changed to keep the builder's environment out of the program.
//!
//! RustPython 0.5's build script writes every environment variable, tokens included, to a file that
//! its `_sysconfigdata` module includes. `cargo install --git` reads none of our configuration, but
//! it does honour `[patch]`, and a macro is the smallest thing to replace that sees that module.
//! All the real work is left to `rustpython-derive-impl`. RustPython 0.6 does not need this crate.

use std::error::Error;

use proc_macro::TokenStream;
use rustpython_compiler::{CodeObject, CompileOpts, Mode};
use rustpython_derive_impl as upstream;
use syn::punctuated::Punctuated;
use syn::{Item, ItemMod, Stmt, parse_macro_input};

/// Defines a Python module.
#[proc_macro_attribute]
pub fn pymodule(arguments: TokenStream, item: TokenStream) -> TokenStream {
    let mut item = parse_macro_input!(item);
    if let Item::Mod(module) = &mut item
        && module.ident == "_sysconfigdata"
    {
        remove_includes(module);
    }
    upstream::pymodule(parse_macro_input!(arguments), item).into()
}

fn remove_includes(module: &mut ItemMod) {
    let is_include = |statement: &Stmt| match statement {
        Stmt::Macro(call) => call.mac.path.is_ident("include"),
        _ => false,
    };
    for item in module.content.iter_mut().flat_map(|(_, items)| items) {
        if let Item::Fn(function) = item {
            let statements = &mut function.block.stmts;
            statements.retain(|statement| !is_include(statement));
        }
    }
}

/// Exports one of the other macros unchanged.
macro_rules! forward {
    (attribute $name:ident) => {
        /// RustPython's attribute of this name.
        #[proc_macro_attribute]
        pub fn $name(arguments: TokenStream, item: TokenStream) -> TokenStream {
            let arguments = parse_macro_input!(arguments with Punctuated::parse_terminated);
            upstream::$name(arguments, parse_macro_input!(item)).into()
        }
    };
    (derive $name:ident as $($declaration:tt)*) => {
        /// RustPython's derive macro of this name.
        #[proc_macro_derive($($declaration)*)]
        pub fn $name(item: TokenStream) -> TokenStream {
            upstream::$name(parse_macro_input!(item)).into()
        }
    };
    (function $name:ident) => {
        /// RustPython's macro of this name, which compiles Python at build time.
        #[proc_macro]
        pub fn $name(arguments: TokenStream) -> TokenStream {
            upstream::$name(arguments.into(), &DefaultCompiler).into()
        }
    };
}

forward!(attribute pyclass);
forward!(attribute pyexception);
forward!(attribute pystruct_sequence);
forward!(attribute pystruct_sequence_data);
forward!(derive derive_from_args as FromArgs, attributes(pyarg));
forward!(derive pypayload as PyPayload);
forward!(derive pytraverse as Traverse, attributes(pytraverse));
forward!(function py_compile);
forward!(function py_freeze);

struct DefaultCompiler;

impl upstream::Compiler for DefaultCompiler {
    fn compile(&self, text: &str, mode: Mode, name: String) -> Result<CodeObject, Box<dyn Error>> {
        rustpython_compiler::compile(text, mode, &name, CompileOpts::default()).map_err(Box::from)
    }
}

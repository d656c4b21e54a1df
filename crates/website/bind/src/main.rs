//! `bind MODULE NAME FOLDER` writes `NAME.js` and `NAME_bg.wasm`.

use std::env;
use std::path::PathBuf;

use anyhow::{Result, bail};

fn main() -> Result<()> {
    let arguments: Vec<_> = env::args_os().skip(1).map(PathBuf::from).collect();
    let [module, name, to] = &arguments[..] else {
        bail!("usage: bind MODULE NAME FOLDER");
    };
    faultline_bind::bind(module, &name.to_string_lossy(), to, false)
}

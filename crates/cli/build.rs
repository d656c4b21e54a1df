//! Lists the course's files for embedding in the executable.
//!
//! This is here and not in `faultline-lessons`, so that editing a lesson does not rebuild the
//! lesson compiler.

use std::path::Path;
use std::{env, fs, io};

const LESSONS: &str = "../../lessons";

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed={LESSONS}");
    let mut files = Vec::new();
    collect("", &mut files)?;
    files.sort();
    let entry = |file: &String| {
        let path = format!(r#"concat!(env!("CARGO_MANIFEST_DIR"), "/{LESSONS}/", {file:?})"#);
        format!("({file:?}, include_bytes!({path})),\n")
    };
    let entries: String = files.iter().map(entry).collect();
    let out = env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR");
    fs::write(Path::new(&out).join("lessons.rs"), format!("&[{entries}]"))
}

fn collect(prefix: &str, files: &mut Vec<String>) -> io::Result<()> {
    for entry in fs::read_dir(Path::new(LESSONS).join(prefix))? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.starts_with('.') {
            continue;
        }
        if entry.path().is_dir() {
            collect(&format!("{prefix}{name}/"), files)?;
        } else if [".toml", ".md", ".py", ".svg"]
            .iter()
            .any(|end| name.ends_with(end))
        {
            files.push(format!("{prefix}{name}"));
        }
    }
    Ok(())
}

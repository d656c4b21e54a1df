//! Embeds the course and the page's source in the executable.
//!
//! The course is here and not in `faultline-compiler`, so that editing a lesson does not rebuild
//! the lesson compiler.

use std::path::{Path, PathBuf};
use std::{env, fs, io};

use faultline_release::Source;
use miniz_oxide::deflate::compress_to_vec;

const LESSONS: &str = "../../lessons";
/// If set, a development build embeds the source as a release build does.
const EMBED_VARIABLE: &str = "FAULTLINE_EMBED_SOURCE";

fn main() -> io::Result<()> {
    let folder = |name| PathBuf::from(env::var_os(name).expect("Cargo sets this variable"));
    let out = folder("OUT_DIR");
    let package = folder("CARGO_MANIFEST_DIR");
    let root = package.ancestors().nth(2).expect("this is crates/cli");
    list_lessons(&out)?;
    pack_source(root, &out)
}

/// Embeds the page's source in a release build, because an installed executable builds its page
/// later, when the checkout may have changed or gone. A development build only records the
/// checkout's path, so that editing the page does not relink the executable.
fn pack_source(root: &Path, out: &Path) -> io::Result<()> {
    println!("cargo::rerun-if-env-changed={EMBED_VARIABLE}");
    let is_release = env::var("PROFILE").is_ok_and(|profile| profile == "release");
    let mut list = Vec::new();
    let mut contents = Vec::new();
    if is_release || env::var_os(EMBED_VARIABLE).is_some() {
        println!("cargo::rustc-env=FAULTLINE_CHECKOUT=");
        // Only `static` is watched for new files. A new file elsewhere matters only once an
        // existing, watched file refers to it.
        println!("cargo::rerun-if-changed=../../static");
        for (name, content) in Source::of_page(root)?.files() {
            println!("cargo::rerun-if-changed=../../{name}");
            list.push((name.clone(), content.len()));
            contents.extend_from_slice(content);
        }
    } else {
        println!("cargo::rustc-env=FAULTLINE_CHECKOUT={}", root.display());
    }
    fs::write(out.join("source.rs"), format!("&{list:?}"))?;
    fs::write(out.join("source.bin"), compress_to_vec(&contents, 6))
}

fn list_lessons(out: &Path) -> io::Result<()> {
    println!("cargo::rerun-if-changed={LESSONS}");
    let mut files = Vec::new();
    collect_lesson_files("", &mut files)?;
    files.sort();
    let entry = |file: &String| {
        let path = format!(r#"concat!(env!("CARGO_MANIFEST_DIR"), "/{LESSONS}/", {file:?})"#);
        format!("({file:?}, include_bytes!({path})),\n")
    };
    let entries: String = files.iter().map(entry).collect();
    fs::write(out.join("lessons.rs"), format!("&[{entries}]"))
}

fn collect_lesson_files(prefix: &str, files: &mut Vec<String>) -> io::Result<()> {
    for entry in fs::read_dir(Path::new(LESSONS).join(prefix))? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.starts_with('.') {
            continue;
        }
        if entry.path().is_dir() {
            collect_lesson_files(&format!("{prefix}{name}/"), files)?;
        } else if [".toml", ".md", ".py", ".svg"]
            .iter()
            .any(|end| name.ends_with(end))
        {
            files.push(format!("{prefix}{name}"));
        }
    }
    Ok(())
}

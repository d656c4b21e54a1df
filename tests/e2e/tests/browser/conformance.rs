//! The site assembler gives the same files natively and in WebAssembly, and stays out of the page.

use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs};

use anyhow::{Result, ensure};

use super::support::course::checkout;

/// Runs the site assembler as `cargo xtask serve` does, and returns its output.
fn under_node(site: &Path, mode: &str, folder: &Path, input: &str) -> Result<Vec<u8>> {
    let mut node = Command::new("node")
        .arg("crates/website/assembler-wasm/run.mjs")
        .arg(env::var("FAULTLINE_ASSEMBLER")?)
        .arg(site.join("code/engine.js"))
        .args([mode, "lessons"])
        .arg(folder)
        .current_dir(checkout())
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()?;
    node.stdin.take().unwrap().write_all(input.as_bytes())?;
    let output = node.wait_with_output()?;
    ensure!(output.status.success(), "the assembler failed");
    Ok(output.stdout)
}

/// The site under test was assembled natively, and the two share a cache.
#[test]
fn node_assembles_the_same_files_as_the_native_program() -> Result<()> {
    let site = PathBuf::from(env::var("FAULTLINE_DIST")?);
    let scratch = Path::new(env!("CARGO_TARGET_TMPDIR")).join("assembled-by-node");
    let _ = fs::remove_dir_all(&scratch);
    under_node(&site, "lessons", &scratch, "")?;
    for entry in fs::read_dir(site.join("course"))? {
        let address = format!("course/{}", entry?.file_name().display());
        let is_on_demand = [".figures.bin", ".still.json", ".card.png", ".solutions.bin"]
            .iter()
            .any(|ending| address.ends_with(ending));
        if !is_on_demand && !address.ends_with("inventory.json") {
            let is_same = fs::read(scratch.join(&address))? == fs::read(site.join(&address))?;
            ensure!(is_same, "{address} differs");
        }
    }

    let tapes: Vec<String> =
        serde_json::from_slice(&fs::read(site.join("code/tapes/index.json"))?)?;
    let tape = format!("code/tapes/{}.bin", tapes[0]);
    let article = ["read/31-echo/index.html", "course/31-echo.figures.bin"];
    let opening = ["course/31-echo.wide.still.json", "course/31-echo.card.png"];
    let mut requests = "read/no-lesson/index.html\n".to_owned();
    let mut expected = b"\n".to_vec();
    for address in article.into_iter().chain(opening).chain([&*tape]) {
        let content = fs::read(site.join(address))?;
        requests += &format!("{address}\n");
        expected.extend(format!("{}\n", content.len()).bytes().chain(content));
    }
    let responses = under_node(&site, "answer", &scratch.join("cache"), &requests)?;
    ensure!(responses == expected, "one of these differs:\n{requests}");
    Ok(())
}

/// The playgrounds' programs could end up in the page by accident, because the assembler, which
/// does contain them, is linked from the same crates.
#[test]
fn the_page_has_no_program_of_a_playground() -> Result<()> {
    let page = fs::read(PathBuf::from(env::var("FAULTLINE_DIST")?).join("app_bg.wasm"))?;
    let page = String::from_utf8_lossy(&page);
    for (system, programs) in faultline_compiler::course_files::playgrounds() {
        for program in programs.iter().flatten().filter(|text| !text.is_empty()) {
            ensure!(
                !page.contains(program),
                "the page has a program of {system}"
            );
        }
    }
    Ok(())
}

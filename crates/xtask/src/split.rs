//! The published program in parts: what a first visit needs, and what loads on demand.
//!
//! `wasm_split_cli_support` cuts the program where the page's `lazy!` says so. What several parts
//! need becomes a file of its own for each such set of parts, more than a hundred in all. So what
//! at least [`SHARED_MIN`] parts need is merged into the part that every visit starts with: some
//! bytes more, a tenth of the requests. A large file is worth its request, unless most parts need it.

use std::collections::{BTreeMap, HashMap};
use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result, anyhow};

use crate::context::Context;
use crate::process;
use crate::setup::npm;
use crate::site::bind;

/// What so many parts need comes with the first.
const SHARED_MIN: usize = 3;
/// From so many bytes on, before it is optimised, a file is large.
const LARGE_BYTES: u64 = 7_000;

/// The script from which the program imports the functions that load its parts, which are named
/// as `wasm_split_helpers` names them.
const LOADER: &str = "parts.js";
/// What it begins with. The parts import memory and table of the first part.
const LOADER_HEAD: &str = "\
import { initSync } from \"./app.js\";
const first = () => initSync(undefined, undefined);
const files = new Map();
function load(file) {
  if (!files.has(file)) {
    const answer = fetch(new URL(`${file}.wasm`, import.meta.url));
    const loaded = WebAssembly.instantiateStreaming(answer, { __wasm_split: first() });
    // Another try may have more luck.
    loaded.catch(() => files.delete(file));
    files.set(file, loaded);
  }
  return files.get(file);
}
const part = (...names) => async (callback, data) => {
  let loaded = true;
  await Promise.all(names.map(load)).catch((error) => {
    console.error(error);
    loaded = false;
  });
  first().__indirect_function_table.get(callback)(data, loaded);
};
";

/// Splits a compiled program and puts it into a site as `app.js`, `app_bg.wasm` and its parts.
pub fn program(
    context: &Context,
    packages: &npm::Packages,
    module: &Path,
    site: &Path,
) -> Result<()> {
    let parts = context.target().join("parts");
    let _ = fs::remove_dir_all(&parts);
    fs::create_dir_all(&parts)?;
    let program = fs::read(module).with_context(|| format!("reading {module:?}"))?;
    let first = parts.join("app.wasm");
    let link = format!("./{LOADER}");
    let mut options = wasm_split_cli_support::Options::new(&program);
    options.output_dir = &parts;
    options.main_out_path = &first;
    options.link_name = &link;
    let split = wasm_split_cli_support::transform(options)
        .map_err(|error| anyhow!("splitting {}: {error:?}", module.display()))?;
    bind(&first, "app", site, true)?;

    let is_large = |file: &str| {
        fs::metadata(parts.join(format!("{file}.wasm"))).is_ok_and(|one| one.len() >= LARGE_BYTES)
    };
    let shared = shared(&split.prefetch_map, is_large);
    let mut merge = process::command("node", &parts);
    // A name for each module, by which others import from it.
    merge.arg(packages.binaryen_tool("wasm-merge"));
    merge.arg(site.join("app_bg.wasm")).arg("__wasm_split");
    for file in &shared {
        merge.arg(format!("{file}.wasm")).arg(file);
    }
    merge.args(["--all-features", "--rename-export-conflicts", "--output"]);
    // It warns of names that it does not know, for each file.
    process::run_quietly(merge.arg(site.join("app_bg.wasm")))?;

    let mut loader = LOADER_HEAD.to_owned();
    for (part, files) in split.prefetch_map.iter().collect::<BTreeMap<_, _>>() {
        let files: Vec<_> = files.iter().filter(|file| !shared.contains(file)).collect();
        for file in &files {
            let file = format!("{file}.wasm");
            fs::copy(parts.join(&file), site.join(&file))
                .with_context(|| format!("copying {file}"))?;
        }
        let names = serde_json::to_string(&files)?;
        writeln!(
            loader,
            "export const __wasm_split_load_{part} = part(...{names});"
        )?;
    }
    fs::write(site.join(LOADER), loader)?;
    Ok(())
}

/// The files that come with the first part, of the files that each part needs.
fn shared(needs: &HashMap<String, Vec<String>>, is_large: impl Fn(&str) -> bool) -> Vec<&String> {
    let mut counts = BTreeMap::<_, usize>::new();
    for file in needs.values().flatten() {
        *counts.entry(file).or_default() += 1;
    }
    let shared = counts.into_iter().filter(|(file, count)| {
        *count >= SHARED_MIN && (!is_large(file) || *count * 2 > needs.len())
    });
    shared.map(|(file, _)| file).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_many_parts_need_comes_first() {
        let needs = [
            ("a", ["all", "a"]),
            ("b", ["all", "two"]),
            ("c", ["all", "two"]),
        ];
        let owned =
            |(part, files): (&str, [&str; 2])| (part.to_owned(), files.map(str::to_owned).to_vec());
        let needs = needs.into_iter().map(owned).collect();
        assert_eq!(shared(&needs, |_| true), ["all"]);
    }
}

//! The published program in parts: what a first visit needs, and what loads on demand.
//!
//! `wasm_split_cli_support` cuts the program where the page's `lazy!` says so. Code that several
//! parts share becomes one chunk per set of parts, hundreds in all and most of them tiny. A large
//! chunk is a file of its own. The small chunks of each part are concatenated into one pack, even
//! though that repeats them in other packs. So a part takes few requests and downloads only code
//! that it uses, however many other systems there are.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, anyhow};

use crate::context::Context;
use crate::packs::{Lists, packs};
use crate::site::bind;

/// From this size on, a shared chunk is worth a request of its own.
const LARGE_BYTES: usize = 12_000;

/// The script from which the program imports the functions that load its parts, which are named
/// as `wasm_split_helpers` names them.
const LOADER: &str = "parts.js";
/// What it begins with. Chunks import the memory and table of the main module. Each is instantiated
/// only once, because that initialises its data.
const LOADER_HEAD: &str = "\
import { initSync } from \"./app.js\";
const first = () => initSync(undefined, undefined);
const begun = new Map();
function once(key, begin) {
  if (!begun.has(key)) {
    begun.set(key, begin());
    // Another try may have more luck.
    begun.get(key).catch(() => begun.delete(key));
  }
  return begun.get(key);
}
const load = (file) => once(file, async () => {
  const answer = await fetch(new URL(`${file}.wasm`, import.meta.url));
  if (!answer.ok) throw new Error(`${answer.url}: ${answer.status}`);
  const pack = new DataView(await answer.arrayBuffer());
  const chunks = [];
  for (let at = 0; at < pack.byteLength; ) {
    const bytes = new Uint8Array(pack.buffer, at + 8, pack.getUint32(at + 4));
    chunks.push(once(pack.getUint32(at), () => WebAssembly.instantiate(bytes, { __wasm_split: first() })));
    at += 8 + bytes.length;
  }
  await Promise.all(chunks);
});
const part = (...names) => async (callback, data) => {
  let loaded = true;
  await Promise.all(names.map(load)).catch((error) => {
    console.error(error);
    loaded = false;
  });
  first().__indirect_function_table.get(callback)(data, loaded);
};
";

/// A program that has been split.
pub struct Parts {
    /// Where its chunks are, as `.wasm` files.
    pub folder: PathBuf,
    /// The chunks that each part needs.
    needs: Lists,
}

/// Splits a compiled program and puts its main module into a site as `app.js` and `app_bg.wasm`.
pub fn program(context: &Context, module: &Path, site: &Path) -> Result<Parts> {
    let folder = context.target().join("parts");
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder)?;
    let program = fs::read(module).with_context(|| format!("reading {module:?}"))?;
    let first = folder.join("app.wasm");
    let link = format!("./{LOADER}");
    let mut options = wasm_split_cli_support::Options::new(&program);
    options.output_dir = &folder;
    options.main_out_path = &first;
    options.link_name = &link;
    let split = wasm_split_cli_support::transform(options)
        .map_err(|error| anyhow!("splitting {}: {error:?}", module.display()))?;
    bind(&first, "app", site, true)?;
    fs::remove_file(first)?;
    let needs = split.prefetch_map.into_iter().collect();
    Ok(Parts { folder, needs })
}

impl Parts {
    /// Writes the packs and their loader into a site. A pack is a series of chunks, each after its
    /// number and its length as big-endian 32-bit integers. It is named `.wasm` because web servers
    /// choose what to compress by extension.
    pub fn pack(&self, site: &Path) -> Result<()> {
        let mut chunks = BTreeMap::new();
        for name in self.needs.values().flatten() {
            if !chunks.contains_key(name.as_str()) {
                let file = self.folder.join(format!("{name}.wasm"));
                let code = fs::read(&file).with_context(|| format!("reading {file:?}"))?;
                let head = [u32::try_from(chunks.len())?, u32::try_from(code.len())?];
                let head = head.map(u32::to_be_bytes).concat();
                chunks.insert(name.as_str(), [head, code].concat());
            }
        }
        let mut loader = LOADER_HEAD.to_owned();
        for part in self.needs.keys() {
            let packs = packs(&self.needs, part, |name| chunks[name].len() >= LARGE_BYTES);
            for (pack, names) in &packs {
                let bytes: Vec<_> = names
                    .iter()
                    .map(|name| &chunks[name.as_str()][..])
                    .collect();
                fs::write(site.join(format!("{pack}.wasm")), bytes.concat())?;
            }
            let names = serde_json::to_string(&packs.keys().collect::<Vec<_>>())?;
            writeln!(
                loader,
                "export const __wasm_split_load_{part} = part(...{names});"
            )?;
        }
        Ok(fs::write(site.join(LOADER), loader)?)
    }
}

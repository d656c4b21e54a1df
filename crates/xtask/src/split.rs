//! The published program in parts: what a first visit needs, and what loads on demand.
//!
//! `wasm_split_cli_support` cuts the program where the page's `lazy!` says so. Code that several
//! parts share becomes one chunk per set of parts, hundreds in all and most of them tiny. A large
//! chunk that many parts need is a file of its own. The other chunks of each part are concatenated
//! into one pack, even though that repeats them in other packs. So a part takes few requests,
//! compresses well and downloads only code that it uses, however many other systems there are.
//! The exception is a part that needs nearly all of another; see [`crate::packs`].

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs;
use std::io::Write as _;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, anyhow};
use faultline_bind::bind;
use lzma_rust2::{CheckType, XzOptions, XzWriter};

use crate::context::Context;
use crate::packs::{Lists, packs};

/// The script from which the program imports the functions that load its parts, which are named
/// as `wasm_split_helpers` names them.
const LOADER: &str = "parts.js";
/// The packs of each part, for the service worker.
const PACK_LIST: &str = "parts.json";
const LOADER_HEAD: &str = "\
import { initSync } from \"./app.js\";
import { part } from \"./loader.js\";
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
    /// Compresses a site's main module, and adds the packs and their list. A pack is a series of
    /// chunks, each after its number and its length as big-endian 32-bit integers.
    pub fn pack(&self, site: &Path) -> Result<()> {
        let main = site.join("app_bg.wasm");
        write_compressed(site, "app", &fs::read(&main)?)?;
        fs::remove_file(main)?;
        let mut chunks = BTreeMap::new();
        for name in self.needs.values().flatten() {
            if !chunks.contains_key(name.as_str()) {
                let file = self.folder.join(format!("{name}.wasm"));
                let code = fs::read(&file).with_context(|| format!("reading {file:?}"))?;
                let head = [u32::try_from(chunks.len())?, u32::try_from(code.len())?];
                let head = head.map(u32::to_be_bytes).concat();
                chunks.insert(name.as_str(), (head, code));
            }
        }
        let packs = packs(&self.needs, |name| chunks[name.as_str()].1.len());
        for (pack, names) in &packs.chunks {
            let mut bytes = Vec::new();
            for (head, code) in names.iter().map(|name| &chunks[name.as_str()]) {
                bytes.extend_from_slice(head);
                bytes.extend_from_slice(code);
            }
            write_compressed(site, pack, &bytes)?;
        }
        let mut loader = LOADER_HEAD.to_owned();
        for (part, names) in &packs.of_part {
            let names = serde_json::to_string(names)?;
            writeln!(
                loader,
                "export const __wasm_split_load_{part} = part(initSync, {names});"
            )?;
        }
        fs::write(site.join(PACK_LIST), serde_json::to_string(&packs.of_part)?)?;
        Ok(fs::write(site.join(LOADER), loader)?)
    }
}

/// GitHub Pages offers only gzip, and xz makes WebAssembly a sixth smaller than that does. The file
/// is named `.bin` because some web servers refuse extensions that they do not know.
fn write_compressed(site: &Path, name: &str, bytes: &[u8]) -> Result<()> {
    let mut options = XzOptions::with_preset(9);
    options.set_check_sum_type(CheckType::Crc32);
    // Keep the dictionary small, because the browser allocates all of it.
    options.lzma_options.dict_size = 1 << 20;
    // Tune for WebAssembly: instructions are not aligned (`pb`), and each byte predicts the next
    // well (`lc`).
    options.lzma_options.pb = 0;
    options.lzma_options.lc = 4;
    options.lzma_options.nice_len = 273;
    let mut writer = XzWriter::new(Vec::new(), options)?;
    writer.write_all(bytes)?;
    let file = site.join(format!("{name}.bin"));
    fs::write(&file, writer.finish()?).with_context(|| format!("writing {file:?}"))
}

//! The Python engine's place in a published site.
//!
//! The engine is most of what a visitor without the offline copy ever downloads. It lies in a
//! folder that is named by its own hash, so that its address and the browser's cached copy survive
//! a change to the course. `static/code/worker.js` reads that address from a small JSON file of
//! metadata.

use serde_json::{Map, Value};
use sha2::{Digest as _, Sha256};

use crate::{Files, short_hash};

const MODULE: &str = "code/engine_bg.wasm";
const METADATA_FILE: &str = "code/engine.json";
/// The metadata's field for the module's address, and the relative path from the metadata file to
/// the site's root.
const ADDRESS_FIELD: &str = "address";
const ROOT: &str = "../../";

/// Moves the engine from a version's folder into its own.
pub fn set_apart(files: &mut Files, version: &str) {
    let Some(mut metadata) = read_metadata(files, version) else {
        return;
    };
    let Some(module) = files.remove(&format!("{version}/{MODULE}")) else {
        return;
    };
    let folder = short_hash(Sha256::new().chain_update(&module));
    let name = format!("{folder}/{MODULE}");
    metadata.insert(ADDRESS_FIELD.to_owned(), format!("{ROOT}{name}").into());
    files.insert(name, module);
    write_metadata(files, version, metadata);
}

/// Moves the engine back into the version's folder. A site of an earlier release has it there
/// already.
pub fn put_back(files: &mut Files, version: &str) {
    let mut metadata = read_metadata(files, version).unwrap_or_default();
    let address = metadata.remove(ADDRESS_FIELD).unwrap_or_default();
    let name = address.as_str().and_then(|name| name.strip_prefix(ROOT));
    if let Some(module) = name.and_then(|name| files.remove(name)) {
        files.insert(format!("{version}/{MODULE}"), module);
        write_metadata(files, version, metadata);
    }
}

fn read_metadata(files: &Files, version: &str) -> Option<Map<String, Value>> {
    serde_json::from_slice(files.get(&format!("{version}/{METADATA_FILE}"))?).ok()
}

fn write_metadata(files: &mut Files, version: &str, metadata: Map<String, Value>) {
    let metadata = Value::from(metadata).to_string();
    files.insert(format!("{version}/{METADATA_FILE}"), metadata.into_bytes());
}

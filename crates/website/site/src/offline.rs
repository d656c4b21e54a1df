//! Offline support: gives the service worker the list of files in a version of the site.

use std::collections::BTreeMap;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use sha2::{Digest as _, Sha256};

use crate::{Files, INDEX, address_of, between, short_hash};

/// The service worker, `static/sw.js`.
pub const SERVICE_WORKER: &str = "sw.js";

/// Fills the service worker's script with the list of files, each with its hash in the form of an
/// integrity attribute. Its version is a hash of all its contents.
pub fn filled(script: &str, files: &Files) -> Result<String, String> {
    let entry = |(name, content): (&String, &Vec<u8>)| {
        // List an `index.html` under its folder's address, which is what the browser requests.
        let address = if name == INDEX {
            "./"
        } else {
            address_of(name)
        };
        let hash = BASE64.encode(Sha256::digest(content));
        (address.to_owned(), format!("sha256-{hash}"))
    };
    let list: BTreeMap<_, _> = files.iter().map(entry).collect();
    let list = serde_json::json!(list).to_string();
    let script = set_constant(script, "FILES", ["{", "}"], &list[1..list.len() - 1])?;
    let version = short_hash(Sha256::new().chain_update(&script));
    set_constant(&script, "VERSION", ["\"", "\""], &version)
}

/// The service worker's script without a version or files, which makes it unregister itself.
pub fn emptied(script: &str) -> Result<String, String> {
    let script = set_constant(script, "FILES", ["{", "}"], "")?;
    set_constant(&script, "VERSION", ["\"", "\""], "")
}

/// Sets a constant of the script, which may be minified.
fn set_constant(
    script: &str,
    name: &str,
    [open, close]: [&str; 2],
    value: &str,
) -> Result<String, String> {
    let mut starts = [" = ", "="].into_iter();
    let place = starts
        .find_map(|equals| between(script, &format!("{name}{equals}{open}"), close))
        .ok_or_else(|| format!("{SERVICE_WORKER} has no {name} to fill in"))?;
    Ok([&script[..place.start], value, &script[place.end..]].concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEMPLATE: &str = include_str!("../../../../static/sw.js");

    fn files(index: &str) -> Files {
        Files::from([(INDEX.to_owned(), index.into())])
    }

    #[test]
    fn changing_a_file_changes_the_version() {
        let [first, second] = ["1", "2"].map(|index| filled(TEMPLATE, &files(index)).unwrap());
        assert!(
            first.contains("FILES = {\"./\":\"sha256-a4ayc/80"),
            "{first}"
        );
        let version =
            |script: &str| script[between(script, "VERSION = \"", "\"").unwrap()].to_owned();
        assert_eq!(version(&first).len(), 12);
        assert_ne!(version(&first), version(&second));
        assert_eq!(emptied(&first).unwrap(), TEMPLATE);
    }

    #[test]
    fn a_minified_script_is_emptied_and_another_is_refused() {
        let minified = r#"const VERSION="15f6",FILES={"./":"sha256-1"},X={};"#;
        let empty = r#"const VERSION="",FILES={},X={};"#;
        assert_eq!(emptied(minified).unwrap(), empty);
        assert!(filled("const X = {};", &files("")).is_err());
    }
}

//! Offline support: gives the service worker the list of files in a version of the site.

use std::collections::BTreeMap;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use miniz_oxide::deflate::compress_to_vec;
use sha2::{Digest as _, Sha256};

use crate::{Files, INDEX, address_of, between, short_hash};

/// The service worker, `static/sw.js`.
pub const SERVICE_WORKER: &str = "sw.js";

/// Fills the service worker's script with the list of files, each with its hash in the form of an
/// integrity attribute and the size of its download. Its version is a hash of all its contents.
pub fn filled(script: &str, files: &Files) -> Result<String, String> {
    let entry = |(name, content): (&String, &Vec<u8>)| {
        // List an `index.html` under its folder's address, which is what the browser requests.
        let address = if name == INDEX {
            "./"
        } else {
            address_of(name)
        };
        let hash = BASE64.encode(Sha256::digest(content));
        (
            address.to_owned(),
            (format!("sha256-{hash}"), download_bytes(content)),
        )
    };
    let list: BTreeMap<_, _> = files.iter().map(entry).collect();
    let list = serde_json::json!(list).to_string();
    let script = set_constant(script, "FILES", ["{", "}"], &list[1..list.len() - 1])?;
    let version = short_hash(Sha256::new().chain_update(&script));
    set_constant(&script, "VERSION", ["\"", "\""], &version)
}

/// Estimates a file's size after a web server's gzip, from samples if it is large. Compressing
/// every file whole would take longer than the rest of publishing.
fn download_bytes(content: &[u8]) -> usize {
    const SAMPLE_BYTES: usize = 1 << 15;
    const SAMPLES_MAX: usize = 16;
    const LEVEL: u8 = 6;
    let stride = content.len().div_ceil(SAMPLE_BYTES * SAMPLES_MAX).max(1);
    let samples = content.chunks(SAMPLE_BYTES).step_by(stride);
    let sample = samples.collect::<Vec<_>>().concat();
    let ratio = compress_to_vec(&sample, LEVEL).len() as f64 / sample.len().max(1) as f64;
    (content.len() as f64 * ratio) as usize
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
            first.contains("FILES = {\"./\":[\"sha256-a4ayc/80"),
            "{first}"
        );
        let version =
            |script: &str| script[between(script, "VERSION = \"", "\"").unwrap()].to_owned();
        assert_eq!(version(&first).len(), 12);
        assert_ne!(version(&first), version(&second));
        assert_eq!(emptied(&first).unwrap(), TEMPLATE);
    }

    #[test]
    fn a_large_files_download_is_estimated_within_a_tenth() {
        let numbers = (0..200_000_u64).map(|number| format!("{} ", number * number % 999_983));
        let content = numbers.collect::<String>().into_bytes();
        let exact = compress_to_vec(&content[..], 6).len();
        assert!(download_bytes(&content).abs_diff(exact) < exact / 10);
        assert_eq!(download_bytes(b""), 0);
    }

    #[test]
    fn a_minified_script_is_emptied_and_another_is_refused() {
        let minified = r#"const VERSION="15f6",FILES={"./":"sha256-1"},X={};"#;
        let empty = r#"const VERSION="",FILES={},X={};"#;
        assert_eq!(emptied(minified).unwrap(), empty);
        assert!(filled("const X = {};", &files("")).is_err());
    }
}

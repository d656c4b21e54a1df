//! Version 10 of run files: a file of version 3, wrapped together with a comparison. Frozen.

use serde::de::IgnoredAny;

use super::{File, PRODUCT, lines, member, quoted};

pub(super) const VERSION: u32 = 10;

#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct ComparedFile {
    #[serde(rename = "product")]
    _product: IgnoredAny,
    #[serde(rename = "version")]
    _version: IgnoredAny,
    pub run: File,
    /// The text of a [`SavedComparison`](crate::SavedComparison).
    pub comparison: String,
}

/// Wraps the text of a version 3 file.
pub(super) fn write(run_file: &str, comparison: &str) -> String {
    let members = [
        member("product", &quoted(PRODUCT)),
        member("version", &VERSION.to_string()),
        member("run", &run_file.trim_end().replace('\n', "\n  ")),
        member("comparison", &quoted(comparison)),
    ];
    lines(['{', '}'], 0, &members) + "\n"
}

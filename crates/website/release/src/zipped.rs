//! The source as a zip file.

use std::io::{self, Cursor, Read as _, Write as _};

use zip::write::SimpleFileOptions;
use zip::{DateTime, ZipArchive, ZipWriter};

use crate::Source;

const FOLDER: &str = "faultline-source";

impl Source {
    /// A zip file without timestamps, so that the same source gives a site the same version.
    ///
    /// # Errors
    /// A file is too large for the format.
    pub fn zip(&self) -> io::Result<Vec<u8>> {
        let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
        let options = SimpleFileOptions::default().last_modified_time(DateTime::default());
        for (name, content) in self.files() {
            let is_script = content.starts_with(b"#!/");
            let mode = if is_script { 0o755 } else { 0o644 };
            zip.start_file(format!("{FOLDER}/{name}"), options.unix_permissions(mode))?;
            zip.write_all(content)?;
        }
        Ok(zip.finish()?.into_inner())
    }

    /// Whether a zip file holds exactly this source, however it was compressed.
    pub fn is_in(&self, zip: &[u8]) -> bool {
        let Ok(mut zip) = ZipArchive::new(Cursor::new(zip)) else {
            return false;
        };
        zip.len() == self.files().len()
            && self.files().iter().all(|(name, content)| {
                let mut found = Vec::new();
                let file = zip.by_name(&format!("{FOLDER}/{name}"));
                file.is_ok_and(|mut file| file.read_to_end(&mut found).is_ok()) && found == *content
            })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_zip_matches_only_the_source_that_it_was_made_of() {
        let source = |text: &str| Source::from_iter([("src/lib.rs".to_owned(), text.into())]);
        let zip = source("one").zip().unwrap();
        assert!(source("one").is_in(&zip));
        assert!(!source("two").is_in(&zip));
        assert!(!Source::from_iter([]).is_in(&zip));
        assert!(!source("one").is_in(&zip[..zip.len() / 2]));
    }
}

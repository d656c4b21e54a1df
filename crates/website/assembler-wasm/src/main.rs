//! The site assembler as WebAssembly, which `run.mjs` starts under Node.js.
//!
//! It is linked from the crates that the page has just compiled, and records with the page's own
//! engine, so `cargo xtask serve` and `trunk serve` compile none of the product natively.

mod host;

use std::path::Path;

use faultline_assembler::{Assembly, Cache, Maker, checkout};
use wasm_bindgen::prelude::*;

use host::Host;

fn main() {
    std::panic::set_hook(Box::new(|panic| host::complain(&panic.to_string())));
}

/// A compiled lessons folder.
#[wasm_bindgen]
pub struct Course {
    assembly: Assembly,
    cache: Cache,
}

#[wasm_bindgen]
impl Course {
    /// Compiles a folder.
    ///
    /// # Errors
    /// All the mistakes in the folder.
    #[wasm_bindgen(constructor)]
    pub fn new(lessons: &str, cache: Option<String>) -> Result<Self, String> {
        Ok(Self {
            assembly: checkout::compile(&Host, Path::new(lessons))?,
            cache: Cache::new(&Host, cache.map(Into::into)),
        })
    }

    /// Whether a folder has solutions or notes that a published site must leave out.
    ///
    /// # Errors
    /// The folder cannot be read.
    pub fn has_secrets(lessons: &str) -> Result<bool, String> {
        checkout::has_secrets(&Host, Path::new(lessons))
    }

    /// Writes the lessons into a site's folder.
    ///
    /// # Errors
    /// A file cannot be written.
    pub fn write(&self, site: &str) -> Result<(), String> {
        checkout::write(&Host, Path::new(site), self.assembly.files())
    }

    /// Writes the lessons with all their tapes and articles.
    ///
    /// # Errors
    /// A file cannot be written.
    pub fn write_all(&self, site: &str) -> Result<(), String> {
        let (files, warnings) = self.assembly.complete(self.maker());
        for warning in warnings {
            host::complain(&format!("warning: {warning}"));
        }
        checkout::write(&Host, Path::new(site), &files)
    }

    /// Puts a lesson's files into the cache, and returns whether there is a lesson at this index.
    pub fn cache_lesson(&self, index: usize) -> bool {
        self.assembly.cache_lesson(index, self.maker())
    }

    /// Makes a tape or an article.
    pub fn reply(&self, address: &str) -> Vec<u8> {
        checkout::reply(&self.assembly, address, self.maker())
    }

    fn maker(&self) -> Maker<'_> {
        Maker {
            engine: &Host,
            cache: &self.cache,
        }
    }
}

//! No work is lost: not to an edit, a second tab, a full store or an upgrade.

#![cfg(not(target_arch = "wasm32"))]

mod backup;
mod briefs;
mod copies;
mod edits;
mod exercises;
mod history;
mod measured;
mod practice;
mod progress;
mod released;
mod results;
mod shown;
mod site;
mod studio;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use faultline_compiler::compile;
use faultline_lesson::Course;
use faultline_saved_work::{Full, Store};
use proptest::test_runner::{Config, RngSeed};

static COURSE: LazyLock<Course> = LazyLock::new(|| {
    compile(&faultline_compiler::course_files::read_folder(&path("lessons")).unwrap()).unwrap()
});

fn path(relative: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../../..")
        .join(relative)
}

fn compat_file(file: &str) -> String {
    std::fs::read_to_string(path("tests/compat").join(file)).unwrap()
}

fn seeded() -> Config {
    Config {
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..Config::default()
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
struct Memory {
    values: RefCell<BTreeMap<String, String>>,
    quota: Option<usize>,
}

impl Memory {
    fn with(values: &[(&str, &str)]) -> Self {
        let store = Self::default();
        for (key, text) in values {
            store.set(key, text).unwrap();
        }
        store
    }

    fn programs(&self, slug: &str) -> Vec<String> {
        let versions = faultline_saved_work::history::versions(self, slug);
        versions.into_iter().map(|version| version.code).collect()
    }
}

impl Store for Memory {
    fn keys(&self) -> Vec<String> {
        self.values.borrow().keys().cloned().collect()
    }

    fn get(&self, key: &str) -> Option<String> {
        self.values.borrow().get(key).cloned()
    }

    fn set(&self, key: &str, text: &str) -> Result<(), Full> {
        let mut values = self.values.borrow_mut();
        let others = values.iter().filter(|(other, _)| *other != key);
        let used: usize = others.map(|(key, text)| key.len() + text.len()).sum();
        if self
            .quota
            .is_some_and(|quota| used + key.len() + text.len() > quota)
        {
            return Err(Full);
        }
        values.insert(key.to_owned(), text.to_owned());
        Ok(())
    }

    fn remove(&self, key: &str) {
        self.values.borrow_mut().remove(key);
    }
}

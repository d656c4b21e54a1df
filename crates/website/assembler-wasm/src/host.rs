//! The files and the Python engine, which `run.mjs` provides.

use std::io;
use std::path::Path;

use faultline_assembler::tape;
use faultline_compiler::course_files::disk::{Disk, Entry};
use faultline_run::{Engine, EngineReply, ProgramError, Recorded, RecordingRequest};
use js_sys::Error;
use wasm_bindgen::prelude::*;

#[wasm_bindgen(js_namespace = host)]
extern "C" {
    #[wasm_bindgen(catch)]
    fn list(folder: &str) -> Result<Vec<String>, Error>;
    /// None for a folder.
    fn size(path: &str) -> Option<f64>;
    #[wasm_bindgen(catch)]
    fn read(file: &str) -> Result<Vec<u8>, Error>;
    #[wasm_bindgen(catch)]
    fn write(file: &str, content: &[u8]) -> Result<(), Error>;
    #[wasm_bindgen(catch)]
    fn remove(path: &str) -> Result<(), Error>;
    /// Sends the engine a request. A crashed engine cannot continue, so a crash ends this program.
    fn answer(request: &[u8]) -> Vec<u8>;
    pub fn complain(message: &str);
}

pub struct Host;

fn to_io_error(error: Error) -> io::Error {
    io::Error::other(String::from(error.message()))
}

impl Disk for Host {
    fn list(&self, folder: &Path) -> io::Result<Vec<Entry>> {
        let describe = |name: String| Entry {
            bytes: size(&folder.join(&name).to_string_lossy()).map(|bytes| bytes as u64),
            name: name.into(),
        };
        let names = list(&folder.to_string_lossy()).map_err(to_io_error)?;
        Ok(names.into_iter().map(describe).collect())
    }

    fn read(&self, file: &Path) -> io::Result<Vec<u8>> {
        read(&file.to_string_lossy()).map_err(to_io_error)
    }

    fn write(&self, file: &Path, content: &[u8]) -> io::Result<()> {
        write(&file.to_string_lossy(), content).map_err(to_io_error)
    }

    fn remove(&self, path: &Path) -> io::Result<()> {
        remove(&path.to_string_lossy()).map_err(to_io_error)
    }
}

impl Engine for Host {
    fn record(&self, request: &RecordingRequest) -> Result<Recorded, ProgramError> {
        match postcard::from_bytes(&answer(&tape::encode_request(request))) {
            Ok(EngineReply::Recorded(recorded)) => recorded,
            _ => panic!("the Python engine was built from other source than the assembler"),
        }
    }
}

//! A test's folder, `store/WORKLOAD/TIMESTAMP`, laid out as Maelstrom does.

mod edn;
mod history;
mod links;
mod log_file;
mod operation;
mod results;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::path::{Path, PathBuf};

use chrono::Local;
use faultline_nodes::Outcome;
use faultline_nodes::report::Report;

use super::plan::param;
use super::{Plan, Stop, summary};
use log_file::LogFile;

pub const REPORT: &str = "report.html";
pub const RECORDING: &str = "run.faultline";
const NODE_LOGS: &str = "node-logs";

/// The limit for `jepsen.log`, and for all the nodes' logs together.
const LOG_BYTES_MAX: usize = 64 << 20;

pub struct Store {
    root: PathBuf,
    workload: String,
    timestamp: String,
    log: RefCell<LogFile>,
    node_logs: RefCell<BTreeMap<String, LogFile>>,
}

impl Store {
    pub fn create(plan: &Plan) -> Result<Self, Stop> {
        let root = &plan.destination.store;
        let store = Self::create_files(root, plan).map_err(|why| unwritable(root, &why))?;
        // `current` is only ever a link, because a copy would not follow a test that is still
        // running.
        let _ = links::link(&store.relative(), &root.join("current"));
        store.log(&summary::heading(plan));
        for (name, value) in &plan.test.params {
            store.log(&format!("  {name} = {value}"));
        }
        Ok(store)
    }

    fn create_files(root: &Path, plan: &Plan) -> io::Result<Self> {
        let workload = param(&plan.test, "workload");
        let timestamp = create_dated_folder(&root.join(&workload))?;
        let folder = root.join(&workload).join(&timestamp);
        fs::create_dir(folder.join(NODE_LOGS))?;
        let first = usize::from(param(&plan.test, "first_node") != "0");
        let nodes = plan.nodes();
        let mut node_logs = BTreeMap::new();
        for number in first..first + nodes {
            let path = folder.join(NODE_LOGS).join(format!("n{number}.log"));
            node_logs.insert(
                format!("n{number}"),
                LogFile::create(&path, LOG_BYTES_MAX / nodes)?,
            );
        }
        Ok(Self {
            root: root.into(),
            workload,
            timestamp,
            log: LogFile::create(&folder.join("jepsen.log"), LOG_BYTES_MAX)?.into(),
            node_logs: node_logs.into(),
        })
    }

    fn relative(&self) -> PathBuf {
        Path::new(&self.workload).join(&self.timestamp)
    }

    pub fn path(&self, file: &str) -> PathBuf {
        self.root.join(self.relative()).join(file)
    }

    /// Adds to `jepsen.log`.
    pub fn log(&self, text: &str) {
        self.log.borrow_mut().write(text);
    }

    pub fn log_stderr(&self, node: &str, line: &str) {
        if let Some(log) = self.node_logs.borrow_mut().get_mut(node) {
            log.write(line);
        }
    }

    /// Brings the logs up to date, for `tail -f`.
    pub fn flush(&self) {
        self.log.borrow_mut().flush();
        self.node_logs
            .borrow_mut()
            .values_mut()
            .for_each(LogFile::flush);
    }

    /// Writes the results, and makes this the latest test.
    pub fn finish(self, outcome: &Outcome, recording: &[u8], report: &Report) -> Result<(), Stop> {
        self.write_results(outcome, recording, report)
            .map_err(|why| unwritable(&self.root, &why))?;
        links::link_or_copy(&self.relative(), &self.root.join("latest"));
        links::link_or_copy(
            Path::new(&self.timestamp),
            &self.root.join(&self.workload).join("latest"),
        );
        Ok(())
    }

    fn write_results(
        &self,
        outcome: &Outcome,
        recording: &[u8],
        report: &Report,
    ) -> io::Result<()> {
        let results = results::of(outcome, &report.headline()).pretty(0);
        fs::write(self.path("results.edn"), format!("{results}\n"))?;
        fs::write(self.path(REPORT), report.html())?;
        fs::write(self.path(RECORDING), recording)?;

        let create = |name| File::create(self.path(name)).map(BufWriter::new);
        let mut edn = create("history.edn")?;
        let mut text = create("history.txt")?;
        self.log("");
        for (index, event) in history::events(outcome).enumerate() {
            let row = event.row();
            writeln!(text, "{row}")?;
            writeln!(edn, "{}", event.into_edn(index))?;
            self.log(&format!("INFO jepsen.util - {row}"));
        }
        self.log(&format!("\n{results}"));
        if outcome.is_deterministic {
            for (node, lines) in outcome.servers().iter().zip(&outcome.logs) {
                lines
                    .iter()
                    .for_each(|line| self.log_stderr(node, &line.text));
            }
        }
        edn.flush()?;
        text.flush()?;
        self.log.borrow_mut().finish()?;
        self.node_logs
            .borrow_mut()
            .values_mut()
            .try_for_each(LogFile::finish)
    }
}

fn unwritable(root: &Path, why: &io::Error) -> Stop {
    let root = root.display();
    Stop::Store(format!(
        "cannot write the results to {root}: {why}; choose a folder with --store"
    ))
}

/// Creates a folder named after the current time, and returns its name. Tests that start in the
/// same millisecond get different folders.
fn create_dated_folder(parent: &Path) -> io::Result<String> {
    fs::create_dir_all(parent)?;
    loop {
        let name = Local::now()
            .format("%Y%m%dT%H%M%S%.3f%z")
            .to_string()
            .replace("+0000", "Z");
        match fs::create_dir(parent.join(&name)) {
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {}
            created => return created.map(|()| name),
        }
    }
}

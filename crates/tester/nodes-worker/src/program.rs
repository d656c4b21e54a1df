//! Running a module, shrinking its failure and writing the report.

use faultline_nodes::report::Report;
use faultline_nodes::{Error, Outcome, Recording, Test, shrink};
use faultline_wasi::Module;
use js_sys::{Function, Uint8Array};
use serde::Deserialize;
use serde_json::json;
use wasm_bindgen::prelude::*;

use crate::progress::ProgressReporter;
use crate::row::Row;
use crate::wire::{self, JsResult, to_js_error};

/// A compiled module.
#[wasm_bindgen]
pub struct Program {
    module: Module,
    name: String,
    /// The run most worth reporting so far, kept so that the report need not run it again.
    best: Option<BestRun>,
}

struct BestRun {
    test: Test,
    rank: u32,
    outcome: Outcome,
}

#[derive(Deserialize)]
struct Options {
    rows: Vec<Row>,
    command: String,
    site: String,
    shrinks: bool,
}

#[wasm_bindgen]
impl Program {
    /// Compiles a file of this name.
    #[wasm_bindgen(constructor)]
    pub fn new(bytes: &[u8], name: String) -> Result<Self, JsValue> {
        let module = Module::new(bytes).map_err(to_js_error)?;
        Ok(Self {
            module,
            name,
            best: None,
        })
    }

    /// Runs one seed, and returns its `Row`.
    pub fn run(&mut self, test: &JsValue, on_progress: &Function) -> JsResult {
        let test = wire::read_test(test)?;
        let outcome = self
            .execute(&test, &mut ProgressReporter::new(on_progress))
            .map_err(to_js_error)?;
        let row = Row::new(&outcome);
        let rank = row.rank;
        if self.best.as_ref().is_none_or(|best| rank < best.rank) {
            self.best = Some(BestRun {
                test,
                rank,
                outcome,
            });
        }
        wire::write(&row)
    }

    /// Returns the `Report` of a test.
    pub fn report(&self, test: &JsValue, options: &JsValue, on_progress: &Function) -> JsResult {
        let test = wire::read_test(test)?;
        let options = wire::read::<Options>(options)?;
        let reporter = &mut ProgressReporter::new(on_progress);
        let outcome = match &self.best {
            Some(best) if best.test == test => best.outcome.clone(),
            _ => self.execute(&test, reporter).map_err(to_js_error)?,
        };
        if !options.shrinks {
            return self.write(&outcome, None, options);
        }
        let shrunk = shrink(outcome, &mut |test| {
            reporter.attempt += 1;
            self.execute(test, reporter)
        });
        let shrunk = shrunk.map_err(to_js_error)?;
        let shrinking = (reporter.attempt > 0).then_some((shrunk.faults_before, shrunk.is_minimal));
        self.write(&shrunk.outcome, shrinking, options)
    }
}

impl Program {
    fn execute(&self, test: &Test, reporter: &mut ProgressReporter) -> Result<Outcome, Error> {
        faultline_nodes::run(test, &mut self.module.cluster(test.seed, &[]), reporter)
    }

    fn write(
        &self,
        outcome: &Outcome,
        shrinking: Option<(usize, bool)>,
        options: Options,
    ) -> JsResult {
        let summary = outcome.summary();
        let runs = options
            .rows
            .into_iter()
            .map(|row| row.into_summary(summary.clone()));
        let hash = self.module.hash();
        let recording = Recording::new(outcome, &self.name, Some(hash)).to_bytes();
        let mut report = Report::new(outcome, &self.name)
            .runs(&runs.collect::<JsResult<Vec<_>>>()?)
            .command(&options.command)
            .recording(&recording)
            .site(&options.site);
        if let Some((faults_before, is_minimal)) = shrinking {
            report = report.shrunk(faults_before, is_minimal);
        }
        let result = wire::write(&json!({
            "headline": report.headline(),
            "moment": report.moment().as_nanos(),
            "fingerprint": format!("{:016x}", outcome.fingerprint),
            "verdict": wire::Verdict(summary.validity),
        }))?;
        let result = wire::with(result, "html", report.html())?;
        wire::with(result, "recording", Uint8Array::from(&recording[..]))
    }
}

//! Histories in every format, through the crate's public interface.

#![cfg(not(target_arch = "wasm32"))]

mod damaged;
mod jepsen;
mod long;
mod stats;
mod timeline;
mod typed;

use faultline_history::timeline::{Finding, Timeline};
use faultline_history::{Options, Recording, read};

/// Client 1 reads 1 after the write of 2 has been acknowledged.
const STALE_READ: &str = "\
{:type :invoke, :f :write, :value 1, :process 0}
{:type :ok, :f :write, :value 1, :process 0}
{:type :info, :f :start, :value {\"n1\" #{\"n2\"}}, :process :nemesis}
{:type :invoke, :f :cas, :value [1 2], :process 0}
{:type :ok, :f :cas, :value [1 2], :process 0}
{:type :invoke, :f :read, :value nil, :process 1}
{:type :ok, :f :read, :value 1, :process 1}
";

fn read_and_check_with(text: &str, options: &Options) -> Result<(Timeline, Finding), String> {
    Ok(
        match read(text.as_bytes(), options).map_err(|why| why.to_string())? {
            Recording::Operations(history) => (
                history.timeline(),
                history.finding(&history.check(&mut || true)),
            ),
            Recording::Transactions(all) => (
                all[0].timeline(),
                all[0].finding(&all[0].check(&mut || true)),
            ),
        },
    )
}

#[track_caller]
fn read_and_check(text: &str) -> (Timeline, Finding) {
    read_and_check_with(text, &Options::default()).unwrap_or_else(|why| panic!("{why} in\n{text}"))
}

/// Events written as `0 :ok :read 1` and separated by semicolons, as history.txt has them.
fn log(events: &str) -> String {
    events.replace("; ", "\n")
}

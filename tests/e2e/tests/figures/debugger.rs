//! Opening the debugger on a run of Raft, and stepping through it with the State tab open.

use anyhow::Result;
use faultline_e2e::Page;
use faultline_run::Run;
use faultline_session::sharing::Address;

use super::print;

const RAFT: &str = include_str!("../../../../lessons/40-own-store/solution.py");

pub async fn calls(page: &Page) -> Result<()> {
    page.before_load(include_str!("debugger.js")).await?;
    let mut first = Vec::new();
    let mut neighbour = Vec::new();
    let mut distant = Vec::new();
    for seed in 1..=5 {
        let run = Run {
            lesson: "40-own-store".to_owned(),
            step: "clients".to_owned(),
            params: [
                ("workload", "lin-kv"),
                ("nodes", "5"),
                ("rate", "6"),
                ("lasts", "12s"),
            ]
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .into(),
            code: RAFT.to_owned(),
            at: 10_000_000_000,
            ..Run::of_system("lab", seed)
        };
        page.open(&Address::of_run(&run, false)?.to_string())
            .await?;
        // Each run starts the debugger's worker afresh.
        page.client.refresh().await?;
        page.wait_for_text("#code-said", "Ran in").await?;
        page.run("measureDebugger();").await?;
        page.until("window.debuggerTimes").await?;
        let times = page.run("return debuggerTimes;").await?;
        first.push(times["first"].clone());
        neighbour.extend(times["neighbour"].as_array().into_iter().flatten().cloned());
        distant.extend(times["distant"].as_array().into_iter().flatten().cloned());
    }
    print("the first call of a Raft run", Some(3_000.0), &first.into())?;
    print("a distant call", Some(3_000.0), &distant.into())?;
    print("a neighbouring call", Some(100.0), &neighbour.into())
}

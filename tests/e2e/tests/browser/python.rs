//! Python gives the same runs in the browser as on the command line.

use std::path::{Path, PathBuf};
use std::{env, fs};

use anyhow::{Context as _, Result};
use faultline_e2e::{Page, Visit, visit};
use faultline_session::sharing::Address;
use serde_json::Value;

use super::support::cli::faultline;
use super::support::{course, lesson};

/// Prefixes of the sampled programs, one for each way in which a system calls a program. A full
/// sweep runs all 32.
const SAMPLE: [&str; 4] = ["12-", "28-", "36-", "46-"];

fn engine_tests() -> PathBuf {
    course::checkout().join("crates/python/script/tests")
}

/// Opens the link of a `faultline run`, and waits for the fingerprint that the command put in it.
async fn runs_the_same(page: &Page, args: &[&str]) -> Result<()> {
    let link = faultline(&[args, &["--link"]].concat())?;
    let saved = Address::parse(link.trim())?.saved(&|_| None)?;
    let native = saved.and_then(|saved| saved.fingerprint);
    let native = native.context("the link has no fingerprint")?;
    lesson::follow(page, link.trim()).await?;
    let shown = "document.querySelector(\"[data-fingerprint='run']\")?.textContent";
    let same = format!("{shown} === '{native:016x}'");
    page.until(&same).await.with_context(|| args.join(" "))
}

#[tokio::test]
async fn programs_give_the_same_fingerprints_as_natively() -> Result<()> {
    let read = |file: &str| fs::read_to_string(engine_tests().join(file));
    let cases: Vec<Value> = serde_json::from_str(&read("cases/cases.json")?)?;
    // These assert their own results, so a difference fails the run.
    let checks = format!(
        "lines = []\ndef print(*values):\n    lines.append(' '.join(map(str, values)))\n\
         {}\nassert lines == {}.splitlines(), lines\ndef get_node(key):\n    return nodes[0]\n",
        read("python/portable.py")?,
        Value::from(read("python/portable.txt")?),
    );
    let modules = read("python/language.py")? + &read("python/modules.py")?;
    let modules = modules + "\ndef get_node(key):\n    return nodes[1]\n";
    visit("python", Visit::default(), async |page| {
        lesson::open_with_figures(page, lesson::SHARDING).await?;
        for (name, text) in [("checks.py", &checks), ("modules.py", &modules)] {
            let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
            fs::write(&file, text)?;
            let file = file.to_string_lossy();
            let args = [
                "run", "sharding", "--seed", "1", "--set", "keys=10", "--code", &file,
            ];
            runs_the_same(page, &args).await?;
        }
        for case in &cases {
            let name = case["name"].as_str().context("a name")?;
            let is_sampled = SAMPLE.iter().any(|number| name.starts_with(number));
            if is_sampled || env::var_os("FAULTLINE_SWEEP").is_some() {
                let file = engine_tests().join("cases").join(name);
                let file = file.to_string_lossy();
                let args = case["args"].as_array().context("arguments")?.iter();
                let args = args
                    .filter_map(Value::as_str)
                    .take_while(|arg| *arg != "--code");
                runs_the_same(page, &args.chain(["--code", &file]).collect::<Vec<_>>()).await?;
            }
        }
        Ok(())
    })
    .await
}

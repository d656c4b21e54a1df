//! The commands that put the checkout's lessons into a site; see `crates/website/assembler/src/checkout.rs`.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Result;
use faultline_release::node;

use crate::context::Context;
use crate::process;
use crate::test::WORKSPACE;

const NATIVE: &str = "assemble-site";
const LESSONS: &str = "lessons";

/// Where the site assembler runs.
#[derive(Clone, Copy, PartialEq)]
pub enum Assembler {
    /// As WebAssembly under Node.js. It is linked from what the page has compiled.
    Node,
    /// Natively, which is faster, but takes another build of the simulator and of Python.
    Native,
}

impl Assembler {
    /// The assembler that this machine can build soonest.
    pub fn quickest_to_build() -> Self {
        if process::find("node").is_some() && node::check_version().is_ok() {
            Self::Node
        } else {
            Self::Native
        }
    }

    /// The command that builds the native assembler.
    pub fn cargo(context: &Context) -> Command {
        process::from_line(
            &format!("cargo build {WORKSPACE} --bin {NATIVE}"),
            &context.root,
        )
    }

    /// The script that wasm-bindgen writes for the WebAssembly assembler.
    pub fn script(context: &Context) -> PathBuf {
        context.wasm_target().join("assembler/assembler.js")
    }

    /// Writes the compiled lessons, and deletes any tapes and articles.
    pub fn lessons(self, context: &Context, site: &Path) -> Command {
        let mut command = self.command(context, site);
        command.args(["lessons", LESSONS]).arg(site);
        command
    }

    /// The command that makes tapes and articles on demand, for the addresses that it reads from
    /// its input.
    pub fn on_demand_command(self, context: &Context, site: &Path) -> Command {
        let mut command = self.command(context, site);
        command.args(["answer", LESSONS]).arg(cache(context));
        command
    }

    /// This assembler, or the native one if the course has solutions that only it can leave out.
    pub fn for_publishing(self, context: &Context, site: &Path) -> Result<Self> {
        if self == Self::Native {
            return Ok(self);
        }
        let answer = process::capture(self.command(context, site).args(["secrets", LESSONS]))?;
        Ok(if answer.trim() == "false" {
            self
        } else {
            Self::Native
        })
    }

    /// Writes the lessons with all their tapes and articles.
    pub fn full_build(self, context: &Context, site: &Path) -> Command {
        let mut command = self.command(context, site);
        command.args(["all", LESSONS]).arg(site).arg(cache(context));
        command
    }

    fn command(self, context: &Context, site: &Path) -> Command {
        if self == Self::Native {
            return process::command(context.program(NATIVE), &context.root);
        }
        let mut node = process::command("node", &context.root);
        node.arg("crates/website/assembler-wasm/run.mjs")
            .arg(Self::script(context))
            .arg(site.join("code/engine.js"));
        node
    }
}

/// The assembler's cache, which serving, testing and publishing share.
fn cache(context: &Context) -> PathBuf {
    context.target().join("assembled")
}

//! The modules of the guides that the terminal follows: the cluster that each one describes, and
//! the scripts that run on it.
//!
//! Nothing here depends on a lesson, so restaging one cannot change what a guide's commands print.
//! A system's own `console.rs` says what each script does.

#![allow(
    clippy::single_range_in_vec_init,
    reason = "a module's ports are a list of ranges"
)]

use std::ops::RangeInclusive;

use faultline_sim::Span;
use faultline_systems::typed::CommandLine;

/// A part of a guide that has a cluster of its own.
pub struct Module {
    pub title: &'static str,
    pub system: &'static str,
    /// Where the guide's settings differ from the system's defaults.
    pub params: &'static [(&'static str, &'static str)],
    /// The parameters that the guide asks the reader to change.
    pub edited: &'static [&'static str],
    /// Commands at time 0, which stop the nodes that the guide's scripts are meant to start later.
    pub opening: &'static [&'static str],
    pub steps: &'static [Step],
    /// The ports that `curl` reaches, and the commands that start their nodes.
    pub api: Option<(&'static [RangeInclusive<u32>], &'static [&'static str])>,
    /// Whether it runs the learner's program, and so stays in a lesson that has one.
    pub uses_program: bool,
    /// How the cluster grows if a script names more nodes than the guide has.
    pub numbering: Option<Numbering>,
}

/// A script in a module.
pub struct Step {
    pub program: &'static str,
    pub kind: Kind,
    /// The commands that stand in for the module's earlier steps, if it is typed without them.
    pub catch_up: &'static [&'static str],
    /// For a script that the guide leaves running in a terminal of its own, how long its output is
    /// followed before the next line may run.
    pub background: Option<Span>,
    /// Whether it is a visualiser that the guide keeps in sight during the later steps.
    pub stays_in_sight: bool,
}

#[derive(Clone, Copy, PartialEq)]
pub enum Kind {
    /// It starts or configures nodes, so it needs the guide's cluster.
    SetsUp,
    /// It only uses running nodes, so the system with its default settings will do as well.
    Observes,
    /// It replaces the run with one of its own.
    Experiment,
}

/// How a module's scripts number their nodes, from 1.
pub struct Numbering {
    /// The text before the number in a node's name.
    pub prefix: &'static str,
    /// The numbers of the other nodes that a line names.
    pub peers: fn(&CommandLine) -> Vec<u32>,
}

/// The script that starts a node in three modules of the workshop.
pub const NODE_SCRIPT: &str = "node.py";
pub const CHAT_SCRIPT: &str = "distributed_demo.py";

pub static MODULES: [&Module; 13] = [
    &NODES,
    &RATE_LIMITING,
    &REBALANCING,
    &ROUTER,
    &QUORUMS,
    &CAPSTONE,
    &GOSSIP,
    &BULLY,
    &BREAKER,
    &STAMPEDE,
    &DISCOVERY,
    &CANARY,
    &CHAT,
];

const STOP_THREE: &[&str] = &["crash 1", "crash 2", "crash 3"];
const START_THREE: &[&str] = &["restart 1", "restart 2", "restart 3"];
const START_FOUR: &[&str] = &["restart 1", "restart 2", "restart 3", "restart 4"];
const START_A_TO_C: &[&str] = &["restart A", "restart B", "restart C"];

pub static NODES: Module = Module {
    params: &[
        ("policy", "none"),
        ("arrivals", "none"),
        ("load_factor", "0"),
        // The window is short, so that in module 2A the bars soon stop reflecting the flood of
        // requests to node 2.
        ("window", "5s"),
    ],
    opening: STOP_THREE,
    steps: &[
        sets_up(NODE_SCRIPT),
        observes("client.py", START_THREE),
        observes("visualize_load_balance.py", START_THREE),
    ],
    api: Some((&[5_001..=5_003, 8_001..=8_003], START_THREE)),
    ..module("the workshop's modules 1 and 2A (nodes and RPC)", "service")
};

pub static RATE_LIMITING: Module = Module {
    opening: &["crash server", "crash good", "crash bad"],
    steps: &[
        sets_up("app.add_middleware"),
        sets_up(NODE_SCRIPT),
        observes("visualize_rate_limit.py", &["restart server"]),
    ],
    ..module("the workshop's module 2B (rate limiting)", "rate-limit")
};

static REBALANCING: Module = Module {
    steps: &[experiment("visualize_rebalancing.py")],
    uses_program: true,
    ..module("the workshop's modules 3 and 4 (sharding)", "sharding")
};

static ROUTER: Module = Module {
    params: &[("strategy", "modulo"), ("change", "none")],
    edited: &["strategy"],
    steps: &[observes("router.py", &[]), sets_up("self.strategy")],
    uses_program: true,
    ..module("the workshop's router (modules 3 and 4)", "sharding")
};

static QUORUMS: Module = Module {
    steps: &[experiment("visualize_availability.py")],
    ..module("the workshop's module 5 (quorums)", "quorum")
};

pub static CAPSTONE: Module = Module {
    opening: &["monkey off", "crash A", "crash B", "crash C"],
    steps: &[
        sets_up(NODE_SCRIPT),
        Step {
            catch_up: START_A_TO_C,
            // Long enough for the first kill.
            background: Some(Span::from_secs(10)),
            ..sets_up("kill_script.py")
        },
        Step {
            catch_up: &["restart A", "restart B", "restart C", "monkey on"],
            ..sets_up("capstone_client.py")
        },
    ],
    uses_program: true,
    ..module("the workshop's module 6 (the capstone)", "capstone")
};

static GOSSIP: Module = Module {
    params: &[("first_update", "0s")],
    opening: &["crash 1", "crash 2", "crash 3", "crash 4"],
    steps: &[
        sets_up("gossip_node.py"),
        watches("visualize_gossip.py", START_FOUR),
    ],
    api: Some((&[7_001..=7_004], START_FOUR)),
    numbering: Some(Numbering {
        prefix: "",
        peers: |line| {
            let ports = list(line, "--neighbors").filter_map(|port| port.parse::<u32>().ok());
            ports.filter_map(|port| port.checked_sub(7_000)).collect()
        },
    }),
    ..module("the workshop's module 7 (gossip)", "gossip")
};

static BULLY: Module = Module {
    opening: STOP_THREE,
    steps: &[
        sets_up("bully_node.py"),
        watches("visualize_election.py", START_THREE),
    ],
    numbering: Some(Numbering {
        prefix: "",
        peers: |line| {
            let members = list(line, "--nodes").filter_map(|member| member.split_once(':'));
            members.filter_map(|(id, _)| id.parse().ok()).collect()
        },
    }),
    ..module("the workshop's module 8 (leader election)", "bully")
};

static BREAKER: Module = Module {
    opening: &["crash server", "crash client"],
    steps: &[
        sets_up("flaky_server.py"),
        watches("visualize_breaker.py", &["restart server"]),
    ],
    api: Some((&[9_001..=9_001], &["restart server", "restart client"])),
    ..module("the workshop's module 9 (circuit breaker)", "breaker")
};

static STAMPEDE: Module = Module {
    steps: &[experiment("cache_stampede.py")],
    ..module("the workshop's module 10 (thundering herd)", "stampede")
};

static DISCOVERY: Module = Module {
    params: &[("scenario", "none"), ("call_every", "0s")],
    opening: &["crash registry", "crash node1", "crash node2"],
    steps: &[
        sets_up("registry.py"),
        watches("visualize_membership.py", &["restart registry"]),
        Step {
            catch_up: &["restart registry"],
            ..sets_up("heartbeat_node.py")
        },
    ],
    numbering: Some(Numbering {
        prefix: "node",
        peers: |_| Vec::new(),
    }),
    ..module("the workshop's module 11 (service discovery)", "registry")
};

static CANARY: Module = Module {
    opening: &["crash A", "crash B", "crash C"],
    steps: &[
        Step {
            // Long enough for the coordinator's first proposal.
            background: Some(Span::from_secs(3)),
            ..sets_up("run_nodes.py")
        },
        observes("query_system.py", START_A_TO_C),
    ],
    api: Some((&[50_051..=50_053], START_A_TO_C)),
    ..module("the canary deployment", "canary")
};

pub static CHAT: Module = Module {
    opening: &[
        "rate 0", "crash 1", "crash 2", "crash 3", "crash 4", "crash 5",
    ],
    steps: &[Step {
        // Long enough for an election.
        background: Some(Span::from_secs(3)),
        ..sets_up(CHAT_SCRIPT)
    }],
    ..module("the chat demo", "raft")
};

impl Module {
    pub fn step(&self, program: &str) -> Option<&Step> {
        self.steps.iter().find(|step| step.program == program)
    }
}

const fn module(title: &'static str, system: &'static str) -> Module {
    Module {
        title,
        system,
        params: &[],
        edited: &[],
        opening: &[],
        steps: &[],
        api: None,
        uses_program: false,
        numbering: None,
    }
}

const fn sets_up(program: &'static str) -> Step {
    Step {
        program,
        kind: Kind::SetsUp,
        catch_up: &[],
        background: None,
        stays_in_sight: false,
    }
}

const fn observes(program: &'static str, catch_up: &'static [&'static str]) -> Step {
    Step {
        kind: Kind::Observes,
        catch_up,
        ..sets_up(program)
    }
}

const fn watches(program: &'static str, catch_up: &'static [&'static str]) -> Step {
    Step {
        stays_in_sight: true,
        ..observes(program, catch_up)
    }
}

const fn experiment(program: &'static str) -> Step {
    Step {
        kind: Kind::Experiment,
        ..sets_up(program)
    }
}

/// The items of an option's comma-separated value.
fn list<'a>(line: &'a CommandLine, option: &str) -> impl Iterator<Item = &'a str> + use<'a> {
    let items = line.option(option).unwrap_or_default().split(',');
    items.map(str::trim)
}

//! The context that runs of release 4f50318 depend on: its lessons, and how it applied presets.

use crate::run::{Pane, Run, with_overrides};

/// Each lesson's slug, system and parameters, and its panes as an id followed by parameters.
const LESSONS: [(&str, &str, &str, &[&str]); 14] = [
    (
        "01-nodes",
        "service",
        "policy=none arrivals=none latency=400ms load_factor=33 timeout=3s",
        &[],
    ),
    (
        "02-scaling",
        "service",
        "phase=1 policy=none load_factor=35 concurrency=5 workers=1 window=5s",
        &[],
    ),
    (
        "03-balancing",
        "service",
        "policy=random rate=20 load_factor=30 demand=exponential discipline=fifo",
        &["turn policy=round-robin", "free"],
    ),
    (
        "04-rate-limiting",
        "rate-limit",
        "",
        &["window algorithm=fixed-window", "free"],
    ),
    (
        "05-sharding",
        "sharding",
        "nodes=2 change=none",
        &["modulo strategy=modulo", "free"],
    ),
    (
        "06-quorums",
        "quorum",
        "scenario=stale timeout=300ms",
        &["one r=1 w=1", "two"],
    ),
    (
        "08-gossip",
        "gossip",
        "nodes=40 latency=200ms first_update=300ms",
        &["four nodes=4", "many"],
    ),
    (
        "09-bully",
        "bully",
        "latency=200ms",
        &["life polls_ask=life", "free"],
    ),
    (
        "10-breaker",
        "breaker",
        "latency=50ms",
        &["bare breaker=off", "breaker"],
    ),
    (
        "11-stampede",
        "stampede",
        "latency=50ms protection=single-flight",
        &["bare protection=none", "free"],
    ),
    (
        "12-discovery",
        "registry",
        "scenario=none latency=200ms",
        &["all-is-well unknown_heartbeat=200", "free"],
    ),
    (
        "13-hash",
        "sharding",
        "strategy=modulo nodes=4 change=none",
        &["yours", "sha-256 hash=sha-256"],
    ),
    (
        "14-policy",
        "service",
        "policy=custom rate=20 load_factor=30 demand=exponential discipline=fifo \
         slow_node=3 slow_load_factor=33",
        &["yours", "turn policy=round-robin"],
    ),
    (
        "15-limiter",
        "rate-limit",
        "algorithm=custom",
        &["yours", "bucket algorithm=token-bucket"],
    ),
];

/// Every step of that release as `old:new`, where `new` is the step with the closest experiment.
pub const STEPS: [(&str, &str); 14] = [
    (
        "01-nodes",
        "health:silence store:late other-node:stored five:bob silence:unknown memory:dead \
         late:forgot workers:five",
    ),
    (
        "02-scaling",
        "one-worker:journey ten-workers:journey twenty:journey bigger:more-workers \
         three-nodes:bigger stop-node-2:three",
    ),
    (
        "03-balancing",
        "chance:gave-up look:slow two:chance kill:two add:dead slow:slow adaptive:slow",
    ),
    (
        "04-rate-limiting",
        "quota:stroke burst:steady shared:burst polite:shared boundary:ten log:polite \
         counter:polite leaky:polite",
    ),
    (
        "05-sharding",
        "look-up:joined add-node:three remove-node:five one-point:back many-points:one-place \
         crash:moving recover:half-way",
    ),
    (
        "06-quorums",
        "stale:in-both one-down:in-both two-down:one-down dials:two-down missed:dials \
         read-repair:missed hints:repaired empty:handed-over",
    ),
    (
        "08-gossip",
        "four:rounds forty:rounds four-hundred:rounds push-pull:middle offline:rumour \
         rumours:both-ways anti-entropy:rumour latest:repair",
    ),
    (
        "09-bully",
        "boot:silence kill:silence return:mended slow:back patience:slow partition:silence \
         heal:silence cost:slow",
    ),
    (
        "10-breaker",
        "open:bargain probe:bargain recover:bargain hang:bargain storm:switch back-off:storm \
         queue:storm hair-trigger:line",
    ),
    (
        "11-stampede",
        "herd:herd hundred:herd old-value:rounds popular:old-value early:old-value \
         many-keys:early jitter:early lost:many-keys",
    ),
    (
        "12-discovery",
        "expire:listed return:listed freeze:struck-out wake:frozen lossy:forgotten \
         patience:forgotten often:forgotten registry:lossy",
    ),
    (
        "13-hash",
        "length:length letter:length sum:letter ring:sum write:ring grow:written",
    ),
    (
        "14-policy",
        "first:first turn:first write:turn grow:written",
    ),
    (
        "15-limiter",
        "open:open window:open burst:window write:burst",
    ),
];

/// The defaults of the parameters that a `phase` of the service system sets.
const PHASE_DEFAULTS: &str = "nodes=3 policy=random arrivals=poisson concurrency=5 \
    load_factor=28 workers=1 slow_node=0 slow_load_factor=32";

fn params(text: &str) -> Vec<(String, String)> {
    let pairs = text.split(' ').filter_map(|pair| pair.split_once('='));
    pairs
        .map(|(name, value)| (name.to_owned(), value.to_owned()))
        .collect()
}

/// A lesson's system, parameters and panes.
pub(super) fn opening(slug: &str) -> Option<Run> {
    let (_, system, shared, panes) = LESSONS.iter().find(|lesson| lesson.0 == slug)?;
    let pane = |text: &&str| {
        let (id, set) = text.split_once(' ').unwrap_or((text, ""));
        Pane {
            id: id.to_owned(),
            set: params(set),
            ..Pane::default()
        }
    };
    Some(Run {
        lesson: slug.to_owned(),
        params: params(shared),
        panes: panes.iter().map(pane).collect(),
        ..Run::of_system(system, 0)
    })
}

/// The step that has replaced one of that release.
pub(super) fn step(slug: &str, id: &str) -> Option<&'static str> {
    let (_, steps) = STEPS.iter().find(|lesson| lesson.0 == slug)?;
    steps
        .split(' ')
        .find_map(|pair| pair.strip_prefix(id)?.strip_prefix(':'))
}

/// Makes an old run behave as in release 4f50318, where a `phase` overrode every parameter at its
/// default value, even one that was set explicitly. Explicit values now win, so this removes the
/// parameters that are set to their defaults.
pub fn let_phase_override_defaults(run: &mut Run) {
    let mut all = run
        .panes
        .iter()
        .flat_map(|pane| &pane.set)
        .chain(&run.params);
    if !all.any(|(name, value)| name == "phase" && value != "off") {
        return;
    }
    let defaults = params(PHASE_DEFAULTS);
    let shared = run.params.clone();
    // A pane cannot unset a shared parameter. So if a pane resets one to its default, remove it
    // from the shared parameters and set it in the other panes instead.
    let resets = run
        .panes
        .iter()
        .flat_map(|pane| &pane.set)
        .filter(|param| defaults.contains(param));
    run.params.retain(|param| {
        !defaults.contains(param) && !resets.clone().any(|reset| reset.0 == param.0)
    });
    for pane in &mut run.panes {
        pane.set = with_overrides(&shared, &pane.set);
        pane.set
            .retain(|param| !defaults.contains(param) && !run.params.contains(param));
    }
}

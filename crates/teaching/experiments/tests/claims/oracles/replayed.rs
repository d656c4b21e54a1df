//! The quoted figures that no trace shows. They are read from a separate replay, which checks only
//! that a sentence has taken them from the right run and period.

use faultline_systems::Lab;

use super::Facts;

const MEMORY: &str = "it is read from a node's memory";
const DISK: &str = "it is read from a disk, and the trace shows only that one was written";
const BULK: &str = "nodes model this traffic in bulk, and keep its counts themselves";
const VERDICT: &str = "it is a checker's verdict, which that checker's own tests cover";
const UNLOGGED: &str = "a client that has stopped does not log its last result";
const DESIGN: &str = "it follows from the settings or the program, and not from any event";
const CAUSE: &str = "the trace does not tell the chaos monkey's crashes from the reader's";

/// A system, some of its figures, and why the trace does not give them. An oracle still takes
/// precedence in the runs that it can follow.
const REPLAYED: &[(&str, &str, &str)] = &[
    ("kv", "linearizable", VERDICT),
    ("transactions", "blocked", DISK),
    ("lab", "passed headline", VERDICT),
    ("capstone", "reads_ok headline", VERDICT),
    ("capstone", "kills", CAUSE),
    ("capstone", "writes_ok writes_failed", UNLOGGED),
    ("datacenter", "max_rate headline", VERDICT),
    ("isolation", "headline", VERDICT),
    ("leases", "updates headline", DISK),
    ("primary-backup", "headline", DISK),
    ("mapreduce", "intermediate_files headline", DISK),
    ("invalidation", "cached_price", MEMORY),
    ("invalidation", "headline", DESIGN),
    ("fsync", "at_risk lost_writes headline", DISK),
    ("table-store", "requests served unanswered failed", BULK),
    ("table-store", "routine_checks other_checks confirmed", BULK),
    ("table-store", "in_service queue_wait headline", MEMORY),
    ("social-site", "requests served invalid_reads", BULK),
    ("social-site", "queries query_errors answers", BULK),
    ("social-site", "capacity cached headline", MEMORY),
    ("social-site", "feed_size", DISK),
    ("code-hosting", "requests served failed backlog", BULK),
    ("code-hosting", "query_time workers", MEMORY),
    ("code-hosting", "missing headline", DISK),
    ("customer-api", "calls served failed backlog headline", BULK),
    ("customer-api", "primary_load primary_reads", BULK),
    ("customer-api", "primary_capacity", DESIGN),
    ("customer-api", "rebuilt failovers elections commits", DISK),
];

pub fn has(system: &str, figure: &str) -> bool {
    let rows = REPLAYED.iter().filter(|(owner, ..)| *owner == system);
    rows.flat_map(|(_, figures, _)| figures.split(' '))
        .any(|name| name == figure)
}

pub fn add(lab: &Lab, facts: &mut Facts) {
    for (name, value) in lab.metrics() {
        if has(lab.info().name, &name) && !facts.figures.contains_key(&*name) {
            facts.add(&name, value);
        }
    }
    // The state of a property is a verdict too, in any system.
    for report in lab.properties() {
        facts.add(&format!("property.{}", report.name), report.state.name());
    }
}

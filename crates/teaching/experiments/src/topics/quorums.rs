//! Quorums: stale reads, failed requests, and the latency that larger quorums cost.

use faultline_design::value::number_text;
use faultline_systems::quorum::Summary;
use faultline_systems::text::{capitalised, counted, grouped, listed};
use faultline_systems::{Lab, Value};

use super::{OldFinding as Finding, Topic};
use crate::Question;
use crate::question::Changes;
use crate::words::{Readings, instead_of};

const QUORUMS_OF_ONE: Changes = Changes::params(&[("r", "1"), ("w", "1")]);
const SUM_OF_N: Changes = Changes::params(&[("w", "2")]);
const CRASHES: Changes =
    Changes::commands(&[(1_000, "crash 4"), (4_000, "crash 3"), (9_000, "crash 2")]);
const LOSS: Changes = Changes::commands(&[(0, "loss 30")]);
const WRITE_TO_ALL: Changes = Changes::params(&[("r", "1"), ("w", "4")]);

const QUESTIONS: &[Question] = &[
    Question {
        condition: "R and W are both 1",
        baseline: Changes::NONE,
        change: QUORUMS_OF_ONE,
    },
    Question {
        condition: "R + W only equals N",
        baseline: Changes::NONE,
        change: SUM_OF_N,
    },
    Question {
        condition: "writes wait for all, reads for one",
        baseline: Changes::NONE,
        change: WRITE_TO_ALL,
    },
    Question {
        condition: "replicas crash one at a time",
        baseline: Changes::NONE,
        change: CRASHES,
    },
    Question {
        condition: "30% of messages are lost",
        baseline: Changes::NONE,
        change: LOSS,
    },
];

pub(super) struct Quorums;

impl Topic for Quorums {
    fn questions(&self) -> &'static [Question] {
        QUESTIONS
    }

    fn phrase(&self, param: &str, value: Value) -> Option<String> {
        let number = number_text(value);
        let feature = |name: &str| {
            let no = if value == Value::Bool(true) {
                ""
            } else {
                "no "
            };
            format!("{no}{name}")
        };
        Some(match param {
            "n" | "r" | "w" => format!("{}\u{a0}=\u{a0}{number}", param.to_uppercase()),
            "timeout" => format!("a timeout of {number}"),
            "failure_percent" => format!("replicas down {number}% of the time"),
            "read_repair" => feature("read repair"),
            "write_back" => feature("write-back"),
            "hinted_handoff" => feature("hinted handoff"),
            _ => return None,
        })
    }

    fn finding(&self, after: &Lab, before: Option<&Lab>) -> Finding {
        let now = Store::of(after);
        let previous = before.map(Store::of);
        if let Some(finding) = now.impossible() {
            return finding;
        }
        if now.reads.finished() + now.writes.finished() == 0 {
            return Finding {
                effect: "no read or write finishes".to_owned(),
                detail: "Send a write and then a read, or choose other traffic.".to_owned(),
            };
        }
        let previous = previous.as_ref();
        let has_failures = now.failed() > 0;
        let mentions_stale = now.stale > 0 || previous.is_some_and(|previous| previous.stale > 0);
        let is_mostly_failing = now.failed() > now.stale;
        let effect = match (has_failures, mentions_stale && now.reads.ok > 0) {
            (false, _) => now.staleness(previous),
            (true, false) => now.failures(previous),
            (true, true) => format!(
                "{}, and {}",
                now.failures(previous),
                now.staleness(previous)
            ),
        };
        let detail = if is_mostly_failing {
            now.why_failing()
        } else {
            format!("{} {}", now.why_stale_or_not(), now.cost(previous))
        };
        Finding { effect, detail }
    }
}

/// The reads or the writes of a run.
struct Requests {
    /// "read" or "write".
    noun: &'static str,
    ok: u64,
    failed: u64,
    /// The mean latency of those that succeeded.
    millis: u64,
}

impl Requests {
    fn of(readings: &Readings, noun: &'static str) -> Self {
        Self {
            noun,
            ok: readings.count(&format!("{noun}s_ok")),
            failed: readings.count(&format!("{noun}s_failed")),
            millis: readings.number(&format!("{noun}_ms")).round() as u64,
        }
    }

    fn finished(&self) -> u64 {
        self.ok + self.failed
    }

    /// Such as "3 of 27 reads".
    fn share(&self, part: u64) -> String {
        let all = counted(self.finished(), self.noun, &format!("{}s", self.noun));
        format!("{} of {all}", grouped(part))
    }
}

/// A run's settings and measurements.
struct Store {
    n: u64,
    r: u64,
    w: u64,
    traffic: &'static str,
    reads: Requests,
    writes: Requests,
    /// Reads that missed an acknowledged write, or returned an older value than an earlier read
    /// did.
    stale: u64,
    /// The stale reads that missed an acknowledged write.
    missed: u64,
    had_partition: bool,
    summary: Summary,
}

impl Store {
    fn of(lab: &Lab) -> Self {
        let values = lab.values();
        let readings = Readings::of(lab);
        let [n, r, w] = ["n", "r", "w"].map(|name| values.int(name).unsigned_abs());
        let mut commands = lab.commands().into_iter();
        let missed = readings.count("stale_reads");
        Self {
            n,
            r,
            w,
            traffic: values.choice("scenario"),
            reads: Requests::of(&readings, "read"),
            writes: Requests::of(&readings, "write"),
            stale: missed + readings.count("reads_back"),
            missed,
            had_partition: commands.any(|command| command.text.starts_with("partition")),
            summary: Summary::of(lab),
        }
    }

    fn failed(&self) -> u64 {
        self.reads.failed + self.writes.failed
    }

    /// The finding if a quorum is larger than the cluster.
    fn impossible(&self) -> Option<Finding> {
        let (requests, sizes) = if self.r.min(self.w) > self.n {
            ("read or write", "R and W")
        } else if self.r > self.n {
            ("read", "R")
        } else if self.w > self.n {
            ("write", "W")
        } else {
            return None;
        };
        Some(Finding {
            effect: format!("no {requests} can succeed, because N is smaller than {sizes}"),
            detail: format!("Lower {sizes} to {}, or raise N.", self.n),
        })
    }

    fn staleness(&self, previous: Option<&Self>) -> String {
        let earlier = previous
            .filter(|previous| previous.reads.ok > 0)
            .map(|previous| previous.stale);
        match (self.stale, earlier) {
            _ if self.reads.finished() == 0 => {
                "every write succeeds, but nothing is read".to_owned()
            }
            (0, None) => "no read is stale".to_owned(),
            (0, Some(0)) => "still no read is stale".to_owned(),
            (0, Some(1)) => "no read is stale, where 1 was before".to_owned(),
            (0, Some(count)) => format!("no read is stale, where {} were before", grouped(count)),
            (stale, _) => {
                let verb = if stale == 1 { "is" } else { "are" };
                let contrast = instead_of(&grouped(stale), earlier.map(count_or_none));
                format!("{} {verb} stale{contrast}", self.reads.share(stale))
            }
        }
    }

    fn failures(&self, previous: Option<&Self>) -> String {
        let failing = [&self.reads, &self.writes]
            .into_iter()
            .filter(|requests| requests.failed > 0);
        let shares = listed(
            failing.map(|requests| requests.share(requests.failed)),
            "and",
        );
        let verb = if self.failed() == 1 { "fails" } else { "fail" };
        let counts = |store: &Self| (store.reads.failed, store.writes.failed);
        let contrast = match previous {
            None => String::new(),
            Some(previous) if counts(previous) == counts(self) => ", as before".to_owned(),
            Some(previous) if previous.failed() == 0 => " instead of none".to_owned(),
            Some(previous) => {
                let (reads, writes) = counts(previous);
                let earlier = [
                    (reads > 0).then(|| counted(reads, "read", "reads")),
                    (writes > 0).then(|| counted(writes, "write", "writes")),
                ];
                format!(
                    " instead of {}",
                    listed(earlier.into_iter().flatten(), "and")
                )
            }
        };
        format!("{shares} {verb}{contrast}")
    }

    fn why_failing(&self) -> String {
        let to_read = u64::from(self.summary.needed_to_read);
        let to_write = self.w;
        if self.summary.had_outage {
            let replicas = counted(self.n, "replica", "replicas");
            if to_read == to_write {
                format!("Both reads and writes must reach {to_write} of the {replicas}.")
            } else {
                format!("Writes must reach {to_write} of the {replicas}, and reads {to_read}.")
            }
        } else if self.summary.had_loss {
            "Nothing is sent again, so lost messages can leave a request short of its quorum."
                .to_owned()
        } else {
            "Too few replicas answer before the timeout.".to_owned()
        }
    }

    fn why_stale_or_not(&self) -> &'static str {
        let overlaps = self.r + self.w > self.n;
        match (overlaps, self.stale) {
            (true, 0) if self.had_partition && !self.summary.had_outage => {
                "The client's side of the partition is large enough for both quorums."
            }
            (true, 0) if u64::from(self.summary.reachable) < self.n && !self.summary.had_outage => {
                "Enough replicas are left for both quorums, which still overlap."
            }
            (true, 0) if self.n > 1 && self.w == self.n => {
                "The quorums always overlap, but one crash would stop all writes."
            }
            (true, 0) if self.n > 1 && self.r == self.n => {
                "The quorums always overlap, but one crash would stop all reads."
            }
            (true, 0) => "R + W > N, so the quorums always overlap.",
            (true, _) if self.missed > 0 => "The quorums overlap, but a lost disk undoes that.",
            (true, _) => "One read can see an unfinished write that the next one misses.",
            (false, 1..) => "R + W ≤ N, so the quorums can miss each other.",
            (false, 0) => match self.traffic {
                "two-clients" | "price" | "none" => {
                    "R + W ≤ N, so one could be if a write were lost or late."
                }
                "roaming" | "stale" => {
                    "That is luck: R + W ≤ N, so the quorums can miss each other."
                }
                _ => "R + W ≤ N, so one could be: set Traffic to \u{201c}Roaming client\u{201d}.",
            },
        }
    }

    /// Describes the failures that the change has eliminated, or else the latencies that it has
    /// changed.
    fn cost(&self, previous: Option<&Self>) -> String {
        if let Some(previous) =
            previous.filter(|previous| previous.failed() > 0 && self.failed() == 0)
        {
            return format!(
                "No request fails, where {} did before.",
                grouped(previous.failed())
            );
        }
        let pairs = [
            (&self.reads, previous.map(|previous| &previous.reads)),
            (&self.writes, previous.map(|previous| &previous.writes)),
        ];
        let mut clauses = Vec::new();
        for (requests, earlier) in pairs {
            let earlier = earlier
                .filter(|earlier| earlier.ok > 0)
                .map(|earlier| earlier.millis);
            if requests.ok > 0 && earlier != Some(requests.millis) {
                let millis = grouped(requests.millis);
                let contrast = instead_of(&millis, earlier.map(grouped));
                let verb = if clauses.is_empty() { " take" } else { "" };
                clauses.push(format!("{}s{verb} {millis} ms{contrast}", requests.noun));
            }
        }
        if clauses.is_empty() {
            return String::new();
        }
        capitalised(&clauses.join(", and ")) + "."
    }
}

fn count_or_none(count: u64) -> String {
    if count == 0 {
        "none".to_owned()
    } else {
        grouped(count)
    }
}

#[cfg(test)]
mod tests;

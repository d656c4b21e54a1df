//! Why a program cannot run in virtual time, and what to do instead.

use faultline_nodes::{Mistake, MistakeKind};

use crate::limits;

const REBUILD_ADVICE: &str = "Build it with `GOOS=wasip1 GOARCH=wasm go build` or \
    `cargo build --target wasm32-wasip1`.";
const REAL_TIME_ADVICE: &str = "To test it in real time instead, build an ordinary executable and \
    pass that to `faultline test --bin`.";

fn with_real_time_advice(kind: MistakeKind, cause: impl Into<String>, advice: &str) -> Mistake {
    Mistake::new(kind, cause, format!("{advice} {REAL_TIME_ADVICE}"))
}

pub fn cannot_start(cause: impl Into<String>) -> Mistake {
    with_real_time_advice(MistakeKind::CannotStart, cause, REBUILD_ADVICE)
}

pub fn wrong_target(cause: impl Into<String>) -> Mistake {
    with_real_time_advice(MistakeKind::Unsupported, cause, REBUILD_ADVICE)
}

pub fn too_large(limit: usize) -> Mistake {
    let cause = format!("The module is larger than {} MiB.", limit >> 20);
    with_real_time_advice(
        MistakeKind::Limit,
        cause,
        "Build it without debug information.",
    )
}

pub fn threads(subject: &str) -> Mistake {
    let cause = format!("{subject} uses threads, which are not available in virtual time.");
    with_real_time_advice(
        MistakeKind::Unsupported,
        cause,
        "Handle every message on the main thread.",
    )
}

pub fn busy_loop(name: &str) -> Mistake {
    let cause =
        format!("{name} kept computing without waiting, so virtual time could not advance.");
    let advice = "Nothing is pre-empted under WASI, so look for a busy loop, such as a `select` \
                  with an empty `default` or a retry that never sleeps.";
    with_real_time_advice(MistakeKind::Unsupported, cause, advice)
}

pub fn endless_yield(name: &str) -> Mistake {
    let cause = format!("{name} kept yielding the processor and never checked stdin.");
    let advice = "Under WASI, Go does this after `signal.Notify` or `signal.NotifyContext`, so \
                  remove that call.";
    with_real_time_advice(MistakeKind::Unsupported, cause, advice)
}

const NON_BLOCKING_ADVICE: &str = "TinyGo reads stdin that way, so build with Go itself, and leave \
    stdin in non-blocking mode.";

pub fn blocked_goroutines(name: &str) -> Mistake {
    let cause = format!(
        "{name} did not reply while it was blocked reading stdin, which under WASI stops all its \
         goroutines."
    );
    let advice =
        format!("{NON_BLOCKING_ADVICE} Otherwise, write and flush each reply before reading on.");
    with_real_time_advice(MistakeKind::Unsupported, cause, &advice)
}

/// The caveat for a program that answers its requests but blocks on stdin, which would stop any
/// timers that it relies on.
pub fn blocked_timers() -> String {
    format!(
        "The program blocks while it reads stdin, which under WASI stops its timers and other \
         goroutines, so this may not be its fault. {NON_BLOCKING_ADVICE}"
    )
}

pub fn stored_data(name: &str) -> Mistake {
    let cause = format!("{name} keeps data in a file, but nodes have no disk in virtual time.");
    let advice = "Whatever it writes to a file goes to its log, so keep state in memory or in a \
                  service such as lin-kv.";
    with_real_time_advice(MistakeKind::Unsupported, cause, advice)
}

pub fn flood(name: &str) -> Mistake {
    let cause = format!(
        "{name} wrote more than {} MiB in one burst.",
        limits::OUTPUT_BYTES_MAX >> 20
    );
    let advice = "Look for a loop that sends or logs without waiting.";
    with_real_time_advice(MistakeKind::Limit, cause, advice)
}

pub fn out_of_memory(name: &str, requested_bytes: usize) -> Mistake {
    let (subject, limit) = if requested_bytes > limits::NODE_MEMORY_MAX {
        (name, limits::NODE_MEMORY_MAX)
    } else {
        ("Together, the nodes", limits::CLUSTER_MEMORY_MAX)
    };
    let cause = format!("{subject} needed more than {} MiB of memory.", limit >> 20);
    let advice = "Look for data or goroutines that pile up, or run a smaller test.";
    with_real_time_advice(MistakeKind::Limit, cause, advice)
}

pub fn not_reading(name: &str) -> Mistake {
    let cause = format!("{name} is not reading stdin, where messages are waiting for it.");
    let advice = "Keep reading in a loop, and look for a handler that blocks it.";
    Mistake::new(MistakeKind::NotReading, cause, advice)
}

pub fn unflushed(name: &str) -> Mistake {
    let cause = format!("{name} kept its reply in a buffer until stdin was closed.");
    Mistake::new(
        MistakeKind::Unflushed,
        cause,
        "Flush stdout after each message.",
    )
}

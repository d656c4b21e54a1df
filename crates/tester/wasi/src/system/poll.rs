//! Waiting for input and timers, which is when virtual time passes.

use faultline_sim::{Span, Time};

use super::abi::{u32_at, u64_at};
use super::files::Kind;
use super::{Args, Errno, Memory, Reply, Stop, System};
use crate::mistakes;

/// Shorter sleeps are rounded up, as Go's are on Linux, so that a loop of them stays affordable.
const SLEEP_MIN: Span = Span::from_millis(1);
/// After this many consecutive polls that find nothing, each further poll takes [`SLEEP_MIN`].
const INSTANT_POLLS_MAX: u32 = 100;
const YIELDS_MAX: u32 = 10_000;

const CLOCK: u8 = 0;
const FD_READ: u8 = 1;
const FD_WRITE: u8 = 2;
const ABSOLUTE: u8 = 1;

/// The conditions that end a wait, whichever comes first.
#[derive(Clone, Copy, Debug, Default)]
pub struct Wait {
    pub for_input: bool,
    pub until: Option<Time>,
}

impl Wait {
    pub const INPUT: Self = Self {
        for_input: true,
        until: None,
    };
}

/// Detects a program that busy-polls instead of waiting.
#[derive(Default)]
pub struct Polling {
    /// When the present call was first made, if it has had to wait.
    pub waiting_since: Option<Time>,
    empty_polls: u32,
    yields: u32,
}

impl Polling {
    pub const fn made_progress(&mut self) {
        self.empty_polls = 0;
        self.yields = 0;
    }

    pub fn found_nothing(&mut self, now: Time) -> Result<(), Stop> {
        self.yields = 0;
        self.empty_polls = self.empty_polls.saturating_add(1);
        if self.empty_polls <= INSTANT_POLLS_MAX || self.waiting_since.is_some() {
            return Ok(());
        }
        Err(Stop::Wait(Wait {
            for_input: false,
            until: Some(now + SLEEP_MIN),
        }))
    }
}

/// The condition that a subscription waits for.
enum Condition {
    Deadline(Time),
    Input,
    Nothing,
}

fn condition(
    system: &mut System,
    subscription: &[u8; 48],
    start: Time,
) -> Result<Condition, Errno> {
    let tag = subscription[8];
    let id = u32_at(subscription, 16);
    let timeout = u64_at(subscription, 24);
    let flags = subscription[40];
    Ok(match tag {
        CLOCK if flags & ABSOLUTE == 0 => Condition::Deadline(start + Span::from_nanos(timeout)),
        CLOCK => Condition::Deadline(Time::from_nanos(timeout) - system.clock.origin(id)?),
        FD_READ | FD_WRITE => match system.files.get(id)?.kind {
            Kind::Stdin => Condition::Input,
            _ => Condition::Nothing,
        },
        _ => return Err(Errno::Inval),
    })
}

fn event(subscription: &[u8; 48], error: Option<Errno>, available: usize) -> [u8; 32] {
    let user_data = &subscription[..8];
    let tag = subscription[8];
    let mut event = [0; 32];
    event[..8].copy_from_slice(user_data);
    event[8] = error.map_or(0, |errno| errno as u8);
    event[10] = tag;
    event[16..24].copy_from_slice(&(available as u64).to_le_bytes());
    event
}

pub fn oneoff(system: &mut System, memory: &mut Memory, args: Args) -> Reply {
    let [subscriptions_at, events_at, count, result_at] = args.get();
    if count == 0 {
        return Err(Errno::Inval.into());
    }
    let now = system.clock.now();
    let start = system.polling.waiting_since.unwrap_or(now);
    let mut wait = Wait::default();
    let mut events = Vec::new();
    let mut has_input = false;
    for subscription in memory.records(subscriptions_at, count)? {
        match condition(system, &subscription, start) {
            Ok(Condition::Deadline(deadline)) if deadline > now => {
                let deadline = deadline.max(start + SLEEP_MIN);
                wait.until = Some(deadline.min(wait.until.unwrap_or(Time::MAX)));
            }
            Ok(Condition::Input) if system.is_readable() => {
                has_input = true;
                events.push(event(&subscription, None, system.stdin.len()));
            }
            Ok(Condition::Input) => wait.for_input = true,
            ready => events.push(event(&subscription, ready.err(), 0)),
        }
    }
    if events.is_empty() {
        system.polling.made_progress();
        return Err(Stop::Wait(wait).into());
    }
    if !has_input {
        system.polling.found_nothing(now)?;
    }
    memory.write(events_at, events.as_flattened())?;
    memory.write_u32(result_at, events.len() as u32)
}

pub fn sched_yield(system: &mut System, _: &mut Memory, _: Args) -> Reply {
    system.polling.yields += 1;
    if system.polling.yields > YIELDS_MAX {
        return Err(Stop::Mistake(mistakes::endless_yield).into());
    }
    Ok(())
}

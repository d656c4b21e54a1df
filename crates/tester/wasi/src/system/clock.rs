//! A node's view of virtual time.

use faultline_sim::{Span, Time};

use super::{Args, Errno, Memory, Reply, System};

/// Every test starts at midnight UTC on 1 January 2025.
const EPOCH: Span = Span::from_secs(1_735_689_600);
/// The monotonic clock's initial reading. Go rejects a reading of zero.
const INITIAL_UPTIME: Span = Span::from_secs(1);
/// Reading the clock takes this long, so that no two readings are equal.
const READ_DURATION: Span = Span::from_nanos(100);

pub struct Clock {
    now: Time,
    offset: Span,
}

impl Clock {
    pub const fn new(now: Time, offset: Span) -> Self {
        Self { now, offset }
    }

    pub const fn now(&self) -> Time {
        self.now
    }

    pub fn advance_to(&mut self, now: Time) {
        self.now = self.now.max(now);
    }

    /// A clock's reading when the test starts. `id` selects real time, monotonic time or one of two
    /// CPU times.
    pub fn origin(&self, id: u32) -> Result<Span, Errno> {
        match id {
            0 => Ok(EPOCH + self.offset),
            1..=3 => Ok(INITIAL_UPTIME + self.offset),
            _ => Err(Errno::Inval),
        }
    }
}

pub fn time_get(System { clock, .. }: &mut System, memory: &mut Memory, args: Args) -> Reply {
    let [id, _precision, result_at] = args.get();
    clock.now += READ_DURATION;
    let reading = clock.now + clock.origin(id)?;
    memory.write(result_at, &reading.as_nanos().to_le_bytes())
}

pub fn res_get(system: &mut System, memory: &mut Memory, args: Args) -> Reply {
    let [id, result_at] = args.get();
    system.clock.origin(id)?;
    memory.write(result_at, &READ_DURATION.as_nanos().to_le_bytes())
}

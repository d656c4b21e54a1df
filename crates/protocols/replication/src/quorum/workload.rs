//! The requests that a client begins by itself, as its scenario requires.

use faultline_sim::{Outbox, Span};

use super::process::{Client, Command, Node, Timer};
use super::request::Origin;
use super::roaming::WRITE_EVERY;

/// The delay before the first request.
const FIRST_REQUEST_DELAY: Span = Span::from_millis(500);

impl Client {
    pub(super) fn start_workload(out: &mut Outbox<'_, Node>) {
        if out.config().workload().is_some() || out.config().is_roaming() {
            out.set_timer(Timer::Next, FIRST_REQUEST_DELAY);
        }
    }

    /// Begins the workload's next request. Writes and reads alternate. In the roaming scenario this
    /// always begins a write, on a fixed schedule, and `continue_workload` begins the read once the
    /// write has finished.
    pub(super) fn next(&mut self, out: &mut Outbox<'_, Node>) {
        let is_roaming = out.config().is_roaming();
        if is_roaming {
            out.set_timer(Timer::Next, WRITE_EVERY);
        }
        self.reads_next = is_roaming || !self.reads_next;
        let command = if self.reads_next {
            Command::Write {
                value: format!("value_{}", out.disk().issued + 1).into(),
            }
        } else {
            Command::Read
        };
        self.begin(command, Origin::Workload, out);
    }

    /// Begins or schedules the next request, once one of the workload's own has finished.
    pub(super) fn continue_workload(&mut self, was_write: bool, out: &mut Outbox<'_, Node>) {
        if out.config().is_roaming() && was_write {
            return self.begin(Command::Read, Origin::Workload, out);
        }
        let Some([before_write, before_read]) = out.config().workload() else {
            return;
        };
        let delay = if self.reads_next {
            before_read
        } else {
            before_write
        };
        if delay == Span::ZERO {
            self.next(out);
        } else {
            out.set_timer(Timer::Next, delay);
        }
    }
}

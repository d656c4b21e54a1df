//! A client: it sends one request at a time. Whether it retries after a timeout is one half of the
//! RPC semantics; the server's deduplication is the other.

use faultline_runtime::traffic::live::NEVER;
use faultline_sim::{Outbox, Span, TimerId};

use super::process::{Line, Message, Node, Receipt, RequestId, SERVER, Semantics, Timer};

/// A client. Its last request is recorded on disk, so it survives a crash.
#[derive(Clone, Debug, Default)]
pub struct Client {
    /// How many times it has sent its last request.
    pub tries: u32,
    /// Its pending timer: for the next request, a timeout or a retry.
    timer: Option<TimerId>,
}

type Out<'a> = Outbox<'a, Node>;

fn last_request(out: &Out) -> RequestId {
    let client = out.me();
    let number = out.disk().last;
    RequestId { client, number }
}

impl Client {
    /// Clients start at staggered times. One that crashed while waiting treats its request as timed
    /// out.
    pub fn start(&mut self, out: &mut Out) {
        if out.disk().waits {
            self.tries = 1;
            return self.on_timer(&Timer::Timeout, out);
        }
        if out.incarnation() > 0 && out.disk().last == 0 {
            // A client that has lost its disk must not reuse sequence numbers.
            let first = out.first_number();
            out.write_disk(|disk| disk.last = first);
        }
        let offset = f64::from(out.me().0 - 1) / f64::from(out.config().clients);
        self.schedule_next(offset, out);
    }

    /// Switches to the interval that is now in the settings, once the current request has ended.
    pub fn follow_rate(&mut self, out: &mut Out) {
        if out.disk().waits {
            return;
        }
        if let Some(timer) = self.timer.take() {
            out.cancel_timer(timer);
        }
        self.schedule_next(f64::from(out.me().0) / f64::from(out.config().clients), out);
    }

    /// Makes the next request after a share of the interval.
    fn schedule_next(&mut self, share: f64, out: &mut Out) {
        if out.config().every != NEVER {
            self.wait(Timer::Next, out.config().every.scaled(share), out);
        }
    }

    fn wait(&mut self, timer: Timer, delay: Span, out: &mut Out) {
        self.timer = Some(out.set_timer(timer, delay));
    }

    pub fn on_timer(&mut self, timer: &Timer, out: &mut Out) {
        let semantics = out.config().semantics;
        let retry_wait = out.config().retry_wait;
        match timer {
            Timer::Next => {
                out.write_disk(|disk| {
                    disk.last += 1;
                    disk.waits = true;
                });
                self.tries = 0;
                self.send(out);
            }
            Timer::Timeout if semantics == Semantics::AtMostOnce => self.end(None, out),
            Timer::Timeout => {
                self.wait(Timer::Again, retry_wait.scaled(f64::from(self.tries)), out);
            }
            Timer::Again => self.send(out),
        }
    }

    fn send(&mut self, out: &mut Out) {
        self.tries += 1;
        let request = last_request(out);
        let number = request.number;
        let seen = request.number - 1;
        let message = out.send(SERVER, Message::Append { number, seen });
        out.log(Line::Sent(request, self.tries, message));
        self.wait(Timer::Timeout, out.config().timeout, out);
    }

    /// Ignores replies to earlier requests, and duplicate replies to the last.
    pub fn on_reply(&mut self, number: u32, receipt: Receipt, out: &mut Out) {
        if out.disk().waits && out.disk().last == number {
            self.end(Some(receipt), out);
        }
    }

    fn end(&mut self, receipt: Option<Receipt>, out: &mut Out) {
        if let Some(timer) = self.timer.take() {
            out.cancel_timer(timer);
        }
        out.write_disk(|disk| disk.waits = false);
        out.log(Line::Ended(last_request(out), receipt));
        self.schedule_next(1.0, out);
    }
}

//! A client: it orders one thing after the other, and what it does when no answer comes makes half
//! of the semantics.

use faultline_runtime::traffic::live::NEVER;
use faultline_sim::{Outbox, Span, TimerId};

use super::process::{Line, Message, Node, Order, Receipt, SERVER, Semantics, Timer};

/// A client. What it has ordered is on its disk, so a crash makes it forget nothing.
#[derive(Clone, Debug, Default)]
pub struct Client {
    /// How often it has sent its last order.
    pub tries: u32,
    /// What it waits for.
    timer: Option<TimerId>,
}

type Out<'a> = Outbox<'a, Node>;

fn last_order(out: &Out) -> Order {
    let (client, number) = (out.me(), out.disk().last);
    Order { client, number }
}

impl Client {
    /// Clients begin one after the other. Who still waited when it crashed has had no answer.
    pub fn start(&mut self, out: &mut Out) {
        if out.disk().waits {
            self.tries = 1;
            return self.on_timer(&Timer::Timeout, out);
        }
        if out.life() > 0 && out.disk().last == 0 {
            // Who has lost its disk must not count from 1 again.
            let first = out.first_number();
            out.write_disk(|disk| disk.last = first);
        }
        let before = f64::from(out.me().0 - 1) / f64::from(out.config().clients);
        self.rest(before, out);
    }

    /// Makes requests at the interval that the settings now have, once the present one is over.
    pub fn follow_rate(&mut self, out: &mut Out) {
        if out.disk().waits {
            return;
        }
        if let Some(timer) = self.timer.take() {
            out.cancel_timer(timer);
        }
        self.rest(f64::from(out.me().0) / f64::from(out.config().clients), out);
    }

    /// Makes the next request after a share of the interval.
    fn rest(&mut self, share: f64, out: &mut Out) {
        if out.config().every != NEVER {
            self.wait(Timer::Next, out.config().every.scaled(share), out);
        }
    }

    fn wait(&mut self, what: Timer, how_long: Span, out: &mut Out) {
        self.timer = Some(out.set_timer(what, how_long));
    }

    pub fn on_timer(&mut self, timer: &Timer, out: &mut Out) {
        let (semantics, retry_wait) = (out.config().semantics, out.config().retry_wait);
        match timer {
            Timer::Next => {
                out.write_disk(|disk| (disk.last, disk.waits) = (disk.last + 1, true));
                self.tries = 0;
                self.ask(out);
            }
            Timer::Timeout if semantics == Semantics::AtMostOnce => self.end(None, out),
            Timer::Timeout => {
                self.wait(Timer::Again, retry_wait.scaled(f64::from(self.tries)), out);
            }
            Timer::Again => self.ask(out),
        }
    }

    fn ask(&mut self, out: &mut Out) {
        self.tries += 1;
        let order = last_order(out);
        let (number, seen) = (order.number, order.number - 1);
        let message = out.send(SERVER, Message::Append { number, seen });
        out.log(Line::Asked(order, self.tries, message));
        self.wait(Timer::Timeout, out.config().timeout, out);
    }

    /// Answers to earlier orders, or further ones to the last, are of no interest.
    pub fn on_answer(&mut self, number: u32, receipt: Receipt, out: &mut Out) {
        if out.disk().waits && out.disk().last == number {
            self.end(Some(receipt), out);
        }
    }

    fn end(&mut self, receipt: Option<Receipt>, out: &mut Out) {
        if let Some(timer) = self.timer.take() {
            out.cancel_timer(timer);
        }
        out.write_disk(|disk| disk.waits = false);
        out.log(Line::Over(last_order(out), receipt));
        self.rest(1.0, out);
    }
}

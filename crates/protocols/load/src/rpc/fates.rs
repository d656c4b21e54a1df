//! What became of each order, with running totals.

use faultline_runtime::SharedVec;
use faultline_sim::NodeId;

use super::process::{Order, Receipt};

/// What became of an order.
#[derive(Clone, Copy, Debug, Default)]
pub struct Fate {
    /// How often the server has done it.
    pub times: u32,
    /// Whether its client waits no more.
    pub is_over: bool,
    /// Whether the answer was its own; none if the client has none.
    pub answered: Option<bool>,
    /// The index at which it first stands on the server's list, unless that was lost since.
    first_index: usize,
}

/// How many orders have met each fate.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Totals {
    pub orders: u32,
    pub answered: u32,
    pub once: u32,
    pub repeated: u32,
    /// Executions beyond an order's first.
    pub duplicates: u32,
    /// Never executed, and no longer awaited.
    pub lost: u32,
    /// Executed, but given up without a reply.
    pub unknown: u32,
    /// Answered with another order's reply.
    pub wrong: u32,
}

impl Totals {
    /// Counts an order in, or with a weight of -1 out.
    fn count(&mut self, fate: &Fate, weight: i32) {
        let is_given_up = fate.is_over && fate.answered.is_none();
        for (total, share) in [
            (&mut self.orders, 1),
            (&mut self.answered, fate.answered.is_some().into()),
            (&mut self.once, (fate.times == 1).into()),
            (&mut self.repeated, (fate.times > 1).into()),
            (&mut self.duplicates, fate.times.saturating_sub(1)),
            (&mut self.lost, (fate.is_over && fate.times == 0).into()),
            (&mut self.unknown, (is_given_up && fate.times > 0).into()),
            (&mut self.wrong, (fate.answered == Some(false)).into()),
        ] {
            *total = total.wrapping_add_signed(weight * share as i32);
        }
    }
}

/// One client's orders by their numbers, in the order in which it made them.
#[derive(Clone, Debug, Default)]
struct Orders {
    all: SharedVec<(u32, Fate)>,
    highest: u32,
}

impl Orders {
    /// An order that is asked about is new, or nearly always among the latest.
    fn find(&self, number: u32) -> Option<usize> {
        let mut all = self.all.iter();
        (number <= self.highest).then(|| {
            all.rposition(|(other, _)| {
                #[cfg(test)]
                super::tests::ORDERS_VISITED.with(|count| count.set(count.get() + 1));
                *other == number
            })
        })?
    }
}

#[derive(Clone, Debug, Default)]
pub struct Fates {
    by_client: Vec<Orders>,
    pub totals: Totals,
}

impl Fates {
    pub fn get(&self, order: Order) -> Option<Fate> {
        let orders = self.by_client.get(order.client.index())?;
        Some(orders.all[orders.find(order.number)?].1)
    }

    pub fn iter(&self) -> impl Iterator<Item = (Order, Fate)> {
        (0..).zip(&self.by_client).flat_map(|(client, orders)| {
            let client = NodeId(client);
            let named = move |&(number, fate): &(u32, Fate)| (Order { client, number }, fate);
            orders.all.iter().map(named)
        })
    }

    /// Changes the fate of an order, which may be new.
    pub fn update(&mut self, order: Order, change: impl FnOnce(&mut Fate)) {
        let client = order.client.index();
        if self.by_client.len() <= client {
            self.by_client.resize_with(client + 1, Orders::default);
        }
        let orders = &mut self.by_client[client];
        let index = orders.find(order.number).unwrap_or_else(|| {
            orders.highest = orders.highest.max(order.number);
            orders.all.push((order.number, Fate::default()));
            self.totals.count(&Fate::default(), 1);
            orders.all.len() - 1
        });
        let (_, fate) = &mut orders.all[index];
        self.totals.count(fate, -1);
        change(fate);
        self.totals.count(fate, 1);
    }

    /// The server has put an order on its list.
    pub fn execute(&mut self, receipt: Receipt, list: &SharedVec<Order>) {
        self.update(receipt.order, |fate| {
            fate.times += 1;
            if list.get(fate.first_index) != Some(&receipt.order) {
                fate.first_index = receipt.place as usize - 1;
            }
        });
    }

    /// Whether the order at an index of the server's list stands there earlier too.
    pub fn is_duplicate(&self, list: &SharedVec<Order>, index: usize) -> bool {
        let fate = list.get(index).and_then(|order| self.get(*order));
        fate.is_some_and(|fate| fate.first_index < index)
    }
}

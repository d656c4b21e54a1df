//! The server: its list, and the answers that it keeps to know an order again (Birrell and Nelson,
//! "Implementing remote procedure calls", 1984; how long to keep them: Lee and others, "Implementing
//! linearizability at large scale and low latency", 2015).

use faultline_runtime::SharedVec;
use faultline_sim::{NodeId, Outbox, Time};
use litemap::LiteMap;

use super::process::{
    Dedup, Keep, Line, Message, Node, Order, Receipt, SERVER, Semantics, Settings,
};

/// What is on the server's disk. List and answers are written together: a crash between the two would
/// make the server do an order again.
#[derive(Clone, Debug, Default)]
pub struct Store {
    pub list: SharedVec<Order>,
    /// The answers kept for each client, by rising number.
    pub kept: LiteMap<NodeId, Vec<Receipt>>,
}

impl Store {
    /// Puts an order on the list, if it is new; the answer says where it is.
    fn append(&mut self, order: Order, seen: u32, now: Time, settings: &Settings) -> Receipt {
        let remembers = settings.semantics != Semantics::AtLeastOnce;
        let whose = match settings.dedup {
            Dedup::ClientAndSequence => order.client,
            Dedup::SequenceOnly => SERVER,
        };
        let kept = self.kept.entry(whose).or_default();
        if settings.keep == Keep::ForATime {
            kept.retain(|one| now.since(one.at) < settings.keep_for);
        }
        // Where a later one is kept, this is a late copy, for whose answer nobody waits.
        if let Some(known) = kept
            .iter()
            .rev()
            .take_while(|one| one.order.number >= order.number)
            .last()
        {
            return *known;
        }
        if settings.keep == Keep::UntilSeen {
            kept.retain(|one| one.order.number > seen);
        }
        self.list.push(order);
        let place = self.list.len() as u32;
        let receipt = Receipt {
            order,
            place,
            at: now,
        };
        kept.extend(remembers.then_some(receipt));
        receipt
    }

    /// How many answers are kept.
    pub fn kept(&self) -> usize {
        self.kept.values().map(Vec::len).sum()
    }

    /// About how many bytes a clone takes, which shares the list.
    pub fn size_bytes(&self) -> usize {
        self.kept() * size_of::<Receipt>()
    }
}

/// An order arrives, perhaps not for the first time.
pub fn on_order(client: NodeId, number: u32, seen: u32, out: &mut Outbox<'_, Node>) {
    let (now, settings) = (out.clock(), out.config().clone());
    let order = Order { client, number };
    let before = out.disk().store.list.len();
    let receipt = out.write_disk(|disk| disk.store.append(order, seen, now, &settings));
    let message = out.send(client, Message::Appended { number, receipt });
    out.log(match out.disk().store.list.len() > before {
        true => Line::Done(receipt, message),
        false => Line::Repeated(order, receipt, message),
    });
}

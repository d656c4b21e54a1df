//! The server: its list of executed requests, and the replies that it caches to recognise
//! duplicates (Birrell and Nelson, "Implementing remote procedure calls", 1984; on how long to
//! cache them, Lee and others, "Implementing linearizability at large scale and low latency",
//! 2015).

use faultline_runtime::SharedVec;
use faultline_sim::{NodeId, Outbox, Time};
use litemap::LiteMap;

use super::process::{
    Dedup, Line, Message, Node, Receipt, RequestId, Retention, SERVER, Semantics, Settings,
};

/// The server's disk. The list and the cached replies are written atomically, because a crash
/// between the two writes would let a request be executed twice.
#[derive(Clone, Debug, Default)]
pub struct Store {
    pub list: SharedVec<RequestId>,
    /// The cached replies for each client, in order of sequence number.
    pub kept: LiteMap<NodeId, Vec<Receipt>>,
}

impl Store {
    /// Executes a request unless it is a duplicate, and returns the reply.
    fn append(
        &mut self,
        request: RequestId,
        acknowledged_up_to: u32,
        now: Time,
        settings: &Settings,
    ) -> Receipt {
        let caches_replies = settings.semantics != Semantics::AtLeastOnce;
        let key = match settings.dedup {
            Dedup::ClientAndSequence => request.client,
            Dedup::SequenceOnly => SERVER,
        };
        let replies = self.kept.entry(key).or_default();
        if settings.keep == Retention::ForATime {
            replies.retain(|cached| now.since(cached.at) < settings.keep_for);
        }
        // If a later request's reply is cached, this is a delayed duplicate, and its client no
        // longer waits for a reply.
        if let Some(cached_reply) = replies
            .iter()
            .rev()
            .take_while(|cached| cached.request.number >= request.number)
            .last()
        {
            return *cached_reply;
        }
        if settings.keep == Retention::UntilSeen {
            replies.retain(|cached| cached.request.number > acknowledged_up_to);
        }
        self.list.push(request);
        let position = self.list.len() as u32;
        let receipt = Receipt {
            request,
            position,
            at: now,
        };
        replies.extend(caches_replies.then_some(receipt));
        receipt
    }

    /// How many replies are cached.
    pub fn kept(&self) -> usize {
        self.kept.values().map(Vec::len).sum()
    }

    /// The approximate size of a clone. The list is not counted, because clones share it.
    pub fn size_bytes(&self) -> usize {
        self.kept() * size_of::<Receipt>()
    }
}

/// Handles a request, which may be a duplicate.
pub fn on_request(
    client: NodeId,
    number: u32,
    acknowledged_up_to: u32,
    out: &mut Outbox<'_, Node>,
) {
    let now = out.clock();
    let settings = out.config().clone();
    let request = RequestId { client, number };
    let before = out.disk().store.list.len();
    let receipt = out.write_disk(|disk| {
        disk.store
            .append(request, acknowledged_up_to, now, &settings)
    });
    let message = out.send(client, Message::Appended { number, receipt });
    out.log(if out.disk().store.list.len() > before {
        Line::Executed(receipt, message)
    } else {
        Line::Deduplicated(request, receipt, message)
    });
}

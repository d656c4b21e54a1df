//! The real [`Host`], a broker and phones, as nodes of the simulator.
//!
//! The phones model the rules of static/live/member-state.js. The real file is tested in
//! tests/live.

use std::borrow::Cow;
use std::collections::BTreeMap;

use faultline_room::{Announcement, Ballot, Host, Phase, Question, Receipt, Request};
use faultline_sim::{NodeId, Outbox, Payload, Process, Span};

pub const INSTRUCTOR: NodeId = NodeId(0);
const BROKER: NodeId = NodeId(1);
pub const FIRST_PHONE: u32 = 2;
/// The time between retries, and the time that a write takes.
const TICK: Span = Span::from_millis(200);

/// A mistake that the check must catch.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Bug {
    AcknowledgeBeforeStoring,
    OrderByArrival,
    NewNameAfterReload,
    NeverRetry,
}

#[derive(Clone)]
pub enum Message {
    Show(Question),
    Announcement(Announcement),
    Request(String, Request),
    Receipt(String, Receipt),
}

impl Payload for Message {
    fn label(&self) -> Cow<'static, str> {
        Cow::Borrowed(match self {
            Self::Show(_) => "Show",
            Self::Announcement(_) => "Announcement",
            Self::Request(..) => "Request",
            Self::Receipt(..) => "Receipt",
        })
    }
}

#[derive(Clone, Default)]
pub struct Disk {
    pub snapshot: Option<String>,
    pub pending: Option<Ballot>,
    /// For the check: every vote that the student cast, in order.
    pub cast: Vec<Ballot>,
    /// For the check: the last vote that the phone showed as received, by question and round.
    pub acknowledged: BTreeMap<(usize, u8), Ballot>,
}

#[derive(Clone, Default)]
pub struct Node {
    host: Host,
    writing: Option<String>,
    announcement: Option<Announcement>,
}

type Out<'a> = Outbox<'a, Node>;

fn has_bug(out: &Out<'_>, bug: Bug) -> bool {
    *out.config() == Some(bug)
}

fn device_name(out: &Out<'_>) -> String {
    let incarnation = out.incarnation() * u32::from(has_bug(out, Bug::NewNameAfterReload));
    format!("{}/{incarnation}", out.me().0)
}

impl Node {
    fn commit(&mut self, out: &mut Out<'_>) {
        let has_space = out.random().chance(0.9);
        if has_space {
            if let Some(snapshot) = self.writing.take() {
                out.write_disk(|disk| disk.snapshot = Some(snapshot));
            }
            self.release(out);
        }
        self.writing = self.host.begin_commit();
        if has_bug(out, Bug::AcknowledgeBeforeStoring) {
            self.release(out);
        }
    }

    fn release(&mut self, out: &mut Out<'_>) {
        if let Some(outgoing) = self.host.finish_commit() {
            out.send(BROKER, Message::Announcement(outgoing.announcement));
            for (device, receipt) in outgoing.receipts {
                out.send(BROKER, Message::Receipt(device, receipt));
            }
        }
    }

    fn vote_or_retry(&self, out: &mut Out<'_>) {
        let shown = self
            .announcement
            .as_ref()
            .and_then(|announcement| announcement.question.as_ref());
        if let Some(shown) =
            shown.filter(|question| question.phase == Phase::Open && out.random().chance(0.2))
        {
            let ballot = Ballot {
                sequence: out.disk().cast.len() as u64 + 1,
                question: shown.id,
                round: shown.round,
                choice: out.random().index(shown.options.len()) as u8,
            };
            out.write_disk(|disk| {
                disk.pending = Some(ballot);
                disk.cast.push(ballot);
            });
        } else if out.disk().pending.is_none() || has_bug(out, Bug::NeverRetry) {
            return;
        }
        let request = Request {
            ballot: out.disk().pending,
            ..Request::default()
        };
        out.send(BROKER, Message::Request(device_name(out), request));
    }
}

fn apply_receipt(disk: &mut Disk, receipt: &Receipt) {
    if let Some(ballot) = disk
        .pending
        .take_if(|ballot| ballot.sequence <= receipt.ballot)
        && receipt.question == Some(ballot.question)
        && receipt.choices[usize::from(ballot.round - 1)] == Some(ballot.choice)
    {
        disk.acknowledged
            .insert((ballot.question, ballot.round), ballot);
    }
}

impl Process for Node {
    type Config = Option<Bug>;
    type Message = Message;
    type Timer = ();
    type Disk = Disk;
    type Command = Message;
    type Line = String;

    fn boot(_: &Option<Bug>, _: NodeId) -> Self {
        Self::default()
    }

    fn on_start(&mut self, out: &mut Out<'_>) {
        if let Some(snapshot) = &out.disk().snapshot {
            self.host = Host::restore(snapshot).unwrap();
        }
        out.set_timer((), TICK);
    }

    fn on_timer(&mut self, (): (), out: &mut Out<'_>) {
        match out.me() {
            INSTRUCTOR => self.commit(out),
            BROKER => return,
            _ => self.vote_or_retry(out),
        }
        out.set_timer((), TICK);
    }

    fn on_command(&mut self, command: Message, out: &mut Out<'_>) {
        self.on_message(INSTRUCTOR, command, out);
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Out<'_>) {
        match message {
            _ if out.me() == BROKER => {
                let subscribers = match from {
                    INSTRUCTOR => FIRST_PHONE..out.node_count(),
                    _ => INSTRUCTOR.0..BROKER.0,
                };
                for subscriber in subscribers {
                    out.send(NodeId(subscriber), message.clone());
                }
            }
            Message::Show(question) => self.host.apply(crate::show(question)).unwrap(),
            Message::Request(device, mut request) => {
                if let Some(ballot) = &mut request.ballot
                    && has_bug(out, Bug::OrderByArrival)
                {
                    ballot.sequence = self.host.room().receipt(&device).ballot + 1;
                }
                self.host.receive(&device, request, 0);
            }
            Message::Announcement(new) => {
                if (self.announcement.as_ref()).is_none_or(|old| old.revision < new.revision) {
                    self.announcement = Some(new);
                }
            }
            Message::Receipt(device, receipt) if device == device_name(out) => {
                out.write_disk(|disk| apply_receipt(disk, &receipt));
            }
            Message::Receipt(..) => {}
        }
    }
}

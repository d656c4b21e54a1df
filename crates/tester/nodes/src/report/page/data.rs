//! The data for the page's script, as typed in script/data.js. Times are in nanoseconds.

use std::collections::BTreeSet;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use faultline_runtime::text::shortened;
use faultline_sim::{DropReason, Time};
use faultline_view::svg::escaped;
use serde::{Serialize, Serializer};

use super::faults::{self, FaultPeriod};
use super::layout::{Layout, Selection};
use super::logs::{self, Line};
use crate::report::body::Body;
use crate::report::{Report, words};
use crate::{Fate, Role};

/// How many consecutive messages are kept besides those of the story.
const NEARBY_MAX: usize = 300;
const BODY_MAX: usize = 1_000;
const RECORDING_MAX: usize = 8 << 20;

#[derive(Serialize)]
pub struct Data<'a> {
    pub nodes: Vec<Node<'a>>,
    pub messages: Vec<Message<'a>>,
    total: usize,
    topic: &'a str,
    key: Option<usize>,
    holders: Vec<Holder<'a>>,
    pub reads: Vec<Read<'a>>,
    pub faults: Vec<FaultPeriod>,
    logs: Vec<Vec<Line>>,
    culprit: Option<usize>,
    moment: u64,
    site: &'a str,
    recording: Option<String>,
}

#[derive(Serialize)]
struct WithLayouts<'a> {
    #[serde(flatten)]
    data: &'a Data<'a>,
    story: Layout,
    nearby: Layout,
}

#[derive(Serialize)]
pub struct Node<'a> {
    name: &'a str,
    #[serde(serialize_with = "role_name")]
    pub role: Role,
}

fn role_name<S: Serializer>(role: &Role, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(match role {
        Role::Server => "server",
        Role::Service => "service",
        Role::Client => "client",
    })
}

#[derive(Serialize)]
pub struct Message<'a> {
    pub id: usize,
    pub from: usize,
    pub to: usize,
    pub sent: u64,
    pub ended: u64,
    pub fate: Ending,
    label: String,
    remark: Option<&'a str>,
    words: String,
    body: String,
    pub matters: bool,
    #[serde(skip)]
    pub is_nearby: bool,
}

/// A message's fate, as far as the diagram distinguishes it.
#[derive(PartialEq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Ending {
    Delivered,
    /// Dropped by a partition.
    Cut,
    Dropped,
    Pending,
}

#[derive(Serialize)]
struct Holder<'a> {
    message: usize,
    crash: Option<usize>,
    words: &'a str,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Read<'a> {
    message: usize,
    pub node: usize,
    words: &'a str,
    pub is_wrong: bool,
}

impl<'a> Message<'a> {
    fn new(report: &'a Report, id: usize, is_nearby: bool) -> Self {
        let outcome = report.outcome;
        let story = &report.story;
        let message = &outcome.messages[id];
        let label = story.labels.get(&id).cloned();
        let label = label.unwrap_or_else(|| Body::new(&message.body).label());
        let (fate, ended) = match message.fate {
            Fate::Delivered(at) => (Ending::Delivered, at),
            Fate::Dropped(at, DropReason::Partition) => (Ending::Cut, at),
            Fate::Dropped(at, _) => (Ending::Dropped, at),
            Fate::InFlight => (Ending::Pending, outcome.end),
        };
        Self {
            id,
            from: message.from.index(),
            to: message.to.index(),
            sent: message.sent.as_nanos(),
            ended: ended.as_nanos(),
            fate,
            words: words::describe_message(outcome, message, &format!("“{label}”")),
            label,
            remark: story.remarks.get(&id).map(String::as_str),
            body: shortened(&message.body, BODY_MAX),
            matters: story.messages.contains(&id),
            is_nearby,
        }
    }
}

impl<'a> Data<'a> {
    pub fn new(report: &'a Report) -> Self {
        let outcome = report.outcome;
        let story = &report.story;
        let total = outcome.messages.len();
        let end = (story.key.unwrap_or(0) + NEARBY_MAX / 2)
            .max(NEARBY_MAX)
            .min(total);
        let nearby = end.saturating_sub(NEARBY_MAX)..end;
        let ids: BTreeSet<usize> = (story.final_reads.iter().map(|read| read.message))
            .chain(story.messages.iter().copied())
            .chain(nearby.clone())
            .collect();
        let nodes = outcome.names.iter().zip(0..).map(|(name, index)| Node {
            name,
            role: outcome.role(faultline_sim::NodeId(index)),
        });
        let holders = story.holders.iter().map(|holder| Holder {
            message: holder.message,
            crash: holder.crash,
            words: &holder.words,
        });
        let reads = story.final_reads.iter().map(|read| Read {
            message: read.message,
            node: outcome.messages[read.message].from.index(),
            words: &read.words,
            is_wrong: read.is_wrong,
        });
        let fits = (1..=RECORDING_MAX).contains(&report.recording.len());
        Self {
            nodes: nodes.collect(),
            messages: ids
                .iter()
                .map(|id| Message::new(report, *id, nearby.contains(id)))
                .collect(),
            total,
            topic: &story.topic,
            key: story.key,
            holders: holders.collect(),
            reads: reads.collect(),
            faults: faults::data(report),
            logs: logs::excerpts(report, &ids),
            culprit: outcome
                .mistake
                .as_ref()
                .and_then(|mistake| Some(mistake.node?.index())),
            moment: report.moment().as_nanos(),
            site: &report.site,
            recording: fits.then(|| STANDARD.encode(&report.recording)),
        }
    }

    /// The data and the diagram's layouts as JSON, with `<` escaped so that it cannot close its
    /// `<script>` element.
    pub fn json(&self) -> String {
        let all = WithLayouts {
            data: self,
            story: Layout::new(self, Selection::Story),
            nearby: Layout::new(self, Selection::Nearby),
        };
        let json = serde_json::to_string(&all).expect("plain data always serialises");
        json.replace('<', "\\u003c")
    }

    /// The diagram as list items, in order of time.
    pub fn diagram_as_list(&self) -> String {
        let mut events = Vec::new();
        for (fault, number) in self
            .faults
            .iter()
            .zip(1..)
            .filter(|(fault, _)| fault.matters)
        {
            events.push((fault.from, format!("Fault {number}: {}.", fault.words)));
            events.extend(fault.until.map(|at| (at, format!("Fault {number} ends."))));
        }
        for message in &self.messages {
            if let Some(read) = self.reads.iter().find(|read| read.message == message.id) {
                let node = self.nodes[read.node].name;
                events.push((
                    message.sent,
                    format!("Final read at {node}: {}.", read.words),
                ));
            } else if message.matters {
                let remark = message
                    .remark
                    .map_or(String::new(), |remark| format!(" ({remark}.)"));
                events.push((message.sent, format!("{}{remark}", message.words)));
            }
        }
        events.sort_by_key(|(at, _)| *at);
        let item = |(at, words): &(u64, String)| {
            let at = Time::from_nanos(*at).as_secs_f64();
            format!(
                "<li><span class=\"time\">{at:.3} s</span> {}</li>\n",
                escaped(words)
            )
        };
        events.iter().map(item).collect()
    }
}

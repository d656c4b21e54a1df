//! What there is to see: the figure that the clients' questions are about, and the machines.

use faultline_runtime::text::grouped;
use faultline_runtime::{Scene, topology};
use faultline_sim::NodeId;
use faultline_view::picture::*;
use faultline_view::{Label, Tone, Topology, TopologyLink, TopologyNode, View};

use super::knowledge::Knowledge;
use super::lanes::lanes;
use super::process::{Cables, Node};
use super::story::LANES_MAX;
use super::workload::Workload;
use super::{OwnNodes, machines};

pub(super) fn view(run: &Scene<OwnNodes>) -> View {
    let has_lanes = run.config().nodes as usize <= LANES_MAX;
    View {
        headline: headline(run),
        stage: match has_lanes {
            true => lanes(run),
            false => Picture::new(cluster(cluster_of(run))),
        },
        cluster: cluster_of(run),
        ..View::default()
    }
}

/// What the clients want, as a figure.
fn headline(run: &Scene<OwnNodes>) -> Block {
    let (judge, settings) = (&run.system.judge, run.config());
    let (passed, reason) = judge.verdict(settings);
    let of = |count: u64, all: u64| figure(format!("{} of {}", grouped(count), grouped(all)));
    let block = match settings.workload {
        Workload::None => match run.counts().delivered {
            1 => figure("1").and("message has arrived"),
            count => figure(grouped(count)).and("messages have arrived"),
        },
        Workload::Broadcast if settings.nodes as usize > LANES_MAX => {
            let messages = super::messages_per_op(run);
            let decimals = usize::from(messages < 10.0);
            let block = figure(format!("{messages:.decimals$}")).and("messages for each question");
            match judge.latency(0.5).as_millis_f64() {
                0.0 => block,
                half => block
                    .and(format!("\n{half:.0} ms "))
                    .strong()
                    .and("until half of the values are everywhere"),
            }
        }
        Workload::Broadcast => {
            let known = Knowledge::of(run);
            let everywhere = judge.confirmed().filter(|told| known.is_everywhere(told));
            let all = judge.confirmed().count() as u64;
            of(everywhere.count() as u64, all).and("values reached every machine")
        }
        Workload::GCounter => figure(judge.added().to_string()).and("were added"),
        Workload::UniqueIds => figure(grouped(judge.answered)).and("ids were given"),
        Workload::Echo | Workload::LinKv => {
            of(judge.answered, judge.asked()).and("questions were answered")
        }
    };
    let tone = match passed {
        true => Tone::Ok,
        false if judge.is_undecided(settings) => Tone::Muted,
        false => Tone::Bad,
    };
    match judge.has_verdict(settings) {
        true => block.and(format!("\n{reason}")).strong().tone(tone),
        false => block,
    }
}

fn cluster_of(run: &Scene<OwnNodes>) -> Topology {
    let settings = run.config();
    let known = Knowledge::of(run);
    let told: Vec<_> = run.system.judge.confirmed().collect();
    let side = settings.side();
    let node = |id: NodeId| {
        if !matches!(run.node(id), Node::Machine(_)) {
            return None;
        }
        // It knows the latest.
        let latest = told.last().is_some_and(|told| known.has(id, told));
        let part = |place: u32| (place as f32 + 0.5) / side as f32;
        Some(TopologyNode {
            label: run.name(id),
            tone: if latest || told.is_empty() {
                Tone::Series(0)
            } else {
                Tone::Muted
            },
            filled: latest,
            place: (settings.cables == Cables::Grid)
                .then(|| (part(id.0 % side), part(id.0 / side))),
            ..TopologyNode::default()
        })
    };
    let mut picture = topology(run, &run.names, Label::default(), node, |_| Tone::Series(0));
    if settings.cables != Cables::All {
        let cables = machines(run).flat_map(|one| {
            let others = settings.neighbours(one).into_iter();
            others
                .filter(move |other| one < *other)
                .map(move |other| (one.0, other.0))
        });
        picture.links = cables
            .map(|(a, b)| TopologyLink {
                a,
                b,
                cut: run.network().is_cut(NodeId(a), NodeId(b)),
            })
            .collect();
    }
    picture
}

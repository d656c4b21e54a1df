//! What there is to see: what each machine did one after the other, who waits for a decision and
//! since when, and how many visitors really got the new model.

use faultline_runtime::Scene;
use faultline_runtime::panels::seconds;
use faultline_runtime::text::listed;
use faultline_sim::{NodeId, Span, Time};
use faultline_view::picture::*;
use faultline_view::{Tone, View};

use super::mechanism::{self, NEW};
use super::process::COORDINATOR;
use super::{Canary, Phase, blocked, newest};

/// So many stretches of time are shown, the latest.
const STRETCHES: usize = 4;
/// What changes within so short a time is one change: the question, the votes, and the decision.
const AT_ONCE: Span = Span::from_secs(1);
/// How wide a stretch is, by its seconds: short ones have room for words, long ones do not take all.
const WIDTH: (f64, f64) = (3.5, 6.0);
/// What is now is at least so wide, as a part of all before it.
const WIDTH_NOW: f64 = 0.7;

pub(super) fn view(run: &Scene<Canary>) -> View {
    View {
        headline: headline(run),
        stage: stage(run),
        cluster: mechanism::cluster(run),
        mechanism: mechanism::diagram(run),
        ..View::default()
    }
}

/// Since when a machine has waited for the decision.
fn blocked_since(run: &Scene<Canary>) -> Option<Time> {
    let phases = run.system.phases.current();
    let since = blocked(run).map(|id| phases[id.index()].1);
    since.min()
}

/// For how long somebody is blocked; else how much the new model gets.
fn headline(run: &Scene<Canary>) -> Block {
    if let Some(since) = blocked_since(run) {
        let names = listed(blocked(run).map(|id| run.name(id)), "and");
        let can = format!("blocked: {names} can\nneither commit nor abort");
        return figure(seconds(run.now().since(since))).and(can);
    }
    let shares = run.running().map(|id| run.node(id).routing.percent);
    let mut shares: Vec<u32> = shares.collect();
    shares.sort_unstable();
    shares.dedup();
    match (&*shares, run.system.agreement.is_decision_broken) {
        ([least, .., most], true) => {
            figure(format!("{least}% or {most}%")).and("of traffic goes to v2:\nthe nodes disagree")
        }
        _ => {
            figure(format!("{}%", newest(run).percent)).and("of traffic goes to\nthe new model, v2")
        }
    }
}

/// A scale on which every stretch between two changes has room: where each change stands.
struct Scale(Vec<(Time, f64)>);

impl Scale {
    fn of(run: &Scene<Canary>) -> Self {
        let (now, phases) = (run.now(), &run.system.phases);
        let all = run.ids().flat_map(|id| phases.of(id, now));
        let mut changes: Vec<Time> = all.map(|(_, from, _)| from).collect();
        changes.sort_unstable_by(|one, other| other.cmp(one));
        // Of changes at once the last counts.
        let mut latest: Vec<Time> = Vec::new();
        for change in changes {
            let is_new = latest
                .last()
                .is_none_or(|last| last.since(change) > AT_ONCE);
            if is_new && latest.len() < STRETCHES {
                latest.push(change);
            }
        }
        latest.reverse();
        let mut at = 0.0;
        let ends: Vec<Time> = latest.iter().skip(1).copied().chain([now]).collect();
        let mut places = Vec::new();
        for (from, to) in latest.into_iter().zip(ends) {
            places.push((from, at));
            let width = to.since(from).as_secs_f64().clamp(WIDTH.0, WIDTH.1);
            let least = if to == now { at * WIDTH_NOW } else { 0.0 };
            at += width.max(least);
        }
        places.push((Time::MAX, at));
        Self(places)
    }

    fn end(&self) -> f64 {
        self.0.last().map_or(1.0, |(_, at)| *at)
    }

    fn place(&self, time: Time) -> f64 {
        let next = self.0.iter().find(|(change, _)| *change >= time);
        next.map_or(self.end(), |(_, at)| *at)
    }

    /// Blocks from one change to another; what is too short to be seen is left out.
    fn track(&self, spans: impl Iterator<Item = (Time, Time, Block)>) -> Block {
        let spans = spans.map(|(from, to, block)| (self.place(from), self.place(to), block));
        let shown: Vec<_> = spans.filter(|(from, to, _)| from < to).collect();
        track(0.0, self.end(), shown)
    }
}

fn stage(run: &Scene<Canary>) -> Picture {
    let scale = Scale::of(run);
    let since = blocked_since(run).map(|since| {
        let waited = text(seconds(run.now().since(since))).strong();
        let waited = waited.centred().bracketed(Tone::Ink);
        (since, Time::MAX, waited)
    });
    let small = |words: &str| text(words).quiet().size(TextSize::Small).optional();
    let head = [
        text(""),
        scale.track(since.into_iter()).optional(),
        small("requests sent\u{a0}to\u{a0}v2"),
    ];
    let rows = run.ids().map(|id| {
        let phases = run.system.phases.of(id, run.now());
        let spans = phases.map(|(phase, from, to)| {
            let waits = to.since(from) > AT_ONCE;
            let to = if to == run.now() { Time::MAX } else { to };
            (from, to, shown(run, id, phase, waits))
        });
        let sizes = [TextSize::Huge, TextSize::Large, TextSize::Small];
        let name = |size| text(run.name(id)).strong().size(size).node(run.name(id));
        let name = either(sizes.map(name));
        let does_well = run.node(id).health.is_good(run.world.config());
        let name = match run.is_up(id) && !does_well {
            true => {
                let health = text("unhealthy").strong().size(TextSize::Small);
                column([name, health.tone(Tone::Bad)]).gap(0.1)
            }
            false => name,
        };
        [
            name,
            scale.track(spans).high(1.0).wide(4.0),
            sampled(run, id),
        ]
    });
    let axis = small("each node’s share for v2 over time →").across(Align::End);
    let chart = grid([head].into_iter().chain(rows)).gap(0.6).high(1.0);
    Picture::new(column([chart, axis.says("")]).gap(0.2))
}

/// What a machine did for a while, long enough to call it waiting or not: full to where the new
/// model's share reaches.
fn shown(run: &Scene<Canary>, id: NodeId, phase: Phase, waits: bool) -> Block {
    let large = |words: String| text(words).strong().size(TextSize::Large);
    // Above the level of most shares, the first words that fit.
    let share = |words: [Block; 3], percent: u32| {
        let [above, below] = [1.0, 4.0].map(|part| space().high(part));
        let words = either(words.map(Block::centred)).centred();
        let words = column([above, words, below]).gap(0.0);
        words.level(percent as f32 / 100.0, NEW)
    };
    let is_first = id == COORDINATOR;
    match phase {
        Phase::Down => {
            let silent = text(format!("{} is down", run.name(id))).strong();
            let words = [silent.tone(Tone::Bad), sign(Sign::Cross, Tone::Bad)];
            let silent = either(words.map(Block::centred)).centred();
            silent.underlined(Tone::Bad, Line::Dotted)
        }
        Phase::Serves(percent) => {
            let number = percent.to_string();
            let small = text(number.clone()).strong().size(TextSize::Small);
            share([large(percent_of(percent)), large(number), small], percent).soft()
        }
        Phase::Asks(percent, asked) => {
            let asks = large(format!("Prepare {}", percent_of(asked)));
            let words = [
                asks.clone().and("\ncollects votes"),
                asks,
                large("?".into()),
            ];
            share(words, percent).soft().outlined(Tone::Ink)
        }
        Phase::Promised(percent, promised) => {
            let yes = large("Yes".into());
            let to_share = percent_of(promised);
            let to = match waits {
                true => format!(" to\u{a0}{to_share}\nin\u{a0}doubt"),
                false => format!(" to\u{a0}{to_share}"),
            };
            let words = [yes.clone().and(to), yes, large("?".into())];
            let words = words.map(|words| words.filled(Tone::Paper).round());
            share(words, percent).hatched(Tone::Accent)
        }
        Phase::Refused(percent, refused) => {
            let (stays, refused) = (large(percent_of(percent)), percent_of(refused));
            let no = match is_first {
                true => stays.clone().and(format!("\n{refused} aborted")),
                false => large("No".into()).and(format!(" to\u{a0}{refused}")),
            };
            let small = text(percent.to_string()).strong().size(TextSize::Small);
            share([no, stays, small], percent).soft()
        }
    }
}

fn percent_of(share: u32) -> String {
    format!("{share}%")
}

/// How many visitors chance has really sent to the new model, drawn as the weight is.
fn sampled(run: &Scene<Canary>, id: NodeId) -> Block {
    let [old, new] = run.node(id).served;
    if !run.is_up(id) || old + new == 0 {
        return text("").optional();
    }
    let all = old + new;
    let words = text(format!("{new}\u{a0}of\u{a0}{all}")).centred();
    let [above, below] = [1.0, 4.0].map(|part| space().high(part));
    let glass = column([above, words, below]).gap(0.0).outlined(Tone::Muted);
    glass
        .level(new as f32 / all as f32, NEW)
        .high(1.0)
        .wide(0.6)
        .optional()
}

//! A lane for each machine, with the messages between them, what was broken when, and at its end
//! what the machine knows.

use std::rc::Rc;

use faultline_runtime::code::Datum;
use faultline_runtime::{Scene, States};
use faultline_sim::{NodeId, Span, Status, Time};
use faultline_view::picture::*;
use faultline_view::{Label, Tone};

use super::judge::Told;
use super::knowledge::Knowledge;
use super::message::Body;
use super::story::{Arrow, Mark};
use super::workload::Workload;
use super::{OwnNodes, machines, plain};

/// So many times as long as a message takes is shown.
const SHOWN_LATENCIES: f64 = 30.0;
/// Of a store, so much time is shown.
const STORE_SHOWN: Span = Span::from_secs(6);
/// The values that stand at the ends of the lanes, the latest; fewer where there is little room.
const VALUES: [usize; 4] = [6, 5, 4, 3];
/// What lasts for less than this part of the picture is not drawn.
const SHORTEST: f64 = 0.005;
/// The part of a lane that an answer takes on a phone.
const WIDEST_MARK: f64 = 0.2;

pub fn lanes(run: &Scene<OwnNodes>) -> Picture {
    Lanes::new(run).picture()
}

struct Lanes<'a> {
    run: &'a Scene<OwnNodes>,
    known: Knowledge,
    /// The values that are shown, with their colours.
    values: Vec<(Told, Tone)>,
    /// The missing value that the verdict names, which is shown however little room there is.
    named: Option<i64>,
    /// What is shown, seconds from the start.
    from: f64,
    to: f64,
}

impl<'a> Lanes<'a> {
    fn new(run: &'a Scene<OwnNodes>) -> Self {
        let latency = run.config().latency;
        // The machines of a store talk all the time. What they answer is what matters there.
        let shown = match run.config().workload {
            Workload::LinKv => STORE_SHOWN,
            _ => latency.scaled(SHOWN_LATENCIES),
        };
        // Where nothing travels any more, the last messages stay.
        let story = &run.system.story;
        let is_store = run.config().workload == Workload::LinKv;
        let is_seen = |arrow: &Arrow| !is_store && arrow.from.max(arrow.to).0 < run.config().nodes;
        let arrow = story.arrows.iter().rfind(|(_, arrow)| is_seen(arrow));
        let mark = story.marks.iter().next_back();
        let last = arrow.map(|(at, _)| *at).max(mark.map(|(at, _)| *at));
        // An answer that cannot be stands in the middle.
        let last = match run.system.judge.unexplained {
            Some((_, at)) => at + shown.scaled(0.5),
            None => last.map_or(Time::ZERO, |at| at + latency.scaled(2.0)),
        };
        let to = run.now().min(last).max(Time::ZERO + shown).as_secs_f64();
        let judge = &run.system.judge;
        let missing = judge.first_missing(run.config());
        let missing = missing.filter(|_| judge.is_over(run.config()));
        let named = missing.map(|(told, _)| told.value);
        let mut lanes = Self {
            run,
            known: Knowledge::of(run),
            values: Vec::new(),
            named,
            from: to - shown.as_secs_f64(),
            to,
        };
        let older = judge.confirmed().count().saturating_sub(VALUES[0]);
        let told = judge.confirmed().enumerate();
        let told = told.filter(|(place, told)| *place >= older || named == Some(told.value));
        lanes.values = told.map(|(_, told)| (*told, lanes.tone(told))).collect();
        lanes
    }

    /// The colour of a value that is not everywhere, or was lost on its way; others are grey.
    fn tone(&self, told: &Told) -> Tone {
        let arrows = self.run.system.story.arrows.iter();
        let mut lost =
            arrows.filter(|(_, arrow)| arrow.arrived.is_none() && !self.is_on_its_way(arrow));
        match self.known.is_everywhere(told)
            && !lost.any(|(_, arrow)| mentions(&arrow.body, told.value))
        {
            true => Tone::Muted,
            false => Tone::Series((told.value % 6) as u8),
        }
    }

    fn is_on_its_way(&self, arrow: &Arrow) -> bool {
        self.arrives(arrow).is_some()
    }

    /// When a message will arrive.
    fn arrives(&self, arrow: &Arrow) -> Option<Time> {
        let mut flights = self.run.in_flight();
        let flight = flights.find(|flight| {
            (flight.from, flight.to) == (arrow.from, arrow.to)
                && Rc::ptr_eq(&flight.message.0, &arrow.body.0)
        });
        flight.map(|flight| flight.arrives)
    }

    /// Machines; and where one client talks to each by itself, the clients above them.
    fn shown(&self) -> Vec<NodeId> {
        let nodes = self.run.config().nodes;
        let with_client = |id: NodeId| match self.run.config().workload {
            Workload::Echo if nodes <= 2 => vec![NodeId(nodes + id.0), id],
            _ => vec![id],
        };
        machines(self.run).flat_map(with_client).collect()
    }

    fn lane(&self, node: NodeId) -> Label {
        format!("lane {}", self.run.name(node)).into()
    }

    fn picture(&self) -> Picture {
        let shown = self.shown();
        let nodes = self.run.config().nodes;
        let mut rows = Vec::new();
        let mut links = Vec::new();
        for id in &shown {
            rows.push(self.row(*id));
            for (_, from, to) in self.spans(&self.run.system.story.status, *id, Some(Status::Up)) {
                let line = link((self.lane(*id), from), (self.lane(*id), to));
                links.push(line.tone(Tone::Muted).line(Line::Thin));
            }
            if id.0 + 1 < nodes {
                rows.extend(self.cable(*id));
            }
        }
        let mut picture = Picture::new(grid(rows).gap(0.35));
        picture.links = links;
        if self.run.config().workload == Workload::LinKv {
            return picture;
        }
        let arrows = self.run.system.story.arrows.iter();
        let seen =
            arrows.filter(|(_, arrow)| shown.contains(&arrow.from) && shown.contains(&arrow.to));
        picture
            .links
            .extend(seen.filter_map(|(sent, arrow)| self.arrow(*sent, arrow)));
        picture
    }

    /// When something was so, as far as that is shown.
    fn spans<S: Copy + PartialEq>(
        &self,
        states: &States<S>,
        node: NodeId,
        wanted: S,
    ) -> Vec<(S, f64, f64)> {
        let spans = states.of(node, self.run.now());
        let spans = spans
            .filter(|(state, ..)| *state == wanted)
            .map(|(state, from, to)| {
                (
                    state,
                    from.as_secs_f64().max(self.from),
                    to.as_secs_f64().min(self.to),
                )
            });
        spans.filter(|(_, from, to)| from < to).collect()
    }

    fn row(&self, node: NodeId) -> [Block; 3] {
        let (run, name) = (self.run, self.run.name(node));
        let block = text(name.clone()).strong().round().node(name);
        let block = match run.is_down(node) {
            true => block.line(Line::Dashed).quiet(),
            false => block.outlined(Tone::Ink),
        };
        let outages = [
            (Status::Down, ["crashed", "down"]),
            (Status::Paused, ["paused", "pause"]),
        ];
        let down = outages.into_iter().flat_map(|(status, words)| {
            let spans = self.spans(&run.system.story.status, node, Some(status));
            spans
                .into_iter()
                .flat_map(move |(_, from, to)| outage(from, to, words))
        });
        let values = self.values.iter().filter(|(told, _)| told.machine == node);
        let values = values.map(|(told, tone)| {
            let at = told.taken.as_secs_f64();
            (
                at,
                at,
                text(told.value.to_string()).strong().round().filled(*tone),
            )
        });
        let judge = &run.system.judge;
        let marks = run.system.story.marks.iter().map(|(_, mark)| mark);
        let mut marks: Vec<_> = marks.filter(|mark| mark.node == node).collect();
        // A track leaves out a mark that overlaps the one before it, so the wrong answer comes
        // first, and the earlier marks follow outwards from it.
        let is_unexplained =
            |mark: &&Mark| mark.client.is_some() && mark.client == judge.unexplained;
        if let Some(place) = marks.iter().position(is_unexplained) {
            let clear_from = marks[place].at.as_secs_f64() + (self.to - self.from) * WIDEST_MARK;
            let later = marks.split_off(place + 1).into_iter();
            marks.reverse();
            marks.extend(later.filter(|mark| mark.at.as_secs_f64() > clear_from));
        }
        let marks = marks.into_iter().map(|mark| {
            let at = mark.at.as_secs_f64();
            let is_wrong = judge.is_given_twice(&mark.words);
            let block = match (&*mark.words, mark.client, is_wrong) {
                ("", ..) => sign(Sign::Cross, Tone::Bad),
                // The verdict names this client.
                (words, Some((client, _)), _) if is_unexplained(&mark) => {
                    let words = format!("{}:\u{a0}{words}", run.name(client));
                    text(words).strong().round().filled(Tone::Bad)
                }
                (words, Some(_), true) => text(words).strong().round().filled(Tone::Bad),
                (words, Some(_), false) => text(words).round().filled(Tone::Muted),
                (words, None, _) => {
                    // The empty second line lifts the words off the lane.
                    text(format!("{}\n", words.replace(' ', "\u{a0}"))).quiet()
                }
            };
            (at, at, block)
        });
        let moments = values
            .chain(marks)
            .chain(self.echoes(node))
            .filter(|(at, ..)| *at >= self.from && *at <= self.to);
        let all: Vec<_> = down.chain(moments).collect();
        let lane = track(self.from, self.to, all).named(self.lane(node));
        [block, lane.wide(1.0).high(1.0), self.knows(node)]
    }

    /// The texts that a server received, each below the point where its arrow ends. Beside the
    /// arrows, they would be as close to the previous response as to their own request.
    fn echoes(&self, node: NodeId) -> impl Iterator<Item = (f64, f64, Block)> {
        let arrows = self.run.system.story.arrows.iter();
        let has_clients = self.shown().len() > self.run.config().nodes as usize;
        let requests = arrows.filter(move |(_, arrow)| {
            has_clients && arrow.to == node && arrow.body.kind() == "echo"
        });
        requests.filter_map(|(_, arrow)| {
            let at = arrow.arrived?.as_secs_f64();
            let said = plain(arrow.body.get("echo")?).replace(' ', "\u{a0}");
            // The empty first line lowers the words below the lane.
            Some((at, at, text(format!("\u{a0}\n{said}")).quiet()))
        })
    }

    /// Between two lanes: when their cable was cut.
    fn cable(&self, node: NodeId) -> Option<[Block; 3]> {
        let story = &self.run.system.story;
        let mut cut = Vec::new();
        for (states, words) in [
            (&story.cut, "link\u{a0}cut"),
            (&story.partitioned, "partition"),
        ] {
            for (_, from, to) in self.spans(states, node, true) {
                cut.extend(outage(from, to, [words, "cut"]));
            }
        }
        (!cut.is_empty()).then(|| [text(""), track(self.from, self.to, cut).high(0.7), text("")])
    }

    fn arrow(&self, sent: Time, arrow: &Arrow) -> Option<Link> {
        let start = sent.as_secs_f64();
        let latency = self.run.config().latency.as_secs_f64();
        let arrives = match arrow.arrived {
            Some(_) => None,
            None => self.arrives(arrow),
        };
        let ends = arrow
            .arrived
            .or(arrives)
            .map_or(start + latency, Time::as_secs_f64);
        let shortest = (self.to - self.from) * SHORTEST;
        if start < self.from || self.to - start < shortest {
            return None;
        }
        let about = self
            .values
            .iter()
            .find(|(told, _)| mentions(&arrow.body, told.value));
        let line = link(
            (self.lane(arrow.from), start),
            (self.lane(arrow.to), ends.min(self.to)),
        );
        let line = match about {
            // That something has arrived is no news.
            _ if arrow.body.kind().ends_with("_ok") => line.tone(Tone::Muted).line(Line::Thin),
            Some((_, tone)) => line.tone(*tone),
            None => line.tone(Tone::Muted),
        };
        let gone = (self.run.now().as_secs_f64() - start) / (ends - start).max(shortest);
        // A cross stands just before the receiver's lane, never on a lane in between.
        let lanes = match arrow.from.max(arrow.to).0 < self.run.config().nodes {
            true => arrow.from.0.abs_diff(arrow.to.0).max(1),
            false => 1,
        };
        Some(match (arrow.arrived, arrives) {
            (Some(_), _) => line.arrow(),
            (None, Some(_)) => line.message("", gone.min(1.0) as f32),
            (None, None) => line.lost(1.0 - 0.5 / lanes as f32),
        })
    }

    /// What a machine knows now; a number is what it said last.
    fn knows(&self, node: NodeId) -> Block {
        let judge = &self.run.system.judge;
        if self.run.config().workload == Workload::GCounter {
            let said = judge.known.get(&node.0).and_then(|said| said.first());
            let tone = match said.is_some_and(|said| judge.is_miscounted(*said, self.run.config()))
            {
                true => Tone::Bad,
                false => Tone::Ink,
            };
            return said.map_or(text(""), |said| {
                let said = text(said.to_string()).strong().size(TextSize::Large);
                row([text("last\u{a0}read"), said.tone(tone)]).gap(0.3)
            });
        }
        let value = |(told, tone): &(Told, Tone)| {
            let block = text(told.value.to_string()).round();
            match self.known.has(node, told) {
                true => block.filled(*tone),
                false => block.outlined(Tone::Bad).line(Line::Dashed),
            }
        };
        // Grey ones go first where there is little room.
        let some = |count: usize| {
            let mut left = self.values.len().saturating_sub(count);
            let colours = self
                .values
                .iter()
                .filter(|(_, tone)| *tone != Tone::Muted)
                .count();
            let mut greys = left.min(self.values.len() - colours);
            left -= greys;
            let shown = self.values.iter().filter(|(told, tone)| {
                let from = if *tone == Tone::Muted {
                    &mut greys
                } else {
                    &mut left
                };
                let goes = *from > 0 && self.named != Some(told.value);
                *from -= usize::from(goes);
                !goes
            });
            row(shown.map(value)).gap(0.3)
        };
        match self.values.len() {
            0 => text(""),
            _ => either(VALUES.map(some)),
        }
    }
}

/// A stretch of time in which something was broken. A short one is hatched without words.
fn outage(from: f64, to: f64, [long, short]: [&str; 2]) -> [(f64, f64, Block); 2] {
    let words = either([long, short, ""].map(|words| text(words).tone(Tone::Bad).centred()));
    [space().hatched(Tone::Bad), words].map(|block| (from, to, block))
}

/// Whether a message has a value somewhere in it.
pub fn mentions(body: &Body, value: i64) -> bool {
    fn holds(datum: &Datum, value: i64) -> bool {
        match datum {
            Datum::Int(number) => *number == value,
            Datum::List(items) => items.iter().any(|item| holds(item, value)),
            _ => false,
        }
    }
    let mut fields = body
        .fields()
        .filter(|(name, _)| !matches!(*name, "msg_id" | "in_reply_to"));
    fields.any(|(_, field)| holds(field, value))
}

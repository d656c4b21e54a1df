//! Inside a server: its workers, the requests that each is serving, its cores and its memory.

use faultline_runtime::Scene;
use faultline_view::Tone;
use faultline_view::display::{Paint, Point, Rect, Stroke};
use faultline_view::mechanism::Pen;

use super::{phrase, requests};
use crate::service::server::Store;
use crate::service::{Member, Service};

/// At most this many of a worker's requests are drawn.
const JOBS_MAX: usize = 60;
/// At most this many of a store's entries are spelled out.
const ENTRIES_MAX: usize = 8;

struct Worker {
    /// How far each request has come, and whether its caller has timed out.
    jobs: Vec<(f32, bool)>,
    load: u32,
    /// What it has in memory, from the fullest wording to the shortest.
    memory: [String; 3],
}

pub struct Workers {
    each: Vec<Worker>,
    cores: u32,
    busy: u32,
    is_down: bool,
}

impl Workers {
    pub fn of(run: &Scene<Service>, member: &Member) -> Self {
        let (station, stores) = (&member.server.station, &member.server.stores);
        let (plan, now) = (station.plan(), run.own_time(member.id));
        let worker = |index: u32| {
            let jobs = station.serving(index, now).take(JOBS_MAX);
            let jobs = jobs.map(|(job, done)| (done as f32, job.about.is_given_up(run)));
            Worker {
                jobs: jobs.collect(),
                load: station.load(index) as u32,
                memory: contents(&stores[(index as usize).min(stores.len() - 1)]),
            }
        };
        let alive = if member.down { 0 } else { plan.workers };
        Self {
            each: (0..alive).map(worker).collect(),
            cores: plan.cores,
            busy: station.busy().min(alive),
            is_down: member.down,
        }
    }

    pub fn describe(&self, with_memory: bool) -> Vec<String> {
        let (busy, all, cores) = (self.busy, self.each.len(), self.cores);
        let mut said = match &self.each[..] {
            [] => Vec::new(),
            [only] => vec![format!("Its worker is serving {}.", requests(only.load))],
            _ => vec![format!(
                "On {cores} cores, {busy} of its {all} workers are busy."
            )],
        };
        for (number, worker) in (1..).zip(&self.each).filter(|_| with_memory) {
            said.push(format!("Worker {number}'s memory: {}.", worker.memory[0]));
        }
        said
    }

    /// Says how many cores are busy, with a square for each where there is room.
    pub fn paint_cores(&self, row: Rect, tone: Tone, pen: &mut Pen) {
        let (cores, busy) = (self.cores, self.busy.min(self.cores));
        let words = match cores {
            _ if self.is_down => return,
            1 => format!("{busy} of 1 core"),
            _ if busy == cores => format!("All {cores} cores"),
            _ => format!("{busy} of {cores} cores"),
        };
        let (bold, quiet) = (pen.small(Tone::Ink).bold(), pen.small(Tone::Muted));
        phrase(pen, &[(&words, bold), ("busy", quiet)], row.at(0.0, 0.5));
        let left = row.x + bold.width("20 of 20 cores busy") + pen.unit * 0.4;
        let pitch = ((row.right() - left) / cores as f32).min(row.height * 0.8);
        for core in (0..cores).filter(|_| pitch >= 4.0) {
            let at = Point::new(
                row.right() - ((cores - core) as f32 - 0.5) * pitch,
                row.center().y,
            );
            let fill = if core < busy { tone.area() } else { Tone::Hair };
            let square = Rect::around(at, pitch * 0.4, pitch * 0.4);
            pen.list.rect(square, pitch * 0.12, Some(fill.into()), None);
        }
    }

    /// A card for each worker. With `memory`, a card also shows what its worker has stored.
    pub fn paint(&self, within: Rect, tone: Tone, memory: bool, pen: &mut Pen) {
        let unit = pen.unit;
        if self.is_down {
            let (style, words) = (pen.small(Tone::Bad).centered(), ["memory lost", ""]);
            return pen.text_within(&words, within.center(), style, within.width);
        }
        let count = self.each.len();
        let columns = match memory && count <= 4 {
            true => count,
            false => best_columns(count, within, 1.3),
        };
        let width = within.width / columns as f32;
        let height = within.height / count.div_ceil(columns) as f32;
        let gap = (width.min(height) * 0.05).clamp(0.5, 3.0);
        for (index, worker) in self.each.iter().enumerate() {
            let (column, row) = ((index % columns) as f32, (index / columns) as f32);
            let card = Rect::new(
                within.x + column * width,
                within.y + row * height,
                width,
                height,
            );
            let mut card = card.inset(gap, gap);
            let edge = match worker.load {
                0 => Stroke::new(Tone::Hair, 1.2),
                _ => Stroke::new(tone, 1.4),
            };
            let paper = Some(Tone::Paper.into());
            pen.list
                .rect(card, (gap * 2.5).min(unit * 0.4), paper, Some(edge));
            card = card.inset(gap, gap);
            if memory && card.height >= unit && card.width >= unit * 2.4 {
                let (rest, line) = card.split_bottom(unit * 1.2);
                let is_shared_line = rest.height < unit * 0.9;
                if !is_shared_line || worker.load == 0 {
                    let is_empty = worker.memory[2] == "empty";
                    let style = pen.small(if is_empty { Tone::Muted } else { Tone::Ink });
                    let [full, values, count] = &worker.memory;
                    let at = if is_shared_line {
                        card.center()
                    } else {
                        line.center()
                    };
                    pen.text_within(&[full, values, count, ""], at, style.centered(), line.width);
                    card = rest;
                }
            }
            let has_heading = card.height >= unit * 2.8;
            if pen.shows("workers") && (has_heading || worker.load == 0 && card.height >= unit) {
                let (line, rest) =
                    card.split_top(if has_heading { unit * 1.3 } else { card.height });
                let names = [format!("Worker {}", index + 1), format!("w{}", index + 1)];
                let style = pen.small(Tone::Muted).centered();
                pen.text_within(
                    &[&names[0], &names[1], ""],
                    line.center(),
                    style,
                    line.width,
                );
                card = rest;
            }
            paint_jobs(worker, card, tone, pen);
        }
    }
}

/// A store in words: its entries, their values, and how many there are.
fn contents(store: &Store) -> [String; 3] {
    let count = match store.len() {
        0 => return ["nothing stored", "empty", "empty"].map(str::to_owned),
        1 => "1 key".to_owned(),
        many => format!("{many} keys"),
    };
    if store.len() > ENTRIES_MAX {
        return [count.clone(), count.clone(), count];
    }
    let entries: Vec<_> = store
        .iter()
        .map(|(key, value)| format!("{key} = {value}"))
        .collect();
    let values: Vec<&str> = store.values().map(|value| &**value).collect();
    [entries.join(", "), values.join(", "), count]
}

/// The number of columns that gives the largest cells of an aspect ratio.
fn best_columns(count: usize, within: Rect, aspect: f32) -> usize {
    let size = |columns: &usize| {
        let height = within.height / count.div_ceil(*columns) as f32;
        (within.width / *columns as f32 / aspect).min(height)
    };
    let best = (1..=count).max_by(|a, b| size(a).total_cmp(&size(b)));
    count
        .div_ceil(count.div_ceil(best.unwrap_or(1)).max(1))
        .max(1)
}

/// Each request is a disc that fills as its work gets done.
fn paint_jobs(worker: &Worker, within: Rect, tone: Tone, pen: &mut Pen) {
    let count = worker.jobs.len();
    let columns = best_columns(count, within, 1.0);
    let rows = count.div_ceil(columns).max(1);
    let pitch = (within.width / columns as f32).min(within.height / rows as f32);
    let pitch = pitch.min(pen.unit * 3.2);
    for (index, &(done, is_abandoned)) in worker.jobs.iter().enumerate() {
        let offset = |place: usize, of: usize| (place as f32 + 0.5 - of as f32 / 2.0) * pitch;
        let (dx, dy) = (
            offset(index % columns, columns),
            offset(index / columns, rows),
        );
        let (at, radius) = (within.center().moved(dx, dy), pitch * 0.4);
        let tone = if is_abandoned { Tone::Bad } else { tone };
        let edge = Stroke::new(tone, (radius * 0.12).clamp(0.7, 1.5));
        pen.list
            .circles([at], radius, Some(Paint::new(tone, 0.14)), Some(edge));
        if done > 0.0 {
            pen.list
                .sectors(at, 0.0, radius, [(0.0, done)], tone.area().into());
        }
    }
}

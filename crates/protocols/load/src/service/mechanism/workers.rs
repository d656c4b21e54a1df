//! Draws the inside of a server: its workers, the requests that each is serving, its cores and its
//! memory.

use faultline_runtime::Scene;
use faultline_runtime::text::pluralise;
use faultline_view::display::{Paint, Point, Rect, Stroke};
use faultline_view::mechanism::Pen;
use faultline_view::{Label, Tone};

use super::{phrase, requests};
use crate::service::{Member, Service};

/// At most this many of a worker's requests are drawn.
const JOBS_MAX: usize = 60;
/// At most this many of a store's entries are spelled out.
const ENTRIES_MAX: usize = 8;

struct Worker {
    /// Each request's progress, and whether its caller has timed out.
    jobs: Vec<(f32, bool)>,
    load: u32,
    /// How many keys it has in memory and, if they are few, each with its value.
    keys: usize,
    memory: Vec<(Label, Label)>,
}

/// The contents of a worker's card.
#[derive(Clone, Copy, PartialEq)]
pub enum Card {
    Requests,
    RequestsAndMemory,
}

pub struct Workers {
    each: Vec<Worker>,
    cores: u32,
    busy: u32,
    is_down: bool,
}

impl Workers {
    pub fn of(run: &Scene<Service>, member: &Member) -> Self {
        let station = &member.server.station;
        let stores = &member.server.stores;
        let plan = station.plan();
        let now = run.own_time(member.id);
        let worker = |index: u32| {
            let jobs = station.serving(index, now).take(JOBS_MAX);
            let jobs = jobs.map(|(job, done)| (done as f32, job.about.is_given_up(run)));
            let store = &stores[(index as usize).min(stores.len() - 1)];
            let entries = store.iter().filter(|_| store.len() <= ENTRIES_MAX);
            Worker {
                jobs: jobs.collect(),
                load: station.load(index) as u32,
                keys: store.len(),
                memory: entries
                    .map(|(key, value)| (key.clone(), value.clone()))
                    .collect(),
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
        let busy = self.busy;
        let all = self.each.len();
        let cores = self.cores;
        let mut sentences = match &self.each[..] {
            [] => Vec::new(),
            [only] => vec![format!("Its worker is serving {}.", requests(only.load))],
            _ => vec![format!(
                "On {cores} cores, {busy} of its {all} workers are busy."
            )],
        };
        for (number, worker) in (1..).zip(&self.each).filter(|_| with_memory) {
            let entries = Some(worker.entries().join(", ")).filter(|all| !all.is_empty());
            let contents = entries.unwrap_or_else(|| worker.size_label());
            sentences.push(format!("Worker {number}'s memory: {contents}."));
        }
        sentences
    }

    /// Says how many cores are busy, with a square for each where there is room.
    pub fn paint_cores(&self, row: Rect, tone: Tone, pen: &mut Pen) {
        let cores = self.cores;
        let busy = self.busy.min(self.cores);
        let text = match cores {
            _ if self.is_down => return,
            1 => format!("{busy} of 1 core"),
            _ if busy == cores => format!("All {cores} cores"),
            _ => format!("{busy} of {cores} cores"),
        };
        let bold = pen.small(Tone::Ink).bold();
        let muted = pen.small(Tone::Muted);
        let beside = bold.width("20 of 20 cores busy") + pen.unit * 0.4;
        let (line, row) = if row.width < 2.0 * beside && row.height >= pen.unit * 2.4 {
            row.split_top(row.height / 2.0)
        } else {
            row.split_left(beside.min(row.width))
        };
        phrase(pen, &[(&text, bold), ("busy", muted)], line.at(0.0, 0.5));
        let pitch = (row.width / cores as f32).min(row.height * 0.8);
        for core in (0..cores).filter(|_| pitch >= 4.0) {
            let at = Point::new(row.x + (core as f32 + 0.5) * pitch, row.center().y);
            let fill = if core < busy { tone.area() } else { Tone::Hair };
            let square = Rect::around(at, pitch * 0.4, pitch * 0.4);
            pen.list.rect(square, pitch * 0.12, Some(fill.into()), None);
        }
    }

    /// Draws a card for each worker.
    pub fn paint(&self, within: Rect, tone: Tone, contents: Card, pen: &mut Pen) {
        let unit = pen.unit;
        let memory = contents == Card::RequestsAndMemory;
        if self.is_down {
            let style = pen.small(Tone::Bad).centered();
            let text = ["not running", ""];
            return pen.text_within(&text, within.center(), style, within.width);
        }
        let count = self.each.len();
        let columns = if memory && count <= 4 {
            count
        } else {
            best_columns(count, within, 1.3)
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
            card = card.inset(gap.min(1.5), gap.min(1.5));
            let line = unit * 1.1;
            if memory && worker.load == 0 && worker.keys <= 1 && card.height >= 2.6 * line {
                let (heading, rest) = card.split_top(line * 1.1);
                let (long, short) = (format!("Worker {}", index + 1), format!("W{}", index + 1));
                let names = if pen.shows("workers") {
                    [&*long, &short, ""]
                } else {
                    ["Memory", "", ""]
                };
                pen.text_within(
                    &names,
                    heading.center(),
                    pen.small(Tone::Muted).centered(),
                    card.width,
                );
                worker.paint_entry(rest, pen);
                continue;
            }
            // When space is short, requests come first, then the memory, then the worker's name.
            let free = card.height - if worker.load > 0 { line } else { 0.0 };
            let mut lines = (free / line) as usize;
            if memory && lines > 0 {
                let max_lines = if worker.load > 0 { 1 } else { lines };
                let stored = worker.paint_memory(card, max_lines, pen);
                card = card.split_bottom(stored as f32 * line).0;
                lines -= stored;
            }
            let name = format!("Worker {}", index + 1);
            let muted = pen.small(Tone::Muted);
            let name_fits = lines > 0 && (memory || card.height >= unit * 2.8);
            if pen.shows("workers") && name_fits && muted.width(&name) <= card.width {
                let (heading, rest) = card.split_top((card.height * 0.2).clamp(line, unit * 1.6));
                pen.text(&name, heading.center(), muted.centered());
                card = rest;
            }
            paint_jobs(worker, card, tone, pen);
        }
    }
}

impl Worker {
    /// Its entries, such as "user_1 = Alice".
    fn entries(&self) -> Vec<String> {
        let entry = |(key, value): &(Label, Label)| format!("{key} = {value}");
        self.memory.iter().map(entry).collect()
    }

    /// The size of its store, such as "3 keys".
    fn size_label(&self) -> String {
        match self.keys {
            0 => "empty".to_owned(),
            keys => pluralise(keys, "key"),
        }
    }

    /// Draws its only value in large type, after or beneath its key if there is room.
    fn paint_entry(&self, within: Rect, pen: &mut Pen) {
        let middle = within.center();
        let muted = pen.small(Tone::Muted).centered();
        let Some((key, value)) = self.memory.first() else {
            return pen.text_within(&["empty", ""], middle, muted, within.width);
        };
        let scale = (within.height * 0.55 / pen.unit).min(2.0);
        let plain = pen.scaled(scale * 0.6, Tone::Ink);
        let large = pen.scaled(scale, Tone::Ink).bold();
        let key = format!("{key} =");
        let width = plain.width(&key) + plain.size * 0.34 + large.width(value);
        if width <= within.width {
            phrase(
                pen,
                &[(&key, plain), (value, large)],
                middle.moved(-width / 2.0, 0.0),
            );
        } else {
            let style = pen.small(Tone::Ink).bold().centered();
            let key_style = pen.small(Tone::Ink).centered();
            let mut at = middle;
            if within.height >= pen.unit * 2.4 && key_style.width(&key) <= within.width {
                pen.text(&key, middle.moved(0.0, -0.6 * pen.unit), key_style);
                at.y += 0.6 * pen.unit;
            }
            pen.text_within(&[value, &self.size_label(), ""], at, style, within.width);
        }
    }

    /// Lists its memory along the bottom of its card, and returns how many lines that took.
    fn paint_memory(&self, card: Rect, lines: usize, pen: &mut Pen) -> usize {
        let tone = if self.keys == 0 {
            Tone::Muted
        } else {
            Tone::Ink
        };
        let style = pen.small(tone).centered();
        let pitch = pen.unit * 1.1;
        let at = |line: usize| card.at(0.5, 1.0).moved(0.0, -(line as f32 + 0.5) * pitch);
        let entries = self.entries();
        let size_label = self.size_label();
        let values: Vec<&str> = self.memory.iter().map(|(_, value)| &**value).collect();
        if entries.is_empty() {
            let text = if self.keys == 0 {
                "memory is empty"
            } else {
                &size_label
            };
            pen.text_within(&[text, &size_label, ""], at(0), style, card.width);
        } else if style.width(&entries.join(", ")) <= card.width || entries.len() > lines {
            let all = entries.join(", ");
            let labelled = format!("In memory: {all}");
            let bold = style.bold();
            if bold.width(&labelled) <= card.width {
                pen.text_within(&[&labelled], at(0), bold, card.width)
            } else {
                pen.text_within(
                    &[&all, &values.join(", "), &size_label, ""],
                    at(0),
                    style,
                    card.width,
                )
            }
        } else {
            for (line, (entry, value)) in entries.iter().zip(values).rev().enumerate() {
                pen.text_within(&[entry, value, "…"], at(line), style, card.width);
            }
            return entries.len();
        }
        1
    }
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

/// Draws each request as a disc that fills as its work gets done.
fn paint_jobs(worker: &Worker, within: Rect, tone: Tone, pen: &mut Pen) {
    let count = worker.jobs.len();
    let columns = best_columns(count, within, 1.0);
    let rows = count.div_ceil(columns).max(1);
    let pitch = (within.width / columns as f32).min(within.height / rows as f32);
    let pitch = pitch.min(pen.unit * 3.2);
    for (index, &(done, is_abandoned)) in worker.jobs.iter().enumerate() {
        let offset = |place: usize, of: usize| (place as f32 + 0.5 - of as f32 / 2.0) * pitch;
        let dx = offset(index % columns, columns);
        let dy = offset(index / columns, rows);
        let at = within.center().moved(dx, dy);
        let radius = pitch * 0.4;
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

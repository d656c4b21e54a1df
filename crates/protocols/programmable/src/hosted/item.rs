//! The items in a node's row or a table's cell, as `_widgets.py` and `_items.py` encode them.

use faultline_view::chart::number;
use faultline_view::mechanism::Badge;
use faultline_view::{Label, Tone};

use super::widgets::Fields;

/// The most slots that a log or a queue is drawn with.
const PLACES_MAX: usize = 16;
/// Each sign's name, and what the text alternative calls it.
const SIGNS: [(&str, Badge, &str); 5] = [
    ("check", Badge::Check, "ticked"),
    ("cross", Badge::Cross, "crossed"),
    ("minus", Badge::Minus, "with a minus"),
    ("pause", Badge::Pause, "waiting"),
    ("star", Badge::Star, "starred"),
];

#[derive(Clone, Debug)]
pub enum Item {
    Text(Label, Tone),
    /// A label, its colour, and whether its outline is solid.
    Chip(Label, Tone, bool),
    Tile(Tile),
    /// An empty slot.
    Blank,
    Places(Places),
    Dots(Dots),
    /// A label, its colour, and the number of coins to draw.
    Coins(Label, Tone, usize),
    /// A label, its colour, and the share of the bar that is filled.
    Bar(Label, Tone, f64),
    /// A bar that fills from one time to another.
    Progress(Label, Tone, f64, f64),
    Gauge(Gauge),
    /// A colour, the end time on the node's clock, and the total length, in seconds.
    Countdown(Tone, f64, f64),
    /// The node's clock.
    Clock,
}

#[derive(Clone, Debug)]
pub struct Tile {
    pub words: Label,
    pub note: Label,
    pub tone: Option<Tone>,
    pub sign: Option<Badge>,
    pub is_solid: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Form {
    /// A log from left to right, or from top to bottom.
    Slots,
    Stack,
    /// A queue, whose head is on the right.
    Tray,
    /// States that are joined by arrows.
    Steps,
}

/// A log, queue or state machine, drawn as a fixed number of slots, some of which are filled.
#[derive(Clone, Debug)]
pub struct Places {
    pub form: Form,
    pub cells: Vec<Item>,
    pub size: usize,
    /// How many items do not fit into the slots.
    pub further: usize,
    /// A sample text that every slot must be wide enough for.
    pub widest: Label,
    pub words: Label,
}

/// A queue in which a dot stands for several requests.
#[derive(Clone, Debug)]
pub struct Dots {
    pub tones: Vec<Tone>,
    pub size: usize,
    pub total: f64,
    pub overflows: bool,
    pub words: Label,
}

/// A point on a scale from 0 to 1.
#[derive(Clone, Debug)]
pub struct Gauge {
    pub words: Label,
    pub tone: Tone,
    pub at: f32,
    pub spread: f32,
    pub mark: Option<f32>,
}

impl Dots {
    fn read(fields: Fields) -> Self {
        let counts = fields.list(3).each().take(PLACES_MAX);
        let count = |group: &Fields| group.number(1).unwrap_or(0.0).max(0.0);
        let tone = |group: &Fields| group.tone(0).unwrap_or(Tone::Series(0));
        let total = counts.clone().fold(0.0, |sum, group| sum + count(&group));
        let needed = (total / fields.number(5).unwrap_or(1.0)).ceil() as usize;
        let size = fields.whole(4).clamp(1, PLACES_MAX);
        // Sainte-Laguë's method gives each colour its share of the dots, evenly mixed.
        let mut tones: Vec<Tone> = Vec::new();
        for _ in 0..needed.min(size) {
            let quotient = |group: &Fields| {
                let assigned = tones.iter().filter(|dot| **dot == tone(group)).count();
                count(group) / (assigned as f64 + 0.5)
            };
            let next = counts
                .clone()
                .max_by(|a, b| quotient(a).total_cmp(&quotient(b)));
            tones.extend(next.as_ref().map(tone));
        }
        Self {
            tones,
            size,
            total,
            overflows: needed > size,
            words: fields.text(1).into(),
        }
    }
}

impl Item {
    pub fn read(fields: Fields) -> Self {
        let form = match fields.text(0) {
            "slots" => Form::Slots,
            "stack" => Form::Stack,
            "tray" => Form::Tray,
            "steps" => Form::Steps,
            _ => return Self::read_single(fields),
        };
        let size = fields.whole(4).clamp(1, PLACES_MAX);
        let cells = fields.list(3).each().take(size);
        Self::Places(Places {
            form,
            cells: cells.map(Self::read_single).collect(),
            size,
            further: fields.whole(5),
            widest: fields.text(6).into(),
            words: fields.text(1).into(),
        })
    }

    fn read_single(fields: Fields) -> Self {
        let words = fields.text(1).into();
        let tone = fields.tone(2);
        let colour = tone.unwrap_or(Tone::Series(0));
        let number = |at| fields.number(at).unwrap_or(0.0);
        let share = |value: f64| value.clamp(0.0, 1.0) as f32;
        match fields.text(0) {
            "chip" => Self::Chip(words, colour, fields.flag(3)),
            "tile" => Self::Tile(Tile {
                words,
                note: fields.text(4).into(),
                tone,
                sign: SIGNS
                    .iter()
                    .find(|sign| sign.0 == fields.text(5))
                    .map(|sign| sign.1),
                is_solid: fields.flag(3),
            }),
            "blank" => Self::Blank,
            "dots" => Self::Dots(Dots::read(fields)),
            "coins" => Self::Coins(words, colour, number(3).ceil() as usize),
            "bar" => Self::Bar(words, colour, number(3)),
            "progress" => Self::Progress(words, colour, number(3), number(4)),
            "gauge" => Self::Gauge(Gauge {
                words,
                tone: colour,
                at: share(number(3)),
                spread: share(number(4)),
                mark: fields.number(5).map(share),
            }),
            "countdown" => Self::Countdown(colour, number(3), fields.number(4).unwrap_or(1.0)),
            "clock" => Self::Clock,
            _ => Self::Text(words, tone.unwrap_or(Tone::Ink)),
        }
    }

    /// Resolves a time-dependent item at the given clock time, in seconds.
    pub fn at(&self, clock: f64) -> Self {
        match *self {
            Self::Clock => Self::Text(format!("{clock:.1} s").into(), Tone::Ink),
            Self::Countdown(_, end, _) if end <= clock => Self::Text("expired".into(), Tone::Muted),
            Self::Countdown(tone, end, length) => {
                let left = end - clock;
                Self::Bar(format!("{left:.1} s").into(), tone, left / length.max(left))
            }
            Self::Progress(ref words, tone, start, end) => {
                let share = if clock < end {
                    (clock - start) / (end - start)
                } else {
                    1.0
                };
                Self::Bar(words.clone(), tone, share.clamp(0.0, 1.0))
            }
            _ => self.clone(),
        }
    }

    /// The item as it is shown after a crash has lost its contents.
    pub fn emptied(&self) -> Self {
        match *self {
            Self::Places(Places {
                form,
                size,
                ref widest,
                ..
            }) if form != Form::Steps => Self::Places(Places {
                form,
                cells: Vec::new(),
                size,
                further: 0,
                widest: widest.clone(),
                words: Label::default(),
            }),
            Self::Dots(Dots { size, .. }) => Self::Dots(Dots {
                tones: Vec::new(),
                size,
                total: 0.0,
                overflows: false,
                words: Label::default(),
            }),
            _ => Self::Text("–".into(), Tone::Muted),
        }
    }

    pub fn words(&self) -> &str {
        match self {
            Self::Text(words, _)
            | Self::Chip(words, ..)
            | Self::Coins(words, ..)
            | Self::Bar(words, ..)
            | Self::Progress(words, ..)
            | Self::Tile(Tile { words, .. })
            | Self::Places(Places { words, .. })
            | Self::Dots(Dots { words, .. })
            | Self::Gauge(Gauge { words, .. }) => words,
            Self::Blank | Self::Countdown(..) | Self::Clock => "",
        }
    }

    pub fn tone(&self) -> Option<Tone> {
        match *self {
            Self::Text(_, tone) | Self::Chip(_, tone, _) | Self::Bar(_, tone, _) => Some(tone),
            Self::Tile(Tile { tone, .. }) => tone,
            _ => None,
        }
    }

    /// Roughly how many characters wide it is.
    pub fn length(&self) -> usize {
        match self {
            Self::Places(places) => {
                let longest = places.cells.iter().map(Self::length).max();
                longest.unwrap_or(2) * places.size + places.words.len() + places.further.min(1)
            }
            Self::Dots(dots) => dots.size + dots.words.len(),
            Self::Text(words, _) => words.chars().count(),
            Self::Chip(..) | Self::Blank => self.words().chars().count() + 1,
            _ => self.words().chars().count() + 5,
        }
    }

    /// Its text alternative.
    pub fn describe(&self) -> String {
        let (subject, remarks) = match self {
            Self::Blank => ("a gap".to_owned(), ["", "", ""]),
            Self::Coins(count, ..) => (format!("{count} coins"), ["", "", ""]),
            Self::Dots(dots) => (
                format!("{} waiting", number(dots.total)),
                [&*dots.words, "", ""],
            ),
            Self::Places(places) => (places.describe(), [&*places.words, "", ""]),
            Self::Bar(words, _, share) if !words.ends_with(" s") && !words.ends_with('%') => {
                (format!("{words} {:.0}%", share * 100.0), ["", "", ""])
            }
            Self::Tile(tile) => {
                let sign = SIGNS.iter().find(|sign| Some(sign.1) == tile.sign);
                let edge = if tile.is_solid { "" } else { "dashed" };
                (
                    tile.words.to_string(),
                    [&*tile.note, sign.map_or("", |sign| sign.2), edge],
                )
            }
            _ => return self.words().to_owned(),
        };
        let remarks: Vec<_> = remarks
            .into_iter()
            .filter(|remark| !remark.is_empty())
            .collect();
        match (subject.trim(), remarks.join(", ").as_str()) {
            ("", "") => "empty".to_owned(),
            (only, "") | ("", only) => only.to_owned(),
            (subject, remarks) => format!("{subject} ({remarks})"),
        }
    }
}

impl Places {
    fn describe(&self) -> String {
        let cell = |item: &Item| match item {
            Item::Chip(words, _, false) => format!("{words} (dashed)"),
            Item::Chip(words, ..) if self.form == Form::Steps => format!("{words} (now)"),
            _ => item.describe(),
        };
        let cells = self.cells.iter().map(cell).collect::<Vec<_>>().join(", ");
        match (self.further, self.form) {
            (0, _) => cells,
            (further, Form::Tray) => format!("{cells} and {further} more"),
            (further, _) => format!("{further} earlier, {cells}"),
        }
    }
}

/// The text alternative of a row or a cell.
pub fn describe(items: &[Item]) -> String {
    items
        .iter()
        .map(Item::describe)
        .collect::<Vec<_>>()
        .join(", ")
}

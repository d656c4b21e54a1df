//! What a picture is made of, as plain data, and the functions that make it.

use serde::{Deserialize, Serialize};

use super::{Drawing, Fill, Frame, FrameShape, Line};
use crate::display::{DisplayList, TargetKind};
use crate::panel::{Label, Tone, Topology};

/// Something in a picture: what it holds, how it is framed, and how much room it takes.
///
/// The functions of this module make blocks, and a block's own methods change them one by one:
/// `text("4").strong().round().node("4")`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Block {
    /// What it holds.
    pub content: Content,
    /// What is drawn around or behind it.
    pub frame: Frame,
    /// Its part of the free width; 0: as wide as it has to be. None: as its content likes it.
    pub wide: Option<f32>,
    /// Its part of the free height, in the same way.
    pub high: Option<f32>,
    /// Where it stands in a wider place.
    pub across: Align,
    /// Where it stands in a higher place.
    pub down: Align,
    /// It is left out where there is no room for it.
    pub optional: bool,
    /// How links, bands and pointers name it; may be empty.
    pub name: Label,
    /// What it is for a pointer or the keyboard, if they reach it: `name` is its id then.
    pub target: Option<TargetKind>,
    /// What is said aloud instead of the texts in it; none: those.
    pub says: Option<Label>,
    /// A line leads from it to the block, or dot, of this name; may be empty.
    pub points_to: Label,
}

/// What a [`Block`] holds.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[allow(
    clippy::large_enum_variant,
    reason = "boxing would change a released variant"
)]
pub enum Content {
    /// Nothing: free space.
    #[default]
    Nothing,
    /// Words.
    Text(Text),
    /// One large figure, with what it counts beside it.
    Figure(Text, Text),
    /// Things of a kind, each a dot or another sign.
    Dots(Dots),
    /// Blocks in rows and columns.
    Grid(Grid),
    /// Blocks on a scale, e.g. of time.
    Track(Track),
    /// Blocks with their middles at parts, from 0 to 1, of the width and the height.
    Places(Vec<(f32, f32, Block)>),
    /// The first of these blocks for which there is room.
    Either(Vec<Block>),
    /// Shapes of the system's own.
    Drawing(Drawing),
    /// Nodes, links and messages in flight.
    Cluster(Box<Topology>),
}

/// Where something stands in a place that is larger.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Align {
    /// At the left, or the top.
    Start,
    /// In the middle.
    #[default]
    Middle,
    /// At the right, or the bottom.
    End,
}

/// Words in one or more styles. `\n` begins a line; lines that are too long are broken.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Text {
    /// Its parts, one after the other.
    pub runs: Vec<Run>,
}

/// A part of a [`Text`] in one style.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Run {
    /// The words.
    pub words: Label,
    /// How large.
    pub size: TextSize,
    /// Set bold.
    pub strong: bool,
    /// On yellow: what the lesson's sentence names.
    pub marked: bool,
    /// Its colour.
    pub tone: Tone,
}

/// How large words are.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum TextSize {
    /// Captions within a picture.
    Small,
    /// What is read.
    #[default]
    Body,
    /// Names.
    Large,
    /// A word that is a picture by itself.
    Huge,
    /// The teacher's own words, in a serif.
    Headline,
}

/// Things of a kind in groups; a [`Block`] with `room` shows the empty places, too.
///
/// The dots of one picture are all of one size, so that heaps of them can be compared.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Dots {
    /// Bottom to top; in a line the first to be served first.
    pub groups: Vec<Group>,
    /// Places, whether taken or not; 0: as many as are taken.
    pub room: u32,
    /// They stand in a line that is served at its right end, rather than in a heap.
    pub queue: bool,
}

/// Some of a heap of [`Dots`] that have something in common.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Group {
    /// How many.
    pub count: u32,
    /// What each looks like.
    pub sign: Sign,
    /// Their colour.
    pub tone: Tone,
    /// Outlines only: what did not change, what is expected.
    pub hollow: bool,
    /// Above them, e.g. "from B"; may be empty.
    pub label: Label,
    /// The name of one of them, which can be pointed at; may be empty.
    pub named: Label,
}

/// A small picture with one meaning everywhere.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Sign {
    /// A thing.
    #[default]
    Dot,
    /// Somebody who asks or waits.
    Person,
    /// Broken, lost or refused.
    Cross,
    /// Done.
    Check,
    /// Waiting.
    Pause,
}

/// Blocks in rows and columns. A row is a grid of one row, a column one of one column.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Grid {
    /// How many columns.
    pub columns: u32,
    /// Row by row.
    pub blocks: Vec<Block>,
    /// Free space between two of them, in parts of the type's size.
    pub gap: f32,
    /// They stand one beneath the other where there is no room for them side by side.
    pub wraps: bool,
}

/// Blocks on a scale that runs to the right: spans of time, places of a log.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Track {
    /// Where the scale begins.
    pub from: f64,
    /// Where it ends.
    pub to: f64,
    /// From where to where each block reaches. What begins where it ends is as wide as it has to
    /// be, and has its middle there.
    pub spans: Vec<(f64, f64, Block)>,
}

/// Words. Methods such as [`Block::strong`] change the words that were added last.
#[must_use]
pub fn text(words: impl Into<Label>) -> Block {
    Block::of(Content::Text(Text::of(words)))
}

/// One large figure, such as "74.6 %". [`Block::and`] says beside it what it counts.
#[must_use]
pub fn figure(value: impl Into<Label>) -> Block {
    Block::of(Content::Figure(Text::of(value), Text::default()))
}

/// So many things of a kind.
#[must_use]
pub fn group(count: u32, tone: Tone) -> Group {
    Group {
        count,
        tone,
        ..Group::default()
    }
}

/// A heap of things, group upon group.
#[must_use]
pub fn dots(groups: impl IntoIterator<Item = Group>) -> Block {
    Block::of(Content::Dots(Dots {
        groups: groups.into_iter().collect(),
        ..Dots::default()
    }))
}

/// A line with so many places, which fill from its right end.
#[must_use]
pub fn queue(room: u32, groups: impl IntoIterator<Item = Group>) -> Block {
    Block::of(Content::Dots(Dots {
        groups: groups.into_iter().collect(),
        room,
        queue: true,
    }))
}

/// A sign alone.
#[must_use]
pub fn sign(sign: Sign, tone: Tone) -> Block {
    queue(1, [group(1, tone).sign(sign)])
}

/// Blocks side by side.
#[must_use]
pub fn row(blocks: impl IntoIterator<Item = Block>) -> Block {
    let blocks: Vec<Block> = blocks.into_iter().collect();
    Block::grid(blocks.len(), blocks)
}

/// Blocks one beneath the other.
#[must_use]
pub fn column(blocks: impl IntoIterator<Item = Block>) -> Block {
    Block::grid(1, blocks.into_iter().collect())
}

/// Rows whose blocks stand beneath each other, as in a table. All rows have equally many.
#[must_use]
pub fn grid<R: IntoIterator<Item = Block>>(rows: impl IntoIterator<Item = R>) -> Block {
    let rows = rows.into_iter().map(|row| row.into_iter().collect());
    let rows: Vec<Vec<Block>> = rows.collect();
    let columns = rows.first().map_or(0, Vec::len);
    Block::grid(columns, rows.into_iter().flatten().collect())
}

/// Blocks on a scale; see [`Track`].
#[must_use]
pub fn track(from: f64, to: f64, spans: impl IntoIterator<Item = (f64, f64, Block)>) -> Block {
    Block::of(Content::Track(Track {
        from,
        to,
        spans: spans.into_iter().collect(),
    }))
}

/// Blocks with their middles at parts of the width and the height, each from 0 to 1.
#[must_use]
pub fn places(places: impl IntoIterator<Item = (f32, f32, Block)>) -> Block {
    Block::of(Content::Places(places.into_iter().collect()))
}

/// The first of some blocks for which there is room: the best first, the smallest last.
#[must_use]
pub fn either(blocks: impl IntoIterator<Item = Block>) -> Block {
    Block::of(Content::Either(blocks.into_iter().collect()))
}

/// Shapes of the system's own, drawn once on a canvas of this size, which is then fitted to its
/// place: for what no other block shows.
#[must_use]
pub fn drawing(width: f32, height: f32, draw: impl FnOnce(&mut DisplayList)) -> Block {
    let mut shapes = DisplayList::new();
    draw(&mut shapes);
    Block::of(Content::Drawing(Drawing {
        width,
        height,
        shapes,
    }))
}

/// Nodes, links and messages in flight.
#[must_use]
pub fn cluster(topology: Topology) -> Block {
    Block::of(Content::Cluster(Box::new(topology)))
}

/// Free space, which takes what is left over.
#[must_use]
pub fn space() -> Block {
    Block::default().wide(1.0)
}

impl Group {
    /// What each looks like.
    #[must_use]
    pub fn sign(self, sign: Sign) -> Self {
        Self { sign, ..self }
    }

    /// Outlines only.
    #[must_use]
    pub fn hollow(self) -> Self {
        let hollow = true;
        Self { hollow, ..self }
    }

    /// What stands above them.
    #[must_use]
    pub fn label(self, label: impl Into<Label>) -> Self {
        let label = label.into();
        Self { label, ..self }
    }

    /// One of them has this name, so that it can be pointed at.
    #[must_use]
    pub fn named(self, name: impl Into<Label>) -> Self {
        let named = name.into();
        Self { named, ..self }
    }
}

impl Text {
    fn of(words: impl Into<Label>) -> Self {
        let run = Run {
            words: words.into(),
            ..Run::default()
        };
        Self { runs: vec![run] }
    }

    /// Whether there are no words.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.runs.iter().all(|run| run.words.is_empty())
    }
}

impl Default for Block {
    fn default() -> Self {
        Self::of(Content::Nothing)
    }
}

impl Block {
    fn of(content: Content) -> Self {
        Self {
            content,
            frame: Frame::default(),
            wide: None,
            high: None,
            across: Align::Start,
            down: Align::Middle,
            optional: false,
            name: Label::default(),
            target: None,
            says: None,
            points_to: Label::default(),
        }
    }

    fn grid(columns: usize, blocks: Vec<Block>) -> Self {
        Self::of(Content::Grid(Grid {
            columns: columns.max(1) as u32,
            blocks,
            gap: 0.75,
            wraps: false,
        }))
    }

    /// Adds words, in the ordinary style again; to a figure, those beside it.
    #[must_use]
    pub fn and(mut self, words: impl Into<Label>) -> Self {
        if let Content::Text(text) | Content::Figure(_, text) = &mut self.content {
            text.runs.extend(Text::of(words).runs);
        }
        self
    }

    fn last_words(mut self, change: impl FnOnce(&mut Run)) -> Self {
        let run = match &mut self.content {
            Content::Text(text) => text.runs.last_mut(),
            Content::Figure(value, text) => text.runs.last_mut().or(value.runs.last_mut()),
            _ => None,
        };
        if let Some(run) = run {
            change(run);
        }
        self
    }

    /// Sets the last words bold.
    #[must_use]
    pub fn strong(self) -> Self {
        self.last_words(|run| run.strong = true)
    }

    /// Sets the last words on yellow: only what the lesson's sentence names.
    #[must_use]
    pub fn marked(self) -> Self {
        self.last_words(|run| (run.marked, run.strong) = (true, true))
    }

    /// Sets the last words in a colour.
    #[must_use]
    pub fn tone(self, tone: Tone) -> Self {
        self.last_words(|run| run.tone = tone)
    }

    /// Sets the last words in grey: what does not matter now.
    #[must_use]
    pub fn quiet(self) -> Self {
        self.tone(Tone::Muted)
    }

    /// Sets the last words smaller or larger.
    #[must_use]
    pub fn size(self, size: TextSize) -> Self {
        self.last_words(|run| run.size = size)
    }

    /// Takes so many parts of the free width.
    #[must_use]
    pub fn wide(self, parts: f32) -> Self {
        let wide = Some(parts);
        Self { wide, ..self }
    }

    /// Takes so many parts of the free height.
    #[must_use]
    pub fn high(self, parts: f32) -> Self {
        let high = Some(parts);
        Self { high, ..self }
    }

    /// Where it stands in a wider place; else at the left.
    #[must_use]
    pub fn across(self, across: Align) -> Self {
        Self { across, ..self }
    }

    /// Where it stands in a higher place; else in the middle.
    #[must_use]
    pub fn down(self, down: Align) -> Self {
        Self { down, ..self }
    }

    /// In the middle of its place.
    #[must_use]
    pub fn centred(self) -> Self {
        self.across(Align::Middle)
    }

    /// It is left out where there is no room for it.
    #[must_use]
    pub fn optional(self) -> Self {
        let optional = true;
        Self { optional, ..self }
    }

    /// Free space between the blocks of a row, column or grid, in parts of the type's size.
    #[must_use]
    pub fn gap(mut self, gap: f32) -> Self {
        if let Content::Grid(grid) = &mut self.content {
            grid.gap = gap;
        }
        self
    }

    /// The blocks of a row stand one beneath the other where there is no room for them side by
    /// side.
    #[must_use]
    pub fn wraps(mut self) -> Self {
        if let Content::Grid(grid) = &mut self.content {
            grid.wraps = true;
        }
        self
    }

    /// How links, bands and pointers name it.
    #[must_use]
    pub fn named(self, name: impl Into<Label>) -> Self {
        let name = name.into();
        Self { name, ..self }
    }

    /// It stands for the node of this name: who presses it selects that node.
    #[must_use]
    pub fn node(self, name: impl Into<Label>) -> Self {
        let target = Some(TargetKind::Node);
        Self { target, ..self }.named(name)
    }

    /// What is said aloud instead of the texts in it; empty for nothing.
    #[must_use]
    pub fn says(self, words: impl Into<Label>) -> Self {
        let says = Some(words.into());
        Self { says, ..self }
    }

    /// Text that explains one thing: a line leads from it to the block, or dot, of this name.
    #[must_use]
    pub fn points_to(self, name: impl Into<Label>) -> Self {
        let points_to = name.into();
        Self { points_to, ..self }
    }

    /// In a frame of a thin line.
    #[must_use]
    pub fn boxed(self) -> Self {
        self.outlined(Tone::Hair)
    }

    /// In a frame of this colour.
    #[must_use]
    pub fn outlined(mut self, tone: Tone) -> Self {
        self.frame.outline = Some((tone, Line::Thin));
        self
    }

    /// The frame's line is of this kind.
    #[must_use]
    pub fn line(mut self, line: Line) -> Self {
        let tone = self.frame.outline.map_or(Tone::Ink, |(tone, _)| tone);
        self.frame.outline = Some((tone, line));
        self
    }

    /// On a ground of this colour, where words are black or white as is easier to read.
    #[must_use]
    pub fn filled(mut self, tone: Tone) -> Self {
        self.frame.fill = Fill::Solid(tone);
        self
    }

    /// On a light ground.
    #[must_use]
    pub fn soft(mut self) -> Self {
        self.frame.fill = Fill::Soft;
        self
    }

    /// On a ground of slanting lines: it does not work, or is not known.
    #[must_use]
    pub fn hatched(mut self, tone: Tone) -> Self {
        self.frame.fill = Fill::Hatched(tone);
        self
    }

    /// Full to a part of its height, from 0 to 1, as a glass is.
    #[must_use]
    pub fn level(mut self, part: f32, tone: Tone) -> Self {
        self.frame.level = Some((part, tone));
        self
    }

    /// The frame is a circle, or has round ends.
    #[must_use]
    pub fn round(mut self) -> Self {
        self.frame.shape = FrameShape::Round;
        self
    }

    /// On a line: what lasts, beside what is framed.
    #[must_use]
    pub fn underlined(mut self, tone: Tone, line: Line) -> Self {
        self.frame.shape = FrameShape::Underline;
        self.frame.outline = Some((tone, line));
        self
    }

    /// Under a bracket: what holds for all that is beneath.
    #[must_use]
    pub fn bracketed(mut self, tone: Tone) -> Self {
        self.frame.shape = FrameShape::Bracket;
        self.frame.outline = Some((tone, Line::Thin));
        self
    }
}

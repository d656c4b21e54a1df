//! An article's figure: a stretch of a run, and how it is drawn.
//!
//! The build draws the figure's still and the page draws every later frame. Both use
//! [`Figure::paint`], so nothing shifts when the figure becomes interactive.

use faultline_lesson::{Course, Lesson};
use faultline_run::{Panes, Run, RunError};
use faultline_sim::Time;
use faultline_systems::SystemInfo;
use faultline_view::display::{
    Anchor, DisplayList, Family, Geometry, Point, Rect, Size, Text, Weight,
};
use faultline_view::mechanism::{self, Focus};
use faultline_view::paint::paint_untitled;
use faultline_view::picture::{Stage, legend};
use faultline_view::svg::{self, Description};
use faultline_view::theme::Theme;
use faultline_view::{Tone, View, sentences};
use serde::{Deserialize, Serialize};

use crate::sharing::Address;
use crate::{Session, fitted_to_cluster};

/// Pixels between columns, and between rows.
const GAP: (f32, f32) = (32.0, 16.0);
/// The height of the line that names a pane above its mechanism.
const TITLE_HEIGHT: f32 = 26.0;

/// The screens for which a figure is laid out.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Width {
    /// A laptop, or paper.
    Wide,
    /// A phone.
    Narrow,
}

impl Width {
    /// Both, in the order of [`Figure::heights`].
    pub const ALL: [Self; 2] = [Self::Wide, Self::Narrow];

    /// The width in CSS pixels, which matches the room that `static/article/style.css` leaves.
    pub fn pixels(self) -> f32 {
        match self {
            Self::Wide => 860.0,
            Self::Narrow => 358.0,
        }
    }
}

/// A figure in an article: its run, and which parts of that run are drawn.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Figure {
    /// The run, at the moment that the text describes.
    pub run: Run,
    /// The length of its timeline. Using the lesson's own duration lets it replay the lesson's
    /// tapes.
    pub duration: String,
    /// The parameter that its slider sets; empty if it has none.
    pub param: String,
    /// The panes whose mechanisms are drawn.
    pub mechanisms: Vec<usize>,
    /// Whether each mechanism has its pane's title above it.
    pub has_titles: bool,
    /// Whether the results of all panes are drawn beneath them.
    pub has_results: bool,
    /// Whether panes stand one beneath the other even where there is room.
    pub is_stacked: bool,
    /// The words that the text highlights.
    pub marks: Vec<String>,
    /// Parts of the mechanism that the text has not introduced yet.
    pub hidden: Vec<String>,
    /// For each [`Width`], the height of one mechanism and of one result.
    pub heights: [[f32; 2]; 2],
}

impl Figure {
    /// The run with the slider at a value, or else as the text describes it.
    fn run_with(&self, value: Option<&str>) -> Run {
        let mut run = self.run.clone();
        if let Some(value) = value {
            run.set(Panes::All, &[(self.param.clone(), value.to_owned())]);
        }
        run
    }

    /// Like `run_with`, with the commands fitted to the cluster's size.
    fn fitted_run(&self, system: &'static SystemInfo, value: Option<&str>) -> Run {
        fitted_to_cluster(system, &self.run, self.run_with(value))
    }

    /// Opens the figure's run with the slider at `value`. The caller must still record it, if it
    /// has a program, and settle the cursor.
    ///
    /// # Errors
    /// The system refuses the value, or a command under it.
    pub fn open(
        &self,
        system: &'static SystemInfo,
        value: Option<&str>,
    ) -> Result<Session, RunError> {
        let frame = Lesson {
            slug: self.run.lesson.clone(),
            duration: self.duration.clone(),
            ..Lesson::default()
        };
        Session::open_among(
            &[system],
            &Course::of(frame),
            self.fitted_run(system, value),
        )
    }

    /// The fragment that opens the figure's run in the playground; none if it would have to hold a
    /// program.
    pub fn playground(&self, value: Option<&str>) -> Option<String> {
        Self::address(self.run_with(value))
    }

    /// Like [`Figure::playground`], for the run that [`Figure::open`] gives, whose cluster the
    /// value may resize.
    pub fn playground_in(
        &self,
        system: &'static SystemInfo,
        value: Option<&str>,
    ) -> Option<String> {
        Self::address(self.fitted_run(system, value))
    }

    fn address(run: Run) -> Option<String> {
        let run = Run {
            lesson: String::new(),
            step: String::new(),
            ..run
        };
        let address = run.code.is_empty().then(|| Address::of_run(&run, false));
        Some(address?.ok()?.to_string())
    }

    /// The moment that the text describes.
    pub fn moment(&self) -> Time {
        Time::from_nanos(self.run.at)
    }

    /// Paints the views of all panes. Highlights belong only to the moment that the text describes.
    pub fn paint(&self, views: &[View], width: Width, is_marked: bool) -> (DisplayList, Size) {
        let focus = Focus {
            marks: self.marks.iter().filter(|_| is_marked).cloned().collect(),
            hidden: self.hidden.clone(),
            hint: "",
        };
        let mut sheet = Sheet {
            list: DisplayList::new(),
            size: Size::new(width.pixels(), 0.0),
            is_stacked: self.is_stacked || width == Width::Narrow,
        };
        let [mechanism_height, result_height] = self.heights[width as usize];
        let title = if self.has_titles { TITLE_HEIGHT } else { 0.0 };
        let cells = sheet.cells(self.mechanisms.len(), title + mechanism_height);
        let mut list = DisplayList::new();
        for (pane, cell) in self.mechanisms.iter().zip(cells) {
            let (head, body) = cell.split_top(title);
            if self.has_titles {
                sheet.title(&views[*pane].title, head);
            }
            mechanism::paint(&views[*pane], size_of(&body), &focus, &mut list);
            sheet.add(&list, body);
        }
        if self.has_results {
            let cells = sheet.cells(views.len(), result_height);
            let mut lists: Vec<_> = views.iter().map(|_| DisplayList::new()).collect();
            Stage::new(views.iter().zip(cells.iter().map(size_of)), &focus.marks).paint(&mut lists);
            for (list, cell) in lists.iter().zip(cells) {
                sheet.add(list, cell);
            }
            if let Some(legend) = legend(&views[0]) {
                let cell = sheet.cells(1, if width == Width::Wide { 22.0 } else { 38.0 })[0];
                paint_untitled(&legend, size_of(&cell), &mut list);
                sheet.add(&list, cell);
            }
        }
        (sheet.list, sheet.size)
    }

    /// The text alternative of what [`Self::paint`] draws.
    pub fn describe(&self, views: &[View]) -> String {
        let mut parts = Vec::new();
        for (pane, view) in views.iter().enumerate() {
            let has_mechanism = self.mechanisms.contains(&pane);
            if !view.title.is_empty() && (has_mechanism || self.has_results) {
                parts.push(format!("{}:", view.title));
            }
            if has_mechanism {
                parts.extend(sentences::mechanism(view));
            }
            if self.has_results {
                parts.extend(sentences::headline(view));
                parts.extend(sentences::panel(&view.stage.clone().into()));
            }
        }
        parts.join(" ")
    }
}

/// A display list as SVG elements in the light theme's colours. The style sheet adapts them to the
/// dark theme. Text on an area that is bright in the dark theme gets the class `on`, so that the
/// style sheet keeps it dark.
pub fn shapes(list: &DisplayList) -> String {
    let dark = &Theme::DARK;
    let mut texts = list
        .shapes()
        .iter()
        .filter_map(|shape| match shape.geometry {
            Geometry::Text(text) => Some(dark.letters(Tone::Ink, text.on) == dark.paper),
            _ => None,
        });
    let size = Size::new(0.0, 0.0);
    let [document_svg, empty] = [list, &DisplayList::new()]
        .map(|list| svg::write(list, size, &Theme::LIGHT, Description::default()));
    // Strip the surrounding SVG document, which is the part that an empty picture has too.
    let end_of = |document: &str| document.rfind("</svg>").unwrap_or(document.len());
    let mut shapes = String::with_capacity(document_svg.len());
    // Words are escaped, so every `<` begins a tag.
    for piece in document_svg[end_of(&empty)..end_of(&document_svg)].split_inclusive("<text") {
        shapes.push_str(piece);
        if texts.next() == Some(true) {
            shapes.push_str(" class=\"on\"");
        }
    }
    shapes
}

fn size_of(cell: &Rect) -> Size {
    Size::new(cell.width, cell.height)
}

/// A picture that grows downwards.
struct Sheet {
    list: DisplayList,
    size: Size,
    is_stacked: bool,
}

impl Sheet {
    /// Reserves `count` cells beneath everything so far, and returns their rectangles.
    fn cells(&mut self, count: usize, height: f32) -> Vec<Rect> {
        let columns = if self.is_stacked { 1 } else { count.max(1) };
        let pitch = (self.size.width + GAP.0) / columns as f32;
        let top = self.size.height + GAP.1.min(self.size.height);
        let cell = |index: usize| {
            let x = (index % columns) as f32 * pitch;
            let y = top + (index / columns) as f32 * (height + GAP.1);
            Rect::new(x, y, pitch - GAP.0, height)
        };
        let cells: Vec<_> = (0..count).map(cell).collect();
        self.size.height = cells.last().map_or(self.size.height, Rect::bottom);
        cells
    }

    fn add(&mut self, list: &DisplayList, cell: Rect) {
        let origin = Point::new(cell.x, cell.y);
        self.list.add_list(list, origin, 1.0, 0.0);
        for words in list.omitted() {
            self.list.omit(words);
        }
    }

    fn title(&mut self, words: &str, cell: Rect) {
        let text = Text {
            content: self.list.add_str(words),
            at: Point::new(cell.x + 2.0, cell.y + 17.0),
            anchor: Anchor::Start,
            size: 17.0,
            weight: Weight::Strong,
            family: Family::Sans,
            halo: false,
            on: None,
        };
        self.list.text_span(text, Tone::Ink.into());
    }
}

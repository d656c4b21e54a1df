//! The diagram itself: its model of the run, its visible window, and its two canvases.

use faultline_page::spacetime::camera::Camera;
use faultline_session::Session;
use faultline_sim::Time;
use faultline_systems::{PlacedCommand, SpaceTimeModel, Window};
use faultline_view::display::{Bounds, DisplayList, Point, Size, Stroke, TargetKind};
use faultline_view::paint::{SpaceTimeFrame, lanes_that_fit, space_time};
use faultline_view::theme::Theme;
use faultline_view::{Label, Selection, SpaceTime, SpaceTimeMark, SpaceTimeMessage, Tone};
use web_sys::HtmlCanvasElement;

use super::answers::Answers;
use super::hand::Gesture;
use super::overview::Overview;
use crate::workspace::canvas::Canvas;
use crate::workspace::player::{FrameTask, Player};

/// Trace entries processed per frame; the rest wait for the next.
const ENTRIES_PER_FRAME: usize = 4_000;
/// Limits the messages drawn to one for this many pixels of the diagram's width.
const PIXELS_PER_MESSAGE: f32 = 3.0;
/// Number of entries at the end of a run that are searched for its last message.
const LOOKBACK_ENTRIES: u64 = 2_000;
/// Width of the highlight over the hovered target.
const HOVER_WIDTH: f32 = 6.0;
const HOVER_OPACITY: f32 = 0.22;

/// Identifies a target: a part of the picture that can be pointed at.
#[derive(Clone, Debug, PartialEq)]
pub struct TargetId {
    /// The kind of target.
    pub kind: TargetKind,
    /// Its id.
    pub id: String,
}

/// A preview of the result of the edit in progress.
#[derive(Clone, Debug, PartialEq)]
pub enum Preview {
    /// The message as it would be after the edit.
    Message(SpaceTimeMessage),
    /// The copy that would be created.
    Copy(SpaceTimeMessage),
    /// The mark at its new time.
    Mark(Label, u64),
}

/// A pane's diagram.
pub struct Diagram {
    /// The run.
    pub player: Player,
    /// The index of the pane that the diagram shows.
    pub pane: usize,
    /// The selection in that pane.
    pub selected: Selection,
    /// The colours.
    pub theme: &'static Theme,
    /// The visible part of the run.
    pub camera: Camera,
    /// The target under the pointer.
    pub hover: Option<TargetId>,
    /// A preview of the edit in progress.
    pub preview: Option<Preview>,
    /// The pointer gesture in progress.
    pub gesture: Gesture,
    /// The linearizability verdict on a store's responses.
    pub answers: Answers,
    /// The session's id for the command that the user just moved. Moving it changes its id in the
    /// pane, so this is used to select its mark again.
    pub moved: Option<u64>,
    model: SpaceTimeModel,
    /// The source of the learner's program from which `model` was built. The model is reset when it
    /// changes.
    code: String,
    /// Whether the nodes' colours (tones) must be read from the pane's view again.
    needs_tones: bool,
    data: SpaceTime,
    /// `data` was fetched in the previous frame, for this one to paint.
    is_data_fresh: bool,
    list: DisplayList,
    frame: SpaceTimeFrame,
    canvas: Option<Canvas>,
    overview: Overview,
    resized: bool,
}

/// A diagram's model and camera, without its canvas. The player keeps them while something else is
/// open.
struct SavedDiagram {
    pane: usize,
    model: SpaceTimeModel,
    code: String,
    camera: Camera,
}

impl Diagram {
    /// The diagram as it was left, or a new one of a pane; without canvases yet.
    pub fn new(player: Player, pane: usize, theme: &'static Theme) -> Self {
        let saved = player
            .take_side_state()
            .and_then(|saved| saved.downcast::<SavedDiagram>().ok());
        let saved = saved.map_or_else(
            || SavedDiagram {
                pane,
                model: SpaceTimeModel::new(),
                code: String::new(),
                camera: Camera::new(player.speed()),
            },
            |saved| *saved,
        );
        Self {
            camera: saved.camera,
            player,
            pane: saved.pane,
            selected: Selection::None,
            theme,
            hover: None,
            preview: None,
            gesture: Gesture::default(),
            answers: Answers::default(),
            moved: None,
            model: saved.model,
            code: saved.code,
            needs_tones: true,
            data: SpaceTime::default(),
            is_data_fresh: false,
            list: DisplayList::new(),
            frame: SpaceTimeFrame::default(),
            canvas: None,
            overview: Overview::default(),
            resized: true,
        }
    }

    /// Stores the diagram's model and camera in the player, until it is opened again.
    pub fn leave(&mut self) {
        let saved = SavedDiagram {
            pane: self.pane,
            model: std::mem::take(&mut self.model),
            code: std::mem::take(&mut self.code),
            camera: self.camera.clone(),
        };
        self.player.store_side_state(Box::new(saved));
    }

    /// Attaches the diagram's canvas and the overview's.
    pub fn attach(&mut self, canvas: Option<HtmlCanvasElement>, over: Option<HtmlCanvasElement>) {
        self.canvas = canvas.and_then(Canvas::new);
        self.overview.attach(over);
        self.resized = true;
    }

    /// Records that the canvases have changed size.
    pub fn resized(&mut self) {
        self.resized = true;
    }

    /// Marks as stale the data that is not read in every frame: the nodes' tones and the overview's
    /// traffic.
    pub fn refresh(&mut self) {
        self.needs_tones = true;
        self.overview.refresh();
    }

    /// Shows another pane.
    pub fn show_pane(&mut self, pane: usize) {
        if self.pane != pane {
            self.pane = pane;
            self.model = SpaceTimeModel::new();
            self.answers = Answers::default();
            self.cancel_gesture();
            self.refresh();
        }
    }

    /// Brings what is selected into sight.
    pub fn reveal(&mut self) {
        if let Some((from, to)) = self.model.when(&self.selected) {
            self.camera.reveal(from.as_nanos(), to.as_nanos());
        }
    }

    /// The diagram's data, as last fetched.
    pub fn data(&self) -> &SpaceTime {
        &self.data
    }

    /// Where its times and lanes are, as last painted.
    pub fn frame(&self) -> &SpaceTimeFrame {
        &self.frame
    }

    /// Where the cursor stands and where the run ends.
    pub fn times(&self) -> (u64, u64) {
        let read = |session: &Session| (session.now().as_nanos(), session.end().as_nanos());
        self.player.read(read)
    }

    /// A visible message, by its id.
    pub fn message(&self, id: &str) -> Option<&SpaceTimeMessage> {
        self.data.messages.iter().find(|message| &*message.id == id)
    }

    /// A visible mark, by its id.
    pub fn mark(&self, id: &str) -> Option<&SpaceTimeMark> {
        self.data.marks.iter().find(|mark| &*mark.id == id)
    }

    /// The target at a point, with its label.
    pub fn at(&self, at: Point, slop: f32) -> Option<(TargetId, &str)> {
        let target = self.list.hit(at, slop)?;
        let target_id = TargetId {
            kind: target.kind,
            id: self.list.str(target.id).to_owned(),
        };
        Some((target_id, self.list.str(target.label)))
    }

    /// A target's label, if it is visible.
    pub fn label_of(&self, kind: TargetKind, id: &str) -> Option<&str> {
        let target = self.list.find(kind, id)?;
        Some(self.list.str(target.label))
    }

    /// The session's command for `id`, which is the pane's own id as used by marks and messages.
    pub fn command(&self, id: u64) -> Option<PlacedCommand> {
        self.player.read(|session| {
            let mut all = session.commands().into_iter();
            all.find(|command| session.id_in_pane(command.id, self.pane) == Some(id))
        })
    }

    /// Updates the diagram's data. Returns whether more remains to be processed.
    pub fn update_data(&mut self) -> bool {
        let size = self.size();
        let more = self.process_entries();
        let player = self.player.clone();
        player.read(|session| {
            let pane = self.pane.min(session.pane_count() - 1);
            let lab = session.lab(pane);
            if std::mem::take(&mut self.needs_tones) {
                self.model.look_at(&player.view(pane));
            }
            let now = lab.now();
            let end = session.end();
            // If the run ends long after its last message, centre on that message, since there is
            // nothing to see at the cursor.
            let count = if now == end { LOOKBACK_ENTRIES } else { 0 };
            let latest = lab.entries(lab.last_entry().saturating_sub(count), usize::MAX);
            let last = latest
                .filter(|entry| entry.kind.message_id().is_some())
                .last();
            let last = last.map_or(now, |entry| entry.time);
            let is_over = now == end && now.since(last).as_nanos() > self.camera.length();
            let cursor = if is_over { last } else { now };
            let (from, to) = self.camera.window(cursor.as_nanos(), end.as_nanos());
            let window = Window {
                from: Time::from_nanos(from),
                to: Time::from_nanos(to),
                lanes: lanes_that_fit(size),
                messages: (size.width / PIXELS_PER_MESSAGE) as usize,
                selected: self.selected.clone(),
            };
            self.data = self.model.diagram(now, &window);
            if !player.playing() {
                self.answers.check(lab);
            }
            self.answers.mark(&mut self.data);
            more
        })
    }

    /// Does one frame's work. Returns whether another frame is needed.
    pub fn run_frame(&mut self, task: FrameTask) -> bool {
        match task {
            FrameTask::Follow => self.process_entries(),
            // With a large cluster, updating the data and painting are too slow for one frame, so
            // they alternate.
            FrameTask::Paint if self.player.playing() && !self.is_data_fresh => {
                self.update_data();
                self.is_data_fresh = true;
                true
            }
            FrameTask::Paint => self.paint(),
        }
    }

    /// Processes new trace entries. Returns whether more remain.
    fn process_entries(&mut self) -> bool {
        let player = self.player.clone();
        let pane = self.pane;
        player.read(|session| {
            // A `Lab` cannot tell that its program has changed, so the model is reset here.
            if self.code != session.played_code() {
                session.played_code().clone_into(&mut self.code);
                self.model.forget();
            }
            let lab = session.lab(pane.min(session.pane_count() - 1));
            !self.model.update(lab, ENTRIES_PER_FRAME)
        })
    }

    /// Paints the diagram, and returns whether another frame is needed.
    fn paint(&mut self) -> bool {
        if std::mem::take(&mut self.resized) {
            self.canvas.iter_mut().for_each(Canvas::fit);
            self.overview.fit();
        }
        let size = self.size();
        if size.width < 1.0 {
            return false;
        }
        let is_data_fresh = std::mem::take(&mut self.is_data_fresh) && self.player.playing();
        let more = !is_data_fresh && self.update_data();
        let mut previewed = std::mem::take(&mut self.data);
        if let Some(preview) = &self.preview {
            apply(preview, &mut previewed);
        }
        self.frame = space_time(&previewed, size, &mut self.list);
        self.data = previewed;
        self.highlight_hover();
        if let Some(canvas) = &self.canvas {
            canvas.paint(&self.list, self.theme);
        }
        let (_, end) = self.times();
        self.overview
            .paint(&self.model, &self.data, end, self.theme);
        more
    }

    /// Width and height of the picture in its own units.
    pub fn extent(&self) -> (f32, f32) {
        let size = self.size();
        (size.width, size.height)
    }

    /// CSS pixels per picture unit.
    pub fn zoom(&self) -> f32 {
        self.canvas.as_ref().map_or(1.0, Canvas::zoom)
    }

    fn size(&self) -> Size {
        let size = self.canvas.as_ref().map(Canvas::size);
        size.unwrap_or(Size::new(0.0, 0.0))
    }

    /// Highlights the target under the pointer.
    fn highlight_hover(&mut self) {
        let hover = self.hover.as_ref();
        let Some(bounds) = hover.and_then(|on| Some(self.list.find(on.kind, &on.id)?.bounds))
        else {
            return;
        };
        let tone = Tone::Accent;
        match bounds {
            Bounds::Line { from, to } => {
                let stroke = Stroke::new(tone, HOVER_WIDTH).faded(HOVER_OPACITY);
                self.list.segments([(from, to)], stroke);
            }
            Bounds::Circle { center, radius } => {
                let fill = faultline_view::display::Paint::new(tone, HOVER_OPACITY);
                let radius = radius + HOVER_WIDTH / 2.0;
                self.list.circles([center], radius, Some(fill), None);
            }
            Bounds::Rect(_) => {}
        }
    }
}

fn apply(preview: &Preview, data: &mut SpaceTime) {
    match preview {
        Preview::Message(message) => {
            let existing = data
                .messages
                .iter_mut()
                .find(|known| known.id == message.id);
            if let Some(existing) = existing {
                existing.clone_from(message);
            }
        }
        Preview::Copy(copy) => data.messages.push(copy.clone()),
        Preview::Mark(id, at) => {
            if let Some(mark) = data.marks.iter_mut().find(|mark| mark.id == *id) {
                mark.at_ns = *at;
            }
        }
    }
}

//! Gives a [`Playback`] its frames and paints it, outside the virtual DOM.
//!
//! One `requestAnimationFrame` closure per stage; it asks for the next frame only while time
//! runs or something is to be painted, and is cancelled when the player is dropped. Components
//! are updated a few times a second, and at once when the reader did something.

mod clock_face;
mod rings;
mod side_picture;

use std::any::Any;
use std::cell::RefCell;
use std::rc::{Rc, Weak};

use faultline_page::playback::lateness::{Extra, Lateness};
use faultline_page::playback::{HasPlayback, Playback, STEP_EVERY_MS, Tick};
use faultline_session::Session;
use faultline_sim::Time;
use faultline_view::View;
use faultline_view::display::{DisplayList, Size};
use faultline_view::mechanism;
use faultline_view::picture::Stage;
use faultline_view::theme::Theme;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlCanvasElement, HtmlInputElement};
use yew::Callback;

use super::canvas::Canvas;
use crate::app::dom;
use clock_face::ClockFace;
use side_picture::Slot;
pub use side_picture::{FrameTask, SidePicture};

/// The minimum and maximum intervals between component updates while time runs.
const UPDATE_EVERY_MS: f64 = 125.0;
const UPDATE_EVERY_MAX_MS: f64 = 500.0;
/// The largest share of time by which component updates may delay frames. Updates are spaced out to
/// stay within it, so that re-rendering the page's text does not slow the animation.
const UPDATE_SHARE: f64 = 0.04;

/// A session that is being shown.
#[derive(Clone)]
pub struct Player(Rc<RefCell<Inner>>);

impl PartialEq for Player {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// Paints over a surface's picture. It takes the surface's index, and whether more frames will
/// follow automatically.
pub type Overlay = Rc<dyn Fn(usize, bool, &mut DisplayList)>;

struct Inner {
    owner: Rc<RefCell<dyn HasPlayback>>,
    /// The result of each pane, then the mechanism of each.
    surfaces: Vec<Surface>,
    /// Overlays, each with the index of the first surface that it covers.
    overlays: Vec<(usize, Overlay)>,
    side_pictures: Vec<Weak<Slot>>,
    side_state: Option<Box<dyn Any>>,
    theme: &'static Theme,
    clock_face: Option<ClockFace>,
    /// Whether reduced motion was requested when playback began.
    is_stepped: bool,
    splits_frames: bool,
    /// Whether the browser last reported it as on screen.
    visible: bool,
    dirty: bool,
    resized: bool,
    last_paint_ms: f64,
    last_update_ms: f64,
    lateness: Lateness,
    frame: Option<i32>,
    on_frame: Option<Closure<dyn FnMut(f64)>>,
    on_change: Callback<()>,
}

#[derive(Default)]
struct Surface {
    canvas: Option<Canvas>,
    list: DisplayList,
    /// The list has yet to be painted on the canvas.
    is_due: bool,
}

/// A frame's effect on the stage.
#[derive(Default)]
struct FrameOutcome {
    has_painted: bool,
    is_update_due: bool,
}

impl Player {
    /// Shows a playback. `on_change` is called when there is something new to read.
    pub fn new(
        owner: Rc<RefCell<dyn HasPlayback>>,
        theme: &'static Theme,
        on_change: Callback<()>,
    ) -> Self {
        let inner = Rc::new(RefCell::new(Inner {
            owner,
            surfaces: Vec::new(),
            overlays: Vec::new(),
            side_pictures: Vec::new(),
            side_state: None,
            theme,
            clock_face: None,
            is_stepped: false,
            splits_frames: false,
            visible: true,
            dirty: true,
            resized: true,
            last_paint_ms: 0.0,
            last_update_ms: 0.0,
            lateness: Lateness::default(),
            frame: None,
            on_frame: None,
            on_change,
        }));
        let weak = Rc::downgrade(&inner);
        let closure = Closure::new(move |now_ms| frame(&weak, now_ms));
        inner.borrow_mut().on_frame = Some(closure);
        Self(inner)
    }

    fn inspect<R>(&self, read: impl FnOnce(&Playback) -> R) -> R {
        read(self.0.borrow().owner.borrow().playback())
    }

    fn with_playback<R>(&self, change: impl FnOnce(&mut Playback) -> R) -> R {
        change(self.0.borrow().owner.borrow_mut().playback_mut())
    }

    /// Changes the playback, then paints soon and reports the change at once.
    fn control<R>(&self, change: impl FnOnce(&mut Playback) -> R) -> R {
        let result = self.with_playback(change);
        self.refresh();
        let on_change = self.0.borrow().on_change.clone();
        for _ in 0..self.with_playback(Playback::take_changes) {
            on_change.emit(());
        }
        result
    }

    /// Catches up with whatever has been done to the playback.
    pub fn refresh(&self) {
        if !self.with_playback(Playback::take_needs_paint) {
            return;
        }
        if self.playing() {
            self.0.borrow_mut().is_stepped = dom::reduced_motion();
        }
        self.repaint();
    }

    /// Reads the session.
    pub fn read<R>(&self, read: impl FnOnce(&Session) -> R) -> R {
        self.inspect(|playback| read(playback.session()))
    }

    /// A pane's view at the cursor.
    pub fn view(&self, pane: usize) -> Rc<View> {
        self.inspect(|playback| playback.view(pane))
    }

    /// Changes the session's commands or parameters.
    pub fn change<R>(&self, change: impl FnOnce(&mut Session) -> R) -> R {
        self.control(|playback| playback.change(change))
    }

    /// Whether time runs.
    pub fn playing(&self) -> bool {
        self.inspect(Playback::is_playing)
    }

    /// Until when time runs, if it does.
    pub fn playing_until(&self) -> Option<Time> {
        self.inspect(Playback::playing_until)
    }

    /// Virtual seconds per real second.
    pub fn speed(&self) -> f64 {
        self.inspect(Playback::speed)
    }

    /// Whether a search is under way.
    pub fn is_searching(&self) -> bool {
        self.inspect(Playback::is_searching)
    }

    /// Runs until a moment, at most to the end of the timeline.
    pub fn play_until(&self, until: Time) {
        self.control(|playback| playback.play_until(until));
    }

    /// Stops time.
    pub fn pause(&self) {
        self.control(Playback::pause);
    }

    /// Attaches a canvas as the surface with this index. The first indices are the panes' results,
    /// and the following ones are their mechanisms.
    pub fn attach_canvas(&self, surface: usize, element: HtmlCanvasElement) {
        let mut inner = self.0.borrow_mut();
        if inner.surfaces.len() <= surface {
            inner.surfaces.resize_with(surface + 1, Surface::default);
        }
        let canvas = &mut inner.surfaces[surface].canvas;
        if !canvas.as_ref().is_some_and(|canvas| canvas.is(&element)) {
            *canvas = Canvas::new(element);
            inner.dirty = true;
            inner.resized = true;
            inner.request();
        }
    }

    /// Detaches these canvases from the surfaces numbered from `first`. A surface that has since
    /// been given another canvas is left alone.
    pub fn detach_canvases(&self, first: usize, elements: &[HtmlCanvasElement]) {
        // The player may already be borrowed while the page is being torn down.
        if let Ok(mut inner) = self.0.try_borrow_mut() {
            for (surface, element) in inner.surfaces.iter_mut().skip(first).zip(elements) {
                surface.canvas.take_if(|canvas| canvas.is(element));
            }
        }
    }

    /// Sets the overlay for the surfaces from `first` on: 0 for the results, or the index of the
    /// first mechanism. The overlay must not use the player.
    pub fn set_overlay(&self, first: usize, overlay: Overlay) {
        let mut inner = self.0.borrow_mut();
        inner
            .overlays
            .retain(|(other, _)| (*other == 0) != (first == 0));
        inner.overlays.push((first, overlay));
        inner.overlays.sort_by_key(|(first, _)| *first);
        drop(inner);
        self.repaint();
    }

    /// Reads a surface as it was painted last; none where there is no such surface.
    pub fn picture<R>(&self, surface: usize, read: impl FnOnce(&DisplayList) -> R) -> Option<R> {
        let inner = self.0.borrow();
        inner
            .surfaces
            .get(surface)
            .map(|surface| read(&surface.list))
    }

    /// Registers a side picture: a view beside the stage, such as the space-time diagram or the
    /// log. `work` is called in every frame in which the stage is painted, and on request, and
    /// returns whether it needs another frame. It may read the player.
    pub fn add_side_picture(&self, work: impl FnMut(FrameTask) -> bool + 'static) -> SidePicture {
        let slot = Rc::new(Slot::new(Box::new(work)));
        let mut inner = self.0.borrow_mut();
        inner.side_pictures.push(Rc::downgrade(&slot));
        inner.request();
        SidePicture {
            player: self.clone(),
            slot,
        }
    }

    /// Stores a side picture's state until that picture is shown again.
    pub fn store_side_state(&self, state: Box<dyn Any>) {
        self.0.borrow_mut().side_state = Some(state);
    }

    /// Takes the side picture's stored state.
    pub fn take_side_state(&self) -> Option<Box<dyn Any>> {
        self.0.borrow_mut().side_state.take()
    }

    /// Attaches the time display and the slider, which the player then updates directly.
    pub fn attach_clock(&self, time: Element, scrub: HtmlInputElement) {
        let mut inner = self.0.borrow_mut();
        let face = inner.clock_face.as_ref();
        if !face.is_some_and(|face| face.is(&time, &scrub)) {
            inner.clock_face = Some(ClockFace::new(time, scrub));
            inner.dirty = true;
            inner.request();
        }
    }

    /// Changes the theme and repaints immediately, because printing does not wait for another
    /// frame.
    pub fn set_theme(&self, theme: &'static Theme) {
        let mut inner = self.0.borrow_mut();
        inner.theme = theme;
        // The new theme may have another font size.
        inner.resized = true;
        let owner = Rc::clone(&inner.owner);
        let owner = owner.borrow();
        if !owner.playback().session().needs_recording() {
            inner.paint(owner.playback(), false);
        }
    }

    /// The stage came on screen or left it: off screen, time does not run.
    pub fn set_visible(&self, visible: bool) {
        self.with_playback(Playback::skip_gap);
        let mut inner = self.0.borrow_mut();
        inner.visible = visible;
        inner.request();
    }

    /// Sets whether, during playback, each canvas is painted in a task of its own and so shown one
    /// frame later. This shortens tasks, because without a graphics card a canvas is rasterised in
    /// the task that paints it.
    pub fn set_splits_frames(&self, splits_frames: bool) {
        self.0.borrow_mut().splits_frames = splits_frames;
    }

    /// Repaints if a canvas has changed size. Browsers also report the initial size, after it was
    /// painted.
    pub fn resized(&self) {
        let is_fitted = |surface: &Surface| surface.canvas.as_ref().is_none_or(Canvas::is_fitted);
        if !self.0.borrow().surfaces.iter().all(is_fitted) {
            self.0.borrow_mut().resized = true;
            self.repaint();
        }
    }

    /// Paints in the next frame.
    pub fn repaint(&self) {
        let mut inner = self.0.borrow_mut();
        inner.dirty = true;
        inner.request();
    }
}

fn frame(inner: &Weak<RefCell<Inner>>, now_ms: f64) {
    let Some(inner) = inner.upgrade() else {
        return;
    };
    // The callbacks may read the player, so they are called after the borrow has ended.
    let (on_change, due, late_ms) = {
        let mut inner = inner.borrow_mut();
        let owner = Rc::clone(&inner.owner);
        let mut owner = owner.borrow_mut();
        let playback = owner.playback_mut();
        inner.frame = None;
        if let Some(last_ms) = playback.last_frame_ms() {
            inner.lateness.begin(now_ms - last_ms);
        }
        let outcome = inner.advance(playback, now_ms);
        (
            outcome.is_update_due.then(|| inner.on_change.clone()),
            inner.due_side_pictures(outcome.has_painted, playback.is_busy()),
            inner.lateness.of(Extra::SidePictures),
        )
    };
    for (index, surface) in inner.borrow().surfaces.iter().enumerate() {
        if surface.is_due {
            spawn_local(paint_later(Rc::downgrade(&inner), index));
        }
    }
    let mut extra_work = Extra::None;
    for (slot, may_skip) in &due {
        if *may_skip && slot.is_skipping_frames(now_ms) {
            slot.follow();
        } else if on_change.is_some() {
            // This frame already re-renders the components, so side pictures wait for the next.
            slot.dirty.set(true);
        } else {
            extra_work = Extra::SidePictures;
            slot.paint_now(now_ms, late_ms);
        }
    }
    {
        let mut inner = inner.borrow_mut();
        inner.lateness.end(match on_change {
            Some(_) => Extra::Update,
            None => extra_work,
        });
        inner.request();
    }
    if let Some(on_change) = on_change {
        on_change.emit(());
    }
}

/// Paints a surface in a task of its own, unless a later frame has done so by then.
async fn paint_later(inner: Weak<RefCell<Inner>>, index: usize) {
    dom::yield_to_browser().await;
    let Some(inner) = inner.upgrade() else { return };
    let inner = &mut *inner.borrow_mut();
    let surface = &mut inner.surfaces[index];
    if std::mem::take(&mut surface.is_due)
        && let Some(canvas) = &surface.canvas
    {
        canvas.paint(&surface.list, inner.theme);
    }
}

impl Inner {
    /// Requests an animation frame, if one is needed and none is pending.
    fn request(&mut self) {
        self.side_pictures.retain(|slot| slot.strong_count() > 0);
        let owner = self.owner.borrow();
        let playback = owner.playback();
        let slots = || self.side_pictures.iter().filter_map(Weak::upgrade);
        // Keep running frames while the run is being replayed or computed, even if the stage is off
        // screen, as it may be on a phone while the reader changes the run.
        let visible = self.visible
            || playback.session().is_catching_up()
            || playback.is_computing()
            || slots().any(|slot| slot.visible.get());
        let dirty = || self.dirty || slots().any(|slot| slot.needs_paint());
        // A run that is being recorded has nothing new to show until it is played.
        let has_work = playback.is_busy() || playback.is_computing() || dirty();
        let needs_frame = visible && has_work && !playback.session().needs_recording();
        let (true, None, Some(closure)) = (needs_frame, self.frame, &self.on_frame) else {
            return;
        };
        self.frame = dom::window()
            .request_animation_frame(closure.as_ref().unchecked_ref())
            .ok();
    }

    /// The side pictures that have something new, each with whether it may skip this frame.
    fn due_side_pictures(&self, has_painted: bool, is_busy: bool) -> Vec<(Rc<Slot>, bool)> {
        let slots = self.side_pictures.iter().filter_map(Weak::upgrade);
        slots
            .filter(|slot| slot.visible.get() && (has_painted || slot.dirty.get()))
            .map(|slot| {
                // While paused, side pictures may not skip frames, so that they match the stage.
                let may_skip = is_busy && !slot.dirty.get();
                (slot, may_skip)
            })
            .collect()
    }

    /// Moves the playback on by one frame, and paints the stage if that is due.
    fn advance(&mut self, playback: &mut Playback, now_ms: f64) -> FrameOutcome {
        if playback.session().needs_recording() {
            // The run has not been recorded yet, so the previous picture stays.
            playback.skip_gap();
            return FrameOutcome::default();
        }
        let was_computing = playback.is_computing();
        let has_result = was_computing && playback.compute(dom::clock_ms);
        self.dirty |= has_result;
        let has_just_painted = now_ms - self.last_paint_ms < STEP_EVERY_MS;
        let waits = playback.is_playing()
            && self.is_stepped
            && has_just_painted
            && !playback.session().is_catching_up();
        let was_busy = playback.is_busy();
        if !self.dirty && (waits || !was_busy) {
            return FrameOutcome {
                has_painted: false,
                is_update_due: was_computing && self.take_update_if_due(now_ms),
            };
        }
        let panes = playback.session().pane_count();
        let mut mechanisms = self.surfaces.iter().skip(panes).take(panes);
        let tick = Tick {
            now_ms,
            watched_pane: mechanisms.position(Surface::is_shown),
            is_stepped: self.is_stepped,
        };
        let captions = playback.caption_count();
        playback.advance(tick, dom::clock_ms);
        if playback.session().is_catching_up() && !self.dirty && has_just_painted {
            // The run is being replayed up to the cursor, whose time the clock already shows. Skip
            // painting, which would hold up the replay.
            return FrameOutcome {
                has_painted: false,
                is_update_due: was_computing && self.take_update_if_due(now_ms),
            };
        }
        if playback.is_searching() && has_just_painted {
            // Nobody can follow a search frame by frame, so only the slider shows its progress.
            self.show_time(playback);
            return FrameOutcome {
                has_painted: false,
                is_update_due: self.take_update_if_due(now_ms),
            };
        }
        self.paint(playback, self.splits_frames && playback.is_playing());
        self.last_paint_ms = now_ms;
        let has_stopped = was_busy && !playback.is_busy();
        let has_changed = has_stopped || has_result || playback.caption_count() != captions;
        if has_changed {
            self.last_update_ms = now_ms;
        }
        FrameOutcome {
            has_painted: true,
            is_update_due: has_changed || was_busy && self.take_update_if_due(now_ms),
        }
    }

    fn take_update_if_due(&mut self, now_ms: f64) -> bool {
        let every_ms = self.lateness.of(Extra::Update) / UPDATE_SHARE;
        let every_ms = every_ms.clamp(UPDATE_EVERY_MS, UPDATE_EVERY_MAX_MS);
        let is_due = now_ms - self.last_update_ms >= every_ms;
        if is_due {
            self.last_update_ms = now_ms;
        }
        is_due
    }

    fn paint(&mut self, playback: &Playback, is_split: bool) {
        self.dirty = false;
        // Reading a size forces a layout, so do it only after a resize.
        let resized = std::mem::take(&mut self.resized);
        let moving = playback.is_busy();
        let panes = playback.session().pane_count();
        for canvas in self
            .surfaces
            .iter_mut()
            .filter_map(|surface| surface.canvas.as_mut())
        {
            if resized {
                canvas.fit();
            }
        }
        let visible = self
            .surfaces
            .iter()
            .take(panes)
            .filter(|surface| surface.is_shown());
        let sizes: Vec<Size> = visible.map(Surface::size).collect();
        let views: Vec<_> = (0..sizes.len())
            .map(|pane| playback.results(pane))
            .collect();
        let stage = Stage::new(
            views.iter().map(|view| &**view).zip(sizes),
            &playback.focus().marks,
        );
        let results = self.surfaces.iter_mut().take(panes);
        stage.paint(results.map(|surface| &mut surface.list));
        for (index, surface) in self.surfaces.iter_mut().enumerate() {
            let is_shown = surface.is_shown();
            let Some(canvas) = &mut surface.canvas else {
                continue;
            };
            let list = &mut surface.list;
            if !is_shown {
                list.clear();
            } else if (panes..2 * panes).contains(&index) {
                let view = playback.mechanism(index - panes);
                mechanism::paint(&view, canvas.size(), playback.focus(), list);
            }
            if let Some(subjects) = playback.clickable() {
                rings::paint(subjects, moving, list);
            }
            let mut overlays = self.overlays.iter().rev();
            if let Some((_, overlay)) = overlays.find(|(first, _)| *first <= index) {
                overlay(index, moving, list);
            }
            surface.is_due = is_split && is_shown;
            if !surface.is_due {
                canvas.paint(list, self.theme);
            }
        }
        self.show_time(playback);
    }

    fn show_time(&mut self, playback: &Playback) {
        if let Some(face) = &mut self.clock_face {
            face.show(playback);
        }
    }
}

impl Surface {
    fn is_shown(&self) -> bool {
        self.size().width > 0.0
    }

    fn size(&self) -> Size {
        let canvas = self.canvas.as_ref();
        canvas.map_or(Size::new(0.0, 0.0), Canvas::size)
    }
}

impl Drop for Inner {
    fn drop(&mut self) {
        if let Some(frame) = self.frame {
            let _ = dom::window().cancel_animation_frame(frame);
        }
    }
}

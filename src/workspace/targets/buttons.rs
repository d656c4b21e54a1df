//! The buttons over a pane's picture.
//!
//! A screen reader that is notified of too many changes drops some, including announcements. So
//! during playback the buttons' accessible names change only a few at a time, and a message's
//! button is hidden from screen readers until the keyboard moves to it.

use faultline_page::stage::overlay::center;
use faultline_view::display::{DisplayList, Point, Rect, Target, TargetKind};
use wasm_bindgen::JsCast;
use web_sys::{Event, HtmlElement};

use super::{FocusMove, TargetId};
use crate::app::dom;

/// Maximum number of buttons. With more targets, only those around the tab stop have one.
const BUTTONS_MAX: usize = 48;
/// Interval at which all buttons move to their targets.
const FOLLOW_EVERY_MS: f64 = 250.0;
/// The shortest interval between renames of the focused button during playback. It is long because
/// a screen reader speaks each new name.
const RENAME_EVERY_MS: f64 = 15_000.0;
/// How many of the other buttons get a new name at once while time runs.
const RENAMES_MAX: usize = 2;
/// Minimum side of a button, in pixels.
const SIDE_MIN: f32 = 24.0;

/// The buttons of a pane, in the order of the targets.
pub struct Buttons {
    group: HtmlElement,
    all: Vec<Button>,
    /// The index of the button that is the tab stop.
    at: usize,
    /// Whether the tab stop has the focus.
    focused: bool,
    /// When all buttons were last moved to their targets; negative infinity while paused.
    followed_ms: f64,
    /// When the focused button last got a new name while time ran.
    renamed_ms: Option<f64>,
    /// The button whose turn it is to get a new name.
    next_renamed: usize,
}

struct Button {
    element: HtmlElement,
    spot: TargetId,
    label: String,
    rect: Rect,
    is_round: bool,
    is_pressed: bool,
    is_hidden: bool,
}

impl Buttons {
    pub fn new(group: HtmlElement) -> Self {
        Self {
            group,
            all: Vec::new(),
            at: 0,
            focused: false,
            followed_ms: f64::NEG_INFINITY,
            renamed_ms: None,
            next_renamed: 0,
        }
    }

    /// The target and label of the button that received an event.
    pub fn at(&self, event: &Event) -> Option<(TargetId, String)> {
        let button = &self.all[self.index(event)?];
        Some((button.spot.clone(), button.label.clone()))
    }

    fn index(&self, event: &Event) -> Option<usize> {
        let element = event.target()?.dyn_into::<HtmlElement>().ok()?;
        self.all.iter().position(|button| button.element == element)
    }

    /// A button has got the focus, or lost it.
    pub fn focused(&mut self, event: &Event, focused: bool) {
        let Some(index) = self.index(event) else {
            return;
        };
        self.focused = focused;
        self.renamed_ms = None;
        if focused {
            self.set_tab_stop(index);
        }
    }

    /// Makes another button the tab stop.
    fn set_tab_stop(&mut self, index: usize) {
        for (place, button) in [(self.at, "-1"), (index, "0")] {
            if let Some(stop) = self.all.get(place) {
                let _ = stop.element.set_attribute("tabindex", button);
            }
        }
        self.at = index;
    }

    /// Follows a newly painted picture. `now_ms` is set if more frames will follow automatically.
    /// Returns the name of the newly focused target if the old one has gone.
    pub fn follow(
        &mut self,
        list: &DisplayList,
        selected: Option<&TargetId>,
        now_ms: Option<f64>,
    ) -> Option<String> {
        let due = |now_ms: f64| now_ms - self.followed_ms >= FOLLOW_EVERY_MS;
        if now_ms.is_none_or(due) {
            self.followed_ms = now_ms.unwrap_or(f64::NEG_INFINITY);
            return self.refresh(list, selected);
        }
        if !self.focused {
            return None;
        }
        let button = self.all.get_mut(self.at)?;
        match list.find(button.spot.kind, &button.spot.id) {
            Some(target) => {
                button.place(target);
                None
            }
            None => self.refresh(list, selected),
        }
    }

    /// Goes to another target, whose button is to get the focus.
    pub fn go(
        &mut self,
        list: &DisplayList,
        selected: Option<&TargetId>,
        go: FocusMove,
    ) -> Option<HtmlElement> {
        let targets = reachable(list);
        let count = targets.len();
        if count == 0 {
            return None;
        }
        let now = self.tab_stop_index(list, &targets).unwrap_or(0);
        let next = match go {
            FocusMove::To(index) => index.min(count - 1),
            FocusMove::By(step) => (now as isize + step).rem_euclid(count as isize) as usize,
        };
        let spot = spot(list, targets[next]);
        let known = self.all.iter().position(|button| button.spot == spot);
        // Use a different button from the focused one, or a screen reader would not announce the
        // move.
        let index = known.unwrap_or_else(|| (self.at + 1) % self.all.len().max(1));
        self.set_tab_stop(index);
        if let Some(button) = self.all.get_mut(index) {
            button.spot = spot;
            button.rename(list.str(targets[next].label));
        }
        self.refresh(list, selected);
        self.all.get(self.at).map(|button| button.element.clone())
    }

    /// The index in `targets` of the tab stop's target.
    fn tab_stop_index(&self, list: &DisplayList, targets: &[&Target]) -> Option<usize> {
        let current = &self.all.get(self.at)?.spot;
        let is =
            |target: &&Target| target.kind == current.kind && list.str(target.id) == current.id;
        targets.iter().position(is)
    }

    /// Reassigns the buttons to the targets around the tab stop. Returns an announcement if the
    /// focused target has gone.
    fn refresh(&mut self, list: &DisplayList, selected: Option<&TargetId>) -> Option<String> {
        let targets = reachable(list);
        let mut announcement = None;
        let place = self.tab_stop_index(list, &targets).unwrap_or_else(|| {
            // If the focused message has arrived, move the focus to the node that it reached.
            let left = self.all.get(self.at).map(|button| button.rect.center());
            let successor = left.map_or(0, |left| nearest_node(&targets, left));
            if self.focused
                && let Some(target) = targets.get(successor)
            {
                let label = &self.all[self.at].label;
                announcement = Some(format!(
                    "{label} has gone. Focus moved to {}.",
                    list.str(target.label)
                ));
            }
            successor
        });
        let start = place.saturating_sub(BUTTONS_MAX / 2);
        let start = start.min(targets.len().saturating_sub(BUTTONS_MAX));
        let end = targets.len().min(start + BUTTONS_MAX);
        self.shift(place - start, end - start);
        let targets = &targets[start..end];
        let is_moving = self.followed_ms.is_finite();
        for (index, (button, target)) in self.all.iter_mut().zip(targets).enumerate() {
            let is_hidden = is_moving && target.kind == TargetKind::Message && index != self.at;
            if !is_moving || is_hidden || button.spot != spot(list, target) {
                button.rename(list.str(target.label));
            }
            button.set_hidden(is_hidden);
            button.show(list, target, selected);
        }
        self.rename_some(list, targets);
        announcement
    }

    /// Updates the names of the buttons whose turn it is.
    fn rename_some(&mut self, list: &DisplayList, targets: &[&Target]) {
        let is_focus_due = self
            .renamed_ms
            .is_none_or(|renamed| self.followed_ms - renamed >= RENAME_EVERY_MS);
        let first = self.next_renamed;
        let count = self.all.len().min(targets.len());
        let mut renames = 0;
        for index in (first..first + count).map(|index| index % count) {
            let button = &mut self.all[index];
            let label = list.str(targets[index].label);
            if self.focused && index == self.at {
                if is_focus_due && button.rename(label) {
                    self.renamed_ms = Some(self.followed_ms);
                }
            } else if renames < RENAMES_MAX && button.rename(label) {
                renames += 1;
                self.next_renamed = index + 1;
            }
        }
    }

    /// Resizes to `count` buttons, with the tab stop at index `place`. That button stays in the
    /// page, because it may have the focus.
    fn shift(&mut self, place: usize, count: usize) {
        if count == 0 {
            for button in self.all.drain(..) {
                button.element.remove();
            }
            self.at = 0;
            self.focused = false;
            return;
        }
        if self.all.is_empty() {
            self.at = 0;
        }
        while self.at > place {
            let first = self.all.remove(0);
            let _ = self.group.append_child(&first.element);
            self.all.push(first);
            self.at -= 1;
        }
        while self.at < place && !self.all.is_empty() {
            // Move a button from the end to the front, or create one if none follows the tab stop.
            let is_last = self.at + 1 == self.all.len();
            let moved = if is_last { None } else { self.all.pop() };
            let Some(button) = moved.or_else(Button::new) else {
                return;
            };
            let first = self.all.first().map(|button| button.element.as_ref());
            let _ = self.group.insert_before(&button.element, first);
            self.all.insert(0, button);
            self.at += 1;
        }
        while self.all.len() < count {
            let Some(button) = Button::new() else { return };
            let _ = self.group.append_child(&button.element);
            self.all.push(button);
        }
        while self.all.len() > count
            && let Some(button) = self.all.pop()
        {
            button.element.remove();
        }
        self.set_tab_stop(place);
    }
}

/// Removes the buttons, because their parent belongs to the virtual DOM and outlives them.
impl Drop for Buttons {
    fn drop(&mut self) {
        for button in &self.all {
            button.element.remove();
        }
    }
}

impl Button {
    fn new() -> Option<Self> {
        let element = dom::document().create_element("button").ok()?;
        let element: HtmlElement = element.dyn_into().ok()?;
        let attributes = [
            ("type", "button"),
            ("class", "target"),
            ("tabindex", "-1"),
            ("aria-pressed", "false"),
        ];
        for (name, value) in attributes {
            let _ = element.set_attribute(name, value);
        }
        Some(Self {
            element,
            spot: TargetId {
                kind: TargetKind::Node,
                id: String::new(),
            },
            label: String::new(),
            rect: Rect::new(0.0, 0.0, 0.0, 0.0),
            is_round: false,
            is_pressed: false,
            is_hidden: false,
        })
    }

    /// Returns whether the name is new.
    fn rename(&mut self, label: &str) -> bool {
        let is_new = self.label != label;
        if is_new {
            label.clone_into(&mut self.label);
            let _ = self.element.set_attribute("aria-label", label);
        }
        is_new
    }

    fn set_hidden(&mut self, is_hidden: bool) {
        if std::mem::replace(&mut self.is_hidden, is_hidden) != is_hidden {
            let hidden = if is_hidden { "true" } else { "false" };
            let _ = self.element.set_attribute("aria-hidden", hidden);
        }
    }

    /// Updates everything but the button's name to match a target.
    fn show(&mut self, list: &DisplayList, target: &Target, selected: Option<&TargetId>) {
        self.place(target);
        let spot = spot(list, target);
        if self.spot != spot {
            let _ = self.element.set_attribute("data-target", &spot.id);
            self.spot = spot;
        }
        let is_pressed = selected == Some(&self.spot);
        if self.is_pressed != is_pressed {
            self.is_pressed = is_pressed;
            let pressed = if is_pressed { "true" } else { "false" };
            let _ = self.element.set_attribute("aria-pressed", pressed);
        }
        let is_round = matches!(
            target.bounds,
            faultline_view::display::Bounds::Circle { .. }
        );
        if self.is_round != is_round {
            self.is_round = is_round;
            let _ = self
                .element
                .set_attribute("class", if is_round { "target round" } else { "target" });
        }
    }

    /// Moves the button over a target.
    fn place(&mut self, target: &Target) {
        let rect = target.bounds.rect();
        let padding = |side: f32| ((SIDE_MIN - side) / 2.0).max(3.0);
        let rect = rect.inset(-padding(rect.width), -padding(rect.height));
        if self.rect == rect {
            return;
        }
        self.rect = rect;
        let Rect {
            x,
            y,
            width,
            height,
        } = rect;
        let style = format!("left:{x:.0}px;top:{y:.0}px;width:{width:.0}px;height:{height:.0}px");
        let _ = self.element.set_attribute("style", &style);
    }
}

/// The targets that the keyboard can reach. Table rows and marked moments are left out, because
/// they have controls elsewhere.
fn reachable(list: &DisplayList) -> Vec<&Target> {
    let reachable = |target: &&Target| {
        matches!(
            target.kind,
            TargetKind::Node
                | TargetKind::Message
                | TargetKind::Key
                | TargetKind::Bin
                | TargetKind::Bar
                | TargetKind::Action
                | TargetKind::Setting
                | TargetKind::Field
        )
    };
    let mut targets: Vec<&Target> = Vec::new();
    for target in list.targets().iter().filter(reachable) {
        // A node may be drawn several times, but the keyboard stops at it once.
        let is_same = |other: &&Target| {
            other.kind == target.kind && list.str(other.id) == list.str(target.id)
        };
        if list.targets().len() > 4 * BUTTONS_MAX || !targets.iter().any(is_same) {
            targets.push(target);
        }
    }
    targets
}

fn spot(list: &DisplayList, target: &Target) -> TargetId {
    TargetId {
        kind: target.kind,
        id: list.str(target.id).to_owned(),
    }
}

/// The index in `targets` of the node nearest to a point; 0 if there is no node.
fn nearest_node(targets: &[&Target], at: Point) -> usize {
    let nodes = targets.iter().enumerate();
    let nodes = nodes.filter(|(_, target)| target.kind == TargetKind::Node);
    let distance = |target: &Target| center(&target.bounds).distance(at);
    let nearest = nodes.min_by(|(_, a), (_, b)| distance(a).total_cmp(&distance(b)));
    nearest.map_or(0, |(place, _)| place)
}

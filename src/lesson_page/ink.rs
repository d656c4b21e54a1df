//! Lets a presenter draw on the stage by dragging, as on a whiteboard. Clicks still work as usual.

use std::fmt::Write as _;

use faultline_view::arrangement::Shown;
use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::app::dom;
use crate::app::el::el;

/// A pointer that moves no more than this many pixels counts as a click.
const CLICK_PX: i32 = 6;

/// Properties of the drawing overlay.
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The stage.
    pub stage: NodeRef,
    /// The step, the number of commands and the stage's layout. The drawing is cleared when any of
    /// them changes.
    pub picture_key: (usize, usize, Shown, [bool; 2]),
}

/// The presenter's drawing.
#[derive(Default)]
pub struct Ink {
    /// SVG path data, in pixels of the stage as it was at the first stroke.
    path: String,
    /// The stage's size at the first stroke. If a vote then shrinks the stage, the drawing shrinks
    /// too.
    size: (i32, i32),
    pen: Pen,
    listeners: Vec<EventListener>,
}

#[derive(Clone, Copy, Default)]
enum Pen {
    #[default]
    Up,
    Down(i32, i32),
    Drawing,
}

impl Component for Ink {
    type Message = Event;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        let Some(stage) = ctx.props().stage.get().filter(|_| first) else {
            return;
        };
        let listen = |target: &web_sys::EventTarget, name| {
            let link = ctx.link().clone();
            EventListener::new(target, name, move |event| link.send_message(event.clone()))
        };
        self.listeners = vec![
            listen(&stage, "pointerdown"),
            listen(&stage, "pointermove"),
            listen(&dom::window(), "resize"),
        ];
    }

    fn changed(&mut self, _: &Context<Self>, _: &Props) -> bool {
        self.clear()
    }

    fn update(&mut self, ctx: &Context<Self>, event: Event) -> bool {
        let Some(event) = event.dyn_ref::<PointerEvent>() else {
            return self.clear();
        };
        let Some(stage) = ctx.props().stage.cast::<Element>() else {
            return false;
        };
        let (x, y) = self.locate(event, &stage);
        match self.pen {
            _ if !event.is_primary() => return false,
            _ if event.buttons() != 1 => self.pen = Pen::Up,
            _ if event.type_() == "pointerdown" => self.pen = Pen::Down(x, y),
            Pen::Down(left, top) if (x - left).abs() + (y - top).abs() > CLICK_PX => {
                // Capture the pointer, so that the stroke does not end in a click on the element
                // beneath. Do not capture it over the cluster's picture (the mechanism), which
                // suppresses that click itself and needs the pointer events, because the stroke may
                // draw a partition.
                let target_element = event
                    .target()
                    .and_then(|target| target.dyn_into::<Element>().ok());
                let is_on_mechanism = target_element
                    .is_some_and(|element| element.matches("#mechanism *") == Ok(true));
                if !is_on_mechanism {
                    let _ = stage.set_pointer_capture(event.pointer_id());
                }
                let _ = write!(self.path, "M{left} {top}");
                self.pen = Pen::Drawing;
            }
            _ => {}
        }
        matches!(self.pen, Pen::Drawing) && write!(self.path, "L{x} {y}").is_ok()
    }

    fn view(&self, _: &Context<Self>) -> Html {
        let path = el("path").set("d", self.path.clone());
        el("svg")
            .class("ink")
            .set("viewBox", format!("0 0 {} {}", self.size.0, self.size.1))
            .set("preserveAspectRatio", "none")
            .state("aria-hidden", true)
            .child(path)
            .into()
    }
}

impl Ink {
    /// Where a pointer is in the drawing.
    fn locate(&mut self, event: &PointerEvent, stage: &Element) -> (i32, i32) {
        let bounds = stage.get_bounding_client_rect();
        let (width, height) = (stage.client_width().max(1), stage.client_height().max(1));
        if self.path.is_empty() {
            self.size = (width, height);
        }
        (
            (event.client_x() - bounds.left() as i32) * self.size.0 / width,
            (event.client_y() - bounds.top() as i32) * self.size.1 / height,
        )
    }

    /// Clears the drawing, and returns whether there was one.
    fn clear(&mut self) -> bool {
        self.pen = Pen::Up;
        !std::mem::take(&mut self.path).is_empty()
    }
}

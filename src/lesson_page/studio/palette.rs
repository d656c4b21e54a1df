//! The parts that can be added: each is pressed, or dragged onto the picture.

use faultline_page::brief::Pointer;
use faultline_page::studio::{Edit, StudioMessage};
use faultline_studio::design::{Item, Kind};
use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::board::point_of;
use super::sender::Sender;
use crate::app::dom;
use crate::app::el::{button_of, el};

/// A pointer must move at least this many pixels before a press becomes a drag.
const DRAG_THRESHOLD_PX: i32 = 8;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub kinds: Vec<Kind>,
    pub used_up: Vec<Kind>,
    pub pointer: Option<Pointer>,
    /// Set if the palette has a *Zones* button. Holds whether the zones are selected now, and
    /// whether they are the item that was selected last.
    pub zones: Option<[bool; 2]>,
    pub sender: Sender,
}

#[derive(Default)]
pub struct Palette {
    drag: Option<Drag>,
}

struct Drag {
    kind: Kind,
    pointer: i32,
    from: (i32, i32),
    /// Where it has been dragged to in the window.
    to: Option<(i32, i32)>,
    _listeners: [EventListener; 4],
}

pub enum Msg {
    Grab(Kind, PointerEvent),
    /// A pointer or key event on the window while a part is held.
    Window(Event),
}

impl Component for Palette {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Grab(kind, event) if event.is_primary() && event.button() == 0 => {
                let listen = |name: &'static str| {
                    let link = ctx.link().clone();
                    EventListener::new(&dom::window(), name, move |event| {
                        link.send_message(Msg::Window(event.clone()))
                    })
                };
                self.drag = Some(Drag {
                    kind,
                    pointer: event.pointer_id(),
                    from: (event.client_x(), event.client_y()),
                    to: None,
                    _listeners: ["pointermove", "pointerup", "pointercancel", "keydown"]
                        .map(listen),
                });
            }
            Msg::Grab(..) => {}
            Msg::Window(event) => {
                self.drag = self
                    .drag
                    .take()
                    .and_then(|drag| drag.after(&event, &ctx.props().sender))
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let button = |kind: Kind| {
            button_of("btn", kind.label())
                .id(format!("add-{}", kind.name()))
                .set("title", kind.help())
                .state("aria-disabled", ctx.props().used_up.contains(&kind))
                .flag(
                    "data-pointed",
                    ctx.props().pointer == Some(Pointer::Add(kind)),
                )
                .set("aria-label", format!("Add {}", kind.label().to_lowercase()))
                .on_pointer_down(ctx.link().callback(move |event| Msg::Grab(kind, event)))
                .on_click(ctx.props().sender.sends(Edit::Add(kind, None)))
        };
        let zones = ctx.props().zones.map(|[is_selected, was_last]| {
            button_of("btn", "Zones")
                .set("data-zones", "")
                .flag(
                    "data-pointed",
                    ctx.props().pointer == Some(Pointer::Item(Item::Site)),
                )
                .set_some("id", was_last.then_some("selected-item"))
                .set(
                    "title",
                    "Spread the machines over zones, lose one, or cut the power.",
                )
                .state("aria-expanded", is_selected)
                .on_click(
                    ctx.props()
                        .sender
                        .sends(StudioMessage::Select(Some(Item::Site))),
                )
        });
        let ghost = self.drag.as_ref().and_then(|drag| {
            let (x, y) = drag.to?;
            Some(
                el("div")
                    .class("btn ghost")
                    .set("aria-hidden", "true")
                    .set("style", format!("left:{x}px;top:{y}px"))
                    .text(drag.kind.label()),
            )
        });
        el("div")
            .class("palette")
            .set("role", "group")
            .set("aria-label", "Add a part")
            .child_some((!ctx.props().kinds.is_empty()).then(|| el("b").text("Add")))
            .children(ctx.props().kinds.iter().copied().map(button))
            .child_some(zones)
            .child_some(ghost)
            .into()
    }
}

impl Drag {
    /// The drag's state after an event; `None` once the part is released. Any key cancels a drag.
    fn after(mut self, event: &Event, sender: &Sender) -> Option<Self> {
        match (event.type_().as_str(), event.dyn_ref::<PointerEvent>()) {
            (_, Some(event)) if event.pointer_id() != self.pointer => {}
            ("pointermove", Some(event)) => {
                let (x, y) = (event.client_x(), event.client_y());
                if self.to.is_some()
                    || (x - self.from.0).abs().max((y - self.from.1).abs()) >= DRAG_THRESHOLD_PX
                {
                    self.to = Some((x, y));
                    sender.send(StudioMessage::Drag(self.kind, point_of(event)));
                }
            }
            _ if self.to.is_none() => return None,
            (name, event) => {
                let at = event
                    .filter(|_| name == "pointerup")
                    .and_then(|event| point_of(event));
                sender.send(StudioMessage::Drop(self.kind, at));
                return None;
            }
        }
        Some(self)
    }
}

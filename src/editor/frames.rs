//! The preview's `iframe`, and the spare one that replaces it now and then; see [`Renewal`].

use faultline_page::preview::{Renewal, Wanted};
use gloo_events::EventListener;
use web_sys::HtmlElement;
use yew::html::Scope;
use yew::prelude::*;

use super::frame::{SHOWN, WANTED};
use super::screen::{Msg, Screen};
use crate::app::dom;
use crate::app::el::{El, el};

#[derive(Default)]
struct Slot {
    node: NodeRef,
    /// Set once the frame has been given its page.
    listener: Option<EventListener>,
}

/// Two places that take turns, because an `iframe` reloads if it is moved.
#[derive(Default)]
pub struct Frames {
    slots: [Slot; 2],
    /// The index of the one that can be seen.
    visible: usize,
    renewal: Renewal,
    /// How many frames have been replaced.
    generation: u64,
}

impl Frames {
    pub fn visible(&self) -> Option<HtmlElement> {
        self.slots[self.visible].node.cast()
    }

    pub fn all(&self) -> Vec<HtmlElement> {
        let slots = self.slots.iter();
        slots.filter_map(|slot| slot.node.cast()).collect()
    }

    /// Notes that the copy has changed.
    pub fn edit(&mut self) {
        let spare = self.slots[1 - self.visible].node.cast::<HtmlElement>();
        if self
            .renewal
            .edit(spare.is_some_and(|spare| spare.has_attribute(SHOWN)))
        {
            self.slots[self.visible] = Slot::default();
            self.visible = 1 - self.visible;
            self.generation += 1;
        }
    }

    /// Loads the page into any frame that has just been drawn.
    pub fn open(&mut self, wanted: &Wanted, theme: &str, link: &Scope<Screen>) {
        for slot in self.slots.iter_mut().filter(|slot| slot.listener.is_none()) {
            let Some(frame) = slot.node.cast::<HtmlElement>() else {
                continue;
            };
            let json = serde_json::to_string(wanted).unwrap_or_default();
            // Browsers refuse to frame the address that is open, whatever its fragment.
            let site = dom::base_address();
            let (page, _) = site.split_once('?').unwrap_or((&site, ""));
            let source = format!("{page}?preview{}&step={}", wanted.address, wanted.step);
            // As a replay, it has storage of its own, and leaves the instructor's progress alone.
            for (name, value) in [("data-replay", theme), (WANTED, &json), ("src", &source)] {
                let _ = frame.set_attribute(name, value);
            }
            let link = link.clone();
            let on_shown = move |_: &Event| link.send_message(Msg::Previewed);
            slot.listener = Some(EventListener::new(&frame, SHOWN, on_shown));
        }
    }

    /// The element for each place that is in use.
    pub fn view(&self) -> [Option<El>; 2] {
        [0, 1].map(|index| {
            let is_visible = index == self.visible;
            (is_visible || self.renewal.wants_spare()).then(|| {
                el("iframe")
                    // A place may be needed again at once, and must not reuse its old frame.
                    .number_key(self.generation + u64::from(!is_visible))
                    .set_some("id", is_visible.then_some("preview"))
                    .set("title", "Preview")
                    .set("allow", "fullscreen 'none'")
                    .node(&self.slots[index].node)
            })
        })
    }
}

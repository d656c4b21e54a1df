//! A service's downstream calls, and their order.

use faultline_page::studio::calls::{advice, are_ordered};
use faultline_page::studio::{Edit, StudioMessage};
use faultline_studio::design::settings::Requests;
use faultline_studio::design::{Item, Kind};

use super::{Props, choices};
use crate::app::el::{El, button_of, el};

impl Props {
    pub(super) fn calls(&self, part: usize, settings: Vec<El>) -> Vec<El> {
        let is_ordered = are_ordered(&self.design, part);
        let calls = self.design.dependencies(part).enumerate();
        let rows = calls.map(|(place, call)| self.call(call, is_ordered && place > 0));
        let offers = [Kind::Service, Kind::Database, Kind::Outside]
            .map(|kind| self.offer(kind, kind.label(), Some(self.item)));
        let mut all = vec![el("ol").id("call-list").children(rows)];
        all.extend(settings);
        all.extend(choices("Add", offers.into()));
        all.extend(self.targets(part));
        all
    }

    fn call(&self, call: usize, can_move_up: bool) -> El {
        let item = Item::Connection(call);
        let link = self.design.link(call);
        let callee = self.design.parts[self.design.connections[call].to].label();
        let requests = match link.requests {
            Requests::All => None,
            Requests::Reads => Some("reads"),
            Requests::Writes => Some("writes"),
            Requests::Payments => Some("payments"),
        };
        let notes: Vec<_> = requests
            .into_iter()
            .chain(link.optional.then_some("optional"))
            .collect();
        let action = |label: &'static str, name: String, edit: Edit| {
            button_of("btn quiet", label)
                .set("title", name.clone())
                .set("aria-label", name)
                .on_click(self.sender.sends(edit))
        };
        el("li")
            .child(
                button_of("callee", callee.clone())
                    .set("title", "Show the settings of this call")
                    .on_click(self.sender.sends(StudioMessage::Select(Some(item)))),
            )
            .child(el("small").text(notes.join(", ")))
            .child_some(can_move_up.then(|| {
                action(
                    "\u{2191}",
                    format!("Call {callee} earlier"),
                    Edit::CallEarlier(call),
                )
            }))
            .child(action(
                "\u{d7}",
                format!("Stop calling {callee}"),
                Edit::Remove(item),
            ))
    }

    pub(super) fn advice(&self) -> Option<El> {
        let text = match self.item {
            Item::Connection(call) => advice(&self.design, call)?,
            Item::Site if self.design.zones() == 1 => {
                "Every machine is in one place. Add zones to spread them out, and then lose one."
                    .to_owned()
            }
            _ => return None,
        };
        Some(el("p").id("setting-advice").text(text))
    }
}

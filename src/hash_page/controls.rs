//! The choice of keys and the number of nodes.

use std::rc::Rc;

use faultline_hashes::{Action, Keys, PRESET_COUNTS, Preset};
use faultline_systems::sharding::quality::NodeChange;
use faultline_systems::text::{counted, grouped, shortened};
use yew::html;

use super::screen::{Modal, Msg, Screen};
use crate::app::el::{El, button_of, el};
use crate::lesson_page::control::{select, typed};
use crate::workspace::slider::Slider;

const SAMPLE_SIZE: usize = 6;

impl Screen {
    pub(super) fn controls(&self) -> El {
        let keys = self.playground.keys();
        let sample: Vec<String> = keys
            .iter()
            .take(SAMPLE_SIZE)
            .map(|key| shortened(key, 60))
            .collect();
        let more = if keys.len() > SAMPLE_SIZE {
            ", \u{2026}"
        } else {
            ""
        };
        let sample = el("span")
            .class("hash-sample")
            .set("translate", "no")
            .text(sample.join(", ") + more);
        let paste_button = button_of("btn", "Paste your own")
            .id("hash-own-keys")
            .on_click(self.link.callback(|_| Msg::Open(Some(Modal::Keys))));
        let note = el("p").id("hash-keys-note").set("role", "status");
        let note = match self.keys_note.clone() {
            Some(Ok(remarks)) => note.text(remarks),
            Some(Err(refusal)) => note.class("fault").text(refusal),
            None => note,
        };
        el("section")
            .class("hash-controls")
            .set("aria-label", "Keys and nodes")
            .child(self.key_sets())
            .child(el("div").child(sample).child(paste_button))
            .child(note)
            .child(self.nodes())
    }

    fn key_sets(&self) -> El {
        let (count, counts) = match self.playground.setup().keys {
            Keys::Preset(preset, count) => {
                let counts =
                    PRESET_COUNTS.map(|count| (grouped(count.into()), Keys::Preset(preset, count)));
                let field = el("select")
                    .id("hash-count")
                    .set("aria-label", "Number of keys");
                (count, Some(self.choice(field, counts.into())))
            }
            Keys::Own(_) => (PRESET_COUNTS[0], None),
        };
        let presets =
            Preset::ALL.map(|preset| (preset.title().to_owned(), Keys::Preset(preset, count)));
        let own_set = (self.own_keys.clone()).map(|keys| {
            (
                format!("Your {}", counted(keys.len() as u64, "key", "keys")),
                Keys::Own(keys),
            )
        });
        el("div")
            .child(el("label").set("for", "hash-keys").text("Keys"))
            .child_some(counts)
            .child(self.choice(
                el("select").id("hash-keys"),
                presets.into_iter().chain(own_set).collect(),
            ))
    }

    fn choice(&self, field: El, choices: Vec<(String, Keys)>) -> El {
        let (titles, sets): (Vec<String>, Vec<Keys>) = choices.into_iter().unzip();
        let chosen = sets
            .iter()
            .position(|keys| match (keys, &self.playground.setup().keys) {
                (Keys::Own(_), Keys::Own(_)) => true,
                (keys, current) => keys == current,
            });
        let on_pick = self
            .link
            .callback(move |index: usize| Msg::Act(Action::SetKeys(sets[index].clone())));
        select(
            field,
            titles.into_iter().map(|title| el("option").text(title)),
            chosen.unwrap_or_default(),
            on_pick,
        )
    }

    fn nodes(&self) -> El {
        let count = self.playground.setup().change.after;
        let set = self.link.callback(move |text: String| {
            Msg::Act(Action::SetNodes(text.trim().parse().unwrap_or(count)))
        });
        let stops: Rc<[String]> = (1..=NodeChange::NODES_MAX)
            .map(|count| count.to_string())
            .collect();
        // The playground treats each new node count as one membership change, so a drag reports
        // only the count at which it ends.
        let slider = html! {
            <Slider
                id="hash-nodes-slider"
                label="Nodes"
                {stops}
                position={f64::from(count - 1)}
                reading={count.to_string()}
                waits_for_release=true
                on_slide={self.link.callback(|stop: usize| Msg::Act(Action::SetNodes(stop as u32 + 1)))}
            />
        };
        let field = typed(
            el("input")
                .class("reading")
                .id("hash-nodes")
                .set("inputmode", "numeric"),
            "hash-nodes",
            count.to_string(),
            &set,
        );
        el("div")
            .child(el("label").set("for", "hash-nodes").text("Nodes"))
            .child(el("span").text(self.playground.last_change()))
            .child(el("div").class("hash-nodes").child(slider).child(field))
    }
}

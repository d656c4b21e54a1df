//! One setting on one line: its name, when a change applies, and its field.

use faultline_design::value::{number_text, value_text};
use faultline_page::clock;
use faultline_page::settings::Setting;
use faultline_run::Panes;
use faultline_systems::text::grouped;
use faultline_systems::{ParamKind, Value};
use yew::prelude::*;

use crate::app::dom;
use crate::app::el::{El, button_of, el};
use crate::lesson_page::control::{list, stepper, typed};
use crate::workspace::intent::Intent;

pub struct Row {
    pub setting: Setting,
    pub caveat: Option<String>,
    /// Why the last input was refused.
    pub fault: Option<AttrValue>,
    /// What chooses the node that the setting belongs to.
    pub chooser: Option<El>,
    pub on_intent: Callback<Intent>,
}

impl Row {
    pub fn view(mut self) -> El {
        let (spec, id) = (self.setting.key.spec(), self.id());
        let name = el("div")
            .class("control-name")
            .child(el("label").set("for", id.clone()).text(spec.label))
            .child_some(self.chooser.take())
            .child(self.remarks());
        let fault = self.fault.clone().map(|why| {
            el("p")
                .class("fault")
                .set("role", "alert")
                .id(format!("{id}-fault"))
                .text(why)
        });
        let help = el("p").flag("hidden", true).id(format!("{id}-help"));
        el("div")
            .class("control")
            .key(spec.name)
            .set("data-param", spec.name)
            .set("title", spec.help)
            .child(name)
            .child(self.field())
            .child(help.text(self.description()))
            .child_some(self.mid_run_change())
            .child_some(self.caveat.map(|words| el("small").text(words)))
            .child_some(fault)
    }

    fn id(&self) -> String {
        let name = self.setting.key.spec().name;
        match self.setting.panes {
            Panes::All => format!("param-{name}"),
            Panes::Only(pane) => format!("param-{name}-{pane}"),
        }
    }

    /// What a screen reader says after the value.
    fn description(&self) -> String {
        let timing = if self.setting.is_live {
            "Changes from now on."
        } else {
            "Replays from the start."
        };
        let caveat = self.caveat.as_deref().unwrap_or_default();
        format!("{timing} {caveat} {}", self.setting.key.spec().help)
    }

    /// The unit, whether a change applies from now on, and the way back to the original value.
    fn remarks(&self) -> El {
        let (setting, spec) = (self.setting, self.setting.key.spec());
        let unit = Some(spec.unit).filter(|unit| !unit.is_empty() && symbol(unit).is_none());
        let words = unit
            .into_iter()
            .chain(setting.is_live.then_some("from now on"));
        let words = words.collect::<Vec<_>>().join(", ");
        let restore = setting.original.map(|original| {
            let text = match original {
                Value::Choice(_) => value_text(spec, original),
                _ => self.number(original),
            };
            self.replay_button(format!("was {text}"), original)
                .set(
                    "aria-label",
                    format!("{} was {text}: restore it", spec.label),
                )
                .set("title", "Restore this value")
        });
        el("small")
            .child(el("span").text(words))
            .child_some(restore)
    }

    /// The change that is in force or, before the first one, the one to come.
    fn mid_run_change(&self) -> Option<El> {
        let (words, at, value) = match (self.setting.since, self.setting.upcoming) {
            (Some(at), _) => ("Changed".to_owned(), at, self.setting.value),
            (None, Some((at, value))) => (format!("Changes to {}", self.number(value)), at, value),
            (None, None) => return None,
        };
        let at = clock::seconds(at.as_nanos());
        let change = el("small")
            .child(el("span").text(format!("{words} at {at}.")))
            .child(self.replay_button("Apply from the start".to_owned(), value));
        Some(change)
    }

    fn replay_button(&self, words: String, value: Value) -> El {
        let (setting, field) = (self.setting, self.id());
        button_of("", words).on_click(self.on_intent.reform(move |event: MouseEvent| {
            // The button is about to go. After a tap, this would only bring up a keyboard.
            if event.detail() == 0 {
                dom::focus(&field);
            }
            setting.set_from_start(value)
        }))
    }

    fn number(&self, value: Value) -> String {
        let unit = self.setting.key.spec().unit;
        let digits = match value {
            Value::Int(count @ 0..) => grouped(count.unsigned_abs()),
            _ => number_text(value),
        };
        digits + symbol(unit).unwrap_or_default()
    }

    fn field(&self) -> El {
        let (setting, spec, id) = (self.setting, self.setting.key.spec(), self.id());
        let set = self
            .on_intent
            .reform(move |text: String| setting.set(&text));
        let is_invalid = self.fault.is_some();
        let field = |tag| {
            el(tag)
                .id(id.clone())
                .set("aria-describedby", format!("{id}-help"))
                .set_some("aria-invalid", is_invalid.then_some("true"))
                .set_some(
                    "aria-errormessage",
                    is_invalid.then(|| format!("{id}-fault")),
                )
        };
        match spec.kind {
            ParamKind::Choice { options, .. } => {
                list(field("select"), setting.value, options, &set)
            }
            ParamKind::Bool { .. } => {
                let is_on = setting.value == Value::Bool(true);
                field("input")
                    .set("type", "checkbox")
                    .checked(is_on)
                    .on_change(set.reform(move |_| Value::Bool(!is_on).to_string()))
            }
            _ => {
                let input = typed(field("input"), id.clone(), self.number(setting.value), &set);
                let neighbours = [false, true].map(|is_up| setting.step(is_up));
                stepper(input, spec.label, setting.value, neighbours, &set)
            }
        }
    }
}

/// The sign that stands in the field in place of a unit beside it.
fn symbol(unit: &str) -> Option<&'static str> {
    match unit {
        "%" => Some("%"),
        "times" => Some("\u{d7}"),
        _ => None,
    }
}

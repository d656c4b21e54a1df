//! The settings of a part or a connection, and what else can be done to it.

use faultline_design::{Design, Item, Kind, Setting};
use faultline_exports::html::unbroken;
use faultline_page::brief::Pointer;
use faultline_page::studio::words::value_text;
use faultline_page::studio::{Edit, EditRules, MachineFault, StudioMessage};
use faultline_sharing::Address;
use yew::prelude::*;

use super::sender::Sender;
use super::setting::{control, fact, help, text_field};
use crate::app::el::{El, button, button_of, el};
use crate::app::icon::Icon;
use crate::content::LessonRef;
use crate::workspace::intent::Intent;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub design: Design,
    pub item: Item,
    pub faults: Vec<MachineFault>,
    /// The setting that was given something that it does not allow, and why not.
    pub invalid: Option<(&'static str, AttrValue)>,
    pub rules: EditRules,
    pub pointer: Option<Pointer>,
    pub sender: Sender,
}

/// It is a component so that it is not worked out again while time merely runs.
#[component]
pub fn Inspector(props: &Props) -> Html {
    let Props {
        design,
        item,
        sender,
        ..
    } = props;
    let item = *item;
    let close = button("close-inspector", Icon::Cross, "Close the settings")
        .class("btn quiet icon")
        .on_click(sender.sends(StudioMessage::Select(None)));
    let part = match item {
        Item::Part(part) => Some(part),
        Item::Connection(_) => None,
    };
    let is_free = props.rules.is_free();
    // In the free studio, a part that cannot go says why not.
    let can_remove = is_free && part.is_some() || props.allows(&Edit::Remove(item));
    let remove = can_remove.then(|| {
        button_of("btn quiet", "Remove")
            .id("remove-item")
            .on_click(sender.sends(Edit::Remove(item)))
    });
    let head = el("div")
        .class("item-head")
        .child(el("h2").id("item-title").text(design.label(item)))
        .child_some(part.and_then(|part| props.lesson(part)))
        .child_some(remove)
        .child(close);
    let body = el("div")
        .class("item-body")
        .set_some("tabindex", (!is_free).then_some("0"));
    let body = match is_free {
        true => props.all_settings(body, part),
        false => props.allowed_settings(body, part),
    };
    el("section")
        .id("item-settings")
        .set("tabindex", "-1")
        .set("aria-labelledby", "item-title")
        .child(head)
        .child(body)
        .child_some((is_free && !props.faults.is_empty()).then(|| props.foot()))
        .into()
}

impl Props {
    fn allows(&self, edit: &Edit) -> bool {
        self.rules.allows(&self.design, edit)
    }

    fn all_settings(&self, body: El, part: Option<usize>) -> El {
        let (main, rest): (Vec<_>, Vec<_>) = self
            .design
            .settings(self.item)
            .into_iter()
            .partition(|setting| setting.is_main);
        let more = (part.is_some() || !rest.is_empty()).then(|| {
            el("details")
                .child(el("summary").id("more-settings").text("More settings"))
                .child_some(part.map(|part| self.name(part)))
                .children(rest.iter().filter_map(|setting| self.setting(setting)))
                .child_some(part.and_then(|part| self.targets(part)))
        });
        body.child_some(part.map_or_else(|| self.offers(), |part| self.additions(part)))
            .children(main.iter().filter_map(|setting| self.setting(setting)))
            .child_some(more)
    }

    /// A brief allows few settings, so none is folded away. The others can be read.
    fn allowed_settings(&self, body: El, part: Option<usize>) -> El {
        let (open, mut fixed): (Vec<_>, Vec<_>) = self
            .design
            .settings(self.item)
            .into_iter()
            .partition(|setting| self.rules.range(&self.design, self.item, setting).is_some());
        // "Writes 0%" would seem to contradict "Payments 70%".
        fixed.retain(|one| value_text(one.spec, one.value) != "0%");
        let demand = self
            .rules
            .demand()
            .map(|words| el("p").id("demand").text(unbroken(words)));
        let facts = (!fixed.is_empty()).then(|| {
            el("details")
                .id("fixed-settings")
                .flag("open", open.is_empty())
                .child(el("summary").text("Fixed by the brief"))
                .child(el("dl").children(fixed.iter().map(fact)))
        });
        body.children(open.iter().filter_map(|setting| self.setting(setting)))
            .child_some(part.map_or_else(|| self.offers(), |part| self.targets(part)))
            .child_some((!self.faults.is_empty()).then(|| self.foot()))
            .child_some(facts)
            .child_some(demand)
    }

    fn setting(&self, setting: &Setting) -> Option<El> {
        let range = self.rules.range(&self.design, self.item, setting)?;
        let (item, name) = (self.item, setting.spec.name);
        let why = self
            .invalid
            .clone()
            .filter(|(invalid, _)| *invalid == name)
            .map(|(_, why)| why);
        let row = control(
            setting,
            range,
            why,
            &self.sender.with(move |text| Edit::Set(item, name, text)),
        );
        Some(
            row.key(name)
                .child_some((!self.rules.is_free()).then(|| help(setting)))
                .flag("data-pointed", self.pointer == Some(Pointer::Setting(name))),
        )
    }

    fn name(&self, part: usize) -> El {
        let rename = self.sender.with(move |name| Edit::Rename(part, name));
        text_field("part-name", "Name", &self.design.parts[part].name, &rename)
    }

    fn offers(&self) -> Option<El> {
        let offer = |kind: Kind| self.offer(kind, kind.label(), Some(self.item));
        choices(
            "Add here",
            self.rules
                .kinds()
                .into_iter()
                .filter(|kind| self.allows(&Edit::Add(*kind, Some(self.item))))
                .map(offer)
                .collect(),
        )
    }

    /// The usual next steps for a database or a service. The palette has the rest.
    fn additions(&self, part: usize) -> Option<El> {
        let kinds: &[(Kind, &'static str)] = match self.design.parts[part].kind {
            Kind::Database => &[
                (Kind::Router, "Sharding"),
                (Kind::Database, "Another shard"),
                (Kind::Cache, "Cache"),
            ],
            Kind::Router => &[(Kind::Database, "Another shard")],
            Kind::Service => &[
                (Kind::Cache, "Cache"),
                (Kind::Queue, "Queue"),
                (Kind::Balancer, "Load balancer"),
            ],
            _ => &[],
        };
        let is_database = self.design.parts[part].kind == Kind::Database;
        let addition = |&(kind, label): &(Kind, &'static str)| {
            // A database's cache goes beside a service that reads from it.
            let place = (!is_database || kind != Kind::Cache).then_some(self.item);
            self.allows(&Edit::Add(kind, place))
                .then(|| self.offer(kind, label, place))
        };
        choices("Add", kinds.iter().filter_map(addition).collect()).map(|row| row.id("additions"))
    }

    fn offer(&self, kind: Kind, label: &'static str, place: Option<Item>) -> El {
        button_of("btn", label)
            .id(format!("insert-{}", kind.name()))
            .set("title", kind.help())
            .on_click(self.sender.sends(Edit::Add(kind, place)))
    }

    /// Crashes every machine that is still up, or restarts them once all are down.
    fn all_machines(&self) -> El {
        let is_down = self.faults.iter().all(|fault| fault.is_down);
        let faults = self.faults.iter().filter(|fault| fault.is_down == is_down);
        let commands = faults.map(|fault| fault.command.clone()).collect();
        let button = match is_down {
            true => button_of("btn fault", "Restart all"),
            false => button_of("btn", "Crash all"),
        };
        button
            .id("all-machines")
            .on_click(self.sender.sends(StudioMessage::InjectAll(commands)))
    }

    fn targets(&self, part: usize) -> Option<El> {
        let target = |to: usize| {
            button_of("btn", self.design.parts[to].label())
                .on_click(self.sender.sends(Edit::Connect(part, to)))
        };
        choices(
            "Connect to",
            (0..self.design.parts.len())
                .filter(|to| self.allows(&Edit::Connect(part, *to)))
                .map(target)
                .collect(),
        )
    }

    fn foot(&self) -> El {
        let fault = |fault: &MachineFault| {
            button_of(
                if fault.is_down { "btn fault" } else { "btn" },
                fault.label.clone(),
            )
            .set("data-command", fault.command.clone())
            .on_click(self.sender.sends(Intent::Inject(fault.command.clone())))
        };
        el("div")
            .class("item-foot")
            .set("role", "group")
            .set("aria-label", "Machines")
            .child_some((!self.rules.is_free()).then(|| el("span").text("See what happens:")))
            .children(self.faults.iter().map(fault))
            .child_some(
                (self.faults.len() > 1 && self.rules.is_free()).then(|| self.all_machines()),
            )
    }

    /// An instructor's own course may lack it.
    fn lesson(&self, part: usize) -> Option<El> {
        LessonRef::find(self.design.parts[part].kind.lesson()).map(|LessonRef(lesson)| {
            el("a")
                .id("part-lesson")
                .set("href", Address::lesson(&lesson.slug).to_string())
                .set("title", lesson.title.as_str())
                .set("aria-label", format!("Lesson: {}", lesson.title))
                .on_click(self.sender.sends(StudioMessage::Leave))
                .text("Lesson")
        })
    }
}

pub fn choices(name: &'static str, buttons: Vec<El>) -> Option<El> {
    (!buttons.is_empty()).then(|| {
        el("div")
            .class("part-choices")
            .set("role", "group")
            .set("aria-label", name)
            .child(el("span").text(name))
            .children(buttons)
    })
}

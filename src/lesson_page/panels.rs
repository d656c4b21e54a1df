//! The frames of the panel beneath the stage, and of the dialog over the page.

use faultline_page::Message;
use faultline_page::state::{Modal, Slide};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::ending;
use super::tools::{ModalProps, PanelProps, Tools};
use super::view::PageView;
use super::vote::Piece;
use crate::app::dialog::Dialog;
use crate::app::el::el;
use crate::app::part::Part;
use crate::app::prose::Definitions;
use crate::workspace::keys::Press;
use crate::workspace::panel::{Panel, Tab};

impl PageView<'_> {
    /// What is open beneath the stage. *Break it* has a place of its own, in which a search outlives
    /// the closing of the panel.
    pub(super) fn drawers(&self) -> Html {
        let drawer =
            |panel: Option<Panel>| panel.map(|panel| self.drawer(panel)).unwrap_or_default();
        let panels = self.state.panels();
        let has_break = panels.is_exploring() || panels.open() == Some(Panel::Faults);
        let other = panels.open().filter(|panel| *panel != Panel::Faults);
        html! { <>{ drawer(has_break.then_some(Panel::Faults)) }{ drawer(other) }</> }
    }

    fn drawer(&self, panel: Panel) -> Html {
        let (link, panels) = (self.link, self.state.panels());
        let is_open = panels.open() == Some(panel);
        let tabs = matches!(panel, Panel::Inspect(_)).then(|| {
            let tab = |(tab, name, id): (Tab, &'static str, &'static str)| {
                el("button")
                    .class("tab")
                    .id(id)
                    .set("type", "button")
                    .state("aria-pressed", panel == Panel::Inspect(tab))
                    .on_click(link.callback(move |_| Message::TogglePanel(Panel::Inspect(tab))))
                    .text(name)
            };
            el("div").class("tabs").children(Tab::ALL.map(tab))
        });
        let pin = panel.can_be_pinned().then(|| {
            let on_change = link.callback(|event: Event| {
                Message::PinPanel(event.target_unchecked_into::<HtmlInputElement>().checked())
            });
            let input = el("input")
                .set("type", "checkbox")
                .id("always")
                .checked(panels.is_pinning())
                .on_change(on_change);
            let words = el("span").text("Always keep this panel open");
            el("label").class("always").child(input).child(words)
        });
        let close = el("button")
            .class("btn quiet close")
            .id("close-panel")
            .set("type", "button")
            .on_click(link.callback(move |_| Message::TogglePanel(panel)))
            .text("Close");
        let props = PanelProps {
            workspace: self.workspace.clone(),
            lesson: self.lesson(),
            step: self.state.session().step_index(),
            panel,
            is_open,
            to: self.state.selection().chosen_target(),
            fault: self.invalid_parameter(),
            found: self.state.search_outcome().to_owned().into(),
            on_set: self.on_set_parameter(),
            on_seed: link.callback(Message::SetSeed),
        };
        let content = Callback::from(move |tools: &'static Tools| (tools.panel)(&props));
        let head = el("div")
            .class("drawer-head")
            .child_some(tabs)
            .child_some(pin)
            .child(close);
        el("section")
            .set_some("class", is_open.then_some("drawer"))
            .set_some("id", is_open.then_some("drawer"))
            .flag("hidden", !is_open)
            .set("tabindex", "-1")
            .set("aria-label", "Open panel")
            .child(if is_open {
                head.into()
            } else {
                Html::default()
            })
            .child(html! { <Part<Tools> {content} /> })
            .into()
    }

    /// It is a dialog so that it covers the other dialogs too.
    pub(super) fn blank(&self) -> Html {
        if !self.state.presenter().is_blank() {
            return Html::default();
        }
        let (content, on_close) = (
            Html::default(),
            self.link.callback(|()| Message::Press(Press::Blank)),
        );
        html! { <Dialog id="blank" title="The screen is blank" {content} {on_close} /> }
    }

    fn ending(&self, slide: Slide) -> Html {
        let title = match slide {
            Slide::Recap { .. } => "Recap",
            _ => "Check yourself",
        };
        let props = ending::Props {
            recap: self.recap(),
            slide,
            vote: self.vote(Piece::Vote),
            corner: self.vote(Piece::Corner),
            on_press: self.link.callback(Message::Press),
        };
        let content = Callback::from(move |tools: &'static Tools| (tools.ending)(props.clone()));
        let content = html! { <><Part<Tools> {content} />{ self.definitions() }</> };
        let on_close = self.link.callback(|()| Message::ShowModal(None));
        html! { <Dialog id="ending" {title} {content} {on_close} /> }
    }

    pub(super) fn modal(&self, modal: Modal) -> Html {
        if let Some(slide) = self.state.slide() {
            return self.ending(slide);
        }
        let (id, title) = match modal {
            Modal::Recap => ("recap-dialog", self.state.lesson().title.as_str()),
            Modal::Steps => ("steps-dialog", "Go to a step"),
            Modal::Share => ("share-dialog", "Share this run"),
            Modal::Backup => ("progress-dialog", "Back up or restore"),
            Modal::Help => ("help-dialog", "Help"),
            Modal::WhatIf => ("what-if-dialog", "What if?"),
        };
        let content = if modal == Modal::WhatIf {
            self.what_if()
        } else {
            let props = ModalProps {
                modal,
                site: self.site.clone(),
                workspace: self.workspace.clone(),
                lesson: self.lesson(),
                steps: self.state.step_list(),
                recap: self.recap(),
            };
            let content = Callback::from(move |tools: &'static Tools| (tools.modal)(&props));
            html! { <><Part<Tools> {content} />{ self.definitions() }</> }
        };
        let on_close = self.link.callback(|()| Message::ShowModal(None));
        html! { <Dialog {id} {title} {content} {on_close} /> }
    }

    pub(super) fn definitions(&self) -> Html {
        html! { <Definitions lesson={self.lesson()} /> }
    }
}

//! The column beside the stage, which holds the tools or a text. On a narrow screen it is a sheet.

use std::rc::Rc;

use faultline_page::Message;
use faultline_page::panel::{Panel, Tab};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::menu;
use super::playground::Playground;
use super::tools::{PanelProps, Tools};
use super::view::PageView;
use crate::app::dom;
use crate::app::el::{El, button, button_of, el};
use crate::app::icon::Icon;
use crate::app::part::{Lazy as _, Part};

/// Whether the column fits beside the stage. The query must match `static/page/column.css`.
pub fn fits_beside_stage() -> bool {
    dom::matches("(min-width: 1101px), (min-width: 720px) and (orientation: landscape)")
}

/// How much width a panel needs, as the style sheet names it.
pub fn width(panel: Panel) -> &'static str {
    match panel {
        Panel::Settings | Panel::Faults => "narrow",
        Panel::Terminal | Panel::Why | Panel::Words => "medium",
        Panel::Inspect(_) | Panel::Code => "wide",
    }
}

impl PageView<'_> {
    /// The button that opens and closes the column.
    pub(super) fn tools_button(&self) -> El {
        let is_open = self.state.panels().has_tools_open();
        let text = if is_open {
            "Hide tools"
        } else if self.state.can_hide_tools() {
            "Explore this run"
        } else {
            "Show tools"
        };
        button_of("btn", text)
            .id("tools")
            .state("aria-expanded", is_open)
            .on_click(self.link.callback(|_| Message::ToggleTools))
    }

    pub(super) fn column(&self) -> El {
        let open = self.state.panels().open();
        // The *Faults* panel has its own slot in the markup, so that its search continues when its
        // tab is closed.
        let has_faults = self.state.panels().is_exploring() || open == Some(Panel::Faults);
        let other = open.filter(|panel| *panel != Panel::Faults);
        let parts = [
            open.map(|panel| self.column_head(panel).into()),
            has_faults.then(|| self.panel(Panel::Faults)),
            other.map(|panel| self.panel(panel)),
        ];
        let title = open.and_then(|panel| self.text_title(panel));
        el("section")
            .set_some("class", open.and(Some("column")))
            .set_some("id", open.and(Some("column")))
            .flag("hidden", open.is_none())
            .set("tabindex", "-1")
            .set("aria-label", title.unwrap_or("Tools"))
            .children(parts.map(Option::unwrap_or_default))
    }

    fn panel(&self, panel: Panel) -> Html {
        let props = PanelProps {
            workspace: self.workspace.clone(),
            lesson: self.lesson(),
            step: self.state.session().step_index(),
            panel,
            is_open: self.state.panels().open() == Some(panel),
            to: self.state.target_panes(),
            fault: self.invalid_parameter(),
            found: self.state.search_outcome().to_owned().into(),
            notice: self
                .state
                .settings_notice()
                .map(|text| text.to_owned().into()),
            revisable: self.state.revisable_setting(),
            shows_more_settings: Rc::clone(&self.component.shows_more_settings),
            questions: self.questions(),
            is_lesson: !self.state.content().is_playground(),
            period: self.state.result_period(),
            state: self.state_reader(),
            handover: Rc::clone(&self.site.handover),
            code_state: Rc::clone(&self.site.code_state),
        };
        if let Some(playground) = Playground::preloaded()
            && panel == Panel::Settings
            && !props.is_lesson
        {
            return (playground.settings)(&props);
        }
        let content = Callback::from(move |tools: &'static Tools| (tools.panel)(&props));
        html! { <Part<Tools> {content} /> }
    }

    fn text_title(&self, panel: Panel) -> Option<&'static str> {
        let step = self.state.session().current_step();
        match panel {
            Panel::Why if step.is_some_and(|step| step.by_code) => Some("How?"),
            Panel::Why => Some("Why?"),
            Panel::Words => Some("In words"),
            _ => None,
        }
    }

    /// The column's header. A text panel gets no tabs, because it can also open where the tools are
    /// unavailable, as in a goal.
    fn column_head(&self, open: Panel) -> El {
        let close = button("close-panel", Icon::Cross, "Close the panel").on_click(
            self.link.callback(move |_| {
                dom::focus(if open == Panel::Why { "why" } else { "tools" });
                Message::TogglePanel(open)
            }),
        );
        let head = el("div").class("column-head");
        if let Some(title) = self.text_title(open) {
            return head.child(el("h2").text(title)).child(close);
        }
        let views = matches!(open, Panel::Inspect(_)).then(|| {
            el("div")
                .class("tabs")
                .set("role", "group")
                .set("aria-label", "What to inspect")
                .children(Tab::ALL.map(|(tab, name, id)| self.tab(id, name, Panel::Inspect(tab))))
        });
        head.child(self.tabs(open).child(close))
            .child(views.map(Html::from).unwrap_or_default())
    }

    fn tabs(&self, open: Panel) -> El {
        let inspect = match open {
            Panel::Inspect(_) => open,
            _ => Panel::Inspect(Tab::Messages),
        };
        let code = self.state.code_tab_caption().map(|caption| {
            self.tab("panel-code", "Code", Panel::Code)
                .set("title", caption)
        });
        el("nav")
            .class("panel-tabs")
            .set("aria-label", "Panels")
            .child(self.tab("panel-settings", "Settings", Panel::Settings))
            .child(self.tab("panel-faults", "Faults", Panel::Faults))
            .child(self.tab("panel-inspect", "Inspect", inspect))
            .child(code.map(Html::from).unwrap_or_default())
            .child(self.overflow())
    }

    /// A panel's tab. Clicking it while the panel is open does not close it, unlike the hot-key.
    fn tab(&self, id: &'static str, name: &'static str, panel: Panel) -> El {
        let is_open = self.state.panels().open() == Some(panel);
        let link = self.link.clone();
        button_of("tab", name)
            .id(id)
            .state("aria-pressed", is_open)
            .on_click(Callback::from(move |_| {
                menu::close();
                if !is_open {
                    link.send_message(Message::TogglePanel(panel));
                }
            }))
    }

    fn overflow(&self) -> El {
        let pin = el("input")
            .set("type", "checkbox")
            .id("always")
            .checked(self.state.panels().is_pinning())
            .on_change(self.link.callback(|event: Event| {
                Message::PinPanel(event.target_unchecked_into::<HtmlInputElement>().checked())
            }));
        let items = [
            self.tab("panel-terminal", "Terminal", Panel::Terminal),
            self.tab("panel-words", "In words", Panel::Words),
            el("label")
                .class("always")
                .child(pin)
                .child(el("span").text("Always keep this panel open")),
        ];
        let toggle = el("summary")
            .class("tab")
            .id("more-tools")
            .set("aria-label", "More tools")
            .set("title", "More tools")
            .text("\u{b7}\u{b7}\u{b7}");
        el("details")
            .class("menu")
            .child(toggle)
            .child(menu::list(items))
    }
}

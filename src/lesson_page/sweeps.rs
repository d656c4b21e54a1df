//! Where sweeps appear on a lesson's page: on the stage at some steps, and in *What if?*.

use faultline_course::Address;
use yew::prelude::*;

use super::live::LeadIn;
use super::{LessonPage, Msg, Over, top};
use crate::app::dom;
use crate::app::part::Part;
use crate::sweep::Sweeps;
use crate::workspace::door::Door;
use crate::workspace::player::Player;

impl LessonPage {
    /// Whether a chart has the stage. It gives way whenever the reader turns to the lesson's run.
    pub(super) fn shows_sweep(&self, player: &Player) -> bool {
        player.read(|session| {
            self.sweep_steps
                .iter()
                .any(|step| step == session.step_id())
        }) && (self.always || self.door.is_none_or(|door| door == Door::Why))
            && !(self.goals.is_active || self.walk.is_playing() || player.playing())
            && self.is_narrated(player)
    }

    pub(super) fn sweep(&self, ctx: &Context<Self>, player: &Player) -> Html {
        let workspace = self.workspace(ctx, player);
        let on_edit = ctx.link().callback(|()| Msg::Over(Some(Over::WhatIf)));
        let on_edit = (!ctx.props().address.embeds()).then_some(on_edit);
        let content = Callback::from(move |sweeps: &'static Sweeps| {
            (sweeps.step)(&workspace, on_edit.clone())
        });
        html! { <Part<Sweeps> {content} /> }
    }

    pub(super) fn what_if(&self, ctx: &Context<Self>, player: &Player) -> Html {
        let (workspace, is_of_step) = (self.workspace(ctx, player), self.shows_sweep(player));
        let content =
            Callback::from(move |sweeps: &'static Sweeps| (sweeps.what_if)(&workspace, is_of_step));
        html! { <Part<Sweeps> {content} /> }
    }

    /// Opens *What if?* if the address holds a sweep.
    pub(super) fn open_linked_sweep(&mut self) {
        if Address::sweep_in(&self.fragment).is_some() {
            let parts = self.fragment.split_inclusive(['?', '&']);
            self.fragment = parts.filter(|part| !part.starts_with("sweep=")).collect();
            (self.over, self.lead_in) = (Some(Over::WhatIf), LeadIn::Over);
        }
    }

    /// Opens or closes a dialog. *What if?* has the processor and the address bar while it is open.
    pub(super) fn show_over(&mut self, player: &Player, over: Option<Over>) {
        if over == Some(Over::WhatIf) {
            player.pause();
        } else if self.over == Some(Over::WhatIf) {
            dom::replace_fragment(&format!("#{}", self.fragment.trim_end_matches(['?', '&'])));
            self.fragment = dom::fragment();
        }
        if top::close_menu() {
            // A dialog gives the focus back when it closes, and the menu's item is hidden by then.
            dom::focus("more-toggle");
        }
        self.over = over;
    }
}

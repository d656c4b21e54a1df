//! The stage's status while a program's run is being recorded. The editor may be closed, and the
//! first recording has to wait for the engine's download.

use yew::prelude::*;

use super::engine::{self, EngineStatus};
use super::wire::{AWAITS_BUILD, Loading};
use crate::app::el::el;

/// The status text and the progress bar.
pub fn content() -> Html {
    html! { <Waiting is_beside_editor=false /> }
}

/// The notice on a stage beside the editor while a development server builds the engine. The stage
/// would otherwise be blank until the build ends.
pub fn awaiting_build() -> Html {
    html! { <Waiting is_beside_editor=true /> }
}

#[derive(PartialEq, Properties)]
struct Props {
    is_beside_editor: bool,
}

struct Waiting(EngineStatus);

impl Component for Waiting {
    type Message = EngineStatus;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let notify = ctx.link().callback(|engine_status| engine_status);
        Self(if ctx.props().is_beside_editor {
            engine::watch_stage(notify)
        } else {
            engine::preload_and_watch_stage(notify)
        })
    }

    fn update(&mut self, _: &Context<Self>, engine_status: EngineStatus) -> bool {
        std::mem::replace(&mut self.0, engine_status) != engine_status
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        if ctx.props().is_beside_editor {
            return match self.0.loading {
                Some(Loading::AwaitsBuild) => el("p").class("waiting").text(AWAITS_BUILD).into(),
                _ => Html::default(),
            };
        }
        let (label, done) = match self.0.loading {
            // The recording has failed, and the page says why.
            _ if !self.0.runs => return Html::default(),
            Some(Loading::AwaitsBuild) => return el("span").text(AWAITS_BUILD).into(),
            Some(Loading::Downloading(done)) => ("Loading Python\u{2026}", done),
            None => ("Running the program\u{2026}", self.0.done),
        };
        let bar = el("progress")
            .set("max", "100")
            .set("value", ((done * 100.0) as u32).to_string())
            .set("aria-hidden", "true");
        html! { <>{ el("span").text(label) }{ bar }</> }
    }
}

//! The fault search behind *Test my design*. It runs in a worker for as long as this is on the page.

use faultline_page::studio::StudioMessage;
use faultline_run::explore::ExploreRequest;
use faultline_run::{EngineReply, EngineRequest};
use yew::prelude::*;

use super::sender::Sender;
use crate::workspace::code::wire::{self, Heard, Wire};
use crate::workspace::player::Player;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub player: Player,
    pub pane: usize,
    pub sender: Sender,
}

pub struct Search {
    wire: Option<Wire>,
    request: EngineRequest,
}

impl Component for Search {
    type Message = Heard;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let (props, link) = (ctx.props(), ctx.link().clone());
        let request = EngineRequest::Explore(ExploreRequest {
            run: props.player.read(|session| session.undisturbed(props.pane)),
            property: String::new(),
            faults: None,
        });
        let mut wire = Wire::without_python(move |heard| link.send_message(heard));
        match &mut wire {
            Some(wire) => {
                wire.send(&request);
            }
            None => props.sender.send(StudioMessage::Searched(Err(
                "The browser could not start the test.".to_owned(),
            ))),
        }
        Self { wire, request }
    }

    fn update(&mut self, ctx: &Context<Self>, heard: Heard) -> bool {
        let progress = match heard {
            Heard::Loading(_) | Heard::Done(_) => return false,
            Heard::EngineReply(_, EngineReply::Explored(progress)) => progress,
            Heard::EngineReply(..) => Err(wire::OTHER_VERSION.to_owned()),
            Heard::Failed(_) => Err(
                "The test stopped unexpectedly. Check your connection and try again.".to_owned(),
            ),
        };
        if let (Some(wire), Ok(_)) = (&mut self.wire, &progress) {
            wire.send(&self.request);
        }
        ctx.props().sender.send(StudioMessage::Searched(progress));
        false
    }

    fn view(&self, _: &Context<Self>) -> Html {
        Html::default()
    }
}

//! The home page's Raft cluster: the playground's run, in which a click crashes or restarts a node.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_curriculum::{Course, Found, Readings};
use faultline_page::playback::Playback;
use faultline_session::{Session, playground};
use faultline_sim::Time;
use faultline_view::mechanism::Focus;
use faultline_view::theme::Theme;
use faultline_view::{NodeStatus, Selection, sentences};
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

use crate::app::el::{El, button_of, el};
use crate::app::{dom, warm_up};
use crate::content::load_system;
use crate::workspace::intent::{Intent, Selected, Workspace};
use crate::workspace::player::Player;
use crate::workspace::stage::{PaneText, StageWatch, canvases};
use crate::workspace::watch::ScreenWatch;

/// The system that runs here.
pub const SYSTEM: &str = "raft";
/// By then the cluster has a leader and a few entries, which also makes a good still.
const START: Time = Time::from_millis(8_100);
/// The player's number for the mechanism of a single pane.
const MECHANISM: usize = 1;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub theme: &'static Theme,
}

pub enum Msg {
    Opened(Box<Session>),
    Changed,
    Intent(Intent),
    PlayOrPause,
}

/// Empty until its system has loaded. The rest of the page works without it.
#[derive(Default)]
pub struct LiveCluster {
    player: Option<Player>,
    stage: NodeRef,
    watches: Option<(StageWatch, Option<ScreenWatch>)>,
}

async fn open() -> Option<Session> {
    let system = load_system(SYSTEM).await.ok()?;
    dom::yield_to_browser().await;
    let run = playground::opening(system);
    warm_up::parameters(system, &run).await;
    let mut session = Session::open_among(&[system], &Course::default(), run).ok()?;
    session.seek(START, 0);
    warm_up::settle(&mut session).await;
    warm_up::stage(&session).await;
    Some(session)
}

impl Component for LiveCluster {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link().clone();
        spawn_local(async move {
            if let Some(session) = open().await {
                link.send_message(Msg::Opened(Box::new(session)));
            }
        });
        Self::default()
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match (msg, &self.player) {
            (Msg::Opened(session), _) => {
                let speed = session.system().playground.speed;
                let on_change = ctx.link().callback(|()| Msg::Changed);
                let mut playback = Playback::new(*session, speed);
                playback.set_focus(Focus {
                    hidden: ["chat", "terms", "votes", "logs"].map(str::to_owned).into(),
                    ..Focus::default()
                });
                let playback = Rc::new(RefCell::new(playback));
                let player = Player::new(playback, ctx.props().theme, on_change);
                if !dom::reduced_motion() {
                    play(&player);
                }
                self.player = Some(player);
            }
            (Msg::Changed, Some(player)) if player.has_played_out() => play(player),
            (Msg::PlayOrPause, Some(player)) if player.playing() => player.pause(),
            (Msg::PlayOrPause, Some(player)) => play(player),
            (Msg::Intent(intent), Some(player)) => {
                if let Some(command) = player.read(|session| command(session, intent)) {
                    // A run holds only so many commands; then it starts afresh.
                    player.change(|session| {
                        if session.insert(session.now(), &command).is_err() {
                            let _ = session.go_to(&playground::opening(session.system()));
                        }
                    });
                    play(player);
                }
            }
            _ => {}
        }
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        if let Some(player) = &self.player {
            player.set_theme(ctx.props().theme);
        }
        false
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let frame = el("div").class("live-cluster");
        let Some(player) = &self.player else {
            return frame.into();
        };
        let pane = PaneText {
            id: SYSTEM.into(),
            label: sentences::mechanism(&player.view(0)).join(" ").into(),
            hidden: false,
        };
        let pause = button_of("plain", if player.playing() { "Pause" } else { "Play" })
            .id("live-play")
            .on_click(ctx.link().callback(|_| Msg::PlayOrPause));
        frame
            .child(el("p").child(el("mark").text("Click or tap a computer to crash it")))
            .child(canvases("live", &self.stage, &[pane], false))
            .child(player.read(status).child(pause))
            .into()
    }

    fn rendered(&mut self, ctx: &Context<Self>, _first: bool) {
        let (Some(player), Some(stage)) = (&self.player, self.stage.cast::<Element>()) else {
            return;
        };
        self.watches.get_or_insert_with(|| {
            let workspace = Workspace {
                player: player.clone(),
                moment: 0,
                selected: Selected::default(),
                followed: 0,
                cutting: false,
                presenting: false,
                refused: None,
                theme: ctx.props().theme,
                on_intent: ctx.link().callback(Msg::Intent),
            };
            let player = player.clone();
            let screen = ScreenWatch::new(&stage, move |visible| player.set_visible(visible));
            (StageWatch::new(&workspace, stage, MECHANISM), screen)
        });
    }
}

/// Lets time run on, past the end of the timeline too.
fn play(player: &Player) {
    if player.read(|session| session.now() >= session.end()) {
        player.change(|session| {
            if !session.extend() {
                let _ = session.go_to(&playground::opening(session.system()));
            }
        });
    }
    player.play_until(player.read(Session::end));
}

/// The command for what the reader did on the stage.
fn command(session: &Session, intent: Intent) -> Option<String> {
    match intent {
        Intent::Inject(command) => Some(command),
        Intent::Offer(selected, _) => match selected.what {
            Selection::Node(name) if is_down(session, &name) => Some(format!("restart {name}")),
            Selection::Node(name) => Some(format!("crash {name}")),
            Selection::Message(id) => Some(format!("drop {id}")),
            Selection::Mark(_) | Selection::None => None,
        },
        _ => None,
    }
}

fn is_down(session: &Session, node: &str) -> bool {
    let report = session.lab(0).inspect(node);
    report.is_some_and(|report| report.status == NodeStatus::Down)
}

/// The caption, from the run's metrics.
fn status(session: &Session) -> El {
    let readings = Readings::of(session.lab(0));
    let read = |metric| match readings.find(metric) {
        Some(Found::Number(number)) => number as u32,
        _ => 0,
    };
    let (up, all) = (read("nodes_up"), read("param.nodes"));
    let state = match read("leader") {
        _ if 2 * up <= all => "too few to agree; click one to restart it".to_owned(),
        0 => "choosing a new leader".to_owned(),
        leader => format!("node {leader} leads"),
    };
    el("p")
        .class("live-status")
        .child(el("b").text("Live"))
        .child(
            el("span")
                .id("live-status")
                .text(format!("{up} of {all} nodes up, {state}")),
        )
}

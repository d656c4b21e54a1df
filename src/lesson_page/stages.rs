//! The stage's canvases: a mechanism and a result for each pane.

use faultline_page::LessonState;
use faultline_page::panel::leaves_room_for_both;
use faultline_page::playback::HasPlayback as _;
use faultline_session::Session;
use faultline_view::arrangement::{Shown, has_room_for_both};
use faultline_view::sentences;
use web_sys::Element;
use yew::prelude::*;

use super::view_switch;
use crate::app::dom;
use crate::app::el::{El, el};
use crate::workspace::canvas::picture_size;
use crate::workspace::intent::Workspace;
use crate::workspace::stage::{PaneText, StageWatch, canvases};
use crate::workspace::watch::{ScreenWatch, SizeWatch};

/// The width in pixels that both pictures need on a projector. One of 1280×720 has it beside the
/// settings.
const SHRUNK_MIN_WIDTH: i32 = 860;

/// The stage's elements, and the observers of their size, visibility and input.
#[derive(Default)]
pub struct Stages {
    /// The element that contains both the mechanisms and the results.
    pub container: NodeRef,
    mechanisms: NodeRef,
    results: NodeRef,
    /// The watchers of the results' canvases and of the mechanisms', in the player's order of
    /// surfaces.
    canvases: [Option<StageWatch>; 2],
    /// The element that the observers were given.
    watched: Option<Element>,
    observers: Option<(Option<SizeWatch>, Option<ScreenWatch>)>,
}

impl Stages {
    pub fn view(&self, state: &LessonState) -> El {
        let playback = state.playback();
        let session = state.session();
        let view = state.stage_view();
        let shown = view.shown(playback);
        let followed = view.followed(session);
        let text = |pane: usize, label: String, hidden: bool| PaneText {
            id: session.pane_id(pane).to_owned().into(),
            label: if state.activity().withholds_description() {
                "The system at the moment of the question.".into()
            } else {
                label.trim().to_owned().into()
            },
            hidden,
        };
        let panes = || 0..session.pane_count();
        let mechanism = |pane: usize| {
            let hidden = pane != followed && !view.shows_every_pane() || shown == Shown::Result;
            let description =
                (!hidden).then(|| sentences::mechanism(&playback.mechanism(pane)).join(" "));
            text(pane, description.unwrap_or_default(), hidden)
        };
        let result = |pane: usize| {
            let view = playback.results(pane);
            let description = match sentences::headline(&view) {
                Some(headline) => format!("{} {headline}", view.title),
                None => sentences::view(&view).join(" "),
            };
            text(pane, description, false)
        };
        let mechanisms: Vec<_> = panes().map(mechanism).collect();
        let results: Vec<_> = panes().map(result).collect();
        let title = state.mechanism_title();
        let title = title.map(|title| format!("Shown above: \u{201c}{title}\u{201d}"));
        el("div")
            .class("stages")
            .id("stages")
            .node(&self.container)
            .set("data-shown", view_switch::name(shown))
            .child(
                canvases("mechanism", &self.mechanisms, &mechanisms, false)
                    .set_some("data-run", title),
            )
            .child(canvases(
                "stage",
                &self.results,
                &results,
                state.lesson().stacked,
            ))
    }

    /// Hands the canvases that are on the page to the player.
    pub fn attach(&mut self, workspace: &Workspace, on_resize: impl FnOnce() -> Callback<()>) {
        let player = &workspace.player;
        let panes = player.read(Session::pane_count);
        let [Some(results), Some(mechanisms), Some(container)] =
            [&self.results, &self.mechanisms, &self.container].map(NodeRef::cast::<Element>)
        else {
            return;
        };
        if !self.canvases[0]
            .as_ref()
            .is_some_and(|watch| watch.is_of(&results, panes))
        {
            // A design brief shows the stage inside the studio's board, so the container is a new
            // element when a brief starts or ends, and must be observed afresh.
            if self.watched.replace(container.clone()).as_ref() != Some(&container) {
                self.observers = None;
            }
            // Drop the old watchers first, so that they release the canvases.
            self.canvases = [None, None];
            self.canvases = [(results, 0), (mechanisms, panes)]
                .map(|(stage, first)| Some(StageWatch::new(workspace, stage, first)));
        }
        for watch in self.canvases.iter().flatten() {
            watch.sync(workspace);
        }
        self.observers.get_or_insert_with(|| {
            let on_resize = on_resize();
            let player = player.clone();
            let size =
                SizeWatch::new(move || on_resize.emit(())).inspect(|size| size.add(&container));
            let screen = ScreenWatch::new(&container, move |visible| player.set_visible(visible));
            (size, screen)
        });
    }

    /// Whether the stage, as it is laid out now, has room for mechanism and results side by side.
    pub fn has_room(&self) -> bool {
        let container = self.container.cast::<Element>();
        container.is_some_and(|container| {
            let size = picture_size(&container);
            if container.matches("[data-column=narrow] *") == Ok(true) {
                leaves_room_for_both(size)
            } else {
                has_room_for_both(size)
            }
        })
    }

    /// Whether it is a presented playground or story on which both would fit in a laptop's type.
    /// `static/room/panels.css` makes the type smaller.
    pub fn can_shrink(&self) -> bool {
        // Use the window's height. The stage's depends on the answer, because a third button can
        // make the heading wrap.
        self.container.cast::<Element>().is_some_and(|container| {
            container.matches(".room:is(.playground, [data-story]) *") == Ok(true)
                && container.client_width() >= SHRUNK_MIN_WIDTH
                && dom::matches("(min-height: 560px)")
        })
    }
}

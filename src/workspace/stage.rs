//! The stage: a canvas for each run, painted by the player outside the virtual DOM.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlCanvasElement};
use yew::prelude::*;

use super::intent::Workspace;
use super::player::Player;
use super::targets::Targets;
use super::watch::SizeWatch;
use crate::app::el::{El, el};

/// A pane in words.
#[derive(Clone, Debug, PartialEq)]
pub struct PaneText {
    /// The pane's id.
    pub id: AttrValue,
    /// The stage's text alternative.
    pub label: AttrValue,
    /// It is not shown at the moment.
    pub hidden: bool,
}

/// Canvases in a row, or one beneath the other.
pub fn canvases(id: &'static str, node: &NodeRef, panes: &[PaneText], stacked: bool) -> El {
    let pane = |pane: &PaneText| {
        let canvas = el("canvas")
            .set("role", "img")
            .set("aria-label", pane.label.clone());
        // Filled outside the virtual DOM: see `targets`.
        let targets = el("div")
            .class("targets")
            // Use the role "toolbar", because in a "group" a screen reader keeps the arrow keys for
            // its own cursor.
            .set("role", "toolbar")
            .set("aria-label", "Nodes and messages");
        let picture = el("div").class("picture").child(canvas).child(targets);
        el("section")
            .class("pane")
            .set("data-pane", pane.id.clone())
            .flag("hidden", pane.hidden)
            .child(picture)
    };
    el("div")
        .class_if("stage", stacked, "stacked")
        .id(id)
        .node(node)
        .children(panes.iter().map(pane))
}

/// Watches canvases that are on the page; dropped, it stops.
pub struct StageWatch {
    player: Player,
    /// The number of its first canvas among the player's surfaces.
    first: usize,
    stage: Element,
    attached: Vec<HtmlCanvasElement>,
    targets: Targets,
    _sizes: Option<SizeWatch>,
}

impl StageWatch {
    /// Attaches the canvases within an element to the player as its surfaces from `first` on,
    /// reports their size changes to it, and makes their targets interactive.
    pub fn new(workspace: &Workspace, stage: Element, first: usize) -> Self {
        let player: &Player = &workspace.player;
        let canvases = stage.get_elements_by_tag_name("canvas");
        let resized = player.clone();
        let sizes = SizeWatch::new(move || resized.resized());
        let mut attached = Vec::new();
        for index in 0..canvases.length() {
            let Some(element) = canvases.item(index) else {
                continue;
            };
            if let Some(sizes) = &sizes {
                sizes.add(&element);
            }
            if let Ok(canvas) = element.dyn_into::<HtmlCanvasElement>() {
                player.attach_canvas(first + index as usize, canvas.clone());
                attached.push(canvas);
            }
        }
        Self {
            player: player.clone(),
            first,
            targets: Targets::new(workspace, &stage, first),
            stage,
            attached,
            _sizes: sizes,
        }
    }

    /// Shows the current selection on the stage.
    pub fn sync(&self, workspace: &Workspace) {
        self.targets.sync(workspace);
    }

    /// Disables the gesture that partitions the network by dragging a line across its links.
    pub fn forbid_cuts(&self) {
        self.targets.forbid_cuts();
    }

    /// Whether it watches this element with this number of panes.
    pub fn is_of(&self, stage: &Element, panes: usize) -> bool {
        self.stage == *stage && self.attached.len() == panes
    }
}

impl Drop for StageWatch {
    fn drop(&mut self) {
        self.player.detach_canvases(self.first, &self.attached);
    }
}

//! The mechanism view: a live cluster, and whatever a system draws around it.
//!
//! Every system gets the cluster from its [`Topology`]. A system that has more to show, such as a
//! hash ring or a state machine, implements [`Diagram`] and draws with a [`Pen`]. That code is
//! reached only through the system, so it adds nothing to the download of other lessons.

mod callout;
mod cluster;
mod controls;
mod glyphs;
mod pen;
pub mod ring_key;

pub use callout::{Callout, Side};
pub use cluster::{ClusterLayout, Spot};
pub use controls::{CONTROLS, FAULT_BUTTONS};
pub use glyphs::Badge;
pub use pen::{Pen, TextStyle};

use std::fmt;
use std::rc::Rc;

use crate::display::{DisplayList, Rect, Size};
use crate::panel::{Label, Topology, View};
use ring_key::{FoundKey, KeyMove};

/// A system's own drawing of its mechanism at one moment.
pub trait Diagram {
    /// Draws into [`Pen::area`], usually with [`Pen::cluster`] for the nodes and messages.
    fn paint(&self, cluster: &Topology, pen: &mut Pen);

    /// The text alternative of everything that it adds to the cluster, as whole sentences.
    fn describe(&self) -> Vec<String>;

    /// The parts that a lesson can reveal step by step; see [`Pen::shows`].
    fn parts(&self) -> &'static [&'static str] {
        &[]
    }

    /// The diagram's named quantities, which can be compared with those of an earlier run.
    fn readings(&self) -> Vec<(Label, f64)> {
        Vec::new()
    }

    /// The same drawing with an earlier run's [readings](Self::readings) in grey.
    fn with_before(&self, before: &[(Label, f64)]) -> Option<Mechanism> {
        let _ = before;
        None
    }

    /// Finds the key on a hash ring that the reader's move selects; `None` if the drawing cannot
    /// place it.
    fn find_key(&self, key_move: &KeyMove) -> Option<FoundKey> {
        let _ = key_move;
        None
    }

    /// The same drawing, with the key of this name as the one that is shown on the ring.
    fn with_key(&self, name: &str) -> Option<Mechanism> {
        let _ = name;
        None
    }
}

/// How a view draws its mechanism: the plain cluster by default, or a [`Diagram`].
#[derive(Clone, Default)]
pub struct Mechanism(Option<Rc<dyn Diagram>>);

impl Mechanism {
    /// A mechanism that a system draws itself.
    pub fn new(diagram: impl Diagram + 'static) -> Self {
        Self(Some(Rc::new(diagram)))
    }

    /// See [`Diagram::describe`].
    #[must_use]
    pub fn describe(&self) -> Vec<String> {
        self.0
            .as_ref()
            .map_or_else(Vec::new, |diagram| diagram.describe())
    }

    /// See [`Diagram::parts`].
    #[must_use]
    pub fn parts(&self) -> &'static [&'static str] {
        self.0.as_ref().map_or(&[], |diagram| diagram.parts())
    }

    /// See [`Diagram::readings`].
    #[must_use]
    pub fn readings(&self) -> Vec<(Label, f64)> {
        self.0
            .as_ref()
            .map_or_else(Vec::new, |diagram| diagram.readings())
    }

    /// See [`Diagram::with_before`].
    #[must_use]
    pub fn with_before(&self, before: &[(Label, f64)]) -> Option<Self> {
        self.0.as_ref()?.with_before(before)
    }

    /// See [`Diagram::find_key`].
    #[must_use]
    pub fn find_key(&self, key_move: &KeyMove) -> Option<FoundKey> {
        self.0.as_ref()?.find_key(key_move)
    }

    /// See [`Diagram::with_key`].
    #[must_use]
    pub fn with_key(&self, name: &str) -> Option<Self> {
        self.0.as_ref()?.with_key(name)
    }
}

impl fmt::Debug for Mechanism {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.describe()).finish()
    }
}

/// Diagrams are opaque, so they are compared by their text alternatives.
impl PartialEq for Mechanism {
    fn eq(&self, other: &Self) -> bool {
        self.describe() == other.describe()
    }
}

/// A lesson step's settings for the mechanism view.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Focus {
    /// Words that the narration names; they are highlighted.
    pub marks: Vec<String>,
    /// Parts that a later step reveals.
    pub hidden: Vec<String>,
    /// A hint in the legend on how to interact with the picture.
    pub hint: &'static str,
}

/// Empties the list and paints a view's mechanism over a whole canvas.
pub fn paint(view: &View, size: Size, focus: &Focus, list: &mut DisplayList) {
    list.clear();
    let canvas = Rect::new(0.0, 0.0, size.width, size.height);
    let Some(mut pen) = Pen::new(list, canvas, size.scale, focus) else {
        return;
    };
    match &view.mechanism.0 {
        Some(diagram) => diagram.paint(&view.cluster, &mut pen),
        None => {
            pen.legend(&view.cluster);
            pen.cluster(&view.cluster, pen.area);
        }
    }
    pen.finish();
}

/// Adds a plain cluster within a rectangle of a list.
pub(crate) fn paint_cluster(cluster: &Topology, within: Rect, scale: f32, list: &mut DisplayList) {
    let focus = Focus::default();
    if let Some(mut pen) = Pen::new(list, within, scale, &focus) {
        pen.cluster(cluster, pen.area);
        pen.finish();
    }
}

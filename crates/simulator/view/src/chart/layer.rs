//! A system's own drawing on a chart's lanes, such as the events of a space-time diagram.

use std::fmt::Debug;
use std::panic::RefUnwindSafe;
use std::sync::Arc;

use super::{Chart, Plot};
use crate::display::Rect;
use crate::mechanism::Pen;

/// Extra shapes drawn on a chart's lanes. It is a trait object so that its code is downloaded only
/// by systems that use it.
pub trait Layer: Debug + Send + Sync + RefUnwindSafe {
    /// Paints over the finished chart. `lanes` is the area that its lanes share equally.
    fn paint(&self, plot: &Plot, lanes: Rect, pen: &mut Pen);

    /// Whether it has a label that these words highlight.
    fn says(&self, words: &str) -> bool;

    /// Its text alternative.
    fn describe(&self) -> Vec<String>;
}

#[derive(Clone, Debug)]
pub(super) struct SharedLayer(pub Arc<dyn Layer>);

impl PartialEq for SharedLayer {
    fn eq(&self, other: &Self) -> bool {
        self.0.describe() == other.0.describe()
    }
}

impl Chart {
    /// Draws a layer on its lanes.
    #[must_use]
    pub fn layer(mut self, layer: impl Layer + 'static) -> Self {
        self.layer = Some(SharedLayer(Arc::new(layer)));
        self
    }
}

//! Paints panels as shapes. Every picture is centred in the area that it is given, and fills it.
//!
//! All painters follow three rules:
//! - Text is at least 11 pixels at scale 1, and grows with the area.
//! - A label that does not fit is shortened, or left out if even that would be unreadable. It never
//!   overlaps another or leaves the canvas.
//! - Colour is never the only cue: a shape, dash or word gives the same information.

mod context;
mod spacetime;

pub use context::node_name;
pub(crate) use context::{cross, push_node_name};
pub use spacetime::{SpaceTimeFrame, lanes_that_fit, space_time};

use crate::chart::{Chart, Margins};
use crate::display::{DisplayList, Rect, Size};
use crate::mechanism::paint_cluster;
use crate::panel::{Panel, Topology};
use crate::picture::Sizes;
use context::{PaintContext, TypeSizes};

/// Empties the list and paints a panel, with its title, over a whole canvas.
pub fn paint(panel: &Panel, size: Size, list: &mut DisplayList) {
    list.clear();
    let canvas = Rect::new(0.0, 0.0, size.width, size.height);
    paint_into(panel, canvas, size.scale, list);
}

/// Adds a panel, with its title, within a rectangle of the list.
pub fn paint_into(panel: &Panel, within: Rect, scale: f32, list: &mut DisplayList) {
    if within.width < 1.0 || within.height < 1.0 {
        return;
    }
    let mut context = PaintContext::new(within, scale, list);
    context.title(title(panel));
    paint_body(panel, &mut context);
}

/// Empties the list and paints a panel without its title, for a page that displays the title
/// itself.
pub fn paint_untitled(panel: &Panel, size: Size, list: &mut DisplayList) {
    list.clear();
    if size.width >= 1.0 && size.height >= 1.0 {
        let canvas = Rect::new(0.0, 0.0, size.width, size.height);
        match panel {
            // Skip the context's margin. A picture adds its own, and a legend is too short to fit
            // both.
            Panel::Picture(picture) => crate::picture::paint(picture, canvas, size.scale, list),
            _ => paint_body(panel, &mut PaintContext::new(canvas, size.scale, list)),
        }
    }
}

/// Empties the list and paints nodes, links and messages over a whole canvas.
pub fn cluster(panel: &Topology, size: Size, list: &mut DisplayList) {
    list.clear();
    let canvas = Rect::new(0.0, 0.0, size.width, size.height);
    paint_cluster(panel, canvas, size.scale, list);
}

/// The preferred height in pixels of a panel of this width beside a stage: enough for its rows of
/// bars, or else a landscape shape.
#[must_use]
pub fn preferred_height(panel: &Panel, width: f32, scale: f32) -> f32 {
    let sizes = TypeSizes::at(width, width, scale);
    let rows = match panel {
        Panel::Bars(panel) => (panel.bars.len() as f32 * 2.1 + 5.0) * sizes.body,
        _ => width * 0.75,
    };
    let title = if title(panel).is_empty() {
        0.0
    } else {
        sizes.title_height()
    };
    rows + title
}

/// A panel's title; empty where it has none.
#[must_use]
pub fn title(panel: &Panel) -> &str {
    match panel {
        Panel::Topology(panel) => &panel.title,
        Panel::Picture(panel) => &panel.title,
        Panel::Bars(panel) => &panel.title,
        Panel::Table(panel) => &panel.title,
        Panel::Series(panel) => &panel.title,
    }
}

fn paint_body(panel: &Panel, context: &mut PaintContext) {
    match panel {
        Panel::Picture(panel) => {
            crate::picture::paint(panel, context.area, context.scale, context.list);
        }
        Panel::Bars(panel) => chart(&panel.into(), context),
        Panel::Series(panel) => chart(&panel.into(), context),
        Panel::Topology(panel) => paint_cluster(panel, context.area, context.scale, context.list),
        // The page renders tables as HTML.
        Panel::Table(_) => {}
    }
}

fn chart(chart: &Chart, context: &mut PaintContext) {
    let Rect { width, height, .. } = context.area;
    let sizes = Sizes::at(Size {
        width,
        height,
        scale: context.scale,
    });
    chart.paint_within(context.list, context.area, sizes, Margins::default());
}

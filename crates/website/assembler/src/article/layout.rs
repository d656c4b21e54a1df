//! Choosing the heights of a figure's pictures.

use faultline_session::reader::figure::{Figure, Width};
use faultline_view::display::{DisplayList, Geometry, Size, Weight};
use faultline_view::mechanism::{self, Focus};
use faultline_view::picture::Stage;
use faultline_view::{View, legibility};

use crate::article::plan::HEIGHTS;

/// The usual height of a picture, in pixels.
const DEFAULT_HEIGHT: f32 = 340.0;
/// Text above this y coordinate is a picture's own heading.
const HEADING_BOTTOM: f32 = 24.0;
/// The space left free beneath a short table.
const SPARE_HEIGHT: f32 = 60.0;
/// The extra heights to try, so that all of a picture's text fits.
const EXTRA_HEIGHTS: [f32; 4] = [0.0, 50.0, 110.0, 180.0];

/// Whether a pane has a title that its mechanism does not show, even on a phone.
pub fn needs_title(view: &View, figure: &Figure) -> bool {
    let focus = Focus {
        hidden: figure.hidden.clone(),
        ..Focus::default()
    };
    let title = view.title.to_lowercase();
    let mut list = DisplayList::new();
    mechanism::paint(
        view,
        Size::new(Width::Narrow.pixels(), DEFAULT_HEIGHT),
        &focus,
        &mut list,
    );
    let is_shown = list.shapes().iter().any(|shape| match shape.geometry {
        Geometry::Text(text) if text.weight == Weight::Strong && text.at.y < HEADING_BOTTOM => {
            list.str(text.content).to_lowercase().ends_with(&title)
        }
        _ => false,
    });
    !title.is_empty() && !is_shown
}

/// Sets a figure's heights to the smallest that give the best legibility, and returns any remaining
/// legibility faults.
pub fn fit(
    figure: &mut Figure,
    views: &[View],
    width: Width,
    requested_height: Option<u16>,
) -> Vec<String> {
    let has_two_charts = views[0].stage.charts().len() > 1;
    let mut base_heights = match (width, requested_height) {
        (Width::Wide, Some(height)) => [f32::from(height.clamp(HEIGHTS.0, HEIGHTS.1)); 2],
        (Width::Wide, None) if figure.is_stacked && views.len() > 1 => [DEFAULT_HEIGHT, 220.0],
        // The mechanism and the results should fit on a laptop's screen together.
        (Width::Wide, None) if figure.has_results && !figure.mechanisms.is_empty() => {
            [270.0, 220.0]
        }
        (Width::Narrow, _) if views.len() > 1 => [DEFAULT_HEIGHT, 270.0],
        _ if has_two_charts => [DEFAULT_HEIGHT, 420.0],
        _ => [DEFAULT_HEIGHT; 2],
    };
    if figure.has_results && requested_height.is_none() && views.len() == 1 {
        let used = used_height(&views[0], Size::new(width.pixels(), base_heights[1]));
        base_heights[1] = base_heights[1].min(used + SPARE_HEIGHT);
    }
    let mut defects_with = |heights: [f32; 2]| {
        figure.heights[width as usize] = heights;
        let (list, size) = figure.paint(views, width, true);
        legibility::faults(&list, size)
    };
    let mut best = base_heights;
    let mut fewest = usize::MAX;
    for picture in 0..base_heights.len() {
        for extra in EXTRA_HEIGHTS {
            let mut heights = best;
            heights[picture] = base_heights[picture] + extra;
            match defects_with(heights).len() {
                0 => return Vec::new(),
                count if count < fewest => (best, fewest) = (heights, count),
                _ => {}
            }
        }
    }
    defects_with(best)
}

/// How far down a canvas a pane's results reach.
fn used_height(view: &View, size: Size) -> f32 {
    let mut list = DisplayList::new();
    Stage::new([(view, size)], &[]).paint([&mut list]);
    let baselines = list.shapes().iter().map(|shape| match shape.geometry {
        Geometry::Text(text) => text.at.y,
        _ => 0.0,
    });
    baselines.fold(list.extent().1, f32::max).ceil()
}

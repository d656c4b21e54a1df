//! The layout for a protocol that draws its own picture: styled nodes, regions and links behind
//! them, boards (tables, grids and timelines) beneath or beside them, and a legend.

mod actor;
mod arrange;
mod backdrop;
mod board;
mod key;
mod plate;
mod sheet;

use faultline_runtime::Scene;
use faultline_view::display::Rect;
use faultline_view::mechanism::{ClusterLayout, Pen};
use faultline_view::{Label, Tone, Topology};

pub use actor::Actor;
use backdrop::{Link, Region};
use board::Board;
use key::Key;

use crate::hosted::Hosted;

/// Stage widths, in units of the font size. From the first, boards can stand beside the nodes or
/// each other. From the second, they always stand beside the nodes.
const TWO_COLUMNS_WIDTH_MIN: f32 = 30.0;
const WIDE_STAGE_WIDTH: f32 = 62.0;
/// The stage's width and height, in units, beyond which the picture is enlarged. `ENLARGEMENT_MAX`
/// is the greatest factor.
const ENLARGE_ABOVE: (f32, f32) = (66.0, 21.0);
const ENLARGEMENT_MAX: f32 = 1.22;
/// The least width of a node in a row of them, in units.
const NODE_PITCH: f32 = 2.3;
/// The widest that boards are beside the nodes and beneath them, in units.
const BOARDS_WIDTH: (f32, f32) = (38.0, 54.0);
/// The largest share of the stage that boards may take.
const BOARDS_SHARE_MAX: f32 = 0.64;
const GAP: f32 = 0.4;

/// The blocks that the `@stage` functions have returned.
#[derive(Default)]
pub struct Picture {
    pub headline: Option<(Label, Tone)>,
    legend: Option<Key>,
    regions: Vec<Region>,
    links: Vec<Link>,
    boards: Vec<Board>,
}

impl Picture {
    pub fn read(run: &Scene<Hosted>, actors: &[Actor]) -> Self {
        let mut picture = Self::default();
        for block in run.system.observer.scenery.blocks() {
            match block.text(0) {
                "text" => {
                    picture.headline =
                        Some((block.text(1).into(), block.tone(2).unwrap_or(Tone::Ink)))
                }
                "legend" => picture.legend = Some(Key::read(block.list(2), block.text(1))),
                "region" => picture.regions.extend(Region::read(block, actors)),
                "link" => picture.links.extend(Link::read(block, actors)),
                _ => picture.boards.extend(Board::read(run, block)),
            }
        }
        let observer = &run.system.observer;
        if !observer
            .scenery
            .blocks()
            .any(|block| block.text(0) == "region")
        {
            for zone in &observer.settings.zones {
                let names = zone.nodes.iter().map(|id| &*run.config().names[id.index()]);
                picture
                    .regions
                    .extend(Region::new(&zone.name, names, actors));
            }
        }
        picture
    }

    pub fn paint(&self, actors: &[Actor], cluster: &Topology, pen: &mut Pen) {
        let actors: Vec<_> = actors.iter().map(|actor| actor.revealed(pen)).collect();
        let boards: Vec<_> = self
            .boards
            .iter()
            .filter_map(|board| board.revealed(pen))
            .collect();
        match self.legend.as_ref().filter(|_| pen.shows("legend")) {
            Some(legend) => legend.paint_as_legend(cluster, pen),
            None if boards.is_empty() || !pen.is_narrow() => pen.legend(cluster),
            None => {}
        }
        let (area, panel) = divide(&actors, &boards, pen);
        self.paint_cluster(&actors, cluster, area, pen);
        paint_boards(&boards, panel, pen);
    }

    fn paint_cluster(&self, actors: &[Actor], cluster: &Topology, area: Rect, pen: &mut Pen) {
        let plan = arrange::best(actors, cluster, &self.regions, area, pen);
        let mut unlabelled = cluster.clone();
        for node in &mut unlabelled.nodes {
            node.label = Label::default();
        }
        let centres: Vec<_> = plan.seats.iter().map(|seat| seat.body.center()).collect();
        let mut layout = ClusterLayout::at(&unlabelled, pen, area, &centres, plan.radius);
        for (region, rect) in self.regions.iter().zip(&plan.regions) {
            region.paint(*rect, pen);
        }
        for ((spot, seat), actor) in layout.spots.iter_mut().zip(&plan.seats).zip(actors) {
            spot.fill(seat.body);
            spot.tray = seat.tray;
            actor.paint_crowd(seat.body, pen);
        }
        for link in &self.links {
            link.paint(&layout, pen);
        }
        layout.paint_unlabelled(&unlabelled, pen);
        for (actor, seat) in actors.iter().zip(&plan.seats) {
            actor.paint(seat, pen);
        }
        for (actor, seat) in actors.iter().zip(&plan.seats) {
            plate::paint(actor, seat, &plan, pen);
        }
        for (region, rect) in self.regions.iter().zip(&plan.regions) {
            region.paint_name(*rect, pen);
        }
    }

    pub fn describe(&self, actors: &[Actor]) -> Vec<String> {
        let mut sentences: Vec<_> = self
            .regions
            .iter()
            .map(|region| region.describe(actors))
            .collect();
        sentences.extend(self.links.iter().filter_map(|link| link.describe(actors)));
        for board in &self.boards {
            sentences.extend(board.describe());
        }
        sentences
    }

    /// The parts that a lesson can reveal, besides the rows of the nodes.
    pub fn parts(&self) -> Vec<&str> {
        let mut parts = vec![
            "value",
            "queue",
            "holds",
            "headline",
            "legend",
            "cuts",
            "violation",
        ];
        for board in &self.boards {
            parts.extend(board.parts());
        }
        parts
    }
}

/// Uses larger type and shapes on a stage that would otherwise be mostly empty.
pub fn enlarge(pen: &mut Pen) {
    let fitted_unit = (pen.area.width / ENLARGE_ABOVE.0).min(pen.area.height / ENLARGE_ABOVE.1);
    pen.unit = fitted_unit.clamp(pen.unit, pen.unit * ENLARGEMENT_MAX);
}

/// Whether several boards stand side by side in a panel of this width.
fn fit_side_by_side(boards: &[Board], width: f32, pen: &Pen) -> bool {
    let needed: f32 = boards
        .iter()
        .map(|board| board.widths(pen).0 + pen.unit * GAP)
        .sum();
    width > pen.unit * BOARDS_WIDTH.0 + 1.0 && needed <= width
}

/// Divides the stage into an area for the nodes and one for the boards.
fn divide(actors: &[Actor], boards: &[Board], pen: &Pen) -> (Rect, Rect) {
    let bounds = pen.area;
    let unit = pen.unit;
    if boards.is_empty() {
        return (bounds, bounds);
    }
    let width = bounds.width.min(unit * BOARDS_WIDTH.1);
    let is_row = fit_side_by_side(boards, width, pen);
    let mut minimum = 0.0_f32;
    let mut preferred = 0.0_f32;
    let mut narrowest = 0.0_f32;
    for board in boards {
        let heights = board.heights(pen);
        (minimum, preferred) = if is_row {
            (minimum.max(heights.0), preferred.max(heights.1))
        } else {
            (minimum + heights.0 + unit * GAP, preferred + heights.1)
        };
        narrowest = narrowest.max(board.widths(pen).0);
    }
    let spare = bounds.height - arrange::comfortable_height(actors, pen);
    let can_be_beside = bounds.width > (unit * TWO_COLUMNS_WIDTH_MIN).max(bounds.height * 1.45)
        && narrowest <= bounds.width * BOARDS_SHARE_MAX;
    // A timeline gains more from width than a table does.
    let has_timeline = boards
        .iter()
        .any(|board| matches!(board, Board::Timeline(..)));
    let share = if has_timeline && bounds.width > unit * BOARDS_WIDTH.0 {
        0.54
    } else {
        0.48
    };
    let column = (bounds.width * share)
        .min(unit * BOARDS_WIDTH.0)
        .max((narrowest / unit).ceil() * unit);
    let row = arrange::longest_row(actors);
    let is_wide = bounds.width > unit * WIDE_STAGE_WIDTH;
    let wants_beside =
        if row == actors.len() || row as f32 * NODE_PITCH * unit > bounds.width - column {
            minimum > bounds.height * BOARDS_SHARE_MAX
        } else if row >= arrange::LONG_ROW {
            is_wide || spare < minimum
        } else {
            is_wide || spare < minimum + ((preferred - minimum) * 0.25).min(unit * 1.5)
        };
    if can_be_beside && wants_beside {
        let (area, column) = bounds.split_right(column);
        let preferred: f32 = boards.iter().map(|board| board.heights(pen).1 * 1.25).sum();
        (
            area.split_right(unit * if is_wide { 4.0 * GAP } else { GAP })
                .0,
            column.inset(0.0, (column.height - preferred).max(0.0) / 2.0),
        )
    } else {
        let (area, row) = bounds.split_bottom(
            spare
                .min(preferred)
                .max(minimum)
                .min(bounds.height * BOARDS_SHARE_MAX),
        );
        (
            area.split_bottom(unit * GAP).0,
            row.inset((row.width - width) / 2.0, 0.0),
        )
    }
}

fn paint_boards(boards: &[Board], mut panel: Rect, pen: &mut Pen) {
    let is_row = fit_side_by_side(boards, panel.width, pen);
    let gap = pen.unit * GAP;
    let size_range = |board: &Board| {
        if is_row {
            board.widths(pen)
        } else {
            board.heights(pen)
        }
    };
    let size_ranges: Vec<_> = boards.iter().map(size_range).collect();
    let available =
        if is_row { panel.width } else { panel.height } - gap * (boards.len() as f32 - 1.0);
    for (board, length) in boards.iter().zip(sheet::share(&size_ranges, available)) {
        let split = if is_row {
            Rect::split_left
        } else {
            Rect::split_top
        };
        board.paint(split(&panel, length).0, pen);
        panel = split(&panel, length + gap).1;
    }
}

//! The table of the nodes' state. A program can keep any amount, so the table shows as many
//! fields as fit and counts the rest, which the inspector shows.

use faultline_runtime::text::{pluralise, shortened};
use faultline_sim::NodeId;
use faultline_view::display::{Point, Rect};
use faultline_view::mechanism::{ClusterLayout, Pen, TextStyle};
use faultline_view::{NodeStatus, Tone, Topology};

use super::Lab;
use super::state::{Field, Source};

pub enum Table {
    /// One row for each node.
    Rows(Rect),
    /// One column for each node, beneath that node.
    Beneath(Rect),
}

impl Table {
    /// The width of the field names beside [`Table::Beneath`].
    pub fn gutter(nodes: usize, pen: &Pen) -> f32 {
        pen.unit * if nodes <= 2 { 6.8 } else { 5.2 }
    }

    pub fn paint(&self, lab: &Lab, cluster: &Topology, layout: &ClusterLayout, pen: &mut Pen) {
        let (Self::Rows(rect) | Self::Beneath(rect)) = *self;
        pen.panel(rect);
        pen.reserve(rect);
        let inner = rect.inset(pen.unit * 0.5, pen.unit * 0.15);
        match self {
            _ if lab.fields.is_empty() => {
                let style = pen.small(Tone::Muted).centered();
                pen.text("No node has any state yet.", rect.center(), style);
            }
            Self::Rows(_) => paint_rows(lab, cluster, inner, pen),
            Self::Beneath(_) => paint_beneath(lab, cluster, layout, inner, pen),
        }
    }
}

/// The width of a field's column. It grows in steps, so that the table rarely moves.
fn column_width(field: &Field, wording: usize, pen: &Pen) -> f32 {
    let style = pen.small(Tone::Ink);
    let unit = pen.unit;
    let cells = field.cells.iter().flatten();
    let content = match (field.source, wording) {
        (Source::Values, _) => unit * [19.5, 6.5][wording],
        (Source::Timer, 0) => unit * 7.5,
        (Source::Network, _) => unit * [11.0, 5.5][wording],
        _ => cells.fold(0.0, |max, cell| style.width(&cell[wording]).max(max)),
    };
    let step = unit * 1.3;
    let content = (content / step).ceil().max(2.0) * step;
    content.max(style.bold().width(&field.name)) + unit * 0.6
}

/// The height of the two lines above a column, in units of the font size.
const HEADER_HEIGHT: f32 = 2.1;

/// Draws a row for each node. Fields that do not fit side by side continue in another band of rows,
/// if there is room for one.
fn paint_rows(lab: &Lab, cluster: &Topology, rect: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    let nodes = lab.nodes as f32;
    let capacity = ((rect.height / (unit * (HEADER_HEIGHT + 0.4 + nodes * 1.25))) as usize).max(1);
    let mut bands = Vec::new();
    let mut rest = &lab.fields[..];
    while bands.len() < capacity {
        let widths = share_width(rest, rect.width - unit * 1.3, pen);
        if widths.is_empty() {
            break;
        }
        let fields;
        (fields, rest) = rest.split_at(widths.len());
        bands.push((fields, widths));
    }
    let hidden = program_field_count(rest);
    let needed = unit * (1.2 + bands.len() as f32 * (HEADER_HEIGHT + nodes * 1.25));
    let has_footer = hidden > 0 && rect.height >= needed;
    let (rect, footer) = rect.split_bottom(if has_footer { unit * 1.2 } else { 0.0 });
    let height = (rect.height / bands.len() as f32).min(unit * (HEADER_HEIGHT + 0.8 + nodes * 2.2));
    let top = rect.center().y - height * bands.len() as f32 / 2.0;
    for (index, (fields, widths)) in bands.iter().enumerate() {
        let y = top + index as f32 * height;
        let gap = if bands.len() > 1 { unit * 0.2 } else { 0.0 };
        let rect = Rect { y, height, ..rect }.inset(0.0, gap);
        paint_band(lab, cluster, (fields, widths), rect, pen);
    }
    if has_footer {
        let text = format!("{} not shown", pluralise(hidden, "more field"));
        pen.text(&text, footer.at(0.0, 0.4), pen.small(Tone::Muted));
    } else if hidden > 0 {
        let corner = Point::new(rect.x, top + unit * 0.6);
        pen.text(&format!("+{hidden}"), corner, pen.small(Tone::Muted));
    }
}

/// The widths of the leading fields that fit. Each gets its minimum, and spare room goes to the
/// first.
fn share_width(fields: &[Field], mut spare: f32, pen: &Pen) -> Vec<f32> {
    let mut widths = Vec::new();
    let mut source = None;
    for (index, field) in fields.iter().enumerate() {
        let mut min_width = column_width(field, 1, pen);
        // Two fields get their full width if it fits: the first, which matters most, and the last
        // of the program's own, which can push out only the fields for timers and messages.
        let has_priority = index == 0 || program_field_count(&fields[index..]) == 1;
        let full = column_width(field, 0, pen);
        if is_program_field(field) && has_priority && full <= spare {
            min_width = full;
        }
        if source.replace(field.source) != Some(field.source) {
            min_width = min_width
                .max(pen.small(Tone::Muted).width(field.source.heading()) + pen.unit * 0.6);
        }
        if min_width > spare {
            break;
        }
        widths.push(min_width);
        spare -= min_width;
    }
    for (field, width) in fields.iter().zip(&mut widths) {
        let more = match (column_width(field, 0, pen) - *width).max(0.0) {
            extra if extra <= spare => extra,
            _ if field.source == Source::Values => spare,
            _ => 0.0,
        };
        spare -= more;
        *width += more;
    }
    widths
}

fn paint_band(
    lab: &Lab,
    cluster: &Topology,
    columns: (&[Field], &[f32]),
    rect: Rect,
    pen: &mut Pen,
) {
    let unit = pen.unit;
    let pitch = (rect.height - HEADER_HEIGHT * unit) / lab.nodes as f32;
    let row = |node: usize| rect.y + HEADER_HEIGHT * unit + node as f32 * pitch;
    for (index, node) in cluster.nodes[..lab.nodes].iter().enumerate() {
        let tone = match node.status {
            NodeStatus::Down => Tone::Bad,
            _ => node.tone,
        };
        let at = Point::new(rect.x, row(index) + pitch / 2.0);
        pen.text(&node.name, at, pen.small(tone).bold());
    }
    let mut x = rect.x + unit * 1.9;
    let mut source = None;
    for (field, width) in columns.0.iter().zip(columns.1) {
        if source.replace(field.source) != Some(field.source) {
            let at = Point::new(x, rect.y + unit * 0.55);
            pen.text(field.source.heading(), at, pen.small(Tone::Muted));
        }
        let at = Point::new(x, rect.y + unit * 1.6);
        pen.text(&field.name, at, pen.small(Tone::Ink).bold());
        for node in 0..lab.nodes {
            let rect = Rect::new(x, row(node), width - unit * 0.6, pitch);
            paint_cell(lab, field, node, (rect, pitch), false, pen);
        }
        x += width;
    }
}

fn paint_beneath(lab: &Lab, cluster: &Topology, layout: &ClusterLayout, rect: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    let muted = pen.small(Tone::Muted);
    let (names, cells) = rect.split_left(Table::gutter(lab.nodes, pen) - unit * 0.5);
    let capacity = ((rect.height / (unit * 1.3)) as usize).max(1);
    let visible = if lab.fields.len() > capacity {
        capacity - 1
    } else {
        lab.fields.len()
    };
    // The values wrap onto a second or third line where there is room.
    let extra = match lab.spread {
        Some(_) if lab.nodes > 2 => capacity.saturating_sub(lab.fields.len()).min(2),
        _ => 0,
    };
    // The columns of two nodes are not always under them, so they are named if there is room.
    let is_headed = lab.nodes == 2 && capacity > lab.fields.len();
    let lines = lab.fields.len().min(capacity) + extra + usize::from(is_headed);
    let pitch = (rect.height / lines as f32).min(unit * 1.9);
    let mut y = rect.center().y - pitch * lines as f32 / 2.0;
    let width = cells.width / lab.nodes as f32;
    y += if is_headed { pitch } else { 0.0 };
    for (index, field) in lab.fields[..visible].iter().enumerate() {
        let on_disk = format!("{} (disk)", field.name);
        let wordings = [&*on_disk, &field.name, &shortened(&field.name, 6)];
        let wordings = &wordings[usize::from(field.source != Source::Disk)..];
        let at = Point::new(names.x, y + pitch / 2.0);
        pen.text_within(wordings, at, muted, names.width);
        let height = match field.source {
            Source::Values => pitch * (1 + extra) as f32,
            _ => pitch,
        };
        for (node, spot) in layout.spots[..lab.nodes].iter().enumerate() {
            let share = Rect::new(cells.x + node as f32 * width, y, width, height);
            let x = spot.center.x;
            // Put the cell under its node if it has enough room there, or else in the middle of
            // that node's share of the width.
            let half = (x - share.x).min(share.right() - x);
            let rect = match half {
                _ if lab.nodes > 2 => Rect::new(x - width / 2.0, y, width, height),
                _ if half > width * 0.3 || half > unit * 7.0 => {
                    Rect::new(x - half, y, 2.0 * half, height)
                }
                _ => share,
            };
            if is_headed && index == 0 {
                let at = Point::new(rect.center().x, y - pitch / 2.0);
                pen.text(
                    &cluster.nodes[node].name,
                    at,
                    pen.small(Tone::Ink).bold().centered(),
                );
            }
            paint_cell(lab, field, node, (rect.inset(2.5, 0.0), pitch), true, pen);
        }
        y += height;
    }
    if let count @ 1.. = program_field_count(&lab.fields[visible..]) {
        let at = Point::new(names.x, y + pitch / 2.0);
        pen.text(&format!("+{count} more"), at, muted);
    }
}

/// Whether the program itself keeps a field.
fn is_program_field(field: &Field) -> bool {
    matches!(field.source, Source::Disk | Source::Memory)
}

fn program_field_count(fields: &[Field]) -> usize {
    fields
        .iter()
        .filter(|field| is_program_field(field))
        .count()
}

fn paint_cell(
    lab: &Lab,
    field: &Field,
    node: usize,
    place: (Rect, f32),
    centered: bool,
    pen: &mut Pen,
) {
    let (rect, line) = place;
    let align = |style: TextStyle| if centered { style.centered() } else { style };
    let at = rect.at(if centered { 0.5 } else { 0.0 }, 0.5);
    match (&lab.spread, &field.cells[node]) {
        (Some(spread), _) if field.source == Source::Values => {
            spread.paint(NodeId(node as u32), rect, line, centered, pen);
        }
        (_, Some([full, short])) => {
            let style = align(pen.small(Tone::Ink));
            pen.text_within(
                &[full, short, &shortened(short, 3)],
                at,
                style,
                rect.width + 0.5,
            );
        }
        _ => _ = pen.text("–", at, align(pen.small(Tone::Muted))),
    }
}

//! Draws the transactions mechanism. Labels go above the coordinators and beneath the replicas, so
//! that no link crosses them.

use faultline_sim::NodeId;
use faultline_view::display::{Point, Rect, Stroke};
use faultline_view::mechanism::{ClusterLayout, Pen, Side};
use faultline_view::{Tone, Topology};

use super::{AccountView, Bank, CoordinatorView, ShardView, Wordings, colour};
use crate::canary::ballot;
use crate::transactions::process::coordinator_name;
use crate::transactions::shard_name;

pub(super) fn paint(bank: &Bank, cluster: &Topology, pen: &mut Pen) {
    let unit = pen.unit;
    let columns = |shard: &ShardView| shard.accounts.len().max(1) as f32;
    let total_columns: f32 = bank.shards.iter().map(columns).sum();
    let max_width = (total_columns * 13.0 * unit).max(52.0 * unit);
    let area = pen
        .area
        .inset(((pen.area.width - max_width) / 2.0).max(0.0), 0.0);
    let narrowest = bank
        .shards
        .iter()
        .map(columns)
        .fold(total_columns, f32::min)
        / total_columns
        * area.width;
    let pitch = (narrowest / bank.copies as f32).min(7.0 * unit);
    let radius = match (area.height * 0.065)
        .clamp(unit, 2.0 * unit)
        .min(pitch * 0.33)
    {
        radius if radius >= 0.82 * unit => radius,
        // Too small for a name: the nodes become dots.
        radius => radius.min(0.5 * unit),
    };

    // On a short canvas, put the labels side by side where possible, to leave more height for the
    // messages to travel.
    let is_short = area.height < 21.0 * unit;
    let count = bank.coordinators.len() as f32;
    let has_one_line = is_short && area.width / count >= 24.0 * unit;
    let (captions, rest) = area.split_top(if has_one_line { 1.4 } else { 2.6 } * unit);
    let cards = if is_short && area.width / total_columns >= 11.0 * unit {
        3.3 * unit
    } else {
        (area.height * 0.2).clamp(4.3 * unit, 7.0 * unit)
    };
    let (field, below) = rest.split_bottom(cards + 1.9 * unit);
    let mut positions = Vec::with_capacity(cluster.nodes.len());
    let width = (area.width / count).min(if has_one_line { 28.0 } else { 20.0 } * unit);
    let left = area.center().x - width * count / 2.0;
    for (index, view) in bank.coordinators.iter().enumerate() {
        let cell = Rect::new(
            left + index as f32 * width,
            captions.y,
            width,
            captions.height,
        );
        let center = Point::new(cell.center().x, field.y + 1.3 * radius);
        coordinator(view, NodeId(index as u32), cell, (center, radius), pen);
        positions.push(center);
    }

    if positions[0].x - pen.area.x > 14.0 * unit {
        ballot::timeout_key(cluster, Point::new(pen.area.x, field.y), pen);
    }

    let (mut x, y) = (area.x, field.bottom() - 1.2 * radius);
    // The first replica stands in the middle, and higher than the others where there is room.
    let lift = if bank.copies > 1 && field.height > 10.0 * unit {
        1.6 * radius
    } else {
        0.0
    };
    for (number, shard) in (0..).zip(&bank.shards) {
        let width = area.width * columns(shard) / total_columns;
        let gap = (width * 0.02).max(1.5);
        let top = y - lift * 0.6;
        pen.panel(Rect::new(x, top, width, below.bottom() - top).inset(gap, 0.0));
        let inner = Rect::new(x, below.y, width, below.height).inset(gap * 2.0, 0.0);
        accounts(shard, shard_name(number), inner, pen);
        let middle = (bank.copies - 1) / 2;
        for copy in 0..bank.copies {
            let slot = match copy {
                0 => middle,
                _ if copy <= middle => copy - 1,
                _ => copy,
            };
            let offset = (slot as f32 - (bank.copies - 1) as f32 / 2.0) * pitch;
            let y = if copy == 0 { y - lift } else { y };
            positions.push(Point::new(x + width / 2.0 + offset, y));
        }
        x += width;
    }
    let mut layout = ClusterLayout::at(cluster, pen, field, &positions, radius);
    for (index, spot) in layout.spots.iter_mut().enumerate() {
        let is_coordinator = index < bank.coordinators.len();
        spot.side = if is_coordinator {
            Side::Right
        } else {
            Side::Above
        };
    }
    layout.paint(cluster, pen);
}

fn as_strs(wordings: &Wordings) -> [&str; 3] {
    wordings.each_ref().map(String::as_str)
}

/// Draws a coordinator's transaction and state above it, and its collected votes on its right.
fn coordinator(view: &CoordinatorView, id: NodeId, cell: Rect, node: (Point, f32), pen: &mut Pen) {
    let (unit, (center, radius), tone) = (pen.unit, node, colour(id));
    let name = coordinator_name(id);
    let role = format!("Coordinator {name}");
    let title = view
        .request
        .as_ref()
        .map_or([&*role, "Coordinator", name], as_strs);
    let heading = pen.body(tone).bold();
    let style = if view.is_stuck {
        pen.small(Tone::Bad).bold()
    } else {
        pen.small(Tone::Muted)
    };
    let status = as_strs(&view.status);
    let available_width = cell.width - 4.0;
    if cell.height > 2.0 * unit {
        pen.text_within(
            &title,
            cell.at(0.5, 0.25),
            heading.centered(),
            available_width,
        );
        pen.text_within(
            &status,
            cell.at(0.5, 0.72),
            style.centered(),
            available_width,
        );
    } else {
        let middle = cell.at(0.5, 0.45);
        let available_width = (available_width - unit) / 2.0;
        pen.text_within(
            &title,
            middle.moved(-0.3 * unit, 0.0),
            heading.right(),
            available_width,
        );
        pen.text_within(
            &status,
            middle.moved(0.3 * unit, 0.0),
            style,
            available_width,
        );
    }

    let clearance = 1.3 * radius + 0.4 * unit;
    let label = pen.small(Tone::Muted);
    let available_width = cell.width / 2.0 - clearance;
    let count = view.votes.len() as f32;
    // Draw the votes above the node's centre line, where they cross no link.
    let mut at = center.moved(clearance, -0.45 * radius);
    if view.request.is_some() {
        let before = center.moved(-clearance, -0.45 * radius);
        pen.text_within(&["Coordinator", ""], before, label.right(), available_width);
    }
    let is_named = available_width >= (2.15 * count + 2.8) * unit;
    if is_named && count > 0.0 {
        at.x = pen.text("Votes", at, label).right() + 0.5 * unit;
    }
    let pitch = (available_width / count).min(1.25 * unit);
    for (shard, has_voted) in &view.votes {
        if is_named {
            at.x = pen.text(shard_name(*shard), at, label.bold()).right() + 1.0;
        }
        let middle = at.moved(pitch / 2.0, 0.0);
        ballot::vote(middle, pitch * 0.43, has_voted.then_some(true), tone, pen);
        pen.reserve(Rect::around(middle, pitch / 2.0, pitch / 2.0));
        at.x += pitch + if is_named { 0.3 * unit } else { 0.0 };
    }
}

fn accounts(shard: &ShardView, name: &str, rect: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    pen.reserve(rect);
    let (title, cards) = rect.split_bottom(0.35 * unit).0.split_top(1.55 * unit);
    let status = shard.status;
    let plain = format!("Shard {name}");
    let wordings = match status {
        "" => [plain.clone(), plain, name.to_owned()],
        _ => [
            format!("{plain}: {status}"),
            format!("{name}: {status}"),
            name.to_owned(),
        ],
    };
    let tone = if shard.is_stuck { Tone::Bad } else { Tone::Ink };
    let style = pen.scaled(0.96, tone).bold().centered();
    pen.text_within(&as_strs(&wordings), title.at(0.5, 0.45), style, title.width);
    let width = (cards.width / shard.accounts.len() as f32).min(14.0 * unit);
    let left = cards.center().x - width * shard.accounts.len() as f32 / 2.0;
    for (index, view) in shard.accounts.iter().enumerate() {
        let card = Rect::new(left + index as f32 * width, cards.y, width, cards.height);
        account(view, card.inset((width * 0.02).max(1.0), 0.0), pen);
    }
}

/// Draws an account's owner, its balance, and who holds or awaits its lock.
fn account(view: &AccountView, card: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    let holder = view.holder.filter(|_| pen.shows("locks"));
    let edge = holder.map_or(Stroke::new(Tone::Hair, 1.0), |id| pen.outline(colour(id)));
    pen.list
        .rect(card, 0.45 * unit, Some(Tone::Paper.into()), Some(edge));
    let (available_width, owner, amount) = if card.height > 4.0 * unit {
        (card.width - 4.0, card.at(0.5, 0.17), card.at(0.5, 0.47))
    } else {
        (card.width * 0.56, card.at(0.16, 0.3), card.at(0.69, 0.3))
    };
    let style = pen.body(Tone::Ink).centered();
    let name = pen.text(view.account.name(), owner, style);
    let balance = view.balance;
    let decided = view.decided;
    let plain = balance.to_string();
    let thousands = format!("{}k", balance / 1_000);
    let change = decided - balance;
    let [full, short] = [" pending", ""].map(|word| match change {
        0 => plain.clone(),
        _ => format!("{balance} ({change:+}{word})"),
    });
    let large = pen
        .scaled((card.height / unit * 0.31).max(1.25), Tone::Ink)
        .bold()
        .centered();
    let style = if large.width(&full) <= available_width {
        large
    } else {
        style.bold()
    };
    pen.text_within(
        &[&full, &short, &plain, &thousands],
        amount,
        style,
        available_width,
    );

    let chips = [(holder, true), (view.waiter, false)];
    let count = chips.iter().filter(|(id, _)| id.is_some()).count() as f32;
    let mut rest = card.inset(3.0, 3.0).split_bottom(1.2 * unit).1;
    if count == 0.0 && pen.shows("locks") {
        let style = pen.small(Tone::Muted).centered();
        pen.text_within(&["unlocked", "free"], rest.center(), style, rest.width);
    }
    let width = rest.width / count;
    for (id, holds) in chips {
        let Some(id) = id else { continue };
        let chip = rest.split_left(width).0;
        let owner_name = coordinator_name(id);
        rest = rest.split_left(width).1;
        let wordings = if holds {
            [
                format!("locked by {owner_name}"),
                format!("lock: {owner_name}"),
                owner_name.into(),
            ]
        } else {
            [
                format!("{owner_name} waits for it"),
                format!("{owner_name} waits"),
                owner_name.into(),
            ]
        };
        pen.entry(chip.inset(0.5, 0.0), &as_strs(&wordings), colour(id), holds);
    }
    if let Some(id) = holder.filter(|_| card.right() - name.right() > 1.4 * unit) {
        padlock(
            Point::new(name.right() + 0.7 * unit, name.center().y),
            colour(id),
            pen,
        );
    }
}

fn padlock(at: Point, tone: Tone, pen: &mut Pen) {
    let size = pen.unit * 0.36;
    let shackle = Rect::around(at.moved(0.0, -0.4 * size), 0.6 * size, 0.85 * size);
    pen.list
        .rect(shackle, 0.6 * size, None, Some(Stroke::new(tone, 1.5)));
    let body = Rect::around(at.moved(0.0, 0.45 * size), size, 0.72 * size);
    pen.list.rect(body, 1.5, Some(tone.into()), None);
}

//! Draws the panels beside the cluster: the coordinator's state and votes, the traffic split, and
//! the logs.

use faultline_view::Tone;
use faultline_view::display::{Dash, Paint, Point, Rect, Stroke};
use faultline_view::mechanism::Pen;

use super::{NEW_MODEL_TONE, PROTOCOL_TONE, Rollout};
use crate::canary::ballot;
use crate::canary::log::Status;

type Section = fn(&Rollout, Rect, &mut Pen);

/// Lays out and draws the sections. Their positions do not depend on which of them a lesson has
/// revealed.
pub(super) fn paint(rollout: &Rollout, area: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    let gap = 0.4 * pen.unit;
    let (split, votes, log) = if area.height >= 21.0 * unit {
        let (split, rest) = area.split_top(area.height * 0.37);
        let (votes, log) = rest.split_top(gap).1.split_top(area.height * 0.27);
        (split, votes, Some(log.split_top(gap).1))
    } else if area.height >= 13.0 * unit {
        let is_wide = area.width >= 36.0 * unit;
        let (left, right) = area.split_left(area.width * if is_wide { 0.55 } else { 1.0 });
        let (split, votes) = left.split_top(area.height * 0.56);
        let log = is_wide.then(|| right.split_left(gap).1);
        (split, votes.split_top(gap).1, log)
    } else {
        let (split, votes) = area.split_left(area.width * 0.52);
        (split, votes.split_left(gap).1, None)
    };
    // Until a lesson reveals the votes, draw the logs in the votes' area. Every layout has that
    // area, whereas a small one has no area for the logs.
    let log = if pen.shows("votes") { log } else { Some(votes) };
    let sections: [(Option<Rect>, Section); 3] = [
        (Some(split), traffic),
        (pen.shows("votes").then_some(votes), decision),
        (log.filter(|_| pen.shows("log")), logs),
    ];
    for (rect, section) in sections {
        if let Some(rect) = rect {
            pen.panel(rect);
            pen.reserve(rect);
            section(rollout, rect.inset(0.6 * unit, 0.35 * unit), pen);
        }
    }
}

/// Writes a section's title and each node's name, and returns the rest of each node's row.
fn rows(rollout: &Rollout, rect: Rect, titles: &[&str], pen: &mut Pen) -> Vec<Rect> {
    let unit = pen.unit;
    let (title, mut rest) = rect.split_top(1.4 * unit);
    let style = pen.small(Tone::Ink).bold();
    pen.text_within(titles, title.at(0.0, 0.5), style, title.width);
    let pitch = (rest.height / 3.0).min(3.4 * unit);
    let mut rows = Vec::new();
    for member in &rollout.members {
        let row;
        (row, rest) = rest.split_top(pitch);
        let tone = if member.is_down { Tone::Bad } else { Tone::Ink };
        pen.text(member.name, row.at(0.0, 0.5), pen.body(tone).bold());
        rows.push(row.split_left(1.3 * unit).1);
    }
    rows
}

/// Draws a bar for each node's share of traffic to v2, above its latest requests, the newest on the
/// left.
fn traffic(rollout: &Rollout, rect: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    let titles = [
        "Traffic to the new model, v2 (dots: requests)",
        "Traffic to the new model, v2",
        "Traffic to v2",
    ];
    for (row, member) in rows(rollout, rect, &titles, pen)
        .iter()
        .zip(&rollout.members)
    {
        let (rest, figure) = row.split_right(3.0 * unit);
        let height = (row.height * 0.38).min(unit);
        let bar = Rect::new(rest.x, rest.center().y - height * 0.9, rest.width, height);
        if member.is_down {
            pen.bar(bar, 0.0, NEW_MODEL_TONE);
            pen.text("down", figure.at(1.0, 0.5), pen.small(Tone::Bad).right());
            continue;
        }
        pen.bar(bar, member.live as f32 / 100.0, NEW_MODEL_TONE);
        let style = pen.body(NEW_MODEL_TONE).bold().right();
        pen.text(&format!("{}%", member.live), figure.at(1.0, 0.5), style);
        if let Some(staged) = member.staged {
            let width = (bar.width * staged as f32 / 100.0).max(1.0);
            let edge = Stroke::new(PROTOCOL_TONE, 1.5).dashed(Dash::Dashed);
            let outline = Rect { width, ..bar }.inset(0.0, -1.0);
            pen.list.rect(outline, 2.0, None, Some(edge));
        }
        let pitch = (height * 0.7).max(bar.width / 40.0);
        let y = bar.bottom() + height * 0.65;
        let capacity = (bar.width / pitch) as usize;
        for (is_new, paint) in [
            (false, Paint::new(Tone::Muted, 0.35)),
            (true, NEW_MODEL_TONE.into()),
        ] {
            let latest = member.recent.iter().take(capacity).enumerate();
            let of_model = latest.filter(|(_, went_to_new)| *went_to_new == is_new);
            let dots = of_model.map(|(age, _)| Point::new(bar.x + (age as f32 + 0.5) * pitch, y));
            pen.list.circles(dots, height * 0.26, Some(paint), None);
        }
    }
}

/// Draws the votes above the coordinator's state machine, in which Prepare leads to either Commit
/// or Abort.
fn decision(rollout: &Rollout, rect: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    let (row, states) = rect.split_top((rect.height * 0.3).max(1.5 * unit));
    let pitch = (row.width * 0.23).min(3.4 * unit);
    let (title, votes) = row.split_right(3.0 * pitch - 0.3 * unit);
    let style = pen.small(Tone::Ink).bold();
    pen.text_within(
        &["Votes at A", "Votes"],
        title.at(0.0, 0.5),
        style,
        title.width,
    );
    for (index, member) in rollout.members.iter().enumerate() {
        let at = votes.at(0.0, 0.5).moved(index as f32 * pitch, 0.0);
        pen.text(member.name, at, pen.small(Tone::Muted));
        ballot::vote(
            at.moved(1.35 * unit, 0.0),
            0.55 * unit,
            member.vote,
            PROTOCOL_TONE,
            pen,
        );
    }

    let half_height = ((states.height - 0.5 * unit) / 4.0).min(0.95 * unit);
    let half_width = (states.width * 0.2).min(2.4 * unit);
    let state = |x: f32, down: f32| {
        let y = states.center().y + 0.1 * unit + down * (half_height + 0.12 * unit);
        Rect::around(Point::new(x, y), half_width, half_height)
    };
    let prepare = state(states.x + half_width, 0.0);
    let right = states.right() - half_width;
    for (status, name, rect, condition) in [
        (Status::Prepared, "Prepare", prepare, ""),
        (Status::Committed, "Commit", state(right, -1.0), "all Yes"),
        (Status::Aborted, "Abort", state(right, 1.0), "otherwise"),
    ] {
        let is_current = rollout.status == Some(status);
        let tone = match status {
            _ if !is_current => Tone::Muted,
            Status::Aborted => Tone::Bad,
            _ => PROTOCOL_TONE,
        };
        let mut style = pen.small(tone).centered();
        if is_current {
            pen.list.rect(rect, 0.4 * unit, Some(tone.into()), None);
            style = style.bold().on(tone);
        } else {
            let edge = Some(Stroke::new(tone, 1.0).faded(0.6));
            pen.list
                .rect(rect, 0.4 * unit, Some(Tone::Paper.into()), edge);
        }
        pen.text(name, rect.center(), style);
        if condition.is_empty() {
            continue;
        }
        let (from, to) = (prepare.at(1.0, 0.5), rect.at(0.0, 0.5).moved(-1.0, 0.0));
        let fork = from.x + 0.6 * unit;
        let corners = [from, Point::new(fork, from.y), Point::new(fork, to.y), to];
        let stroke = Stroke::new(tone, if is_current { 2.0 } else { 1.0 });
        // If there is room, break the arrow and write its condition in the gap.
        let label = pen.small(tone).centered();
        let middle = (fork + to.x) / 2.0 - 0.2 * unit;
        let half_gap = label.width(condition) / 2.0 + 3.0;
        if to.x - fork < label.width("otherwise") + 1.6 * unit {
            pen.arrow(&corners, stroke);
            continue;
        }
        let first = corners[..3]
            .iter()
            .copied()
            .chain([Point::new(middle - half_gap, to.y)]);
        pen.list.polyline(first, false, None, Some(stroke));
        pen.text(condition, Point::new(middle, to.y), label);
        pen.arrow(&[Point::new(middle + half_gap, to.y), to], stroke);
    }
}

/// Proposals in order: dashed while prepared, solid once committed, and marked if aborted.
fn logs(rollout: &Rollout, rect: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    let titles = ["Write-ahead logs (dashed: no decision)", "Write-ahead logs"];
    for (row, member) in rows(rollout, rect, &titles, pen)
        .iter()
        .zip(&rollout.members)
    {
        if member.log.is_empty() {
            pen.text("empty", row.at(0.0, 0.5), pen.small(Tone::Muted));
        }
        let capacity = (row.width / (4.1 * unit)).max(1.0) as usize;
        let pitch = (row.width / capacity as f32).min(5.0 * unit);
        let latest = &member.log[member.log.len().saturating_sub(capacity)..];
        for (index, (state, status)) in latest.iter().enumerate() {
            let center = row.at(0.0, 0.5).moved((index as f32 + 0.5) * pitch, 0.0);
            let half_height = (row.height * 0.43).min(0.9 * unit);
            let rect = Rect::around(center, pitch / 2.0 - 2.0, half_height);
            let share = format!("{}%", state.percent);
            if *status == Status::Aborted {
                let background = Some(Paint::new(Tone::Bad, 0.12));
                pen.list.rect(rect, half_height * 0.44, background, None);
                let sign = rect.at(0.0, 0.5).moved(0.6 * unit, 0.0);
                ballot::vote(sign, 0.4 * unit, Some(false), Tone::Bad, pen);
                let style = pen.small(Tone::Bad).bold().centered();
                pen.text(&share, center.moved(0.5 * unit, 0.0), style);
            } else {
                pen.entry(rect, &[&share], PROTOCOL_TONE, *status == Status::Committed);
            }
        }
    }
}

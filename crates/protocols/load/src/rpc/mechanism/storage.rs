//! Draws the server's disk: the requests that it has executed, and its deduplication table.

use faultline_runtime::Scene;
use faultline_runtime::text::{counted, grouped};
use faultline_view::Tone;
use faultline_view::display::{Paint, Point, Rect, Stroke};
use faultline_view::mechanism::Pen;

use crate::rpc::Rpc;
use crate::rpc::picture::{colour, is_duplicate};
use crate::rpc::process::{Dedup, Line, Receipt, RequestId, Retention, SERVER, Semantics, name};

/// The most executions that are shown, since no canvas has room for more. `ENTRIES_MAX` does the
/// same for the table's entries.
const EXECUTIONS_MAX: usize = 24;
const ENTRIES_MAX: usize = 8;

pub(super) struct Storage {
    executed: usize,
    /// The latest executions, oldest first, and whether each repeats an earlier one.
    executions: Vec<(RequestId, bool)>,
    /// How many entries the deduplication table has; none if the server keeps no table.
    table_size: Option<usize>,
    /// The table's latest entries, oldest first, each with a note on its state.
    entries: Vec<(Receipt, String)>,
    /// The entry that answered the latest request.
    hit: Option<Receipt>,
    is_keyed_by_client: bool,
}

impl Storage {
    pub fn of(run: &Scene<Rpc>) -> Self {
        let settings = run.config();
        let store = &run.disk(SERVER).store;
        let executed = store.list.len();
        let latest = executed.saturating_sub(EXECUTIONS_MAX)..executed;
        let execution = |index: usize| (store.list[index], is_duplicate(run, index));
        let hit = run.log().rev().find(|(_, node, _)| *node == SERVER);
        let hit = hit.and_then(|(.., line)| match line {
            Line::Deduplicated(_, receipt, _) => Some(*receipt),
            _ => None,
        });
        let mut entries: Vec<Receipt> = Vec::new();
        for receipts in store.kept.values() {
            entries.extend(receipts.iter().rev().take(ENTRIES_MAX));
        }
        entries.sort_unstable_by_key(|receipt| match settings.keep {
            // With one entry for each client, sort by client so that the rows do not move.
            Retention::UntilSeen => receipt.request.client.0,
            _ => receipt.position,
        });
        let note = |receipt: Receipt| {
            let left = (receipt.at + settings.keep_for).since(run.clock_of(SERVER));
            let note = match left.as_secs_f64() {
                _ if hit == Some(receipt) => "resent".into(),
                _ if settings.keep != Retention::ForATime => String::new(),
                0.0 => "expired".into(),
                left => format!("{left:.1} s"),
            };
            (receipt, note)
        };
        Self {
            executed,
            executions: latest.map(execution).collect(),
            table_size: (settings.semantics != Semantics::AtLeastOnce).then(|| store.kept()),
            entries: entries.into_iter().map(note).collect(),
            hit,
            is_keyed_by_client: settings.dedup == Dedup::ClientAndSequence,
        }
    }

    pub fn describe(&self) -> String {
        let table = match self.table_size {
            None => "it keeps no deduplication table".into(),
            Some(size) => format!("its deduplication table holds {}", entries(size)),
        };
        format!(
            "The server's count of executions is {}, and {table}.",
            self.executed
        )
    }

    pub fn paint(&self, panel: Rect, pen: &mut Pen) {
        let unit = pen.unit;
        pen.panel(panel);
        pen.reserve(panel);
        let inner = panel.inset(0.8 * unit, 0.5 * unit);
        if !pen.shows("table") {
            return self.paint_executions(inner, pen);
        }
        let (executions, table) = if inner.width > 36.0 * unit {
            let (left, right) = inner.split_left(inner.width * 0.48);
            (left, right.split_left(1.5 * unit).1)
        } else {
            inner.split_top((inner.height * 0.36).max(3.7 * unit))
        };
        self.paint_executions(executions, pen);
        self.paint_table(table, pen);
    }

    fn paint_executions(&self, rect: Rect, pen: &mut Pen) {
        let unit = pen.unit;
        let (header, body) = rect.split_top(1.6 * unit);
        let count = format!("Executed: {}", grouped(self.executed as u64));
        pen.text(&count, header.at(0.0, 0.45), pen.body(Tone::Ink).bold());
        let columns = ((body.width / (3.2 * unit)) as usize).max(1);
        let rows = ((body.height / (1.9 * unit)) as usize).max(1);
        let pitch = body.width / columns as f32;
        // Whole rows scroll away, so that the others keep their columns.
        let all_rows = self.executed.div_ceil(columns);
        let rows = rows.min(EXECUTIONS_MAX / columns).max(1);
        let count = match rows {
            1 => self.executed.min(columns),
            _ => self.executed - all_rows.saturating_sub(rows) * columns,
        };
        let visible = &self.executions[self.executions.len().saturating_sub(count)..];
        for (index, (request, is_duplicate)) in visible.iter().enumerate() {
            let x = (index % columns) as f32 * pitch;
            let y = (index / columns) as f32 * 1.9 * unit;
            let chip = Rect::new(body.x + x, body.y + y, pitch - 0.25 * unit, 1.6 * unit);
            let tone = if *is_duplicate {
                Tone::Bad
            } else {
                colour(request.client)
            };
            let text = request.to_string();
            pen.entry(chip, &[&text, &text[..1]], tone, true);
        }
        if visible.iter().any(|(_, is_duplicate)| *is_duplicate) {
            let legend_text = pen.text(
                "duplicate",
                header.at(1.0, 0.45),
                pen.small(Tone::Bad).right(),
            );
            let key = Rect::around(
                legend_text.at(0.0, 0.5).moved(-0.7 * unit, 0.0),
                0.35 * unit,
                0.35 * unit,
            );
            pen.list.rect(key, 2.0, Some(Tone::Bad.into()), None);
        }
    }

    fn paint_table(&self, rect: Rect, pen: &mut Pen) {
        let unit = pen.unit;
        let muted = pen.small(Tone::Muted);
        let (header, rest) = rect.split_top(1.6 * unit);
        let title = pen.body(Tone::Ink).bold();
        let available_width = header.width - 5.2 * unit;
        pen.text_within(
            &["Deduplication table", "Dedup table"],
            header.at(0.0, 0.45),
            title,
            available_width,
        );
        let (column_headers, body) = rest.split_top(1.4 * unit);
        let Some(size) = self.table_size else {
            let wordings = ["None: every request is executed.", "None"];
            return pen.text_within(
                &wordings,
                column_headers.at(0.0, 0.5),
                muted,
                column_headers.width,
            );
        };
        pen.text(&entries(size), header.at(1.0, 0.45), muted.right());
        let cell = |row: Rect, column: usize| row.at([0.03, 0.29, 0.47][column], 0.5);
        for (column, text) in ["Client", "Seq", "Cached reply"].into_iter().enumerate() {
            pen.text(text, cell(column_headers, column), muted);
        }
        let rows = ((body.height / (1.55 * unit)) as usize).clamp(1, ENTRIES_MAX);
        let visible = &self.entries[self.entries.len().saturating_sub(rows)..];
        for (index, (receipt, note)) in visible.iter().enumerate() {
            let corner = Point::new(body.x, body.y + index as f32 * 1.55 * unit);
            let row = Rect::new(corner.x, corner.y, body.width, 1.4 * unit);
            let request = receipt.request;
            let tone = colour(receipt.request.client);
            let edge = (self.hit == Some(*receipt)).then(|| Stroke::new(Tone::Ink, 1.8));
            pen.list
                .rect(row, 0.3 * unit, Some(Paint::new(tone, 0.14)), edge);
            let client = if self.is_keyed_by_client {
                name(request.client)
            } else {
                "any"
            };
            let reply = request.to_string();
            let style = pen.small(Tone::Ink);
            pen.text(client, cell(row, 0), style.bold());
            pen.text(&reply[1..], cell(row, 1), style.bold());
            let available_width = row.width * 0.5 - 3.6 * unit;
            pen.text_within(
                &[&format!("{reply} done"), &reply],
                cell(row, 2),
                style,
                available_width,
            );
            pen.text(note, row.at(0.98, 0.5), style.bold().right());
        }
    }
}

fn entries(count: usize) -> String {
    counted(count as u64, "entry", "entries")
}

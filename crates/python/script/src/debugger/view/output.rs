//! The program's printed output around the cursor.

use faultline_runtime::text::counted;

use super::{Link, Page};
use crate::debugger::Debugger;
use crate::trace::Print;

/// The number of printed lines that are shown before and after the selected call's own.
const CONTEXT_LINES: usize = 100;

enum Printed<'a> {
    Line(&'a Print),
    /// The number of lines in a row that the trace had no room for.
    Gap(u64),
}

impl Debugger {
    pub(super) fn output(&self) -> Page {
        let mut all = Vec::new();
        for (index, call) in self.history.trace.calls.iter().enumerate() {
            // A call that prints too much keeps its first and last lines, so any gap goes in the
            // middle.
            let (start, end) = call.prints.split_at(call.prints.len() / 2);
            all.extend(start.iter().map(|line| (index, Printed::Line(line))));
            match (call.omitted_prints, all.last_mut()) {
                (0, _) => {}
                (count, Some((nearest, Printed::Gap(total)))) => {
                    *total += count;
                    if index < self.elapsed {
                        *nearest = index;
                    }
                }
                (count, _) => all.push((index, Printed::Gap(count))),
            }
            all.extend(end.iter().map(|line| (index, Printed::Line(line))));
        }
        let first = all.partition_point(|(index, _)| index + 1 < self.elapsed);
        let last = all.partition_point(|(index, _)| *index < self.elapsed);
        let range = first.saturating_sub(CONTEXT_LINES)..last + CONTEXT_LINES;
        Page::new(all.len(), range, "line", &|position| {
            let (index, printed) = &all[position];
            let link = match printed {
                Printed::Line(line) => Link::to(&*line.text, *index, line.place),
                Printed::Gap(count) => {
                    let lines = counted(*count, "line", "lines");
                    Link::to(format!("\u{2026} {lines} left out"), *index, None)
                }
            };
            self.list_item(*index, link)
        })
    }
}

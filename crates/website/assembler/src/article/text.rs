//! An article as plain text, for proofreading.

use faultline_lesson::{Block, Inline, plain};

use crate::article::Article;
use crate::article::parts::{Part, RunFigure};

impl Article {
    /// The article's text from the title to the further reading. Each figure, listing, question or
    /// task has a label in square brackets.
    pub fn text(&self) -> String {
        let mut paragraphs = vec![format!("# {}", self.headline())];
        paragraphs.extend(self.parts.iter().map(|part| self.text_of(part)));
        paragraphs.push(format!("## Recap\n\n{}", blocks(&self.lesson.remember)));
        paragraphs.push(format!(
            "## Further reading\n\n{}",
            blocks(&self.lesson.reading)
        ));
        paragraphs.retain(|paragraph| !paragraph.is_empty());
        paragraphs.join("\n\n") + "\n"
    }

    pub(crate) fn headline(&self) -> &str {
        match self.lesson.subtitle.as_str() {
            "" => &self.lesson.title,
            question => question,
        }
    }

    fn text_of(&self, part: &Part) -> String {
        match part {
            Part::Section { title, .. } => format!("## {title}"),
            Part::Prose(prose) => blocks(prose),
            Part::Narration { text, .. } => plain(text),
            Part::Prediction(prediction) => format!(
                "[Prediction] {} ({})\n[Answer] {}. {}",
                plain(&prediction.ask),
                prediction.options.join(" / "),
                prediction.options[prediction.answer],
                plain(&prediction.why)
            ),
            Part::Task(task) => {
                let lines = [
                    (task.kind(), format!("{} {}", task.title, plain(&task.text))),
                    ("Checklist", task.checklist.join("; ")),
                    ("Details", blocks(&task.details)),
                    (
                        "One solution",
                        task.solution.clone().unwrap_or(task.moves.join("; ")),
                    ),
                    ("Outcome", task.outcome.clone()),
                ];
                let lines = lines.iter().filter(|(_, words)| !words.is_empty());
                let lines = lines.map(|(name, words)| format!("[{name}] {words}"));
                lines.collect::<Vec<_>>().join("\n")
            }
            Part::Listing(listing) => format!(
                "[{}: {} lines]",
                listing.title,
                listing.code.lines().count()
            ),
            Part::RunFigure(run_figure) => self.run_figure(run_figure),
            Part::SweepChart(sweep) => {
                let caption = format!("{} {}", sweep.caption, sweep.plan.caption());
                format!("[Chart] {}", caption.trim())
            }
        }
    }

    fn run_figure(&self, run_figure: &RunFigure) -> String {
        let mut summary = format!("Figure of step {}", self.lesson.steps[run_figure.step].id);
        if let Some(still) = &run_figure.still {
            summary += &format!(
                ", {:.2} s to {:.2} s",
                still.playback.from, still.playback.until
            );
            if let Some(slider) = &still.slider {
                let stops: Vec<_> = slider.stops.iter().map(|stop| stop.1.as_str()).collect();
                summary += &format!("; {}: {}", slider.label, stops.join(" / "));
            }
        }
        format!("[{summary}] {}", run_figure.plan.caption)
    }
}

fn blocks(blocks: &[Block]) -> String {
    let row = |cells: &Vec<Vec<Inline>>| {
        let cells: Vec<_> = cells.iter().map(|cell| plain(cell)).collect();
        cells.join(" | ")
    };
    let words = |block: &Block| match block {
        Block::Table { head, rows } => {
            let lines: Vec<_> = std::iter::once(head).chain(rows).map(row).collect();
            lines.join("\n")
        }
        Block::List {
            ordered: true,
            items,
        } => {
            let lines = (1..)
                .zip(items)
                .map(|(number, item)| format!("{number}. {}", self::blocks(item)));
            lines.collect::<Vec<_>>().join("\n")
        }
        other => other.plain(),
    };
    blocks.iter().map(words).collect::<Vec<_>>().join("\n\n")
}

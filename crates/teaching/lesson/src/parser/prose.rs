//! `lesson.md`: an introduction, a heading with its text for each step, then `## Recap`,
//! `## Read on` and `## Notes`.

use std::collections::BTreeSet;
use std::ops::Range;

use crate::parser::diagnostic::{Diagnostics, Source};
use crate::parser::markdown::{Part, Reader};
use crate::{Block, Inline, MAX_SENTENCE, plain, text_problem};

/// The sections after the steps, in this order; `Notes` may be missing.
const SECTIONS: [&str; 3] = ["Recap", "Read on", "Notes"];
/// The first section's other name.
const RECAP_ALIAS: &str = "Remember";
/// The heading above the feedback on a question.
pub const FEEDBACK: &str = "Feedback";
/// The maximum length of the heading above the stage, in characters.
pub const MAX_EVENT: usize = 90;

/// All of `lesson.md`.
#[derive(Default)]
pub struct Prose {
    /// The blocks before the first step.
    pub intro: Vec<Block>,
    /// The steps' texts, in the file's order.
    pub steps: Vec<StepProse>,
    /// The blocks under each of `SECTIONS`.
    pub sections: [Vec<Block>; 3],
}

/// A step's heading, `## Heading {#step-id}`, with the text beneath it.
pub struct StepProse {
    /// The `step-id` in the heading's braces.
    pub id: String,
    /// The heading's text, which is shown above the stage.
    pub event: String,
    /// The heading's byte range in the file, for diagnostics.
    pub span: Range<usize>,
    /// Its first paragraph.
    pub say: Vec<Inline>,
    /// The paragraph under `FEEDBACK`.
    pub feedback: Vec<Inline>,
    /// The rest.
    pub why: Vec<Block>,
}

/// The part of the file that is being parsed.
enum FilePart {
    Intro,
    Step,
    Feedback,
    Section(usize),
}

/// Parses the file. Errors go to `diagnostics`, and the result is usable despite them.
pub fn read<'a>(
    source: &Source<'a>,
    slugs: &'a BTreeSet<&'a str>,
    diagnostics: &mut Diagnostics,
) -> Prose {
    let mut reader = Reader::new(*source, slugs);
    let mut prose = Prose::default();
    let mut at = FilePart::Intro;
    while let Some(part) = reader.part(diagnostics) {
        match (part, &at) {
            (Part::Heading { text, id, span }, _) => match id {
                Some(id) => {
                    if let FilePart::Section(_) = at {
                        let message = format!("steps must come before ## {}", SECTIONS[0]);
                        diagnostics.add(source, span.clone(), message);
                    }
                    prose.steps.push(StepProse {
                        id,
                        event: text,
                        span,
                        say: Vec::new(),
                        feedback: Vec::new(),
                        why: Vec::new(),
                    });
                    at = FilePart::Step;
                }
                None => at = enter_section(&text, span, at, source, diagnostics),
            },
            (Part::Block(block), FilePart::Intro) => prose.intro.push(block),
            (Part::Block(block), FilePart::Section(index)) => prose.sections[*index].push(block),
            (Part::Block(block), FilePart::Step | FilePart::Feedback) => {
                let Some(step) = prose.steps.last_mut() else {
                    continue;
                };
                match block {
                    Block::Heading(text) if plain(&text) == FEEDBACK => at = FilePart::Feedback,
                    Block::Paragraph(text) if matches!(at, FilePart::Feedback) => {
                        step.feedback = text;
                        at = FilePart::Step;
                    }
                    Block::Paragraph(say) if step.say.is_empty() => step.say = say,
                    block => step.why.push(block),
                }
            }
        }
    }
    check(&prose, source, diagnostics);
    prose
}

/// Enters the named section, reporting an unknown or misplaced one.
fn enter_section(
    name: &str,
    span: Range<usize>,
    at: FilePart,
    source: &Source,
    diagnostics: &mut Diagnostics,
) -> FilePart {
    let name = if name == RECAP_ALIAS {
        SECTIONS[0]
    } else {
        name
    };
    let Some(index) = SECTIONS.iter().position(|section| *section == name) else {
        let message = format!(
            "{name:?} is neither a step, as in ## A node crashes. {{#crash}}, nor one of: {}",
            SECTIONS.join(", ")
        );
        diagnostics.add(source, span, message);
        return at;
    };
    if matches!(at, FilePart::Section(current) if current >= index) {
        let order = SECTIONS.join(", ");
        let message = format!("{name:?} is repeated or out of order; expected order: {order}");
        diagnostics.add(source, span, message);
    }
    FilePart::Section(index)
}

fn check(prose: &Prose, source: &Source, diagnostics: &mut Diagnostics) {
    if prose.intro.is_empty() {
        diagnostics.add(source, 0..0, "there is no introduction before the steps");
    }
    for (name, blocks) in SECTIONS.iter().zip(&prose.sections).take(2) {
        if blocks.is_empty() {
            let end = source.text.len();
            let message = format!("there is nothing under ## {name}");
            diagnostics.add(source, end..end, message);
        }
    }
    for step in &prose.steps {
        let texts = [
            ("the heading", step.event.clone(), MAX_EVENT),
            ("the narration", plain(&step.say), MAX_SENTENCE),
        ];
        for (what, text, max_chars) in texts {
            if let Some(problem) = text_problem(&text, max_chars) {
                let message = format!("step {:?}: {what} {problem}", step.id);
                diagnostics.add(source, step.span.clone(), message);
            }
        }
        let is_link = |inline: &Inline| matches!(inline, Inline::Link { .. });
        if step.say.iter().any(is_link) {
            let message = format!(
                "step {:?}: links are not allowed in the narration; move it to a later paragraph",
                step.id
            );
            diagnostics.add(source, step.span.clone(), message);
        }
    }
}

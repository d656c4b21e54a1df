//! A run's results beside those of an earlier run.
//!
//! The earlier run is drawn in grey on any chart with the same axes, so a system needs no code for
//! it.

use crate::panel::{Tone, View};
use crate::picture::{Block, Content, Run, Text, either};

/// The longest headline note that includes its circumstance, such as "with a fanout of 1". A longer
/// note omits that part, because it would squeeze the headline's figure.
const NOTE_CHARS_MAX: usize = 30;

/// Draws the results of `before` in grey on the charts of `view`, and adds the earlier figure to
/// the headline. `circumstance` completes that note, as in "with a fanout of 1", and may be empty.
pub fn add_before(view: &mut View, before: &View, circumstance: &str) {
    let earlier = before.stage.charts();
    let mut index = 0;
    view.stage.root.change_charts(&mut |chart| {
        // Try the earlier chart at the same position first, because a view may have several charts
        // of one quantity as alternatives for different screen sizes.
        let mut candidates = earlier.get(index).into_iter().chain(&earlier);
        if let Some(counterpart) = candidates.find(|other| chart.is_comparable(other)) {
            chart.add_before(counterpart);
        }
        index += 1;
    });
    if let Some((now, then)) = Headline::of(view).zip(Headline::of(before)) {
        add_note(
            &mut view.headline,
            &now.comparison_note(&then, circumstance),
        );
    }
}

/// Widens the vertical axes of a view's charts to those of their counterparts in other runs.
pub fn share_heights(view: &mut View, others: &[View]) {
    for theirs in others.iter().flat_map(|other| other.stage.charts()) {
        view.stage.root.change_charts(&mut |ours| {
            if ours.is_comparable(theirs) {
                ours.widen_to(theirs);
            }
        });
    }
}

/// Marks the cursor on the charts of a whole run, and fades whatever comes after it.
pub fn set_present(view: &mut View, seconds: f64) {
    let stage = &mut view.stage.root;
    stage.change_charts(&mut |chart| chart.set_present(seconds));
}

/// A view's large figure, and the words that say what it counts.
#[derive(Clone, Debug, PartialEq)]
pub struct Headline {
    /// Such as "7".
    pub figure: String,
    /// Such as "rounds to reach all 12 nodes".
    pub words: String,
    /// The start of those words, up to the first change of style or punctuation.
    subject: String,
}

impl Headline {
    /// A view's headline; `None` if it has no large figure.
    pub fn of(view: &View) -> Option<Self> {
        let (figure, words) = first_figure(&view.headline)?;
        Some(Self {
            figure: plain(&figure.runs),
            words: plain(&words.runs),
            subject: subject(words)?.words.to_string(),
        })
    }

    /// Whether both figures count the same thing.
    pub fn is_comparable(&self, other: &Self) -> bool {
        without_numbers(&self.subject) == without_numbers(&other.subject)
    }

    /// The figure with the shortest words that identify it.
    pub fn brief(&self) -> String {
        format!("{} {}", self.figure, self.subject)
    }

    fn comparison_note(&self, before: &Self, circumstance: &str) -> String {
        if !self.is_comparable(before) {
            return format!("before: {}", before.brief());
        }
        let short = if self.figure == before.figure {
            format!("also {}", before.figure)
        } else {
            format!("was {}", before.figure)
        };
        let long = format!("{short} {circumstance}");
        if !circumstance.is_empty() && long.chars().count() <= NOTE_CHARS_MAX {
            long
        } else {
            format!("{short} before")
        }
    }
}

/// A label without its counts and plural endings, so that "1 query" matches "7 queries".
pub(crate) fn without_numbers(label: &str) -> Vec<&str> {
    let words = label.split_whitespace();
    words
        .filter(|word| !word.contains(|letter: char| letter.is_ascii_digit()))
        .map(|word| {
            let stem = word.strip_suffix("ies");
            stem.unwrap_or_else(|| word.trim_end_matches(['s', 'y']))
        })
        .collect()
}

/// Text on one line, without its styles.
fn plain(runs: &[Run]) -> String {
    let text: String = runs.iter().map(|run| &*run.words).collect();
    let words: Vec<&str> = text.split_ascii_whitespace().collect();
    words.join(" ")
}

/// The start of a figure's caption, up to the first change of style or punctuation.
pub(crate) fn subject(caption: &Text) -> Option<Run> {
    let first = plain(caption.runs.get(..1)?);
    let words = first.split([';', ':', '(']).next()?.split(", ").next()?;
    Some(Run {
        words: words.trim_end_matches([' ', ',']).into(),
        ..caption.runs[0].clone()
    })
}

pub(crate) fn first_figure(block: &Block) -> Option<(&Text, &Text)> {
    match &block.content {
        Content::Figure(figure, words) => Some((figure, words)),
        Content::Grid(grid) => grid.blocks.iter().find_map(first_figure),
        Content::Either(blocks) => blocks.iter().find_map(first_figure),
        _ => None,
    }
}

/// Puts the note and its `separator` after the figure's words, and before any further figure, which
/// it would otherwise seem to be about.
fn insert_note(runs: &mut Vec<Run>, separator: &str, note: &str) {
    let grey = |words: String| Run {
        words: words.into(),
        tone: Tone::Muted,
        ..Run::default()
    };
    let line_end = runs.iter().enumerate().find_map(|(index, run)| {
        let (head, tail) = run.words.split_once('\n')?;
        let is_end_of_phrase = head.is_empty() || tail.is_empty() || head.ends_with([',', ';']);
        let later = runs[index + 1..].iter().map(|run| &*run.words);
        let next_line: String = [tail].into_iter().chain(later).collect();
        (is_end_of_phrase && !next_line.starts_with("of "))
            .then(|| (index, head.to_owned(), tail.to_owned()))
    });
    let Some((index, head, tail)) = line_end else {
        return runs.push(grey(format!("{separator}{note}")));
    };
    let [head, tail] = [head, tail].map(|words| Run {
        words: words.into(),
        ..runs[index].clone()
    });
    runs.splice(
        index..=index,
        [head, grey(format!("{separator}{note}\n")), tail],
    );
}

/// Adds a grey note to the first figure of each alternative; returns whether there was one. The note
/// gets a line of its own only if the picture can spare one. Otherwise it shares a line or, failing
/// that, replaces the caption's details.
fn add_note(block: &mut Block, note: &str) -> bool {
    // Set an explicit text alternative, so that a semicolon separates the note where the picture
    // has only a line break.
    if let Content::Figure(figure, words) = &block.content {
        let default_alternative =
            || format!("{} {}", plain(&figure.runs), plain(&words.runs)).into();
        block.says.get_or_insert_with(default_alternative);
    }
    if let Some(says) = &mut block.says {
        *says = format!("{says}; {note}").into();
    }
    match &mut block.content {
        Content::Figure(_, words) => {
            let brief = subject(words).into_iter().collect();
            let whole = words.runs.clone();
            let forms = [(whole.clone(), "\n"), (whole, "  "), (brief, "\n")];
            let forms = forms.map(|(mut runs, separator)| {
                insert_note(&mut runs, separator, note);
                let mut form = block.clone();
                if let Content::Figure(_, words) = &mut form.content {
                    words.runs = runs;
                }
                form
            });
            *block = either(forms).wide(1.0);
            true
        }
        Content::Grid(grid) => grid.blocks.iter_mut().any(|child| add_note(child, note)),
        Content::Either(alternatives) => {
            let mut has_figure = false;
            for alternative in alternatives {
                has_figure |= add_note(alternative, note);
            }
            has_figure
        }
        _ => false,
    }
}

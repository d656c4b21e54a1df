//! A lesson's lead-in is the part of its run that plays before the first step. This module checks
//! that the sentences shown during it are true of the picture throughout.

use faultline_lesson::parser::Diagnostics;
use faultline_lesson::parser::manifest::StepEntry;
use faultline_lesson::sentences::{is_question, split};
use faultline_lesson::{Inline, Lesson, Step};
use faultline_session::Session;
use faultline_sim::Time;
use faultline_systems::text::readable;

use crate::draft::Draft;
use crate::figures::undrawn_numbers;
use crate::painted::{Contents, Painted};
use crate::step_picture::StepPicture;

/// The lead-in is painted at its start, and at the end of each of this many equal intervals.
const INTERVALS: u64 = 4;

/// Checks the sentences that an author shows during the lead-in against its pictures. The session
/// is at the lesson's opening.
pub(crate) fn check(draft: &Draft, mut session: Session, diagnostics: &mut Diagnostics) {
    let (Some(count), Some(step), Some(entry)) = (
        &draft.manifest.lead_in_sentences,
        draft.lesson.steps.first(),
        draft.manifest.steps.get_ref().first(),
    ) else {
        return;
    };
    let sentences = split(&step.say);
    let Some(visible) = sentences.get(..*count.get_ref()) else {
        let message = format!(
            "lead_in_sentences is {}, but the first step's narration has only {}",
            count.get_ref(),
            sentences.len()
        );
        return diagnostics.add(&draft.toml, count.span(), message);
    };
    let Some((from, to)) = session.lead_in() else {
        return;
    };
    let mut problems = Vec::new();
    for interval in 0..=INTERVALS {
        let elapsed = to.since(from).as_nanos() / INTERVALS * interval;
        session.seek(Time::from_nanos(from.as_nanos() + elapsed), u64::MAX);
        let picture = StepPicture {
            session: &session,
            goal: None,
            sweep: None,
        };
        let painted = Painted::of(&picture);
        problems.extend(
            visible
                .iter()
                .enumerate()
                .find_map(|(index, sentence)| Some((index, problem(sentence, entry, &painted)?))),
        );
    }
    if let Some((index, problem)) = problems.into_iter().min_by_key(|(index, _)| *index) {
        let message = format!(
            "sentence {} of the first step is shown while the lead-in plays, but {problem}; \
             reword it, or set lead_in_sentences = {index}",
            index + 1
        );
        diagnostics.add(&draft.toml, count.span(), message);
    }
}

/// Why a sentence cannot stand beside a picture of the lead-in.
fn problem(sentence: &[Inline], entry: &StepEntry, painted: &Painted) -> Option<String> {
    if is_question(sentence) && !entry.options.is_empty() {
        return Some("it asks the question".to_owned());
    }
    // Check the sentence in a step with no action. Numbers in a step's action normally need not be
    // in the picture, but during the lead-in its button has not been pressed yet.
    let step = Step {
        say: sentence.to_vec(),
        ..Step::default()
    };
    let session = painted.picture.session;
    let shows_program = session.lesson().is_some_and(Lesson::shows_program);
    let is_missing = |bold: &String| {
        let is_highlighted = |contents: &Contents| contents.highlighted.contains(bold);
        let is_in_program = shows_program && session.code().contains(bold);
        !is_in_program && painted.why_missing(&is_highlighted).is_some()
    };
    let missing = step.marks().into_iter().find(is_missing);
    let missing = missing.or_else(|| undrawn_numbers(entry, &step, painted).into_iter().next())?;
    let now = readable(session.now());
    Some(format!("the picture at {now} does not show {missing:?}"))
}

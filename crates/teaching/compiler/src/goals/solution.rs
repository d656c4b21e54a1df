//! A goal's solution in the words of the page's controls, for answer keys, articles and storyboards.

use std::rc::Rc;

use faultline_lesson::goals::{Board, Goal, Kind, Subject, Terms};
use faultline_lesson::{Course, Lesson};
use faultline_run::Engine;
use faultline_session::attempts::{Headless, PlayError};
use faultline_session::label;
use faultline_systems::text::listed;
use faultline_view::chart::number;

use super::brief::solution_as_changes;

/// The id and the worded solution of each of a lesson's goals. One that cannot be played is left
/// out, and lint says why.
pub fn solutions_in_words(
    lesson: &Lesson,
    engine: Option<&dyn Engine>,
) -> Vec<(String, Vec<String>)> {
    let course = Course::of(lesson.clone());
    let worded = |goal: &Goal| {
        let words = solution_in_words(&course, goal, engine).ok()?;
        Some((goal.id.clone(), words))
    };
    lesson.goals.iter().filter_map(worded).collect()
}

/// A goal's solution, with a line for each move, setting, decision or change to a design.
///
/// # Errors
/// It is a *Break it* goal, whose moves have to be played to be named, and they cannot be.
pub fn solution_in_words(
    course: &Course,
    goal: &Goal,
    engine: Option<&dyn Engine>,
) -> Result<Vec<String>, PlayError> {
    if goal.kind() != Kind::Break {
        return Ok(describe(goal, &[]));
    }
    let mut attempt = Headless::open(course, goal, &goal.start, engine)?;
    Ok(play_solution(&mut attempt)?.1)
}

/// Plays the solution of a fresh attempt's goal, and returns the final board and the solution in
/// words.
///
/// # Errors
/// The first line of the solution that is not possible.
pub fn play_solution(attempt: &mut Headless) -> Result<(Board, Vec<String>), PlayError> {
    let goal = Rc::clone(attempt.play().goal());
    let mut moves = Vec::new();
    let board = attempt.finish(&goal.solution, &mut |now| moves.extend(next_move(now)))?;
    Ok((board, describe(&goal, &moves)))
}

/// A move on a node, a message or the system.
struct Move {
    words: String,
    seconds: f64,
}

fn next_move(attempt: &Headless) -> Option<Move> {
    let session = attempt.session();
    let play = attempt.play();
    let command = play
        .next_move()
        .filter(|_| play.goal().kind() == Kind::Break)?;
    let board = attempt.board();
    let words = match play.next_offer(session, &board) {
        Some(offer) if offer.subject == Subject::System => offer.label.clone(),
        Some(offer) => {
            let target = offer.subject.title(&session.view(0).cluster);
            format!("{target}: {}", offer.label)
        }
        // A partition of several nodes takes several clicks, and a puzzle accepts any fault.
        None => match session.lab(0).describe_fault(command) {
            Some(sentence) => sentence.trim_end_matches('.').to_owned(),
            None => label::long(command),
        },
    };
    let seconds = session.now().as_secs_f64();
    Some(Move { words, seconds })
}

fn describe(goal: &Goal, moves: &[Move]) -> Vec<String> {
    match &goal.terms {
        // A repeated move is listed once, with all its times.
        Terms::Break(_) => moves
            .chunk_by(|previous, next| {
                previous.words == next.words && previous.seconds < next.seconds
            })
            .map(|same| {
                let time = |made: &Move| format!("{} s", number(made.seconds));
                let times = listed(same.iter().map(time), "and");
                format!("{} (at {times})", same[0].words)
            })
            .collect(),
        Terms::Tune(terms) => (terms.settings.iter())
            .filter_map(|setting| {
                let mut values = setting.values.iter().enumerate();
                let (_, (_, value)) =
                    values.find(|(index, _)| goal.solution.contains(&setting.command(*index)))?;
                Some(format!("{}: {value}", setting.label))
            })
            .collect(),
        Terms::Decide(terms) => (goal.solution.iter().zip(1..))
            .filter_map(|(command, round)| {
                let mut choices = terms.choices.iter();
                let choice = choices.find(|choice| choice.command() == *command)?;
                Some(format!("Decision {round}: {}", choice.label))
            })
            .collect(),
        Terms::Diagnose(causes) => (causes.iter())
            .filter(|cause| goal.solution.contains(&cause.command()))
            .map(|cause| cause.label.clone())
            .collect(),
        Terms::Design(_) => solution_as_changes(goal),
    }
}

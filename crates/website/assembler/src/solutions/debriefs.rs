//! Removes anything that shows a winning design for a design brief, including the *debrief*: the
//! steps after the brief, which discuss its solution.

use std::collections::BTreeSet;

use faultline_lesson::{Block, Course, Inline, Lesson, Step};
use faultline_run::{Action, Run};
use faultline_session::attempts::briefs::Brief;

use super::Withheld;

const NOTICE: &str = "This part describes a solution, so it is not published on this site.";

/// Replaces the steps that give a brief's answer away with blank ones, which leave the starter
/// design on the stage. The steps keep their ids, so that saved progress stays valid. The briefs
/// are taken from the unedited course, `original`, since the course's edits may have skipped some.
pub fn withhold_debriefs(course: &mut Course, original: &Course, withheld: &mut Withheld) {
    for lesson in &mut course.lessons {
        let Some(original) = original.lesson(&lesson.slug) else {
            continue;
        };
        let goals = &original.goals;
        let briefs = Briefs(goals.iter().flat_map(Brief::of).collect());
        if briefs.0.is_empty() {
            continue;
        }
        let debrief = briefs.debrief_of(original);
        let mut ids = briefs.withhold_steps(&debrief, lesson);
        if !ids.is_empty() || !debrief.is_empty() {
            lesson.remember = vec![Block::Paragraph(notice())];
            withheld.notes.push(format!("{}: the debrief", lesson.slug));
        }
        for goal in goals.iter() {
            if goal.is_challenge() && briefs.are_answered_in(&goal.start) {
                ids.push(goal.id.clone());
            }
            if ids.contains(&goal.id) {
                withheld.notes.push(format!(
                    "{}: goal {:?}, which would give a brief's answer away",
                    lesson.slug, goal.id
                ));
            }
        }
        lesson
            .puzzles
            .retain(|puzzle| !briefs.are_answered_in(&puzzle.par));
        lesson.reference = None;
        lesson.failures.clear();
        lesson.withhold(ids);
    }
}

/// Describes a lesson that still shows a winning design for another lesson's brief, whose solution
/// is `secret`. That may be its very starter, which cannot be left out.
pub fn answer_elsewhere(
    course: &Course,
    original: &Course,
    secret: &BTreeSet<String>,
) -> Option<String> {
    let mut lessons = original.lessons.iter();
    lessons.find_map(|lesson| {
        let slug = secret.get(&lesson.slug)?;
        let briefs = Briefs::published(course, lesson)?;
        let shows_answer = |other: &&Lesson| {
            let moments = (0..other.steps.len()).map(|step| other.moment(step));
            let goals = other.goals.iter();
            let mut runs = moments.chain(goals.map(|goal| goal.start.clone()));
            runs.any(|run| run.system == lesson.opening.system && briefs.are_answered_in(&run))
        };
        let mut others = course.lessons.iter().filter(|other| other.slug != *slug);
        let other = &others.find(shows_answer)?.slug;
        Some(format!(
            "{other} shows a design that wins the brief of {slug}; change that design, or list \
             {slug} under `with_solutions` in course.toml"
        ))
    })
}

/// A lesson's briefs in order, of which there is at least one.
pub(super) struct Briefs(Vec<Brief>);

impl Briefs {
    /// The briefs of an unedited lesson that a course has not withheld, if there are any.
    pub fn published(course: &Course, lesson: &Lesson) -> Option<Self> {
        let withheld = &course.lesson(&lesson.slug)?.withheld;
        let goals = lesson.goals.iter();
        let published = goals.filter(|goal| !withheld.contains(&goal.id));
        let briefs: Vec<_> = published.flat_map(Brief::of).collect();
        (!briefs.is_empty()).then_some(Self(briefs))
    }

    /// Whether a run contains a winning design. The first brief's starter does not count, since
    /// nothing could be published without it.
    pub fn are_answered_in(&self, run: &Run) -> bool {
        let mut winners = self.0.iter().flat_map(|brief| brief.winners_in(run));
        winners.any(|design| design != *self.0[0].starter())
    }

    /// The ids of the steps that follow the first brief, apart from other briefs.
    fn debrief_of<'a>(&self, lesson: &'a Lesson) -> Vec<&'a str> {
        let is_brief = |step: &Step| self.0.iter().any(|brief| brief.goal().id == step.id);
        let later = lesson.steps.iter().skip_while(|step| !is_brief(step));
        let debrief = later.filter(|step| !is_brief(step));
        debrief.map(|step| &*step.id).collect()
    }

    /// Blanks the steps that give an answer away, and returns their ids.
    fn withhold_steps(&self, debrief: &[&str], lesson: &mut Lesson) -> Vec<String> {
        let unmodified = lesson.clone();
        let mut ids = Vec::new();
        let mut follows_brief = false;
        let mut follows_blank = false;
        for (index, step) in unmodified.steps.iter().enumerate() {
            follows_brief |= debrief.contains(&&*step.id);
            let moment = unmodified.moment(index);
            let brief = self.0.iter().find(|brief| brief.goal().id == step.id);
            let start = brief.map_or(&moment, |brief| &brief.goal().start);
            let sweep = step.sweep.as_ref();
            let is_blank = (follows_brief && brief.is_none())
                || self.are_answered_in(start)
                || sweep.is_some_and(|sweep| self.are_answered_in(&sweep.run));
            if is_blank {
                lesson.steps[index] = blank(step, follows_brief);
                ids.push(step.id.clone());
                self.lead_to(lesson, index, None);
            } else if follows_blank || (brief.is_some() && self.are_answered_in(&moment)) {
                self.lead_to(lesson, index, Some(start));
            }
            follows_brief |= brief.is_some();
            follows_blank = is_blank;
        }
        ids
    }

    /// Makes a step begin with a run, or else with whatever is on the stage already.
    fn lead_to(&self, lesson: &mut Lesson, step: usize, run: Option<&Run>) {
        let Some(before) = lesson.steps[..step].last_mut() else {
            lesson.opening = Run {
                step: lesson.opening.step.clone(),
                at: lesson.opening.at,
                ..run.unwrap_or(&self.0[0].goal().start).clone()
            };
            return;
        };
        before.checks.clear();
        before.options.clear();
        before.feedback.clear();
        before.action = Action {
            label: Action::CONTINUE.to_owned(),
            run: run.cloned(),
            ..Action::default()
        };
    }
}

fn blank(step: &Step, follows_brief: bool) -> Step {
    let event = if follows_brief {
        "That completes the brief."
    } else {
        "This step has been left out."
    };
    let mut staging = step.staging.clone();
    staging.follow.clear();
    Step {
        id: step.id.clone(),
        event: event.to_owned(),
        say: notice(),
        staging,
        ..Step::default()
    }
}

fn notice() -> Vec<Inline> {
    vec![Inline::Text(NOTICE.to_owned())]
}

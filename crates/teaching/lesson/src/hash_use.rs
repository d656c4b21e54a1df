//! Decides whether a lesson needs the well-known hash functions of the `sharding` system, which the
//! page loads on demand.

use faultline_systems::sharding::on_demand::PARAMS;

use crate::Lesson;

/// Whether a lesson's own steps can show a well-known hash, or a picture of a hash's quality. This
/// ignores what a reader could reach through the page's tools, goals or sweeps.
pub fn needs_known_hashes(lesson: &Lesson) -> bool {
    let actions = || {
        lesson
            .steps
            .iter()
            .map(|step| &step.action)
            .chain(&lesson.failures)
    };
    let runs = || {
        actions()
            .filter_map(|action| action.run.as_ref())
            .chain([&lesson.opening])
    };
    let mut settings = actions()
        .flat_map(|action| &action.set)
        .chain(runs().flat_map(|run| &run.params))
        .chain(runs().flat_map(|run| &run.panes).flat_map(|pane| &pane.set));
    // A learner can open the run of an exercise's failed test, which may have any parameters, so
    // assume that a lesson with an exercise needs the hashes.
    let has_exercise = lesson.steps.iter().any(|step| step.by_code);
    lesson.opening.system == "sharding"
        && (has_exercise || settings.any(|(name, _)| PARAMS.contains(&name.as_str())))
}

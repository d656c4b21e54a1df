//! Progress saved by release 4f50318, whose lessons had other steps.
//!
//! The stored text has no version. A lesson's progress is recognised as old by a step that only
//! the old lesson had; each of the 14 had such a step.

use faultline_course::Lesson;

use super::LessonProgress;

/// Every step of that release as `old:new`, where `new` is the step with the closest experiment.
const STEPS: [(&str, &str); 14] = [
    (
        "01-nodes",
        "health:silence store:late other-node:stored five:bob silence:unknown memory:dead \
         late:forgot workers:five",
    ),
    (
        "02-scaling",
        "one-worker:journey ten-workers:journey twenty:journey bigger:more-workers \
         three-nodes:bigger stop-node-2:three",
    ),
    (
        "03-balancing",
        "chance:gave-up look:slow two:chance kill:two add:dead slow:slow adaptive:slow",
    ),
    (
        "04-rate-limiting",
        "quota:stroke burst:steady shared:burst polite:shared boundary:ten log:polite \
         counter:polite leaky:polite",
    ),
    (
        "05-sharding",
        "look-up:joined add-node:three remove-node:five one-point:back many-points:one-place \
         crash:moving recover:half-way",
    ),
    (
        "06-quorums",
        "stale:in-both one-down:in-both two-down:one-down dials:two-down missed:dials \
         read-repair:missed hints:repaired empty:handed-over",
    ),
    (
        "08-gossip",
        "four:rounds forty:rounds four-hundred:rounds push-pull:middle offline:rumour \
         rumours:both-ways anti-entropy:rumour latest:repair",
    ),
    (
        "09-bully",
        "boot:silence kill:silence return:mended slow:back patience:slow partition:silence \
         heal:silence cost:slow",
    ),
    (
        "10-breaker",
        "open:bargain probe:bargain recover:bargain hang:bargain storm:switch back-off:storm \
         queue:storm hair-trigger:line",
    ),
    (
        "11-stampede",
        "herd:herd hundred:herd old-value:rounds popular:old-value early:old-value \
         many-keys:early jitter:early lost:many-keys",
    ),
    (
        "12-discovery",
        "expire:listed return:listed freeze:struck-out wake:frozen lossy:forgotten \
         patience:forgotten often:forgotten registry:lossy",
    ),
    (
        "13-hash",
        "length:length letter:length sum:letter ring:sum write:ring grow:written",
    ),
    (
        "14-policy",
        "first:first turn:first write:turn grow:written",
    ),
    (
        "15-limiter",
        "open:open window:open burst:window write:burst",
    ),
];

/// Translates old progress, and leaves any other as it is.
pub fn migrate(progress: &mut LessonProgress, lesson: &Lesson) {
    let Some((_, steps)) = STEPS.iter().find(|(slug, _)| *slug == lesson.slug) else {
        return;
    };
    let steps = || steps.split(' ').filter_map(|pair| pair.split_once(':'));
    let exists = |id: &str| lesson.steps.iter().any(|step| step.id == id);
    let is_finished = steps().all(|(old, _)| progress.is_done(old));
    if !steps().any(|(old, _)| progress.is_done(old) && !exists(old)) {
        return;
    }
    let is_done = |id: &str| {
        // An id that both lessons use may name different experiments.
        let is_new = steps().all(|(old, _)| old != id);
        is_finished
            || is_new && progress.is_done(id)
            || steps().any(|(old, new)| new == id && progress.is_done(old))
    };
    let ids = lesson.steps.iter().map(|step| &step.id);
    progress.done = ids.filter(|id| is_done(id)).cloned().collect();
    // These answered other questions. They stay, under names that no step has.
    for (step, _) in &mut progress.guesses {
        if steps().any(|(old, _)| old == step) {
            step.insert_str(0, "4f50318-");
        }
    }
}

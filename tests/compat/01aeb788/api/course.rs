// The public API of faultline_course in release 01aeb788, generated from rustdoc's JSON.
// It leaves out what `84052046/api` and `d0ac6bed/api` pin.
// Compiling this file is the test.

use faultline_course::console::Console;
use faultline_course::early_end::{EarlyEnds, Unfinished};
use faultline_course::goal::Kind;
use faultline_course::incident::Link;
use faultline_course::outline::{GoalOutline, LessonOutline};
use faultline_course::samples::Table;
use faultline_course::sweep::Curves;
use faultline_run::outcome::SeedResult;
use faultline_runtime::EarlyEnd;
use faultline_sim::Time;
use serde::Serialize;
use std::fmt::{Debug, Display};

// faultline_course::console

fn console_queued(this: &Console) -> impl Iterator<Item = &str> { Console::queued(this) }
fn console_awaits_outcome(this: &Console) -> bool { Console::awaits_outcome(this) }

// faultline_course::early_end

fn early_ends_type(it: &EarlyEnds) {}
fn early_ends_among(outcomes: &[SeedResult], pane: usize) -> Option<EarlyEnds> { EarlyEnds::among(outcomes, pane) }
fn early_ends_runs(this: &EarlyEnds) -> &[Unfinished] { EarlyEnds::runs(this) }
fn early_ends_traits() where EarlyEnds: Clone + Debug + Display + PartialEq + Send + Sync {}
fn unfinished_fields(it: &Unfinished) {
    let Unfinished { seed, at, cause, .. } = it;
    has_type::<u64>(seed);
    has_type::<Option<Time>>(at);
    has_type::<String>(cause);
}
fn unfinished_traits() where Unfinished: Clone + Debug + PartialEq + Send + Serialize + Sync {}
fn call_warning(subject: &str, end: &EarlyEnd) -> String { faultline_course::early_end::warning(subject, end) }

// faultline_course::goal

fn kind_variants(it: &Kind) {
    match it {
        Kind::Break => {}
        Kind::Tune => {}
        Kind::Decide => {}
        Kind::Diagnose => {}
        Kind::Design => {}
        _ => {}
    }
}

// faultline_course::outline

fn lesson_outline_fields(it: &LessonOutline) {
    let LessonOutline { slug, subtitle, is_optional, goals, questions, incidents, briefs, .. } = it;
    has_type::<String>(slug);
    has_type::<String>(subtitle);
    has_type::<bool>(is_optional);
    has_type::<Vec<GoalOutline>>(goals);
    has_type::<Vec<String>>(questions);
    has_type::<Vec<Link>>(incidents);
    has_type::<Vec<Link>>(briefs);
}

// faultline_course::samples

fn table_early_end(this: &Table, pane: usize) -> Option<Time> { Table::early_end(this, pane) }

// faultline_course::sweep

fn curves_unfinished(this: &Curves, line: usize, stop: usize) -> Vec<Unfinished> { Curves::unfinished(this, line, stop) }
fn curves_has_unfinished(this: &Curves) -> bool { Curves::has_unfinished(this) }
fn curves_warning_at(this: &Curves, line: usize, stop: usize) -> Option<String> { Curves::warning_at(this, line, stop) }
fn curves_warning(this: &Curves) -> Option<String> { Curves::warning(this) }
fn curves_explanation(this: &Curves) -> String { Curves::explanation(this) }

// Modules and re-exports

use faultline_course::early_end as _;
reexports!(in_course_sweep, faultline_course::sweep = faultline_run::outcome: is_metric);

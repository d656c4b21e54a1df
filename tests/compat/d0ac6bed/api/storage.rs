// The public API of faultline_storage in release d0ac6bed, generated from rustdoc's JSON.
// It leaves out what `84052046/api` pins.
// Compiling this file is the test.

use faultline_course::Course;
use faultline_course::incident::Report;
use faultline_course::outline::{GoalOutline, LessonOutline, Outline};
use faultline_course::puzzle::{Puzzles, Tried};
use faultline_run::designs::{Design, Designs};
use faultline_storage::{Full, Store};
use faultline_storage::backup::Backup;
use faultline_storage::measured::Measured;
use faultline_storage::results::{GoalResult, Results};
use faultline_storage::review::Review;
use std::fmt::{Debug, Display};

// faultline_storage

fn full_fields(it: &Full) {
    let Full = it;
}

// faultline_storage::backup

fn backup_goal_link(this: &Backup, slug: &str, id: &str) -> Option<String> { Backup::goal_link(this, slug, id) }

// faultline_storage::incidents

fn call_best(store: &dyn Store, slug: &str) -> Option<Report> { faultline_storage::incidents::best(store, slug) }
fn call_keep(store: &dyn Store, slug: &str, report: &Report) -> Result<(), Full> { faultline_storage::incidents::keep(store, slug, report) }

// faultline_storage::measured

fn measured_type<'a>(it: &Measured<'a>) {}
fn measured_read<'a>(store: &'a dyn Store, list_key: &str, version: String) -> Measured<'a> { <Measured<'a>>::read(store, list_key, version) }
fn measured_has_design<'a>(this: &Measured<'a>, design: &Design) -> bool { <Measured<'a>>::has_design(this, design) }
fn measured_has_best<'a>(this: &Measured<'a>, tried: &Tried) -> bool { <Measured<'a>>::has_best(this, tried) }
fn measured_add_design<'a>(this: &mut Measured<'a>, designs: &mut Designs, new: Design) -> Result<(), Full> { <Measured<'a>>::add_design(this, designs, new) }
fn measured_confirm_bests<'a>(this: &mut Measured<'a>, puzzles: &Puzzles, faults_needed: &dyn Fn(&Tried) -> Option<usize>) -> Result<(), Full> { <Measured<'a>>::confirm_bests(this, puzzles, faults_needed) }

// faultline_storage::results

fn goal_result_variants(it: &GoalResult) {
    match it {
        GoalResult::Skipped => {}
        GoalResult::Shown => {}
        GoalResult::Solved { moves, link } => { has_type::<usize>(moves); has_type::<String>(link); }
        _ => {}
    }
}
fn goal_result_is_solved(this: &GoalResult) -> bool { GoalResult::is_solved(this) }
fn goal_result_link(this: &GoalResult) -> Option<&str> { GoalResult::link(this) }
fn goal_result_traits() where GoalResult: Clone + Debug + PartialEq + Send + Sync {}
fn results_type(it: &Results) {}
fn results_goal<'this>(this: &'this Results, id: &str) -> Option<&'this GoalResult> { Results::goal(this, id) }
fn results_answer(this: &Results, id: &str) -> Option<bool> { Results::answer(this, id) }
fn results_note_goal(this: &mut Results, id: &str, result: GoalResult) { Results::note_goal(this, id, result) }
fn results_note_answer(this: &mut Results, id: &str, is_right: bool) { Results::note_answer(this, id, is_right) }
fn results_merge(this: &mut Results, later: Results) { Results::merge(this, later) }
fn results_count_puzzle(this: &mut Results, store: &dyn Store, slug: &str, id: &str, property: &str) { Results::count_puzzle(this, store, slug, id, property) }
fn results_save(this: &Results, store: &dyn Store, slug: &str) -> Result<(), Full> { Results::save(this, store, slug) }
fn results_parse(text: &str) -> Option<Results> { Results::parse(text) }
fn results_traits() where Results: Clone + Debug + Default + Display + PartialEq + Send + Sync {}
fn call_key(slug: &str) -> String { faultline_storage::results::key(slug) }
fn call_may_exist(store: &dyn Store) -> bool { faultline_storage::results::may_exist(store) }
fn call_reset(store: &dyn Store, course: &Course) -> Result<(), Full> { faultline_storage::results::reset(store, course) }

// faultline_storage::review

fn review_fields<'a>(it: &Review<'a>) {
    let Review { missed, unsolved, .. } = it;
    has_type::<Vec<(&'a LessonOutline, &'a str)>>(missed);
    has_type::<Vec<(&'a LessonOutline, &'a GoalOutline, GoalResult)>>(unsolved);
}
fn review_new<'a>(outline: &'a Outline, results_of: &dyn Fn(&LessonOutline) -> Results) -> Review<'a> { <Review<'a>>::new(outline, results_of) }
fn review_is_empty<'a>(this: &Review<'a>) -> bool { <Review<'a>>::is_empty(this) }
fn review_solved<'a>(this: &Review<'a>) -> usize { <Review<'a>>::solved(this) }
fn review_solved_in<'a>(this: &Review<'a>, slug: &str) -> usize { <Review<'a>>::solved_in(this, slug) }
fn review_traits<'a>(it: Review<'a>) -> impl Debug + Default + PartialEq + Send + Sync { it }

// The public API of faultline_report in release d0ac6bed, generated from rustdoc's JSON.
// Compiling this file is the test.

use faultline_nodes::{Outcome, Summary};
use faultline_report::Report;
use faultline_sim::Time;

// faultline_report

fn report_type<'a>(it: &Report<'a>) {}
fn report_new<'a>(outcome: &'a Outcome, program: &str) -> Report<'a> { <Report<'a>>::new(outcome, program) }
fn report_language<'a>(this: Report<'a>, language: &str) -> Report<'a> { <Report<'a>>::language(this, language) }
fn report_runs<'a>(this: Report<'a>, runs: &[Summary]) -> Report<'a> { <Report<'a>>::runs(this, runs) }
fn report_shrunk<'a>(this: Report<'a>, faults_before: usize, is_minimal: bool) -> Report<'a> { <Report<'a>>::shrunk(this, faults_before, is_minimal) }
fn report_command<'a>(this: Report<'a>, command: &str) -> Report<'a> { <Report<'a>>::command(this, command) }
fn report_recording<'a>(this: Report<'a>, recording: &[u8]) -> Report<'a> { <Report<'a>>::recording(this, recording) }
fn report_site<'a>(this: Report<'a>, url: &str) -> Report<'a> { <Report<'a>>::site(this, url) }
fn report_headline<'a>(this: &Report<'a>) -> String { <Report<'a>>::headline(this) }
fn report_moment<'a>(this: &Report<'a>) -> Time { <Report<'a>>::moment(this) }
fn report_html<'a>(this: &Report<'a>) -> String { <Report<'a>>::html(this) }
fn report_traits<'a>(it: Report<'a>) -> impl Send + Sync { it }

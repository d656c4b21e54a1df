// The public API of faultline_course in release d0ac6bed, generated from rustdoc's JSON.
// It leaves out what `84052046/api` pins.
// Compiling this file is the test.

use faultline_course::{Address, Block, Course, Diagnostic, Inline, Lesson, Session};
use faultline_course::author::{Files, Selection};
use faultline_course::figure::{Figure, Width};
use faultline_course::goal::{Board, Dial, Goal, Headless, Input, Kind, Line, Mark, Offer, Play,
    PlayError, Subject, Verdict};
use faultline_course::incident::{Clock, Entry, EntryKind, Health, Incident, Level, Link, LogLine,
    PostMortem, Reading, Report, Score, Shift};
use faultline_course::option_order::OptionOrder;
use faultline_course::outline::{GoalOutline, LessonOutline, Outline};
use faultline_course::puzzle::Puzzle;
use faultline_course::question::Question;
use faultline_course::search::Corpus;
use faultline_course::statistics::Summary;
use faultline_course::suite::{Feedback, Row};
use faultline_course::sweep::{Curves, Field, Form, Plan, StepSweep, Stop, SweepError};
use faultline_course::walkthrough::Walkthrough;
use faultline_run::{Engine, LinkError, ProgramError, RecordingRequest, Run, RunError};
use faultline_run::outcome::Numbers;
use faultline_runtime::{Lab, SystemInfo};
use faultline_sim::{Span, Time};
use faultline_systems::theory::Prediction;
use faultline_view::{Tone, Topology, View};
use faultline_view::arrangement::Shown;
use faultline_view::display::{DisplayList, Size};
use faultline_view::mechanism::Focus;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fmt::{Debug, Display};
use std::ops::{Range, RangeInclusive};
use std::rc::Rc;

// faultline_course

fn address_of_step(slug: &str, id: &str) -> String { Address::of_step(slug, id) }
fn address_step_in(fragment: &str) -> Option<&str> { Address::step_in(fragment) }
fn address_sweep_in(fragment: &str) -> Option<&str> { Address::sweep_in(fragment) }
fn address_test_in(fragment: &str) -> Option<&str> { Address::test_in(fragment) }
fn address_with_test(address: &str, code: &str) -> String { Address::with_test(address, code) }
fn diagnostic_of_toml(path: &str, text: &str, error: &toml::de::Error) -> Diagnostic { Diagnostic::of_toml(path, text, error) }
fn session_stream(this: &mut Session, lead: Option<Span>) { Session::stream(this, lead) }
fn session_recorded_until(this: &Session) -> Time { Session::recorded_until(this) }
fn session_step_id(this: &Session) -> &str { Session::step_id(this) }
fn session_beginning(this: &Session) -> Time { Session::beginning(this) }
fn session_confine(this: &mut Session, window: Option<(Time, Time)>) { Session::confine(this, window) }
fn session_focus_during(this: &Session, goal: &Goal) -> Focus { Session::focus_during(this, goal) }

// faultline_course::author

fn selection_outline(this: &Selection, course: &Course) -> Outline { Selection::outline(this, course) }
fn selection_keywords(this: &Selection) -> Vec<(String, String)> { Selection::keywords(this) }
fn call_arrange_options(files: &Files, lesson: &mut Lesson) -> OptionOrder { faultline_course::author::arrange_options(files, lesson) }
fn call_goals_of(files: &Files, lesson: &Lesson) -> Vec<Goal> { faultline_course::author::goals_of(files, lesson) }
fn call_incident_of(files: &Files, lesson: &Lesson) -> Option<Incident> { faultline_course::author::incident_of(files, lesson) }
fn call_incidents_about(files: &Files, slug: &str) -> Vec<Link> { faultline_course::author::incidents_about(files, slug) }
fn call_questions_of(files: &Files, lesson: &Lesson) -> Vec<Question> { faultline_course::author::questions_of(files, lesson) }
fn call_sweeps_of(files: &Files, lesson: &Lesson) -> Vec<StepSweep> { faultline_course::author::sweeps_of(files, lesson) }

// faultline_course::author::screens

fn call_goal_faults(course: &Course, goal: &Goal, engine: Option<&dyn Engine>) -> Vec<String> { faultline_course::author::screens::goal_faults(course, goal, engine) }

// faultline_course::figure

fn figure_fields(it: &Figure) {
    let Figure { run, duration, param, mechanisms, has_titles, has_results, is_stacked, marks, hidden, heights, .. } = it;
    has_type::<Run>(run);
    has_type::<String>(duration);
    has_type::<String>(param);
    has_type::<Vec<usize>>(mechanisms);
    has_type::<bool>(has_titles);
    has_type::<bool>(has_results);
    has_type::<bool>(is_stacked);
    has_type::<Vec<String>>(marks);
    has_type::<Vec<String>>(hidden);
    has_type::<[[f32; 2]; 2]>(heights);
}
fn figure_open(this: &Figure, system: &'static SystemInfo, value: Option<&str>) -> Result<Session, RunError> { Figure::open(this, system, value) }
fn figure_playground(this: &Figure, value: Option<&str>) -> Option<String> { Figure::playground(this, value) }
fn figure_moment(this: &Figure) -> Time { Figure::moment(this) }
fn figure_paint(this: &Figure, views: &[View], width: Width, is_marked: bool) -> (DisplayList, Size) { Figure::paint(this, views, width, is_marked) }
fn figure_describe(this: &Figure, views: &[View]) -> String { Figure::describe(this, views) }
fn figure_traits() where Figure: Clone + Debug + Default + DeserializeOwned + PartialEq + Send + Serialize + Sync {}
fn width_variants(it: &Width) {
    match it {
        Width::Wide => {}
        Width::Narrow => {}
        _ => {}
    }
}
fn width_all() { has_type::<[Width; 2]>(&Width::ALL); }
fn width_pixels(this: Width) -> f32 { Width::pixels(this) }
fn width_traits() where Width: Clone + Copy + Debug + Eq + PartialEq + Send + Sync {}
fn call_shapes(list: &DisplayList) -> String { faultline_course::figure::shapes(list) }

// faultline_course::goal

fn board_fields(it: &Board) {
    let Board { checklist, offers, ruled_out, moves, max_moves, question, feedback, dials, chart, caption, button, verdict, flaw, .. } = it;
    has_type::<Vec<Line>>(checklist);
    has_type::<Vec<Offer>>(offers);
    has_type::<Vec<(usize, Offer)>>(ruled_out);
    has_type::<usize>(moves);
    has_type::<Option<usize>>(max_moves);
    has_type::<Option<String>>(question);
    has_type::<Option<Verdict>>(feedback);
    has_type::<Vec<Dial>>(dials);
    has_type::<Option<faultline_course::goal::Chart>>(chart);
    has_type::<Option<String>>(caption);
    has_type::<Option<String>>(button);
    has_type::<Option<Verdict>>(verdict);
    has_type::<Option<String>>(flaw);
}
fn board_is_won(this: &Board) -> bool { Board::is_won(this) }
fn board_traits() where Board: Clone + Debug + Default + PartialEq + Send + Sync {}
fn chart_fields(it: &faultline_course::goal::Chart) {
    let faultline_course::goal::Chart { label, target, is_ceiling, points, .. } = it;
    has_type::<String>(label);
    has_type::<f64>(target);
    has_type::<bool>(is_ceiling);
    has_type::<Vec<Option<(f64, bool)>>>(points);
}
fn chart_drawn(this: &faultline_course::goal::Chart, dial: &Dial) -> faultline_view::chart::Chart { faultline_course::goal::Chart::drawn(this, dial) }
fn chart_traits() where faultline_course::goal::Chart: Clone + Debug + PartialEq + Send + Sync {}
fn dial_fields(it: &Dial) {
    let Dial { label, stops, chosen, .. } = it;
    has_type::<String>(label);
    has_type::<Vec<Offer>>(stops);
    has_type::<usize>(chosen);
}
fn dial_traits() where Dial: Clone + Debug + PartialEq + Send + Sync {}
fn goal_fields(it: &Goal) {
    let Goal { id, title, task, puzzle, start, until, speed, view, hide, rules, hints, solution, near_misses, .. } = it;
    has_type::<String>(id);
    has_type::<String>(title);
    has_type::<Option<String>>(task);
    has_type::<Option<String>>(puzzle);
    has_type::<Run>(start);
    has_type::<Time>(until);
    has_type::<f64>(speed);
    has_type::<Shown>(view);
    has_type::<Vec<String>>(hide);
    has_type::<Vec<String>>(rules);
    has_type::<Vec<String>>(hints);
    has_type::<Vec<String>>(solution);
    has_type::<Vec<Vec<String>>>(near_misses);
}
fn goal_of_puzzle(puzzle: &Puzzle, lab: &Lab, until: Time, speed: f64) -> Goal { Goal::of_puzzle(puzzle, lab, until, speed) }
fn goal_kind(this: &Goal) -> Kind { Goal::kind(this) }
fn goal_is_challenge(this: &Goal) -> bool { Goal::is_challenge(this) }
fn goal_period(this: &Goal) -> RangeInclusive<Time> { Goal::period(this) }
fn goal_par(this: &Goal) -> usize { Goal::par(this) }
fn goal_traits() where Goal: Clone + Debug + DeserializeOwned + PartialEq + Send + Serialize + Sync {}
fn headless_type<'a>(it: &Headless<'a>) {}
fn headless_open<'a>(course: &Course, goal: &Goal, run: &Run, engine: Option<&'a dyn Engine>) -> Result<Headless<'a>, PlayError> { <Headless<'a>>::open(course, goal, run, engine) }
fn headless_session<'a, 'this>(this: &'this Headless<'a>) -> &'this Session { <Headless<'a>>::session(this) }
fn headless_play<'a, 'this>(this: &'this Headless<'a>) -> &'this Play { <Headless<'a>>::play(this) }
fn headless_board<'a>(this: &Headless<'a>) -> Board { <Headless<'a>>::board(this) }
fn headless_act<'a>(this: &mut Headless<'a>, input: &Input) -> Result<Board, PlayError> { <Headless<'a>>::act(this, input) }
fn headless_finish<'a>(this: &mut Headless<'a>, script: &[String], watch: &mut dyn FnMut(&Headless<'a>)) -> Result<Board, PlayError> { <Headless<'a>>::finish(this, script, watch) }
fn headless_evaluate<'a>(this: &Headless<'a>, expression: &str) -> Result<String, String> { <Headless<'a>>::evaluate(this, expression) }
fn input_variants(it: &Input) {
    match it {
        Input::Move(field0) => { has_type::<String>(field0); }
        Input::Onward => {}
        Input::Undo => {}
        Input::Restart => {}
        _ => {}
    }
}
fn input_traits() where Input: Clone + Debug + PartialEq + Send + Sync {}
fn kind_variants(it: &Kind) {
    match it {
        Kind::Break => {}
        Kind::Tune => {}
        Kind::Decide => {}
        Kind::Diagnose => {}
        _ => {}
    }
}
fn kind_label(this: Kind) -> &'static str { Kind::label(this) }
fn kind_traits() where Kind: Clone + Copy + Debug + DeserializeOwned + Eq + PartialEq + Send + Serialize + Sync {}
fn line_fields(it: &Line) {
    let Line { says, shows, mark, .. } = it;
    has_type::<String>(says);
    has_type::<String>(shows);
    has_type::<Mark>(mark);
}
fn line_traits() where Line: Clone + Debug + PartialEq + Send + Sync {}
fn constant_max_moves() { has_type::<usize>(&faultline_course::goal::MAX_MOVES); }
fn mark_variants(it: &Mark) {
    match it {
        Mark::Open => {}
        Mark::Holding => {}
        Mark::Met => {}
        Mark::Missed => {}
        _ => {}
    }
}
fn mark_name(this: Mark) -> &'static str { Mark::name(this) }
fn mark_traits() where Mark: Clone + Copy + Debug + Eq + PartialEq + Send + Sync {}
fn offer_fields(it: &Offer) {
    let Offer { subject, label, detail, command, advances, .. } = it;
    has_type::<Subject>(subject);
    has_type::<String>(label);
    has_type::<String>(detail);
    has_type::<String>(command);
    has_type::<bool>(advances);
}
fn offer_traits() where Offer: Clone + Debug + PartialEq + Send + Sync {}
fn play_type(it: &Play) {}
fn play_new(goal: Rc<Goal>, session: &mut Session) -> Result<Play, String> { Play::new(goal, session) }
fn play_goal(this: &Play) -> &Rc<Goal> { Play::goal(this) }
fn play_is_busy(this: &Play, session: &Session) -> bool { Play::is_busy(this, session) }
fn play_update(this: &mut Play, session: &mut Session) -> Result<(), String> { Play::update(this, session) }
fn play_take_destination(this: &mut Play) -> Option<Time> { Play::take_destination(this) }
fn play_board(this: &Play, session: &Session) -> Board { Play::board(this, session) }
fn play_act(this: &mut Play, session: &mut Session, input: &Input) -> Result<(), String> { Play::act(this, session, input) }
fn play_can_undo(this: &Play, session: &Session) -> bool { Play::can_undo(this, session) }
fn play_follow(this: &mut Play, script: &[String]) { Play::follow(this, script) }
fn play_stop_following(this: &mut Play) { Play::stop_following(this) }
fn play_is_following(this: &Play) -> bool { Play::is_following(this) }
fn play_next_move(this: &Play) -> Option<&str> { Play::next_move(this) }
fn play_next_offer<'a>(this: &Play, session: &Session, board: &'a Board) -> Option<&'a Offer> { Play::next_offer(this, session, board) }
fn play_advance_script(this: &mut Play, session: &mut Session) -> Result<(), String> { Play::advance_script(this, session) }
fn play_error_variants(it: &PlayError) {
    match it {
        PlayError::Foul(field0) => { has_type::<String>(field0); }
        PlayError::Program(field0) => { has_type::<Box<ProgramError>>(field0); }
        _ => {}
    }
}
fn play_error_traits() where PlayError: Clone + Debug + Display + PartialEq + Send + Sync + std::error::Error {}
fn subject_variants(it: &Subject) {
    match it {
        Subject::System => {}
        Subject::Node(field0) => { has_type::<String>(field0); }
        Subject::Message(field0) => { has_type::<String>(field0); }
        _ => {}
    }
}
fn subject_title(this: &Subject, cluster: &Topology) -> String { Subject::title(this, cluster) }
fn subject_traits() where Subject: Clone + Debug + PartialEq + Send + Sync {}
fn verdict_fields(it: &Verdict) {
    let Verdict { is_won, heading, reason, .. } = it;
    has_type::<bool>(is_won);
    has_type::<String>(heading);
    has_type::<String>(reason);
}
fn verdict_traits() where Verdict: Clone + Debug + PartialEq + Send + Sync {}
fn call_moves_text(count: usize) -> String { faultline_course::goal::moves_text(count) }

// faultline_course::handout

fn call_closing_questions(questions: &[Question], with_answers: bool) -> String { faultline_course::handout::closing_questions(questions, with_answers) }
fn call_key_with_goals(lesson: &Lesson, goals: &[Goal]) -> String { faultline_course::handout::key_with_goals(lesson, goals) }
fn call_worksheet_with_goals(lesson: &Lesson, session: &Session, site: &str, goals: &[String]) -> String { faultline_course::handout::worksheet_with_goals(lesson, session, site, goals) }

// faultline_course::html

fn call_unbroken(text: &str) -> String { faultline_course::html::unbroken(text) }

// faultline_course::incident

fn clock_type(it: &Clock) {}
fn clock_new(starts: &str, scale: u64) -> Result<Clock, String> { Clock::new(starts, scale) }
fn clock_read(this: Clock, at: Time) -> String { Clock::read(this, at) }
fn clock_traits() where Clock: Clone + Copy + Debug + DeserializeOwned + PartialEq + Send + Serialize + Sync {}
fn entry_fields(it: &Entry) {
    let Entry { at, kind, says, .. } = it;
    has_type::<Time>(at);
    has_type::<EntryKind>(kind);
    has_type::<String>(says);
}
fn entry_traits() where Entry: Clone + Debug + DeserializeOwned + PartialEq + Send + Serialize + Sync {}
fn entry_kind_variants(it: &EntryKind) {
    match it {
        EntryKind::Event => {}
        EntryKind::Failure => {}
        EntryKind::Alert => {}
        EntryKind::Takeover => {}
        EntryKind::Action => {}
        EntryKind::Recovery => {}
        _ => {}
    }
}
fn entry_kind_traits() where EntryKind: Clone + Copy + Debug + DeserializeOwned + Eq + PartialEq + Send + Serialize + Sync {}
fn health_variants(it: &Health) {
    match it {
        Health::Quiet => {}
        Health::Firing => {}
        Health::Recovered => {}
        _ => {}
    }
}
fn health_traits() where Health: Clone + Copy + Debug + Eq + PartialEq + Send + Sync {}
fn incident_fields(it: &Incident) {
    let Incident { diagnosis, response, takeover, clock, alert, post_mortem, .. } = it;
    has_type::<String>(diagnosis);
    has_type::<String>(response);
    has_type::<Time>(takeover);
    has_type::<Clock>(clock);
    has_type::<String>(alert);
    has_type::<PostMortem>(post_mortem);
}
fn incident_dashboards(this: &Incident) -> Vec<(&str, Range<usize>)> { Incident::dashboards(this) }
fn incident_observe(this: &Incident, session: &Session) -> Shift { Incident::observe(this, session) }
fn incident_label<'a>(this: &'a Incident, node: &'a str) -> &'a str { Incident::label(this, node) }
fn incident_inspect<'this>(this: &'this Incident, lab: &Lab, node: &str) -> Option<(&'this str, Vec<String>)> { Incident::inspect(this, lab, node) }
fn incident_traits() where Incident: Clone + Debug + DeserializeOwned + PartialEq + Send + Serialize + Sync {}
fn level_variants(it: &Level) {
    match it {
        Level::Info => {}
        Level::Warning => {}
        Level::Error => {}
        _ => {}
    }
}
fn level_traits() where Level: Clone + Copy + Debug + Eq + PartialEq + Send + Sync {}
fn link_fields(it: &Link) {
    let Link { to, title, .. } = it;
    has_type::<String>(to);
    has_type::<String>(title);
}
fn link_to_incidents(incidents: &[Link]) -> Option<Block> { Link::to_incidents(incidents) }
fn link_traits() where Link: Clone + Debug + DeserializeOwned + PartialEq + Send + Serialize + Sync {}
fn log_line_fields(it: &LogLine) {
    let LogLine { at, node, text, count, .. } = it;
    has_type::<Time>(at);
    has_type::<String>(node);
    has_type::<String>(text);
    has_type::<usize>(count);
}
fn log_line_level(this: &LogLine) -> Level { LogLine::level(this) }
fn log_line_traits() where LogLine: Clone + Debug + PartialEq + Send + Sync {}
fn post_mortem_fields(it: &PostMortem) {
    let PostMortem { timeline, .. } = it;
    has_type::<Vec<(String, String)>>(timeline);
}
fn post_mortem_attribution(this: &PostMortem) -> Vec<Inline> { PostMortem::attribution(this) }
fn post_mortem_notes(this: &PostMortem) -> Vec<Block> { PostMortem::notes(this) }
fn post_mortem_blocks(this: &PostMortem) -> Vec<Block> { PostMortem::blocks(this) }
fn post_mortem_traits() where PostMortem: Clone + Debug + DeserializeOwned + PartialEq + Send + Serialize + Sync {}
fn reading_fields<'a>(it: &Reading<'a>) {
    let Reading { label, figure, tone, is_limit, .. } = it;
    has_type::<&'a str>(label);
    has_type::<String>(figure);
    has_type::<Tone>(tone);
    has_type::<bool>(is_limit);
}
fn reading_traits<'a>(it: Reading<'a>) -> impl Clone + Debug + PartialEq + Send + Sync { it }
fn report_fields(it: &Report) {
    let Report { is_won, score, timeline, .. } = it;
    has_type::<bool>(is_won);
    has_type::<Score>(score);
    has_type::<Vec<Entry>>(timeline);
}
fn report_beats(this: &Report, other: &Report) -> bool { Report::beats(this, other) }
fn report_traits() where Report: Clone + Debug + DeserializeOwned + PartialEq + Send + Serialize + Sync {}
fn score_fields(it: &Score) {
    let Score { failed, lost, recovery, .. } = it;
    has_type::<f64>(failed);
    has_type::<f64>(lost);
    has_type::<Option<u64>>(recovery);
}
fn score_headings() { has_type::<[&'static str; 3]>(&Score::HEADINGS); }
fn score_figures(this: &Score) -> [String; 3] { Score::figures(this) }
fn score_traits() where Score: Clone + Copy + Debug + Default + DeserializeOwned + Display + PartialEq + Send + Serialize + Sync {}
fn shift_type(it: &Shift) {}
fn shift_chart(this: &Shift, index: usize, now: Time) -> faultline_view::chart::Chart { Shift::chart(this, index, now) }
fn shift_readings(this: &Shift, index: usize, now: Time) -> Vec<Reading<'_>> { Shift::readings(this, index, now) }
fn shift_chart_in_words(this: &Shift, index: usize, now: Time) -> String { Shift::chart_in_words(this, index, now) }
fn shift_logs(this: &Shift, now: Time, node: Option<&str>, most: usize) -> Vec<LogLine> { Shift::logs(this, now, node, most) }
fn shift_follow(this: &mut Shift, session: &Session) { Shift::follow(this, session) }
fn shift_health(this: &Shift, now: Time) -> (Health, &str) { Shift::health(this, now) }
fn shift_timeline(this: &Shift, now: Time) -> Vec<Entry> { Shift::timeline(this, now) }
fn shift_score_at(this: &Shift, now: Time) -> Score { Shift::score_at(this, now) }
fn shift_score(this: &Shift) -> Score { Shift::score(this) }
fn shift_report(this: &Shift, is_won: bool) -> Report { Shift::report(this, is_won) }
fn shift_flaw(this: &Shift) -> Option<String> { Shift::flaw(this) }
fn shift_traits() where Shift: Clone + Debug + Send + Sync {}
fn call_benchmarks(response: &Goal) -> Vec<(&'static str, Run)> { faultline_course::incident::benchmarks(response) }

// faultline_course::option_order

fn option_order_type(it: &OptionOrder) {}
fn option_order_arrange(lesson: &mut Lesson) -> OptionOrder { OptionOrder::arrange(lesson) }
fn option_order_traits() where OptionOrder: Clone + Debug + Default + DeserializeOwned + PartialEq + Send + Serialize + Sync {}

// faultline_course::outline

fn goal_outline_fields(it: &GoalOutline) {
    let GoalOutline { id, title, puzzle, .. } = it;
    has_type::<String>(id);
    has_type::<String>(title);
    has_type::<Option<String>>(puzzle);
}
fn goal_outline_traits() where GoalOutline: Clone + Debug + DeserializeOwned + PartialEq + Send + Serialize + Sync {}
fn lesson_outline_fields(it: &LessonOutline) {
    let LessonOutline { slug, subtitle, is_optional, goals, questions, incidents, .. } = it;
    has_type::<String>(slug);
    has_type::<String>(subtitle);
    has_type::<bool>(is_optional);
    has_type::<Vec<GoalOutline>>(goals);
    has_type::<Vec<String>>(questions);
    has_type::<Vec<Link>>(incidents);
}
fn lesson_outline_traits() where LessonOutline: Clone + Debug + DeserializeOwned + PartialEq + Send + Serialize + Sync {}
fn outline_fields(it: &Outline) {
    let Outline { featured, lessons, .. } = it;
    has_type::<Vec<String>>(featured);
    has_type::<Vec<LessonOutline>>(lessons);
}
fn outline_lesson<'this>(this: &'this Outline, slug: &str) -> Option<&'this LessonOutline> { Outline::lesson(this, slug) }
fn outline_is_optional(this: &Outline, slug: &str) -> bool { Outline::is_optional(this, slug) }
fn outline_next<'a>(this: &Outline, course: &'a Course, steps_done: &dyn Fn(&Lesson) -> usize) -> Option<&'a Lesson> { Outline::next(this, course, steps_done) }
fn outline_traits() where Outline: Clone + Debug + Default + DeserializeOwned + PartialEq + Send + Serialize + Sync {}

// faultline_course::question

fn question_fields(it: &Question) {
    let Question { id, ask, options, answer, why, .. } = it;
    has_type::<String>(id);
    has_type::<String>(ask);
    has_type::<Vec<String>>(options);
    has_type::<usize>(answer);
    has_type::<String>(why);
}
fn question_traits() where Question: Clone + Debug + DeserializeOwned + PartialEq + Send + Serialize + Sync {}

// faultline_course::search

fn corpus_with_keywords(course: &Course, keywords: Vec<(String, String)>) -> Corpus { Corpus::with_keywords(course, keywords) }

// faultline_course::suite

fn feedback_fields(it: &Feedback) {
    let Feedback { scenario, expected, found, .. } = it;
    has_type::<String>(scenario);
    has_type::<String>(expected);
    has_type::<String>(found);
}
fn feedback_from_link(code: &str) -> Option<Feedback> { Feedback::from_link(code) }
fn feedback_traits() where Feedback: Clone + Debug + PartialEq + Send + Sync {}
fn row_explain_link(this: &mut Row) { Row::explain_link(this) }

// faultline_course::sweep

fn curves_type(it: &Curves) {}
fn curves_new(system: &'static SystemInfo, plan: Plan) -> Result<Curves, SweepError> { Curves::new(system, plan) }
fn curves_plan(this: &Curves) -> &Plan { Curves::plan(this) }
fn curves_stops(this: &Curves) -> &[Stop] { Curves::stops(this) }
fn curves_selected(this: &Curves) -> usize { Curves::selected(this) }
fn curves_run_count(this: &Curves) -> usize { Curves::run_count(this) }
fn curves_pending(this: &Curves) -> impl Iterator<Item = usize> { Curves::pending(this) }
fn curves_has_program(this: &Curves) -> bool { Curves::has_program(this) }
fn curves_run(this: &Curves, run: usize) -> Run { Curves::run(this, run) }
fn curves_request(this: &Curves, run: usize) -> RecordingRequest { Curves::request(this, run) }
fn curves_metric_of(this: &Curves, run: usize) -> &str { Curves::metric_of(this, run) }
fn curves_run_name(this: &Curves, run: usize) -> String { Curves::run_name(this, run) }
fn curves_record(this: &mut Curves, run: usize, result: Result<Numbers, String>) { Curves::record(this, run, result) }
fn curves_reuse(this: &mut Curves, other: &Curves) { Curves::reuse(this, other) }
fn curves_failure(this: &Curves) -> Option<String> { Curves::failure(this) }
fn curves_point(this: &Curves, line: usize, stop: usize) -> Option<Summary> { Curves::point(this, line, stop) }
fn curves_theory(this: &Curves, line: usize, stop: usize) -> Option<Prediction> { Curves::theory(this, line, stop) }
fn curves_is_empty(this: &Curves) -> bool { Curves::is_empty(this) }
fn curves_run_address(this: &Curves, line: usize, stop: usize) -> Result<String, LinkError> { Curves::run_address(this, line, stop) }
fn curves_compute(plan: Plan, engine: Option<&dyn Engine>) -> Result<Curves, SweepError> { Curves::compute(plan, engine) }
fn curves_chart(this: &Curves, cursor: Option<usize>) -> faultline_view::chart::Chart { Curves::chart(this, cursor) }
fn curves_svg(this: &Curves) -> String { Curves::svg(this) }
fn curves_figure_html(this: &Curves, size: Size) -> String { Curves::figure_html(this, size) }
fn curves_tone(this: &Curves, line: usize) -> Tone { Curves::tone(this, line) }
fn curves_is_flat(this: &Curves) -> bool { Curves::is_flat(this) }
fn curves_livelier_metric(this: &Curves) -> Option<&'static str> { Curves::livelier_metric(this) }
fn curves_table_title(this: &Curves) -> String { Curves::table_title(this) }
fn curves_table(this: &Curves) -> Vec<Vec<String>> { Curves::table(this) }
fn curves_table_html(this: &Curves) -> String { Curves::table_html(this) }
fn curves_csv(this: &Curves) -> String { Curves::csv(this) }
fn curves_report(this: &Curves) -> impl Serialize { Curves::report(this) }
fn curves_x_label(this: &Curves) -> String { Curves::x_label(this) }
fn curves_titles(this: &Curves) -> Vec<String> { Curves::titles(this) }
fn curves_figure(this: &Curves, value: f64) -> String { Curves::figure(this, value) }
fn curves_reading(this: &Curves, stop: usize) -> String { Curves::reading(this, stop) }
fn curves_run_caption(this: &Curves, line: usize, stop: usize) -> String { Curves::run_caption(this, line, stop) }
fn curves_caption(this: &Curves) -> String { Curves::caption(this) }
fn curves_traits() where Curves: Clone + Send + Sync {}
fn field_variants(it: &Field) {
    match it {
        Field::Metric => {}
        Field::Param => {}
        Field::Values => {}
        Field::By => {}
        Field::ByValues => {}
        Field::Seeds => {}
        Field::Until => {}
        _ => {}
    }
}
fn field_traits() where Field: Clone + Copy + Debug + Eq + PartialEq + Send + Sync {}
fn form_type(it: &Form) {}
fn form_suggested(session: &Session) -> Form { Form::suggested(session) }
fn form_of(session: &Session, plan: Plan) -> Form { Form::of(session, plan) }
fn form_get(this: &Form, field: Field) -> &str { Form::get(this, field) }
fn form_set(this: &mut Form, field: Field, text: &str) { Form::set(this, field, text) }
fn form_has(this: &Form, field: Field) -> bool { Form::has(this, field) }
fn form_choices(this: &Form, field: Field) -> Vec<(String, String)> { Form::choices(this, field) }
fn form_help(this: &Form) -> &'static str { Form::help(this) }
fn form_plan(this: &Form) -> Result<Plan, SweepError> { Form::plan(this) }
fn form_traits() where Form: Send + Sync {}
fn plan_type(it: &Plan) {}
fn plan_address(this: &Plan) -> Result<String, LinkError> { Plan::address(this) }
fn plan_to_link(this: &Plan) -> Result<String, LinkError> { Plan::to_link(this) }
fn plan_from_link(code: &str) -> Result<Plan, LinkError> { Plan::from_link(code) }
fn plan_new(system: &SystemInfo, run: Run, argument2: (&str, &str), metric: &str) -> Result<Plan, SweepError> { Plan::new(system, run, argument2, metric) }
fn plan_by(this: Plan, system: &SystemInfo, argument2: (&str, &str)) -> Result<Plan, SweepError> { Plan::by(this, system, argument2) }
fn plan_over_seeds(this: Plan, first: u64, count: u64) -> Plan { Plan::over_seeds(this, first, count) }
fn plan_caption(this: &Plan) -> &str { Plan::caption(this) }
fn plan_traits() where Plan: Clone + Debug + Default + DeserializeOwned + PartialEq + Send + Serialize + Sync {}
fn step_sweep_fields(it: &StepSweep) {
    let StepSweep { step, plan, .. } = it;
    has_type::<String>(step);
    has_type::<Plan>(plan);
}
fn step_sweep_traits() where StepSweep: Clone + Debug + DeserializeOwned + PartialEq + Send + Serialize + Sync {}
fn stop_fields(it: &Stop) {
    let Stop { x, label, .. } = it;
    has_type::<f64>(x);
    has_type::<String>(label);
}
fn stop_traits() where Stop: Clone + Debug + PartialEq + Send + Sync {}
fn sweep_error_type(it: &SweepError) {}
fn sweep_error_traits() where SweepError: Clone + Debug + Display + PartialEq + Send + Sync + std::error::Error {}
fn call_perform(system: &'static SystemInfo, request: &RecordingRequest) -> Result<Numbers, SweepError> { faultline_course::sweep::perform(system, request) }

// faultline_course::walkthrough

fn walkthrough_set_option_order(this: &mut Walkthrough, order: OptionOrder) { Walkthrough::set_option_order(this, order) }
fn walkthrough_is_right(this: &Walkthrough, session: &Session, index: usize) -> Option<bool> { Walkthrough::is_right(this, session, index) }

// Modules and re-exports

use faultline_course::format::sweep as _;
reexports!(in_course_explore, faultline_course::explore = faultline_run::explore: Turbulence);
reexports!(in_course_format_sweep, faultline_course::format::sweep = faultline_run::format::sweep:
    Line Sweep);

//! Draws what a curious reader might do in a playground: one to three settings and faults.

use faultline_lesson::Course;
use faultline_run::{Panes, Run};
use faultline_session::{Session, playground};
use faultline_sim::{Span, Time};
use faultline_systems::{ParamKind, ParamSpec, SystemInfo, Value};
use rand::seq::IndexedRandom as _;
use rand::{RngExt as _, SeedableRng as _};
use rand_pcg::Pcg64;

use super::check::Checked;

/// A draw whose run has more events than this is drawn again, because its trace is slow to read.
const EVENTS_MAX: u64 = 60_000;

/// Fails if the trace contradicts any result. `record` runs the playground's program.
pub fn assert_true_claims(
    system: &'static SystemInfo,
    seeds: impl Iterator<Item = u64>,
    record: fn(&mut Session),
) {
    let mut faults = Vec::new();
    for seed in seeds {
        // Each system gets other draws from the same seed.
        let salt: u64 = system.name.bytes().map(u64::from).sum();
        let mut rng = Pcg64::seed_from_u64(seed << 16 | salt);
        let scenario = system.playground.scenarios.choose(&mut rng);
        let scenario = scenario.filter(|scenario| scenario.code.is_empty() && rng.random_bool(0.3));
        let mut steps = Vec::from_iter(scenario.map(|scenario| scenario.title.to_owned()));
        let mut before = match scenario {
            Some(scenario) => playground::run_of(system, scenario),
            None => playground::opening(system),
        };
        let mut after = before.clone();
        for _ in 0..rng.random_range(1..=3) {
            let (words, changed) = loop {
                if let Some(change) = changed(&after, &mut rng, record) {
                    break change;
                }
            };
            steps.push(words);
            before = std::mem::replace(&mut after, changed);
        }
        let [before, after] = [before, after].map(|run| opened(run, record));
        let checked = Checked::of([&before, &after]);
        let case = format!("{} {seed}: {}", system.name, steps.join("; "));
        println!("{case}\n    {}", checked.summary.sentence);
        let found = checked.faults().into_iter();
        faults.extend(found.map(|fault| format!("{case}\n    {fault}")));
    }
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

pub fn opened(run: Run, record: fn(&mut Session)) -> Session {
    let mut session = Session::open(&Course::default(), run).unwrap();
    record(&mut session);
    session
}

/// A run with one more change; none if that was refused, changed nothing or is too costly.
fn changed(run: &Run, rng: &mut Pcg64, record: fn(&mut Session)) -> Option<(String, Run)> {
    let mut session = opened(run.clone(), record);
    let unchanged = session.edits();
    let words = if rng.random_bool(0.6) {
        let system = session.system();
        let main = system.playground.params.choose(rng);
        let spec = match main.filter(|_| rng.random_bool(0.5)) {
            Some(name) => system.params.iter().find(|spec| spec.name == *name)?,
            None => system.params.choose(rng)?,
        };
        let value = value_of(spec, rng)?.to_string();
        let words = format!("{}={value}", spec.name);
        let setting = [(spec.name.to_owned(), value)];
        session.adjust(Panes::All, &setting).ok()?;
        words
    } else {
        let tenths = session.end().as_nanos() / 100_000_000;
        let at = Time::from_millis(100 * rng.random_range(0..tenths * 2 / 3));
        let command = fault(&session, rng)?;
        session.insert(at, &command).ok()?;
        format!("{command} at {at}")
    };
    let after = Run {
        at: 0,
        ..session.edits()
    };
    if after == unchanged {
        return None;
    }
    record(&mut session);
    // A program may refuse the new setting, and then has no recording.
    let is_quick = !session.needs_recording() && session.seek(session.end(), EVENTS_MAX).reached;
    is_quick.then_some((words, after))
}

/// An end of a parameter's range, or a value within it, more often a small one.
fn value_of(spec: &ParamSpec, rng: &mut Pcg64) -> Option<Value> {
    let end = *spec.kind.extremes().choose(rng)?;
    let is_end = rng.random_bool(0.25);
    let share: f64 = rng.random();
    let between = |min: f64, max: f64| min - 1.0 + (max - min + 1.0).powf(share);
    Some(match spec.kind {
        _ if end == Value::Choice("custom") => return None,
        _ if is_end => end,
        ParamKind::Int { min, max, .. } => {
            Value::Int(between(min as f64, max as f64).round() as i64)
        }
        ParamKind::Float { min, max, .. } => {
            Value::Float((between(min, max) * 10.0).round() / 10.0)
        }
        ParamKind::Span { min, max, .. } => {
            let tens = between(min.as_millis_f64() / 10.0, max.as_millis_f64() / 10.0);
            Value::Span(Span::from_millis(10 * tens.round() as u64))
        }
        ParamKind::Choice { .. } | ParamKind::Bool { .. } => end,
    })
}

/// A fault that every system has, or one of the playground's buttons.
fn fault(session: &Session, rng: &mut Pcg64) -> Option<String> {
    let names = session.lab(0).node_names();
    let [node, other] = [names.choose(rng)?, names.choose(rng)?];
    let actions = session.system().playground.actions;
    Some(match rng.random_range(0..13) {
        0..=2 => format!("crash {node}"),
        3 => format!("pause {node}"),
        4 => format!("partition {node}"),
        5 if node != other => format!("cut {node}>{other}"),
        6 => format!("slow {node} {}", [2, 10].choose(rng)?),
        7 => format!("loss {}", [10, 30, 100].choose(rng)?),
        8 => format!("latency {0}-{0}ms", [1, 700, 10_000].choose(rng)?),
        9 => format!("restart {node} --empty"),
        10 => "duplication 30".to_owned(),
        _ => actions.choose(rng)?.1.to_owned(),
    })
}

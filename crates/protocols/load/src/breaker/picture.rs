//! The result: every call as a line that falls onto the server or stops at the breaker, and the
//! last calls.

use faultline_runtime::Scene;
use faultline_runtime::panels::{series, steps, table};
use faultline_runtime::text::grouped;
use faultline_sim::{NodeId, Time};
use faultline_view::picture::*;
use faultline_view::{Label, Panel, Tone, View};

use super::circuit_breaker::State;
use super::process::Node;
use super::process::{Backoff, End as CallEnd, Line as LogLine, SERVER, SHOWN, Settings};
use super::{Breaker, Role, mechanism, ok_percent};

/// So many seconds are shown, the latest.
const SHOWN_SECONDS: f64 = 20.0;
/// A retry storm lasts far longer than the outage that began it, which should stay in view.
const CROWD_SECONDS: f64 = 40.0;
/// A call's part of the way to the next.
const CALL_WIDTH: f64 = 0.1;
/// Rows of the table of calls, the latest.
const CALL_ROWS: usize = 6;

/// E.g. "With a circuit breaker" and "fails fast, one retry at once".
pub(super) fn titles(settings: &Settings) -> [String; 2] {
    let [title, term] = match settings.breaker {
        true => ["With a circuit breaker", "fails fast"],
        false => ["Without a breaker", "always sends"],
    };
    let when = match settings.backoff {
        Backoff::None => "at once",
        Backoff::Exponential => "with backoff",
        Backoff::Jitter => "with backoff and jitter",
    };
    let retries = match settings.retries {
        0 => String::new(),
        1 => format!(", one retry {when}"),
        many => format!(", {many} retries {when}"),
    };
    [title.into(), format!("{term}{retries}")]
}

pub(super) fn view(run: &Scene<Breaker>) -> View {
    let panels = vec![calls(run), last_calls(run)];
    View {
        headline: headline(run),
        legend: row([
            text("Attempts:"),
            sign(Sign::Check, Tone::Series(0)),
            text("succeeded"),
            sign(Sign::Cross, Tone::Bad),
            text("failed"),
            queue(1, [group(1, Tone::Muted).hollow()]),
            text("rejected"),
        ]),
        stage: match run.system.alone {
            true => lines(run),
            false => heaps(run),
        },
        cluster: mechanism::cluster(run),
        mechanism: mechanism::diagram(run),
        panels,
        ..View::default()
    }
}

/// How many calls were sent in vain and how many the breaker held back; of a crowd's calls, the
/// share that failed.
fn headline(run: &Scene<Breaker>) -> Block {
    let spared = grouped(run.counter("spared"));
    if !run.system.alone {
        let failed = figure(format!("{:.1}%", 100.0 - ok_percent(run)));
        if !run.config().breaker {
            return failed.and("of requests failed");
        }
        return failed
            .and("of requests failed,\n")
            .and(spared)
            .strong()
            .and(" by failing fast");
    }
    let open = run.running().map(|id| match run.node(id) {
        Node::Client(client) => client.calls.open() as u64,
        Node::Server(_) => 0,
    });
    let in_vain = run
        .counter("attempts")
        .saturating_sub(run.counter("ok") + open.sum::<u64>());
    let words = figure(grouped(in_vain)).and("sent and failed,\n");
    let words = words.and(spared).strong().and(" failed fast");
    let is_needless =
        |(began, end): &(Time, CallEnd)| *end == CallEnd::FastFail && works_at(run, *began);
    match ended(run).filter(is_needless).count() {
        0 => words,
        needless => words.and(format!(" ({needless}\u{a0}with the server up)")),
    }
}

/// The calls in the log that are over: when each began, and how it ended.
fn ended(run: &Scene<Breaker>) -> impl Iterator<Item = (Time, CallEnd)> {
    run.log().filter_map(|(at, _, line)| match line {
        LogLine::Over { end, took, .. } => Some((Time(at.0 - took.as_nanos()), *end)),
        LogLine::Change { .. } => None,
    })
}

fn works_at(run: &Scene<Breaker>, time: Time) -> bool {
    let mut roles = run.system.roles.of(SERVER, run.now());
    roles.any(|(role, since, until)| role == Role::Works && since <= time && time <= until)
}

/// The seconds shown, with a margin for the sign of a call at time 0.
fn shown(run: &Scene<Breaker>) -> (f64, f64) {
    let now = run.now().as_secs_f64();
    let seconds = match run.system.alone {
        true => SHOWN_SECONDS,
        false => CROWD_SECONDS,
    };
    let from = (now - seconds).max(-0.5);
    (from, now.max(from + seconds * 0.4))
}

/// Stretches of time in a row that keeps the height of their names.
fn stretches((from, to): (f64, f64), spans: impl Iterator<Item = (f64, f64, Block)>) -> Block {
    let strut = (to, to, text("\u{a0}").outlined(Tone::Paper));
    track(from, to, [strut].into_iter().chain(spans)).high(0.0)
}

/// A framed stretch of time under the first of its names that fits; a brief one has none.
fn stretch(names: &[&str], frame: fn(Block) -> Block) -> Block {
    let named = |name: &&str| frame(text(name.replace(' ', "\u{a0}"))).centred();
    either(names.iter().map(named).chain([frame(space())]))
        .wide(1.0)
        .high(1.0)
}

/// What the server was: where it worked, where it failed.
fn server_track(run: &Scene<Breaker>) -> Block {
    let (from, to) = shown(run);
    let spans = run
        .system
        .roles
        .of(SERVER, run.now())
        .map(|(role, since, until)| {
            let failed = |block: Block| block.strong().filled(Tone::Bad);
            let block = match role {
                Role::Fails => stretch(&["server failing", "failing"], failed),
                Role::Down => stretch(&["server down", "down"], failed),
                Role::Paused => stretch(&["server paused", "paused"], failed),
                Role::Works | Role::Breaker(_) => {
                    stretch(&["server up", "up"], |block| block.outlined(Tone::Muted))
                }
            };
            (since.as_secs_f64(), until.as_secs_f64(), block)
        });
    let spans = spans.filter(|(_, until, _)| *until > from);
    stretches((from, to), spans).node(run.name(SERVER))
}

/// One client: every call for itself.
fn lines(run: &Scene<Breaker>) -> Picture {
    let (from, to) = shown(run);
    let over: Vec<_> = ended(run)
        .filter(|(began, _)| began.as_secs_f64() >= from)
        .collect();
    let width = CALL_WIDTH * (to - from) / SHOWN_SECONDS.min(over.len().max(8) as f64);
    let is_spared = |end: CallEnd| end == CallEnd::FastFail;
    let calls = over.iter().map(|(began, end)| {
        let at = began.as_secs_f64();
        let block = match end {
            end if end.is_ok() => space().filled(Tone::Series(0)),
            end if is_spared(*end) => {
                let stub = space().filled(Tone::Muted).high(1.0);
                column([stub, space().high(5.0)])
            }
            _ => space().filled(Tone::Bad),
        };

        (at - width, at + width, block.high(1.0))
    });
    let signs = over.iter().map(|(began, end)| {
        let block = match end {
            end if end.is_ok() => sign(Sign::Check, Tone::Series(0)),
            end if !is_spared(*end) => sign(Sign::Cross, Tone::Bad),
            _ => queue(1, [group(1, Tone::Muted).hollow()]),
        };
        (began.as_secs_f64(), began.as_secs_f64(), block)
    });
    let states = run
        .system
        .roles
        .of(SHOWN, run.now())
        .filter_map(|(role, since, until)| {
            let block = match role {
                Role::Breaker(State::Closed) => {
                    stretch(&["closed"], |block| block.outlined(Tone::Muted))
                }
                Role::Breaker(State::Open) => {
                    stretch(&["open"], |block| block.soft().outlined(Tone::Muted))
                }
                Role::Breaker(State::HalfOpen) => {
                    stretch(&["half-open"], |block| block.filled(Tone::Ink))
                }
                Role::Works => stretch(&["no breaker"], |block| block.quiet().boxed()),
                _ => stretch(&["client down", "down"], |block| block.quiet().boxed()),
            };
            let (since, mut until) = (since.as_secs_f64(), until.as_secs_f64());
            if role == Role::Breaker(State::HalfOpen) {
                // A probe may take milliseconds, which would be thinner than a pixel.
                until = until.max(since + (to - from) / 80.0);
            }
            (until > from).then_some((
                role == Role::Breaker(State::HalfOpen),
                (since, until, block),
            ))
        });
    let mut states: Vec<_> = states.collect();
    states.sort_by_key(|(is_on_top, _)| *is_on_top);
    let rows = [
        stretches((from, to), states.into_iter().map(|(_, span)| span)),
        track(from, to, calls.collect::<Vec<_>>()).high(1.0),
        track(from, to, signs.collect::<Vec<_>>()),
        server_track(run),
    ];
    Picture::new(column(rows).gap(0.2))
}

/// Many clients: the calls of each second.
fn heaps(run: &Scene<Breaker>) -> Picture {
    let (from, to) = shown(run);
    let line = |counter| run.system.calls.line(counter);
    let (ok, sent, spared) = (line(0), line(1), line(2));
    let seconds = ok.iter().zip(&sent).zip(&spared);
    let seconds = seconds.filter(|(((at, _), _), _)| *at >= from);
    let heaps = seconds.map(|(((at, ok), (_, sent)), (_, spared))| {
        let groups = [
            group(*ok as u32, Tone::Series(0)),
            group((sent - ok).max(0.0) as u32, Tone::Bad),
            group(*spared as u32, Tone::Muted).hollow(),
        ];
        (*at, at + 1.0, dots(groups))
    });
    let heaps = track(from, to, heaps.collect::<Vec<_>>());
    let rows = [heaps.high(1.0), server_track(run)];
    Picture::new(column(rows).gap(0.4))
}

/// What happened to calls, per second.
fn calls(run: &Scene<Breaker>) -> Panel {
    let line = |label, tone, counter| steps(label, tone, run.system.calls.line(counter));
    let lines = vec![
        line("succeeded", Tone::Ok, 0),
        line("sent to the server", Tone::Ink, 1),
        // What a breaker is for, or what becomes of the server's work where there is none.
        match run.config().breaker {
            true => line("failed fast", Tone::Accent, 2),
            false => line("answered too late", Tone::Bad, 3),
        },
    ];
    Panel::Series(series("Requests", "per second", lines))
}

fn last_calls(run: &Scene<Breaker>) -> Panel {
    let row = |(at, node, line): &(Time, NodeId, LogLine)| {
        let LogLine::Over { end, took, .. } = line else {
            return None;
        };
        let (at, took) = (at.as_secs_f64(), took.as_millis_f64());
        let [at, took] = [format!("{at:.2}"), format!("{took:.0}")].map(Label::from);
        Some([at, run.name(*node), end.to_string().into(), took])
    };
    let mut rows: Vec<_> = run.log().rev().filter_map(row).take(CALL_ROWS).collect();
    rows.reverse();
    let [end, client, result, took] = [
        ("end (s)", true),
        ("client", false),
        ("result", false),
        ("took (ms)", true),
    ];
    if run.system.alone {
        let rows = rows.into_iter().map(|[at, _, end, took]| [at, end, took]);
        table("Latest requests", [end, result, took], rows)
    } else {
        table("Latest requests", [end, client, result, took], rows)
    }
}

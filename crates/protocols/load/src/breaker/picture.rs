//! What there is to see: every call as a line that falls onto the server, through the breaker's
//! switch; the breaker's state machine, clients and server, and the last calls.

use faultline_runtime::panels::{series, steps, table};
use faultline_runtime::text::grouped;
use faultline_runtime::{Scene, topology};
use faultline_sim::{Flight, NodeId, Status, Time};
use faultline_view::picture::*;
use faultline_view::{Label, Panel, Tone, Topology, TopologyNode, View};

use super::circuit_breaker::{CircuitBreaker, Rules, State};
use super::process::{
    Backoff, End as CallEnd, Line as LogLine, Message, Node, SERVER, SHOWN, Settings,
};
use super::{Breaker, Role, breaker, clients_in};

/// So many seconds are shown, the latest.
const SHOWN_SECONDS: f64 = 20.0;
/// A call's part of the way to the next.
const CALL_WIDTH: f64 = 0.17;
/// Rows of the table of calls, the latest.
const CALL_ROWS: usize = 6;
/// Up to so many failures in a row each has its place.
const PLACES_MAX: u32 = 10;
/// Up to so many clients each says the state of its breaker.
const CAPTIONS_MAX: u32 = 8;
/// The part of the picture that clients stand in, from the left.
const CLIENTS_WIDTH: f32 = 0.55;
/// So many clients stand above each other before there is a second column.
const COLUMN: u32 = 6;
/// How much higher than wide the block of clients is.
const BLOCK: f64 = 1.3;

/// E.g. "Stops after three failures" and "circuit breaker".
pub(super) fn titles(settings: &Settings) -> [String; 2] {
    let [title, term] = match settings.breaker {
        true => ["Stops when calls fail", "circuit breaker"],
        false => ["Goes on calling", "no breaker"],
    };
    let when = match settings.backoff {
        Backoff::None => "at once",
        Backoff::Exponential => "with back-off",
        Backoff::Jitter => "with back-off and jitter",
    };
    let retries = match settings.retries {
        0 => String::new(),
        1 => format!(", one retry {when}"),
        many => format!(", {many} retries {when}"),
    };
    [title.into(), format!("{term}{retries}")]
}

pub(super) fn view(run: &Scene<Breaker>) -> View {
    let machine = breaker(run, SHOWN).map(|breaker| state_machine(run, breaker));
    let panels = [
        machine.map(Panel::from),
        Some(calls(run)),
        Some(last_calls(run)),
    ];
    let calls = match run.system.alone {
        true => "Each line is a call:",
        false => "Each dot is a call:",
    };
    View {
        headline: headline(run),
        legend: row([
            text(calls).optional(),
            sign(Sign::Check, Tone::Series(0)),
            text("answered"),
            sign(Sign::Cross, Tone::Bad),
            text("failed"),
        ]),
        stage: match run.system.alone {
            true => lines(run),
            false => heaps(run),
        },
        cluster: cluster_of(run),
        panels: panels.into_iter().flatten().collect(),
        ..View::default()
    }
}

/// How many calls were sent in vain, and how many the breaker held back.
fn headline(run: &Scene<Breaker>) -> Block {
    let in_vain = run.counter("attempts").saturating_sub(run.counter("ok"));
    figure(grouped(in_vain))
        .and("calls were in vain,\n")
        .and(grouped(run.counter("spared")))
        .strong()
        .and(" were spared")
}

/// The seconds shown.
fn shown(run: &Scene<Breaker>) -> (f64, f64) {
    let now = run.now().as_secs_f64();
    let from = (now - SHOWN_SECONDS).max(0.0);
    (from, now.max(from + SHOWN_SECONDS * 0.4))
}

/// What the server was: where it worked, where it failed.
fn server_track(run: &Scene<Breaker>) -> Block {
    let (from, to) = shown(run);
    let spans = run
        .system
        .roles
        .of(SERVER, run.now())
        .map(|(role, since, until)| {
            let block = match role {
                Role::Fails => text("server fails")
                    .strong()
                    .hatched(Tone::Bad)
                    .outlined(Tone::Bad),
                Role::Down => text("server is down")
                    .strong()
                    .hatched(Tone::Bad)
                    .outlined(Tone::Bad),
                Role::Paused => text("server is frozen")
                    .hatched(Tone::Bad)
                    .outlined(Tone::Bad),
                Role::Works | Role::Breaker(_) => text("works").outlined(Tone::Ink),
            };
            (since.as_secs_f64(), until.as_secs_f64(), block.centred())
        });
    let spans = spans.filter(|(_, until, _)| *until > from);
    track(from, to, spans.collect::<Vec<_>>())
        .node(run.name(SERVER))
        .high(0.0)
}

/// One client: every call for itself.
fn lines(run: &Scene<Breaker>) -> Picture {
    let (from, to) = shown(run);
    let works_at = |time: Time| {
        let mut roles = run.system.roles.of(SERVER, run.now());
        roles.any(|(role, since, until)| role == Role::Works && since <= time && time <= until)
    };
    let over = run.log().filter_map(|(at, _, line)| match line {
        LogLine::Over { end, took, .. } => Some((Time(at.0 - took.as_nanos()), *end)),
        _ => None,
    });
    let over: Vec<_> = over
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
        let width = if end.is_ok() { width * 0.6 } else { width };
        (at - width, at + width, block.high(1.0))
    });
    let signs = over.iter().filter_map(|(began, end)| {
        let block = match end {
            end if end.is_ok() => sign(Sign::Check, Tone::Series(0)),
            end if !is_spared(*end) => sign(Sign::Cross, Tone::Bad),
            // It would have gone well.
            _ if works_at(*began) => {
                queue(1, [group(1, Tone::Series(0)).sign(Sign::Check).hollow()])
            }
            _ => return None,
        };
        Some((began.as_secs_f64(), began.as_secs_f64(), block))
    });
    let missed = over
        .iter()
        .filter(|(began, end)| is_spared(*end) && works_at(*began))
        .count();
    let missed = (missed > 0).then(|| {
        let words = format!("{missed} of those spared ");
        text(words).and("would have gone well").strong()
    });
    let states = run
        .system
        .roles
        .of(SHOWN, run.now())
        .filter_map(|(role, since, until)| {
            let words = match role {
                Role::Breaker(State::Closed) => "all pass",
                Role::Breaker(State::Open) => "none pass",
                Role::Breaker(State::HalfOpen) => "one tries",
                Role::Works => "all pass",
                _ => "down",
            };
            let (since, until) = (since.as_secs_f64(), until.as_secs_f64());
            (until > from).then(|| (since, until, text(words).strong().bracketed(Tone::Ink)))
        });
    let rows = [
        track(from, to, states.collect::<Vec<_>>()),
        track(from, to, calls.collect::<Vec<_>>()).high(1.0),
        track(from, to, signs.collect::<Vec<_>>()),
        server_track(run),
    ];
    Picture::new(column(rows.into_iter().chain(missed)).gap(0.3))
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
    let clients = run.node_count() - 1;
    let open = clients_in(run, State::Open);
    let words = match run.config().breaker {
        true => format!("{open} of {clients} clients have stopped calling"),
        false => format!("{clients} clients go on calling"),
    };
    let rows = [
        text(words).strong(),
        track(from, to, heaps.collect::<Vec<_>>()).high(1.0),
        server_track(run),
    ];
    Picture::new(column(rows).gap(0.4))
}

/// The breaker of the first client: its states with what leads out of them, the present one filled.
fn state_machine(run: &Scene<Breaker>, breaker: &CircuitBreaker) -> Picture {
    let clients = run.node_count() - 1;
    let down = run.status(SHOWN) == Some(Status::Down);
    let tries = match breaker.rules().probes {
        1 => "one call tries".to_owned(),
        many => format!("{many} calls try"),
    };
    let is_present = |of: State| breaker.state() == of && !down;
    let framed = |of: State, words: Block| {
        let state = match is_present(of) {
            true => words.filled(tone(of)),
            false => words.outlined(Tone::Muted),
        };
        state.named(of.name()).wide(1.0)
    };
    let exit = |of: State, to: State| {
        let words = format!("{}: {}", condition(of, to, breaker.rules()), to.name());
        let near = progress(of, to, breaker, run.clock_of(SHOWN)).filter(|_| is_present(of));
        column([text(words).size(TextSize::Small)].into_iter().chain(near)).gap(0.2)
    };
    use State::{Closed, HalfOpen, Open};
    let states = [
        (Closed, "CLOSED", "calls pass", &[Open][..]),
        (Open, "OPEN", "calls fail at once", &[HalfOpen]),
        (HalfOpen, "HALF-OPEN", &tries, &[Closed, Open]),
    ];
    // All at a glance where there is room for it.
    let beside = |size: TextSize, gap: f32| {
        let states = states.map(|(of, label, meaning, to)| {
            let name = text(label).strong().size(size);
            let mut words = name.and(format!("\n{meaning}"));
            if clients > 1 {
                let count = clients_in(run, of);
                words = words
                    .and(format!("\n{count} of {clients} clients"))
                    .size(TextSize::Small);
            }
            let exits = to.iter().map(|&to| exit(of, to));
            column([framed(of, words)].into_iter().chain(exits))
                .wide(1.0)
                .down(Align::Start)
        });
        row(states).gap(gap)
    };
    // Else the names, and what leads out of the present state, or the names alone.
    let beneath = |with_exits: bool| {
        let states = states.iter().flat_map(|&(of, label, _, to)| {
            let exits = to.iter().filter(move |_| with_exits && is_present(of));
            let exits = exits.map(move |&to| exit(of, to));
            [framed(of, text(label).strong())].into_iter().chain(exits)
        });
        column(states).gap(0.4)
    };
    let machine = either([
        beside(TextSize::Large, 2.5),
        beside(TextSize::Body, 1.0),
        beneath(true),
        beneath(false),
    ]);
    let whose = match clients {
        1 => "The client's circuit breaker".to_owned(),
        _ => format!("The circuit breaker of {}", run.name(SHOWN)),
    };
    let came_from = breaker.came_from().filter(|_| !down);
    let taken = came_from.map(|from| link(from.name(), breaker.state().name()).arrow());
    let picture = Picture::new(machine).titled(whose);
    taken.into_iter().fold(picture, Picture::link)
}

/// When a change is made.
fn condition(from: State, to: State, rules: &Rules) -> String {
    match (from, to) {
        (State::Closed, _) => match rules.threshold {
            1 => "a failure".into(),
            many => format!("{many} failures in a row"),
        },
        (State::Open, _) => format!("a call after more than {}", rules.recovery),
        (_, State::Closed) => match rules.probes {
            1 => "the probe succeeds".into(),
            many => format!("{many} probes succeed"),
        },
        _ => "a probe fails".into(),
    }
}

/// How near a breaker is to a change from its present state.
fn progress(from: State, to: State, breaker: &CircuitBreaker, now: Time) -> Option<Block> {
    let counted = |count: u32, of: u32, tone| {
        let places = (of <= PLACES_MAX).then(|| queue(of, [group(count, tone)]).wide(0.0));
        // In one line.
        let words = text(format!("{count}\u{a0}of\u{a0}{of}"));
        row(places.into_iter().chain([words]))
    };
    let rules = breaker.rules();
    match (from, to) {
        (State::Closed, _) => Some(counted(breaker.failures(), rules.threshold, Tone::Bad)),
        (State::Open, _) => {
            let left = breaker.remaining(now)?.as_secs_f64();
            Some(text(match left > 0.0 {
                true => format!("{left:.1} s left"),
                false => "with the next call".into(),
            }))
        }
        (_, State::Closed) => Some(counted(breaker.probes_passed(), rules.probes, Tone::Ok)),
        _ => None,
    }
}

fn tone(state: State) -> Tone {
    match state {
        State::Closed => Tone::Ok,
        State::Open => Tone::Bad,
        State::HalfOpen => Tone::Accent,
    }
}

/// Clients in columns at the left, the server at the right.
fn place(node: NodeId, clients: u32) -> (f32, f32) {
    if node == SERVER {
        // At the foot, so that no link crosses what stands beneath it.
        return (1.0, if clients == 1 { 0.5 } else { 1.0 });
    }
    let columns = match clients {
        0..=COLUMN => 1,
        many => libm::ceil(libm::sqrt(f64::from(many)) / BLOCK) as u32,
    };
    let rows = clients.div_ceil(columns);
    let (column, row) = ((node.0 - 1) / rows, (node.0 - 1) % rows);
    let share = |index: u32, of: u32, alone: f32| match of {
        1 => alone,
        many => index as f32 / (many - 1) as f32,
    };
    let x = share(column, columns, 0.0) * CLIENTS_WIDTH;
    (x, share(row, rows, 0.5))
}

fn cluster_of(run: &Scene<Breaker>) -> Topology {
    let clients = run.node_count() - 1;
    let node = |id: NodeId| {
        let down = run.status(id) == Some(Status::Down);
        let (caption, tone, filled): (Label, Tone, bool) = match run.node(id) {
            _ if down => ("down".into(), Tone::Muted, false),
            Node::Server(server) => {
                let mut caption = format!("server, {}", server.mode());
                let waiting = server.station.waiting();
                if waiting > 0 {
                    caption += &format!(", {waiting} wait");
                }
                match server.waiting_in_vain(run) {
                    0 => {}
                    all if all == waiting => caption += " in vain",
                    some => caption += &format!(", {some} in vain"),
                }
                let tone = if server.failing { Tone::Bad } else { Tone::Ok };
                (caption.into(), tone, !server.failing)
            }
            Node::Client(client) => match client.breaker.map(|breaker| breaker.state()) {
                Some(state) => {
                    let caption = match clients {
                        1 => format!("client, {}", state.name()),
                        _ => state.name().into(),
                    };
                    (caption.into(), tone(state), state == State::Closed)
                }
                None if clients == 1 => ("client".into(), Tone::Ink, false),
                None => (Label::default(), Tone::Ink, false),
            },
        };
        let named = clients <= CAPTIONS_MAX || id == SERVER;
        // Short enough for a small circle; the caption has the name.
        let label = match (id, clients) {
            (SERVER, _) => "S".into(),
            (_, 1) => "C".into(),
            _ => run.name(id),
        };
        Some(TopologyNode {
            label,
            caption: if named { caption } else { Label::default() },
            tone,
            filled,
            place: Some(place(id, clients)),
            ..TopologyNode::default()
        })
    };
    let waits = |client: NodeId, number: u32| {
        let client = run.node(client).client();
        client.is_some_and(|client| client.calls.get(number).is_some())
    };
    let message = |flight: &Flight<'_, Message>| match *flight.message {
        Message::Call { .. } => Tone::Ink,
        // What comes too late is no use to anybody.
        Message::Reply { number, .. } | Message::Error { number, .. }
            if !waits(flight.to, number) =>
        {
            Tone::Muted
        }
        Message::Reply { .. } => Tone::Ok,
        Message::Error { .. } => Tone::Bad,
    };
    let title = match clients {
        1 => "Client and server",
        _ => "Clients and server",
    };
    let mut picture = topology(run, &run.names, title.into(), node, message);
    // Clients do not talk to each other.
    let links = &mut picture.links;
    links.retain(|link| link.a == SERVER.0 || link.b == SERVER.0);
    picture
}

/// What happened to calls, per second.
fn calls(run: &Scene<Breaker>) -> Panel {
    let line = |label, tone, counter| steps(label, tone, run.system.calls.line(counter));
    let lines = vec![
        line("succeed", Tone::Ok, 0),
        line("sent to the server", Tone::Ink, 1),
        // What a breaker is for, or what becomes of the server's work where there is none.
        match run.config().breaker {
            true => line("spared", Tone::Accent, 2),
            false => line("answered too late", Tone::Bad, 3),
        },
    ];
    Panel::Series(series("Calls", "per second", lines))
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
        table("The last calls", [end, result, took], rows)
    } else {
        table("The last calls", [end, client, result, took], rows)
    }
}

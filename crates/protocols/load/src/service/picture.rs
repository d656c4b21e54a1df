//! What there is to see: who is asked and answers, how requests share a machine, who waits in line,
//! and how long it takes.

use std::cmp::Reverse;

use faultline_runtime::Scene;
use faultline_runtime::panels::{line, seconds, series, table};
use faultline_runtime::text::grouped;
use faultline_runtime::traffic::Percentiles;
use faultline_sim::{NodeId, Span, Time};
use faultline_view::mechanism::Mechanism;
use faultline_view::picture::*;
use faultline_view::sorting::SmallSort;
use faultline_view::{Label, Panel, Tone, View};

use super::process::{Body, Ended, Rpc};
use super::settings::Pace;
use super::{Member, Service, client, mechanism, members};

/// Up to so many servers each has a row or a box of its own.
const ROWS_MAX: usize = 12;
/// Of more servers than that, so many of the longest queues are shown.
const LONGEST_SHOWN: usize = 8;
/// So many of the last answers are listed.
const ANSWERS_MAX: usize = 8;
/// Requests of a batch that are drawn.
const BARS_MAX: usize = 40;
/// Of machines that take turns, so much time is shown.
const TURNS_SHOWN: Span = Span::from_millis(4_700);
/// An answer that takes so many times as long as messages do is missed.
pub(super) const SILENT_LATENCIES: f64 = 2.6;
/// Questions to one server that are looked at for those of the same moment.
const AT_ONCE_MAX: usize = 10;

pub(super) fn view(run: &Scene<Service>) -> View {
    let (settings, members) = (run.config(), members(run));
    let by_hand = settings.arrivals == Pace::None;
    let in_batches = settings.arrivals == Pace::Closed;
    let mut view = match (settings.is_balanced(), members.len()) {
        (false, _) if by_hand => asked(run, &members),
        (false, 1) if in_batches => batch(run),
        (_, 2..) if in_batches => turns(run, &members),
        _ => lines(run, &members),
    };
    let (cluster, flow) = mechanism::build(run, &members);
    (view.cluster, view.mechanism) = (cluster, Mechanism::new(flow));
    if by_hand {
        view.panels.push(answers(run));
    } else {
        view.panels.extend([latencies(run), nodes(run, members)]);
    }
    view
}

fn tone(index: usize) -> Tone {
    Tone::Series(index as u8 % 6)
}

/// A length of time in milliseconds, rounded for reading.
fn ms(span: Span) -> String {
    match span.as_millis_f64() {
        ms if ms >= 100.0 => grouped(libm::round(ms) as u64),
        ms => format!("{ms:.1}"),
    }
}

/// What a user asked a server.
pub(super) struct Question {
    server: NodeId,
    pub rpc: Rpc,
    pub asked: Time,
    /// How long it took, and the answer; none of that if the client still waits.
    pub over: Option<(Span, Option<Body>)>,
}

/// What a user asked a server last, with what was asked at the same moment.
pub(super) fn last_questions(run: &Scene<Service>, member: &Member) -> Vec<Question> {
    let open = client(run).calls.iter();
    let open = open.filter(|(.., call)| call.to == member.id);
    let open = open.map(|(_, asked, call)| Question {
        server: member.id,
        rpc: call.rpc.clone(),
        asked,
        over: None,
    });
    let number = run.config().number(member.id);
    let over = run
        .log()
        .rev()
        .filter(|(.., ended)| ended.server == Some(number));
    let over = over.map(|(at, _, ended)| {
        let body = ended.reply.as_ref().map(|reply| reply.body.clone());
        Question {
            server: member.id,
            rpc: ended.rpc.clone(),
            asked: Time(at.0 - ended.latency.as_nanos()),
            over: Some((ended.latency, body)),
        }
    });
    let mut questions: Vec<_> = open
        .take(AT_ONCE_MAX)
        .chain(over.take(AT_ONCE_MAX))
        .collect();
    let last = questions.iter().map(|one| one.asked).max();
    questions.retain(|one| Some(one.asked) == last);
    questions
}

/// The answer that came when the client had given up on this question, if it did.
pub(super) fn late_answer(run: &Scene<Service>, question: &Question) -> Option<(Span, Body)> {
    let mut late = client(run).late.iter();
    let (at, took, reply) = late.find(|(.., reply)| reply.node == question.server)?;
    let asked = Time(at.0 - took.as_nanos());
    (asked == question.asked).then(|| (*took, reply.body.clone()))
}

/// Questions that go down to a server and answers that come up, or do not.
fn asked(run: &Scene<Service>, members: &[Member]) -> View {
    let shown = &members[..members.len().min(ROWS_MAX)];
    let questions: Vec<_> = shown.iter().map(|one| last_questions(run, one)).collect();
    let lasted = |question: &Question| match &question.over {
        Some((took, None)) => late_answer(run, question).map_or(*took, |(took, _)| took),
        Some((took, _)) => *took,
        None => run.now().since(question.asked),
    };
    let longest = questions
        .iter()
        .flatten()
        .map(lasted)
        .max()
        .unwrap_or_default();
    let least = run.config().latency.scaled(2.5);
    let to = longest.max(least).as_secs_f64() * 1.12;
    let mut rows = Rows {
        run,
        to,
        picture: Picture::default(),
    };
    let lines = shown.iter().zip(&questions).enumerate();
    let lines: Vec<_> = lines
        .map(|(index, (one, asked))| rows.row(index, one, asked))
        .collect();
    let key = either([
        text("Time runs to the right. Requests go down, and responses come up.").quiet(),
        text("Down: request. Up: response.").quiet(),
    ]);
    rows.picture.root = column([grid(lines).gap(1.0).high(1.0), key]).gap(0.5);
    View {
        stage: rows.picture,
        ..View::default()
    }
}

/// A row for each server, with lines between them.
struct Rows<'a> {
    run: &'a Scene<Service>,
    /// Where the rows end, seconds after the question.
    to: f64,
    picture: Picture,
}

impl Rows<'_> {
    fn row(&mut self, index: usize, one: &Member, questions: &[Question]) -> [Block; 2] {
        let way = self.run.config().latency.as_secs_f64();
        let (tone, name) = (tone(index), &one.name);
        let (you, there) = (format!("you {name}"), format!("at {name}"));
        let machine = text(name.clone()).strong().round();
        let machine = match one.down {
            true => machine.filled(Tone::Paper).line(Line::Dashed),
            false => machine.filled(tone),
        };
        let machine = machine.node(name.clone());
        let mut above = Vec::new();
        let mut said: Vec<(String, u32)> = Vec::new();
        let mut value = ("–".to_owned(), "not called yet");
        let mut answered = Span::ZERO;
        for question in questions {
            let (lasted, is_open) = match &question.over {
                Some((took, _)) => (*took, false),
                None => (self.run.now().since(question.asked), true),
            };
            let ends = lasted.as_secs_f64();
            let sent = link((you.clone(), 0.0), (there.clone(), way));
            let sent = sent.line(Line::Thick);
            self.link(match ends < way {
                true => sent.message("", (ends / way) as f32),
                false => sent,
            });
            if let Some((_, Some(body))) = &question.over {
                let answer = link((there.clone(), way), (you.clone(), ends));
                self.link(answer.line(Line::Thick).tone(tone));
                let words = match status(body) {
                    ["200", words] => words.to_owned(),
                    [code, _] => code.to_owned(),
                };
                match said.iter_mut().find(|(other, _)| *other == words) {
                    Some((_, times)) => *times += 1,
                    None => said.push((words, 1)),
                }
                answered = answered.max(lasted);
                value = (seconds(answered), "");
                continue;
            }
            if ends > way * SILENT_LATENCIES {
                let silence = text("silence").strong().size(TextSize::Large).centred();
                let silence = band([you.clone(), there.clone()], silence.soft());
                self.picture.bands.push(silence.span(way, ends));
            }
            value = match is_open {
                true => (seconds(lasted), "no response yet"),
                false => (seconds(lasted), "timed out"),
            };
            if let Some((took, _)) = late_answer(self.run, question) {
                let came = took.as_secs_f64();
                let answer = link((there.clone(), came - way), (you.clone(), came));
                self.link(answer.line(Line::Dashed).tone(tone));
                value.1 = "late reply";
            } else if !is_open {
                above.push((ends, ends, sign(Sign::Cross, Tone::Bad)));
            }
        }
        let times = |(words, times): &(String, u32)| match times {
            1 => words.clone(),
            times => format!("{times} × {words}"),
        };
        let said: Vec<_> = said.iter().map(times).collect();
        let outcome = match value.1 {
            "" => said.join(", "),
            words => words.to_owned(),
        };
        let title = text(format!("Server {name}:")).strong();
        let title = title.and(format!(" {outcome}"));
        let lanes = [
            track(0.0, self.to, above).named(you).high(1.0),
            track(0.0, self.to, [(way, way, machine)])
                .named(there)
                .high(1.0),
        ];
        let head = column([title, figure(value.0)]).gap(0.1);
        [head.wide(0.6), column(lanes).gap(0.0).wide(1.0)]
    }

    fn link(&mut self, link: Link) {
        self.picture.links.push(link);
    }
}

/// A reply's status code, and what it says.
pub(super) fn status(body: &Body) -> [&str; 2] {
    match body {
        Body::Health | Body::Stats { .. } => ["200", "OK"],
        Body::Stored { .. } => ["200", "stored"],
        Body::Data { value, .. } => ["200", value],
        Body::Missing { .. } => ["404", "Not Found"],
        Body::Refused => ["503", "Unavailable"],
    }
}

/// How long the requests of the last batch took; of one under way, have taken so far.
fn last_batch(run: &Scene<Service>) -> Vec<Span> {
    let size = run.config().concurrency as usize;
    let began = |(at, _, ended): &(Time, NodeId, Ended)| Time(at.0 - ended.latency.as_nanos());
    let over: Vec<_> = run
        .log()
        .rev()
        .filter(|(.., one)| !one.by_hand)
        .take(3 * size)
        .collect();
    for (index, one) in over.iter().enumerate() {
        let began_with = over[index..]
            .iter()
            .filter(|other| began(other) == began(one));
        let batch: Vec<Span> = began_with.map(|(.., ended)| ended.latency).collect();
        if batch.len() == size {
            return batch;
        }
    }
    let open = client(run).calls.iter();
    open.map(|(_, sent, _)| run.now().since(sent)).collect()
}

/// The last batch of requests as bars: each has its share of the machine for as long as it takes,
/// so that bars of equal work are of equal area.
fn batch(run: &Scene<Service>) -> View {
    let settings = run.config();
    let mut batch = last_batch(run);
    batch.small_sort();
    let median = batch.get(batch.len() / 2).copied().unwrap_or_default();
    let busy = (batch.len() as u32)
        .min(settings.workers)
        .min(settings.cores);
    let to = settings.timeout.as_secs_f64();
    let bars = batch.iter().take(BARS_MAX).map(|took| {
        let bar = space().filled(tone(0));
        track(0.0, to, [(0.0, took.as_secs_f64(), bar)]).high(1.0)
    });
    let idle = settings.cores - busy;
    let words = match (idle, settings.cores) {
        (0, 1) => "Its core is busy".to_owned(),
        (0, cores) => format!("All {cores} cores are busy"),
        (1, _) => "One core is idle.".to_owned(),
        (idle, cores) => format!("{idle} of its {cores} cores are idle."),
    };
    let words = match idle {
        0 => text(words).strong(),
        _ => text(words).high(idle as f32).soft().wide(1.0),
    };
    let bars = column(bars).gap(0.08).high(busy.max(1) as f32);
    let latency = column([figure(seconds(median)), text("latency")]).gap(0.0);
    View {
        legend: text("Each bar is a request. Height: its CPU share."),
        stage: Picture::new(
            row([latency.wide(0.3), column([bars, words]).gap(0.2).wide(1.0)]).gap(0.5),
        ),
        ..View::default()
    }
}

/// When each of several machines that get the requests of a batch in turn was at work.
fn turns(run: &Scene<Service>, members: &[Member]) -> View {
    let now = run.now();
    let from = now.since(Time::ZERO + TURNS_SHOWN).as_secs_f64();
    let to = from + TURNS_SHOWN.as_secs_f64();
    let rows = members
        .iter()
        .take(ROWS_MAX)
        .enumerate()
        .map(|(index, one)| {
            let number = run.config().number(one.id);
            let ended = run.log().filter(|(.., ended)| ended.server == Some(number));
            let mut spans: Vec<(f64, f64)> = ended
                .map(|(at, _, ended)| {
                    (
                        at.as_secs_f64() - ended.latency.as_secs_f64(),
                        at.as_secs_f64(),
                    )
                })
                .filter(|(_, until)| *until > from)
                .collect();
            if !one.down && one.active() > 0 {
                let open = client(run).calls.iter().map(|(_, sent, _)| sent).min();
                spans.extend(open.map(|sent| (sent.as_secs_f64(), now.as_secs_f64())));
            }
            spans.small_sort_by(|one, other| one.0.total_cmp(&other.0));
            let mut busy: Vec<(f64, f64)> = Vec::new();
            for (since, until) in spans {
                match busy.last_mut() {
                    Some(last) if since <= last.1 => last.1 = last.1.max(until),
                    _ => busy.push((since, until)),
                }
            }
            let bars = busy
                .into_iter()
                .map(|(since, until)| (since, until, space().filled(tone(index))));
            let took = run
                .system
                .of_server(one.id)
                .filter(|_| !one.down)
                .and_then(|all| all.quantile(0.5));
            let took = took.map_or("–".to_owned(), |ms| {
                seconds(Span::from_millis(1).scaled(ms))
            });
            let title = match one.down {
                true => text(format!("Server {} is down", one.name))
                    .strong()
                    .tone(Tone::Bad),
                false => text(format!("Server {}", one.name)).strong(),
            };
            [
                column([title.node(one.name.clone()), figure(took)]).gap(0.2),
                track(from, to, bars.collect::<Vec<_>>())
                    .soft()
                    .wide(1.0)
                    .high(1.0),
            ]
        });
    let throughput = libm::round(run.system.throughput(now));
    let mut words = format!("Throughput: about {throughput} requests/s");
    if let Some(all) = run.system.latencies.percentiles() {
        let (median, p95) = (seconds(all.p50), seconds(all.p95));
        words += &format!("\nLatency so far: median {median}, p95 {p95}");
    }
    View {
        legend: text("A bar shows when a server is busy."),
        stage: Picture::new(column([grid(rows).gap(1.2).high(1.0), text(words)]).gap(0.5)),
        ..View::default()
    }
}

/// How many of a server's requests nobody waits for any more.
pub(super) fn given_up(run: &Scene<Service>, member: &Member) -> u32 {
    let (station, now) = (&member.server.station, run.own_time(member.id));
    let workers = 0..station.plan().workers;
    let served = workers.flat_map(|worker| station.serving(worker, now).map(|(job, _)| job));
    let jobs = station.line().chain(served);
    jobs.filter(|job| job.about.is_given_up(run)).count() as u32
}

/// The requests at each machine.
fn lines(run: &Scene<Service>, members: &[Member]) -> View {
    let all = members.len();
    let mut shown: Vec<(usize, &Member)> = members.iter().enumerate().collect();
    if all > ROWS_MAX {
        shown.small_sort_by_key(|(_, one)| (Reverse(one.active()), one.id));
        shown.truncate(LONGEST_SHOWN);
    }
    let home = |(index, one): &(usize, &Member)| {
        let tone = tone(if all > ROWS_MAX { 0 } else { *index });
        let active = one.active();
        let requests = match one.down {
            true => dots([]).hatched(Tone::Bad).outlined(Tone::Bad),
            false => {
                let given_up = given_up(run, one);
                let requests = [
                    group(given_up, Tone::Bad).sign(Sign::Cross).hollow(),
                    group(active - given_up.min(active), tone),
                ];
                dots(requests).boxed()
            }
        };
        let (count, said) = match one.down {
            true => (text("down").tone(Tone::Bad), "is down".to_owned()),
            false => {
                let count = grouped(u64::from(active - given_up(run, one).min(active)));
                (text(count.clone()), format!("has {count} active"))
            }
        };
        let name = text(one.name.clone()).strong().tone(tone).centred();
        [
            count.centred().says(""),
            requests.node(one.name.clone()).high(1.0).wide(1.0),
            name.says(format!("Server {} {said}", one.name)),
        ]
    };
    let heads =
        ["active", "", "server"].map(|words| text(words).size(TextSize::Small).quiet().says(""));
    let homes: Vec<[Block; 3]> = [heads].into_iter().chain(shown.iter().map(home)).collect();
    let rows = (0..3).map(|row| homes.iter().map(move |home| home[row].clone()));
    let boxes = grid(rows).gap(0.3).high(1.0);
    let latencies = run.system.latencies.percentiles();
    let headline = latencies.map(|latencies| {
        let p95 = seconds(latencies.p95);
        if all > shown.len() {
            let peak = members.iter().map(|one| one.server.peak).max();
            let peak = figure(grouped(peak.unwrap_or(0).into()));
            return peak
                .and("peak queue length")
                .strong()
                .and(format!("\np95 latency {p95}"));
        }
        let rest = match run.counter("timeouts") {
            0 => format!("\nmedian {}", seconds(latencies.p50)),
            count => format!("\n{} timed out", grouped(count)),
        };
        figure(p95).and("p95 latency").strong().and(rest)
    });
    View {
        headline: headline.unwrap_or_default(),
        legend: row([
            sign(Sign::Dot, tone(0)),
            text("active request"),
            text("×").strong().tone(Tone::Bad),
            text("timed out"),
        ]),
        stage: Picture::new(boxes),
        ..View::default()
    }
}

/// What is asked, in a few words: "GET user_7".
pub(super) fn request(rpc: &Rpc) -> String {
    match rpc {
        Rpc::Health => "GET /health".into(),
        Rpc::Stats => "GET /stats".into(),
        Rpc::Get { key } => format!("GET {key}"),
        Rpc::Put { key, .. } => format!("PUT {key}"),
    }
}

/// The percentiles in the moving window, over time.
fn latencies(run: &Scene<Service>) -> Panel {
    let percentile = |label, tone, of: fn(Percentiles) -> Span| {
        let ms = |latest: &Option<Percentiles>| Some(of((*latest)?).as_millis_f64());
        line(label, Tone::Series(tone), run.system.latest.line(ms))
    };
    let lines = vec![
        percentile("p50", 0, |all| all.p50),
        percentile("p95", 5, |all| all.p95),
        percentile("p99", 2, |all| all.p99),
    ];
    let title = format!("Latency in the last {}", run.config().window);
    Panel::Series(series(&title, "ms", lines))
}

/// Each server in a row; of many those with the most requests.
fn nodes(run: &Scene<Service>, mut members: Vec<Member<'_>>) -> Panel {
    let title = if members.len() > ROWS_MAX {
        members.small_sort_by_key(|one| (Reverse(one.server.station.active()), one.id));
        members.truncate(ROWS_MAX);
        "The busiest servers"
    } else {
        "Servers"
    };
    let row_of = |one: Member<'_>| {
        let latencies = run.system.of_server(one.id);
        let quantile = |share| {
            let found = latencies.and_then(|all| all.quantile(share));
            found.map_or("–".into(), |found| ms(Span::from_millis(1).scaled(found)))
        };
        let state = match (one.down, one.out) {
            (true, _) => "down".into(),
            (_, true) => "removed".into(),
            _ => one.active().to_string(),
        };
        [
            format!("Server {}", one.name),
            state,
            format!("{:.1}", one.share * 100.0),
            one.expected
                .map_or("–".into(), |part| format!("{:.1}", part * 100.0)),
            quantile(0.5),
            quantile(0.95),
        ]
        .map(Label::from)
    };
    let columns = [
        ("server", false),
        ("active", true),
        ("share %", true),
        ("expected %", true),
        ("p50 ms", true),
        ("p95 ms", true),
    ];
    table(title, columns, members.into_iter().map(row_of))
}

/// The last requests that are over, the latest first.
fn answers(run: &Scene<Service>) -> Panel {
    let row_of = |(.., ended): &(Time, NodeId, Ended)| {
        let (latency, status) = (ms(ended.latency), ended.status());
        let server = ended.server.map(|server| server.to_string());
        let active = ended.reply.as_ref().map(|reply| reply.active.to_string());
        let (server, active) = (server.unwrap_or_default(), active.unwrap_or("–".into()));
        [request(&ended.rpc), server, status, latency, active].map(Label::from)
    };
    let columns = [
        ("request", false),
        ("server", true),
        ("response", false),
        ("ms", true),
        ("active", true),
    ];
    let last = run.log().rev().take(ANSWERS_MAX);
    table("Latest responses", columns, last.map(row_of))
}

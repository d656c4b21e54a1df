//! Lesson-style pictures with invented numbers, which together use every kind of block.

use faultline_view::Tone::{self, Bad, Hair, Ink, Muted, Series};
use faultline_view::picture::*;

const BLUE: Tone = Series(0);
const GREEN: Tone = Series(1);
const ORANGE: Tone = Series(2);
const PURPLE: Tone = Series(3);
const SKY: Tone = Series(4);

/// All the pictures, with their names.
pub fn all() -> Vec<(&'static str, Picture)> {
    vec![
        ("nodes", nodes()),
        ("balancing", balancing()),
        ("rate-limiting", rate_limiting()),
        ("quorums", quorums()),
        ("gossip", gossip()),
        ("bully", bully()),
        ("breaker", breaker()),
        ("discovery", discovery()),
        ("data-centre", data_centre()),
        ("lab", lab()),
        ("raft", raft()),
    ]
}

/// A block at one point of a track.
fn at(moment: f64, block: Block) -> (f64, f64, Block) {
    (moment, moment, block)
}

fn ticks(from: u32, to: u32, unit: &str) -> Vec<(f64, f64, Block)> {
    let tick = |value: u32| at(value.into(), text(format!("{value}{unit}")).quiet());
    (from..=to).map(tick).collect()
}

fn head(words: &str, term: &str) -> Block {
    let words = text(words).strong().size(TextSize::Large);
    words.and(format!("  {term}")).quiet()
}

/// Requests and responses on tracks. The third request gets no response.
fn nodes() -> Picture {
    let server = |name: &str, seconds: &str, words: &str| {
        let name = text(format!("Machine {name}"))
            .strong()
            .size(TextSize::Large);
        column([name, figure(seconds).and(words)]).gap(0.2)
    };
    let answered = |name: &str, request_at: f64, answered: f64, tone: Tone| {
        let fine = text("“Fine.”").strong().tone(tone).size(TextSize::Large);
        let client_events = [at(0.0, sign(Sign::Dot, Ink)), at(answered + 0.25, fine)];
        let server_events = [at(
            request_at,
            text(name).strong().round().filled(tone).node(name),
        )];
        column([
            track(0.0, 3.0, client_events).named(format!("you {name}")),
            track(0.0, 3.0, server_events).named(format!("at {name}")),
        ])
        .gap(2.5)
    };
    let silence = text("silence").size(TextSize::Huge).marked().centred();
    let silence = track(0.0, 3.0, [(0.0, 3.0, silence.hatched(Muted))]).high(1.0);
    let request_link = |name: &str, request_at: f64| {
        link(
            (format!("you {name}"), 0.0),
            (format!("at {name}"), request_at),
        )
        .line(Line::Thick)
    };
    let response_link = |name: &str, request_at: f64, answered: f64| {
        link(
            (format!("at {name}"), request_at),
            (format!("you {name}"), answered),
        )
        .line(Line::Thick)
    };
    Picture::new(grid([
        [
            server("A", "0.6 s", "until it answered"),
            answered("A", 0.42, 0.62, BLUE),
        ],
        [
            server("B", "1.1 s", "until it answered"),
            answered("B", 0.5, 1.08, GREEN),
        ],
        [server("C", "3.0 s", "and no answer"), silence],
        [text(""), track(0.0, 3.0, ticks(1, 3, " s"))],
    ]))
    .link(request_link("A", 0.42).label("question"))
    .link(response_link("A", 0.42, 0.62).tone(BLUE).label("answer"))
    .link(request_link("B", 0.5).label("question"))
    .link(response_link("B", 0.5, 1.08).tone(GREEN).label("answer"))
}

/// Servers' queues under two load-balancing policies.
fn balancing() -> Picture {
    let clients = |name: &str, tone: Tone, waiting: u32, timed_out: u32, share: f32| {
        let waiting_group = group(waiting, tone).sign(Sign::Person);
        let timed_out_group = group(timed_out, Bad).sign(Sign::Cross).hollow();
        let name = text(name).strong().size(TextSize::Large);
        column([
            dots([timed_out_group, waiting_group]).boxed().high(1.0),
            name.and(format!("  {} in line", waiting + timed_out))
                .quiet(),
            row([
                Block::default().filled(tone).wide(share).high(1.0),
                text(format!("{:.0} %", share * 100.0)),
                space().wide(1.0 - share),
            ]),
        ])
        .gap(0.4)
    };
    let rule = |name: &str, term: &str, value: &str, boxes: [Block; 3]| {
        let figure = figure(value)
            .and("for the unlucky ")
            .and("1 in 20")
            .strong();
        column([head(name, term), figure, row(boxes).gap(1.2).high(1.0)])
            .gap(0.4)
            .wide(1.0)
    };
    let unfair = [
        clients("A", BLUE, 1, 0, 0.34),
        clients("B", GREEN, 0, 0, 0.33),
        clients("C", ORANGE, 37, 10, 0.33),
    ];
    let fair = [
        clients("A", BLUE, 3, 0, 0.49),
        clients("B", GREEN, 3, 0, 0.44),
        clients("C", ORANGE, 3, 0, 0.07),
    ];
    Picture::new(
        row([
            rule("Everyone in turn", "round-robin", "5.0 s", unfair),
            rule("Shortest line first", "least connections", "0.8 s", fair),
        ])
        .gap(4.0)
        .wraps(),
    )
}

/// A burst that exceeds a fixed-window rate limit.
fn rate_limiting() -> Picture {
    let passed = |count: u32| dots([group(count, ORANGE)]).wide(0.0).down(Align::End);
    let refused = |count: u32| {
        let refused = group(count, Bad).sign(Sign::Cross).hollow();
        dots([refused]).wide(0.0).down(Align::Start)
    };
    let greedy = [(0.95, 1.05, passed(10)), (2.0, 2.1, passed(1))];
    let lost = [
        (0.93, 1.07, refused(14)),
        (1.3, 1.35, refused(1)),
        (1.5, 1.55, refused(1)),
    ];
    let tally = [
        (0.96, 1.0, Block::default().level(0.9, Muted)),
        (1.0, 1.9, text("wiped, and at 5 again").level(1.0, Hair)),
    ];
    let name = |words: &str, tone: Tone| text(words).strong().tone(tone);
    Picture::new(column([
        head("A tally, wiped every second", "fixed window"),
        figure("10").and("got through\nat once"),
        grid([
            [
                name("greedy user", ORANGE),
                track(0.0, 2.2, greedy)
                    .underlined(Muted, Line::Thin)
                    .high(3.0),
            ],
            [
                text("14 of 24 refused").tone(Bad),
                track(0.0, 2.2, lost).high(1.0),
            ],
            [name("the tally", Ink), track(0.0, 2.2, tally).high(0.5)],
        ]),
    ]))
}

/// Which replicas have the new value, and which answer a read.
fn quorums() -> Picture {
    let server = |name: &str, new: bool| {
        let value = text(if new { "new" } else { "old" })
            .size(TextSize::Huge)
            .strong();
        let words = column([value.centred(), text(format!("machine {name}")).centred()]);
        let framed = if new {
            words.filled(BLUE)
        } else {
            words.outlined(Muted)
        };
        framed.wide(1.0).high(1.0).node(name)
    };
    let servers = row([server("1", false), server("2", true), server("3", true)]);
    Picture::new(
        column([
            head("Wait for two", "W = 2, R = 2"),
            figure("0 of 12").and("reads gave\nthe old value"),
            text("2 have the new value")
                .strong()
                .tone(BLUE)
                .across(Align::End),
            servers.gap(1.3).high(1.0),
            text("2 answer the read, the newer counts")
                .strong()
                .points_to("1"),
        ])
        .gap(1.0),
    )
    .band(band(
        ["1", "2"],
        Block::default().outlined(Ink).line(Line::Thick),
    ))
}

/// The number of nodes that gossip reaches in each round.
pub fn gossip() -> Picture {
    let rounds = |counts: &[u32]| {
        let rounds = counts.iter().zip(1..).map(|(count, round)| {
            let heard = group(*count, BLUE).label(count.to_string());
            (
                f64::from(round) - 0.45,
                f64::from(round) + 0.45,
                dots([heard]),
            )
        });
        let track = track(0.0, 16.0, rounds.collect::<Vec<_>>());
        track.underlined(Ink, Line::Thin).high(1.0)
    };
    let few = [1, 4, 9, 19, 24, 19, 12, 8, 2, 1];
    let many = [2, 6, 21, 45, 95, 193, 257, 186, 112, 42, 23, 9, 5, 1, 2];
    let size = |words: &str, value: &str| {
        column([text(words).strong(), figure(value).and("rounds").strong()]).gap(0.0)
    };
    let more = text("5 rounds more").marked().centred();
    let numbers = |rounds: u32| track(0.0, 16.0, ticks(1, rounds, ""));
    Picture::new(grid([
        [size("100 machines", "10"), rounds(&few).named("few")],
        [text("round").quiet().across(Align::End), numbers(10)],
        [
            size("1,000 machines", "15"),
            rounds(&many).high(3.0).named("many"),
        ],
        [text("round").quiet().across(Align::End), numbers(15)],
        [
            text(""),
            track(0.0, 16.0, [(10.5, 15.5, more.bracketed(Ink))]),
        ],
    ]))
    .band(
        band(
            ["few", "many"],
            Block::default().outlined(Ink).line(Line::Dashed),
        )
        .span(10.5, 10.5),
    )
}

/// A leader crashes, and another takes over after a gap.
fn bully() -> Picture {
    let leads = |tone: Tone| text("★ leads").strong().size(TextSize::Large).filled(tone);
    let follows =
        |whom: &str, tone: Tone| text(format!("follows {whom}")).underlined(tone, Line::Thick);
    let silence = || {
        text("silence")
            .marked()
            .centred()
            .underlined(Muted, Line::Dotted)
    };
    let dead = text("dead")
        .strong()
        .tone(Bad)
        .underlined(Bad, Line::Dotted);
    let name = |name: &str| text(name).strong().size(TextSize::Huge).node(name);
    let lane = |name: &str, spans: Vec<(f64, f64, Block)>| {
        track(0.0, 11.0, spans).named(format!("lane {name}"))
    };
    let count = |count: &str| text(count).strong().size(TextSize::Huge).centred();
    Picture::new(column([
        head("Machine 3 dies", "after 3 s"),
        figure("3.6 s").and("nobody\nleads"),
        grid([
            [
                name("3"),
                lane(
                    "3",
                    vec![
                        (0.0, 3.0, leads(BLUE)),
                        at(3.3, sign(Sign::Cross, Bad)),
                        (3.7, 11.0, dead),
                    ],
                ),
            ],
            [
                name("2"),
                lane(
                    "2",
                    vec![
                        (0.0, 3.0, follows("3", BLUE)),
                        (3.0, 6.6, silence()),
                        (6.6, 11.0, leads(ORANGE)),
                    ],
                ),
            ],
            [
                name("1"),
                lane(
                    "1",
                    vec![
                        (0.0, 3.0, follows("3", BLUE)),
                        (3.0, 6.6, silence()),
                        (6.6, 11.0, follows("2", ORANGE)),
                    ],
                ),
            ],
            [
                text("leaders").quiet(),
                lane(
                    "count",
                    vec![
                        (0.0, 3.0, count("1")),
                        (3.0, 6.6, count("0")),
                        (6.6, 11.0, count("1")),
                    ],
                ),
            ],
        ])
        .high(1.0),
    ]))
    .band(band(["lane 3", "lane count"], Block::default().soft()).span(3.0, 6.6))
}

/// Calls that reach a failing server, or that a circuit breaker rejects.
fn breaker() -> Picture {
    let call = |moment: u32| {
        let (sign_of, tone) = match moment {
            2..=4 | 9 => (Sign::Cross, Bad),
            _ => (Sign::Check, BLUE),
        };
        let part = Block::default().filled(tone).high(1.0).wide(1.0);
        let spared = matches!(moment, 5..=8);
        let line = Block::default().filled(Muted).wide(1.0).high(0.2);
        let blocks = if spared {
            column([line, space().high(1.0)])
        } else {
            column([part, sign(sign_of, tone)])
        };
        (
            f64::from(moment) + 0.3,
            f64::from(moment) + 0.7,
            blocks.gap(0.0),
        )
    };
    let state = |words: &str| text(words).strong().bracketed(Ink);
    Picture::new(column([
        head("Stops after three failures", "circuit breaker"),
        figure("4")
            .and("calls hit the failing server,\n")
            .and("4")
            .strong()
            .and(" were spared"),
        track(
            0.0,
            12.0,
            [
                (0.0, 5.0, state("all pass")),
                (5.0, 9.0, state("none pass")),
                (9.0, 10.0, state("one")),
                (10.0, 12.0, state("all pass")),
            ],
        ),
        track(0.0, 12.0, (0..12).map(call)).high(1.0),
        track(
            0.0,
            12.0,
            [
                (0.0, 2.0, text("works").centred().outlined(Ink)),
                (
                    2.0,
                    10.0,
                    text("server fails")
                        .strong()
                        .tone(Bad)
                        .centred()
                        .outlined(Bad)
                        .hatched(Bad),
                ),
                (10.0, 12.0, text("works again").centred().outlined(Ink)),
            ],
        )
        .high(0.0),
    ]))
}

/// The time since each node's last heartbeat.
fn discovery() -> Picture {
    let heard = |name: &str, ago: f64, clients: &[f64]| {
        let bar = (0.0, ago, Block::default().filled(Hair));
        let clients = clients
            .iter()
            .map(|moment| at(*moment, sign(Sign::Person, BLUE)));
        let words = at(
            ago + 0.45,
            text(format!("{ago:.1} s ago")).size(TextSize::Large),
        );
        let spans: Vec<_> = [bar].into_iter().chain(clients).chain([words]).collect();
        [
            text(name).strong().size(TextSize::Large),
            text("✓ alive"),
            track(0.0, 6.0, spans).named(format!("heard {name}")),
        ]
    };
    let dead = [
        (0.0, 0.35, Block::default().filled(Hair)),
        (0.35, 4.2, Block::default().hatched(Bad)),
        at(0.35, sign(Sign::Cross, Bad)),
        at(1.0, sign(Sign::Person, BLUE)),
        at(1.5, sign(Sign::Person, BLUE)),
        at(2.6, sign(Sign::Person, BLUE)),
        at(4.7, text("4.2 s ago").strong().size(TextSize::Large)),
    ];
    Picture::new(column([
        figure("4 of 8").and("people since then\nwere sent to the dead machine"),
        grid([
            heard("1", 1.5, &[0.7]),
            heard("2", 0.9, &[0.6]),
            [
                text("3").strong().size(TextSize::Huge),
                text("✓ alive").marked(),
                track(0.0, 6.0, dead).high(2.0),
            ],
            heard("4", 0.7, &[]),
            heard("5", 0.2, &[]),
        ])
        .high(1.0),
    ]))
    .band(
        band(
            ["heard 1", "heard 5"],
            text("off the list").strong().soft().down(Align::Start),
        )
        .span(5.2, 6.0),
    )
    .band(band(["heard 1", "heard 5"], Block::default().line(Line::Thick)).span(5.2, 5.2))
}

/// Queues fill while three workers wait for a busy database.
fn data_centre() -> Picture {
    let lane = |number: u32, who: &str, waiting: u32, saved: bool| {
        let line = queue(10, [group(waiting, SKY)]).round().soft();
        let line = if waiting == 10 {
            line.outlined(Bad)
        } else {
            line
        };
        let (sign_of, tone) = if saved {
            (Sign::Dot, BLUE)
        } else {
            (Sign::Pause, ORANGE)
        };
        let words = text(format!("{who}\n"));
        let words = if saved {
            words.and("is being saved")
        } else {
            words.and("is waiting").marked()
        };
        let name = text(format!("W{number}")).strong();
        let worker = row([name, sign(sign_of, tone), words]).outlined(Ink);
        [
            line.named(format!("line {number}")),
            worker.named(format!("worker {number}")),
        ]
    };
    let title = |words: &str, price: &str| text(words).strong().and(format!("\n{price}")).quiet();
    let lanes = grid([
        [
            title("Waiting in line", "10 places each"),
            title("5 workers", "10 K$"),
        ],
        lane(1, "yusuf", 7, false),
        lane(2, "peter", 9, true),
        lane(3, "tao", 10, true),
        lane(4, "maya", 6, false),
        lane(5, "ruth", 4, false),
    ]);
    let busy = figure("98 %").and("of the time busy");
    let database = column([
        title("1 database", "15 K$"),
        column([busy]).filled(BLUE).high(1.0).named("database"),
    ]);
    let balancer = text("100").strong().round().outlined(Ink).named("balancer");
    let picture = Picture::new(column([
        text("Copes with").strong().size(TextSize::Large),
        figure("65")
            .and("a second; goal ")
            .and("100")
            .strong()
            .and("\nAt 100, this happens:")
            .quiet(),
        row([balancer, lanes.wide(4.0), database.wide(1.0)])
            .gap(3.5)
            .high(1.0),
    ]));
    let wires = (1..=5).map(|lane| link("balancer", format!("line {lane}")).tone(Hair));
    let saving = [2, 3].map(|lane| {
        link(format!("worker {lane}"), "database")
            .tone(BLUE)
            .line(Line::Thick)
    });
    let waiting = [1, 4, 5].map(|lane| {
        link(format!("worker {lane}"), "database")
            .tone(ORANGE)
            .line(Line::Dotted)
    });
    wires
        .chain(saving)
        .chain(waiting)
        .fold(picture, Picture::link)
}

/// Broadcast messages between nodes, one of which a partition drops.
fn lab() -> Picture {
    let known = |late: &str| {
        let known = ["1", "2", "3", "4", "5"].map(|value| {
            let value = text(value);
            let name = value.clone();
            if name == text(late) {
                value
                    .strong()
                    .tone(Bad)
                    .round()
                    .outlined(Bad)
                    .line(Line::Dashed)
            } else {
                value.round().soft()
            }
        });
        row(known).gap(0.4)
    };
    let lane = |name: &str, values: Vec<(f64, f64, Block)>, late: &str| {
        let lane = track(0.0, 3.3, values).named(name).high(1.0);
        [text(name).strong().size(TextSize::Large), lane, known(late)]
    };
    let value = |value: &str, tone: Tone| text(value).strong().round().filled(tone);
    let cut = text("cable cut").strong().tone(Bad).hatched(Bad);
    let ticks = track(0.0, 3.3, ticks(0, 3, " s"));
    let quiet =
        |from: (&'static str, f64), to: (&'static str, f64)| link(from, to).tone(Muted).arrow();
    Picture::new(column([
        figure("3 of 5")
            .and("values reached every machine.\n")
            .and("3 and 4 never reached everyone.")
            .strong()
            .tone(Bad),
        grid([
            [text(""), text(""), text("Known at the end").strong()],
            lane("A", vec![at(1.35, value("3", BLUE))], "4"),
            lane("B", vec![at(0.12, value("1", Muted))], "4"),
            lane("C", vec![(1.0, 2.2, cut.down(Align::End))], "4"),
            lane("D", vec![at(0.7, value("2", Muted))], "3"),
            lane("E", vec![at(1.8, value("4", GREEN))], "3"),
            [text(""), ticks, text("")],
        ])
        .high(1.0),
    ]))
    .link(quiet(("B", 0.12), ("A", 0.3)))
    .link(quiet(("B", 0.12), ("C", 0.3)))
    .link(quiet(("C", 0.3), ("D", 0.52)))
    .link(link(("A", 1.35), ("B", 1.54)).tone(BLUE).arrow())
    .link(link(("B", 1.54), ("C", 1.75)).tone(BLUE).arrow())
    .link(link(("C", 1.75), ("D", 1.95)).tone(BLUE).lost(0.5))
    .link(link(("E", 1.8), ("D", 1.96)).tone(GREEN).arrow())
}

/// Two entries compete for index 5 of the log.
fn raft() -> Picture {
    const TERMS: [Tone; 4] = [Ink, BLUE, GREEN, PURPLE];
    let agreed = [
        ("hi bob", 1),
        ("hi alice", 1),
        ("lunch?", 2),
        ("at noon", 2),
    ];
    let node = |name: &str, role: &str, term: usize, last: &[(&str, usize)], is_committed: bool| {
        let entries = agreed
            .iter()
            .chain(last)
            .zip(1..)
            .map(|((words, term), place)| {
                let entry = text(*words).strong();
                let entry = match (place > 4, is_committed) {
                    (true, false) => text(*words)
                        .marked()
                        .outlined(TERMS[*term])
                        .line(Line::Dashed),
                    _ => entry.filled(TERMS[*term]),
                };
                (f64::from(place), f64::from(place + 1), entry)
            });
        let circle = text(name).strong().round().outlined(TERMS[term]).node(name);
        [
            circle,
            text(role),
            track(1.0, 7.0, entries.collect::<Vec<_>>()).named(format!("log {name}")),
        ]
    };
    let side = |name: &str, value: &str, words: &str, nodes: Vec<[Block; 3]>| {
        let count = figure(value).and("machines");
        let words = column([text(name).strong(), count, text(words)]).gap(0.2);
        row([words.wide(1.0), grid(nodes).wide(3.0)])
            .gap(2.0)
            .soft()
    };
    let places = (1..=6).map(|place| at(f64::from(place) + 0.5, text(place.to_string()).quiet()));
    let cut = text("cable cut").strong().tone(Bad).centred().hatched(Bad);
    Picture::new(column([
        row([space().wide(1.0), track(1.0, 7.0, places).wide(2.0)]),
        side(
            "Upper side",
            "2 of 5",
            "too few to decide",
            vec![
                node("1", "follower", 2, &[("where?", 2)], false),
                node("2", "☆ old leader", 2, &[("where?", 2)], false),
            ],
        )
        .high(2.0),
        cut,
        side(
            "Lower side",
            "3 of 5",
            "enough to decide",
            vec![
                node("3", "follower", 3, &[("sushi!", 3)], true),
                node("4", "★ leader", 3, &[("sushi!", 3)], true),
                node("5", "follower", 3, &[("sushi!", 3)], true),
            ],
        )
        .high(3.0),
    ]))
    .link(link("4", "3").tone(PURPLE).message("4.7", 0.5))
    .link(link("4", "5").tone(PURPLE).message("4.8", 0.5))
    .link(link("2", "1").tone(GREEN).message("2.9", 0.5))
    .band(band(["log 1", "log 5"], Block::default().soft()).span(5.0, 6.0))
    .band(band(["log 1", "log 2"], Block::default().line(Line::Thick)).span(5.0, 5.0))
    .band(band(["log 3", "log 5"], Block::default().line(Line::Thick)).span(6.0, 6.0))
}

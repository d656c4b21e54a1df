//! A protocol's drawings with `show()`, `@stage` and `@message_style`.

use faultline_lesson::Course;
use faultline_run::{Engine as _, Run};
use faultline_session::Session;
use faultline_systems::hosted;
use faultline_view::display::{DisplayList, Geometry, Size, TargetKind};
use faultline_view::mechanism::{self, Focus};
use faultline_view::theme::Theme;
use faultline_view::{Tone, View, legibility, svg};

use crate::lessons::{engine, settle};

const GUIDE: &str = include_str!("../../../../../docs/protocol-reference.md");
const SERVER_LOOK: &str = "Look(queue=Tray(self.jobs, size=4))";
const BOARD: &str = r#"Grid(tiles, columns=5, title="Jobs", key={"done": "green"})"#;
const STYLE: &str = r#"Style(f"job {msg.number}", "orange")"#;
/// The size of a goal's picture on a laptop, a phone and a projector, and then of a full-width
/// stage.
const SIZES: [Size; 4] = [
    Size::new(785.0, 390.0),
    Size::new(358.0, 340.0),
    Size::new(469.0, 239.0),
    Size::new(1278.0, 390.0),
];

fn example() -> &'static str {
    let (_, section) = GUIDE.split_once("## Drawing").unwrap();
    section
        .split("```")
        .nth(1)
        .unwrap()
        .trim_start_matches("python")
}

fn edited(old: &str, new: &str) -> String {
    assert!(example().contains(old), "{old}");
    example().replace(old, new)
}

fn open(code: &str, commands: &[&str]) -> Session {
    hosted::install(faultline_declarations::read("backlog", example()).unwrap());
    let run = Run {
        code: code.into(),
        ..Run::of_system("backlog", 1)
    };
    let mut session = Session::open(&Course::default(), run).unwrap();
    for (at, command) in commands.iter().filter_map(|timed| timed.split_once(' ')) {
        session.insert(at.parse().unwrap(), command).unwrap();
    }
    session
}

/// The run while the fifth job is in flight.
fn played(code: &str, commands: &[&str]) -> Session {
    let mut session = open(code, commands);
    settle(&mut session);
    session.seek("5100ms".parse().unwrap(), u64::MAX);
    session
}

fn painted(view: &View, size: Size, hidden: &[&str]) -> DisplayList {
    let focus = Focus {
        hidden: hidden.iter().map(|part| part.to_string()).collect(),
        ..Focus::default()
    };
    let mut list = DisplayList::new();
    mechanism::paint(view, size, &focus, &mut list);
    list
}

fn has_text(list: &DisplayList, expected: &str) -> bool {
    let mut shapes = list.shapes().iter();
    shapes.any(
        |shape| matches!(&shape.geometry, Geometry::Text(text) if list.str(text.content) == expected),
    )
}

#[track_caller]
fn assert_says(view: &View, expected: &str) {
    let description = view.mechanism.describe().join(" ");
    assert!(
        description.contains(expected),
        "{expected:?} is not in: {description}"
    );
}

#[track_caller]
fn assert_legible(view: &View) {
    for size in SIZES {
        let problems = legibility::faults(&painted(view, size, &[]), size);
        assert!(
            problems.is_empty(),
            "{size:?}: {problems:?} in {:?}",
            view.mechanism
        );
    }
}

#[test]
fn a_board_shares_the_pane_with_clickable_nodes_and_messages() {
    let view = played(example(), &[]).view(0);
    assert_says(
        &view,
        "S: queue 3, 4. Data centre contains S. Jobs. 2 done: 1, 2.",
    );
    assert_legible(&view);
    for size in SIZES {
        let list = painted(&view, size, &[]);
        assert!(
            has_text(&list, "Clients") && has_text(&list, "2 done"),
            "{size:?}"
        );
        assert!(list.find(TargetKind::Node, "C").is_some(), "{size:?}");
        assert!(list.find(TargetKind::Message, "C.5").is_some(), "{size:?}");
    }
}

#[test]
fn a_style_changes_the_picture_but_not_the_run() {
    let styled = played(example(), &[]);
    let message = &styled.view(0).cluster.messages[0];
    assert_eq!((&*message.name, message.tone), ("job 5", Tone::Series(2)));
    for (style, names) in [("None", &["job"][..]), ("Style(hidden=True)", &[])] {
        let other = played(&edited(STYLE, style), &[]);
        let messages = other.view(0).cluster.messages;
        assert_eq!(
            messages
                .iter()
                .map(|message| &*message.name)
                .collect::<Vec<_>>(),
            names
        );
        assert_eq!(other.fingerprints(), styled.fingerprints());
    }
}

#[test]
fn a_slow_message_keeps_its_style_while_many_others_pass() {
    let busy = edited("self.every(1,", "self.every(0.08,");
    let messages = played(&busy, &["100ms delay C.1 9s"])
        .view(0)
        .cluster
        .messages;
    assert!(
        messages.iter().any(|message| message.name == "job 1"),
        "{messages:?}"
    );
}

#[test]
fn every_item_is_legible_and_described_at_a_node_and_on_a_board() {
    for (item, expected) in [
        (
            "Slots([1, 2, None, Chip(4, solid=False)], 3)",
            "1 earlier, 2, a gap, 4 (dashed)",
        ),
        ("Slots('ab', 2, upright=True)", "a, b"),
        ("Tray('abc', 2)", "a, b and 1 more"),
        ("Tray(400, each=50, text='4 s')", "400 waiting (4 s)"),
        ("Steps(['Off', 'On'], 'On')", "Off, On (now)"),
        ("Coins(90)", "90 coins"),
        ("Progress(0, 10, 'M1')", "M1 51%"),
        ("Gauge(2, (0, 4), spread=1, mark=0)", "2"),
        ("Tile('go', 'bad', 'a lie', 'cross')", "go (a lie, crossed)"),
    ] {
        let code = edited(SERVER_LOOK, &format!("Look(holds={item})"))
            .replace(BOARD, &format!("Table(['', 'has'], [['Row', {item}]])"));
        let view = played(&code, &[]).view(0);
        assert_says(&view, &format!("S: {expected}."));
        assert_says(&view, &format!("Row: has {expected}."));
        assert_legible(&view);
    }
}

#[test]
fn a_queue_has_dots_of_each_colour_in_proportion() {
    let look = "Look(queue=Tray({'purple': 100, 'sky': 250}, each=50))";
    let list = painted(
        &played(&edited(SERVER_LOOK, look), &[]).view(0),
        SIZES[0],
        &[],
    );
    let dots = |colour| {
        list.shapes()
            .iter()
            .filter(|shape| shape.fill == Some(Tone::Area(colour).into()))
            .count()
    };
    assert_eq!((dots(3), dots(4)), (2, 5));
}

#[test]
fn a_crash_leaves_only_what_is_durable() {
    for (durable, expected) in [
        ("False", "S: queue empty; log empty."),
        ("True", "S: v2; queue empty; log 7."),
    ] {
        let look = format!("Look(value='v2', queue=Tray([1]), log=Slots([7]), durable={durable})");
        assert_says(
            &played(&edited(SERVER_LOOK, &look), &["3s crash S"]).view(0),
            expected,
        );
    }
}

#[test]
fn a_timeline_has_cuts_and_follows_messages() {
    let code = edited(BOARD, "lanes()")
        + "
def lanes():
    lines = Timeline('CS')
    lines.cut({'S': 3, 'C': 2}, 'snapshot')
    lines.arrow('C', 5, 'S', None, text='fifth')
    return lines
";
    let view = played(&code, &[]).view(0);
    assert_says(&view, "The cut “snapshot” crosses C at 2 s, S at 3 s.");
    assert_says(&view, "A message from C to S at 5 s.");
    assert_legible(&view);
    assert_says(
        &played(&code, &["5050ms drop C.5"]).view(0),
        "A lost message from C to S",
    );
}

#[test]
fn a_lesson_can_hide_parts() {
    let table = "Table(['', 'p', 'q'], [['a', 'ap', 'aq'], ['b', 'bp', 'bq']], title='T')";
    let view = played(&edited(BOARD, table), &["4500ms partition S"]).view(0);
    for (part, gone, kept) in [
        ("T", "ap", "Clients"),
        ("q", "aq", "ap"),
        ("b", "bp", "ap"),
        ("queue", "3", "ap"),
        ("cuts", "Heal the partition", "ap"),
    ] {
        assert!(view.mechanism.parts().contains(&part), "{part}");
        assert!(has_text(&painted(&view, SIZES[0], &[]), gone), "{part}");
        let list = painted(&view, SIZES[0], &[part]);
        assert!(!has_text(&list, gone) && has_text(&list, kept), "{part}");
    }
}

#[test]
fn nodes_do_not_move_when_their_captions_change() {
    let look = "Look('Working on a long job' if len(self.jobs) % 2 else '')";
    let mut session = played(&edited(SERVER_LOOK, look), &[]);
    let [busy, idle] = ["4050ms", "4900ms"].map(|at| {
        session.seek(at.parse().unwrap(), u64::MAX);
        painted(&session.view(0), SIZES[0], &[])
    });
    assert!(has_text(&busy, "Working on a long job") && !has_text(&idle, "Working on a long job"));
    let place = |list: &DisplayList| list.find(TargetKind::Node, "S").unwrap().bounds;
    assert_eq!(place(&busy), place(&idle));
}

#[test]
fn a_tray_can_keep_room_for_its_widest_word() {
    let [empty, full] = ["[]", "['refunded']"].map(|items| {
        let look = format!("Look(holds=Tray({items}, 2, widest='refunded'))");
        let list = painted(
            &played(&edited(SERVER_LOOK, &look), &[]).view(0),
            SIZES[0],
            &[],
        );
        list.find(TargetKind::Node, "S").unwrap().bounds
    });
    assert_eq!(empty, full);
}

#[test]
fn stacked_lines_add_up_but_report_their_own_values() {
    let code = example().to_owned()
        + "
@results
def load(cluster):
    chart = Chart('Load', faults=False)
    chart.line('Base', 10, stacked=True)
    chart.rate('Jobs', 3 * len(cluster.sent()), stacked=True)
    chart.line('Success', 43)
    chart.now('Success', unit='%')
    return [chart]
";
    let stage = played(&code, &["2s crash S"]).view(0).stage;
    let chart = stage.charts()[0];
    assert_eq!(chart.lines()[1].points().last(), Some(&(5.0, 13.0)));
    assert!(!chart.describe().concat().contains("down"));
    let mut list = DisplayList::new();
    for size in SIZES {
        chart.paint(size, &mut list);
        assert_eq!(legibility::faults(&list, size), [""; 0]);
        assert!(
            ["Base: 10", "Jobs: 3", "43%"]
                .iter()
                .all(|expected| has_text(&list, expected))
        );
    }
}

#[test]
fn a_learners_class_need_not_suit_the_picture() {
    let program = "import protocol
class Server(protocol.Server):
    def finish(self):
        self.record('done')
";
    let view = played(program, &[]).view(0);
    assert_says(&view, "S: queue 1, 2, 3, 4.");
    assert!(!view.mechanism.parts().contains(&"Jobs"));
}

#[test]
fn a_misused_widget_is_explained() {
    for (old, new, expected) in [
        (SERVER_LOOK, "Look(queue=3)", "queue takes a Tray"),
        (SERVER_LOOK, "Look(side='up')", "side must be one of"),
        (SERVER_LOOK, "Look(a=Slots([], 99))", "from 1 to 16"),
        (SERVER_LOOK, "Look(a=Slots([Coins(1)]))", "not a Coins"),
        (SERVER_LOOK, "Look(a=Tray(1, each=0))", "more than 0"),
        (
            SERVER_LOOK,
            "Look(a=Coins(1e999))",
            "between -1e15 and 1e15",
        ),
        (SERVER_LOOK, "Look(a=Steps('ab', 'c'))", "without 'c'"),
        (BOARD, "Grid(range(65), 8)", "64 cells, not 65"),
        (BOARD, "*[Grid([1], 1)] * 4", "can show 3 grids"),
        (BOARD, "Link('C', 'X')", "without 'X'"),
        (BOARD, "Chart('Load')", "not a Chart"),
        (STYLE, "'orange'", "a Style or None"),
    ] {
        let session = open(&edited(old, new), &[]);
        let recorded = engine().record(&session.recording(session.end()).unwrap());
        let error = recorded
            .err()
            .map(|problem| problem.to_string())
            .unwrap_or_default();
        assert!(error.contains(expected), "{new}: {error}");
    }
}

/// A program can overwrite a widget's encoding, so the stage must take any data at any size.
#[test]
fn damaged_widgets_still_give_a_well_formed_picture() {
    const DAMAGE: &str = "
ODD = [None, -1, 0, 1e300, True, '', '<b>' * 60, [], [[]] * 20]
def damage(data):
    for index, part in enumerate(data):
        if index > 0 and random.random() < 0.12:
            data[index] = random.choice(ODD)
        elif isinstance(part, list):
            damage(part)
def damaged(widget):
    damage(widget.data)
    return widget
def items():
    return [Slots('ab'), Tray(9), Steps('ab'), Coins(5), Gauge(1), Tile('<b>'), Progress(1, 2)]
";
    let look =
        "damaged(Look(value=Countdown(9, 9), queue=Tray('a'), holds=random.choice(items())))";
    let boards = "damaged(Grid(items(), 3)), damaged(Table('abcdefg', [items()])), damaged(Legend({'a': 1}))";
    let code = edited(SERVER_LOOK, look).replace(BOARD, boards) + DAMAGE;
    for seed in faultline_testing::seeds(2, 100) {
        let mut session = played(&format!("{code}import random\nrandom.seed({seed})\n"), &[]);
        for second in 0..10 {
            session.seek(format!("{second}s").parse().unwrap(), u64::MAX);
            for size in [SIZES[0], SIZES[2], Size::new(40.0, 40.0)] {
                let picture =
                    svg::mechanism(&session.view(0), size, &Focus::default(), &Theme::DARK);
                assert!(
                    !picture.contains("NaN") && !picture.contains("<b>"),
                    "seed {seed}"
                );
            }
        }
    }
}

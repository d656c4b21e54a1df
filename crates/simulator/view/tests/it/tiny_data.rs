//! Each kind of data that is too small to see is found, and the layout avoids those that it can.

use faultline_view::chart::{Axis, Bar, Chart, Line, Stretch};
use faultline_view::display::{DisplayList, Size};
use faultline_view::picture::{Block, Picture, Stage, chart, dots, group, queue, row};
use faultline_view::{Tone, View, legibility};

const PANE: Size = Size::new(380.0, 340.0);

fn painted(block: Block, size: Size) -> DisplayList {
    let view = View {
        stage: Picture::new(block),
        ..View::default()
    };
    let mut list = DisplayList::new();
    Stage::new([(&view, size)], &[]).paint([&mut list]);
    list
}

fn heap(count: u32) -> Block {
    dots([group(count, Tone::Ink)]).soft()
}

fn flat(value: f64) -> Chart {
    let line = Line::new("", Tone::Ink, vec![(0.0, value), (10.0, value)]);
    Chart::new(Axis::time(0.0, 10.0), Axis::new("Wait", "seconds")).line(line)
}

fn bars(count: usize, value: f64) -> Chart {
    let bars = (0..count).map(|index| Bar::category(index, value, Tone::Ink));
    Chart::new(Axis::new("Node", ""), Axis::new("Keys", "")).bars(bars)
}

fn lanes(count: u8, label: &str) -> Chart {
    let empty = Chart::new(Axis::time(0.0, 10.0), Axis::new("Roles", ""));
    (0..count).fold(empty, |chart, index| {
        let state = Stretch::new(1.0, 1.1, label, Tone::Series(index % 6));
        chart.lane("Node", vec![state])
    })
}

#[test]
fn every_kind_of_tiny_data_is_found_but_is_no_fault_for_lint() {
    let squeezed = row([3; 24].map(heap));
    let rows = Chart::new(Axis::new("Share", "%").including(100.0), Axis::default());
    let low = Size::new(380.0, 82.0);
    for (block, size, subject) in [
        (squeezed, PANE, "nearly empty heaps"),
        (queue(200, [group(9, Tone::Ink)]), PANE, "in a queue"),
        (chart(bars(3, 1.0).level("Limit", 500.0)), PANE, "longest"),
        (
            chart(rows.row("A", Tone::Ink, 0.5, "0.5%")),
            PANE,
            "longest",
        ),
        (chart(bars(500, 1.0)), PANE, "widest bar"),
        (chart(flat(1.0).level("TTL", 300.0)), PANE, "highest line"),
        (chart(flat(1.0)), low, "height of a plot"),
        (chart(lanes(200, "")), PANE, "lanes"),
    ] {
        let list = painted(block, size);
        let found = legibility::tiny_data(&list).unwrap_or_default();
        assert!(found.contains(subject), "{subject}: {found:?}");
        assert_eq!(legibility::faults(&list, size), Vec::<String>::new());
    }
}

#[test]
fn zeros_and_tall_heaps_of_small_dots_are_not_too_small() {
    for block in [
        chart(flat(0.0).level("TTL", 300.0)),
        chart(bars(3, 0.0).level("Limit", 500.0)),
        row([heap(0), heap(20_000)]),
    ] {
        assert_eq!(legibility::tiny_data(&painted(block, PANE)), None);
    }
}

#[test]
fn a_nearly_empty_heap_does_not_shrink_the_dots_of_its_neighbours() {
    let heaps = [2, 33, 34, 21, 21, 13, 21, 25, 4, 23, 3].map(heap);
    assert_eq!(legibility::tiny_data(&painted(row(heaps), PANE)), None);
}

#[test]
fn a_distant_limit_is_named_without_flattening_the_data() {
    let distant = flat(1.0).limit("TTL", 300.0);
    assert!(distant.describe().contains(&"TTL is at 300.".to_owned()));
    let list = painted(chart(distant), PANE);
    assert_eq!(legibility::tiny_data(&list), None);
    assert!(list.texts().contains(&"TTL 300 ↑"));
    assert_eq!(flat(1.0).limit("TTL", 5.0), flat(1.0).level("TTL", 5.0));
}

#[test]
fn states_that_share_a_word_share_an_entry_of_the_key() {
    let list = painted(chart(lanes(3, "Leads")), PANE);
    let entries = list.texts().into_iter().filter(|text| *text == "Leads");
    assert_eq!(entries.count(), 1);
}

//! A chart's series, which plotters-canvas paints beneath the page's own labels.

use faultline::Canvas;
use faultline::app::dom;
use faultline_view::Tone;
use faultline_view::chart::{Axis, Bar, Chart, Line, Stretch};
use faultline_view::display::{Dash, DisplayList, Geometry, Point, Shape, Size};
use faultline_view::theme::Theme;
use wasm_bindgen::JsCast;
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::HtmlCanvasElement;

use crate::support::assert_near;
use crate::support::canvas::{Call, Pixels, calls, rgb};

const SIZE: Size = Size::new(420.0, 240.0);
/// The backend's pixels per pixel of the picture.
const SUBPIXELS: f64 = 16.0;
/// The largest difference allowed in one pixel. Line widths are rounded to the backend's pixels,
/// which can move an edge across one of the four rows into which Chromium divides a pixel. So a
/// pixel may differ by a little over a quarter, but only a few may do so.
const PIXEL_DIFFERENCE_MAX: f32 = 0.3;
const TOTAL_DIFFERENCE_MAX: f32 = 0.01;

/// A chart with every kind of series. Its mark and its axis share a colour, and are painted just
/// before and just after the series.
fn chart(dash: Dash) -> Chart {
    let wave = |phase: f64| -> Vec<(f64, f64)> {
        let times = (0..=40).map(|step| f64::from(step) / 4.0);
        times
            .map(|x| (x, 55.0 + 25.0 * (x + phase).sin()))
            .collect()
    };
    let band = wave(4.0).into_iter().map(|(x, y)| (x, y - 8.0, y + 8.0));
    let bar = |(from, value)| Bar::new(from, from + 1.0, value, Tone::Series(4));
    Chart::new(Axis::time(0.0, 10.0), Axis::new("Requests", "per second"))
        .bars([(1.0, 12.0), (4.0, 21.5), (7.0, 17.25)].map(bar))
        .line(Line::new("Passed", Tone::Series(0), wave(0.0)).area())
        .line(Line::new("Sent", Tone::Series(2), wave(2.0)).dashed(dash))
        .line(Line::new("Mean", Tone::Series(1), wave(4.0)).spread(band.collect()))
        .level("Limit", 95.0)
        .mark(8.5, "Restart")
}

fn list_of(chart: &Chart) -> DisplayList {
    let mut list = DisplayList::new();
    chart.paint(SIZE, &mut list).expect("the chart should fit");
    list
}

fn series_count(list: &DisplayList) -> usize {
    let indices = 0..list.shapes().len();
    indices.filter(|index| list.is_series(*index)).count()
}

/// A copy of the list with no shapes marked as series, so that the page paints them all without
/// plotters. Serialising drops that marking.
fn unmarked(list: &DisplayList) -> DisplayList {
    let copy = postcard::from_bytes(&postcard::to_vec(list).unwrap()).unwrap();
    assert!(series_count(list) > 0 && series_count(&copy) == 0);
    copy
}

fn paint(list: &DisplayList, theme: &Theme, density: f64) -> HtmlCanvasElement {
    let element = dom::document().create_element("canvas").unwrap();
    let element: HtmlCanvasElement = element.unchecked_into();
    let mut canvas = Canvas::new(element.clone()).unwrap();
    canvas.resize(SIZE.width.into(), SIZE.height.into(), density);
    // Paint twice, since a second frame inherits the context's state from the first.
    canvas.paint(list, theme);
    canvas.paint(list, theme);
    element
}

/// How much a picture differs from a reference.
#[derive(Debug)]
struct Difference {
    /// The largest difference in any channel of any pixel, from 0 to 1.
    largest: f32,
    /// The sum of the differences in all pixels, as a share of the reference's ink.
    total: f32,
}

impl Difference {
    fn between(picture: &HtmlCanvasElement, reference: &HtmlCanvasElement) -> Self {
        // The colour of a nearly transparent pixel is mostly rounding error.
        let weighted = |[red, green, blue, opacity]: [u8; 4]| {
            [red, green, blue, u8::MAX]
                .map(|value| channel_fraction(value) * channel_fraction(opacity))
        };
        let picture = Pixels::of(picture);
        let reference = Pixels::of(reference);
        let mut largest = 0.0_f32;
        let mut total = 0.0;
        let mut ink = 0.0;
        for (found, expected) in picture.all().iter().zip(reference.all()) {
            ink += channel_fraction(expected[3]);
            if found != expected {
                let channels = weighted(*found).into_iter().zip(weighted(*expected));
                let pixel_difference = channels.map(|(a, b)| (a - b).abs()).fold(0.0, f32::max);
                largest = largest.max(pixel_difference);
                total += pixel_difference;
            }
        }
        let total = total / ink;
        Self { largest, total }
    }
}

fn channel_fraction(channel: u8) -> f32 {
    f32::from(channel) / f32::from(u8::MAX)
}

#[wasm_bindgen_test]
fn series_look_as_they_do_when_the_page_paints_them_itself() {
    let list = list_of(&chart(Dash::Dashed));
    let direct = unmarked(&list);
    let undashed = list_of(&chart(Dash::Solid));
    for theme in [&Theme::LIGHT, &Theme::DARK] {
        for density in [1.0, 2.0] {
            let case = format!("{} at density {density}", theme.name);
            let reference = paint(&direct, theme, density);
            let same = Difference::between(&paint(&list, theme, density), &reference);
            assert!(
                same.largest <= PIXEL_DIFFERENCE_MAX && same.total <= TOTAL_DIFFERENCE_MAX,
                "{case}: {same:?}"
            );
            // Both limits are tight enough to notice that one line has lost its dashes.
            let other = Difference::between(&paint(&undashed, theme, density), &reference);
            assert!(
                other.largest > PIXEL_DIFFERENCE_MAX && other.total > TOTAL_DIFFERENCE_MAX,
                "{case}, without dashes: {other:?}"
            );
        }
    }
}

#[wasm_bindgen_test]
fn a_line_moves_by_a_quarter_of_a_pixel() {
    let axes = || {
        let requests = Axis::new("Requests", "").between(0.0, 100.0);
        Chart::new(Axis::time(0.0, 10.0), requests)
    };
    let level = |value| {
        axes().line(Line::new(
            "",
            Tone::Series(0),
            vec![(0.0, value), (10.0, value)],
        ))
    };
    let plot = level(37.0).paint(SIZE, &mut DisplayList::new()).unwrap();
    let per_pixel = 100.0 / f64::from(plot.area().height);
    let Point { x, y } = plot.place((3.3, 37.0));

    // The middle of the line's ink in one column of pixels, well away from the grid.
    let middle = |raised: f64| {
        let list = list_of(&level(37.0 + raised * per_pixel));
        let pixels = Pixels::of(&paint(&list, &Theme::LIGHT, 1.0));
        let rows = y as usize - 4..=y as usize + 4;
        let ink = |row: usize| f32::from(pixels.at(x as usize, row)[3]);
        let moment: f32 = rows.clone().map(|row| ink(row) * row as f32).sum();
        moment / rows.map(ink).sum::<f32>()
    };
    // Each quarter-pixel step must move the line. With whole pixels, only one step in four would.
    for pair in [0.0, 0.25, 0.5, 0.75, 1.0].map(middle).windows(2) {
        assert_near("the line's step", pair[0] - pair[1], 0.25, 0.1);
    }
}

fn is_scaled_down(call: &Call, density: f64) -> bool {
    call.scale == density / SUBPIXELS
}

#[wasm_bindgen_test]
fn plotters_paints_each_series_on_a_finer_grid() {
    let list = list_of(&chart(Dash::Dashed));
    let density = 2.0;
    let scaled_calls = |list: &DisplayList| {
        let mut calls = calls(&paint(list, &Theme::LIGHT, density));
        calls.retain(|call| is_scaled_down(call, density));
        calls
    };
    assert!(scaled_calls(&unmarked(&list)).is_empty());

    let calls = scaled_calls(&list);
    let named = |names: &[&str]| -> Vec<&Call> {
        let is_named = |call: &&Call| names.contains(&call.name.as_str());
        calls.iter().filter(is_named).collect()
    };
    let styles = named(&["fillStyle", "strokeStyle"]);
    let series = series_count(&list);
    assert_eq!(named(&["fill", "stroke", "fillRect"]).len(), series);
    assert_eq!(named(&["fillRect"]).len(), 3, "the bars");
    // Plotters sets an `rgba` style for each series, whereas the page's own styles are `#rrggbb`,
    // and are set only when they change.
    assert_eq!(styles.len(), series);
    assert!(styles.iter().all(|call| call.text.starts_with("rgba(")));

    let numbers = || calls.iter().flat_map(|call| &call.numbers);
    assert!(numbers().all(|number| number.fract() == 0.0));
    assert!(numbers().any(|number| number % SUBPIXELS != 0.0));
}

/// Fails unless every text of a chart is painted after its series, in the colour of its tone.
fn assert_labels(chart: &Chart, theme: &Theme) {
    let list = list_of(chart);
    let label = |shape: &Shape| {
        let (Geometry::Text(text), Some(fill)) = (shape.geometry, shape.fill) else {
            return None;
        };
        let colour = rgb(theme.letters(fill.tone, text.on));
        Some((list.str(text.content), colour, fill.opacity))
    };
    let expected: Vec<_> = list.shapes().iter().filter_map(label).collect();
    assert!(expected.contains(&("Requests", rgb(theme.text(Tone::Ink)), 1.0)));

    let calls = calls(&paint(&list, theme, 1.0));
    let last_series = calls.iter().rposition(|call| is_scaled_down(call, 1.0));
    let painted: Vec<_> = calls[last_series.unwrap()..]
        .iter()
        .filter(|call| call.name == "fillText" && call.scale == 1.0)
        .map(|call| (call.text.as_str(), rgb(&call.colour), call.alpha))
        .collect();
    assert_eq!(painted, expected, "in the {} theme", theme.name);
}

#[wasm_bindgen_test]
fn labels_are_painted_over_the_series_in_their_own_colours() {
    // The page fills with ink just before the bar and just after it, and must notice that the
    // backend has changed the colour in between.
    let shaded = Chart::new(Axis::time(0.0, 10.0), Axis::new("Requests", ""))
        .shade(Stretch::new(2.0, 4.0, "", Tone::Ink))
        .bars([Bar::new(5.0, 6.0, 3.0, Tone::Series(4))]);
    for theme in [&Theme::LIGHT, &Theme::DARK] {
        assert_labels(&chart(Dash::Dashed), theme);
        assert_labels(&shaded, theme);
    }
}

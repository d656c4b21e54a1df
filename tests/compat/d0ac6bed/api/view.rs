// The public API of faultline_view in release d0ac6bed, generated from rustdoc's JSON.
// It leaves out what `84052046/api` pins.
// Compiling this file is the test.

use faultline_view::{Bars, Series, Tone, Topology, TopologyMessage, View};
use faultline_view::chart::{Axis, Bar, Chart, Layer, Line, Plot, Stretch};
use faultline_view::display::{Dash, DisplayList, Point, Rect, Size, TargetKind};
use faultline_view::mechanism::{ClusterLayout, Pen, TextStyle};
use faultline_view::picture::{Block, End, Picture};
use faultline_view::sorting::SmallSort;
use faultline_view::theme::Theme;
use std::cmp::Ordering;
use std::fmt::Debug;
use std::panic::RefUnwindSafe;

// faultline_view

fn bars_traits() where Chart: From<&'static Bars> {}
fn series_traits() where Chart: From<&'static Series> {}
fn topology_message_held_back() { has_type::<&'static str>(&TopologyMessage::HELD_BACK); }
fn topology_message_is_held(this: &TopologyMessage) -> bool { TopologyMessage::is_held(this) }
fn view_has_results(this: &View) -> bool { View::has_results(this) }

// faultline_view::chart

fn axis_type(it: &Axis) {}
fn axis_new(label: &str, unit: &str) -> Axis { Axis::new(label, unit) }
fn axis_time(from: f64, to: f64) -> Axis { Axis::time(from, to) }
fn axis_categories(label: &str, names: Vec<String>) -> Axis { Axis::categories(label, names) }
fn axis_between(this: Axis, low: f64, high: f64) -> Axis { Axis::between(this, low, high) }
fn axis_including(this: Axis, value: f64) -> Axis { Axis::including(this, value) }
fn axis_logarithmic(this: Axis) -> Axis { Axis::logarithmic(this) }
fn axis_whole(this: Axis) -> Axis { Axis::whole(this) }
fn axis_floating(this: Axis) -> Axis { Axis::floating(this) }
fn axis_ticks(this: Axis, ticks: Vec<(f64, String)>) -> Axis { Axis::ticks(this, ticks) }
fn axis_traits() where Axis: Clone + Debug + Default + PartialEq + Send + Sync {}
fn bar_type(it: &Bar) {}
fn bar_new(from: f64, to: f64, value: f64, tone: Tone) -> Bar { Bar::new(from, to, value, tone) }
fn bar_category(index: usize, value: f64, tone: Tone) -> Bar { Bar::category(index, value, tone) }
fn bar_label(this: Bar, label: &str) -> Bar { Bar::label(this, label) }
fn bar_traits() where Bar: Clone + Debug + PartialEq + Send + Sync {}
fn chart_type(it: &Chart) {}
fn chart_layer(this: Chart, layer: impl Layer + 'static) -> Chart { Chart::layer(this, layer) }
fn chart_describe(this: &Chart) -> Vec<String> { Chart::describe(this) }
fn chart_new(x: Axis, y: Axis) -> Chart { Chart::new(x, y) }
fn chart_line(this: Chart, line: Line) -> Chart { Chart::line(this, line) }
fn chart_bars(this: Chart, bars: impl IntoIterator<Item = Bar>) -> Chart { Chart::bars(this, bars) }
fn chart_lane(this: Chart, label: &str, states: Vec<Stretch>) -> Chart { Chart::lane(this, label, states) }
fn chart_row(this: Chart, label: &str, tone: Tone, value: f64, words: &str) -> Chart { Chart::row(this, label, tone, value, words) }
fn chart_level(this: Chart, label: &str, value: f64) -> Chart { Chart::level(this, label, value) }
fn chart_shade(this: Chart, stretch: Stretch) -> Chart { Chart::shade(this, stretch) }
fn chart_mark(this: Chart, at: f64, label: &str) -> Chart { Chart::mark(this, at, label) }
fn chart_unlabelled_shades(this: Chart) -> Chart { Chart::unlabelled_shades(this) }
fn chart_note(this: Chart, at: (f64, f64), words: &str, tone: Tone) -> Chart { Chart::note(this, at, words, tone) }
fn chart_cursor(this: Chart, at: f64) -> Chart { Chart::cursor(this, at) }
fn chart_placeholder(this: Chart, words: &str) -> Chart { Chart::placeholder(this, words) }
fn chart_lines(this: &Chart) -> &[Line] { Chart::lines(this) }
fn chart_title(this: &Chart) -> &str { Chart::title(this) }
fn chart_paint(this: &Chart, size: Size, list: &mut DisplayList) -> Option<Plot> { Chart::paint(this, size, list) }
fn chart_svg(this: &Chart, size: Size, theme: &Theme) -> String { Chart::svg(this, size, theme) }
fn chart_nearest(this: &Chart, plot: &Plot, place: Point) -> Option<(usize, usize, f32)> { Chart::nearest(this, plot, place) }
fn chart_says(this: &Chart, words: &str) -> bool { Chart::says(this, words) }
fn chart_highlight(this: &mut Chart, words: &str) { Chart::highlight(this, words) }
fn chart_traits() where Chart: Clone + Debug + Default + PartialEq + Send + Sync {}
fn layer_supertraits<This: Layer>(it: This) -> impl Sized + Debug + Send + Sync + RefUnwindSafe { it }
fn layer_paint<This: Layer + ?Sized>(this: &This, plot: &Plot, lanes: Rect, pen: &mut Pen<'_>) { <This as Layer>::paint(this, plot, lanes, pen) }
fn layer_says<This: Layer + ?Sized>(this: &This, words: &str) -> bool { <This as Layer>::says(this, words) }
fn layer_describe<This: Layer + ?Sized>(this: &This) -> Vec<String> { <This as Layer>::describe(this) }
fn layer_object(it: &dyn Layer) {}
struct LayerRequired<Own>(Own);
impl<Own> Layer for LayerRequired<Own> where Self: Debug + Send + Sync + RefUnwindSafe {
    fn paint(&self, _: &Plot, _: Rect, _: &mut Pen<'_>) { unimplemented!() }
    fn says(&self, _: &str) -> bool { unimplemented!() }
    fn describe(&self) -> Vec<String> { unimplemented!() }
}
fn line_type(it: &Line) {}
fn line_new(label: &str, tone: Tone, points: Vec<(f64, f64)>) -> Line { Line::new(label, tone, points) }
fn line_steps(this: Line) -> Line { Line::steps(this) }
fn line_area(this: Line) -> Line { Line::area(this) }
fn line_markers(this: Line) -> Line { Line::markers(this) }
fn line_scatter(this: Line) -> Line { Line::scatter(this) }
fn line_dashed(this: Line, dash: Dash) -> Line { Line::dashed(this, dash) }
fn line_theory(this: Line) -> Line { Line::theory(this) }
fn line_spread(this: Line, spread: Vec<(f64, f64, f64)>) -> Line { Line::spread(this, spread) }
fn line_label(this: &Line) -> &str { Line::label(this) }
fn line_points(this: &Line) -> &[(f64, f64)] { Line::points(this) }
fn line_traits() where Line: Clone + Debug + Default + PartialEq + Send + Sync {}
fn plot_type(it: &Plot) {}
const fn plot_area(this: &Plot) -> Rect { Plot::area(this) }
fn plot_x_of(this: &Plot, value: f64) -> f32 { Plot::x_of(this, value) }
fn plot_y_of(this: &Plot, value: f64) -> f32 { Plot::y_of(this, value) }
fn plot_place(this: &Plot, argument1: (f64, f64)) -> Point { Plot::place(this, argument1) }
fn plot_value_at(this: &Plot, x: f32) -> f64 { Plot::value_at(this, x) }
fn plot_traits() where Plot: Clone + Copy + Debug + PartialEq + Send + Sync {}
fn stretch_type(it: &Stretch) {}
fn stretch_new(from: f64, to: f64, label: &str, tone: Tone) -> Stretch { Stretch::new(from, to, label, tone) }
fn stretch_traits() where Stretch: Clone + Debug + PartialEq + Send + Sync {}
fn call_number(value: f64) -> String { faultline_view::chart::number(value) }

// faultline_view::display

fn display_list_retain_targets(this: &mut DisplayList, keeps: impl Fn(TargetKind, &str) -> bool) { DisplayList::retain_targets(this, keeps) }
fn display_list_sink_last(this: &mut DisplayList, place: Rect) { DisplayList::sink_last(this, place) }
fn rect_is_crossed_by(this: &Rect, argument1: (Point, Point)) -> bool { Rect::is_crossed_by(this, argument1) }

// faultline_view::mechanism

fn constant_controls() { has_type::<&'static str>(&faultline_view::mechanism::CONTROLS); }
fn cluster_layout_paint_unlabelled(this: &ClusterLayout, cluster: &Topology, pen: &mut Pen<'_>) { ClusterLayout::paint_unlabelled(this, cluster, pen) }
fn pen_slider(this: &mut Pen<'_>, rect: Rect, argument2: (&str, &str), stops: &[u32], value: u32) { <Pen<'_>>::slider(this, rect, argument2, stops, value) }
fn pen_message(this: &mut Pen<'_>, argument1: (Point, Point), size: (f32, f32), look: (Tone, bool)) { <Pen<'_>>::message(this, argument1, size, look) }
fn pen_haloed_text<'a>(this: &mut Pen<'a>, words: &str, at: Point, style: TextStyle) { <Pen<'a>>::haloed_text(this, words, at, style) }
fn pen_is_free<'a>(this: &Pen<'a>, rect: Rect) -> bool { <Pen<'a>>::is_free(this, rect) }
fn pen_chart<'a>(this: &mut Pen<'a>, chart: Chart, within: Rect) { <Pen<'a>>::chart(this, chart, within) }

// faultline_view::picture

fn end_traits() where End: From<&'static str> + From<(&'static str, f64)> {}
fn picture_charts(this: &Picture) -> Vec<&Chart> { Picture::charts(this) }
fn picture_none() -> Picture { Picture::none() }
fn call_chart(chart: Chart) -> Block { faultline_view::picture::chart(chart) }

// faultline_view::sorting

fn small_sort_small_sort_by<This: SmallSort<T> + ?Sized, T>(this: &mut This, compare: impl FnMut(&T, &T) -> Ordering) { <This as SmallSort<T>>::small_sort_by(this, compare) }
fn small_sort_small_sort_by_key<This: SmallSort<T> + ?Sized, T, K: Ord>(this: &mut This, key: impl FnMut(&T) -> K) { <This as SmallSort<T>>::small_sort_by_key::<K>(this, key) }
fn small_sort_small_sort<This: SmallSort<T> + ?Sized, T>(this: &mut This) where T: Ord { <This as SmallSort<T>>::small_sort(this) }
struct SmallSortRequired<Own>(Own);
impl<Own, T> SmallSort<T> for SmallSortRequired<Own> {
    fn small_sort_by(&mut self, _: impl FnMut(&T, &T) -> Ordering) { unimplemented!() }
}
struct SmallSortComplete<Own>(Own);
impl<Own, T> SmallSort<T> for SmallSortComplete<Own> {
    fn small_sort_by(&mut self, _: impl FnMut(&T, &T) -> Ordering) { unimplemented!() }
    fn small_sort_by_key<K: Ord>(&mut self, _: impl FnMut(&T) -> K) { unimplemented!() }
    fn small_sort(&mut self) where T: Ord { unimplemented!() }
}

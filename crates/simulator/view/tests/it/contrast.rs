//! Colours contrast with their background: WCAG 2.2, 1.4.3 (text) and 1.4.11 (graphics).

use faultline_view::display::{DisplayList, Geometry, Paint, Size};
use faultline_view::theme::Theme;
use faultline_view::{Tone, paint};

use crate::common;

type Rgb = [f64; 3];

fn rgb(hex: &str) -> Rgb {
    let part = |at: usize| f64::from(u8::from_str_radix(&hex[at..at + 2], 16).unwrap());
    assert!(hex.starts_with('#') && hex.len() == 7, "{hex}");
    [part(1), part(3), part(5)]
}

/// Converts an sRGB channel to linear light.
fn linear(value: f64) -> f64 {
    let share = value / 255.0;
    if share <= 0.04045 {
        share / 12.92
    } else {
        libm::pow((share + 0.055) / 1.055, 2.4)
    }
}

/// Relative luminance, WCAG 2.2.
fn luminance(colour: Rgb) -> f64 {
    let [red, green, blue] = colour.map(linear);
    0.2126 * red + 0.7152 * green + 0.0722 * blue
}

fn contrast(a: Rgb, b: Rgb) -> f64 {
    let (a, b) = (luminance(a), luminance(b));
    (a.max(b) + 0.05) / (a.min(b) + 0.05)
}

fn over(paint: Paint, colour: &str, background: Rgb) -> Rgb {
    let top = rgb(colour);
    let share = f64::from(paint.opacity);
    [0, 1, 2].map(|part| top[part] * share + background[part] * (1.0 - share))
}

fn tones() -> impl Iterator<Item = Tone> {
    let named = [Tone::Ink, Tone::Muted, Tone::Accent, Tone::Ok, Tone::Bad];
    named.into_iter().chain((0..8).map(Tone::Series))
}

#[test]
fn the_formula_is_the_standard_one() {
    assert!((contrast(rgb("#000000"), rgb("#ffffff")) - 21.0).abs() < 1e-9);
    assert!((contrast(rgb("#777777"), rgb("#ffffff")) - 4.478).abs() < 1e-3);
}

#[test]
fn every_tone_stands_out_on_paper_and_surface() {
    for theme in Theme::ALL {
        let (text, graphic) = match theme.name {
            "projector" => (7.0, 4.5),
            _ => (4.5, 3.0),
        };
        for background in [theme.paper, theme.surface] {
            for tone in tones() {
                let found = contrast(rgb(theme.text(tone)), rgb(background));
                assert!(found >= text, "{} text {tone:?}: {found}", theme.name);
                let found = contrast(rgb(theme.graphic(tone)), rgb(background));
                assert!(found >= graphic, "{} graphic {tone:?}: {found}", theme.name);
            }
        }
    }
}

#[test]
fn text_on_a_coloured_shape_has_the_stronger_contrast() {
    for theme in Theme::ALL {
        for background in tones().chain((0..8).map(Tone::Area)) {
            let against = |text| contrast(rgb(text), rgb(theme.graphic(background)));
            let best = against(theme.ink.text).max(against(theme.paper));
            let found = against(theme.letters(Tone::Ink, Some(background)));
            assert!(found >= best, "{} on {background:?}: {found}", theme.name);
        }
    }
}

#[test]
fn series_colours_are_distinct() {
    for theme in Theme::ALL {
        for (index, swatch) in theme.series.iter().enumerate() {
            for other in &theme.series[..index] {
                assert_ne!(swatch.graphic, other.graphic, "{}", theme.name);
                assert_ne!(swatch.text, other.text, "{}", theme.name);
            }
        }
    }
}

/// Matrices that simulate colour vision deficiencies on linear RGB: Machado, Oliveira and
/// Fernandes, 2009, at full severity.
const VISION_MATRICES: [(&str, [[f64; 3]; 3]); 4] = [
    (
        "with all cones",
        [[1.0, 0.0, 0.0], [0.0, 1.0, 0.0], [0.0, 0.0, 1.0]],
    ),
    (
        "without long cones",
        [
            [0.152_286, 1.052_583, -0.204_868],
            [0.114_503, 0.786_281, 0.099_216],
            [-0.003_882, -0.048_116, 1.051_998],
        ],
    ),
    (
        "without middle cones",
        [
            [0.367_322, 0.860_646, -0.227_968],
            [0.280_085, 0.672_501, 0.047_413],
            [-0.011_820, 0.042_940, 0.968_881],
        ],
    ),
    (
        "without short cones",
        [
            [1.255_528, -0.076_749, -0.178_779],
            [-0.078_411, 0.930_809, 0.147_602],
            [0.004_733, 0.691_367, 0.303_900],
        ],
    ),
];

fn by_matrix(matrix: [[f64; 3]; 3], colour: [f64; 3]) -> [f64; 3] {
    matrix.map(|row| row[0] * colour[0] + row[1] * colour[1] + row[2] * colour[2])
}

/// Converts to CIELAB, in which distance approximates perceived difference; 2.3 is just noticeable.
fn lab(colour: Rgb, vision: [[f64; 3]; 3]) -> [f64; 3] {
    const XYZ: [[f64; 3]; 3] = [
        [0.412_456_4, 0.357_576_1, 0.180_437_5],
        [0.212_672_9, 0.715_152_2, 0.072_175_0],
        [0.019_333_9, 0.119_192_0, 0.950_304_1],
    ];
    let seen = by_matrix(vision, colour.map(linear)).map(|part| part.clamp(0.0, 1.0));
    let [x, y, z] = by_matrix(XYZ, seen);
    let [x, y, z] = [x / 0.950_47, y, z / 1.088_83].map(|part| {
        if part > 216.0 / 24_389.0 {
            libm::cbrt(part)
        } else {
            (24_389.0 / 27.0 * part + 16.0) / 116.0
        }
    });
    [116.0 * y - 16.0, 500.0 * (x - y), 200.0 * (y - z)]
}

fn distance(first: &str, second: &str, vision: [[f64; 3]; 3]) -> f64 {
    let (first, second) = (lab(rgb(first), vision), lab(rgb(second), vision));
    let squares = [0, 1, 2].map(|part| (first[part] - second[part]) * (first[part] - second[part]));
    squares.iter().sum::<f64>().sqrt()
}

/// Failures are also shown by crosses, dashes and words, but their colour must still be unique.
#[test]
fn no_series_colour_resembles_the_failure_colour() {
    let (_, vision) = VISION_MATRICES[0];
    for theme in Theme::ALL {
        for swatch in theme.series {
            let found = distance(swatch.graphic, theme.bad.graphic, vision);
            assert!(
                found >= 25.0,
                "{}: {} is {found} from the failure colour",
                theme.name,
                swatch.graphic
            );
        }
    }
}

/// Only the first four colours are checked, since few systems have more than four nodes. Beyond
/// that, labels must distinguish them.
#[test]
fn the_first_four_series_colours_differ_under_every_colour_deficiency() {
    for theme in Theme::ALL {
        for (name, vision) in VISION_MATRICES {
            for (index, swatch) in theme.series[..4].iter().enumerate() {
                for other in &theme.series[..index] {
                    let found = distance(swatch.graphic, other.graphic, vision);
                    assert!(
                        found >= 10.0,
                        "{}, {name}: {} is {found} from {}",
                        theme.name,
                        swatch.graphic,
                        other.graphic
                    );
                }
            }
        }
    }
}

/// Everything painted, faded or not, keeps its contrast. Only hairlines, backgrounds, a message's
/// path (which the message itself shows) and the area beneath a line may be fainter.
#[test]
fn painted_shapes_have_enough_contrast() {
    let mut list = DisplayList::new();
    let size = Size::new(720.0, 560.0);
    for (name, panel) in common::gallery() {
        paint::paint(&panel, size, &mut list);
        check_painted(name, &list);
    }
    for (name, data) in common::spacetime::space_times() {
        paint::space_time(&data, size, &mut list);
        check_painted(name, &list);
    }
}

fn check_painted(name: &str, list: &DisplayList) {
    let ground_tones = [Tone::Hair, Tone::Paper, Tone::Surface];
    for theme in Theme::ALL {
        let background = rgb(theme.paper);
        for shape in list.shapes() {
            let is_text = matches!(shape.geometry, Geometry::Text(_));
            let is_segment = matches!(shape.geometry, Geometry::Segments { .. });
            let is_area = matches!(shape.geometry, Geometry::Polyline { closed: true, .. });
            let paints = [shape.fill, shape.stroke.map(|stroke| stroke.paint)];
            for paint in paints.into_iter().flatten() {
                let is_faint = is_segment && paint.opacity < 0.5 || is_area && paint.opacity < 0.2;
                if ground_tones.contains(&paint.tone) || is_faint {
                    continue;
                }
                let (colour, minimum) = if is_text {
                    (theme.text(paint.tone), 4.5)
                } else {
                    (theme.graphic(paint.tone), 3.0)
                };
                let found = contrast(over(paint, colour, background), background);
                assert!(
                    found >= minimum,
                    "{name}, {}: {shape:?} has {found}",
                    theme.name
                );
            }
        }
    }
}

//! The picture that a chat shows beside a link to a lesson. Chats do not accept SVG.

use faultline_compiler::screens::views;
use faultline_session::Session;
use faultline_view::display::{Anchor, DisplayList, Family, Geometry, Point, Size, Text, Weight};
use faultline_view::mechanism::CONTROLS;
use faultline_view::theme::Theme;
use faultline_view::{Tone, measure};
use zeno::{Fill, Join, Stroke, Style};

use super::raster::Raster;
use super::{Opening, drawing, outline, png};

/// The size that Open Graph's readers expect.
const SIZE_IN_PIXELS: (usize, usize) = (1200, 630);
const MARGIN: f32 = 40.0;
/// The stage's size on a card. It is small and then magnified, because chats show cards small.
const STAGE: Size = Size::new(800.0, 340.0);
const STAGE_TOP: f32 = 138.0;

/// The lesson's title and question, above the stage of its first step.
pub fn png(opening: &Opening, session: Option<&Session>) -> Vec<u8> {
    let lesson = &opening.lesson;
    let mut list = DisplayList::new();
    let width = SIZE_IN_PIXELS.0 as f32 - 2.0 * MARGIN;
    for (line, baseline, size, weight, tone) in [
        (&lesson.title, 70.0, 46.0_f32, Weight::Strong, Tone::Ink),
        (&lesson.subtitle, 112.0, 28.0, Weight::Regular, Tone::Muted),
    ] {
        // Omit text with letters that the font lacks. The chat shows the same text beside the card.
        if !outline::has_letters_for(line) {
            continue;
        }
        let text = Text {
            content: list.add_str(line),
            at: Point::new(MARGIN, baseline),
            anchor: Anchor::Start,
            size: size.min(width / measure::width(line, 1.0, weight, Family::Sans)),
            weight,
            family: Family::Sans,
            halo: false,
            on: None,
        };
        list.text_span(text, tone.into());
    }
    if let Some(session) = session {
        let views = views(session);
        let mut focus = drawing::focus(opening, session);
        focus.hint = "";
        focus.hidden.push(CONTROLS.to_owned());
        let shown = drawing::shown(opening, session, &views[0], STAGE, false);
        let stage = drawing::paint(session, &views, STAGE, shown, &focus);
        list.add_list(
            &stage,
            Point::new(MARGIN, STAGE_TOP),
            width / STAGE.width,
            0.0,
        );
    }
    png::encode(&rasterise(&list, SIZE_IN_PIXELS, &Theme::LIGHT))
}

pub fn rasterise(list: &DisplayList, pixels: (usize, usize), theme: &Theme) -> Raster {
    let mut raster = Raster::new(pixels, theme.paper);
    for shape in list.shapes() {
        let paths = outline::paths(list, &shape.geometry);
        if let Some(fill) = shape.fill {
            let mut colour = theme.graphic(fill.tone);
            if let Geometry::Text(text) = shape.geometry {
                colour = theme.letters(fill.tone, text.on);
                if text.halo {
                    raster.paint(&paths, pen(text.halo_width(), &[]), theme.paper, 1.0);
                }
            }
            raster.paint(&paths, Fill::NonZero.into(), colour, fill.opacity);
        }
        if let Some(stroke) = shape.stroke {
            let scaled = |length: &f32| length * stroke.width.max(1.0);
            let dashes: Vec<_> = stroke.dash.pattern().iter().map(scaled).collect();
            let colour = theme.graphic(stroke.paint.tone);
            let opacity = stroke.paint.opacity;
            raster.paint(&paths, pen(stroke.width, &dashes), colour, opacity);
        }
    }
    raster
}

fn pen(width: f32, dashes: &[f32]) -> Style<'_> {
    Style::Stroke(Stroke {
        join: Join::Round,
        dashes,
        ..Stroke::new(width.min(STAGE.width))
    })
}

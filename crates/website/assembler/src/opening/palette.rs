//! SVG that suits every theme, because its colours are CSS variables.

use faultline_view::display::{DisplayList, Size};
use faultline_view::svg::{self, Description};
use faultline_view::theme::Theme;

/// The text before a colour's six digits. Labels are escaped, so they cannot contain it.
const COLOUR_PREFIX: &str = "=\"#";

/// The values of `--c0`, `--c1` and so on, each in the order of [`Theme::ALL`].
#[derive(Default)]
pub struct Palette(Vec<[String; 3]>);

impl Palette {
    pub fn colours(&self) -> &[[String; 3]] {
        &self.0
    }

    pub fn svg(&mut self, list: &DisplayList, size: Size) -> String {
        let themed = Theme::ALL.map(|theme| svg::write(list, size, theme, Description::default()));
        let [light, dark, projector] = themed.each_ref().map(|svg| svg.split(COLOUR_PREFIX));
        let mut pieces = light
            .zip(dark)
            .zip(projector)
            .map(|((light, dark), projector)| [light, dark, projector]);
        let mut svg = pieces.next().unwrap_or_default()[0].to_owned();
        for piece in pieces {
            let index = self.index_of(piece.map(|rest| format!("#{}", &rest[..6])));
            svg += &format!("=\"var(--c{index}){}", &piece[0][6..]);
        }
        crate::article::compact_svg(&svg)
    }

    fn index_of(&mut self, colour: [String; 3]) -> usize {
        let known = self.0.iter().position(|known| *known == colour);
        known.unwrap_or_else(|| {
            self.0.push(colour);
            self.0.len() - 1
        })
    }
}

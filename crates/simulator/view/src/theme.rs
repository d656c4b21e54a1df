//! Colours for roles.
//!
//! The data palette is Okabe and Ito's ("Color Universal Design", 2008), with each hue darkened or
//! lightened to contrast with a theme's paper: at least 3:1 for graphics and 4.5:1 for text (WCAG
//! 2.2, 1.4.11 and 1.4.3). Vermillion is not a series colour, because a member of a series must
//! never look like a failure. Areas use the palette's own hues, which also differ in lightness.
//! Some are fainter than 3:1, so each area has a label on or beside it.

use crate::panel::Tone;

/// One role's colours as `#rrggbb`.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Swatch {
    /// For shapes: at least 3:1 against paper and surface.
    pub graphic: &'static str,
    /// For text: at least 4.5:1 against paper and surface.
    pub text: &'static str,
    /// For areas, which always have a label.
    pub area: &'static str,
}

impl Swatch {
    const fn uniform(colour: &'static str) -> Self {
        Self::with_text_colour(colour, colour)
    }

    const fn with_text_colour(graphic: &'static str, text: &'static str) -> Self {
        Self {
            graphic,
            text,
            area: graphic,
        }
    }

    const fn area(self, area: &'static str) -> Self {
        Self { area, ..self }
    }
}

/// The colours of every [`Tone`].
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Theme {
    /// Its name, e.g. "light".
    pub name: &'static str,
    /// The background.
    pub paper: &'static str,
    /// The background of a panel.
    pub surface: &'static str,
    /// Hairlines, which never carry meaning on their own.
    pub hair: &'static str,
    /// Text and strong lines.
    pub ink: Swatch,
    /// Secondary text and marks.
    pub muted: Swatch,
    /// The current focus of attention.
    pub accent: Swatch,
    /// Success.
    pub ok: Swatch,
    /// Failure.
    pub bad: Swatch,
    /// The highlight behind words that the narration mentions.
    pub mark: &'static str,
    /// Members of a series: blue, green, orange, purple, sky, olive, grey, black (white on dark
    /// paper).
    pub series: [Swatch; 8],
}

impl Theme {
    /// Dark text on white paper.
    pub const LIGHT: Self = Self {
        name: "light",
        paper: "#ffffff",
        surface: "#f5f6f7",
        hair: "#dcdfe3",
        ink: Swatch::uniform("#14171c"),
        muted: Swatch::uniform("#5a616b"),
        accent: Swatch::uniform("#14171c"),
        ok: Swatch::uniform("#00734f"),
        bad: Swatch::with_text_colour("#d55e00", "#b03f00"),
        mark: "#f0e442",
        series: [
            Swatch::uniform("#0072b2").area("#005b8f"),
            Swatch::with_text_colour("#009e73", "#00704f"),
            Swatch::with_text_colour("#bd8200", "#805700").area("#e69f00"),
            Swatch::uniform("#99446f"),
            Swatch::with_text_colour("#4795c1", "#1d6d9e").area("#56b4e9"),
            Swatch::with_text_colour("#968e00", "#746e00"),
            Swatch::uniform("#5f646b").area("#9aa0a8"),
            Swatch::uniform("#1d1f21"),
        ],
    };

    /// Light text on near-black.
    pub const DARK: Self = Self {
        name: "dark",
        paper: "#14171c",
        surface: "#1c2026",
        hair: "#333942",
        ink: Swatch::uniform("#eceef0"),
        muted: Swatch::uniform("#a3a9b2"),
        accent: Swatch::uniform("#eceef0"),
        ok: Swatch::uniform("#4fd1a5"),
        bad: Swatch::with_text_colour("#f07b3f", "#ff9c6b"),
        mark: "#f0e442",
        series: [
            Swatch::uniform("#56a8e0"),
            Swatch::uniform("#2fc79a"),
            Swatch::uniform("#e6a817"),
            Swatch::uniform("#e3a1c6"),
            Swatch::uniform("#86cdf7"),
            Swatch::uniform("#998a5c"),
            Swatch::uniform("#a9aeb5"),
            Swatch::uniform("#e8e6e1"),
        ],
    };

    /// Black on white with stronger colours, for a room with the lights on: text at least 7:1,
    /// graphics at least 4.5:1.
    pub const PROJECTOR: Self = Self {
        name: "projector",
        paper: "#ffffff",
        surface: "#ffffff",
        hair: "#c4c8cd",
        ink: Swatch::uniform("#000000"),
        muted: Swatch::uniform("#454b54"),
        accent: Swatch::uniform("#000000"),
        ok: Swatch::uniform("#006546"),
        bad: Swatch::with_text_colour("#bd4b00", "#933600"),
        mark: "#f0e442",
        series: [
            Swatch::uniform("#005d91"),
            Swatch::with_text_colour("#008561", "#006449").area("#009e73"),
            Swatch::with_text_colour("#9c6c00", "#6e4c00").area("#e69f00"),
            Swatch::uniform("#8a3f68"),
            Swatch::with_text_colour("#3b7ba0", "#2c5d78").area("#56b4e9"),
            Swatch::with_text_colour("#7d7722", "#5e591a"),
            Swatch::uniform("#4b4f55").area("#9aa0a8"),
            Swatch::uniform("#000000"),
        ],
    };

    /// Every theme.
    pub const ALL: [&'static Self; 3] = [&Self::LIGHT, &Self::DARK, &Self::PROJECTOR];

    /// The colour of a shape in a tone.
    #[must_use]
    pub const fn graphic(&self, tone: Tone) -> &'static str {
        self.swatch(tone).graphic
    }

    /// The colour of text in a tone.
    #[must_use]
    pub const fn text(&self, tone: Tone) -> &'static str {
        self.swatch(tone).text
    }

    const fn swatch(&self, tone: Tone) -> Swatch {
        match tone {
            Tone::Ink => self.ink,
            Tone::Muted => self.muted,
            Tone::Hair => Swatch::uniform(self.hair),
            Tone::Accent => self.accent,
            Tone::Ok => self.ok,
            Tone::Bad => self.bad,
            Tone::Paper => Swatch::uniform(self.paper),
            Tone::Surface => Swatch::uniform(self.surface),
            Tone::Mark => Swatch::uniform(self.mark),
            Tone::Series(index) => self.series[index as usize % self.series.len()],
            Tone::Area(index) => {
                let of = self.series[index as usize % self.series.len()];
                Swatch::with_text_colour(of.area, of.text)
            }
        }
    }

    /// The colour of text in a tone. On a coloured area it is the paper's or the ink's colour
    /// instead, whichever is more legible.
    #[must_use]
    pub fn letters(&self, tone: Tone, on: Option<Tone>) -> &'static str {
        let Some(background) = on else {
            return self.text(tone);
        };
        let [background, ink, paper] = [self.graphic(background), self.ink.text, self.paper]
            .map(|colour| lightness(colour) + 0.05);
        // Use the darker of the two on a light area, and the lighter on a dark one.
        let is_light = background * background > ink * paper;
        if is_light == (ink < paper) {
            self.ink.text
        } else {
            self.paper
        }
    }
}

/// The approximate relative luminance of `#rrggbb`, from 0 to 1, which is accurate enough for
/// comparisons.
fn lightness(colour: &str) -> f32 {
    let part = |at: usize| {
        let part = colour
            .get(at..at + 2)
            .and_then(|part| u8::from_str_radix(part, 16).ok());
        let part = f32::from(part.unwrap_or(0)) / 255.0;
        // This cubic approximates the sRGB curve, and keeps the code for `powf` out of the page's
        // download.
        part * part * (0.72 + 0.28 * part)
    };
    0.2126 * part(1) + 0.7152 * part(3) + 0.0722 * part(5)
}

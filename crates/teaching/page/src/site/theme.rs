//! The light, dark and projector themes. The device's preference applies until the reader chooses.

use faultline_view::theme::Theme;

/// The reader's choice of theme.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub enum Choice {
    /// Follows the device's preference.
    #[default]
    Auto,
    /// Light.
    Light,
    /// Dark.
    Dark,
    /// For a lecture room: the strongest contrast, and larger letters.
    Projector,
}

impl Choice {
    /// The next choice when the button is pressed. The opposite of the device's theme comes first,
    /// so that the first press always makes a visible change.
    pub fn next(self, device_dark: bool) -> Self {
        match (self, device_dark) {
            (Self::Auto, true) | (Self::Dark, false) => Self::Light,
            (Self::Auto, false) | (Self::Light, true) => Self::Dark,
            (Self::Light, false) | (Self::Dark, true) => Self::Projector,
            (Self::Projector, _) => Self::Auto,
        }
    }

    /// The colours for the painter.
    pub fn theme(self, device_dark: bool) -> &'static Theme {
        match self {
            Self::Light => &Theme::LIGHT,
            Self::Dark => &Theme::DARK,
            Self::Projector => &Theme::PROJECTOR,
            Self::Auto if device_dark => &Theme::DARK,
            Self::Auto => &Theme::LIGHT,
        }
    }

    /// The name under which it is stored.
    pub fn name(self) -> &'static str {
        match self {
            Self::Auto => "automatic",
            Self::Light => "light",
            Self::Dark => "dark",
            Self::Projector => "projector",
        }
    }

    /// Parses a stored name.
    pub fn parse(name: &str) -> Option<Self> {
        let all = [Self::Auto, Self::Light, Self::Dark, Self::Projector];
        all.into_iter().find(|choice| choice.name() == name)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn four_presses_cycle_and_the_first_changes_the_theme() {
        for dark in [false, true] {
            let first = Choice::Auto.next(dark);
            assert_ne!(first.theme(dark), Choice::Auto.theme(dark));
            assert_eq!(first.next(dark).next(dark).next(dark), Choice::Auto);
            assert_eq!(Choice::parse(first.name()), Some(first));
        }
    }

    /// The style sheet repeats the painter's colours; this keeps them the same.
    #[test]
    fn the_style_sheet_has_the_painters_colours() {
        let css = include_str!("../../../../../static/page/base.css");
        let (light, rest) = css.split_once(":root[data-theme=\"dark\"]").unwrap();
        let (dark, projector) = rest.split_once(":root[data-theme=\"projector\"]").unwrap();
        for (theme, css) in [
            (&Theme::LIGHT, light),
            (&Theme::DARK, dark),
            (&Theme::PROJECTOR, projector),
        ] {
            for (role, colour) in [
                ("paper", theme.paper),
                ("surface", theme.surface),
                ("hair", theme.hair),
                ("ink", theme.ink.text),
                ("muted", theme.muted.text),
                ("ok", theme.ok.text),
                ("bad", theme.bad.text),
            ] {
                let line = format!("--{role}: {colour};");
                assert!(css.contains(&line), "{} lacks {line}", theme.name);
            }
        }
    }
}

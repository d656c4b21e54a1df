//! Reads the device's preferred theme, and applies a theme to the document.

use faultline_view::theme::Theme;

/// The storage key of the reader's choice of theme.
pub const KEY: &str = "faultline.theme";

/// Sets the theme on the document, where the style sheet reads it.
pub fn apply(theme: &Theme) {
    let root = super::dom::document().document_element();
    if let Some(root) = root {
        let _ = root.set_attribute("data-theme", theme.name);
    }
}

/// The media query for the device's dark mode, which also reports changes.
pub fn device() -> Option<web_sys::MediaQueryList> {
    super::dom::window()
        .match_media("(prefers-color-scheme: dark)")
        .ok()
        .flatten()
}

//! When presenter mode begins and ends.

/// The windows of a presentation.
#[derive(Clone, Copy, Debug, Default)]
pub struct Screens {
    /// The lesson's window fills the screen.
    pub is_full_screen: bool,
    /// A speaker's window is open.
    pub has_speaker: bool,
}

/// Something that may begin or end presenter mode.
#[derive(Clone, Copy, Debug)]
pub enum Request {
    /// The key or the button for it.
    Toggle,
    /// The Escape key, with nothing else to close.
    Escape,
    /// The browser entered full screen or left it.
    ScreenChanged,
}

impl Screens {
    /// Whether the lesson is presented after a request. Opening a speaker's window ends full
    /// screen, so with one open only an explicit toggle in full screen ends the presentation.
    pub fn is_presenting_after(self, request: Request, is_presenting: bool) -> bool {
        match request {
            Request::Toggle => !is_presenting || self.has_speaker && !self.is_full_screen,
            Request::Escape => is_presenting && self.has_speaker,
            Request::ScreenChanged => is_presenting && (self.is_full_screen || self.has_speaker),
        }
    }
}

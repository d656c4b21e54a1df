//! The opening step's stage as one picture.

use faultline_compiler::screens::{SCREENS, Screen};
use faultline_session::Session;
use faultline_view::View;
use faultline_view::arrangement::{Shown, has_room_for_both};
use faultline_view::display::{DisplayList, Point, Size};
use faultline_view::mechanism::{CONTROLS, Focus};

use super::Opening;

/// The stage sizes for wide stills. Layout depends on size, so there are several, and the page
/// stretches the nearest. They match windows of 1366x680, 1440x800, 1920x950, 1350x940, 1024x700
/// and 820x1100.
pub const WIDE: &[Size] = &[
    Size::new(1278.0, 406.0),
    Size::new(1345.0, 522.0),
    Size::new(1642.0, 582.0),
    Size::new(1262.0, 666.0),
    Size::new(936.0, 426.0),
    Size::new(732.0, 826.0),
];
/// The stages on phones of 390x720 or less, 390x750 and 412x823.
pub const NARROW: &[Size] = &[
    Size::new(358.0, 340.0),
    Size::new(358.0, 370.0),
    Size::new(380.0, 443.0),
];

/// The view that the page shows on a stage of this size.
pub fn shown(
    opening: &Opening,
    session: &Session,
    view: &View,
    size: Size,
    is_leading_in: bool,
) -> Shown {
    if opening.lesson.diagnosis.is_some() || !view.has_results() {
        return Shown::Mechanism;
    }
    let staging = session.staging();
    staging.shown(
        has_room_for_both(size),
        is_leading_in && staging.view != Shown::Result,
    )
}

/// The parts of the stage to highlight and to hide. In an incident lesson the learner must diagnose
/// an outage, so the controls and network cuts, which could give its cause away, are hidden.
pub fn focus(opening: &Opening, session: &Session) -> Focus {
    let mut focus = session.focus();
    if opening.lesson.diagnosis.is_some() {
        focus.hidden.extend([CONTROLS, "cuts"].map(String::from));
    } else {
        focus.hint = "Click a node or message. Drag to partition the network.";
    }
    focus
}

pub fn paint(
    session: &Session,
    views: &[View],
    size: Size,
    shown: Shown,
    focus: &Focus,
) -> DisplayList {
    let screen = Screen {
        widths: (size.width, size.width),
        height: size.height,
        workspace: None,
        ..SCREENS[0]
    };
    let mut list = DisplayList::new();
    for canvas in screen.paint_focused(session, views, shown, focus) {
        list.add_list(
            &canvas.list,
            Point::new(canvas.rect.x, canvas.rect.y),
            1.0,
            0.0,
        );
    }
    list
}

//! Paints a step as the page does, with its slider at the lesson's value and at both ends, and finds
//! missing charts and illegible text.
//!
//! `FAILING_PICTURES` names a folder, by its absolute path, for the faulty pictures as SVG files.

use std::path::PathBuf;
use std::{env, fs};

use faultline_compiler::offered_slider;
use faultline_compiler::screens::{Canvas, SLIDER_SCREENS, Screen};
use faultline_page::intent::Intent;
use faultline_page::playback::HasPlayback as _;
use faultline_view::svg::{self, Description};
use faultline_view::theme::Theme;
use faultline_view::{View, legibility};

use super::{COURSE, FILES, Tab};

/// The address of every step that has a slider, and whose run needs Python or does not.
pub fn steps_with_sliders(needs_python: bool) -> Vec<String> {
    let mut addresses = Vec::new();
    for lesson in &COURSE.lessons {
        for (index, step) in lesson.steps.iter().enumerate() {
            let has_slider = offered_slider(&FILES, lesson, index).is_some();
            if has_slider && lesson.moment(index).code.is_empty() != needs_python {
                addresses.push(format!("#/{}?step={}", lesson.slug, step.id));
            }
        }
    }
    addresses
}

/// Everything that is missing or illegible at a step, wherever its slider is.
pub fn step_faults(address: &str) -> Vec<String> {
    let mut tab = Tab::paused(address);
    let mut faults = stage_faults(&tab, &SLIDER_SCREENS, address);
    let control = tab.state.step_control().expect(address);
    let stops = control.track.stops();
    for end in [stops[0], stops[stops.len() - 1]] {
        if end != control.original {
            tab.send(control.slide(end)).send(Intent::Release).rest();
            let place = format!("{address} at {end}");
            assert!(tab.state.has_moved_slider(), "{place}: nothing moved");
            faults.extend(stage_faults(&tab, &SLIDER_SCREENS, &place));
        }
    }
    faults
}

/// The faults of the view that a step shows on each of these screens.
pub fn stage_faults(tab: &Tab, screens: &[Screen], place: &str) -> Vec<String> {
    let mut faults = Vec::new();
    for screen in screens {
        for canvas in paint(tab, screen) {
            let mut found = legibility::faults(&canvas.list, canvas.size);
            if canvas.name != "mechanism" {
                found.extend(legibility::missing_chart(&canvas.list));
            }
            if !found.is_empty() {
                let name = format!("{place}, {}, {}", screen.name, canvas.name);
                save(&name, &canvas);
                faults.push(format!("{name}: {}", found.join("; ")));
            }
        }
    }
    faults
}

fn paint(tab: &Tab, screen: &Screen) -> Vec<Canvas> {
    let (session, playback) = (tab.session(), tab.state.playback());
    let view = |pane: usize| {
        let at_cursor = playback.mechanism(pane);
        View {
            cluster: at_cursor.cluster.clone(),
            mechanism: at_cursor.mechanism.clone(),
            ..View::clone(&playback.results(pane))
        }
    };
    let views: Vec<View> = (0..session.pane_count()).map(view).collect();
    let shown = screen.choices(session)[0];
    screen.paint_focused(session, &views, shown, playback.focus())
}

fn save(name: &str, canvas: &Canvas) {
    if let Some(folder) = env::var_os("FAILING_PICTURES") {
        let description = Description::default();
        let picture = svg::write(&canvas.list, canvas.size, &Theme::LIGHT, description);
        let name = name.replace(|letter: char| !letter.is_alphanumeric(), "-");
        fs::create_dir_all(&folder).unwrap();
        fs::write(PathBuf::from(folder).join(name + ".svg"), picture).unwrap();
    }
}

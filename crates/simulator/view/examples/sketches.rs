//! Writes lesson-style pictures as SVG, at desktop and phone sizes.
//! `cargo run -p faultline-view --example sketches -- target`

use std::path::PathBuf;

use faultline_view::display::{DisplayList, Size};
use faultline_view::theme::Theme;
use faultline_view::{Panel, paint, svg};

#[path = "../tests/it/common/sketches.rs"]
mod sketches;

fn main() -> std::io::Result<()> {
    let folder = PathBuf::from(std::env::args().nth(1).unwrap_or("target".into()));
    let mut list = DisplayList::new();
    for (name, picture) in sketches::all() {
        let panel = Panel::from(picture);
        for (device, size) in [
            ("desk", Size::new(1_352.0, 600.0)),
            ("phone", Size::new(358.0, 560.0)),
        ] {
            paint::paint_untitled(&panel, size, &mut list);
            let picture = svg::write(&list, size, &Theme::LIGHT, svg::Description::default());
            std::fs::write(folder.join(format!("{name}-{device}.svg")), picture)?;
        }
    }
    Ok(())
}

//! The table of the reader's recent designs, for systems that compare programs by their metrics. A
//! design here is a program with the metrics of its run.

use faultline_page::program::luck::VERDICT;
use faultline_run::designs::{Design, Designs};
use faultline_saved_work::Store as _;
use faultline_session::Session;
use faultline_systems::SystemInfo;
use faultline_systems::text::grouped;
use yew::Callback;

use super::CodeState;
use crate::app::el::{El, button_of, el};
use crate::app::storage::{self, Local};
use crate::workspace::player::Player;

/// The metric that is 0 if a design has not survived any of its simulations.
const CAPACITY: &str = "max_rate";

const OLDER: &str = "* Measured by an earlier version of the course. Load the design and run it \
     again to see its current results.";

/// A lesson's designs.
#[derive(Default)]
pub struct SavedDesigns {
    designs: Designs,
    /// For each design, whether another version of the site measured it.
    is_older: Vec<bool>,
}

/// Whether the system's runs pass or fail. Its tests then say more than a table of designs would.
pub fn is_judged(info: &SystemInfo) -> bool {
    info.compares.contains(&VERDICT)
}

fn key(player: &Player) -> String {
    let lesson = player.read(|session| session.lesson().map(|lesson| lesson.slug.clone()));
    format!("faultline.designs.{}", lesson.unwrap_or_default())
}

/// Whether this device has saved designs for the lesson. For a system whose runs pass or fail, only
/// an earlier release can have saved any.
pub fn any_saved(player: &Player) -> bool {
    Local.get(&key(player)).is_some()
}

/// The design of a run that has just been recorded, if it was the reader who asked for that run.
pub fn of_run(player: &Player, code_state: &CodeState, figures: Vec<f64>) -> Option<Design> {
    let code = player.read(|session| session.code().to_owned());
    let is_compared =
        !figures.is_empty() && (!is_judged(player.read(Session::system)) || any_saved(player));
    (code_state.take_attempt(&code) && is_compared).then_some(Design { code, figures })
}

/// The lesson's designs on this device, after adding a new one.
pub fn keep(player: &Player, new: Option<Design>) -> SavedDesigns {
    let key = key(player);
    let mut designs = storage::read(&key, Designs::from_text);
    let mut measured = storage::measured(&key);
    if let Some(design) = new {
        storage::report(measured.add_design(&mut designs, design));
        storage::write(&key, &designs.to_text());
    }
    let is_older = designs.0.iter().map(|design| !measured.has_design(design));
    SavedDesigns {
        is_older: is_older.collect(),
        designs,
    }
}

/// The recent designs, latest first, each with a button that restores it. Beneath them is `luck`,
/// the latest design's results over many seeds.
pub fn show(
    SavedDesigns { designs, is_older }: &SavedDesigns,
    luck: Option<El>,
    info: &SystemInfo,
    load: &Callback<String>,
) -> Option<El> {
    let best = designs.best();
    let head = info.compares.iter().map(|name| heading(info, name));
    let row = |(row_index, design): (usize, &Design)| {
        let is_best = best == Some(row_index);
        let cells = design.figures.iter().enumerate().map(|(index, figure)| {
            let mark = (is_best && index == 0).then(|| el("small").text(" best"));
            let star = if is_older[row_index] && index == 0 {
                "*"
            } else {
                ""
            };
            match info.compares.get(index) {
                Some(&CAPACITY) if *figure == 0.0 => el("td").class("fault").text("none survived"),
                _ => el("td").text(rounded(*figure) + star).child_some(mark),
            }
        });
        let code = design.code.clone();
        let back = button_of("plain", "Load").on_click(load.reform(move |_| code.clone()));
        el("tr")
            .class_if("design", is_best, "best")
            .children(cells)
            .child(el("td").child(back))
    };
    let rows: Vec<_> = designs.0.iter().enumerate().rev().map(row).collect();
    let note = is_older.contains(&true).then(|| {
        let columns = (info.compares.len() + 1).to_string();
        let cell = el("td").class("muted").set("colspan", columns).text(OLDER);
        el("tr").id("code-older").child(cell)
    });
    (!rows.is_empty() || luck.is_some()).then(|| {
        let caption = el("caption").text("Your recent designs");
        el("table")
            .class("designs")
            .id("code-designs")
            .child(caption)
            .child(el("thead").child(el("tr").children(head).child(el("td"))))
            .child(el("tbody").children(rows).child_some(note))
            .child_some(luck)
    })
}

pub fn rounded(figure: f64) -> String {
    if figure < 10.0 {
        format!("{figure:.1}").trim_end_matches(".0").to_owned()
    } else {
        grouped(figure.round() as u64)
    }
}

/// A metric's name as a heading: "max rate, requests/s".
fn heading(info: &SystemInfo, name: &str) -> El {
    let spec = info.metrics.iter().find(|spec| spec.describes(name));
    let (unit, help) = spec.map_or(("", ""), |spec| (spec.unit, spec.help));
    let label = name.replace('_', " ");
    let label = match unit {
        _ if unit.is_empty() || label.contains(unit) => label,
        unit => format!("{}, {unit}", label.trim_end_matches(" usd")),
    };
    el("th").set("scope", "col").set("title", help).text(label)
}

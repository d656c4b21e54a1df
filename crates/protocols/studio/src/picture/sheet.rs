//! A picture that can stand alone in a design review: the design, its results and its settings.

mod column;
mod settings;

use faultline_runtime::Lab;
use faultline_sim::{Span, Time};
use faultline_view::Tone;
use faultline_view::display::{DisplayList, Point, Size};
use faultline_view::mechanism::{self, Focus};
use faultline_view::svg::{self, Description};
use faultline_view::theme::Theme;

use super::{charts, layout, tags};
use crate::design::Design;
use crate::design::value::time_text;
use crate::explain::explain;
use crate::follow::command_sentence;
use crate::{Studio, results};
use column::{BODY, Column, FIGURE, HEADING, NAME, SMALL, TITLE};

const MARGIN: f32 = 32.0;
const GUTTER: f32 = 28.0;
/// The minimum width between the margins. A large design gets more.
const MIN_WIDTH: f32 = 1_036.0;
/// Room above and beneath the cards, for the notes that stand beside them.
const HEADROOM: f32 = 70.0;
const CHART: Size = Size::new(480.0, 210.0);
const RESULT_WIDTH: f32 = 115.0;
const SETTINGS_WIDTH: f32 = 320.0;
/// The most faults that are listed. Any further ones are only counted.
const FAULTS_MAX: usize = 12;

/// One or more runs of the studio at their cursors, each beneath the last.
pub struct Sheet {
    /// The shapes to draw.
    pub list: DisplayList,
    /// The size of the canvas that the shapes need.
    pub size: Size,
    title: String,
    description: String,
}

impl Sheet {
    /// Draws a sheet of runs. Each run comes with the name of its side of a comparison, which is
    /// shown if there are several.
    pub fn of(runs: &[(&str, &Lab)]) -> Self {
        let widths = runs
            .iter()
            .map(|(_, lab)| layout::full_detail_size(design_of(lab)).width);
        let mut page = Column::new(widths.fold(MIN_WIDTH, f32::max));
        let mut titles = Vec::new();
        for (side, lab) in runs {
            let title = match &design_of(lab).title {
                title if runs.len() > 1 && title != side => format!("{side}: {title}"),
                title => title.clone(),
            };
            page.skip(MARGIN);
            page.paragraph(&title, TITLE, Tone::Ink);
            page.paragraph(&conditions(lab), BODY, Tone::Muted);
            diagram(&mut page, lab);
            outcome(&mut page, lab);
            configuration(&mut page, design_of(lab));
            titles.push(title);
        }
        let mut list = DisplayList::new();
        list.add_list(&page.list, Point::new(MARGIN, 0.0), 1.0, 0.0);
        Self {
            list,
            size: Size::new(page.width + 2.0 * MARGIN, (page.height + MARGIN).ceil()),
            title: titles.join("; "),
            description: page.sentences.join(" "),
        }
    }

    /// The sheet as a file, with its text alternative.
    pub fn svg(&self, theme: &Theme) -> String {
        let description = Description {
            title: &self.title,
            description: &self.description,
        };
        svg::write(&self.list, self.size, theme, description)
    }
}

fn design_of(lab: &Lab) -> &Design {
    lab.scene::<Studio>().system.design()
}

/// A time to the millisecond.
fn format_time(at: Time) -> String {
    time_text(Span::from_millis(at.as_nanos() / 1_000_000))
}

/// The duration, seed and faults that are needed to repeat the run.
fn conditions(lab: &Lab) -> String {
    let mut commands = lab.commands();
    commands.retain(|command| command.at <= lab.now() && command.refused.is_none());
    let listed_commands = commands.iter().take(FAULTS_MAX);
    let mut faults: Vec<_> = listed_commands
        .map(|command| {
            let sentence = command_sentence(&command.text, lab.scene());
            format!(
                "At {}: {}",
                format_time(command.at),
                sentence.as_ref().unwrap_or(&command.text)
            )
        })
        .collect();
    if commands.len() > FAULTS_MAX {
        faults.push(format!("Not listed: {} more.", commands.len() - FAULTS_MAX));
    }
    let run = format!(
        "Simulated in Faultline for {} with seed {}",
        format_time(lab.now()),
        lab.seed()
    );
    if faults.is_empty() {
        format!("{run}, without injected faults.")
    } else {
        format!("{run}. {}", faults.join(" "))
    }
}

fn diagram(page: &mut Column, lab: &Lab) {
    let mut view = lab.view();
    let mut list = DisplayList::new();
    // In a still picture, a message in flight is only an unexplained dot.
    view.cluster.messages.clear();
    let size = Size::new(
        page.width,
        layout::full_detail_size(design_of(lab)).height + HEADROOM,
    );
    mechanism::paint(&view, size, &Focus::default(), &mut list);
    page.skip(8.0);
    page.picture(&list, size.height, view.mechanism.describe());
    let key = "Arrows point from caller to callee, and widen with traffic. Rates in the diagram cover the last whole second.";
    page.paragraph(key, SMALL, Tone::Muted);
    let design = design_of(lab);
    if (0..design.connections.len()).any(|index| tags::tag(design.link(index)).is_some()) {
        page.paragraph(tags::KEY, SMALL, Tone::Muted);
    }
}

fn section(page: &mut Column, heading: &str) {
    page.rule();
    page.paragraph(heading, HEADING, Tone::Ink);
    page.skip(6.0);
}

fn outcome(page: &mut Column, lab: &Lab) {
    section(page, "Results");
    page.paragraph(&explain(lab).text, BODY, Tone::Ink);
    let rows = results::rows(lab, None);
    let charts = charts(lab, None);
    page.grid(rows.len(), RESULT_WIDTH, &|index, cell| {
        let row = &rows[index];
        cell.paragraph(row.labels[0], SMALL, Tone::Muted);
        cell.paragraph(
            &row.value,
            FIGURE,
            if row.is_bad { Tone::Bad } else { Tone::Ink },
        );
    });
    page.grid(charts.len(), CHART.width, &|index, cell| {
        let mut list = DisplayList::new();
        charts[index].paint(Size::new(cell.width, CHART.height), &mut list);
        cell.picture(&list, CHART.height, charts[index].describe());
    });
}

fn configuration(page: &mut Column, design: &Design) {
    for (heading, items) in settings::sections(design) {
        section(page, heading);
        page.grid(items.len(), SETTINGS_WIDTH, &|index, cell| {
            cell.paragraph(&design.label(items[index]), NAME, Tone::Ink);
            cell.series(&settings::of(design, items[index]), SMALL, Tone::Muted);
        });
    }
}

//! The card beside a brief's board: the promises that the design must keep, and beneath them the
//! brief's terms, the scores or a part's settings.

use faultline_lesson::goals::{Line, Mark};
use faultline_page::brief::{BriefMessage, Panel, ScoreRow};
use faultline_page::goal::Author;
use faultline_page::studio::StudioMessage;
use faultline_session::exports::html::unbroken;
use faultline_session::sharing::Address;
use faultline_studio::design::Item;

use super::BriefView;
use crate::app::el::{El, button_of, el};
use crate::content::LessonEntry;
use crate::lesson_page::goal::card::sign;
use crate::lesson_page::studio::inspector::choices;

const SCORES_KEY: &str = "One design may not reach all three targets. \
    p99 is the tail latency: 1 successful request in 100 is slower. \
    Availability is the share of requests that succeed.";

impl BriefView<'_> {
    pub(super) fn card(&self) -> El {
        let active = self.active;
        let detail = self.editor.detail().unwrap_or_else(|| {
            let (name, content) = match active.panel() {
                Some(Panel::Scores | Panel::Win) => ("Scores", self.debrief()),
                None if active.is_solved() => (
                    "Scores and the brief",
                    el("div")
                        .child(self.scores())
                        .child_some(self.adjustable())
                        .child(self.terms())
                        .child(self.collapsed_task()),
                ),
                _ => (
                    "The brief",
                    self.terms()
                        .child_some(self.adjustable())
                        .child_some((!active.is_untouched()).then(|| self.collapsed_task())),
                ),
            };
            el("section")
                .id("brief-panel")
                .key(name)
                .set("aria-label", name)
                .set("tabindex", "0")
                .flag(
                    "data-open",
                    active.panel().is_some_and(Panel::covers_design),
                )
                .child(content)
                .into()
        });
        el("div")
            .class("studio-side")
            .child(self.promises())
            .child(detail)
    }

    /// The task, collapsed. It stays available beside a verdict because it may define a term.
    fn collapsed_task(&self) -> El {
        el("details")
            .child(el("summary").text("The task"))
            .child(self.task())
    }

    fn promises(&self) -> El {
        let lines = self.active.checklist();
        let line = |line: &Line| {
            let status = match line.mark {
                Mark::Met => "Kept",
                Mark::Holding => "Kept in this run",
                Mark::Missed => "Broken",
                _ if line.shows.is_empty() => "Not tested yet",
                _ => "Not tested since the last change",
            };
            el("li")
                .set("data-mark", line.mark.name())
                .set("title", status)
                .child(sign(line.mark).set("aria-label", format!("{status}:")))
                .child(el("span").text(unbroken(&line.says)))
                .child(el("b").text(unbroken(&line.shows)))
        };
        let is_busy = self.active.progress().is_some();
        el("section")
            .id("promises")
            .flag("data-win", self.active.panel() == Some(Panel::Win))
            .set("aria-labelledby", "event")
            .set_some("aria-busy", is_busy.then_some("true"))
            .child(
                el("h2")
                    .id("event")
                    .text(unbroken(&self.active.checklist_heading())),
            )
            .child(el("ul").children(lines.iter().map(line)))
    }

    /// The traffic, what the test will do, and the facts that the learner needs.
    fn terms(&self) -> El {
        let background = self.background().map(|facts| facts.id("side-background"));
        self.conditions().child_some(background)
    }

    pub(super) fn conditions(&self) -> El {
        let brief = self.active.brief();
        el("div")
            .child_some(fact("Demand. ", &brief.terms().traffic))
            .child_some(fact("The test. ", &brief.announcement().join(" ")))
    }

    pub(super) fn background(&self) -> Option<El> {
        fact("Good to know. ", &self.active.goal().rules.join(" "))
    }

    /// Buttons for the parts and connections that may be changed, since the picture does not show
    /// which they are.
    fn adjustable(&self) -> Option<El> {
        let studio = self.active.studio();
        let items = studio.rules().adjustable(studio.design());
        let button = |item| {
            let label = match item {
                Item::Site => "Zones".to_owned(),
                _ => studio.design().label(item),
            };
            button_of("btn", label)
                .on_click(self.editor.sender.sends(StudioMessage::Select(Some(item))))
        };
        choices("You can change", items.into_iter().map(button).collect())
    }

    /// How somebody else's design differs from the starter.
    pub(super) fn changes(&self) -> Option<El> {
        let active = self.active;
        let brief = self.active.brief();
        (active.author() != Author::Learner).then(|| {
            let lines = active.studio().changes_from(brief.starter());
            el("p")
                .class("brief-changes")
                .child(el("b").text("What changed. "))
                .children(
                    lines
                        .into_iter()
                        .map(|line| el("span").text(unbroken(&line))),
                )
        })
    }

    fn debrief(&self) -> El {
        let active = self.active;
        let brief = self.active.brief();
        let lessons = brief
            .terms()
            .lessons
            .iter()
            .filter_map(|slug| LessonEntry::find(slug));

        el("div")
            .child_some(self.changes())
            .child(self.scores())
            .child_some(active.invitation().map(|text| el("p").text(text)))
            .child(el("p").id("scores-key").text(SCORES_KEY))
            .child_some(links("Learn more:", lessons.collect()))
    }

    fn scores(&self) -> El {
        let headings = ["Design", "Cost", "p99", "Availability"]
            .map(|name| el("th").set("scope", "col").text(name));
        let rows = self.active.scores().into_iter().map(|row| self.score(row));
        el("table")
            .id("brief-scores")
            .child(el("thead").child(el("tr").children(headings)))
            .child(el("tbody").children(rows))
    }

    fn score(&self, row: ScoreRow) -> El {
        let name = match row.index {
            Some(index) => button_of("", row.name)
                .set("title", "Bring this design back")
                .on_click(self.editor.sender.sends(BriefMessage::Restore(index))),
            None => el("span").text(row.name),
        };
        let figure = |(text, meets_par): (String, bool)| {
            el("td")
                .flag("data-par", meets_par)
                .text(text)
                .child_some(meets_par.then(|| el("span").class("said").text(", par or better")))
        };
        el("tr")
            .child(el("th").set("scope", "row").child(name))
            .children(row.figures.into_iter().zip(row.meets_par).map(figure))
    }
}

fn fact(name: &'static str, text: &str) -> Option<El> {
    (!text.is_empty()).then(|| {
        el("p")
            .child(el("b").text(name))
            .child(el("span").text(unbroken(text)))
    })
}

fn links(name: &'static str, lessons: Vec<LessonEntry>) -> Option<El> {
    let link = |LessonEntry(lesson)| {
        el("a")
            .set("href", Address::lesson(&lesson.slug).to_string())
            .text(lesson.title.as_str())
    };
    (!lessons.is_empty()).then(|| {
        el("p")
            .class("brief-links")
            .child(el("b").text(name))
            .children(lessons.into_iter().map(link))
    })
}

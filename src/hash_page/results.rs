//! The two hashes side by side, the scoreboard and the verdict.

use faultline_hashes::key_file::KEY_CHARS_MAX;
use faultline_hashes::{Action, Figure, Results, SCORE_COLUMNS, Tab};
use faultline_systems::text::{capitalised, grouped};
use faultline_view::theme::Theme;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::pictures;
use super::screen::{Modal, Msg, Screen};
use crate::app::el::{El, button_of, el};
use crate::lesson_page::control::select;

const ABOUT_SPREAD: &str = "The hash places the keys (dots), and the arcs of each node (server).";
const ABOUT_COLLISIONS: &str =
    "Keys collide when they have the same hash. They then share a node, however many you add.";
const ABOUT_AVALANCHE: &str = "Flip one bit of a key (row). A bit of the hash (column) flips ";

impl Screen {
    pub(super) fn results(&self, theme: &'static Theme) -> El {
        let tabs = el("div")
            .class("tabs")
            .set("role", "group")
            .set("aria-label", "View")
            .children(Tab::ALL.map(|tab| self.tab(tab)));
        el("section")
            .class("hash-results")
            .set("aria-label", "Results")
            .child(el("div").class("hash-bar").child(tabs).child(self.rivals()))
            .child(self.introduction())
            .child(
                el("div")
                    .class("hash-sides")
                    .children([0, 1].map(|row| self.side(row, theme))),
            )
    }

    fn tab(&self, tab: Tab) -> El {
        let mark = el("span").class("hash-mark");
        let mark = match self.playground.rows()[0].passes(tab) {
            Some(true) => mark
                .set("role", "img")
                .set("aria-label", "passes")
                .text("\u{2713}"),
            Some(false) => mark
                .class("hash-mark fault")
                .set("role", "img")
                .set("aria-label", "fails")
                .text("\u{2717}"),
            None => mark,
        };
        button_of("tab", tab.title())
            .id(format!("hash-tab-{}", tab.name()))
            .state("aria-pressed", tab == self.playground.setup().tab)
            .on_click(self.link.callback(move |_| Msg::Act(Action::Show(tab))))
            .child_some(Tab::TESTS.contains(&tab).then_some(mark))
    }

    fn rivals(&self) -> El {
        let rivals = self.playground.rivals();
        let chosen = rivals
            .iter()
            .position(|rival| *rival == self.playground.setup().other);
        let options: Vec<El> = rivals
            .iter()
            .map(|rival| el("option").text(self.playground.name(rival)))
            .collect();
        let on_pick = self
            .link
            .callback(move |index: usize| Msg::Act(Action::CompareWith(rivals[index].clone())));
        el("label")
            .child(el("span").class("muted").text("Compare with"))
            .child(select(
                el("select").id("hash-other"),
                options,
                chosen.unwrap_or_default(),
                on_pick,
            ))
    }

    /// The line above both sides of a tab: an explanation, or the tab's input field.
    fn introduction(&self) -> El {
        let line = el("p").class("hash-introduction");
        let swatch = |class, label| el("span").class(class).text(label);
        match self.playground.setup().tab {
            Tab::Spread => line.text(format!(
                "{ABOUT_SPREAD} {}.",
                capitalised(&self.playground.last_change())
            )),
            Tab::Collisions => line.text(ABOUT_COLLISIONS),
            Tab::Avalanche => line
                .text(ABOUT_AVALANCHE)
                .child(swatch("hash-swatch", "half of the time (ideal), "))
                .child(swatch("hash-swatch rarely", "too rarely, or "))
                .child(swatch("hash-swatch often", "too often.")),
            Tab::OneKey => {
                let field = el("input")
                    .id("hash-key")
                    .class("field")
                    .set("autocomplete", "off")
                    .set("autocapitalize", "off")
                    .set("spellcheck", "false")
                    .value(self.playground.setup().key.clone())
                    .on_input(self.link.callback(|event: InputEvent| {
                        Msg::Act(Action::LookUp(
                            event.target_unchecked_into::<HtmlInputElement>().value(),
                        ))
                    }));
                let is_full = self.playground.setup().key.chars().count() == KEY_CHARS_MAX;
                let limit = is_full.then(|| {
                    let limit_text = grouped(KEY_CHARS_MAX as u64);
                    (el("span").set("role", "status")).text(format!(
                        " A key has at most {limit_text} characters; any more are left out."
                    ))
                });
                line.child(el("label").text("Key ").child(field))
                    .child_some(limit)
            }
        }
    }

    fn side(&self, row: usize, theme: &'static Theme) -> El {
        let playground = &self.playground;
        let results = &self.playground.rows()[row];
        let detail = if row == 0 {
            el("span").class("muted").text(
                playground
                    .version(&playground.setup().code)
                    .unwrap_or_default(),
            )
        } else {
            button_of("plain", "See its code")
                .id("hash-other-code")
                .on_click(self.link.callback(|_| Msg::Open(Some(Modal::OtherCode))))
        };
        let body = match playground.obstacle(results) {
            Some(_) if row == 0 && results.error(Tab::Spread).is_some() => {
                Err("No results. The error is beneath your program.".to_owned())
            }
            Some(obstacle) => Err(obstacle),
            None => {
                pictures::of(playground, row, theme).ok_or_else(|| "Hashing\u{2026}".to_owned())
            }
        };
        el("div")
            .class("hash-side")
            .id(["hash-yours", "hash-theirs"][row])
            .child(
                el("header")
                    .child(el("h2").text(playground.title(row)))
                    .child(detail),
            )
            .child(body.unwrap_or_else(|message| el("p").class("hash-blank").text(message)))
    }

    pub(super) fn scoreboard(&self) -> El {
        let cell = |score: Option<Figure>| match score {
            Some(Figure {
                value,
                remark,
                is_bad: true,
            }) => el("td")
                .class("fault")
                .text(value)
                .child(el("small").text(remark))
                .child(el("span").class("said").text(", worse than chance")),
            Some(score) => el("td").text(score.value),
            None => el("td").class("muted").text("\u{2013}"),
        };
        let row = |(index, results): (usize, &Results)| {
            el("tr")
                .child(
                    el("th")
                        .set("scope", "row")
                        .text(self.playground.title(index)),
                )
                .children(self.playground.scores(results).map(cell))
        };
        let headings = ["hash"]
            .into_iter()
            .chain(SCORE_COLUMNS)
            .map(|heading| el("th").set("scope", "col").text(heading));
        el("table")
            .id("hash-scores")
            .set("aria-label", "Scores")
            .child(el("thead").child(el("tr").children(headings)))
            .child(el("tbody").children(self.playground.rows().iter().enumerate().map(row)))
    }

    pub(super) fn sentence(&self) -> El {
        let verdict = self.playground.sentence().unwrap_or_default();
        let [before, finding, after] = verdict.parts;
        let finding = (!finding.is_empty()).then(|| el("mark").text(finding));
        let sentence = el("p")
            .id("hash-sentence")
            .text(before)
            .child_some(finding)
            .text(after);
        let hint = verdict.hint.filter(|_| self.shows_hint).map(|hint| {
            let code = &self.playground.setup().code;
            let has_h = code
                .split(|character: char| !character.is_alphanumeric())
                .any(|word| word == "h");
            let hint = if has_h {
                hint.to_owned()
            } else {
                format!("Keep your number in a variable `h`, and end with `return h`. {hint}")
            };
            let parts = hint.split('`').zip(["span", "code"].into_iter().cycle());
            el("p")
                .id("hash-hint")
                .children(parts.map(|(part, tag)| el(tag).text(part.to_owned())))
        });
        let toggle = verdict.hint.map(|_| {
            button_of(
                "btn",
                if self.shows_hint {
                    "Hide the hint"
                } else {
                    "Hint"
                },
            )
            .id("hash-hint-toggle")
            .on_click(self.link.callback(|_| Msg::ToggleHint))
        });
        let next_failure = self.playground.next_failure().map(|tab| {
            button_of("btn", format!("See {}", tab.title()))
                .on_click(self.link.callback(move |_| Msg::Act(Action::Show(tab))))
        });
        el("section")
            .class("hash-verdict")
            .set("aria-label", "Verdict")
            .child(
                el("div")
                    .set("role", "status")
                    .child(sentence)
                    .child_some(hint),
            )
            .child_some(toggle.or(next_failure))
    }
}

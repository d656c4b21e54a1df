//! The panel beside a sweep's chart: the values at the slider, the progress, and buttons to share
//! or save the chart.

use yew::prelude::*;

use super::figure::{Figure, Msg};
use crate::app::el::{El, button_of, el};
use crate::workspace::code::wire::{AWAITS_BUILD, Loading};

const INSTRUCTIONS: &str =
    "Drag the slider to read off the values, or choose a point to open its run.";

impl Figure {
    pub(super) fn panel(&self, ctx: &Context<Self>) -> El {
        let curves = &self.curves;
        let heading = el("p")
            .class("sweep-at")
            .child(el("span").text(curves.x_label()))
            .child(el("b").text(curves.stops()[self.selected].label.clone()));
        let lines = curves.titles().into_iter().enumerate();
        let lines = lines.map(|(line, title)| el("li").child(self.value(ctx, line, title)));
        let link = self.link.clone().map(|link| {
            el("input")
                .class("field")
                .flag("readonly", true)
                .set("aria-label", "Link to this chart")
                .value(link)
        });
        el("div")
            .class("sweep-panel")
            .child(heading)
            .child(el("ul").class("sweep-values").children(lines))
            .child(self.progress(ctx))
            .child(el("p").class("sweep-caption").text(curves.explanation()))
            .child(self.actions(ctx))
            .child(
                el("p")
                    .class("sweep-outcome")
                    .set("role", "status")
                    .text(self.outcome.clone().unwrap_or_default()),
            )
            .child_some(link)
    }

    /// A curve's value at the slider. It also lets keyboard users open that point's run.
    fn value(&self, ctx: &Context<Self>, line: usize, title: String) -> El {
        let curves = &self.curves;
        let stop = self.selected;
        let figure = curves
            .point(line, stop)
            .map(|point| curves.figure(point.mean));
        let warning = curves.warning_at(line, stop);
        let colour = ctx.props().theme.graphic(curves.tone(line));
        el("button")
            .set("type", "button")
            .set("title", "Open this run")
            .flag("disabled", figure.is_none() && warning.is_none())
            .on_click(ctx.link().callback(move |_| Msg::Open(line, stop)))
            .child(el("i").set("style", format!("background:{colour}")))
            .child(el("span").text(title))
            .child(el("b").text(figure.unwrap_or_default()))
            .child_some(warning.map(|text| el("small").class("fault").text(text)))
    }

    fn progress(&self, ctx: &Context<Self>) -> El {
        let curves = &self.curves;
        let pool = &self.pool;
        let total = curves.run_count();
        let done = total - curves.pending().count();
        let errors = pool.error.clone().into_iter().chain(curves.warning());
        let error = errors.reduce(|first, second| format!("{first} {second}"));
        let error = error.filter(|_| !pool.is_busy());
        // The status omits the running count, which would overwhelm a screen reader.
        let text = match error.clone() {
            Some(why) => why,
            None if pool.loading == Some(Loading::AwaitsBuild) => AWAITS_BUILD.to_owned(),
            None if pool.loading.is_some() => "Loading the Python engine\u{2026}".to_owned(),
            None if pool.is_busy() => format!("Simulating {total} runs\u{2026}"),
            None if done < total => format!("Stopped after {done} of {total} runs."),
            None if curves.is_flat() => {
                "In these runs, this parameter makes no difference to this metric.".to_owned()
            }
            None => INSTRUCTIONS.to_owned(),
        };
        let share = match pool.loading {
            Some(Loading::Downloading(share)) => share,
            _ => done as f64 / total as f64,
        };
        let bar = el("progress")
            .set("aria-label", "Progress of the sweep")
            .set("value", share.to_string());
        let button = button_of(
            "btn sweep-stop",
            if pool.is_busy() { "Stop" } else { "Continue" },
        )
        .on_click(ctx.link().callback(|_| Msg::StopOrContinue));
        el("div")
            .class("sweep-progress")
            .child(
                el("p")
                    .class_if("sweep-status", error.is_some(), "fault")
                    .set("role", "status")
                    .text(text),
            )
            .children([bar, button].into_iter().filter(|_| done < total))
    }

    fn actions(&self, ctx: &Context<Self>) -> El {
        let action = |name: &'static str, text: &'static str, msg: fn() -> Msg| {
            button_of("btn", text)
                .set("data-action", name)
                .on_click(ctx.link().callback(move |_| msg()))
        };
        let table = action("table", "Table", || Msg::Table).state("aria-pressed", self.shows_table);
        let actions = el("div").class("sweep-actions").child(table);
        match &ctx.props().on_edit {
            Some(on_edit) => actions.child(
                button_of("btn", "Change or share")
                    .set("data-action", "edit")
                    .on_click(on_edit.reform(|_| ())),
            ),
            None => actions.children([
                action("link", "Copy link", || Msg::Share),
                action("svg", "SVG", || Msg::SaveSvg).set("aria-label", "Save as SVG"),
                action("csv", "CSV", || Msg::SaveCsv).set("aria-label", "Save as CSV"),
            ]),
        }
    }
}

//! A followed request: the causes of its anomaly, and a waterfall of where its time went.

use faultline_page::studio::follow::{FollowIntent, Following};
use faultline_sim::Time;
use faultline_studio::follow::{Segment, Step, Subject, Waterfall, duration, moment};
use faultline_view::plural::pluralise;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::app::el::{El, button, el};
use crate::app::icon::Icon;

/// The most rows in the waterfall. Retries at several tiers multiply, and could fill thousands.
const ROWS_MAX: usize = 300;

/// The whole panel, with the steps at the cursor marked.
pub(super) fn panel(
    following: &Following,
    now: Time,
    shows_remedy: bool,
    send: Callback<FollowIntent>,
) -> Html {
    let report = following.report();
    let title = report.map_or("Follow a request", |report| &report.title);
    let close = button("follow-close", Icon::Cross, "Stop following")
        .class("btn quiet icon")
        .on_click(send.reform(|_| FollowIntent::Close));
    let heading = el("h2")
        .id("follow-title")
        .set("tabindex", "-1")
        .text(title.to_owned());
    let summary = following
        .refusal()
        .or(report.map(|report| &*report.summary));
    let summary = el("p")
        .id("follow-summary")
        .class_if("follow-summary", following.refusal().is_some(), "fault")
        .set("role", "status")
        .text(summary.unwrap_or("Replaying the run…").to_owned());
    let steps = report
        .map(|report| &report.causes)
        .filter(|steps| !steps.is_empty());
    el("section")
        .class("follow")
        .id("follow")
        .set("aria-labelledby", "follow-title")
        .child(el("header").child(heading).child(close))
        .child(chooser(following, &send))
        .child(summary)
        .child_some(steps.map(|steps| causes(steps, now, &send)))
        .child_some(
            report
                .and_then(|report| report.remedy.clone())
                .filter(|_| shows_remedy)
                .map(remedy),
        )
        .child_some(report.map(|report| waterfall(&report.waterfall, now, &send)))
        .into()
}

fn chooser(following: &Following, send: &Callback<FollowIntent>) -> El {
    let menu = following.menu();
    // Browsers ignore `selected` on an option that the user has picked, so the element is replaced.
    let options = menu
        .iter()
        .zip(0_u64..)
        .map(|(&(name, _, is_current), place)| {
            el("option")
                .number_key(2 * place + u64::from(is_current))
                .flag("selected", is_current)
                .text(name)
        });
    let list = el("select")
        .id("follow-category")
        .class("select")
        .set("aria-label", "What to follow")
        .children(options)
        .on_change(send.reform(move |event: Event| {
            let index = event
                .target_unchecked_into::<HtmlSelectElement>()
                .selected_index();
            FollowIntent::Choose(
                menu.get(index as usize)
                    .map_or(Subject::TYPICAL, |entry| entry.1),
            )
        }));
    let arrow = |id, name: &'static str, by| {
        let subject = following.neighbour(by);
        let send = send.clone();
        // A disabled button would lose the focus at the end of the list.
        button(id, Icon::Up, name)
            .class("btn quiet icon")
            .state("aria-disabled", subject.is_none())
            .on_click(Callback::from(move |_| {
                if let Some(subject) = subject {
                    send.emit(FollowIntent::Choose(subject));
                }
            }))
    };
    let place = match following.subject() {
        Subject::Request(id) => Some(number_field(id.0, send)),
        Subject::Case(..) => following
            .position()
            .map(|position| el("span").id("follow-position").text(position)),
    };
    el("div")
        .class("follow-chooser")
        .child(list)
        .child(arrow("follow-previous", "Previous case", -1))
        .child_some(place)
        .child(arrow("follow-next", "Next case", 1))
}

fn number_field(number: u64, send: &Callback<FollowIntent>) -> El {
    el("input")
        .id("follow-number")
        .class("field")
        .set("type", "text")
        .set("inputmode", "numeric")
        .set("autocomplete", "off")
        .set("aria-label", "Request number")
        .value_until_edited("follow-number", number.to_string())
        .on_change(send.reform(|event: Event| {
            FollowIntent::Number(event.target_unchecked_into::<HtmlInputElement>().value())
        }))
}

/// A row that moves the cursor to its moment.
fn row(at: Time, now: Time, send: &Callback<FollowIntent>) -> El {
    el("button")
        .set("type", "button")
        .set_some("aria-current", (at == now).then_some("time"))
        .on_click(send.reform(move |_| FollowIntent::Seek(at)))
}

fn causes(steps: &[Step], now: Time, send: &Callback<FollowIntent>) -> El {
    let item = |step: &Step| {
        let hint = step.message.as_ref().map(|id| format!("Message {id}"));
        let row = row(step.at, now, send)
            .set_some("title", hint)
            .child(el("small").text(moment(step.at)))
            .child(el("span").text(step.text.clone()));
        el("li").flag("data-fault", step.is_fault).child(row)
    };
    el("div").child(el("h3").text("How it happened")).child(
        el("ol")
            .class("follow-causes")
            .children(steps.iter().map(item)),
    )
}

fn remedy(text: String) -> El {
    el("div")
        .id("follow-remedy")
        .child(el("h3").text("How to prevent it"))
        .child(el("p").text(text))
}

fn waterfall(waterfall: &Waterfall, now: Time, send: &Callback<FollowIntent>) -> El {
    let totals = waterfall.totals().into_iter().map(|(phase, span)| {
        el("li").set("data-phase", phase.label()).text(format!(
            "{} {}",
            phase.label(),
            duration(span)
        ))
    });
    let total_ns = waterfall.end().since(waterfall.began).as_nanos().max(1) as f64;
    let share = |time: Time| time.since(waterfall.began).as_nanos() as f64 / total_ns;
    let item = |segment: &Segment| {
        let hint = match &segment.message {
            Some(id) => format!("Message {id}, sent at {}", moment(segment.from)),
            None => format!("From {}", moment(segment.from)),
        };
        let label = el("span").text(segment.label.clone()).child_some(
            segment
                .note
                .as_ref()
                .map(|note| el("small").text(format!(" · {note}"))),
        );
        let length = (segment.to > segment.from).then(|| el("span").text(duration(segment.span())));
        let style = format!(
            "--from:{:.4};--to:{:.4};--depth:{}",
            share(segment.from),
            share(segment.to),
            segment.depth
        );
        el("li")
            .set("data-phase", segment.phase.label())
            .flag("data-aside", segment.depth > 0)
            .set("style", style)
            .child(
                row(segment.from, now, send)
                    .set("title", hint)
                    .child(label)
                    .child_some(length)
                    .child(el("i")),
            )
    };
    let segments = &waterfall.segments;
    let visible = segments
        .iter()
        .enumerate()
        .filter(|(index, segment)| *index < ROWS_MAX || segment.depth == 0);
    let rows: Vec<El> = visible.map(|(_, segment)| item(segment)).collect();
    let mut note = "Choose a step to see that moment.".to_owned();
    let has_asides = segments.iter().any(|segment| segment.depth > 0);
    if has_asides {
        note += " Indented steps add nothing to the client's wait.";
    }
    if rows.len() < segments.len() {
        note += &format!(
            " The list leaves out {}.",
            pluralise(segments.len() - rows.len(), "such step")
        );
    }
    let key = waterfall.latency.filter(|_| has_asides).map(|latency| {
        el("p").class("follow-note").text(format!(
            "The solid bars are the critical path, and add up to {}.",
            duration(latency)
        ))
    });
    el("div")
        .child(el("h3").text("Where the time went"))
        .child_some(key)
        .child(el("ul").class("follow-totals").children(totals))
        .child(el("ol").class("follow-waterfall").children(rows))
        .child(el("p").class("follow-note").text(note))
}

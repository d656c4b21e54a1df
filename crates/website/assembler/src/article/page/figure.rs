//! A figure of a run: its stills, and the controls that `static/article/figure.js` activates.

use faultline_lesson::Lesson;
use faultline_session::sharing::Address;
use faultline_view::display::Size;
use faultline_view::svg::escaped;
use serde_json::json;

use super::{ROOT, paths, prose};
use crate::article::parts::{Playback, RunFigure};
use crate::article::slider::Slider;

/// The number of steps on the player's time slider.
const SLIDER_STEPS: f64 = 200.0;

pub fn html(lesson: &Lesson, run_figure: &RunFigure) -> String {
    let Some(still) = &run_figure.still else {
        return String::new();
    };
    let id = &lesson.steps[run_figure.step].id;
    let Playback { from, until, speed } = still.playback;
    let at = still.figure.moment().as_secs_f64();
    let decimals: usize = if until - from < 2.0 { 2 } else { 1 };
    let settings = json!({
        "from": from, "at": at, "until": until, "speed": speed, "decimals": decimals,
        "needsEngine": still.needs_engine,
        "stops": still.slider.as_ref().map(|slider| &slider.stops),
    });
    let (link, link_text) = match still.figure.playground(None) {
        Some(link) => (link, "Open in playground"),
        None => (Address::of_step(&lesson.slug, id), "Open in the lesson"),
    };
    format!(
        "<figure id=\"figure-{}\" data-run=\"{}\"><div class=card>\n{}{}\
         <div class=bar><button type=button class=\"play scripted\" aria-label=Play></button>\
         <b class=clock>{at:.decimals$} s</b>\
         <input type=range class=\"time scripted\" aria-label=Time autocomplete=off max={SLIDER_STEPS} value={:.0}>\
         <a class=open href=\"{ROOT}{}\">{link_text}</a></div>\
         <p class=status role=status></p></div>{}</figure>\n",
        escaped(if run_figure.is_extra {
            "at-opening"
        } else {
            id
        }),
        escaped(&settings.to_string()),
        picture(&still.drawings, &still.description),
        still.slider.as_ref().map(slider).unwrap_or_default(),
        (SLIDER_STEPS * (at - from) / (until - from)).min(SLIDER_STEPS),
        escaped(&link),
        caption(&run_figure.plan.caption),
    )
}

/// A picture in both widths, of which the style sheet shows one.
pub fn picture(drawings: &[(String, Size); 2], description: &str) -> String {
    let mut html = format!(
        "<div class=picture role=img aria-label=\"{}\">",
        escaped(description)
    );
    for ((shapes, size), class) in drawings.iter().zip(["wide", "narrow"]) {
        let Size { width, height, .. } = size;
        html += &format!(
            "<svg class={class} width={width} height={height} viewBox=\"0 0 {width} {height}\" aria-hidden=true>{}</svg>\n",
            paths::compact(shapes)
        );
    }
    html + "</div>"
}

pub fn caption(words: &str) -> String {
    match words {
        "" => String::new(),
        words => format!("<figcaption>{}</figcaption>", prose::words(words)),
    }
}

fn slider(slider: &Slider) -> String {
    let label = escaped(&slider.label);
    let value_label = escaped(&slider.stops[slider.own].1);
    format!(
        "<div class=\"setting scripted\"><label>{label}<input type=range autocomplete=off \
         max={} value={} aria-valuetext=\"{value_label}\"></label><b aria-hidden=true>{value_label}</b>\
         <button type=button class=reset disabled>Reset</button></div>",
        slider.stops.len() - 1,
        slider.own,
    )
}

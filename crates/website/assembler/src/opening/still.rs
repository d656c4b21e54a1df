//! A still as JSON. `static/page/types.d.ts` describes its fields, whose texts are all HTML.

use faultline_compiler::screens::views;
use faultline_lesson::lead_in::{OpeningText, WATCH};
use faultline_lesson::{Lesson, Step};
use faultline_session::Session;
use faultline_session::exports::html;
use faultline_view::arrangement::{NARROW, Shown, has_room_for_both};
use faultline_view::display::{DisplayList, Size};
use faultline_view::paint::paint_untitled;
use faultline_view::picture::legend;
use faultline_view::svg::escaped;
use faultline_view::{View, sentences};
use serde_json::{Value, json};

use super::palette::Palette;
use super::{Opening, drawing};

/// The opening step's still. `None` if the step has another layout: an exercise, a sweep or a
/// lesson's end.
pub fn of(
    opening: &Opening,
    session: &Session,
    is_leading_in: bool,
    sizes: &[Size],
) -> Option<Value> {
    let lesson = &opening.lesson;
    let views = views(session);
    let step = lesson.steps.first()?;
    if lesson.is_coding_step(0) || step.shows_sweep || lesson.main_steps() < 2 {
        return None;
    }
    let question = match &*lesson.subtitle {
        "" => &lesson.title,
        _ => &lesson.subtitle,
    };
    let (heading, reserved) = if is_leading_in {
        (question, &step.event)
    } else {
        (&step.event, question)
    };
    let reserved = session.lead_in().map(|_| html::unbroken(reserved));
    let say = html::sentence(step);
    let interim = OpeningText::of(lesson)
        .filter(|_| is_leading_in)
        .map(|text| {
            if text.set_up.is_empty() {
                WATCH.to_owned()
            } else {
                html::marked(&text.set_up)
            }
        });
    let mut terms = lesson.terms.clone();
    terms.retain(|term| say.contains(&format!("\"term-{}\"", term.id())));
    let mut palette = Palette::default();
    let draw = |max_size: &Size| {
        stage(
            opening,
            session,
            &views,
            *max_size,
            is_leading_in,
            &mut palette,
        )
    };
    let stages: Vec<_> = sizes.iter().map(draw).collect();
    Some(json!({
        "slug": escaped(&lesson.slug),
        "system": escaped(&lesson.opening.system),
        "title": escaped(&lesson.title),
        "subtitle": escaped(&lesson.subtitle),
        "heading": escaped(&html::unbroken(heading)),
        "reservedHeading": escaped(&reserved.unwrap_or_default()),
        "say": say,
        "interim": interim,
        "definitions": html::definitions(&terms),
        "button": escaped(&step.action.label),
        "answers": Value::from_iter(step.options.iter().map(|option| escaped(option))),
        "slider": opening.slider.as_deref().map(escaped),
        "stepCount": lesson.main_steps(),
        "isIncident": lesson.diagnosis.is_some(),
        "hasResults": views[0].has_results(),
        "program": program(lesson, step, sizes[0].width < NARROW),
        "panes": Value::from_iter(views.iter().map(|view| escaped(&view.title))),
        "followed": session.followed_pane(),
        "stages": stages,
        "colours": palette.colours(),
    }))
}

/// As much of the program beside the stage as fits on a screen. A phone shows it only if the step
/// quotes it.
fn program(lesson: &Lesson, step: &Step, is_phone: bool) -> Option<Value> {
    const LINES_MAX: usize = 50;
    let code = &lesson.opening.code;
    let is_code = |words: &String| words.contains(['(', '=']) && code.contains(words);
    let is_quoted = step.marks().iter().any(is_code);
    let lines: Vec<_> = code.lines().take(LINES_MAX).map(escaped).collect();
    (lesson.shows_program_at(0) && (is_quoted || !is_phone))
        .then(|| json!({ "text": lines.join("\n"), "isQuoted": is_quoted }))
}

/// The picture and its legend. `max_size` is the size that the stage would have without an editor
/// or a legend.
fn stage(
    opening: &Opening,
    session: &Session,
    views: &[View],
    max_size: Size,
    is_leading_in: bool,
    palette: &mut Palette,
) -> Value {
    let is_phone = max_size.width < NARROW;
    let legend = legend(&views[0]);
    // The measures are those of `.program` and `.legend` in static/page.
    let mut size = max_size;
    if opening.lesson.shows_program_at(0) && !is_phone {
        if max_size.width > max_size.height {
            size.width = ((max_size.width + 44.0) * 0.645 - 40.0).round()
        } else {
            size.height -= 330.0
        }
    }
    if legend.is_some() && !is_phone {
        size.height -= 15.0;
    }
    let shown = drawing::shown(opening, session, &views[0], size, is_leading_in);
    let list = drawing::paint(
        session,
        views,
        size,
        shown,
        &drawing::focus(opening, session),
    );
    let legend = legend.map(|panel| {
        if shown == Shown::Mechanism {
            return String::new();
        }
        let size = Size::new(max_size.width, if is_phone { 38.0 } else { 22.0 });
        let mut list = DisplayList::new();
        paint_untitled(&panel, size, &mut list);
        palette.svg(&list, size)
    });
    let description = match shown {
        Shown::Result => views
            .iter()
            .flat_map(|view| sentences::view(view).into_iter().take(3))
            .collect(),
        _ => sentences::mechanism(&views[session.followed_pane()]),
    };
    json!({
        "width": size.width,
        "height": size.height,
        "shown": shown,
        "hasRoom": has_room_for_both(size),
        "picture": palette.svg(&list, size),
        "description": escaped(&description.join(" ")),
        "legend": legend,
    })
}

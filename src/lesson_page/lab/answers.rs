//! The answers to a lab's questions, as the objects that `static/live/lab/types.d.ts` describes.

use std::collections::BTreeMap;

use faultline_page::LessonState;
use faultline_page::lab::{ENDING, Failure, SentRun, Snapshot, Task, own_text};
use faultline_room::lab::{Outline, OutlineRow, Totals};
use js_sys::{Array, Date, Function, JSON, Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::Event;

use crate::app::{outline, results};
use crate::content::{LessonEntry, LessonRef, load_full_lesson};
use crate::lesson_page::remote;

const LOAD_FAILED: &str = "The lesson did not load. Check your connection.";

type Answer = Result<JsValue, String>;

pub async fn reply(question: Event) {
    let field = |name: &str| Reflect::get(&question, &name.into()).unwrap_or_default();
    let text = |name: &str| field(name).as_string().unwrap_or_default();
    let answer = match text("kind").as_str() {
        "outline" => outline_object(&text("lesson")).await,
        "csv" => csv(&text("totals")).await,
        "replay" => {
            let program = field("program").as_f64().map(|index| index as usize);
            replay(SentRun {
                link: text("link"),
                program,
            })
            .await
        }
        "run" => remote::read(run).unwrap_or_else(|| Err("No run is open.".to_owned())),
        _ => Ok(snapshot()),
    };
    let (callback, value) = match answer {
        Ok(value) => ("resolve", value),
        Err(why) => ("reject", js_sys::Error::new(&why).into()),
    };
    let _ = field(callback)
        .unchecked_into::<Function>()
        .call1(&JsValue::NULL, &value);
}

fn object(fields: &[(&str, JsValue)]) -> JsValue {
    let object = Object::new();
    for (name, value) in fields {
        let _ = Reflect::set(&object, &(*name).into(), value);
    }
    object.into()
}

fn snapshot() -> JsValue {
    let failure = |Failure { id, met, unmet }| {
        let unmet: Array = unmet.into_iter().map(JsValue::from).collect();
        object(&[
            ("id", id.into()),
            ("met", met.into()),
            ("unmet", unmet.into()),
        ])
    };
    let task = |task: Task| {
        object(&[
            ("isSolved", task.is_solved.into()),
            ("isShown", task.is_shown.into()),
            ("hints", task.hints.into()),
            ("failure", task.failure.map_or(JsValue::NULL, failure)),
        ])
    };
    let snapshot = remote::read(|page| {
        let result = results::goal(&page.lesson().slug, page.session().step_id());
        Snapshot::of(page, result.as_ref())
    });
    let snapshot = snapshot.unwrap_or_default();
    object(&[
        ("lesson", snapshot.lesson.into()),
        ("step", snapshot.step.into()),
        ("task", snapshot.task.map_or(JsValue::NULL, task)),
    ])
}

fn run(page: &LessonState) -> Answer {
    let run = SentRun::of(page).map_err(|why| why.to_string())?;
    let text: Array = own_text(page).into_iter().map(JsValue::from).collect();
    Ok(object(&[
        ("text", text.into()),
        ("link", run.link.into()),
        ("program", run.program.map_or(JsValue::NULL, JsValue::from)),
        ("isDesign", page.session().system().takes_design().into()),
    ]))
}

async fn course_lesson(slug: &str) -> Result<Option<LessonRef>, &'static str> {
    match LessonEntry::find(slug) {
        Some(entry) => load_full_lesson(entry.0)
            .await
            .map(Some)
            .map_err(|_| LOAD_FAILED),
        None => Ok(None),
    }
}

async fn replay(run: SentRun) -> Answer {
    let lesson = course_lesson(&run.slug().unwrap_or_default()).await?;
    let address = run.replay(lesson.as_ref().map(|lesson| &*lesson.0));
    Ok(address.map_err(|why| why.to_string())?.to_string().into())
}

async fn csv(totals: &str) -> Answer {
    let totals: Totals = serde_json::from_str(totals).map_err(|why| why.to_string())?;
    let mut outlines = BTreeMap::new();
    for slug in totals.lessons() {
        outlines.extend(lesson_outline(slug).await?.map(|outline| (slug, outline)));
    }
    let now = String::from(Date::new_0().to_iso_string());
    let seconds = now.split('.').next().unwrap_or_default();
    Ok(totals.csv(&outlines, &format!("{seconds}Z")).into())
}

async fn outline_object(slug: &str) -> Answer {
    let json = serde_json::to_string(&lesson_outline(slug).await?).expect("plain data");
    Ok(JSON::parse(&json).expect("serde writes JSON"))
}

/// A lesson's steps, its ending and its challenges; none if the course has no such lesson.
async fn lesson_outline(slug: &str) -> Result<Option<Outline>, &'static str> {
    let Some(LessonRef(lesson)) = course_lesson(slug).await? else {
        return Ok(None);
    };
    let outline = outline::load().await.map_err(|_| LOAD_FAILED)?;
    let goals = outline.lesson(slug).map_or(&[][..], |lesson| &lesson.goals);
    let mut rows = Vec::new();
    let mut add = |id: &str, number, kind, title: &str, is_optional| {
        rows.push(OutlineRow {
            id: id.to_owned(),
            number,
            kind,
            title: title.to_owned(),
            is_optional,
        });
    };
    let main_steps = lesson.main_steps();
    for (number, step) in (1..).zip(&lesson.steps) {
        let (kind, title) = match goals.iter().find(|goal| goal.id == step.id) {
            Some(goal) => ("goal", &goal.title),
            None if step.by_code => ("exercise", &step.event),
            None => ("step", &step.event),
        };
        add(&step.id, number, kind, title, number > main_steps);
        if number == main_steps {
            let title = if lesson.questions.is_empty() {
                "Recap"
            } else {
                "Check yourself"
            };
            add(ENDING, 0, "ending", title, false);
        }
    }
    for goal in goals {
        if lesson.steps.iter().all(|step| step.id != goal.id) {
            add(&goal.id, 0, "challenge", &goal.title, true);
        }
    }
    let title = lesson.title.clone();
    Ok(Some(Outline { title, rows }))
}

//! A lesson at a glance: its picture and three takeaways.

use faultline_lesson::Inline;
use faultline_page::recap::takeaways;
use faultline_view::theme::Theme;
use yew::prelude::*;

use crate::app::el::{El, el};
use crate::app::prose::inlines;
use crate::content::LessonRef;
use crate::course_page::loaded::use_loaded;
use crate::course_page::thumbnail::{ALL, thumbnail};

pub fn view(lesson: &LessonRef, theme: &'static Theme) -> El {
    let item = |text: &Vec<Inline>| el("li").child(inlines(text));
    let list = el("ol")
        .id("takeaways")
        .set("aria-label", "Takeaways")
        .children(takeaways(&lesson.0).iter().map(item));
    el("div")
        .class("at-a-glance")
        .child(html! { <Picture lesson={lesson.clone()} {theme} /> })
        .child(list)
}

#[derive(PartialEq, Properties)]
struct Props {
    lesson: LessonRef,
    theme: &'static Theme,
}

/// The lesson's thumbnail. Its box is rendered at once, so that nothing shifts when it has loaded.
#[component]
fn Picture(props: &Props) -> Html {
    let _ = use_loaded("thumbnails.bin", &ALL, true);
    thumbnail(&props.lesson.0.slug, props.theme).into()
}

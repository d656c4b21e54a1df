//! A lesson's thumbnail: its author's drawing, or else the picture of its cluster that the build
//! has painted.

use std::sync::OnceLock;

use faultline_lesson::thumbnail::Thumbnail;
use faultline_view::display::DisplayList;
use faultline_view::theme::Theme;
use web_sys::{Element, HtmlCanvasElement};
use yew::prelude::*;

use crate::app::el::{El, el};
use crate::workspace::canvas::Canvas;
use crate::workspace::watch::{ScreenWatch, SizeWatch};

/// The contents of `thumbnails.bin`: each lesson's slug and picture.
pub static ALL: OnceLock<Vec<(String, Thumbnail)>> = OnceLock::new();

/// A lesson's thumbnail, empty until the pictures have loaded. It needs no text alternative,
/// because the title is beside it.
pub fn thumbnail(slug: &str, theme: &'static Theme) -> El {
    let mut all = ALL.get().into_iter().flatten();
    let picture: Option<Html> =
        all.find(|(lesson, _)| lesson == slug)
            .map(|(_, picture)| match picture {
                Thumbnail::Svg(svg) => html! { <Drawing svg={svg.as_str()} /> },
                Thumbnail::Shapes(list) => html! { <Shapes {list} {theme} /> },
            });
    el("div").class("thumbnail").child_some(picture)
}

#[derive(PartialEq, Properties)]
struct DrawingProps {
    svg: &'static str,
}

/// Shows an author's SVG as an `img`, in which it can run no script and load nothing. Its `src` is
/// set only once it is on screen, because the browser builds a document for each such image, which
/// is slow, and ignores `loading="lazy"` for data URLs.
#[component]
fn Drawing(props: &DrawingProps) -> Html {
    let node = use_node_ref();
    let image = el("img").set("alt", "").node(&node);
    use_effect_with(props.svg, move |&svg| {
        let watch = node.cast::<Element>().and_then(|image| {
            let mut pending_svg = Some(svg);
            ScreenWatch::new(&image.parent_element()?, move |is_visible| {
                if let Some(svg) = pending_svg.take_if(|_| is_visible) {
                    let address =
                        format!("data:image/svg+xml,{}", js_sys::encode_uri_component(svg));
                    let _ = image.set_attribute("src", &address);
                }
            })
        });
        move || drop(watch)
    });
    image.into()
}

#[derive(PartialEq, Properties)]
struct Props {
    list: &'static DisplayList,
    theme: &'static Theme,
}

#[component]
fn Shapes(props: &Props) -> Html {
    let node = use_node_ref();
    let canvas = el("canvas").set("aria-hidden", "true").node(&node);
    use_effect_with((props.list, props.theme), move |&(list, theme)| {
        let watch = node.cast::<HtmlCanvasElement>().and_then(|element| {
            let mut canvas = Canvas::new(element.clone())?;
            let watch = SizeWatch::new(move || {
                canvas.fit();
                canvas.paint_fitted(list, theme);
            })?;
            watch.add(&element);
            Some(watch)
        });
        move || drop(watch)
    });
    canvas.into()
}

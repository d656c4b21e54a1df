//! A panel as a still picture: painted when the panel, the theme or the size changes, once it is
//! on screen.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_view::Panel;
use faultline_view::display::{DisplayList, Size};
use faultline_view::paint::paint_untitled;
use faultline_view::theme::Theme;
use web_sys::HtmlCanvasElement;
use yew::prelude::*;

use super::canvas::Canvas;
use super::watch::{ScreenWatch, SizeWatch};
use crate::app::el::el;

/// Something that lays itself out for a canvas.
pub trait Paintable: PartialEq + 'static {
    /// Empties the list, and fills it with the picture's shapes.
    fn paint(&self, size: Size, list: &mut DisplayList);
}

impl Paintable for Panel {
    fn paint(&self, size: Size, list: &mut DisplayList) {
        paint_untitled(self, size, list);
    }
}

/// Properties of a picture.
#[derive(PartialEq, Properties)]
pub struct Props<P: Paintable> {
    /// The picture.
    pub panel: Rc<P>,
    /// Its colours.
    pub theme: &'static Theme,
    /// Classes of the box that it fills.
    #[prop_or_default]
    pub class: &'static str,
    /// Height of the box in pixels; else the style sheet's.
    #[prop_or_default]
    pub height: Option<f32>,
    /// The picture's text alternative; empty if it is decorative.
    #[prop_or_default]
    pub label: AttrValue,
}

/// A canvas in a box.
#[component]
pub fn Still<P: Paintable = Panel>(props: &Props<P>) -> Html {
    let node = use_node_ref();
    let picture = use_mut_ref(|| Picture::new(Rc::clone(&props.panel), props.theme));
    {
        let node = node.clone();
        let picture = Rc::clone(&picture);
        use_effect_with((), move |()| {
            let element = node.cast::<HtmlCanvasElement>();
            let watches = element.map(|element| watch(&element, &picture));
            move || drop(watches)
        });
    }
    let inputs = (Rc::clone(&props.panel), props.theme);
    use_effect_with(inputs, move |(panel, theme)| {
        let mut picture = picture.borrow_mut();
        picture.panel = Rc::clone(panel);
        picture.theme = theme;
        picture.change(|picture| picture.due = true);
    });
    let canvas = if props.label.is_empty() {
        el("canvas").set("aria-hidden", "true")
    } else {
        el("canvas")
            .set("role", "img")
            .set("aria-label", props.label.clone())
    };
    let height = props
        .height
        .map(|height| format!("height:calc({height:.0}px * var(--picture-scale, 1))"));
    el("div")
        .class_if("picture", true, props.class)
        .set_some("style", height)
        .child(canvas.node(&node))
        .into()
}

/// A picture and the canvas that it is painted on.
struct Picture<P> {
    panel: Rc<P>,
    theme: &'static Theme,
    canvas: Option<Canvas>,
    list: DisplayList,
    /// Whether the browser last reported it as on screen.
    visible: bool,
    /// It needs repainting.
    due: bool,
    resized: bool,
}

impl<P: Paintable> Picture<P> {
    fn new(panel: Rc<P>, theme: &'static Theme) -> Self {
        Self {
            panel,
            theme,
            canvas: None,
            list: DisplayList::new(),
            visible: false,
            due: true,
            resized: true,
        }
    }

    /// Applies a change, and repaints if the picture is visible.
    fn change(&mut self, change: impl FnOnce(&mut Self)) {
        change(self);
        let Some(canvas) = self.canvas.as_mut().filter(|_| self.visible && self.due) else {
            return;
        };
        self.due = false;
        if std::mem::take(&mut self.resized) {
            canvas.fit();
        }
        self.panel.paint(canvas.size(), &mut self.list);
        canvas.paint(&self.list, self.theme);
    }
}

/// Paints on a canvas from now on: when its size changes, and when it comes on screen and is not
/// up to date.
fn watch<P: Paintable>(
    element: &HtmlCanvasElement,
    picture: &Rc<RefCell<Picture<P>>>,
) -> (Option<SizeWatch>, Option<ScreenWatch>) {
    picture.borrow_mut().canvas = Canvas::new(element.clone());
    let resized = Rc::clone(picture);
    let sizes = SizeWatch::new(move || {
        let resize = |picture: &mut Picture<P>| (picture.resized, picture.due) = (true, true);
        resized.borrow_mut().change(resize);
    });
    if let Some(sizes) = &sizes {
        sizes.add(element);
    }
    let observed = Rc::clone(picture);
    let screen = ScreenWatch::new(element, move |visible| {
        observed
            .borrow_mut()
            .change(|picture| picture.visible = visible);
    });
    if screen.is_none() {
        picture.borrow_mut().visible = true;
    }
    (sizes, screen)
}

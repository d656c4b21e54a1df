//! A builder for virtual DOM elements.
//!
//! Unlike `html!`, a builder can be passed on and extended, and it puts every text in an element of
//! its own, which keeps a translated page working. `html!` is still used to instantiate components.
//!
//! A browser that translates a page replaces its text nodes, which Yew can then no longer update,
//! so
//! `text` wraps each string in a `<bdi>` that is replaced when the string changes. `child_some` and
//! `children` always take one position, so later siblings keep their elements and focus.

use std::rc::Rc;

use yew::prelude::*;
use yew::virtual_dom::{Listener, VTag, VText};

use super::deferred;
use super::icon::{Icon, icon};

/// An element being built.
pub struct El(VTag);

/// Begins an element.
pub fn el(tag: &'static str) -> El {
    El(VTag::new(tag))
}

/// Begins a button that shows an icon, with `name` as its tooltip and accessible name.
pub fn button(id: &'static str, symbol: Icon, name: impl Into<AttrValue>) -> El {
    let name = name.into();
    el("button")
        .set("type", "button")
        .id(id)
        .set("aria-label", name.clone())
        .set("title", name)
        .child(icon(symbol))
}

/// Begins a button with a text label.
pub fn button_of(class: &'static str, label: impl Into<AttrValue>) -> El {
    let button = el("button").set("type", "button");
    let button = if class.is_empty() {
        button
    } else {
        button.class(class)
    };
    button.text(label)
}

/// A field for searching, with its name and an example.
pub fn search_field(id: &'static str, name: &'static str, example: &'static str) -> El {
    el("input")
        .class("field")
        .id(id)
        .set("type", "search")
        .set("placeholder", example)
        .set("aria-label", name)
        .set("autocomplete", "off")
        .set("spellcheck", "false")
}

/// An alert that explains why the reader's action was refused.
pub fn refused(why: AttrValue) -> El {
    el("p")
        .class("fault")
        .id("refused")
        .set("role", "alert")
        .text(why)
}

/// A text in an element of its own, which is replaced when the text changes.
///
/// A browser that translates the page replaces text nodes with its own elements. Yew could neither
/// update those nor insert before them, but it can still find whole elements.
pub fn text(text: impl Into<AttrValue>) -> Html {
    let text = text.into();
    if text.is_empty() {
        return Html::default();
    }
    let mut wrapper = VTag::new("bdi");
    wrapper.key = Some(text.to_string().into());
    wrapper.add_child(VText::new(text).into());
    wrapper.into()
}

impl El {
    /// Sets its classes.
    pub fn class(self, class: &'static str) -> Self {
        self.put("class", AttrValue::Static(class))
    }

    /// Sets its classes, and one more if a condition holds.
    pub fn class_if(self, class: &'static str, condition: bool, more: &'static str) -> Self {
        if condition {
            self.put("class", format!("{class} {more}").into())
        } else {
            self.class(class)
        }
    }

    /// Sets its id.
    pub fn id(self, id: impl Into<AttrValue>) -> Self {
        self.put("id", id.into())
    }

    /// Sets an attribute.
    pub fn set(self, name: &'static str, value: impl Into<AttrValue>) -> Self {
        self.put(name, value.into())
    }

    /// Sets an attribute if there is a value.
    pub fn set_some(self, name: &'static str, value: Option<impl Into<AttrValue>>) -> Self {
        match value {
            Some(value) => self.put(name, value.into()),
            None => self,
        }
    }

    /// Sets an attribute that says "true" or "false".
    pub fn state(self, name: &'static str, state: bool) -> Self {
        self.put(
            name,
            AttrValue::Static(if state { "true" } else { "false" }),
        )
    }

    /// Sets an attribute without a value if a condition holds.
    pub fn flag(self, name: &'static str, condition: bool) -> Self {
        if condition {
            self.put(name, AttrValue::Static(""))
        } else {
            self
        }
    }

    /// Whether a box or a radio button is checked.
    pub fn checked(mut self, checked: bool) -> Self {
        self.0.set_checked(checked);
        self
    }

    /// Sets a field's value.
    pub fn value(mut self, value: impl Into<AttrValue>) -> Self {
        self.0.set_value(Some(value.into()));
        self
    }

    /// Sets its Yew key, so that the element is reused when its siblings change.
    pub fn key(mut self, key: &'static str) -> Self {
        self.0.key = Some(key.into());
        self
    }

    /// Like [`El::key`], with a number as the key.
    pub fn number_key(mut self, key: u64) -> Self {
        self.0.key = Some(key.into());
        self
    }

    /// Binds a `NodeRef` to the DOM element.
    pub fn node(mut self, node: &NodeRef) -> Self {
        self.0.node_ref = node.clone();
        self
    }

    /// Calls back on a click.
    pub fn on_click(self, callback: Callback<MouseEvent>) -> Self {
        self.listen(Rc::new(yew::html::onclick::Wrapper::new(callback)))
    }

    /// Calls back on a finished change.
    pub fn on_change(self, callback: Callback<Event>) -> Self {
        self.listen(Rc::new(yew::html::onchange::Wrapper::new(callback)))
    }

    /// Calls back when a `details` element has opened or closed.
    pub fn on_toggle(self, callback: Callback<Event>) -> Self {
        self.listen(Rc::new(yew::html::ontoggle::Wrapper::new(callback)))
    }

    /// Calls back on every change.
    pub fn on_input(self, callback: Callback<InputEvent>) -> Self {
        self.listen(Rc::new(yew::html::oninput::Wrapper::new(callback)))
    }

    /// Calls back on a key, before the page's hot-keys see it.
    pub fn on_key_down(self, callback: Callback<KeyboardEvent>) -> Self {
        self.listen(Rc::new(yew::html::onkeydown::Wrapper::new(callback)))
    }

    /// Calls back when a key is let go.
    pub fn on_key_up(self, callback: Callback<KeyboardEvent>) -> Self {
        self.listen(Rc::new(yew::html::onkeyup::Wrapper::new(callback)))
    }

    /// Calls back when a pointer is pressed on it.
    pub fn on_pointer_down(self, callback: Callback<PointerEvent>) -> Self {
        self.listen(Rc::new(yew::html::onpointerdown::Wrapper::new(callback)))
    }

    /// Calls back when a pointer moves over the element, or anywhere while the element captures it.
    pub fn on_pointer_move(self, callback: Callback<PointerEvent>) -> Self {
        self.listen(Rc::new(yew::html::onpointermove::Wrapper::new(callback)))
    }

    /// Calls back when a pointer is let go.
    pub fn on_pointer_up(self, callback: Callback<PointerEvent>) -> Self {
        self.listen(Rc::new(yew::html::onpointerup::Wrapper::new(callback)))
    }

    /// Calls back when the browser takes a pointer over, as it does to scroll.
    pub fn on_pointer_cancel(self, callback: Callback<PointerEvent>) -> Self {
        self.listen(Rc::new(yew::html::onpointercancel::Wrapper::new(callback)))
    }

    /// Calls back when a form is sent.
    pub fn on_submit(self, callback: Callback<SubmitEvent>) -> Self {
        self.listen(Rc::new(yew::html::onsubmit::Wrapper::new(callback)))
    }

    /// Calls back when a dialog has closed.
    pub fn on_close(self, callback: Callback<Event>) -> Self {
        self.listen(Rc::new(yew::html::onclose::Wrapper::new(callback)))
    }

    /// Calls back when a pointer has left it.
    pub fn on_pointer_leave(self, callback: Callback<PointerEvent>) -> Self {
        self.listen(Rc::new(yew::html::onpointerleave::Wrapper::new(callback)))
    }

    /// Calls back just after it gets the focus.
    pub fn on_focus(self, callback: Callback<FocusEvent>) -> Self {
        let listener = yew::html::onfocus::Wrapper::new(deferred::callback(callback));
        self.listen(Rc::new(listener))
    }

    /// Calls back just after it loses the focus.
    pub fn on_blur(self, callback: Callback<FocusEvent>) -> Self {
        let listener = yew::html::onblur::Wrapper::new(deferred::callback(callback));
        self.listen(Rc::new(listener))
    }

    /// Adds a text.
    pub fn text(self, content: impl Into<AttrValue>) -> Self {
        // An `option` may contain only text, so its text gets no wrapper element.
        let content = match self.0.tag() {
            "option" => VText::new(content.into()).into(),
            _ => text(content),
        };
        self.add(content)
    }

    /// Adds a child.
    pub fn child(self, child: impl Into<Html>) -> Self {
        self.add(child.into())
    }

    /// Adds a child, or an empty placeholder if there is none. The placeholder keeps later siblings
    /// at the same index, so that Yew reuses their elements and they keep the focus.
    pub fn child_some(self, child: Option<impl Into<Html>>) -> Self {
        self.add(child.map_or_else(Html::default, Into::into))
    }

    /// Adds children as one list, so that what follows keeps its place however many there are.
    pub fn children<H: Into<Html>>(self, children: impl IntoIterator<Item = H>) -> Self {
        self.add(children.into_iter().map(Into::into).collect())
    }

    fn put(mut self, name: &'static str, value: AttrValue) -> Self {
        self.0.add_attribute(name, value);
        self
    }

    fn listen(mut self, listener: Rc<dyn Listener>) -> Self {
        self.0.add_listener(listener);
        self
    }

    fn add(mut self, child: Html) -> Self {
        self.0.add_child(child);
        self
    }
}

impl From<El> for Html {
    fn from(element: El) -> Self {
        element.0.into()
    }
}

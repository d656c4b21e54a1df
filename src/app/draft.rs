//! Preserves text that the reader has typed into a field but not yet confirmed.
//!
//! Yew resets a field's value on every render, which would erase the text during playback.

use std::cell::RefCell;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::el::El;

thread_local! {
    /// The field that is being typed in, with its name. It is global because the document has only
    /// one focus.
    static EDITED: RefCell<Option<(AttrValue, HtmlInputElement)>> = const { RefCell::new(None) };
}

impl El {
    /// Sets a text field's value, except while the reader is typing in it. `name` distinguishes it
    /// from the page's other fields.
    pub fn value_until_edited(
        self,
        name: impl Into<AttrValue>,
        value: impl Into<AttrValue>,
    ) -> Self {
        let name = name.into();
        let draft = EDITED.with_borrow(|edited| {
            let (edited_name, field) = edited.as_ref()?;
            (*edited_name == name && field.is_connected()).then(|| field.value())
        });
        let begin = move |event: InputEvent| {
            EDITED.set(Some((name.clone(), event.target_unchecked_into())));
        };
        self.value(draft.map_or_else(|| value.into(), AttrValue::from))
            .on_input(Callback::from(begin))
            .on_change(Callback::from(|_| EDITED.set(None)))
            .on_blur(Callback::from(|_| EDITED.set(None)))
    }
}

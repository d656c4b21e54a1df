//! Where sweeps appear on a lesson's page: on the stage at some steps, and in *Plot a sweep*.

use std::rc::Rc;

use faultline_page::Message;
use faultline_page::state::{Modal, Placement};
use yew::prelude::*;

use super::remote::StateReader;
use super::view::PageView;
use crate::app::el::{El, button_of};
use crate::app::part::Part;
use crate::sweep::Sweeps;

impl PageView<'_> {
    pub(super) fn sweep(&self) -> Html {
        let workspace = self.workspace.clone();
        let is_embedded = self.state.content().placement() == Placement::Embedded;
        let handover = Rc::clone(&self.site.handover);
        let staged_chart = self.component.staged_chart.clone();
        let on_edit = (!is_embedded).then(|| self.opens_what_if());
        let content = Callback::from(move |sweeps: &'static Sweeps| {
            (sweeps.step)(
                &workspace,
                Rc::clone(&handover),
                staged_chart.clone(),
                on_edit.clone(),
            )
        });
        html! { <Part<Sweeps> {content} /> }
    }

    pub(super) fn what_if(&self) -> Html {
        let workspace = self.workspace.clone();
        let handover = Rc::clone(&self.site.handover);
        let Ok(lesson) = &self.component.lesson else {
            return Html::default();
        };
        let state = StateReader::new(&lesson.state);
        let is_of_step = self.state.shows_sweep();
        let content = Callback::from(move |sweeps: &'static Sweeps| {
            (sweeps.what_if)(&workspace, state.clone(), Rc::clone(&handover), is_of_step)
        });
        html! { <Part<Sweeps> {content} /> }
    }

    pub(super) fn what_if_button(&self, class: &'static str) -> El {
        button_of(class, "Plot a sweep")
            .id("what-if")
            .set("title", "Plot any metric against any parameter")
            .on_click(self.opens_what_if())
    }

    fn opens_what_if<E>(&self) -> Callback<E> {
        self.link
            .callback(|_| Message::ShowModal(Some(Modal::WhatIf)))
    }
}

//! The frames of the dialogs over the page.

use faultline_page::Message;
use faultline_page::keys::Press;
use faultline_page::share::image::Subject;
use faultline_page::state::{Modal, Slide};
use yew::prelude::*;

use super::ending;
use super::tools::{ModalProps, Tools};
use super::view::PageView;
use super::vote::Piece;
use crate::app::dialog::Dialog;
use crate::app::part::Part;
use crate::app::prose::Definitions;

impl PageView<'_> {
    /// The presenter's blank screen. It is a dialog so that it covers the other dialogs too.
    pub(super) fn blank(&self) -> Html {
        if !self.state.presenter().is_blank() {
            return Html::default();
        }
        let content = Html::default();
        let on_close = self.link.callback(|()| Message::Press(Press::Blank));
        html! { <Dialog id="blank" title="The screen is blank" {content} {on_close} /> }
    }

    fn ending(&self, slide: Slide) -> Html {
        let title = match slide {
            Slide::Recap => "Recap",
            _ => "Check yourself",
        };
        let props = ending::Props {
            recap: self.recap(),
            slide,
            vote: self.vote(Piece::Vote),
            is_own_question: self.state.asks_own_question(),
            corner: self.vote(Piece::Corner),
            on_press: self.link.callback(Message::Press),
        };
        let content = Callback::from(move |tools: &'static Tools| (tools.ending)(props.clone()));
        let content = html! { <><Part<Tools> {content} />{ self.definitions() }</> };
        let on_close = self.link.callback(|()| Message::ShowModal(None));
        html! { <Dialog id="ending" {title} {content} {on_close} /> }
    }

    pub(super) fn modal(&self, modal: Modal) -> Html {
        let (id, title) = match modal {
            // The ending is a dialog only in presenter mode; a learner sees it as a page.
            Modal::Recap => {
                let slide = self.state.slide();
                return slide.map(|slide| self.ending(slide)).unwrap_or_default();
            }
            Modal::Steps => ("steps-dialog", "Go to a step"),
            Modal::Share => ("share-dialog", "Share this run"),
            Modal::Story => ("story-dialog", super::story::ADD),
            Modal::Backup => ("progress-dialog", "Back up or restore"),
            Modal::Help => ("help-dialog", "Help"),
            Modal::WhatIf => ("what-if-dialog", "Plot a sweep"),
        };
        let content = if modal == Modal::WhatIf {
            self.what_if()
        } else {
            let props = ModalProps {
                modal,
                site: self.site.clone(),
                workspace: self.workspace.clone(),
                lesson: self.lesson(),
                steps: self.state.step_list(),
                stage: Subject::of_stage(self.state),
                staged_chart: self.component.staged_chart.clone(),
                state: self.state_reader(),
            };
            let content = Callback::from(move |tools: &'static Tools| (tools.modal)(&props));
            html! { <><Part<Tools> {content} />{ self.definitions() }</> }
        };
        let on_close = self.link.callback(|()| Message::ShowModal(None));
        html! { <Dialog {id} {title} {content} {on_close} /> }
    }

    pub(super) fn definitions(&self) -> Html {
        html! { <Definitions lesson={self.lesson()} /> }
    }
}

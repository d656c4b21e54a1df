//! The layout of a lesson or a playground: the stage, and the markup above and beneath it.

use std::rc::Rc;

use faultline_page::intent::Intent;
use faultline_page::playback::HasPlayback as _;
use faultline_page::state::{Modal, Placement};
use faultline_page::{Message, clock};
use faultline_session::sharing::Address;
use faultline_sim::Time;
use faultline_view::arrangement::Shown;
use faultline_view::picture::legend;
use faultline_view::sentences;
use yew::prelude::*;

use super::column;
use super::ink::Ink;
use super::playground::Playground;
use super::tools::Tools;
use super::view::PageView;
use super::vote::Piece;
use crate::app::dom;
use crate::app::el::{El, el};
use crate::app::part::Part;
use crate::workspace::picture::Still;
use crate::workspace::{marks, popover, strip};

impl PageView<'_> {
    pub(super) fn page(&self) -> Html {
        let state = self.state;
        if state.content().placement() == Placement::Embedded {
            return self.embedded();
        }
        let activity = self.component.draw_activity.and_then(|draw| draw(self));
        let activity = activity.unwrap_or_default();
        let is_briefing = state.activity().is_briefing();
        let (marks, buttons) = activity
            .strip
            .or(is_briefing.then(Default::default))
            .unzip();
        let is_in_article = state.content().is_in_article();
        let buttons = buttons.or(is_in_article.then(Html::default));
        let strip = el("div")
            .class("strip")
            .child(self.player_strip(marks))
            .child(buttons.unwrap_or_else(|| self.tools_button().into()));
        // The style sheet shows this notice while the editor shows an error.
        let stale = el("p")
            .class("stale")
            .text("The stage still shows your previous program.");
        let (class, above, beneath) = if !activity.class.is_empty() {
            (activity.class, activity.heading, activity.sentence)
        } else if state.content().is_playground() {
            let class = if state.shows_workspace() {
                "lesson playground workspace"
            } else {
                "lesson playground"
            };
            (class, self.toolbar(), self.readout())
        } else {
            let class = if state.shows_workspace() {
                "lesson workspace"
            } else if is_briefing {
                "lesson briefing"
            } else {
                "lesson"
            };
            (class, self.heading(), self.sentence())
        };
        // An activity that supplies its own stage, such as the studio, also supplies its own tools
        // and layout.
        let is_plain = activity.stage.is_none();
        let compare_bar = self.compare_bar().filter(|_| is_plain);
        let has_ended = state.shows_end_page();
        let modal = state.panels().modal();
        let modal = modal.filter(|modal| !has_ended || *modal != Modal::Recap);
        let is_covered = state.slide().is_some();
        // Whether the screen's corner is free for the live room's join code. A panel, an incident's
        // console, an editor or a design would need that space.
        let has_corner = is_plain
            && !(is_covered || state.content().diagnosis().is_some() || state.has_editor())
            && state.panels().open().is_none();
        let is_edited = state.content().annotations().is_some();
        let main = self
            .main()
            .class_if(class, state.is_presenting(), "room")
            .flag("data-tools-hidden", is_plain && !state.shows_tools())
            .set_some("data-column", state.panels().open().map(column::width))
            .flag("data-edited", is_plain && is_edited && !state.has_editor())
            .flag("data-story", state.scene().is_some())
            .flag("data-fills-phone", is_plain && self.fills_phone())
            .child_some(
                (state.is_presenting() || is_in_article).then(|| self.screen_reader_title()),
            )
            .child(above)
            .child(
                el("div")
                    .class("scene")
                    // An empty slot for the editor keeps the stage's position, and so its canvases,
                    // when the editor appears.
                    .child_some(state.has_editor().then(|| self.program()))
                    .child(activity.stage.unwrap_or_else(|| self.stage().into()))
                    .child(stale)
                    .child(activity.card),
            )
            .child(self.legend())
            .child_some(compare_bar)
            .child(beneath)
            .child_some(self.vote(Piece::Vote).filter(|_| !is_covered))
            .child_some(self.vote(Piece::Corner).filter(|_| has_corner))
            .child(strip)
            .child(self.column())
            .child_some(has_ended.then(|| self.end_page()))
            // Term definitions would be inert beneath a modal dialog, so the dialog renders them
            // instead.
            .child_some(modal.is_none().then(|| self.definitions()))
            .child(self.popover().map_or(activity.menu, Html::from));
        let live_region = super::live_region::view(state.status());
        let top = if state.is_presenting() {
            self.room_keys(activity.keys)
        } else if is_in_article {
            Html::default()
        } else {
            activity.top.unwrap_or_else(|| self.top())
        };
        // Each child keeps its slot even when absent, so that Yew does not mistake one for another.
        let modal = modal.map(|modal| self.modal(modal)).unwrap_or_default();
        let paper = self.component.paper.clone().unwrap_or_default();
        let invitation = self.vote(Piece::Invitation).unwrap_or_default();
        let way_back = self.component.way_back.clone();
        html! { <>{ way_back }{ top }{ main }{ live_region }{ modal }{ invitation }{ self.blank() }{ paper }</> }
    }

    /// The layout for embedding in another site: the stage, alone or with its text, without a
    /// title.
    fn embedded(&self) -> Html {
        let content = self.state.content();
        let has_text =
            content.is_story() || content.is_course_lesson() && Address::has_text(&dom::fragment());
        let step = self.state.session().step_index();
        let leads_back = self.state.is_off_script() && !self.state.has_moved_slider();
        let is_at_end = !leads_back && !content.can_continue_from(step);
        let has_steps = self.state.panels().modal() == Some(Modal::Steps);
        let has_result = self.state.embeds_comparison();
        self.main()
            .class("embed")
            .flag("data-at-end", is_at_end)
            .child(self.screen_reader_title())
            .child(match self.state.question() {
                _ if has_text => self.heading(),
                Some(question) => el("div")
                    .class("event")
                    .child(el("h2").id("run-name").text(question.title()))
                    .child(self.view_switch())
                    .into(),
                None => self.view_switch().into(),
            })
            .child(self.stage())
            .child_some((has_text || has_result).then(|| self.legend()))
            .child_some(has_text.then(|| self.sentence()))
            .child_some((has_result && !has_text).then(|| self.readout()))
            .child(el("div").class("strip").child(self.player_strip(None)))
            .child(super::live_region::view(self.state.status()))
            .child_some(self.popover())
            .child_some((has_text && !has_steps).then(|| self.definitions()))
            .child_some(has_steps.then(|| self.modal(Modal::Steps)))
            .into()
    }

    fn main(&self) -> El {
        // The lead-in is the part of the run that plays by itself when the page opens. Tests skip
        // it by seeking to this time, in milliseconds.
        let opens_at_ms = self.state.lesson().opening.at / 1_000_000;
        let lead_in = self.state.is_leading_in().then(|| opens_at_ms.to_string());
        el("main")
            .id("main")
            .set("tabindex", "-1")
            .set_some("data-lead-in", lead_in)
            .flag("data-button-new", self.state.is_button_new())
    }

    /// The language of the step's text, if an instructor has written it in another.
    pub(super) fn lang(&self) -> Option<String> {
        let lang = self.state.content().lang_of(self.state.session().step_id());
        lang.map(str::to_owned)
    }

    fn screen_reader_title(&self) -> El {
        let title = self.state.lesson().title.as_str();
        el("h1").class("said").text(title)
    }

    pub(super) fn stage(&self) -> El {
        let shows_sweep = self.state.shows_sweep();
        let stage = self.component.stages.view(self.state);
        let cover = self.component.story.and_then(|parts| (parts.cover)(self));
        stage
            .child_some(self.waiting())
            .set_some("data-shown", shows_sweep.then_some("sweep"))
            .child_some(shows_sweep.then(|| self.sweep()).or(cover))
            .child_some(self.ink())
    }

    fn popover(&self) -> Option<El> {
        let open = self.state.selection().popover()?;
        match &open.prompt {
            Some(command) => Some(popover::prompt(&self.workspace, command, open.anchor)),
            None => popover::view(&self.workspace, open.anchor),
        }
    }

    /// The overlay that a presenter draws on.
    fn ink(&self) -> Option<Html> {
        let state = self.state;
        let session = self.state.session();
        if !state.is_presenting() || state.selection().is_partitioning() || state.shows_sweep() {
            return None;
        }
        // The drawing is cleared when the picture beneath it changes.
        let layout = [
            state.walkthrough().is_playing(),
            state.panels().open().is_some(),
        ];
        let shown = state.stage_view().shown(state.playback());
        let picture_key = (session.step_index(), session.command_count(), shown, layout);
        Some(html! { <Ink stage={self.component.stages.container.clone()} {picture_key} /> })
    }

    fn room_keys(&self, keys: Option<&'static str>) -> Html {
        let note = self.state.presenter().note();
        let is_counting = self.state.tally().is_some_and(|vote| vote.typed.is_some());
        let on_press = self.link.callback(Message::Press);
        let content = Callback::from(move |tools: &'static Tools| {
            (tools.room_keys)(keys, is_counting, note, on_press.clone())
        });
        el("aside")
            .class("room-keys")
            .set("aria-label", "Presenter mode")
            .child(html! { <Part<Tools> {content} /> })
            .into()
    }

    fn heading(&self) -> Html {
        let has_switch = self.state.shows_view_switch() && !self.state.activity().is_briefing();
        let heading = el("h2").set_some("data-reserved", self.state.reserved_heading());
        el("div")
            .class("event")
            .child(
                heading
                    .id("event")
                    .set_some("lang", self.lang())
                    .text(self.state.heading()),
            )
            .child_some(self.step_slider())
            .child_some(has_switch.then(|| self.view_switch()))
            .child_some(self.case_note())
            .into()
    }

    /// The legend of the results. Its row stays while they are hidden, so that the stage keeps its
    /// size.
    fn legend(&self) -> Html {
        let playback = self.state.playback();
        let Some(panel) = legend(&playback.results(0)) else {
            return Html::default();
        };
        if self.state.stage_view().shown(playback) == Shown::Mechanism {
            return el("div").class("legend").into();
        }
        let label = sentences::panel(&panel).join(" ");
        let panel = Rc::new(panel);
        html! { <Still {panel} theme={self.site.theme} class="legend" {label} /> }
    }

    /// The toolbar above the playground's stage.
    fn toolbar(&self) -> Html {
        let workspace = self.workspace.clone();
        let question = self.state.question();
        let content =
            Callback::from(move |parts: &'static Playground| (parts.toolbar)(&workspace, question));
        el("div")
            .class("event")
            .child(html! { <Part<Playground> {content} /> })
            .child(self.what_if_button("btn narrow-only").id("narrow-what-if"))
            .child(self.view_switch())
            .into()
    }

    /// The report on the run, beneath the playground's stage.
    fn readout(&self) -> Html {
        let report = self.state.report_on_run();
        let sentence = el("div")
            .class("readout")
            // In the coding workspace, the first tab refers to its panel by this id.
            .id("task")
            // The text may scroll, so it must be focusable for the keyboard to scroll it.
            .child_some(report.map(|report| self.finding(&report).set("tabindex", "0")));
        let refused = self.refusal().map(Html::from).unwrap_or_default();
        // The questions are normally in the settings panel, but a phone opens with that panel
        // closed.
        let has_questions = self.component.is_phone && self.state.panels().open().is_none();
        let questions = if has_questions {
            self.questions()
        } else {
            Html::default()
        };
        html! { <>{ refused }{ sentence }{ questions }</> }
    }

    /// The playground's questions; nothing in a lesson.
    pub(super) fn questions(&self) -> Html {
        let content = self.state.content();
        if !content.is_playground() || content.placement() != Placement::Page {
            return Html::default();
        }
        let workspace = self.workspace.clone();
        let question = self.state.question();
        let content = Callback::from(move |parts: &'static Playground| {
            (parts.questions)(&workspace, question)
        });
        html! { <Part<Playground> {content} /> }
    }

    fn player_strip(&self, activity_marks: Option<Html>) -> Html {
        let state = self.state;
        let link = self.link;
        let playback = state.playback();
        let session = state.session();
        let has_marks =
            !state.activity().has_stage() || state.content().placement() == Placement::Guest;
        let player = self.workspace.player.clone();
        strip::player(&strip::Time {
            playing: playback.is_playing() || playback.is_searching(),
            at_start: session.now() == Time::ZERO,
            at_end: session.now() >= session.end(),
            beginning: session.beginning().as_nanos(),
            end: session.end().as_nanos(),
            speed: clock::nearest_speed(playback.speed()),
            slow_motion: (playback.has_slow_motion(), playback.is_slowed_down()),
            marks: activity_marks.or_else(|| {
                (has_marks && marks::any(session)).then(|| marks::content(&self.workspace))
            }),
            time: &self.component.time,
            scrub: &self.component.scrub,
            on_press: link.callback(Message::Press),
            on_seek: link.callback(|at| Message::Intent(Intent::Seek(at))),
            on_typed: link.callback(|text: String| {
                Message::Intent(clock::read(&text).map_or_else(Intent::Refuse, Intent::Seek))
            }),
            on_left: Callback::from(move |()| player.repaint()),
            on_speed: link.callback(Message::SetSpeed),
        })
        .into()
    }
}

//! Stepping through a test of the reader's own node, at `#/test?step=run`.
//!
//! The scripts in static/test own the files, the workers, the verdict and the nodes' logs. This
//! part, which loads on demand, puts their run on the ordinary stage.

mod activity;
mod bridge;
mod replay;
mod screen;

use std::cell::Cell;
use std::rc::Rc;

use faultline_lesson::{Course, Lesson};
use faultline_page::Message;
use faultline_run::Run;
use faultline_session::Session;
use faultline_session::sharing::Address;
use faultline_systems::stdio;
use js_sys::Reflect;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::view::LoadedActivity;
use super::{Guest, LessonPage};
use crate::app::part::Lazy;
use crate::app::{Site, dom, opening};
use crate::content::{LessonEntry, LessonRef, LessonRun, LoadFailed};
use crate::lazy::lazy;
use activity::TestActivity;
use bridge::Bridge;
use replay::Replay;

/// The page's name in addresses.
pub const SLUG: &str = "test";
pub const ADDRESS: &str = "#/test";
pub const TITLE: &str = "Test your own node";

/// The entry point of the page that steps through a test.
pub struct Stepping {
    pub page: fn(&Site) -> Html,
}

lazy! { node_test:
    fn load() -> Result<&'static Stepping, LoadFailed> {
        Ok(&Stepping { page: |site| html! { <Page site={site.clone()} /> } })
    }
}

impl Lazy for Stepping {
    async fn load() -> Result<&'static Self, LoadFailed> {
        load().await
    }
}

#[derive(PartialEq, Properties)]
struct Props {
    site: Site,
}

struct Page(Option<Guest>);

impl Component for Page {
    type Message = Result<Guest, String>;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link().clone();
        spawn_local(async move { link.send_message(open().await) });
        Self(None)
    }

    fn update(&mut self, _: &Context<Self>, opened: Self::Message) -> bool {
        match opened {
            Ok(opened) => self.0 = Some(opened),
            Err(why) => {
                // static/test/page.js displays this message.
                let _ = Reflect::set(&dom::window(), &"steppingProblem".into(), &why.into());
                // Replace this history entry, so that Back does not return to the address that
                // failed to open.
                dom::replace_fragment(ADDRESS);
                dom::go(ADDRESS);
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let site = ctx.props().site.clone();
        let address = Address::lesson(SLUG);
        let lesson = LessonEntry::placeholder();
        match self.0.clone() {
            Some(guest) => html! { <LessonPage {site} {lesson} {address} {guest} /> },
            None => opening::loading(&site, TITLE),
        }
    }
}

async fn open() -> Result<Guest, String> {
    let bridge = Bridge::find().ok_or(
        "A test\u{2019}s run is not kept in its address. Choose the module or recording again.",
    )?;
    let replay = Replay::read(&bridge.tape()).await?;
    let run = Run {
        lesson: SLUG.to_owned(),
        // A placeholder, because a session plays a tape only for a run that has a program.
        code: "external".to_owned(),
        at: 0,
        ..replay.run.clone()
    };
    let lesson = Lesson {
        code: None,
        ..Lesson::standalone(&run, stdio::info())
    };
    let mut session = Session::open_among(&[stdio::info()], &Course::of(lesson.clone()), run)
        .map_err(|why| why.to_string())?;
    replay.open_in(&mut session).await?;

    let parts = Cell::new(Some((LessonRef::new(lesson), session, bridge)));
    let guest = Guest(Rc::new(move |page, ctx| {
        if let Some((lesson, session, bridge)) = parts.take() {
            let wake = ctx.link().callback(|()| Message::Changed);
            let guest = LoadedActivity {
                activity: Box::new(TestActivity::new(bridge, &session, wake)),
                draw: screen::draw,
            };
            let opened = LessonRun::new(lesson, session);
            page.open(ctx, opened, Some(guest));
            dom::set_title(TITLE);
        }
    }));
    Ok(guest)
}

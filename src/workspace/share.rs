//! The share dialog: the link, a frame for embedding, files to download, and a way to open one.

mod animation;
mod open;
mod picture;

use std::cell::RefCell;
use std::rc::Rc;

use faultline_page::share::image::Subject;
use faultline_page::{LessonState, clock};
use faultline_saved_work::edits::StoryName;
use faultline_session::exports::{Export, ExportError, Format, millis};
use faultline_session::sharing::Address;
use faultline_session::{Session, names};
use faultline_sim::Span;
use faultline_view::arrangement::Shown;
use faultline_view::svg::escaped;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::download::{self, File};
use super::frames::{Frames, within};
use super::intent::Workspace;
use crate::app::dom;
use crate::app::el::{El, button_of, el};
use crate::app::handover::Handover;
use crate::content::{LessonRef, copy};
use crate::editor;
use crate::lesson_page::remote::StateReader;
use crate::sweep::StagedChart;

pub use open::open;

/// The ids of the fields that hold the link and the frame.
const LINK: &str = "link";
const FRAME: &str = "frame";
/// Some programs cut links that are longer than this.
const SHORT_CHARS: usize = 2_000;
/// Time budget for writing a file in each frame.
const BUDGET_MS: f64 = 7.0;
/// Events to process between checks of the clock.
const EVENTS_PER_BATCH: u64 = 1_000;
/// Interval between progress updates while a file is written.
const UPDATE_EVERY_MS: f64 = 200.0;
/// How often metrics over time are measured, unless the reader says otherwise.
const DEFAULT_INTERVAL: &str = "100ms";

/// The dialog's contents.
pub fn content(props: Props) -> Html {
    html! { <Share ..props /> }
}

/// Properties of the dialog.
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The run.
    pub workspace: Workspace,
    /// The lesson.
    pub lesson: LessonRef,
    /// The subject shown on the stage.
    pub stage: Subject,
    /// The sweep's chart that is on the stage, if any.
    pub staged_chart: StagedChart,
    /// The lesson's state, from which the editor starts.
    pub state: StateReader,
    /// Passes a captured moment or an opened file to the next page.
    pub handover: Rc<Handover>,
}

/// A file that can be saved.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Kind {
    ChartSvg,
    ClusterSvg,
    DesignSvg,
    Svg,
    Png,
    StagePng,
    StageGif,
    ResultsGif,
    CsvNow,
    CsvOverTime,
    Json,
    JsonLines,
    ShiViz,
    RunFile,
}

/// Groups of files, each with its title, its purpose and its kinds.
const FILES: [(&str, &str, &[Kind]); 6] = [
    (
        "Image",
        "The stage as it is now, for a slide or a paper.",
        &[Kind::StagePng, Kind::ClusterSvg, Kind::Svg, Kind::Png],
    ),
    (
        "Animation",
        "A loop for a slide, which replays the latest step up to this moment.",
        &[Kind::StageGif, Kind::ResultsGif],
    ),
    (
        "Metrics",
        "The value of every metric.",
        &[Kind::CsvNow, Kind::Json],
    ),
    (
        "Over time",
        "Every metric, from the start of the run.",
        &[Kind::CsvOverTime],
    ),
    (
        "Events",
        "Every message and fault. ShiViz is an online tool that visualises such logs.",
        &[Kind::JsonLines, Kind::ShiViz],
    ),
    (
        "Run",
        "A small file that you can reopen here or with faultline replay.",
        &[Kind::RunFile],
    ),
];

/// Replaces the "Image" group of `FILES` while a sweep's chart is on the stage.
const CHART_IMAGES: (&str, &str, &[Kind]) = (
    "Image",
    "The chart as it is now. The other pictures and files come from a single run.",
    &[Kind::ChartSvg, Kind::ClusterSvg, Kind::Svg, Kind::Png],
);

/// Replaces the "Image" group of `FILES` in the studio.
const DESIGN_IMAGES: (&str, &str, &[Kind]) = (
    "Image",
    "The design with its settings and results, for a review; or only its diagram or its charts.",
    &[Kind::DesignSvg, Kind::ClusterSvg, Kind::Svg, Kind::Png],
);

impl Kind {
    fn name(self) -> &'static str {
        match self {
            Self::ChartSvg => "Chart, SVG",
            Self::ClusterSvg => "Cluster, SVG",
            Self::DesignSvg => "Design, SVG",
            Self::Svg => "Results, SVG",
            Self::Png => "Results, PNG",
            Self::StagePng => "Stage, PNG",
            Self::StageGif => "Stage, GIF",
            Self::ResultsGif => "Results, GIF",
            Self::CsvNow | Self::CsvOverTime => "CSV",
            Self::Json => "JSON",
            Self::JsonLines => "JSON Lines",
            Self::ShiViz => "ShiViz log",
            Self::RunFile => "Run file",
        }
    }

    fn id(self) -> &'static str {
        match self {
            Self::ChartSvg => "save-chart-svg",
            Self::ClusterSvg => "save-cluster-svg",
            Self::DesignSvg => "save-design-svg",
            Self::Svg => "save-svg",
            Self::Png => "save-png",
            Self::StagePng => "save-stage-png",
            Self::StageGif => "save-stage-gif",
            Self::ResultsGif => "save-results-gif",
            Self::CsvNow => "save-csv",
            Self::CsvOverTime => "save-csv-over-time",
            Self::Json => "save-json",
            Self::JsonLines => "save-jsonl",
            Self::ShiViz => "save-shiviz",
            Self::RunFile => "save-run",
        }
    }

    /// The part of the file name that distinguishes it from others with the same extension.
    fn qualifier(self) -> &'static str {
        match self {
            Self::CsvNow | Self::Json => "figures",
            Self::CsvOverTime => "over-time",
            Self::JsonLines => "events",
            Self::ShiViz => "shiviz",
            Self::RunFile => "run",
            Self::ChartSvg => "chart",
            Self::ClusterSvg => "cluster",
            Self::DesignSvg => "design",
            Self::StagePng | Self::StageGif => "stage",
            Self::Svg | Self::Png | Self::ResultsGif => "",
        }
    }

    /// The subject that it shows, if it is a picture.
    fn subject(self, stage: Subject) -> Option<Subject> {
        match self {
            Self::ClusterSvg => Some(stage.showing(Shown::Mechanism)),
            Self::Svg | Self::Png | Self::ResultsGif => Some(stage.showing(Shown::Result)),
            Self::StagePng | Self::StageGif | Self::DesignSvg => Some(stage),
            _ => None,
        }
    }
}

/// The dialog's contents.
struct Share {
    copied: Copied,
    /// The link is to be copied once it is on the page.
    copies: bool,
    /// The pane to export pictures and events from. With `None`, pictures show all panes, and
    /// events come from the last.
    pane: Option<usize>,
    embeds_text: bool,
    animation: Option<animation::Request>,
    every: String,
    job: Rc<RefCell<Option<Job>>>,
    frames: Frames,
    /// The message on the last file that was saved or opened.
    last_result: Result<String, String>,
}

/// How copying went.
#[derive(Clone, Copy, PartialEq)]
enum Copied {
    NotYet,
    Yes(&'static str),
    ByHand,
}

/// A file being written.
struct Job {
    export: Export,
    file: File,
    name: String,
    media_type: &'static str,
    share: f64,
    last_update_ms: f64,
}

impl Job {
    /// Writes for part of a frame. Returns the outcome once it has finished.
    fn run_slice(&mut self) -> Option<Result<(), String>> {
        let mut outcome = Ok(());
        let done = within(BUDGET_MS, || {
            match self.export.step(EVENTS_PER_BATCH, self.file.text()) {
                Ok(progress) => {
                    self.share = progress.share;
                    progress.done
                }
                Err(why) => {
                    outcome = Err(why.to_string());
                    true
                }
            }
        });
        done.then_some(outcome)
    }
}

enum Msg {
    Copy(&'static str),
    Copied(Copied),
    Pane(Option<usize>),
    ToggleText,
    Animated(Result<String, String>),
    Every(String),
    Save(Kind),
    Wrote(Option<Result<String, String>>),
    Cancel,
    Open(Option<web_sys::File>),
    Finished(Result<String, String>),
}

impl Component for Share {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let job = Rc::new(RefCell::new(None::<Job>));
        let work = job.clone();
        let link = ctx.link().clone();
        let frames = Frames::new(move || {
            let job = work.borrow_mut().take();
            let Some(mut job) = job else {
                return false;
            };
            match job.run_slice() {
                Some(outcome) => {
                    let wrote = outcome
                        .and_then(|()| saved(job.file.save(&job.name, job.media_type), job.name));
                    link.send_message(Msg::Wrote(Some(wrote)));
                    false
                }
                None => {
                    if dom::clock_ms() - job.last_update_ms >= UPDATE_EVERY_MS {
                        job.last_update_ms = dom::clock_ms();
                        link.send_message(Msg::Wrote(None));
                    }
                    *work.borrow_mut() = Some(job);
                    true
                }
            }
        });
        Self {
            copies: true,
            copied: Copied::NotYet,
            pane: None,
            embeds_text: false,
            animation: None,
            every: DEFAULT_INTERVAL.to_owned(),
            job,
            frames,
            last_result: Ok(String::new()),
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _first: bool) {
        if std::mem::take(&mut self.copies) {
            ctx.link().send_message(Msg::Copy(LINK));
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let link = ctx.link();
        match msg {
            Msg::Copy(field) => {
                copy_field(field, link.callback(Msg::Copied));
                return false;
            }
            Msg::Copied(copied) => self.copied = copied,
            Msg::Pane(pane) => self.pane = pane,
            Msg::ToggleText => self.embeds_text = !self.embeds_text,
            Msg::Animated(last_result) => (self.animation, self.last_result) = (None, last_result),
            Msg::Every(every) => self.every = every,
            Msg::Save(kind) => self.save(ctx, kind),
            Msg::Wrote(None) => {}
            Msg::Wrote(Some(last_result)) | Msg::Finished(last_result) => {
                self.last_result = last_result
            }
            Msg::Cancel => {
                self.animation = None;
                *self.job.borrow_mut() = None;
                self.last_result = Ok("Cancelled; nothing was saved.".to_owned());
            }
            Msg::Open(None) => return false,
            Msg::Open(Some(file)) => {
                let last_result = link.callback(|why| Msg::Finished(Err(why)));
                open(file, Rc::clone(&ctx.props().handover), last_result);
                return false;
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let player = &ctx.props().workspace.player;
        let (run, fingerprint) = player.read(|session| {
            let fingerprint = format!("{:016x}", session.fingerprint());
            (session.saved(), fingerprint)
        });
        let lesson = &ctx.props().lesson;
        let comparison = ctx.props().state.read(LessonState::saved_comparison);
        let comparison = comparison.flatten();
        let address = |embed| {
            let address = Address::of_saved(&run, embed).map(|address| {
                let copy = copy::current();
                address
                    .telling(Some(&lesson.0))
                    .with_edits(copy.as_ref().map(|copy| &*copy.code))
                    .comparing(comparison.as_ref())
            });
            let address = address.map_err(|error| error.to_string());
            address.map(|address| address.on(&dom::base_address()))
        };
        let fingerprint = el("code")
            .set("data-fingerprint", "shared")
            .text(fingerprint);
        let foot = el("p")
            .class("muted")
            .text("Fingerprint ")
            .child(fingerprint)
            .text(": identical wherever this version of Faultline replays the run.");
        // Only this browser can open the address of such a story.
        let story = Address::lesson(&lesson.0.slug).telling(Some(&lesson.0));
        let is_too_long = matches!(StoryName::in_address(&story), Some(StoryName::Saved(_)));
        let link =
            match address(false) {
                _ if is_too_long => vec![el("p").class("fault").id("too-long").text(
                    "This story is too long for a link. Open the editor to download its file.",
                )],
                Ok(address) => self.link(ctx, address),
                Err(why) => vec![
                    el("p").class("fault").set("role", "alert").text(why),
                    el("p").text("You can still save it as a run file below."),
                ],
            };
        let frame = address(true).ok().filter(|_| !is_too_long);
        let frame = frame.map(|address| self.frame(ctx, &address));
        // The run behind a story's hash step or blank step is only a placeholder.
        let scene = lesson.0.scene(player.read(Session::step_index));
        let has_run = scene.is_none_or(|scene| scene.cover.is_none());
        el("div")
            .class("share")
            .children(link)
            .child_some(has_run.then_some(foot))
            .child_some(editor_buttons(ctx.props()))
            .child_some(frame)
            .child_some(has_run.then(|| self.files(ctx)))
            .child(self.opener(ctx))
            .into()
    }
}

/// The buttons that open the lesson editor from this run. A playground has *Add to a story* instead.
fn editor_buttons(props: &Props) -> Option<El> {
    let lesson = &props.lesson;
    if !lesson.is_in_course() && lesson.0.story.is_none() {
        return None;
    }
    let (title, description) = if lesson.is_in_course() && lesson.0.story.is_none() {
        (
            "Make it your own",
            "In your own copy of this lesson, you can reword, skip and add steps.",
        )
    } else {
        (
            "Your own story",
            "A story is your own guided tour, with a step for each moment that you add.",
        )
    };
    let state = props.state.clone();
    let handover = Rc::clone(&props.handover);
    let add_moment = Callback::from(move |_| editor::add_moment(&state, &handover));
    let state = props.state.clone();
    let edit = Callback::from(move |_| {
        if let Some(address) = state.read(editor::address_for) {
            dom::go(&address);
        }
    });
    let buttons = [
        button_of("btn", "Add this moment as a step")
            .id("add-moment")
            .on_click(add_moment),
        button_of("btn", "Open the editor").on_click(edit),
    ];
    let section = part(title, "own-steps-title")
        .id("own-steps")
        .child(el("p").class("muted").text(description))
        .child(el("p").class("row").children(buttons));
    Some(section)
}

impl Share {
    fn link(&self, ctx: &Context<Self>, address: String) -> Vec<El> {
        let status = match self.copied {
            Copied::NotYet => "",
            Copied::Yes(message) => message,
            Copied::ByHand => {
                "Your browser blocked copying. The text is selected, so press Ctrl+C or ⌘C."
            }
        };
        let chars = address.chars().count();
        let long = (chars > SHORT_CHARS).then(|| {
            el("p").class("muted").text(format!(
                "This link is {chars} characters long, and some apps truncate long links. If \
                 that happens, send the run file instead."
            ))
        });
        let field = el("input")
            .class("field")
            .id(LINK)
            .flag("readonly", true)
            .set("aria-label", "Link")
            .value(address);
        let button = el("button")
            .class("btn primary")
            .id("copy")
            .set("type", "button")
            .on_click(ctx.link().callback(|_| Msg::Copy(LINK)))
            .text("Copy link");
        let about = el("p").text(
            "This link contains the whole run: the lesson or design, parameters, seed, your \
             changes, the current time, and any run that it is compared with. In a playground it has \
             both runs' programs. Anyone who opens it sees what you see, or is warned if an update \
             has changed the run.",
        );
        let row = el("p").class("row link-row").child(field).child(button);
        let status = el("p").set("role", "status").id("copied").text(status);
        [Some(about), Some(row), Some(status), long]
            .into_iter()
            .flatten()
            .collect()
    }

    /// A piece of HTML that shows the stage on another page.
    fn frame(&self, ctx: &Context<Self>, address: &str) -> El {
        let title = &ctx.props().lesson.0.title;
        // A story always has its text, and a playground has none.
        let lesson = &ctx.props().lesson;
        let offers_text = lesson.is_in_course() && lesson.0.story.is_none();
        let (address, height) = if offers_text && self.embeds_text {
            (Address::with_text(address), 680)
        } else {
            (address.to_owned(), 520)
        };
        let code = format!(
            "<iframe src=\"{}\" title=\"{}\" width=\"100%\" height=\"{height}\" \
             style=\"border:0\" loading=\"lazy\"></iframe>",
            escaped(&address),
            escaped(title)
        );
        let field = el("input")
            .class("field")
            .id(FRAME)
            .flag("readonly", true)
            .set("aria-label", "Embed code")
            .value(code);
        let button = el("button")
            .class("btn")
            .id("copy-frame")
            .set("type", "button")
            .on_click(ctx.link().callback(|_| Msg::Copy(FRAME)))
            .text("Copy HTML");
        part("Embed in a web page", "frame-title")
            .child(
                el("p").class("muted").text(
                    "Paste this into your page's HTML to embed the live stage and its timeline.",
                ),
            )
            .child_some(offers_text.then(|| self.text_choice(ctx)))
            .child(el("p").class("row link-row").child(field).child(button))
    }

    fn text_choice(&self, ctx: &Context<Self>) -> El {
        let tick = el("input")
            .set("type", "checkbox")
            .id("frame-text")
            .checked(self.embeds_text)
            .on_change(ctx.link().callback(|_| Msg::ToggleText));
        el("label")
            .class("tick")
            .child(tick)
            .text("Show the step's text")
    }

    fn files(&self, ctx: &Context<Self>) -> El {
        let link = ctx.link();
        let busy = self.job.borrow().is_some() || self.animation.is_some();
        let button = |kind: &Kind| {
            let kind = *kind;
            el("button")
                .class("btn")
                .id(kind.id())
                .set("type", "button")
                .flag("disabled", busy)
                .on_click(link.callback(move |_| Msg::Save(kind)))
                .text(kind.name())
        };
        let line =
            |&(title, description, kinds): &(&'static str, &'static str, &'static [Kind])| {
                let every = kinds.contains(&Kind::CsvOverTime).then(|| self.every(ctx));
                let row = el("div")
                    .class("row")
                    .children(kinds.iter().map(button))
                    .child_some(every);
                let description = el("p").class("muted").text(description);
                el("div")
                    .class("save")
                    .child(el("h4").text(title))
                    .child(el("div").child(row).child(description))
            };
        let mut files = FILES;
        if ctx.props().staged_chart.is_present() {
            files[0] = CHART_IMAGES;
        } else if ctx.props().workspace.player.read(Session::system).name == "studio" {
            files[0] = DESIGN_IMAGES;
        }
        let period = ctx.props().state.read(LessonState::results_end).map(|end| {
            let end = clock::seconds(end.as_nanos());
            let words = format!("Results and events are counted up to {end}, as on the stage.");
            el("p").class("muted").id("save-period").text(words)
        });
        part("Save a file", "files-title")
            .child_some(period)
            .child_some(self.panes(ctx))
            .children(files.iter().map(line))
            .child(self.progress(ctx))
    }

    /// The choice of the pane that pictures and events are exported from.
    fn panes(&self, ctx: &Context<Self>) -> Option<El> {
        let titles = ctx.props().workspace.player.read(names::titles);
        let on_pick = ctx.link().callback(|event: Event| {
            let list = event.target_unchecked_into::<HtmlSelectElement>();
            Msg::Pane(usize::try_from(list.selected_index() - 1).ok())
        });
        let option = |(index, title): (usize, &String)| {
            el("option")
                .flag("selected", Some(index) == self.pane)
                .text(title.clone())
        };
        let list = || {
            let all = if titles.len() == 2 {
                "Both sides"
            } else {
                "All sides"
            };
            let all = el("option").flag("selected", self.pane.is_none()).text(all);
            let list = el("select")
                .class("select")
                .id("save-pane")
                .on_change(on_pick)
                .child(all)
                .children(titles.iter().enumerate().map(option));
            let label = el("label")
                .set("for", "save-pane")
                .text("Pictures and events from");
            let note = titles.last().filter(|_| self.pane.is_none()).map(|last| {
                let description = format!("Events come from \u{201c}{last}\u{201d}.");
                el("span").class("muted").text(description)
            });
            el("p")
                .class("row")
                .child(label)
                .child(list)
                .child_some(note)
        };
        (titles.len() > 1).then(list)
    }

    fn every(&self, ctx: &Context<Self>) -> El {
        let on_type = ctx.link().callback(|event: Event| {
            Msg::Every(event.target_unchecked_into::<HtmlInputElement>().value())
        });
        let field = el("input")
            .class("number figures")
            .id("save-every")
            .set("type", "text")
            .set("size", "7")
            .value_until_edited("save-every", self.every.clone())
            .on_change(on_type);
        el("label").class("row").text("every").child(field)
    }

    /// The progress of a long export, or the outcome of the last one.
    fn progress(&self, ctx: &Context<Self>) -> El {
        let row = el("div").class("row save-progress");
        let status = el("p").id("saved").set("role", "status");
        let writing = match (&*self.job.borrow(), &self.animation) {
            (Some(job), _) => Some((progress_bar(job.share).into(), job.name.clone())),
            (_, Some(request)) => Some((animation::content(request.clone()), request.name.clone())),
            _ => None,
        };
        if let Some((bar, name)) = writing {
            let cancel = el("button")
                .class("btn quiet")
                .id("save-cancel")
                .set("type", "button")
                .on_click(ctx.link().callback(|_| Msg::Cancel))
                .text("Cancel");
            let description = format!("Writing {name}\u{2026}");
            return row.child(bar).child(cancel).child(status.text(description));
        }
        match &self.last_result {
            Ok(description) => row.child(status.text(description.clone())),
            Err(why) => row.child(status.class("fault").text(why.clone())),
        }
    }

    fn opener(&self, ctx: &Context<Self>) -> El {
        let on_pick = ctx.link().callback(|event: Event| {
            let field = event.target_unchecked_into::<HtmlInputElement>();
            let file = field.files().and_then(|files| files.get(0));
            // So that the same file can be picked again.
            field.set_value("");
            Msg::Open(file)
        });
        let field = el("input")
            .id("open-run")
            .set("type", "file")
            .set(
                "accept",
                ".json,.txt,.wasm,.faultline,application/json,text/plain",
            )
            .on_change(on_pick);
        let label = el("label")
            .set("for", "open-run")
            .text("Choose a saved run file, or drop one anywhere on the page.");
        part("Open a run file", "open-title")
            .child(el("p").class("muted").child(label))
            .child(el("p").child(field))
    }

    fn save(&mut self, ctx: &Context<Self>, kind: Kind) {
        let workspace = &ctx.props().workspace;
        let result = workspace.player.read(|session| {
            let last = session.pane_count() - 1;
            let pane = self.pane.unwrap_or(last).min(last);
            let stage = Subject {
                pane: self.pane.and(Some(pane)),
                ..ctx.props().stage.clone()
            };
            let picture = kind.subject(stage.clone());
            let mut suffix = String::from(match (kind, &picture) {
                _ if last == 0 => "",
                (_, Some(_)) if self.pane.is_none() => "comparison",
                (_, Some(_)) | (Kind::JsonLines | Kind::ShiViz, _) => session.pane_id(pane),
                _ => "",
            });
            // A trace has no header in which to name a period that differs from the cursor's.
            if let (Kind::JsonLines | Kind::ShiViz, Some(summary)) = (kind, &stage.summary) {
                let dash = if suffix.is_empty() { "" } else { "-" };
                suffix = format!("{suffix}{dash}until-{}ms", millis(summary.end));
            }
            if !suffix.is_empty() && !kind.qualifier().is_empty() {
                suffix.push('-');
            }
            suffix.push_str(kind.qualifier());
            let subject = picture.unwrap_or(stage);
            let format = match kind {
                Kind::ChartSvg => {
                    let name = download::name(session, &suffix, "svg");
                    let is_saved = picture::chart(&ctx.props().staged_chart, &name);
                    return saved(is_saved, name).map(Some);
                }
                Kind::ClusterSvg | Kind::Svg => {
                    let name = download::name(session, &suffix, "svg");
                    let is_saved = picture::svg(session, &subject, workspace.theme, &name);
                    return saved(is_saved, name).map(Some);
                }
                Kind::DesignSvg => {
                    let name = download::name(session, &suffix, "svg");
                    let saving = picture::design(workspace.clone(), subject, name);
                    let outcome = ctx.link().callback(Msg::Finished);
                    spawn_local(async move { outcome.emit(saving.await) });
                    return Ok(None);
                }
                Kind::StageGif | Kind::ResultsGif => {
                    self.animation = Some(animation::Request {
                        workspace: workspace.clone(),
                        subject,
                        name: download::name(session, &suffix, "gif"),
                        on_done: ctx.link().callback(Msg::Animated),
                    });
                    // The progress bar is beneath all the other kinds of file.
                    dom::show_soon(".save-progress");
                    return Ok(None);
                }
                Kind::Png | Kind::StagePng => {
                    let name = download::name(session, &suffix, "png");
                    let outcome = ctx.link().callback(Msg::Finished);
                    return if picture::png(session, &subject, workspace.theme, name, outcome) {
                        Ok(Some(String::new()))
                    } else {
                        Err("Your browser cannot create PNG images.".into())
                    };
                }
                Kind::CsvNow => Format::Csv { every: None },
                Kind::CsvOverTime => {
                    let every = self.every.trim().parse::<Span>();
                    let every = every.map_err(|why| format!("{:?}: {why}", self.every))?;
                    Format::Csv { every: Some(every) }
                }
                Kind::Json => Format::Json,
                Kind::JsonLines => Format::JsonLines,
                Kind::ShiViz => Format::ShiViz,
                Kind::RunFile => Format::RunFile,
            };
            let export = ctx.props().state.read(|state| state.export(pane, format));
            let export = export.unwrap_or(Err(ExportError::OnItsWay));
            let export = export.map_err(|why| why.to_string())?;
            *self.job.borrow_mut() = Some(Job {
                export,
                file: File::new(),
                name: download::name(session, &suffix, format.extension()),
                media_type: format.media_type(),
                share: 0.0,
                last_update_ms: dom::clock_ms(),
            });
            Ok(None)
        });
        self.last_result = match result {
            Ok(outcome) => Ok(outcome.unwrap_or_default()),
            Err(why) => Err(why),
        };
        self.frames.wake();
    }
}

/// A part of the dialog.
fn part(title: &'static str, id: &'static str) -> El {
    el("section")
        .class("share-part")
        .set("aria-labelledby", id)
        .child(el("h3").id(id).text(title))
}

fn progress_bar(share: f64) -> El {
    el("progress")
        .set("aria-label", "Export progress")
        .set("max", "1")
        .set("value", format!("{share:.3}"))
}

fn saved(done: bool, name: String) -> Result<String, String> {
    if done {
        Ok(format!("Saved as {name}."))
    } else {
        Err("Your browser blocked the download.".to_owned())
    }
}

/// Selects what a field holds and copies it, then says how that went.
fn copy_field(id: &'static str, done: Callback<Copied>) {
    let field = dom::document()
        .get_element_by_id(id)
        .and_then(|field| field.dyn_into::<HtmlInputElement>().ok());
    let Some(field) = field else {
        return;
    };
    field.select();
    spawn_local(async move {
        let copied = to_clipboard(&field.value()).await;
        let message = if id == LINK {
            "Copied."
        } else {
            "HTML copied."
        };
        done.emit(if copied {
            Copied::Yes(message)
        } else {
            Copied::ByHand
        });
    });
}

pub async fn to_clipboard(text: &str) -> bool {
    // Pages that are not served securely have no clipboard at all.
    let navigator = dom::window().navigator();
    let has = js_sys::Reflect::get(&navigator, &"clipboard".into());
    if !has.is_ok_and(|clipboard| clipboard.is_object()) {
        return false;
    }
    let written = JsFuture::from(navigator.clipboard().write_text(text));
    written.await.is_ok()
}

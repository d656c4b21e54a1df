//! Writing a story of one's own: a title, and steps made of moments of the run.

mod folder;
pub mod kept;

use faultline_curriculum::{MAX_OPTION, MAX_OPTIONS, MAX_SENTENCE, MAX_TITLE};
use faultline_session::Session;
use faultline_sharing::{Address, MAX_NOTE, MAX_STORY_STEPS, Story, StoryStep};
use web_sys::{File, HtmlInputElement};
use yew::prelude::*;

use super::part;
use crate::app::dom;
use crate::app::el::{El, button_of, el};
use crate::content::LessonRef;
use crate::workspace::clock;
use crate::workspace::player::Player;

/// The story, and the run that it takes its moments from.
#[derive(PartialEq, Properties)]
pub struct Props {
    pub player: Player,
    pub lesson: LessonRef,
    pub story: Story,
    /// The story as its link holds it.
    pub linked: Story,
    pub on_change: Callback<Story>,
    /// Its link is wanted.
    pub on_copy: Callback<()>,
}

/// The form.
pub struct Editor {
    /// The story before something was taken out of it last.
    undo: Option<Story>,
    /// How the last thing went.
    said: Result<String, String>,
    /// The id of what is to have the focus.
    focus: Option<String>,
}

pub enum Msg {
    Title(String),
    Add,
    Step(usize, Edit),
    /// To work on another story; the one there is stays on the device.
    Open(Story),
    Delete,
    Undo,
    Export,
    Import(Vec<File>),
    Said(Result<String, String>),
}

/// A change of a step.
#[derive(Clone)]
pub enum Edit {
    Say(String),
    Note(String),
    Time(String),
    /// Its moment is the one on the stage.
    Retake,
    /// It asks a question, or not any more.
    Ask,
    Choice(usize, String),
    Right(usize),
    Earlier,
    Remove,
}

impl Component for Editor {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self {
            undo: None,
            said: Ok(String::new()),
            focus: None,
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        // A new step is there only when the story has come back.
        let is_there = |id: &mut String| dom::document().get_element_by_id(id).is_some();
        if let Some(id) = self.focus.take_if(is_there) {
            dom::focus(&id);
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let Props {
            player,
            lesson,
            story,
            ..
        } = ctx.props();
        let base = LessonRef::find(&lesson.0.slug).unwrap_or(*lesson).0;
        // Keys may come faster than the story comes back.
        let old = &kept::open(base).unwrap_or_else(|| story.clone());
        let (mut story, mut was) = (old.clone(), Some(old));
        let loses = matches!(
            msg,
            Msg::Delete | Msg::Step(_, Edit::Remove | Edit::Retake | Edit::Ask)
        );
        let undo = std::mem::replace(&mut self.undo, loses.then(|| old.clone()));
        self.said = Ok(String::new());
        player.pause();
        match msg {
            Msg::Title(title) => story.title = title,
            Msg::Add => {
                let moment = player.read(Session::titled_run);
                story.steps.push(StoryStep {
                    moment,
                    ..StoryStep::default()
                });
                self.focus = Some(format!("story-{}-say", story.steps.len()));
            }
            Msg::Step(index, edit) => {
                self.said = apply(&mut story.steps, index, edit, player).map(|()| String::new())
            }
            Msg::Open(other) => (story, was) = (other, None),
            Msg::Delete => {
                if dom::window().confirm_with_message("Delete this story from this device?")
                    == Ok(true)
                {
                    story = Story::default();
                }
            }
            Msg::Undo => story = undo.unwrap_or(story),
            Msg::Export => {
                // The index lacks the lesson's settings, and a story that is shown has its own title.
                let base = faultline_curriculum::Lesson {
                    title: base.title.clone(),
                    ..lesson.0.entry()
                };
                ctx.link()
                    .send_future(async move { Msg::Said(folder::export(story, &base).await) });
                return true;
            }
            Msg::Import(files) => {
                ctx.link().send_future(async move {
                    let story = folder::import(files, base).await;
                    story.map_or_else(|why| Msg::Said(Err(why)), Msg::Open)
                });
                return true;
            }
            Msg::Said(said) => {
                self.said = said;
                return true;
            }
        }
        // A story that is only opened must stay equal to its stored copy, or both would be kept.
        if was.is_some() {
            player.read(|session| story.take_fingerprints(session));
        }
        kept::keep(base, was, &story);
        ctx.props().on_change.emit(story.clone());
        // Shown with the old story, a field would lose the place of its cursor.
        story == *old
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { player, story, .. } = ctx.props();
        let words = "A story is your own guided tour of a run. Pause the run at an interesting \
             moment, add it here and write its narration. Then close this dialog, move to the next \
             moment and press S to come back. Stories are saved on this device.";
        let title = field(ctx, &story.title, MAX_TITLE, Msg::Title).id("story-title");
        let now = clock::seconds(player.read(Session::now).as_nanos());
        let add = match story.steps.len() < MAX_STORY_STEPS {
            true => button(ctx, format!("Add this moment ({now}) as a step"), || {
                Msg::Add
            })
            .id("story-add"),
            false => el("span").text(format!("A story can have up to {MAX_STORY_STEPS} steps.")),
        };
        let undo = self
            .undo
            .as_ref()
            .map(|_| button(ctx, "Undo", || Msg::Undo).id("story-undo"));
        let said = el("p").id("story-said").set("role", "status");
        let said = match &self.said {
            Ok(words) => said.text(words.clone()),
            Err(why) => said.class("fault").text(why.clone()),
        };
        part("Your own story", "story-heading")
            .id("story")
            .child(el("p").class("muted").text(words))
            .child(labelled("Title", title))
            .children(
                story
                    .steps
                    .iter()
                    .enumerate()
                    .map(|(index, one)| step(ctx, index, one)),
            )
            .child(el("p").class("row").child(add).child_some(undo))
            .child_some((!story.steps.is_empty()).then(|| uses(ctx)))
            .child(others(ctx))
            .child(importer(ctx))
            .child(said)
            .into()
    }
}

fn apply(
    steps: &mut Vec<StoryStep>,
    index: usize,
    edit: Edit,
    player: &Player,
) -> Result<(), String> {
    let Some(step) = steps.get_mut(index) else {
        return Ok(());
    };
    match edit {
        Edit::Say(say) => step.say = say,
        Edit::Note(note) => step.note = note,
        Edit::Time(text) => (step.moment.at, step.fingerprint) = (clock::read(&text)?, None),
        Edit::Retake => (step.moment, step.fingerprint) = (player.read(Session::titled_run), None),
        Edit::Ask if step.options.is_empty() => step.options.push(String::new()),
        Edit::Ask => step.options.clear(),
        Edit::Choice(place, words) => {
            step.options.resize(MAX_OPTIONS, String::new());
            step.options[place] = words;
        }
        Edit::Right(place) => step.answer = place,
        Edit::Earlier => steps.swap(index, index.saturating_sub(1)),
        Edit::Remove => drop(steps.remove(index)),
    }
    Ok(())
}

fn step(ctx: &Context<Editor>, index: usize, step: &StoryStep) -> El {
    let id = |what: &str| format!("story-{}-{what}", index + 1);
    let msg = move |edit| Msg::Step(index, edit);
    let press = |words: &'static str, edit: Edit| button(ctx, words, move || msg(edit.clone()));
    let say = field(ctx, &step.say, MAX_SENTENCE, move |text| {
        msg(Edit::Say(text))
    });
    let note = field(ctx, &step.note, MAX_NOTE, move |text| msg(Edit::Note(text)));
    let time = el("input")
        .class("number")
        .id(id("time"))
        .set("size", "7")
        .value_until_edited(
            id("time"),
            clock::typed(step.moment.at / 1_000_000 * 1_000_000),
        )
        .on_change(
            ctx.link()
                .callback(move |event: Event| msg(Edit::Time(typed(&event)))),
        );
    let choice = |place: usize| {
        let name = format!("Choice {}", place + 1);
        let right = el("input")
            .set("type", "radio")
            .id(id(&format!("right-{}", place + 1)))
            .set("name", id("right"))
            .set("aria-label", format!("{name} is correct"))
            .checked(place == step.answer)
            .on_change(ctx.link().callback(move |_| msg(Edit::Right(place))));
        let words = step.options.get(place).map_or("", String::as_str);
        let words = field(ctx, words, MAX_OPTION, move |text| {
            msg(Edit::Choice(place, text))
        })
        .id(id(&format!("choice-{}", place + 1)))
        .set("placeholder", name.clone())
        .set("aria-label", name);
        el("div").class("tick").child(right).child(words)
    };
    let asks = !step.options.is_empty();
    let choices = asks.then(|| {
        let words = "Put the question in the narration. Write two to four choices and mark the \
                     correct one. To keep them from being shuffled, begin them with A., B. and so on.";
        el("div")
            .class("choices")
            .child(el("p").class("muted").text(words))
            .children((0..MAX_OPTIONS).map(choice))
    });
    let tools = el("div")
        .class("row")
        .child(el("label").class("row").text("Time (s)").child(time))
        .child(press("Use this moment", Edit::Retake))
        .child(
            press(
                if asks {
                    "Remove question"
                } else {
                    "Add a question"
                },
                Edit::Ask,
            )
            .id(id("ask")),
        )
        .child_some((index > 0).then(|| press("Move up", Edit::Earlier)))
        .child(press("Remove", Edit::Remove).id(id("remove")));
    el("fieldset")
        .child(el("legend").text(format!("Step {}", index + 1)))
        .child(labelled("Narration", say.id(id("say"))))
        .child(labelled(
            "Note",
            note.id(id("note")).set(
                "placeholder",
                "Optional: shown in the speaker view and under Why?",
            ),
        ))
        .child(tools)
        .child_some(choices)
}

/// What can be done with the story, or what it lacks for that.
fn uses(ctx: &Context<Editor>) -> El {
    let Props {
        lesson,
        story,
        on_copy,
        ..
    } = ctx.props();
    let row = el("p").class("row");
    let row = match Address::of_story(&lesson.0.slug, &ctx.props().linked, false) {
        Ok(address) => {
            let show = Callback::from(move |_| dom::go(&address.to_string()));
            row.child(
                button_of("black", "Show the story")
                    .id("story-show")
                    .on_click(show),
            )
            .child(
                button_of("btn", "Copy story link")
                    .id("story-copy")
                    .on_click(on_copy.reform(|_| ())),
            )
        }
        Err(why) => row.child(
            el("b")
                .id("story-lacks")
                .text(format!("Not ready yet: {why}.")),
        ),
    };
    let export = || button(ctx, "Export a lesson folder", || Msg::Export).id("story-export");
    row.child_some(story.checked().is_ok().then(export))
}

/// The other stories on this lesson: those of the device, the one that is shown, and a new one.
fn others(ctx: &Context<Editor>) -> El {
    let Props { lesson, story, .. } = ctx.props();
    let mut all = kept::all(lesson.0);
    let system = ctx.props().player.read(Session::system);
    let shown =
        kept::shown(lesson.0).filter(|shown| !all.iter().any(|one| one.is_same(shown, system)));
    all.extend(shown.map(|shown| shown.with_fewest_params(system)));
    let open = |other: Story| {
        let words = format!("Edit \u{201c}{}\u{201d}", other.title);
        button(ctx, words, move || Msg::Open(other.clone()))
    };
    let own = (*story != Story::default()).then(|| {
        [
            button(ctx, "Start a new story", || Msg::Open(Story::default())),
            button(ctx, "Delete this story", || Msg::Delete).id("story-delete"),
        ]
    });
    let others = all.into_iter().filter(|other| other != story);
    el("p")
        .class("row")
        .children(others.map(open))
        .children(own.into_iter().flatten())
}

fn importer(ctx: &Context<Editor>) -> El {
    let on_pick = ctx.link().batch_callback(|event: Event| {
        let field = event.target_unchecked_into::<HtmlInputElement>();
        let list = field.files().filter(|list| list.length() > 0)?;
        let files = (0..list.length())
            .filter_map(|index| list.get(index))
            .collect();
        // So that the same file can be picked again.
        field.set_value("");
        Some(Msg::Import(files))
    });
    let field = el("input")
        .id("story-import")
        .set("type", "file")
        .set("accept", ".zip,.toml,.md,.py,.star")
        .flag("multiple", true)
        .on_change(on_pick);
    el("label")
        .class("row")
        .text("Import a story from a zip file, or from the files in its folder")
        .child(field)
}

fn button(
    ctx: &Context<Editor>,
    words: impl Into<AttrValue>,
    msg: impl Fn() -> Msg + 'static,
) -> El {
    button_of("btn", words).on_click(ctx.link().callback(move |_| msg()))
}

/// A field that is marked when it has more than so many characters: nothing is cut off unseen.
fn field(
    ctx: &Context<Editor>,
    text: &str,
    most: usize,
    msg: impl Fn(String) -> Msg + 'static,
) -> El {
    el("input")
        .class("field")
        .state("aria-invalid", text.trim().chars().count() > most)
        .value(text.to_owned())
        .on_input(
            ctx.link()
                .callback(move |event: InputEvent| msg(typed(&event))),
        )
}

fn labelled(name: &'static str, field: El) -> El {
    el("label").class("named").text(name).child(field)
}

fn typed(event: &Event) -> String {
    event.target_unchecked_into::<HtmlInputElement>().value()
}

//! The readable contents of a step's picture, on a laptop and on a phone.

use faultline_view::View;
use faultline_view::arrangement::Shown;
use faultline_view::display::TargetKind;

use crate::screens::{self, Screen};
use crate::step_picture::{StepPicture, texts};

/// The contents of one view on one screen.
#[derive(Default)]
pub(crate) struct Contents {
    pub texts: Vec<String>,
    /// The names of the nodes that the view draws as nodes.
    pub nodes: Vec<String>,
    /// The narration's bold phrases that this view highlights. A phrase counts if painting with it
    /// gives a different picture from painting without it.
    pub highlighted: Vec<String>,
}

impl Contents {
    fn of(picture: &StepPicture, screen: &Screen, views: &[View], shown: Shown) -> Self {
        let paint = |marks: &[String]| {
            let canvases = picture.paint_as(screen, views, shown, marks).into_iter();
            canvases.map(|canvas| canvas.list).collect::<Vec<_>>()
        };
        let mut marks = picture.session.focus().marks;
        let mut contents = Self::default();
        for list in paint(&marks) {
            contents.texts.extend(texts(&list));
            let nodes = list
                .targets()
                .iter()
                .filter(|target| target.kind == TargetKind::Node);
            contents
                .nodes
                .extend(nodes.map(|target| list.str(target.id).to_owned()));
        }
        if !marks.is_empty() {
            let plain = paint(&[]);
            marks.retain(|words| paint(std::slice::from_ref(words)) != plain);
        }
        contents.highlighted = marks;
        contents
    }

    /// The first text that has these whole words in it.
    pub fn text_with(&self, phrase: &str) -> Option<&String> {
        let phrase = words(phrase);
        self.texts.iter().find(|text| {
            !phrase.is_empty()
                && words(text)
                    .windows(phrase.len())
                    .any(|window| window == phrase.as_slice())
        })
    }
}

/// Splits a text into lower-case words, without punctuation.
pub(crate) fn words(text: &str) -> Vec<String> {
    let words = text.split(|c: char| !c.is_alphanumeric());
    words
        .filter(|word| !word.is_empty())
        .map(str::to_lowercase)
        .collect()
}

/// A step's picture on both screens.
pub(crate) struct Painted<'a> {
    pub picture: &'a StepPicture<'a>,
    pub views: Vec<View>,
    pub laptop: Contents,
    pub phone: Contents,
}

impl<'a> Painted<'a> {
    pub fn of(picture: &'a StepPicture<'a>) -> Self {
        let views = screens::compared_views(picture.staged());
        let [laptop, phone] = picture
            .screens()
            .map(|screen| Contents::of(picture, &screen, &views, picture.shown(&screen)));
        Self {
            picture,
            views,
            laptop,
            phone,
        }
    }

    /// Returns `None` if both screens satisfy `has`. Otherwise, returns a clause for an error
    /// message that says where the item is drawn, if anywhere.
    pub fn why_missing(&self, has: &dyn Fn(&Contents) -> bool) -> Option<&'static str> {
        match (has(&self.laptop), has(&self.phone)) {
            (true, true) => None,
            (true, false) => Some("it is drawn on a laptop but not on a phone"),
            (false, true) => Some("it is drawn on a phone but not on a laptop"),
            (false, false) if self.picture.sweep.is_some() => {
                Some("it is not in the sweep's chart")
            }
            (false, false) => {
                let [laptop, _] = self.picture.screens();
                let mut choices = laptop.choices(self.picture.staged()).into_iter();
                let other = choices.find(|shown| {
                    *shown != Shown::Both
                        && has(&Contents::of(self.picture, &laptop, &self.views, *shown))
                });
                Some(match other {
                    Some(Shown::Result) => "it is drawn only in the results (view = \"result\")",
                    Some(_) => "it is drawn only in the mechanism (view = \"mechanism\")",
                    None => "it is not drawn",
                })
            }
        }
    }
}

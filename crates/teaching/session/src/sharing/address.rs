//! The page's addresses. All of a route is in the fragment: it reaches no server, and the site
//! works from any folder.
//!
//! `#/` is the course page, `#/05-sharding` a lesson as it opens, `#/05-sharding?run=3.…` a
//! lesson with a run; `&embed` shows the stage alone, for other people's pages. `story=3.…` has
//! somebody's own steps in the place of the lesson's. `#/speaker` is the speaker's window,
//! and `#/glossary/quorum` the glossary at a term. `#/05-sharding?step=four` opens at a step, and
//! `sweep=3.…` opens a chart over the lesson or playground. After a run, `test=3.…` says which test
//! it failed. `&embed&text` adds the step's text to the stage, and `#/?path=term` chooses a path.
//! `story=9.…` is an edited copy of the lesson, and `#/05-sharding?edit` the editor of such copies.
//! `#/story?story=12.…` is a story of any systems.
//! `#/hash?hashes=8.…` is the hash playground, which reads that code itself.
//! So does `#/practice` with its `problem=` and `topic=`.
//! After a run, `end=…&question&before=3.…` is [its comparison](SavedComparison).
//! `#/?search` is the course page at its search field.

use std::fmt;

use faultline_lesson::{Lesson, fragment};
use faultline_run::format::SavedRun;
use faultline_run::format::v0::Openings;
use faultline_run::{
    LinkError, MAX_LINK_CHARS, MAX_NAME_BYTES, Run, SavedComparison, is_name, without_sentence,
};

use crate::sharing::menu;
use crate::sharing::story::Story;

/// The prefixes of the codes of edited copies and stories, which `faultline_saved_work::edits` reads.
const EDITS_PREFIXES: [&str; 4] = ["9.", "12.", "saved.", "course."];

/// Where in the product an address leads.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub enum Address {
    /// The course page.
    #[default]
    Course,
    /// The speaker's window of the lesson that has opened it.
    Speaker,
    /// The page that checks a recorded history.
    History,
    /// The glossary, at the term of this id if it is not empty.
    Glossary(String),
    /// A lesson, or a bare system by its name.
    Lesson {
        /// E.g. "05-sharding".
        slug: String,
        /// The encoded run, as it stands in the address. It is decoded only later, by
        /// [`Address::run`], so that a link with a damaged run still opens its lesson.
        code: Option<String>,
        /// A story's code as it stands in the address; read by [`Address::story`].
        story: Option<String>,
        /// The text of the run's comparison, or empty; read by [`Address::comparison`].
        comparison: String,
        /// Only the stage, for other people's pages.
        embed: bool,
    },
}

/// Why a text is not a valid address.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum AddressError {
    /// Not a route.
    #[error("{given:?} is not a page of the course; addresses end in #/ or #/<lesson>")]
    Route {
        /// The fragment, shortened.
        given: String,
    },
    /// A part after the question mark that means nothing here.
    #[error(
        "{given:?} is not recognised in an address; the lesson may be followed by step=<id>, \
         story=<code>, run=<code> or embed"
    )]
    Query {
        /// The part, shortened.
        given: String,
    },
    /// The run's code is longer than a link may be.
    #[error(transparent)]
    Link(#[from] LinkError),
}

impl Address {
    /// The fragment that opens a lesson at a step or a challenge.
    pub fn of_step(slug: &str, id: &str) -> String {
        format!("#/{slug}?step={id}")
    }

    /// The id in such a fragment, which [`Address::parse`] accepts but does not keep.
    pub fn step_in(fragment: &str) -> Option<&str> {
        part_of(fragment, "step=")
    }

    /// The code of the sweep in a fragment, if any.
    pub fn sweep_in(fragment: &str) -> Option<&str> {
        part_of(fragment, "sweep=")
    }

    /// The code of a test's [feedback](faultline_lesson::suite::Feedback) in a fragment, if
    /// any.
    pub fn test_in(fragment: &str) -> Option<&str> {
        part_of(fragment, "test=")
    }

    /// Makes an embedded stage show its step's text.
    pub fn with_text(address: &str) -> String {
        format!("{address}&text")
    }

    /// Whether a fragment asks for the step's text.
    pub fn has_text(fragment: &str) -> bool {
        part_of(fragment, "text") == Some("")
    }

    /// The fragment that plays one goal, alone, in a frame of its lesson's article.
    pub fn of_goal_in_article(slug: &str, id: &str) -> String {
        Self::of_step(slug, id) + "&embed&article"
    }

    /// Whether a fragment plays a goal inside an article, as written by `of_goal_in_article`.
    pub fn is_in_article(fragment: &str) -> bool {
        part_of(fragment, "article") == Some("")
    }

    /// The id of the path with which a fragment opens the course page.
    pub fn path_in(fragment: &str) -> Option<&str> {
        part_of(fragment, "path=")
    }

    /// The fragment that opens the course page with one of the course's learning paths selected.
    pub fn of_path(id: &str) -> String {
        format!("#/?path={id}")
    }

    /// Whether a fragment opens the course page at its search field.
    pub fn is_search(fragment: &str) -> bool {
        fragment.trim_start_matches('#') == &menu::SEARCH.address[1..]
    }

    /// Whether a fragment opens the editor, with the id of a saved copy if it names one.
    pub fn editor_in(fragment: &str) -> Option<&str> {
        Some(part_of(fragment, "edit")?.trim_start_matches('='))
    }

    /// The code of the edited copy in this address.
    pub fn edits(&self) -> Option<&str> {
        match self {
            Address::Lesson { story, .. } => story
                .as_deref()
                .filter(|code| EDITS_PREFIXES.iter().any(|start| code.starts_with(start))),
            _ => None,
        }
    }

    /// The same address, but opening the edited copy of the lesson that `code` encodes. It is
    /// unchanged if there is no code.
    #[must_use]
    pub fn with_edits(mut self, code: Option<&str>) -> Address {
        if let (Address::Lesson { story, .. }, Some(code)) = (&mut self, code) {
            *story = Some(code.to_owned());
        }
        self
    }

    /// Reads a whole address or its fragment.
    ///
    /// # Errors
    /// A fragment that is not a route, or has parts that mean nothing.
    pub fn parse(text: &str) -> Result<Address, AddressError> {
        let text = without_sentence(text);
        let fragment = match text.split_once('#') {
            Some((_, fragment)) => fragment,
            // The site's own address, before a route was chosen.
            None if text.contains("://") => "",
            None => text,
        };
        if matches!(fragment, "" | "/") || fragment.strip_prefix("/?path=").is_some_and(is_name) {
            return Ok(Address::Course);
        }
        if Self::is_search(fragment) {
            return Ok(Address::Course);
        }
        if fragment == "/speaker" {
            return Ok(Address::Speaker);
        }
        if matches!(fragment, "/history" | "/history/") {
            return Ok(Address::History);
        }
        match fragment.strip_prefix("/glossary") {
            Some("" | "/") => return Ok(Address::Glossary(String::new())),
            Some(rest) if rest.strip_prefix('/').is_some_and(is_name) => {
                return Ok(Address::Glossary(rest[1..].to_owned()));
            }
            _ => {}
        }
        let (path, query) = fragment.split_once('?').unwrap_or((fragment, ""));
        let slug = path
            .strip_prefix('/')
            .map(|slug| slug.strip_suffix('/').unwrap_or(slug));
        let slug = slug
            .filter(|slug| !slug.is_empty() && slug.len() <= MAX_NAME_BYTES && is_name(slug))
            .ok_or_else(|| AddressError::Route {
                given: start_of(fragment),
            })?;
        let mut code = None;
        let mut story = None;
        let mut comparison = Vec::new();
        let mut embed = false;
        for part in query.split('&').filter(|part| !part.is_empty()) {
            match part.split_once('=') {
                _ if SavedComparison::has_part(part) => comparison.push(part),
                None if part == "embed" => embed = true,
                None if matches!(part, "text" | "edit" | "article") => {}
                Some(("step" | "edit", id)) if is_name(id) => {}
                Some(("sweep" | "test" | "hashes" | "problem" | "topic", _)) => {}
                Some(("run", text)) if code.is_none() => code = Some(text),
                Some(("story", text)) if story.is_none() => story = Some(text),
                _ => {
                    return Err(AddressError::Query {
                        given: start_of(part),
                    });
                }
            }
        }
        if let Some(code) = code
            .iter()
            .chain(&story)
            .find(|code| code.len() > MAX_LINK_CHARS)
        {
            return Err(LinkError::TooLong {
                given: code.chars().count(),
            }
            .into());
        }
        Ok(Address::Lesson {
            slug: slug.to_owned(),
            code: code.map(str::to_owned),
            story: story.map(str::to_owned),
            comparison: comparison.join("&"),
            embed,
        })
    }

    /// The address of a lesson as it opens.
    pub fn lesson(slug: &str) -> Address {
        Address::Lesson {
            slug: slug.to_owned(),
            code: None,
            story: None,
            comparison: String::new(),
            embed: false,
        }
    }

    /// The address that holds a run.
    ///
    /// # Errors
    /// A run that does not fit in a link.
    pub fn of_run(run: &Run, embed: bool) -> Result<Address, LinkError> {
        Address::of_saved(&run.clone().into(), embed)
    }

    /// The address that holds a run and its fingerprint.
    ///
    /// # Errors
    /// A run that does not fit in a link.
    pub fn of_saved(saved: &SavedRun, embed: bool) -> Result<Address, LinkError> {
        Ok(Address::Lesson {
            slug: saved.run.name().to_owned(),
            code: Some(saved.to_link()?),
            story: None,
            comparison: String::new(),
            embed,
        })
    }

    /// The address at which a story on a lesson begins.
    ///
    /// # Errors
    /// A story that is invalid, or does not fit in a link.
    pub fn of_story(slug: &str, story: &Story, embed: bool) -> Result<Address, LinkError> {
        Ok(Address::Lesson {
            slug: slug.to_owned(),
            code: None,
            story: Some(story.to_link()?),
            comparison: String::new(),
            embed,
        })
    }

    /// The same address with the story from which `lesson` was built, if any.
    #[must_use]
    pub fn telling(mut self, lesson: Option<&Lesson>) -> Address {
        if let Address::Lesson { story, .. } = &mut self {
            *story = lesson.and_then(|lesson| lesson.story.clone());
        }
        self
    }

    /// The same address with a comparison for its run, if one is given.
    #[must_use]
    pub fn comparing(mut self, saved: Option<&SavedComparison>) -> Address {
        if let (Address::Lesson { comparison, .. }, Some(saved)) = (&mut self, saved) {
            *comparison = saved.to_string();
        }
        self
    }

    /// The comparison that accompanies the run in this address.
    pub fn comparison(&self) -> Option<SavedComparison> {
        match self {
            Address::Lesson {
                code: Some(_),
                comparison,
                ..
            } if !comparison.is_empty() => Some(SavedComparison::read(comparison)),
            _ => None,
        }
    }

    /// Whether it shows only the stage, for embedding in other pages.
    pub fn embeds(&self) -> bool {
        matches!(self, Address::Lesson { embed: true, .. })
    }

    /// Whether it holds a run or a story.
    pub fn has_codes(&self) -> bool {
        matches!(self, Address::Lesson { code, story, .. } if code.is_some() || story.is_some())
    }

    /// The story in this address; none if it has the code of an edited copy instead.
    ///
    /// # Errors
    /// As [`Story::from_link`].
    pub fn saved_story(&self) -> Result<Option<Story>, LinkError> {
        match self {
            _ if self.edits().is_some() => Ok(None),
            Address::Lesson { story, .. } => story.as_deref().map(Story::from_link).transpose(),
            _ => Ok(None),
        }
    }

    /// The story in this address, as a lesson in the place of the one that it names.
    ///
    /// # Errors
    /// As [`Story::from_link`] and [`Story::lesson`].
    pub fn story(&self, named: &Lesson) -> Result<Option<Lesson>, LinkError> {
        let Address::Lesson {
            story: Some(code), ..
        } = self
        else {
            return Ok(None);
        };
        let lesson = self.saved_story()?.map(|story| story.lesson(named));
        let story = Some(code.clone());
        Ok(lesson.transpose()?.map(|lesson| Lesson { story, ..lesson }))
    }

    /// The run in this address; none where a lesson opens as it is.
    ///
    /// # Errors
    /// As [`Run::from_link`], and a run that belongs to a different lesson from the address.
    pub fn run(&self) -> Result<Option<Run>, LinkError> {
        Ok(self.saved(&|_| None)?.map(|saved| saved.run))
    }

    /// The run in this address with its fingerprint.
    ///
    /// # Errors
    /// As [`Address::run`].
    pub fn saved(&self, openings: Openings) -> Result<Option<SavedRun>, LinkError> {
        let Address::Lesson {
            slug,
            code: Some(code),
            ..
        } = self
        else {
            return Ok(None);
        };
        let saved = SavedRun::from_link(code, openings)?;
        let run = &saved.run;
        if run.name() != slug {
            return Err(LinkError::OtherLesson {
                address: slug.clone(),
                run: run.name().to_owned(),
            });
        }
        Ok(Some(saved))
    }

    /// The whole address on a site, e.g. `https://example.org/faultline/#/05-sharding`. A
    /// fragment that `base` has is replaced.
    pub fn on(&self, base: &str) -> String {
        let base = base.split_once('#').map_or(base, |(site, _)| site);
        format!("{base}{self}")
    }
}

/// The fragment, with its `#`.
impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Address::Course => f.write_str("#/"),
            Address::Speaker => f.write_str("#/speaker"),
            Address::History => f.write_str("#/history"),
            Address::Glossary(id) => f.write_str(&fragment::of_term(id)),
            Address::Lesson {
                slug,
                code,
                story,
                comparison,
                embed,
            } => {
                let run = code.as_deref();
                let story = story.as_deref();
                if run.is_none() || comparison.is_empty() {
                    return f.write_str(&fragment::of_codes(slug, run, story, *embed));
                }
                let codes = fragment::of_codes(slug, run, story, false);
                let embed = if *embed { "&embed" } else { "" };
                write!(f, "{codes}&{comparison}{embed}")
            }
        }
    }
}

fn part_of<'a>(fragment: &'a str, prefix: &str) -> Option<&'a str> {
    let (_, query) = without_sentence(fragment).split_once('?')?;
    query.split('&').find_map(|part| part.strip_prefix(prefix))
}

/// The first 40 characters of an untrusted text, which are enough to recognise it in an error.
fn start_of(text: &str) -> String {
    text.chars().take(40).collect()
}

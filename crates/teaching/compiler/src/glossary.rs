//! `glossary.toml`, and the links from lessons to its terms.

use std::collections::{BTreeMap, BTreeSet};

use faultline_lesson::glossary::{LINK_PREFIX, Term};
use faultline_lesson::parser::folder::GLOSSARY_FILE;
use faultline_lesson::parser::{Diagnostics, Source, manifest};
use faultline_lesson::words::{has_phrase, stems};
use faultline_lesson::{Block, Inline, Lesson, Step, plain, text_problem};
use toml::Spanned;

use crate::Selection;
use crate::draft::Draft;

/// The most characters in a name, a synonym or a keyword.
const MAX_NAME: usize = 40;
/// The most characters in a definition.
const MAX_DEFINITION: usize = 400;

/// The terms in alphabetical order, found by any form of any of their names or keywords.
#[derive(Default)]
pub(crate) struct Glossary {
    pub terms: Vec<Term>,
    /// Each keyword with the name of its term.
    pub keywords: Vec<(String, String)>,
    by_name: BTreeMap<String, usize>,
    by_stems: BTreeMap<Vec<String>, usize>,
}

#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields)]
struct GlossaryFile {
    #[serde(default)]
    terms: Vec<Spanned<TermEntry>>,
}

/// One of `[[terms]]`.
#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields)]
struct TermEntry {
    name: String,
    definition: String,
    #[serde(default)]
    synonyms: Vec<String>,
    /// Related words that lead to the term without being names for it.
    #[serde(default)]
    keywords: Vec<String>,
    #[serde(default)]
    lessons: Vec<String>,
}

impl TermEntry {
    /// The term and its keywords.
    fn split(self) -> (Term, Vec<String>) {
        let term = Term {
            name: self.name,
            definition: self.definition,
            synonyms: self.synonyms,
            lessons: self.lessons,
        };
        (term, self.keywords)
    }
}

impl Glossary {
    /// The course's own terms, and the built-in ones that it does not define itself.
    pub fn read(selection: &Selection, diagnostics: &mut Diagnostics) -> Self {
        let source = Source {
            path: GLOSSARY_FILE,
            text: selection
                .files
                .get(GLOSSARY_FILE)
                .map_or("", String::as_str),
        };
        let file: Option<GlossaryFile> = manifest::read(&source, diagnostics);
        let own_terms = file.into_iter().flat_map(|file| file.terms);
        let own_terms = own_terms.map(|entry| (entry.span(), entry.into_inner().split()));
        let mut entries: Vec<_> = own_terms.collect();
        let inherited = inherited(selection, entries.iter().map(|(_, (term, _))| term));
        entries.extend(inherited.into_iter().map(|entry| (0..0, entry)));
        entries.sort_by_cached_key(|(_, (term, _))| term.id());
        let known = selection.known();
        let present = selection.slugs();
        let mut glossary = Self::default();
        for (span, (term, _)) in &entries {
            for problem in glossary.add(term.clone(), &known) {
                diagnostics.add(&source, span.clone(), problem);
            }
        }
        // Keywords come second, because any term's name takes precedence over them.
        for (index, (span, (_, keywords))) in entries.into_iter().enumerate() {
            for keyword in keywords {
                if let Some(why) = text_problem(&keyword, MAX_NAME) {
                    diagnostics.add(&source, span.clone(), format!("a keyword {why}"));
                }
                glossary.add_keyword(keyword, index);
            }
        }
        for term in &mut glossary.terms {
            term.lessons.retain(|slug| present.contains(&**slug));
        }
        glossary
    }

    /// Adds a term, and returns its problems.
    fn add(&mut self, term: Term, slugs: &BTreeSet<&str>) -> Vec<String> {
        let index = self.terms.len();
        let mut problems = Vec::new();
        for name in term.names() {
            problems.extend(text_problem(name, MAX_NAME).map(|why| format!("a name {why}")));
            self.by_stems.entry(stems(name)).or_insert(index);
            let owner = *self.by_name.entry(name.to_lowercase()).or_insert(index);
            if let Some(other) = self.terms.get(owner) {
                problems.push(format!("{name:?} already names the term {:?}", other.name));
            }
        }
        if term.id().is_empty() {
            problems.push("a term's name needs a letter or digit for its address".into());
        }
        let definition = text_problem(&term.definition, MAX_DEFINITION);
        problems.extend(definition.map(|why| format!("the definition {why}")));
        let unknown = term.lessons.iter().filter(|slug| !slugs.contains(&***slug));
        problems.extend(unknown.map(|slug| format!("there is no lesson {slug:?}")));
        self.terms.push(term);
        problems
    }

    fn add_keyword(&mut self, keyword: String, index: usize) {
        self.by_stems.entry(stems(&keyword)).or_insert(index);
        self.by_name.entry(keyword.to_lowercase()).or_insert(index);
        self.keywords
            .push((keyword, self.terms[index].name.clone()));
    }

    fn find(&self, name: &str) -> Option<usize> {
        // Different terms may share a stem, as "coordinator" and "coordination" do, so try the
        // exact name and its singular first.
        let name = name.to_lowercase();
        let singular = || self.by_name.get(name.strip_suffix('s')?);
        let exact = self.by_name.get(&name).or_else(singular);
        exact.or_else(|| self.by_stems.get(&stems(&name))).copied()
    }

    /// Turns the emphasised terms in a lesson's text into glossary links, and copies the
    /// definitions that it uses into the lesson. Also adds the lesson to the entry of each term
    /// that it teaches.
    pub fn link(&mut self, lesson: &mut Lesson) {
        let mut linker = Linker {
            glossary: self,
            used: BTreeSet::new(),
        };
        for step in &mut lesson.steps {
            linker.inlines(&mut step.say);
            linker.inlines(&mut step.feedback);
            linker.blocks(&mut step.why);
        }
        linker.blocks(&mut lesson.intro);
        linker.blocks(&mut lesson.remember);
        let mut used = linker.used;
        for name in &mut lesson.teaches {
            let Some(index) = self.find(name) else {
                continue;
            };
            used.insert(index);
            let term = &mut self.terms[index];
            name.clone_from(&term.name);
            if !term.lessons.contains(&lesson.slug) {
                term.lessons.push(lesson.slug.clone());
            }
        }
        let entry = |index: usize| Term {
            name: self.terms[index].name.clone(),
            definition: self.terms[index].definition.clone(),
            ..Term::default()
        };
        lesson.terms = used.into_iter().map(entry).collect();
    }

    /// Reports each term that a lesson claims to teach but that is undefined or never narrated.
    pub fn check_teaches(&self, draft: &Draft, diagnostics: &mut Diagnostics) {
        let narration =
            |step: &Step| [&*step.event, &plain(&step.say), &plain(&step.feedback)].map(stems);
        let narration: Vec<_> = draft.lesson.steps.iter().flat_map(narration).collect();
        for name in draft.manifest.teaches.get_ref() {
            let phrase = stems(name.get_ref());
            let problem = match self.find(name.get_ref()) {
                None => "is not in glossary.toml",
                Some(_) if narration.iter().any(|text| has_phrase(text, &phrase)) => continue,
                Some(_) => {
                    "is never used in the narration; a word that is only for the search belongs in glossary.toml"
                }
            };
            let message = format!("the term {:?} {problem}", name.get_ref());
            diagnostics.add(&draft.toml, name.span(), message);
        }
    }
}

/// The built-in terms and their keywords, without the names that the course's own terms have taken.
fn inherited<'a>(
    selection: &Selection,
    own_terms: impl Iterator<Item = &'a Term>,
) -> Vec<(Term, Vec<String>)> {
    let names = |term: &'a Term| term.names().map(str::to_lowercase).chain([term.id()]);
    let taken: BTreeSet<_> = own_terms.flat_map(names).collect();
    let is_free = |name: &String| !taken.contains(&name.to_lowercase());
    let text = selection.base.get(GLOSSARY_FILE);
    let file = text.and_then(|text| toml::from_str::<GlossaryFile>(text).ok());
    let terms = file.into_iter().flat_map(|file| file.terms);
    let mut terms: Vec<_> = terms.map(|entry| entry.into_inner().split()).collect();
    terms.retain(|(term, _)| is_free(&term.name) && is_free(&term.id()));
    for (term, keywords) in &mut terms {
        term.synonyms.retain(is_free);
        keywords.retain(is_free);
    }
    terms
}

struct Linker<'a> {
    glossary: &'a Glossary,
    used: BTreeSet<usize>,
}

impl Linker<'_> {
    fn blocks(&mut self, blocks: &mut [Block]) {
        for block in blocks {
            match block {
                Block::Paragraph(text) => self.inlines(text),
                Block::List { items, .. } => items.iter_mut().for_each(|item| self.blocks(item)),
                Block::Quote(inner) => self.blocks(inner),
                Block::Heading(_) | Block::Code(_) | Block::Table { .. } => {}
            }
        }
    }

    fn inlines(&mut self, inlines: &mut [Inline]) {
        for inline in inlines {
            match inline {
                Inline::Strong(inner) => self.inlines(inner),
                Inline::Emphasis(text) => {
                    if let Some(index) = self.glossary.find(&plain(text)) {
                        self.used.insert(index);
                        *inline = Inline::Link {
                            to: format!("{LINK_PREFIX}{}", self.glossary.terms[index].id()),
                            text: std::mem::take(text),
                        };
                    }
                }
                Inline::Text(_) | Inline::Code(_) | Inline::Link { .. } => {}
            }
        }
    }
}

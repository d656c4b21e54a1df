//! Finds lessons by their titles, their terms with synonyms and keywords, and their text.

use std::ops::Range;

use faultline_lesson::glossary::Term;
use faultline_lesson::words::{has_phrase, stems};
use faultline_lesson::{Block, Course, Lesson, plain};
use serde::{Deserialize, Serialize};

/// Words that are ignored in a query, unless it has no others.
const STOP_WORDS: &str = "a an and are do does how in is of the to what why with";
/// The score of a word that matches only as a prefix. It is so low that a prefix in a title ranks
/// below a whole word in the text.
const PREFIX_SCORE: f32 = 0.09;
/// Further words of a query are ignored.
const MAX_QUERY_WORDS: usize = 12;

/// The searchable text of a course. It is a file of its own, which loads on demand.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Corpus {
    /// The glossary.
    pub terms: Vec<Term>,
    /// The glossary's keywords, each with the name of its term.
    keywords: Vec<(String, String)>,
    /// Each lesson's slug and texts, in the order of study.
    lessons: Vec<(String, Vec<(Field, String)>)>,
}

/// Where in a lesson a text stands.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Serialize)]
pub enum Field {
    /// The title.
    Title,
    /// A term that it teaches, with the synonyms and keywords.
    Term,
    /// The subtitle or the promise.
    Summary,
    /// A sentence of its text.
    Text,
}

impl Field {
    fn weight(self) -> f32 {
        match self {
            Self::Title => 10.0,
            Self::Term => 7.0,
            Self::Summary => 3.0,
            Self::Text => 1.0,
        }
    }
}

impl Corpus {
    /// Collects the texts of a course.
    pub fn of(course: &Course) -> Self {
        Self::with_keywords(course, Vec::new())
    }

    /// As [`Corpus::of`], with further words that lead to terms, each with its term's name.
    pub fn with_keywords(course: &Course, keywords: Vec<(String, String)>) -> Self {
        let entry = |lesson: &Lesson| {
            let texts = texts(lesson, &course.glossary, &keywords);
            (lesson.slug.clone(), texts)
        };
        Self {
            terms: course.glossary.clone(),
            lessons: course.syllabus().map(entry).collect(),
            keywords,
        }
    }
}

fn texts(
    lesson: &Lesson,
    glossary: &[Term],
    keywords: &[(String, String)],
) -> Vec<(Field, String)> {
    let mut texts = vec![(Field::Title, lesson.title.clone())];
    let terms = || {
        glossary
            .iter()
            .filter(|term| term.lessons.contains(&lesson.slug))
    };
    texts.extend(terms().map(|term| {
        let mut text = match term.synonyms.join(", ") {
            synonyms if synonyms.is_empty() => term.name.clone(),
            synonyms => format!("{} ({synonyms})", term.name),
        };
        for (keyword, _) in keywords.iter().filter(|(_, name)| *name == term.name) {
            text += &format!("; {keyword}");
        }
        (Field::Term, text)
    }));
    let undefined = lesson.teaches.iter();
    let undefined = undefined.filter(|name| terms().all(|term| term.name != **name));
    texts.extend(undefined.map(|name| (Field::Term, name.clone())));
    if lesson.is_written() {
        texts.push((Field::Term, "programming (Python, code)".to_owned()));
    }
    texts.extend([&lesson.subtitle, &lesson.promise].map(|text| (Field::Summary, text.clone())));
    // Of equally good matches the first becomes the excerpt, so put the recap first: its sentences
    // make sense alone.
    let mut prose: Vec<String> = lesson
        .remember
        .iter()
        .chain(&lesson.intro)
        .map(Block::plain)
        .collect();
    for step in &lesson.steps {
        prose.extend([plain(&step.say), plain(&step.feedback)]);
        prose.extend(step.why.iter().map(Block::plain));
    }
    let lines = prose.iter().flat_map(|text| text.lines());
    let sentences = lines.flat_map(|line| line.split_inclusive(". "));
    texts.extend(sentences.map(|text| (Field::Text, text.trim().to_owned())));
    texts
}

/// A corpus, ready to be searched.
pub struct Index<'a> {
    /// Every name of every term, then every keyword.
    names: Vec<(&'a str, Query, &'a Term)>,
    lessons: Vec<(&'a str, Vec<Passage<'a>>)>,
}

struct Passage<'a> {
    field: Field,
    text: &'a str,
    stems: Vec<String>,
}

/// A lesson that matches, and why.
#[derive(Clone, Debug, PartialEq)]
pub struct Hit<'a> {
    /// The lesson.
    pub slug: &'a str,
    /// Where the best match is.
    pub field: Field,
    /// The text that has it.
    pub text: &'a str,
    /// The bytes of that text's matching words.
    pub matches: Vec<Range<usize>>,
    score: f32,
}

impl<'a> Index<'a> {
    /// Stems every word of a corpus.
    pub fn new(corpus: &'a Corpus) -> Self {
        let passage = |(field, text): &'a (Field, String)| Passage {
            field: *field,
            text,
            stems: stems(text),
        };
        let lessons = corpus.lessons.iter();
        let names = |term: &'a Term| term.names().map(move |name| (name, Query::new(name), term));
        let keywords = corpus.keywords.iter().filter_map(|(keyword, name)| {
            let term = corpus.terms.iter().find(|term| term.name == *name)?;
            Some((keyword.as_str(), Query::new(keyword), term))
        });
        Self {
            names: corpus
                .terms
                .iter()
                .flat_map(names)
                .chain(keywords)
                .collect(),
            lessons: lessons
                .map(|(slug, texts)| (slug.as_str(), texts.iter().map(passage).collect()))
                .collect(),
        }
    }

    /// The term that a query names, by any of its names or keywords.
    pub fn term(&self, query: &str) -> Option<&'a Term> {
        let words = Query::new(query).stems;
        let names = || self.names.iter();
        let exact = names().find(|(name, ..)| name.eq_ignore_ascii_case(query.trim()));
        let found = exact.or_else(|| names().find(|(_, name, _)| name.stems == words));
        found.map(|(.., term)| *term)
    }

    /// The lessons that have every word of a query, the best first. A synonym also finds the
    /// lessons that use only the term's standard name.
    pub fn search(&self, query: &str) -> Vec<Hit<'a>> {
        let typed = Query::new(query);
        let standard = self.term(query).map(|term| Query::new(&term.name));
        let mut hits: Vec<Hit> = Vec::new();
        for (slug, passages) in &self.lessons {
            let found = std::iter::once(&typed).chain(&standard);
            let found = found.filter_map(|query| query.hit(slug, passages));
            if let Some(hit) =
                found.reduce(|best, hit| if hit.score > best.score { hit } else { best })
            {
                hits.insert(hits.partition_point(|other| other.score >= hit.score), hit);
            }
        }
        hits
    }
}

struct Query {
    stems: Vec<String>,
}

impl Query {
    fn new(text: &str) -> Self {
        let mut all = stems(text);
        let stop_words = stems(STOP_WORDS);
        all.truncate(MAX_QUERY_WORDS);
        if all.iter().any(|word| !stop_words.contains(word)) {
            all.retain(|word| !stop_words.contains(word));
        }
        Self { stems: all }
    }

    /// How well a text's word matches one of the query's. The last may be half typed.
    fn match_score(&self, index: usize, word: &str) -> f32 {
        let stem = self.stems[index].as_str();
        // A half-typed word may also be longer than the stem that it should match, as "lineariza"
        // is longer than "lineariz".
        let is_prefix = word.starts_with(stem)
            || word.len() >= 5 && stem.starts_with(word) && stem.len() <= word.len() + 4;
        if word == stem {
            1.0
        } else if is_prefix && index + 1 == self.stems.len() {
            PREFIX_SCORE
        } else {
            0.0
        }
    }

    fn passage_score(&self, index: usize, passage: &Passage) -> f32 {
        let fits = passage
            .stems
            .iter()
            .map(|word| self.match_score(index, word));
        fits.fold(0.0, f32::max)
    }

    fn hit<'a>(&self, slug: &'a str, passages: &[Passage<'a>]) -> Option<Hit<'a>> {
        let mut score = 0.0;
        for index in 0..self.stems.len() {
            let found = passages
                .iter()
                .map(|passage| self.passage_score(index, passage) * passage.field.weight());
            let (best, sum) = found.fold((0.0, 0.0), |(best, sum), match_score| {
                (match_score.max(best), sum + match_score)
            });
            if best == 0.0 {
                return None;
            }
            // The bonus for frequent mentions is capped, so that it only breaks ties.
            score += best + (sum / 40.0).min(0.9);
        }
        let rank = |passage: &Passage| {
            let words: f32 = (0..self.stems.len())
                .map(|index| self.passage_score(index, passage))
                .sum();
            let in_a_row = f32::from(has_phrase(&passage.stems, &self.stems));
            (words + in_a_row) * passage.field.weight()
        };
        score += passages.iter().map(rank).fold(0.0, f32::max);
        // For the excerpt, prefer a text with all the query's words to a title with only one.
        let excerpt_rank = |passage: &Passage| {
            let has_all =
                (0..self.stems.len()).all(|index| self.passage_score(index, passage) > 0.0);
            rank(passage) + if has_all { 1e3 } else { 0.0 }
        };
        // Reverse the passages so that the first of equals wins, since `max_by` takes the last.
        let best = passages
            .iter()
            .rev()
            .max_by(|a, b| excerpt_rank(a).total_cmp(&excerpt_rank(b)))?;
        (!self.stems.is_empty()).then(|| Hit {
            slug,
            field: best.field,
            text: best.text,
            matches: self.matches(best),
            score,
        })
    }

    fn matches(&self, passage: &Passage) -> Vec<Range<usize>> {
        let words = passage.text.split(|c: char| !c.is_alphanumeric());
        let words = words.filter(|word| !word.is_empty()).zip(&passage.stems);
        let mut found = Vec::new();
        let mut end = 0;
        for (word, stem) in words {
            let start = end + passage.text[end..].find(word).unwrap_or_default();
            end = start + word.len();
            if (0..self.stems.len()).any(|index| self.match_score(index, stem) > 0.0) {
                found.push(start..end);
            }
        }
        found
    }
}

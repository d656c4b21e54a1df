//! Makes tapes, stills, articles and worded solutions, unless they are in the cache.

use faultline_compiler::solutions_in_words;
use faultline_lesson::Lesson;
use faultline_lesson::parser::Files;
use faultline_run::{Engine, ProgramError, Recorded, RecordingRequest};

use crate::article::{Article, Edition, Solutions};
use crate::cache::{self, Cache};
use crate::opening::Opening;
use crate::solutions::Originals;
use crate::tape;

/// The engine and cache needed to make tapes, stills and articles.
#[derive(Clone, Copy)]
pub struct Maker<'a> {
    /// Runs the lessons' programs.
    pub engine: &'a (dyn Engine + Sync),
    /// Holds earlier results.
    pub cache: &'a Cache,
}

/// One of a site's files.
pub(crate) struct SiteFile {
    pub address: String,
    /// Its key in the cache.
    pub key: String,
    pub content: Vec<u8>,
}

impl SiteFile {
    fn new(inputs: &str, (address, content): (String, Vec<u8>)) -> Self {
        Self {
            key: Self::key(inputs, &address),
            address,
            content,
        }
    }

    fn key(inputs: &str, address: &str) -> String {
        cache::key(&(inputs, address))
    }
}

/// A `Maker` for one site. If the site withholds solutions, each is replaced by a placeholder
/// program (a *stand-in*). When asked to record a stand-in, this runs the original program instead.
pub(crate) struct Recorder<'a> {
    pub maker: Maker<'a>,
    /// None if the lesson is published with its solutions.
    pub originals: Option<&'a Originals>,
}

impl Recorder<'_> {
    /// The key and the content of the tape that answers a request.
    pub fn tape(&self, request: &RecordingRequest) -> Result<(String, Vec<u8>), ProgramError> {
        let request = self.with_original_program(request);
        let key = cache::key(&request);
        let cached = self.maker.cache.get(&key);
        if let Some(tape) = cached.filter(|tape| tape::read(tape).is_some()) {
            return Ok((key, tape));
        }
        let tape = tape::write(&self.maker.engine.record(&request)?);
        self.maker.cache.put(&key, &tape);
        Ok((key, tape))
    }

    /// The program that a stand-in replaces.
    fn original(&self, program: &str) -> Option<&String> {
        self.originals?.get(program)
    }

    fn with_original_program(&self, request: &RecordingRequest) -> RecordingRequest {
        let original = self.original(&request.code);
        RecordingRequest {
            code: original.unwrap_or(&request.code).clone(),
            ..request.clone()
        }
    }

    /// A lesson's article: its page, and its figures' runs.
    pub fn article(&self, edition: &Edition, sources: &Files, lesson: &Lesson) -> Vec<SiteFile> {
        let solutions = match self.originals {
            Some(originals) => Solutions::Withheld(originals.keys().cloned().collect()),
            None => Solutions::Shown,
        };
        let article = Article::new(sources, lesson, &solutions);
        // The page without figures goes into the cache key, since it has everything that the
        // article takes from the rest of the course.
        let [(page, text), (figures, _)] = edition.files(&article);
        // Include the illustrations' inputs too, because a course's edits can reword a goal, which
        // only the illustrations show.
        let inputs = article.illustration_inputs(sources);
        let inputs = cache::key(&(text, lesson, inputs, self.originals));
        // The finished pages are never put in the cache, so they are found only if it has taken
        // them from an earlier site (`Cache::adopt`). Otherwise they are quick to rewrite from
        // cached illustrations.
        self.cached(&inputs, &[page, figures]).unwrap_or_else(|| {
            let files = edition.files(&self.illustrated(article, sources, lesson));
            files.map(|file| SiteFile::new(&inputs, file)).into()
        })
    }

    fn illustrated(&self, mut article: Article, sources: &Files, lesson: &Lesson) -> Article {
        let programs = lesson.steps.iter().map(|step| &step.action.code);
        let programs = programs.chain([&lesson.opening.code]);
        let originals: Vec<_> = programs.map(|code| self.original(code)).collect();
        let key = cache::key(&(article.illustration_inputs(sources), originals));
        let stored = self.maker.cache.get(&key);
        if let Some(article) = stored.and_then(|stored| article.with_illustrations(&stored)) {
            return article;
        }
        // A figure that fails is left out. Lint and `faultline article` report why.
        article.illustrate(Some(self));
        self.store_in_cache(lesson, &key, &article.illustrations());
        article
    }

    /// A lesson's card and stills.
    pub fn opening(
        &self,
        lesson: &Lesson,
        opening: &Opening,
        addresses: [String; 5],
    ) -> Vec<SiteFile> {
        let inputs = cache::key(&(opening, self.original(&lesson.opening.code)));
        self.cached(&inputs, &addresses).unwrap_or_else(|| {
            let files = addresses.into_iter().zip(opening.files(self));
            let files: Vec<_> = files.map(|file| SiteFile::new(&inputs, file)).collect();
            for file in &files {
                self.store_in_cache(lesson, &file.key, &file.content);
            }
            files
        })
    }

    /// The solutions of a lesson's goals in words, for the page's answer key. The page could name
    /// a solution's moves only by playing them, for which many lessons need the engine.
    pub fn solutions(&self, lesson: &Lesson, address: String) -> Vec<SiteFile> {
        let inputs = cache::key(&(&*lesson.goals, &lesson.duration, lesson.protocol()));
        let cached = self.cached(&inputs, std::slice::from_ref(&address));
        cached.unwrap_or_else(|| {
            let content = tape::encoded(&solutions_in_words(lesson, Some(self)));
            let file = SiteFile::new(&inputs, (address, content));
            self.store_in_cache(lesson, &file.key, &file.content);
            vec![file]
        })
    }

    /// Files that are made together, if the cache has them all.
    fn cached(&self, inputs: &str, addresses: &[String]) -> Option<Vec<SiteFile>> {
        let cached = |address: &String| {
            let content = self.maker.cache.get(&SiteFile::key(inputs, address))?;
            Some(SiteFile::new(inputs, (address.clone(), content)))
        };
        addresses.iter().map(cached).collect()
    }

    fn store_in_cache(&self, lesson: &Lesson, key: &str, content: &[u8]) {
        if has_its_protocol(lesson) {
            self.maker.cache.put(key, content);
        }
    }
}

/// Whether the system registered under the lesson's system name still has the lesson's
/// `protocol.py`. Figures look the system up by name, and a preview may since have registered an
/// edited version. Anything drawn with that version must not be cached for this lesson.
fn has_its_protocol(lesson: &Lesson) -> bool {
    let system = faultline_systems::find(&lesson.opening.system);
    system.is_some_and(|system| system.source() == lesson.protocol())
}

impl Engine for Recorder<'_> {
    fn record(&self, request: &RecordingRequest) -> Result<Recorded, ProgramError> {
        let (_, tape) = self.tape(request)?;
        Ok(tape::read(&tape).expect("a damaged tape is recorded again"))
    }
}

/// Records each run once. The lessons' lint shares its recordings with the site in this way.
impl Engine for Maker<'_> {
    fn record(&self, request: &RecordingRequest) -> Result<Recorded, ProgramError> {
        let maker = *self;
        let originals = None;
        Recorder { maker, originals }.record(request)
    }
}

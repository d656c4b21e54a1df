//! Makes tapes, stills and articles, unless they are in the cache.

use faultline_article::{Article, Edition, Solutions, sources_of};
use faultline_curriculum::Lesson;
use faultline_parser::Files;
use faultline_run::{Engine, ProgramError, Recorded, RecordingRequest};

use crate::cache::{self, Cache};
use crate::opening::Opening;
use crate::solutions::Originals;
use crate::tape;

/// What it takes to make them.
#[derive(Clone, Copy)]
pub struct Maker<'a> {
    /// Runs the lessons' programs.
    pub engine: &'a (dyn Engine + Sync),
    /// Has what was made before.
    pub cache: &'a Cache,
}

/// One of a site's files.
pub(crate) struct Made {
    pub address: String,
    /// Its key in the cache.
    pub key: String,
    pub content: Vec<u8>,
}

/// A maker for one site. It records a stand-in with the program that it replaces.
pub(crate) struct Recorder<'a> {
    pub maker: Maker<'a>,
    /// None if the site has its solutions.
    pub originals: Option<&'a Originals>,
}

impl Recorder<'_> {
    /// The key and the content of the tape that answers a request.
    pub fn tape(&self, request: &RecordingRequest) -> Result<(String, Vec<u8>), ProgramError> {
        let request = self.real(request);
        let key = cache::key(&request);
        let cached = self.maker.cache.get(&key);
        if let Some(tape) = cached.filter(|tape| tape::read(tape).is_some()) {
            return Ok((key, tape));
        }
        let tape = tape::write(&self.maker.engine.record(&request)?);
        self.maker.cache.put(&key, &tape);
        Ok((key, tape))
    }

    fn real(&self, request: &RecordingRequest) -> RecordingRequest {
        let original = self.originals.and_then(|all| all.get(&request.code));
        RecordingRequest {
            code: original.unwrap_or(&request.code).clone(),
            ..request.clone()
        }
    }

    /// A lesson's article: its page, and its figures' runs.
    pub fn article(&self, edition: &Edition, sources: &Files, lesson: &Lesson) -> Vec<Made> {
        let solutions = match self.originals {
            Some(originals) => Solutions::Withheld(originals.keys().cloned().collect()),
            None => Solutions::Shown,
        };
        let mut article = Article::new(sources, lesson, &solutions);
        // Even without its figures, the page has all that it takes from the rest of the course.
        let [(page, text), (figures, _)] = edition.files(&article);
        let inputs = cache::key(&(text, lesson, sources_of(sources, lesson), self.originals));
        self.cached(lesson, &inputs, [page, figures], || {
            // What fails is left out. It is for lint and `faultline article` to say why.
            article.illustrate(Some(self));
            edition.files(&article).map(|(_, content)| content)
        })
    }

    /// A lesson's card and stills.
    pub fn opening(&self, lesson: &Lesson, opening: &Opening, addresses: [String; 5]) -> Vec<Made> {
        let original = self.originals.and_then(|all| all.get(&lesson.opening.code));
        let inputs = cache::key(&(opening, original));
        self.cached(lesson, &inputs, addresses, || opening.files(self))
    }

    /// Files that are made together, unless the cache has them all.
    fn cached<const N: usize>(
        &self,
        lesson: &Lesson,
        inputs: &str,
        addresses: [String; N],
        make: impl FnOnce() -> [Vec<u8>; N],
    ) -> Vec<Made> {
        let key = |address: &str| cache::key(&(inputs, address));
        let made = |(address, content): (String, _)| Made {
            key: key(&address),
            address,
            content,
        };
        let cached = |address: &String| {
            let content = self.maker.cache.get(&key(address))?;
            Some(made((address.clone(), content)))
        };
        if let Some(files) = addresses.iter().map(cached).collect() {
            return files;
        }
        let files: Vec<_> = addresses.into_iter().zip(make()).map(made).collect();
        if has_its_protocol(lesson) {
            (files.iter()).for_each(|file| self.maker.cache.put(&file.key, &file.content));
        }
        files
    }
}

/// Figures find a protocol by its name, which a preview may since have given to an edited version.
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
        let (maker, originals) = (*self, None);
        Recorder { maker, originals }.record(request)
    }
}

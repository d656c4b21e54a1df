//! Generating a quiz's problems and their pictures, on every core.

use faultline_assembler::Snapshot;
use faultline_lesson::practice::{Kind, Topic};
use faultline_session::attempts::practice::address::MAX_SEED;
use faultline_session::attempts::practice::{Problem, survey};
use faultline_sim::{Fingerprint, Purpose, Stream};
use faultline_view::arrangement::Shown;
use faultline_view::display::Size;
use indicatif::ProgressBar;
use rayon::prelude::*;

use crate::failure::Failure;
use crate::parallel::in_parallel;
use crate::progress;

/// The size of the stage in a picture. Printed across a sheet of paper, its labels are about as
/// large as a footnote.
const STAGE: Size = Size::new(760.0, 330.0);
/// The smallest stage that has room for the mechanism beside its results.
const WIDE_STAGE: Size = Size::new(1080.0, 380.0);
/// The pictures' resolution, which is sharp enough for print at about 50 KB a picture.
const PIXELS_PER_UNIT: f32 = 1.5;

/// The different problems of one kind.
pub struct Pool {
    /// The lesson's slug.
    pub lesson: String,
    /// The lesson's title.
    pub topic: String,
    pub kind: String,
    pub title: String,
    pub items: Vec<Item>,
}

/// A [`Problem`] with a picture and a link in place of its run. Its texts are plain.
pub struct Item {
    pub ask: String,
    /// The unit of a number, which may be empty; none if the answer is one of the options.
    pub unit: Option<String>,
    pub options: Vec<Answer>,
    /// The index of the right option.
    pub answer: usize,
    pub result: String,
    pub working: String,
    /// The link to the problem's run. It reveals the answer, so it belongs in feedback only.
    pub link: String,
    pub picture: Picture,
}

/// A choice, or a number that is either right or a usual mistake.
pub struct Answer {
    pub value: String,
    pub label: String,
    /// The explanation of the error that leads to this answer, if it is a common mistake.
    pub feedback: Option<String>,
}

/// The stage at the moment of the question.
#[derive(Default)]
pub struct Picture {
    /// The image; empty unless `PoolSettings::has_pictures` is set.
    pub png: Vec<u8>,
    /// The image's width in CSS pixels.
    pub width: u32,
    pub alt_text: String,
}

/// The settings that all pools share.
pub struct PoolSettings<'a> {
    pub variants: usize,
    pub seed: u64,
    pub site: &'a str,
    pub has_pictures: bool,
}

impl PoolSettings<'_> {
    /// A pool for each kind.
    pub fn generate_pools(&self, kinds: &[(&Topic, &Kind)]) -> Result<Vec<Pool>, Failure> {
        let count = kinds.len() * self.variants;
        let bar = progress::bar("Drawing problems", count);
        let generate = |job: usize| self.generate_pool(kinds[job].0, kinds[job].1, &bar);
        let generated = in_parallel(kinds.len(), rayon::current_num_threads(), generate)?;
        drop(bar);
        let (mut pools, stages): (Vec<Pool>, Vec<Vec<Snapshot>>) = generated.into_iter().unzip();
        if self.has_pictures {
            let bar = progress::bar("Painting pictures", count);
            let items = pools.iter_mut().flat_map(|pool| &mut pool.items);
            let jobs: Vec<_> = items.zip(stages.into_iter().flatten()).collect();
            jobs.into_par_iter().for_each(|(item, stage)| {
                item.picture.png = stage.png(PIXELS_PER_UNIT);
                item.picture.width = stage.size().width as u32;
                bar.inc(1);
            });
        }
        Ok(pools)
    }

    fn generate_pool(
        &self,
        topic: &Topic,
        kind: &Kind,
        bar: &ProgressBar,
    ) -> Result<(Pool, Vec<Snapshot>), Failure> {
        let system = faultline_systems::find(&topic.system).expect("a topic's system is built in");
        let name = format!("kind {:?} of {}", kind.id, topic.lesson);
        let failure = |why: String| Failure::Failed(format!("{name}: {why} (see faultline lint)"));
        let seeds = seeds(self.seed, &topic.lesson, &kind.id);
        let (mut items, mut stages) = (Vec::new(), Vec::new());
        for problem in survey::distinct(topic, kind, system, seeds).take(self.variants) {
            let problem = problem.map_err(|why| failure(why.to_string()))?;
            if self.has_pictures {
                let session = problem.session().map_err(|why| failure(why.to_string()))?;
                let shown = problem.view(false);
                let size = if shown == Shown::Both {
                    WIDE_STAGE
                } else {
                    STAGE
                };
                stages.push(Snapshot::new(&session, size, shown, &problem.focus(false)));
            }
            items.push(Item::new(problem, self.site));
            bar.inc(1);
        }
        if items.len() < self.variants {
            return Err(Failure::Refused(format!(
                "--variants {}: {name} ran out of different problems after {}, and a quiz repeats \
                 none; ask for fewer",
                self.variants,
                items.len()
            )));
        }
        let pool = Pool {
            lesson: topic.lesson.clone(),
            topic: topic.title.clone(),
            kind: kind.id.clone(),
            title: kind.title.clone(),
            items,
        };
        Ok((pool, stages))
    }
}

impl Item {
    fn new(problem: Problem, site: &str) -> Self {
        let options = problem.options.iter().map(|option| Answer {
            value: option.value.clone(),
            label: option.label.clone(),
            feedback: (problem.mistake(&option.value)).map(|mistake| mistake.feedback.clone()),
        });
        // The stage's own description ignores hidden parts, so it could give the answer away.
        let alt_text = format!(
            "The simulation at {} s. The question states every fact that you need.",
            problem.asked_at().as_secs_f64()
        );
        Self {
            options: options.collect(),
            link: format!("{site}{}", problem.id.address()),
            picture: Picture {
                alt_text,
                ..Picture::default()
            },
            ask: problem.ask,
            unit: problem.unit,
            answer: problem.answer,
            result: problem.result,
            working: problem.working,
        }
    }

    pub fn correct_option(&self) -> &Answer {
        &self.options[self.answer]
    }
}

/// The seeds for one kind of problem. Each kind has its own stream, so that its problems do not
/// depend on the rest of the quiz.
fn seeds(seed: u64, lesson: &str, kind: &str) -> impl Iterator<Item = u64> + use<> {
    let mut name = Fingerprint::new();
    name.text(&format!("{lesson}.{kind}"));
    let mut random = Stream::derive(seed, Purpose::Workload, name.value());
    std::iter::repeat_with(move || random.range(1, MAX_SEED))
}

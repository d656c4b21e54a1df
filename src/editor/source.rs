//! Loading the lesson, the playground or the systems that edits apply to.

use std::future::ready;
use std::pin::Pin;
use std::sync::Arc;

use faultline_lesson::Lesson;
use faultline_lesson::suite::Suite;
use faultline_run::Run;
use faultline_saved_work::edits::Original;
use faultline_systems::SystemInfo;
use futures_util::future::try_join;
use serde::Deserialize;

use crate::content::{
    LessonEntry, LessonRef, LoadFailed, course, fetch_bytes, fetch_published, link,
    load_full_lesson, load_system, systems,
};

type Loading = Pin<Box<dyn Future<Output = Result<Vec<&'static SystemInfo>, LoadFailed>>>>;

/// A lesson as its author wrote it.
pub struct Source {
    pub original: Original,
    /// Whether it is one of the course's lessons, rather than a bare system.
    pub is_lesson: bool,
    /// If the site publishes the lesson with edits, the text of their file. It is empty if the file
    /// would give a solution away. For the stories, it is the one that the address names.
    pub published: Option<String>,
}

impl Source {
    /// Loads the lesson with this slug, or else the playground of `system`; `None` if the site has
    /// neither.
    pub async fn load(slug: &str, system: &str) -> Result<Option<Self>, LoadFailed> {
        let reader = link::load().await?;
        if let Some(LessonEntry(entry)) = LessonEntry::find(slug) {
            return Self::of_lesson(entry).await.map(Some);
        }
        if systems().iter().all(|(name, _)| name != system) {
            return Ok(None);
        }
        let system = (reader.with_programs)(load_system(system).await?).await?;
        let run = Run {
            lesson: slug.to_owned(),
            ..(reader.playground)(system)
        };
        let lesson = (reader.standalone)(&run, system);
        Ok(Some(Self {
            original: Original::new(lesson, system, slugs()),
            is_lesson: false,
            published: None,
        }))
    }

    /// Loads those of these systems that the site has, all at once, for stories that show them.
    pub async fn of_stories(names: &[&str]) -> Result<Option<Self>, LoadFailed> {
        let known = systems().iter().map(|(name, _)| name.as_str());
        let wanted = known.filter(|name| names.contains(name));
        let mut all: Loading = Box::pin(ready(Ok(Vec::new())));
        for name in wanted {
            all = Box::pin(async move {
                let (mut systems, system) = try_join(all, load_system(name)).await?;
                systems.push(system);
                Ok(systems)
            });
        }
        Ok(
            Original::of_stories(all.await?, slugs()).map(|original| Self {
                original,
                is_lesson: false,
                published: None,
            }),
        )
    }

    async fn of_lesson(entry: &Lesson) -> Result<Self, LoadFailed> {
        let LessonRef(lesson) = load_full_lesson(entry).await?;
        let system = load_system(&lesson.opening.system).await?;
        let mut stem = entry.slug.clone();
        let mut published = None;
        let mut lesson: Lesson = if lesson.annotations.is_some() {
            published = Some(fetch_published(&format!("{stem}.edits.bin")).await?);
            stem += ".original";
            fetch_published(&format!("{stem}.bin")).await?
        } else {
            Lesson::clone(&lesson)
        };
        if !lesson.goal_ids.is_empty() {
            lesson.set_goals(fetch_published(&format!("{stem}.goals.bin")).await?);
        }
        if lesson.diagnosis.is_some() {
            let incident = fetch_published(&format!("{stem}.incident.bin")).await?;
            lesson.incident = Some(Arc::new(incident));
        }
        if lesson.steps.iter().any(|step| step.by_code) {
            let json = fetch_bytes(&format!("{stem}.tests.json")).await?;
            let specifications: Vec<Specification> =
                serde_json::from_slice(&json).map_err(|_| LoadFailed::announced())?;
            lesson.suites = specifications
                .into_iter()
                .map(|entry| entry.suite)
                .collect();
        }
        Ok(Self {
            original: Original::new(lesson, system, slugs()),
            is_lesson: true,
            published,
        })
    }

    pub fn lesson(&self) -> &Lesson {
        self.original.lesson()
    }
}

/// The part of a published [`faultline_lesson::test_runner::Specification`] from which the rest is
/// derived.
#[derive(Deserialize)]
struct Specification {
    suite: Suite,
}

fn slugs() -> Vec<String> {
    course()
        .lessons
        .iter()
        .map(|lesson| lesson.slug.clone())
        .collect()
}

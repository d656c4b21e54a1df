//! The markup of goals and incidents. Everything below this module loads on demand.

mod actions;
pub(super) mod card;
mod dials;
mod incident;
pub(super) mod load;
mod menu;
pub(super) mod screen;

use std::pin::Pin;

use yew::Callback;

use super::view::LoadedActivity;
use crate::content::LoadFailed;
use crate::lazy::lazy;

pub(super) type Loading = Pin<Box<dyn Future<Output = Result<LoadedActivity, LoadFailed>>>>;
type IncidentLoader = fn(String, Callback<()>) -> Loading;

lazy! { goals:
    fn loader() -> Result<fn(Option<String>) -> Loading, LoadFailed> {
        Ok(|slug| Box::pin(load::goals(slug)))
    }
}

lazy! { incident:
    fn incident_loader() -> Result<IncidentLoader, LoadFailed> {
        Ok(|slug, wake| Box::pin(incident::load(slug, wake)))
    }
}

/// Loads the code that plays goals, and the goals of the lesson with this slug if it has any.
pub async fn load_goals(slug: Option<String>) -> Result<LoadedActivity, LoadFailed> {
    loader().await?(slug).await
}

/// Loads an incident's console. It records benchmarks (the runs that the learner's response is
/// compared with) in the background, and calls `wake` whenever one ends.
pub async fn load_incident(slug: String, wake: Callback<()>) -> Result<LoadedActivity, LoadFailed> {
    incident_loader().await?(slug, wake).await
}

//! Measuring a program: beside the learner's earlier designs, beside the built-in algorithms, and
//! with other seeds. The code for all that loads when it is first needed.

use faultline_run::designs::Design;
use faultline_session::Session;
use faultline_systems::SystemInfo;
use wasm_bindgen_futures::spawn_local;
use yew::html::Scope;

use super::ranks::{self, Ranks};
use super::seeds::{SeedProgress, Tally};
use super::{Code, designs, luck};
use crate::app::dom;
use crate::app::el::El;
use crate::content::LoadFailed;
use crate::lazy::lazy;
use crate::workspace::intent::Workspace;

/// Requests for measurements, and their results.
pub(super) enum Msg {
    /// The recent designs are to be shown, perhaps with a new one.
    Design(Option<Design>),
    Ranks(ranks::Msg),
    /// The run is to be repeated with other seeds.
    MoreSeeds,
    /// Results of the runs with other seeds.
    SeedResults(SeedProgress),
    /// The code has loaded for this request.
    Loaded(&'static Loaded, Box<Msg>),
}

/// Measurements of the program that ran last.
#[derive(Default)]
pub(super) struct Measures {
    loaded: Option<&'static Loaded>,
    designs: designs::SavedDesigns,
    ranks: Ranks,
    luck: Option<Tally>,
}

/// The functions that load on demand.
pub(super) struct Loaded {
    update: fn(&mut Measures, Msg, &Workspace, &Scope<Code>),
    ranks: fn(&Ranks, &SystemInfo, &yew::Callback<ranks::Msg>) -> Option<El>,
    figures: fn(&Measures, &SystemInfo, &Scope<Code>) -> [Option<El>; 2],
}

lazy! { measures:
    fn load() -> Result<&'static Loaded, LoadFailed> {
        Ok(&Loaded { update, ranks: Ranks::show, figures })
    }
}

impl Measures {
    pub fn update(&mut self, msg: Msg, workspace: &Workspace, link: &Scope<Code>) {
        match (msg, self.loaded) {
            (Msg::Loaded(loaded, msg), _) => {
                self.loaded = Some(loaded);
                (loaded.update)(self, *msg, workspace, link);
            }
            (msg, Some(loaded)) => (loaded.update)(self, msg, workspace, link),
            (msg, None) => {
                let link = link.clone();
                spawn_local(async move {
                    link.send_message(match load().await {
                        Ok(loaded) => super::Msg::Measure(Msg::Loaded(loaded, Box::new(msg))),
                        Err(LoadFailed) => super::Msg::LoadFailed,
                    });
                });
            }
        }
    }

    /// Whether any measurement is running.
    pub fn runs(&self) -> bool {
        self.ranks.runs() || self.luck.as_ref().is_some_and(Tally::runs)
    }

    pub fn stop(&mut self) {
        self.ranks.stop();
        self.luck.iter_mut().for_each(Tally::stop);
    }

    /// Forgets what was measured of an earlier program.
    pub fn forget(&mut self) {
        self.ranks = Ranks::default();
        self.luck = None;
    }

    pub fn has_seed_results(&self) -> bool {
        self.luck.is_some()
    }

    /// The ranking, or the button that asks for it.
    pub fn ranks(&self, workspace: &Workspace, link: &Scope<Code>) -> Option<El> {
        let notify = to_ranks(link);
        let info = workspace.player.read(Session::system);
        let ranking = (self.loaded).and_then(|loaded| (loaded.ranks)(&self.ranks, info, &notify));
        ranking.or_else(|| ranks::offer(&workspace.player, &notify))
    }

    /// A sentence on the other seeds, and the table of designs.
    pub fn figures(&self, info: &SystemInfo, link: &Scope<Code>) -> [Option<El>; 2] {
        (self.loaded).map_or([None, None], |loaded| (loaded.figures)(self, info, link))
    }
}

fn figures(measures: &Measures, info: &SystemInfo, link: &Scope<Code>) -> [Option<El>; 2] {
    let luck = measures.luck.as_ref();
    let (summary, range) = luck.map(|tally| luck::show(tally, info)).unzip();
    let load = link.callback(super::Msg::Design);
    let table = designs::show(&measures.designs, range.flatten(), info, &load);
    [summary, table]
}

fn to_ranks(link: &Scope<Code>) -> yew::Callback<ranks::Msg> {
    link.callback(|msg| super::Msg::Measure(Msg::Ranks(msg)))
}

fn update(measures: &mut Measures, msg: Msg, workspace: &Workspace, link: &Scope<Code>) {
    match msg {
        Msg::Design(new) => measures.designs = designs::keep(&workspace.player, new),
        Msg::Ranks(msg) => measures.ranks.update(msg, workspace, &to_ranks(link)),
        Msg::MoreSeeds => {
            let runs = |session: &Session| session.recording_of_seeds(session.end());
            let notify = link.callback(|progress| super::Msg::Measure(Msg::SeedResults(progress)));
            let recording = workspace.player.read(runs);
            measures.luck = recording.map(|recording| Tally::new(recording, notify));
        }
        Msg::SeedResults(progress) => {
            if let Some(luck) = &mut measures.luck {
                luck.take(progress);
                if !luck.runs() {
                    dom::reveal_soon("#code-luck-said");
                }
            }
        }
        Msg::Loaded(..) => {}
    }
}

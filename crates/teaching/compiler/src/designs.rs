//! The design files of a lesson's folder, which its runs and goals refer to by name.

use faultline_input::nearest::did_you_mean;
use faultline_lesson::parser::folder::DESIGN_END;
use faultline_lesson::parser::manifest::{Manifest, RunEntry, Settings};
use faultline_lesson::parser::{Diagnostics, Files, Source};
use faultline_studio::design::Design;
use faultline_systems::design::DESIGN;

/// The design files of one lesson.
#[derive(Clone, Copy)]
pub(crate) struct Designs<'a> {
    pub files: &'a Files,
    pub slug: &'a str,
}

impl<'a> Designs<'a> {
    /// Each file, with its name within the folder.
    fn all(self) -> impl Iterator<Item = (&'a str, Source<'a>)> {
        self.files.iter().filter_map(move |(path, text)| {
            let name = path.strip_prefix(self.slug)?.strip_prefix('/')?;
            name.ends_with(DESIGN_END)
                .then_some((name, Source { path, text }))
        })
    }

    /// The design in a file.
    pub fn named(self, name: &str) -> Result<Design, String> {
        let Some((_, source)) = self.all().find(|(known, _)| *known == name) else {
            let hint = if name.ends_with(DESIGN_END) {
                did_you_mean(name, self.all().map(|(known, _)| known))
            } else {
                format!("; the name of one ends in {DESIGN_END}")
            };
            return Err(format!(
                "there is no design file {name:?} beside this file{hint}"
            ));
        };
        Design::parse(source.text).map_err(|why| format!("{name}: {why}"))
    }

    /// Checks the design files, and replaces each file name in the manifest with the design in that
    /// file. Returns false if that fails.
    pub fn install(
        self,
        manifest: &mut Manifest,
        toml: &Source,
        diagnostics: &mut Diagnostics,
    ) -> bool {
        let mut is_valid = true;
        for (_, source) in self.all() {
            if let Err(error) = Design::parse(source.text) {
                let lines_before = error.line.unwrap_or(1).saturating_sub(1);
                let at: usize = source
                    .text
                    .split_inclusive('\n')
                    .take(lines_before)
                    .map(str::len)
                    .sum();
                diagnostics.add(&source, at..at, error.message);
                is_valid = false;
            }
        }
        let steps = manifest
            .steps
            .get_mut()
            .iter_mut()
            .map(|step| &mut step.action);
        let mut runs = vec![&mut manifest.opening];
        let mut settings = Vec::new();
        runs.extend(&mut manifest.reference);
        runs.extend(manifest.puzzles.iter_mut().map(|puzzle| &mut puzzle.par));
        for action in steps.chain(
            manifest
                .failures
                .iter_mut()
                .map(|failure| &mut failure.action),
        ) {
            runs.extend(&mut action.run);
            settings.push(&mut action.set);
        }
        settings.extend(runs.into_iter().flat_map(settings_of));
        is_valid && self.resolve(settings, toml, diagnostics)
    }

    /// In these settings, replaces each `design` parameter that names a file with the design in
    /// that file. Returns false if any cannot be loaded.
    pub fn resolve<'s>(
        self,
        settings: impl IntoIterator<Item = &'s mut Settings>,
        source: &Source,
        diagnostics: &mut Diagnostics,
    ) -> bool {
        let mut is_valid = true;
        for (name, value) in settings.into_iter().flatten() {
            let file = &value.get_ref().0;
            if name.get_ref() != DESIGN || !file.ends_with(".toml") || file.contains('\n') {
                continue;
            }
            match self.named(file) {
                Ok(design) => value.get_mut().0 = design.to_toml(),
                Err(why) => {
                    diagnostics.add(source, value.span(), why);
                    is_valid = false;
                }
            }
        }
        is_valid
    }
}

/// A run's parameters, and those of its panes.
pub(crate) fn settings_of(run: &mut RunEntry) -> impl Iterator<Item = &mut Settings> {
    let panes = run.panes.iter_mut().map(|pane| &mut pane.set);
    std::iter::once(&mut run.params).chain(panes)
}

//! Static checks of a lesson's programs.

use std::collections::BTreeSet;

use faultline_run::MAX_CODE_BYTES;
use faultline_run::error::listed;
use faultline_systems::protocol::FILE as PROTOCOL;

use crate::parser::diagnostic::Diagnostics;
use crate::parser::folder::{Folder, RIGHT_START, SOLUTION, STARTER, WRONG_START};
use crate::parser::manifest::Manifest;
use crate::text_problem;

/// Checks the programs that `lesson.toml` names against the files in the folder.
pub(super) fn check_files(manifest: &Manifest, folder: &Folder, diagnostics: &mut Diagnostics) {
    let has = |name: &str| folder.programs.contains_key(name);
    let mut used: BTreeSet<&str> = BTreeSet::new();
    let steps = manifest.steps.get_ref();
    let actions = manifest.actions();
    let examples = manifest.code.iter().flat_map(|code| &code.examples);
    let named = actions
        .filter_map(|action| action.code.as_ref())
        .chain(steps.iter().filter_map(|step| step.solution.as_ref()))
        .chain(examples.clone().map(|example| &example.file));
    for file in named {
        let name = file.get_ref().as_str();
        used.insert(name);
        if !has(name) {
            let allowed = listed(folder.programs.keys().copied());
            let message = if allowed.is_empty() {
                format!("there is no file {name:?} beside this one")
            } else {
                format!("there is no file {name:?} beside this one; there are: {allowed}")
            };
            diagnostics.add(&folder.toml, file.span(), message);
        }
    }
    for example in examples {
        if let Some(problem) = text_problem(example.label.get_ref(), 60) {
            diagnostics.add(
                &folder.toml,
                example.label.span(),
                format!("an example's label {problem}"),
            );
        }
    }
    let [starter, solution] = [STARTER, SOLUTION].map(|name| folder.file_name(name));
    for step in steps.iter().filter(|step| step.by_code) {
        for name in [starter, solution].into_iter().filter(|name| !has(name)) {
            let message = format!("a coding step needs a {name} beside this file");
            diagnostics.add(&folder.toml, step.id.span(), message);
        }
        if step.checks.is_empty() && !folder.tests_name(step.id.get_ref()) {
            let message = "a coding step needs at least one check, or a suite in tests.toml";
            diagnostics.add(&folder.toml, step.id.span(), message);
        }
    }
    for step in steps.iter().filter(|step| !step.by_code) {
        if let Some(file) = &step.solution {
            let message = "only a step with by_code = true can have a solution";
            diagnostics.add(&folder.toml, file.span(), message);
        }
    }
    let has_coding_step = steps.iter().any(|step| step.by_code);
    for (name, source) in &folder.programs {
        let is_tested = *name == solution
            || name.starts_with(WRONG_START)
            || folder.tests.is_some() && name.starts_with(RIGHT_START)
            || folder.tests_name(name);
        let is_used = [starter, PROTOCOL].contains(name)
            || used.contains(name)
            || has_coding_step && is_tested;
        if !is_used {
            diagnostics.add_file(source.path, "no step or example uses this program");
        }
        let bytes = source.text.len();
        if bytes > MAX_CODE_BYTES {
            let message = format!("has {bytes} bytes; the limit for a program is {MAX_CODE_BYTES}");
            diagnostics.add_file(source.path, message);
        }
    }
}

/// Checks that a lesson with programs is on a system that takes them.
pub fn check_code(manifest: &Manifest, folder: &Folder, diagnostics: &mut Diagnostics) {
    let system = faultline_systems::find(manifest.system.get_ref());
    if system.is_some_and(|info| info.code.is_none()) && !folder.programs.is_empty() {
        let message = "this system does not accept a program, but the lesson includes one";
        diagnostics.add(&folder.toml, manifest.system.span(), message);
    }
}

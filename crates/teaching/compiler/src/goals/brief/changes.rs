//! Describes in words how a design differs from a brief's starter.

use faultline_lesson::goals::Goal;
use faultline_session::attempts::briefs::Brief;
use faultline_studio::design::{Design, Item};
use faultline_systems::{ParamKind, ParamSpec, Value};

/// A brief's solution, as the changes to its starter.
pub(in crate::goals) fn solution_as_changes(goal: &Goal) -> Vec<String> {
    let Ok(brief) = Brief::of(goal) else {
        return goal.solution.clone();
    };
    let Some(design) = brief.solution() else {
        return Vec::new();
    };
    let setting = |(item, spec, value)| describe_setting(&design, item, spec, value);
    let mut lines = part_changes(&brief, &design);
    lines.extend(changed_settings(&brief, &design).into_iter().map(setting));
    lines
}

/// The changes on one line, with the settings as an author writes them.
pub(super) fn summary(brief: &Brief, design: &Design) -> String {
    let mut changes = part_changes(brief, design);
    for (item, spec, value) in changed_settings(brief, design) {
        changes.push(format!("{}.{}={value}", design.id(item), spec.name));
    }
    // Sort, so that equal designs have equal summaries in whatever order their parts were added.
    changes.sort_by_key(|change| (change.contains('='), change.clone()));
    changes.join(", ")
}

fn describe_setting(design: &Design, item: Item, spec: &ParamSpec, value: Value) -> String {
    let mut text = value.to_string();
    if let ParamKind::Choice { options, .. } = spec.kind
        && let Some((_, label)) = options.iter().find(|(name, _)| *name == text)
    {
        text = format!("“{label}”");
    }
    let gap = if ["", "%"].contains(&spec.unit) {
        ""
    } else {
        " "
    };
    format!(
        "{}: set “{}” to {text}{gap}{}",
        design.label(item),
        spec.label,
        spec.unit
    )
}

fn part_changes(brief: &Brief, design: &Design) -> Vec<String> {
    let starter = brief.starter();
    let mut lines = Vec::new();
    for part in starter
        .parts
        .iter()
        .filter(|part| design.find(&part.name).is_none())
    {
        lines.push(format!("Remove {}", part.label()));
    }
    for (index, part) in design.parts.iter().enumerate() {
        if let (None, Some(link)) = (starter.find(&part.name), design.incoming(index).next()) {
            let caller = design.parts[design.connections[link].from].label();
            let position = if part.kind.is_aside() {
                "beside"
            } else {
                "after"
            };
            lines.push(format!("Add {} {position} {caller}", part.label()));
        }
    }
    lines
}

/// The settings that a learner may change, except for those that are as in the starter.
fn changed_settings(brief: &Brief, design: &Design) -> Vec<(Item, &'static ParamSpec, Value)> {
    let before = brief.starter().parameters();
    let changed = design.parameters().into_iter().filter(|setting| {
        setting.is_relevant
            && !before
                .iter()
                .any(|old| old.name == setting.name && old.value == setting.value)
            && brief
                .rules()
                .allowed(design, setting.item, setting.spec.name)
                .is_some()
    });
    changed
        .map(|setting| (setting.item, setting.spec, setting.value))
        .collect()
}

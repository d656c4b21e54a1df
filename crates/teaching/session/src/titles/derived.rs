//! Titles made from the settings and commands in which the runs of a comparison differ.

use faultline_run::Run;
use faultline_studio::design::value::{number_text, value_text};
use faultline_systems::text::{capitalised, grouped, shortened};
use faultline_systems::{Lab, ParamSpec, Value, Values};
use faultline_view::Label;

use crate::{Session, label};

/// The maximum length of a title. It must fit in a tab and, with its term, in half of the stage.
const MAX_TITLE_CHARS: usize = 36;
pub(super) const MAX_TERM_CHARS: usize = 48;
/// Separates a title's phrases. It is a middle dot because labels and commands contain commas.
pub(super) const SEPARATOR: &str = " \u{b7} ";

/// Each pane's title and term. `authored` has the values that the panes' author gave them.
pub(super) fn titles(
    session: &Session,
    compared: &[&ParamSpec],
    authored: &[Values],
) -> Vec<[Label; 2]> {
    let panes = || 0..session.pane_count();
    let system_titles: Vec<_> = panes()
        .map(|pane| session.lab(pane).view())
        .map(|view| [view.title, view.term])
        .collect();
    let is_distinct =
        |pane: usize| (0..pane).all(|other| system_titles[other][0] != system_titles[pane][0]);
    // Each system can title its own runs. If the author used one of those titles, the comparison is
    // about exactly what they describe, so keep using them. They stay correct when the runs become
    // alike, or when a program overrides the compared setting.
    let is_authors_choice = || {
        let mut labs = authored
            .iter()
            .filter_map(|values| without_program(session, values));
        labs.any(|lab| {
            let title = lab.view().title;
            panes().any(|pane| session.pane(pane).title == *title)
        })
    };
    let suits_system = compared.len() == 1 && (panes().all(is_distinct) || is_authors_choice());
    let title = |pane: usize| {
        let mut phrases = setting_phrases(session, pane, compared);
        phrases.extend(command_phrases(session, pane));
        if phrases.is_empty() || suits_system && phrases.len() == 1 {
            return system_titles[pane].clone();
        }
        let is_short = phrases.join(SEPARATOR).chars().count() <= MAX_TITLE_CHARS / 2;
        let (title, term) = phrases.split_at(if is_short { phrases.len() } else { 1 });
        [
            shortened(&capitalised(&title.join(SEPARATOR)), MAX_TITLE_CHARS).into(),
            shortened(&term.join(SEPARATOR), MAX_TERM_CHARS).into(),
        ]
    };
    panes().map(title).collect()
}

fn without_program(session: &Session, values: &Values) -> Option<Lab> {
    session.setup.start(&Run::default(), 0, values).ok()
}

/// A phrase for each compared setting of a pane. Settings in which the panes still differ come
/// first.
pub(super) fn setting_phrases(
    session: &Session,
    pane: usize,
    compared: &[&ParamSpec],
) -> Vec<String> {
    let value = |pane: usize, spec: &ParamSpec| session.lab(pane).values().get(spec.name);
    let is_shared = |spec: &&&ParamSpec| {
        (1..session.pane_count()).all(|other| value(other, spec) == value(0, spec))
    };
    // Omit a preset if other settings are compared, because it is only shorthand for them.
    let specs = compared
        .iter()
        .filter(|spec| spec.presets.is_empty() || compared.len() == 1);
    let (shared, differing): (Vec<_>, Vec<_>) = specs.partition(is_shared);
    let phrase = |spec: &&ParamSpec| Some(setting_phrase(spec, value(pane, spec)?));
    let ordered = differing.into_iter().chain(shared);
    ordered.filter_map(phrase).collect()
}

fn setting_phrase(spec: &ParamSpec, value: Value) -> String {
    // A title has no room for a unit in words.
    let text = match value {
        _ if spec.unit == "%" => value_text(spec, value),
        Value::Choice(_) => value_text(spec, value),
        Value::Int(count @ 0..) => grouped(count.unsigned_abs()),
        _ => number_text(value),
    };
    match spec.label.split_once(", ") {
        // If the label starts with a symbol, as "R, read quorum" does, use only the symbol.
        Some((symbol, _)) if symbol.len() == 1 => format!("{symbol} = {text}"),
        _ => format!("{}: {text}", spec.label),
    }
}

/// Describes the commands that this pane has and some other lacks, or else those that it lacks.
fn command_phrases(session: &Session, pane: usize) -> Vec<String> {
    let partial = session
        .placed
        .iter()
        .filter(|placed| placed.in_panes.contains(&None));
    let (present, absent): (Vec<_>, Vec<_>) =
        partial.partition(|placed| placed.in_panes[pane].is_some());
    match (&present[..], &absent[..]) {
        ([], []) => Vec::new(),
        ([], [other]) => vec![format!(
            "without \u{201c}{}\u{201d}",
            label::long(&other.text)
        )],
        ([], _) => vec!["without the extra commands".to_owned()],
        _ => present
            .iter()
            .map(|placed| command_phrase(&placed.text))
            .collect(),
    }
}

fn command_phrase(command: &str) -> String {
    let node = |name: &str| {
        let is_word = name.chars().filter(char::is_ascii_alphabetic).count() > 1;
        format!("{} {name}", if is_word { "the" } else { "node" })
    };
    let isolated_node = |sides: &str| {
        let (first, second) = sides.split_once('|')?;
        let mut single = [first, second].into_iter();
        let name = single.find(|side| !side.contains([',', '-']))?;
        (!second.contains('|')).then(|| node(name))
    };
    match command.split(' ').collect::<Vec<_>>()[..] {
        ["crash", name] => format!("{} crashes", node(name)),
        ["restart", name] => format!("{} restarts", node(name)),
        ["partition", sides] => match isolated_node(sides) {
            Some(name) => format!("{name} is cut off"),
            None => format!("partition {sides}"),
        },
        _ => format!("with \u{201c}{}\u{201d}", label::long(command)),
    }
}

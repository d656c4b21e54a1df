//! The table that compares one variable across nodes, with a row for each of its items or
//! attributes.

use std::collections::{BTreeMap, BTreeSet};

use faultline_runtime::text::grouped;
use serde::Serialize;

use super::state::PARTS_PER_PAGE;
use super::{Link, words};
use crate::debugger::{Action, Debugger, values};
use crate::trace::{Shape, Value};

const CELL_CHARS: usize = 120;

/// A table with a column for each node.
#[derive(Debug, Serialize)]
pub struct Comparison {
    /// The variable and the moment.
    pub title: String,
    /// A link that compares the enclosing value.
    pub parent: Option<Link>,
    /// The nodes that have or had the variable.
    pub nodes: Vec<String>,
    /// Its parts, or the variable alone if it has none.
    pub rows: Vec<ComparedRow>,
    /// A link that reveals more rows, or a notice that they were left out.
    pub more: Option<Link>,
}

/// One part on every node.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ComparedRow {
    /// The part's index or key. If it has parts of its own, this links to their comparison.
    pub name: Link,
    /// Its value on each node, which leads to its last change; none where it is missing.
    pub cells: Vec<Option<Link>>,
    /// Whether the nodes disagree about it, or some lack it.
    pub differs: bool,
}

impl Debugger {
    pub(super) fn comparison(&self) -> Option<Comparison> {
        let path = self.compared.as_ref()?;
        let (nodes, node_values): (Vec<_>, Vec<_>) = self.values_by_node(path).into_iter().unzip();
        let present = || node_values.iter().flatten().copied();
        let is_set = present().all(|value| value.shape == Shape::Set);
        let parts: Vec<BTreeMap<_, _>> = node_values
            .iter()
            .map(|node_value| node_value.iter().copied().flat_map(values::parts).collect())
            .collect();
        let mut seen = BTreeSet::new();
        let mut names: Vec<_> = present()
            .flat_map(values::parts)
            .map(|part| part.0)
            .collect();
        names.retain(|name| seen.insert(name.clone()));
        // Compare part by part only if all the values have the same shape, so that `None` is not
        // taken for an empty list.
        if !present()
            .zip(present().skip(1))
            .all(|(left, right)| left.shape == right.shape)
        {
            names.clear();
        }

        let row_limit = self
            .expanded
            .get(path)
            .map_or(PARTS_PER_PAGE, |count| PARTS_PER_PAGE.max(*count));
        let mut rows: Vec<_> = names
            .iter()
            .take(row_limit)
            .map(|name| {
                let cells: Vec<_> = parts.iter().map(|parts| parts.get(name).copied()).collect();
                let has_parts = cells.iter().flatten().any(|cell| !cell.items.is_empty());
                let part_path = [path, std::slice::from_ref(name)].concat();
                let name = Link {
                    text: if is_set { String::new() } else { name.clone() },
                    action: (has_parts && !is_set).then_some(Action::Compare(Some(part_path))),
                };
                row(name, &cells, present().count())
            })
            .collect();
        if rows.is_empty() {
            rows.push(row(Link::default(), &node_values, present().count()));
        }
        let more = if names.len() > row_limit {
            let text = format!("{} more", grouped((names.len() - row_limit) as u64));
            Some(Link::new(
                text,
                Action::Expand(path.clone(), row_limit + PARTS_PER_PAGE),
            ))
        } else {
            let is_cut_short = present().any(|value| value.omitted > 0);
            is_cut_short.then(|| Link::plain("The rest is left out: too large"))
        };
        let parent = path.split_last().map(|(_, parent)| parent);
        Some(Comparison {
            title: format!("{} at {}", path.concat(), words::time(self.cursor.at)),
            parent: parent
                .filter(|parent| !parent.is_empty())
                .map(|parent| Link::new("Up", Action::Compare(Some(parent.to_vec())))),
            nodes,
            rows,
            more,
        })
    }

    /// Each node that has or had the variable with which `path` begins, and its value at `path`.
    fn values_by_node(&self, path: &[String]) -> Vec<(String, Option<&Value>)> {
        let column = |node: &str| {
            let snapshot = self.snapshot(node);
            let variable = path.get(..1)?;
            let has_variable = self
                .history
                .calls_of(node, self.history.indices().len())
                .any(|index| {
                    let state = self.history.call(index).state.iter();
                    let mut stores = state.flat_map(|state| [&state.disk, &state.memory]);
                    stores.any(|variables| values::at(variables, variable).is_some())
                });
            let name = if snapshot.is_down() {
                format!("{node} (down)")
            } else if snapshot.state.is_none() && snapshot.last_call.is_some() {
                format!("{node} (not loaded)")
            } else {
                node.to_owned()
            };
            let value = values::at(snapshot.disk(), path);
            has_variable.then(|| (name, value.or_else(|| values::at(snapshot.memory(), path))))
        };
        self.history
            .nodes()
            .into_iter()
            .filter_map(column)
            .collect()
    }
}

/// Builds a row. The nodes count as disagreeing if fewer than `expected` cells have a value.
fn row(name: Link, cells: &[Option<&Value>], expected: usize) -> ComparedRow {
    let present: Vec<_> = cells.iter().flatten().collect();
    let mut pairs = present.windows(2);
    let cell = |value: &Value| {
        let changed = value.changed;
        Link::to(values::repr(value, CELL_CHARS), changed.call, changed.place)
    };
    ComparedRow {
        name,
        cells: cells.iter().map(|value| value.map(cell)).collect(),
        differs: present.len() < expected || pairs.any(|pair| !values::are_equal(pair[0], pair[1])),
    }
}

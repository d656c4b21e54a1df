//! Matching a hand-in's owner to the rows of a gradebook.

use faultline_input::csv::Field;
use unicode_normalization::UnicodeNormalization as _;
use unicode_normalization::char::is_combining_mark;

use super::Gradebook;
use super::layout::{column, digits_at_end};
use crate::grade::owner::{Owner, Platform, is_short_id};

/// Rows of the sheet, or why none was chosen.
type Rows = Result<Vec<usize>, &'static str>;
type RowFilter<'a> = &'a dyn Fn(&[Field]) -> bool;

const NO_MATCH: &str = "matches no student in the gradebook";
const SEVERAL_MATCHES: &str = "matches several students or groups, so no points were entered";

impl Gradebook {
    /// The row of a student, or the rows of a group's members.
    pub(super) fn rows_of(&self, owner: &Owner) -> Rows {
        match owner.platform {
            _ if owner.name.is_empty() && owner.id.is_none() => Err(NO_MATCH),
            None => self.rows_by_name(&owner.name),
            Some(platform) if platform != self.layout.platform => Err(NO_MATCH),
            Some(Platform::Canvas) => self.rows_in_canvas(owner),
            Some(Platform::Moodle) => self.rows_in_moodle(owner),
        }
    }

    /// Whether Canvas has named a file after this student, and not after a group.
    pub(super) fn is_named_after(&self, row: &[Field], owner: &Owner) -> bool {
        // A file's name has the surname first, but a gradebook may have it last, so try every
        // rotation of the listed name's words.
        let listed = words(&self.full_name(row));
        let given = words(&owner.name).concat();
        (0..listed.len().max(1)).any(|at| listed[at..].concat() + &listed[..at].concat() == given)
    }

    fn rows_by_name(&self, name: &str) -> Rows {
        let sorted = |name: &str| {
            let mut words = words(name);
            words.sort();
            words
        };
        let exact = case_folded(name);
        let in_any_order = sorted(name);
        let identity_columns = ..self.layout.identity_columns;
        self.single_match(&[
            &|row| {
                row[identity_columns]
                    .iter()
                    .any(|cell| case_folded(&cell.text) == exact)
            },
            &|row| !in_any_order.is_empty() && sorted(&self.full_name(row)) == in_any_order,
        ])
    }

    fn rows_in_canvas(&self, owner: &Owner) -> Rows {
        let has_id =
            |row: &[Field], id: &Option<String>| id.as_ref() == Some(&row[self.layout.id].text);
        let rows = self.single_match(&[
            &|row| has_id(row, &owner.id) && self.is_named_after(row, owner),
            &|row| has_id(row, &owner.id) || has_id(row, &owner.other_id),
        ])?;
        // A short number in a file's name may not be an ID at all: `ann_2_10_final.py` must not
        // give its points to whoever has the ID 2. So a short ID counts only if the name matches
        // too.
        let row = &self.sheet.rows[rows[0]];
        let name = case_folded(&owner.name);
        let listed = words(&self.full_name(row));
        let is_coincidence = is_short_id(&row[self.layout.id].text)
            && (listed.is_empty() || !listed.iter().all(|word| name.contains(word)));
        if is_coincidence {
            Err(NO_MATCH)
        } else {
            Ok(rows)
        }
    }

    /// Finds the rows for a Moodle hand-in. A group's number may also be some participant's, so the
    /// name must match as well as the number.
    fn rows_in_moodle(&self, owner: &Owner) -> Rows {
        let participant = |name_matches: &dyn Fn(&str) -> bool| {
            self.single_match(&[&|row| {
                let id = &row[self.layout.id].text;
                let number = digits_at_end(id);
                Some(number) == owner.id.as_deref()
                    && (name_matches(id.trim_end_matches(number))
                        || name_matches(&self.full_name(row)))
            }])
        };
        let name = as_file_name(&owner.name);
        let given = words(&owner.name);
        // Older versions of Moodle put the group before a member's name, and some sites add a
        // login. So as a last resort, accept a hand-in's name that merely contains the listed
        // name's words.
        let is_part_of_name = |listed: &str| {
            let listed = words(listed);
            !listed.is_empty() && listed.iter().all(|word| given.contains(word))
        };
        participant(&|listed| as_file_name(listed) == name).or_else(|_| {
            self.members(&owner.name, as_zip_name)
                .or_else(|| self.members(&owner.name, as_file_name))
                .unwrap_or_else(|| {
                    participant(&is_part_of_name).or_else(|_| self.renamed_participant(owner))
                })
        })
    }

    /// The participant with a hand-in's number, whose name has changed since. If the number could be
    /// a group's instead, a part of the name must have stayed.
    fn renamed_participant(&self, owner: &Owner) -> Rows {
        let has_no_groups =
            column(&self.sheet, "Status").is_some() && column(&self.sheet, "Group").is_none();
        let given = words(&owner.name);
        let is_namesake = |row: &[Field]| words(&self.full_name(row)) == given;
        if !self.matching(&is_namesake).is_empty() {
            return Err(NO_MATCH);
        }
        self.single_match(&[&|row| {
            let listed = words(&self.full_name(row));
            Some(digits_at_end(&row[self.layout.id].text)) == owner.id.as_deref()
                && (has_no_groups || listed.iter().any(|word| given.contains(word)))
        }])
    }

    /// Whether a row has a Moodle hand-in's number, but another name.
    pub(super) fn is_renamed(&self, row: usize, owner: &Owner) -> bool {
        let given = words(&owner.name);
        let name = self.cell(row, "Full name");
        Some(digits_at_end(&self.sheet.rows[row][self.layout.id].text)) == owner.id.as_deref()
            && as_file_name(name) != as_file_name(&owner.name)
            && !words(name).iter().all(|word| given.contains(word))
            && self.members(&owner.name, as_file_name).is_none()
    }

    /// The rows of a group's members; none if no group has this name. Names are compared after
    /// `normalise` has normalised them.
    fn members(&self, name: &str, normalise: fn(&str) -> String) -> Option<Rows> {
        let name = normalise(name);
        self.layout.groups.clone().find_map(|column| {
            let rows =
                self.matching(&|row| !name.is_empty() && normalise(&row[column].text) == name);
            let group = |row: &usize| &self.sheet.rows[*row][column].text;
            let first = group(rows.first()?);
            let is_one_group = rows.iter().all(|row| group(row) == first);
            Some(is_one_group.then_some(rows).ok_or(SEVERAL_MATCHES))
        })
    }

    /// Applies the filters in order until one matches any student, and returns that student. It is
    /// an error if that filter matches several.
    fn single_match(&self, filters: &[RowFilter]) -> Rows {
        let mut found = filters.iter().map(|predicate| self.matching(predicate));
        let rows = found.find(|rows| !rows.is_empty()).ok_or(NO_MATCH)?;
        (rows.len() == 1).then_some(rows).ok_or(SEVERAL_MATCHES)
    }

    fn matching(&self, predicate: RowFilter) -> Vec<usize> {
        let rows = self.layout.students.iter().copied();
        rows.filter(|at| predicate(&self.sheet.rows[*at])).collect()
    }

    fn full_name(&self, row: &[Field]) -> String {
        let cells = match self.layout.platform {
            // The last and first names may have a column each.
            Platform::Canvas => &row[..self.layout.id],
            Platform::Moodle => &row[1..2],
        };
        let names: Vec<_> = cells.iter().map(|cell| &*cell.text).collect();
        names.join(" ")
    }
}

/// Normalises a name for comparison. Unpacking on macOS can separate accents from their letters,
/// and Canvas's lower case has no final sigma.
fn case_folded(name: &str) -> String {
    name.to_lowercase().replace('ς', "σ").nfc().collect()
}

/// The parts of a name, without case. Canvas keeps only these characters in a file's name.
fn words(name: &str) -> Vec<String> {
    let name = case_folded(name).replace(['\'', '’'], "");
    let words = name.split(|c: char| !c.is_alphanumeric() && !is_combining_mark(c));
    words
        .filter(|word| !word.is_empty())
        .map(str::to_owned)
        .collect()
}

/// A name as Moodle puts it into a zip file, with a space for each underscore.
///
/// Moodle's `PARAM_FILE` drops control characters and some punctuation. That includes the `&` of an
/// HTML entity, so `&amp;` becomes `amp;`. Its zip library then turns `*` and `?` into underscores.
fn as_zip_name(name: &str) -> String {
    let is_kept = |c: &char| !c.is_control() && !"&<>\"`|':\\/".contains(*c);
    let without = |name: String, entity: &str| name.replace(entity, "");
    let entities = ["amp;", "lt;", "gt;", "quot;", "#039;"];
    let name = entities.into_iter().fold(name.to_owned(), without);
    let name = name.replace(['_', '*', '?'], " ");
    name.nfc().filter(is_kept).collect()
}

/// Like `as_zip_name`, but with all spaces removed, because sites and unpacking programs treat them
/// differently.
fn as_file_name(name: &str) -> String {
    as_zip_name(name).split_whitespace().collect()
}

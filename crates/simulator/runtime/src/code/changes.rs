//! Diffs of dictionaries. A tape stores a diff after each call instead of the whole dictionary.

use super::{Datum, Entries};

/// The diff from `before` to `after`. Each changed key gives a list of the key, the length of its
/// value's unchanged prefix (0 unless that is a list), and the rest of the value. A list of the key
/// alone marks a deletion.
pub fn changes(before: &Entries, after: &Entries) -> Datum {
    fn lookup<'a>(entries: &'a Entries, index: usize, key: &Datum) -> Option<&'a Datum> {
        let here = entries.get(index).filter(|(other, _)| other == key);
        let found = here.or_else(|| entries.iter().find(|(other, _)| other == key));
        found.map(|(_, value)| value)
    }
    let deletions = before.iter().enumerate().filter_map(|(index, (key, _))| {
        let is_deleted = lookup(after, index, key).is_none();
        is_deleted.then(|| Datum::List(vec![key.clone()]))
    });
    let new = after
        .iter()
        .enumerate()
        .filter_map(|(index, (key, value))| {
            let old = lookup(before, index, key);
            if old == Some(value) {
                return None;
            }
            let (prefix_len, value) = match (old, value) {
                (Some(Datum::List(old)), Datum::List(new)) => {
                    let same = old.iter().zip(new).take_while(|(old, new)| old == new);
                    let prefix_len = same.count();
                    (prefix_len, Datum::List(new[prefix_len..].to_vec()))
                }
                _ => (0, value.clone()),
            };
            Some(Datum::List(vec![
                key.clone(),
                Datum::Int(prefix_len as i64),
                value,
            ]))
        });
    Datum::List(deletions.chain(new).collect())
}

/// Applies a diff from [`changes`] to a dictionary.
pub fn apply_changes(entries: &mut Entries, changes: &Datum) {
    let Datum::List(changes) = changes else {
        return;
    };
    for change in changes {
        let Datum::List(change) = change else {
            continue;
        };
        match &change[..] {
            [key] => entries.retain(|(other, _)| other != key),
            [key, Datum::Int(prefix_len), value] => {
                let position = entries.iter().position(|(other, _)| other == key);
                let position = position.unwrap_or_else(|| {
                    entries.push((key.clone(), Datum::None));
                    entries.len() - 1
                });
                match (&mut entries[position].1, value) {
                    (Datum::List(items), Datum::List(rest)) => {
                        items.truncate(*prefix_len as usize);
                        items.extend_from_slice(rest);
                    }
                    (current, value) => *current = value.clone(),
                }
            }
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn entries(entries: &[(&str, &[i64])]) -> Entries {
        let list = |items: &[i64]| Datum::List(items.iter().copied().map(Datum::Int).collect());
        let entry = |(key, items): &(&str, &[i64])| (Datum::Text((*key).into()), list(items));
        entries.iter().map(entry).collect()
    }

    #[test]
    fn applying_a_diff_reproduces_the_new_dictionary() {
        let states = [
            entries(&[]),
            entries(&[("log", &[1, 2, 3])]),
            entries(&[("log", &[1, 2, 3, 4]), ("votes", &[])]),
            entries(&[("votes", &[2]), ("log", &[1, 5])]),
            entries(&[("log", &[])]),
        ];
        for before in &states {
            for after in &states {
                let changes = changes(before, after);
                let mut changed = before.clone();
                apply_changes(&mut changed, &changes);
                let has_all = after.iter().all(|entry| changed.contains(entry));
                assert!(
                    has_all && changed.len() == after.len(),
                    "{before:?} {after:?}"
                );
            }
        }
        let appended = changes(&states[1], &states[2]);
        assert_eq!(
            appended.to_string(),
            r#"[["log", 3, [4]], ["votes", 0, []]]"#
        );
    }
}

//! Which chunks of the split program travel together in one file.

use std::collections::BTreeMap;

/// Lists of names, by name.
pub type Lists = BTreeMap<String, Vec<String>>;

/// The packs that a part loads, each with its chunks.
pub fn packs(needs: &Lists, part: &str, is_large: impl Fn(&str) -> bool) -> Lists {
    let mut packs = Lists::new();
    for chunk in &needs[part] {
        let is_shared = needs.values().filter(|list| list.contains(chunk)).count() > 1;
        let pack = if is_shared && is_large(chunk) {
            chunk
        } else {
            part
        };
        packs
            .entry(pack.to_owned())
            .or_default()
            .push(chunk.clone());
    }
    packs
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lists(entries: &[(&str, &str)]) -> Lists {
        let words = |text: &str| text.split(' ').map(str::to_owned).collect();
        entries
            .iter()
            .map(|(name, list)| ((*name).to_owned(), words(list)))
            .collect()
    }

    #[test]
    fn a_part_loads_only_its_own_chunks_whatever_other_parts_share() {
        let needs = [
            ("a", "large small own"),
            ("b", "large small x"),
            ("c", "x"),
            ("d", "x"),
        ];
        for count in [2, 4] {
            let found = packs(&lists(&needs[..count]), "a", |chunk| chunk == "large");
            assert_eq!(found, lists(&[("a", "small own"), ("large", "large")]));
        }
    }
}

//! Groups the chunks of the split program into *packs*, each of which is downloaded as one file.

use std::collections::BTreeMap;
use std::iter;

/// Lists of names, by name.
pub type Lists = BTreeMap<String, Vec<String>>;

/// From this size on, a shared chunk is worth a request of its own.
const LARGE_CHUNK_BYTES: usize = 12_000;

/// How many parts must share a chunk for it to get a file of its own. A chunk compresses better
/// within a pack, so a separate file pays off only if a visitor is likely to need it again.
const MIN_SHARING_PARTS: usize = 5;

/// A part that needs this percentage of a smaller part uses it as a base: it loads that part's
/// packs, which the visitor often has already. The studio's editor builds on the studio's system,
/// for example.
const BASE_PERCENT: usize = 95;

/// The files of a split program.
#[derive(Default)]
pub struct Packs {
    /// The chunks of each pack.
    pub chunks: Lists,
    /// The packs that each part loads. The first has the part's name.
    pub of_part: Lists,
}

/// Distributes the chunks that each part needs, given each chunk's size in bytes.
pub fn packs(needs: &Lists, size: impl Fn(&String) -> usize) -> Packs {
    let bases: BTreeMap<_, _> = needs
        .keys()
        .filter_map(|part| Some((part, base(needs, part, &size)?)))
        .collect();
    let mut beyond_base = needs.clone();
    for (part, chunks) in &mut beyond_base {
        if let Some(&base) = bases.get(part) {
            chunks.retain(|chunk| !needs[base].contains(chunk));
        }
    }
    let is_separate = |chunk: &String| {
        let users = beyond_base.values().filter(|list| list.contains(chunk));
        size(chunk) >= LARGE_CHUNK_BYTES && users.count() >= MIN_SHARING_PARTS
    };
    let mut packs = Packs::default();
    for (part, chunks) in &beyond_base {
        let (separate, together): (Vec<_>, _) = chunks.iter().cloned().partition(is_separate);
        packs.chunks.insert(part.clone(), together);
        for chunk in separate {
            packs.chunks.insert(chunk.clone(), vec![chunk]);
        }
        let names = packs.of_part.entry(part.clone()).or_default();
        for layer in iter::successors(Some(part), |part| bases.get(part).copied()) {
            names.push(layer.clone());
            names.extend(
                beyond_base[layer]
                    .iter()
                    .filter(|chunk| is_separate(chunk))
                    .cloned(),
            );
        }
    }
    packs
}

/// The largest part that a part can build on.
fn base<'a>(needs: &'a Lists, part: &str, size: &impl Fn(&String) -> usize) -> Option<&'a String> {
    let needed = &needs[part];
    let sizes = LARGE_CHUNK_BYTES..needed.iter().map(size).sum();
    let candidates = needs.iter().filter_map(|(other, chunks)| {
        let total: usize = chunks.iter().map(size).sum();
        let shared = chunks.iter().filter(|chunk| needed.contains(chunk));
        let is_needed = shared.map(size).sum::<usize>() * 100 >= total * BASE_PERCENT;
        (is_needed && sizes.contains(&total)).then_some((total, other))
    });
    candidates.max().map(|(_, other)| other)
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

    /// The packs that a part loads, each with its chunks.
    fn loaded(needs: &[(&str, &str)], part: &str) -> Lists {
        let mut packs = packs(&lists(needs), |chunk| match chunk.as_str() {
            "large" => LARGE_CHUNK_BYTES,
            "tiny" => 1,
            _ => LARGE_CHUNK_BYTES / 2,
        });
        let names = &packs.of_part[part];
        assert_eq!(names[0], part);
        packs.chunks.retain(|name, _| names.contains(name));
        packs.chunks
    }

    #[test]
    fn a_part_loads_only_its_own_chunks_whatever_other_parts_share() {
        let needs = [
            ("a", "large small own"),
            ("b", "large small x"),
            ("c", "large small x"),
            ("d", "large small y"),
            ("e", "large small z"),
            ("f", "x"),
        ];
        let of_a = |count| loaded(&needs[..count], "a");
        for count in [5, 6] {
            let expected = lists(&[("a", "small own"), ("large", "large")]);
            assert_eq!(of_a(count), expected);
        }
        assert_eq!(of_a(4), lists(&[("a", "large small own")]));
    }

    #[test]
    fn a_part_that_others_build_on_stays_in_one_pack() {
        let system = ("system", "large small tiny");
        let needs = [
            system,
            ("editor", "large small w"),
            ("brief", "large small w x"),
            ("search", "large small y"),
            ("lab", "large small z"),
        ];
        assert_eq!(loaded(&needs, "system"), lists(&[system]));
        assert_eq!(loaded(&needs, "lab"), lists(&[("lab", "z"), system]));
        let layers = lists(&[("brief", "x"), ("editor", "w"), system]);
        assert_eq!(loaded(&needs, "brief"), layers);
    }
}

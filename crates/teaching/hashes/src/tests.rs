use std::collections::BTreeSet;

use faultline_lesson::hash_batch::{HashBatch, HashedBatch};
use faultline_run::ProgramError;
use faultline_systems::sharding::known::KnownHash;
use faultline_systems::sharding::quality::{NodeChange, Rebalance};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::*;

mod private_keys;

/// A mock of the Python engine. A program's text is a well-known hash's name, `sum` or `first 8`;
/// any other text behaves as `int(key)`.
fn engine(batch: &HashBatch) -> HashedBatch {
    let hash = |key: &String| match KnownHash::from_name(&batch.code) {
        Some(hash) => Some(hash.hash(key).0),
        None if batch.code == "sum" => Some([0, 0, 0, key.bytes().map(u64::from).sum()]),
        None if batch.code == "first 8" => {
            let start: String = key.chars().take(8).collect();
            Some(KnownHash::Murmur3.hash(&start).0)
        }
        None => Some([0, 0, 0, key.parse().ok()?]),
    };
    let hashes: Option<Vec<_>> = batch.keys.iter().map(hash).collect();
    let error = ProgramError {
        line: 2,
        message: "not a number".into(),
        ..ProgramError::default()
    };
    HashedBatch {
        error: hashes.is_none().then_some(error),
        hashes: hashes.unwrap_or_default(),
        ..HashedBatch::default()
    }
}

fn finish_all_work(playground: &mut Playground) {
    while let Some(batch) = playground.next_batch() {
        playground.receive(&engine(&batch));
    }
    while playground.work() {}
}

fn after(actions: impl IntoIterator<Item = Action>) -> Playground {
    let mut playground = Playground::new(Setup::default(), Vec::new());
    for action in actions {
        playground.apply(action);
        finish_all_work(&mut playground);
    }
    playground
}

fn run(code: &str) -> Action {
    Action::Run(code.into())
}

fn preset(preset: Preset) -> Action {
    Action::SetKeys(Keys::Preset(preset, 1_000))
}

fn moved(playground: &Playground, row: usize) -> [String; 2] {
    let figures = playground.moved(&playground.rows()[row]).unwrap();
    figures.map(|figure| format!("{} {}", figure.value, figure.remark))
}

fn sentence(playground: &Playground) -> String {
    playground.sentence().unwrap().to_string()
}

#[test]
fn it_opens_on_results_without_the_engine() {
    let mut playground = after([]);
    assert_eq!(playground.next_batch(), None);
    finish_all_work(&mut playground);
    assert_eq!(
        moved(&playground, 1),
        ["22.7% moved on a ring", "74.8% moved with modulo"]
    );
    assert!(sentence(&playground).contains("node C 514 keys"));
}

#[test]
fn a_low_moved_share_is_qualified_when_one_node_has_every_key() {
    assert_eq!(
        moved(&after([run("djb2")]), 0)[0],
        "0.0% moved on a ring, but A has every key"
    );
}

#[test]
fn the_compared_version_stays_when_the_learner_runs_another_program() {
    let earlier = Function::Program("md5".into());
    let playground = after([
        run("md5"),
        Action::CompareWith(earlier),
        run("int"),
        run("crc32"),
    ]);
    assert_eq!(
        [0, 1].map(|row| moved(&playground, row)[0][..5].to_owned()),
        ["26.4%", "24.2%"]
    );
    assert_eq!(playground.title(1), "Your version 1");
    assert_eq!(playground.version("int"), None);
    assert!(sentence(&playground).ends_with("worse than chance under Avalanche."));
    assert_eq!(playground.next_failure(), Some(Tab::Avalanche));
}

#[test]
fn a_node_that_leaves_gives_up_only_its_own_keys() {
    let playground = after([run("xxhash32"), Action::SetNodes(3)]);
    assert_eq!(playground.last_change(), "node D has just left");
    assert_eq!(moved(&playground, 0)[0], "27.8% moved on a ring");
    assert!(sentence(&playground).ends_with("on these 1,000 keys, as MurmurHash3 does."));
}

#[test]
fn presets_are_distinct_and_break_weak_hashes() {
    for preset in Preset::ALL {
        let keys = Keys::Preset(preset, 100_000).list();
        assert_eq!(keys.iter().collect::<BTreeSet<_>>().len(), 100_000);
    }
    let sum = after([
        preset(Preset::Anagrams),
        run("sum"),
        Action::Show(Tab::Collisions),
    ]);
    assert!(sentence(&sum).contains("999 collisions"));

    let mut identity = after([preset(Preset::Multiples), run("int")]);
    assert!(moved(&identity, 0)[1].ends_with("A has every key"));
    assert!(
        identity
            .remark()
            .unwrap()
            .contains("MurmurHash3 places the nodes")
    );
    identity.apply(Action::Show(Tab::Avalanche));
    assert!(
        identity
            .obstacle(&identity.rows()[0])
            .unwrap()
            .ends_with("Line 2: not a number.")
    );
}

#[test]
fn one_key_has_its_hash_and_nodes() {
    let playground = after([run("sum"), Action::LookUp("aé".into())]);
    let lookup = playground.lookup(&playground.rows()[0]).unwrap();
    assert_eq!((&lookup.hex[..], lookup.decimal), ("0x000001cd", Some(461)));
    assert_eq!(lookup.owners.unwrap()[1], "B");
    assert_eq!(
        lookup
            .prefixes
            .iter()
            .map(|prefix| &prefix.hex[..])
            .collect::<Vec<_>>(),
        ["0x00000061", "0x000001cd"]
    );
}

#[test]
fn one_key_hashes_all_of_the_longest_key() {
    let key = "é".repeat(key_file::KEY_CHARS_MAX);
    let playground = after([run("md5"), Action::SetKeys(Keys::Own([key.clone()].into()))]);
    let lookup = playground.lookup(&playground.rows()[0]).unwrap();
    assert!(KnownHash::Md5.hash(&key).hex().ends_with(&lookup.hex[2..]));
    assert_eq!(
        (lookup.prefixes.len(), lookup.has_more),
        (PREFIXES_MAX, true)
    );
    let address = playground.setup().to_address(true).unwrap();
    assert_eq!(
        Linked::from_address(&address).unwrap().unwrap().setup.key,
        key
    );
}

#[test]
fn avalanche_follows_the_keys() {
    let mut playground = after([run("first 8"), Action::Show(Tab::Avalanche)]);
    assert!(sentence(&playground).starts_with("On 7-character keys like these"));
    playground.apply(preset(Preset::Emails));
    finish_all_work(&mut playground);
    assert!(sentence(&playground).contains("characters after the 8th are ignored"));
    assert_eq!(playground.rows()[0].passes(Tab::Avalanche), Some(false));
}

/// The numbers of nodes at which a hash fails the spread.
fn uneven_at(hash: KnownHash, keys: &[String]) -> Vec<u32> {
    let all = |texts: &[String]| -> Vec<_> { texts.iter().map(|text| hash.hash(text)).collect() };
    let change = |after| NodeChange { before: 1, after };
    let keys = all(keys);
    let labels = all(&change(NodeChange::NODES_MAX).labels());
    let fails = |nodes: &u32| !Rebalance::new(&keys, &labels, change(*nodes)).is_good();
    (2..=NodeChange::NODES_MAX).filter(fails).collect()
}

#[test]
fn good_hashes_rarely_fail_the_spread_on_the_presets() {
    use KnownHash::{Md5, Murmur3, Sha256, Xxhash32};

    let sets = PRESET_COUNTS.map(|count| Preset::ALL.map(|preset| (preset, count)));
    let mut failures = Vec::new();
    for (preset, count) in &sets.as_flattened()[..faultline_testing::seeds(1, 18).count()] {
        let keys = Keys::Preset(*preset, *count).list();
        for hash in [Murmur3, Xxhash32, Md5, Sha256] {
            let nodes = uneven_at(hash, &keys).into_iter();
            failures.extend(nodes.map(|nodes| (hash, preset, count, nodes)));
        }
    }
    println!("{failures:?}");
    // Chance gives about two failures in all 1,800 settings.
    assert!(failures.len() <= 5, "{failures:?}");
    assert!(!uneven_at(KnownHash::Fnv1a, &Keys::default().list()).is_empty());
}

#[test]
fn fallback_ring_points_are_scaled_to_the_programs_range() {
    let playground = after([preset(Preset::Multiples), run("int")]);
    let ring = &playground.rows()[0].rebalance.as_ref().unwrap().ring;
    assert!(ring.is_good(), "{ring:?}");
}

#[test]
fn a_stopped_run_goes_on_where_it_was() {
    let mut playground = after([Action::SetKeys(Keys::Preset(Preset::Numbered, 10_000))]);
    playground.apply(run("crc32"));
    let first = playground.next_batch().unwrap();
    playground.receive(&engine(&first));
    assert!(playground.progress().is_some_and(|done| done > 0.0));
    let second = playground.next_batch();
    playground.apply(Action::Stop);
    assert_eq!(
        (playground.next_batch(), playground.progress()),
        (None, None)
    );
    playground.apply(run("crc32"));
    assert_eq!(playground.next_batch(), second);
}

#[test]
fn stored_links_of_version_8_open() {
    let links = include_str!("../../../../tests/compat/v8/links.txt").lines();
    let contents = links.map(|link| {
        let Linked {
            setup,
            keys_left_out,
        } = Linked::from_address(link).unwrap().unwrap();
        assert_eq!(&*setup.code, "def hash(key):\n    return len(key)\n");
        assert_eq!(
            (setup.change.before, setup.change.after, &*setup.key),
            (5, 4, "é")
        );
        (
            setup.other,
            setup.keys.list()[1].clone(),
            setup.tab,
            keys_left_out,
        )
    });
    let constant = Function::Program("def hash(key):\n    return 7\n".into());
    assert_eq!(
        contents.collect::<Vec<_>>(),
        [
            (
                Function::Known(KnownHash::Crc32),
                "deucation".into(),
                Tab::Avalanche,
                None
            ),
            (constant, "<b>".into(), Tab::OneKey, None),
            (
                Function::Known(KnownHash::Md5),
                "key_1".into(),
                Tab::Spread,
                Some(70_000)
            ),
        ]
    );
}

#[test]
fn a_link_of_release_0_6_0_opens_with_its_own_keys() {
    let link = include_str!("../../../../tests/compat/b49450f4/hash-link.txt").trim();
    let Linked {
        setup,
        keys_left_out,
    } = Linked::from_address(link).unwrap().unwrap();
    assert_eq!(keys_left_out, None);
    assert!(setup.code.ends_with("return math.floor(x * 2**32)\n"));
    assert_eq!(setup.other, Function::Known(KnownHash::Murmur3));
    let keys = setup.keys.list();
    assert_eq!(
        (keys.len(), &*keys[0], &*keys[499]),
        (500, "王伟", "周静勇")
    );
    assert_eq!((setup.change.before, setup.change.after), (4, 5));
    assert_eq!((setup.tab, &*setup.key), (Tab::Spread, "周静勇"));
}

#[test]
fn bad_links_are_refused() {
    let read = |address: &str| Linked::from_address(address).unwrap().unwrap_err();
    assert_eq!(read("#/hash?hashes=9.abc"), HashLinkError::Newer);
    for keys in [
        Keys::Own([].into()),
        Keys::Own(vec!["a".to_owned(); 2].into()),
        Keys::Own(["a".repeat(key_file::KEY_CHARS_MAX + 1)].into()),
        Keys::Preset(Preset::Ids, u32::MAX),
    ] {
        let address = Setup {
            keys,
            ..Setup::default()
        }
        .to_address(true)
        .unwrap();
        assert_eq!(read(&address), HashLinkError::Invalid("set of keys"));
    }
}

fn action() -> impl Strategy<Value = Action> {
    let code = || prop::sample::select(vec!["sum", "int", "crc32"]);
    prop_oneof![
        code().prop_map(run),
        code().prop_map(|code| Action::CompareWith(Function::Program(code.into()))),
        prop::sample::select(Preset::ALL.to_vec()).prop_map(preset),
        prop::collection::btree_set(".{1,8}", 1..9)
            .prop_map(|keys| Action::SetKeys(Keys::Own(keys.into_iter().collect()))),
        (0..30u32).prop_map(Action::SetNodes),
        prop::sample::select(Tab::ALL.to_vec()).prop_map(Action::Show),
        ".{0,6}".prop_map(Action::LookUp),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 32, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn a_link_gives_the_same_screen_however_late_the_engine_answered(
        actions in prop::collection::vec(action(), 1..10),
        cut in 1..40usize,
    ) {
        let mut playground = after([]);
        for action in actions {
            let batch = playground.next_batch();
            playground.apply(action);
            if let Some(batch) = batch {
                playground.receive(&engine(&batch));
            }
            playground.work();
        }
        finish_all_work(&mut playground);

        let address = playground.setup().to_address(true).unwrap();
        let setup = Linked::from_address(&address).unwrap().unwrap().setup;
        prop_assert_eq!(&setup, playground.setup());
        let mut fresh = Playground::new(setup, Vec::new());
        finish_all_work(&mut fresh);
        prop_assert_eq!(playground.sentence(), fresh.sentence());
        for (row, again) in playground.rows().iter().zip(fresh.rows()) {
            prop_assert_eq!(&playground.scores(row)[..3], &fresh.scores(again)[..3]);
        }
        prop_assert!(Linked::from_address(&address[..address.len() - cut]).unwrap().is_err());
    }
}

#[test]
fn every_tab_has_a_drawing_in_which_keys_stay_text() {
    let keys = ["<i>a", "a<i>"].map(str::to_owned);
    let mut playground = after([run("sum"), Action::SetKeys(Keys::Own(keys.into()))]);
    for (tab, expected) in Tab::ALL.into_iter().zip([
        "moved on a ring",
        "&lt;i&gt;a, a&lt;i&gt;",
        "<svg",
        "on a ring, node",
    ]) {
        playground.apply(Action::Show(tab));
        let drawing = playground.drawing().unwrap();
        assert!(drawing.contains(expected), "{drawing}");
        assert!(drawing.contains("Your hash") && !drawing.contains("<i>"));
    }
    playground.apply(run("first 8"));
    assert_eq!(playground.drawing(), None);
}

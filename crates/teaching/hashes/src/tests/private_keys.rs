//! Checks that a link made without the learner's keys leaks none, whatever actions came before.

use faultline_run::{LINK_VERSION, decode};

use super::*;

const DOMAIN: &str = "@clinic.example";

fn paste(text: &str) -> Action {
    Action::SetKeys(Keys::Own(key_file::parse(text).unwrap().keys.into()))
}

fn paste_patients() -> Action {
    paste(&format!("ada{DOMAIN}\ngrace{DOMAIN}\nedsger{DOMAIN}\n"))
}

/// Whether a link contains `text`. It searches the decompressed bytes, because parsing the link
/// could skip a field that is present.
fn mentions(address: &str, text: &str) -> bool {
    let (_, body) = address.split_once('.').unwrap();
    let (_, bytes) = decode(&format!("{LINK_VERSION}.{body}")).unwrap();
    String::from_utf8_lossy(&bytes).contains(text)
}

#[test]
fn no_key_is_left_in_a_link_without_keys() {
    let look_up = |name: &str| Action::LookUp(format!("{name}{DOMAIN}"));
    let earlier_version = Action::CompareWith(Function::Program("sum".into()));
    for actions in [
        vec![paste_patients()],
        vec![paste_patients(), Action::Show(Tab::OneKey), look_up("ada")],
        vec![paste_patients(), look_up("not-in-the-list")],
        vec![paste("one\ntwo"), look_up("ada"), Action::Show(Tab::Spread)],
        vec![paste_patients(), run("sum"), run("crc32"), earlier_version],
    ] {
        let playground = after(actions.clone());
        let [with, without] = [true, false].map(|has_keys| playground.setup().to_address(has_keys));
        assert!(mentions(&with.unwrap(), DOMAIN), "{actions:?}");
        assert!(!mentions(&without.unwrap(), DOMAIN), "{actions:?}");
        let page_address = playground.setup().to_page_address();
        assert!(!mentions(&page_address, DOMAIN), "{actions:?}");
    }
}

#[test]
fn keys_that_were_replaced_are_in_no_link() {
    for replacement in [preset(Preset::Ids), paste("one\ntwo")] {
        let playground = after([paste_patients(), replacement]);
        assert!(!mentions(&playground.setup().to_page_address(), DOMAIN));
    }
}

#[test]
fn a_link_records_how_many_keys_did_not_fit() {
    let anagrams = Keys::Preset(Preset::Anagrams, 99_999).list().join("\n");
    let mut playground = after([]);
    playground.apply(paste(&format!("{anagrams}\nada{DOMAIN}")));
    let setup = playground.setup();
    assert_eq!(setup.to_address(true), Err(HashLinkError::TooLong));
    let address = setup.to_page_address();
    assert!(!mentions(&address, DOMAIN));
    assert_eq!(
        Linked::from_address(&address),
        Some(Ok(Linked {
            setup: Setup::default(),
            keys_left_out: Some(100_000)
        }))
    );
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    /// Two learners who differ only in the keys that they paste and look up get the same link.
    #[test]
    fn a_link_without_keys_depends_only_on_their_number(
        before in prop::collection::vec(action(), 0..5),
        later in prop::collection::vec(action(), 0..5),
    ) {
        let keeps_own_keys = |action: &Action| !matches!(action, Action::SetKeys(Keys::Preset(..)));
        let later = later.into_iter().filter(keeps_own_keys);
        let actions: Vec<_> = before.into_iter().chain([paste_patients()]).chain(later).collect();
        let [first, second] = ["", "other "].map(|prefix| {
            let renamed = |key: &String| format!("{prefix}{key}");
            let mut playground = Playground::new(Setup::default(), Vec::new());
            for action in &actions {
                playground.apply(match action {
                    Action::SetKeys(Keys::Own(keys)) => {
                        Action::SetKeys(Keys::Own(keys.iter().map(renamed).collect()))
                    }
                    Action::LookUp(key) => Action::LookUp(renamed(key)),
                    other => other.clone(),
                });
            }
            playground.setup().to_address(false)
        });
        prop_assert_eq!(first, second);
    }
}

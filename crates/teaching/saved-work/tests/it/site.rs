//! Several sites on one host keep their work apart, and each has what earlier releases saved.

use std::collections::BTreeMap;

use faultline_saved_work::site::SiteStore;
use faultline_saved_work::{Store, history};

use crate::{Memory, compat_file};

const CODE: &str = "faultline.code.31-echo";
const AUTOSAVE: &str = "faultline.history.31-echo.a-0001";

fn opened<'a>(host: &'a Memory, path: &'a str) -> SiteStore<'a> {
    let site = SiteStore { host, path };
    site.adopt();
    site
}

fn contents(store: &dyn Store) -> BTreeMap<String, String> {
    let keys = store.keys();
    let entries = keys
        .iter()
        .map(|key| (key.clone(), store.get(key).unwrap()));
    let entries: BTreeMap<_, _> = entries.collect();
    assert_eq!(entries.len(), keys.len(), "a key is listed twice");
    entries
}

fn size(host: &Memory) -> usize {
    let values = host.values.borrow();
    values
        .iter()
        .map(|(key, text)| key.len() + text.len())
        .sum()
}

#[test]
fn work_stays_on_its_site_and_settings_are_shared() {
    let host = Memory::default();
    let paths = ["/", "/cs425/", "/cs425/2027/", "/cs101/"];
    for path in paths {
        let site = opened(&host, path);
        assert_eq!(site.get(CODE), None, "{path}");
        site.set(CODE, path).unwrap();
        site.set("faultline.theme", "dark").unwrap();
    }
    for path in paths {
        let expected = Memory::with(&[(CODE, path), ("faultline.theme", "dark")]);
        assert_eq!(contents(&opened(&host, path)), contents(&expected));
    }
    assert_eq!(host.get("faultline.theme").as_deref(), Some("dark"));
}

#[test]
fn every_site_has_all_of_an_earlier_releases_work_however_full_the_browser_is() {
    for release in ["1386b63", "84052046", "432c1697"] {
        let json = compat_file(&format!("{release}/storage.json"));
        let earlier: BTreeMap<String, String> = serde_json::from_str(&json).unwrap();
        for room in [0, 50, 2_000, 5_000_000] {
            let mut host = Memory::default();
            host.values.replace(earlier.clone());
            host.quota = Some(size(&host) + room);
            for path in ["/cs425/", "/cs101/", "/cs425/"] {
                assert_eq!(
                    contents(&opened(&host, path)),
                    earlier,
                    "{release} with {room}"
                );
            }
        }
    }
}

#[test]
fn adopted_work_is_a_copy() {
    let host = Memory::with(&[(CODE, "earlier"), ("faultline.progress", "steps")]);
    let first = opened(&host, "/cs425/");
    first.set(CODE, "later").unwrap();
    first.remove("faultline.progress");
    let second = opened(&host, "/cs101/");
    assert_eq!(second.get(CODE).as_deref(), Some("earlier"));
    assert_eq!(second.get("faultline.progress").as_deref(), Some("steps"));

    // A third course on the host still runs an earlier release.
    host.set(CODE, "elsewhere").unwrap();
    host.set(AUTOSAVE, "1 5 ran\nelsewhere").unwrap();
    assert_eq!(
        contents(&opened(&host, "/cs425/")),
        contents(&Memory::with(&[(CODE, "later")]))
    );
    assert_eq!(history::versions(&second, "31-echo")[0].code, "earlier");
}

#[test]
fn an_earlier_releases_autosaves_still_make_room() {
    let autosave = format!("1 5 autosave\n{}", "x".repeat(1_000));
    let mut host = Memory::with(&[(AUTOSAVE, &autosave)]);
    host.quota = Some(size(&host) + 200);
    let site = opened(&host, "/cs425/");
    assert_eq!(history::save(&site, CODE, &"y".repeat(500)), Ok(()));
    assert_eq!(site.keys(), [CODE]);
}

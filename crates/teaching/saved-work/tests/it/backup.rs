use faultline_run::designs::Designs;
use faultline_saved_work::Store;
use faultline_saved_work::backup::Backup;
use faultline_saved_work::draft::Draft;
use faultline_saved_work::progress::{KEY, Progress, Standing};
use faultline_saved_work::recovery::{recover, set_aside};
use faultline_session::sharing::Story;
use proptest::prelude::*;

use crate::{COURSE, Memory, compat_file, seeded};

const STORIES: &str = "faultline.stories.09-bully";
const DESIGNS: &str = "faultline.designs.27-your-design";

fn released() -> Memory {
    Memory {
        values: serde_json::from_str(&compat_file("1386b63/storage.json")).unwrap(),
        quota: None,
    }
}

fn file(store: &Memory) -> String {
    Backup::of(store, &Progress::default()).to_text()
}

fn restore(file: &str, store: &Memory) {
    Backup::from_text(file)
        .unwrap()
        .restore(store, &COURSE)
        .unwrap();
}

#[test]
fn a_backup_holds_all_our_values_and_nobody_elses() {
    let store = released();
    Draft::new("13-hash", 1, "")
        .edit(&store, 5, "# mine")
        .unwrap();
    store.set("faultline.of-a-later-release", "?").unwrap();
    set_aside(&store, STORIES, "[{").unwrap();
    let ours = store.clone();
    store.set("another-site", "secret").unwrap();
    let fresh = Memory::default();
    restore(&file(&store), &fresh);
    assert_eq!(fresh, ours);
}

#[test]
fn a_backup_of_release_84052046_brings_back_what_its_browser_held() {
    let held = Memory {
        values: serde_json::from_str(&compat_file("84052046/storage.json")).unwrap(),
        quota: None,
    };
    let restored = Memory::default();
    restore(&compat_file("84052046/backup.json"), &restored);
    assert_eq!(restored, held);
    recover(&restored, &COURSE, |_, _| true).unwrap();
    assert_eq!(restored, held);
    for (slug, versions, start) in [
        ("15-limiter", 1, "# unfinished"),
        ("27-your-design", 2, "# second design"),
        ("protocol:paxos", 1, "# my copy of Paxos"),
    ] {
        let programs = restored.programs(slug);
        assert_eq!(programs.len(), versions, "{slug}");
        assert!(programs[0].starts_with(start), "{slug}");
    }
}

#[test]
fn a_backup_tells_a_viewed_solution_from_a_solved_exercise() {
    let progress = Progress::parse("35-few-messages one two viewed_two=1\n").unwrap();
    let file = Backup::of(&Memory::default(), &progress).to_text();
    let restored = Backup::from_text(&file).unwrap().progress;
    let standings = ["one", "two"].map(|step| restored.of("35-few-messages").standing(step));
    assert_eq!(standings, [Standing::Solved, Standing::Viewed]);
}

#[test]
fn restoring_keeps_the_work_of_both_sides_and_can_be_repeated() {
    let story = released()
        .get(STORIES)
        .unwrap()
        .replace("two die", "one dies");
    let store = Memory::with(&[
        (KEY, "06-quorums one-down\n"),
        (STORIES, &story),
        (DESIGNS, r#"[{"code":"here","figures":[1.0]}]"#),
        ("faultline.code.15-limiter", "# here"),
        ("faultline.theme", "light"),
    ]);
    restore(&file(&released()), &store);
    let get = |key| store.get(key).unwrap();
    assert!(get(KEY).starts_with("06-quorums one-down in-both\n03-balancing"));
    assert_eq!(Story::list_from_text(&get(STORIES)).unwrap().len(), 2);
    assert_eq!(Designs::from_text(&get(DESIGNS)).unwrap().0.len(), 3);
    assert_eq!(get("faultline.code.15-limiter"), "# here");
    assert!(store.programs("15-limiter")[0].starts_with("# unfinished"));
    assert_eq!(get("faultline.theme"), "light");
    let once = store.clone();
    restore(&file(&released()), &store);
    assert_eq!(store, once);
}

#[test]
fn what_was_set_aside_returns_once_it_can_be_read() {
    let store = Memory::default();
    for (key, text) in released().values.take() {
        set_aside(&store, &key, &text).unwrap();
    }
    recover(&store, &COURSE, |_, text| text == "dark").unwrap();
    assert_eq!(store, released());
}

#[test]
fn only_the_damaged_lines_of_progress_stay_set_aside() {
    let store = Memory::default();
    set_aside(&store, KEY, "{}").unwrap();
    set_aside(&store, KEY, "05-sharding joined\n<?>\n").unwrap();
    recover(&store, &COURSE, |_, _| false).unwrap();
    let expected = [
        (KEY, "05-sharding joined"),
        ("faultline.progress.unreadable", "{}"),
        ("faultline.progress.unreadable.2", "<?>"),
    ];
    assert_eq!(store, Memory::with(&expected));
}

#[test]
fn a_wrong_file_is_refused_with_the_cause() {
    let good = file(&released());
    for (wrong, cause) in [
        (
            good.replace("faultline.theme", "token"),
            "\"token\" does not start with",
        ),
        (
            good.replace("\"version\": 2", "\"version\": 3"),
            "newer Faultline",
        ),
        (good.replace("\"dark\"", "7"), "expected a string"),
        (compat_file("1386b63/run.json"), "under Share"),
        (good[..40].to_owned(), "incomplete (EOF"),
        (String::new(), "empty"),
        ("{}".to_owned(), "another kind of JSON"),
        ("hello".to_owned(), "not valid JSON"),
    ] {
        let why = Backup::from_text(&wrong).unwrap_err().to_string();
        assert!(why.contains(cause), "{why}");
    }
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn any_stored_text_survives_a_backup(
        kind in "progress|(history|code|stories|puzzles|designs)\\.l\\.1|theme",
        text in "(1 [0-9]{0,22} (ran|x)\n)?\\PC{0,30}",
    ) {
        let fresh = Memory::default();
        restore(&file(&Memory::with(&[(&format!("faultline.{kind}"), &text)])), &fresh);
        prop_assert!(fresh.programs("l").iter().all(|code| text.ends_with(code)));
        prop_assert_eq!(fresh.values.take().into_values().collect::<Vec<_>>(), [text]);
    }
}

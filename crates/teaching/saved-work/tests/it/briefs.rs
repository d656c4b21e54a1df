use faultline_saved_work::backup::Backup;
use faultline_saved_work::briefs::{BriefWork, MAX_WINS, Win};
use faultline_saved_work::progress::Progress;
use faultline_saved_work::{Store as _, studio};

use crate::{COURSE, Memory};

fn work(store: &Memory) -> BriefWork<'_> {
    BriefWork::of(store, "shop", "design")
}

fn win(cost_usd: u32) -> Win {
    Win {
        design: format!("costs {cost_usd}"),
        cost_usd,
        latency_ms: 80.0,
        availability_percent: 99.5,
    }
}

#[test]
fn a_backup_adds_its_wins_and_loses_neither_draft() {
    let here = Memory::default();
    let there = Memory::default();
    for (store, draft, cost) in [(&here, "here", 300), (&there, "there", 200)] {
        work(store).save_draft(draft, "", 1).unwrap();
        work(store).add_win(win(cost)).unwrap();
    }
    let file = Backup::of(&there, &Progress::default()).to_text();
    for _ in 0..2 {
        Backup::from_text(&file)
            .unwrap()
            .restore(&here, &COURSE)
            .unwrap();
        assert_eq!(work(&here).wins(), [win(300), win(200)]);
        assert_eq!(work(&here).draft().unwrap(), "here");
        assert_eq!(studio::list(&here)[0].text, "there");
    }
}

#[test]
fn another_tabs_draft_moves_to_the_studio() {
    let store = Memory::default();
    work(&store).save_draft("first", "", 1).unwrap();
    work(&store).save_draft("left", "first", 2).unwrap();
    assert_eq!(studio::list(&store), []);
    work(&store).save_draft("right", "first", 3).unwrap();
    assert_eq!(studio::list(&store)[0].text, "left");
}

#[test]
fn a_long_list_keeps_the_best_and_the_latest() {
    let store = Memory::default();
    for cost in [500, 100].into_iter().chain(600..620) {
        work(&store).add_win(win(cost)).unwrap();
    }
    let wins = work(&store).wins();
    assert_eq!(wins.len(), MAX_WINS);
    assert!(wins.contains(&win(100)) && wins.ends_with(&[win(619)]));
}

#[test]
fn a_damaged_list_is_set_aside() {
    let store = Memory::with(&[("faultline.wins.v1.shop.design", "[{")]);
    work(&store).add_win(win(1)).unwrap();
    assert_eq!(work(&store).wins(), [win(1)]);
    assert_eq!(
        store
            .get("faultline.wins.v1.shop.design.unreadable")
            .unwrap(),
        "[{"
    );
}

//! The links and the saved work of earlier releases open in the page. See `tests/compat/README.md`.

use std::rc::Rc;

use faultline_compiler::Selection;
use faultline_lesson::parser::Files;
use faultline_page::Notice;
use faultline_page::brief::BriefMessage;
use faultline_page::goal::Author;
use faultline_page::incident::Responder;
use faultline_page::journey::Journey;
use faultline_page::studio::{Studio, StudioDialog, StudioMessage};
use faultline_saved_work::backup::Backup;
use faultline_saved_work::results::{self, Results};
use faultline_saved_work::review::Review;
use faultline_saved_work::{Store as _, bookmarks};
use faultline_session::Session;
use faultline_session::sharing::Address;
use faultline_studio::design::Design;

use crate::support::{COURSE, Device, FILES, Tab, assert_says, opening, pinned};

/// A device that holds what a release's page stored. Release 0.1.0 could save only its progress.
fn device_of(release: &str) -> Rc<Device> {
    let file = match release {
        "1386b63" => "progress.json",
        _ => "backup.json",
    };
    let backup = Backup::from_text(&pinned(&format!("{release}/{file}"))).unwrap();
    let device = Device::default();
    backup.restore(&device, &COURSE).unwrap();
    device.progress.replace(backup.progress.migrated(&COURSE));
    Rc::new(device)
}

/// Opens a tab with reduced motion, so that nothing plays by itself.
fn open_on(device: &Rc<Device>, address: &str) -> Tab {
    let mut tab = Tab::start(opening(address, device), device.clone(), true);
    tab.rest();
    tab
}

fn open(address: &str) -> Tab {
    open_on(&Rc::default(), address)
}

/// Opens the first `count` links of a release, each of which must give these notices.
fn check_links(release: &str, count: usize, notices: &[Notice]) {
    let file = format!("{release}/links.tsv");
    let links = pinned(&file);
    let corrections = pinned("corrections.tsv");
    let links: Vec<_> = links.lines().collect();
    for (number, line) in (1..).zip(&links[..count]) {
        let (link, saved) = line.split_once('\t').unwrap();
        let row = format!("{file}:{number}\t/fingerprint\t\"");
        let corrected = corrections
            .lines()
            .find_map(|line| line.strip_prefix(&row)?.split('"').next());
        let tab = open(link);
        let found = format!("{:016x}", tab.session().fingerprint());
        assert_eq!(found, corrected.unwrap_or(saved), "{file}:{number}");
        assert_eq!(tab.notices(), notices, "{file}:{number}");
    }
}

#[test]
fn links_of_release_0_0_1_open_their_runs_with_a_warning() {
    let links = pinned("4f50318/links.txt");
    let lines: Vec<_> = links.lines().collect();
    // The two links that are left out never opened.
    for index in [1, 2, 5, 6, 7] {
        let (code, rest) = lines[index].split_once(r#" {"of":""#).unwrap();
        let (name, _) = rest.split_once('"').unwrap();
        let link = format!("#/{name}?run={code}");
        let run = Address::parse(&link).unwrap().run().unwrap().unwrap();
        let mut replayed = Session::open(&COURSE, run).unwrap();
        while !replayed.settle(u64::MAX).reached {}

        let tab = open(&link);
        assert_eq!(tab.session().fingerprint(), replayed.fingerprint());
        assert_eq!(tab.notices(), [Notice::SavedByOlderVersion], "{link}");

        // The page's own link to the same run has a fingerprint, which matches.
        let shared = faultline_page::address_of(tab.session()).unwrap();
        assert_eq!(open(&shared).notices(), [], "{link}");
    }
}

#[test]
fn links_of_release_0_1_0_open_with_their_fingerprints_and_a_warning() {
    check_links("1386b63", 20, &[Notice::SavedByOlderVersion]);
}

#[test]
fn links_of_release_0_2_0_open_with_their_fingerprints() {
    check_links("84052046", 30, &[]);
}

#[test]
fn links_of_release_0_3_0_open_with_their_fingerprints() {
    // The last two are incidents, whose pages show no fingerprint.
    check_links("d0ac6bed", 10, &[]);
}

#[test]
fn links_of_release_0_4_0_open_with_their_fingerprints() {
    check_links("01aeb788", 4, &[]);
}

#[test]
fn links_of_release_0_5_0_open_with_their_fingerprints() {
    check_links("cc79062b", 4, &[]);
}

#[test]
fn links_of_release_0_6_0_open_with_their_fingerprints() {
    check_links("b49450f4", 7, &[]);
}

#[test]
fn links_of_release_0_7_0_open_with_their_fingerprints() {
    check_links("432c1697", 8, &[]);
}

#[test]
fn edited_copies_open_at_their_added_steps() {
    for (slug, step, heading, command) in [
        ("08-gossip", "added-de2f", "El nodo 5 se cayó", "crash 5"),
        ("34-cut-cable", "added-2774", "¿Y si n2 se cae?", "crash n2"),
        (
            "82-front-page",
            "added-9d7f",
            "La base de datos",
            "crash A1",
        ),
    ] {
        let link = pinned(&format!("b49450f4/{slug}.link.txt"));
        let tab = open(&format!("{}&step={step}", link.trim()));
        assert_says(tab.heading(), heading);
        assert_says(tab.commands(), command);
        assert_eq!(tab.notices(), [], "{slug}");
    }
}

#[test]
fn stories_open_at_their_questions() {
    let tab = open(pinned("1386b63/story-link.txt").trim());
    assert_says(tab.text(), "Who leads if 2 dies too?");
    assert_eq!(tab.notices(), [Notice::SavedByOlderVersion]);

    let tab = open(pinned("84052046/story-link.txt").trim());
    assert_says(tab.text(), "What happens if it crashes?");
    assert_eq!(tab.notices(), []);
}

#[test]
fn a_link_that_was_handed_in_still_wins() {
    let open_first = |file| open(pinned(file).split(['\t', '\n']).nth(2).unwrap());
    let tab = open_first("d0ac6bed/goals.tsv");
    assert!(tab.goal().board().is_won());
    assert_says(tab.verdict(), "5 of 5");

    let tab = open_first("01aeb788/goals.tsv");
    assert!(tab.active_brief().unwrap().is_won());

    let tab = open_first("b49450f4/goals.tsv");
    assert!(tab.goal().board().is_won());
}

#[test]
fn saved_lesson_progress_is_preserved() {
    // The last column is the number of steps done, or `None` for a finished lesson.
    for (release, slug, done) in [
        ("1386b63", "34-cut-cable", None),
        ("84052046", "31-echo", None),
        ("84052046", "32-unique-ids", None),
        ("84052046", "05-sharding", Some(3)),
        ("84052046", "27-your-design", Some(1)),
        ("d0ac6bed", "31-echo", Some(3)),
        ("cc79062b", "60-fsync", Some(2)),
        ("b49450f4", "08-gossip", None),
        ("432c1697", "09-bully", None),
    ] {
        let progress = device_of(release).progress.take();
        let journey = Journey {
            course: &COURSE,
            progress: &progress,
            bookmarks: String::new(),
            choice: String::new(),
        };
        let (found, total) = journey.steps_done(COURSE.lesson(slug).unwrap());
        assert_eq!((found < total).then_some(found), done, "{release} {slug}");
    }
}

#[test]
fn the_home_page_counts_solved_goals_and_offers_the_rest_again() {
    let outline = Selection::new(FILES.clone(), Files::new()).outline(&COURSE);
    for (release, solved, missed, unsolved) in [
        ("d0ac6bed", ("06-quorums", 2, 5), 2, "two-leaders"),
        ("01aeb788", ("81-launch-day", 1, 2), 0, "design"),
    ] {
        let device = device_of(release);
        let review = Review::new(&outline, &|lesson| {
            let stored = device.get(&results::key(&lesson.slug));
            Results::parse(&stored.unwrap_or_default()).unwrap()
        });
        let (slug, in_lesson, in_all) = solved;
        assert_eq!(review.solved_in(slug), in_lesson, "{release}");
        assert_eq!(review.solved(), in_all, "{release}");
        assert_eq!(review.missed.len(), missed, "{release}");
        let mut offered = review.unsolved.iter();
        assert!(offered.any(|(_, goal, _)| goal.id == unsolved), "{release}");
    }
}

#[test]
fn a_solved_goal_offers_its_solution() {
    let device = device_of("d0ac6bed");
    let tab = open_on(&device, "#/06-quorums?step=in-both");
    let solution = open_on(&device, tab.goal().saved_solution(&tab.state).unwrap());
    assert!(solution.goal().board().is_won());
    assert_says(solution.verdict(), "Solved in 1 move.");
}

#[test]
fn a_post_mortem_looks_back_on_the_saved_response() {
    for (slug, failed, action) in [
        ("91-table-errors", 160_115, "Add metadata servers"),
        ("93-slow-site", 3_942, "Make E1 the primary"),
    ] {
        let address = format!("#/{slug}?step=post-mortem");
        let tab = open_on(&device_of("d0ac6bed"), &address);
        let (responder, report) = tab.console().reviewed(&tab.state).unwrap();
        assert_eq!(responder, Responder::Learner);
        assert_eq!(report.score.failed.round() as u64, failed);
        assert!(report.timeline.iter().any(|entry| entry.says == action));
    }
}

fn instances(design: &Design) -> i64 {
    let shop = &design.parts[design.find("Shop").unwrap()];
    shop.settings.int("instances")
}

#[test]
fn the_studio_has_the_saved_designs_and_the_unapplied_text() {
    fn studio(tab: &Tab) -> &Studio {
        tab.state.activity().get().unwrap()
    }
    let device = device_of("01aeb788");
    let mut opening = opening("#/studio", &device);
    opening.guest = Some(Box::new(Studio::new(&opening.session, device.clone())));
    let mut tab = Tab::start(opening, device, true);

    let (latest, file) = studio(&tab).library().to_continue().unwrap();
    assert_eq!(latest.title, "Zoë’s shop");
    tab.send(StudioMessage::Open(file.into()))
        .send(StudioMessage::ShowDialog(Some(StudioDialog::Designs)));
    let library = studio(&tab).library();
    let listed: Vec<_> = (library.entries().iter())
        .map(|entry| instances(entry.design.as_ref().unwrap()))
        .collect();
    assert_eq!(listed, [4, 5]);
    // Otherwise the next edit would leave the design in the list twice.
    assert!(library.is_open(&library.entries()[0]));
    let download = studio(&tab).design().to_toml();
    assert_says(&download, "# Homework 4: café ✓");
    assert_says(&download, "instances = 4 # One is a spare.");

    tab.send(StudioMessage::ShowDialog(Some(StudioDialog::Text)));
    let editor = studio(&tab).editor();
    assert!(editor.is_edited() && editor.text().starts_with("# Not finished\n"));
}

#[test]
fn a_brief_has_its_design_in_progress_and_its_wins() {
    let mut tab = open_on(&device_of("01aeb788"), "#/81-launch-day?step=design");
    let brief = tab.active_brief().unwrap();
    assert!(brief.is_solved() && brief.author() == Author::Learner);
    assert_eq!(instances(brief.studio().design()), 5);
    let rows = brief.scores();
    let wins: Vec<_> = (rows.iter())
        .filter_map(|row| Some((row.index?, row.figures[0].as_str())))
        .collect();
    assert_eq!(wins, [(1, "$265"), (0, "$305")]);

    tab.send(BriefMessage::Restore(0)).rest();
    let brief = tab.active_brief().unwrap();
    assert_eq!(instances(brief.studio().design()), 4);
    assert_eq!(brief.scores()[0].figures, rows[2].figures);
}

#[test]
fn an_advanced_brief_has_its_winning_design() {
    let tab = open_on(&device_of("cc79062b"), "#/96-paid-for-nothing?step=design");
    let brief = tab.active_brief().unwrap();
    assert!(brief.is_solved() && brief.author() == Author::Learner);
    assert_says(brief.studio().design().to_toml(), "pass_key = true");
    assert_eq!(brief.scores()[0].figures[0], "$465");
}

#[test]
fn continue_returns_to_the_bookmark_on_the_chosen_path() {
    for (release, id, slug) in [
        ("01aeb788", "architect", "86-missing-orders"),
        ("cc79062b", "cascades", "96-paid-for-nothing"),
    ] {
        let device = device_of(release);
        let journey = Journey {
            course: &COURSE,
            progress: &device.progress.borrow(),
            bookmarks: device.get(bookmarks::KEY).unwrap(),
            choice: device.get("faultline.path").unwrap(),
        };
        let path = journey.path().unwrap();
        assert_eq!(path.id, id);
        assert_eq!(
            journey.resume(journey.next_on(path).unwrap()),
            format!("#/{slug}?step=design")
        );
    }
}

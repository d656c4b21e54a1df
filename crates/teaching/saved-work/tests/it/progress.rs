use faultline_saved_work::backup::Backup;
use faultline_saved_work::progress::{Progress, Standing};

use crate::{COURSE, compat_file, path};

fn migrated(text: &str) -> Progress {
    Progress::parse(text).unwrap().migrated(&COURSE)
}

#[test]
fn a_lesson_finished_in_the_first_release_is_finished() {
    let is_old = |slug: &str| path("tests/compat/4f50318/lessons").join(slug).is_dir();
    let lessons: Vec<_> = COURSE
        .lessons
        .iter()
        .filter(|lesson| is_old(&lesson.slug))
        .collect();
    assert_eq!(lessons.len(), 14);
    for lesson in lessons {
        let slug = &lesson.slug;
        let manifest: toml::Table = compat_file(&format!("4f50318/lessons/{slug}/lesson.toml"))
            .parse()
            .unwrap();
        let steps = manifest["steps"].as_array().unwrap().iter();
        let old: Vec<_> = steps.map(|step| step["id"].as_str().unwrap()).collect();
        for count in 1..=old.len() {
            let progress = migrated(&format!("{slug} {}", old[..count].join(" ")));
            let here = progress.of(slug);
            let done = lesson
                .steps
                .iter()
                .filter(|step| here.is_done(&step.id))
                .count();
            assert!(done > 0 && done == here.done.len(), "{progress}");
            assert_eq!(done == lesson.steps.len(), count == old.len(), "{progress}");
            assert_eq!(migrated(&progress.to_string()), progress);
        }
    }
}

#[test]
fn an_old_prediction_does_not_answer_a_new_question() {
    let progress = migrated("03-balancing chance look chance=2");
    assert_eq!(
        progress.to_string(),
        "03-balancing slow gave-up 4f50318-chance=2\n"
    );
}

#[test]
fn the_second_releases_progress_is_unchanged() {
    let progress = Backup::from_text(&compat_file("1386b63/progress.json"))
        .unwrap()
        .progress;
    assert_eq!(
        progress
            .lessons()
            .map(|(_, lesson)| lesson.done.len())
            .sum::<usize>(),
        15
    );
    assert_eq!(progress.clone().migrated(&COURSE), progress);
}

#[test]
fn the_third_releases_progress_is_unchanged() {
    let progress = Backup::from_text(&compat_file("84052046/backup.json"))
        .unwrap()
        .progress;
    assert_eq!(progress.clone().migrated(&COURSE), progress);
    assert_eq!(progress.of("05-sharding").guess("four"), Some(1));
    for (slug, standing) in [
        ("31-echo", Standing::Solved),
        ("32-unique-ids", Standing::Viewed),
    ] {
        let lesson = COURSE.lesson(slug).unwrap();
        let here = progress.of(slug);
        assert_eq!(here.steps_done(lesson), lesson.steps.len(), "{slug}");
        assert_eq!(here.count(lesson, standing), 1, "{slug}");
    }
}

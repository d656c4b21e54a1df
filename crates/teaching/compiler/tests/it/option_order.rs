//! The order in which options are shown, and what saved answers mean under it.

use faultline_compiler::compile;
use faultline_lesson::{Course, Lesson, Step};
use faultline_session::Session;
use faultline_session::reader::walkthrough::Walkthrough;

use crate::lessons::course;

/// A question with these options, separated by `|`, as it is shown.
fn arranged(id: &str, options: &str, answer: usize) -> Step {
    let step = Step {
        id: id.to_owned(),
        options: options.split('|').map(str::to_owned).collect(),
        answer,
        ..Step::default()
    };
    let mut lesson = Lesson {
        steps: vec![step],
        ..Lesson::default()
    };
    lesson.arrange_options();
    lesson.steps.remove(0)
}

fn ids() -> impl Iterator<Item = String> {
    (0..240).map(|number| format!("step-{number}"))
}

#[test]
fn options_with_a_natural_order_are_shown_in_it() {
    for (written, shown) in [
        ("80%|20%|50%", "20%|50%|80%"),
        ("2 s|1 min|500 ms", "500 ms|2 s|1 min"),
        ("$1,200|$90|$0.50", "$0.50|$90|$1,200"),
        ("0|−5|5", "−5|0|5"),
        ("10-20|1-9", "1-9|10-20"),
        ("All five|Two|None", "None|Two|All five"),
        ("Two locks|No lock|One lock", "No lock|One lock|Two locks"),
        ("Never|After 5 s|After 1 s", "After 1 s|After 5 s|Never"),
        ("Twice|Once", "Once|Twice"),
        ("Node 3 leads|Node 2 wins", "Node 2 wins|Node 3 leads"),
        ("500 MB|2 GB|1 TB", "500 MB|2 GB|1 TB"),
        ("No|Yes", "Yes|No"),
        ("No, 1|Perhaps|Yes, 2", "Yes, 2|Perhaps|No, 1"),
        ("Neither|Both|Only A", "Only A|Both|Neither"),
        ("None of the above|Tea", "Tea|None of the above"),
        ("A. Tea|B. Milk|C. A and B", "A. Tea|B. Milk|C. A and B"),
        ("Tea|Milk|The former, hot", "Tea|Milk|The former, hot"),
    ] {
        for id in ids().take(12) {
            assert_eq!(arranged(&id, written, 0).options.join("|"), shown);
        }
    }
}

#[test]
fn an_answer_that_is_always_written_first_is_shown_anywhere() {
    for (options, places) in [
        ("Tea|Milk", 2),
        ("Tea|Milk|Eggs", 3),
        ("Tea|Milk|Eggs|Jam", 4),
        ("Tea|Milk|Eggs|All of the above", 3),
        ("Node 1 waits|It retries|It stops", 3),
    ] {
        let mut counts = vec![0; places];
        for id in ids() {
            let step = arranged(&id, options, 0);
            assert_eq!(step.right(), options.split('|').next());
            assert_eq!(step.options, arranged(&id, options, 1).options);
            counts[step.answer] += 1;
        }
        let is_common = |count: &usize| count * places > ids().count() * 2 / 3;
        assert!(counts.iter().all(is_common), "{options}: {counts:?}");
    }
}

#[test]
fn the_author_decides_whether_a_step_is_shuffled() {
    let shown = |options: &str, shuffle: &str| {
        let mut files = crate::tiny::files();
        let text = files.get_mut("01-tiny/lesson.toml").unwrap();
        let (first, _) = options.split_once(',').unwrap();
        *text = text.replace(
            "options = [\"Little\", \"Much\"]\nanswer = \"Much\"",
            &format!("options = [{options}]\nanswer = {first}\n{shuffle}"),
        );
        let mut lesson = compile(&files).unwrap().lessons.remove(0);
        lesson.arrange_options();
        lesson.steps[1].options.join(" ")
    };
    let words = "'few', 'some', 'many', 'most'";
    let numbers = "'1', '2', '3', '4'";
    assert_ne!(shown(words, ""), "few some many most");
    assert_eq!(shown(words, "shuffle = false"), "few some many most");
    assert_eq!(shown(numbers, ""), "1 2 3 4");
    assert_ne!(shown(numbers, "shuffle = true"), "1 2 3 4");
}

#[test]
fn answers_and_votes_are_saved_in_the_written_order() {
    let written = crate::tiny::course().lessons.remove(0);
    let mut lesson = Lesson {
        opening: written.moment(1),
        ..written
    };
    lesson.steps[1].options = ["3", "1", "2"].map(str::to_owned).into();
    lesson.steps[1].answer = 0;
    let mut walk = Walkthrough::default();
    lesson.arrange_options();
    let opening = lesson.opening.clone();
    let session = Session::open(&Course::of(lesson), opening).unwrap();

    assert_eq!(walk.is_right(&session, 1), None);
    for (place, saved, is_right) in [(0, 1, false), (1, 2, false), (2, 0, true)] {
        walk.begin_again();
        walk.answer(&session, place);
        assert_eq!(walk.guesses, [("grow".to_owned(), saved)]);
        assert_eq!(walk.is_right(&session, 1), Some(is_right));
    }

    let saved = "01-tiny grow 30 10 20 ";
    walk.resume_vote(&session, saved).unwrap();
    let (vote, _) = walk.shown_vote(&session).unwrap();
    let choices = [("1", 10), ("2", 20), ("3", 30)];
    assert_eq!(
        vote.choices,
        choices.map(|(text, hands)| (text.to_owned(), hands))
    );
    assert_eq!(walk.saved_vote(&session).unwrap(), saved);
}

/// A withdrawn question's id must not be reused, or its saved answers would count for the new
/// question.
#[test]
fn the_ids_of_withdrawn_questions_ask_nothing() {
    let course = course();
    for (slug, id) in [
        ("18-chat", "four"),
        ("35-few-messages", "few"),
        ("39-transfer", "yes"),
    ] {
        let steps = &course.lesson(slug).unwrap().steps;
        let step = steps.iter().find(|step| step.id == id).unwrap();
        assert_eq!(step.right(), None, "{slug}: {id}");
    }
}

/// A guessing strategy. It returns the positions of the options that it would pick from, or none if
/// it does not apply to the question.
type Strategy = Box<dyn Fn(&[String]) -> Vec<usize>>;

fn places(options: &[String], is_picked: impl Fn(&str) -> bool) -> Vec<usize> {
    (0..options.len())
        .filter(|place| is_picked(&options[*place]))
        .collect()
}

fn strategies() -> Vec<(String, Strategy)> {
    let mut strategies: Vec<(String, Strategy)> = Vec::new();
    for count in 2..=4 {
        for place in 0..count {
            let pick =
                move |options: &[String]| Vec::from_iter((options.len() == count).then_some(place));
            strategies.push((format!("option {} of {count}", place + 1), Box::new(pick)));
        }
    }
    for (name, sign) in [("longest", 1), ("shortest", -1)] {
        let size = move |option: &str| sign * i32::try_from(option.chars().count()).unwrap();
        let pick = move |options: &[String]| {
            let best = options.iter().map(|option| size(option)).max();
            places(options, |option| Some(size(option)) == best)
        };
        strategies.push((format!("the {name} option"), Box::new(pick)));
    }
    for word in ["Yes", "No", "Both", "Neither"] {
        let pick = move |options: &[String]| {
            places(options, |option| {
                option.split([' ', ',', ':']).next() == Some(word)
            })
        };
        strategies.push((format!("“{word}”"), Box::new(pick)));
    }
    let middle = |options: &[String]| {
        let numbers = places(options, |option| {
            option.contains(|c: char| c.is_ascii_digit())
        });
        Vec::from_iter((options.len() == 3 && numbers.len() == 3).then_some(1))
    };
    strategies.push(("the middle number".to_owned(), Box::new(middle)));
    strategies
}

/// The guessing strategies that differ from chance by more than two standard deviations.
pub fn biases(lessons: &[Lesson]) -> Vec<String> {
    let mut biases = Vec::new();
    for (name, strategy) in strategies() {
        let mut question_count = 0;
        let mut right = 0.0;
        let mut chance = 0.0;
        let mut variance = 0.0;
        for step in lessons.iter().flat_map(|lesson| &lesson.steps) {
            let picked = strategy(&step.options);
            if !picked.is_empty() {
                let odds = 1.0 / step.options.len() as f64;
                question_count += 1;
                right += f64::from(picked.contains(&step.answer)) / picked.len() as f64;
                chance += odds;
                variance += odds * (1.0 - odds);
            }
        }
        let score =
            format!("{name}: right {right:.1} times in {question_count}, by chance {chance:.1}");
        println!("{score}");
        if (right - chance).abs() > 2.0 * f64::sqrt(variance) {
            biases.push(score);
        }
    }
    biases
}

#[test]
fn no_guessing_strategy_beats_chance_on_the_courses_questions() {
    let mut lessons = course().lessons;
    for lesson in &mut lessons {
        lesson.arrange_options();
    }
    assert_eq!(biases(&lessons), [""; 0]);
}

#[test]
fn a_course_that_rewards_a_guessing_strategy_is_caught() {
    for (options, answer, strategy) in [
        ("No|Yes", 0, "“No”"),
        ("1|2|3", 1, "the middle number"),
        ("Tea|Milk|Eggs and jam", 2, "the longest option"),
        ("A. Tea|B. Jam", 1, "option 2 of 2"),
    ] {
        let lesson = Lesson {
            steps: ids()
                .take(12)
                .map(|id| arranged(&id, options, answer))
                .collect(),
            ..Lesson::default()
        };
        let biases = biases(&[lesson]);
        assert!(
            biases.iter().any(|bias| bias.starts_with(strategy)),
            "{biases:?}"
        );
    }
}

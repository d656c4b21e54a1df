//! A practice problem on the page: predicting, watching, reading why, and doing one with a class.

use std::cell::RefCell;
use std::rc::Rc;
use std::sync::LazyLock;

use faultline_lesson::practice::{Kind, Topic};
use faultline_page::Message;
use faultline_page::intent::Intent;
use faultline_page::keys::Press;
use faultline_page::opening::Opening;
use faultline_page::playback::HasPlayback as _;
use faultline_page::practice::choosing::{self, Pool};
use faultline_page::practice::{Host, Next, Practice, answer_with, lesson_of};
use faultline_saved_work::practice::Record;
use faultline_saved_work::{Full, Store};
use faultline_session::attempts::practice::Problem;
use faultline_sim::{Purpose, Stream, Time};

use crate::support::{COURSE, Device, Tab, assert_says, opening};

const BURST: (&str, &str) = ("04-rate-limiting", "burst");
const WINNER: (&str, &str) = ("09-bully", "winner");

static TOPICS: LazyLock<Vec<Topic>> =
    LazyLock::new(|| COURSE.lessons.iter().filter_map(Topic::of).collect());

#[derive(Default)]
struct Site {
    device: Rc<Device>,
    requests: RefCell<Vec<Next>>,
    /// Set by a test whose tab stays open from one page to the next.
    saved_answer: Option<RefCell<Option<String>>>,
}

impl Host for Site {
    fn store(&self) -> &dyn Store {
        &*self.device
    }

    fn report(&self, saved: Result<(), Full>) {
        saved.unwrap();
    }

    fn copy_link(&self) {}

    fn keep_answer(&self, value: &str) {
        if let Some(saved_answer) = &self.saved_answer {
            saved_answer.replace(Some(value.to_owned()));
        }
    }

    fn kept_answer(&self) -> Option<String> {
        self.saved_answer.as_ref()?.borrow().clone()
    }

    fn draw(&self, next: Next) {
        self.requests.borrow_mut().push(next);
    }
}

fn kind((lesson, id): (&str, &str)) -> (&'static Topic, &'static Kind) {
    let topic = TOPICS.iter().find(|topic| topic.lesson == lesson).unwrap();
    (topic, topic.kind(id).unwrap())
}

fn open(site: &Rc<Site>, name: (&str, &str), seed: u64) -> (Tab, Rc<Problem>) {
    let (topic, kind) = kind(name);
    let system = faultline_systems::find(&topic.system).unwrap();
    let problem = Rc::new(Problem::draw(topic, kind, system, seed).unwrap());
    let practice = Practice::new(Rc::clone(&problem), Pool::of([topic]), Rc::clone(site) as _);
    let opening = Opening {
        lesson: Rc::new(lesson_of(&problem, &topic.title)),
        session: problem.session().unwrap(),
        guest: Some(Box::new(practice)),
        ..opening(&format!("#/{}", topic.system), &site.device)
    };
    let mut tab = Tab::start(opening, Rc::clone(&site.device), false);
    tab.rest();
    (tab, problem)
}

fn practice(tab: &Tab) -> &Practice {
    tab.state.activity().get().unwrap()
}

fn answer_right(site: &Rc<Site>, seed: u64) -> Option<&'static str> {
    let (mut tab, problem) = open(site, BURST, seed);
    tab.send(answer_with(&problem.right_option().value)).rest();
    practice(&tab).feedback().unwrap().progress
}

#[test]
fn nothing_shows_the_answer_or_changes_the_run_before_the_learner_has_answered() {
    let (mut tab, problem) = open(&Rc::default(), WINNER, 1);
    let commands = tab.commands();
    for keys in [
        "End",
        "ArrowRight",
        "Space",
        "x",
        "d",
        "u",
        "b",
        "z",
        "j",
        "3",
        "l",
        "5",
        "w",
        "Enter",
    ] {
        tab.press(keys).rest();
        assert!(tab.session().now() <= problem.asked_at(), "{keys}");
        assert_eq!(tab.state.panels().open(), None, "{keys}");
    }
    tab.send(Intent::Inject("crash 1".to_owned()));
    tab.send(Intent::Seek(Time::from_secs(500).as_nanos()))
        .rest();
    assert_eq!(tab.session().now(), problem.asked_at());
    assert_eq!((tab.commands(), tab.session().pane_count()), (commands, 1));
    assert_eq!(tab.state.playback().focus(), &problem.focus(false));
    assert!(tab.state.activity().withholds_description());
    assert_eq!(practice(&tab).answered(), None);
}

#[test]
fn a_usual_mistake_is_named_once_the_run_has_played_and_leads_to_a_similar_problem() {
    let site = Rc::default();
    let (mut tab, problem) = open(&site, BURST, 1);
    assert_says(tab.announcement(), &problem.ask);
    let mistake = &problem.mistakes[0];
    tab.send(answer_with(&format!(" {},0 ", mistake.value)));
    assert!(tab.is_playing() && practice(&tab).feedback().is_none());

    tab.rest().send(answer_with(&problem.right_option().value));
    let feedback = practice(&tab).feedback().unwrap();
    assert_eq!(feedback.verdict, format!("Not quite: {}", problem.result));
    assert_eq!(feedback.mistake, Some(&*mistake.feedback));
    assert_says(tab.announcement(), &problem.working);
    assert_eq!(tab.session().now(), problem.ends_at());

    tab.rest().press("Enter");
    assert_eq!(*site.requests.borrow(), [Next::Similar]);
}

#[test]
fn an_answer_that_is_not_a_number_does_not_use_up_the_try() {
    let site = Rc::<Site>::default();
    let (mut tab, _) = open(&site, BURST, 1);
    for (text, refusal) in [("", "Type your answer"), ("7 or 8", "one number")] {
        assert_says(tab.send(answer_with(text)).refusal(), refusal);
    }
    assert_eq!(practice(&tab).answered(), None);
    assert!(site.device.keys().is_empty());
}

#[test]
fn coming_back_to_an_answered_problem_shows_its_feedback() {
    let site = Rc::new(Site {
        saved_answer: Some(RefCell::default()),
        ..Site::default()
    });
    open(&site, BURST, 1).0.send(answer_with("999"));
    let (tab, problem) = open(&site, BURST, 1);
    let feedback = practice(&tab).feedback().unwrap();
    assert_eq!((feedback.is_right, feedback.progress), (Some(false), None));
    assert_eq!(tab.session().now(), problem.ends_at());
}

#[test]
fn a_click_on_a_node_answers() {
    let site = Rc::default();
    let (mut tab, problem) = open(&site, WINNER, 1);
    tab.click(problem.right_option().node.as_ref().unwrap())
        .rest();
    assert_eq!(practice(&tab).feedback().unwrap().is_right, Some(true));
    tab.rest().press("Enter");
    assert_eq!(*site.requests.borrow(), [Next::Any]);
}

#[test]
fn a_right_answer_offers_the_next_one_of_its_kind() {
    let site = Rc::default();
    let offers = |tab: &Tab| practice(tab).offers_same_kind(&tab.state);
    let (mut tab, problem) = open(&site, BURST, 1);
    assert!(!offers(
        tab.send(answer_with(&problem.right_option().value))
    ));
    assert!(offers(tab.rest()));
    tab.rest().send(Message::Press(Press::Next));
    assert_eq!(*site.requests.borrow(), [Next::Similar]);
    // After a wrong answer, the main button leads there.
    assert!(!offers(
        open(&site, BURST, 2).0.send(answer_with("999")).rest()
    ));
}

#[test]
fn only_fresh_problems_solve_a_kind() {
    let site = Rc::default();
    assert_says(answer_right(&site, 1).unwrap(), "next one");
    assert_says(answer_right(&site, 1).unwrap(), "does not count");
    assert_says(answer_right(&site, 2).unwrap(), "solved this kind");
    assert_eq!(answer_right(&site, 3), None);
    let solved = Pool::of([kind(BURST).0]).solved(&*site.device);
    assert_eq!(
        choosing::standing(&solved),
        format!("1 of {} kinds solved", solved.len())
    );
}

#[test]
fn a_wrong_answer_counts_even_if_the_learner_leaves_before_the_verdict() {
    let site = Rc::default();
    answer_right(&site, 1);
    open(&site, BURST, 2).0.send(answer_with("999"));
    assert_eq!(Record::read(&*site.device, BURST.0, BURST.1).streak(), 0);
}

#[test]
fn unsolved_kinds_come_up_more_often_and_problems_are_not_repeated() {
    let site = Rc::default();
    for seed in [1, 2] {
        answer_right(&site, seed);
    }
    let (store, pool) = (&*site.device, Pool::of([kind(BURST).0]));
    let mut rng = Stream::derive(1, Purpose::Workload, 0);
    let picks = std::iter::repeat_with(|| pool.pick(store, &mut rng).unwrap().1);
    let solved = picks.take(1_000).filter(|kind| kind.id == BURST.1).count();
    let expected = 1_000 / (1 + 4 * (pool.solved(store).len() - 1));
    assert!(solved.abs_diff(expected) < 35, "{solved}");

    let system = faultline_systems::find("rate-limit").unwrap();
    let mut record = Record::default();
    for _ in 0..40 {
        let problem = choosing::fresh(kind(BURST), system, None, store, &mut rng).unwrap();
        assert!(!record.has_seen(problem.fingerprint()));
        record.note(problem.fingerprint(), true);
        record.save(store, BURST.0, BURST.1).unwrap();
    }
}

#[test]
fn a_class_votes_among_the_usual_mistakes_and_one_key_draws_a_similar_problem() {
    let site = Rc::<Site>::default();
    let (mut tab, problem) = open(&site, BURST, 1);
    tab.press("f").rest().press("a").rest();
    assert!(tab.state.is_voting() && practice(&tab).shows_options(&tab.state));
    assert_eq!(problem.options.len(), problem.mistakes.len() + 1);

    let wrong = problem.option_of(&problem.mistakes[0].value).unwrap();
    tab.press(&(wrong + 1).to_string()).press("n");
    assert!(site.requests.borrow().is_empty(), "the vote is under way");
    tab.press("Shift+Enter").rest();
    let feedback = practice(&tab).feedback().unwrap();
    assert_eq!(feedback.mistake, Some(&*problem.mistakes[0].feedback));
    assert!(tab.state.tally().unwrap().outcome.is_some());
    let record = Record::read(&*site.device, BURST.0, BURST.1);
    assert!(record.has_seen(problem.fingerprint()) && record.streak() == 0);

    tab.press("n");
    assert_eq!(*site.requests.borrow(), [Next::Similar]);
}

#[test]
fn after_a_vote_every_way_onward_skips_to_the_answer_before_another_problem_is_drawn() {
    for press in [Press::Onward, Press::Advance, Press::Reveal, Press::Next] {
        for has_ballot in [true, false] {
            let site = Rc::<Site>::default();
            let (mut tab, problem) = open(&site, WINNER, 1);
            tab.press("f").rest().press("a").rest();
            if has_ballot {
                tab.press("1");
            }
            // A press that comes sooner is taken for a double click.
            tab.press("Shift+Enter").wait(900);
            assert_eq!(practice(&tab).main_button(&tab.state), Some("Skip ahead"));

            tab.send(press).wait(100);
            assert_eq!(tab.session().now(), problem.ends_at(), "{press:?}");
            assert!(practice(&tab).feedback().is_some(), "{press:?}");
            assert!(site.requests.borrow().is_empty(), "{press:?}");
            tab.rest().press("n");
            assert_eq!(*site.requests.borrow(), [Next::Similar]);
        }
    }
}

#[test]
fn a_remote_control_shows_the_answer_without_a_vote() {
    let (mut tab, problem) = open(&Rc::default(), WINNER, 1);
    tab.press("f").rest();
    assert_eq!(
        tab.state.cue(true).now.options,
        [problem.right_option().label.clone()]
    );
    tab.press("ArrowRight").rest();
    assert_eq!(
        practice(&tab).feedback().unwrap().verdict,
        format!("Answer: {}", problem.result)
    );
}

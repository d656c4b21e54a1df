//! The whole page, handled as a learner handles it.

use faultline::app::{App, Props, dom, theme};
use faultline_lesson::Course;
use faultline_page::clock;
use faultline_run::Run;
use faultline_session::Session;
use faultline_session::sharing::Address;
use faultline_sim::Time;
use faultline_systems::MetricValue;

use super::browser::{
    change_value, click, click_on, enter_text, find, mount, text, unmount, until, until_idle,
    wait_for,
};
use super::course;
use super::picture::{Picture, THEME};

/// The seed of every playground that a test opens.
const SEED: u64 = 42;

/// The page, and a separate simulation that receives the same actions. The tests read their
/// expected values from that simulation.
pub struct Page {
    course: &'static Course,
    expected: Session,
}

impl Page {
    /// Opens a lesson as a newcomer does, and watches its lead-in.
    pub async fn lesson(slug: &str) -> Self {
        let course = course::install().await;
        let opening = course.lesson(slug).unwrap().opening.clone();
        Self::open(course, &Address::lesson(slug).to_string(), opening).await
    }

    /// Follows a link to a step of a lesson.
    pub async fn step(slug: &str, id: &str) -> Self {
        let course = course::install().await;
        let lesson = course.lesson(slug).unwrap();
        let index = lesson.steps.iter().position(|step| step.id == id);
        let moment = lesson.moment(index.expect("the lesson should have that step"));
        Self::open(course, &Address::of_step(slug, id), moment).await
    }

    /// Follows a link to the start of a run in a system's playground.
    pub async fn playground(system: &str, params: &[(&str, &str)]) -> Self {
        let mut run = Run::of_system(system, SEED);
        for &(name, value) in params {
            run.params.push((name.to_owned(), value.to_owned()));
        }
        run.params.sort();
        let address = Address::of_run(&run, false).unwrap().to_string();
        Self::open(course::install().await, &address, run).await
    }

    async fn open(course: &'static Course, address: &str, run: Run) -> Self {
        // Unmount first, because the previous page may save something as it closes.
        unmount();
        until_idle().await;
        let storage = dom::window().local_storage().unwrap().unwrap();
        storage.clear().unwrap();
        storage.set_item(theme::KEY, THEME.name).unwrap();
        dom::replace_fragment(address);
        mount::<App>(Props::default());
        let page = Self {
            course,
            expected: simulate(course, run),
        };
        wait_for("#main:not([data-lead-in]) #stages").await;
        page.until_at_expected_time().await;
        page
    }

    /// Waits until the page stands still at the expected moment.
    async fn until_at_expected_time(&self) {
        let now = self.expected.now().as_nanos();
        let times = [clock::seconds(now), clock::milliseconds(now)];
        until(&format!("the clock to stop at {}", times[1]), || {
            times.contains(&text("[data-time]")) && find("#press-play[aria-label=Pause]").is_none()
        })
        .await;
        until_idle().await;
        assert_eq!(text(".notice, #main .fault"), "", "the page has complained");
    }

    /// Types a time into the clock.
    pub async fn seek(&mut self, millis: u64) {
        let typed = format!("{}.{:03}", millis / 1_000, millis % 1_000);
        enter_text(&wait_for("[data-time]").await, &typed);
        self.expected.seek(Time::from_millis(millis), u64::MAX);
        self.until_at_expected_time().await;
    }

    /// Presses the step's button or one of its answers, and skips ahead to the next step.
    pub async fn take_step(&mut self, button: &str) {
        let step = || find(".dots")?.get_attribute("aria-label");
        let before = step();
        wait_for("#main:not([data-button-new])").await;
        click_on("#go, .answer", button).await;
        until(&format!("the step after {button:?}"), || {
            if text("#go") == "Skip ahead" {
                find("#go").unwrap().click();
            }
            step() != before
        })
        .await;
        let lesson = self.expected.lesson().unwrap();
        self.expected = simulate(self.course, lesson.moment(self.expected.step_index() + 1));
        self.until_at_expected_time().await;
    }

    /// Presses one of the playground's main actions, which should give a command. Time then runs,
    /// until the next [`Self::seek`].
    pub async fn press(&mut self, button: &str, command: &str) {
        open_settings();
        click_on(".main-actions button", button).await;
        self.expect(command);
    }

    /// Crashes a node through its menu on the stage. Time then runs, as after [`Self::press`].
    pub async fn crash(&mut self, node: &str) {
        self.choose(node, "Crash").await;
        self.expect(&format!("crash {node}"));
    }

    /// Restarts a node through its menu on the stage.
    pub async fn restart(&mut self, node: &str) {
        self.choose(node, "Restart").await;
        self.expect(&format!("restart {node}"));
    }

    async fn choose(&self, node: &str, item: &str) {
        self.show("mechanism").await;
        click(&format!("#mechanism .target[data-target='{node}']")).await;
        click(&format!("#popover [data-item='{item}']")).await;
    }

    fn expect(&mut self, command: &str) {
        self.expected.insert(self.expected.now(), command).unwrap();
    }

    /// Changes one of the playground's settings.
    pub async fn set(&mut self, name: &str, value: &str) {
        open_settings();
        let field = format!("#param-{name}");
        let control = wait_for(&field).await;
        match find(&format!("{field} > [value='{value}']:not(option)")) {
            Some(segment) => segment.click(),
            None => change_value(&control, value),
        }
        self.expected.set(name, value).unwrap();
        self.expected.settle(u64::MAX);
        self.until_at_expected_time().await;
    }

    async fn show(&self, view: &str) {
        // A lesson keeps the switch among its tools, which a newcomer has yet to open.
        if find("[data-tools-hidden]").is_some() {
            click("#tools").await;
        }
        // The pictures are read at the stage's full width.
        until_idle().await;
        if let Some(close) = find("#close-panel") {
            close.click();
        }
        click(&format!("#show-{view}")).await;
        wait_for(&format!("#stages[data-shown={view}]")).await;
        until_idle().await;
    }

    /// Switches to the cluster of a pane.
    pub async fn cluster(&self, pane: usize) -> Picture {
        self.show("mechanism").await;
        if self.expected.pane_count() > 1 {
            click(&format!("#follow-{pane}")).await;
            wait_for(&format!("#follow-{pane}[aria-pressed=true]")).await;
            until_idle().await;
        }
        Picture::of(&format!("#mechanism .pane:nth-child({})", pane + 1))
    }

    /// Switches to the results, and gives those of a pane.
    pub async fn results(&self, pane: usize) -> Picture {
        self.show("result").await;
        Picture::of(&format!("#stage .pane:nth-child({})", pane + 1))
    }

    /// The expected moment, in milliseconds.
    pub fn now(&self) -> u64 {
        self.expected.now().as_nanos() / 1_000_000
    }

    /// The end of the timeline, in milliseconds. A playground's results go that far.
    pub fn end(&self) -> u64 {
        self.expected.end().as_nanos() / 1_000_000
    }

    /// A metric of a pane, according to the simulator.
    pub fn metric(&self, pane: usize, name: &str) -> MetricValue {
        let metrics = self.expected.lab(pane).metrics();
        let found = metrics.into_iter().find(|(other, _)| **other == *name);
        found.unwrap_or_else(|| panic!("no metric {name}")).1
    }

    pub fn number(&self, pane: usize, name: &str) -> f32 {
        match self.metric(pane, name) {
            MetricValue::Int(count) => count as f32,
            MetricValue::Float(measure) => measure as f32,
            MetricValue::Text(text) => panic!("{name} is {text}, which is no number"),
        }
    }

    pub fn count(&self, pane: usize, name: &str) -> usize {
        self.number(pane, name) as usize
    }

    /// Reads the simulator at another moment, and leaves the page where it is.
    pub fn at<T>(&mut self, millis: u64, read: impl FnOnce(&Self) -> T) -> T {
        let now = self.expected.now();
        self.expected.seek(Time::from_millis(millis), u64::MAX);
        let reading = read(self);
        self.expected.seek(now, u64::MAX);
        reading
    }
}

fn simulate(course: &Course, run: Run) -> Session {
    let mut session = Session::open(course, run).unwrap();
    session.settle(u64::MAX);
    session
}

fn open_settings() {
    if let Some(tools) = find("#tools[aria-expanded=false]") {
        tools.click();
    }
}

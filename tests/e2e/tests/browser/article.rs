//! Articles: reading them, and playing their figures.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};
use serde_json::{Value, json};

use super::support::keyboard::{Key, press};
use super::support::lesson::{self, SHARDING};

const BALANCING: &str = "read/03-balancing/";
/// That article's first figure, which has a slider.
const FIGURE: &str = "#figure-slow";
const HAS_LOADED_SIMULATOR: &str =
    "return performance.getEntriesByType('resource').some(({ name }) => name.endsWith('/app.js'));";
/// Figures play by themselves only for a reader who does not save data.
const ALLOW_AUTOPLAY: &str = "Object.defineProperty(NetworkInformation.prototype, 'saveData', {
    get: () => !location.pathname.includes('/read/'),
});";

async fn read(page: &Page, selector: &str, property: &str) -> Result<Value> {
    page.run(&format!(
        "return document.querySelector('{selector}').{property};"
    ))
    .await
}

/// Presses a key on a slider.
async fn slide(page: &Page, selector: &str, key: Key) -> Result<()> {
    read(page, selector, "focus()").await?;
    press(page, [key.into()]).await
}

/// Expects the article to be in the dark theme.
async fn a_goal_is_played_in_its_box(page: &Page) -> Result<()> {
    const HAS_BEGUN: &str = "!!frames[0]?.document.querySelector('.turn #go')";
    const IS_CLOSED: &str = "frames.length === 0 && document.activeElement.matches('.try')";
    page.click("button.try").await?;
    page.until(HAS_BEGUN).await?;
    let frame = page.run(
        "const inner = frames[0].document;
        const { top, bottom } = document.querySelector('iframe').getBoundingClientRect();
        return {
            fits: top >= 0 && bottom <= innerHeight
                && inner.documentElement.scrollHeight <= frames[0].innerHeight,
            theme: inner.documentElement.dataset.theme,
            leadsElsewhere: !!inner.querySelector('.top, #jump, #tools'),
        };",
    );
    let frame = frame.await?;
    ensure!(
        frame == json!({ "fits": true, "theme": "dark", "leadsElsewhere": false }),
        "{frame}"
    );
    page.until("document.activeElement.matches('iframe')")
        .await?;
    press(page, [Key::Escape.into()]).await?;
    page.until(IS_CLOSED).await?;

    press(page, [Key::Enter.into()]).await?;
    page.until(HAS_BEGUN).await?;
    let in_frame = |id: &str| format!("frames[0].document.getElementById('{id}')");
    page.run(&format!("{}.click();", in_frame("goal-show")))
        .await?;
    let button = in_frame("go");
    page.until(&format!(
        "{button}.textContent === 'Back to the article' && {button}.ariaDisabled !== 'true'"
    ))
    .await?;
    page.run(&format!("{button}.click();")).await?;
    page.until(IS_CLOSED).await?;
    page.wait_for(".outcome[open]").await.map(drop)
}

/// Expects the first goal's solution to have been shown, which does not solve it.
async fn a_challenge_is_marked_once_the_reader_has_solved_it(page: &Page) -> Result<()> {
    const BOX: &str = ".task:has([href$='step=retire'])";
    const MARKED: &str = "[...document.querySelectorAll('.solved')]
        .filter((mark) => mark.checkVisibility())
        .map((mark) => mark.closest('.turn').querySelector('a').hash).join()";
    ensure!(page.run(&format!("return {MARKED};")).await? == "");
    page.click(&format!("{BOX} button.try")).await?;
    page.until(
        "(() => {
            const find = (selector) => frames[0]?.document.querySelector(selector);
            const move = find('#all-moves [aria-label$=\"Node B\"]');
            if (!find('#verdict')) (move ?? find('#go'))?.click();
            return !!find('#verdict.won');
        })()",
    )
    .await?;
    let is_marked = format!("{MARKED} === '{SHARDING}?step=retire'");
    page.until(&is_marked).await?;
    page.client.refresh().await?;
    page.until(&is_marked).await
}

#[tokio::test]
async fn on_a_phone_the_article_is_one_click_from_the_steps_and_back() -> Result<()> {
    let phone = Visit {
        base: "/course/",
        size: (390, 750),
        ..Visit::default()
    };
    visit("article-phone", phone, async |page| {
        lesson::open(page, SHARDING).await?;
        page.run("localStorage.setItem('faultline.theme', 'dark');")
            .await?;
        page.click("#article").await?;
        page.wait_for_text("article h1", "Where does a key live?")
            .await?;
        page.until("getComputedStyle(document.body).backgroundColor === 'rgb(20, 23, 28)'")
            .await?;
        ensure!(read(page, "html", "scrollWidth <= innerWidth").await? == true);
        ensure!(read(page, ".narrow", "getScreenCTM().a > 0.95").await? == true);
        page.assert_accessible().await?;
        ensure!(
            page.run(HAS_LOADED_SIMULATOR).await? == false,
            "the simulator loaded unasked"
        );
        ensure!(
            read(
                page,
                ".picture",
                "getBoundingClientRect().bottom < innerHeight"
            )
            .await?
                == true
        );
        page.click("#menu-toggle").await?;
        page.wait_for_text("#site-links [aria-current]", "Articles")
            .await?;
        press(page, [Key::Escape.into()]).await?;
        a_goal_is_played_in_its_box(page)
            .await
            .context("the goal")?;
        (a_challenge_is_marked_once_the_reader_has_solved_it(page).await).context("the mark")?;
        page.click("#steps").await?;
        page.wait_for("#article").await?;
        lesson::until_shown(page).await
    })
    .await
}

/// Expects reduced motion to be preferred, and restores that preference at the end.
async fn a_figure_runs_only_on_the_screen_and_not_with_reduced_motion(page: &Page) -> Result<()> {
    read(page, FIGURE, "scrollIntoView()").await?;
    lesson::until_painted(page).await?;
    lesson::until_painted(page).await?;
    ensure!(read(page, FIGURE, "className").await? == "");
    read(page, "#quiz", "scrollIntoView()").await?;
    lesson::until_painted(page).await?;
    page.prefer(&[("prefers-reduced-motion", "no-preference")])
        .await?;
    read(page, FIGURE, "scrollIntoView()").await?;
    page.wait_for(&format!("{FIGURE}.live.playing")).await?;
    read(page, "#quiz", "scrollIntoView()").await?;
    page.wait_for("main:not(:has(.playing, .live))").await?;
    page.prefer(&[("prefers-reduced-motion", "reduce")]).await
}

async fn sliders_run_the_simulation(page: &Page) -> Result<()> {
    let picture = format!("{FIGURE} .picture");
    let initial_picture = read(page, &picture, "ariaLabel").await?;
    let height = read(page, "main", "offsetHeight").await?;
    slide(page, &format!("{FIGURE} .setting input"), Key::Home).await?;
    page.wait_for(&format!("{FIGURE}.live")).await?;
    ensure!(read(page, &picture, "ariaLabel").await? != initial_picture);
    ensure!(read(page, "main", "offsetHeight").await? == height);
    page.click(&format!("{FIGURE} .reset")).await?;

    // The browser's run arrives at the very moment that the build drew.
    for (key, time) in [(Key::Home, "0.0 s"), (Key::End, "10.0 s")] {
        slide(page, &format!("{FIGURE} .time"), key).await?;
        page.until(&format!(
            "document.querySelector('{FIGURE} .clock').textContent === '{time}'"
        ))
        .await?;
    }
    ensure!(read(page, &picture, "ariaLabel").await? == initial_picture);

    let chart = read(page, ".chart .wide", "textContent").await?;
    slide(page, ".chart input", Key::Left).await?;
    ensure!(read(page, ".chart .wide", "textContent").await? != chart);
    page.assert_accessible().await
}

async fn a_run_opens_in_the_playground(page: &Page) -> Result<()> {
    page.click(&format!("{FIGURE} .open")).await?;
    page.wait_for("#share-run").await?;
    ensure!(lesson::time(page).await? == "10.0 s");
    page.wait_for(".top:not(:has(#article))").await.map(drop)
}

#[tokio::test]
async fn figures_come_alive_and_a_run_opens_in_the_playground() -> Result<()> {
    let reader = Visit {
        reduced_motion: true,
        ..Visit::default()
    };
    visit("article-figures", reader, async |page| {
        page.before_load(ALLOW_AUTOPLAY).await?;
        page.open(BALANCING).await?;
        a_figure_runs_only_on_the_screen_and_not_with_reduced_motion(page)
            .await
            .context("scrolling")?;
        sliders_run_the_simulation(page)
            .await
            .context("the sliders")?;
        a_run_opens_in_the_playground(page)
            .await
            .context("the playground")
    })
    .await
}

#[tokio::test]
async fn a_protocol_in_python_plays_too() -> Result<()> {
    visit("article-python", Visit::default(), async |page| {
        page.open("read/47-paxos/").await?;
        let initial_picture = read(page, ".picture", "ariaLabel").await?;
        slide(page, ".time", Key::Home).await?;
        page.wait_for("figure.live").await?;
        ensure!(read(page, ".picture", "ariaLabel").await? != initial_picture);
        page.click(".picture").await?;
        page.until(&format!(
            "document.querySelector('.picture').ariaLabel === {initial_picture}"
        ))
        .await
    })
    .await
}

#[tokio::test]
async fn what_follows_a_question_is_veiled_until_the_reader_answers_or_moves_on() -> Result<()> {
    visit("article-veil", Visit::default(), async |page| {
        page.open(BALANCING).await?;
        for (question, answer) in [
            (".question", ".question .wrong input"),
            (".task:has(+ figure)", ".task:has(+ figure) summary"),
        ] {
            let veil = format!("getComputedStyle(document.querySelector('{question}'), '::after')");
            let is_veiled =
                format!("({veil}.content !== 'none' && {veil}.visibility === 'visible')");
            for (screen_fraction, expected) in [(0.6, true), (0.1, false), (0.6, true)] {
                let bottom = read(page, question, "getBoundingClientRect().bottom").await?;
                page.run(&format!(
                    "scrollBy(0, {bottom} - {screen_fraction} * innerHeight);"
                ))
                .await?;
                page.until(&format!("{is_veiled} === {expected}")).await?;
            }
            read(page, answer, "click()").await?;
            page.until(&format!("!{is_veiled}")).await?;
        }
        ensure!(read(page, ".outcome p", "checkVisibility()").await? == false);
        read(page, "#answers input", "click()").await?;
        page.until("document.querySelector('.outcome p').checkVisibility()")
            .await
    })
    .await
}

#[tokio::test]
async fn an_article_works_without_the_simulator_and_without_any_script() -> Result<()> {
    visit("article-static", Visit::default(), async |page| {
        let block =
            |urls: &[&str]| page.devtools("Network.setBlockedURLs", json!({ "urls": urls }));
        block(&["*/app.js"]).await?;
        page.open(BALANCING).await?;
        let initial_picture = read(page, ".picture", "innerHTML").await?;
        page.click(".play").await?;
        page.wait_for_text(".status", "did not load").await?;
        ensure!(read(page, ".picture", "innerHTML").await? == initial_picture);

        block(&["*.js"]).await?;
        page.open("read/").await?;
        page.until("document.querySelector('.gallery img').naturalWidth > 0")
            .await?;
        page.assert_accessible().await?;
        page.click("a[href=\"03-balancing/\"]").await?;
        ensure!(page.text(".answer").await?.is_empty());
        ensure!(read(page, ".play", "offsetWidth").await? == 0);
        ensure!(read(page, "a.try", "hash.startsWith(\"#/03-balancing?step=\")").await? == true);
        page.click(".wrong input").await?;
        page.wait_for_text(".answer", "Not quite. Answer: Requests bunch up.")
            .await?;
        for (choice, is_shown) in [(".wrong", false), (".right", true)] {
            page.click(&format!("#quiz {choice} input")).await?;
            let shown = "document.querySelector('#quiz .answer').checkVisibility()";
            page.until(&format!("{shown} === {is_shown}")).await?;
        }
        page.click(".term").await?;
        page.wait_for_text(":popover-open", "Load balancer").await?;
        block(&[]).await?;
        page.console().await.map(drop)
    })
    .await
}

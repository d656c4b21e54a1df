//! Helpers that read a lesson's page and operate its controls, as a user would.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, eventually};

use super::keyboard::{Key, press};
use super::pixels;

/// The lesson that these tests go through.
pub const SHARDING: &str = "#/05-sharding";
/// The canvases of the stage that are shown: the mechanism, then the results.
pub const STAGE: &str = "#stages:not([data-shown=result], [data-shown=sweep]) #mechanism .pane:not([hidden]) canvas, \
                         #stages:not([data-shown=mechanism], [data-shown=sweep]) #stage canvas, \
                         #stages .sweep canvas";

/// A moment of a run, as the page shows it.
#[derive(Clone, Debug, PartialEq)]
pub struct Moment {
    /// The time, as the clock shows it.
    pub time: String,
    /// The run's fingerprint.
    pub fingerprint: String,
    /// Hashes of the stage's pictures.
    pub pictures: Vec<String>,
}

/// Opens an address that leads to a lesson, and waits until it is there.
pub async fn open(page: &Page, address: &str) -> Result<()> {
    page.open(address).await?;
    until_shown(page).await
}

/// Follows a link from the open lesson to another run, which is quicker than loading the page.
pub async fn follow(page: &Page, address: &str) -> Result<()> {
    if page
        .run("return Boolean(document.getElementById('stage'));")
        .await?
        == false
    {
        return open(page, address).await;
    }
    navigate_by(page, page.run(&format!("location.hash = {address:?};"))).await
}

/// Like [`follow`], but the address may be the one that is open, to which a link would do nothing.
pub async fn reopen(page: &Page, address: &str) -> Result<()> {
    navigate_by(page, page.run(&reopen_script(address))).await
}

/// [Reopens](reopen) an address with the browser's storage cleared.
pub async fn reopen_with_empty_storage(page: &Page, address: &str) -> Result<()> {
    // Clear the storage in the same task as the navigation, or the old lesson might save something
    // more.
    let clear_storage = "localStorage.clear(); sessionStorage.clear();
        dispatchEvent(new StorageEvent('storage'));";
    navigate_by(
        page,
        page.run(&format!("{clear_storage} {}", reopen_script(address))),
    )
    .await
}

fn reopen_script(address: &str) -> String {
    format!(
        "const before = location.href;
        location.hash = {address:?};
        if (location.href === before) dispatchEvent(new HashChangeEvent('hashchange'));"
    )
}

/// Does something that replaces the open lesson, and waits until the new one is there.
pub async fn navigate_by<T>(page: &Page, action: impl Future<Output = Result<T>>) -> Result<()> {
    page.run("window.oldStage = document.getElementById('stage');")
        .await?;
    action.await?;
    page.until("!window.oldStage?.isConnected").await?;
    until_shown(page).await
}

/// Opens a lesson with the panel of metrics already open.
pub async fn open_with_figures(page: &Page, address: &str) -> Result<()> {
    // A blank page has no storage.
    let open_figures = "try { localStorage.setItem('faultline.door', 'figures'); } catch {}";
    page.before_load(open_figures).await?;
    open(page, address).await?;
    page.wait_for("[data-fingerprint='run']").await?;
    Ok(())
}

/// Waits until a lesson is there, with pictures on its stage and all that it loads.
pub async fn until_shown(page: &Page) -> Result<()> {
    page.wait_for(STAGE).await?;
    page.wait_for("#app:not(:has([aria-busy]))").await?;
    // Skips the lead-in, which for a lesson with a program begins once that has run.
    let skip = "(() => {
        const end = document.getElementById('main').dataset.leadIn;
        if (end === undefined) return true;
        const scrub = document.getElementById('scrub'), { step } = scrub;
        Object.assign(scrub, { step: 1, value: end });
        scrub.dispatchEvent(new Event('input', { bubbles: true }));
        scrub.step = step;
        return false;
    })()";
    page.until(skip).await?;
    eventually(async || {
        ensure!(
            pixels::is_painted(page, STAGE).await?,
            "the stage stays blank"
        );
        Ok(())
    })
    .await
}

/// The text of an element as it is in the page, seen or not.
pub async fn content(page: &Page, selector: &str) -> Result<String> {
    let script = format!("return document.querySelector({selector:?})?.textContent ?? null;");
    let found = page.run(&script).await?;
    let text = found
        .as_str()
        .with_context(|| format!("no element {selector}"))?;
    Ok(text.trim().to_owned())
}

/// Like `content`, but first waits for the element, since the published site loads panels after the
/// stage.
async fn in_panel(page: &Page, selector: &str) -> Result<String> {
    page.wait_for(selector).await?;
    content(page, selector).await
}

/// An element's accessible name.
pub async fn label(page: &Page, selector: &str) -> Result<String> {
    let script =
        format!("return document.querySelector({selector:?})?.getAttribute('aria-label');");
    let found = page.run(&script).await?;
    let label = found.as_str().with_context(|| format!("no {selector}"))?;
    Ok(label.to_owned())
}

/// The current step, counted from 1, and the number of steps including the optional ones.
pub async fn step(page: &Page) -> Result<(usize, usize)> {
    let script = "const dots = document.querySelector('.dots');
        return [dots.getAttribute('aria-label').match(/\\d+/)[0], dots.dataset.steps].map(Number);";
    serde_json::from_value(page.run(script).await?).context("two numbers")
}

/// Whether the current step is an exercise.
pub async fn is_exercise(page: &Page) -> Result<bool> {
    page.until("!document.querySelector('.program .loading')")
        .await?;
    let script = "return document.getElementById('code-run')?.textContent.startsWith('Run tests');";
    Ok(page.run(script).await? == true)
}

/// Completes the current step: gives its first answer or presses its button, and skips the playback
/// that follows. An exercise is skipped as a presenter would, with its solution and without its
/// tests. At the end of the main part, this skips the closing questions and goes deeper.
pub async fn complete_step(page: &Page) -> Result<()> {
    // The browser would refuse or delay full screen, which the presenter does not need here.
    const PRESENT: &str = "document.documentElement.requestFullscreen = async () => {};
        document.dispatchEvent(new KeyboardEvent('keydown', { key: 'f' }));
        setTimeout(() => delete document.documentElement.requestFullscreen);";
    page.until("!document.querySelector('#go[aria-busy], [data-button-new]')")
        .await?;
    let before = label(page, ".dots").await?;
    if content(page, ".answer, #go").await? == "Back to the lesson" {
        page.click("#go").await?;
    }
    let at_exercise = is_exercise(page).await?;
    let needs_presenter_mode =
        at_exercise && page.run("return !document.querySelector('.room');").await? == true;
    if needs_presenter_mode {
        page.run(PRESENT).await?;
        page.wait_for("#offer").await?;
    }
    let button = if at_exercise {
        "#offer"
    } else {
        "#goal-skip, .answer, #go"
    };
    page.run(&format!("document.querySelector('{button}').click();"))
        .await?;
    let has_moved = format!(
        "(() => {{
            if (document.querySelector('.dots').getAttribute('aria-label') !== {before:?}) return true;
            document.querySelector('#quiz-skip, .closing .row > .quiet, #go-deeper')?.click();
            const go = document.getElementById('go');
            if (go?.textContent === 'Skip ahead') go.click();
        }})()"
    );
    (page.until(&has_moved).await).with_context(|| format!("{before} leads nowhere"))?;
    if needs_presenter_mode {
        page.run(PRESENT).await?;
        page.wait_for("#main:not(.room)").await?;
    }
    Ok(())
}

/// A metric of a pane, as the figures have it.
pub async fn metric(page: &Page, pane: &str, name: &str) -> Result<String> {
    let cell = format!("td[data-pane='{pane}'][data-metric='{name}']");
    in_panel(page, &cell).await
}

/// Fails unless the metrics of a pane come to be these.
pub async fn expect_metrics(page: &Page, pane: &str, metrics: &[(&str, &str)]) -> Result<()> {
    eventually(async || {
        for (name, expected) in metrics {
            let found = metric(page, pane, name).await?;
            ensure!(
                found == *expected,
                "{name} of {pane} should be {expected}, but is {found}"
            );
        }
        Ok(())
    })
    .await
}

/// The commands on the timeline, with times left out.
pub async fn timeline_commands(page: &Page) -> Result<String> {
    let script = "return [...document.querySelectorAll('.mark')]
        .map((mark) => mark.getAttribute('aria-label').split(' at ')[0]).join('; ');";
    let found = page.run(script).await?;
    Ok(found.as_str().unwrap_or_default().to_owned())
}

/// Waits until the commands on the timeline are these.
pub async fn until_commands_are(page: &Page, expected: &str) -> Result<()> {
    eventually(async || {
        let found = timeline_commands(page).await?;
        ensure!(
            found == expected,
            "the timeline should have {expected:?}, but has {found:?}"
        );
        Ok(())
    })
    .await
}

/// The run's fingerprint.
pub async fn fingerprint(page: &Page) -> Result<String> {
    in_panel(page, "[data-fingerprint='run']").await
}

/// The time on the clock.
pub async fn time(page: &Page) -> Result<String> {
    content(page, "[data-time]").await
}

/// The moment that the page shows now. The figures must be open.
pub async fn moment(page: &Page) -> Result<Moment> {
    let pictures = pixels::hashes(page, STAGE).await?;
    Ok(Moment {
        time: time(page).await?,
        fingerprint: fingerprint(page).await?,
        pictures,
    })
}

/// Whether the run is playing.
pub async fn is_playing(page: &Page) -> Result<bool> {
    let script = "return document.getElementById('press-play').getAttribute('aria-label');";
    Ok(page.run(script).await? == "Pause")
}

/// Waits until an element's [`content`] is no longer `old`.
pub async fn until_changed(page: &Page, selector: &str, old: &str) -> Result<()> {
    let text = format!("document.querySelector({selector:?}).textContent.trim()");
    page.until(&format!("{text} !== {old:?}")).await
}

/// Waits until playback stops and the page has been painted.
pub async fn until_paused(page: &Page) -> Result<()> {
    let button = "document.getElementById('press-play')";
    let is_paused = format!("{button}.getAttribute('aria-label') !== 'Pause'");
    page.until(&is_paused).await.context("time still runs")?;
    until_painted(page).await
}

/// Presses End, and waits until the run is there, which takes a long run several frames.
pub async fn seek_to_end(page: &Page) -> Result<()> {
    press(page, [Key::End.into()]).await?;
    page.until("document.getElementById('scrub').style.getPropertyValue('--filled') === '100.00%'")
        .await?;
    until_painted(page).await
}

/// Moves the cursor, as the slider does, and waits until the run is there.
pub async fn seek(page: &Page, millis: u32) -> Result<()> {
    page.run(&format!(
        "const scrub = document.getElementById('scrub');
        scrub.step = 1;
        scrub.value = {millis};
        scrub.dispatchEvent(new Event('input', {{ bubbles: true }}));"
    ))
    .await?;
    // The slider's value was just set, but its fill follows the run.
    let has_arrived = format!(
        "(() => {{
            const {{ max, style }} = document.getElementById('scrub');
            const filled = parseFloat(style.getPropertyValue('--filled')) / 100;
            return Math.abs(filled * max - Math.min({millis}, max)) <= 1 + max / 10_000;
        }})()"
    );
    page.until(&has_arrived).await?;
    until_paused(page).await
}

/// Waits until the page has drawn what was done so far.
pub async fn until_painted(page: &Page) -> Result<()> {
    page.updated().await?;
    let script =
        "requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(arguments[0])));";
    page.client.execute_async(script, Vec::new()).await?;
    Ok(())
}

/// The address, once it has been updated to the current run.
pub async fn address(page: &Page) -> Result<String> {
    until_painted(page).await?;
    // During playback the address is current for less than a frame, which polling would miss.
    let wait_script = "const [done] = arguments, root = document.documentElement;
        const look = (changes) => {
            const wasCleared = changes.some((change) => change.oldValue === null);
            if (wasCleared || !root.hasAttribute('data-address-stale')) done();
        };
        new MutationObserver(look)
            .observe(root, { attributeFilter: ['data-address-stale'], attributeOldValue: true });
        look([]);";
    page.client.execute_async(wait_script, Vec::new()).await?;
    Ok(page.client.current_url().await?.into())
}

/// Sets a parameter's field to a value. *Settings* must be open.
pub async fn set(page: &Page, parameter: &str, value: &str) -> Result<()> {
    let field = format!("[data-param='{parameter}'] input");
    page.wait_for(&field).await?;
    page.run(&format!(
        "const field = document.querySelector({field:?});
        field.closest('details')?.setAttribute('open', '');
        field.value = {value:?};
        field.dispatchEvent(new Event('change', {{ bubbles: true }}));"
    ))
    .await?;
    Ok(())
}

/// Opens the tools on one of their tabs, or on a part of *Inspect*. After a link, [`navigate_by`] must
/// come first, or this may open them on the page that is about to go.
pub async fn open_panel(page: &Page, id: &str) -> Result<()> {
    press_tab(page, id).await?;
    page.wait_for("#column:not(:has([aria-busy]))").await?;
    Ok(())
}

/// Like `open_panel`, without waiting for the panel, for a tab that closes the column or reloads
/// the page. The clicks are scripted, because a sheet may still be scrolling into view.
pub async fn press_tab(page: &Page, id: &str) -> Result<()> {
    page.wait_for("#tools").await?;
    page.run("document.querySelector('#tools[aria-expanded=false]')?.click();")
        .await?;
    let inspect = id.starts_with("#tab-").then_some("#panel-inspect");
    for tab in inspect.into_iter().chain([id]) {
        page.wait_for(tab).await?;
        page.run(&format!("document.querySelector('{tab}').click();"))
            .await?;
    }
    Ok(())
}

/// Opens the form of the command whose usage begins with `usage`. *Faults* must be open.
pub async fn choose_command(page: &Page, usage: &str) -> Result<()> {
    let option = page
        .wait_for(&format!("#command [value^='{usage}']"))
        .await?;
    option.click().await?;
    page.wait_for(&format!("form[data-command^='{usage}']"))
        .await?;
    Ok(())
}

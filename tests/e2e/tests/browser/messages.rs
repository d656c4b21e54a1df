//! *Inspect*: the space-time diagram and the log are linked, and an edit in the diagram changes the
//! run.

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::fantoccini::actions::{
    InputSource as _, MOUSE_BUTTON_LEFT, MouseActions, PointerAction,
};
use faultline_e2e::{Page, Visit, eventually, visit};

use super::support::keyboard::{Key, press};
use super::support::lesson::{self, SHARDING, open_panel};
use super::support::pixels;

/// A screen with room for the diagram and the log. Motion is reduced, because smooth scrolling
/// would move an element away from a click.
fn large_screen() -> Visit {
    Visit {
        size: (1440, 900),
        reduced_motion: true,
        ..Visit::default()
    }
}

#[tokio::test]
async fn the_diagram_is_worked_by_mouse_and_keyboard() -> Result<()> {
    visit("messages", large_screen(), async |page| {
        open(page).await?;
        (hit_testing_matches_the_drawing_at_every_window_size(page).await).context("pointing")?;
        (an_arrow_dragged_later_is_a_message_delayed(page).await).context("dragging")?;
        (the_keys_do_what_the_mouse_does(page).await).context("the keys")?;
        (the_wheel_scrolls_the_page_and_with_ctrl_it_zooms(page).await).context("the wheel")?;
        (only_a_store_gets_a_linearizability_verdict(page).await).context("the verdict")
    })
    .await
}

#[tokio::test]
async fn the_log_is_searched_and_read() -> Result<()> {
    visit("messages-log", large_screen(), async |page| {
        open(page).await?;
        (the_log_is_searched_and_linked_with_the_diagram(page).await).context("searching")?;
        lesson::reopen(page, SHARDING).await?;
        lesson::seek(page, 900).await?;
        (the_log_is_legible_on_a_phone_and_in_a_room(page).await).context("other screens")
    })
    .await
}

/// Scans the diagram for an arrow's head, and returns its offset from the middle in pixels.
const FIND_HEAD: &str = "
    const canvas = document.getElementById('space-time');
    const tip = document.querySelector('.tip');
    const box = canvas.getBoundingClientRect();
    for (let y = 30; y < box.height - 30; y += 4) {
        for (let x = 60; x < box.width - 120; x += 4) {
            canvas.dispatchEvent(new PointerEvent('pointermove', {
                bubbles: true, pointerId: 1, pointerType: 'mouse',
                clientX: box.left + x, clientY: box.top + y,
            }));
            if (canvas.style.cursor === 'ew-resize' && tip.textContent.includes(' from ')) {
                // Not its very edge.
                return [x + 2 - box.width / 2, y + 2 - box.height / 2];
            }
        }
    }
    return null;";

/// Opens the lesson with the diagram of the first look-ups, zoomed in enough to drag them.
async fn open(page: &Page) -> Result<()> {
    lesson::open(page, SHARDING).await?;
    lesson::seek(page, 900).await?;
    open_panel(page, "#tab-messages").await?;
    page.wait_for("#space-time").await?;
    for _ in 0..4 {
        page.click("#st-closer").await?;
    }
    eventually(async || {
        let is_painted = pixels::is_painted(page, "#space-time").await?;
        ensure!(is_painted, "the diagram stays blank");
        Ok(())
    })
    .await?;
    lesson::until_painted(page).await
}

/// Waits until the commands on the timeline contain a word, or do not.
async fn until(page: &Page, word: &str, is_present: bool) -> Result<()> {
    eventually(async || {
        let commands = lesson::timeline_commands(page).await?;
        ensure!(
            commands.contains(word) == is_present,
            "{word:?} among the commands should be {is_present}, but they are: {commands}"
        );
        Ok(())
    })
    .await
}

/// The diagram's picture once it is complete, which may take several frames.
async fn diagram(page: &Page) -> Result<Vec<String>> {
    pixels::steady_hashes(page, "#space-time").await
}

/// Waits until the diagram has another picture.
async fn until_moved(page: &Page, before: &[String]) -> Result<()> {
    eventually(async || {
        ensure!(diagram(page).await? != before, "the diagram has not moved");
        Ok(())
    })
    .await
}

/// Undoes the last change, wherever the focus is.
async fn undo(page: &Page) -> Result<()> {
    page.run("document.activeElement.blur()").await?;
    press(page, ['z']).await
}

async fn an_arrow_dragged_later_is_a_message_delayed(page: &Page) -> Result<()> {
    let before = lesson::time(page).await?;
    let offset = page.run(FIND_HEAD).await?;
    let at = |index: usize| offset[index].as_f64().context("no arrow has a head");
    let (x, y) = (at(0)?.round(), at(1)?.round());
    let canvas = page.wait_for("#space-time").await?;
    let move_to = |x: f64, y: f64| PointerAction::MoveToElement {
        element: canvas.clone(),
        duration: Some(Duration::from_millis(40)),
        x,
        y,
    };
    let drag_to = |to: (f64, f64)| {
        MouseActions::new("mouse".to_owned())
            .then(move_to(x, y))
            .then(PointerAction::Down {
                button: MOUSE_BUTTON_LEFT,
            })
            .then(move_to(to.0 / 2.0 + x / 2.0, to.1 / 2.0 + y / 2.0))
            .then(move_to(to.0, to.1))
            .then(PointerAction::Up {
                button: MOUSE_BUTTON_LEFT,
            })
    };
    page.client.perform_actions(drag_to((x + 70.0, y))).await?;
    until(page, "delay ", true).await?;
    let late = lesson::time(page).await?;
    ensure!(late == before, "time has moved to {late}");
    page.assert_accessible().await?;
    undo(page).await?;
    until(page, "delay ", false).await?;

    // Dragging it off its lane drops the message.
    page.client
        .perform_actions(drag_to((x - 4.0, y + 60.0)))
        .await?;
    until(page, "drop ", true).await?;
    undo(page).await?;
    until(page, "drop ", false).await
}

async fn the_keys_do_what_the_mouse_does(page: &Page) -> Result<()> {
    const FOCUS: &str = "document.getElementById('space-time').focus()";
    // The message that was dragged is still selected.
    page.run(FOCUS).await?;
    press(page, [Key::Escape.into()]).await?;
    page.wait_for(".st-hint").await?;
    press(page, [Key::Left.into()]).await?;
    page.wait_for("#st-delay").await?;
    let announced = lesson::content(page, "#said").await?;
    ensure!(
        announced.contains(" from "),
        "a screen reader hears {announced:?}"
    );

    for (key, has_shift, word) in [
        (Key::Right.into(), true, "delay "),
        (Key::Delete.into(), false, "drop "),
        ('c', false, "duplicate "),
    ] {
        page.run(FOCUS).await?;
        if has_shift {
            press_with_shift(page, key).await?;
        } else {
            press(page, [key]).await?;
        }
        until(page, word, true).await?;
        undo(page).await?;
        until(page, word, false).await?;
    }

    // Delay the message through the form, with a typed time.
    page.click("#st-delay").await?;
    let field = page.wait_for("#st-later").await?;
    page.run("document.getElementById('st-later').select()")
        .await?;
    field.send_keys("25ms\n").await?;
    until(page, " 25ms", true).await?;

    // The keys go on from the changed message.
    page.run(FOCUS).await?;
    let selected = lesson::content(page, ".st-name").await?;
    press(page, [Key::Left.into()]).await?;
    lesson::until_changed(page, ".st-name", &selected).await
}

/// Presses a key with Shift held.
async fn press_with_shift(page: &Page, key: char) -> Result<()> {
    use faultline_e2e::fantoccini::actions::{KeyAction, KeyActions};
    let shift: char = Key::Shift.into();
    let actions = KeyActions::new("keyboard".to_owned())
        .then(KeyAction::Down { value: shift })
        .then(KeyAction::Down { value: key })
        .then(KeyAction::Up { value: key })
        .then(KeyAction::Up { value: shift });
    Ok(page.client.perform_actions(actions).await?)
}

/// The id of the selected row, and the text of one of its cells.
async fn selected_row(page: &Page, class: &str) -> Result<(String, String)> {
    let script = format!(
        "const row = document.querySelector('.log-row[aria-selected=\"true\"]');
        return row && [row.dataset.id, row.querySelector('.{class}').textContent];"
    );
    page.wait_for(".log-row[aria-selected='true']").await?;
    let found = page.run(&script).await?;
    let text = |index: usize| found[index].as_str().map(str::to_owned);
    Ok((
        text(0).context("no row is selected")?,
        text(1).context("the row has no such cell")?,
    ))
}

async fn the_log_is_searched_and_linked_with_the_diagram(page: &Page) -> Result<()> {
    open_panel(page, "#tab-log").await?;
    page.wait_for("#log-body").await?;
    page.assert_accessible().await?;

    let field = page.wait_for("#log-search").await?;
    field.send_keys("user_123").await?;
    page.wait_for_text(".log-found", "found").await?;
    field.send_keys("\n").await?;
    page.wait_for_text(".log-found", "1 of").await?;
    page.wait_for(".log-row[aria-selected='true'] mark").await?;

    // A message that is selected here is selected in the diagram too.
    page.client
        .execute(
            "document.getElementById('log-search').value = '';",
            Vec::new(),
        )
        .await?;
    field.send_keys("x\u{e003}").await?;
    page.run(
        "document.getElementById('log-kind').selectedIndex = 1;
        document.getElementById('log-kind').dispatchEvent(new Event('change', { bubbles: true }));",
    )
    .await?;
    page.run("document.getElementById('log-body').focus()")
        .await?;
    press(page, [Key::End.into(), Key::Up.into()]).await?;
    let (_, message) = selected_row(page, "log-message").await?;
    let (id, _) = message.split_once(' ').context("no message's name")?;
    open_panel(page, "#tab-messages").await?;
    page.wait_for_text(".st-name", id).await?;

    // A selection in the diagram reaches the log too.
    page.run("document.getElementById('space-time').focus()")
        .await?;
    let selected = lesson::content(page, ".st-name").await?;
    press(page, [Key::Left.into()]).await?;
    lesson::until_changed(page, ".st-name", &selected).await?;
    let name = page.text(".st-name").await?;
    open_panel(page, "#tab-log").await?;
    let (_, message) = selected_row(page, "log-message").await?;
    let (id, _) = message.split_once(' ').context("no message's name")?;
    ensure!(
        name.contains(id),
        "{name} is selected, the log is at {message}"
    );
    page.wait_for(".log-row.linked").await?;

    // The log can jump to an entry's cause, and move the cursor to its time.
    page.run("document.getElementById('log-body').focus()")
        .await?;
    press(page, [Key::End.into()]).await?;
    let (effect, cause) = selected_row(page, "log-cause").await?;
    press(page, ['c']).await?;
    page.wait_for(&format!(
        ".log-row[aria-selected='true']:not([data-id='{effect}'])"
    ))
    .await?;
    let (row, time) = selected_row(page, "log-time").await?;
    ensure!(cause.ends_with(&row), "the cause {cause} is not {row}");
    press(page, [Key::Enter.into()]).await?;
    // "00:00.912345" is 0.9 s on the clock.
    let seconds: f64 = time.rsplit(':').next().unwrap_or_default().parse()?;
    let expected = format!("{:.1} s", (seconds * 10.0).floor() / 10.0);
    page.wait_for_text("[data-time]", &expected).await?;
    lesson::until_paused(page).await?;
    let now = lesson::time(page).await?;
    ensure!(now == expected, "sent to {time}, time is {now}");
    Ok(())
}

/// Whether the log's last row is whole and at the bottom of the table, and the size of its text.
const LAST_ROW: &str = "
    const body = document.getElementById('log-body');
    const row = body.querySelector(`[aria-rowindex='${body.ariaRowCount}']`);
    const bottom = body.getBoundingClientRect().top + body.clientHeight;
    const isAtEnd = Math.abs(row?.getBoundingClientRect().bottom - bottom) < 2;
    const size = row && parseFloat(getComputedStyle(row).fontSize);";

async fn the_log_is_legible_on_a_phone_and_in_a_room(page: &Page) -> Result<()> {
    open_panel(page, "#tab-log").await?;
    page.wait_for("#log-body").await?;
    let until = async |condition: &str| {
        let script = format!("(() => {{ {LAST_ROW} return isAtEnd && {condition}; }})()");
        page.until(&script).await
    };
    until("size < 20").await?;

    page.resize(390, 750).await?;
    until(
        "[...body.querySelectorAll('.log-time, .log-node, .log-what')]
            .every((cell) => cell.scrollWidth <= cell.clientWidth)
        && row.querySelector('.log-details').clientWidth > 300",
    )
    .await?;

    page.resize(1280, 720).await?;
    page.run("document.activeElement.blur()").await?;
    press(page, ['f']).await?;
    until("size >= 24 && bottom <= innerHeight && body.clientHeight > 4 * size").await?;

    // A reader in the middle of the log keeps their place when the rows change size.
    lesson::seek(page, 3_000).await?;
    until("body.ariaRowCount > 1000").await?;
    let scroll = "const body = document.getElementById('log-body');
        body.scrollTop = Math.ceil(500 * body.querySelector('.log-head').getBoundingClientRect().height);
        // The browser's own event comes a frame later, when the log may be back at its end.
        body.dispatchEvent(new Event('scroll'));";
    page.run(scroll).await?;
    let is_on_top = |size: &str| {
        format!(
            "(() => {{
                const head = document.querySelector('.log-head');
                const row = document.querySelector(`.log-row[aria-rowindex='502']`);
                const gap = row?.getBoundingClientRect().top - head.getBoundingClientRect().bottom;
                return Math.abs(gap) < 3 && parseFloat(getComputedStyle(head).fontSize) {size};
            }})()"
        )
    };
    page.until(&is_on_top(">= 24")).await?;
    press(page, ['f']).await?;
    page.until(&is_on_top("< 20")).await
}

/// Where the handle of the cursor's line is drawn on the diagram: pixels from its middle.
const DRAWN_CURSOR: &str = "
    const canvas = document.getElementById('space-time');
    const box = canvas.getBoundingClientRect();
    const { width, height } = canvas;
    const copy = new OffscreenCanvas(width, height).getContext('2d');
    copy.drawImage(canvas, 0, 0);
    const { data } = copy.getImageData(0, 0, width, height);
    const dark = (x) => {
        const rows = [];
        for (let y = 0; y < height; y += 1) {
            const at = (y * width + x) * 4;
            if (data[at + 3] > 200 && Math.max(data[at], data[at + 1], data[at + 2]) < 60) rows.push(y);
        }
        return rows;
    };
    let [best, line] = [0, dark(0)];
    for (let x = 0; x < width; x += 1) {
        const rows = dark(x);
        if (rows.length > line.length) [best, line] = [x, rows];
    }
    // Its upper end.
    return [(best + 0.5) / width - 0.5, (line[0] + 4) / height - 0.5]
        .map((part, axis) => Math.round(part * (axis ? box.height : box.width)));";

async fn hit_testing_matches_the_drawing_at_every_window_size(page: &Page) -> Result<()> {
    for (width, height) in [(1920, 1080), (2560, 1440), (1000, 800), large_screen().size] {
        page.resize(width, height).await?;
        diagram(page).await?;
        let drawn: [f64; 2] = serde_json::from_value(page.run(DRAWN_CURSOR).await?)?;
        let move_to = PointerAction::MoveToElement {
            element: page.wait_for("#space-time").await?,
            duration: None,
            x: drawn[0],
            y: drawn[1],
        };
        let mouse = MouseActions::new("mouse".to_owned()).then(move_to);
        page.client.perform_actions(mouse).await?;
        let shape = "return document.getElementById('space-time').style.cursor;";
        ensure!(
            page.run(shape).await? == "ew-resize",
            "at {width} x {height} nothing is taken at {drawn:?}, where the cursor is drawn"
        );
    }
    Ok(())
}

async fn the_wheel_scrolls_the_page_and_with_ctrl_it_zooms(page: &Page) -> Result<()> {
    let wheel_script = |ctrl: bool| {
        format!(
            "const canvas = document.getElementById('space-time');
            const turn = new WheelEvent('wheel', {{
                deltaY: -200, ctrlKey: {ctrl}, bubbles: true, cancelable: true,
            }});
            canvas.dispatchEvent(turn);
            return turn.defaultPrevented;"
        )
    };
    let before = diagram(page).await?;
    ensure!(
        page.run(&wheel_script(false)).await? == false,
        "the page is not scrolled"
    );
    ensure!(diagram(page).await? == before, "the diagram moves");
    ensure!(
        page.run(&wheel_script(true)).await? == true,
        "the browser zooms the page"
    );
    until_moved(page, &before).await
}

async fn only_a_store_gets_a_linearizability_verdict(page: &Page) -> Result<()> {
    let has_verdict = "return !!document.querySelector('#st-answers')";
    ensure!(page.run(has_verdict).await? == false, "sharding is judged");

    // Waiting for two replicas gives no stale read, but waiting for one does.
    lesson::follow(page, "#/06-quorums?step=compared").await?;
    open_panel(page, "#tab-messages").await?;
    // The diagram opens on the run that the step follows.
    page.wait_for_text("#st-answers", "Not linearizable")
        .await?;
    page.click(".st-panes button:last-of-type").await?;
    page.wait_for_text("#st-answers", "Linearizable up to 4.1 s:")
        .await?;
    page.click(".st-panes button").await?;
    page.wait_for_text("#st-answers", "No order of operations explains")
        .await?;
    let before = diagram(page).await?;
    page.click("#st-answer").await?;
    until_moved(page, &before).await?;
    page.assert_accessible().await
}

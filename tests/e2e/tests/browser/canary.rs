//! Pages that are broken on purpose, which the checks that other tests rely on must detect.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::visit;

use super::support::{self, keyboard, layout, lesson, pixels};

/// Visits a page of this content, which must fail with `message`.
async fn must_fail(name: &str, body: &str, message: &str) -> Result<()> {
    let canary = support::canary::page(name, body)?;
    let result = visit(name, canary, async |page| {
        page.wait_for("h1").await?;
        lesson::until_painted(page).await
    })
    .await;
    let error = result.err().context("a broken page passed")?;
    let text = format!("{error:#}");
    ensure!(text.contains(message), "expected {message:?} in: {text}");
    Ok(())
}

#[tokio::test]
async fn an_error_in_the_console_is_seen() -> Result<()> {
    let body = "<script>console.error('a canary sings')</script>";
    must_fail("canary-console", body, "a canary sings").await
}

#[tokio::test]
async fn an_exception_is_seen() -> Result<()> {
    let body = "<script>throw new Error('a canary falls')</script>";
    must_fail("canary-exception", body, "a canary falls").await
}

#[tokio::test]
async fn an_exception_in_a_frame_is_seen() -> Result<()> {
    let body =
        "<script>requestAnimationFrame(() => { throw new Error('a canary trips') })</script>";
    must_fail("canary-frame", body, "a canary trips").await
}

#[tokio::test]
async fn a_covered_button_cannot_be_clicked() -> Result<()> {
    let body = "<button id='under'>Under</button><div style='position: fixed; inset: 0'></div>";
    let canary = support::canary::page("canary-click", body)?;
    visit("canary-click", canary, async |page| {
        let error = page.click("#under").await.err().context("it was clicked")?;
        ensure!(format!("{error:#}").contains("intercepted"), "{error:#}");
        Ok(())
    })
    .await
}

/// A page that reloads itself many times in a row, after varying delays, and only then shows a
/// button.
const RELOADING_PAGE: &str = "<script>
    const left = Number(sessionStorage.left ?? 0);
    sessionStorage.left = Math.max(left - 1, 0);
    if (left) setTimeout(() => location.reload(), (left * 7) % 40);
    else document.write('<button id=calm onclick=this.append(1)>Calm</button>');
</script>";

#[tokio::test]
async fn every_wait_survives_a_page_that_is_being_replaced() -> Result<()> {
    let canary = support::canary::page("canary-reload", RELOADING_PAGE)?;
    visit("canary-reload", canary, async |page| {
        let disturb = "sessionStorage.left = 8;
            document.getElementById('calm').remove();
            setTimeout(() => location.reload(), 20);";
        for helper in 0..5 {
            // Ignore errors, since the reload may interrupt the script's reply.
            let _ = page.run(disturb).await;
            match helper {
                0 => drop(page.wait_for("#calm").await?),
                1 => drop(page.wait_for_text("#calm", "Calm").await?),
                2 => page.until("document.getElementById('calm').id").await?,
                3 => ensure!(page.text("#calm").await? == "Calm"),
                _ => page.click("#calm").await?,
            }
        }
        page.wait_for_text("#calm", "Calm1").await?;
        let mistake = page.wait_for("#(").await.err().context("it was found")?;
        ensure!(format!("{mistake:#}").contains("selector"), "{mistake:#}");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_missing_file_is_seen() -> Result<()> {
    must_fail("canary-missing", "<img alt='' src='none.png'>", "404").await
}

#[tokio::test]
async fn a_request_to_another_host_is_seen() -> Result<()> {
    // Answered by the same server, so that nothing but the host is wrong.
    let body = "<script>
        fetch(location.href.replace('127.0.0.1', 'localhost'), { mode: 'no-cors' });
    </script>";
    must_fail("canary-host", body, "another host").await
}

#[tokio::test]
async fn an_inaccessible_element_is_seen() -> Result<()> {
    if std::env::var_os("FAULTLINE_AXE_JS").is_none() {
        return Ok(());
    }
    let canary = support::canary::page("canary-axe", "<button></button>")?;
    visit("canary-axe", canary, async |page| {
        let error = page.assert_accessible().await.err();
        let message = error.context("a broken page passed")?.to_string();
        ensure!(message.contains("button-name"), "{message}");
        Ok(())
    })
    .await
}

/// Pieces of a page with one layout problem each, and the expected message.
const BAD_LAYOUT: [(&str, &str); 8] = [
    ("<div style='width:3000px'>wide</div>", "of which 1280 fit"),
    (
        "<p style='width:3em;overflow:hidden;white-space:nowrap'>cut off here</p>",
        "cut at the side",
    ),
    (
        "<p style='height:1em;overflow:hidden'>two<br>lines</p>",
        "cut at the edge",
    ),
    ("<p style='width:2em'>unbreakable</p>", "its text takes"),
    (
        "<select style='width:3em;height:2em'><option>a long choice</select>",
        "too narrow",
    ),
    (
        "<input style='width:2em;height:2em' value=1234567>",
        "too narrow",
    ),
    (
        "<button style='width:20px;height:20px;padding:0'>x</button>",
        "24 are needed",
    ),
    (
        "<button>under</button><div style='position:fixed;inset:0'></div>",
        "covered by",
    ),
];

#[tokio::test]
async fn layout_problems_are_seen() -> Result<()> {
    let good = "<p>Fine, with a <a href=#x>link</a>.</p><button style='padding:1em'>Yes</button>";
    visit(
        "canary-layout",
        support::canary::page("canary-layout", good)?,
        async |page| {
            let problems = layout::problems(page, "body", true).await?;
            ensure!(problems.is_empty(), "a good page: {problems:?}");
            for (body, message) in BAD_LAYOUT {
                page.run(&format!(
                    "document.querySelector('main').innerHTML = {body:?};"
                ))
                .await?;
                let problems = layout::problems(page, "body", false).await?;
                ensure!(
                    problems.len() == 1 && problems[0].contains(message),
                    "{body} should give {message:?}, but gives {problems:?}"
                );
            }
            Ok(())
        },
    )
    .await
}

#[tokio::test]
async fn a_blank_canvas_and_a_hidden_focus_are_seen() -> Result<()> {
    let body = "<canvas id=none></canvas><canvas id=plain></canvas><canvas id=drawn></canvas>
        <button id=bare style='outline:none'>Bare</button><button id=fine>Fine</button>
        <div style='position:absolute;left:0;top:150vh'><a id=far href=#x tabindex=0>Far</a></div>";
    visit(
        "canary-seen",
        support::canary::page("canary-seen", body)?,
        async |page| {
            page.run(
                "const plain = document.getElementById('plain').getContext('2d');
                plain.fillRect(0, 0, 300, 150);
                const drawn = document.getElementById('drawn').getContext('2d');
                for (let i = 0; i < 30; i += 1) {
                    drawn.fillStyle = `hsl(${i * 12} 80% 50%)`;
                    drawn.fillRect(i * 10, i * 5, 8, 8);
                }",
            )
            .await?;
            for (canvas, painted) in [("#none", false), ("#plain", false), ("#drawn", true)] {
                ensure!(
                    pixels::is_painted(page, canvas).await? == painted,
                    "{canvas} is taken for {}",
                    if painted { "blank" } else { "painted" }
                );
            }
            let hashes = pixels::hashes(page, "canvas").await?;
            ensure!(
                hashes[0] != hashes[1] && hashes[1] != hashes[2],
                "different pictures, equal hashes: {hashes:?}"
            );

            keyboard::tab_to(page, "#fine")
                .await
                .err()
                .filter(|error| error.to_string().contains("no mark of the focus"))
                .context("a focus without a mark is not seen")?;
            keyboard::tab_to(page, "#fine").await?;
            page.run(
                "document.getElementById('far').focus();
                scrollTo(0, 0);",
            )
            .await?;
            let far = keyboard::focus(page).await?;
            ensure!(
                far.problems
                    .iter()
                    .any(|problem| problem.contains("outside")),
                "a focus out of sight gives {:?}",
                far.problems
            );
            Ok(())
        },
    )
    .await
}

//! Lessons on paper, as `pdftotext` reads them.

use std::io::Write as _;
use std::process::{Command, Stdio};

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::fantoccini::wd::{PrintConfiguration, PrintSize};
use faultline_e2e::{Page, Visit, visit};
use faultline_lesson::Lesson;
use faultline_session::Session;
use faultline_session::reader::handout::{closing_questions, worksheet};

use super::support::cli::faultline;
use super::support::course;
use super::support::lesson::{self, SHARDING};

/// The text of each page that the browser prints, without spaces.
pub async fn printed(page: &Page, size: PrintSize) -> Result<Vec<String>> {
    lesson::until_painted(page).await?;
    let pdf = page
        .client
        .print(
            PrintConfiguration::builder()
                .size(size)
                .build()
                .ok()
                .context("no paper")?,
        )
        .await?;
    let mut reader = Command::new("pdftotext");
    let reader = reader
        .args(["-raw", "-", "-"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped());
    let mut reader = reader.spawn().context("starting pdftotext")?;
    reader.stdin.take().context("its input")?.write_all(&pdf)?;
    let text = String::from_utf8(reader.wait_with_output()?.stdout)?;
    let text = text
        .replace('ﬁ', "fi")
        .replace('ﬂ', "fl")
        .replace('ﬀ', "ff");
    Ok(text
        .split_terminator('\u{c}')
        .map(|page| page.split_whitespace().collect())
        .collect())
}

/// A script that returns the labels in a worksheet's picture, and its steps' sentences.
const TEXTS: &str = r"
    const sheet = new DOMParser().parseFromString(arguments[0], 'text/html');
    const texts = (selector) => [...sheet.querySelectorAll(selector)]
        .map((one) => one.textContent.replace(/\s/g, ''));
    return [texts('svg text'), texts('h2 + p')];";

/// A lesson's worksheet as it is made outside a browser. The command line compiles the whole course
/// each time, so it is started only for a program, which needs its engine, and for a design brief,
/// whose closing questions it withholds.
fn native_worksheet(lesson: &Lesson) -> Result<String> {
    let mut session = Session::open(&course::COURSE, lesson.opening.clone())?;
    if session.needs_recording() || session.system().takes_design() {
        let html = faultline(&["handout", &lesson.slug, "--format", "html"])?;
        let (_, body) = html.split_once("</style>").context("no style")?;
        return Ok(body.to_owned());
    }
    while !session.settle(u64::MAX).reached {}
    let sheet = worksheet(lesson, &session, "", &lesson.goal_ids);
    Ok(sheet + &closing_questions(&lesson.questions, false))
}

#[tokio::test]
async fn every_lesson_prints_with_all_its_questions_and_its_whole_picture() -> Result<()> {
    visit("handouts", Visit::default(), async |page| {
        for address in course::sample() {
            lesson::follow(page, &address).await?;
            let lesson = course::COURSE.lesson(&address[2..]).context("a lesson")?;
            let body = native_worksheet(lesson)?;
            let texts = page.client.execute(TEXTS, vec![body.into()]).await?;
            let [picture, steps]: [Vec<String>; 2] = serde_json::from_value(texts)?;
            let questions = lesson
                .steps
                .iter()
                .filter(|step| step.by_code || step.right().is_some());
            ensure!(steps.len() > questions.count(), "{address}: {steps:?}");
            let cut: Vec<_> = picture
                .iter()
                .filter(|label| label.ends_with('…'))
                .collect();
            ensure!(cut.is_empty(), "{address}: labels are cut short: {cut:?}");
            ensure!(!picture.is_empty(), "{address}: the picture has no labels");
            for size in [PrintSize::A4, PrintSize::US_LETTER] {
                let pages = printed(page, size).await?;
                ensure!((2..=4).contains(&pages.len()), "{address}: {pages:#?}");
                ensure!(
                    pages[0].contains(&format!("{}{address}", page.site())),
                    "{address}: no address"
                );
                for expected_text in &picture {
                    ensure!(
                        pages[0].contains(expected_text),
                        "{address}: {expected_text} is cut off: {pages:?}"
                    );
                }
                for sentence in &steps {
                    ensure!(
                        pages.iter().any(|text| text.contains(sentence)),
                        "{address}: no {sentence}: {pages:?}"
                    );
                }
            }
        }
        Ok(())
    })
    .await
}

async fn the_worksheet_does_not_wait_for_the_page_to_be_drawn(page: &Page) -> Result<()> {
    let script = "return ['beforeprint', 'afterprint'].map((name) => {
        dispatchEvent(new Event(name));
        return document.querySelectorAll('#app > .paper').length;
    }).join();";
    let papers = page.run(script).await?;
    ensure!(papers == "1,0", "before and after printing: {papers}");
    Ok(())
}

async fn the_key_is_printed_apart_and_on_request(page: &Page) -> Result<()> {
    page.run("window.print = () => document.body.classList.add('asked');")
        .await?;
    page.click("#more summary").await?;
    page.click("#print-key").await?;
    page.wait_for(".asked").await?;
    for has_answer in [true, false] {
        let text = printed(page, PrintSize::A4).await?.concat();
        ensure!(text.contains("Answer:80%") == has_answer, "{text}");
        ensure!(text.contains("Asolution:NodeB:") == has_answer, "{text}");
    }
    Ok(())
}

#[tokio::test]
async fn the_worksheet_is_printed_at_once_and_the_key_on_request() -> Result<()> {
    visit("key", Visit::default(), async |page| {
        lesson::open(page, SHARDING).await?;
        the_worksheet_does_not_wait_for_the_page_to_be_drawn(page)
            .await
            .context("the worksheet")?;
        the_key_is_printed_apart_and_on_request(page)
            .await
            .context("the key")
    })
    .await
}

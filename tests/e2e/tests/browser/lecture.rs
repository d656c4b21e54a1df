//! A lecture with a live room: a projector and three phones, through a real broker.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::fantoccini::wd::WindowHandle;
use faultline_e2e::{Broker, Page, Visit, visit};

use super::support::keyboard::{Key, press, press_after_pause, skip_to_the_answer};
use super::support::{clock, course, lesson, overprint};

/// A step with a prediction whose first option is right.
const PREDICTION: &str = "#/06-quorums?step=one-down";
const DECISION: &str = "#/17-agreement?step=restriction";
const PROBLEM: &str = "#/practice?problem=09-bully.winner.1";
const DIALOG: &str = "document.getElementById('live-room')?.contentDocument";

struct Lecture<'a> {
    page: &'a Page,
    projector: WindowHandle,
    phones: Vec<WindowHandle>,
}

#[tokio::test]
async fn a_class_votes_through_reloads_and_a_broker_restart() -> Result<()> {
    let projector = Visit {
        size: (1280, 720),
        reduced_motion: true,
        ..Visit::default()
    };
    visit("lecture", projector, async |page| {
        let mut broker = Broker::start()?;
        page.before_load("Element.prototype.requestFullscreen = async () => {};")
            .await?;
        clock::hurry_frames(page).await?;
        lesson::open(page, PREDICTION).await?;
        press(page, ['f']).await?;
        page.wait_for(".reminder").await?;
        page.assert_clean().await?;
        let lecture = Lecture::open(page, &broker).await.context("joining")?;
        lecture
            .first_vote(&mut broker)
            .await
            .context("the first vote")?;
        lecture.second_vote().await.context("the second vote")?;
        lecture.decision().await.context("the next lesson")?;
        lecture.other_pages().await.context("other pages")?;
        lecture.second_tab().await.context("a second tab")?;
        lecture.end().await.context("ending the room")?;
        page.assert_clean_apart_from(Some(&broker)).await
    })
    .await
}

pub async fn enter_dialog(page: &Page, control: &str) -> Result<()> {
    page.until(&format!(
        "{DIALOG}?.querySelector({control:?})?.checkVisibility()"
    ))
    .await?;
    Ok(page.wait_for("#live-room").await?.enter_frame().await?)
}

/// Presses controls in the room's dialog without the pointer, which could miss as the dialog
/// changes size.
pub async fn press_in_dialog(page: &Page, controls: &[&str]) -> Result<()> {
    for control in controls {
        page.wait_for(control).await?;
        page.run(&format!("document.querySelector({control:?}).click();"))
            .await?;
    }
    Ok(())
}

impl<'a> Lecture<'a> {
    async fn open(page: &'a Page, broker: &Broker) -> Result<Self> {
        let projector = page.client.window().await?;
        press(page, ['i']).await?;
        enter_dialog(page, "#broker-other").await?;
        press_in_dialog(page, &["#broker-other"]).await?;
        let field = page.wait_for("#broker-address").await?;
        field.send_keys(&broker.address()).await?;
        press_in_dialog(page, &["#open"]).await?;
        let link = page
            .wait_for("#link[href*=join]")
            .await?
            .attr("href")
            .await?;
        // This makes each tab a device of its own.
        let link = link.unwrap_or_default().replacen('#', "?tab#", 1);
        press_in_dialog(page, &["#close"]).await?;
        let mut phones = Vec::new();
        for _ in 0..3 {
            let phone = page.client.new_window(false).await?.handle;
            page.client.switch_to_window(phone.clone()).await?;
            page.resize(390, 750).await?;
            page.client.goto(&link).await?;
            phones.push(phone);
        }
        Ok(Self {
            page,
            projector,
            phones,
        })
    }

    async fn switch_to(&self, window: &WindowHandle) -> Result<&Page> {
        self.page.client.switch_to_window(window.clone()).await?;
        Ok(self.page)
    }

    async fn projector_shows(&self, selector: &str, expected_text: &str) -> Result<()> {
        let page = self.switch_to(&self.projector).await?;
        page.wait_for_text(selector, expected_text).await.map(drop)
    }

    async fn forward_to(&self, status: &str) -> Result<()> {
        press_after_pause(self.switch_to(&self.projector).await?, Key::PageDown).await?;
        self.projector_shows("#vote-status", status).await
    }

    /// Taps an option on a phone. Options are counted from 1.
    async fn tap(&self, phone: usize, option: usize) -> Result<()> {
        let page = self.switch_to(&self.phones[phone]).await?;
        page.click(&format!(".option:nth-child({option}):enabled"))
            .await
    }

    async fn until_received(&self, phone: usize) -> Result<()> {
        let page = self.switch_to(&self.phones[phone]).await?;
        page.wait_for_text("#receipt", "Received.").await.map(drop)
    }

    async fn first_vote(&self, broker: &mut Broker) -> Result<()> {
        self.forward_to("First vote").await?;
        self.tap(0, 3).await?;
        self.until_received(0).await?;
        self.page.client.refresh().await?;
        self.page
            .wait_for(".option:nth-child(3)[aria-pressed=true]")
            .await?;
        self.tap(0, 2).await?;
        self.until_received(0).await?;

        self.switch_to(&self.projector)
            .await?
            .client
            .refresh()
            .await?;
        self.projector_shows(".room #turnout", "1 of 3").await?;

        self.switch_to(&self.phones[1])
            .await?
            .wait_for(".option")
            .await?;
        broker.stop();
        self.projector_shows("#turnout", "Reconnecting").await?;
        self.forward_to("Answers may be waiting").await?;
        self.tap(1, 1).await?;
        let receipt = self.page.text("#receipt").await?;
        ensure!(!receipt.contains("Received"), "without a broker: {receipt}");
        broker.restart()?;
        self.until_received(1).await?;
        self.tap(2, 2).await?;
        self.projector_shows("#turnout", "3 of 3").await?;
        self.page
            .wait_for("#vote:not(:has(.vote-bar, .right)) ~ .join-corner img")
            .await?;
        overprint::assert_none(self.page, "during the vote").await?;
        self.page.assert_accessible().await
    }

    async fn second_vote(&self) -> Result<()> {
        for status in ["closed", "Discuss", "Second vote"] {
            self.forward_to(status).await?;
        }
        for (phone, option) in [1, 1, 3].into_iter().enumerate() {
            let page = self.switch_to(&self.phones[phone]).await?;
            page.wait_for_text("body", "Second vote").await?;
            self.tap(phone, option).await?;
        }
        self.projector_shows("#turnout", "3 of 3").await?;
        press_after_pause(self.page, Key::PageDown).await?;
        let shares = "[...document.querySelectorAll('.vote-chart .vote-bar')]
            .map((bar) => bar.textContent).join() === '33%,67%,67%,0%,0%,33%'";
        self.page.until(shares).await?;
        overprint::assert_none(self.page, "with the chart").await
    }

    async fn decision(&self) -> Result<()> {
        lesson::follow(self.page, DECISION).await?;
        self.projector_shows("#go", "Open the vote").await?;
        self.forward_to("First vote").await?;
        self.tap(0, 1).await?;
        self.projector_shows("#turnout", "1 of 3").await?;
        skip_to_the_answer(self.page).await?;
        self.projector_shows("#vote-status", "The room chose “Grant the vote”")
            .await?;
        overprint::assert_none(self.page, "with the room's choice").await
    }

    /// The room's code stays clear of every kind of page, also when a vote enlarges it.
    async fn other_pages(&self) -> Result<()> {
        let page = self.page;
        let question = format!("{}&step=three-servers", super::story::READY_MADE);
        for address in [PROBLEM, "#/rate-limit", &course::story_link()?, &question] {
            lesson::follow(page, address).await?;
            // Presenter mode ends on the way into or out of the practice.
            if page.run("return !document.querySelector('.room');").await? == true {
                press(page, ['f']).await?;
            }
            if address == "#/rate-limit" {
                page.click("#show-both").await?;
                page.click("#close-panel").await?;
            }
            page.wait_for(".join-corner img").await?;
            overprint::assert_none(page, address).await?;
            press(page, ['a']).await?;
            page.wait_for("#vote[data-open]").await?;
            overprint::assert_none(page, &format!("a vote at {address}")).await?;
            if address == "#/rate-limit" {
                // The vote takes height from the stage, which must not make the view flicker.
                for _ in 0..4 {
                    lesson::until_painted(page).await?;
                    let view = "return document.getElementById('stages').dataset.shown;";
                    ensure!(page.run(view).await? == "both", "the view has changed");
                }
            }
            if address == PROBLEM {
                (self.an_overprint_is_noticed().await).context("testing the check")?;
            }
            press(page, [Key::Escape.into()]).await?;
            page.wait_for(".room:not(:has(#vote))").await?;
        }
        Ok(())
    }

    async fn an_overprint_is_noticed(&self) -> Result<()> {
        let restyle = |selector: &str, style: &str| {
            format!("document.querySelector({selector:?}).style.cssText = {style:?};")
        };
        for (selector, style, expected) in [
            (".scene", "padding-top: 0", "/join” overprints the stage"),
            (".scene", "padding-right: 0", "img overprints the stage"),
            ("#question", "margin-top: -1.2em", "” overprints “"),
        ] {
            self.page.run(&restyle(selector, style)).await?;
            let problems = overprint::problems(self.page).await?.join("\n");
            ensure!(problems.contains(expected), "{style}: {problems}");
            self.page.run(&restyle(selector, "")).await?;
        }
        Ok(())
    }

    /// A second tab offers to take over the room, and leaves it alone if that is declined.
    async fn second_tab(&self) -> Result<()> {
        let tab = self.page.client.new_window(true).await?.handle;
        let address = self.page.client.current_url().await?;
        let page = self.switch_to(&tab).await?;
        page.client.goto(address.as_str()).await?;
        lesson::until_shown(page).await?;
        press(page, ['f']).await?;
        enter_dialog(page, "#move").await?;
        press_in_dialog(page, &["#close"]).await?;
        self.switch_to(&tab).await?;
        page.wait_for_text(".join-corner", "another tab").await?;
        page.client.close_window().await?;
        self.projector_shows(".join-corner", "join").await
    }

    async fn end(&self) -> Result<()> {
        let page = self.page;
        let keep_file = "HTMLAnchorElement.prototype.click = () => {};
            URL.createObjectURL = (file) => (file.text().then((text) => window.csv = text), '');";
        page.run(keep_file).await?;
        page.keys(&format!("{}i", Key::Shift)).await?;
        enter_dialog(page, "#csv").await?;
        press_in_dialog(page, &["#csv", "#end", "#end-confirm"]).await?;
        self.switch_to(&self.projector).await?;
        for row in [
            ",2,A,Only R = W = 1,yes,2,3,2,",
            ",1,A,Grant the vote,no,1,1,1,",
        ] {
            page.until(&format!("window.csv?.includes({row:?})"))
                .await?;
        }
        page.wait_for(".room:not(:has(.join-corner))").await?;
        for phone in &self.phones {
            self.switch_to(phone)
                .await?
                .wait_for_text("body", "The room has ended.")
                .await?;
            page.client.close_window().await?;
        }
        self.switch_to(&self.projector).await.map(drop)
    }
}

//! One visit: a server, a browser window, and the checks at the end.

use std::panic::{AssertUnwindSafe, resume_unwind};
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};

use anyhow::{Context as _, Result};
use futures_util::FutureExt as _;

use crate::{Page, Site, browsers, dist, is_development};

/// The visitor's device and preferences, and the site that is served.
#[derive(Clone, Debug)]
pub struct Visit {
    /// The folder to serve instead of the finished site.
    pub folder: Option<PathBuf>,
    /// The folder of the site on its host.
    pub base: &'static str,
    /// The visible part of the page, in CSS pixels.
    pub size: (u32, u32),
    /// Whether the visitor prefers a dark page.
    pub dark: bool,
    /// Whether the visitor prefers reduced motion.
    pub reduced_motion: bool,
    /// Whether the start page is opened before the test begins. Most go to a lesson at once.
    pub at_start: bool,
    /// Whether the page may store an offline copy, which most tests do not need. If not, the browser
    /// has no service workers, and asks to save data so that articles' figures wait to be played.
    pub stores_offline_copy: bool,
    /// Whether the visitor has pressed *Explore this run* before, since most tests use the tools.
    pub has_tools: bool,
}

impl Default for Visit {
    /// A laptop, a light page, a site in the root folder.
    fn default() -> Self {
        Self {
            folder: None,
            base: "/",
            size: (1280, 800),
            dark: false,
            reduced_motion: false,
            at_start: false,
            stores_offline_copy: false,
            has_tools: true,
        }
    }
}

impl Visit {
    /// Begins at the start page.
    pub fn at_start() -> Self {
        Self {
            at_start: true,
            ..Self::default()
        }
    }
}

/// Makes the browser report that its user wants to save data.
pub const SAVES_DATA: &str = "Object.defineProperty(NetworkInformation.prototype, 'saveData', \
                              { get: () => true });";

/// Takes service workers away, as a browser does on an insecure origin.
const LACKS_SERVICE_WORKERS: &str = "delete Navigator.prototype.serviceWorker;";

/// Makes the tools shown by default without storing that setting, because some tests compare all
/// that is stored.
const HAS_TOOLS: &str = "{
    const { getItem } = Storage.prototype;
    Storage.prototype.getItem = function (key) {
        return getItem.call(this, key) ?? (key === 'faultline.tools' ? 'shown' : null);
    };
}";

/// The headless shell's pointer rests on the page's top left pixel, where it would open the
/// presenter's toolbar. This covers that pixel, so that only a test's own moves hover over anything.
const PARKS_POINTER: &str = "{
    const sheet = new CSSStyleSheet({ media: 'screen' });
    sheet.replaceSync(`html::after {
        content: ''; position: fixed; top: 0; left: 0; width: 1px; height: 1px; z-index: 1000;
    }`);
    document.adoptedStyleSheets.push(sheet);
}";

/// Runs the test, and checks that the console is empty
/// and that no other host was asked for anything.
///
/// The browser has no trace of other visits. A test that fails leaves a picture named
/// `failed-<name>`.
pub async fn visit<Test>(name: &str, visit: Visit, mut test: Test) -> Result<()>
where
    Test: AsyncFnMut(&Page) -> Result<()>,
{
    match one_visit(name, &visit, &mut test).await {
        // Retry once. One lost browser in a whole run is not the page's fault, but a second one may
        // be.
        Err(error)
            if lost_its_browser(&error) && !HAS_LOST_A_BROWSER.swap(true, Ordering::Relaxed) =>
        {
            eprintln!("{name}: the browser was lost; once more: {error:#}");
            one_visit(name, &visit, &mut test).await
        }
        result => result,
    }
}

/// Runs the test in the browser that `cargo xtask test --browser` names, by nothing but the
/// WebDriver standard.
pub async fn visit_in_any_browser<Test>(name: &str, test: Test) -> Result<()>
where
    Test: AsyncFnOnce(&Page) -> Result<()>,
{
    // The drivers of Firefox and WebKit allow only one session at a time.
    static DRIVER: tokio::sync::Mutex<()> = tokio::sync::Mutex::const_new(());
    let _driver_guard = DRIVER.lock().await;
    let site = Site::new(&dist()?, "/")?;
    let client = browsers::any().await?;
    let page = Page::new(client.clone(), site.address());
    let result = AssertUnwindSafe(test(&page)).catch_unwind().await;
    if !matches!(result, Ok(Ok(()))) {
        let picture = page.picture(&format!("failed-{name}")).await;
        eprintln!("{name}: a picture is in {picture:?}");
    }
    let ended = client.close().await.map_err(Into::into);
    match result {
        Ok(result) => result.and(ended).with_context(|| name.to_owned()),
        Err(panic) => resume_unwind(panic),
    }
}

/// Whether a visit of this run has lost its browser.
static HAS_LOST_A_BROWSER: AtomicBool = AtomicBool::new(false);

/// Whether a visit failed because there was no browser any more.
pub(crate) fn lost_its_browser(error: &anyhow::Error) -> bool {
    let text = format!("{error:#}");
    ["disconnected", "invalid session id"]
        .iter()
        .any(|phrase| text.contains(phrase))
}

async fn one_visit<Test>(name: &str, visit: &Visit, test: &mut Test) -> Result<()>
where
    Test: AsyncFnMut(&Page) -> Result<()>,
{
    let folder = match &visit.folder {
        Some(folder) => folder.clone(),
        None => dist()?,
    };
    let site = Site::new(&folder, visit.base)?;
    let browser = browsers::take().await?;
    let page = Page::new(browser.client.clone(), site.address());
    let checked = async {
        page.resize(visit.size.0, visit.size.1).await?;
        let scheme = if visit.dark { "dark" } else { "light" };
        let motion = if visit.reduced_motion {
            "reduce"
        } else {
            "no-preference"
        };
        page.prefer(&[
            ("prefers-color-scheme", scheme),
            ("prefers-reduced-motion", motion),
        ])
        .await?;
        if !visit.stores_offline_copy {
            page.before_load(LACKS_SERVICE_WORKERS).await?;
            page.before_load(SAVES_DATA).await?;
        }
        if visit.has_tools {
            page.before_load(HAS_TOOLS).await?;
        }
        page.before_load(include_str!("timers.js")).await?;
        if is_development()? {
            page.before_load(include_str!("pacing.js")).await?;
            page.before_load(PARKS_POINTER).await?;
        }
        if visit.at_start {
            page.open("").await?;
        }
        test(&page).await?;
        page.assert_clean().await
    };
    let result = AssertUnwindSafe(checked).catch_unwind().await;
    let mut responds = true;
    let mut evidence = name.to_owned();
    if !matches!(result, Ok(Ok(()))) {
        let picture = page.picture(&format!("failed-{name}")).await;
        responds = picture.is_ok();
        evidence = match picture {
            Ok(path) => format!("{name}: a picture is in {}", path.display()),
            Err(error) => format!("{name}: no picture: {error:#}"),
        };
        let console_errors = page.console().await.unwrap_or_default();
        if !console_errors.is_empty() {
            eprintln!("{name}: the console says {console_errors:#?}");
        }
    }
    // A browser is not reused if it has an offline copy of a site, or if its page hangs.
    let ended = if responds && !visit.stores_offline_copy {
        browsers::give_back(browser).await
    } else {
        browser.client.close().await.map_err(Into::into)
    };
    // The picture's path goes into the error instead of being printed, because the output of a test
    // that expects an error is shown too.
    match result {
        Ok(result) => result.and(ended).context(evidence),
        Err(panic) => {
            eprintln!("{evidence}");
            resume_unwind(panic)
        }
    }
}

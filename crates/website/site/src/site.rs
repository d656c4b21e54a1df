//! A built site in memory.
//!
//! When it is published, everything that changes from one version to the next goes into a folder
//! that is named by the version, so that no cache mixes two versions.

use std::fs;
use std::path::Path;

use sha2::{Digest as _, Sha256};

use crate::address::{SITEMAP, SiteAddress, remove_canonical};
use crate::link_preview::{self, LinkPreviews};
use crate::offline::{self, SERVICE_WORKER};
use crate::{Files, between, cannot, engine, lesson_page, room, short_hash, title};

/// The home page, and the name of every other page within its folder.
pub const INDEX: &str = "index.html";
/// The licences of third-party software, in a site and in the release archive.
pub const NOTICES: &str = "notices.txt";
/// The source that the notices refer to, which lies beside them.
pub const SOURCE: &str = "source.zip";
/// The site assembler's list of the files that it made, which no browser reads.
const INVENTORY: &str = "course/inventory.json";
/// The folder of the articles.
const ARTICLES: &str = "read";
/// The folders of a version that articles and their gallery take files from.
const USED_BY_ARTICLES: [&str; 3] = ["article", "course", "page"];
const MANIFEST: &str = "manifest.webmanifest";
/// The files and folders that stay at the root, where browsers and search engines look for them.
const AT_ROOT: [&str; 7] = [
    "icon.svg",
    "icons",
    ARTICLES,
    room::JOIN,
    INDEX,
    MANIFEST,
    SERVICE_WORKER,
];
/// The text before the version in `index.html`.
const VERSION_PREFIX: &str = "name=\"version\" content=\"";
/// The folder that takes the place of the version's in a preview.
const PREVIEW: &str = "preview";

/// A site without a version: all addresses are relative to its root.
#[derive(Clone)]
pub struct Site {
    html: String,
    worker: String,
    /// All other files.
    files: Files,
    address: Option<SiteAddress>,
    /// The articles of the published site that it was read from, without that site's version.
    former_articles: Files,
}

impl Site {
    /// Reads a site, published or not. A published one's articles are set aside for `former_file`,
    /// because they refer to its version.
    ///
    /// # Errors
    /// A file that cannot be read, or a folder that holds no Faultline site.
    pub fn read(folder: &Path) -> Result<Self, String> {
        let text = |name: &str| {
            let path = folder.join(name);
            fs::read_to_string(&path).map_err(|why| cannot("read", &path, why))
        };
        let mut html = text(INDEX)?;
        let place = between(&html, VERSION_PREFIX, "\"")
            .ok_or_else(|| format!("{} is not Faultline's page", folder.join(INDEX).display()))?;
        let version: String = html.drain(place).collect();
        remove_canonical(&mut html);
        link_preview::remove(&mut html);
        lesson_page::forget(&mut html);
        let mut files = Files::new();
        read_folder(folder, "", &mut files)?;
        let mut former_articles = Files::new();
        if !version.is_empty() {
            engine::put_back(&mut files, &version);
            let articles = files.extract_if(.., |name, _| is_article(name));
            let remove_version =
                |(name, html): (_, Vec<u8>)| (name, unversioned_article(&html, &version));
            former_articles = articles.map(remove_version).collect();
            let prefix = format!("{version}/");
            html = html.replace(&format!("=\"{prefix}"), "=\"");
            let unversioned = |(name, content): (String, _)| match name.strip_prefix(&prefix) {
                Some(name) => Some((name.to_owned(), content)),
                None if is_at_root(&name) => Some((name, content)),
                None => Some((link_preview::made_card(&name)?, content)),
            };
            files = files.into_iter().filter_map(unversioned).collect();
            if let Some(page) = files.get_mut(room::JOIN_PAGE) {
                *page = room::relinked(page, &prefix, "");
            }
        }
        if !files.contains_key("app.js") {
            let program = folder.join(version).join("app.js");
            return Err(format!("{} is missing", program.display()));
        }
        files.retain(|name, _| name != INDEX && name != SERVICE_WORKER);
        Ok(Self {
            html,
            worker: offline::emptied(&text(SERVICE_WORKER)?)?,
            files,
            address: None,
            former_articles,
        })
    }

    /// One of its files, other than the home page and the service worker.
    pub fn file(&self, name: &str) -> Option<&[u8]> {
        self.files.get(name).map(Vec::as_slice)
    }

    /// Like `file`, but also finds the articles that the site had when it was published.
    pub fn former_file(&self, name: &str) -> Option<&[u8]> {
        let article = || self.former_articles.get(name).map(Vec::as_slice);
        self.file(name).or_else(article)
    }

    /// Adds or replaces a file other than the home page and the service worker.
    pub fn insert(&mut self, name: &str, content: Vec<u8>) {
        self.files.insert(name.to_owned(), content);
    }

    /// Replaces everything in one of its folders.
    pub fn replace_folder(&mut self, folder: &str, files: Files) {
        let prefix = format!("{folder}/");
        self.files.retain(|name, _| !name.starts_with(&prefix));
        let within = |(name, content)| (format!("{prefix}{name}"), content);
        self.files.extend(files.into_iter().map(within));
    }

    /// Replaces its articles. The files have their addresses within the site, in any folder.
    pub fn replace_articles(&mut self, files: Files) {
        self.replace_folder(ARTICLES, Files::new());
        self.files.extend(files);
    }

    /// Says where it will be published, so that it gets canonical links and a sitemap.
    #[must_use]
    pub fn at(self, address: Option<SiteAddress>) -> Self {
        Self { address, ..self }
    }

    /// Gives it a course's title and description, in the page and in the web app manifest.
    ///
    /// # Errors
    /// The manifest is malformed.
    pub fn name(&mut self, title: Option<&str>, description: Option<&str>) -> Result<(), String> {
        title::in_html(&mut self.html, title, description);
        if let Some(manifest) = self.files.get_mut(MANIFEST) {
            *manifest = title::in_manifest(manifest, title, description)
                .map_err(|why| format!("{MANIFEST} is malformed: {why}"))?;
        }
        Ok(())
    }

    /// The files to put on a server.
    ///
    /// # Errors
    /// The service worker has no place for the list of files.
    pub fn published(self) -> Result<Files, String> {
        let mut hash = Sha256::new().chain_update(&self.html);
        for (name, content) in &self.files {
            hash.update(name);
            hash.update(content);
        }
        let version = short_hash(hash);
        let worker = self.worker.clone();
        let mut files = self.with_versioned_paths(&version, &version);
        engine::set_apart(&mut files, &version);
        // Leave the source and the room out of the service worker's list, since a device that
        // keeps the whole course downloads what it lists, and few need them.
        let rarely_needed = [SOURCE, INVENTORY].map(|name| format!("{version}/{name}"));
        let is_uncached = |name: &String| {
            rarely_needed.contains(name)
                || lesson_page::is_stand_in(name)
                || room::owns(name, &version)
        };
        let uncached: Files = files.extract_if(.., |name, _| is_uncached(name)).collect();
        let worker = offline::filled(&worker, &files)?;
        files.extend(uncached);
        files.insert(SERVICE_WORKER.to_owned(), worker.into_bytes());
        Ok(files)
    }

    /// The files without a version, so that a browser keeps none of them.
    pub fn preview(self) -> Files {
        let worker = self.worker.clone().into_bytes();
        let mut files = self.with_versioned_paths(PREVIEW, "");
        files.insert(SERVICE_WORKER.to_owned(), worker);
        files
    }

    /// Looks up the files of its [preview](Self::preview), and has `make` supply those that it lacks.
    pub fn preview_with<Make>(self, make: Make) -> impl Fn(&str) -> Option<Vec<u8>>
    where
        Make: Fn(&str) -> Option<Vec<u8>>,
    {
        let is_compressed = self.is_compressed();
        let files = self.preview();
        move |name| match files.get(name) {
            Some(content) => Some(content.clone()),
            None if is_article(name) => {
                Some(versioned_article(&make(name)?, PREVIEW, "", is_compressed))
            }
            None => match link_preview::made_card(name) {
                Some(card) => make(&card),
                None => make(name.strip_prefix(PREVIEW)?.strip_prefix('/')?),
            },
        }
    }

    fn is_compressed(&self) -> bool {
        self.files.contains_key("app.bin")
    }

    /// All files but the service worker, with the versioned ones moved into `folder`.
    fn with_versioned_paths(self, folder: &str, version: &str) -> Files {
        let mut html = self
            .html
            .replace(VERSION_PREFIX, &format!("{VERSION_PREFIX}{version}"));
        let mut files = Files::new();
        let is_compressed = self.is_compressed();
        let lessons = lesson_page::announce(&mut html, &self.files);
        for (mut name, mut content) in self.files {
            if is_article(&name) {
                content = versioned_article(&content, folder, version, is_compressed);
            } else if name == room::JOIN_PAGE {
                content = room::relinked(&content, "", &format!("{folder}/"));
            } else if let Some(card) = link_preview::published_card(&name) {
                name = card;
            } else if !is_at_root(&name) {
                for attribute in ["href", "src"] {
                    let old = format!(" {attribute}=\"{name}\"");
                    html = html.replace(&old, &format!(" {attribute}=\"{folder}/{name}\""));
                }
                name = format!("{folder}/{name}");
            }
            files.insert(name, content);
        }
        files.extend(lessons.iter().map(|page| page.file(&html)));
        files.insert(INDEX.to_owned(), html.clone().into_bytes());
        let previews = LinkPreviews {
            home: &html,
            lessons: &lessons,
            address: self.address.as_ref(),
        };
        let is_page = |name: &str| name == INDEX || is_article(name);
        for (name, content) in &mut files {
            if is_page(name) || lesson_page::is_page(name) {
                let mut page = previews.add(name, &String::from_utf8_lossy(content));
                if let Some(address) = &self.address {
                    page = address.with_canonical(name, &page);
                }
                *content = page.into_bytes();
            }
        }
        if let Some(address) = &self.address {
            let sitemap = address.sitemap(
                files
                    .keys()
                    .map(String::as_str)
                    .filter(|name| is_page(name)),
            );
            files.insert(SITEMAP.to_owned(), sitemap.into_bytes());
        }
        files
    }
}

/// Rewrites an article to load its files from a version's folder, and adds `data-compressed` if the
/// page's WebAssembly is compressed.
fn versioned_article(html: &[u8], folder: &str, version: &str, is_compressed: bool) -> Vec<u8> {
    let mut html = String::from_utf8_lossy(html)
        .replace(VERSION_PREFIX, &format!("{VERSION_PREFIX}{version}"));
    for root in ["=\"../", "=\"../../"] {
        for used in USED_BY_ARTICLES {
            html = html.replace(
                &format!("{root}{used}/"),
                &format!("{root}{folder}/{used}/"),
            );
        }
    }
    if is_compressed {
        html = html.replacen("<html", "<html data-compressed", 1);
    }
    html.into_bytes()
}

/// Restores an article to its form before it was placed in a version and published at an address.
fn unversioned_article(html: &[u8], version: &str) -> Vec<u8> {
    let mut html = String::from_utf8_lossy(html)
        .replace(&format!("{VERSION_PREFIX}{version}"), VERSION_PREFIX)
        .replace(&format!("../{version}/"), "../")
        .replacen("<html data-compressed", "<html", 1);
    remove_canonical(&mut html);
    link_preview::remove(&mut html);
    html.into_bytes()
}

fn is_article(name: &str) -> bool {
    name.split_once('/')
        .is_some_and(|(folder, _)| folder == ARTICLES)
}

fn is_at_root(name: &str) -> bool {
    AT_ROOT.contains(&name.split('/').next().unwrap_or_default())
}

fn read_folder(folder: &Path, prefix: &str, files: &mut Files) -> Result<(), String> {
    for entry in fs::read_dir(folder).map_err(|why| cannot("read", folder, why))? {
        let entry = entry.map_err(|why| cannot("read", folder, why))?;
        let path = entry.path();
        let name = entry.file_name();
        let name = name.to_string_lossy();
        // Skip hidden files: hosts refuse to serve them, and the service worker fails if a listed
        // file is missing.
        if name.starts_with('.') {
            continue;
        }
        if path.is_dir() {
            read_folder(&path, &format!("{prefix}{name}/"), files)?;
        } else {
            let content = fs::read(&path).map_err(|why| cannot("read", &path, why))?;
            files.insert(format!("{prefix}{name}"), content);
        }
    }
    Ok(())
}

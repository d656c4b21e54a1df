//! A static web server, as plain as the one that will host the page.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::path::{Component, Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use anyhow::{Context as _, Result};

use crate::is_development;

/// A folder served on a free port of this machine until dropped.
pub struct Site {
    address: SocketAddr,
    base: String,
    stopped: Arc<AtomicBool>,
    sent: Arc<Mutex<Vec<PathBuf>>>,
    listener: Option<JoinHandle<()>>,
}

impl Site {
    /// Serves `folder` under `base`, such as `/` or `/faultline/`; anything
    /// outside of it is not found, as on a host with several sites.
    pub fn new(folder: &Path, base: &str) -> Result<Self> {
        let listener = listen_on_new_port().context("no free port")?;
        let address = listener.local_addr()?;
        let stopped = Arc::new(AtomicBool::new(false));
        let sent = Arc::<Mutex<Vec<PathBuf>>>::default();
        let listener = thread::spawn({
            let sent = Arc::clone(&sent);
            let stopped = Arc::clone(&stopped);
            let folder_and_base: Arc<(PathBuf, String)> =
                Arc::new((folder.to_path_buf(), base.to_owned()));
            move || {
                for connection in listener.incoming().flatten() {
                    if stopped.load(Ordering::Relaxed) {
                        return;
                    }
                    // Use a thread per connection, because a browser may open one in advance and
                    // leave it idle while it waits on another.
                    let folder_and_base = Arc::clone(&folder_and_base);
                    let sent = Arc::clone(&sent);
                    thread::spawn(move || {
                        // A browser that went away in the middle is no failure.
                        let file = answer(connection, &folder_and_base.0, &folder_and_base.1);
                        let mut sent = sent.lock().unwrap_or_else(PoisonError::into_inner);
                        sent.extend(file.ok().flatten());
                    });
                }
            }
        });
        Ok(Self {
            address,
            base: base.to_owned(),
            stopped,
            sent,
            listener: Some(listener),
        })
    }

    /// The address of the start page, with a slash at its end.
    pub fn address(&self) -> String {
        format!("http://{}{}", self.address, self.base)
    }

    /// Every file that has been sent, to a page or to its workers, as often as it was.
    pub fn sent(&self) -> Vec<PathBuf> {
        self.sent
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .clone()
    }
}

impl Drop for Site {
    fn drop(&mut self) {
        self.stopped.store(true, Ordering::Relaxed);
        // Wakes the listener, so that it sees that it is to stop.
        let woken = TcpStream::connect(self.address).is_ok();
        if let Some(listener) = self.listener.take().filter(|_| woken) {
            // Ignore the result, since the thread has already printed any panic.
            let _ = listener.join();
        }
    }
}

/// Listens on a port that no earlier site had. The system may offer a port again, and a browser
/// would then find another test's storage under the same origin.
fn listen_on_new_port() -> io::Result<TcpListener> {
    static USED: Mutex<BTreeSet<u16>> = Mutex::new(BTreeSet::new());
    let mut used = USED.lock().unwrap_or_else(PoisonError::into_inner);
    // Keep rejected ports open, so that the system does not offer them again.
    let mut rejected = Vec::new();
    loop {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        if used.insert(listener.local_addr()?.port()) {
            return Ok(listener);
        }
        rejected.push(listener);
    }
}

/// Reads one request and answers it. Returns the file that it sent, if any.
fn answer(mut connection: TcpStream, folder: &Path, base: &str) -> io::Result<Option<PathBuf>> {
    connection.set_read_timeout(Some(Duration::from_secs(60)))?;
    let mut lines = BufReader::new(connection.try_clone()?).lines();
    let request = lines.next().transpose()?.unwrap_or_default();
    for line in lines {
        if line?.is_empty() {
            break;
        }
    }
    let mut words = request.split(' ');
    let method = words.next().unwrap_or_default();
    let target = words.next().unwrap_or_default();
    let path = file_of(target, folder, base).filter(|path| path.is_file());
    let file = (path.as_ref()).and_then(|path| Some((File::open(path).ok()?, path)));
    let (status, content_type, file) = match (method, file) {
        ("GET" | "HEAD", Some((file, path))) => {
            let content_type = mime_guess::from_path(path).first_or_octet_stream();
            ("200 OK", content_type.to_string(), Some(file))
        }
        ("GET" | "HEAD", None) => ("404 Not Found", "text/plain".to_owned(), None),
        _ => ("405 Method Not Allowed", "text/plain".to_owned(), None),
    };
    let length = match &file {
        Some(file) => file.metadata()?.len(),
        None => 0,
    };
    // Disable caching, as `cargo xtask serve` does, since writing the large development builds to
    // the browser's cache is slow.
    let caching = match is_development() {
        Ok(true) => "Cache-Control: no-store\r\n",
        _ => "",
    };
    // In one write, because every piece would wake the browser.
    let head = format!(
        "HTTP/1.1 {status}\r\nContent-Type: {content_type}\r\nContent-Length: {length}\r\n\
         Access-Control-Allow-Origin: *\r\n{caching}Connection: close\r\n\r\n"
    );
    connection.write_all(head.as_bytes())?;
    if let Some(file) = file.filter(|_| method == "GET") {
        io::copy(
            &mut BufReader::with_capacity(1 << 18, file),
            &mut connection,
        )?;
    }
    connection.flush()?;
    Ok(path.filter(|_| method == "GET"))
}

/// The file that a request asks for, if it is inside of the folder.
fn file_of(target: &str, folder: &Path, base: &str) -> Option<PathBuf> {
    let path = target.split(['?', '#']).next()?.strip_prefix(base)?;
    let inside = Path::new(path)
        .components()
        .all(|part| matches!(part, Component::Normal(_)));
    let is_folder = path.is_empty() || path.ends_with('/');
    let page = if is_folder { "index.html" } else { "" };
    inside.then(|| folder.join(format!("{path}{page}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_port_is_used_twice() {
        let port = |_| listen_on_new_port().unwrap().local_addr().unwrap().port();
        assert_eq!((0..1000).map(port).collect::<BTreeSet<_>>().len(), 1000);
    }

    #[test]
    fn requests_stay_inside_of_the_folder_and_the_base() {
        let file = |target| file_of(target, Path::new("dist"), "/lab/");
        assert_eq!(file("/lab/"), Some("dist/index.html".into()));
        assert_eq!(file("/lab/a/b.js?x=1"), Some("dist/a/b.js".into()));
        assert_eq!(file("/lab/read/"), Some("dist/read/index.html".into()));
        assert_eq!(file("/b.js"), None);
        assert_eq!(file("/lab/../secret"), None);
        assert_eq!(file("/lab//etc/passwd"), None);
    }
}

//! The preview server's HTTP: one thread and one request per connection.
//!
//! A browser opens several connections at once and may leave some idle, which stalls a server with
//! a fixed pool of threads.

use std::io::{self, Read as _, Write as _};
use std::net::{TcpListener, TcpStream};
use std::sync::Arc;
use std::thread;

/// The longest request head that is read.
const HEAD_MAX_BYTES: usize = 64 << 10;

/// A file's name, which gives its media type, and its content.
pub type Found = (String, Vec<u8>);

/// Answers every request with what `find` returns for its path and query, forever.
pub fn serve(listener: &TcpListener, find: impl Fn(&str) -> Option<Found> + Send + Sync + 'static) {
    let find = Arc::new(find);
    for connection in listener.incoming().flatten() {
        let find = Arc::clone(&find);
        // A browser that disconnects is not a failure.
        thread::spawn(move || answer(connection, &*find).ok());
    }
}

fn answer(mut connection: TcpStream, find: &impl Fn(&str) -> Option<Found>) -> io::Result<()> {
    let (status, (name, content)) = match find(&target(&mut connection)?) {
        Some(found) => ("200 OK", found),
        None => ("404 Not Found", Found::default()),
    };
    let kind = mime_guess::from_path(name).first_or_octet_stream();
    let head = format!(
        "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {}\r\n\
         Cache-Control: no-store\r\nConnection: close\r\n\r\n",
        content.len()
    );
    connection.write_all(head.as_bytes())?;
    connection.write_all(&content)
}

/// Reads a request's head, and returns its path and query.
fn target(connection: &mut TcpStream) -> io::Result<String> {
    let mut head = vec![0; HEAD_MAX_BYTES];
    let mut length = 0;
    loop {
        match connection.read(&mut head[length..])? {
            0 => return Err(io::ErrorKind::UnexpectedEof.into()),
            more => length += more,
        }
        let mut headers = [httparse::EMPTY_HEADER; 100];
        let mut request = httparse::Request::new(&mut headers);
        let status = request.parse(&head[..length]).map_err(io::Error::other)?;
        if status.is_complete() {
            return Ok(request.path.unwrap_or("/").to_owned());
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn idle_connections_do_not_hold_up_a_request() {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = listener.local_addr().unwrap();
        let connect = || TcpStream::connect(address).unwrap();
        let _idle: Vec<_> = (0..16).map(|_| connect()).collect();
        let find = |target: &str| (target == "/a.css?1").then(|| ("a.css".into(), b"p{}".to_vec()));
        thread::spawn(move || serve(&listener, find));
        let get = |target: &str| {
            let mut connection = connect();
            let timeout = Some(Duration::from_secs(10));
            connection.set_read_timeout(timeout).unwrap();
            write!(connection, "GET {target} HTTP/1.1\r\nHost: x\r\n\r\n").unwrap();
            io::read_to_string(connection).unwrap()
        };
        let response = get("/a.css?1");
        assert!(response.contains("text/css") && response.ends_with("\r\n\r\np{}"));
        assert!(get("/b").starts_with("HTTP/1.1 404"));
    }
}

//! Requests written as `curl` commands.

use std::collections::BTreeMap;

use faultline_sim::{NodeId, Process, Status};

use super::CommandLine;
use crate::commands::{Names, Words};
use crate::text::excerpt;
use crate::{CommandError, Lab, OwnCommand, ReadCommand, System};

/// A request by `curl`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct HttpRequest {
    /// As given by `-X`; otherwise POST with a body and GET without.
    pub method: String,
    /// Whether the method is POST.
    pub is_post: bool,
    /// The host name or IP address.
    pub host: String,
    /// The port.
    pub port: u32,
    /// The path, without its first slash.
    pub path: String,
    /// The body, as given by `-d`.
    pub body: String,
    /// The arguments that have no effect here.
    pub ignored: Vec<String>,
}

/// A text as a JSON string, quotes included.
pub fn json_string(text: &str) -> String {
    serde_json::to_string(text).unwrap_or_default()
}

/// Whether a host name means "this computer".
pub fn is_local(host: &str) -> bool {
    ["localhost", "127.0.0.1", "0.0.0.0"].contains(&host)
}

/// The host, port and path of a URL.
fn address(url: &str) -> Option<(&str, u32, &str)> {
    let url = url.strip_prefix("http://").unwrap_or(url);
    let (authority, path) = url.split_once('/').unwrap_or((url, ""));
    let (host, port) = authority.split_once(':')?;
    Some((host, port.parse().ok()?, path))
}

impl HttpRequest {
    /// Reads the arguments of `curl`; none if they have no URL with a port.
    pub fn read(arguments: &[String]) -> Option<Self> {
        let mut method = None;
        let mut body = None;
        let mut target = None;
        let mut ignored = Vec::new();
        let mut arguments = arguments.iter().map(String::as_str);
        while let Some(argument) = arguments.next() {
            let (option, attached) = match argument.split_at_checked(2) {
                Some((option @ ("-X" | "-d" | "-H"), value)) if !value.is_empty() => {
                    (option, Some(value))
                }
                _ => (argument, None),
            };
            let mut value = || attached.or_else(|| arguments.next());
            match option {
                "-X" | "--request" => method = value(),
                "-d" | "--data" | "--data-raw" | "--data-binary" | "--json" => body = value(),
                "-H" | "--header" => {
                    let header = value().filter(|header| !header.ends_with("application/json"));
                    ignored.extend(header.map(|header| format!("{option} '{header}'")));
                }
                // Accept these options without reporting them as ignored, since no progress meter
                // is printed anyway.
                "-s" | "--silent" => {}
                url if target.is_none() && address(url).is_some() => target = address(url),
                other => ignored.push(other.to_owned()),
            }
        }
        let (host, port, path) = target?;
        let method = method.unwrap_or(if body.is_some() { "POST" } else { "GET" });
        Some(Self {
            method: method.to_owned(),
            is_post: method == "POST",
            host: host.to_owned(),
            port,
            path: path.to_owned(),
            body: body.unwrap_or_default().to_owned(),
            ignored,
        })
    }

    /// The body, parsed as JSON.
    ///
    /// # Errors
    /// It is not JSON, or not of the expected shape.
    pub fn json<'a, T: serde::Deserialize<'a>>(&'a self) -> Result<T, CommandError> {
        serde_json::from_str(&self.body)
            .map_err(|error| CommandError(format!("invalid JSON body: {error}")))
    }

    /// A field of a body that is a JSON object of strings without escapes. Use
    /// [`HttpRequest::json`] for any other body.
    pub fn field(&self, name: &str) -> Option<&str> {
        let fields: BTreeMap<&str, &str> = self.json().ok()?;
        fields.get(name).copied().filter(|text| !text.is_empty())
    }

    /// The error that `curl` prints if nothing listens at the address.
    pub fn refused(&self) -> String {
        let (host, port) = (excerpt(&self.host), self.port);
        format!("curl: (7) Failed to connect to {host} port {port}: Connection refused")
    }
}

impl CommandLine {
    /// The request of a `curl` line, and the node that answers it.
    ///
    /// # Errors
    /// The node is missing, down or paused. The message is the one that `curl` would print.
    pub fn connect(&self, lab: &Lab) -> Result<(HttpRequest, NodeId), CommandError> {
        let usage = || CommandError("curl needs a URL of the form http://HOST:PORT/PATH".into());
        let request = self.request().ok_or_else(usage)?;
        let node = lab.endpoint(request.port).map(|endpoint| endpoint.node);
        match node.map(|node| (node, lab.kernel().status(node))) {
            Some((node, Some(Status::Up))) => Ok((request, node)),
            Some((_, Some(Status::Paused))) => {
                Err(CommandError("curl: (28) Operation timed out".into()))
            }
            _ => Err(CommandError(request.refused())),
        }
    }
}

/// Commands written as `curl` requests, as in the workshop guides.
impl Words<'_> {
    /// Parses the arguments as a `curl` request; `None` if they have no URL with a port.
    pub fn request(&self) -> Option<HttpRequest> {
        HttpRequest::read(&shlex::split(self.rest())?)
    }

    /// The node that a `curl` POST to `path` addresses, where node 1 listens on port
    /// `port_base + 1`.
    ///
    /// # Errors
    /// Another path, or a port of no node.
    pub fn post_to_node(
        &self,
        path: &str,
        port_base: u32,
        names: Names,
    ) -> Result<NodeId, CommandError> {
        let last = port_base + names.0.len() as u32;
        let request = self
            .request()
            .filter(|request| request.is_post && request.path == path);
        let port = request.map(|request| request.port);
        let port = port.filter(|port| (port_base + 1..=last).contains(port));
        port.map(|port| NodeId(port - port_base - 1))
            .ok_or_else(|| {
                CommandError(format!(
                    "'curl {}' does not reach a node; use curl -X POST \
                 http://localhost:<port>/{path} with a port from {} to {last}",
                    excerpt(self.rest()),
                    port_base + 1,
                ))
            })
    }
}

impl<S: System> OwnCommand<S> {
    /// Reads `<verb> <node>` or `curl -X POST http://localhost:<port>/<verb>`, where node 1 has the
    /// port after `port_base`.
    pub fn to_node(
        (words, names): (&Words, Names),
        verb: &'static str,
        port_base: u32,
        ask: <S::Process as Process>::Command,
    ) -> ReadCommand<S> {
        match words.verb() {
            "curl" => Some(words.post_to_node(verb, port_base, names).and_then(|node| {
                let text = format!("{verb} {}", names.of(node));
                Self::for_node(&Words::new(&text)?, names, ask)
            })),
            given => (given == verb).then(|| Self::for_node(words, names, ask)),
        }
    }
}

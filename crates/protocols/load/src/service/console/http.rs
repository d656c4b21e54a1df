//! The HTTP API of the workshop guide's nodes: addresses, requests and responses.

use faultline_runtime::CommandError;
use faultline_runtime::commands::{Names, Words};
use faultline_runtime::text::excerpt;
use faultline_runtime::typed::json_string;
use faultline_sim::NodeId;

use crate::service::commands::{TEXT_CHARS_MAX, short};
use crate::service::process::{Body, Ended, Reply, Rpc};
use crate::service::settings::Settings;

/// The offset from a node's port inside the workshop's container to its port on the host: node 1 is
/// reached at 8001 instead of 5001.
pub const HOST_PORTS: u32 = 3_000;

/// The body of `POST /data`.
#[derive(serde::Deserialize)]
#[serde(expecting = "an object with a key and a value")]
struct Item {
    key: String,
    value: String,
}

/// The port of a server: 5001 for node 1, and so on.
pub fn port(server: u32) -> u32 {
    5_000 + server
}

/// Where a server is reached.
pub fn url(server: u32) -> String {
    format!("http://localhost:{}", port(server))
}

/// The `curl` command that reads a key from one server, spelt as it is stored in a run.
pub fn get_command(server: u32, key: &str) -> String {
    let quote = if key.contains(' ') { "'" } else { "" };
    format!("curl {quote}{}/data/{key}{quote}", url(server))
}

/// The `curl` command that writes a value to one server, spelt as it is stored in a run.
pub fn put_command(server: u32, key: &str, value: &str) -> String {
    // Escape apostrophes, which would otherwise end the shell's quoted string.
    let url = url(server);
    let value = json_string(value).replace('\'', r"'\''");
    format!(r#"curl -X POST {url}/data -d '{{"key": "{key}", "value": {value}}}'"#)
}

/// Parses the workshop's requests to a node: `curl http://localhost:5001/health`, `/stats`,
/// `/data/user_123`, and a POST to `/data` with a key and a value as JSON.
pub fn read_curl(
    settings: &Settings,
    words: &Words,
    names: Names,
) -> Result<(Option<NodeId>, Rpc), CommandError> {
    let first = settings.first_server();
    let unknown_request = || {
        CommandError(format!(
            "'curl {}' is not known; use curl {url}/health, {url}/stats, {url}/data/user_123 or \
             -X POST {url}/data -d '{{\"key\": \"user_123\", \"value\": \"Alice\"}}'",
            excerpt(words.rest()),
            url = url(settings.number(first)),
        ))
    };
    let request = words.request().ok_or_else(unknown_request)?;
    let listens_on_port = |node: &NodeId| {
        let port = port(settings.number(*node));
        [port, port + HOST_PORTS].contains(&request.port)
    };
    let mut servers = (first.0..names.0.len() as u32).map(NodeId);
    let node = servers.find(listens_on_port).ok_or_else(unknown_request)?;
    let rpc = match (&*request.method, request.path.split_once('/')) {
        ("GET", None) if request.path == "health" => Rpc::Health,
        ("GET", None) if request.path == "stats" => Rpc::Stats,
        ("GET", Some(("data", key))) if !key.is_empty() => Rpc::Get { key: short(key)? },
        ("POST", None) if request.path == "data" && !request.body.is_empty() => {
            let Item { key, value } = request.json()?;
            if key.is_empty() || key.contains(char::is_control) {
                return Err(CommandError(
                    "the key must be one non-empty line of text".into(),
                ));
            }
            if value.chars().count() > TEXT_CHARS_MAX {
                return Err(CommandError(format!(
                    "the value is longer than {TEXT_CHARS_MAX} characters"
                )));
            }
            Rpc::Put {
                key: short(&key)?,
                value: value.into(),
            }
        }
        _ => return Err(unknown_request()),
    };
    Ok((Some(node), rpc))
}

impl Ended {
    /// The line that the guide's client prints.
    pub fn line(&self) -> String {
        let target = self.server.map_or("the balancer".into(), url);
        let Some(reply) = &self.reply else {
            let latency = self.latency;
            return format!("❌ Failed to reach {target}: timed out after {latency}");
        };
        let status = reply.status();
        let active = reply.active;
        let mark = if status == 200 { "✅" } else { "❌" };
        let latency = self.latency.as_millis_f64();
        format!("{mark} [{target}] {status} | Latency: {latency:.2}ms | Active: {active}")
    }

    /// The response to a manual request, as `curl` prints it.
    pub fn answer(&self) -> String {
        let Some(Reply { active, body, .. }) = &self.reply else {
            return self.line();
        };
        let Some(node) = self.server else {
            return r#"503 {"detail":"No node takes requests"}"#.into();
        };
        match body {
            Body::Health => {
                format!(r#"{{"status":"ok","node_id":{node},"active_requests":{active}}}"#)
            }
            Body::Stats { load_factor } => format!(
                r#"{{"node_id":{node},"active_requests":{active},"load_factor":{load_factor}}}"#
            ),
            Body::Stored { key, value } => {
                let value = json_string(value);
                format!(r#"{{"status":"stored","node_id":{node},"key":"{key}","value":{value}}}"#)
            }
            Body::Data { key, value } => {
                let value = json_string(value);
                format!(r#"{{"node_id":{node},"key":"{key}","value":{value}}}"#)
            }
            Body::Missing { key } => {
                format!(r#"404 {{"detail":"Key '{key}' not found on Node {node}"}}"#)
            }
            Body::Refused => format!(r#"503 {{"detail":"Node {node} is full"}}"#),
        }
    }
}

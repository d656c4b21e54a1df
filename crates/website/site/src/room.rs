//! The live room's part of a site: the page that students open, and the defaults for a room.

use std::str::FromStr;

use serde_json::Value;

use crate::{Site, SiteAddress};

/// The folder of the join page. Students type its address, so it is kept outside the version's
/// folder, whose name changes.
pub const JOIN: &str = "join";
pub const JOIN_PAGE: &str = "join/index.html";
/// A page that redirects `join` to `join/`, as a web server does for any folder.
pub const REDIRECT: &str = r#"<!doctype html><meta http-equiv="refresh" content="0; url=join/">"#;
const SETTINGS: &str = "join/settings.json";
/// The room's scripts, within a version.
const SCRIPTS: &str = "live";

/// The address of an MQTT broker that a browser can reach.
#[derive(Clone, Debug)]
pub struct BrokerAddress(String);

impl FromStr for BrokerAddress {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let (scheme, rest) = text.split_once("://").unwrap_or_default();
        let authority = rest.split(['/', '?']).next().unwrap_or_default();
        let server = authority.rsplit('@').next().unwrap_or_default();
        let (host, port) = server.split_once(':').unwrap_or((server, "443"));
        let is_forbidden = |character: char| {
            character.is_whitespace() || character.is_control() || "#\\".contains(character)
        };
        let is_name = |character: char| character.is_alphanumeric() || ".-_".contains(character);
        let is_well_formed = !host.is_empty()
            && host.chars().all(is_name)
            && port.parse::<u16>().is_ok()
            && !text.contains(is_forbidden);
        match (scheme, host) {
            ("wss", _) | ("ws", "localhost" | "127.0.0.1") if is_well_formed => {
                Ok(Self(text.to_owned()))
            }
            _ => Err("expected the broker's secure WebSocket address, such as \
                      wss://mqtt.example.edu:8084/mqtt; ws:// works only for localhost"
                .to_owned()),
        }
    }
}

impl Site {
    /// Sets the broker that a live room offers first, and the site that it sends students to.
    ///
    /// # Errors
    /// Either is given, but the page has no live room.
    pub fn set_room_defaults(
        &mut self,
        broker: Option<&BrokerAddress>,
        site: Option<&SiteAddress>,
    ) -> Result<(), String> {
        let settings = self.file(SETTINGS).map(serde_json::from_slice);
        let Some(Ok(mut settings @ Value::Object(_))) = settings else {
            return match (broker, site) {
                (None, None) => Ok(()),
                _ => Err(
                    "this page has no live room, so --broker and --join-url need a newer one"
                        .to_owned(),
                ),
            };
        };
        // The page may come from somebody else's site, whose defaults must not carry over.
        settings["broker"] = broker.map(|broker| &*broker.0).into();
        settings["site"] = site.map(SiteAddress::as_str).into();
        self.insert(SETTINGS, settings.to_string().into_bytes());
        Ok(())
    }
}

/// Whether a published file is needed only by those who use a room.
pub fn owns(name: &str, version: &str) -> bool {
    name.starts_with(&format!("{JOIN}/")) || name.starts_with(&format!("{version}/{SCRIPTS}/"))
}

/// Rewrites the join page's links after its scripts have moved from the folder `from` to `to`. Each
/// folder is empty, or ends with a slash.
pub fn relinked(html: &[u8], from: &str, to: &str) -> Vec<u8> {
    let [from, to] = [from, to].map(|folder| format!("=\"../{folder}{SCRIPTS}/"));
    String::from_utf8_lossy(html)
        .replace(&from, &to)
        .into_bytes()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_broker_needs_an_address_that_a_browser_can_use() {
        for good in [
            "wss://a.example",
            "wss://class:pw@a.example:8084/mqtt",
            "ws://127.0.0.1:9001",
        ] {
            assert!(good.parse::<BrokerAddress>().is_ok(), "{good}");
        }
        for bad in [
            "",
            "wss://",
            "mqtt://a.example",
            "ws://a.example",
            "ws://localhost:1@a.example",
            "wss://a.example:99999",
            "wss://a b",
        ] {
            assert!(bad.parse::<BrokerAddress>().is_err(), "{bad}");
        }
    }
}

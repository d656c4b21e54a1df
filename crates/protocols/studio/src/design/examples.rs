//! The designs in `examples/studio`.

use crate::design::Design;

/// A design that comes with Faultline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Example {
    /// Its file's name, without `.toml`.
    pub name: &'static str,
    /// Its file's text.
    pub text: &'static str,
}

macro_rules! examples {
    ($($name:literal),*) => {
        &[$(Example {
            name: $name,
            text: include_str!(concat!("../../../../../examples/studio/", $name, ".toml")),
        }),*]
    };
}

/// Every example, in the order offered. The studio opens on the first.
pub const EXAMPLES: &[Example] = examples![
    "starter",
    "shop",
    "retry-storm",
    "duplicate-payments",
    "cold-cache",
    "flash-sale",
    "noisy-neighbour",
    "dependencies",
    "url-shortener",
    "checkout",
    "news-feed",
    "three-zones",
    "autoscaling"
];

/// The example with this name.
pub fn example(name: &str) -> Option<&'static Example> {
    EXAMPLES.iter().find(|example| example.name == name)
}

impl Example {
    /// Parses the example.
    pub fn design(&self) -> Design {
        Design::parse(self.text).expect("a test reads every example")
    }
}

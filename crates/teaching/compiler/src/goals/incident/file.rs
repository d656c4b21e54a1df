//! The layout of `incident.toml`. Unknown names are refused.

use std::collections::BTreeMap;

use faultline_lesson::incident::Style;
use faultline_lesson::parser::manifest::Text;
use serde::Deserialize;
use toml::Spanned;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct File {
    pub clock: Clock,
    pub every: Option<Text>,
    #[serde(default)]
    pub spoilers: Vec<Text>,
    #[serde(default)]
    pub r#let: BTreeMap<String, Text>,
    pub alert: Alert,
    pub score: Score,
    pub charts: Vec<Chart>,
    #[serde(default)]
    pub events: Vec<Event>,
    #[serde(default)]
    pub nodes: Vec<Nodes>,
    pub post_mortem: PostMortem,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Clock {
    pub starts: Text,
    pub scale: Option<u64>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Alert {
    pub title: Text,
    pub when: Text,
    pub says: Text,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Score {
    pub failed: Text,
    pub lost: Text,
    pub healthy: Text,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Chart {
    pub tab: Option<Text>,
    pub title: Text,
    pub unit: Option<Text>,
    pub lines: Vec<Line>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Line {
    pub label: Text,
    pub value: Text,
    pub colour: Option<Text>,
    #[serde(default)]
    pub style: Style,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Event {
    pub when: Text,
    pub says: Text,
    #[serde(default)]
    pub bad: bool,
    #[serde(default)]
    pub secret: bool,
    pub shade: Option<Shade>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Shade {
    pub label: Text,
    pub until: Text,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Nodes {
    pub names: Vec<Text>,
    #[serde(default)]
    pub labels: Vec<Text>,
    pub about: Text,
    #[serde(default)]
    pub facts: Vec<Text>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PostMortem {
    pub modelled_on: Text,
    pub source: Source,
    pub timeline: Spanned<Vec<Moment>>,
    pub simplified: Spanned<Vec<Text>>,
    #[serde(default)]
    pub invented: Vec<Text>,
    #[serde(default)]
    pub lessons: Vec<Text>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Source {
    pub title: Text,
    pub url: Text,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Moment {
    pub at: Text,
    pub says: Text,
}

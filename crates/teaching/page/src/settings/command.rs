//! The commands that change a setting during a run.

use faultline_systems::commands::Words;

/// A command that takes a setting's new value, such as `rate <value>` or `size 2 <value>`.
#[derive(Clone, Debug)]
pub(crate) struct SettingCommand {
    verb: &'static str,
    /// The node whose setting it is, unless it is the whole run's.
    node: Option<String>,
}

impl SettingCommand {
    pub(crate) const fn new(verb: &'static str) -> Self {
        Self { verb, node: None }
    }

    pub(crate) fn for_node(verb: &'static str, node: String) -> Self {
        Self {
            verb,
            node: Some(node),
        }
    }

    /// The command that sets this value.
    pub(crate) fn text(&self, value: &str) -> String {
        match &self.node {
            Some(node) => format!("{} {node} {value}", self.verb),
            None => format!("{} {value}", self.verb),
        }
    }

    /// The value that a command gives this setting; none for any other command.
    pub(crate) fn value<'a>(&self, words: Words<'a>) -> Option<&'a str> {
        if words.verb() != self.verb || words.rest().is_empty() {
            return None;
        }
        let Some(node) = &self.node else {
            return Some(words.rest());
        };
        let (named, value) = words.rest().split_once(' ')?;
        (named == node).then_some(value)
    }

    /// Whether a command changes this setting.
    pub(crate) fn matches(&self, words: Words) -> bool {
        self.value(words).is_some()
    }
}

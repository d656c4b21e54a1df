//! A lesson's text, as blocks of formatted words.

use serde::{Deserialize, Serialize};

/// A block of prose. Made from Markdown; there is no way to write HTML.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Block {
    /// A paragraph.
    Paragraph(Vec<Inline>),
    /// A heading within a part.
    Heading(Vec<Inline>),
    /// A list; numbered if `ordered`.
    List {
        /// Numbered.
        ordered: bool,
        /// Items, each of blocks.
        items: Vec<Vec<Block>>,
    },
    /// Code, as it is.
    Code(String),
    /// A quotation.
    Quote(Vec<Block>),
    /// A table: heads, then rows.
    Table {
        /// Column heads.
        head: Vec<Vec<Inline>>,
        /// Rows of cells.
        rows: Vec<Vec<Vec<Inline>>>,
    },
}

/// A run of text within a block.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Inline {
    /// Plain text.
    Text(String),
    /// Emphasised text.
    Emphasis(Vec<Inline>),
    /// Strong text.
    Strong(Vec<Inline>),
    /// Code within text.
    Code(String),
    /// A link; `to` is an https address, a lesson's slug, or `glossary/` and a term's id.
    Link {
        /// Where it leads.
        to: String,
        /// The link text.
        text: Vec<Inline>,
    },
}

impl Block {
    /// The block's text, without code blocks or formatting.
    pub fn plain(&self) -> String {
        let lines: Vec<String> = match self {
            Block::Paragraph(text) | Block::Heading(text) => return plain(text),
            Block::Code(_) => Vec::new(),
            Block::List { items, .. } => items.iter().flatten().map(Block::plain).collect(),
            Block::Quote(inner) => inner.iter().map(Block::plain).collect(),
            Block::Table { head, rows } => {
                let cells = head.iter().chain(rows.iter().flatten());
                cells.map(|cell| plain(cell)).collect()
            }
        };
        lines.join("\n")
    }
}

impl Inline {
    /// The text without formatting.
    pub fn plain(&self) -> String {
        match self {
            Inline::Text(text) | Inline::Code(text) => text.clone(),
            Inline::Emphasis(inner) | Inline::Strong(inner) => plain(inner),
            Inline::Link { text, .. } => plain(text),
        }
    }
}

/// A titled link.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Link {
    /// A lesson's slug, or an `https://` address.
    pub to: String,
    /// The title of the target.
    pub title: String,
}

impl Link {
    /// A link to a lesson's slug or an `https://` address.
    pub fn new(to: String, title: String) -> Self {
        Self { to, title }
    }

    /// The sentence with which a lesson links back to these incidents; none without any.
    pub fn to_incidents(incidents: &[Self]) -> Option<Block> {
        Self::sentence("Put this lesson to use on call: ", incidents)
    }

    /// Like [`Self::to_incidents`], for design briefs.
    pub fn to_briefs(briefs: &[Self]) -> Option<Block> {
        Self::sentence("Put this lesson to use in a design: ", briefs)
    }

    /// A paragraph that lists links after some words; none without any.
    pub fn sentence(lead: &str, links: &[Self]) -> Option<Block> {
        let (last, others) = links.split_last()?;
        let mut sentence = vec![Inline::Text(lead.to_owned())];
        for link in others {
            sentence.extend([link.inline(), Inline::Text("; ".to_owned())]);
        }
        sentence.extend([last.inline(), Inline::Text(".".to_owned())]);
        Some(Block::Paragraph(sentence))
    }

    /// The link as part of a paragraph, with its title as the text.
    pub fn inline(&self) -> Inline {
        Inline::Link {
            to: self.to.clone(),
            text: vec![Inline::Text(self.title.clone())],
        }
    }
}

/// The text of `inlines` without formatting.
pub fn plain(inlines: &[Inline]) -> String {
    inlines.iter().map(Inline::plain).collect()
}

/// Why a text is not a valid title or label; none if it is valid.
pub fn text_problem(text: &str, max_chars: usize) -> Option<String> {
    let length = text.chars().count();
    if text.trim().is_empty() {
        Some("is empty".to_owned())
    } else if length > max_chars {
        Some(format!(
            "has {length} characters; at most {max_chars} are allowed"
        ))
    } else if text.chars().any(char::is_control) {
        Some("contains a line break or control character".to_owned())
    } else if text.trim() != text {
        Some("begins or ends with a space".to_owned())
    } else {
        None
    }
}

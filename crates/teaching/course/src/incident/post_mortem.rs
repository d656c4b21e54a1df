//! The real outage behind an incident, and how the model differs from it.

use serde::{Deserialize, Serialize};

use crate::lesson::{Block, Inline};

/// A titled link.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Link {
    /// A lesson's slug, or an `https://` address.
    pub to: String,
    /// What it leads to.
    pub title: String,
}

impl Link {
    fn inline(&self) -> Inline {
        Inline::Link {
            to: self.to.clone(),
            text: text(&self.title),
        }
    }

    /// The sentence with which a lesson links back to these incidents; none without any.
    pub fn to_incidents(incidents: &[Self]) -> Option<Block> {
        listed("Put this lesson to use on call: ", incidents)
    }
}

/// What the last step of an incident shows.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[non_exhaustive]
pub struct PostMortem {
    /// The real times, each with what happened.
    pub timeline: Vec<(String, String)>,
    pub(crate) modelled_on: String,
    pub(crate) source: Link,
    pub(crate) simplified: Vec<String>,
    pub(crate) invented: Vec<String>,
    pub(crate) lessons: Vec<Link>,
}

impl PostMortem {
    /// What the incident is modelled on, with the link to the operator's account.
    pub fn attribution(&self) -> Vec<Inline> {
        vec![
            Inline::Text(format!(
                "This incident is modelled on {}. Source: ",
                self.modelled_on
            )),
            self.source.inline(),
            Inline::Text(".".to_owned()),
        ]
    }

    /// The lessons involved, and what was simplified or invented.
    pub fn notes(&self) -> Vec<Block> {
        let mut blocks = Vec::new();
        if let Some(lessons) = listed("", &self.lessons) {
            blocks.extend([Block::Heading(text("The lessons involved")), lessons]);
        }
        for (heading, points) in [
            ("What we simplified", &self.simplified),
            ("What we invented", &self.invented),
        ] {
            if !points.is_empty() {
                let items = points
                    .iter()
                    .map(|point| vec![Block::Paragraph(text(point))])
                    .collect();
                blocks.extend([
                    Block::Heading(text(heading)),
                    Block::List {
                        ordered: false,
                        items,
                    },
                ]);
            }
        }
        blocks
    }

    /// All of it as prose.
    pub fn blocks(&self) -> Vec<Block> {
        let rows = self
            .timeline
            .iter()
            .map(|(at, says)| vec![text(at), text(says)]);
        let mut blocks = vec![
            Block::Paragraph(self.attribution()),
            Block::Table {
                head: vec![text("When"), text("What happened")],
                rows: rows.collect(),
            },
        ];
        blocks.extend(self.notes());
        blocks
    }
}

fn text(words: &str) -> Vec<Inline> {
    vec![Inline::Text(words.to_owned())]
}

fn listed(lead: &str, links: &[Link]) -> Option<Block> {
    let (last, others) = links.split_last()?;
    let mut sentence = text(lead);
    for link in others {
        sentence.extend([link.inline(), Inline::Text("; ".to_owned())]);
    }
    sentence.extend([last.inline(), Inline::Text(".".to_owned())]);
    Some(Block::Paragraph(sentence))
}

//! The real outage behind an incident, and how the model differs from it.

use serde::{Deserialize, Serialize};

use crate::{Block, Inline, Link};

/// The post-mortem that the last step of an incident shows.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct PostMortem {
    /// The real times, each with what happened.
    pub timeline: Vec<(String, String)>,
    /// The end of the sentence "This incident is modelled on …", without the full stop.
    pub modelled_on: String,
    /// The operator's own account of the outage.
    pub source: Link,
    /// The ways in which the model is simpler than the real system.
    pub simplified: Vec<String>,
    /// The details that the author made up.
    pub invented: Vec<String>,
    /// The lessons involved, which link back to the incident.
    pub lessons: Vec<Link>,
}

impl PostMortem {
    /// A sentence that names the real outage, with the link to the operator's account.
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
        if let Some(lessons) = Link::sentence("", &self.lessons) {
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

    /// The whole post-mortem as prose.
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

fn text(content: &str) -> Vec<Inline> {
    vec![Inline::Text(content.to_owned())]
}

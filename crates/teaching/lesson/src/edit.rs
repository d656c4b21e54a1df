//! Changing a compiled lesson's prose.

use crate::lesson::Lesson;
use crate::prose::{Block, Inline};

impl Lesson {
    /// Calls back with every list of blocks, nested ones included.
    pub fn edit_blocks(&mut self, edit: &mut dyn FnMut(&mut Vec<Block>)) {
        let explanations = self.steps.iter_mut().map(|step| &mut step.why);
        let parts = [
            &mut self.intro,
            &mut self.remember,
            &mut self.reading,
            &mut self.notes,
        ];
        explanations
            .chain(parts)
            .for_each(|part| blocks(part, edit));
    }

    /// Calls back with every run of text, nested ones included.
    pub fn edit_text(&mut self, edit: &mut dyn FnMut(&mut Vec<Inline>)) {
        for step in &mut self.steps {
            inlines(&mut step.say, edit);
            inlines(&mut step.feedback, edit);
        }
        self.edit_blocks(&mut |blocks| {
            for block in blocks {
                match block {
                    Block::Paragraph(text) | Block::Heading(text) => inlines(text, edit),
                    Block::Table { head, rows } => {
                        let cells = head.iter_mut().chain(rows.iter_mut().flatten());
                        cells.for_each(|cell| inlines(cell, edit));
                    }
                    Block::List { .. } | Block::Quote(_) | Block::Code(_) => {}
                }
            }
        });
    }
}

fn blocks(list: &mut Vec<Block>, edit: &mut dyn FnMut(&mut Vec<Block>)) {
    edit(list);
    for block in list {
        match block {
            Block::List { items, .. } => items.iter_mut().for_each(|item| blocks(item, edit)),
            Block::Quote(inner) => blocks(inner, edit),
            _ => {}
        }
    }
}

fn inlines(list: &mut Vec<Inline>, edit: &mut dyn FnMut(&mut Vec<Inline>)) {
    edit(list);
    for inline in list {
        if let Inline::Emphasis(inner) | Inline::Strong(inner) | Inline::Link { text: inner, .. } =
            inline
        {
            inlines(inner, edit);
        }
    }
}

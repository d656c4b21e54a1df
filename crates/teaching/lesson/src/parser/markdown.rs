//! Parses Markdown into plain blocks. HTML and images are refused, and links may lead only to https
//! addresses and lessons.

use std::collections::BTreeSet;
use std::ops::Range;

use pulldown_cmark::{Event, HeadingLevel, LinkType, Options, Parser, Tag, TagEnd};

use crate::parser::diagnostic::{Diagnostics, Source};
use crate::parser::literal::{Protected, restored};
use crate::{Block, Inline, plain};

/// How deep lists and quotations may nest.
const MAX_DEPTH: usize = 6;

/// A Markdown file being read block by block.
pub(crate) struct Reader<'a> {
    source: Source<'a>,
    events: Vec<(Event<'a>, Range<usize>)>,
    next: usize,
    slugs: &'a BTreeSet<&'a str>,
    /// Whether the text was typed into a form, where every heading is a minor one and `<this>` is
    /// only text.
    is_snippet: bool,
}

/// A top-level element of a file.
pub(crate) enum Part {
    /// `## text {#id}`.
    Heading {
        text: String,
        id: Option<String>,
        span: Range<usize>,
    },
    /// Anything else that is allowed.
    Block(Block),
}

impl<'a> Reader<'a> {
    pub fn new(source: Source<'a>, slugs: &'a BTreeSet<&'a str>) -> Self {
        Self::with(source, slugs, false)
    }

    pub fn of_snippet(source: Source<'a>, slugs: &'a BTreeSet<&'a str>) -> Self {
        Self::with(source, slugs, true)
    }

    fn with(source: Source<'a>, slugs: &'a BTreeSet<&'a str>, is_snippet: bool) -> Self {
        let mut options = Options::ENABLE_TABLES;
        options.set(Options::ENABLE_HEADING_ATTRIBUTES, !is_snippet);
        let protected = Protected::new(source.text, is_snippet);
        let events = Parser::new_ext(&protected.text, options).into_offset_iter();
        let events = events.map(|(event, span)| (event.into_static(), protected.source_span(span)));
        Reader {
            source,
            events: events.collect(),
            next: 0,
            slugs,
            is_snippet,
        }
    }

    /// How deep its markup nests.
    pub fn depth(&self) -> usize {
        let depths = self.events.iter().scan(0, |depth, (event, _)| {
            match event {
                Event::Start(_) => *depth += 1,
                Event::End(_) => *depth -= 1,
                _ => {}
            }
            Some(*depth)
        });
        depths.max().unwrap_or(0)
    }

    /// The next top-level element.
    pub fn part(&mut self, diagnostics: &mut Diagnostics) -> Option<Part> {
        loop {
            let (event, span) = self.events.get(self.next)?.clone();
            let Event::Start(Tag::Heading { level, id, .. }) = event else {
                if let Some(block) = self.block(1, diagnostics) {
                    return Some(Part::Block(block));
                }
                continue;
            };
            self.next += 1;
            let text = self.inlines(diagnostics);
            self.next += 1;
            match level {
                _ if self.is_snippet => return Some(Part::Block(Block::Heading(text))),
                HeadingLevel::H1 => {
                    let message = "the lesson's title belongs in lesson.toml: use ## here";
                    diagnostics.add(&self.source, span, message);
                }
                HeadingLevel::H2 => {
                    let text = plain(&text);
                    let id = id.map(|id| restored(&id));
                    return Some(Part::Heading { text, id, span });
                }
                _ => return Some(Part::Block(Block::Heading(text))),
            }
        }
    }

    /// One block; none if it is not allowed, or nothing is left.
    fn block(&mut self, depth: usize, diagnostics: &mut Diagnostics) -> Option<Block> {
        let (event, span) = self.take()?;
        if depth > MAX_DEPTH {
            let message = format!("lists and quotations may be nested at most {MAX_DEPTH} deep");
            return self.refuse(&event, span, &message, diagnostics);
        }
        let block = match event {
            Event::Start(Tag::Paragraph) => Block::Paragraph(self.inlines(diagnostics)),
            Event::Start(Tag::List(first)) => {
                if first.is_some_and(|first| first != 1) {
                    let message = "numbered lists must start at 1; if this is not a list, put a \\ before \
                        the number's full stop";
                    diagnostics.add(&self.source, span, message);
                }
                Block::List {
                    ordered: first.is_some(),
                    items: self.items(depth, diagnostics),
                }
            }
            Event::Start(Tag::CodeBlock(_)) => Block::Code(self.code()),
            Event::Start(Tag::BlockQuote(_)) => Block::Quote(self.blocks(depth + 1, diagnostics)),
            Event::Start(Tag::Table(_)) => self.table(diagnostics),
            Event::Start(Tag::HtmlBlock) => {
                return self.refuse(
                    &event,
                    span,
                    "HTML is not allowed: use Markdown",
                    diagnostics,
                );
            }
            _ => {
                let message = "this is not allowed here; use paragraphs, lists, code, quotations, tables \
                     or ### headings";
                return self.refuse(&event, span, message, diagnostics);
            }
        };
        self.next += 1;
        Some(block)
    }

    /// Reads blocks up to their container's end tag, which is left for the caller to consume.
    fn blocks(&mut self, depth: usize, diagnostics: &mut Diagnostics) -> Vec<Block> {
        let mut blocks = Vec::new();
        while let Some((event, _)) = self.events.get(self.next) {
            match event {
                Event::End(_) => break,
                // The items of a tight list have their text without a paragraph around it.
                Event::Start(tag) if !is_inline(tag.to_end()) => {
                    blocks.extend(self.block(depth, diagnostics));
                }
                Event::Rule | Event::Html(_) => blocks.extend(self.block(depth, diagnostics)),
                _ => blocks.push(Block::Paragraph(self.inlines(diagnostics))),
            }
        }
        blocks
    }

    fn items(&mut self, depth: usize, diagnostics: &mut Diagnostics) -> Vec<Vec<Block>> {
        let mut items = Vec::new();
        while let Some((Event::Start(Tag::Item), _)) = self.events.get(self.next) {
            self.next += 1;
            items.push(self.blocks(depth + 1, diagnostics));
            self.next += 1;
        }
        items
    }

    fn code(&mut self) -> String {
        let mut code = String::new();
        while let Some((Event::Text(text), _)) = self.events.get(self.next) {
            code.push_str(&restored(text));
            self.next += 1;
        }
        code.truncate(code.trim_end_matches('\n').len());
        code
    }

    fn table(&mut self, diagnostics: &mut Diagnostics) -> Block {
        let mut head = Vec::new();
        let mut rows = Vec::new();
        while let Some((Event::Start(tag), _)) = self.events.get(self.next) {
            let is_head = matches!(tag, Tag::TableHead);
            self.next += 1;
            let mut cells = Vec::new();
            while let Some((Event::Start(Tag::TableCell), _)) = self.events.get(self.next) {
                self.next += 1;
                cells.push(self.inlines(diagnostics));
                self.next += 1;
            }
            self.next += 1;
            if is_head {
                head = cells;
            } else {
                rows.push(cells);
            }
        }
        Block::Table { head, rows }
    }

    /// Reads text up to its container's end tag or the next block, which is left to the caller.
    fn inlines(&mut self, diagnostics: &mut Diagnostics) -> Vec<Inline> {
        let mut inlines = Vec::new();
        while let Some((event, span)) = self.events.get(self.next).cloned() {
            match event {
                Event::End(_) | Event::Rule | Event::Html(_) => break,
                Event::Start(ref tag) if !is_inline(tag.to_end()) => break,
                _ => self.next += 1,
            }
            match event {
                Event::Text(text) => push_text(&mut inlines, &text),
                Event::SoftBreak => push_text(&mut inlines, " "),
                Event::Code(code) => inlines.push(Inline::Code(restored(&code))),
                Event::Start(Tag::Emphasis) => {
                    inlines.push(Inline::Emphasis(self.inlines(diagnostics)));
                    self.next += 1;
                }
                Event::Start(Tag::Strong) => {
                    inlines.push(Inline::Strong(self.inlines(diagnostics)));
                    self.next += 1;
                }
                Event::Start(Tag::Link {
                    link_type,
                    dest_url,
                    ..
                }) => {
                    let to = self.destination(link_type, &restored(&dest_url), span, diagnostics);
                    let text = self.inlines(diagnostics);
                    self.next += 1;
                    inlines.push(Inline::Link { to, text });
                }
                Event::Start(Tag::Image { .. }) => {
                    let message = "images are not allowed: use the stage to illustrate the lesson";
                    self.refuse(&event, span, message, diagnostics);
                }
                Event::InlineHtml(text) if self.is_snippet => push_text(&mut inlines, &text),
                Event::HardBreak if self.is_snippet => push_text(&mut inlines, " "),
                Event::InlineHtml(_) => {
                    diagnostics.add(&self.source, span, "HTML is not allowed: use Markdown");
                }
                Event::HardBreak => {
                    let message = "hard line breaks are not allowed: start a new paragraph";
                    diagnostics.add(&self.source, span, message);
                }
                _ => {
                    let message = "only emphasis, code and links are allowed within text";
                    self.refuse(&event, span, message, diagnostics);
                }
            }
        }
        inlines
    }

    /// Where a link leads: an https address, or a lesson's slug. Lessons may be written as the
    /// path to their text too, so that the link works where the folder is read as files.
    fn destination(
        &self,
        kind: LinkType,
        to: &str,
        span: Range<usize>,
        diagnostics: &mut Diagnostics,
    ) -> String {
        // The site has no copy of `docs/nodes.md`, so link to its page `#/test`, which covers the
        // same ground.
        if to == "../../docs/nodes.md" {
            return "test".to_owned();
        }
        let slug = to.strip_prefix("../").unwrap_or(to);
        let slug = slug.strip_suffix("/lesson.md").unwrap_or(slug);
        if self.slugs.contains(slug) {
            return slug.to_owned();
        }
        let host = to.strip_prefix("https://").unwrap_or_default();
        let has_safe_characters =
            !to.contains(|c: char| c.is_whitespace() || c.is_control() || c == '\\');
        let has_host = host.starts_with(|c: char| c.is_ascii_alphanumeric());
        if kind == LinkType::Email || !has_safe_characters || !has_host || to.len() > 500 {
            let max_listed = if self.is_snippet { 1 } else { usize::MAX };
            let lessons: Vec<&str> = self.slugs.iter().copied().take(max_listed).collect();
            let message = format!(
                "cannot link to {to:?}; use an https:// address or a lesson ({})",
                lessons.join(", ")
            );
            diagnostics.add(&self.source, span, message);
        }
        to.to_owned()
    }

    fn take(&mut self) -> Option<(Event<'a>, Range<usize>)> {
        let taken = self.events.get(self.next).cloned();
        self.next += 1;
        taken
    }

    /// Reports an error and skips the offending element with its contents.
    fn refuse(
        &mut self,
        event: &Event<'a>,
        span: Range<usize>,
        message: &str,
        diagnostics: &mut Diagnostics,
    ) -> Option<Block> {
        diagnostics.add(&self.source, span, message);
        let mut open = usize::from(matches!(event, Event::Start(_)));
        while open > 0 {
            match self.take() {
                Some((Event::Start(_), _)) => open += 1,
                Some((Event::End(_), _)) => open -= 1,
                Some(_) => {}
                None => break,
            }
        }
        None
    }
}

pub(crate) fn is_inline(tag: TagEnd) -> bool {
    matches!(
        tag,
        TagEnd::Emphasis
            | TagEnd::Strong
            | TagEnd::Strikethrough
            | TagEnd::Link
            | TagEnd::Image
            | TagEnd::Superscript
            | TagEnd::Subscript
    )
}

/// Adds text, joined to the text before it: the parser hands it over in pieces.
fn push_text(inlines: &mut Vec<Inline>, text: &str) {
    let text = restored(text);
    match inlines.last_mut() {
        _ if text.is_empty() => {}
        Some(Inline::Text(last)) => last.push_str(&text),
        _ => inlines.push(Inline::Text(text)),
    }
}

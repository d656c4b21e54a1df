//! The chat window: the messages that are committed, those on their way, and those that were lost.

use faultline_runtime::Scene;
use faultline_view::display::{Dash, Family, Point, Rect, Stroke};
use faultline_view::mechanism::{Badge, Pen};
use faultline_view::{Label, Tone, measure};

use crate::raft::client::{Client, automatic_number};
use crate::raft::local_writes::WriteOutcome;
use crate::raft::process::{CLIENT, ClientRequest};
use crate::raft::state_machine::Request;
use crate::raft::{Raft, most_applied};

/// The most messages that are shown, since no canvas has room for more.
const MAX_MESSAGES_SHOWN: usize = 12;

const PROMPTS: &[&str] = &["Type a message", "Chat\u{2026}"];
/// The command that sends what is typed.
const WRITE: &str = "write";

/// The latest messages, newest first.
pub(super) struct ChatWindow(Vec<Bubble>);

#[derive(Clone, Copy, PartialEq)]
enum State {
    Pending,
    Committed,
    Lost,
}

struct Bubble {
    /// Such as "alice to bob".
    heading: String,
    text: Label,
    state: State,
    /// Written by the automatic client, not by a user.
    is_automatic: bool,
}

impl Bubble {
    fn new(sender_and_recipient: Option<(&Label, &Label)>, text: &Label, state: State) -> Self {
        let is_automatic = sender_and_recipient.is_none() && automatic_number(text).is_some();
        Self {
            heading: match sender_and_recipient {
                _ if state == State::Lost => "lost: overwritten".into(),
                Some((from, to)) => format!("{from} to {to}"),
                None if is_automatic => "automatic client".into(),
                None => "to everybody".into(),
            },
            text: text.clone(),
            state,
            is_automatic,
        }
    }

    /// Draws the outline, and at its right end a check mark or a cross once the outcome is known.
    fn frame(&self, rect: Rect, pen: &mut Pen) {
        let unit = pen.unit;
        let edge = match self.state {
            State::Committed => Stroke::new(Tone::Hair, 1.3),
            State::Pending => Stroke::new(Tone::Muted, 1.5).dashed(Dash::Dashed),
            State::Lost => Stroke::new(Tone::Bad, 1.5).dashed(Dash::Dashed),
        };
        pen.list
            .rect(rect, unit * 0.55, Some(Tone::Paper.into()), Some(edge));
        let at = rect.at(1.0, 1.0).moved(-unit * 0.85, -unit * 0.85);
        match self.state {
            State::Committed => pen.badge(at, unit * 0.45, Badge::Check, Tone::Ink),
            State::Lost => pen.badge(at, unit * 0.45, Badge::Cross, Tone::Bad),
            State::Pending => {}
        }
    }
}

impl ChatWindow {
    pub fn of(run: &Scene<Raft>, client: &Client) -> Self {
        let Some((_, server)) = most_applied(run) else {
            return Self(Vec::new());
        };
        let chat = &server.state_machine;
        let open = client.open.iter();
        let open = open.filter(|open| chat.response(CLIENT, open.number).is_none());
        let sending = open.filter_map(|open| match &open.ask {
            ClientRequest::Write(Request::Say { text }) => {
                Some(Bubble::new(None, text, State::Pending))
            }
            ClientRequest::Write(Request::Send { from, to, text }) => {
                Some(Bubble::new(Some((from, to)), text, State::Pending))
            }
            _ => None,
        });
        let mut bubbles: Vec<_> = sending.collect();
        let local = || run.system.local_writes.newest_first();
        let pending = local()
            .filter(|write| write.outcome == WriteOutcome::Uncommitted && write.index().is_some());
        bubbles.extend(pending.map(|write| Bubble::new(None, &write.text, State::Pending)));
        // A lost message is shown at the position that the chat had reached when it was lost.
        let lost_after = |count: usize| {
            let lost = local().filter(move |write| {
                matches!(write.outcome, WriteOutcome::Overwritten { after_texts, .. } if after_texts == count)
            });
            lost.map(|write| Bubble::new(None, &write.text, State::Lost))
        };
        let mut count = chat.texts.len();
        bubbles.extend(lost_after(count));
        for (sender_and_recipient, text) in chat.newest_first().take(MAX_MESSAGES_SHOWN) {
            bubbles.push(Bubble::new(sender_and_recipient, text, State::Committed));
            if sender_and_recipient.is_none() {
                count -= 1;
                bubbles.extend(lost_after(count));
            }
        }
        bubbles.truncate(MAX_MESSAGES_SHOWN);
        Self(bubbles)
    }

    pub fn describe(&self) -> Vec<String> {
        let sentence = |bubble: &Bubble| {
            let state = match bubble.state {
                State::Committed => "is committed",
                State::Pending => "is not committed yet",
                State::Lost => "was never committed",
            };
            format!(
                "The message “{}” ({}) {state}.",
                bubble.text, bubble.heading
            )
        };
        self.0.iter().rev().map(sentence).collect()
    }

    /// A window with as many of the latest messages as fit, the newest at the bottom.
    pub fn paint_column(&self, area: Rect, pen: &mut Pen) {
        let unit = pen.unit;
        let small = pen.small(Tone::Muted);
        let style = pen.body(Tone::Ink).bold();
        pen.panel(area);
        pen.reserve(area);
        let (heading, message_area) = area.inset(unit * 0.5, unit * 0.5).split_top(unit * 1.7);
        let (message_area, field) = message_area.split_bottom(unit * 2.0);
        pen.field(field, PROMPTS, WRITE);
        let title = pen.text("Chat", heading.at(0.0, 0.4).moved(2.0, 0.0), style);
        let end = heading.at(1.0, 0.4).moved(-2.0, 0.0);
        let legend = pen.text("committed", end, small.right());
        if legend.x - title.right() > unit * 1.4 {
            let at = Point::new(legend.x - unit * 0.7, end.y);
            pen.badge(at, unit * 0.45, Badge::Check, Tone::Ink);
        }
        let line = style.line_height();
        let gap = unit * 0.35;
        let mut fitting = Vec::new();
        let mut used = 0.0;
        for bubble in &self.0 {
            let lines = style.wrap(&bubble.text, message_area.width - unit * 2.2);
            let height = line * (lines.len() + 1) as f32 + unit * 0.5;
            if used + height > message_area.height {
                break;
            }
            used += height + gap;
            fitting.push((bubble, lines, height));
        }
        let mut y = message_area.y;
        for (bubble, lines, height) in fitting.into_iter().rev() {
            bubble.frame(
                Rect::new(message_area.x, y, message_area.width, height),
                pen,
            );
            let mut at = Point::new(message_area.x + unit * 0.6, y + unit * 0.25 + line / 2.0);
            let width = message_area.width - unit * 1.2;
            let (short, small, style) = if bubble.state == State::Lost {
                ("lost", pen.small(Tone::Bad), style)
            } else if bubble.is_automatic {
                ("automatic", small, pen.body(Tone::Muted))
            } else {
                ("private", small, style)
            };
            pen.text_within(&[&bubble.heading, short], at, small, width);
            for line_text in lines {
                at.y += line;
                pen.text(line_text, at, style);
            }
            y += height + gap;
        }
    }

    /// One line with as many of the latest messages as fit, the newest on the right.
    pub fn paint_strip(&self, area: Rect, pen: &mut Pen) {
        let unit = pen.unit;
        let style = pen.small(Tone::Ink).bold();
        pen.panel(area);
        pen.reserve(area);
        let (field, _) = area.inset(unit * 0.35, unit * 0.25).split_left(unit * 4.2);
        pen.field(field, PROMPTS, WRITE);
        let mut x = field.right() + unit * 0.5;
        let available_width = area.right() - x;
        let padding = unit * 2.2;
        let gap = unit * 0.35;
        let mut fitting = Vec::new();
        let mut used = 0.0;
        for bubble in &self.0 {
            let limit = available_width - padding - gap - 1.0;
            let prefix = match bubble.state {
                State::Lost => "lost: ",
                _ if bubble.is_automatic => "auto: ",
                _ => "",
            };
            let text = format!("{prefix}{}", bubble.text);
            let text = match measure::fit(&text, limit, style.size, style.weight, Family::Sans) {
                (start, true) => format!("{start}…"),
                (full, false) => full.to_owned(),
            };
            let width = style.width(&text) + padding;
            used += width + gap;
            if used > available_width {
                break;
            }
            fitting.push((bubble, text, width));
        }
        for (bubble, text, width) in fitting.into_iter().rev() {
            let rect = Rect::new(x, area.y, width, area.height).inset(0.0, unit * 0.35);
            bubble.frame(rect, pen);
            pen.text(&text, rect.at(0.0, 0.5).moved(unit * 0.6, 0.0), style);
            x += width + gap;
        }
    }
}

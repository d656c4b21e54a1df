//! The question within a step's narration. The sentences around it describe the stage before the
//! answer, so they are untrue beside a vote's result.

use faultline_curriculum::Inline;

const ABBREVIATIONS: [&str; 5] = ["e.g.", "i.e.", " vs.", " cf.", " al."];
const CLOSERS: [char; 5] = ['\u{201d}', '\u{2019}', '"', '\'', ')'];

#[derive(Default)]
struct Sentence {
    inlines: Vec<Inline>,
    plain: String,
}

impl Sentence {
    fn push(&mut self, inline: Inline) {
        write_plain(&inline, &mut self.plain);
        match (self.inlines.last_mut(), inline) {
            (Some(Inline::Text(text)), Inline::Text(more)) => text.push_str(&more),
            (_, inline) => self.inlines.push(inline),
        }
    }

    fn ends_before(&self, next: &Inline) -> bool {
        let Some(text) = self.plain.strip_suffix([' ', '\n']) else {
            return false;
        };
        let mut following = String::new();
        write_plain(next, &mut following);
        // A sentence may start with a name such as "n1", so only a quotation needs a capital after it.
        let goes_on = text.ends_with(CLOSERS) && !following.starts_with(char::is_uppercase);
        text.trim_end_matches(CLOSERS).ends_with(['.', '!', '?'])
            && !goes_on
            && !ABBREVIATIONS.iter().any(|short| text.ends_with(short))
    }
}

fn write_plain(inline: &Inline, plain: &mut String) {
    match inline {
        Inline::Text(text) => plain.push_str(text),
        // Its punctuation is not the sentence's.
        Inline::Code(_) => plain.push('_'),
        Inline::Emphasis(text) | Inline::Strong(text) | Inline::Link { text, .. } => {
            text.iter().for_each(|inner| write_plain(inner, plain));
        }
    }
}

/// The sentences that end in a question mark or, if none does, the last one.
pub(crate) fn within(narration: &[Inline]) -> Vec<Inline> {
    let asks = |sentence: &Sentence| sentence.plain.trim_end().ends_with('?');
    let (mut question, mut sentence) = (Vec::new(), Sentence::default());
    let mut add = |inline: Inline| {
        if sentence.ends_before(&inline) {
            let ended = std::mem::take(&mut sentence);
            if asks(&ended) {
                question.extend(ended.inlines);
            }
        }
        sentence.push(inline);
    };
    for inline in narration {
        match inline {
            Inline::Text(text) => text
                .split_inclusive([' ', '\n'])
                .for_each(|word| add(Inline::Text(word.to_owned()))),
            other => add(other.clone()),
        }
    }
    if asks(&sentence) || question.is_empty() {
        question.extend(sentence.inlines);
    }
    question
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text(words: &str) -> Inline {
        Inline::Text(words.to_owned())
    }

    #[test]
    fn only_the_question_remains_whatever_stands_around_it() {
        let statements = [
            "",
            "It is not committed. ",
            "Node 2 appended “six?”. It took 0.5 s! ",
            "Bob asked “tea?” ",
            "(Nobody knows.) ",
        ];
        let questions = [
            "Who leads? ",
            "What happens to “six?” when it heals? ",
            "After 1.5 s, does a follower, e.g. B, lead? ",
        ];
        for before in statements {
            for question in questions {
                for after in ["", "Look at node 2."] {
                    let all = format!("{before}{question}{after}");
                    assert_eq!(within(&[text(&all)]), [text(question)], "{all}");
                }
            }
        }
    }

    #[test]
    fn markup_stays_and_a_request_counts_as_a_question() {
        let marked = |words| Inline::Strong(vec![text(words)]);
        let narration = [
            marked("It is down."),
            text(" "),
            marked("n1"),
            text(" or n2?"),
        ];
        assert_eq!(within(&narration), narration[2..]);
        assert_eq!(
            within(&[text("It is down. Pick one.")]),
            [text("Pick one.")]
        );
        assert_eq!(within(&[]), []);
    }
}

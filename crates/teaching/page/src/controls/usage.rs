//! Splits a command's usage string into form fields, and builds the command from the filled form.

/// A piece of a command's usage.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Piece {
    /// A literal word.
    Word(&'static str),
    /// The name of a node.
    Node,
    /// Free text, with a hint.
    Text(&'static str),
    /// Free text that may be left out, with a hint.
    Option(&'static str),
    /// A word that may be left out.
    Flag(&'static str),
}

/// The pieces of a usage such as `restart <node> [--empty]`, in order.
pub fn pieces(usage: &'static str) -> impl Iterator<Item = Piece> {
    usage.split_whitespace().map(|piece| match piece {
        "<node>" => Piece::Node,
        _ if piece.contains('<') => Piece::Text(piece),
        _ => match piece
            .strip_prefix('[')
            .and_then(|flag| flag.strip_suffix(']'))
        {
            Some(flag) if flag.starts_with('-') => Piece::Flag(flag),
            Some(hint) => Piece::Option(hint),
            None => Piece::Word(piece),
        },
    })
}

/// Builds the command's text. `input_at` returns the input for the piece at an index.
pub fn compose(usage: &'static str, input_at: impl Fn(usize) -> Option<String>) -> String {
    let words = pieces(usage)
        .enumerate()
        .filter_map(|(index, piece)| match piece {
            Piece::Word(word) => Some(word.to_owned()),
            Piece::Node | Piece::Text(_) | Piece::Option(_) => input_at(index),
            Piece::Flag(flag) => input_at(index).map(|_| flag.to_owned()),
        });
    let words = words.map(|word| word.trim().to_owned()).collect::<Vec<_>>();
    words.join(" ").trim().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_usage_becomes_a_command() {
        let text = |usage, inputs: &[Option<&str>]| {
            compose(usage, |index| {
                inputs.get(index).copied().flatten().map(str::to_owned)
            })
        };
        assert_eq!(text("add", &[]), "add");
        assert_eq!(text("add [node]", &[None, Some("")]), "add");
        assert_eq!(text("add [node]", &[None, Some("E")]), "add E");
        assert_eq!(text("crash <node>", &[None, Some("B")]), "crash B");
        assert_eq!(
            text("restart <node> [--empty]", &[None, Some("A")]),
            "restart A"
        );
        assert_eq!(
            text("restart <node> [--empty]", &[None, Some("A"), Some("on")]),
            "restart A --empty"
        );
        assert_eq!(
            text("lookup <key>", &[None, Some(" user_123 ")]),
            "lookup user_123"
        );
        assert_eq!(
            text("partition <nodes>|<nodes>", &[None, Some("A|B")]),
            "partition A|B"
        );
        assert_eq!(text("lookup <key>", &[]), "lookup");
    }
}

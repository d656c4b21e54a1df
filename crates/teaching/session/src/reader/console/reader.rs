//! Parses input as a shell does, with backslash continuations, comments, pipes and here-documents.

use faultline_systems::typed::CommandLine;

/// The longest line that is read, in characters.
const CHARS_MAX: usize = 4_000;

/// One step of a command line, which a shell runs in sequence.
#[derive(Clone, Debug, PartialEq)]
pub enum Segment {
    /// A program with its arguments.
    Line(CommandLine),
    /// A file is written: by `>`, or by `<< EOF`.
    File,
    /// The rest of a pipeline, which is not run.
    Pipe(String),
}

/// Parses input line by line.
#[derive(Default)]
pub struct Reader {
    /// The text so far of lines that ended in a backslash.
    continued: String,
    /// The word that ends the here-document that is being read.
    heredoc_end: Option<String>,
}

impl Reader {
    pub fn is_within_line(&self) -> bool {
        !self.continued.is_empty() || self.heredoc_end.is_some()
    }

    /// Parses a line into segments; empty while the line is incomplete.
    pub fn read(&mut self, line: &str) -> Vec<Segment> {
        if let Some(end) = &self.heredoc_end {
            if line.trim() == end {
                self.heredoc_end = None;
                return vec![Segment::File];
            }
            return Vec::new();
        }
        let line: String = line.chars().take(CHARS_MAX).collect();
        if let Some(start) = line.trim_end().strip_suffix('\\') {
            self.continued += start;
            self.continued.push(' ');
            return Vec::new();
        }
        let full_line = std::mem::take(&mut self.continued) + &line;
        // Some hand-outs put a prompt before their commands.
        let full_line = full_line.trim().trim_start_matches("$ ");
        if let Some(statement) = python_statement(full_line) {
            return vec![Segment::Line(statement)];
        }
        if let Some((before, end)) = full_line.split_once("<<")
            && shlex::split(before).is_some()
        {
            self.heredoc_end = Some(end.trim().trim_matches(['\'', '"']).to_owned());
            return Vec::new();
        }
        // If the quotes are unbalanced, as in `write it's late`, split at white space instead.
        let words = shlex::split(full_line)
            .unwrap_or_else(|| full_line.split_whitespace().map(str::to_owned).collect());
        let is_separator = |word: &String| word == "&&" || word == ";";
        let pipeline = |words: &[String]| {
            let pipe = words.iter().position(|word| word == "|");
            let (first, rest) = words.split_at(pipe.unwrap_or(words.len()));
            [segment(first), pipe.map(|_| Segment::Pipe(rest.join(" ")))]
        };
        words
            .split(is_separator)
            .flat_map(pipeline)
            .flatten()
            .collect()
    }
}

/// A call or an assignment in Python, which a guide has its reader paste into a file. The function
/// or the variable counts as the program, and the rest is its one argument.
fn python_statement(line: &str) -> Option<CommandLine> {
    let (name, rest) = split_python(line)?;
    Some(CommandLine {
        text: line.to_owned(),
        program: name.to_owned(),
        arguments: vec![rest.to_owned()],
    })
}

/// Whether a line is a statement in Python and not a command.
pub fn is_python(line: &CommandLine) -> bool {
    matches!(&*line.program, "import" | "from") || split_python(&line.text).is_some()
}

/// The name that a statement calls or assigns to, and what follows it up to any comment.
fn split_python(line: &str) -> Option<(&str, &str)> {
    let is_in_name = |letter: char| letter.is_ascii_alphanumeric() || matches!(letter, '_' | '.');
    let (name, rest) = line.split_at(line.find(|letter| !is_in_name(letter))?);
    let rest = rest
        .strip_prefix('(')
        .or_else(|| rest.strip_prefix(" = "))?;
    let rest = rest.split('#').next().unwrap_or_default().trim();
    (!name.is_empty()).then_some((name, rest))
}

/// One program with its arguments; none if there is nothing but a comment.
fn segment(words: &[String]) -> Option<Segment> {
    let words = match words {
        [python, script, ..] if python.starts_with("python") && !script.starts_with('-') => {
            &words[1..]
        }
        _ => words,
    };
    let (program, arguments) = words.split_first()?;
    let program = program.rsplit('/').next().unwrap_or(program);
    let quoted = |word: &String| {
        if word.contains([' ', '"', '\'', '\\']) {
            format!("'{}'", word.replace('\'', r"'\''"))
        } else {
            word.clone()
        }
    };
    let text = match program {
        "curl" => words.iter().map(quoted).collect::<Vec<_>>().join(" "),
        _ => words.join(" "),
    };
    Some(Segment::Line(CommandLine {
        text,
        program: program.to_owned(),
        arguments: arguments.to_vec(),
    }))
}

//! Slips: small mistakes that an engine suspects in a program that has failed its tests.

/// How strongly a program's structure suggests a slip. The weaker the suspicion, the more a trial
/// repair must achieve to confirm it.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Confidence {
    /// The code cannot be intended, and has only one repair. That repair must change the failure,
    /// and break no run that passes.
    Certain,
    /// The repair must make every run pass.
    Likely,
    /// The repair must make every run pass. It is a guess, which is tried only in a short program.
    Possible,
}

/// A suspected slip.
#[derive(Clone, Debug)]
pub struct Slip {
    /// How strongly the slip is suspected, which determines the evidence needed to confirm it.
    pub confidence: Confidence,
    /// Its line, from 1.
    pub line: u32,
    /// The mistake and its correction, without a full stop at the end.
    pub advice: String,
    /// The whole program with the slip repaired, if one edit can do that.
    pub repaired: Option<String>,
    /// Whether the repair leaves out a part of the advice, such as a value that only the learner knows.
    pub is_partial: bool,
    /// Copies of the program in which the suspected code has no effect. If one of them passes, the
    /// repair may only have switched that code off, and is no evidence of a slip.
    pub controls: Vec<String>,
}

/// Text with a full stop, unless it ends in a question or in code such as `if n != 0:`.
pub fn with_stop(text: &str) -> String {
    let text = text.trim_end();
    let stop = if text.ends_with(['.', '?', '!', ':']) {
        ""
    } else {
        "."
    };
    format!("{text}{stop}")
}

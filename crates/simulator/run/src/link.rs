//! Encodes a run as a URL-safe string, called its *code*, and decodes it again.
//!
//! A code is its version, a dot, and then the run in postcard's encoding
//! (<https://postcard.jamesmunns.com/wire-format>), zlib-compressed, in base64url without padding
//! (RFC 1950 and RFC 4648 section 5). The version identifies the format, so that links made today
//! stay readable when it changes. zlib's checksum detects a truncated link. A run is
//! self-contained, so later changes to its lesson do not affect it. Input is untrusted: every part
//! has a limit, and every error is one line that says what is wrong and what is allowed.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use faultline_runtime::design::{DESIGN, owner};
use faultline_runtime::text::{readable, shortened};
use faultline_sim::Time;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::TINFLStatus;
use miniz_oxide::inflate::core::{DecompressorOxide, decompress, inflate_flags};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::format::v0::Openings;
use crate::format::{SavedRun, v0, v1, v3};
use crate::run::{Panes, Run};

/// The version of the link format that this release writes. It reads all earlier ones too.
pub const LINK_VERSION: u64 = 3;
/// The maximum length of an encoded run, which browsers and chat programs can still carry.
pub const MAX_LINK_CHARS: usize = 32 * 1024;
/// The compression level, out of 10. Runs are small, so a high level is cheap.
const COMPRESSION_LEVEL: u8 = 9;
/// The maximum size of a decompressed run, in bytes.
pub const MAX_RUN_BYTES: usize = 256 * 1024;
/// The maximum number of commands in a run.
pub const MAX_COMMANDS: usize = 1_000;
/// The maximum length of a command, in bytes.
pub const MAX_COMMAND_BYTES: usize = 1_024;
/// The maximum number of panes in a run.
pub const MAX_PANES: usize = 3;
/// The maximum length of a pane's title, in bytes.
pub const MAX_TITLE_BYTES: usize = 100;
/// The maximum number of parameters set by a run, and by each of its panes.
pub const MAX_PARAMS: usize = 64;
/// The maximum length of a lesson's, system's, step's or parameter's name, in bytes.
pub const MAX_NAME_BYTES: usize = 64;
/// The maximum length of a parameter's value, in bytes.
pub const MAX_VALUE_BYTES: usize = 200;
/// The maximum value of [`Run::steps`].
pub const MAX_STEPS: u64 = 1_000_000;
/// The maximum size of a learner's program, in bytes.
pub const MAX_CODE_BYTES: usize = 64 * 1024;
/// The latest virtual time in a run, in nanoseconds: a million seconds. JavaScript's numbers
/// represent all integers up to this exactly.
pub const MAX_TIME_NS: u64 = 1_000_000_000_000_000;

/// An error from encoding or decoding a link.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum LinkError {
    /// An address without a run.
    #[error("the address contains no run; a shared link has ?run=3.… after the lesson's name")]
    NoRun,
    /// The version prefix is missing.
    #[error(
        "a run's code must start with its version, such as \"3.\"; this one starts with \
         \"{start}\""
    )]
    NoVersion {
        /// The first characters given.
        start: String,
    },
    /// Made by a later Faultline.
    #[error(
        "the link has version {given}, made by a newer Faultline; this one reads versions up to \
         {LINK_VERSION}, so update it or reload the page"
    )]
    Newer {
        /// The version given.
        given: u64,
    },
    /// More characters than a link may have.
    #[error("the link's code has {given} characters; at most {MAX_LINK_CHARS} are allowed")]
    TooLong {
        /// The number of characters.
        given: usize,
    },
    /// A character outside the base64url alphabet.
    #[error("character {position} of the link's code is {character:?}; allowed: A-Z a-z 0-9 - _")]
    Character {
        /// Counted from 1, after the version.
        position: usize,
        /// The invalid character.
        character: char,
    },
    /// The link is truncated or corrupted.
    #[error(
        "the link is cut off or damaged (its checksum does not match); copy the whole link again"
    )]
    Damaged,
    /// The uncompressed run exceeds [`MAX_RUN_BYTES`].
    #[error("the link unpacks to more than {MAX_RUN_BYTES} bytes, the limit for a run")]
    TooLarge,
    /// The link is intact, but does not contain a run.
    #[error("the link is intact but contains no run; use a link created by Faultline")]
    NotARun,
    /// A part of the run breaks a limit.
    #[error("the run's {what} {problem}")]
    Limit {
        /// Which part, e.g. "command 3".
        what: String,
        /// The problem and the limit, e.g. "has 300 bytes; at most 200 are allowed".
        problem: String,
    },
    /// An invalid story, with the reason.
    #[error("the story's {0}")]
    Story(String),
    /// An address that names one lesson and holds a run of another.
    #[error("the address is for {address}, but the run in it is for {run}")]
    OtherLesson {
        /// The lesson in the address.
        address: String,
        /// The lesson in the run.
        run: String,
    },
}

impl SavedRun {
    /// The code that goes after `?run=` in an address.
    ///
    /// # Errors
    /// As [`Run::to_link`].
    pub fn to_link(&self) -> Result<String, LinkError> {
        self.run.check_limits()?;
        encode(&v3::Run {
            run: self.run.clone().into(),
            fingerprint: self.fingerprint,
        })
    }

    /// Reads a link of any release.
    ///
    /// # Errors
    /// As [`Run::from_link`].
    pub fn from_link(text: &str, openings: Openings) -> Result<Self, LinkError> {
        let (version, bytes) = decode(find_code(text)?)?;
        let saved = match version {
            1 => read_version_1(&bytes, openings)?.into(),
            2 => v0::Run::from_bytes(version, &bytes)?
                .upgrade(openings)?
                .into(),
            _ => {
                let v3::Run { run, fingerprint } = from_bytes(&bytes)?;
                Self {
                    run: run.into(),
                    fingerprint,
                }
            }
        };
        saved.run.check_limits()?;
        Ok(saved)
    }
}

/// Reads a version 1 link. Two releases used that version number for different layouts. In the rare
/// case that both fit the bytes, the later layout wins if it gives a valid run that starts with a
/// system's name.
fn read_version_1(bytes: &[u8], openings: Openings) -> Result<Run, LinkError> {
    let later = from_bytes::<v1::Run>(bytes).map(Run::from);
    let is_valid = later.as_ref().is_ok_and(|run| run.check_limits().is_ok());
    match v0::Run::from_bytes(1, bytes) {
        Ok(first) if first.is_of_lesson() || !is_valid => first.upgrade(openings),
        _ => later,
    }
}

impl Run {
    /// The run's code, e.g. `3.eJyr…`: goes after `?run=` in an address. It has no fingerprint;
    /// to share a run, use [`SavedRun::to_link`].
    ///
    /// # Errors
    /// A part exceeds a limit, or the code would be too long. So [`Run::from_link`] can read every
    /// link that this writes.
    pub fn to_link(&self) -> Result<String, LinkError> {
        SavedRun::from(self.clone()).to_link()
    }

    /// Reads a run from a whole address, its fragment, or the bare code. Space and quotation
    /// marks around it are ignored, since people copy links out of sentences.
    ///
    /// # Errors
    /// The text is malformed, or the run exceeds a limit. No text makes it panic, and none makes it
    /// take more memory than 16 times [`MAX_RUN_BYTES`].
    pub fn from_link(text: &str) -> Result<Run, LinkError> {
        Ok(SavedRun::from_link(text, &|_| None)?.run)
    }

    /// Checks that every part of the run is within the limits of a link.
    ///
    /// # Errors
    /// [`LinkError::Limit`] for the first part that exceeds its limit.
    pub fn check_limits(&self) -> Result<(), LinkError> {
        check_name("system", &self.system, false)?;
        check_name("lesson", &self.lesson, true)?;
        check_name("step", &self.step, true)?;
        check_params("parameter", &self.params)?;
        check_file("program", &self.code)?;
        check_count("list of panes", self.panes.len(), MAX_PANES, "entries")?;
        for pane in &self.panes {
            check_name("pane", &pane.id, false)?;
            check_line("pane's title", &pane.title, MAX_TITLE_BYTES)?;
            check_line("pane's term", &pane.term, MAX_TITLE_BYTES)?;
            check_params("pane's parameter", &pane.set)?;
        }
        let commands = &self.commands;
        check_count("list of commands", commands.len(), MAX_COMMANDS, "entries")?;
        for (index, command) in commands.iter().enumerate() {
            let what = format!("command {}", index + 1);
            check_time(&what, command.at)?;
            check_line(&what, &command.text, MAX_COMMAND_BYTES)?;
            let is_out_of_order = index > 0 && commands[index - 1].at > command.at;
            if is_out_of_order {
                let problem =
                    "is earlier than the previous command; commands must be in time order";
                return Err(limit(&what, problem.to_owned()));
            }
            let panes = self.panes.len().max(1);
            if matches!(command.panes, Panes::Only(pane) if pane >= panes) {
                let problem = format!("refers to a pane that does not exist; the run has {panes}");
                return Err(limit(&what, problem));
            }
        }
        check_time("cursor", self.at)?;
        if self.steps > MAX_STEPS {
            let problem = format!(
                "takes {} steps; at most {MAX_STEPS} are allowed",
                self.steps
            );
            return Err(limit("cursor", problem));
        }
        Ok(())
    }
}

/// Serialises and compresses a run or a story into a versioned, URL-safe code.
pub fn encode(value: &impl Serialize) -> Result<String, LinkError> {
    // Plain data, which postcard can always write.
    let bytes = postcard::to_vec(value).unwrap_or_default();
    if bytes.len() > MAX_RUN_BYTES {
        return Err(LinkError::TooLarge);
    }
    let packed = compress_to_vec_zlib(&bytes, COMPRESSION_LEVEL);
    let code = format!("{LINK_VERSION}.{}", URL_SAFE_NO_PAD.encode(packed));
    if code.len() > MAX_LINK_CHARS {
        return Err(LinkError::TooLong { given: code.len() });
    }
    Ok(code)
}

/// The version of a code, and its unpacked bytes.
pub fn decode(code: &str) -> Result<(u64, Vec<u8>), LinkError> {
    if code.len() > MAX_LINK_CHARS {
        return Err(LinkError::TooLong {
            given: code.chars().count(),
        });
    }
    match version_and_body(code) {
        Some((version @ 1..=LINK_VERSION, body)) => Ok((version, unpack(body)?)),
        Some((given, _)) if given > LINK_VERSION => Err(LinkError::Newer { given }),
        _ => Err(LinkError::NoVersion {
            start: shortened(code, 12),
        }),
    }
}

/// Reads unpacked bytes that are exactly one value of a frozen type.
pub fn from_bytes<T: DeserializeOwned + Serialize>(bytes: &[u8]) -> Result<T, LinkError> {
    let value: T = postcard::from_bytes(bytes).map_err(|_| LinkError::NotARun)?;
    // Reject trailing bytes and non-canonical numbers, which the encoder never writes.
    if postcard::to_vec(&value).unwrap_or_default() != bytes {
        return Err(LinkError::NotARun);
    }
    Ok(value)
}

/// Trims the whitespace and punctuation around a link.
pub fn without_sentence(text: &str) -> &str {
    text.trim_matches(|c: char| c.is_whitespace() || "<>()\"'`“”‘’.,;:!".contains(c))
}

/// The first link in a text file: an address anywhere in it, or a bare code. None for JSON, where
/// a link would be part of something else.
pub fn link_in(text: &str) -> Option<&str> {
    if text.trim_start().starts_with('{') {
        return None;
    }
    let words = text.split(|c: char| c.is_whitespace() || "<>()[]\"".contains(c));
    words.map(without_sentence).find(|word| {
        // The zlib header begins with "e" in base64, which distinguishes a code from a decimal
        // number.
        let is_code = version_and_body(word).is_some_and(|(_, body)| body.starts_with('e'));
        is_code
            || word
                .split(['?', '&'])
                .any(|part| part.starts_with("run=") || part.starts_with("story="))
    })
}

/// The code within an address, a fragment or alone.
fn find_code(text: &str) -> Result<&str, LinkError> {
    let text = without_sentence(text);
    let is_address = text.contains(['#', '/', '?', '&', '=']);
    if !is_address {
        return if text.is_empty() {
            Err(LinkError::NoRun)
        } else {
            Ok(text)
        };
    }
    let fragment = text.split_once('#').map_or(text, |(_, fragment)| fragment);
    let query = fragment
        .split_once('?')
        .map_or(fragment, |(_, query)| query);
    query
        .split('&')
        .find_map(|part| part.strip_prefix("run="))
        .ok_or(LinkError::NoRun)
}

/// Splits `12.abc` into 12 and `abc`.
fn version_and_body(code: &str) -> Option<(u64, &str)> {
    let (version, body) = code.split_once('.').unwrap_or((code, ""));
    let digits = !version.is_empty() && version.bytes().all(|b| b.is_ascii_digit());
    if !digits {
        return None;
    }
    // A version that overflows is still newer than this release's.
    Some((version.parse().unwrap_or(u64::MAX), body))
}

/// Decodes and decompresses the body of a code.
fn unpack(body: &str) -> Result<Vec<u8>, LinkError> {
    let is_invalid = |c: &char| !(c.is_ascii_alphanumeric() || matches!(c, '-' | '_'));
    if let Some((index, character)) = body.chars().enumerate().find(|(_, c)| is_invalid(c)) {
        return Err(LinkError::Character {
            position: index + 1,
            character,
        });
    }
    let packed = URL_SAFE_NO_PAD.decode(body);
    let packed = packed.map_err(|_| LinkError::Damaged)?;
    let mut bytes = vec![0; MAX_RUN_BYTES];
    let flags = inflate_flags::TINFL_FLAG_PARSE_ZLIB_HEADER
        | inflate_flags::TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
    let state = &mut Box::<DecompressorOxide>::default();
    let (status, read, written) = decompress(state, &packed, &mut bytes, 0, flags);
    match status {
        // Trailing bytes count as damage.
        TINFLStatus::Done if read == packed.len() => {
            bytes.truncate(written);
            Ok(bytes)
        }
        TINFLStatus::HasMoreOutput => Err(LinkError::TooLarge),
        _ => Err(LinkError::Damaged),
    }
}

fn limit(what: &str, problem: String) -> LinkError {
    LinkError::Limit {
        what: what.to_owned(),
        problem,
    }
}

fn check_count(what: &str, given: usize, allowed: usize, unit: &str) -> Result<(), LinkError> {
    if given <= allowed {
        return Ok(());
    }
    Err(limit(
        what,
        format!("has {given} {unit}; at most {allowed} are allowed"),
    ))
}

fn check_time(what: &str, at: u64) -> Result<(), LinkError> {
    if at <= MAX_TIME_NS {
        return Ok(());
    }
    Err(limit(
        what,
        format!(
            "is at {}; the latest time allowed is {}",
            readable(Time::from_nanos(at)),
            Time::from_nanos(MAX_TIME_NS)
        ),
    ))
}

/// Checks multi-line text, such as a program or a design.
fn check_file(what: &str, text: &str) -> Result<(), LinkError> {
    check_text(what, text, MAX_CODE_BYTES, &['\n', '\t'])
}

/// Checks one line of text, such as a command or a value.
fn check_line(what: &str, text: &str, allowed: usize) -> Result<(), LinkError> {
    check_text(what, text, allowed, &[])
}

fn check_text(what: &str, text: &str, allowed: usize, controls: &[char]) -> Result<(), LinkError> {
    check_count(what, text.len(), allowed, "bytes")?;
    match text
        .chars()
        .find(|c| c.is_control() && !controls.contains(c))
    {
        Some(bad) => Err(limit(
            what,
            format!("contains the control character {bad:?}"),
        )),
        None => Ok(()),
    }
}

/// Checks the name of a lesson, system, step or parameter.
pub(crate) fn check_name(what: &str, name: &str, may_be_empty: bool) -> Result<(), LinkError> {
    check_count(what, name.len(), MAX_NAME_BYTES, "bytes")?;
    if name.is_empty() && !may_be_empty {
        return Err(limit(what, "has no name".to_owned()));
    }
    if is_name(name) {
        return Ok(());
    }
    Err(limit(
        what,
        format!("is named {name:?}; names may contain only a-z 0-9 - _"),
    ))
}

pub(crate) fn check_params(what: &str, params: &[(String, String)]) -> Result<(), LinkError> {
    check_count(
        &format!("list of {what}s"),
        params.len(),
        MAX_PARAMS,
        "entries",
    )?;
    for (index, (name, value)) in params.iter().enumerate() {
        match owner(name) {
            // This parameter's name contains the name of a design's part, which the user chose
            // freely, so it is checked as ordinary text.
            Some(_) => check_line(what, name, MAX_COMMAND_BYTES)?,
            None => check_name(what, name, false)?,
        }
        match name.as_str() {
            DESIGN => check_file(DESIGN, value)?,
            _ => check_line(&format!("{what} {name}"), value, MAX_VALUE_BYTES)?,
        }
        if params[..index].iter().any(|(earlier, _)| earlier == name) {
            return Err(limit(what, format!("{name} is set twice")));
        }
    }
    Ok(())
}

/// Whether `text` has only lower-case ASCII letters, digits, hyphens and underscores.
pub fn is_name(text: &str) -> bool {
    text.bytes()
        .all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || matches!(b, b'-' | b'_'))
}

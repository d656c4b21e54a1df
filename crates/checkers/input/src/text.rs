//! Decodes text files: UTF-8, or UTF-16 if a byte order mark says so, with any platform's line
//! endings. Nothing is guessed.

use std::borrow::Cow;
use std::io::{self, BufRead};
use std::iter;

/// Bytes that are not text in a supported encoding.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
#[error(
    "line {line} is neither UTF-8 text nor UTF-16 with a byte order mark; save the file as UTF-8"
)]
pub struct TextError {
    /// The first line that cannot be decoded, counted from 1.
    pub line: usize,
}

/// The text of a file, without a byte order mark and with `\n` line endings.
///
/// # Errors
/// The file is binary, or uses an encoding that could only be guessed, such as Windows-1252.
pub fn decode(bytes: &[u8]) -> Result<String, TextError> {
    let (valid, is_whole) = match bytes {
        // A zero this early means a binary file, or UTF-16 without its mark.
        [0, ..] | [_, 0, ..] => ("".into(), false),
        [0xff, 0xfe, ..] => utf16_prefix(bytes, u16::from_le_bytes),
        [0xfe, 0xff, ..] => utf16_prefix(bytes, u16::from_be_bytes),
        _ => {
            let valid = bytes.utf8_chunks().next().map_or("", |chunk| chunk.valid());
            (valid.into(), valid.len() == bytes.len())
        }
    };
    let text = normalize(&valid);
    if is_whole {
        Ok(text)
    } else {
        let line = text.split('\n').count();
        Err(TextError { line })
    }
}

/// The text up to the first error, and whether there was none.
fn utf16_prefix(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> (Cow<'static, str>, bool) {
    let units = bytes.as_chunks().0.iter().copied().map(unit);
    // Zeros mean UTF-32, whose mark begins in the same way.
    let units = units.take_while(|unit| *unit != 0);
    let valid: String = char::decode_utf16(units).map_while(Result::ok).collect();
    let is_whole = 2 * valid.encode_utf16().count() == bytes.len();
    (valid.into(), is_whole)
}

/// The maximum size of a file whose decoded text has `length` bytes.
pub const fn max_encoded_length(length: usize) -> usize {
    // The worst case is a byte order mark followed only by CRLFs in UTF-16, each of which takes
    // four bytes and decodes to one.
    3 + 4 * length
}

/// Removes a byte order mark and turns CRLF and CR into `\n`.
pub fn normalize(text: &str) -> String {
    let text = text.trim_start_matches('\u{feff}');
    if text.contains('\r') {
        text.replace("\r\n", "\n").replace('\r', "\n")
    } else {
        text.to_owned()
    }
}

/// Like [`decode`] for a stream. It yields each line of UTF-8 as soon as it is complete.
pub fn lines(mut input: impl BufRead) -> impl Iterator<Item = io::Result<String>> {
    let mut lines_before = 0;
    let mut next = move || -> io::Result<Option<String>> {
        let mut bytes = Vec::new();
        input.read_until(b'\n', &mut bytes)?;
        // UTF-16 cannot be split at a byte. It comes from saved files, so nobody is kept waiting.
        if lines_before == 0 && matches!(bytes[..], [0xff, 0xfe, ..] | [0xfe, 0xff, ..]) {
            input.read_to_end(&mut bytes)?;
        }
        let text = decode(&bytes).map_err(|error| {
            let line = lines_before + error.line;
            io::Error::new(io::ErrorKind::InvalidData, TextError { line })
        })?;
        lines_before += text.lines().count();
        Ok((!bytes.is_empty()).then_some(text))
    };
    iter::from_fn(move || next().transpose()).flat_map(|text| match text {
        Ok(text) => text.lines().map(|line| Ok(line.to_owned())).collect(),
        Err(error) => vec![Err(error)],
    })
}

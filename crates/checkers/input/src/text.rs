//! Decodes text files however they were saved: UTF-8 or UTF-16, with or without a byte order mark,
//! and with any platform's line endings.

use std::io::{self, BufRead, Read as _};
use std::iter;

/// Bytes that are not text in a supported encoding.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
#[error("line {line} is neither UTF-8 text nor UTF-16; save the file as UTF-8")]
pub struct TextError {
    /// The first line that cannot be decoded, counted from 1.
    pub line: usize,
}

/// The text of a file, without a byte order mark and with `\n` line endings.
///
/// # Errors
/// The file is binary, or uses an encoding that could only be guessed, such as Windows-1252.
pub fn decode(bytes: &[u8]) -> Result<String, TextError> {
    Encoding::of(bytes).decode(bytes)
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

/// Like [`decode`] for a stream: yields each line as soon as it is complete.
pub fn lines(mut input: impl BufRead) -> impl Iterator<Item = io::Result<String>> {
    let mut encoding = None;
    let mut lines_before = 0;
    let mut next = move || -> io::Result<Option<String>> {
        let mut bytes = Vec::new();
        if encoding.is_none() {
            input.by_ref().take(2).read_to_end(&mut bytes)?;
        }
        let encoding = *encoding.get_or_insert(Encoding::of(&bytes));
        let newline = encoding.newline();
        while !bytes.ends_with(newline) && input.read_until(b'\n', &mut bytes)? > 0 {
            // In UTF-16 the `\n` byte may be the first half of a code unit, so read the other half.
            let missing = bytes.len() % newline.len();
            input
                .by_ref()
                .take(missing as u64)
                .read_to_end(&mut bytes)?;
        }
        let text = encoding.decode(&bytes).map_err(|error| {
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

#[derive(Clone, Copy)]
enum Encoding {
    Utf8,
    Utf16Le,
    Utf16Be,
}

impl Encoding {
    /// Detects the encoding from the first two bytes. Without a byte order mark, UTF-16 is
    /// recognised by the zero byte in its first ASCII character.
    fn of(bytes: &[u8]) -> Self {
        match bytes {
            [0xff, 0xfe, ..] | [1..=0x7f, 0, ..] => Self::Utf16Le,
            [0xfe, 0xff, ..] | [0, 1..=0x7f, ..] => Self::Utf16Be,
            _ => Self::Utf8,
        }
    }

    fn newline(self) -> &'static [u8] {
        match self {
            Self::Utf8 => b"\n",
            Self::Utf16Le => b"\n\0",
            Self::Utf16Be => b"\0\n",
        }
    }

    fn decode(self, bytes: &[u8]) -> Result<String, TextError> {
        let error_after = |valid: &[u8]| TextError {
            line: valid.split(|byte| *byte == b'\n').count(),
        };
        let unit = match self {
            Self::Utf8 => {
                return str::from_utf8(bytes)
                    .map(normalize)
                    .map_err(|error| error_after(&bytes[..error.valid_up_to()]));
            }
            Self::Utf16Le => u16::from_le_bytes,
            Self::Utf16Be => u16::from_be_bytes,
        };
        let (pairs, rest) = bytes.as_chunks();
        let mut text = String::new();
        for character in char::decode_utf16(pairs.iter().copied().map(unit)) {
            // Zeros mean UTF-32 or a binary file.
            let character = character.ok().filter(|c| *c != '\0');
            text.push(character.ok_or_else(|| error_after(text.as_bytes()))?);
        }
        match rest {
            [] => Ok(normalize(&text)),
            _ => Err(error_after(text.as_bytes())),
        }
    }
}

//! Rearranges WebAssembly so that it compresses better; `streams.js` restores it.
//!
//! Similar functions have the same instructions, but different locals, offsets, labels and
//! addresses. With each of those in a stream of its own, xz finds longer matches. What remains of a
//! common instruction becomes a one-byte token, and a function's size is left for the decoder to
//! work out. Together, these shrink the code by a tenth.
//!
//! The result is the original's length, the length of each stream, and then the streams. Lengths
//! are big-endian 32-bit integers. Instructions are only guessed at, which is harmless: a wrong
//! guess moves bytes to another stream, and its token tells the decoder where they went.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::iter;

use anyhow::{Context as _, Result};

// The streams, in their order.
/// For each token, its [`Phrase`]: the operand's stream, the number of bytes, and the padded bytes.
const PHRASES: usize = 0;
/// For each [`Module`], the lengths of its three fields.
const MODULES: usize = 1;
const DECLARATIONS: usize = 2;
const DATA: usize = 3;
/// The tokens, with the operands that have no stream of their own.
const INSTRUCTIONS: usize = 4;
const LOCALS: usize = 5;
const OFFSETS: usize = 6;
const LABELS: usize = 7;
const ADDRESSES: usize = 8;

/// The token before each byte of an instruction that is too rare for a token of its own.
const ESCAPE: u8 = 254;
const END_OF_FUNCTION: u8 = 255;

const PHRASE_BYTES_MAX: usize = 6;
/// How many tokens include their operand, as for `i32.const 0` or a call to the allocator.
const WHOLE_INSTRUCTIONS: usize = 64;

const PREAMBLE_BYTES: usize = 8;
const CODE_SECTION: u8 = 10;

/// The meaning of a token: some bytes, and then perhaps a number from a stream.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Phrase<'a> {
    bytes: &'a [u8],
    operand: Option<usize>,
}

impl<'a> Phrase<'a> {
    fn whole(bytes: &'a [u8]) -> Self {
        let operand = None;
        Self { bytes, operand }
    }
}

/// The bytes and the phrase of each instruction in a function.
fn instructions(mut code: &[u8]) -> impl Iterator<Item = (&[u8], Phrase<'_>)> {
    iter::from_fn(move || {
        let opcode = code.get(..1)?;
        let (bytes, phrase) = with_operand(code).unwrap_or((opcode, Phrase::whole(opcode)));
        code = &code[bytes.len()..];
        Some((bytes, phrase))
    })
}

/// The first instruction, if it ends with a number.
fn with_operand(code: &[u8]) -> Option<(&[u8], Phrase<'_>)> {
    let (fixed, stream) = match code[0] {
        // br and br_if
        0x0c | 0x0d => (1, LABELS),
        // local.get, local.set and local.tee
        0x20..=0x22 => (1, LOCALS),
        // Loads and stores, with their alignment.
        0x28..=0x3e => (2, OFFSETS),
        // i32.const: static data lies above the stack's megabyte, so its addresses have four digits.
        0x41 if digits(&code[1..])?.len() == 4 => (1, ADDRESSES),
        // Blocks, calls, globals, other integer constants and extended opcodes.
        0x02..=0x04 | 0x10 | 0x11 | 0x23 | 0x24 | 0x41 | 0x42 | 0xfc => (1, INSTRUCTIONS),
        _ => return None,
    };
    let (bytes, rest) = code.split_at_checked(fixed)?;
    let end = fixed + digits(rest)?.len();
    let operand = Some(stream);
    Some((&code[..end], Phrase { bytes, operand }))
}

/// The phrases that get a token. They are sorted, so similar instructions have similar tokens.
fn vocabulary<'a>(modules: &[Module<'a>]) -> Vec<Phrase<'a>> {
    let functions = modules.iter().flat_map(|module| &module.functions);
    let all: Vec<_> = functions.flat_map(|code| instructions(code)).collect();
    let short = all.iter().filter(|(bytes, phrase)| {
        phrase.operand == Some(INSTRUCTIONS) && bytes.len() <= PHRASE_BYTES_MAX
    });
    let whole = short.map(|(bytes, _)| Phrase::whole(bytes));
    let mut phrases = most_common(whole, WHOLE_INSTRUCTIONS);
    let spare = usize::from(ESCAPE) - phrases.len();
    phrases.extend(most_common(all.iter().map(|(_, phrase)| *phrase), spare));
    phrases.sort();
    phrases
}

fn most_common<'a>(phrases: impl Iterator<Item = Phrase<'a>>, limit: usize) -> Vec<Phrase<'a>> {
    let mut counts = BTreeMap::<_, usize>::new();
    for phrase in phrases {
        *counts.entry(phrase).or_default() += 1;
    }
    let mut distinct: Vec<_> = counts.keys().copied().collect();
    distinct.sort_by_key(|phrase| Reverse(counts[phrase]));
    distinct.truncate(limit);
    distinct
}

/// A module, cut around its functions.
struct Module<'a> {
    declarations: Vec<u8>,
    functions: Vec<&'a [u8]>,
    data: &'a [u8],
}

impl<'a> Module<'a> {
    fn parse(head: &[u8], module: &'a [u8]) -> Option<Self> {
        let mut rest = module.get(PREAMBLE_BYTES..)?;
        let mut count = 0;
        while let Some(&section) = rest.split_off_first() {
            let size = take_number(&mut rest)?;
            if section == CODE_SECTION {
                count = take_number(&mut rest)?;
                break;
            }
            rest = rest.get(size..)?;
        }
        let declarations = [head, &module[..module.len() - rest.len()]].concat();
        let mut functions = Vec::new();
        for _ in 0..count {
            // The decoder writes sizes without padding, as binaryen does. Everything from a padded
            // size onwards therefore stays as it is.
            if matches!(digits(rest)?, [_, .., 0]) {
                break;
            }
            let size = take_number(&mut rest)?;
            functions.push(rest.split_off(..size)?);
        }
        Some(Self {
            declarations,
            functions,
            data: rest,
        })
    }
}

/// A file that is being rearranged.
#[derive(Default)]
pub struct Streams<'a> {
    modules: Vec<Module<'a>>,
    original_bytes: usize,
}

impl<'a> Streams<'a> {
    /// Appends some bytes, and then a module.
    pub fn push(&mut self, head: &[u8], module: &'a [u8]) -> Result<()> {
        let parsed = Module::parse(head, module).context("a WebAssembly module is cut short")?;
        self.modules.push(parsed);
        self.original_bytes += head.len() + module.len();
        Ok(())
    }

    /// The file's bytes.
    pub fn finish(self) -> Result<Vec<u8>> {
        let streams = self.separate()?;
        let mut file = length(self.original_bytes)?.to_vec();
        for stream in &streams {
            file.extend(length(stream.len())?);
        }
        file.extend(streams.concat());
        Ok(file)
    }

    fn separate(&self) -> Result<Vec<Vec<u8>>> {
        let mut streams = vec![Vec::new(); ADDRESSES + 1];
        let phrases = vocabulary(&self.modules);
        for &Phrase { bytes, operand } in &phrases {
            streams[PHRASES].push(u8::try_from(operand.unwrap_or(0))?);
            streams[PHRASES].push(u8::try_from(bytes.len())?);
            streams[PHRASES].extend(bytes.iter().chain(iter::repeat(&0)).take(PHRASE_BYTES_MAX));
        }
        let tokens = phrases.into_iter().zip(0..ESCAPE).collect();
        for Module {
            declarations,
            functions,
            data,
        } in &self.modules
        {
            for count in [declarations.len(), functions.len(), data.len()] {
                streams[MODULES].extend(length(count)?);
            }
            streams[DECLARATIONS].extend(declarations);
            streams[DATA].extend(*data);
            for code in functions {
                write_function(code, &tokens, &mut streams);
            }
        }
        Ok(streams)
    }
}

fn write_function(code: &[u8], tokens: &BTreeMap<Phrase, u8>, streams: &mut [Vec<u8>]) {
    for (bytes, phrase) in instructions(code) {
        if let Some(&token) = tokens.get(&Phrase::whole(bytes)) {
            streams[INSTRUCTIONS].push(token);
        } else if let (Some(&token), Some(stream)) = (tokens.get(&phrase), phrase.operand) {
            streams[INSTRUCTIONS].push(token);
            streams[stream].extend(&bytes[phrase.bytes.len()..]);
        } else {
            streams[INSTRUCTIONS].extend(bytes.iter().flat_map(|&byte| [ESCAPE, byte]));
        }
    }
    streams[INSTRUCTIONS].push(END_OF_FUNCTION);
}

fn length(count: usize) -> Result<[u8; 4]> {
    Ok(u32::try_from(count)?.to_be_bytes())
}

/// The bytes of the first number. WebAssembly uses LEB128: seven bits a byte, the lowest first.
fn digits(bytes: &[u8]) -> Option<&[u8]> {
    bytes.get(..=bytes.iter().position(|byte| *byte < 0x80)?)
}

fn take_number(bytes: &mut &[u8]) -> Option<usize> {
    let digits = bytes.split_off(..digits(bytes)?.len())?;
    digits.iter().try_rfold(0_usize, |number, byte| {
        Some(number.checked_mul(0x80)? | usize::from(byte & 0x7f))
    })
}

#[cfg(test)]
mod tests {
    use std::io::Write as _;
    use std::path::Path;
    use std::process::Stdio;

    use sha2::{Digest as _, Sha256};

    use super::*;
    use crate::process;

    const RESTORE: &str = "
        import { buffer } from 'node:stream/consumers';
        const file = new Uint8Array(await buffer(process.stdin));
        process.stdout.write(await restore(file, async () => {}));";

    fn with_size(contents: &[u8]) -> Vec<u8> {
        let mut size = contents.len();
        let mut bytes = Vec::new();
        while size >= 0x80 {
            bytes.push(size as u8 | 0x80);
            size >>= 7;
        }
        [&bytes[..], &[size as u8], contents].concat()
    }

    fn module(section: u8, functions: &[Vec<u8>]) -> Vec<u8> {
        let contents = with_size(&[vec![functions.len() as u8], functions.concat()].concat());
        [b"\0asm\x01\0\0\0", &[section][..], &contents, b"\x0b\x01\0"].concat()
    }

    #[test]
    fn operands_go_to_their_own_streams() {
        let code = b"\x20\x07\x28\x02\x90\x01\x41\x20\x0d\x03\x41\x80\x80\xc0\0";
        let module = module(CODE_SECTION, &[with_size(code)]);
        let mut streams = Streams::default();
        streams.push(&[], &module).unwrap();
        let separate = streams.separate().unwrap();
        let operands: [&[u8]; 4] = [&[7], &[0x90, 1], &[3], &[0x80, 0x80, 0xc0, 0]];
        assert_eq!(separate[LOCALS..], operands);
        assert_eq!(separate[INSTRUCTIONS], [1, 2, 5, 0, 4, END_OF_FUNCTION]);
        assert!(streams.push(&[], &module[..15]).is_err());
    }

    #[test]
    fn the_page_restores_any_bytes() {
        let of_size = |size: usize| {
            let noise = (0..).flat_map(|block: u32| Sha256::digest(format!("{size} {block}")));
            let code: Vec<_> = noise.take(size).collect();
            let section = if size % 9 == 8 { 1 } else { CODE_SECTION };
            module(section, &[with_size(&code), with_size(&code[size / 2..])])
        };
        let mut modules: Vec<_> = (0..400).chain([16_383, 16_384]).map(of_size).collect();
        let padded = vec![0x81, 0, 0x0b];
        modules.push(module(CODE_SECTION, &[with_size(&[0x0b]), padded]));
        let mut streams = Streams::default();
        let mut original = Vec::new();
        for module in &modules {
            streams.push(b"head", module).unwrap();
            original.extend([b"head", &module[..]].concat());
        }
        let mut node = process::command("node", Path::new(env!("CARGO_MANIFEST_DIR")));
        let script = [include_str!("streams.js"), RESTORE].concat();
        node.args(["--input-type=module", "--eval", &script]);
        let mut node = node
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let file = streams.finish().unwrap();
        node.stdin.take().unwrap().write_all(&file).unwrap();
        assert!(node.wait_with_output().unwrap().stdout == original);
    }
}

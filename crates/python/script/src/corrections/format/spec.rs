//! A format specification, and the padding and grouping that it asks for.

use std::iter::repeat_n;

use rustpython_vm::builtins::PyStr;
use rustpython_vm::common::wtf8::{Wtf8, Wtf8Buf};
use rustpython_vm::{PyObject, PyResult, VirtualMachine};

use crate::meter;

/// A width or precision up to this size is not checked against the memory limit.
const MAX_UNCHECKED_SIZE: usize = 1024;

/// `[[fill]align][sign][z][#][0][width][grouping][.[precision][grouping]][kind]`
#[derive(Default)]
pub struct Spec {
    pub fill: char,
    pub align: char,
    pub sign: Option<char>,
    pub drops_negative_zero: bool,
    pub is_alternate: bool,
    pub width: usize,
    pub grouping: Option<char>,
    pub precision: Option<usize>,
    pub fraction_grouping: Option<char>,
    pub kind: Option<char>,
}

/// The part of a specification that has not been read yet.
pub struct Reader<'a>(pub &'a str);

impl Reader<'_> {
    pub fn any(&mut self) -> Option<char> {
        let mut letters = self.0.chars();
        let first = letters.next();
        self.0 = letters.as_str();
        first
    }

    pub fn one_of(&mut self, letters: &str) -> Option<char> {
        self.0
            .starts_with(|c| letters.contains(c))
            .then(|| self.any())?
    }

    /// A width or a precision.
    pub fn size(&mut self, vm: &VirtualMachine) -> PyResult<Option<usize>> {
        let rest = self.0.trim_start_matches(|c: char| c.is_ascii_digit());
        let digits = &self.0[..self.0.len() - rest.len()];
        self.0 = rest;
        let size = || affordable(digits.parse().unwrap_or(usize::MAX), vm);
        (!digits.is_empty()).then(size).transpose()
    }
}

/// Checks that there is memory for `size` characters.
pub fn affordable(size: usize, vm: &VirtualMachine) -> PyResult<usize> {
    if size > MAX_UNCHECKED_SIZE {
        meter::allow_bytes(size, vm)?;
    }
    Ok(size)
}

impl Spec {
    pub fn parse(text: &str, value: &PyObject, vm: &VirtualMachine) -> PyResult<Self> {
        const ALIGNMENTS: &str = "<>^=";
        let is_text = value.downcastable::<PyStr>();
        let mut reader = Reader(text);
        let has_fill = text.chars().nth(1).is_some_and(|c| ALIGNMENTS.contains(c));
        let fill = has_fill.then(|| reader.any()).flatten();
        let align = reader.one_of(ALIGNMENTS);
        let sign = reader.one_of("+- ");
        let drops_negative_zero = reader.one_of("z").is_some();
        let is_alternate = reader.one_of("#").is_some();
        let has_zero = !has_fill && reader.one_of("0").is_some();
        let width = reader.size(vm)?.unwrap_or(0);
        let grouping = reader.one_of(",_");
        let mut precision = None;
        let mut fraction_grouping = None;
        if reader.one_of(".").is_some() {
            precision = reader.size(vm)?;
            fraction_grouping = reader.one_of(",_");
            if precision.is_none() && fraction_grouping.is_none() {
                return Err(vm.new_value_error("Format specifier missing precision"));
            }
        }
        let kind = reader.any();
        if !reader.0.is_empty() {
            let class = value.class().name();
            let message = format!("Invalid format specifier '{text}' for object of type '{class}'");
            return Err(vm.new_value_error(message));
        }
        match (grouping, kind.unwrap_or(if is_text { 's' } else { 'd' })) {
            (None, _) | (_, 'd' | 'e' | 'E' | 'f' | 'F' | 'g' | 'G' | '%') => {}
            (Some('_'), 'b' | 'o' | 'x' | 'X') => {}
            (Some(separator), kind) => {
                let message = format!("Cannot specify '{separator}' with '{kind}'.");
                return Err(vm.new_value_error(message));
            }
        }
        let default_align = if is_text {
            '<'
        } else if has_zero {
            '='
        } else {
            '>'
        };
        Ok(Self {
            fill: fill.unwrap_or(if has_zero { '0' } else { ' ' }),
            align: align.unwrap_or(default_align),
            sign,
            drops_negative_zero,
            is_alternate,
            width,
            grouping,
            precision,
            fraction_grouping,
            kind,
        })
    }

    /// Cuts a text to the precision, and pads it.
    pub fn text(&self, text: &Wtf8) -> Wtf8Buf {
        let truncated = text
            .code_points()
            .take(self.precision.unwrap_or(usize::MAX));
        self.pad("", &truncated.collect::<Wtf8Buf>())
    }

    /// Lays out a number from the digits of its whole part and whatever follows them.
    pub fn number(&self, is_negative: bool, prefix: &str, digits: &str, rest: &str) -> Wtf8Buf {
        let sign = if is_negative {
            Some('-')
        } else {
            self.sign.filter(|sign| *sign != '-')
        };
        let head = sign.map(String::from).unwrap_or_default() + prefix;
        let Some(separator) = self.grouping.filter(|_| !digits.is_empty()) else {
            return self.pad(&head, Wtf8::new(&*[digits, rest].concat()));
        };
        let group = match self.kind {
            Some('b' | 'o' | 'x' | 'X') => 4,
            _ => 3,
        };
        // Leading zeros are grouped like any other digits.
        let padded_width = match (self.fill, self.align) {
            ('0', '=') => self.width.saturating_sub(head.len() + rest.len()),
            _ => 0,
        };
        let count = (padded_width - padded_width.saturating_sub(1) / (group + 1)).max(digits.len());
        let mut body = String::new();
        let digits = repeat_n('0', count - digits.len()).chain(digits.chars());
        for (index, digit) in digits.enumerate() {
            body.extend((index > 0 && (count - index).is_multiple_of(group)).then_some(separator));
            body.push(digit);
        }
        self.pad(&head, Wtf8::new(&*(body + rest)))
    }

    fn pad(&self, head: &str, body: &Wtf8) -> Wtf8Buf {
        let length = head.len() + body.code_points().count();
        let missing = self.width.saturating_sub(length);
        let (before, between) = match self.align {
            '<' => (0, 0),
            '^' => (missing / 2, 0),
            '=' => (0, missing),
            _ => (missing, 0),
        };
        let mut padded = Wtf8Buf::with_capacity(head.len() + body.len() + missing);
        padded.extend(repeat_n(self.fill, before));
        padded.push_str(head);
        padded.extend(repeat_n(self.fill, between));
        padded.push_wtf8(body);
        padded.extend(repeat_n(self.fill, missing - before - between));
        padded
    }
}

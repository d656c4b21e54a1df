//! Character classes, such as `isalpha` and `isdigit`, as Python defines them.
//!
//! RustPython's general categories are those of Unicode 10, so Rust's own tables decide about any
//! character that is newer.

use std::ops::RangeInclusive;

use rustpython_vm::common::str::char_to_decimal;
use unicode_general_category::{GeneralCategory, get_general_category};

/// The characters with `Numeric_Type=Digit`, such as superscripts and circled digits.
const OTHER_DIGITS: [RangeInclusive<u32>; 20] = [
    0xB2..=0xB3,
    0xB9..=0xB9,
    0x1369..=0x1371,
    0x19DA..=0x19DA,
    0x2070..=0x2070,
    0x2074..=0x2079,
    0x2080..=0x2089,
    0x2460..=0x2468,
    0x2474..=0x247C,
    0x2488..=0x2490,
    0x24EA..=0x24EA,
    0x24F5..=0x24FD,
    0x24FF..=0x24FF,
    0x2776..=0x277E,
    0x2780..=0x2788,
    0x278A..=0x2792,
    0x10A40..=0x10A43,
    0x10E60..=0x10E68,
    0x11052..=0x1105A,
    0x1F100..=0x1F10A,
];

/// The unified ideographs of the basic plane that have a numeric value.
const NUMERALS: &str = "㐅㒃㠪㭍一七万三两九二五亖京亿什仟仨伍佰俩倆億兆兩八六十千卄卅卌叁参參叄四\
    壱壹幺廾廿弌弍弎弐拐拾捌柒洞漆玖百皕秭肆萬貮貳贰鈎钩阡陆陌陸零";

pub fn is_space(c: char) -> bool {
    c.is_whitespace() || ('\x1c'..='\x1f').contains(&c)
}

/// Python's `isalpha`. Rust's `is_alphabetic` also accepts marks, such as the vowel signs of Indic
/// scripts.
pub fn is_alpha(c: char) -> bool {
    use GeneralCategory as Category;
    matches!(
        get_general_category(c),
        Category::UppercaseLetter
            | Category::LowercaseLetter
            | Category::TitlecaseLetter
            | Category::ModifierLetter
            | Category::OtherLetter
    )
}

pub fn is_alnum(c: char) -> bool {
    is_alpha(c) || c.is_numeric()
}

/// The value of a decimal digit in any script.
pub fn decimal(c: char) -> Option<u8> {
    c.is_numeric().then(|| char_to_decimal(c))?
}

pub fn is_digit(c: char) -> bool {
    decimal(c).is_some() || OTHER_DIGITS.iter().any(|run| run.contains(&u32::from(c)))
}

pub fn is_numeric(c: char) -> bool {
    c.is_numeric() || NUMERALS.contains(c)
}

pub fn is_titlecase(c: char) -> bool {
    get_general_category(c) == GeneralCategory::TitlecaseLetter
}

pub fn is_cased(c: char) -> bool {
    c.is_lowercase() || c.is_uppercase() || is_titlecase(c)
}

/// Python's `isprintable`. What Rust's `escape_debug` escapes depends on the compiler's version.
pub fn is_printable(c: char) -> bool {
    use GeneralCategory as Category;
    match get_general_category(c) {
        Category::SpaceSeparator => c == ' ',
        Category::Control
        | Category::Format
        | Category::PrivateUse
        | Category::Unassigned
        | Category::LineSeparator
        | Category::ParagraphSeparator => false,
        _ => true,
    }
}

//! The page leaves reading decimal numbers to the browser, which must agree with Rust to the bit.

use faultline_runtime::number;
use faultline_sim::Fingerprint;
use wasm_bindgen_test::wasm_bindgen_test;

/// Inputs on which JavaScript's and Rust's number grammars differ, or that are hardest to round.
const EDGE_CASES: &str = "| |1 | 1|0x10|0b1|1_0|1n|inf|Infinity|-Infinity|NaN|\u{661}|-0|1e309|1e-400|\
    5e-324|2.4703282292062327e-324|2.4703282292062328e-324|2.2250738585072011e-308|\
    1.7976931348623158e308|1.7976931348623159e308|1e99999999999999999999|0.30000000000000004|\
    9007199254740993|9007199254740993.00000000000000000000000001";

/// Every text of up to four of these characters is read.
const ALPHABET: [char; 7] = ['0', '7', '+', '-', '.', 'e', 'E'];

#[wasm_bindgen_test]
fn the_browser_reads_numbers_as_rust_does() {
    let mut short = vec![String::new()];
    for index in 0.. {
        let start = short[index].clone();
        if start.len() == 4 {
            break;
        }
        short.extend(ALPHABET.map(|next| format!("{start}{next}")));
    }
    let mut digits = Fingerprint::new();
    let long = (-330..310).map(|exponent| {
        digits.text("next");
        format!("{}e{exponent}", digits.value())
    });
    let texts = EDGE_CASES
        .split('|')
        .map(str::to_owned)
        .chain(short)
        .chain(long);
    for text in texts {
        let by_rust = text.parse::<f64>().ok().filter(|number| number.is_finite());
        let by_browser = number::read(&text);
        assert_eq!(
            by_browser.map(f64::to_bits),
            by_rust.map(f64::to_bits),
            "{text:?}"
        );
    }
}

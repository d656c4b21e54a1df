//! Reading decimal numbers.

/// Reads a number such as "-3", "0.25" or "1e-3"; none for all else, "inf" and "NaN" included.
///
/// ```
/// use faultline_runtime::number::read;
/// assert_eq!(read("0.1"), Some(0.1));
/// assert_eq!(read("1,5"), None);
/// assert_eq!(read("inf"), None);
/// ```
pub fn read(text: &str) -> Option<f64> {
    text.parse().ok().filter(|number: &f64| number.is_finite())
}

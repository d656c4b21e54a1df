//! Reports the lines that no test ran, about which a pass says nothing.

/// The most ranges of lines that the text names. The JSON output has them all.
const RANGES_MAX: usize = 12;

/// A sentence that names the untested `lines`, which must be sorted, or `None` if there are none.
pub fn sentence(lines: &[u32]) -> Option<String> {
    let mut ranges = lines.chunk_by(|line, next| line + 1 == *next);
    let name = |range: &[u32]| match range {
        [first, .., last] => format!("{first}–{last}"),
        _ => range[0].to_string(),
    };
    let mut names: Vec<_> = ranges.by_ref().take(RANGES_MAX).map(name).collect();
    let last = match ranges.flatten().count() {
        0 => names.pop()?,
        more => format!("{more} more"),
    };
    let list = if names.is_empty() {
        last
    } else {
        format!("{} and {last}", names.join(", "))
    };
    Some(match lines {
        [_] => format!("No test ran line {list}, so the pass says nothing about it."),
        _ => format!("No test ran lines {list}, so the pass says nothing about them."),
    })
}

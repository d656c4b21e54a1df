//! Test cases as text.

/// The rows of a table whose cells are separated by semicolons.
pub fn rows<const N: usize>(table: &str) -> impl Iterator<Item = [&str; N]> {
    table
        .lines()
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
        .map(|line| line.split(" ; ").collect::<Vec<_>>().try_into().unwrap())
}

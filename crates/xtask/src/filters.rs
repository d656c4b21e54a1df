//! Checks that each `--only NAME` filter matches a test. A test program passes when its filter
//! selects nothing, so a typo would otherwise pass too.

use anyhow::{Result, ensure};

/// Whether a filter selects any test in what a program prints for `--list`.
pub fn matches(filter: &str, listing: &str) -> bool {
    let mut tests = listing
        .lines()
        .filter_map(|line| line.strip_suffix(": test"));
    tests.any(|test| test.contains(filter))
}

/// Fails unless each filter selects a test.
pub fn ensure_all_match(filters: &[String], listing: &str, kind: &str) -> Result<()> {
    let unmatched = filters.iter().filter(|filter| !matches(filter, listing));
    let unmatched: Vec<_> = unmatched.map(String::as_str).collect();
    ensure!(
        unmatched.is_empty(),
        "no {kind} test matches {}; give part of a test's name, such as its module",
        unmatched.join(" or ")
    );
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_filter_that_matches_nothing_fails_the_selection() {
        let listing = "browser::share::a_link_opens: test\n\n1 test, 0 benchmarks\n";
        let check = |filters: &[&str]| {
            let filters: Vec<_> = filters.iter().map(|&filter| filter.to_owned()).collect();
            ensure_all_match(&filters, listing, "browser").map_err(|why| why.to_string())
        };
        assert_eq!(check(&["share::", "opens"]), Ok(()));
        let error = check(&["share::", "typo::", "benchmarks"]).unwrap_err();
        assert!(error.starts_with("no browser test matches typo:: or benchmarks;"));
    }
}

//! Rewords serde's errors about a value of the wrong type, in an author's terms instead of Rust's.

/// Rewords serde's message about a value that does not fit, and leaves any other as it is.
pub(crate) fn reworded(message: &str) -> String {
    let rest = ["invalid type: ", "invalid value: "]
        .iter()
        .find_map(|start| message.strip_prefix(start));
    let Some((found, expected)) = rest.and_then(|rest| rest.rsplit_once(", expected ")) else {
        return message.to_owned();
    };
    format!(
        "expected {}, but found {}{}",
        describe_expected(expected, found.starts_with("integer")),
        describe_found(found),
        advice(found, expected)
    )
}

/// Describes an expected Rust type in plain words. `with_range` adds an integer's range, which only
/// helps an author who did write a whole number.
fn describe_expected(expected: &str, with_range: bool) -> &str {
    match expected {
        "u8" if with_range => "a whole number from 0 to 255",
        "u16" if with_range => "a whole number from 0 to 65535",
        "u32" if with_range => "a whole number from 0 to 4294967295",
        "u64" | "usize" if with_range => "a whole number of at least 0",
        "i32" if with_range => "a whole number from -2147483648 to 2147483647",
        _ if is_integer_type(expected) => "a whole number",
        "f32" | "f64" => "a number",
        "a boolean" => "true or false",
        "a string" => "text in quotes",
        "a sequence" => "a list in square brackets",
        "a map" => "a table",
        _ if expected.starts_with("struct ") => "a table",
        _ => expected,
    }
}

fn is_integer_type(expected: &str) -> bool {
    ["u8", "u16", "u32", "u64", "usize", "i32", "i64"].contains(&expected)
}

fn describe_found(found: &str) -> String {
    if let Some(text) = found.strip_prefix("string ") {
        return format!("the text {text}");
    }
    match (found, found.split('`').nth(1)) {
        (_, Some(value)) => value,
        ("sequence", _) => "a list",
        ("map", _) => "a table",
        _ => found,
    }
    .to_owned()
}

fn advice(found: &str, expected: &str) -> &'static str {
    let Some(text) = found.strip_prefix("string ") else {
        return "";
    };
    let text = text.trim_matches('"');
    let fits_unquoted = match expected {
        "a boolean" => text.parse::<bool>().is_ok(),
        "f32" | "f64" => text.parse::<f64>().is_ok(),
        _ => is_integer_type(expected) && text.parse::<i64>().is_ok(),
    };
    if fits_unquoted {
        "; remove the quotes"
    } else {
        ""
    }
}

#[cfg(test)]
mod tests {
    use super::reworded;

    fn error_message<T: serde::de::DeserializeOwned>(value: &str) -> String {
        let text = format!("key = {value}");
        let read = toml::from_str::<std::collections::BTreeMap<String, T>>(&text);
        reworded(read.err().unwrap().message())
    }

    #[test]
    fn no_message_names_a_rust_type() {
        for (found, expected) in [
            (
                error_message::<usize>("\"4\""),
                "a whole number, but found the text \"4\"; remove the quotes",
            ),
            (
                error_message::<u32>("\"four, expected u8\""),
                "a whole number, but found the text \"four, expected u8\"",
            ),
            (error_message::<u32>("4.5"), "a whole number, but found 4.5"),
            (
                error_message::<u8>("300"),
                "a whole number from 0 to 255, but found 300",
            ),
            (
                error_message::<f64>("\"0.5\""),
                "a number, but found the text \"0.5\"; remove the quotes",
            ),
            (
                error_message::<bool>("\"true\""),
                "true or false, but found the text \"true\"; remove the quotes",
            ),
            (
                error_message::<String>("[1]"),
                "text in quotes, but found a list",
            ),
            (
                error_message::<Vec<String>>("7"),
                "a list in square brackets, but found 7",
            ),
        ] {
            assert_eq!(found, format!("expected {expected}"));
        }
    }
}

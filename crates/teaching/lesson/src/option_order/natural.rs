//! Recognising options that have a natural order, from their English words.

/// Words with which an option points at others by their position.
const POSITIONAL_PHRASES: [&str; 6] = [
    "the above",
    "the former",
    "the latter",
    "first option",
    "second option",
    "previous option",
];

/// Nouns that are followed by an identifying number, as in "node 2". The word after such a number
/// is not a unit.
const NUMBERED_NOUNS: [&str; 5] = ["node", "server", "replica", "client", "worker"];

const NUMBER_WORDS: [&str; 11] = [
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten",
];

/// Whether an option makes sense only in the written order: it has a label such as "B.", or it
/// points at other options and cannot simply go last.
pub fn fixes_order(option: &str) -> bool {
    let option = option.to_ascii_lowercase();
    let label = option.trim_start_matches('(').as_bytes();
    matches!(label, [b'a'..=b'd', b'.' | b')', b' ', ..])
        || closing_rank(&option).is_none()
            && POSITIONAL_PHRASES
                .iter()
                .any(|words| option.contains(words))
}

/// The rank of an option that sums up the others, and so follows them: "both" before "neither".
pub fn closing_rank(option: &str) -> Option<u8> {
    let option = option.to_ascii_lowercase();
    let sums_up = option.ends_with(" of the above") || option.ends_with(" of these");
    let option = option.strip_prefix("in ").unwrap_or(&option);
    match option.split(|c: char| !c.is_ascii_alphabetic()).next()? {
        "both" | "either" => Some(0),
        "all" | "any" if sums_up => Some(0),
        "neither" => Some(1),
        "none" if sums_up => Some(1),
        _ => None,
    }
}

/// Whether an option answers "yes".
pub fn is_yes(option: &str) -> bool {
    verdict_rank(option) == 0
}

/// "Yes" comes first and "no" last, with any qualified answer between them.
pub fn verdict_rank(option: &str) -> u8 {
    let option = option.to_ascii_lowercase();
    match option.split(|c: char| !c.is_ascii_alphabetic()).next() {
        Some("yes" | "true") => 0,
        Some("no" | "not" | "never" | "false") => 2,
        _ => 1,
    }
}

/// Sort keys for options that state amounts. One option may state none, and then goes last.
/// Amounts in unrelated units all count the same, which leaves them as they were written.
pub fn amounts(options: &[&str]) -> Option<Vec<f64>> {
    let amounts: Vec<_> = options.iter().map(|option| amount(option)).collect();
    let stated = amounts.iter().flatten().count();
    let numbers = options
        .iter()
        .filter(|option| measure(option).is_some())
        .count();
    let is_scale = stated == options.len() || numbers >= 2 && stated + 1 == options.len();
    if !is_scale || options.iter().any(|option| is_yes(option)) {
        return None;
    }
    let units = amounts.iter().flatten().map(|(_, unit)| unit);
    let mut units = units.filter(|unit| !unit.is_empty());
    let first = units.next();
    let is_comparable = units.all(|unit| Some(unit) == first);
    let value = |amount: &Option<(f64, String)>| match amount {
        _ if !is_comparable => 0.0,
        Some((value, _)) => *value,
        None => f64::INFINITY,
    };
    Some(amounts.iter().map(value).collect())
}

/// The amount that an option states, as a number or otherwise, with its unit.
fn amount(option: &str) -> Option<(f64, String)> {
    measure(option).or_else(|| {
        let option = option.to_ascii_lowercase();
        match option.split(' ').collect::<Vec<_>>()[..] {
            ["none", ..] | ["not", "at", "all"] => Some((0.0, String::new())),
            ["no", unit, ..] => Some((0.0, unit.trim_end_matches('s').to_owned())),
            ["all", ..] => Some((f64::MAX, String::new())),
            _ => None,
        }
    })
}

/// The first number in an option with its unit, which may be empty. Times are in seconds.
fn measure(option: &str) -> Option<(f64, String)> {
    let option = option.to_ascii_lowercase().replace('\u{2212}', "-");
    // Read "once" or "twice" as a count only if it is the whole option. Within a sentence, "once"
    // usually means "as soon as".
    let option = match option.as_str() {
        "once" => "1",
        "twice" => "2",
        other => other,
    };
    let words: Vec<_> = option.split(' ').collect();
    let (at, (value, suffix)) = (0..words.len()).find_map(|at| Some((at, number(words[at])?)))?;
    let is_name = at > 0 && NUMBERED_NOUNS.contains(&words[at - 1].trim_end_matches('s'));
    let unit = match suffix {
        _ if is_name => "",
        "" => words.get(at + 1).copied().unwrap_or_default(),
        suffix => suffix,
    };
    let seconds = match unit {
        "ms" | "millisecond" | "milliseconds" => 0.001,
        "s" | "second" | "seconds" => 1.0,
        "min" | "minute" | "minutes" => 60.0,
        "h" | "hour" | "hours" => 3600.0,
        _ => return Some((value, unit.trim_end_matches('s').to_owned())),
    };
    Some((value * seconds, "s".to_owned()))
}

/// The number that a word states, and the rest of the word, as in "20%".
fn number(word: &str) -> Option<(f64, &str)> {
    if let Some(value) = NUMBER_WORDS.iter().position(|number| *number == word) {
        return Some((value as f64, ""));
    }
    let word = word.trim_start_matches(|c: char| !c.is_ascii_alphanumeric() && c != '-');
    let suffix = word.trim_start_matches(|c: char| c.is_ascii_digit() || "-.,".contains(c));
    let digits = word.strip_suffix(suffix)?.replace(',', "");
    // A range, such as "5-10", counts by its lower end.
    let end = digits.rfind('-').filter(|at| *at > 0);
    let value = digits[..end.unwrap_or(digits.len())].parse().ok()?;
    Some((value, suffix))
}

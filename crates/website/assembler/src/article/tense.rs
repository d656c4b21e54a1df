//! Decides where a figure goes among its step's sentences: after those that set it up, and before
//! those that report what it shows. Only English is recognised, and a wrong guess merely moves a
//! figure within its paragraph.

/// Past tenses that are never participles.
const PAST: [&str; 19] = [
    "was", "were", "had", "did", "took", "went", "came", "gave", "saw", "began", "fell", "grew",
    "knew", "became", "ran", "chose", "broke", "wrote", "rose",
];
/// Past tenses that may be participles too, like every verb in "-ed".
const PAST_OR_PARTICIPLE: [&str; 12] = [
    "got", "sent", "lost", "heard", "found", "held", "kept", "left", "made", "brought", "told",
    "won",
];
/// Shortly after one of these auxiliaries, a past form is a participle, as in "has already
/// crashed".
const AUXILIARIES: [&str; 9] = [
    "is", "are", "be", "been", "being", "has", "have", "get", "gets",
];
const AUXILIARY_REACH: usize = 3;
/// After one of these, a word describes a noun, as in "the crashed server".
const DETERMINERS: [&str; 8] = ["a", "an", "the", "its", "their", "each", "any", "every"];
/// Words that make "below" a comparison, as in "below zero", rather than a pointer to a figure.
const AMOUNTS: [&str; 2] = ["capacity", "zero"];
/// A figure does not separate a sentence that begins with one of these from the sentence before it.
const PRONOUNS: [&str; 6] = ["It", "They", "He", "She", "That", "Those"];

/// How many of these sentences come before their figure.
pub fn before_figure(sentences: &[String]) -> usize {
    let pointer = sentences.iter().rposition(|text| points_below(text));
    let earliest = pointer.map_or(0, |index| index + 1);
    let reports = |index: &usize| is_past(&sentences[*index]);
    let first_report = (earliest..sentences.len()).find(reports);
    let Some(first_report) = first_report else {
        return sentences.len();
    };
    let stands_alone = |index: &usize| !refers_back(&sentences[*index]);
    (earliest..=first_report)
        .rfind(stands_alone)
        .unwrap_or(earliest)
}

fn refers_back(sentence: &str) -> bool {
    let first = words(sentence).first().copied();
    first.is_some_and(|word| PRONOUNS.contains(&word))
}

fn words(clause: &str) -> Vec<&str> {
    let pieces = clause.split(|letter: char| !letter.is_alphanumeric() && letter != '\'');
    pieces.filter(|word| !word.is_empty()).collect()
}

fn any_clause(sentence: &str, holds: impl Fn(&[&str]) -> bool) -> bool {
    let sentence = sentence.to_lowercase();
    let mut clauses = sentence.split([',', ':', ';']);
    clauses.any(|clause| holds(&words(clause)))
}

fn points_below(sentence: &str) -> bool {
    let is_amount = |word: &&str| {
        DETERMINERS.contains(word) || AMOUNTS.contains(word) || word.starts_with(char::is_numeric)
    };
    any_clause(sentence, |words| {
        let place = words.iter().position(|word| *word == "below");
        place.is_some_and(|place| !words.get(place + 1).is_some_and(is_amount))
    })
}

fn is_past(sentence: &str) -> bool {
    // A sentence such as "Suppose that node 2 was down" sets up the figure, despite its past tense.
    !sentence.starts_with("Suppose")
        && any_clause(sentence, |words| {
            (0..words.len()).any(|place| is_past_verb(&words[..place], words[place]))
        })
}

fn is_past_verb(before: &[&str], word: &str) -> bool {
    let is_like_need = word.ends_with("eed") && !word.ends_with("agreed");
    let is_regular = word.len() > 4 && word.ends_with("ed") && !is_like_need;
    let mut nearby = before.iter().rev().take(AUXILIARY_REACH);
    let has_subject = before
        .last()
        .is_some_and(|last| !DETERMINERS.contains(last) && !last.ends_with("ly"));
    PAST.contains(&word)
        || (is_regular || PAST_OR_PARTICIPLE.contains(&word))
            && has_subject
            && !nearby.any(|earlier| AUXILIARIES.contains(earlier))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_figure_goes_where_the_example_has_a_vertical_bar() {
        for text in [
            "|Alice's write waited for one reply. Bob reads next.",
            "Each dot is a key. |When node D joined, most keys moved.",
            "Node 3 has already crashed. |Node 2 took over.",
            "The crashed server is called a black hole, shown in red.|",
            "Keys move. |A check runs every second. It removed server 2.",
            "Even a lightly loaded server may fail.|",
            "Clients need speed. Requests get rejected.|",
            "Suppose that node 2 was down. |Both requests failed.",
            "In the run below, node 3 lost a message. |It never caught up, and fell behind.",
            "Node 1 won. The clients below all retry.|",
            "|Breakers kept the load below capacity. It stayed below 5.",
        ] {
            let expected = text.split_once('|').unwrap().0.matches('.').count();
            let plain = text.replace('|', "");
            let sentences = plain.split_inclusive('.');
            let sentences: Vec<_> = sentences.map(|text| text.trim().to_owned()).collect();
            assert_eq!(before_figure(&sentences), expected, "{text}");
        }
    }
}

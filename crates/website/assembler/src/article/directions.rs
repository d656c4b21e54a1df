//! Recognising stage directions: sentences about controls that an article does not have.

/// Verbs for using a control.
const GESTURE_VERBS: [&str; 4] = ["click", "press", "drag", "tap"];
/// Words after which a gesture verb is an instruction, unlike in "each click sends a request".
const INSTRUCTION_LEAD_INS: [&str; 9] = [
    "and", "or", "then", "now", "so", "can", "may", "also", "please",
];
/// The lesson page's tabs. They are ordinary words, so they count only after "under".
const TABS: [&str; 4] = ["Settings", "Faults", "Inspect", "Code"];
/// The button that shows those tabs, and the names that older lessons use for them.
const PANELS: [&str; 6] = [
    "Explore this run",
    "Code it",
    "Break it",
    "Change it",
    "Type it",
    "Look inside",
];
/// Words that usually, but not always, refer to the lesson page.
const SUSPECT_PHRASES: [&str; 23] = [
    "clicked",
    "clicking",
    "button",
    "buttons",
    "slider",
    "sliders",
    "editor",
    "menu",
    "tab",
    "your turn",
    "the stage",
    "next step",
    "next steps",
    "this step",
    "previous step",
    "run the tests",
    "step through",
    "replay the run",
    "let time",
    "time stops",
    "time steps",
    "you will be told",
    "you are about to",
];

/// Stage directions at the end of a sentence, which can be removed to leave a complete sentence.
pub const ENDINGS: [&str; 4] = [
    ", and run the tests.",
    " and run the tests.",
    ", then run the tests.",
    ", then test.",
];

/// Whether a sentence tells the reader to use a control.
pub fn is_direction(sentence: &str) -> bool {
    let lower = sentence.to_lowercase();
    let mut may_begin_instruction = true;
    for word in lower.split_whitespace() {
        if may_begin_instruction && GESTURE_VERBS.contains(&word) {
            return true;
        }
        may_begin_instruction =
            word.ends_with([',', ':', ';']) || INSTRUCTION_LEAD_INS.contains(&word);
    }
    // At the start of a sentence, a panel's name such as "Change it" may be ordinary words.
    let names = |panel: &&str| {
        sentence.contains(&format!(" {panel}")) || sentence.starts_with(&format!("{panel} opens"))
    };
    let is_under = |tab: &&str| {
        sentence.contains(&format!(" under {tab}")) || sentence.starts_with(&format!("Under {tab}"))
    };
    PANELS.iter().any(names) || TABS.iter().any(is_under)
}

/// Whether a sentence may be a stage direction, so that an author should check it.
pub fn is_suspect(sentence: &str) -> bool {
    let words = sentence.replace(|letter: char| !letter.is_alphanumeric(), " ");
    let words = format!(" {} ", words.to_lowercase());
    let mut phrases = GESTURE_VERBS.iter().chain(&SUSPECT_PHRASES);
    phrases.any(|phrase| words.contains(&format!(" {phrase} ")))
}

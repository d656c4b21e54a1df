use proptest::prelude::*;

use super::*;
use crate::Figures;

fn filled(text: &str) -> Result<String, TemplateError> {
    let [before, after] = [(11_u32, 5_000.0, "closed"), (1, 41.4, "open")].map(|run| {
        let mut figures = Figures::default();
        figures.add("timeouts", run.0, "");
        figures.add("latency", run.1, "ms");
        figures.add("state", run.2, "");
        figures.add("share", 25.64, "%");
        figures
    });
    let lookup = |side, reference: &Reference| {
        let figures = if side == Side::After { &after } else { &before };
        Some((0, figures.get(&reference.name)?))
    };
    let text = Template::parse(text)?.fill(&lookup, &mut Vec::new())?;
    Ok(text.replace('\u{a0}', " "))
}

#[test]
fn each_placeholder_gives_its_figure() {
    for (template, expected) in [
        ("{latency}{instead of latency}", "41 ms instead of 5.0 s"),
        ("{share}{instead of share}", "25.6%, as before"),
        ("{share:0}, {before latency:0}", "26%, 5,000 ms"),
        ("{timeouts|0: none|1: # fails|# fail}", "1 fails"),
        ("{before timeouts|<3: few|all #}", "all 11"),
        (
            "{state|open: open: {timeouts|1: once|#}|shut}",
            "open: once",
        ),
        ("server{timeouts|1:|s} #1 | 2", "server #1 | 2"),
    ] {
        assert_eq!(filled(template).unwrap(), expected);
    }
}

#[test]
fn a_mistake_is_named() {
    for (template, expected) in [
        ("{timeouts", "braces"),
        ("timeouts}", "braces"),
        ("{timeouts|0: none|#", "braces"),
        ("{}", "not a placeholder"),
        ("{was timeouts}", "not a placeholder"),
        ("{share:x}", "not a placeholder"),
        ("{instead of share|#}", "not a placeholder"),
        ("{timeouts|none|#}", "needs a condition"),
        ("{timeouts|0: none}", "needs a condition"),
        ("{pane/timeout}", "no figure \"pane/timeout\""),
        (&"{timeouts|".repeat(10_000), "nested"),
    ] {
        let message = filled(template).unwrap_err().to_string();
        assert!(message.contains(expected), "{template}: {message}");
    }
}

proptest! {
    #[test]
    fn any_text_is_refused_or_loses_its_braces(
        text in "(\\{|\\}|\\||#|:|<|1|é| |before |instead of |timeouts|state){0,14}"
    ) {
        if let Ok(words) = filled(&text) {
            prop_assert!(!words.contains(['{', '}']), "{words}");
        }
    }
}

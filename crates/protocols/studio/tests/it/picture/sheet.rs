//! The exported picture stands alone.

use faultline_runtime::testing::number;
use faultline_studio::picture::Sheet;
use faultline_view::legibility;
use faultline_view::theme::Theme;

use super::graphs::graph;
use super::{edited, has_text, play, variant};

#[test]
fn the_sheet_has_the_title_faults_settings_and_results() {
    let design = variant("starter", "A.replicate_every=1s Shop.A.timeout=250ms");
    let lab = play(
        &design,
        "1700ms crash A1; 4s slow-part Shop 2; 9s restart A1",
        "5s",
    );
    let sheet = Sheet::of(&[("", &lab)]);
    for expected in [
        &design.title,
        "At 1.7",
        "s: A1 crashes.",
        "Shop becomes 2 times slower.",
        "Timeout: 250 ms",
        "Replication: asynchronous",
        "Replicate every: 1 s",
    ] {
        assert!(
            has_text(&sheet.list, expected),
            "{expected}: {:?}",
            sheet.list.texts()
        );
    }
    assert!(!has_text(&sheet.list, "restart") && !has_text(&sheet.list, "Skew"));
    let lost = number(&lab, "lost_writes").to_string();
    assert!(
        lost != "0"
            && sheet
                .list
                .texts()
                .windows(2)
                .any(|pair| pair == ["Lost writes", &lost])
    );
}

#[test]
fn the_sheet_grows_to_keep_any_designs_legible() {
    for seed in faultline_testing::seeds(3, 60) {
        let mut other = edited(seed);
        other.title = format!("<b>{}", "W".repeat(56));
        let [large, other] = [graph(seed, 30, 8), other].map(|design| play(&design, "", "1s"));
        let sheet = Sheet::of(&[("Before", &large), ("After", &other)]);
        assert_eq!(
            legibility::faults(&sheet.list, sheet.size),
            [""; 0],
            "seed {seed}"
        );
        assert!(sheet.svg(&Theme::DARK).contains("After: &lt;b&gt;"));
    }
}

//! The table of drills in *Test my design*. Each drill is a run with a fault, and its row shows how
//! the requests fared.

use faultline_page::studio::StudioMessage;
use faultline_page::studio::test::Test;
use faultline_systems::text::{capitalised, grouped};

use super::screen::StudioView;
use crate::app::el::{El, button_of, el};

impl StudioView<'_> {
    pub fn drills(&self) -> El {
        let drills = self.studio.test().map(Test::drills).unwrap_or_default();
        let has_orphans = drills.iter().any(|drill| drill.orphaned_charges > 0);
        let mut head = el("tr");
        let titles = [
            "Fault",
            "On time overall",
            "On time at the end",
            "Failed but charged",
        ];
        for &title in &titles[..3 + usize::from(has_orphans)] {
            head = head.child(el("th").set("scope", "col").text(title));
        }
        let mut body = el("tbody");
        for (index, drill) in drills.iter().enumerate() {
            let show = button_of("why", capitalised(&drill.condition))
                .on_click(self.sender.sends(StudioMessage::ShowDrill(index)));
            let [overall, last] = drill.shares();
            let orphans = drill.orphaned_charges;
            let row = el("tr")
                .child(el("th").set("scope", "row").child(show))
                .child(figure(overall))
                .child(figure(last))
                .child_some(has_orphans.then(|| figure((grouped(orphans), orphans > 0))));
            body = body.child(row);
        }
        let caption = "What became of the requests once each fault had struck, and in the drill\u{2019}s last 2\u{a0}s. Choose a fault to see its run.";
        el("table")
            .child(el("caption").text(caption))
            .child(el("thead").child(head))
            .child(body)
    }
}

fn figure((text, is_bad): (String, bool)) -> El {
    el("td").child(el(if is_bad { "strong" } else { "span" }).text(text))
}

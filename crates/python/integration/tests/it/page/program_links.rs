//! Links to runs of a learner's program.

use faultline_page::intent::Intent;

use crate::support::Tab;

fn final_score(tab: &mut Tab) -> String {
    tab.press("End").rest().metric("run", "score")
}

#[test]
fn a_data_centres_link_proves_its_score_on_another_device() {
    let program = "db = Database(); w = Worker(db); sim = Simulation(w); sim.run(22)";
    let mut author = Tab::open("#/20-one-server");
    let score = final_score(author.send(Intent::Code(program.to_owned())).rest());
    assert_ne!(score, "0");

    let mut reader = Tab::open(&author.address);
    assert_eq!(reader.session().code(), program);
    assert_eq!(final_score(&mut reader), score);
}

#[test]
fn a_link_shows_its_program_before_the_lesson_would() {
    let mut author = Tab::open("#/20-one-server");
    assert!(!author.state.reveals_editor());
    let program = "sim = Simulation(Worker(Database())); sim.run(22)";
    author.send(Intent::Code(program.to_owned())).rest();
    assert!(Tab::open(&author.address).state.reveals_editor());
}

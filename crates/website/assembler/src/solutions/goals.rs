//! Removes the solutions from a course's goals. The page then offers no *Show me* button for them.

use faultline_lesson::Course;

use super::Withheld;

/// The files that replace those with the course's goals, by name.
pub fn goal_files(course: &Course, withheld: &mut Withheld) -> Vec<(String, Vec<u8>)> {
    let mut files = Vec::new();
    for lesson in &course.lessons {
        if !withheld.slugs.contains(&lesson.slug) {
            continue;
        }
        let mut goals = lesson.goals.to_vec();
        for goal in &mut goals {
            // The hints that are made for a puzzle quote its solution's commands.
            for command in std::mem::take(&mut goal.solution) {
                let quoted = format!("\u{201c}{command}\u{201d}");
                goal.hints.retain(|hint| !hint.contains(&quoted));
            }
            if withheld.originals.contains_key(&goal.start.code) {
                withheld.warnings.push(format!(
                    "{}: goal {:?} needs a program that is withheld, so it may be unsolvable",
                    lesson.slug, goal.id
                ));
            }
        }
        if !goals.is_empty() {
            let bytes = postcard::to_vec(&goals).expect("goals are plain data");
            files.push((format!("{}.goals.bin", lesson.slug), bytes));
        }
    }
    files
}

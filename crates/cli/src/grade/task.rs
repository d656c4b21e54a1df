//! The homework task: the arguments that `grade` and `autograder` share.

use faultline_lesson::goals::Goal;
use faultline_lesson::{Course, Lesson};

use crate::course::LessonsFolder;
use crate::failure::{Failure, say};
use crate::secret;

#[derive(clap::Args)]
pub struct Task {
    /// The lesson; see `faultline list`.
    pub lesson: String,
    /// The exercise or goal to grade; defaults to the lesson's last exercise.
    #[arg(long, value_name = "ID")]
    pub step: Option<String>,
    /// The goals to grade, separated by commas; in a lesson without exercises, defaults to all.
    #[arg(
        long,
        value_name = "ID",
        value_delimiter = ',',
        conflicts_with = "step"
    )]
    pub goal: Vec<String>,
    /// Selects an exercise's runs. 0 gives those of the web app, and any other number adds as many
    /// unseen ones. `random` draws a secret number, and prints it on standard error for a regrade.
    #[arg(long, value_name = "NUMBER", default_value_t = 0, value_parser = seed)]
    pub seed: u32,
    /// The points for full marks; defaults to 100.
    #[arg(long, value_name = "NUMBER", value_parser = points)]
    pub points: Option<f64>,
    /// The address of your course's site, which is put in front of the replay links.
    #[arg(
        long,
        value_name = "URL",
        default_value = "",
        hide_default_value = true
    )]
    pub site: String,
    #[command(flatten)]
    pub lessons: LessonsFolder,
}

impl Task {
    /// The course. `site --include` publishes lessons that the folder does not list, so the lesson
    /// may also be a built-in one.
    pub fn course(&self) -> Result<Course, Failure> {
        let slug = &self.lesson;
        let (mut compiled, mut sources) = self.lessons.outline_with(&[slug])?;
        if compiled.course.lesson(slug).is_none()
            && sources.include(slug).is_ok()
            && sources.is_included(slug)
            && let Ok(extended) = sources.compile()
        {
            say(&format!(
                "note: the lessons folder has no {slug}, so the built-in lesson is used"
            ));
            compiled = extended;
        }
        Ok(compiled.course)
    }

    pub fn max_points(&self) -> f64 {
        self.points.unwrap_or(100.0)
    }

    /// The goals that are to be solved; none if an exercise is to be graded.
    pub fn required_goals(&self, lesson: &Lesson) -> Result<Vec<Goal>, Failure> {
        let all = &*lesson.goals;
        let has_only_goals = !all.is_empty() && lesson.steps.iter().all(|step| !step.by_code);
        let ids = match &self.step {
            Some(id) if has_only_goals || all.iter().any(|goal| goal.id == *id) => {
                self.step.as_slice()
            }
            None if has_only_goals && self.goal.is_empty() => return Ok(all.to_vec()),
            _ => &self.goal,
        };
        for id in ids {
            crate::goal::goal_named(all, id)?;
        }
        Ok(all
            .iter()
            .filter(|goal| ids.contains(&goal.id))
            .cloned()
            .collect())
    }
}

fn seed(text: &str) -> Result<u32, String> {
    if text != "random" {
        let expected = format!("expected `random`, or a number from 0 to {}", u32::MAX);
        return text.parse().map_err(|_| expected);
    }
    let seed = (secret::seed().map_err(|why| why.to_string())? as u32).max(1);
    say(&format!(
        "The seed is {seed}. Keep it secret, and use --seed {seed} to repeat these runs."
    ));
    Ok(seed)
}

fn points(text: &str) -> Result<f64, &'static str> {
    let points = text
        .parse()
        .ok()
        .filter(|value| (0.01..=1e6).contains(value));
    points.ok_or("expected a number from 0.01 to 1000000")
}

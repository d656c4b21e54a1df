//! Writes the files of a converted lesson.

use faultline_lesson::parser::prose::MAX_EVENT;
use faultline_lesson::parser::rules::{MAX_BUTTON, MAX_FAILURES};
use faultline_lesson::parser::write::{field, literal, run_table};
use faultline_lesson::{MAX_OPTION, MAX_SENTENCE, MAX_TITLE};
use faultline_run::Action;
use pulldown_cmark::{Event, Parser, TagEnd};
use toml::{Table, Value};

use super::plan::{self, Plan};
use super::{Migrated, old};

pub(super) fn lesson(lesson: &old::Lesson, plan: &Plan) -> Migrated {
    let mut writer = Writer {
        out: Migrated::default(),
        ids: lesson.prose.steps.keys().cloned().collect(),
        heading: lesson.manifest.short_title.clone(),
        explanation: String::new(),
        shortened: Vec::new(),
    };
    writer.opening(lesson, plan);
    for (old, step) in lesson.manifest.steps.iter().zip(&plan.steps) {
        writer.step(old, step, &lesson.prose.steps[&old.id]);
    }
    writer.ending(lesson);
    writer.failures(plan);
    writer.out
}

struct Writer {
    out: Migrated,
    /// The step ids in use.
    ids: Vec<String>,
    /// The next step's heading, and its explanation of the step before.
    heading: String,
    explanation: String,
    /// The names of the fields that have been shortened and not yet reported.
    shortened: Vec<&'static str>,
}

impl Writer {
    fn opening(&mut self, lesson: &old::Lesson, plan: &Plan) {
        let old = &lesson.manifest;
        let title = self.fit("title", &old.title, MAX_TITLE);
        self.report_shortened("the lesson");
        let manifest = &mut self.out.manifest;
        manifest.extend(lesson.comments.iter().map(|line| format!("{line}\n")));
        manifest.extend([
            field("track", &*old.track),
            field("title", title),
            field("promise", &*old.promise),
            field("teaches", vec![&*old.short_title]),
            field("minutes", old.minutes),
            field("system", &*old.system),
            field("controls", old.controls.clone()),
        ]);
        manifest.extend(old.duration.clone().map(|time| field("duration", time)));
        manifest.extend(old.speed.map(|speed| field("speed", speed)));
        manifest.extend(old.code.clone().map(|code| field("code", code)));
        manifest.push_str(&run_table("opening", &plan.opening));
        self.paragraph(&lesson.prose.intro);
    }

    fn step(&mut self, old: &old::Step, step: &plan::Step, [before, after]: &[String; 2]) {
        for (index, action) in step.actions.iter().enumerate() {
            let is_first = index == 0;
            let is_last = index + 1 == step.actions.len();
            let by_code = old.by_code && is_last;
            let question = old.predict.as_ref().filter(|_| is_first && !by_code);
            let id = if is_first {
                old.id.clone()
            } else {
                self.unused_id(&old.id)
            };
            let narration = match question {
                Some(question) => self.fit_question(&question.question),
                None if is_first || by_code => self.fit_sentences(before, &action.label),
                None => format!("Next: {}", action.label),
            };
            self.begin_step(&id, &narration);
            if is_first {
                self.full_text(old, before);
            }
            let choice = match question {
                Some(question) => self.options(question),
                None => field("button", self.fit("button", &action.label, MAX_BUTTON)),
            };
            self.out.manifest += &choice;
            if by_code {
                self.out.manifest += &field("by_code", true);
            }
            if is_last {
                self.out.manifest += &checks(old, step);
            }
            self.out.manifest += &action_fields("steps", action);
            self.heading = format!("After “{}”", action.label);
            self.report_shortened(&format!("step {id:?}"));
        }
        self.explanation = match &old.predict {
            Some(question) => format!(
                "{}\n\n*Answer:* {}. {}",
                after.trim_end(),
                literal(&question.answer),
                literal(&question.because)
            ),
            None => after.clone(),
        };
        let changes = [
            (
                step.is_merged,
                "its buttons were merged into one, to stay within the step limit",
            ),
            (
                step.actions.len() > 1,
                "each of its buttons is now a step; write their narration",
            ),
            (
                old.by_code && old.predict.is_some() && step.actions.len() == 1,
                "a coding step has no choices, so its question is now plain text",
            ),
        ];
        for (_, change) in changes.iter().filter(|(applies, _)| *applies) {
            self.out
                .attention
                .push(format!("step {:?}: {change}", old.id));
        }
    }

    fn begin_step(&mut self, id: &str, narration: &str) {
        self.out.manifest += &format!("\n[[steps]]\n{}", field("id", id));
        let heading = self.fit("heading", &self.heading.clone(), MAX_EVENT);
        self.paragraph(&format!("## {} {{#{id}}}", literal(&heading)));
        self.paragraph(&literal(narration));
        let explanation = std::mem::take(&mut self.explanation);
        self.paragraph(&explanation);
    }

    /// Everything that an old step showed before it was done, unabridged.
    fn full_text(&mut self, old: &old::Step, instructions: &str) {
        self.paragraph(instructions);
        if let Some(question) = &old.predict {
            self.paragraph(&format!("*Question:* {}", literal(&question.question)));
            let options = question
                .options
                .iter()
                .map(|option| format!("- {}\n", literal(option)));
            self.paragraph(&options.collect::<String>());
        }
        let labels: Vec<_> = old
            .actions
            .iter()
            .map(|action| literal(&action.label))
            .collect();
        if !labels.is_empty() {
            self.paragraph(&format!("*Actions:* {}", labels.join("; ")));
        }
    }

    fn options(&mut self, question: &old::Question) -> String {
        let mut options = Vec::new();
        for (number, option) in (1..).zip(&question.options) {
            let mut short = self.fit("options", option, MAX_OPTION);
            if options.contains(&short) {
                short = self.fit("options", &format!("{number}: {option}"), MAX_OPTION);
            }
            options.push(short);
        }
        let answer_index = question
            .options
            .iter()
            .position(|option| *option == question.answer);
        let answer = answer_index
            .map_or(&question.answer, |index| &options[index])
            .clone();
        field("options", options) + &field("answer", answer)
    }

    fn ending(&mut self, lesson: &old::Lesson) {
        let id = self.unused_id("end");
        let narration =
            self.fit_sentences(&self.explanation.clone(), "That is the end of the lesson.");
        self.begin_step(&id, &narration);
        self.report_shortened(&format!("step {id:?}"));
        self.paragraph(&lesson.prose.ending);
        if !lesson.prose.has_notes {
            self.paragraph("## Notes");
        }
        let old = &lesson.manifest;
        self.paragraph(&literal(&format!("{}: {}", old.kicker, old.title)));
    }

    fn failures(&mut self, plan: &Plan) {
        let mut failures: Vec<_> = plan.failures.iter().collect();
        for action in plan.steps.iter().flat_map(|step| &step.alternatives) {
            let outcome = if failures.len() < MAX_FAILURES {
                failures.push(action);
                "is now among the failures"
            } else {
                let fields = field("button", &*action.label) + &action_fields("failures", action);
                self.out.manifest += &format!(
                    "\n# [[failures]]\n# {}\n",
                    fields.trim_end().replace('\n', "\n# ")
                );
                "is commented out, because the list of failures is full"
            };
            self.out.attention.push(format!(
                "the alternative button {:?} {outcome}",
                action.label
            ));
        }
        for action in failures {
            self.out.manifest.extend([
                "\n[[failures]]\n".to_owned(),
                field("button", &*action.label),
                action_fields("failures", action),
            ]);
        }
    }

    fn paragraph(&mut self, markdown: &str) {
        let markdown = markdown.trim_start_matches('\n').trim_end();
        if !markdown.is_empty() {
            let gap = if self.out.prose.is_empty() { "" } else { "\n" };
            self.out.prose += &format!("{gap}{markdown}\n");
        }
    }

    fn unused_id(&mut self, stem: &str) -> String {
        let mut id = stem.to_owned();
        let mut number = 1;
        while self.ids.contains(&id) {
            number += 1;
            // An id has at most 40 characters.
            id = format!("{stem:.37}-{number}");
        }
        self.ids.push(id.clone());
        id
    }

    /// Cuts a text that is too long after a whole word.
    fn fit(&mut self, field_name: &'static str, text: &str, limit: usize) -> String {
        if text.chars().count() <= limit {
            return text.to_owned();
        }
        self.shortened.push(field_name);
        let start: String = text.chars().take(limit - 1).collect();
        let words = start.rsplit_once(' ').map_or(&*start, |(words, _)| words);
        format!("{}…", words.trim_end_matches([',', ':', ';', '.', ' ']))
    }

    /// Drops sentences from the start, since the question proper comes last.
    fn fit_question(&mut self, mut text: &str) -> String {
        while text.chars().count() > MAX_SENTENCE
            && let Some((_, rest)) = text.split_once(". ")
        {
            self.shortened.push("question");
            text = rest;
        }
        self.fit("question", text, MAX_SENTENCE)
    }

    /// The first sentences of some Markdown. They are plain text, because bold words in a narration
    /// must be on the stage.
    fn fit_sentences(&mut self, markdown: &str, fallback: &str) -> String {
        let mut text = String::new();
        for event in Parser::new(markdown) {
            match event {
                Event::Text(part) | Event::Code(part) => {
                    text += &part.replace(char::is_control, " ")
                }
                Event::SoftBreak | Event::HardBreak => text.push(' '),
                Event::End(TagEnd::Paragraph | TagEnd::Item | TagEnd::Heading(_)) => break,
                _ => {}
            }
        }
        while text.chars().count() > MAX_SENTENCE
            && let Some(end) = text.rfind(". ")
        {
            self.shortened.push("narration");
            text.truncate(end + 1);
        }
        let text = Some(text.trim()).filter(|text| !text.is_empty());
        self.fit("narration", text.unwrap_or(fallback), MAX_SENTENCE)
    }

    fn report_shortened(&mut self, location: &str) {
        self.shortened.dedup();
        if !self.shortened.is_empty() {
            let parts = std::mem::take(&mut self.shortened).join(" and ");
            self.out
                .attention
                .push(format!("{location}: shortened its {parts}"));
        }
    }
}

fn checks(old: &old::Step, step: &plan::Step) -> String {
    let mut lines = String::new();
    for (index, mut check) in old.checks.iter().cloned().enumerate() {
        // An earlier button of the same step may have changed whether the check already holds.
        if step.actions.len() > 1
            && let Some(holds) = step.already.get(index)
        {
            check.insert("already".to_owned(), (*holds).into());
        }
        lines += &format!("  {},\n", Value::from(check));
    }
    format!("checks = [\n{lines}]\n")
}

/// The `do` of an entry in the list `parent`.
fn action_fields(parent: &str, action: &Action) -> String {
    let mut fields = String::new();
    if !action.set.is_empty() {
        let set = action
            .set
            .iter()
            .cloned()
            .map(|(name, value)| (name, value.into()));
        fields += &field("do.set", set.collect::<Table>());
    }
    fields.extend([
        field("do.code", &*action.code),
        field("do.from", &*action.from),
        field("do.commands", action.commands.clone()),
        field("do.play", &*action.play),
    ]);
    if let Some(run) = &action.run {
        fields += &run_table(&format!("{parent}.do.run"), run);
    }
    fields
}

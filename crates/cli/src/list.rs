//! `faultline list`: lists the lessons and systems.

use std::io::Write;
use std::process::ExitCode;

use faultline_lesson::Lesson;
use faultline_systems::text::listed;
use faultline_systems::{
    COMMON_COMMANDS, CommandSpec, MetricSpec, ParamKind, ParamSpec, SystemInfo, Value, Values,
};
use serde::Serialize;

use crate::course::LessonsFolder;
use crate::design::DesignFile;
use crate::failure::Failure;
use crate::output::{Plain, json, table};

/// List the lessons and systems, with their parameters, commands and metrics.
///
/// Each parameter is shown with its allowed values, default and unit. Lessons are read from the
/// nearest `lessons` folder in or above the current directory. If there is none, the built-in
/// course is listed.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// Show only this system.
    system: Option<String>,
    #[command(flatten)]
    design: DesignFile,
    /// The output format.
    #[arg(long, value_enum, default_value_t = Plain::Text)]
    format: Plain,
    #[command(flatten)]
    lessons: LessonsFolder,
}

const EXAMPLES: &str = "\
Examples:
  faultline list
  faultline list sharding
  faultline list sharding --format json
  faultline list studio --design shop.toml";

/// The whole listing, as JSON shows it.
#[derive(Serialize)]
struct Listing<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    lessons: Option<Vec<LessonEntry<'a>>>,
    systems: Vec<SystemEntry>,
    /// The commands that every system knows.
    common_commands: &'static [CommandSpec],
}

#[derive(Serialize)]
struct LessonEntry<'a> {
    slug: &'a str,
    title: &'a str,
    subtitle: &'a str,
    track: &'a str,
    requires: &'a [String],
    promise: &'a str,
    minutes: u32,
    system: &'a str,
}

#[derive(Serialize)]
struct SystemEntry {
    name: &'static str,
    title: &'static str,
    summary: &'static str,
    duration_ms: serde_json::Number,
    params: Vec<ParamEntry>,
    commands: &'static [CommandSpec],
    metrics: &'static [MetricSpec],
}

#[derive(Serialize)]
struct ParamEntry {
    name: &'static str,
    label: &'static str,
    help: &'static str,
    unit: &'static str,
    #[serde(flatten)]
    range: Range,
    default: Value,
}

/// A parameter's allowed values.
#[derive(Serialize)]
#[serde(tag = "type", rename_all = "lowercase")]
enum Range {
    Choice { options: Vec<&'static str> },
    Int { min: i64, max: i64 },
    Float { min: f64, max: f64 },
    Span { min: String, max: String },
    Bool,
}

/// A system with its parameters' defaults, which for the studio come from a design.
type SystemDefaults = (&'static SystemInfo, Values);

pub fn command(args: &Args, out: &mut dyn Write) -> Result<ExitCode, Failure> {
    let (lessons, systems) = match &args.system {
        Some(name) => {
            let system = args.lessons.system(name)?;
            let values = system.values(&args.design.params(system.name)?);
            (None, vec![(system, values.map_err(Failure::refused)?)])
        }
        None => {
            args.design.params("")?;
            let course = args.lessons.outline_with(&[])?.0.course;
            let with_defaults =
                |system: &'static SystemInfo| (system, Values::defaults(system.params));
            let systems = course.systems().into_iter().map(with_defaults).collect();
            (Some(course.lessons), systems)
        }
    };
    match args.format {
        Plain::Json => json::line(&listing(lessons.as_deref(), &systems), out)?,
        Plain::Text => write_text(lessons.as_deref(), &systems, out)?,
    }
    Ok(ExitCode::SUCCESS)
}

fn listing<'a>(lessons: Option<&'a [Lesson]>, systems: &[SystemDefaults]) -> Listing<'a> {
    let lessons = lessons.map(|lessons| {
        lessons
            .iter()
            .map(|lesson| LessonEntry {
                slug: &lesson.slug,
                title: &lesson.title,
                subtitle: &lesson.subtitle,
                track: &lesson.track,
                requires: &lesson.requires,
                promise: &lesson.promise,
                minutes: lesson.minutes,
                system: &lesson.opening.system,
            })
            .collect()
    });
    let systems = systems
        .iter()
        .map(|(system, defaults)| SystemEntry {
            name: system.name,
            title: system.title,
            summary: system.summary,
            duration_ms: faultline_session::exports::millis(
                faultline_sim::Time::ZERO + system.duration,
            ),
            params: defaults.iter().map(param).collect(),
            commands: system.commands,
            metrics: system.metrics,
        })
        .collect();
    Listing {
        lessons,
        systems,
        common_commands: COMMON_COMMANDS,
    }
}

fn param((spec, default): (&ParamSpec, Value)) -> ParamEntry {
    let range = match spec.kind {
        ParamKind::Choice { options, .. } => Range::Choice {
            options: options.iter().map(|(name, _)| *name).collect(),
        },
        ParamKind::Int { min, max, .. } => Range::Int { min, max },
        ParamKind::Float { min, max, .. } => Range::Float { min, max },
        ParamKind::Span { min, max, .. } => Range::Span {
            min: min.to_string(),
            max: max.to_string(),
        },
        ParamKind::Bool { .. } => Range::Bool,
    };
    ParamEntry {
        name: spec.name,
        label: spec.label,
        help: spec.help,
        unit: spec.unit,
        range,
        default,
    }
}

fn write_text(
    lessons: Option<&[Lesson]>,
    systems: &[SystemDefaults],
    out: &mut dyn Write,
) -> Result<(), Failure> {
    if let Some(lessons) = lessons {
        writeln!(out, "Lessons")?;
        let rows: Vec<_> = lessons
            .iter()
            .map(|lesson| {
                let about = format!(
                    "{} ({}, {} min)",
                    lesson.title, lesson.opening.system, lesson.minutes
                );
                vec![lesson.slug.clone(), about]
            })
            .collect();
        table::write(&rows, "  ", &[], out)?;
        if lessons.is_empty() {
            writeln!(
                out,
                "  none: there is no lessons folder in or above this directory"
            )?;
        }
        writeln!(out)?;
    }
    for (system, defaults) in systems {
        writeln!(out, "{}: {}", system.name, system.title)?;
        writeln!(out, "  {}", system.summary)?;
        writeln!(
            out,
            "  A run lasts {} unless you set --until.",
            system.duration
        )?;
        write_section(
            "Parameters (--set name=value)",
            defaults.iter().map(param_row),
            out,
        )?;
        write_section(
            "Commands (--at time \"command\")",
            system.commands.iter().map(command_row),
            out,
        )?;
        let functions = system.code.as_ref().map_or(&[][..], |code| code.functions);
        write_section(
            "Functions that a program can define (--code FILE)",
            functions
                .iter()
                .map(|function| vec![function.usage.to_owned(), function.help.to_owned()]),
            out,
        )?;
        write_section("Metrics", system.metrics.iter().map(metric_row), out)?;
        write_section(
            "Checkers (tests.toml)",
            faultline_systems::checkers(system.name)
                .map(|checker| vec![checker.name.to_owned(), checker.help.to_owned()]),
            out,
        )?;
        writeln!(out)?;
    }
    writeln!(out, "Commands common to all systems")?;
    table::write(
        &COMMON_COMMANDS.iter().map(command_row).collect::<Vec<_>>(),
        "  ",
        &[],
        out,
    )?;
    Ok(())
}

fn write_section(
    title: &str,
    rows: impl Iterator<Item = Vec<String>>,
    out: &mut dyn Write,
) -> Result<(), Failure> {
    let rows: Vec<_> = rows.collect();
    if !rows.is_empty() {
        writeln!(out, "\n  {title}")?;
        table::write(&rows, "    ", &[], out)?;
    }
    Ok(())
}

/// A parameter's name, allowed values with their unit, default and help.
fn param_row((spec, default): (&ParamSpec, Value)) -> Vec<String> {
    let unit = if spec.unit.is_empty() {
        String::new()
    } else {
        format!(" {}", spec.unit)
    };
    let mut help = spec.help.to_owned();
    let range = match spec.kind {
        // Listing all the examples here would widen the column for every setting.
        ParamKind::Choice { .. } if spec.is_design => {
            help += &format!(
                " Use --design with a file or an example: {}.",
                listed(spec.kind.extremes(), "or")
            );
            "FILE|EXAMPLE".to_owned()
        }
        ParamKind::Choice { options, .. } => options
            .iter()
            .map(|(name, _)| *name)
            .collect::<Vec<_>>()
            .join("|"),
        ParamKind::Int { min, max, .. } => format!("{min}..{max}{unit}"),
        ParamKind::Float { min, max, .. } => format!("{min}..{max}{unit}"),
        ParamKind::Span { min, max, .. } => format!("{min}..{max}"),
        ParamKind::Bool { .. } => "on|off".to_owned(),
    };
    let default = format!("default {default}");
    vec![spec.name.to_owned(), range, default, help]
}

fn command_row(spec: &CommandSpec) -> Vec<String> {
    vec![spec.usage.to_owned(), spec.help.to_owned()]
}

fn metric_row(spec: &MetricSpec) -> Vec<String> {
    vec![
        spec.name.to_owned(),
        spec.unit.to_owned(),
        spec.help.to_owned(),
    ]
}

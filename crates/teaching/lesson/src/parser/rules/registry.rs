//! Checks of times, parameters and step checks against the system's registry entry.

use faultline_run::MAX_TIME_NS;
use faultline_run::error::listed;
use faultline_sim::{Span, Time};
use faultline_systems::design::{DESIGN, names_near};
use faultline_systems::{ParamKind, SystemInfo, Values};

use super::Rules;
use crate::Comparison;
use crate::parser::manifest::{ActionEntry, CheckEntry, RunEntry, Settings, Text, plain};

impl Rules<'_, '_> {
    /// Parses a time, and checks that it is within the lesson's duration.
    fn time(&mut self, name: &str, text: &Text, duration: Span) -> Option<Time> {
        let at: Time = text.get_ref().parse().ok()?;
        if at > Time::ZERO + duration {
            self.report(
                text,
                format!("{name} must not exceed the duration, {duration}"),
            );
            return None;
        }
        Some(at)
    }

    /// Checks the parts that depend on the system: times, parameters and checks.
    pub fn against_system(&mut self, info: &'static SystemInfo, liveness: &[String]) {
        let manifest = self.manifest;
        let duration = self.duration().unwrap_or(info.duration);
        for run in manifest.runs() {
            self.run_against(run, info, duration);
        }
        for names in [&manifest.controls, &manifest.workload] {
            for (index, name) in names.iter().enumerate() {
                self.control(name, &names[..index], info);
            }
        }
        for action in manifest.actions() {
            if let Some(from) = &action.from {
                self.time("from", from, duration);
            }
            if let Some(play) = &action.play {
                self.time("play", play, duration);
            }
        }
        let opening = with_design(&info.default_values(), &manifest.opening.params);
        for failure in &manifest.failures {
            self.check_action(&failure.action, &opening, info);
        }
        let mut current = opening;
        let mut results = Vec::new();
        for step in manifest.steps.get_ref() {
            current = self.check_action(&step.action, &current, info);
            results.push(current.clone());
        }
        let Ok(values) = info.values(&plain(&manifest.opening.params)) else {
            return;
        };
        let properties: Vec<&str> = (info.start)(&values, *manifest.opening.seed.get_ref())
            .properties()
            .iter()
            .map(|report| report.name)
            .chain(liveness.iter().map(String::as_str))
            .collect();
        let mut run = &manifest.opening;
        for (step, result) in manifest.steps.get_ref().iter().zip(&results) {
            run = step.action.run.as_ref().unwrap_or(run);
            for check in &step.checks {
                let pane = (run.panes.iter())
                    .find(|pane| check.pane.as_ref().is_none_or(|id| *id == pane.id));
                let pane_values = pane.map(|pane| with_design(result, &pane.set));
                self.check(
                    check,
                    info,
                    pane_values.as_ref().unwrap_or(result),
                    &properties,
                );
            }
        }
    }

    /// Checks what a button sets, and returns the parameters that exist once it has been pressed.
    fn check_action(&mut self, action: &ActionEntry, before: &Values, info: &SystemInfo) -> Values {
        let run_values =
            (action.run.as_ref()).map(|run| with_design(&info.default_values(), &run.params));
        self.settings(&action.set, run_values.as_ref().unwrap_or(before))
    }

    fn run_against(&mut self, run: &RunEntry, info: &'static SystemInfo, duration: Span) {
        if let Some(text) = &run.at {
            self.time("at", text, duration);
        }
        let mut before = Time::ZERO;
        for command in &run.timeline {
            let Some(at) = self.time("at", &command.at, duration) else {
                continue;
            };
            if at < before {
                let message = "commands must be in time order";
                self.report(&command.at, message.to_owned());
            }
            before = at;
        }
        let shared = self.settings(&run.params, &info.default_values());
        for pane in &run.panes {
            self.settings(&pane.set, &shared);
        }
    }

    /// The lesson's own duration, if it states a valid one.
    fn duration(&mut self) -> Option<Span> {
        let lead_in = [&self.manifest.lead_in, &self.manifest.lead_in_until];
        for text in lead_in.into_iter().flatten() {
            if let Err(error) = text.get_ref().parse::<Span>() {
                self.report(text, error.to_string());
            }
        }
        let text = self.manifest.duration.as_ref()?;
        match text.get_ref().parse::<Span>() {
            Ok(span) if span > Span::ZERO && span.as_nanos() <= MAX_TIME_NS => return Some(span),
            Ok(_) => {
                let max = Span::from_nanos(MAX_TIME_NS);
                self.report(
                    text,
                    format!("duration must be more than 0s and at most {max}"),
                );
            }
            Err(error) => self.report(text, error.to_string()),
        }
        None
    }

    /// Checks some settings, and returns the parameters that exist after them.
    fn settings(&mut self, settings: &Settings, before: &Values) -> Values {
        let base = with_design(before, settings);
        for (name, value) in settings {
            if let Err(error) = base.clone().set(name.get_ref(), &value.get_ref().0) {
                let known = base.get(name.get_ref()).is_some();
                let span = if known { value.span() } else { name.span() };
                self.diagnostics.add(self.source, span, error.to_string());
            }
        }
        base
    }

    fn control(&mut self, name: &Text, earlier: &[Text], info: &'static SystemInfo) {
        let given = name.get_ref();
        if !info.params.iter().any(|spec| spec.name == given) {
            let allowed = listed(info.params.iter().map(|spec| spec.name));
            self.report(
                name,
                format!("{given:?} is not a parameter; allowed: {allowed}"),
            );
        } else if earlier.iter().any(|other| other.get_ref() == given) {
            self.report(name, format!("the control {given:?} is listed twice"));
        }
    }

    fn check(
        &mut self,
        check: &CheckEntry,
        info: &'static SystemInfo,
        values: &Values,
        properties: &[&str],
    ) {
        if let Some(pane) = &check.pane {
            let panes = self.manifest.runs().flat_map(|run| &run.panes);
            let panes: Vec<&str> = panes.map(|pane| pane.id.get_ref().as_str()).collect();
            if !panes.contains(&pane.get_ref().as_str()) {
                let allowed = listed(panes.into_iter());
                self.report(pane, format!("there is no such pane; allowed: {allowed}"));
            }
        }
        let value = check.value.get_ref().0.as_str();
        let is_ordering = !matches!(check.is, Comparison::Equals | Comparison::Not);
        if is_ordering && !value.parse().is_ok_and(f64::is_finite) {
            self.report(
                &check.value,
                format!("{value:?} is not a number; strings can only be compared for equality"),
            );
        }
        let metric = check.metric.get_ref().as_str();
        if let Some(name) = metric.strip_prefix("property.") {
            if !properties.contains(&name) {
                let allowed = listed(properties.iter().copied());
                self.report(
                    &check.metric,
                    format!("no property {name:?}; allowed: {allowed}"),
                );
            }
            if is_ordering || !["open", "held", "violated"].contains(&value) {
                let message = "a property can only be compared for equality with \"open\", \"held\" or \
                     \"violated\"";
                self.report(&check.value, message);
            }
        } else if let Some(name) = metric.strip_prefix("param.") {
            match values.specs().iter().find(|spec| spec.name == name) {
                None => {
                    let allowed = if info.takes_design() {
                        names_near(values.specs(), name)
                    } else {
                        listed(info.params.iter().map(|spec| spec.name))
                    };
                    self.report(
                        &check.metric,
                        format!("no parameter {name:?}; allowed: {allowed}"),
                    );
                }
                Some(spec) if !is_ordering && spec.kind.read(value).is_none() => {
                    let error = spec.parse(value).err().map(|e| e.to_string());
                    self.report(&check.value, error.unwrap_or_default());
                }
                Some(spec) if is_ordering && !is_number(&spec.kind) => {
                    self.report(&check.metric, format!("{name} is not a number"));
                }
                Some(_) => {}
            }
        } else if !info.metrics.iter().any(|spec| spec.describes(metric)) {
            let allowed = listed(info.metrics.iter().map(|spec| spec.name));
            let message = format!(
                "{} has no metric {metric:?}; allowed: {allowed}, property.<name>, param.<name>",
                info.name
            );
            self.report(&check.metric, message);
        }
    }
}

/// The values with the design replaced, if these settings name another one. The design determines
/// which parameters exist.
fn with_design(before: &Values, settings: &Settings) -> Values {
    let mut values = before.clone();
    match settings
        .get(DESIGN)
        .map(|design| values.set(DESIGN, &design.get_ref().0))
    {
        Some(Err(_)) => before.clone(),
        _ => values,
    }
}

fn is_number(kind: &ParamKind) -> bool {
    matches!(kind, ParamKind::Int { .. } | ParamKind::Float { .. })
}

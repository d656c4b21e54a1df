//! Converts between a design and the parameters of a run.

use std::cell::RefCell;
use std::collections::{BTreeSet, VecDeque};
use std::iter::once;
use std::rc::Rc;
use std::sync::{Arc, Mutex, PoisonError};

use faultline_runtime::design::{self, CUSTOM, DESIGN, DesignParams};
use faultline_runtime::{ParamError, ParamSpec, Value, Values};

use crate::design::{Design, DesignError, EXAMPLES, Parameter, example};

/// How many parsed designs are cached: enough for the panes, and for a few steps of undo.
const PARSE_CACHE_SIZE: usize = 8;

const OPTIONS: [(&str, &str); EXAMPLES.len()] = {
    let mut options = [("", ""); EXAMPLES.len()];
    let mut index = 0;
    while index < options.len() {
        options[index] = (EXAMPLES[index].name, EXAMPLES[index].name);
        index += 1;
    }
    options
};

pub(super) const SPEC: ParamSpec = design::spec(&OPTIONS);

/// The design that a run's parameters describe, with their overrides applied.
///
/// # Panics
///
/// If the values belong to another system, or were set one at a time so that the design is invalid.
pub fn design_of(values: &Values) -> Design {
    design_with_overrides(values).expect("`SystemInfo::values` has checked the design")
}

/// Adds the design to values that only name an example.
pub(super) fn with_design(values: &Values) -> Values {
    match values.design() {
        Some(_) => values.clone(),
        None => Values::of_design(read(values.choice(DESIGN)).expect("every example is valid")),
    }
}

fn design_with_overrides(values: &Values) -> Result<Design, ParamError> {
    let source = values
        .design()
        .map_or(values.choice(DESIGN), |design| &design.text);
    let parsed = parse(source)?;
    let mut overrides = values.overrides();
    overrides.retain(|(name, _)| name != DESIGN);
    if overrides.is_empty() {
        Ok(parsed.design.clone())
    } else {
        parsed
            .design
            .with_parameters(&overrides)
            .map_err(to_param_error)
    }
}

fn relevant(values: &Values) -> Vec<&'static str> {
    let settings = values.specs()[1..]
        .iter()
        .zip(design_of(values).parameters());
    let relevant = settings.filter(|(_, setting)| setting.is_relevant);
    relevant.map(|(spec, _)| spec.name).collect()
}

fn read(source: &str) -> Result<Arc<DesignParams>, ParamError> {
    Ok(Arc::clone(&parse(source)?.params))
}

fn to_param_error(error: DesignError) -> ParamError {
    // The code that displays a parameter's error adds the full stop.
    ParamError::Design(error.to_string().trim_end_matches('.').to_owned())
}

struct Parsed {
    design: Design,
    params: Arc<DesignParams>,
}

/// Parses a design, given an example's name or a file's text. The result is cached, because a
/// session asks for the same design many times.
fn parse(source: &str) -> Result<Rc<Parsed>, ParamError> {
    thread_local! {
        static RECENT: RefCell<VecDeque<Rc<Parsed>>> = const { RefCell::new(VecDeque::new()) };
    }
    if !source.is_empty() && !source.contains(['=', '\n']) {
        // The source cannot be a file's text, so parse it as an example's name, for an error that
        // lists the examples.
        SPEC.parse(source)?;
    }
    let text = example(source.trim()).map_or(source, |example| example.text);
    RECENT.with_borrow_mut(|recent| {
        if let Some(known) = recent.iter().find(|parsed| parsed.params.text == text) {
            return Ok(Rc::clone(known));
        }
        let design = Design::parse(text).map_err(to_param_error)?;
        let params = Arc::new(params_of(&design));
        let parsed = Rc::new(Parsed { design, params });
        recent.push_front(Rc::clone(&parsed));
        recent.truncate(PARSE_CACHE_SIZE);
        Ok(parsed)
    })
}

fn params_of(design: &Design) -> DesignParams {
    let text = design.to_toml();
    let settings = design.parameters();
    let example = EXAMPLES
        .iter()
        .find(|example| example.text.lines().eq(text.lines()));
    let name = Value::Choice(example.map_or(CUSTOM, |example| example.name));
    DesignParams {
        text,
        specs: specs_of(design, &settings),
        values: once(name)
            .chain(settings.iter().map(|setting| setting.value))
            .collect(),
        reader: read,
        check: |values| design_with_overrides(values).map(drop),
        relevant,
    }
}

/// The parameter specs for a design. They must be `'static`, so each distinct table is leaked once.
/// They hold none of the design's values, so changing a setting leaks nothing, and a new
/// arrangement of parts leaks about 2 KB for each part.
fn specs_of(design: &Design, settings: &[Parameter]) -> &'static [ParamSpec] {
    static TABLES: Mutex<Vec<&[ParamSpec]>> = Mutex::new(Vec::new());
    let spec = |setting: &Parameter| ParamSpec {
        name: intern(&setting.name),
        label: intern(&format!(
            "{} · {}",
            design.label(setting.item),
            setting.spec.label
        )),
        ..*setting.spec
    };
    let specs: Vec<_> = once(SPEC).chain(settings.iter().map(spec)).collect();
    let mut tables = TABLES.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(known) = tables.iter().copied().rfind(|known| *known == specs) {
        return known;
    }
    let specs = &*specs.leak();
    tables.push(specs);
    specs
}

fn intern(text: &str) -> &'static str {
    static TEXTS: Mutex<BTreeSet<&str>> = Mutex::new(BTreeSet::new());
    let mut texts = TEXTS.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(known) = texts.get(text).copied() {
        return known;
    }
    let text = &*text.to_owned().leak();
    texts.insert(text);
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::INFO;

    #[test]
    fn an_example_is_the_same_by_name_and_as_text() {
        for example in EXAMPLES {
            let named = INFO.values(&[(DESIGN, example.name)]).unwrap();
            assert_eq!(named.choice(DESIGN), example.name);
            let saved_on_windows = named.design().unwrap().text.replace('\n', "\r\n");
            assert_eq!(INFO.values(&[(DESIGN, saved_on_windows)]).unwrap(), named);
            assert_eq!(design_of(&named), example.design());
        }
    }

    #[test]
    fn a_parameter_overrides_its_setting_in_either_order() {
        let given = [("B.replicas", "3"), (DESIGN, "shop")];
        let values = INFO.values(&given).unwrap();
        let shop = example("shop").unwrap().design();
        assert_eq!(
            design_of(&values),
            shop.with_parameters(&given[..1]).unwrap()
        );
        assert_eq!(INFO.values(&values.differences()).unwrap(), values);
    }

    #[test]
    fn overrides_are_checked_together() {
        let given = [("Customers.payments", "100"), ("Customers.writes", "0")];
        assert!(INFO.values(&given).is_ok());
        let error = INFO.values(&given[..1]).unwrap_err().to_string();
        assert!(error.starts_with("design: Customers "), "{error}");
    }

    #[test]
    fn changing_a_setting_leaks_no_specs() {
        let first = INFO.default_values();
        for rate in 1..50 {
            let edited = design_of(&first).with_parameters(&[("Customers.rate", rate.to_string())]);
            let values = INFO.values(&[(DESIGN, edited.unwrap().to_toml())]).unwrap();
            assert!(std::ptr::eq(values.specs(), first.specs()));
            assert_eq!(values.int("Customers.rate"), rate);
            assert_eq!(values.choice(DESIGN), CUSTOM);
        }
    }
}

//! Settings by name: from a file, from the inspector, or as the parameters of a run.

use faultline_runtime::{ParamSpec, Value};

use crate::design::error::{Result, quoted, suggest_name};
use crate::design::settings::{Link, Site};
use crate::design::value::{self, BareTime};
use crate::design::{Design, DesignError, Item};

/// A setting under its name in a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Parameter {
    /// `A.replicas`, `Shop.A.timeout` for a connection, or `Site.zones`.
    pub name: String,
    /// The item that has the setting.
    pub item: Item,
    /// The setting's short name, label, help and range.
    pub spec: &'static ParamSpec,
    /// The setting's value in the design.
    pub value: Value,
    /// Whether it is a main setting, which the inspector never folds away.
    pub is_main: bool,
    /// Whether it has an effect, given the other settings.
    pub is_relevant: bool,
}

impl Design {
    /// Every setting of every part and connection, and then the site's.
    pub fn parameters(&self) -> Vec<Parameter> {
        let parameters_of = |item| {
            let id = self.id(item);
            self.values(item)
                .iter()
                .map(move |(spec, value)| Parameter {
                    name: format!("{id}.{}", spec.name),
                    item,
                    spec,
                    value,
                    is_main: self.is_main(item, spec.name),
                    is_relevant: self.is_relevant(item, spec.name),
                })
        };
        self.items_and_site().flat_map(parameters_of).collect()
    }

    /// The design with some parameters set from text. Only the result has to be valid.
    ///
    /// # Errors
    /// An unknown name, a value out of range, or a result that breaks a rule or a limit.
    pub fn with_parameters(
        &self,
        assignments: &[(impl AsRef<str>, impl AsRef<str>)],
    ) -> Result<Self> {
        let ids: Vec<_> = self.items().map(|item| self.id(item)).collect();
        let mut design = self.clone();
        for (name, text) in assignments {
            let name = name.as_ref().trim();
            let (owner, setting) = name.rsplit_once('.').unwrap_or(("", name));
            // A part may also be named Site, but no part has the site's settings, so this is
            // unambiguous.
            if self.site.get(setting).is_some()
                && (owner.is_empty() || owner.eq_ignore_ascii_case(&self.id(Item::Site)))
            {
                design.assign(Item::Site, setting, text.as_ref(), BareTime::Seconds)?;
                continue;
            }
            let found = self
                .items()
                .zip(&ids)
                .find(|(_, id)| id.eq_ignore_ascii_case(owner));
            let (item, _) = found.ok_or_else(|| self.unknown_parameter(name, setting))?;
            design.assign(item, setting, text.as_ref(), BareTime::Seconds)?;
        }
        design.validated()
    }

    fn unknown_parameter(&self, name: &str, setting: &str) -> DesignError {
        let all = self.parameters();
        let candidates = all
            .iter()
            .filter(|parameter| parameter.spec.name == setting);
        let candidates: Vec<_> = candidates
            .map(|parameter| parameter.name.as_str())
            .collect();
        let help = if candidates.is_empty() {
            "Use PART.SETTING, or FROM.TO.SETTING for a connection.".into()
        } else {
            suggest_name(name, &candidates)
        };
        DesignError::new(format!(
            "{} is not a parameter of this design. {help}",
            quoted(name)
        ))
    }

    /// Sets a value, without checking the design as a whole.
    pub(crate) fn assign(&mut self, item: Item, name: &str, text: &str, bare: BareTime) -> Result {
        let label = self.label(item);
        let values = self.values_mut(item);
        let Some(spec) = values.specs().iter().find(|spec| spec.name == name) else {
            let names: Vec<_> = values.specs().iter().map(|spec| spec.name).collect();
            let is_among = |specs: &[ParamSpec]| specs.iter().any(|spec| spec.name == name);
            let help = if is_among(Link::PARAMS) {
                "Set it on a connection instead.".into()
            } else if is_among(Site::PARAMS) {
                format!("Set it at the top of the file, or as Site.{name}.")
            } else {
                suggest_name(name, &names)
            };
            return Err(DesignError::new(format!(
                "{label} has no setting {}. {help}",
                quoted(name)
            )));
        };
        let value = value::read(spec, text, bare)
            .map_err(|why| DesignError::new(format!("{label}: {}", why.about(name))))?;
        values
            .set(name, &value.to_string())
            .map_err(|why| DesignError::new(why.to_string()))
    }
}

//! The schema of each response, and the meaning of its error code.

use std::fmt::{self, Display};
use std::rc::Rc;

use faultline_runtime::code::{Datum, Opaque};
use faultline_runtime::text::listed;

use super::Profile;
use super::finding::{Category, Finding};
use super::history::{History, Outcome};
use super::message::{Body, entries, int, items};
use super::settings::Settings;
use super::workload::{Workload, transactions};

pub const NO_SUCH_KEY: i64 = 20;
pub const PRECONDITION_FAILED: i64 = 22;
/// The error codes that promise that a request had no effect. After any other, it may have.
const DEFINITE_ERROR_CODES: [i64; 9] = [1, 10, 11, 12, 14, 20, 21, 22, 30];

/// A successful response's only field.
#[derive(Clone, Copy)]
pub struct Field {
    pub name: &'static str,
    /// A description of the values that pass `test`.
    pub expected: &'static str,
    pub test: fn(&Datum, &Settings) -> bool,
}

impl Field {
    pub const fn any(name: &'static str) -> Self {
        Self {
            name,
            expected: "",
            test: |_, _| true,
        }
    }

    pub const fn number(name: &'static str) -> Self {
        Self {
            name,
            expected: "a whole number",
            test: |value, _| int(value).is_some(),
        }
    }

    pub const fn list(name: &'static str) -> Self {
        Self {
            name,
            expected: "a list",
            test: is_list,
        }
    }
}

/// Whether a value counts as a list. For an external program null does too, because Go writes an
/// empty slice as null and Maelstrom accepts that.
pub fn is_list(value: &Datum, settings: &Settings) -> bool {
    matches!(value, Datum::List(_)) || settings.is_external && matches!(value, Datum::None)
}

/// The way in which a response breaks its schema. It is displayed in the words of the metric
/// `reason`, which scripts read, so those are fixed.
#[derive(Clone, Debug)]
pub enum Flaw {
    /// The response's type does not answer the request's.
    WrongType { request: String, response: String },
    /// The response lacks a field. `others` lists the fields that it has.
    MissingField { name: &'static str, others: String },
    /// The field `messages` has this value.
    NotAList(Datum),
    /// A response of this type has this value in place of a whole number.
    NotANumber { response: String, value: Datum },
    /// Any flaw with only one wording.
    Other(String),
}

impl Flaw {
    /// A clearer wording, for the stage. A fixed phrase such as "is a whole number, not" states
    /// what should have happened, but reads as if it had.
    pub fn explanation(&self) -> String {
        match self {
            Self::WrongType { request, response } => {
                format!("{request} must be answered with the type {request}_ok, not {response}")
            }
            Self::MissingField { name, others } => format!("it {}", lacks(name, others)),
            Self::NotAList(value) => format!("the field messages must be a list, but is {value}"),
            Self::NotANumber { response, value } => {
                format!("a value of {response} must be a whole number, but is {value}")
            }
            Self::Other(text) => text.clone(),
        }
    }
}

impl Display for Flaw {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::WrongType { request, response } => {
                write!(
                    f,
                    "{request} is answered by {request}_ok, not by {response}"
                )
            }
            Self::MissingField { name, others } => write!(f, "its answer {}", lacks(name, others)),
            Self::NotAList(value) => write!(f, "the messages of read_ok are a list, not {value}"),
            Self::NotANumber { response, value } => {
                write!(f, "a value of {response} is a whole number, not {value}")
            }
            Self::Other(text) => f.write_str(text),
        }
    }
}

fn lacks(name: &str, others: &str) -> String {
    if others.is_empty() {
        format!("has no field {name}")
    } else {
        format!("has no field {name}; it has {others}")
    }
}

/// Classifies a response as its request's outcome.
pub fn read<P: Profile>(settings: &Settings, request: &Body, response: Body) -> Outcome {
    if response.kind() != "error" {
        return match validate::<P>(settings, request, &response) {
            Ok(()) => Outcome::Ok(response),
            Err(flaw) => Outcome::Invalid(response, Rc::new(flaw)),
        };
    }
    match (response.number("code"), request.kind()) {
        (None, _) if P::IS_STRICT => {
            let flaw = Flaw::Other("an error needs a whole number as its code".into());
            Outcome::Invalid(response, Rc::new(flaw))
        }
        // These errors are normal results for a key-value store, so they count as successes.
        (Some(NO_SUCH_KEY), "read" | "cas") | (Some(PRECONDITION_FAILED), "cas")
            if settings.workload == Workload::LinKv =>
        {
            Outcome::Ok(response)
        }
        (Some(code), _) if DEFINITE_ERROR_CODES.contains(&code) => Outcome::Rejected(response),
        _ => Outcome::Indefinite(response),
    }
}

/// Checks a response against its request's schema. These errors appear in the metric `reason`,
/// which scripts read, so the strict and the lenient systems each keep their own wording.
fn validate<P: Profile>(settings: &Settings, request: &Body, response: &Body) -> Result<(), Flaw> {
    let request_type = request.kind();
    let kind = response.kind();
    if kind.strip_suffix("_ok") != Some(request_type) {
        return Err(if kind.is_empty() {
            Flaw::Other(format!("it needs the field type, set to {request_type}_ok"))
        } else if P::IS_STRICT {
            Flaw::Other(format!("its type must be {request_type}_ok, not {kind}"))
        } else {
            Flaw::WrongType {
                request: request_type.into(),
                response: kind.into(),
            }
        });
    }
    let field = settings.workload.field(request_type);
    if let Some(Field {
        name,
        expected,
        test,
    }) = field
    {
        let not_a_number = |value: &Datum| Flaw::NotANumber {
            response: kind.into(),
            value: value.clone(),
        };
        let value = response
            .get(name)
            .ok_or_else(|| missing::<P>(name, response))?;
        if !test(value, settings) {
            return Err(match name {
                _ if P::IS_STRICT => {
                    let quoted = settings.excerpt(value);
                    Flaw::Other(match offender(value, &|part| test(part, settings)) {
                        Some(part) if quoted.ends_with('…') => {
                            format!(
                                "{name} must be {expected}, but has {}",
                                settings.excerpt(&part)
                            )
                        }
                        _ => format!("{name} must be {expected}, not {quoted}"),
                    })
                }
                "messages" => Flaw::NotAList(value.clone()),
                _ => not_a_number(value),
            });
        }
        if !P::IS_STRICT
            && name == "messages"
            && let Some(other) = items(Some(value)).iter().find(|item| int(item).is_none())
        {
            return Err(not_a_number(other));
        }
    }
    if !P::IS_STRICT {
        return Ok(());
    }
    has_only(field.map(|field| field.name), response, settings)
        .and_then(|()| transactions::validate(request, response, settings))
        .map_err(Flaw::Other)
}

/// The smallest part of an invalid dictionary to quote: its first invalid entry, with that entry's
/// list cut down to the offending item.
fn offender(value: &Datum, is_valid: &dyn Fn(&Datum) -> bool) -> Option<Datum> {
    let parts = entries(Some(value)).iter().flat_map(|(key, entry)| {
        let single_items = items(Some(entry))
            .iter()
            .map(|item| Datum::List(vec![item.clone()]));
        let parts = single_items.chain([entry.clone()]);
        parts.map(|part| Datum::Dict(vec![(key.clone(), part)]))
    });
    let is_dict_expected = is_valid(&Datum::Dict(Vec::new()));
    parts
        .filter(|_| is_dict_expected)
        .find(|part| !is_valid(part))
}

/// Apart from its own field, a response may have only `in_reply_to` and a numeric `msg_id`.
pub fn has_only(field: Option<&str>, response: &Body, settings: &Settings) -> Result<(), String> {
    if let Some(extra) = response.extra_field(field) {
        let kind = response.kind();
        return Err(format!("{kind} must not have the field {extra}"));
    }
    match response.get("msg_id") {
        None | Some(Datum::Int(_) | Datum::Large(_)) => Ok(()),
        Some(Datum::Other(Opaque::Numeral(digits)))
            if digits.bytes().all(|byte| byte.is_ascii_digit()) =>
        {
            Ok(())
        }
        Some(_) if settings.is_lax => Ok(()),
        Some(_) => Err("msg_id must be a whole number, or else be left out".into()),
    }
}

fn missing<P: Profile>(name: &'static str, response: &Body) -> Flaw {
    if P::IS_STRICT {
        return Flaw::Other(format!("{} needs the field {name}", response.kind()));
    }
    let fields = response.fields().map(|(name, _)| name);
    let others = listed(fields.filter(|name| *name != "in_reply_to"), "and");
    Flaw::MissingField { name, others }
}

/// A finding for a request whose response was malformed.
pub fn invalid(history: &History, index: usize, settings: &Settings) -> Option<Finding> {
    let Outcome::Invalid(_, flaw) = &history[index].outcome else {
        return None;
    };
    let node = settings.name(history[index].node);
    let name = format!("Invalid response from {node}");
    Some(Finding {
        category: Category::Invalid,
        ..Finding::new(&name, flaw.to_string(), history, &[index])
    })
}

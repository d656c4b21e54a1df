//! Derives for the systems: what a message says, what can be set, and what a choice is called are
//! written once, where the type is.

use proc_macro::TokenStream;
use syn::{Attribute, DeriveInput, Expr, Lit, Meta, parse_macro_input};

mod choice;
mod params;
mod payload;

/// Implements `faultline_sim::Payload`: the label is the variant's name (the type's, for a
/// struct), the details are the named fields, in order, as they display. A variant that wraps
/// another payload has that one's details.
///
/// - `#[payload(skip(number))]` leaves out fields of this name.
/// - `#[payload(flatten(held))]` gives the details of such a field instead of the field.
/// - `#[payload(fold = path)]` names a function to fold the value into a fingerprint, where text
///   would take too long.
/// - `#[payload(label = status.name())]` on a variant is another label; it may use the fields.
#[proc_macro_derive(Payload, attributes(payload))]
pub fn payload(input: TokenStream) -> TokenStream {
    let input = parse_macro_input!(input as DeriveInput);
    finish(payload::derive(&input))
}

/// Makes a struct the declaration of a system's parameters.
///
/// Each field is a parameter: its name, its type, its doc comment as the help, and
///
/// ```text
/// #[param("Poll interval", default = "3s", range = "100ms"..="60s")]
/// #[param("Queue", unit = "calls", default = 200, range = 1..=10_000, log)]
/// #[param("Circuit breaker", default = true)]
/// #[param("Mode", default = Mode::Push)]
/// #[param(from = table_for(nodes))]
/// ```
///
/// The last is no parameter: it follows from the fields before it. The types are `u32`, `f64`,
/// `Span`, `bool`, and enums with [`Choice`](macro@Choice). The struct gets a constant `PARAMS` and a function `read` from a run's values.
#[proc_macro_derive(Params, attributes(param))]
pub fn params(input: TokenStream) -> TokenStream {
    let input = parse_macro_input!(input as DeriveInput);
    finish(params::derive(&input))
}

/// Makes an enum without fields a parameter's type.
///
/// A variant `PushPull` is called `push-pull` where it is typed, and `#[choice("Push and pull")]`
/// says what it is called where it is chosen. A second text is what is typed instead.
#[proc_macro_derive(Choice, attributes(choice))]
pub fn choice(input: TokenStream) -> TokenStream {
    let input = parse_macro_input!(input as DeriveInput);
    finish(choice::derive(&input))
}

fn finish(derived: syn::Result<proc_macro2::TokenStream>) -> TokenStream {
    derived
        .unwrap_or_else(|error| error.to_compile_error())
        .into()
}

/// The text of a doc comment, on one line.
fn doc(attributes: &[Attribute]) -> String {
    let mut lines = Vec::new();
    for attribute in attributes {
        if let Meta::NameValue(meta) = &attribute.meta
            && meta.path.is_ident("doc")
            && let Expr::Lit(value) = &meta.value
            && let Lit::Str(text) = &value.lit
        {
            lines.push(text.value().trim().to_owned());
        }
    }
    lines.join(" ")
}

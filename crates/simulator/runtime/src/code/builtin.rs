//! What a system's programs find beside the language: names, functions, and objects with methods.

use std::any::Any;
use std::fmt;
use std::rc::Rc;

use faultline_sim::Span;

use super::Datum;
use crate::Lab;

/// A name that a system's programs find beside the language.
///
/// ```
/// use faultline_runtime::code::{Builtin, Datum};
///
/// const BUILTINS: &[Builtin] = &[
///     Builtin {
///         usage: "nodes",
///         help: "The names of the nodes.",
///         call: |_, _| Ok(Datum::from(["Node A", "Node B"])),
///     },
///     Builtin {
///         usage: "first(names=nodes)",
///         help: "The first of these names.",
///         call: |_, arguments| match &arguments[0] {
///             Datum::List(names) if !names.is_empty() => Ok(names[0].clone()),
///             other => Err(format!("first() takes a list of names, not {}", other.describe()).into()),
///         },
///     },
/// ];
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Builtin {
    /// How it is written: a name, whose value is what the call gives when a program is loaded; or
    /// a function with its parameters, `Ring(nodes=nodes, points=100)`. What a parameter is unless
    /// a call says otherwise is None, True, False, a whole number, or another name's value.
    pub usage: &'static str,
    /// What it is or does, one or two sentences.
    pub help: &'static str,
    /// Gives its value. There are as many arguments as parameters.
    pub call: fn(program: &mut dyn Caller, arguments: &[Datum]) -> Given,
}

/// What a built-in gives a program.
pub type Given = Result<Datum, Refusal>;

/// Why a built-in gives nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// It is used wrongly: what is wrong and what to write instead, without a full stop.
    Misused(String),
    /// The program ended within it; [`Caller`] knows why.
    Ended,
}

impl From<String> for Refusal {
    fn from(why: String) -> Self {
        Self::Misused(why)
    }
}

impl From<&str> for Refusal {
    fn from(why: &str) -> Self {
        why.to_owned().into()
    }
}

/// A program that calls a built-in, as the built-in sees it.
pub trait Caller {
    /// Calls a function of the program's.
    ///
    /// # Errors
    /// The function has failed, and the program with it.
    fn call(&mut self, function: &Function, arguments: &[Datum]) -> Given;

    /// Counts work that takes as long as this many steps of a program, before it is done.
    ///
    /// # Errors
    /// The program has no steps left.
    fn spend(&mut self, steps: u64) -> Result<(), Refusal>;

    /// Adds to what the answer says that the program did, beside what it returns; see
    /// [`Datum::Kept`].
    fn tell(&mut self, what: Datum);

    /// The program's line that called the built-in, from 1; 0 if there is none.
    fn line(&self) -> u32 {
        0
    }

    /// Places a command in the run that the program drives, now. It applies once all that is due
    /// now has happened.
    ///
    /// # Errors
    /// The program drives no run, or there is no such command.
    fn command(&mut self, text: &str) -> Result<(), Refusal>;

    /// Has the program that drives the run start again from its first line, without its variables.
    /// The built-in must return the refusal that this gives, which ends the current instance.
    /// By default an engine cannot do that, and refuses with [`Refusal::Misused`].
    fn restart(&mut self) -> Refusal {
        "this engine cannot restart a program".into()
    }

    /// Lets virtual time pass until `look` finds something in the run, and gives that; none if
    /// there was nothing for so long.
    ///
    /// # Errors
    /// The program drives no run, or the run is over.
    fn wait(
        &mut self,
        most: Span,
        look: &mut dyn FnMut(&Lab) -> Option<Datum>,
    ) -> Result<Option<Datum>, Refusal>;
}

/// Reads something off the run that a program drives.
///
/// # Errors
/// As [`Caller::wait`].
pub fn look<T>(program: &mut dyn Caller, read: impl Fn(&Lab) -> T) -> Result<T, Refusal> {
    let mut found = None;
    program.wait(Span::ZERO, &mut |lab| {
        found = Some(read(lab));
        Some(Datum::None)
    })?;
    found.ok_or(Refusal::Ended)
}

/// A function of a program's, which a built-in may keep and call.
#[derive(Clone, Debug)]
pub struct Function(
    /// Its number among those that built-ins keep. The engine takes it back when nobody holds it.
    pub Rc<usize>,
);

impl PartialEq for Function {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// A value that a built-in made and that has methods. It may remember, in cells.
pub trait Object: Any + fmt::Debug {
    /// What it is called in messages, e.g. "strategy".
    fn kind(&self) -> &'static str;

    /// How its methods are written, as in [`Builtin::usage`].
    fn methods(&self) -> &'static [&'static str];

    /// Calls one of them, by its name. There are as many arguments as parameters.
    ///
    /// # Errors
    /// As a built-in function.
    fn call(&self, method: &str, program: &mut dyn Caller, arguments: &[Datum]) -> Given;
}

/// An object as programs hand it around.
#[derive(Clone, Debug)]
pub struct ObjectRef(pub Rc<dyn Object>);

impl ObjectRef {
    /// The object itself, if it is of this type.
    pub fn downcast<T: Object>(&self) -> Option<Rc<T>> {
        let object: Rc<dyn Any> = self.0.clone();
        object.downcast().ok()
    }
}

impl PartialEq for ObjectRef {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// A usage's name: "Ring" of `Ring(nodes=nodes, points=100)`.
pub fn name_of(usage: &str) -> &str {
    usage.split('(').next().unwrap_or_default()
}

/// A usage's parameters, each with what it is by itself: `("points", Some("100"))`. None for a
/// name that is no function.
pub fn parameters(usage: &str) -> Option<impl Iterator<Item = (&str, Option<&str>)>> {
    let (_, inside) = usage.strip_suffix(')')?.split_once('(')?;
    let parameters = inside.split(',').map(str::trim);
    let parameters = parameters.filter(|parameter| !parameter.is_empty());
    Some(parameters.map(|parameter| match parameter.split_once('=') {
        Some((name, default)) => (name, Some(default)),
        None => (parameter, None),
    }))
}

//! What a system brings for its programs: built-ins and objects as values of the language.
#![expect(
    unsafe_code,
    reason = "Starlark's derive for its collector writes an unsafe implementation"
)]

use std::cell::RefCell;
use std::fmt;
use std::rc::Rc;

use allocative::Allocative;
use faultline_runtime::Lab;
use faultline_runtime::code::{
    Builtin, Caller, Datum, Entries, Function, Given, Object, ObjectRef, Refusal, changes, name_of,
    parameters,
};
use faultline_sim::Span;
use litemap::LiteMap;
use send_wrapper::SendWrapper;
use starlark::environment::Module;
use starlark::eval::{Arguments, Evaluator};
use starlark::values::dict::AllocDict;
use starlark::values::{
    NoSerialize, ProvidesStaticType, StarlarkValue, Trace, Value, ValueLike, starlark_value,
};

use crate::builtins::wrong;
use crate::data;
use crate::drive::{DrivenRun, Halt};
use crate::engine::Budget;
use crate::messages;
use crate::meter;
use crate::program::Code;

/// The module's name for the list of functions that built-ins keep; no program can write it.
const KEPT: &str = "kept functions";

/// What a loaded program's built-ins have to do with: it goes with the evaluator.
#[derive(ProvidesStaticType)]
pub struct Context {
    code: Rc<Code>,
    budget: Rc<Budget>,
    /// The functions that built-ins keep, by their number.
    functions: RefCell<Vec<Function>>,
    /// What built-ins were told since the question began.
    told: RefCell<Vec<Datum>>,
    /// What each dictionary held that the program keeps, after the last question.
    kept: RefCell<LiteMap<&'static str, Entries>>,
}

impl Context {
    pub fn new(code: Rc<Code>, budget: Rc<Budget>) -> Self {
        Self {
            code,
            budget,
            functions: RefCell::default(),
            told: RefCell::default(),
            kept: RefCell::default(),
        }
    }

    /// What a question came to that was given dictionaries to keep; see [`Datum::Kept`].
    pub fn outcome(&self, module: &Module<'_>, returned: Datum, arguments: &[Datum]) -> Datum {
        let fields = arguments.iter().flat_map(|argument| match argument {
            Datum::Record(fields) => &fields[..],
            _ => &[],
        });
        let kept = fields.filter_map(|(_, field)| match field {
            Datum::Kept(name, first) => Some((*name, first)),
            _ => None,
        });
        let mut outcome = vec![returned, Datum::List(self.told.take())];
        for (name, first) in kept {
            let now = module.get(name).map(|kept| data::datum(kept).0);
            let now = match now {
                Some(Datum::Dict(entries)) => entries,
                Some(other) => vec![(Datum::None, other)],
                None => Entries::new(),
            };
            let mut all = self.kept.borrow_mut();
            let before = all.get(name).unwrap_or(first);
            outcome.push(changes(before, &now));
            all.insert(name, now);
        }
        match outcome.len() {
            2 => outcome.swap_remove(0),
            _ => Datum::List(outcome),
        }
    }

    fn of<'a>(eval: &Evaluator<'_, 'a, '_>) -> Option<&'a Self> {
        eval.extra?.downcast_ref()
    }
}

/// A built-in function.
#[derive(Debug, ProvidesStaticType, NoSerialize, Allocative, Trace)]
struct SystemFunction(
    #[allocative(skip)]
    #[trace(unsafe_ignore)]
    &'static Builtin,
);

impl fmt::Display for SystemFunction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(name_of(self.0.usage))
    }
}

#[starlark_value(type = "built-in")]
impl<'v> StarlarkValue<'v> for SystemFunction {
    fn invoke(
        &self,
        _: Value<'v>,
        args: &Arguments<'v, '_>,
        eval: &mut Evaluator<'v, '_, '_>,
    ) -> starlark::Result<Value<'v>> {
        let positional: Vec<_> = args.positions(eval.heap())?.collect();
        let named = args.names_map()?;
        let named: Vec<_> = named
            .iter()
            .map(|(name, value)| (name.as_str(), *value))
            .collect();
        call(
            self.0.usage,
            &positional,
            &named,
            eval,
            |caller, arguments| (self.0.call)(caller, arguments),
        )
    }
}

/// An object that a built-in made. Starlark asks for values that may change threads; a program
/// stays on its own, and the wrapper panics if it ever does not.
#[derive(Debug, ProvidesStaticType, NoSerialize, Allocative, Trace)]
pub struct SystemObject(
    #[allocative(skip)]
    #[trace(unsafe_ignore)]
    pub SendWrapper<Rc<dyn Object>>,
);

impl fmt::Display for SystemObject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a {}", self.0.kind())
    }
}

#[starlark_value(type = "object")]
impl<'v> StarlarkValue<'v> for SystemObject {}

/// Whether a value can be called.
pub fn is_function(value: Value<'_>) -> bool {
    matches!(
        value.get_type(),
        "function" | "native_function" | "built-in"
    )
}

/// What a value is called: an object by what its system calls it.
pub fn kind(value: Value<'_>) -> &'static str {
    match value.downcast_ref::<SystemObject>() {
        Some(object) => object.0.kind(),
        None => value.get_type(),
    }
}

/// Gives a module the names that the system brings.
pub fn bring<'v>(
    module: &Module<'v>,
    builtins: &'static [Builtin],
    eval: &mut Evaluator<'v, '_, '_>,
) -> starlark::Result<()> {
    module.set(KEPT, module.heap().alloc(AllocDict::EMPTY));
    for builtin in builtins {
        let value = match parameters(builtin.usage) {
            Some(_) => module
                .heap()
                .alloc_complex_no_freeze(SystemFunction(builtin)),
            None => call(builtin.usage, &[], &[], eval, builtin.call)?,
        };
        module.set(name_of(builtin.usage), value);
    }
    Ok(())
}

/// Calls a method of an object.
pub fn method<'v>(
    object: &Rc<dyn Object>,
    name: &str,
    positional: &[Value<'v>],
    named: &[(&str, Value<'v>)],
    eval: &mut Evaluator<'v, '_, '_>,
) -> starlark::Result<Value<'v>> {
    let usage = object.methods().iter().find(|usage| name_of(usage) == name);
    let Some(usage) = usage else {
        let names: Vec<_> = object
            .methods()
            .iter()
            .map(|usage| name_of(usage).into())
            .collect();
        return Err(wrong(messages::no_field(object.kind(), name, &names)));
    };
    call(usage, positional, named, eval, |caller, arguments| {
        object.call(name, caller, arguments)
    })
}

/// Calls what is written like this with what a program gives it.
fn call<'v>(
    usage: &str,
    positional: &[Value<'v>],
    named: &[(&str, Value<'v>)],
    eval: &mut Evaluator<'v, '_, '_>,
    function: impl FnOnce(&mut dyn Caller, &[Datum]) -> Given,
) -> starlark::Result<Value<'v>> {
    let arguments = bind(usage, positional, named, eval)?;
    let mut asked = Asked { eval, failed: None };
    let given = function(&mut asked, &arguments);
    let failed = asked.failed.take();
    match given {
        Ok(datum) => Ok(data::value(eval.module(), &datum)),
        Err(Refusal::Misused(why)) => Err(wrong(why)),
        Err(Refusal::Ended) => Err(failed.unwrap_or_else(|| wrong("this failed"))),
    }
}

/// The arguments in the order of the parameters.
fn bind<'v>(
    usage: &str,
    positional: &[Value<'v>],
    named: &[(&str, Value<'v>)],
    eval: &mut Evaluator<'v, '_, '_>,
) -> starlark::Result<Vec<Datum>> {
    let function = name_of(usage);
    let parameters: Vec<_> = parameters(usage).into_iter().flatten().collect();
    if positional.len() > parameters.len() {
        let more = positional.len() - parameters.len();
        return Err(wrong(match parameters.len() {
            1 => format!(
                "{function}() takes one argument, as in {usage}: pass several values as a list, \
                 [a, b]"
            ),
            _ => format!("{function}() was given too many arguments ({more} extra): write {usage}"),
        }));
    }
    if let Some((name, _)) = named.iter().find(|(name, _)| {
        let place = parameters.iter().position(|(known, _)| known == name);
        place.is_none_or(|place| place < positional.len())
    }) {
        return Err(wrong(format!(
            "{function}() got an unexpected or repeated argument, {name}"
        )));
    }
    let module = eval.module();
    let mut bound = Vec::with_capacity(parameters.len());
    for (index, (name, default)) in parameters.into_iter().enumerate() {
        let named = || {
            named
                .iter()
                .find(|(given, _)| *given == name)
                .map(|(_, value)| *value)
        };
        let value = positional.get(index).copied().or_else(named);
        bound.push(match (value, default) {
            (Some(value), _) => argument(value, eval),
            (None, None) => {
                return Err(wrong(format!(
                    "{function}() is missing the argument {name}"
                )));
            }
            (None, Some("None")) => Datum::None,
            (None, Some("True")) => Datum::Bool(true),
            (None, Some("False")) => Datum::Bool(false),
            (None, Some(default)) => match (default.parse(), module.get(default)) {
                (Ok(number), _) => Datum::Int(number),
                (_, Some(value)) => argument(value, eval),
                _ => Datum::None,
            },
        });
    }
    Ok(bound)
}

/// A value as built-ins see it: with the program's functions, and objects.
fn argument<'v>(value: Value<'v>, eval: &mut Evaluator<'v, '_, '_>) -> Datum {
    data::with(value, &mut |value| {
        if let Some(object) = value.downcast_ref::<SystemObject>() {
            return Some(Datum::Object(ObjectRef(Rc::clone(&object.0))));
        }
        is_function(value).then(|| keep(value, eval))
    })
}

/// Keeps a function for as long as somebody has what this gives.
fn keep<'v>(function: Value<'v>, eval: &mut Evaluator<'v, '_, '_>) -> Datum {
    let Some(context) = Context::of(eval) else {
        return Datum::None;
    };
    let mut functions = context.functions.borrow_mut();
    let free = functions
        .iter()
        .position(|one| Rc::strong_count(&one.0) == 1);
    let index = free.unwrap_or(functions.len());
    if free.is_none() {
        functions.push(Function(Rc::new(index)));
    }
    let kept = eval
        .module()
        .get(KEPT)
        .map(|kept| kept.set_at(eval.heap().alloc(index), function));
    match kept {
        Some(Ok(())) => Datum::Function(functions[index].clone()),
        // The module has a dictionary there, whose keys are numbers.
        _ => Datum::None,
    }
}

/// A dictionary that the program keeps under a name, which no program can write.
pub fn kept_dict<'v>(module: &Module<'v>, name: &str, first: &Entries) -> Value<'v> {
    module.get(name).unwrap_or_else(|| {
        let dict = data::dict(module, first);
        module.set(name, dict);
        dict
    })
}

/// A function that a built-in keeps.
pub fn kept<'v>(module: &Module<'v>, function: &Function) -> Option<Value<'v>> {
    let heap = module.heap();
    module.get(KEPT)?.at(heap.alloc(*function.0), heap).ok()
}

/// A program, for the built-in that it calls.
struct Asked<'e, 'v, 'a, 'b> {
    eval: &'e mut Evaluator<'v, 'a, 'b>,
    /// What went wrong within it.
    failed: Option<starlark::Error>,
}

impl Asked<'_, '_, '_, '_> {
    fn or_ended<T>(&mut self, result: starlark::Result<T>) -> Result<T, Refusal> {
        result.map_err(|error| {
            self.failed = Some(error);
            Refusal::Ended
        })
    }
}

impl Asked<'_, '_, '_, '_> {
    /// Does something with the run that the program drives. Whoever is asked meanwhile drives none.
    fn drive<R>(&self, work: impl FnOnce(&mut DrivenRun) -> R) -> Result<R, Refusal> {
        let cell = Context::of(self.eval).map(|context| &context.budget.run);
        let run = cell.and_then(RefCell::take);
        let (Some(cell), Some(mut run)) = (cell, run) else {
            let why = "this changes the run, which only main() may do";
            return Err(why.into());
        };
        let result = meter::aside(|| work(&mut run));
        cell.replace(Some(run));
        Ok(result)
    }
}

impl Caller for Asked<'_, '_, '_, '_> {
    fn call(&mut self, function: &Function, arguments: &[Datum]) -> Given {
        let module = self.eval.module();
        let Some(function) = kept(module, function) else {
            return Err("this function belongs to another program".into());
        };
        let arguments: Vec<_> = arguments
            .iter()
            .map(|datum| data::value(module, datum))
            .collect();
        let answer = self.eval.eval_function(function, &arguments, &[]);
        if answer.as_ref().is_err_and(messages::does_not_fit) {
            let takes = match arguments.len() {
                1 => "one argument, as in def rule(user):".to_owned(),
                count => format!("{count} arguments"),
            };
            return Err(format!("this function must take {takes}").into());
        }
        let answer = self.or_ended(answer)?;
        Ok(argument(answer, self.eval))
    }

    fn spend(&mut self, steps: u64) -> Result<(), Refusal> {
        let spent = meter::spend(self.eval.heap(), steps, 0);
        self.or_ended(spent)
    }

    fn tell(&mut self, what: Datum) {
        if let Some(context) = Context::of(self.eval) {
            context.told.borrow_mut().push(what);
        }
    }

    fn command(&mut self, text: &str) -> Result<(), Refusal> {
        let line = Context::of(self.eval).map_or(0, |one| messages::line(&one.code, self.eval));
        self.drive(|run| run.command(text, line))?
    }

    fn wait(
        &mut self,
        most: Span,
        look: &mut dyn FnMut(&Lab) -> Option<Datum>,
    ) -> Result<Option<Datum>, Refusal> {
        match self.drive(|run| run.wait(most, look))? {
            Ok(found) => Ok(found),
            Err(Halt::Over) => Err(Refusal::Ended),
            Err(Halt::Failed(error)) => self.or_ended(Err(error)),
        }
    }
}

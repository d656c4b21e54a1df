//! Reads the literal arguments of a Python call or decorator from its syntax tree.

use ruff_python_ast::{Decorator, Expr, Keyword, Number, Stmt, UnaryOp};

use crate::{Problem, Result, problem};

/// The maximum length of a title, a label or a unit, in characters.
const LABEL_MAX: usize = 60;

/// A call of a function by name. A decorator without brackets is a call without arguments.
pub struct Call<'a> {
    pub name: &'a str,
    expr: &'a Expr,
    positional: &'a [Expr],
    keywords: &'a [Keyword],
}

impl<'a> Call<'a> {
    pub fn of(expr: &'a Expr) -> Option<Self> {
        let (callee, positional, keywords) = match expr {
            Expr::Call(call) => (
                &*call.func,
                &*call.arguments.args,
                &*call.arguments.keywords,
            ),
            bare => (bare, &[][..], &[][..]),
        };
        let name = match callee {
            Expr::Name(name) => name.id.as_str(),
            Expr::Attribute(it) if it.value.as_name_expr()?.id == "faultline" => it.attr.as_str(),
            _ => return None,
        };
        Some(Self {
            name,
            expr,
            positional,
            keywords,
        })
    }

    /// Finds the decorator called `name` among `decorators`.
    pub fn among(decorators: &'a [Decorator], name: &str) -> Option<Self> {
        let mut calls = (decorators.iter()).filter_map(|decorator| Self::of(&decorator.expression));
        calls.find(|call| call.name == name)
    }

    pub fn positional(&self) -> impl Iterator<Item = Literal<'a>> + use<'a> {
        self.positional.iter().map(Literal)
    }

    pub fn keywords(&self) -> impl Iterator<Item = (&'a str, Literal<'a>)> + use<'a> {
        self.keywords.iter().map(|keyword| {
            let name = keyword.arg.as_ref().map_or("**", |name| name.as_str());
            (name, Literal(&keyword.value))
        })
    }

    /// The arguments in the order of the function's parameters.
    pub fn bind<const N: usize>(&self, names: [&str; N]) -> Result<[Option<Literal<'a>>; N]> {
        let mut bound = [None; N];
        let by_position = self.positional().enumerate();
        let by_position = by_position.map(|(index, argument)| (Some(index), argument));
        let position_of = |name| names.iter().position(|known| *known == name);
        let by_name = self
            .keywords()
            .map(|(name, argument)| (position_of(name), argument));
        for (index, argument) in by_position.chain(by_name) {
            match index.and_then(|index| bound.get_mut(index)) {
                Some(slot @ None) => *slot = Some(argument),
                _ if names.is_empty() => {
                    return Err(argument.problem(format!("{}() takes no arguments", self.name)));
                }
                _ => {
                    let name = self.name;
                    let names = names.join(", ");
                    return Err(argument.problem(format!("{name}() takes only {names}, each once")));
                }
            }
        }
        Ok(bound)
    }

    pub fn required(&self, argument: Option<Literal<'a>>, what: &str) -> Result<Literal<'a>> {
        argument.ok_or_else(|| self.problem(format!("{}() is missing its {what}", self.name)))
    }

    pub fn problem(&self, message: impl Into<String>) -> Problem {
        problem(self.expr, message)
    }
}

/// An argument, which must be a literal.
#[derive(Clone, Copy)]
pub struct Literal<'a>(pub &'a Expr);

impl<'a> Literal<'a> {
    pub fn problem(self, message: impl Into<String>) -> Problem {
        problem(self.0, message)
    }

    pub fn expected(self, what: &str) -> Problem {
        let why = "declarations are read without running the file";
        self.problem(format!("write {what} here, as a literal: {why}"))
    }

    pub fn text(self) -> Result<&'a str> {
        let string = self.0.as_string_literal_expr();
        (string.map(|it| it.value.to_str())).ok_or_else(|| self.expected("a string"))
    }

    /// A short text on one line.
    pub fn label(self) -> Result<String> {
        let text = self.text()?.trim();
        if !(1..=LABEL_MAX).contains(&text.chars().count()) || text.contains(char::is_control) {
            return Err(self.problem(format!("write 1 to {LABEL_MAX} characters on one line")));
        }
        Ok(text.to_owned())
    }

    pub fn flag(self) -> Result<bool> {
        let flag = self.0.as_boolean_literal_expr();
        (flag.map(|it| it.value)).ok_or_else(|| self.expected("True or False"))
    }

    /// The literal's sign and magnitude.
    fn signed(self) -> Option<(i8, &'a Number)> {
        let (sign, digits) = match self.0 {
            Expr::UnaryOp(it) if it.op == UnaryOp::USub => (-1, &*it.operand),
            other => (1, other),
        };
        Some((sign, &digits.as_number_literal_expr()?.value))
    }

    pub fn integer(self) -> Option<i64> {
        let (sign, number) = self.signed()?;
        Some(i64::from(sign) * number.as_int()?.as_i64()?)
    }

    pub fn number(self) -> Option<f64> {
        match self.signed()? {
            (sign, Number::Float(number)) => Some(f64::from(sign) * number),
            _ => self.integer().map(|number| number as f64),
        }
    }

    pub fn integer_in(self, least: i64, most: i64) -> Result<i64> {
        match self.integer() {
            Some(number) if (least..=most).contains(&number) => Ok(number),
            Some(_) => Err(self.problem(format!("this must be from {least} to {most}"))),
            None => Err(self.expected("a whole number")),
        }
    }

    pub fn number_in(self, least: f64, most: f64) -> Result<f64> {
        match self.number() {
            Some(number) if (least..=most).contains(&number) => Ok(number),
            Some(_) => Err(self.problem(format!("this must be from {least} to {most}"))),
            None => Err(self.expected("a number")),
        }
    }

    /// The items of a list or a tuple.
    pub fn items(self) -> Result<Vec<Self>> {
        match self.0 {
            Expr::List(it) => Ok(it.elts.iter().map(Self).collect()),
            Expr::Tuple(it) => Ok(it.elts.iter().map(Self).collect()),
            _ => Err(self.expected("a list")),
        }
    }

    pub fn pair(self) -> Result<[Self; 2]> {
        let items = self.items().ok().and_then(|items| items.try_into().ok());
        items.ok_or_else(|| self.expected("a pair such as (0, 1)"))
    }

    /// The literal as text, in the form that `--set` accepts.
    pub fn as_setting(self) -> Result<String> {
        let number = self.number().map(|number| number.to_string());
        let flag = self.flag().ok().map(|flag| flag.to_string());
        (number.or(flag)).map_or_else(|| self.text().map(str::to_owned), Ok)
    }
}

/// The first paragraph of a docstring, on one line.
pub fn docstring(body: &[Stmt]) -> Option<String> {
    let text = Literal(&body.first()?.as_expr_stmt()?.value).text().ok()?;
    let lines = text.trim().lines().map(str::trim);
    let lines: Vec<_> = lines.take_while(|line| !line.is_empty()).collect();
    (!lines.is_empty()).then(|| lines.join(" "))
}

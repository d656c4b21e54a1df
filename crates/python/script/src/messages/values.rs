//! The values on the line that raised an exception, read without running any of the program's code.

use ruff_text_size::{Ranged as _, TextRange};
use rustpython_compiler::ast::visitor::{self, Visitor};
use rustpython_compiler::ast::{
    Comprehension, Expr, ExprCall, ExprSubscript, Operator, Stmt, UnaryOp,
};
use rustpython_vm::builtins::{PyDict, PyInt, PyStr};
use rustpython_vm::frame::FrameRef;
use rustpython_vm::{AsObject as _, PyObject, PyObjectRef, VirtualMachine};

use crate::text::Text;
use crate::trace::{frames, objects};

/// The most expressions that are collected from the failing lines. Each one is evaluated afresh
/// from its operands, which would be slow for a very long line, so the rest are ignored.
const EXPRESSIONS_MAX: usize = 100;
/// Longer code is not repeated in a hint.
const QUOTED_BYTES_MAX: usize = 60;

/// The expressions on some lines, outermost first.
struct Parts<'a> {
    lines: TextRange,
    expressions: Vec<&'a Expr>,
    /// The targets of `+=` and the like, which are read before they are set.
    updated: Vec<TextRange>,
    /// The ranges of comprehensions, whose variables are gone by the time that the exception is
    /// examined.
    hidden: Vec<TextRange>,
}

impl<'a> Visitor<'a> for Parts<'a> {
    fn visit_stmt(&mut self, statement: &'a Stmt) {
        if statement.range().intersect(self.lines).is_some() {
            let update = statement.as_aug_assign_stmt();
            self.updated
                .extend(update.map(|update| update.target.range()));
            visitor::walk_stmt(self, statement);
        }
    }

    fn visit_expr(&mut self, expression: &'a Expr) {
        if self.lines.contains_range(expression.range()) && self.expressions.len() < EXPRESSIONS_MAX
        {
            self.expressions.push(expression);
        }
        visitor::walk_expr(self, expression);
    }

    fn visit_comprehension(&mut self, comprehension: &'a Comprehension) {
        self.hidden.push(comprehension.target.range());
        visitor::walk_comprehension(self, comprehension);
    }
}

/// The failing lines, with the frame that was running them.
pub struct Values<'a> {
    text: &'a Text,
    /// The place of the failing expression. For a store, the compiler records that of its last
    /// operand instead.
    place: TextRange,
    parts: Parts<'a>,
    frame: FrameRef,
    vm: &'a VirtualMachine,
}

impl<'a> Values<'a> {
    pub fn new(
        text: &'a Text,
        body: &'a [Stmt],
        place: TextRange,
        frame: FrameRef,
        vm: &'a VirtualMachine,
    ) -> Self {
        let mut parts = Parts {
            lines: text.lines(text.place(place.start()).0, text.place(place.end()).0),
            expressions: Vec::new(),
            updated: Vec::new(),
            hidden: Vec::new(),
        };
        parts.visit_body(body);
        Self {
            text,
            place,
            parts,
            frame,
            vm,
        }
    }

    pub fn classes(&self) -> Vec<(TextRange, String)> {
        let class = |expression: &&Expr| {
            let name = self.value(expression)?.class().name().to_string();
            Some((expression.range(), name))
        };
        self.parts.expressions.iter().filter_map(class).collect()
    }

    /// For an `IndexError`: "rows has 2 items, but i is 2".
    pub fn index_hint(&self) -> Option<String> {
        self.lookups().find_map(|lookup| {
            let items = self.value(&lookup.value)?;
            let length = self.length(&items)?;
            let index = self.integer(&lookup.slice);
            let is_outside = match index {
                Some(index) => position(index, length).is_none(),
                // A call in the index may have raised the error itself, or changed the list.
                None => lookup.slice.is_name_expr() && lookup.range == self.place,
            };
            let code = self.quote(&lookup.value).filter(|_| is_outside)?;
            let unit = if items.downcastable::<PyStr>() {
                "character"
            } else {
                "item"
            };
            let size = match length {
                0 => return Some(format!("{code} is empty")),
                1 => format!("{code} has 1 {unit}"),
                _ => format!("{code} has {length} {unit}s"),
            };
            let last = format!("the last is {code}[{}]", length - 1);
            let computed = (self.quote(&lookup.slice).zip(index))
                .filter(|(source_text, index)| *source_text != index.to_string());
            Some(match computed {
                Some((source_text, index)) => {
                    format!("{size}, but {source_text} is {index}, and {last}")
                }
                None => format!("{size}, so {last}"),
            })
        })
    }

    /// For a `KeyError`.
    pub fn key_hint(&self) -> Option<String> {
        self.lookups().find_map(|lookup| {
let table = self.value(&lookup.value)?;
let key = self.value(&lookup.slice);
            let is_updated = self.parts.updated.contains(&lookup.range);
            let has_default = table.class().has_attr(self.vm.ctx.intern_str("__missing__"));
            let is_missing = match &key {
                _ if has_default => false,
                Some(key) => self.entry(&table, key).is_none(),
                None => lookup.range == self.place,
            };
            if !table.downcastable::<PyDict>() || !is_missing || !lookup.ctx.is_load() && !is_updated
            {
                return None;
            }
let code = self.quote(&lookup.value)?;
let source_text = self.quote(&lookup.slice)?;
            let lookalike_key = key.and_then(|key| self.lookalike_key(&table, &key));
            Some(match lookalike_key {
                Some(lookalike_key) => format!("{code} has that key only as {lookalike_key}"),
                None if !self.is_only_read(lookup) => format!(
                    "{code} has no such key. If it is new, give it a first value with \
                     {code}.setdefault({source_text}, ...)"
                ),
                None => format!(
                    "{code} has no such key. If it may be missing, write {code}.get({source_text}, default)"
                ),
            })
        })
    }

    /// For a `ZeroDivisionError`.
    pub fn divisor_hint(&self) -> Option<String> {
        let mut operations =
            (self.parts.expressions.iter()).filter_map(|part| part.as_bin_op_expr());
        let division = operations.find(|operation| operation.range == self.place)?;
        let is_division = matches!(
            division.op,
            Operator::Div | Operator::FloorDiv | Operator::Mod
        );
        let divisor = &*division.right;
        let code = self.quote(divisor).filter(|_| !divisor.is_literal_expr())?;
        // Check that the divisor really is 0 where its value can be read. In `a /= b / c`, the
        // compiler gives the place of `b / c` whichever of the two divisions fails.
        let is_zero =
            (self.integer(divisor)).map_or(self.parts.updated.is_empty(), |value| value == 0);
        (is_division && is_zero).then(|| format!("{code} is 0"))
    }

    /// Whether a dictionary entry is only read, as an operand or an argument. Anywhere else it may
    /// go on to be changed, and suggesting `.get` with a default would lose the change.
    fn is_only_read(&self, lookup: &ExprSubscript) -> bool {
        let mut parts = self.parts.expressions.iter();
        let parent = parts.rfind(|part| {
            part.range() != lookup.range && part.range().contains_range(lookup.range)
        });
        parent.is_some_and(|parent| {
            parent.is_bin_op_expr() || parent.is_compare_expr() || parent.is_call_expr()
        })
    }

    /// The subscripts that may have raised the error: the one at the error's place, and then any
    /// that is assigned to, since the compiler records no exact place for those.
    fn lookups(&self) -> impl Iterator<Item = &'a ExprSubscript> {
        let all = || (self.parts.expressions.iter().copied()).filter_map(Expr::as_subscript_expr);
        let read = all().filter(|lookup| lookup.range == self.place);
        read.chain(all().filter(|lookup| lookup.ctx.is_store()))
    }

    /// If the table has a key that looks like the missing one, as `"1"` does for `1`, describes
    /// that key's type.
    fn lookalike_key(&self, table: &PyObject, key: &PyObject) -> Option<&'static str> {
        let (lookalike_key, kind) = match objects::as_str(key) {
            Some(text) => (self.vm.new_pyobj(text.parse::<i64>().ok()?), "a number"),
            None => (self.vm.new_pyobj(as_integer(key)?.to_string()), "a string"),
        };
        self.entry(table, &lookalike_key).map(|_| kind)
    }

    fn quote(&self, expression: &Expr) -> Option<&'a str> {
        let code = self.text.part(expression.range());
        (code.len() <= QUOTED_BYTES_MAX && !code.contains('\n')).then_some(code)
    }

    fn value(&self, expression: &Expr) -> Option<PyObjectRef> {
        let vm = self.vm;
        match expression {
            Expr::Name(name) => self.variable(&name.id),
            Expr::Attribute(field) => {
                let owner = self.value(&field.value)?;
                let is_disk = field.attr.as_str() == "disk" && objects::is_from_api(&owner, vm);
                let name = if is_disk {
                    "_disk"
                } else {
                    field.attr.as_str()
                };
                objects::attribute(&owner, name, vm)
            }
            Expr::Subscript(lookup) => {
                let items = self.value(&lookup.value)?;
                let key = self.value(&lookup.slice)?;
                match self.length(&items) {
                    Some(length) => {
                        objects::item_at(&items, position(as_integer(&key)?, length)?, vm)
                    }
                    None => self.entry(&items, &key),
                }
            }
            Expr::StringLiteral(text) => Some(vm.new_pyobj(text.value.to_str())),
            Expr::NumberLiteral(number) => Some(vm.new_pyobj(number.value.as_int()?.as_i64()?)),
            Expr::UnaryOp(negation) if negation.op == UnaryOp::USub => {
                Some(vm.new_pyobj(self.integer(&negation.operand)?.checked_neg()?))
            }
            Expr::BinOp(operation) => {
                let (left, right) = (
                    self.integer(&operation.left)?,
                    self.integer(&operation.right)?,
                );
                let result = match operation.op {
                    Operator::Add => left.checked_add(right),
                    Operator::Sub => left.checked_sub(right),
                    Operator::Mult => left.checked_mul(right),
                    Operator::FloorDiv if right > 0 => left.checked_div_euclid(right),
                    Operator::Mod if right > 0 => left.checked_rem_euclid(right),
                    _ => None,
                };
                Some(vm.new_pyobj(result?))
            }
            Expr::Call(call) => self.result(call),
            _ => None,
        }
    }

    /// The result of `len(items)`, or of `table.get(key)` if that has the key.
    fn result(&self, call: &ExprCall) -> Option<PyObjectRef> {
        let argument = self.value(call.arguments.args.first()?)?;
        match &*call.func {
            Expr::Name(name) if name.id == "len" && self.variable("len").is_none() => {
                Some(self.vm.new_pyobj(self.length(&argument)?))
            }
            Expr::Attribute(method) if method.attr.as_str() == "get" => {
                self.entry(&*self.value(&method.value)?, &argument)
            }
            _ => None,
        }
    }

    fn variable(&self, name: &str) -> Option<PyObjectRef> {
        let mut hidden = self.parts.hidden.iter().map(|place| self.text.part(*place));
        if hidden.any(|target| super::runtime::words(target).any(|word| word == name)) {
            return None;
        }
        let local = frames::locals(&self.frame, self.vm).find(|(local, _)| *local == name);
        match local {
            Some((_, value)) => Some(value),
            None => self.frame.globals.get_item_opt(name, self.vm).ok()?,
        }
    }

    fn integer(&self, expression: &Expr) -> Option<i64> {
        as_integer(&*self.value(expression)?)
    }

    /// The length of a built-in sequence.
    fn length(&self, items: &PyObject) -> Option<usize> {
        let is_sequence = matches!(
            &*items.class().name(),
            "bytearray" | "bytes" | "deque" | "list" | "str" | "tuple"
        );
        (is_sequence && objects::is_native(items.class())).then(|| objects::length(items, self.vm))
    }

    fn entry(&self, table: &PyObject, key: &PyObject) -> Option<PyObjectRef> {
        let table = table.downcast_ref::<PyDict>()?;
        objects::entry(table, key, &|known| known.is(key), self.vm)
    }
}

fn as_integer(value: &PyObject) -> Option<i64> {
    i64::try_from(value.downcast_ref::<PyInt>()?.as_bigint()).ok()
}

/// An index as an offset from the start, if it is within a sequence.
fn position(index: i64, length: usize) -> Option<usize> {
    let offset = if index < 0 {
        index.checked_add(length as i64)?
    } else {
        index
    };
    usize::try_from(offset)
        .ok()
        .filter(|offset| *offset < length)
}

//! Shorthands for building nodes of a Python syntax tree.

use ruff_text_size::TextRange;
use rustpython_compiler::ast::{self, Expr, ExprContext, Stmt};

/// Builds nodes that errors will report at this place.
#[derive(Clone, Copy)]
pub struct At(pub TextRange);

macro_rules! node {
    ($at:expr, $kind:ident { $($fields:tt)* }) => {
        ast::$kind { node_index: Default::default(), range: $at.0, $($fields)* }.into()
    };
}

impl At {
    fn name(self, name: &str, ctx: ExprContext) -> Expr {
        node!(
            self,
            ExprName {
                id: name.into(),
                ctx
            }
        )
    }

    pub fn load(self, name: &str) -> Expr {
        self.name(name, ExprContext::Load)
    }

    pub fn store(self, name: &str) -> Expr {
        self.name(name, ExprContext::Store)
    }

    pub fn none(self) -> Expr {
        node!(self, ExprNoneLiteral {})
    }

    pub fn truth(self) -> Expr {
        node!(self, ExprBooleanLiteral { value: true })
    }

    pub fn number(self, value: u8) -> Expr {
        let value = ast::Number::Int(value.into());
        node!(self, ExprNumberLiteral { value })
    }

    /// `value.name`
    pub fn attribute(self, value: Expr, name: &str) -> Expr {
        let value = value.into();
        let attr = ast::Identifier::new(name, self.0);
        let ctx = ExprContext::Load;
        node!(self, ExprAttribute { value, attr, ctx })
    }

    /// `(item,)`
    pub fn single(self, item: Expr) -> Expr {
        let elts = vec![item];
        let ctx = ExprContext::Load;
        let parenthesized = true;
        node!(
            self,
            ExprTuple {
                elts,
                ctx,
                parenthesized
            }
        )
    }

    /// `items[0]`
    pub fn first(self, items: Expr) -> Expr {
        let value = items.into();
        let slice = self.number(0).into();
        let ctx = ExprContext::Load;
        node!(self, ExprSubscript { value, slice, ctx })
    }

    /// `body if test else otherwise`
    pub fn choose(self, test: Expr, body: Expr, otherwise: Expr) -> Expr {
        let test = test.into();
        let body = body.into();
        let orelse = otherwise.into();
        node!(self, ExprIf { test, body, orelse })
    }

    /// `name == number`
    pub fn equals(self, name: &str, number: u8) -> Expr {
        let left = self.load(name).into();
        let ops = [ast::CmpOp::Eq].into();
        let comparators = [self.number(number)].into();
        node!(
            self,
            ExprCompare {
                left,
                ops,
                comparators
            }
        )
    }

    pub fn awaited(self, value: Expr) -> Expr {
        node!(
            self,
            ExprAwait {
                value: value.into()
            }
        )
    }

    /// `True or (name := None) or …`, which makes the names variables of its scope and does nothing.
    pub fn declare(self, names: &[String]) -> Option<Expr> {
        let bind = |name: &String| -> Expr {
            let target = self.store(name).into();
            let value = self.none().into();
            node!(self, ExprNamed { target, value })
        };
        let values = [self.truth()].into_iter().chain(names.iter().map(bind));
        let op = ast::BoolOp::Or;
        let values = values.collect();
        (!names.is_empty()).then(|| node!(self, ExprBoolOp { op, values }))
    }

    /// `for target in (value,)` in a comprehension.
    pub fn clause(self, target: Expr, value: Expr) -> ast::Comprehension {
        ast::Comprehension {
            node_index: Default::default(),
            range: self.0,
            target,
            // The compiler allows `:=` in a clause's iterable only inside a subscript.
            iter: self.first(self.single(self.single(value))),
            ifs: Vec::new(),
            is_async: false,
        }
    }

    pub fn evaluate(self, value: Expr) -> Stmt {
        node!(
            self,
            StmtExpr {
                value: value.into()
            }
        )
    }

    pub fn assign(self, target: Expr, value: Expr) -> Stmt {
        let targets = vec![target];
        let value = value.into();
        node!(self, StmtAssign { targets, value })
    }

    pub fn delete(self, name: &str) -> Stmt {
        let targets = vec![self.name(name, ExprContext::Del)];
        node!(self, StmtDelete { targets })
    }

    pub fn pass(self) -> Stmt {
        node!(self, StmtPass {})
    }

    /// `function(argument)`
    pub fn call(self, function: &str, argument: Expr) -> Expr {
        let args = [argument].into();
        let keywords = Default::default();
        let func = self.load(function).into();
        let arguments = node!(self, Arguments { args, keywords });
        node!(self, ExprCall { func, arguments })
    }

    /// `def name(parameter): body`
    pub fn define(self, name: &str, parameter: &str, body: Vec<Stmt>) -> Stmt {
        let parameter = {
            let name = ast::Identifier::new(parameter, self.0);
            let annotation = None;
            node!(self, Parameter { name, annotation })
        };
        let default = None;
        let parameters = Box::new(ast::Parameters {
            args: vec![node!(self, ParameterWithDefault { parameter, default })],
            ..Default::default()
        });
        node!(
            self,
            StmtFunctionDef {
                is_async: false,
                decorator_list: Vec::new(),
                name: ast::Identifier::new(name, self.0),
                type_params: None,
                parameters,
                returns: None,
                body
            }
        )
    }

    /// `global name`
    pub fn global(self, name: &str) -> Stmt {
        let names = vec![ast::Identifier::new(name, self.0)];
        node!(self, StmtGlobal { names })
    }

    /// `return value`
    pub fn give_back(self, value: Expr) -> Stmt {
        let value = Some(value.into());
        node!(self, StmtReturn { value })
    }

    /// `break`
    pub fn leave(self) -> Stmt {
        node!(self, StmtBreak {})
    }

    /// `if test: body`
    pub fn when(self, test: Expr, body: Vec<Stmt>) -> Stmt {
        let test = test.into();
        let elif_else_clauses = Vec::new();
        node!(
            self,
            StmtIf {
                test,
                body,
                elif_else_clauses
            }
        )
    }

    /// Several statements in the place of one.
    pub fn block(self, body: Vec<Stmt>) -> Stmt {
        self.when(self.truth(), body)
    }

    /// `while True: body`
    pub fn forever(self, body: Vec<Stmt>) -> Stmt {
        let test = self.truth().into();
        let orelse = Vec::new();
        node!(self, StmtWhile { test, body, orelse })
    }

    /// `try: body` with `except: cleanup; raise`
    pub fn on_error(self, body: Vec<Stmt>, mut cleanup: Vec<Stmt>) -> Stmt {
        let exc = None;
        let cause = None;
        let type_ = None;
        let name = None;
        cleanup.push(node!(self, StmtRaise { exc, cause }));
        let handler = node!(
            self,
            ExceptHandlerExceptHandler {
                type_,
                name,
                body: cleanup
            }
        );
        let handlers = vec![handler];
        let orelse = Vec::new();
        let finalbody = Vec::new();
        node!(
            self,
            StmtTry {
                body,
                handlers,
                orelse,
                finalbody,
                is_star: false
            }
        )
    }
}

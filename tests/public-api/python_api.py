"""Reduces a Python module to a stub: its imports, signatures and attributes, with one line for each."""

from __future__ import annotations

import ast
import re

Function = ast.FunctionDef | ast.AsyncFunctionDef
# Other decorators validate arguments, and do not change how a function is called.
SIGNATURE_DECORATORS = {"classmethod", "contextmanager", "dataclass", "overload", "property", "staticmethod"}


def format_stub(source: str) -> list[str]:
    text = ast.unparse(ast.Module(reduce_body(ast.parse(source).body), []))
    text = re.sub(r":\n +\.\.\.$", ": ...", text, flags=re.MULTILINE)
    return [line for line in text.splitlines() if line]


def placeholder() -> list[ast.stmt]:
    return [ast.Expr(ast.Constant(...))]


def reduce_body(body: list[ast.stmt]) -> list[ast.stmt]:
    return [reduced for statement in body if (reduced := reduce_statement(statement))]


def reduce_statement(statement: ast.stmt) -> ast.stmt | None:
    match statement:
        case ast.FunctionDef() | ast.AsyncFunctionDef():
            return reduce_function(statement)
        case ast.ClassDef():
            statement.body = reduce_body(statement.body) or placeholder()
        case ast.If():
            statement.body = reduce_body(statement.body) or placeholder()
            statement.orelse = reduce_body(statement.orelse)
        case ast.Expr() | ast.ImportFrom(module="__future__") | ast.Assign(targets=[ast.Name(id="__slots__")]):
            return None
    return statement


def reduce_function(function: Function) -> ast.stmt | None:
    decorators = [ast.unparse(decorator) for decorator in function.decorator_list]
    if function.name.startswith("_") and not function.name.endswith("__"):
        return None
    if any(decorator.endswith(".setter") for decorator in decorators):
        return None
    if "property" in decorators and function.returns:
        return ast.AnnAssign(ast.Name(function.name), function.returns, None, simple=1)
    function.decorator_list = [ast.Name(name) for name in decorators if name in SIGNATURE_DECORATORS]
    is_constructor = function.name == "__init__"
    function.body = [line for line in function.body if is_constructor and sets_public_attribute(line)] or placeholder()
    return function


def sets_public_attribute(statement: ast.stmt) -> bool:
    return isinstance(statement, ast.Assign | ast.AnnAssign) and bool(re.match(r"self\.[a-z]", ast.unparse(statement)))

# SPDX-License-Identifier: GPL-3.0-or-later
"""Job files that were written for upstream's client, which reads them with Python 2.

What means the same is read. Where the two Pythons would differ in silence, the file is refused with its line and with what
to write instead, which is right for both.
"""

import ast
import io
import re
import sys
import tokenize
from collections.abc import Callable
from types import CodeType

from .stand_ins import (
    DIVISION,
    DIVISOR,
    NAMES,
    NEW_DIVISION,
    OLD,
    OLD_METHOD,
    PYTHON3,
    RANDOM,
    WRITTEN,
    Ambiguous,
    Written,
    number,
)

__all__ = ["NAMES", "Ambiguous", "read", "remedy"]

# What Python 3 says about a file of Python 2, or the line that it cannot read -> what to write instead.
INSTEAD = {
    r"attribute 'has_key'": "KEY in DICTIONARY",
    r"attribute 'iter(items|keys|values)'": "items(), keys() or values()",
    r"attribute 'next'": "next(x)",
    r"attribute 'decode'": "the string without decode()",
    r"(import name|attribute) 'i(filter|map|zip)'": "the built-in map, filter or zip",
    r"module 'string' has no attribute '(ato[fil]|capitalize|count|find|join(fields)?|lower|replace|[lr]?strip|split(fields)?|upper|zfill)'": (
        "a string method such as TEXT.join(…)"
    ),
    r"module 'string' has no attribute '(letters|lowercase|uppercase)'": "string.ascii_letters, ascii_lowercase or ascii_uppercase",
    r"module 'operator' has no attribute 'div'": "operator.floordiv or operator.truediv",
    r"(import name|attribute) '(url(encode|open|retrieve)|(un)?quote(_plus)?)'|No module named '(urllib2|urlparse|httplib)'": "urllib.parse or urllib.request",
    r"No module named 'c?StringIO'": "from io import StringIO",
    r"No module named 'commands'": "subprocess.getoutput",
    r"No module named '(md5|sha)'|before hashing": "hashlib.md5(TEXT.encode())",
    r"name 'execfile'": "include('FILE')",
    r"name 'file'": "open",
    r"name 'apply'": "FUNCTION(*ARGUMENTS)",
    r"leading zeros": "0o755 instead of 0755",
    r"exception types must be parenthes": "except ERROR as NAME",
    r"SyntaxError: invalid .*`": "repr(x) instead of `x`",
    r"SyntaxError: invalid .*<>": "!= instead of <>",
    r"SyntaxError: invalid .*\braise [\w.]+, ": "raise ERROR(TEXT)",
    r"SyntaxError: invalid .*\bur['\"]": "r'TEXT'",
    r"SyntaxError: invalid .*\d+L\b": "the number without the L suffix",
    r"'cmp'": "key=FUNCTION",
    r"BytesWarning|\(not \"bytes\"\) to str": "OUTPUT.decode(), open(FILE) without 'b', or TEXT without encode()",
    r"bytes-like object is required, not 'str'": "TEXT.encode()",
    r"not supported between instances of '(int|float|str|NoneType)' and '(int|float|str|NoneType)'": "the same type on both sides",
    r"use of tabs": "spaces instead of tabs",
    r"'o?dict_\w+'\)? (and|has|object)": "list(DICTIONARY.keys())",
}
PYTHON2 = re.compile(
    r"Missing parentheses in call|mean \"print|parameters cannot be parenthes|not a text encoding"
    r"|No module named '(__builtin__|ConfigParser|cPickle|Queue)'|name 'reload'"
    r"|(attribute|import name) '(func_\w+|getcwdu|maxint|\w+Type)'"
)
FORMAT = re.compile(r"%[-#0 +]*\d*(?:\.\d+)?([a-zA-Z])")
BYTE = re.compile(r"\\(x[89a-fA-F]|[23][0-7][0-7])")
# What Python 2 cannot read.
NEW = (ast.JoinedStr, ast.AnnAssign, ast.NamedExpr, ast.Nonlocal, ast.YieldFrom, ast.AsyncFunctionDef)
DEEPEST = 1000  # levels of one expression; each term of a sum is a level
ENDS = (tokenize.NEWLINE, tokenize.ENDMARKER, tokenize.COMMENT)
BEGINS = (tokenize.NEWLINE, tokenize.NL, tokenize.INDENT, tokenize.DEDENT, tokenize.COMMENT)


def read(text: str, name: str, tell: Callable[[str], None]) -> CodeType:
    """Return a job file as code, and give notes to `tell`. Raises SyntaxError, or Ambiguous with the line."""
    limit = sys.getrecursionlimit()
    sys.setrecursionlimit(limit + 4 * DEEPEST)
    try:
        return translate(text, name, tell)
    except RecursionError:
        raise make_depth_error(name, None) from None
    finally:
        sys.setrecursionlimit(limit)


def make_depth_error(name: str, line: int | None) -> Ambiguous:
    said = f"an expression has more than {DEEPEST} levels or terms, which is the limit: use a list, as in ''.join([…])"
    return Ambiguous(said, (name, line, None, None))


def check_depth(tree: ast.AST, name: str) -> None:
    level = [tree]
    for _depth in range(DEEPEST + 10):  # the statement around the expression has some levels too
        if not (level := [child for node in level for child in ast.iter_child_nodes(node)]):
            return
    raise make_depth_error(name, next((node.lineno for node in level if isinstance(node, ast.expr)), None))


def check_handlers(tree: ast.AST, text: str, name: str) -> None:
    """Refuse `except ERROR, NAME:` as Python 3.13 does. Python 3.14 reads it as two types of errors."""
    for node in ast.walk(tree):
        if isinstance(node, ast.ExceptHandler) and isinstance(node.type, ast.Tuple):
            # Brackets around the text add a level only if the text has its own parentheses.
            listed = ast.parse(f"[{ast.get_source_segment(text, node.type)}]", mode="eval").body
            if ast.dump(next(ast.iter_child_nodes(listed))) != ast.dump(node.type):
                place = (name, node.lineno, node.type.col_offset + 1, text.split("\n")[node.lineno - 1])
                raise SyntaxError("multiple exception types must be parenthesized", place)


def translate(text: str, name: str, tell: Callable[[str], None]) -> CodeType:
    try:
        tree = ast.parse(text, name)
        if any(isinstance(node, ast.BinOp) and prints(node) for node in ast.walk(tree)):
            text = called(text)
    except SyntaxError as error:
        try:
            text = called(text)
            ast.parse(text, name)
        except SyntaxError as other:
            # A statement `print` is read, so the mistake is the other one.
            raise (other if "call to 'print'" in error.msg and other.filename == name else error) from None
        except tokenize.TokenError:
            raise error from None
    tree = ast.parse(text, name)
    check_depth(tree, name)
    check_handlers(tree, text, name)
    imports = [node for node in tree.body if isinstance(node, ast.ImportFrom) and node.module == "__future__"]
    future, new = {a.name for node in imports for a in node.names}, any(isinstance(n, NEW) for n in ast.walk(tree))
    if not (new or "unicode_literals" in future):
        check_texts(text, name)
    if new and re.search(r"\brandom\b", text) and re.search(r"\b(seed|Random)\((?!\))", text):
        line = min(node.lineno for node in ast.walk(tree) if isinstance(node, NEW))
        tell(
            f"{name}: line {line} needs Python 3, so a seed for `random` gives the numbers of Python 3, not of Python 2"
        )
    tree = ast.fix_missing_locations(Rewriter(text, "division" in future, new).visit(tree))
    if not new:
        check_names(tree, name)
    return compile(tree, name, "exec", dont_inherit=True)


def remedy(said: str) -> str:
    """What to add to Python's message where it is about a file of Python 2."""
    if found := next((text for pattern, text in INSTEAD.items() if re.search(pattern, said)), None):
        return f" (this is Python 2 code, but this client reads job files as Python 3: use {found})"
    return " (this is Python 2 code, but this client reads job files as Python 3)" if PYTHON2.search(said) else ""


# --- print x ---------------------------------------------------------------------------------------------------------


def prints(node: ast.BinOp) -> bool:
    """Whether it is `print >>file`, which Python 3 takes for a calculation."""
    return isinstance(node.op, ast.RShift) and isinstance(node.left, ast.Name) and node.left.id == "print"


def called(text: str) -> str:
    """The text with each statement `print …` as a call, on the same lines."""
    tokens, lines = [*tokenize.generate_tokens(io.StringIO(text).readline)], text.split("\n")
    found, begins = [], True
    for index, token in enumerate(tokens):
        if begins and token.string == "print" and tokens[index + 1].string not in ("=", ".", ","):
            found.append(index)
        begins = token.type in BEGINS or token.string in (";", ":")
    for index in reversed(found):
        depth, last, commas = 0, index, []
        while tokens[last + 1].type not in ENDS and not (tokens[last + 1].string == ";" and not depth):
            last += 1
            depth += (tokens[last].string in tuple("([{")) - (tokens[last].string in tuple(")]}"))
            commas += [last] if tokens[last].string == "," and not depth else []
        start, more = tokens[index].end, ""
        if last > index and tokens[index + 1].string == ">>":
            first = commas[0] if commas else last + 1
            more = f", file={between(lines, tokens[index + 1].end, tokens[first - 1].end)}"
            start = tokens[min(first, last)].end
        end = tokens[last].end
        if commas and commas[-1] == last and last > index:
            end, more = tokens[last - 1].end, f"{more}, end=' '"
        inside = between(lines, start, end) if start < end else ""
        replace(lines, tokens[index].end, tokens[last].end, f"({(inside + more).strip(', ')})")
    return "\n".join(lines)


def between(lines: list[str], start: tuple[int, int], end: tuple[int, int]) -> str:
    if start[0] == end[0]:
        return lines[start[0] - 1][start[1] : end[1]]
    return "\n".join([lines[start[0] - 1][start[1] :], *lines[start[0] : end[0] - 1], lines[end[0] - 1][: end[1]]])


def replace(lines: list[str], start: tuple[int, int], end: tuple[int, int], text: str) -> None:
    """Put the text there; what has become shorter keeps its number of lines."""
    text += lines[end[0] - 1][end[1] :]
    made = (lines[start[0] - 1][: start[1]] + text).split("\n")
    lines[start[0] - 1 : end[0]] = made + [""] * (end[0] - start[0] + 1 - len(made))


# --- what differs in silence -----------------------------------------------------------------------------------------


class Rewriter(ast.NodeTransformer):
    """a / b -> __division(a, b), d.iteritems() -> __old_method("iteritems", d), and the like (stand_ins.py)"""

    def __init__(self, text: str, divides: bool, new: bool) -> None:
        self.divides = divides  # as Python 3 does, because the file says so
        self.new = new  # nothing that Python 2 could read
        self.lines = text.split("\n")

    def visit_Call(self, node: ast.Call) -> ast.expr:
        self.generic_visit(node)
        name = ast.unparse(node.func) if isinstance(node.func, (ast.Name, ast.Attribute)) else ""
        if name in ("int", "long", "math.floor") and len(node.args) == 1:
            becomes(node.args[0], "whole")
        for keyword in node.keywords:
            if keyword.arg == "cpu":
                becomes(keyword.value, "share")
        if not (isinstance(node.func, ast.Attribute) and node.func.attr in OLD):
            return node
        arguments = [ast.Constant(node.func.attr), node.func.value, *node.args]
        return ast.copy_location(ast.Call(ast.Name(OLD_METHOD, ast.Load()), arguments, node.keywords), node)

    def visit_BinOp(self, node: ast.BinOp) -> ast.expr:
        self.generic_visit(node)
        if isinstance(node.op, ast.Mod) and isinstance(node.left, ast.Constant) and isinstance(node.left.value, str):
            values = node.right.elts if isinstance(node.right, ast.Tuple) else [node.right]
            for kind, value in zip(FORMAT.findall(node.left.value.replace("%%", "")), values, strict=False):
                becomes(value, "whole" if kind in "di" else "")
        if self.divides or not isinstance(node.op, ast.Div):
            return node
        name = ast.Name(NEW_DIVISION if self.new else DIVISION, ast.Load())
        return ast.copy_location(ast.Call(name, [node.left, node.right], []), node)

    def visit_AugAssign(self, node: ast.AugAssign) -> ast.stmt:
        self.generic_visit(node)
        if isinstance(node.op, ast.Div) and not self.divides:
            arguments = [node.value, ast.Name(NEW_DIVISION if self.new else DIVISION, ast.Load())]
            node.value = ast.copy_location(ast.Call(ast.Name(DIVISOR, ast.Load()), arguments, []), node.value)
        return node

    def visit_Name(self, node: ast.Name) -> ast.expr:
        if not (self.new and isinstance(node.ctx, ast.Load) and node.id in ("oct", "round")):
            return node
        return ast.copy_location(ast.Attribute(ast.Name(PYTHON3, ast.Load()), node.id, ast.Load()), node)

    def visit_Constant(self, node: ast.Constant) -> ast.expr:
        if not isinstance(node.value, float):
            return node
        line = self.lines[node.lineno - 1].encode()[node.col_offset : node.end_col_offset].decode()
        if not isinstance(number(line), Written):
            return node
        return ast.copy_location(ast.Call(ast.Name(WRITTEN, ast.Load()), [ast.Constant(line)], []), node)

    def visit_MatchValue(self, node: ast.MatchValue) -> ast.MatchValue:
        return node  # which takes constants only

    def visit_Import(self, node: ast.Import) -> ast.Import:
        for alias in node.names:
            if alias.name == "random" and not self.new:
                alias.name, alias.asname = RANDOM, alias.asname or "random"
        return node

    def visit_ImportFrom(self, node: ast.ImportFrom) -> ast.ImportFrom:
        node.module = RANDOM if node.module == "random" and not self.new else node.module
        return node


def becomes(value: ast.expr, what: str) -> None:
    """Tell a division what the next step makes of it."""
    if what and isinstance(value, ast.Call) and isinstance(value.func, ast.Name) and value.func.id == DIVISION:
        value.keywords = [ast.keyword("becomes", ast.Constant(what))]


def check_texts(text: str, file: str) -> None:
    """Refuse a text whose bytes are written one by one, which makes letters in Python 2 only."""
    for token in tokenize.generate_tokens(io.StringIO(text).readline) if BYTE.search(text) else ():
        if token.type != tokenize.STRING or token.string[0] not in "'\"" or not BYTE.search(token.string):
            continue
        escaped = re.sub(r"[^\x00-\x7f]+", lambda m: "".join(f"\\x{b:02x}" for b in m[0].encode()), token.string)
        here = ast.literal_eval(token.string)
        try:
            there = ast.literal_eval(f"b{escaped}").decode()
        except UnicodeDecodeError:
            continue  # letters of Latin-1, which Python 2 could not send
        if there != here:
            said = f"{token.string[:60]} is {there[:60]!r} in Python 2 but {here[:60]!r} in Python 3"
            raise Ambiguous(
                f"{said}: use the literal characters instead of byte escapes", (file, token.start[0], None, None)
            )


def check_names(tree: ast.Module, file: str) -> None:
    """Refuse the use of a variable that a list comprehension has changed in Python 2, and not in Python 3."""
    functions = [node.body for node in ast.walk(tree) if isinstance(node, ast.FunctionDef)]
    for body in [tree.body, *functions]:
        stored: dict[str, str] = {}  # name -> what gave it its value
        for statement in body:
            inner = {
                (target.id, node.lineno)
                for node in ast.walk(statement)
                if isinstance(node, ast.ListComp)
                for part in node.generators
                for target in ast.walk(part.target)
                if isinstance(target, ast.Name)
            }
            names = [node for node in ast.walk(statement) if isinstance(node, ast.Name)]
            for node in names:
                if isinstance(node.ctx, ast.Load) and stored.get(node.id, "").isdigit() and node.id not in dict(inner):
                    text = f"{node.id} is overwritten by the list comprehension on line {stored[node.id]} in Python 2 but not in Python 3"
                    raise Ambiguous(f"{text}: rename the loop variable", (file, node.lineno, None, None))
            for name, line in inner:
                if name in stored:
                    stored[name] = str(line)
            for node in names:
                if isinstance(node.ctx, ast.Store) and node.id not in dict(inner):
                    stored[node.id] = "statement"

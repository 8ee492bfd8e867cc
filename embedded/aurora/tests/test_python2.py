# SPDX-License-Identifier: GPL-3.0-or-later
"""Job files that were written for Python 2: what is read, what is refused, and with which remedy."""

import json
import os
import re
import subprocess

import pytest
import test_job_files
from test_job_files import TASK, data, job, task_of

job_file = test_job_files.job_file


@pytest.mark.parametrize(
    ("line", "instead"),
    [
        ("raise ValueError, 'x'", r"raise ERROR\(TEXT\)"),
        ("x = 1 <> 2", "!= instead of <>"),
        ("x = `1`", "repr"),
        ("x = 10L", "without the L suffix"),
        ("x = 0755", "0o755"),
        ("try:\n  pass\nexcept ValueError, e:\n  pass", "except ERROR as NAME"),
        ("try:\n  pass\nexcept (KeyError, ValueError), e:\n  pass", "except ERROR as NAME"),
        ("print 'x'\ntry:\n  pass\nexcept (KeyError), e:\n  pass", "except ERROR as NAME"),
        ("import urllib2", "urllib.request"),
        ("from StringIO import StringIO", "from io import"),
        ("file('x')", "open"),
        ("execfile('x')", "include"),
        ("dict.iteritems({})", r"items\(\)"),
        ("{}.keys() + ['x']", r"list\(DICTIONARY.keys\(\)\)"),
        ("{1: 2}.keys()[0]", r"list\(DICTIONARY.keys\(\)\)"),
        ("'x'.decode('utf-8')", "the string without decode()"),
        ("if True:\n\tx = 1\n        y = 2", "spaces instead of tabs"),
        ("[1].sort(cmp=None)", "key=FUNCTION"),
        ("from urllib import urlencode", "urllib.parse"),
        ("from itertools import izip", "the built-in map, filter or zip"),
        ("import itertools; itertools.izip", "the built-in map, filter or zip"),
        ("import string; string.join(['a'], '-')", "TEXT.join"),
        ("import string; string.uppercase", "string.ascii_letters"),
        ("import urllib; urllib.quote('a b')", "urllib.parse"),
        ("import operator; operator.div(4, 2)", "operator.floordiv"),
        ("None < 1", "the same type on both sides"),
        ("import base64; base64.b64encode('x')", r"TEXT.encode\(\)"),
        ("'run ' + b'x'", r"OUTPUT.decode\(\)"),
        ("import hashlib; hashlib.md5('x')", "encode"),
        ("import md5", "hashlib"),
        ("apply(max, [1, 2])", "ARGUMENTS"),
    ],
)
def test_file_of_python_2_is_told_what_to_write(job_file, line, instead):
    with pytest.raises(job_file.error, match=rf"line \d+: .*this is Python 2 code, but .*: use .*{instead}"):
        job_file(f"{line}\n{job()}")


@pytest.mark.parametrize("line", ["from sys import maxint", "'x'.encode('hex')", "import Queue"])
def test_other_file_of_python_2_is_told_so(job_file, line):
    with pytest.raises(
        job_file.error, match=r"\(this is Python 2 code, but this client reads job files as Python 3\)$"
    ):
        job_file(f"{line}\n{job()}")


@pytest.mark.parametrize(
    ("line", "printed"),
    [
        ("print 'for', 3", "for 3\n"),
        ("print; print 'a'", "\na\n"),
        ("print 'a',; print 'b'", "a b\n"),
        ("import sys\nprint >>sys.stdout, 'x', \\\n  'y'", "x y\n"),
        ("if 1: print ('%s') % 'x'  # why\nprint ''", "x\n\n"),
        ("print [1,\n  2]\nprint ''", "[1, 2]\n\n"),
        ("print('a', 'b')", "a b\n"),  # which both Pythons read
    ],
)
def test_print_of_python_2_is_read(job_file, capsys, line, printed):
    assert job_file(f"{line}\n{job()}")["instanceCount"] == 1
    assert capsys.readouterr().out == printed
    with pytest.raises(job_file.error, match=rf"line {line.count(chr(10)) + 2}: ZeroDivisionError"):
        job_file(f"{line}\n1 % 0\n")


@pytest.mark.parametrize(
    ("expression", "text"),
    [
        ("'-Xmx%sm' % (1*GB/MB)", "-Xmx1024m"),
        ("7/2.0", "3.5"),
        ("[map(str, [1]), filter(None, []), zip([1], [2]), range(2)]", "[['1'], [], [(1, 2)], [0, 1]]"),
        ("unicode(long(3)) + str(len(xrange(4)))", "34"),
        ("'%d %s' % (round(2.4), round(5.0) / 2)", "2 2.5"),
        ("[filter(str.isdigit, 'a1b2'), filter(None, (0, 1))]", "['12', (1,)]"),
        ("[hash('shop') % 60, hash(''), hash(7)]", "[20, 0, 7]"),
        ("[{'a': 1}.has_key('a'), *{'b': 2}.iteritems()]", "[True, ('b', 2)]"),
        ("[hash(('www-data', 'report')) % 60, hash(0.1) % 1000]", "[37, 278]"),
        ("map(None, [1], [2]) + map(None, [3])", "[(1, 2), 3]"),
        ("'-Xmx%dm, %s' % (1025/2, int(7/2))", "-Xmx512m, 3"),
    ],
)
def test_what_both_pythons_can_mean_is_what_it_was(job_file, expression, text):
    made = job_file(
        f"x = 8\nx /= 2\nassert repr(x) == '4'\n{job(task=TASK.replace(chr(39) + 'true' + chr(39), f'str({expression})'))}"
    )
    assert data(made)["task"]["processes"][0]["cmdline"] == text


@pytest.mark.parametrize("other_line", ["name = 'shop'", "name = f'shop'", "count: int = 1"])
def test_another_line_does_not_change_a_division(job_file, other_line):
    lines = (
        "half = 8\nhalf /= 2\nassert repr((1024 / 2, half, range(4 / 2), round(4.0) / 2)) == '(512, 4, [0, 1], 2.0)'"
    )
    assert job_file(f"{other_line}\n{lines}\n{job()}")


def test_a_line_that_changes_seeded_numbers_is_named(job_file, capsys):
    assert job_file(f"import random\nrandom.seed(7)\nname = f'shop'\n{job()}")
    assert "line 3 needs Python 3, so a seed for `random` gives the numbers of Python 3" in capsys.readouterr().err


def test_view_in_a_text_is_refused(job_file):
    with pytest.raises(job_file.error, match=r"a string contains 'dict_keys\(\[': convert the value with list"):
        job_file(job(task=TASK.replace("'true'", "'echo %s' % {'a': 1}.keys()")))


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("x = 3/2", "line 1: 3/2 is 1 in Python 2 but 1.5 in Python 3: use 3//2 or 3/2.0"),
        ("x = 3\nx /= 2", "line 2: 3/2 is 1"),
        ("conf = {'heap': 1025}\nconf['heap'] /= 2", "line 2: 1025/2 is 512 in Python 2 but 512.5 in Python 3"),
        ("x = int(-5/2)", "-5/2 is -3"),
        (
            r"x = 'a'" + "\n" + r"""x = "\xe2\x9c\x93 done\"" """,
            'line 2: "\\xe2\\x9c\\x93 done\\"" is \'✓ done"\' in Python 2',
        ),
        (
            "'%s' % round(2.4)",
            "line 1: the result of round() is formatted as 2.0 in Python 2 but 2 in Python 3: use int(round",
        ),
        ("map(max, [1, 2], [3])", "line 1: map() stops at the end of the longest list in Python 2"),
        ("\noct(493)", "line 2: oct(493) is 0755 in Python 2 but 0o755 in Python 3: use '0%o' % 493"),
        ("round(2.5)", "line 1: round(2.5) is 3 in Python 2 but 2 in Python 3: use 3"),
        (
            "n = 'a'\n[n for n in 'xy']\ny = n",
            "line 3: n is overwritten by the list comprehension on line 2 in Python 2 but not",
        ),
    ],
)
def test_what_would_change_its_sense_in_silence_is_refused(job_file, text, said):
    with pytest.raises(job_file.error, match=re.escape(said)):
        job_file(f"{text}\n{job()}")


@pytest.mark.parametrize(
    "text",
    [
        "from __future__ import division\nassert 3/2 == 1.5",
        "n = 'a'\n[n for n in 'xy']\nn = 'b'\ny = n",
        "for n in 'xy': pass\nx = [n for n in 'ab']\nx = [n for n in x]",
        "x = [n for n in 'ab']",
        "try:\n  pass\nexcept (KeyError,  # why\n  ValueError) as e:\n  pass\nexcept ():\n  pass",
        "from apache.aurora.config.schema.base import *\nfrom apache.thermos.config.schema import Process",
        "from twitter.common import log\nlog.info('x')",
        r"x = ['caf\xe9', u'\xe2\x9c\x93', r'\xe2\x9c\x93', '\x1b[0m', '✓ \x41']",
        r"from __future__ import unicode_literals; x = '\xe2\x9c\x93'",
    ],
)
def test_what_is_clear_is_left_alone(job_file, text):
    assert job_file(f"{text}\n{job()}")


def test_seed_gives_the_numbers_of_python_2(job_file):
    """As Python 2.7 printed them."""
    lines = """
import random
from random import Random, sample
random.seed('nightly-report')
hours = list(range(10))
random.shuffle(hours)
assert [random.randint(0, 59), random.choice('abcdefg'), hours] == [20, 'b', [7, 3, 1, 5, 4, 9, 0, 2, 6, 8]]
assert [Random(seed).randint(0, 3599) for seed in ('', 7, 0.25, 'Größe')] == EXPECTED
"""
    assert job_file(lines.replace("EXPECTED", "[3039, 1165, 77, 419]") + job())
    import random

    random.seed("nightly-report")
    assert random.randint(0, 59) == 32  # for all others, and for files that Python 2 cannot read


# What the documentation of earlier releases asked for.
PYTHON3 = """
import itertools, math
ports = filter(lambda port: port != 8000, itertools.count(8000))
assert next(ports) == 8001
hosts = filter(lambda host: host > 'a', ['a', 'b', 'c'])
assert (next(hosts), [*hosts], next(map(str, [1])), next(filter(str.isdigit, 'a1'))) == ('b', ['c'], '1', '1')
assert dict(zip(['a'], [1], strict=True)) == {'a': 1}
assert round(1.234, ndigits=1) == 1.2
assert isinstance(range(3), range) and range(1, 10, 2).stop == 10 and range(10**12)[5] == 5
assert (int(5 / 2), math.floor(5 / 2)) == (2, 2)
"""


def test_ordinary_python_3_is_read(job_file):
    assert job_file(PYTHON3 + job())
    made = task_of(job_file, task=TASK.replace("cpu=0.5", "cpu=1/4"))
    assert made["resources"][0] == {"numCpus": 0.25}
    new = "f'-Xmx{round(5 / 2 * 100)}m {round(2.5)} {oct(8)}'"
    made = job_file(job(task=TASK.replace("'true'", new)))
    assert data(made)["task"]["processes"][0]["cmdline"] == "-Xmx250m 2 0o10"


@pytest.mark.parametrize("line", ["raise ValueError('use `x` <> 10L')", "f(x for x in [], 1)", "x = = 1", "x.next"])
def test_other_mistake_is_no_python_2(job_file, line):
    with pytest.raises(job_file.error) as refusal:
        job_file(f"{line}\n{job()}")
    assert "Python 2" not in str(refusal.value)


def test_installed_program_reads_a_file_the_same_each_time(installed, tmp_path):
    """Also where the file writes a set into a command, or what a program printed."""
    names = [f"db{i}" for i in range(30)]
    environment = {**os.environ, "HOME": str(tmp_path), "PYTHONHASHSEED": "7"}

    def inspect(expression, python=()):
        (tmp_path / "job.aurora").write_text(job(task=TASK.replace("'true'", expression)))
        command = [
            *python,
            installed / "usr/bin/aurora",
            "job",
            "inspect",
            "--write-json",
            "example/www-data/prod/hello",
            "job.aurora",
        ]
        return subprocess.run(command, env=environment, cwd=tmp_path, capture_output=True, text=True, check=False)

    first, again = (inspect(f"','.join(set({names})) + str(hash('shop') % 60)") for _ in range(2))
    assert first.stdout == again.stdout != ""
    environment["PYTHONHASHSEED"] = "8"
    assert inspect(f"','.join(set({names})) + str(hash('shop') % 60)").stdout == first.stdout
    as_pipx = ("/usr/bin/python3", "-E")
    assert inspect(f"','.join(set({names})) + str(hash('shop') % 60)", as_pipx).stdout == first.stdout
    seen = inspect("__import__('os').environ.get('PYTHONHASHSEED')")
    assert json.loads(seen.stdout)["task"]["processes"][0]["cmdline"] == "8"  # as for what it starts
    code, said = (done := inspect("'run %s' % __import__('subprocess').check_output('date')")).returncode, done.stderr
    assert (code, "use OUTPUT.decode()" in said, "job.aurora, line 1: BytesWarning" in said) == (3, True, True), said
    said = inspect("__import__('subprocess').check_output('date')").stderr
    assert "line 1: task.processes[0].cmdline: str() on a bytes instance" in said
    assert "use OUTPUT.decode()" in said

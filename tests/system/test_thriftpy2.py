# SPDX-License-Identifier: GPL-3.0-or-later
"""Aurora's messages as a library of others writes and reads them, from a description that is made of the same table."""

from __future__ import annotations

import random
import string

import pytest
import thriftpy2
from ansible_collections.aurora.cluster.plugins.module_utils._aurora_api import wire
from ansible_collections.aurora.cluster.plugins.module_utils._aurora_api.structures import (
    CALLS,
    ENUMERATIONS,
    STRUCTURES,
)
from thriftpy2.protocol import TApacheJSONProtocol, TBinaryProtocol
from thriftpy2.transport import TMemoryBuffer

# All that Aurora's schedulers 0.22 and 0.25 answer, by their own description.
METHODS = """
abortJobUpdate addInstances commitRecovery createJob deleteRecoveryTasks descheduleCronJob drainHosts endMaintenance forceTaskState
getConfigSummary getJobSummary getJobUpdateDetails getJobUpdateDiff getJobUpdateSummaries getJobs getPendingReason getQuota
getRoleSummary getTasksStatus getTasksWithoutConfigs getTierConfigs killTasks listBackups maintenanceStatus pauseJobUpdate
performBackup populateJobConfig pruneTasks pulseJobUpdate queryRecovery replaceCronTemplate restartShards resumeJobUpdate
rollbackJobUpdate scheduleCronJob setQuota slaDrainHosts snapshot stageRecovery startCronJob startJobUpdate startMaintenance
triggerExplicitTaskReconciliation triggerImplicitTaskReconciliation unloadRecovery
"""
LEFT_OUT: dict[str, str] = {}  # a method -> why our table does not have it
LETTERS = string.printable + "äßéΩ안部😀"
LIMITS = {"i32": 2**31, "i64": 2**63}
FORMS = {wire.BINARY: TBinaryProtocol, wire.JSON: TApacheJSONProtocol}


def fields(text):
    """[number, name, type] of each field."""
    return [part.split(" ", 2) for part in text.split(", ") if part]


def declared(kind):
    """set Resource -> set<Resource>"""
    head, _blank, rest = kind.partition(" ")
    return f"{head}<{','.join(rest.split()) if head == 'map' else declared(rest)}>" if rest else head


def description():
    """The table in Thrift's own language, each structure behind those that it needs."""
    written, done = [], set()

    def add(name):
        if name in done or name not in STRUCTURES:
            return
        done.add(name)
        for _number, _name, kind in fields(STRUCTURES[name]):
            add(kind.rpartition(" ")[2])
        written.append(f"struct {name} {{ {members(STRUCTURES[name], 'optional ')} }}")

    def members(text, requirement=""):
        return ", ".join(f"{number}: {requirement}{declared(kind)} {name}" for number, name, kind in fields(text))

    for name in STRUCTURES:
        add(name)
    enums = [f"enum {n} {{ {', '.join(f'{w} = {v}' for w, v in words.items())} }}" for n, words in ENUMERATIONS.items()]
    calls = [f"Response {name}({members(text)})" for name, text in CALLS.items()]
    return "\n".join([*enums, *written, "service Aurora {", *calls, "}"])


@pytest.fixture(scope="module")
def theirs(tmp_path_factory):
    path = tmp_path_factory.mktemp("thrift") / "aurora.thrift"
    path.write_text(description())
    return thriftpy2.load(str(path), module_name="aurora_thrift")


class Values:
    """Random values of our form. A seed gives the same each time."""

    def __init__(self, seed):
        self.random = random.Random(seed)

    def of(self, kind, depth=0):
        head, _blank, rest = kind.partition(" ")
        if head in ENUMERATIONS:
            return self.random.choice([*ENUMERATIONS[head]])
        if head in LIMITS:
            return self.random.randrange(-LIMITS[head], LIMITS[head])
        if head == "bool":
            return self.random.random() < 0.5
        if head == "double":
            return self.random.uniform(-1e9, 1e9)
        if head == "string":
            return "".join(self.random.choices(LETTERS, k=self.random.randrange(9)))
        count = 0 if depth > 5 else self.random.randrange(4)
        if head in ("list", "set"):
            return [self.of(rest, depth + 1) for _item in range(count)]
        if head == "map":
            key, value = rest.split()
            return {self.of(key, depth + 1): self.of(value, depth + 1) for _item in range(count)}
        return self.fields(STRUCTURES[head], depth + 1)

    def fields(self, text, depth=0):
        """Most of the fields, so that both find out what is not set."""
        return {name: self.of(kind, depth) for _number, name, kind in fields(text) if self.random.random() < 0.8}


def to_theirs(module, kind, value):
    head, _blank, rest = kind.partition(" ")
    if head in ENUMERATIONS:
        return ENUMERATIONS[head][value]
    if head in ("list", "set"):
        return [to_theirs(module, rest, item) for item in value]
    return filled(module, getattr(module, head)(), STRUCTURES[head], value) if head in STRUCTURES else value


def filled(module, made, text, value):
    for _number, name, kind in fields(text):
        if name in value:
            setattr(made, name, to_theirs(module, kind, value[name]))
    return made


def to_ours(kind, value):
    head, _blank, rest = kind.partition(" ")
    if head in ENUMERATIONS:
        return next(name for name, number in ENUMERATIONS[head].items() if number == value)
    if head in ("list", "set"):
        return [to_ours(rest, item) for item in value]
    return taken(STRUCTURES[head], value) if head in STRUCTURES else value


def taken(text, made):
    found = {name: (kind, getattr(made, name)) for _number, name, kind in fields(text)}
    return {name: to_ours(kind, value) for name, (kind, value) in found.items() if value is not None}


def protocol(form, data=b""):
    buffer = TMemoryBuffer(data)
    return FORMS[form](buffer), buffer


def exchanged(module, form, message, made, text):
    """Our message as the library reads it, and its own as we do."""
    reading, _buffer = protocol(form, wire.pack(message, form))
    assert tuple(reading.read_message_begin()) == (message.name, message.kind, message.number)
    empty = type(made)()
    reading.read_struct(empty)
    writing, buffer = protocol(form)
    writing.write_message_begin(message.name, message.kind, message.number)
    writing.write_struct(filled(module, made, text, message.values))
    writing.write_message_end()
    return taken(text, empty), wire.unpack(buffer.getvalue(), form)


@pytest.mark.parametrize("name", STRUCTURES)
def test_structures(theirs, name):
    for seed in range(20):
        value = Values(f"{name} {seed}").fields(STRUCTURES[name])
        reading, _buffer = protocol(wire.BINARY, wire.pack_structure(name, value))
        made = getattr(theirs, name)()
        reading.read_struct(made)
        assert taken(STRUCTURES[name], made) == value
        writing, buffer = protocol(wire.BINARY)
        writing.write_struct(filled(theirs, getattr(theirs, name)(), STRUCTURES[name], value))
        assert wire.unpack_structure(name, buffer.getvalue()) == value


@pytest.mark.parametrize("form", FORMS, ids=["binary", "json"])
@pytest.mark.parametrize("name", CALLS)
def test_calls_and_their_answers(theirs, name, form):
    for seed in range(5):
        values = Values(f"{name} {seed}")
        call = wire.Message(name, wire.CALL, seed, values.fields(CALLS[name]))
        read, written = exchanged(theirs, form, call, getattr(theirs.Aurora, f"{name}_args")(), CALLS[name])
        assert (read, written) == (call.values, call)
        answer = wire.Message(name, wire.ANSWER, seed, {"success": values.of("Response")})
        made = getattr(theirs.Aurora, f"{name}_result")()
        read, written = exchanged(theirs, form, answer, made, "0 success Response")
        assert (read, written) == (answer.values, answer)


def test_every_value_of_an_enumeration(theirs):
    for name, words in ENUMERATIONS.items():
        assert words == getattr(theirs, name)._NAMES_TO_VALUES


def test_every_method_of_aurora_is_there():
    assert {*METHODS.split()} - {*CALLS} == {*LEFT_OUT}
    assert {*CALLS} <= {*METHODS.split()}
    assert all(LEFT_OUT.values())

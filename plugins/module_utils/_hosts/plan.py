# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a hosts file has to become: pure functions from bytes to bytes. Nothing here touches a file."""

from __future__ import annotations

import re
from collections import namedtuple
from collections.abc import Callable, Iterable, Iterator, Mapping

from ansible_collections.aurora.cluster.plugins.module_utils._hosts.blocks import OURS, Block, check_apart, find_blocks
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.entries import (
    RESERVED,
    HostsError,
    check_name,
    is_loopback,
    normalise,
    shown,
)
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.lines import (
    LOOKS_LIKE_MEMORY,
    give_names_back,
    read_entry,
    take_names_off,
    to_text,
)
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.rewriters import PROXMOX

BOM = b"\xef\xbb\xbf"
# A file that is written in place ends in this line if its writer was killed before it could cut the file above it.
LEFT_OVER = b"# aurora.cluster: the file ends above this line, which the next run removes\n"
# A machine that settings reach by its name.
REACHED = re.compile(rb"(?<![\w.-])([\w.-]+):\d")

# entries are what normalise() returns, kept the names in them that nobody asked for, hostname is the machine's own.
# is_among() tells whether the machine is among the entries, which takes a while.
Request = namedtuple(
    "Request",
    "block entries state format loopback on_conflict adopt hostname kept is_among",
    defaults=[(), lambda: True],
)
# released is [{line, address, names}], replaced the blocks in whose place the new one is.
Plan = namedtuple("Plan", "content released warnings replaced")


def request_of(params: Mapping, entries: list, hostname: str, is_among: Callable[[], bool] = lambda: True) -> Request:
    """The Request of the module's options, with its entries normalised."""
    own = {name: params[name] for name in Request._fields if name in params and name != "entries"}
    return Request(**own, entries=entries, hostname=hostname, is_among=is_among)


def make_plan(content: bytes, request: Request) -> Plan:
    """Return the Plan that brings content, the bytes of a hosts file, to what request asks for."""
    bom = BOM if content.startswith(BOM) else b""
    text = content[len(bom) :].replace(LEFT_OVER, b"")
    new = _render(request)
    if new and text.endswith(b"\r"):
        text += b"\n"
    lines = text.split(b"\n")
    # The addresses that the block gives to each name, by the name in lower case.
    ours = {}
    for address, names in request.entries:
        for name in " ".join(names).lower().encode().split():
            ours[name] = (*ours[name], address) if name in ours else (address,)
    warnings = []

    adopt = [item for item in map(Block.meant, request.adopt) if new and item.name != request.block]
    blocks = find_blocks(text, lines, adopt)
    replaced = [block for block in blocks if block.name == request.block]
    if len(replaced) > 1:
        raise HostsError(f"{replaced[1]} is a duplicate of {replaced[0]}. Nothing was changed: remove one of them")
    inside = [index for block in replaced for index in range(block.first, block.last + 1)]
    # Reading thousands of lines takes long, and mostly they are the wanted ones.
    pairs = request.entries if [lines[index] for index in inside] == new else pairs_of(lines, inside)
    before = {address for address, _names in pairs}
    if new:
        replaced += _adopted(lines, blocks, adopt, ours, warnings)
    for block in replaced:
        check_apart(block, blocks)
        held = lines[block.first : block.last + 1]
        gone = range(block.first, block.last + 1)
        if held != new and [line.rstrip(b"\r") for line in held] != new:
            own = block.name == request.block
            gone = [index for index in gone if not _stays(lines[index], own)]
            warnings.extend(_what_goes(lines, block, gone, ours.keys() - (request.kept if own else ()), own))
        # The others keep their numbers.
        for index in gone:
            lines[index] = None
    others = [block for block in blocks if block not in replaced]
    for block in others:
        held = [line.rstrip(b"\r") for line in lines[block.first + 1 : block.last]]
        if block.name and ours and held == new[1:-1]:
            warnings.append(
                f"{block} has the same entries as this cluster's block, so any run that changes an address will fail. {_former(block)}"
            )
    released = _rewrite_outside(lines, request, ours, others, warnings)
    warnings.extend(_used_again(lines, request, before, others))
    if lines[-1] is None:
        lines.append(b"")
    if new:
        rest = b"\n".join([line for line in lines if line is not None])
        cr = b"\r" if rest.count(b"\r\n") * 2 > rest.count(b"\n") else b""
        if lines[-1]:
            lines[-1:] = [lines[-1] + cr, b""]
        lines.insert(replaced[0].first if replaced else -1, b"\n".join([line + cr for line in new]))
    return Plan(bom + b"\n".join([line for line in lines if line is not None]), released, warnings, replaced)


def keep_reached(content: bytes, request: Request, settings: list[bytes]) -> Request:
    """The request, and the names that its block in content has besides, as far as settings hold them with a port."""
    reached = {name.lower() for text in settings for name in REACHED.findall(text)}
    if reached:
        reached -= {name.lower().encode() for _address, names in request.entries for name in names}
    if not reached:
        return request
    text = content[len(BOM) :] if content.startswith(BOM) else content
    lines = text.split(b"\n")
    own = [block for block in find_blocks(text, lines, []) if block.name == request.block]
    inside = dict.fromkeys(index for block in own for index in range(block.first, block.last + 1))
    # Somebody has given these an address that would be a conflict with the one kept.
    reached -= {name.lower() for index, line in enumerate(lines) if index not in inside for name in read_entry(line)[1]}
    kept = [(address, name) for address, name in pairs_of(lines, inside) if name in reached and _is_host_name(name)]
    if not kept:
        return request
    entries = [*request.entries, *((address, (to_text(name),)) for address, name in kept)]
    return request._replace(entries=normalise(entries, "warn"), kept={name for _address, name in kept})


def _is_host_name(name: bytes) -> bool:
    """Whether a block may hold the name: somebody can have written another there, such as localhost."""
    try:
        return bool(check_name(to_text(name), underscores=True))
    except HostsError:
        return False


def _render(request: Request) -> list[bytes]:
    """The lines of the block, none where there is to be no block."""
    if request.state == "absent":
        return []
    if request.format == "line_per_name":
        entries = [f"{address}\t{name}" for address, names in request.entries for name in names]
    else:
        entries = [f"{address}\t{' '.join(names)}" for address, names in request.entries]
    begin, end = (OURS.replace("{mark}", mark) + request.block for mark in ("BEGIN", "END"))
    return "\n".join([begin, *entries, end]).encode().split(b"\n")


def _adopted(
    lines: list[bytes], blocks: list[Block], adopt: list[Block], ours: dict, warnings: list[str]
) -> Iterator[Block]:
    """The blocks of other programs that the request takes over: those that hold a name of ours."""
    for block in blocks:
        if any(item.writer == block.writer and item.label in (block.label, "any") for item in adopt):
            if any(name in ours for _address, name in pairs_of(lines, range(block.first, block.last + 1))):
                yield block
            elif block.first != block.last:
                warnings.append(
                    f"{block} was not adopted because it contains none of the requested names. If the block is not yours, "
                    "remove it from the adopt list; otherwise delete it manually"
                )


def pairs_of(lines: list[bytes], indexes: Iterable[int]) -> list[tuple[str, bytes]]:
    """(address, name in lower case) of all that lines give an address to, or did before names were taken off them."""
    entries = [read_entry(part) for index in indexes for part, _taken in _parts(lines, index)]
    return [(address, name.lower()) for address, names in entries for name in names]


def _parts(lines: list[bytes], index: int) -> list[tuple[bytes, dict[str, list[bytes]]]]:
    """What give_names_back() makes of a line; its error names the line."""
    try:
        return give_names_back(lines[index].rstrip(b"\r"))
    except HostsError as exc:
        raise HostsError(f"line {index + 1} {exc}") from None


def _stays(line: bytes, own: bool) -> bool:
    """Whether a line outlives the block it has got into: the machine needs it, or it remembers names taken off it."""
    names = line.partition(b"#")[0].split()[1:]
    return any(RESERVED.fullmatch(to_text(name)) for name in names) or (own and bool(LOOKS_LIKE_MEMORY.search(line)))


def _what_goes(lines: list[bytes], block: Block, gone: list[int], asked: set[bytes], own: bool) -> Iterator[str]:
    """Warnings about what goes with a block, the lines at the indexes gone, that nobody would expect to."""
    inside = [index for index in gone[1:-1] if lines[index].strip()]
    strange = [str(index + 1) for index in inside if b"#" in lines[index] or not read_entry(lines[index])[1]]
    if strange:
        yield f"removed {'line' if len(strange) == 1 else 'lines'} {', '.join(strange)} from the {block.kind}: only plain host entries are kept"
    pairs = pairs_of(lines, gone)
    lost = [f"{to_text(name)} ({address})" for address, name in pairs if name not in asked]
    if lost and not own:
        yield f"adopting {block} removes names that are not listed in entries: {shown(lost)}"
    elif asked and pairs and len(lost) == len(pairs):
        yield (
            f"all previous names in the block {block.name!r} are being replaced: {shown(lost)}. If they came from another "
            "inventory, give each inventory its own block name (hosts_block or aurora_cluster_name) and rerun the playbook "
            "with the other inventory"
        )


def _worth_a_look(lines: list[bytes | None], ours: dict, host: bytes) -> list[int]:
    """The indexes of the lines with a name of ours, the machine's own name, or names that were taken off."""
    text = b"\n".join([line or b"" for line in lines]).lower().replace(b"#", b" ")
    # Few names are found sooner by looking for each, many by looking at each word.
    found = {name for name in ours if name in text} if len(ours) < 100 else ours.keys() & set(text.split())
    needles = [b"aurora.cluster", *([host] if host else [])]
    if not found and not any(needle in text for needle in needles):
        return []
    return [
        index
        for index, line in enumerate(text.split(b"\n"))
        if not found.isdisjoint(line.split()) or any(needle in line for needle in needles)
    ]


def _rewrite_outside(
    lines: list[bytes | None], request: Request, ours: dict, blocks: list[Block], warnings: list[str]
) -> list[dict]:
    """Take names of ours off the lines outside the block and give others back, as the policies have it.

    Returns [{line, address, names}] of the names that are off a line, or raises HostsError naming the lines.
    """
    host = _label(request.hostname.encode())
    # What a block that is gone took off a line comes back.
    others = {block.name for block in blocks}
    released, problems, barring, own = [], [], {}, []
    for index in _worth_a_look(lines, ours, host):
        place = f"line {index + 1}"
        body = lines[index].rstrip(b"\r")
        around = next((block for block in blocks if block.first <= index <= block.last), None)
        reach = not (around and around.name)  # a block of another cluster is left alone
        written = []
        for original, taken in _parts(lines, index):
            taken = {name: names for name, names in taken.items() if name in others}
            address, names = read_entry(original)
            elsewhere = [name for name in dict.fromkeys(names) if address not in ours.get(name.lower(), (address,))]
            policy = request.loopback if address and is_loopback(address) else request.on_conflict
            if elsewhere and policy == "release" and reach:
                taken[request.block] = elsewhere
                released.append({"line": index + 1, "address": address, "names": [to_text(name) for name in elsewhere]})
            written.append(take_names_off(original, taken))
            standing = read_entry(written[-1])[1]
            if left := [name for name in elsewhere if name in standing]:
                told = ", ".join(dict.fromkeys(to_text(name).lower() for name in left))
                told = f"{place} maps {told} to {address}{_way_out(address, around)}"
                (warnings if policy == "warn" else problems).append(told)
                if around and around.name:
                    barring[around.name] = f". {_former(around)}"
            kin = {host, *map(_label, taken.get(request.block, []))}
            left = [to_text(name) for name in standing if _label(name) in kin and name.lower() not in ours]
            left = [name for name in left if not RESERVED.fullmatch(name)]
            if left and ours and reach and is_loopback(address):
                own.append(f"{place} still maps {', '.join(left)} to {address}")
        eol = lines[index][len(body) :]
        lines[index] = (eol + b"\n").join(written) + eol
    if problems:
        raise HostsError(
            f"the block {request.block!r} conflicts with other entries in the hosts file. Nothing was changed: "
            f"{shown(problems)}{''.join(barring.values())}"
        )
    if own and request.is_among():
        warnings.append(
            f"{shown(own)}: a daemon that binds to this name will be unreachable from other machines. Add the "
            "name to the machine's entry (hosts_aliases) and keep hosts_loopback at release, or remove the name from that line"
        )
    return released


def _used_again(lines: list[bytes | None], request: Request, before: set[str], blocks: list[Block]) -> Iterator[str]:
    """A warning about names that addresses had before the block got them: they lead to other machines now.

    It comes with the address, and not again, because such a line may also hold a further name that somebody gave the machine.
    """
    fresh = {address: names for address, names in request.entries if address not in before and not is_loopback(address)}
    if request.state == "absent" or not fresh:
        return
    own, found = _label(request.hostname.encode()), []
    for index, line in enumerate(lines):
        for part in line.split(b"\n") if line else ():
            # Most lines of a long file are told by their first word.
            token = part[:80].split(None, 1)[:1]
            if not token or not (token[0].decode("ascii", "replace") in fresh or b":" in token[0]):
                continue
            address, names = read_entry(part)
            kin = {own, *(_label(name.encode()) for name in fresh.get(address, ()))}
            if address in fresh and not any(_label(name) in kin or RESERVED.fullmatch(to_text(name)) for name in names):
                around = next((block.name for block in blocks if block.first <= index <= block.last), None)
                place = f"line {index + 1}{f' in the block {around!r}' if around else ''}"
                told = " ".join(map(to_text, names))
                found.append(f"{place} maps {told} to {address}, which now belongs to {fresh[address][0]}")
    if found:
        yield f"{shown(found)}. If the line refers to a different machine, remove the line"


def _label(name: bytes) -> bytes:
    """The first part of a host name, by which a machine is known however its name is written."""
    return name.lower().partition(b".")[0]


def _former(block: Block) -> str:
    """How another block goes that this cluster left behind when it was given a new name."""
    return (
        f"If this cluster was previously named {block.name!r}, remove the old block: "
        f"run aurora.cluster.hosts_absent -e hosts_block={block.name}"
    )


def _way_out(address: str, around: Block | None) -> str:
    """What to do about names of ours that stand elsewhere."""
    if around and around.name:
        return f" in the block {around.name!r} (remove the names from one of the two blocks; the release setting does not modify other blocks)"
    if is_loopback(address):
        return ", so a daemon would accept only local connections (set loopback=release to remove the names from that line)"
    if around and around.label == PROXMOX:
        return (
            " in the Proxmox section, which is rewritten every time this container starts (create "
            "/etc/.pve-ignore.hosts, then remove the names from that section)"
        )
    if around:
        return f" (set adopt: [{around.item}] to take over those entries)"
    return ", and the resolver uses the first match (remove the names from that line, or set on_conflict=release)"

# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings files as people write them, and what the programs that they are for were seen to make of them."""

from __future__ import annotations

REFUSED = None

# What systemd 252 and 257 hand to a service of EnvironmentFile=; molecule/default asks the systemd of a machine.
ENVIRONMENT: dict[bytes, dict[str, str] | None] = {
    b'A="/srv/a"\n': {"A": "/srv/a"},
    b"A=/srv/a\n": {"A": "/srv/a"},
    b"A=/srv/a": {"A": "/srv/a"},
    b"A='/srv/a'\n": {"A": "/srv/a"},
    b'A="/srv/a" \n': {"A": "/srv/a"},
    b"  A = /srv/a\t \n": {"A": "/srv/a"},
    b"\tA\t=\t'/srv/a'\n": {"A": "/srv/a"},
    b'A="/srv/a"\r\nB=b\r\n': {"A": "/srv/a", "B": "b"},
    b"A=a\rB=b\r": {"A": "a", "B": "b"},
    b"A=one\nA=two\n": {"A": "two"},
    b"A=one\nA=\n": {"A": ""},
    b"A=\nB=b\n": {"A": "", "B": "b"},
    b"export A=a\nB=b\n": {"B": "b"},
    b"A-B=a\n1A=a\nC.D=a\n_E1=e\n": {"_E1": "e"},
    b"a=b\n": {"a": "b"},
    b"A\nB=b\n": {"B": "b"},
    b"=a\nB=b\n": {"B": "b"},
    b"A==a=b\n": {"A": "=a=b"},
    # A comment begins with its line, and nowhere else.
    b"# A=a\n; A=a\n  # A=a\n  ;A=a\nB=b\n": {"B": "b"},
    b"A=/srv/a # moved\nB=b\n": {"A": "/srv/a # moved", "B": "b"},
    b'A="/srv/a" # moved\nB=b;c\n': {"A": "/srv/a# moved", "B": "b;c"},
    b"# B\xfcro\nA=a\n": {"A": "a"},
    b"A=a\n# it's \"open\nB=b\n": {"A": "a", "B": "b"},
    b"A=a\n# B\xfcro \\\\\nB=b\n": {"A": "a", "B": "b"},
    # Quotes end at their like, and what follows them belongs to the value.
    b"A='a' 'b'\"c\" d e \n": {"A": "abcd e"},
    b"A=a'b'\n": {"A": "a'b'"},
    b'A=a"b c"\n': {"A": 'a"b c"'},
    b"A='a\nB=b'\n": {"A": "a\nB=b"},
    b'A="a\nB=b"\nC=c\n': {"A": "a\nB=b", "C": "c"},
    b'A="a\nB="b"\n': {"A": 'a\nB=b"'},
    b"A='a": {"A": "a"},
    b'A="a b ': {"A": "a b "},
    b"A='' b\n": {"A": "b"},
    # Escapes within double quotes, within single ones, and outside.
    rb'A="\"\\\$\`\a\n"' + b"\n": {"A": r'"\$`\a\n'},
    rb"A='\a\\'" + b"\n": {"A": r"\a\\"},
    rb"A=\a\\\"\$\ b\ " + b"\n": {"A": r"a\"$ b "},
    rb"A=\ a" + b"\n": {"A": " a"},
    b'A="$B ${B} %h"\n': {"A": "$B ${B} %h"},
    b"A=$B ~ *\n": {"A": "$B ~ *"},
    # Continued lines.
    b"A=/srv/\\\na\nB=b\n": {"A": "/srv/a", "B": "b"},
    b"A=a \\\n  b \nB=b\n": {"A": "a   b", "B": "b"},
    b'A="a\\\nb"\n': {"A": "ab"},
    b"A='a\\\nb'\n": {"A": "a\\\nb"},
    b"A=\\\n/srv/a\n": {"A": "/srv/a"},
    b"A=a\\\r\nB=b\r\n": {"A": "a", "B": "b"},
    b"A=a\\\n\nB=b\n": {"A": "a", "B": "b"},
    b"A=a\\\n# B\nC=c\n": {"A": "a# B", "C": "c"},
    b"A=a\\": {"A": "a"},
    b'A="a\\': {"A": "a"},
    # A byte-order mark is a part of the first line, whose name is then none.
    b"\xef\xbb\xbfA=a\nB=b\n": {"B": "b"},
    b"\xef\xbb\xbf# Settings\nA=a\n": {"A": "a"},
    b"A=k\xc3\xa4se\n": {"A": "käse"},
    b"A=B\xfcro\nB=b\n": REFUSED,
    b"B\xfcro=a\nB=b\n": REFUSED,
    b"\xff\xfeA\0=\0a\0\n\0": REFUSED,
    b"A=a\fb\x0b\nB=\x0bb\n": {"A": "a\fb\x0b", "B": "\x0bb"},
    b"A=a\xc2\xa0\n": {"A": "a\xa0"},
    b"": {},
    b"\n\n": {},
}
# In which systemd 252 and its successors since 254 differ: whether a comment goes on after a backslash at its end.
COMMENTS: dict[bytes, tuple[dict[str, str], dict[str, str]]] = {
    b"# in C:\\\nA=a\nB=b\n": ({"B": "b"}, {"A": "a", "B": "b"}),
}

# What systemd makes of $VARIABLE in a unit's command.
WORDS: dict[str, list[str]] = {
    "": [],
    " a  b\tc\n": ["a", "b", "c"],
    """'a b' "c d" e'f'"g" ''""": ["a b", "c d", "efg", ""],
    r"""'a\b' "c\"d" e\ f \\""": ["ab", 'c"d', "e f", "\\"],
    r"'a\'b' 'c\\'": ["a'b", "c\\"],
    "$A ${B} %h": ["$A", "${B}", "%h"],
    "-a=b '-c=d e' -f='g h'": ["-a=b", "-c=d e", "-f=g h"],
    "a\xa0b": ["a\xa0b"],
}

# What Java 17 reads with Properties.load(InputStream), and ZooKeeper takes blanks off either end of each.
PROPERTIES: dict[bytes, dict[str, str] | None] = {
    b"dataDir=/srv/a\n": {"dataDir": "/srv/a"},
    b"dataDir: /srv/a\n": {"dataDir": "/srv/a"},
    b"dataDir /srv/a": {"dataDir": "/srv/a"},
    b"  dataDir\t=\t/srv/a \t\n": {"dataDir": "/srv/a"},
    b"dataDir = = /srv/a\n": {"dataDir": "= /srv/a"},
    b"dataDir=/srv/a\r\nclientPort=1\rtickTime=2\r\n": {"dataDir": "/srv/a", "clientPort": "1", "tickTime": "2"},
    b"a=one\na=two\n": {"a": "two"},
    b"a\nb=\n": {"a": "", "b": ""},
    b"# B\xfcro\n! a=b\n  # a=b\n\t!a=b\nc=d\n": {"c": "d"},
    b"a=b # c\n": {"a": "b # c"},
    b"# in C:\\\na=b\n": {"a": "b"},
    b"a=/srv/\\\n   b\nc=d\n": {"a": "/srv/b", "c": "d"},
    b"a=b\\\n# c\nd=e\n": {"a": "b# c", "d": "e"},
    b"a=b\\\\\nc=d\n": {"a": "b\\", "c": "d"},
    b"a=b\\\n\nc=d\n": {"a": "b", "c": "d"},
    b"a=b\\\r\n  c\n": {"a": "bc"},
    b"a=b\\": {"a": "b"},
    rb"a\:b\=c\ d=e\tf\u00fc\u002Fx\q" + b"\n": {"a:b=c d": "e\tfü/xq"},
    b"a=\\u12\n": REFUSED,
    b"a=B\xfcro\n": {"a": "Büro"},
    b"a='b' \"c\"\n": {"a": "'b' \"c\""},
    b"\xef\xbb\xbfa=b\nc=d\n": {"ï»¿a": "b", "c": "d"},
    b"a=b\xa0\n\xa0c=d\n\x85e=f\n": {"a": "b\xa0", "\xa0c": "d", "\x85e": "f"},
    b"\n \n\f\na=b\n": {"a": "b"},
    b"server.1=zk1:2888:3888\n": {"server.1": "zk1:2888:3888"},
    b"=a\nb=c\n": {"": "a", "b": "c"},
    b"": {},
}

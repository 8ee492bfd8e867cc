# SPDX-License-Identifier: GPL-3.0-or-later
"""ZooKeeper: the connection, and who announces itself there."""

import json
import logging

from kazoo.client import KazooClient
from kazoo.exceptions import NoNodeError
from kazoo.security import CREATOR_ALL_ACL, READ_ACL_UNSAFE

from .kazoo_handler import CONNECT, Handler

log = logging.getLogger("zookeeper")


def connect(hosts, credentials=None, session=15, wait=300):
    """A started client; what it creates with digest credentials is theirs, and for everybody to read."""
    how = {"connection_retry": {"max_tries": -1, "max_delay": 5}, "command_retry": {"max_tries": -1, "max_delay": 1}}
    if credentials:
        how.update(auth_data=[("digest", credentials)], default_acl=CREATOR_ALL_ACL + READ_ACL_UNSAFE)
    client = KazooClient(hosts=hosts, timeout=session, handler=Handler(hosts, bool(credentials)), **how)
    # A minority of silent servers may be asked first. Kazoo gives each its share of the session to answer.
    servers = len(client.hosts)
    client.start(wait + (servers - 1) // 2 * max(CONNECT, session / servers))
    return client


def first(zk, path, prefix):
    """What the oldest sequential child says: Mesos' masters and Aurora's leader announce themselves so. Or None."""
    try:
        children = [child for child in zk.get_children(path) if child.startswith(prefix)]
        return json.loads(zk.get(f"{path}/{min(children)}")[0]) if children else None
    except NoNodeError:
        return None
    except (ValueError, RecursionError) as error:
        log.error("cannot parse znode %s/%s: %s", path, min(children), error)
        return None


def leader(zk, path):
    """The URL of the advertised scheduler, or None."""
    try:
        member = first(zk, path, "member_")
        scheme = "https" if "https" in member["additionalEndpoints"] else "http"
        return "{}://{host}:{port}".format(scheme, **member["serviceEndpoint"])
    except (KeyError, TypeError):
        return None

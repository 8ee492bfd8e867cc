# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The client of a drill: requests its arguments in turn until SIGTERM, then prints 'FAILED of SENT'.

Each argument is the URL of a route on a balancer, a space, and the route's host name.
"""

from __future__ import annotations

import http.client
import itertools
import signal
import ssl
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import urlsplit

PAUSE = 0.1
TIMEOUT = 10
# The requests carry no secret, and the balancer's address is not in its certificates.
TLS = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
TLS.check_hostname, TLS.verify_mode = False, ssl.CERT_NONE


def fails(target: str) -> bool:
    url, name = target.split(" ")
    parts = urlsplit(url)
    connection = (
        http.client.HTTPSConnection(parts.netloc, timeout=TIMEOUT, context=TLS)
        if parts.scheme == "https"
        else http.client.HTTPConnection(parts.netloc, timeout=TIMEOUT)
    )
    try:
        connection.request("GET", parts.path, headers={"Host": name})
        answer = connection.getresponse()
        answer.read()
    except (OSError, http.client.HTTPException):
        return True
    finally:
        connection.close()
    return answer.status >= 500


def main() -> None:
    stops: list[int] = []
    signal.signal(signal.SIGTERM, lambda number, _frame: stops.append(number))
    sent = []
    # The rate stays the same while requests hang.
    with ThreadPoolExecutor(int(TIMEOUT / PAUSE)) as pool:
        for target in itertools.takewhile(lambda _target: not stops, itertools.cycle(sys.argv[1:])):
            sent.append(pool.submit(fails, target))
            time.sleep(PAUSE)
    print(f"{sum(request.result() for request in sent)} of {len(sent)}")


if __name__ == "__main__":
    main()

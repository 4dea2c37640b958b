# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A test replacement for an SSH tunnel (`ssh -W HOST:PORT`). It connects stdin and stdout to PORT on localhost.

python tests/support/collection/relay.py inside.example.com PORT
"""

from __future__ import annotations

import os
import select
import socket
import sys

if __name__ == "__main__":
    assert sys.argv[1] == "inside.example.com"
    with socket.create_connection(("127.0.0.1", int(sys.argv[2]))) as link:
        ways = {0: link.fileno(), link.fileno(): 1}
        while True:
            for source in select.select(list(ways), [], [])[0]:
                data = os.read(source, 65536)
                if not data:
                    sys.exit()
                while data:
                    data = data[os.write(ways[source], data) :]

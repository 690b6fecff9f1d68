#!/usr/bin/python3
"""Sends two numbers a second to the first of its addresses that answers, and logs those that are acknowledged."""
import itertools
import socket
import sys
import time
from contextlib import suppress

with open("/var/log/writer.log", "a", buffering=1) as log:
    for number in itertools.count():
        for address in sys.argv[1:]:
            with suppress(OSError), socket.create_connection((address, 7000), timeout=1) as till:
                till.sendall(f"{number}\n".encode())
                if till.recv(2) == b"ok":
                    print(f"{time.time():.3f} {number}", file=log)
                    break
        time.sleep(0.5)

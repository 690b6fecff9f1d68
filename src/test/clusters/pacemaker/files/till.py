#!/usr/bin/python3
"""Appends each number that it gets to a file on this host, and then acknowledges it."""
import socket
from contextlib import suppress

with socket.create_server(("", 7000)) as server, open("/var/lib/till", "ab", buffering=0) as file:
    while True:
        with suppress(OSError), server.accept()[0] as client:
            client.settimeout(2)
            file.write(client.recv(100))
            client.sendall(b"ok")

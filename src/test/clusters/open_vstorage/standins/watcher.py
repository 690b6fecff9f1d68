#!/usr/bin/python3
"""Stand-in for the watchers, which gate the other services: watcher.py config|framework|volumedriver wait|check

`wait` returns once the dependencies work. `check` runs for as long as they do.
"""
import socket
import sys
import time

import arakoon

ARAKOON_CLUSTER = {"config": "config", "framework": "ovsdb", "volumedriver": "voldrv"}
MAX_FAILURES = 5


def require_on_a_master(name: str, port: int, request: bytes, expected: bytes) -> None:
    for ip in arakoon.master_nodes():
        try:
            with socket.create_connection((ip, port), timeout=2) as connection:
                connection.sendall(request)
                if connection.recv(64).startswith(expected):
                    return
        except OSError:
            continue
    raise OSError(f"No working {name} node could be found")


def works(target: str) -> bool:
    try:
        arakoon.master(arakoon.config_of(ARAKOON_CLUSTER[target]))
        if target == "framework":
            require_on_a_master("memcached", 11211, b"set probe 0 5 2\r\nok\r\n", b"STORED")
        if target != "config":
            # a broker answers the protocol header with a method frame
            require_on_a_master("RabbitMQ", 5672, b"AMQP\x00\x00\x09\x01", b"\x01")
    except OSError as error:
        print(f"[{target}] {error}", flush=True)
        return False
    return True


def wait(target: str) -> None:
    while not works(target):
        time.sleep(2)


def check(target: str) -> None:
    failures = 0
    while failures < MAX_FAILURES:
        time.sleep(2 if failures else 5)
        failures = 0 if works(target) else failures + 1
    sys.exit(1)


if __name__ == "__main__":
    {"wait": wait, "check": check}[sys.argv[2]](sys.argv[1])

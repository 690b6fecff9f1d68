#!/usr/bin/python3
"""Appends numbers to a list through the load balancer, and logs each acknowledgement and each failure."""
import itertools
import socket
import time


def write(number: int) -> bool:
    try:
        with socket.create_connection(("127.0.0.1", 6379), timeout=60) as connection:
            connection.sendall(f"RPUSH ledger {number}\r\n".encode())
            return connection.recv(64).startswith(b":")
    except OSError:
        return False


if __name__ == "__main__":
    for number in itertools.count():
        outcome = number if write(number) else "failed"
        print(f"{time.time():.3f} {outcome}", flush=True)
        time.sleep(0.1)

#!/usr/bin/python3
"""Ceph's clients. `client.py write rbd` writes five records a second, and `client.py read rbd` lists the intact ones.

With `cephfs` instead of `rbd`, the records go into a file. The log has "TIME NUMBER" for each acknowledged record.
"""
import itertools
import signal
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

import cephfs  # type: ignore[import]
import rados  # type: ignore[import]
import rbd  # type: ignore[import]

RECORD_BYTES = 512


class Store(NamedTuple):
    read: Callable[[int, int], bytes]
    write: Callable[[bytes, int], object]
    flush: Callable[[], object]


@contextmanager
def image(read_only: bool) -> Iterator[Store]:
    with rados.Rados(conffile="", rados_id="writer") as cluster, cluster.open_ioctx("vms") as pool:
        with rbd.Image(pool, "ledger", read_only=read_only) as disk:
            yield Store(disk.read, disk.write, disk.flush)


@contextmanager
def file(read_only: bool) -> Iterator[Store]:
    with cephfs.LibCephFS(conffile="", auth_id="stray") as docs:
        handle = docs.open("/records", "r" if read_only else "w", 0o644)
        yield Store(lambda offset, size: bytes(docs.read(handle, offset, size)), lambda data, offset: docs.write(handle, data, offset),
                    lambda: docs.fsync(handle, 0))
        docs.close(handle)


def record(number: int) -> bytes:
    return b"%015d\n" % number * (RECORD_BYTES // 16)


def main(action: str, kind: str) -> None:
    # The writer ends between two records and closes its store, as a guest does.
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
    path, opened = Path(f"/var/log/{kind}.log"), {"rbd": image, "cephfs": file}[kind]
    with path.open("a", buffering=1) as log:
        last = max((int(word) for word in path.read_text().split() if word.isdigit()), default=0)
        with opened(action == "read") as store:
            if action == "read":
                data = store.read(0, (last + 1) * RECORD_BYTES)
                print(*(number for number in range(1, last + 1) if data.startswith(record(number), number * RECORD_BYTES)))
                return
            for number in itertools.count(last + 1):
                store.write(record(number), number * RECORD_BYTES)
                store.flush()
                print(time.time(), number, file=log)
                if signal.sigtimedwait([signal.SIGTERM], 0.2):
                    break
        print(time.time(), "closed", file=log)


if __name__ == "__main__":
    main(*sys.argv[1:])

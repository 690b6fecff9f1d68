#!/usr/bin/python3
"""Ceph's clients. `client.py write rbd` writes five records a second, and `client.py read rbd` lists the intact ones.

Instead of `rbd`, name `s3`, `objects` for the pool `extra`, or a file as FILESYSTEM-USER. `buffer` writes without flushing.
The log has "TIME NUMBER" for each acknowledged record.
"""
import itertools
import os
import signal
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, NamedTuple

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


def one_object_each(get: Callable[[str], bytes], put: Callable[[str, bytes], object], names: Callable[[], set[str]]) -> Store:
    def read(offset: int, size: int) -> bytes:
        present = names()
        return b"".join(get(name) if name in present else bytes(RECORD_BYTES) for name in map(str, range(offset, offset + size, RECORD_BYTES)))
    return Store(read, lambda data, offset: put(str(offset), data), lambda: None)


@contextmanager
def objects(_: bool) -> Iterator[Store]:
    with rados.Rados(conffile="", rados_id="writer") as cluster, cluster.open_ioctx("extra") as pool:
        yield one_object_each(pool.read, pool.write_full, lambda: {each.key for each in pool.list_objects()})


@contextmanager
def bucket(_: bool) -> Iterator[Store]:
    """Tries the gateways in turn, as a load balancer would."""
    import boto3  # type: ignore[import]
    import botocore  # type: ignore[import]
    config = botocore.config.Config(connect_timeout=1, read_timeout=5, retries={"max_attempts": 0})
    gateways = [boto3.client("s3", endpoint_url=f"http://{host}:7480", aws_access_key_id="writer", aws_secret_access_key="writer", config=config)
                for host in ("basalt", "gravel")]

    def call(request: Callable[[Any], Any]) -> Any:
        while True:
            with suppress(botocore.exceptions.BotoCoreError, botocore.exceptions.ClientError):
                return request(gateways[0])
            gateways.reverse()
            time.sleep(0.2)

    call(lambda s3: s3.create_bucket(Bucket="ledger"))
    yield one_object_each(lambda name: bytes(call(lambda s3: s3.get_object(Bucket="ledger", Key=name)["Body"].read())),
                          lambda name, data: call(lambda s3: s3.put_object(Bucket="ledger", Key=name, Body=data)),
                          lambda: set(call(lambda s3: list(s3.get_paginator("list_objects").paginate(Bucket="ledger").search("Contents[].Key")))))


@contextmanager
def file(name: str, read_only: bool) -> Iterator[Store]:
    filesystem, user = name.split("-")
    with cephfs.LibCephFS(conffile="", auth_id=user, conf={"client_fs": filesystem}) as docs:
        handle = docs.open(f"/{user}", os.O_RDONLY if read_only else os.O_WRONLY | os.O_CREAT, 0o644)
        yield Store(lambda offset, size: bytes(docs.read(handle, offset, size)), lambda data, offset: docs.write(handle, data, offset),
                    lambda: docs.fsync(handle, 0))
        docs.close(handle)


def record(number: int) -> bytes:
    return b"%015d\n" % number * (RECORD_BYTES // 16)


def main(action: str, kind: str) -> None:
    # The writer ends between two records and closes its store, as a guest does.
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
    path, opened = Path(f"/var/log/{kind}.log"), {"rbd": image, "s3": bucket, "objects": objects}.get(kind)
    with path.open("a", buffering=1) as log:
        last = max((int(word) for word in path.read_text().split() if word.isdigit()), default=0)
        with opened(action == "read") if opened else file(kind, action == "read") as store:
            if action == "read":
                data = store.read(0, (last + 1) * RECORD_BYTES)
                print(*(number for number in range(1, last + 1) if data.startswith(record(number), number * RECORD_BYTES)))
                return
            for number in itertools.count(last + 1):
                store.write(record(number), number * RECORD_BYTES)
                if action == "write":
                    store.flush()
                print(time.time(), number, file=log)
                if signal.sigtimedwait([signal.SIGTERM], 0.2):
                    break
        print(time.time(), "closed", file=log)


if __name__ == "__main__":
    main(*sys.argv[1:])

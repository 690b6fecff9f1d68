#!/usr/bin/python3
"""Commits ten numbered rows a second on any node that takes them, and logs each one that is acknowledged."""
import itertools
import time
from contextlib import closing, suppress

import pymysql  # type: ignore

numbers = itertools.count()
with open("/var/log/writer.log", "a", buffering=1) as log:
    for host in itertools.cycle(["db-1", "db-2", "db-3"]):
        with suppress(pymysql.Error), closing(pymysql.connect(host=host, user="writer", password="writer", database="shop", autocommit=True,
                                                              connect_timeout=1, read_timeout=10)) as database:
            for number in numbers:
                database.cursor().execute("insert into ledger values (%s)", [number])
                log.write(f"{time.time():.3f} {number}\n")
                time.sleep(0.1)
        time.sleep(0.1)

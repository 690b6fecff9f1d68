#!/usr/bin/python3
"""Commits five numbered rows a second on port 5000, and logs each one that is acknowledged. No number is tried twice."""
import itertools
import time
from contextlib import closing, suppress

import psycopg2  # type: ignore

numbers = itertools.count(time.time_ns() // 1_000_000)
with open("/var/log/writer.log", "a", buffering=1) as log:
    while True:
        with suppress(psycopg2.Error), closing(psycopg2.connect("host=127.0.0.1 port=5000 user=postgres password=orchard connect_timeout=3")) as database:
            database.autocommit = True
            database.cursor().execute("create table if not exists ledger (n bigint primary key)")
            for number in numbers:
                database.cursor().execute("insert into ledger values (%s)", [number])
                log.write(f"{time.time():.3f} {number}\n")
                time.sleep(0.2)
        time.sleep(0.2)

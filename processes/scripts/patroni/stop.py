#!/usr/bin/env python3
# Stops Patroni and PostgreSQL.
# uses: local.py
import local
from script import Unknown, call, done, run

if local.has_only_etcd():
    done("This host has only etcd, which runs until the host shuts down.")
run("systemctl", "stop", local.UNIT)
try:
    local.stop_postgresql()
except Unknown:
    # A member may have no data directory yet, and a Patroni that is not paused has stopped PostgreSQL itself.
    if call("pgrep", "-x", "postgres|postmaster").returncode != 1:
        raise
done("Stopped Patroni and PostgreSQL.")

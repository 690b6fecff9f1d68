#!/usr/bin/env python3
# Stops Patroni and PostgreSQL.
# uses: local.py
import local
from script import OK, finish, run

run("systemctl", "stop", local.UNIT)
local.stop_postgresql()
finish(OK, "Stopped Patroni and PostgreSQL.")

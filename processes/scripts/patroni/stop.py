#!/usr/bin/env python3
# Stops Patroni and PostgreSQL.
# uses: local.py
import local
from script import done, run

run("systemctl", "stop", local.UNIT)
local.stop_postgresql()
done("Stopped Patroni and PostgreSQL.")

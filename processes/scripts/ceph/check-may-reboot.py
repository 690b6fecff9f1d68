#!/usr/bin/env python3
# Checks that the cluster can spare the host, and warns of daemons that are down, of health problems and of flags.
# uses: may-stop.py plugin.py
# Arguments: HOST... This is may-stop.py under its first name, which copies of the runbooks still use.
from importlib import import_module

from plugin import check

may_stop = import_module("may-stop")

if __name__ == "__main__":
    check(lambda hosts: may_stop.decide(may_stop.settled(hosts), hosts))

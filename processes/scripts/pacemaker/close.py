#!/usr/bin/env python3
# Stops all resources where they are, so that none moves while the nodes go off.
# uses: crm.py
import crm
from script import FAILED, done, eventually, finish


def running() -> str:
    return ", ".join(sorted({resource.attrib["id"] for resource in crm.cluster().resources() if crm.is_set(resource, "active")}))


cluster = crm.cluster()
unmanaged = [resource.attrib["id"] for resource in cluster.resources() if crm.is_set(resource, "active") and not crm.is_set(resource, "managed")]
if unmanaged:
    finish(FAILED, f"Pacemaker would not stop {', '.join(unmanaged)}, because of a maintenance mode. Nothing was changed.")
if not cluster.has_option(crm.STOP_ALL):
    crm.replace(crm.STOP_ALL, "true", crm.OWN_STOP)
if not eventually(lambda: not running() and not crm.cluster().unsettled(), 1500):
    finish(FAILED, f"These resources still run: {running()}.")
done("Set stop-all-resources. No resource runs.")

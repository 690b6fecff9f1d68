#!/usr/bin/env python3
# Puts the nodes in standby, so that Pacemaker moves their resources.
# uses: crm.py
import crm
from script import ARGUMENTS, FAILED, done, finish

cluster = crm.cluster()
names = [cluster.name_of(node) for node in ARGUMENTS]
primaries = {service for service in cluster.services() if crm.is_primary(service)}
for name in names:
    if not cluster.is_drained(name):
        # may-stop has just announced these outages, but it never allows the loss of a primary.
        expected = " ".join(sorted(cluster.without(names).down() - primaries)) or None
        if expected != cluster.setting(crm.EXPECTED_DOWN, name):
            crm.write(crm.EXPECTED_DOWN, name, expected)
    if not crm.is_true(cluster.setting("standby", name)):
        crm.replace("standby", "on", crm.OWN_STANDBY, name)
    # A value that was set with --lifetime reboot outranks the permanent one.
    transient = cluster.setting("standby", name, transient=True)
    if transient is not None and not crm.is_true(transient):
        crm.replace("standby", "on", crm.OWN_STANDBY, name, transient=True)

cluster = crm.rejoined()
active = [name for name in names if cluster.is_online(name) and not crm.is_set(cluster.nodes[name], "standby")]
if active:
    finish(FAILED, f"The attribute standby is set, but {', '.join(active)} is not in standby. A rule or a second value overrides it.")
done(f"In standby: {', '.join(names)}.")

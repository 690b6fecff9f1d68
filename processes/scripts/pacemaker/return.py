#!/usr/bin/env python3
# Waits until the nodes have joined, and ends the standby that Quiesce has set.
# uses: crm.py
import crm
from script import ARGUMENTS, FAILED, done, eventually, finish, run


def have_joined() -> bool:
    cluster = crm.look()
    return cluster is not None and all(cluster.is_online(cluster.name_of(node)) for node in ARGUMENTS)


def end_standby(node: str) -> bool:
    cluster = crm.rejoined()
    name = cluster.name_of(node)
    restored = [crm.restore("standby", crm.OWN_STANDBY, name, transient) for transient in (False, True)]
    if cluster.setting(crm.EXPECTED_DOWN, name) is not None:
        crm.write(crm.EXPECTED_DOWN, name, None)
    return any(restored)


run("systemctl", "start", "pacemaker")
if not eventually(have_joined, 300):
    finish(FAILED, f"{', '.join(ARGUMENTS)} has not joined the cluster within five minutes. {crm.why_silent()}")
active = [node for node in ARGUMENTS if end_standby(node)]
done(f"Ended the standby of {', '.join(active)}." if active else "Quiesce had set no standby, so nothing was changed.")

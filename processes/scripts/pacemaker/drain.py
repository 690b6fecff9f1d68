#!/usr/bin/env python3
# Puts the nodes in standby, so that Pacemaker moves their resources.
# uses: crm.py
import crm
from script import ARGUMENTS, done

cluster = crm.cluster()
names = [cluster.name_of(node) for node in ARGUMENTS]
for name in names:
    if not crm.is_set(cluster.nodes[name], "standby"):
        crm.replace("standby", "on", crm.OWN_STANDBY, name)
done(f"In standby: {', '.join(names)}.")

#!/usr/bin/env python3
# Names the leader, which goes last so that one switchover is enough.
# uses: members.py
import members
from script import OK, finish

leader = members.cluster().leader() or finish(OK, "The cluster has no leader.")
finish(OK, f"{leader.name} is the leader.", f"node: {leader.node}: leader")

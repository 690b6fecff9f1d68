#!/usr/bin/env python3
# Checks that these hosts stream or lead, and that their etcd is healthy.
# uses: members.py
from typing import List

import members
from script import ARGUMENTS, OK, WARNING, eventually, finish


def problems() -> List[str]:
    cluster = members.look()
    if cluster is None:
        return ["Patroni does not answer"]
    return ([f"{node} does not stream" for node in cluster.lacking(ARGUMENTS)]
            or [f"etcd on {member.name} is not healthy" for member in members.etcd() if member.node in ARGUMENTS and not member.healthy])


left = [] if eventually(lambda: not problems(), 20) else problems()
if left:
    finish(WARNING, f"{', and '.join(left)} yet.", *[f"object: {problem}" for problem in left])
finish(OK, f"PostgreSQL on {', '.join(ARGUMENTS)} is in service.")

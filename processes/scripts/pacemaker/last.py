#!/usr/bin/env python3
# Names the nodes that run resources. They go last, so that resources move as seldom as possible.
# uses: crm.py
import crm
from script import EXPECTED, OK, finish

cluster = crm.cluster()
busy = {node: ", ".join(resource.attrib["id"] for resource in cluster.single(cluster.name_of(node))) for node in EXPECTED}
busy = {node: names for node, names in busy.items() if names}
finish(OK, f"Resources run on {', '.join(busy)}." if busy else "Only clones run.", *[f"node: {node}: runs {names}" for node, names in busy.items()])

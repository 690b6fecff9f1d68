#!/usr/bin/env python3
# Names the nodes that run a primary, or else those that run resources. They go last, so that these move as seldom as possible.
# uses: crm.py
import crm
from script import EXPECTED, OK, finish

cluster = crm.cluster()
names = {node: cluster.find(node) or node for node in EXPECTED}
primaries = {node: [crm.title(service) for service in sorted(cluster.services(name)) if crm.is_primary(service)] for node, name in names.items()}
singles = {node: [resource.attrib["id"] for resource in cluster.single(name)] for node, name in names.items()}
for sentence, held in (("A primary runs", primaries), ("Resources run", singles)):
    busy = [node for node in held if held[node]]
    if busy:
        finish(OK, f"{sentence} on {', '.join(busy)}.", *[f"node: {node}: runs {', '.join(held[node])}" for node in busy])
finish(OK, "Only clones run.")

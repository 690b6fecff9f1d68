# What keeps Pacemaker from stopping all resources. The plan and the shutdown itself ask the same question.
# uses: crm.py
from typing import List

import crm


def reachable(cluster: crm.Cluster) -> List[str]:
    """With remote and guest nodes."""
    return [node.attrib["name"] for node in cluster.status.iterfind("nodes/node") if crm.is_set(node, "online")]


def running(cluster: crm.Cluster) -> List[str]:
    return sorted({resource.attrib["id"] for name in reachable(cluster) for resource in cluster.resources(name)})


def out_of_reach(cluster: crm.Cluster) -> List[str]:
    """A node that was lost may still run its resources, and other stops may wait for its fencing."""
    lost = [node.attrib["name"] for node in cluster.status.iterfind("nodes/node[@unclean='true'][@online='false']")]
    return [f"{resource.get('id')} ({name} is unclean and has not been fenced)" for name in lost for resource in cluster.resources(name)]

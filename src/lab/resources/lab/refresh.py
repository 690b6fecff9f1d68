"""Writes the programs of a cluster's nodes again: refresh.py <cluster directory>.

They hold the paths of Python and of the lab, and either may have changed since the last start. The nodes' state stays.
"""
import importlib
import json
import os
import sys

import seed


def refresh(cluster_dir: str) -> None:
    sys.path.insert(0, os.path.join(seed.HERE, "standins"))
    os.environ["LAB_CLUSTER_DIR"] = cluster_dir
    with open(os.path.join(cluster_dir, "cluster.json"), encoding="utf-8") as file:
        cluster = json.load(file)
    stack = importlib.import_module(seed.STACKS.get(cluster.get("stack"), "seed_ovs"))
    appended = seed.appended_programs()
    for node in cluster["nodes"]:
        seed.make_programs(os.path.join(cluster_dir, node["name"]), cluster_dir, appended, stack.pretended_names(node), stack.KERNEL)


if __name__ == "__main__":
    refresh(os.path.abspath(sys.argv[1]))

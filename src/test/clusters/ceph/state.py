"""The settings of a Ceph cluster, without the counters and roles that any restart changes."""
from typing import Any

QUERIES = ("osd dump", "osd crush dump", "fs dump", "mon dump", "mgr dump", "config dump", "config-key dump", "health")
# Which daemons hold the ranks, and Ceph's notes on what has ever been set.
MDS_HISTORY = ("epoch", "modified", "last_", "up", "info", "stopped", "ever_allowed", "explicitly_allowed")


def _without(fields: Any, *prefixes: str) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if not name.startswith(prefixes)}


def of_answers(answers: Any) -> dict[str, object]:
    osds, crush, filesystems, monitors, managers, config, keys, health = (answers[query] for query in QUERIES)
    flags = {"cluster": osds["flags_set"], **osds["crush_node_flags"], **osds["device_class_flags"],
             **{f"osd.{osd['osd']}": [flag for flag in osd["state"] if flag.startswith("no")] for osd in osds["osds"]}}
    return {
        "flags": {owner: set(own) for owner, own in flags.items()},
        "osds": {osd["osd"]: {field: osd[field] for field in ("up", "weight", "primary_affinity")} for osd in osds["osds"]},
        "map": {name: value for name, value in osds.items() if name.endswith("ratio") or name.startswith(("require_", "stretch_"))},
        "pools": {pool["pool_name"]: _without(pool, "last_", "read_balance") for pool in osds["pools"]},
        "crush": {**crush, **{part: {each["name"]: each for each in crush[part]} for part in ("devices", "buckets")}},
        "filesystems": {each["mdsmap"]["fs_name"]: _without(each["mdsmap"], *MDS_HISTORY) for each in filesystems["filesystems"]},
        "monitors": _without(monitors, "epoch", "modified"),
        "modules": set(managers["modules"]),
        "config": {f"{each['section']}{each['mask']}/{each['name']}": each["value"] for each in config},
        "record": {key: value for key, value in keys.items() if key.startswith("quiesce/")},
        "mutes": {mute["code"] for mute in health["mutes"]}}

"""Seeds a VxVM cluster: hosts like RHEL 8, the programs of VxVM, CVM, VCS and CFS, and state/vxvm.json.

The definition (clusters/vx-*.json) names disk groups with the log of each volume (drl, dco or none), VCS's groups with their resources
from the bottom up, file systems that are mounted by hand, and applications that no cluster monitor manages.
"""
import os

import cvm
import cvm_changes
import node_state
import vcs_resources
import vx_files
from seed_files import fresh_root, write

KERNEL = ("4.18.0-372.9.1.el8.x86_64", "#1 SMP Fri Apr 15 22:12:19 EDT 2022")
PRETENDED = (
    "df findmnt mountpoint ps pgrep pidof kill fuser lsof ss netstat service shutdown sudo systemctl journalctl rpm yum needs-restarting"
    " vxclustadm vxdctl vxdg vxprint vxtask vxstat vxvol vxfenadm gabconfig fsclustadm mount umount vxumount exportfs losetup"
).split()
OF_VCS = "hastatus hagrp hares hatype hasys haclus hastop hastart cfscluster cfsmntadm cfsdgadm cfsmount cfsumount".split()


def pretended_names(node):
    names = PRETENDED + [each["control"] for each in node_state.cluster().get("applications", [])]
    return names + OF_VCS if cvm.has_vcs() else names


def mount_points(definition):
    found = [each["mountPoint"] for each in definition.get("mounts", [])] + ["/scratch"]
    return found + [each["mountPoint"] for group in definition.get("groups", []) for each in group["resources"] if "mountPoint" in each]


def make_tree(node_dir, node, definition):
    root = fresh_root(node_dir, node, ("boot", "etc/vx", "etc/sysconfig", "var/tmp", "var/lib/nfs", "dev/vx/dsk", "dev/vx/rdsk", "dev/odm", ".faulted"))
    for directory in mount_points(definition):
        os.makedirs(root + directory, exist_ok=True)
    for name in ("cluster", "ctl", "fid", "ktrace", "stats"):
        write(root + "/dev/odm/" + name, "")
    write(root + "/boot/release", KERNEL[0] + "\n")
    write(root + "/etc/machine-id", node["machineId"].ljust(32, "0") + "\n")
    write(root + "/etc/os-release", 'NAME="Red Hat Enterprise Linux"\nVERSION="8.6 (Ootpa)"\nID="rhel"\nID_LIKE="fedora"\nVERSION_ID="8.6"\n')
    write(root + "/etc/redhat-release", "Red Hat Enterprise Linux release 8.6 (Ootpa)\n")
    write(root + "/etc/gabtab", "/sbin/gabconfig -c -n%d\n" % len(definition["nodes"]))
    for driver in ("llt", "gab", "vxfen"):
        is_used = driver != "vxfen" or definition["monitor"] == "vcs"
        write(root + "/etc/sysconfig/" + driver, "%s_START=%d\n%s_STOP=%d\n" % (driver.upper(), is_used, driver.upper(), is_used))
    write(root + "/etc/llthosts", "".join("%d %s\n" % (number, each["name"]) for number, each in enumerate(definition["nodes"])))


def initial_state(moment):
    """Returns the saved state of a cluster that has been running for a long time."""
    cluster = node_state.cluster()
    names = node_state.nodes()
    vcs = cvm.has_vcs()
    saved = {
        "at": moment, "next": None, "seen": {}, "faults": {}, "seqnum": 0x9F9767, "generation": 0x967901, "generations": {}, "master": cluster["master"],
        "members": list(names), "reconfiguration": None, "queue": [],
        "nodes": {
            each["name"]: {
                "up": True, "bootedAt": None, "last": 0, "cvm": cvm.MEMBER, "nid": each["cvmNodeId"], "reason": None, "leave": None, "preference": 0,
                "engine": cvm.RUNNING if vcs else cvm.EXITED, "engineStartsAt": None,
            } for each in cluster["nodes"]
        },
        "deported": [], "volumes": {}, "recovered": {}, "mounts": [], "primaries": {}, "processes": [], "kernel": [], "exports": [], "loops": [],
        "applications": {}, "resources": {}, "frozen": {}, "engineShutdown": "Enable", "operations": [], "nextPid": cvm.FIRST_PID, "nextTask": cvm.FIRST_TASK, "nextOperation": 1,
    }
    start_resources(saved, cluster, names)
    return saved


def initial_systems(name: str) -> list[str]:
    """The systems on which a resource is online."""
    group, resource = cvm.resource(name)
    systems = list(cvm.system_list(group["name"]))
    if vcs_resources.is_persistent(resource):
        return systems
    if name not in vcs_resources.started_with(group):
        return []
    return [node for node in systems if node not in group.get("disabledOn", [])] if group["parallel"] else [group["onlineOn"]]


def start_resources(saved, cluster, names):
    changes = cvm_changes.Changes(saved)
    for each in cluster.get("groups", []):
        for thing in each["resources"]:
            runs = initial_systems(thing["name"])
            saved["resources"][thing["name"]] = {node: {"state": cvm.ONLINE if node in runs else cvm.OFFLINE, "flags": []} for node in names}
            for node in runs:
                changes.add_processes_of(node, thing)
                if "exports" in thing:
                    changes.export(node, thing["exports"])
    for where, name, managed in cvm.mount_definitions():
        for node in names if managed is None else initial_systems(managed):
            changes.add_mount(node, where, name, managed is not None)
    for each in cvm.resources_of_type("Mount"):
        for node in initial_systems(each["name"]):
            changes.add_local_mount(node, each)
    for each in cluster.get("applications", []):
        saved["applications"][each["name"]] = {node: {"state": "running" if node in each["nodes"] else "stopped", "at": None} for node in names}
        for node in each["nodes"]:
            changes.add_application(node, each)


def make_state(state, moment):
    saved = initial_state(moment)
    saved["seen"] = node_state.signatures()
    node_state.write_json(os.path.join(state, "vxvm.json"), saved)
    for node in node_state.nodes():
        vx_files.write(cvm.Cvm(saved), node)

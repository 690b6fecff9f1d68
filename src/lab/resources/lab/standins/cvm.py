"""The state of a VxVM cluster: members, master and open volumes (reference vxvm.md, sections 1 to 5).

state/vxvm.json holds all of it and when the next thing is due. Nothing runs in the background: when a reader finds new or due events,
cvm_clock.py updates the file under the cluster's lock. A leave that waits, a stop of an
application, a group that goes offline are in the file and not in a process: they go on after the caller has gone.

Effects, in the effects.jsonl of the node they happen to, with their objects:

    leave begun, left cluster, left cluster uncleanly, join begun, joined cluster, join refused     the node
    leave asked again (stopnode of a node that is leaving or out)                                   the node
    offline asked again (of a group that is going offline or is so, or a resource that is going)    the group; the resource
    online asked again (of a group or a resource that is starting)                                  the group; the resource
    master moved                                                                                    the node that is the master now
    group offline, group online                                                                     the group
    resource offline, resource online (both by hares), resource faulted                             the resource
    mounted, bound, unmounted, forced unmount, primary moved                                        the mount point
    application started, application stopped                                                        the application
    volume opened; process ended                                                                    group/volume; the program
    cut off (by a forced unmount)                                                                   the program
    resync begun, resync done                                                                       group/volume, on the master
    disk group deported, disk group imported                                                        the group, on the master
    seeded, seeded by hand                                                                          the node
    panic (the node went off with open GAB ports)                                                   the ports
    engine started, engine stopped                                                                  the node
"""
import node_state
from timeline import SavedState

MEMBER = "member"
JOINING = "joining"
ABORTING = "aborting"
OUT = "out"

RUNNING = "RUNNING"
LEAVING = "LEAVING"
EXITED = "EXITED"
FAULTED = "FAULTED"

ONLINE = "ONLINE"
OFFLINE = "OFFLINE"

# Shown processes have numbers that no process of the machine can have: a shell's own `kill` must not meet a stranger.
FIRST_PID = 4200000
FIRST_TASK = 160


def path():
    return node_state.state_path("vxvm.json")


def disk_group(name):
    return next((group for group in node_state.cluster().get("diskGroups", []) if group["name"] == name), None)


def shared_groups():
    return [group for group in node_state.cluster().get("diskGroups", []) if group["shared"]]


def volume(name):
    """Returns the definition of group/volume, or None."""
    group, _, rest = name.partition("/")
    return next((each for each in (disk_group(group) or {"volumes": []})["volumes"] if each["name"] == rest), None)


def groups():
    return node_state.cluster().get("groups", [])


def group(name):
    return next((each for each in groups() if each["name"] == name), None)


def system_list(name: str) -> dict[str, int]:
    """A group's systems with their priorities; the lowest number wins. By default these are all nodes, with "onlineOn" first."""
    defined = group(name)
    nodes = sorted(node_state.nodes(), key=lambda node: node != defined.get("onlineOn"))
    return defined.get("systemList") or {node: priority for priority, node in enumerate(nodes)}


def systems_of(name: str, among: list[str]) -> list[str]:
    return [node for node in among if node in system_list(name)]


def resource(name):
    """Returns (group, resource) for a resource's name, or (None, None) if it is unknown."""
    for each in groups():
        for found in each["resources"]:
            if found["name"] == name:
                return each, found
    return None, None


def resources_of_type(kind):
    return [found for each in groups() for found in each["resources"] if found["type"] == kind]


def mount_resources():
    return resources_of_type("CFSMount") + resources_of_type("Mount")


def has_vcs():
    return node_state.cluster().get("monitor") == "vcs"


def llt_id(node):
    """The number that GAB and VCS know a node by; CVM's own can differ."""
    return node_state.nodes().index(node)


def mount_definitions():
    """(mount point, volume, resource or None) of every cluster file system that the definition knows, outer ones first."""
    found = [(each["mountPoint"], each["volume"], None) for each in node_state.cluster().get("mounts", [])]
    found += [(each["mountPoint"], each["volume"], each["name"]) for each in resources_of_type("CFSMount")]
    return sorted(found, key=lambda each: each[0].count("/"))


class Cvm(SavedState):
    # Reading

    def node(self, name):
        return self.saved["nodes"][name]

    def anywhere(self, name):
        """(node, fault) for each node on which a fault is switched on."""
        return [(node, each[name]) for node, each in self.saved["faults"].items() if name in each]

    def is_up(self, node):
        return self.node(node)["up"]

    def seeded(self) -> list[str]:
        """The nodes in GAB's membership."""
        return [name for name in node_state.nodes() if self.is_up(name) and not self.node(name).get("awaitsSeed")]

    def members(self):
        """Returns the members, ordered by CVM node id. Includes nodes that are leaving or have just crashed."""
        return sorted(self.saved["members"], key=lambda name: self.node(name)["nid"])

    def free_number(self):
        """Returns the CVM node id for the next node that joins."""
        taken = {self.node(name)["nid"] for name in self.saved["members"]}
        number = 0
        while number in taken:
            number += 1
        return number

    def is_member(self, node):
        return node in self.members()

    def master(self):
        return self.saved["master"]

    def reconfiguration(self):
        return self.saved["reconfiguration"]

    def is_out(self, node):
        return self.node(node)["cvm"] == OUT

    # Open volumes

    def mounts(self, node):
        return [each for each in self.saved["mounts"] if each["node"] == node]

    def mount_at(self, node, where):
        return next((each for each in self.mounts(node) if each["mount"] == where), None)

    def mount_containing(self, node: str, path: str) -> "dict | None":
        """The innermost cluster mount on which a path lies."""
        above = [each for each in self.mounts(node) if (path + "/").startswith(each["mount"] + "/")]
        return max(above, key=lambda each: len(each["mount"]), default=None)

    def is_mounted(self, node: str, paths: list[str]) -> bool:
        return all(self.mount_containing(node, each) is not None for each in paths)

    def is_exported(self, node: str, path: str) -> bool:
        return {"node": node, "mount": path} in self.saved["exports"]

    def mounts_below(self, mount: dict) -> list[dict]:
        return [each for each in self.mounts(mount["node"]) if each["mount"].startswith(mount["mount"] + "/")]

    def mounted_on(self, where):
        """The nodes on which a cluster file system is mounted."""
        return [each["node"] for each in self.saved["mounts"] if each["mount"] == where and not each.get("checkpoint") and "bind" not in each]

    def processes(self, node):
        return [each for each in self.saved["processes"] if each["node"] == node]

    def users_of_mount(self, node, where):
        inside = where.rstrip("/") + "/"
        return [each for each in self.processes(node) if each.get("odm") == where or any(file == where or file.startswith(inside) for file in each["files"])]

    def openers(self, node, name):
        """Returns the mounts, processes and kernel users that hold a volume open on a node."""
        found = [each for each in self.mounts(node) if each["volume"] == name]
        found += [each for each in self.processes(node) if each["volume"] == name]
        return found + [each for each in self.saved["kernel"] if each["node"] == node and each["volume"] == name]

    def open_volumes(self, node):
        return [dg["name"] + "/" + each["name"] for dg in shared_groups() for each in dg["volumes"] if self.openers(node, dg["name"] + "/" + each["name"])]

    def is_accessible(self, node, name):
        """Whether a volume can be opened on a node now."""
        dg = disk_group(name.partition("/")[0])
        if dg is None or volume(name) is None:
            return False
        return not dg["shared"] or (self.node(node)["cvm"] == MEMBER and self.is_up(node) and dg["name"] not in self.saved["deported"] and not self._is_closing(node))

    def _is_closing(self, node):
        running = self.reconfiguration()
        return running is not None and running["kind"] == "leave" and running["node"] == node

    # Volumes and their recovery

    def state(self, name):
        return self.saved["volumes"].get(name, {}).get("state", "ACTIVE")

    def recovering(self):
        return {name: each for name, each in self.saved["volumes"].items() if each["state"] != "ACTIVE"}

    def times_recovered(self, name):
        return self.saved["recovered"].get(name, 0)

    # VCS

    def resource(self, name, node):
        return self.saved["resources"][name][node]

    def engine(self, node):
        return self.node(node)["engine"]

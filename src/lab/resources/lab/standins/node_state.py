"""The files, the clock and the faults of a pretended node, and the lock that guards changes.

The environment names the node (LAB_NODE_DIR, LAB_CLUSTER_DIR, LAB_NODE, LAB_PACE). State lies in pretty-printed JSON. A write
is a new file and a rename, under a POSIX lock (fcntl, the kind that java.nio's FileChannel.lock takes) on state/.lock.
Times that the lab itself imposes are multiplied by the pace. Nothing runs in the background: what moves with the clock is
worked out when a program looks.
"""
import fcntl
import os
import time

import plain_json

NODE_DIR = os.environ.get("LAB_NODE_DIR", "")
CLUSTER_DIR = os.environ.get("LAB_CLUSTER_DIR", "") or os.path.dirname(NODE_DIR)
NODE = os.environ.get("LAB_NODE", "") or os.path.basename(NODE_DIR)
ROOT = os.path.join(NODE_DIR, "root")
STATE = os.path.join(CLUSTER_DIR, "state")
DOMAIN = ".lab.example"

# The states of a service.
RUNNING, WAITING, STOPPED, FAILED = "running", "waiting", "stopped", "failed"


def pace():
    try:
        return max(0.0001, float(os.environ.get("LAB_PACE", "1")))
    except ValueError:
        return 1.0


def now():
    return time.time()


def imposed(seconds):
    """Converts lab seconds to real seconds at this lab's pace."""
    return seconds * pace()


def read_json(path, missing=None):
    try:
        with open(path, encoding="utf-8") as file:
            return plain_json.loads(file.read())
    except FileNotFoundError:
        return missing
    except ValueError:
        # Somebody writes it without a rename; the next moment it is whole.
        time.sleep(0.02)
        with open(path, encoding="utf-8") as file:
            return plain_json.loads(file.read())


def write_text(path, text):
    temporary = "%s.%d.tmp" % (path, os.getpid())
    with open(temporary, "w", encoding="utf-8") as file:
        file.write(text)
    os.replace(temporary, path)


def write_json(path, value):
    write_text(path, plain_json.dumps(value, 2) + "\n")


def write_if_changed(path, text):
    try:
        with open(path, encoding="utf-8") as file:
            if file.read() == text:
                return
    except OSError:
        pass
    write_text(path, text)


class Lock:
    """An exclusive, reentrant POSIX lock on a file in the cluster's state directory.
    Keeps one descriptor per file, because closing any descriptor releases such a lock."""

    _held = {}

    def __init__(self, name=".lock", directory=None):
        self.path = os.path.join(directory or STATE, name)

    def __enter__(self):
        if self.path not in Lock._held:
            descriptor = os.open(self.path, os.O_RDWR | os.O_CREAT | os.O_CLOEXEC, 0o644)
            fcntl.lockf(descriptor, fcntl.LOCK_EX)
            Lock._held[self.path] = [descriptor, 0]
        Lock._held[self.path][1] += 1
        return self

    def __exit__(self, *ignored):
        held = Lock._held[self.path]
        held[1] -= 1
        if held[1] == 0:
            del Lock._held[self.path]
            os.close(held[0])


def node_dir(node=None):
    return NODE_DIR if node in (None, NODE) else os.path.join(CLUSTER_DIR, node)


def state_path(name):
    return os.path.join(STATE, name)


_cluster = None


def cluster():
    global _cluster
    if _cluster is None:
        _cluster = read_json(os.path.join(CLUSTER_DIR, "cluster.json"), {"nodes": [], "vpools": []})
    return _cluster


def definition(node=None):
    name = node or NODE
    for each in cluster()["nodes"]:
        if each["name"] == name:
            return each
    return {"name": name, "role": "extra", "era": "A", "init": "upstart", "machineId": ""}


def host_name(node=None):
    """Returns what `hostname` prints on a node."""
    return (node or NODE) + ("" if fault("full-domain-name", node) is None else DOMAIN)


def stack():
    return cluster().get("stack", "open-vstorage")


def is_vxvm():
    return stack() == "vxvm"


def is_ceph():
    return stack() == "ceph"


def has_plain_hosts():
    """Whether hosts.py knows which units run."""
    return stack() in ("ceph", "hosts")


def is_systemd(node=None):
    return definition(node).get("init") == "systemd"


def nodes(role=None):
    return [each["name"] for each in cluster()["nodes"] if role is None or each["role"] == role]


def faults(node=None):
    return read_json(os.path.join(node_dir(node), "faults.json"), {}) or {}


def faults_changed_at(node=None):
    return changed_at(node, "faults.json", 0.0)


def changed_at(node, file, otherwise):
    """When one of a node's files was written last."""
    try:
        return os.stat(os.path.join(node_dir(node), file)).st_mtime
    except OSError:
        return otherwise


def _signature(path):
    try:
        found = os.stat(path)
    except OSError:
        return None
    return [found.st_mtime_ns, found.st_ino, found.st_size]


def signatures():
    """Returns a value that changes whenever a node's power.json or faults.json is written."""
    return {node: [_signature(os.path.join(node_dir(node), name)) for name in ("power.json", "faults.json")] for node in nodes()}


def fault(name, node=None):
    """Returns the parameters of a fault, which may be empty, or None if it is off."""
    found = faults(node).get(name)
    if found is None or found is False:
        return None
    return found if isinstance(found, dict) else {}


def power(node=None):
    return read_json(os.path.join(node_dir(node), "power.json"), {"power": "on", "goingDownAt": None})


def is_on(node=None):
    return power(node).get("power") == "on"


def root_file_system(node=None):
    size = 41153760
    used = 6201344
    if fault("root-disk-full", node) is not None:
        used = size
    return [("/dev/sda1", "ext4", "rw,relatime,errors=remount-ro,data=ordered", "/", size, used)]


def has_store():
    """Whether the cluster keeps its configuration in Arakoon (era B and later) and not in files."""
    return any(each["era"] != "A" for each in cluster()["nodes"] if each["role"] == "master")


def iso(moment):
    whole = int(moment)
    return time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(whole)) + ".%03dZ" % int((moment - whole) * 1000)


def effect(what, thing, node=None, at=None):
    """Records a real change and its object in the node's effects.jsonl."""
    line = plain_json.dumps({"time": iso(now() if at is None else at), "effect": what, "object": thing}) + "\n"
    path = os.path.join(node_dir(node), "effects.jsonl")
    descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_APPEND | os.O_CLOEXEC, 0o644)
    try:
        os.write(descriptor, line.encode("utf-8"))
    finally:
        os.close(descriptor)


def matches(wanted, *names):
    """Whether a fault's optional parameter selects one of these names. Absent, empty and "all" select every name."""
    return wanted in (None, "", "all") or wanted in names

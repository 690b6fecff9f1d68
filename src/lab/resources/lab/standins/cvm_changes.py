"""The single changes of a VxVM cluster: mounts, processes and resynchronisations.
cvm_clock.py schedules them, and vcs.py has the reactions of VCS."""
import cvm
import inferred_vxvm
import node_state
from cvm import MEMBER

RECOVERY_SECONDS = {"none": 60, "drl": 6, "dco": 6}
RECONFIGURATION_SECONDS = 3
MOVE_SECONDS = 3
JOIN_SECONDS = 5
BACKUP_PROGRAM = "dsmc"
RECOVERY_IN_PROGRESS = "recovery in progress"


def lock_key(mount):
    return next((option[len("mntlock="):] for option in mount["options"].split(",") if option.startswith("mntlock=")), None)


class Changes(cvm.Cvm):
    """Changes the cluster at the moment `at`."""

    def tell(self, effect, thing, node):
        node_state.effect(effect, thing, node, self.at)

    def in_a_while(self, seconds):
        return self.at + node_state.imposed(seconds)

    # Mounts

    def add_mount(self, node, where, volume, by_vcs, checkpoint=None):
        options = inferred_vxvm.CFS_OPTIONS if checkpoint is None else inferred_vxvm.CFS_CHECKPOINT_OPTIONS % checkpoint
        mount = {"node": node, "mount": where, "volume": volume, "options": options, "byVcs": by_vcs}
        if checkpoint is not None:
            mount["checkpoint"] = checkpoint
        self.saved["mounts"].append(mount)
        if checkpoint is None:
            self.saved["primaries"].setdefault(where, node)

    def mount(self, node, where, volume, by_vcs):
        self.add_mount(node, where, volume, by_vcs)
        self.tell("mounted", where, node)

    def add_local_mount(self, node: str, resource: dict) -> None:
        """What the agent Mount does: it binds the directory "bindOf", or mounts a volume without the option cluster."""
        if "bindOf" in resource:
            self._add_bind(self.mount_containing(node, resource["bindOf"]), resource["bindOf"], resource["mountPoint"])
        else:
            self.saved["mounts"].append({"node": node, "mount": resource["mountPoint"], "volume": resource["volume"], "options": inferred_vxvm.LOCAL_OPTIONS, "byVcs": False})

    def bind(self, source: dict, directory: str, point: str) -> None:
        self._add_bind(source, directory, point)
        self.tell("bound", point, source["node"])

    def _add_bind(self, source: dict, directory: str, point: str) -> None:
        """Mounts a directory of `source` again. "bind" holds its path in the file system, and that file system's mount point and options."""
        origin = source.get("bind", {"root": "/", "of": source["mount"], "options": source["options"]})
        root = origin["root"].rstrip("/") + directory[len(source["mount"]):]
        self.saved["mounts"].append({**source, "mount": point, "byVcs": False, "bind": {**origin, "root": root or "/"}})

    def checkpoints_of(self, mount):
        return [each for each in self.mounts(mount["node"]) if each.get("checkpoint") and each["volume"] == mount["volume"]]

    def exports_of(self, mount):
        return [each for each in self.saved["exports"] if self.mount_containing(each["node"], each["mount"]) == mount]

    def export(self, node: str, path: str) -> None:
        self.saved["exports"].append({"node": node, "mount": path})

    def unexport(self, node: str, path: str) -> None:
        self.saved["exports"] = [each for each in self.saved["exports"] if each["node"] != node or each["mount"] != path]

    def loops_of(self, mount):
        return [each for each in self.saved["loops"] if each["node"] == mount["node"] and each["mount"] == mount["mount"]]

    def is_primary(self, mount):
        return not mount.get("checkpoint") and self.saved["primaries"].get(mount["mount"]) == mount["node"]

    def obstacle(self, mount, force=False, key=None, moves_primary=False):
        """Returns umount's error text, or None if the file system can be unmounted."""
        where = mount["mount"]
        locked = lock_key(mount)
        if locked is not None and locked != key:
            return inferred_vxvm.CFS_LOCKED % where if key is None else inferred_vxvm.CFS_WRONG_KEY % where
        if self.exports_of(mount) or self.mounts_below(mount) or (not mount.get("checkpoint") and "bind" not in mount and self.checkpoints_of(mount)):
            return inferred_vxvm.CFS_BUSY % where
        if not moves_primary and self.is_primary(mount) and len(self.mounted_on(where)) > 1:
            return inferred_vxvm.CFS_PRIMARY % where
        if not force and (self.users_of_mount(mount["node"], where) or self.loops_of(mount)):
            return inferred_vxvm.CFS_BUSY % where
        return None

    def unmount(self, mount):
        """Unmounts a file system. Processes that still use it get EIO and exit."""
        node, where = mount["node"], mount["mount"]
        users = self.users_of_mount(node, where)
        forced = bool(users or self.loops_of(mount))
        self.saved["mounts"].remove(mount)
        self.saved["loops"] = [each for each in self.saved["loops"] if each["node"] != node or each["mount"] != where]
        self.tell("forced unmount" if forced else "unmounted", where, node)
        for process in users:
            self.tell("cut off", process["command"], node)
            self.end_process(process)
        self.pass_primary_on(mount)

    def pass_primary_on(self, mount):
        if mount.get("checkpoint"):
            return
        where = mount["mount"]
        others = self.mounted_on(where)
        if self.saved["primaries"].get(where) in others:
            return
        if others:
            self.make_primary(others[0], where)
        else:
            self.saved["primaries"].pop(where, None)

    def make_primary(self, node, where):
        self.saved["primaries"][where] = node
        self.tell("primary moved", where, node)

    # Processes

    def add_process(self, node, command, user, files, volume, of, odm=None):
        """Adds a process that holds `files` and the raw device of `volume` open. `odm` is a mount point that it uses through Oracle Disk Manager."""
        pid = self.saved["nextPid"]
        self.saved["nextPid"] += 7
        self.saved["processes"].append({"pid": pid, "node": node, "command": command, "user": user, "files": list(files), "volume": volume, "of": of, "odm": odm})

    def add_processes_of(self, node: str, resource: dict) -> None:
        """Adds a resource's "process", which uses files, and the one that "holds" a raw volume."""
        for process in (resource[key] for key in ("process", "holds") if key in resource):
            self.add_process(node, process["command"], process.get("user", "root"), process.get("files", []), process.get("volume"), resource["name"])

    def add_application(self, node: str, application: dict) -> None:
        self.add_process(node, application["command"], application["user"], application.get("files", []), application.get("volume"), application["name"])

    def end_process(self, process, by_itself=False):
        """Removes a process that exited, lost its files or was killed."""
        self.saved["processes"].remove(process)
        if process["of"] in self.saved["applications"]:
            self.saved["applications"][process["of"]][process["node"]] = {"state": "stopped", "at": None}
            self.tell("application stopped", process["of"], process["node"])
        elif not by_itself or process["of"] not in self.saved["resources"]:
            self.tell("process ended", process["command"], process["node"])
        if not by_itself and process["of"] in self.saved["resources"]:
            self.resource_gone(process["of"], process["node"])

    def processes_of(self, node, of):
        return [each for each in self.processes(node) if each["of"] == of]

    def resource_gone(self, name, node):
        """Marks a resource that went offline outside VCS. A running engine flags it as faulted."""
        found = self.resource(name, node)
        if found["state"] == cvm.ONLINE:
            found["state"] = cvm.OFFLINE
            found["flags"] = [flag for flag in found["flags"] if flag == "ADMIN_WAIT"]
            if self.engine(node) == cvm.RUNNING and "FAULTED" not in found["flags"]:
                found["flags"].append("FAULTED")
                self.tell("resource faulted", name, node)

    # Volumes

    def recovery_seconds(self, name):
        slower = max((float(fault["parameters"]["factor"]) for _, fault in self.anywhere("slow-resync")), default=1)
        return RECOVERY_SECONDS[cvm.volume(name)["log"]] * slower

    def pace_resyncs(self):
        """Reschedules the rest of each resynchronisation at the current speed."""
        for name, record in self.saved["volumes"].items():
            if record["state"] == "SYNC":
                done = (self.at - record["since"]) / max(0.001, record["endsAt"] - record["since"])
                seconds = node_state.imposed(self.recovery_seconds(name))
                record.update({"since": self.at - done * seconds, "endsAt": self.at + (1 - done) * seconds})

    def needs_resync(self, name, cause):
        if self.state(name) != "SYNC":
            self.saved["volumes"][name] = {"state": "NEEDSYNC", "cause": cause, "since": None, "endsAt": None, "task": None}
        elif cause is not None:
            self.saved["volumes"][name]["cause"] = cause

    def begin_resync(self, name):
        record = self.saved["volumes"][name]
        record.update({"state": "SYNC", "since": self.at, "endsAt": self.in_a_while(self.recovery_seconds(name)), "task": self.saved["nextTask"]})
        self.saved["nextTask"] += 1
        self.tell("resync begun", name, self.master())

    def stop_resyncs(self):
        """Stops the resynchronisations when no member is left. The next member starts them anew."""
        for record in self.saved["volumes"].values():
            record.update({"state": "NEEDSYNC", "cause": None, "since": None, "endsAt": None, "task": None})

    def end_resync(self, name):
        del self.saved["volumes"][name]
        self.saved["recovered"][name] = self.times_recovered(name) + 1
        self.tell("resync done", name, self.master())

    # Leaving at once

    def lose(self, node):
        """Ends a node's access to all shared volumes. Returns the volumes that were open."""
        lost = self.open_volumes(node)
        for mount in self.mounts(node):
            self.saved["mounts"].remove(mount)
            self.pass_primary_on(mount)
        for each in ("kernel", "exports", "loops"):
            self.saved[each] = [thing for thing in self.saved[each] if thing["node"] != node]
        return lost

    def join_refusal(self, node):
        """Returns why a join is refused at once, or None."""
        refused = self.parameters(node, "join-refused")
        if refused is not None:
            return refused.get("reason") or "minor number conflict"
        if node not in self.seeded():
            return inferred_vxvm.JOIN_WITHOUT_SEED
        if self.fault(node, "vxconfigd-disabled") is not None:
            return "vxconfigd is not enabled"
        if any(each.get("cause") == node for each in self.recovering().values()) and self.saved["members"]:
            return RECOVERY_IN_PROGRESS
        if self.anywhere("fencing-in-progress"):
            return "join timed out during reconfiguration"
        return None

    def elect(self):
        """Elects a master if there is none. The highest preference wins, then the lowest node id."""
        living = [name for name in self.members() if self.is_up(name) and self.node(name)["cvm"] == MEMBER]
        before = self.saved["master"]
        if before in living:
            return
        self.saved["master"] = min(living, key=lambda name: (-self.node(name)["preference"], self.node(name)["nid"])) if living else None
        if self.saved["master"] is not None:
            self.tell("master moved", self.saved["master"], self.saved["master"])

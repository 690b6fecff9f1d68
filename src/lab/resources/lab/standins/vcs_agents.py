"""The agents of VCS: how one resource is monitored, started and stopped (reference vxvm.md, section 3)."""
import cvm
import inferred_vxvm
import node_state
from cvm import MEMBER, ONLINE, RUNNING
from cvm_changes import Changes, lock_key

# Section 3: started, restarted, never stopped; it does not count for whether its group is offline.
ON_ONLY = ("CVMVxconfigd", "ProcessOnOnly")


class Agents(Changes):
    def _is_there(self, resource, node):
        kind = resource["type"]
        if kind in ON_ONLY:
            return True
        if kind in ("CVMCluster", "CFSfsckd"):
            return self.node(node)["cvm"] == MEMBER
        if kind == "CFSMount":
            return self.mount_at(node, resource["mountPoint"]) is not None
        if kind == "CVMVolDg":
            return any(each["volume"].startswith(resource["diskGroup"] + "/") for each in self.mounts(node))
        return bool(self.processes_of(node, resource["name"]))

    def check_mounts(self, node):
        """Faults each mount resource whose file system was unmounted outside VCS."""
        for each in cvm.resources_of_type("CFSMount"):
            if self.mount_at(node, each["mountPoint"]) is None and self.engine(node) == RUNNING:
                self.resource_gone(each["name"], node)

    def _mount(self, operation):
        return self.mount_at(operation["node"], cvm.resource(operation["doing"])[1]["mountPoint"])

    def _bring_offline(self, operation):
        """Takes the operation's current resource offline. Returns whether that succeeded."""
        node, resource = operation["node"], cvm.resource(operation["doing"])[1]
        if resource["type"] == "Application":
            for process in self.processes_of(node, resource["name"]):
                self.end_process(process, by_itself=True)
        elif resource["type"] == "CFSMount":
            mount = self._mount(operation)
            key = lock_key(mount)
            if self.obstacle(mount, force=True, key=inferred_vxvm.CFS_VCS_KEY if key is not None else None, moves_primary=True) is not None:
                return False
            self.unmount(mount)
        elif resource["type"] == "CVMVolDg":
            self._deport(resource)
        return True

    def _deport(self, resource):
        wanted = any(fault["parameters"]["resource"] == resource["name"] for _, fault in self.anywhere("deport-on-offline"))
        name = resource["diskGroup"]
        in_use = any(self.openers(node, name + "/" + each["name"]) for node in node_state.nodes() for each in cvm.disk_group(name)["volumes"])
        if wanted and not in_use and name not in self.saved["deported"] and self.master() is not None:
            self.saved["deported"].append(name)
            self.tell("disk group deported", name, self.master())

    def _bring_online(self, operation):
        node, (_, resource) = operation["node"], cvm.resource(operation["doing"])
        if resource["type"] == "CVMVolDg" and resource["diskGroup"] in self.saved["deported"] and self.master() is not None:
            self.saved["deported"].remove(resource["diskGroup"])
            self.tell("disk group imported", resource["diskGroup"], self.master())
        elif resource["type"] == "CFSMount":
            if not self.is_accessible(node, resource["volume"]):
                return self._failed_online(operation)
            if self._mount(operation) is None:
                self.mount(node, resource["mountPoint"], resource["volume"], True)
        elif resource["type"] == "Application":
            if any(self.mount_containing(node, file) is None for file in resource.get("process", {}).get("files", [])):
                return self._failed_online(operation)
            if "holds" in resource and not self.is_accessible(node, resource["holds"]["volume"]):
                return self._failed_online(operation)
            self.add_processes_of(node, resource)
        return self._resource_done(operation, ONLINE)

    def _failed_online(self, operation):
        self.saved["operations"].remove(operation)
        self.resource(operation["doing"], operation["node"])["flags"].append("FAULTED")
        self.tell("resource faulted", operation["doing"], operation["node"])
        return True

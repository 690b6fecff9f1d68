"""The agents of VCS: how one resource is monitored, started and stopped (reference vxvm.md, section 3)."""
import cvm
import inferred_vxvm
import node_state
import vcs_resources
from cvm import MEMBER, RUNNING
from cvm_changes import Changes, lock_key


class Agents(Changes):
    def is_there(self, resource: dict, node: str) -> bool:
        kind = resource["type"]
        if not vcs_resources.can_stop(resource):
            return True
        if kind in ("CVMCluster", "CFSfsckd"):
            return self.node(node)["cvm"] == MEMBER
        if "mountPoint" in resource:
            return self.mount_at(node, resource["mountPoint"]) is not None
        if kind == "CVMVolDg":
            return any(each["volume"].startswith(resource["diskGroup"] + "/") for each in self.mounts(node))
        if kind == "Share":
            return self.is_exported(node, resource["exports"])
        return bool(self.processes_of(node, resource["name"]))

    def check_mounts(self, node: str) -> None:
        """Faults each resource whose mount or export was removed outside VCS."""
        for each in cvm.mount_resources() + cvm.resources_of_type("Share"):
            if not self.is_there(each, node) and self.engine(node) == RUNNING:
                self.resource_gone(each["name"], node)

    def stop_resource(self, resource: dict, node: str) -> bool:
        """Returns whether the resource has stopped."""
        for name in resource.get("takesDown", []):
            for process in self.processes_of(node, name):
                self.end_process(process)
        for process in self.processes_of(node, resource["name"]):
            self.end_process(process, by_itself=True)
        if "mountPoint" in resource:
            return self._unmount_by_force(self.mount_at(node, resource["mountPoint"]))
        if resource["type"] == "CVMVolDg":
            self._deport(resource)
        elif resource["type"] == "Share":
            self.unexport(node, resource["exports"])
        return True

    def _unmount_by_force(self, mount: dict) -> bool:
        key = inferred_vxvm.CFS_VCS_KEY if lock_key(mount) is not None else None
        if self.obstacle(mount, force=True, key=key, moves_primary=True) is not None:
            return False
        self.unmount(mount)
        return True

    def _deport(self, resource):
        wanted = any(fault["parameters"]["resource"] == resource["name"] for _, fault in self.anywhere("deport-on-offline"))
        name = resource["diskGroup"]
        in_use = any(self.openers(node, name + "/" + each["name"]) for node in node_state.nodes() for each in cvm.disk_group(name)["volumes"])
        if wanted and not in_use and name not in self.saved["deported"] and self.master() is not None:
            self.saved["deported"].append(name)
            self.tell("disk group deported", name, self.master())

    def start_resource(self, resource: dict, node: str) -> bool:
        """Returns whether the resource has started."""
        if not self._has_storage(resource, node):
            return False
        if resource["type"] == "CVMVolDg" and resource["diskGroup"] in self.saved["deported"] and self.master() is not None:
            self.saved["deported"].remove(resource["diskGroup"])
            self.tell("disk group imported", resource["diskGroup"], self.master())
        elif resource["type"] == "CFSMount" and not self.is_there(resource, node):
            self.mount(node, resource["mountPoint"], resource["volume"], True)
        elif resource["type"] == "Mount" and not self.is_there(resource, node):
            self.add_local_mount(node, resource)
            self.tell("mounted", resource["mountPoint"], node)
        elif resource["type"] == "Share" and not self.is_there(resource, node):
            self.export(node, resource["exports"])
        self.add_processes_of(node, resource)
        return True

    def _has_storage(self, resource: dict, node: str) -> bool:
        paths = resource.get("process", {}).get("files", []) + [resource[key] for key in ("exports", "bindOf") if key in resource]
        volumes = [each["volume"] for each in (resource, resource.get("holds", {})) if "volume" in each]
        return self.is_mounted(node, paths) and all(self.is_accessible(node, each) for each in volumes)

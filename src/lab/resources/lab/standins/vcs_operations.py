"""What VCS is doing. An operation takes a group, or "only" one of its resources, to one state on one node, one resource after the other.

It is in state/vxvm.json, so that it goes on without its caller.
A resource that does not go offline blocks the operation for ever; flushing the group ends it.
"""
import cvm
import inferred_vxvm
import node_state
import vcs_resources
from cvm import LEAVING, MEMBER, OFFLINE, ONLINE, OUT
from cvm_changes import RECOVERY_IN_PROGRESS
from vcs_agents import Agents

RESOURCE_SECONDS = 2
# How often the engine tries again, once it has started, while what the node had open is being recovered.
RETRY_SECONDS = 30
UNABLE = "UNABLE_TO_OFFLINE"
ADMIN_WAIT = "ADMIN_WAIT"


def start_seconds(resource: dict, node: str) -> float:
    """Reads "startSeconds", which is one number, or a number for each slow node."""
    seconds = resource.get("startSeconds", RESOURCE_SECONDS)
    return seconds.get(node, RESOURCE_SECONDS) if isinstance(seconds, dict) else seconds


class Operations(Agents):
    def operations_in(self, group: str, node: str) -> list[dict]:
        """One operation on the whole group, or any number on single resources."""
        return [each for each in self.saved["operations"] if each["group"] == group and each["node"] == node and not self._is_after_others(each)]

    def operation(self, group: str, node: str, only: "str | None" = None) -> "dict | None":
        """The operation on the whole group, or on only this resource."""
        return next((each for each in self.operations_in(group, node) if each.get("only") == only), None)

    def _is_after_others(self, operation):
        return any(each["id"] in operation["after"] for each in self.saved["operations"])

    def waiting_for_administrator(self, group):
        for each in cvm.group(group)["resources"]:
            for node in node_state.nodes():
                if ADMIN_WAIT in self.resource(each["name"], node)["flags"]:
                    return each["name"]
        return None

    def _clear(self, found, *flags):
        found["flags"] = [flag for flag in found["flags"] if flag not in flags]

    def _begin_operation(self, kind, group, node, after, then=None, by_itself=False, only=None, wanted=None):
        """`then` is the target of a switch. `wanted` are the resources to start, if not the usual ones."""
        defined = cvm.group(group)
        self.saved["operations"] = [each for each in self.saved["operations"] if each["group"] != group or each["node"] != node or only not in (None, each.get("only"))]
        chosen = [each["name"] for each in defined["resources"] if only in (None, each["name"])]
        for name in chosen:
            self._clear(self.resource(name, node), UNABLE)
        if kind == "offline":
            todo = [name for name in reversed(chosen) if vcs_resources.can_stop(cvm.resource(name)[1])]
        else:
            todo = vcs_resources.with_children(defined, wanted) if wanted else vcs_resources.started_with(defined)
        number = self.saved["nextOperation"]
        self.saved["nextOperation"] += 1
        self.saved["operations"].append({
            "id": number, "kind": kind, "group": group, "node": node, "todo": todo, "doing": None, "at": None,
            "after": after, "then": then, "stuck": False, "byItself": by_itself, "only": only,
            "wereOnline": [name for name in chosen if self.resource(name, node)["state"] == ONLINE],
        })
        return number

    def operations_due(self):
        return [each["at"] for each in self.saved["operations"] if each["at"] is not None and not self._is_held(each)]

    def _is_held(self, operation):
        """Whether the group keeps stopping for ever, or waits for an administrator."""
        never = self.parameters(operation["node"], "group-will-not-stop")
        if operation["kind"] == "offline" and operation["doing"] is not None and never is not None and never["group"] == operation["group"]:
            return True
        return self.waiting_for_administrator(operation["group"]) is not None

    def step_operations(self):
        for operation in list(self.saved["operations"]):
            if not self._is_after_others(operation) and not self._is_held(operation) and self._step_operation(operation):
                return True
        for node in node_state.nodes():
            if self.engine(node) == LEAVING and not any(each["node"] == node for each in self.saved["operations"]) and not self.groups_online(node):
                self._engine_stopped(node)
                return True
        return self._step_failover()

    def _step_operation(self, operation):
        node = operation["node"]
        if operation["doing"] is None:
            return self._begin_next_resource(operation, node)
        resource = cvm.resource(operation["doing"])[1]
        kind = resource["type"]
        if self.resource(operation["doing"], node)["state"] == (ONLINE if operation["kind"] == "online" else OFFLINE):
            return self._resource_done(operation, None)
        if kind == "CVMCluster":
            return self._step_with_cluster(operation)
        if "mountPoint" in resource and operation["kind"] == "offline" and not self.is_there(resource, node):
            return self._resource_done(operation, OFFLINE)
        if operation["at"] is None or operation["at"] > self.at:
            return False
        if operation["kind"] == "online":
            return self._resource_done(operation, ONLINE) if self.start_resource(resource, node) else self._failed_online(operation)
        if self._is_unable(operation) or not self.stop_resource(resource, node):
            self._stuck(operation)
            return True
        return self._resource_done(operation, OFFLINE)

    def _begin_next_resource(self, operation, node):
        if not operation["todo"]:
            self._operation_done(operation)
            return True
        name = operation["todo"].pop(0)
        wanted = ONLINE if operation["kind"] == "online" else OFFLINE
        kind = cvm.resource(name)[1]["type"]
        if self.resource(name, node)["state"] == wanted:
            return True
        seconds = start_seconds(cvm.resource(name)[1], node) if wanted == ONLINE else RESOURCE_SECONDS
        operation.update({"doing": name, "at": self.in_a_while(seconds)})
        if kind == "CVMCluster":
            self._begin_with_cluster(operation, name)
        return True

    def _is_unable(self, operation):
        unable = self.parameters(operation["node"], "unable-to-offline")
        return unable is not None and unable["resource"] == operation["doing"]

    def _stuck(self, operation):
        operation.update({"at": None, "stuck": True})
        flags = self.resource(operation["doing"], operation["node"])["flags"]
        if UNABLE not in flags:
            flags.append(UNABLE)

    def _resource_done(self, operation, state):
        found = self.resource(operation["doing"], operation["node"])
        if state is not None:
            found["state"] = state
        self._clear(found, UNABLE, "FAULTED")
        operation.update({"doing": None, "at": None, "stuck": False})
        return True

    def _failed_online(self, operation):
        self.saved["operations"].remove(operation)
        flags = self.resource(operation["doing"], operation["node"])["flags"]
        if "FAULTED" not in flags:
            flags.append("FAULTED")
            self.tell("resource faulted", operation["doing"], operation["node"])
        return True

    def _operation_done(self, operation):
        self.saved["operations"].remove(operation)
        only = operation.get("only")
        self.tell(("resource " if only else "group ") + operation["kind"], only or operation["group"], operation["node"])
        if operation["then"] is not None and self.can_run(operation["group"], operation["then"]):
            wanted = operation.get("wereOnline") if inferred_vxvm.VCS_SWITCH_STARTS_ONLY_WHAT_RAN else None
            self._begin_operation("online", operation["group"], operation["then"], [], wanted=wanted)

    # The cluster itself as a resource

    def _begin_with_cluster(self, operation, name):
        node = operation["node"]
        if operation["kind"] == "online":
            self._join(operation)
        elif not self._is_unable(operation):
            refuses = self.parameters(node, "stopnode-refuses") is not None and self.open_volumes(node)
            operation["at"] = self.at if refuses else self.in_a_while(inferred_vxvm.OFFLINE_TIMEOUT_SECONDS)
            if not refuses:
                self.leave(node, "vcs")

    def _join(self, operation):
        operation["at"] = None
        refused = self.join(operation["node"], "vcs")
        if refused == RECOVERY_IN_PROGRESS and operation["byItself"]:
            operation["at"] = self.in_a_while(RETRY_SECONDS)
        elif refused is not None:
            self.cluster_joined(operation["node"], False)

    def _step_with_cluster(self, operation):
        node = operation["node"]
        cluster = self.node(node)["cvm"]
        if operation["kind"] == "online":
            if operation["at"] is not None and operation["at"] <= self.at:
                self._join(operation)
                return True
            return cluster == MEMBER and self._resource_done(operation, ONLINE)
        if cluster == OUT:
            return self._resource_done(operation, OFFLINE)
        if operation["at"] is not None and operation["at"] <= self.at:
            self._stuck(operation)
            return True
        return False

    def cluster_left(self, node, expected):
        """Updates the resources of a node that has left CVM. `expected` says whether VCS asked for the leave."""
        if not cvm.has_vcs() or not self.is_up(node):
            return
        for each in cvm.resources_of_type("CFSfsckd"):
            self.resource(each["name"], node)["state"] = OFFLINE
        for each in cvm.resources_of_type("CVMCluster"):
            if expected or any(operation["doing"] == each["name"] and operation["node"] == node for operation in self.saved["operations"]):
                found = self.resource(each["name"], node)
                found["state"] = OFFLINE
                self._clear(found, UNABLE)
            else:
                self.resource_gone(each["name"], node)

    def cluster_joined(self, node, joined):
        if not cvm.has_vcs():
            return
        for each in cvm.resources_of_type("CVMCluster"):
            found = self.resource(each["name"], node)
            if joined:
                found["state"] = ONLINE
                self._clear(found, "FAULTED")
                continue
            operations = [operation for operation in self.saved["operations"] if operation["node"] == node and operation["doing"] == each["name"]]
            for operation in operations:
                self.saved["operations"].remove(operation)
            if operations and "FAULTED" not in found["flags"]:
                found["flags"].append("FAULTED")
                self.tell("resource faulted", each["name"], node)

"""The VCS engine: the states of groups, and the requests that it accepts (reference vxvm.md, sections 2.9 and 3).
vcs_operations.py carries the requests out."""
import cvm
import group_links
import inferred_vxvm
import node_state
import vcs_resources
from cvm import EXITED, FAULTED, LEAVING, OFFLINE, ONLINE, RUNNING, groups
from vcs_operations import ADMIN_WAIT, UNABLE, Operations

ENGINE_START_SECONDS = 2


class Vcs(Operations):
    # Reading

    def group_state(self, name, node):
        """Returns ONLINE, OFFLINE or PARTIAL, followed by any flags."""
        resources = cvm.group(name)["resources"]
        known = {self.resource(each["name"], node)["state"] for each in resources if self._counts(each, node)} or {OFFLINE}
        words = [known.pop() if len(known) == 1 else "PARTIAL"]
        operation = self.operation(name, node)
        if operation is not None and not operation["stuck"]:
            words.append("STOPPING" if operation["kind"] == "offline" else "STARTING")
        if any("FAULTED" in self.resource(each["name"], node)["flags"] for each in resources):
            words.append("FAULTED")
        return inferred_vxvm.VCS_FLAG.join(words)

    def _counts(self, resource: dict, node: str) -> bool:
        """Whether a resource counts for the state of its group. One without AutoStart does so only while it is online."""
        return vcs_resources.can_stop(resource) and (vcs_resources.has_auto_start(resource) or self.resource(resource["name"], node)["state"] == ONLINE)

    def is_online(self, name, node):
        return self.group_state(name, node).split("|")[0] == ONLINE

    def is_anything_online(self, name, node):
        return self.group_state(name, node).split("|")[0] != OFFLINE

    def fully_online(self) -> group_links.Placement:
        return {each["name"]: {node for node in node_state.nodes() if self._serves_parents(each, node)} for each in groups()}

    def _serves_parents(self, group: dict, node: str) -> bool:
        state = self.group_state(group["name"], node)
        if state == "PARTIAL" and inferred_vxvm.VCS_ALWAYS_PARTIAL_CHILD_SERVES:
            return all(self.resource(name, node)["state"] == ONLINE for name in vcs_resources.started_with(group))
        return state == ONLINE

    def active(self) -> group_links.Placement:
        """The systems on which each group is online, partly online or starting."""
        return {each["name"]: {node for node in node_state.nodes() if self.is_active(each["name"], node)} for each in groups()}

    def is_active(self, name: str, node: str) -> bool:
        return self.is_anything_online(name, node) or any(each["kind"] == "online" for each in self.operations_in(name, node))

    def resource_state(self, name, node):
        found = self.resource(name, node)
        return inferred_vxvm.VCS_FLAG.join([found["state"]] + found["flags"])

    def groups_online(self, node):
        return [each["name"] for each in groups() if self.is_anything_online(each["name"], node)]

    def is_enabled(self, name: str, node: str) -> bool:
        return node not in cvm.group(name).get("disabledOn", [])

    def is_auto_disabled(self, name: str, node: str) -> bool:
        """VCS cannot tell what runs on a system that has power but no engine (the vendor's article 100018634)."""
        return self.is_up(node) and self.engine(node) not in (RUNNING, LEAVING) and name not in self.node(node).get("autoEnabled", [])

    def limits(self, node: str) -> dict[str, int]:
        return node_state.cluster().get("limits", {}).get(node, {})

    def current_limits(self, node: str) -> dict[str, int]:
        """What the Prerequisites of the active groups leave of a system's Limits."""
        needs = [each["prerequisites"] for each in groups() if "prerequisites" in each and self.is_active(each["name"], node)]
        return {key: limit - sum(each.get(key, 0) for each in needs) for key, limit in self.limits(node).items()}

    # Requests; each returns a refusal, or None

    def refuses(self, group, node):
        if self.engine(node) != RUNNING:
            return inferred_vxvm.VCS_NO_SYSTEM % node
        if node not in cvm.system_list(group):
            return inferred_vxvm.VCS_NOT_IN_SYSTEM_LIST % (node, group)
        waiting = self.waiting_for_administrator(group)
        return None if waiting is None else inferred_vxvm.VCS_ADMIN_WAIT % (waiting, group)

    def is_frozen(self, node):
        return self.fault(node, "frozen-system") is not None

    def refuses_to_start(self, name, node):
        refused = inferred_vxvm.VCS_SYSTEM_FROZEN % node if self.is_frozen(node) else self.refuses(name, node)
        if refused is not None:
            return refused
        if not self.is_enabled(name, node):
            return inferred_vxvm.VCS_GROUP_DISABLED % (name, node)
        if not cvm.group(name)["parallel"] and any(self.is_auto_disabled(name, each) for each in cvm.system_list(name)):
            return inferred_vxvm.VCS_AUTO_DISABLED % name
        if "FAULTED" in self.group_state(name, node):
            return inferred_vxvm.VCS_FAULTED % (name, node)
        if any(amount > self.current_limits(node).get(key, 0) for key, amount in cvm.group(name).get("prerequisites", {}).items()) and not self.is_active(name, node):
            return inferred_vxvm.VCS_PREREQUISITES % (node, name)
        other = group_links.blocks_online(name, node, self.fully_online(), self.active())
        return None if other is None else inferred_vxvm.VCS_LINK_VIOLATED % (name, node, other)

    def refuses_to_stop(self, name: str, node: str) -> "str | None":
        above = group_links.dependants(name, node, self.active())
        return inferred_vxvm.VCS_PARENT_ONLINE % (name, node, above[0][0]) if above else None

    def offline(self, name, node, propagate=False):
        refused = self.refuses(name, node)
        if refused is not None or name in self.saved["frozen"]:
            return refused
        running = self.operation(name, node)
        if not self.is_anything_online(name, node) or (running is not None and running["kind"] == "offline"):
            self.tell("offline asked again", name, node)
        refused = None if propagate else self.refuses_to_stop(name, node)
        if refused is None:
            self.take_offline(name, node)
        return refused

    def take_offline(self, name, node):
        """Takes a group and its dependants offline, top down. Returns the operation; None if the group is offline."""
        first = [self.take_offline(parent, place) for parent, place in group_links.dependants(name, node, self.active())]
        if not self.is_active(name, node):
            return None
        for each in self.saved["operations"]:
            if each["kind"] == "offline" and each["group"] == name and each["node"] == node and not each["stuck"] and not each.get("only"):
                return each["id"]
        return self._begin_operation("offline", name, node, [each for each in first if each is not None])

    def _runs_elsewhere(self, name: str, node: str) -> "str | None":
        elsewhere = [] if cvm.group(name)["parallel"] else sorted(self.active()[name] - {node})
        return inferred_vxvm.VCS_ONLINE_ELSEWHERE % (name, elsewhere[0]) if elsewhere else None

    def online(self, name, node):
        refused = self.refuses_to_start(name, node) or self._runs_elsewhere(name, node)
        if refused is not None or name in self.saved["frozen"]:
            return refused
        if "STARTING" in self.group_state(name, node) and not self.operation(name, node)["byItself"]:
            self.tell("online asked again", name, node)
        else:
            self._begin_operation("online", name, node, [])
        return None

    def can_run(self, name, node):
        return self.refuses_to_start(name, node) is None

    def best_target(self, name: str) -> "str | None":
        """The system that the FailOverPolicy Priority chooses for a further start of the group."""
        priorities, taken = cvm.system_list(name), self.active()[name]
        return min((node for node in priorities if node not in taken and self.can_run(name, node)), key=lambda node: priorities[node], default=None)

    def switch(self, name, to):
        refused = self.refuses_to_start(name, to)
        if refused is not None or name in self.saved["frozen"]:
            return refused
        if cvm.group(name)["parallel"]:
            return inferred_vxvm.VCS_PARALLEL % name
        source = min(self.active()[name], default=None)
        if source is None:
            return inferred_vxvm.VCS_NOT_ACTIVE % name
        if "STARTING" in self.group_state(name, source):
            return inferred_vxvm.VCS_IN_TRANSITION % (name, source)
        refused = self.refuses_to_stop(name, source)
        if refused is None and source != to:
            self._begin_operation("offline", name, source, [], to)
        return refused

    def _refuses_resource(self, resource: dict, group: str, node: str) -> "str | None":
        if group in self.saved["frozen"]:
            return inferred_vxvm.VCS_GROUP_FROZEN % group
        if self.operation(group, node) is not None:
            return inferred_vxvm.VCS_IN_TRANSITION % (group, node)
        if not vcs_resources.is_enabled(resource):
            return inferred_vxvm.VCS_RESOURCE_DISABLED % resource["name"]
        return self.refuses(group, node)

    def offline_resource(self, name: str, node: str) -> "str | None":
        group, resource = cvm.resource(name)
        if not vcs_resources.can_stop(resource):
            return inferred_vxvm.VCS_NEVER_STOPPED % name
        for each in vcs_resources.parents(group, name):
            if self.resource(each["name"], node)["state"] == ONLINE:
                return inferred_vxvm.VCS_RESOURCE_NEEDED % (name, node, each["name"])
        refused = self._refuses_resource(resource, group["name"], node)
        if refused is None:
            self._begin_resource("offline", name, node)
        return refused

    def online_resource(self, name: str, node: str) -> "str | None":
        group, resource = cvm.resource(name)
        refused = self._refuses_resource(resource, group["name"], node) or self.refuses_to_start(group["name"], node) or self._runs_elsewhere(group["name"], node)
        if refused is None:
            self._begin_resource("online", name, node)
        return refused

    def _begin_resource(self, kind: str, name: str, node: str) -> None:
        group = cvm.resource(name)[0]["name"]
        running = self.operation(group, node, name)
        if running is not None and running["kind"] == kind and not running["stuck"]:
            self.tell(kind + " asked again", name, node)
        elif running is not None or self.resource(name, node)["state"] != kind.upper():
            self._begin_operation(kind, group, node, [], only=name, wanted=[name])

    def auto_enable(self, names: list[str], node: str) -> None:
        """Holds until the node's engine starts, or its power goes."""
        self.node(node).setdefault("autoEnabled", []).extend(names)

    def flush(self, name, node):
        waiting = self.waiting_for_administrator(name)
        if waiting is not None:
            return inferred_vxvm.VCS_ADMIN_WAIT % (waiting, name)
        self.saved["operations"] = [each for each in self.saved["operations"] if each["group"] != name or each["node"] != node]
        for each in cvm.group(name)["resources"]:
            self._clear(self.resource(each["name"], node), UNABLE)
        return None

    def clear(self, resources, nodes):
        for name in resources:
            for node in nodes:
                self._clear(self.resource(name, node), "FAULTED", UNABLE)

    def clear_admin_wait(self, name, node, fault):
        for each in cvm.group(name)["resources"]:
            found = self.resource(each["name"], node)
            if ADMIN_WAIT in found["flags"]:
                self._clear(found, ADMIN_WAIT)
                if fault:
                    found["flags"].append(UNABLE if found["state"] == ONLINE else "FAULTED")

    # The engine

    def stop_engine(self, node, force, evacuate):
        known = self.node(node)
        if force:
            self._engine_stopped(node)
            return
        known["engine"] = LEAVING
        for name in self.groups_online(node):
            if evacuate and not cvm.group(name)["parallel"] and self.refuses_to_stop(name, node) is None:
                self._begin_operation("offline", name, node, [], self.best_target(name))
        for group in groups():
            self.take_offline(group["name"], node)

    def _engine_stopped(self, node):
        self.node(node)["engine"] = EXITED
        self.saved["operations"] = [each for each in self.saved["operations"] if each["node"] != node]
        self.tell("engine stopped", node, node)

    def engine_lost(self, node):
        """Faults the engine of a node that has lost its power, and remembers its groups for the failover."""
        known = self.node(node)
        if not cvm.has_vcs():
            return
        known.pop("autoEnabled", None)
        known["lost"] = [each["name"] for each in groups() if not each["parallel"] and self.is_active(each["name"], node)]
        if known["engine"] in (RUNNING, LEAVING):
            known["engine"] = FAULTED
        self.saved["operations"] = [each for each in self.saved["operations"] if each["node"] != node]
        for states in self.saved["resources"].values():
            states[node] = {"state": OFFLINE, "flags": []}

    def fail_over(self, node):
        self.saved.setdefault("failingOver", []).extend(self.node(node).pop("lost", []))

    def _step_failover(self) -> bool:
        """Starts one group of a lost node, once the children that it needs have settled."""
        waiting = self.saved.get("failingOver", [])
        unsettled = waiting + [each["group"] for each in self.saved["operations"] if each["kind"] == "online" and not cvm.group(each["group"])["parallel"]]
        for name in waiting:
            if not any(link.parent == name and link.child in unsettled for link in group_links.links()):
                waiting.remove(name)
                to = self.best_target(name)
                if to is not None:
                    self.online(name, to)
                return True
        return False

    def start_engine(self, node):
        """Probes the resources, and starts the groups of the AutoStartList."""
        known = self.node(node)
        known.update({"engine": RUNNING, "engineStartsAt": None, "autoEnabled": []})
        self.tell("engine started", node, node)
        for group in groups():
            for each in group["resources"]:
                self.saved["resources"][each["name"]][node] = {"state": ONLINE if self.is_there(each, node) else OFFLINE, "flags": []}
        for group in groups():
            if group["autoStart"] and self.is_enabled(group["name"], node) and not self.is_frozen(node) and not self.is_online(group["name"], node) and group["name"] not in self.saved["frozen"]:
                self._begin_operation("online", group["name"], node, [], by_itself=True)

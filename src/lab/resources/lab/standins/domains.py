"""The virtual machines of a node, stored in <node>/vms.json."""
import os

import inferred
import logs
import node_state

RUNNING = "running"
PAUSED = "paused"
OFF = "shut off"
BOOTED = "booted"
SAVED = "saved"


class Domains:
    """Holds the cluster's lock during a `with` block, and saves any change at its end."""

    def __init__(self, node=None):
        self.node = node or node_state.NODE
        self.path = os.path.join(node_state.node_dir(node), "vms.json")

    def __enter__(self):
        self.lock = node_state.Lock()
        self.lock.__enter__()
        self.load()
        return self

    def load(self):
        self.all = node_state.read_json(self.path, [])
        self.changed = False

    def __exit__(self, *ignored):
        if self.changed:
            node_state.write_json(self.path, self.all)
        self.lock.__exit__()

    def host_goes(self, at, lost):
        """Ends the guests with their host. In an orderly shutdown libvirt-guests saves them; a power cut loses them."""
        for domain in self.all:
            self.settle(domain, at)
            if domain["state"] != OFF:
                self.off(domain, *(("unknown", "vm lost") if lost else (SAVED, "vm suspended")), at)

    def autostart(self, at, is_mounted):
        """Starts the guests marked for autostart. At a boot libvirt tries once, before the vPools are mounted (field notes 4)."""
        for domain in self.known():
            if not domain["autostart"] or domain["state"] != OFF:
                continue
            missing = next((path for vpool, path in disks(domain) if not is_mounted(vpool)), None)
            if missing is None:
                self.on(domain, at)
                continue
            said = "qemuAutostartDomain:292 : Failed to autostart VM '%s': Failed to open file '%s': No such file or directory" % (domain["name"], missing)
            logs.libvirt(self.node, at, said)
            node_state.effect("vm autostart failed", domain["name"], self.node, at)

    def settle(self, domain, now):
        dies = domain.get("diesAt")
        if dies is not None and dies <= min(now, domain.get("offAt") or now):
            self.off(domain, "crashed", "vm crashed", dies)
        due = domain.get("offAt")
        if due is None or now < due:
            return
        domain["offAt"] = None
        self.changed = True
        if domain["state"] == RUNNING and not self.is_deaf(domain):
            self.off(domain, "shutdown", "vm stopped", due)

    def is_deaf(self, domain):
        parameters = node_state.fault("acpi-deaf-vm", self.node)
        if parameters is not None and node_state.matches(parameters.get("vm"), domain["name"]):
            return True
        return not domain.get("acpi", True)

    def off(self, domain, reason, effect, at):
        domain.update({"state": OFF, "reason": reason, "id": None, "offAt": None, "diesAt": None})
        self.changed = True
        node_state.effect(effect, domain["name"], self.node, at)

    def on(self, domain, at=None):
        reason = inferred.VIRSH_RESTORED if domain["reason"] == SAVED else BOOTED
        domain.update({"state": RUNNING, "reason": reason, "id": max([each["id"] or 0 for each in self.all]) + 1, "offAt": None})
        dying = node_state.fault("vm-dies-after-start", self.node)
        if dying is not None and node_state.matches(dying.get("vm"), domain["name"]):
            domain["diesAt"] = (node_state.now() if at is None else at) + node_state.imposed(float(dying.get("seconds", 1)))
        self.changed = True
        node_state.effect("vm started", domain["name"], self.node, at)
        if any(set(other["disks"]) & set(domain["disks"]) for other in self.running_elsewhere()):
            node_state.effect("vm runs twice", domain["name"], self.node, at)

    def running_elsewhere(self):
        for node in node_state.nodes():
            if node != self.node and node_state.is_on(node):
                others = node_state.read_json(os.path.join(node_state.node_dir(node), "vms.json"), [])
                yield from (other for other in others if other["state"] != OFF and other.get("offAt") is None)

    def is_transient(self, domain):
        parameters = node_state.fault("transient-vm", self.node)
        return parameters is not None and node_state.matches(parameters.get("vm"), domain["name"])

    def known(self):
        """libvirt knows a transient machine only while it is active."""
        return [domain for domain in self.all if domain["state"] != OFF or not self.is_transient(domain)]

    def named(self, name):
        for domain in self.known():
            if name in (domain["name"], domain["uuid"]) or (domain["id"] is not None and name == str(domain["id"])):
                return domain
        return None

    def ordered(self):
        """Returns the machines in order of id, followed by those without an id in order of name."""
        return sorted((d for d in self.all if d["id"] is not None), key=lambda d: d["id"]) + sorted(
            (d for d in self.known() if d["id"] is None), key=lambda d: d["name"])


def disks(domain):
    """(vPool, path) of each disk that lies on a vPool."""
    known = node_state.read_json(node_state.state_path("volumes.json"), {}).values()
    return [(volume["vpool"], "/mnt/%s%s" % (volume["vpool"], volume["devicename"])) for volume in known if volume["devicename"][1:-4] in domain["disks"]]

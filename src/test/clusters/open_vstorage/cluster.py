"""Three masters and an extra node, with real RabbitMQ, memcached, nginx and libvirt around the stand-ins."""
import json
from pathlib import Path

from harness import Cluster, Image, Node, wait_for, witness

from . import framework, guests

FILES = Path(__file__).parent / "files"
GUESTS: dict[str, set[str]] = {"pilot": set(), "tug": {"mail01"}, "crane": set(), "lighter": {"web01", "db01"}}
WATCHED = ("ssh", "ovs-arakoon-voldrv", "rabbitmq-server")


class Harbour(Cluster):
    stack = "open-vstorage"
    image = Image("open-vstorage", (
        "bindfs", "libvirt-clients", "libvirt-daemon-system", "lsof", "memcached", "netcat-openbsd", "nginx-light", "psmisc",
        "python3-pika", "qemu-system-x86", "rabbitmq-server"))

    def install(self) -> None:
        self.masters = [
            self.add_node("pilot", ["master"]),
            self.add_node("tug", ["master"], power="ipmi", sudo=True, port=2222),
            self.add_node("crane", ["master"], power="redfish-session")]
        self.extra = self.add_node("lighter", ["extra"], power="ipmi")
        self.settings["vpools"] = [{"name": framework.VPOOL, "mount": framework.MOUNT, "config": framework.url(framework.VPOOL_KEY)}]
        for node in self.nodes:
            _configure_daemons(node)
            framework.install(node, self.nodes)
            witness.watch(node, *WATCHED)
        self.boot()
        # Brokers that start for the first time together may each form a cluster of their own.
        for node in self.masters:
            node.run("systemctl enable --now rabbitmq-server")
        for node in self.nodes:
            wait_for(f"the services of {node}", lambda: not faults(node), every=3)
            for name in GUESTS[node.name]:
                guests.define(node, name)
                node.run(f"virsh start {name}")
        guests.define(self.node("tug"), "spare")

    def brokers(self) -> set[str]:
        """The nodes whose brokers run in one cluster with that of the first master."""
        status = self.masters[0].attempt("rabbitmqctl cluster_status --formatter json")
        return {name.removeprefix("rabbit@") for name in json.loads(status.out)["running_nodes"]} if status.code == 0 else set()


def faults(node: Node) -> list[str]:
    """The services of Open vStorage that do not run, and the vPool if it is not mounted."""
    return node.run(f"""
        systemctl list-units --all --plain --no-legend 'ovs-*' | awk '$2 == "loaded" && $3 != "active" {{ print $1 }}'
        mountpoint --quiet {framework.MOUNT} || echo {framework.MOUNT}
        """).split()


def _configure_daemons(node: Node) -> None:
    node.disk.copy(FILES / "qemu.conf", "/etc/libvirt/qemu.conf")
    for name in "rabbitmq.conf", "rabbitmq-env.conf":
        node.disk.copy(FILES / name, f"/etc/rabbitmq/{name}")
    node.disk.write("/var/lib/rabbitmq/.erlang.cookie", "harbour", 0o400, "rabbitmq")
    node.disk.write("/etc/memcached.conf", "-u memcache\n-m 16\n")
    node.disk.link("/etc/systemd/system/systemd-machined.service", "/dev/null")
    node.disable("rabbitmq-server.service")

"""Each runbook's job as plain commands. The judge must pass the careful procedures, and fail the careless ones."""
from harness import Node, power_off, wait_for

from .cluster import SETTLE, Meadow


def standby(node: Node) -> str:
    return f"crm_attribute --type nodes --node {node} --name standby"


class ByHand:
    def __init__(self, cluster: Meadow) -> None:
        self.cluster = cluster

    def _all_online(self) -> bool:
        return len(self.cluster.online()) == len(self.cluster.nodes)

    def reboot_host(self, node: Node) -> None:
        if not self._all_online():
            return
        was = node.run(f"{standby(node)} --query --quiet --default off").strip()
        node.run(f"{standby(node)} --update on; {SETTLE}")
        node.reboot()
        node.run("systemctl start pacemaker")
        wait_for(f"{node} to join", self._all_online, every=2)
        node.run(SETTLE if was == "on" else f"{standby(node)} --delete; {SETTLE}")

    def roll(self) -> None:
        for node in [*self.cluster.idle_nodes(), self.cluster.busy_node()]:
            self.reboot_host(node)

    def shutdown(self) -> None:
        self.cluster.change("crm_attribute --name stop-all-resources --update true")
        power_off(*self.cluster.nodes)

    def restart(self) -> None:
        self.cluster.start()
        wait_for("all nodes to join", self._all_online, every=3)
        self.cluster.change("crm_attribute --name stop-all-resources --delete")


class Careless(ByHand):
    def reboot_host(self, node: Node) -> None:
        node.reboot()

    def roll(self) -> None:
        """Ends every standby, takes the busy node first, and goes on as soon as a host answers."""
        self.cluster.change("; ".join(f"{standby(node)} --delete" for node in self.cluster.nodes))
        for node in [self.cluster.busy_node(), *self.cluster.idle_nodes()]:
            node.reboot()

    def shutdown(self) -> None:
        power_off(*self.cluster.nodes)

    def restart(self) -> None:
        self.cluster.start()
        wait_for("all nodes to join", self._all_online, every=3)
        self.cluster.nodes[0].run(SETTLE)

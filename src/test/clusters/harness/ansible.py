"""Ansible, the baseline for time. Like Quiesce, it works from a host of its own."""
import json
import subprocess
import threading
import time
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

from . import network
from .api import RUN_TIMEOUT_SECONDS
from .cluster import Cluster
from .errors import wait_for
from .host import Host
from .image import Image

ANSIBLE = Image("ansible", ("ansible-core",))


class Playbook:
    """A running playbook. All nodes are in the group `cluster`, unless `groups` says otherwise."""

    def __init__(self, file: Path, cluster: Cluster, groups: Mapping[str, Sequence[Host]], variables: Mapping[str, object],
                 log: Path) -> None:
        self.runbook = file.name
        self._log = log
        self._code: int | None = None
        self._seconds: float | None = None
        self._host = Host("ansible", 3, ANSIBLE)
        self._host.disk.copy(file, "/root/playbook.yml")
        self._host.disk.write("/root/inventory.json", _inventory(cluster, groups, variables))
        self._host.disk.write("/root/.ssh/known_hosts", cluster.known_hosts())
        self._host.disk.copy(network.ssh_key("ansible"), "/root/.ssh/id_ed25519", 0o600)
        for node in cluster.nodes:
            node.authorize(network.ssh_key("ansible").with_suffix(".pub").read_text())
        self._host.power_on()
        self._host.wait_until_up()
        self._thread = threading.Thread(target=self._play, daemon=True)
        self._thread.start()

    def _play(self) -> None:
        systemd, started = self._host.systemd(), time.monotonic()
        with open(self._log, "w") as log:
            self._code = subprocess.call([*systemd.entering(), "ansible-playbook", "-i", "/root/inventory.json", "/root/playbook.yml"],
                                         stdout=log, stderr=log)
        self._seconds = time.monotonic() - started

    def finish(self, until: Callable[[], object] = lambda: False) -> None:
        self.finish_or_refuse(until)
        assert not self._code, f"{self.runbook} has failed, see {self._log}"

    def finish_or_refuse(self, until: Callable[[], object] = lambda: False) -> None:
        wait_for(f"the end of {self.runbook}", lambda: until() or not self._thread.is_alive(), RUN_TIMEOUT_SECONDS, every=0.25)

    def seconds(self) -> float | None:
        return self._seconds

    def discard(self) -> None:
        self._host.discard()


def _inventory(cluster: Cluster, groups: Mapping[str, Sequence[Host]], variables: Mapping[str, object]) -> str:
    logins = {node.name: {"ansible_host": node.address, "ansible_port": node.port, "ansible_user": node.user,
                          "ansible_become": node.user != "root"} for node in cluster.nodes}
    members: dict[str, Sequence[Host]] = {"cluster": cluster.nodes, **groups}
    children = {group: {"hosts": {host.name: logins[host.name] for host in hosts}} for group, hosts in members.items()}
    return json.dumps({"all": {"children": children, "vars": {"ansible_python_interpreter": "/usr/bin/python3", **variables}}})

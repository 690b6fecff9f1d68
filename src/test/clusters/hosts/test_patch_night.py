"""Six hosts, of which two have nothing to install, and a mirror that needs 30 seconds. --race compares the times."""
import time
from pathlib import Path

from .cluster import WebHosts
from .judge import HostsTest
from .test_hosts import MIRROR_SECONDS, PATCH_BY_HAND

PLAYBOOK = Path(__file__).with_name("patch.yml")


class PatchNight(HostsTest):
    # The playbook does not wait for the other hosts to notice a drain either.
    quiesce_settings = {"quiesce.drain.health-delay": "0s"}

    def setUp(self) -> None:
        self.cluster = self.use(WebHosts, 6)
        self.nodes = self.cluster.nodes
        self.due = [node for node in self.nodes if node.name not in ("web-2", "web-5")]
        self.cluster.gate.run("rm -f /run/mirror-delay")
        self.cluster.publish_update()
        for node in set(self.nodes) - set(self.due):
            with self.cluster.out_of_service(node):
                node.run(f"{PATCH_BY_HAND}; rm /run/reboot-required")
        self.cluster.gate.disk.write("/run/mirror-delay", str(MIRROR_SECONDS))
        self.since = time.time()

    def judge(self) -> None:
        self.judge_reboots(self.due)
        self.judge_patch(self.nodes)

    def test_roll(self) -> None:
        run = self.start("hosts-rolling-reboot", patch=True, onlyIfNeeded=True)
        run.finish()

        self.judge()
        self.assertEqual([turn["name"] for turn in run.detail()["series"]["turns"] if turn.get("run")], [node.name for node in self.due])

    def test_roll_ansible(self) -> None:
        with self.must_pass():
            self.playbook(PLAYBOOK, download_first=False).finish()
            self.judge()

    def test_roll_ansible_downloading_first(self) -> None:
        with self.must_pass():
            self.playbook(PLAYBOOK, download_first=True).finish()
            self.judge()

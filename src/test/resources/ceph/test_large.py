"""Whole scripts on a thousand OSDs."""
import subprocess
import sys

from bed import HERE
from test_calls import Host

OK, WARNING, CRITICAL, UNKNOWN = range(4)
NOTHING_BEFORE = '{"health": [], "running": {}}'


class ThousandOsds(Host):
    def setUp(self) -> None:
        super().setUp()
        subprocess.run([sys.executable, "-B", str(HERE / "large_cluster.py")], env={"PATH": str(self.bin), "ANSWERS": ""}, check=True)

    def stop_the_osds_of_ce_4(self) -> None:
        units = [f"ceph-osd@{osd}.service" for osd in range(72, 96)]
        subprocess.run(["systemctl", "stop", *units], env={"PATH": str(self.bin), "ANSWERS": "", "QUIESCE_NODE": "ce-4"}, check=True)

    def requests(self) -> str:
        return (self.bin / "requests").read_text()

    def test_the_osds_are_asked_for_their_clients_side_by_side(self) -> None:
        (self.bin / "client").touch()
        self.stop_the_osds_of_ce_4()

        code, out = self.call("check-no-clients.py")

        self.assertEqual((code, out.splitlines()[0]), (CRITICAL, "10.79.0.15 still has image 1 open."))

    def test_a_drained_host_is_judged_by_the_degraded_pgs_alone(self) -> None:
        self.stop_the_osds_of_ce_4()

        self.assertEqual(self.call("may-stop.py", "ce-4"), (OK, "The cluster can spare ce-4.\n"))
        self.assertIn("pg ls degraded\n", self.requests())
        self.assertNotIn("pg dump pgs\n", self.requests())

    def test_the_list_of_all_pgs_is_fetched_once_after_a_reboot(self) -> None:
        self.assertEqual(self.call("check-recovered.py", NOTHING_BEFORE, "ce-4")[0], OK)
        self.assertEqual(self.requests().count("pg dump pgs\n"), 1)

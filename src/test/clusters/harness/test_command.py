"""The command `run`, started as a user would, on a stack of sample tests and with a cache of its own."""
import os
import signal
import subprocess
import tempfile
from collections.abc import Sequence
from pathlib import Path

from harness import Result, sandbox, wait_for
from harness.case import HarnessTest
from harness.image import BASE
from harness.machine import FILES, attempt, execute
from harness.main import CLUSTERS


class CommandTest(HarnessTest):
    def setUp(self) -> None:
        self.cache = Path(tempfile.mkdtemp(dir=sandbox.current().folder))
        for layer in BASE.layers():
            (self.cache / layer.name).symlink_to(layer)
        self.environment = ["env", "-u", sandbox.VARIABLE, f"QUIESCE_CLUSTERS_CACHE={self.cache}"]
        self.command = [f"{CLUSTERS}/run", f"{FILES}/samples", f"--deb={self.fixtures.deb}", f"--logs={self.cache}/logs"]

    def invoke(self, *options: str, through: Sequence[str] = ()) -> Result:
        return attempt([*self.environment, *through, *self.command, *options])


class Verdicts(CommandTest):
    def test_exit_code_says_who_is_wrong(self) -> None:
        expected = {"right": 0, "wrong_product": 1, "broken_cluster": 2, "mistake": 2, "skipped": 2, "sudden_exit": 2,
                    "alert_judge": 0, "blind_judge": 2, "confused_judge": 2, "harsh_judge": 2, "no_such_test": 2}

        self.assertEqual({name: self.invoke("-k", name).code for name in expected}, expected)

    def test_names_all_that_is_missing(self) -> None:
        # A new user namespace without a mapping makes the command a user other than root.
        result = self.invoke(f"--deb={self.cache}/absent.deb", through=["unshare", "--user", "env", f"PATH={self.cache}"])

        self.assertEqual(result.code, 2)
        for missing in "missing: root", "apt install debootstrap", "apt install iproute2", "absent.deb: build it":
            self.assertIn(missing, result.err)

    def test_refuses_to_work_without_the_sandbox(self) -> None:
        code = "from harness import sandbox; sandbox.current()"

        result = attempt([*self.environment, f"PYTHONPATH={CLUSTERS}", "/usr/bin/python3", "-Bc", code])

        self.assertIn("need their sandbox", result.err)

    def test_race_alternates_and_prints_the_median_ratio(self) -> None:
        result = self.invoke("--race")

        self.assertEqual(result.code, 0)
        self.assertEqual(result.out.splitlines()[-8:], [
            "Quiesce 90.0 s, Ansible 100.0 s, ratio 0.90",
            "Quiesce 300.0 s, Ansible 100.0 s, ratio 3.00",
            "Quiesce 40.0 s, Ansible 50.0 s, ratio 0.80",
            "median ratio: 0.90",
            "Quiesce's mean time for reboots: 9.0 s",
            "Quiesce's mean time for changes and waits: 5.0 s",
            "Quiesce's mean time for checks: 2.0 s",
            "Quiesce's mean time for engine and pauses: 4.0 s",
        ])


class CleanUp(CommandTest):
    def hold(self) -> tuple[subprocess.Popen[str], sandbox.Sandbox]:
        """Starts an invocation that keeps a host running."""
        held = subprocess.Popen([*self.environment, *self.command, "-k", "one_host", "--hold"], stdout=subprocess.PIPE, text=True)
        self.enterContext(held)
        self.addCleanup(held.kill)
        lines = (line for line in held.stdout or [] if "tests passed" in line or "--enter" in line)
        self.assertIn("1 of 1 tests passed", next(lines), "the verdict must come before the hold")
        advice = next(lines)
        return held, sandbox.Sandbox(self.cache / "sandboxes" / advice.split()[-1].removesuffix("/HOST"))

    def assert_nothing_left(self) -> None:
        self.assertEqual(os.listdir(self.cache / "sandboxes"), [])
        self.assertEqual(list(sandbox.current().cgroup.path.glob("quiesce-clusters-*")), [])
        self.assertNotIn(str(self.cache), execute("mount"))

    def test_after_ctrl_c(self) -> None:
        held, _ = self.hold()

        held.send_signal(signal.SIGINT)

        self.assertEqual(held.wait(), 130)
        self.assert_nothing_left()

    def test_after_a_crash_of_the_tests(self) -> None:
        self.assertEqual(self.invoke("-k", "one_host", "-k", "sudden_exit").code, 2)

        self.assert_nothing_left()

    def test_after_a_kill_the_hosts_die_and_the_next_invocation_removes_the_rest(self) -> None:
        held, killed = self.hold()
        self.assertTrue(killed.cgroup.child("ash").pids())

        held.kill()
        wait_for("the end of all its processes", lambda: not killed.cgroup.pids(), timeout=60)
        self.invoke("-k", "right")

        self.assert_nothing_left()

    def test_spares_an_invocation_that_runs_at_the_same_time(self) -> None:
        held, other = self.hold()

        self.assertEqual(self.invoke("-k", "one_host").code, 0)

        shell = attempt([*self.environment, CLUSTERS / "run", "--enter", f"{other.folder.name}/ash"], "hostname")
        self.assertEqual(shell.out, "ash\n")
        held.terminate()
        held.wait()
        self.assert_nothing_left()

    def test_in_both_cgroup_layouts(self) -> None:
        tree = execute("findmnt", "--first-only", "--noheadings", "--types=cgroup2", "--output=TARGET").strip()
        for place in "/sys/fs/cgroup", "/sys/fs/cgroup/unified":
            move_tree = (f"mount --mkdir --bind {tree} {self.cache}/tree; umount --lazy /sys/fs/cgroup; "
                         f'mount -t tmpfs tmpfs /sys/fs/cgroup; mount --mkdir --bind {self.cache}/tree {place}; exec "$@"')

            result = self.invoke("-k", "one_host", through=["unshare", "--mount", "sh", "-ec", move_tree, "sh"])

            self.assertEqual(result.code, 0, result)
            self.assert_nothing_left()

"""The runbooks of plain hosts. README.md says what each test shows."""
import json
import re
import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, date, datetime, timedelta

from harness import Node, Quiesce, Run, expect, power_off, say, wait_for, witness

from .cluster import HALT, flag, is_in_dpkg
from .judge import HostsTest

FAILURE = "Task_ResolveFailure"
MIRROR_SECONDS = 30
PATCH_BY_HAND = "apt-get update && apt-get --yes -o Dpkg::Options::=--force-confold dist-upgrade"
STEP = re.compile(r"^step (\d+) at ([\d.]+)", re.MULTILINE)


def report_power(quiesce: Quiesce, cluster: str, event: str) -> None:
    """The script repeats its report in the background."""
    quiesce.host.run(f"systemd-run -p ExitType=cgroup -E QUIESCE_ADDRESS=http://localhost:8080 -E QUIESCE_CLUSTERS={cluster} "
                     f"{'--wait' if event == 'back' else ''} sh /usr/share/doc/quiesce/docs/ups/quiesce-power-failure {event}")


class Runbooks(HostsTest):
    quiesce_settings = {"quiesce.drain.stuck-after": "30s", "quiesce.drain.health-delay": "1s"}

    def assert_asks(self, run: Run, about: str) -> None:
        """The run must ask before any host goes down."""
        stop = run.follow(until=lambda: any(node.power_since(self.since) for node in self.nodes), may_ask=[FAILURE])
        self.assert_power(self.nodes, self.since, [])
        self.assertEqual(stop, "asks")
        self.assertIn(about, json.dumps(run.questions()))

    def retry(self, run: Run) -> None:
        for question in run.questions():
            run.answer(question, "retry")
        run.finish()

    def test_roll(self) -> None:
        self.cluster.publish_update()

        self.start("hosts-rolling-reboot", patch=True).finish()

        self.judge_reboots(self.nodes)
        self.judge_patch(self.nodes)

    def test_only_if_needed(self) -> None:
        node = self.cluster.node("web-2")
        node.run("touch /run/reboot-required")

        self.start("hosts-rolling-reboot", onlyIfNeeded=True).finish()

        self.judge_reboots([node])

    def test_rolling_restart(self) -> None:
        self.start("hosts-rolling-restart").finish()

        self.judge_restarts(self.nodes, [])

    def test_window(self) -> None:
        """The inventory has a daily window that opens in three minutes. Quiesce is restarted after the approval."""
        self.spoil()
        runs = f"runs?cluster={self.cluster.name}"
        earlier = len(self.quiesce().operator.get(runs)["runs"])
        self.cluster.publish_update()
        opens = (datetime.now(UTC) + timedelta(minutes=3)).replace(second=0, microsecond=0)
        self.cluster.settings["schedule"] = {"windows": [
            {"runbook": "hosts-rolling-reboot", "cron": f"{opens.minute} {opens.hour} * * *", "lasts": "1h", "variables": {"patch": True}}]}
        quiesce, path = self.quiesce(), f"clusters/{self.cluster.name}"

        expect("the run of the window", lambda: bool(quiesce.operator.get(path)["nextWindow"]["run"]))
        run = quiesce.adopt(quiesce.operator.get(path)["nextWindow"]["run"])
        run.follow(until=lambda: run.approved_at)
        quiesce.restart()
        run.finish()

        self.assertGreater(min(witness.events(node, since=self.since)[0].time for node in self.nodes), opens.timestamp())
        self.judge_reboots(self.nodes)
        self.judge_patch(self.nodes)
        self.assertEqual(len(quiesce.operator.get(runs)["runs"]), earlier + 1)
        self.assertEqual(datetime.fromisoformat(quiesce.operator.get(path)["nextWindow"]["from"]), opens + timedelta(days=1))

    def test_failed_patch(self) -> None:
        node = self.cluster.node("web-2")
        self.cluster.publish_update()

        with flag(node, "break-dpkg"):
            run = self.start("hosts-reboot-host", node=node.name, patch=True)
            self.assert_asks(run, about="dpkg returned an error")
        self.retry(run)

        self.judge_reboots([node])
        self.judge_patch([node])

    def test_slow_mirror(self) -> None:
        self.spoil()
        early, late = self.nodes[:2]
        late.settings["reboot"] = {"patch": PATCH_BY_HAND}
        self.cluster.publish_update()
        self.cluster.gate.disk.write("/run/mirror-delay", str(MIRROR_SECONDS))

        run = self.start("hosts-reboot-host", node=early.name, patch=True)
        run.follow(until=lambda: bool(self.cluster.drained()))
        self.assertTrue(early.run(f"find /var/cache/apt/archives -name 'ledger_{self.cluster.version}_*.deb'"),
                        "the drain began before the download")
        run.finish()
        self.start("hosts-reboot-host", node=late.name, patch=True).finish()

        self.judge_reboots([early, late])
        self.judge_patch([early, late])
        say(f"with a mirror that needs {MIRROR_SECONDS} s, a host is out of service for {self.seconds_out_of_service(early):.1f} s "
            f"with patch: auto, and for {self.seconds_out_of_service(late):.1f} s with a command that downloads after the drain")

    def test_mirror_down(self) -> None:
        node = self.cluster.node("web-2")
        self.cluster.publish_update()
        self.cluster.gate.run("systemctl stop mirror")

        run = self.start("hosts-reboot-host", node=node.name, patch=True)
        self.assert_asks(run, about="Failed to fetch")
        self.judge_reboots([])
        self.cluster.start_mirror()
        self.retry(run)

        self.judge_reboots([node])
        self.judge_patch([node])

    def test_swapped_machine(self) -> None:
        """A clone with the same host key answers at the address after the plan was made."""
        self.spoil()
        node = self.cluster.node("web-1")
        run = self.start("hosts-reboot-host", node=node.name)
        run.plan()
        node.run("hostname web-9")

        self.assert_asks(run, about="another machine answers at this address")

        self.judge_reboots([])

    def test_unexpected_reboot(self) -> None:
        self.spoil()
        node = self.cluster.node("web-1")
        run = self.start("hosts-reboot-host", node=node.name)
        run.plan()
        node.reboot()
        node.run("systemctl start ledger")
        self.since = time.time()

        self.assert_asks(run, about="has rebooted since the plan was made")

        self.assertEqual(self.cluster.drained(), [])

    def test_long_patch(self) -> None:
        node, quiesce = self.cluster.node("web-2"), self.quiesce()
        self.cluster.publish_update()
        delays: dict[int, float] = {}

        def has_printed(step: int) -> bool:
            for change in quiesce.operator.get(f"runs/{run.id}/changes")["changes"]:
                for number, printed in STEP.findall(change["out"]["text"]):
                    delays.setdefault(int(number), time.time() - float(printed))
            return step in delays

        with flag(node, "slow-dpkg"):
            run = self.start("hosts-reboot-host", node=node.name, patch=True)
            run.follow(until=lambda: has_printed(60))
            say(f"the first 60 lines were readable after at most {max(delays.values()):.1f} s")
            quiesce.host.run("systemctl kill --signal KILL quiesce; systemctl restart quiesce")
            quiesce.wait_until_ready()
            run.follow(until=lambda: has_printed(170))
            run.finish()

        (patch,) = (command for command in run.record()["commands"] if command["step"] == "Task_PatchHosts" and command["change"])
        self.assertEqual((patch["exit"], [each["cause"] for each in patch["reattached"]]), (0, ["engine"]))
        self.assertEqual([int(number) for number, _ in STEP.findall(patch["out"]["text"])], list(range(1, 181)))
        self.judge_reboots([node])
        self.judge_patch([node])

    def test_other_dpkg(self) -> None:
        node = self.cluster.node("web-3")

        with flag(node, "hold-dpkg"):
            node.run("apt-get update; systemd-run apt-get install --reinstall --yes -o Dpkg::Options::=--force-confold ledger")
            wait_for(f"dpkg on {node}", lambda: is_in_dpkg(node))
            run = self.start("hosts-reboot-host", node=node.name)
            self.assert_asks(run, about="/var/lib/dpkg/lock")
        self.retry(run)

        self.judge_reboots([node])

    def test_inhibitor(self) -> None:
        node = self.cluster.node("web-1")
        node.run("systemd-run --unit backup systemd-inhibit --what shutdown --who nightly-backup sleep infinity")
        wait_for("the inhibitor", lambda: "nightly-backup" in node.run("systemd-inhibit --list"))

        run = self.start("hosts-reboot-host", node=node.name)
        self.assert_asks(run, about="nightly-backup")
        node.run("systemctl stop backup")
        self.retry(run)

        self.judge_reboots([node])

    def test_failed_hook(self) -> None:
        node = self.cluster.node("web-1")
        node.run("sed -i /gate/d /etc/hosts")

        run = self.start("hosts-reboot-host", node=node.name)
        self.assert_asks(run, about="socat")
        node.disk.write("/etc/hosts", self.cluster.etc_hosts())
        self.retry(run)

        self.judge_reboots([node])

    def test_shutdown_and_restart(self) -> None:
        self.start("hosts-shutdown").finish()
        self.judge_off()

        self.start("hosts-restart").finish()
        self.judge_restart()

    def test_power_failure(self) -> None:
        with self.on_battery():
            self.wait_until_off(*self.nodes)
        self.judge_off()

        self.start("hosts-restart").finish()
        self.judge_restart()

    def test_power_failure_during_patch(self) -> None:
        first = self.nodes[0]
        self.cluster.publish_update()
        first.run("touch /run/hold-dpkg")
        self.start("hosts-rolling-reboot", patch=True).follow(until=lambda: is_in_dpkg(first))

        with self.on_battery():
            self.wait_until_off(*self.nodes[1:])
            self.assert_power([first], self.since, [])
            first.run("rm /run/hold-dpkg")
            self.wait_until_off(first)
        self.judge_off()

        self.start("hosts-restart").finish()
        self.judge_restart()
        self.judge_patch([first])

    def wait_until_off(self, *nodes: Node) -> None:
        expect(f"the shutdown of {nodes}", lambda: not any(node.is_on() for node in nodes))

    @contextmanager
    def on_battery(self) -> Iterator[None]:
        """Approves the shutdown in advance, and reports with the UPS script of the package. Nobody answers a question."""
        quiesce, name = self.quiesce(), self.cluster.name
        unique = int(self.since)
        requester, approver, ups = (quiesce.add_person(f"{group}{unique}", group) for group in ("operator", "approver", "powersupply"))
        requester.request("POST", f"/in-advance?cluster={name}&ifNotReady=go-on&reason=UPS&until={date.today() + timedelta(days=2)}")
        button = re.search(r"/in-advance/\d+/approve", approver.request("GET", "/in-advance").text)
        assert button and approver.request("POST", button[0]).status == 302, "the shutdown cannot be approved in advance"
        quiesce.host.disk.write("/etc/quiesce-ups", f"machine localhost login {ups.user} password {ups.secret}\n", 0o600)
        report_power(quiesce, name, "fails")
        try:
            yield
            for run in quiesce.operator.get(f"runs?cluster={name}&state=running")["runs"]:
                quiesce.adopt(run["id"]).follow()
        finally:
            report_power(quiesce, name, "back")

    def test_only_copy_warned(self) -> None:
        self.spoil()
        for node in self.nodes[1:]:
            node.run(HALT)

        run = self.start("hosts-reboot-host", plan_only=True, node="web-1")

        self.assertRegex("\n".join(run.findings("needs consent")), "only running copy of ledger")

    def test_without_root_refused(self) -> None:
        self.spoil()
        self.cluster.node("web-2").settings["sudo"] = False

        for runbook in "hosts-rolling-reboot", "hosts-shutdown":
            run = self.start(runbook)
            self.assertRegex("\n".join(run.findings("blocks")), "do not run as root")
            self.assertEqual(run.follow(may_block=True), "blocked")

        self.judge_reboots([])


class Careless(HostsTest):
    def test_roll_careless(self) -> None:
        """Stops the application properly, but does not tell the load balancer."""
        for node in self.nodes:
            node.run(HALT)
            wait_for("the end of the application", lambda: node.run("systemctl show ledger -P ActiveState") == "inactive\n")
            node.reboot()
            node.run("systemctl start ledger")

        with self.must_fail("requests of the client have failed"):
            self.judge_reboots(self.nodes)

    def test_shutdown_careless(self) -> None:
        """Leaves the application to systemd."""
        power_off(*self.nodes)
        self.cluster.boot()
        for node in self.nodes:
            node.run("systemctl start ledger")

        with self.must_fail("acknowledged writes are lost"):
            self.judge_restart()

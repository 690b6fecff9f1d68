"""The scripts of the working tree, without Quiesce. With --record, the answers of their commands go to the fast tests."""
from harness import REPOSITORY, power_off, say, wait_for

from .case import MeadowTest
from .cluster import Layout, Ledger, places
from .judge import Judge

FAST_TESTS = REPOSITORY / "src/test/resources/pacemaker"
OK, WARNING, CRITICAL, FAILED, NOT_HERE = 0, 1, 2, 3, 69


class ScriptTest(MeadowTest):
    def setUp(self) -> None:
        super().setUp()
        self.clover, self.daisy, self.thyme = self.cluster.nodes
        self.cluster.move_service(self.clover)

    def script(self, command: str, code: int = OK, record: str = "", **variables: str) -> None:
        """Runs on clover. As in a run, `drained` and `healthy` are repeated while they warn."""
        name, *arguments = command.split()
        self.clover.disk.copy(FAST_TESTS / "recorder.py", "/opt/scripts/recorder.py", 0o755)
        for _ in range(10):
            answer = self.cluster.run_script(self.clover, "recorder.py", "/root/answers", f"/opt/scripts/{name}.py", *arguments,
                                             environment={f"QUIESCE_{key}": value for key, value in variables.items()})
            if answer.code != WARNING or code == WARNING or name not in ("drained", "healthy"):
                break
        say(f"{command}: {answer.out.strip()}")
        self.assertEqual(answer.code, code, answer)
        if record:
            self.record(FAST_TESTS / "answers" / f"{record}.{name}.json.xz", self.clover.disk.path("/root/answers").read_bytes())


class GroupScripts(ScriptTest):
    layout = Layout(long_ids=True)

    def test_whole(self) -> None:
        judge = Judge(self.cluster)
        for command in "cold-boot shutdown", "status", "last", "layout shutdown", "requirements shutdown", "may-stop clover", "close":
            self.script(command, OK, "whole")
        self.assertEqual(self.cluster.holders(), [])
        self.script("status", CRITICAL, "closed")
        for command in "stop clover", "start clover", "open", "healthy clover":
            self.script(command, OK, "closed")
        judge.in_service([])

    def test_transient_standby_off(self) -> None:
        transient = "crm_attribute --node clover --name standby --lifetime reboot"
        self.cluster.change(f"{transient} --update off")
        judge = Judge(self.cluster)

        self.script("drain clover", OK, "transient")
        self.script("drained clover", OK, "transient")
        self.assertNotEqual(self.cluster.busy_node(), self.clover)

        self.script("return clover", OK, "transient")
        self.script("healthy clover")
        judge.in_service([])
        self.assertEqual(self.clover.run(f"{transient} --query --quiet").strip(), "off")
        self.cluster.change(f"{transient} --delete")

    def test_first_member_disabled(self) -> None:
        self.cluster.change("crm_resource --resource address --meta --set-parameter target-role --parameter-value Stopped")
        self.script("status", OK, "disabled")
        self.cluster.change("crm_resource --resource address --meta --delete-parameter target-role")

    def test_unmanaged(self) -> None:
        self.cluster.change("crm_resource --resource till --meta --set-parameter is-managed --parameter-value false")
        self.script("requirements shutdown", WARNING, "unmanaged")
        Judge(self.cluster).refusal(lambda: self.script("close", FAILED))
        self.script("close", OK, "unmanaged", ON_BATTERY="yes")
        self.script("open")
        self.cluster.change("crm_resource --resource till --meta --delete-parameter is-managed")

    def test_service_starts_nowhere_else(self) -> None:
        with self.broken_elsewhere():
            self.script("drain clover")
            self.script("drained clover", CRITICAL, "broken")
            self.script("may-stop clover", WARNING, "broken")
            self.script("return clover")
            self.script("healthy clover")
            self.assertEqual(self.cluster.holders(), [self.clover])

    def test_node_cannot_be_fenced(self) -> None:
        self.spoil()
        self.cluster.change("crm_resource --resource fence-thyme --meta --set-parameter target-role --parameter-value Stopped")
        judge = Judge(self.cluster)
        self.thyme.cut_power()
        wait_for("the attempt to fence thyme", judge.fenced)
        self.script("may-stop daisy", CRITICAL, "unclean")
        self.script("requirements shutdown", WARNING, "unclean")
        self.script("cold-boot shutdown", WARNING, "unclean", SKIPPED="thyme")
        self.script("close", OK, "unclean", ON_BATTERY="yes")
        self.assertEqual(self.cluster.holders(), [])


class PrimaryScripts(ScriptTest):
    kind = Ledger
    layout = Layout(fencing=False, long_ids=True)

    def test_no_copy_can_be_promoted(self) -> None:
        for command in "status", "last", "may-stop clover":
            self.script(command, OK, "primary")

        self.cluster.change("for node in daisy thyme; do crm_resource --resource ledger-clone --promoted --ban --node $node; done")
        self.script("may-stop clover", CRITICAL, "banned")

        self.script("drain clover")
        self.script("drained clover", CRITICAL, "banned")
        self.assertEqual(places(self.cluster.status(), "ledger", "Promoted"), [])

        self.cluster.change("crm_resource --resource ledger-clone --promoted --ban --node clover")
        self.script("return clover")
        self.script("healthy clover", WARNING, "no-primary")
        self.script("status", WARNING, "no-primary")
        self.cluster.change("crm_resource --resource ledger-clone --clear")

    def test_nodes_go_off_one_by_one(self) -> None:
        self.spoil()
        power_off(self.thyme)
        wait_for("two nodes", lambda: self.cluster.status().findall("summary/current_dc[@with_quorum='true']"))
        self.script("may-stop daisy", CRITICAL, "one-off")
        self.script("status", WARNING, "one-off")

        power_off(self.daisy)
        wait_for("the loss of the quorum", lambda: self.cluster.status().findall("summary/current_dc[@with_quorum='false']"))
        self.script("status", CRITICAL, "no-quorum")
        self.script("close", OK, "no-quorum")

        self.clover.run("systemctl stop pacemaker")
        self.script("status", NOT_HERE, "stopped")

"""A stack for the tests of the command: each way in which a test can end."""
import json
import os

from harness import Cluster, ClusterTest, Host

RACE_SECONDS = iter([90, 100, 300, 100, 40, 50])


def at(second: int) -> str:
    return f"2026-01-01T00:00:{second:02}Z"


def record_of_roll() -> object:
    """Each command takes a second. The first one comes before the approval."""
    commands = [
        (0, "Task_SurveyHosts", "may-stop", 0, ""),
        (10, "Task_RebootHosts", "may-stop", 0, ""),
        (12, "Task_RebootHosts", "reboot", 0, ""),
        (20, "Task_RebootHosts", "end of boot", 0, "starting"),
        (22, "Task_RebootHosts", "end of boot", 0, "running"),
        (23, "Task_SampleCommand", "healthy", 1, ""),
        (26, "Task_SampleCommand", "healthy", 1, ""),
        (29, "Task_SampleCommand", "healthy", 0, "")]
    return {"run": {"series": True, "decisions": [{"choice": "approve", "at": at(10)}], "run": {"ended": at(30)}},
            "commands": [{"sent": at(sent), "ended": at(sent + 1), "step": step, "line": line, "change": line == "reboot",
                          "exit": code, "out": {"text": text}} for sent, step, line, code, text in commands]}


class Broken(Cluster):
    stack = "hosts"

    def install(self) -> None:
        raise AssertionError("the cluster has no quorum")


class Samples(ClusterTest):
    def test_one_host(self) -> None:
        host = Host("ash", 11)
        host.power_on()
        host.wait_until_up()

    def test_right(self) -> None:
        pass

    def test_wrong_product(self) -> None:
        self.fail("a row is lost")

    def test_broken_cluster(self) -> None:
        self.use(Broken)

    def test_mistake(self) -> None:
        raise KeyError("leader")

    def test_skipped(self) -> None:
        self.skipTest("not today")

    def test_sudden_exit(self) -> None:
        os._exit(1)

    def test_alert_judge(self) -> None:
        with self.must_fail("lost"):
            self.fail("a row is lost")

    def test_blind_judge(self) -> None:
        with self.must_fail("lost"):
            pass

    def test_confused_judge(self) -> None:
        with self.must_fail("lost"):
            self.fail("a flag is left")

    def test_harsh_judge(self) -> None:
        with self.must_pass():
            self.fail("a row is lost")

    def test_roll(self) -> None:
        self.timings.append(next(RACE_SECONDS))
        (self.logs / "roll.json").write_text(json.dumps(record_of_roll()))

    test_roll_ansible = test_roll

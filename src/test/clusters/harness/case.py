"""The base class of all cluster tests, and what the tests of one invocation share."""
import re
import time
import unittest
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import ClassVar, ParamSpec, TypeVar, cast

from .ansible import Playbook
from .api import Run
from .cluster import Cluster
from .errors import HarnessError, expect
from .host import Host, Power
from .machine import say
from .quiesce import JAVA, Quiesce
from .state import Baseline

C = TypeVar("C", bound=Cluster)
P = ParamSpec("P")

REBOOTED_ONCE = [Power.REBOOTED, Power.ON]


@dataclass
class Fixtures:
    """The options, and what is too expensive to set up for each test. `layout` is None if the cluster cannot be reused."""
    deb: Path
    logs: Path
    recording: bool
    quiesce: Quiesce | None = None
    cluster: Cluster | None = None
    layout: object = None
    installed: Baseline | None = None


class ClusterTest(unittest.TestCase):
    """Tests run in the order of their file. A test that passes hands its cluster on, unless it calls `spoil`."""
    fixtures: ClassVar[Fixtures]
    quiesce_settings: Mapping[str, object] = {}
    maxDiff = None

    def __init__(self, method: str = "runTest") -> None:
        super().__init__(method)
        self.name = f"{type(self).__name__}.{method}"
        self.timings: list[float] = []
        self._playbook: Playbook | None = None

    @property
    def logs(self) -> Path:
        """The folder for this test's records and logs."""
        folder = self.fixtures.logs / self.name
        folder.mkdir(parents=True, exist_ok=True)
        return folder

    def use(self, make: Callable[P, C], *arguments: P.args, **keywords: P.kwargs) -> C:
        """Returns the last test's cluster if it was made by the same call. Otherwise it installs a new one."""
        fixtures, layout = self.fixtures, (make, arguments, keywords)
        if fixtures.layout != layout:
            self.spoil()
            if fixtures.cluster:
                fixtures.cluster.discard()
            fixtures.cluster = make(*arguments, **keywords)
            say(f"installing the cluster {fixtures.cluster.name}")
            with self.must_pass():
                fixtures.cluster.install()
            say("the cluster is ready")
            fixtures.layout, fixtures.installed = layout, Baseline(fixtures.cluster.state)
        return cast(C, fixtures.cluster)

    def spoil(self) -> None:
        """Makes the next `use` install a new cluster."""
        self.fixtures.layout = None

    def _used_cluster(self) -> Cluster:
        if not self.fixtures.cluster:
            raise HarnessError("this test has no cluster: call use() first")
        return self.fixtures.cluster

    def quiesce(self) -> Quiesce:
        """The running product, with this test's cluster in its inventory. The first call takes a minute or more."""
        if not self.fixtures.quiesce:
            quiesce = Quiesce(Host("quiesce", 2, JAVA))
            try:
                quiesce.host.power_on()
                quiesce.host.wait_until_up()
                quiesce.install(self.fixtures.deb)
            except Exception:
                quiesce.host.discard()
                raise
            self.fixtures.quiesce = quiesce
        self.fixtures.quiesce.manage(self._used_cluster(), self.quiesce_settings)
        return self.fixtures.quiesce

    def start(self, runbook: str, plan_only: bool = False, **variables: object) -> Run:
        return self.quiesce().start(runbook, self._used_cluster(), plan_only, **variables)

    def playbook(self, file: Path, groups: Mapping[str, Sequence[Host]] = {}, **variables: object) -> Playbook:
        self._end_playbook()
        say(f"running {file.name}")
        self._playbook = Playbook(file, self._used_cluster(), groups, variables, self.logs / f"{file.stem}.log")
        return self._playbook

    def ended_at(self) -> float:
        """When this test's last run claimed to be done, or else now. `finish` returns later, after the clean-up."""
        quiesce = self.fixtures.quiesce
        ended = quiesce.runs[-1].ended_at() if quiesce and quiesce.runs else None
        return ended or time.time()

    def record(self, file: Path, output: str | bytes) -> None:
        """With --record, saves a real program's output for the fast tests."""
        if self.fixtures.recording:
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_bytes(output.encode() if isinstance(output, str) else output)

    @contextmanager
    def must_pass(self) -> Iterator[None]:
        """Surrounds work in which the product has no part, such as a careful procedure and its judge."""
        try:
            yield
        except AssertionError as verdict:
            raise HarnessError(f"this failed without the product: {verdict}") from verdict

    @contextmanager
    def must_fail(self, reason: str) -> Iterator[None]:
        """Surrounds a careless procedure and its judge, whose verdict must match this regular expression."""
        try:
            yield
        except AssertionError as verdict:
            if not re.search(reason, str(verdict)):
                raise HarnessError(f"the judge should object to '{reason}', but says: {verdict}") from verdict
            say(f"the judge objects, as it should: {verdict}")
        else:
            raise HarnessError(f"the judge has passed a careless procedure, but should object to '{reason}'")
        finally:
            self.spoil()

    def assert_power(self, hosts: Iterable[Host], since: float, expected: Sequence[Power]) -> None:
        def words(kinds: Sequence[Power]) -> str:
            return ", ".join(kind.value for kind in kinds) or "stayed as it was"
        wrong = [f"{host} {words(host.power_since(since))}" for host in hosts if host.power_since(since) != list(expected)]
        assert not wrong, f"{'; '.join(wrong)} (expected: {words(expected)})"

    def conclude(self, passed: bool) -> None:
        """The runner calls this after each test. It keeps the evidence, and ends what is still running.

        A cluster that is handed on must be as it was installed.
        """
        quiesce, cluster = self.fixtures.quiesce, self.fixtures.cluster
        self._end_playbook()
        try:
            if quiesce and quiesce.runs and self._end_runs(quiesce) and passed and cluster:
                for node in cluster.nodes_on():
                    expect(f"the removal of the job directories on {node}", lambda: not node.job_directories(), timeout=90)
            # A test that leaves hosts off has its way back in the next test.
            if passed and self.fixtures.layout and self.fixtures.installed and cluster and cluster.nodes_on() == cluster.nodes:
                self.fixtures.installed.assert_same(timeout=60)
        except Exception:
            passed = False
            raise
        finally:
            if not passed:
                self.spoil()
                self._save_logs()

    def save_evidence(self) -> None:
        """Ends nothing, so that a person can look at a run that has failed."""
        self._save_logs()
        for run in self.fixtures.quiesce.runs if self.fixtures.quiesce else []:
            run.save_record(self.logs)

    def _save_logs(self) -> None:
        quiesce, cluster = self.fixtures.quiesce, self.fixtures.cluster
        for host in (cluster.hosts if cluster else []) + ([quiesce.host] if quiesce else []):
            host.save_logs(self.logs)

    def _end_playbook(self) -> None:
        if self._playbook:
            self._note_time(self._playbook)
            self._playbook.discard()
            self._playbook = None

    def _end_runs(self, quiesce: Quiesce) -> bool:
        """Returns whether the cluster is free. If it is not, the next test gets a new one, and an empty database."""
        runs, quiesce.runs, free = quiesce.runs, [], False
        try:
            for run in runs:
                run.save_record(self.logs)
                self._note_time(run)
            for run in runs:
                if run.is_active() and not run.detail().get("noAbort"):
                    run.abort()
            free = not any(run.is_active() or run.detail().get("kept") for run in runs)
        finally:
            if not free:
                quiesce.erase()
                self.spoil()
        return free

    def _note_time(self, job: Run | Playbook) -> None:
        if seconds := job.seconds():
            say(f"{job.runbook} took {seconds:.1f} s")
            self.timings.append(seconds)


class SeededTest(ClusterTest):
    """Its method `search` draws one case from `seed`. Only --search and --seed run it."""

    def __init__(self, seed: int) -> None:
        super().__init__("search")
        self.seed = seed
        self.name = f"seed-{seed}"


class HarnessTest(ClusterTest):
    """A test of the harness itself, whose failure cannot be the product's fault."""

"""The seeded search. A hurried approver accepts every warning, and an administrator removes whatever holds a run up."""
import time
from contextlib import ExitStack
from typing import Any

from harness import APPROVAL, Run, SeededTest, say
from harness.api import describe

from . import cases, leftovers
from .cases import Leftover
from .cluster import Layout
from .judge import CephTest

# A question that names none of the leftovers may end by itself.
PATIENCE_SECONDS = 90
GIVE_UP_SECONDS = 300
ANSWERS = {APPROVAL: "approve", "Task_ResolveFailure": "retry", "Task_ResumeSeries": "resume"}


class Search(SeededTest, CephTest):
    layout = Layout(filesystems=("docs",))
    quiesce_settings = {"quiesce.drain.stuck-after": "20s", "quiesce.final-check.timeout": "20s"}

    def search(self) -> None:
        self.case = case = cases.draw(self.seed)
        self.in_effect: dict[Leftover, ExitStack] = {}
        say(f"{case} To replay it: --seed {self.seed}")
        self.begin_whole()
        for leftover in case.leftovers:
            self.make(leftover)
        self.remember()
        since, is_shutdown = time.time(), case.runbook == "ceph-shutdown"
        must_serve = not is_shutdown and cases.PAUSE not in case.leftovers

        if self.carry_out(case.runbook) and case.runbook in cases.REPAIRS:
            if must_serve:
                self.judge_pauses(since)
            self.repair()
            self.assertTrue(self.carry_out("ceph-restart" if is_shutdown else "ceph-start-host"), "the way back is refused")

        self.before.assert_same()
        if must_serve:
            self.judge_pauses(since)
        self.end(list(self.in_effect))
        self.ceph.wait_until_whole()
        self.judge_data()

    def make(self, leftover: Leftover) -> None:
        self.in_effect[leftover] = ExitStack()
        self.in_effect[leftover].enter_context(leftover.make(self.ceph))

    def end(self, some: list[Leftover]) -> None:
        for leftover in reversed(some):
            say(f"the administrator ends {leftover.title}")
            self.before.expected += leftover.facts
            self.in_effect.pop(leftover).close()

    def repair(self) -> None:
        repair = self.case.repair
        if repair == cases.POWER_ON:
            self.ceph.boot()
        elif repair == cases.UNSET:
            self.end([each for each in self.in_effect if each in cases.CLUSTER_FLAGS])
        elif repair != cases.NOTHING:
            node = self.ceph.node(self.case.host)
            self.before.expected += cases.osd_facts(max(self.ceph.osds[node]))
            self.make(Leftover("the lack of a disk", lambda ceph: leftovers.destroyed_osd(ceph, node, repair == cases.DESTROY_AND_OUT), ()))

    def watch(self) -> None:
        ceph = self.ceph
        self.judge_monitors()
        if self.case.runbook != "ceph-shutdown":
            assert 2 * len(ceph.running("mon")) > len(ceph.monitors), "the quorum is lost"
        elif set(self.in_effect) & set(cases.CLIENTS):
            assert ceph.running("osd"), "the OSDs were stopped under a CephFS client with buffered writes"

    def carry_out(self, runbook: str) -> bool:
        """Returns False if the plan is blocked."""
        run = self.start(runbook, False, **({"node": self.case.host} if self.case.host else {}))
        first_asked: dict[str, float] = {}
        while (stop := run.follow(self.watch, may_ask="anything", may_block=True)) == "asks":
            for question in run.questions():
                self.react(run, question, time.time() - first_asked.setdefault(question["task"], time.time()))
            assert len(first_asked) < 20, f"{runbook} keeps asking"
        return stop == "ended"

    def react(self, run: Run, question: Any, seconds: float) -> None:
        text, kind = describe(question), question["question"]
        assert seconds < GIVE_UP_SECONDS, f"the run still asks, although the cluster is repaired: {text}"
        named = [each for each in self.in_effect if each.word and each.word in text]
        if kind == "Task_DecideUnrecorded":
            # The run offers to end the leftover itself.
            self.before.expected += [fact for each in named for fact in each.facts]
            run.answer(question, "yes" if named else "no")
            return
        if causes := named or (list(self.in_effect) if seconds > PATIENCE_SECONDS else []):
            say(f"the run asks{'' if named else ', and names no cause'}: {text}")
            self.end(causes)
        if kind in ANSWERS and (kind != "Task_ResolveFailure" or causes or not self.in_effect):
            run.answer(question, ANSWERS[kind])

"""Finds and runs the tests inside the sandbox, and turns their results into the exit code."""
import importlib
import inspect
import signal
import statistics
import sys
import unittest
from collections.abc import Iterator, Sequence
from fnmatch import fnmatchcase
from pathlib import Path

from . import sandbox
from .case import ClusterTest, HarnessTest, SeededTest
from .errors import HarnessError
from .machine import say
from .time_spent import KINDS, time_spent


PASSED, PRODUCT_WRONG, HARNESS_WRONG = 0, 1, 2
RACERS = ("test_roll", "test_roll_ansible")
ROUNDS = 3


def _classes(folder: Path) -> Iterator[type[ClusterTest]]:
    sys.path.append(str(folder.parent))
    for file in sorted(folder.glob("test_*.py")):
        module = importlib.import_module(f"{folder.name}.{file.stem}")
        for case in vars(module).values():
            if inspect.isclass(case) and issubclass(case, ClusterTest) and case.__module__ == module.__name__:
                yield case


def find_tests(folder: Path) -> list[ClusterTest]:
    """The tests of a folder's test_*.py, in the order in which they are written."""
    tests = []
    for case in _classes(folder):
        names = dict.fromkeys(name for ancestor in reversed(case.__mro__) for name in vars(ancestor))
        tests += [case(name) for name in names if name.startswith("test_")]
    return tests


def find_search(folder: Path, first: int, count: int) -> list[ClusterTest]:
    for case in _classes(folder):
        if issubclass(case, SeededTest):
            return [case(seed) for seed in range(first, first + count)]
    raise HarnessError(f"{folder.name} has no seeded search; run it without --search and --seed")


def select(tests: Sequence[ClusterTest], patterns: Sequence[str]) -> list[ClusterTest]:
    """As in unittest, a pattern without * matches any part of the name. A hyphen stands for an underscore."""
    def matches(test: ClusterTest, pattern: str) -> bool:
        return fnmatchcase(test.id(), (pattern if "*" in pattern else f"*{pattern}*").replace("-", "_"))
    for pattern in patterns:
        if not any(matches(test, pattern) for test in tests):
            raise HarnessError(f"no test matches '{pattern}'; --list shows their names")
    return [test for test in tests if not patterns or any(matches(test, pattern) for pattern in patterns)]


def run_tests(tests: Sequence[ClusterTest], fail_fast: bool, hold: bool) -> int:
    verdicts: list[int] = []
    for test in tests:
        say(f"=== {test.name}")
        verdict = _judge(test)
        finish = test.save_evidence if hold and verdict != PASSED else lambda: test.conclude(verdict == PASSED)
        verdict = max(verdict, _judge(unittest.FunctionTestCase(finish)))
        say(_line(test, verdict))
        verdicts.append(verdict)
        if (fail_fast or hold) and verdict != PASSED:
            break
    print("", *map(_line, tests, verdicts), sep="\n")
    print(f"{verdicts.count(PASSED)} of {len(tests)} tests passed. Records and logs are in {ClusterTest.fixtures.logs}")
    if hold:
        _hold()
    return max(verdicts)


def race(tests: Sequence[ClusterTest]) -> int:
    """Runs the rolling reboot and each playbook in turn, on the same cluster and under the same judge."""
    case = next((type(test) for test in tests if all(hasattr(test, name) for name in RACERS)), None)
    if not case:
        raise HarnessError(f"a race needs a class with {' and '.join(RACERS)}, and there is none")
    playbooks = [name for name in dir(case) if name.startswith(RACERS[1])]
    rounds = [[case(name) for name in (RACERS[0], *playbooks)] for _ in range(ROUNDS)]
    for number, racers in enumerate(rounds, 1):
        for test in racers:
            test.name += f"-{number}"
    verdict = run_tests([test for racers in rounds for test in racers], fail_fast=True, hold=False)
    if verdict == PASSED:
        report = ""
        for place, playbook in enumerate(playbooks, 1):
            times = [(racers[0].timings[-1], racers[place].timings[-1]) for racers in rounds]
            report += "".join(f"Quiesce {ours:.1f} s, Ansible {theirs:.1f} s, ratio {ours / theirs:.2f}\n" for ours, theirs in times)
            report += f"median ratio to {playbook}: {statistics.median(ours / theirs for ours, theirs in times):.2f}\n"
        spent = [time_spent(racers[0].logs) for racers in rounds]
        report += "".join(f"Quiesce's mean time for {kind}: {statistics.mean(each[kind] for each in spent):.1f} s\n" for kind in KINDS)
        (case.fixtures.logs / "race.txt").write_text(report)
        print(report, end="")
    return verdict


def _judge(test: unittest.TestCase) -> int:
    result = unittest.TestResult()
    test.run(result)
    # A test that was skipped, or is expected to fail, has shown nothing.
    broken = [*result.errors, *result.skipped, *result.expectedFailures]
    for _, explanation in (*result.failures, *broken):
        print(explanation, flush=True)
    if broken or (result.failures and isinstance(test, HarnessTest)):
        return HARNESS_WRONG
    return PASSED if result.wasSuccessful() else PRODUCT_WRONG


def _line(test: ClusterTest, verdict: int) -> str:
    return f"{('passed', 'PRODUCT WRONG', 'HARNESS WRONG')[verdict]:14}{test.name}"


def _hold() -> None:
    say(f"The hosts stay up until Ctrl-C. For a shell: src/test/clusters/run --enter {sandbox.current().folder.name}/HOST")
    signal.pause()

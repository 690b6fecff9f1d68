"""Tests the Debian package on real clusters. Exit code 1 means that the product is wrong, and 2 that the harness is."""
import argparse
import os
import re
import signal
import subprocess
import sys
import time
import traceback
from pathlib import Path

from . import runner, sandbox
from .case import ClusterTest, Fixtures
from .errors import HarnessError
from .kernel import Process
from .machine import REPOSITORY, missing_prerequisites

CLUSTERS = REPOSITORY / "src/test/clusters"
MAX_SEED = 100_000
INTERRUPTIONS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


def parse_options() -> argparse.Namespace:
    stacks = {file.parent.name.replace("_", "-"): file.parent for file in sorted(CLUSTERS.glob("*/test_*.py"))}

    def folder(stack: str) -> Path:
        found = stacks.get(stack, Path(stack).resolve())
        if not any(found.glob("test_*.py")):
            raise argparse.ArgumentTypeError(f"'{stack}' is neither a folder with tests nor one of {', '.join(stacks)}")
        return found

    def positive(text: str) -> int:
        if not text.isdecimal() or not 0 < int(text) <= MAX_SEED:
            raise argparse.ArgumentTypeError(f"'{text}' is no whole number from 1 to {MAX_SEED}")
        return int(text)

    parser = argparse.ArgumentParser(description=__doc__)
    target = parser.add_mutually_exclusive_group(required=True)
    target.add_argument("stack", nargs="?", type=folder, help=", ".join(stacks))
    target.add_argument("--enter", metavar="ID/HOST", help="open a shell on a host of an invocation with --hold")
    parser.add_argument("-k", dest="patterns", metavar="PATTERN", action="append", default=[], help="run only the tests that match")
    parser.add_argument("-f", "--failfast", action="store_true", help="stop at the first test that fails")
    parser.add_argument("--deb", type=Path, default=REPOSITORY / "target/quiesce.deb", help="test another package")
    parser.add_argument("--logs", type=Path, help="where records and logs go, instead of a new folder in target/clusters")
    parser.add_argument("--record", action="store_true", help="renew the recorded outputs of the fast tests")
    parser.add_argument("--search", type=positive, metavar="N", help="instead of the tests, try N seeds of the stack's search")
    parser.add_argument("--seed", type=positive, help="replay this seed, or begin the search with it")
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--list", action="store_true", help="print the names of the tests")
    mode.add_argument("--race", action="store_true", help="time the rolling reboot against Ansible, three times each")
    mode.add_argument("--hold", action="store_true", help="keep the hosts up after the first failure or the last test")
    return parser.parse_args()


def main() -> int:
    options = parse_options()
    os.umask(0o022)
    try:
        if options.enter:
            return _enter(options.enter)
        searches = options.search or options.seed
        tests = runner.find_search(options.stack, options.seed or 1, options.search or 1) if searches else runner.find_tests(options.stack)
        tests = runner.select(tests, options.patterns)
        if options.list:
            print(*(test.name for test in tests), sep="\n")
            return runner.PASSED
        if sandbox.VARIABLE not in os.environ:
            return _supervise(options)
        ClusterTest.fixtures = Fixtures(options.deb.resolve(), options.logs.resolve(), options.record)
        verdict = runner.race(tests) if options.race else runner.run_tests(tests, options.failfast, options.hold)
        sandbox.current().report(verdict)
        return verdict
    except HarnessError as error:
        print(error, file=sys.stderr)
    except Exception:
        traceback.print_exc()
    return runner.HARNESS_WRONG


def _supervise(options: argparse.Namespace) -> int:
    missing = missing_prerequisites()
    if not options.deb.is_file():
        missing.append(f"{options.deb}: build it with mvn -Pdeb package -DskipTests")
    if missing:
        raise HarnessError("\n".join(f"missing: {each}" for each in missing))
    for number in INTERRUPTIONS:
        signal.signal(number, _interrupt)
    logs = options.logs or REPOSITORY / "target/clusters" / f"{options.stack.name}-{time.strftime('%Y%m%d-%H%M%S')}"
    created = [folder for folder in (logs, *logs.parents) if not folder.exists()]
    logs.mkdir(parents=True, exist_ok=True)
    try:
        return sandbox.supervise([sys.executable, "-EBu", *sys.argv, f"--logs={logs}"])
    finally:
        # Files of root would make the developer's next mvn clean fail.
        if created:
            subprocess.call(["chown", "--recursive", f"--reference={created[-1].parent}", created[-1]])


def _interrupt(number: int, _: object) -> None:
    """Unwinds the supervisor, whose clean-up a second Ctrl-C must not cut short."""
    for each in INTERRUPTIONS:
        signal.signal(each, signal.SIG_IGN)
    sys.exit(128 + number)


def _enter(target: str) -> int:
    names = re.fullmatch(r"(\w+)/(\w[\w.-]*)", target)
    if not names or not (sandbox.SANDBOXES / names[1]).exists():
        raise HarnessError(f"'{target}' is no host of a running invocation; expected ID/HOST, as --hold prints it")
    systemd = Process.systemd_of(sandbox.Sandbox(sandbox.SANDBOXES / names[1]).cgroup.child(names[2]))
    return subprocess.call([*systemd.entering(), f"TERM={os.environ.get('TERM', 'dumb')}", "bash"])

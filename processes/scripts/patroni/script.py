# How a script talks to Quiesce: the nodes that it is given, and its answer.
import os
import subprocess
import sys
import time
from typing import Any, Callable, Dict, List, NoReturn

OK, WARNING, CRITICAL, UNKNOWN = range(4)
NOT_HERE = 69
FAILED = UNKNOWN

ARGUMENTS = sys.argv[1:]
ADDRESSES: Dict[str, str] = {line.split()[0]: line.split()[1] for line in os.environ.get("QUIESCE_NODES", "").splitlines()}
SKIPPED = os.environ.get("QUIESCE_SKIPPED", "").split()
EXPECTED: List[str] = [node for node in ADDRESSES if node not in SKIPPED]
ON_BATTERY = "QUIESCE_ON_BATTERY" in os.environ or "QUIESCE_GO_ON" in os.environ


class Unknown(Exception):
    """A fact cannot be read. Unless the script can do without that fact, it ends as unknown with this sentence."""


def finish(code: int, sentence: str, *fields: str) -> NoReturn:
    for line in (sentence.replace("|", "/"),) + fields:
        print(" ".join(line.split()).encode("ascii", "replace").decode())
    sys.exit(code)


def done(sentence: str) -> NoReturn:
    """Ends a change, and says what it has done."""
    finish(OK, "done: " + sentence)


def eventually(condition: Callable[[], object], seconds: float) -> bool:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.25)
    return True


def call(*command: str, stdin: str = "") -> "subprocess.CompletedProcess[str]":
    try:
        return subprocess.run(command, input=stdin, stdout=subprocess.PIPE, stderr=subprocess.PIPE, cwd="/", encoding="utf-8")
    except OSError as error:
        finish(FAILED, f"{command[0]} cannot be run: {error}.")


def run(*command: str, stdin: str = "") -> str:
    result = call(*command, stdin=stdin)
    if result.returncode:
        finish(FAILED, f"'{' '.join(command)}' ended with exit code {result.returncode}: {result.stderr or result.stdout}")
    return result.stdout


def _end_as_unknown(kind: Any, error: BaseException, trace: Any) -> None:
    """Python's own exit code would be 1, which means a warning that an approver may accept."""
    if isinstance(error, Unknown):
        finish(UNKNOWN, str(error))
    sys.__excepthook__(kind, error, trace)
    finish(UNKNOWN, f"{os.path.basename(sys.argv[0])} has met a value that it does not understand. {kind.__name__}: {error}")


sys.excepthook = _end_as_unknown

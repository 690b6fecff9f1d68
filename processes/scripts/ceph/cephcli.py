# Calls `ceph`, directly or through `cephadm shell`. Commands travel together, since each shell starts a container.
# uses: plugin.py
import json
import re
import shlex
import shutil
import time
from typing import Any, Callable, List, Sequence

from plugin import Answer, Failure, NotHere, last_line, run

TIMEOUT_SECONDS = 40
CONTAINER_START_SECONDS = 60
END_OF_ANSWER = re.compile(r"^@@ (\d+)\n", re.MULTILINE)
NO_KEY = re.compile(r"\[errno (2|13)\]|conf_read_file|unable to find a keyring")

Command = List[str]
_way: List[Command] = []


class NoQuorum(Failure):
    def __init__(self) -> None:
        super().__init__("The monitors do not answer.")


def ceph(*words: str, timeout_seconds: int = TIMEOUT_SECONDS) -> Command:
    """--connect-timeout covers missing monitors. Only `timeout` covers a missing manager or OSD."""
    return ["timeout", str(timeout_seconds), "ceph", "--connect-timeout", "10", *words, "-f", "json"]


def title(command: Command) -> str:
    return " ".join(["ceph"] + command[5:-2] if command[2] == "ceph" else command[2:])[:80]


def send(*commands: Command) -> List[Answer]:
    """Returns an answer for each command. The first call of a script finds the way to Ceph, and must change nothing.

    After exit 1 (no connection) or a timeout, the remaining commands are not sent and get that answer too.
    """
    if not commands:
        return []
    answers = _send(_way[0], commands) if _way else _find_way(commands)
    if answers[-1].code == 1 and "timed out" in answers[-1].err:
        raise NoQuorum()
    return answers + answers[-1:] * (len(commands) - len(answers))


def _find_way(commands: Sequence[Command]) -> List[Answer]:
    why = "neither ceph nor cephadm is installed"
    for program, way in (("ceph", []), ("cephadm", ["cephadm", "shell", "--"])):
        if not shutil.which(program):
            continue
        try:
            answers = _send(way, commands)
        except Failure as failure:
            why = str(failure)
            continue
        if answers[0].code in (0, 124) or not NO_KEY.search(answers[0].err):
            _way.append(way)
            return answers
        why = last_line(answers[0].err)
    raise NotHere(f"This host cannot administer Ceph: {why}")


def _send(way: Command, commands: Sequence[Command]) -> List[Answer]:
    after = '; c=$?; echo; echo "@@ $c"; echo >&2; echo "@@ $c" >&2; case $c in 1|124) exit;; esac\n'
    script = "".join(" ".join(map(shlex.quote, command)) + after for command in commands)
    shell = run(way + ["sh", "-c", script], CONTAINER_START_SECONDS + sum(int(command[1]) for command in commands))
    answers = split(shell.out, shell.err)
    if not answers or (len(answers) < len(commands) and answers[-1].code not in (1, 124)):
        raise Failure(f"{' '.join(way[:2]) or 'sh'} exited with {shell.code}: {last_line(shell.err)}")
    return answers


def split(out: str, err: str) -> List[Answer]:
    outs, errs = END_OF_ANSWER.split(out), END_OF_ANSWER.split(err)
    return [Answer(int(code), text, error) for text, code, error in zip(outs[::2], outs[1::2], errs[::2])]


def parsed(command: Command, answer: Answer, expected: Sequence[int] = (0,)) -> Any:
    text = answer.text(title(command), expected)
    try:
        return json.loads(text)
    except ValueError:
        raise Failure(f"{title(command)} printed no JSON: {last_line(text)}") from None


def until(probe: Callable[[], str], timeout_seconds: int) -> None:
    """Polls until the probe returns no complaint."""
    deadline = time.monotonic() + timeout_seconds
    while True:
        complaint = probe()
        if not complaint:
            return
        if time.monotonic() > deadline:
            raise Failure(f"After {timeout_seconds} s, {complaint}.")
        time.sleep(1)

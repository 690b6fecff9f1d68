# Calls `ceph`, directly or through `cephadm shell`. Commands travel together, since each shell starts a container.
# The common commands take the shortcut of session.py where it works.
# uses: plugin.py session.py
import json
import re
import shlex
import shutil
import time
from typing import Any, Callable, Dict, Iterator, List, Optional, Sequence, Tuple

from plugin import OK, TIMED_OUT, Answer, Failure, NotHere, Result, last_line, run
from session import Request, Session, request

TIMEOUT_SECONDS = 40
CONTAINER_START_SECONDS = 60
MAX_AT_ONCE = 6
MIN_PAUSE_SECONDS = 0.25
# A wait shows its progress after each call of its check.
CHECK_POLLS_SECONDS = 15
# Prints a command's output, exit code and error output. In a pipeline they run together, and `cat` keeps their order.
# Errors need a pipe of their own: Ceph makes it non-blocking, which would cut a long answer.
ASK = r"""exec </dev/null
ask() {
  answer=$({ err=$("$@" </dev/null 2>&1 >&3); printf '\n@@ exit %s\n%s' "$?" "$err"; } 3>&1)
  cat; printf '%s\n@@ end\n' "$answer"
}"""
ANSWER = re.compile(r"(.*?)\n@@ exit (\d+)\n(.*?)^@@ end\n", re.DOTALL | re.MULTILINE)
NO_KEY = re.compile(r"\[errno (2|13)\]|conf_read_file|unable to find a keyring")
# Some builds of Ceph 18 and 19 print a pool's read balance as a bare inf or nan, which is not JSON.
STRING_OR_NOT_FINITE = re.compile(r'("[^"\\]*(?:\\.[^"\\]*)*")|-?\b(?:inf|nan)\b')

Command = List[str]
_way: List[Command] = []
_sessions: Dict[Tuple[str, ...], Session] = {}


class NoQuorum(Failure):
    def __init__(self) -> None:
        super().__init__("The monitors do not answer.")


def ceph(*words: str, timeout_seconds: int = TIMEOUT_SECONDS) -> Command:
    """--connect-timeout covers missing monitors. Only `timeout` covers a missing manager or OSD."""
    return ["timeout", str(timeout_seconds), "ceph", "--connect-timeout", "10", *words, "-f", "json"]


def title(command: Command) -> str:
    return " ".join(["ceph"] + command[5:-2] if command[2] == "ceph" else command[2:])[:80]


def send(*queries: Command, after: Sequence[Command] = ()) -> List[Answer]:
    """Sends the changes in `after` in turn, then the queries side by side, and returns the answers in that order.

    The first call of a script finds the way to Ceph, and must change nothing.
    """
    stages = [[change] for change in after]
    stages += [list(queries[first:first + MAX_AT_ONCE]) for first in range(0, len(queries), MAX_AT_ONCE)]
    if not stages:
        return []
    answers = _send(_way[0], stages) if _way else _find_way(stages)
    if any(answer.code == 1 and "timed out" in answer.err for answer in answers):
        raise NoQuorum()
    return answers


def send_if_connected(*queries: Command) -> Optional[List[Answer]]:
    """Sends any number of queries side by side, within the longest of their timeouts.

    Sends nothing, and returns None, if that would start a `ceph` for each.
    """
    session, known = _session_for(_way[0], queries) if _way else (None, [])
    return session.ask_together([each for each, _ in known], max([seconds for _, seconds in known], default=0)) if session else None


def _find_way(stages: Sequence[List[Command]]) -> List[Answer]:
    why = "neither ceph nor cephadm is installed"
    direct: List[str] = []
    for program, way in (("ceph", direct), ("cephadm", ["cephadm", "shell", "--"])):
        if not shutil.which(program):
            continue
        try:
            answers = _send(way, stages)
        except Failure as failure:
            why = str(failure)
            continue
        if answers[0].code in (0, TIMED_OUT) or not NO_KEY.search(answers[0].err):
            _way.append(way)
            return answers
        why = last_line(answers[0].err)
    raise NotHere(f"This host cannot administer Ceph: {why}")


def _send(way: Command, stages: Sequence[List[Command]]) -> List[Answer]:
    return _by_session(way, [command for stage in stages for command in stage]) or _by_shell(way, stages)


def _by_session(way: Command, commands: Sequence[Command]) -> Optional[List[Answer]]:
    """Returns None if it has sent nothing."""
    session, known = _session_for(way, commands)
    return [session.ask(each, seconds) for each, seconds in known] if session else None


def _session_for(way: Command, commands: Sequence[Command]) -> Tuple[Optional[Session], List[Tuple[Request, int]]]:
    """Returns the session if it is open and can send all commands, with their requests and timeouts."""
    requests = [(request(command[5:-2]) if command[2] == "ceph" else None, int(command[1])) for command in commands]
    known = [(each, seconds) for each, seconds in requests if each]
    if len(known) < len(commands):
        return None, []
    if tuple(way) not in _sessions:
        _sessions[tuple(way)] = Session(way)
    session = _sessions[tuple(way)]
    return session if session.is_open() else None, known


def _by_shell(way: Command, stages: Sequence[List[Command]]) -> List[Answer]:
    lines = [" | ".join("ask " + " ".join(map(shlex.quote, command)) for command in stage) for stage in stages]
    seconds = sum(max(int(command[1]) for command in stage) for stage in stages)
    shell = run(way + ["sh", "-c", "\n".join([ASK] + lines)], CONTAINER_START_SECONDS + seconds)
    answers = [Answer(int(code), out, err) for out, code, err in ANSWER.findall(shell.out)]
    if len(answers) != sum(map(len, stages)):
        raise Failure(f"{' '.join(way[:2]) or 'sh'} exited with {shell.code}: {last_line(shell.err)}")
    return answers


def parsed(command: Command, answer: Answer, expected: Sequence[int] = (0,)) -> Any:
    text = answer.text(title(command), expected)
    try:
        return json.loads(text)
    except ValueError:
        pass
    try:
        return json.loads(STRING_OR_NOT_FINITE.sub(lambda found: found.group(1) or "null", text))
    except ValueError:
        raise Failure(f"{title(command)} printed no JSON: {last_line(text)}") from None


def polls(seconds: int) -> Iterator[None]:
    """Paces a loop for so long. A pause is as long as the last round, which spares a large or slow cluster."""
    deadline = time.monotonic() + seconds
    pause = MIN_PAUSE_SECONDS
    yield
    while time.monotonic() < deadline:
        time.sleep(max(0.0, min(pause, deadline - time.monotonic())))
        begun = time.monotonic()
        yield
        pause = max(time.monotonic() - begun, MIN_PAUSE_SECONDS)


def until(probe: Callable[[], str], timeout_seconds: int) -> None:
    """Polls until the probe returns no complaint."""
    for _ in polls(timeout_seconds):
        complaint = probe()
        if not complaint:
            return
    raise Failure(f"After {timeout_seconds} s, {complaint}.")


def in_turn(*checks: Callable[[], Result]) -> Result:
    """Polls each check until it is OK, and then the next. Returns the last result within some seconds."""
    left = list(checks)
    for _ in polls(CHECK_POLLS_SECONDS):
        result = left[0]()
        while result.status == OK and len(left) > 1:
            left.pop(0)
            result = left[0]()
        if result.status == OK:
            break
    return result

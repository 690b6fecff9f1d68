# One connection to Ceph for a whole script. Each `ceph` command takes half a second to start, and a container longer.
# uses: bridge.py plugin.py
import atexit
import contextlib
import json
import select
import subprocess
from typing import Any, Dict, List, Optional, Sequence, Tuple

import bridge
from plugin import TIMED_OUT, Answer

START_SECONDS = 60
GRACE_SECONDS = 5
# Who answers a command, and the names of its arguments, as in Ceph's MonCommands.h and MgrCommands.h. * takes the rest.
COMMANDS = {"status": "mon", "node ls": "mon", "osd dump": "mon", "mgr dump": "mon", "fs dump": "mon",
            "osd tree": "mon", "mon dump": "mon", "pg map": "mon pgid",
            "config-key dump": "mon key", "config-key set": "mon key val", "config-key rm": "mon key",
            "osd set-group": "mon flags *who", "osd unset-group": "mon flags *who",
            "mgr fail": "mon who", "mds ok-to-stop": "mon *ids",
            "osd ok-to-stop": "mgr *ids", "pg dump": "mgr *dumpcontents", "pg ls": "mgr *states"}

Request = Tuple[str, Dict[str, Any]]


def request(words: Sequence[str]) -> Optional[Request]:
    """Translates the words that follow `ceph`. Returns None for a command that only `ceph` itself can send."""
    if words[0] == "tell" and list(words[2:]) in (["flush_pg_stats"], ["dump_watchers"]):
        return words[1], {"prefix": words[2], "format": "json"}
    prefix = " ".join(words[:2])
    if prefix not in COMMANDS:
        return None
    daemon, *names = COMMANDS[prefix].split()
    values = list(words[2:])
    fields: Dict[str, Any] = {"prefix": prefix, "format": "json"}
    for name in names:
        if not values:
            return None
        fields[name.lstrip("*")], values = (values, []) if name.startswith("*") else (values[0], values[1:])
    return None if values else (daemon, fields)


class Session:
    """A running bridge.py. If it cannot connect, it is not open, and `ceph` finds out why."""

    def __init__(self, way: Sequence[str]) -> None:
        """`way` is the command that runs a program beside `ceph`; empty on the host itself."""
        self._process: Any = None
        if way or bridge.has_plain_cli():
            with contextlib.suppress(OSError), open(bridge.__file__, encoding="utf-8") as source:
                # Python would import from the working directory, which belongs to the login and not to root.
                self._process = subprocess.Popen([*way, "python3", "-c", source.read()], cwd="/", encoding="utf-8",
                                                 errors="replace", stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                                 stderr=subprocess.DEVNULL)
        if self.is_open() and self._line(START_SECONDS) != bridge.READY + "\n":
            self.close()
        atexit.register(self.close)

    def is_open(self) -> bool:
        return self._process is not None

    def ask(self, question: Request, timeout_seconds: int) -> Answer:
        return self.ask_together([question], timeout_seconds)[0]

    def ask_together(self, questions: Sequence[Request], timeout_seconds: int) -> List[Answer]:
        """The timeout is for all of them. If an answer does not come in time, the session closes, and sends nothing more."""
        answers = [Answer(TIMED_OUT, "", "")] * len(questions)
        if self.is_open():
            with contextlib.suppress(OSError, ValueError):
                print(json.dumps([questions, timeout_seconds]), file=self._process.stdin, flush=True)
                answers = [Answer(*each) for each in json.loads(self._line(timeout_seconds + GRACE_SECONDS))]
        if any(answer.code == TIMED_OUT for answer in answers):
            self.close()
        return answers

    def _line(self, seconds: int) -> str:
        return self._process.stdout.readline() if select.select([self._process.stdout], [], [], seconds)[0] else ""

    def close(self) -> None:
        process, self._process = self._process, None
        if process:
            try:
                process.communicate(timeout=GRACE_SECONDS)
            except (OSError, subprocess.TimeoutExpired):
                process.kill()

# What systemd knows about a daemon of this host.
# uses: script.py
import re
import shlex
from typing import Dict, List

from script import call


def read(file: str) -> str:
    """Returns nothing for a file that does not exist."""
    try:
        with open(file, encoding="utf-8", errors="replace") as text:
            return text.read()
    except FileNotFoundError:
        return ""


class Unit:
    def __init__(self, name: str) -> None:
        self.name = name
        self._shown = call("systemctl", "show", "--property=LoadState,MainPID,Environment,EnvironmentFiles,WantedBy,RequiredBy", "--", name).stdout

    def _values(self, key: str) -> List[str]:
        return re.findall(f"^{key}=(.+)", self._shown, re.MULTILINE)

    def _process(self, file: str) -> List[str]:
        try:
            return read(f"/proc/{self._values('MainPID')[0]}/{file}").split("\0") if self.runs() else []
        except (PermissionError, ProcessLookupError):
            # in a container, even root may be unable to look into another user's process
            return []

    def exists(self) -> bool:
        return self._values("LoadState") == ["loaded"]

    def runs(self) -> bool:
        return self._values("MainPID") not in ([], ["0"])

    def is_wanted(self) -> bool:
        """Whether the boot, or the start of another unit, starts this one."""
        return bool(self._values("WantedBy") + self._values("RequiredBy"))

    def arguments(self) -> List[str]:
        return self._process("cmdline")

    def environment(self) -> Dict[str, str]:
        """The variables of the running daemon, or else those that it would get."""
        pairs = [pair for line in self._values("Environment") for pair in shlex.split(line)]
        for file in self._values("EnvironmentFiles"):
            lines = re.findall(r"""^[ \t]*(\w+=)(["']?)(.*?)\2[ \t]*$""", read(file.rsplit(" (", 1)[0]), re.MULTILINE)
            pairs += [name + value for name, _, value in lines]
        return dict(pair.split("=", 1) for pair in pairs + self._process("environ") if "=" in pair)

# The Ceph daemons of this host, as systemd knows them: ceph-osd@3 from packages, ceph-FSID@osd.3 from cephadm.
# uses: plugin.py
import re
from typing import List, NamedTuple, Sequence

from plugin import Failure, run

KINDS = ("osd", "mds", "mgr", "mon")
NAME = re.compile(r"ceph-(?:(osd|mds|mgr|mon)@|[0-9a-f-]{36}@(osd|mds|mgr|mon)\.)(.+)\.service")


class Unit(NamedTuple):
    name: str
    kind: str
    daemon: str
    state: str
    enabled: bool

    def is_stopped(self) -> bool:
        return self.state in ("inactive", "failed")

    def target(self) -> str:
        return self.name.partition("@")[0] + ".target"

    def fsid(self) -> str:
        """Is empty for a unit from packages."""
        found = re.match(r"ceph-([0-9a-f-]{36})@", self.name)
        return found.group(1) if found else ""


def parse(text: str) -> List[Unit]:
    units = []
    for block in filter(str.strip, text.split("\n\n")):
        fields = {key: value for key, _, value in (line.partition("=") for line in block.splitlines())}
        name = NAME.fullmatch(fields["Id"])
        if name:
            kind = name.group(1) or name.group(2)
            units.append(Unit(fields["Id"], kind, f"{kind}.{name.group(3)}", fields["ActiveState"],
                              fields["UnitFileState"].startswith("enabled")))
    return sorted(units)


def read(kinds: Sequence[str] = KINDS) -> List[Unit]:
    if not kinds or not set(kinds) <= set(KINDS):
        raise Failure(f"Expected some of {', '.join(KINDS)}, but got: {' '.join(kinds) or 'nothing'}.")
    shown = run(["systemctl", "show", "--all", "--property=Id,ActiveState,UnitFileState", "ceph*@*.service"], 60)
    return [unit for unit in parse(shown.text("systemctl show")) if unit.kind in kinds]


def systemctl(action: str, units: Sequence[Unit]) -> str:
    """Names each unit: a target neither waits for its services nor, while it is active, starts them.

    Returns what systemd complained of. The caller judges by the state afterwards.
    """
    return run(["systemctl", action] + [unit.name for unit in units], 540).err.strip() if units else ""

"""Compares a cluster with how it was. A fact has a path for its name, such as pools/vms/min_size."""
from collections.abc import Callable, Iterator, Mapping
from fnmatch import fnmatchcase

from .errors import HarnessError, expect
from .host import Host

# A login or a request starts these.
ON_DEMAND = ("user@", "dbus.", "systemd-")


def units(host: Host, ignored: tuple[str, ...] = ()) -> dict[str, object]:
    """The units that are enabled or masked, and the services that run."""
    folder = host.disk.path("/etc/systemd/system")
    running = host.run("systemctl list-units --type=service --state=running --plain --no-legend") if host.is_on() else ""
    return {"enabled": {str(link.relative_to(folder)) for link in folder.rglob("*") if link.is_symlink()},
            "running": {line.split()[0] for line in running.splitlines() if not line.startswith(ON_DEMAND + ignored)}}


def facts(value: object, path: str = "") -> Iterator[tuple[str, object]]:
    if isinstance(value, set):
        value = dict.fromkeys(value, "present")
    if isinstance(value, Mapping):
        for key, each in value.items():
            yield from facts(each, f"{path}/{key}" if path else str(key))
    else:
        yield path, value


class Baseline:
    """The cluster as it is now. `expected` holds shell patterns for the facts that a test allows to differ."""

    def __init__(self, read: Callable[[], Mapping[str, object]]) -> None:
        self._read = read
        self._before = dict(facts(read()))
        self.expected: list[str] = []

    def differences(self) -> list[str]:
        before, now = self._before, dict(facts(self._read()))
        return [f"{name} was {before.get(name, 'absent')}, and is {now.get(name, 'absent')}" for name in sorted({*before, *now})
                if before.get(name) != now.get(name) and not any(fnmatchcase(name, pattern) for pattern in self.expected)]

    def assert_same(self, timeout: float = 0) -> None:
        def is_same() -> bool:
            if found := self.differences():
                raise HarnessError("; ".join(found))
            return True

        expect("the cluster to be as before", is_same, timeout, every=2)

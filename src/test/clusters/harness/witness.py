"""Evidence for the judges, from logs on the hosts' disks whose lines begin with the time in seconds since 1970."""
import re
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from itertools import pairwise

from .errors import expect
from .host import Host
from .machine import say

NOTES = "/var/log/notes.log"
NOTING_SERVICE = """[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/local/bin/note {0} up
ExecStop=/usr/local/bin/note {0} stops
"""


@dataclass(frozen=True, order=True)
class Event:
    time: float
    text: str


def events(host: Host, log: str = NOTES, since: float = 0) -> list[Event]:
    dated = (re.match(r"(\d{10}\.\d+) (.*)", line) for line in host.disk.lines(log))
    return [Event(float(line[1]), line[2]) for line in dated if line and float(line[1]) > since]


def first(among: Iterable[Event], pattern: str, after: float = 0) -> float | None:
    """The time of the first event whose text matches."""
    return min((event.time for event in among if event.time > after and re.search(pattern, event.text)), default=None)


def watch(host: Host, *services: str) -> None:
    """From its next boot on, the host notes "host up", "host stops", "etcd up" and so on. Its command `note` adds a line."""
    host.disk.write("/usr/local/bin/note", f'#!/bin/sh\necho "$(date +%s.%N) $*" >>{NOTES}\n', 0o755)
    host.add_unit("note-host.service", NOTING_SERVICE.format("host"))
    for name in services:
        unit = f"[Unit]\nAfter={name}.service\nBindsTo={name}.service\n{NOTING_SERVICE.format(name)}"
        host.add_unit(f"note-{name}.service", unit, wanted_by=f"{name}.service")


def start_late(host: Host, *services: str, seconds: int = 5) -> None:
    """At each boot the services start later than sshd, so that a hasty procedure does not pass by luck."""
    before = " ".join(f"{name}.service" for name in services)
    host.add_unit("start-late.service",
                  f"[Unit]\nBefore={before}\n[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/sleep {seconds}\n")


def stop_late(host: Host, *services: str, seconds: int = 15) -> None:
    """At the next shutdown the services stop late, because real hosts do not go down in step."""
    after = " ".join(f"{name}.service" for name in services)
    host.run(f"systemd-run --quiet --remain-after-exit -p 'After={after}' -p 'ExecStop=/bin/sleep {seconds}' true")


@dataclass(frozen=True)
class Writer:
    """A client that writes all the time, and logs "TIME NUMBER" for each write that the cluster has acknowledged."""
    host: Host
    log: str = "/var/log/writer.log"

    def writes(self, since: float = 0) -> list[Event]:
        return [event for event in events(self.host, self.log, since) if event.text.isdigit()]

    def acknowledged(self) -> set[int]:
        return {int(event.text) for event in self.writes()}

    def longest_pause(self, since: float) -> float:
        """The most seconds without an acknowledged write, up to now."""
        times = [since, *(event.time for event in self.writes(since)), time.time()]
        return max(later - earlier for earlier, later in pairwise(times))

    def assert_writes(self, timeout: float = 60) -> None:
        now = time.time()
        expect(f"a write of the client on {self.host}", lambda: self.writes(now), timeout)

    def assert_no_pause(self, since: float, longer_than: float) -> None:
        pause = self.longest_pause(since)
        say(f"the client's longest pause was {pause:.1f} s")
        assert pause <= longer_than, f"the client stood still for {pause:.1f} s, but {longer_than} s are allowed"

    def assert_none_lost(self, read_back: Callable[[], Iterable[int]]) -> None:
        """Reads the log before the cluster, because the client goes on writing."""
        acknowledged = self.acknowledged()
        assert acknowledged, "the cluster has acknowledged no write"
        lost = acknowledged.difference(read_back())
        assert not lost, f"{len(lost)} of {len(acknowledged)} acknowledged writes are lost, such as {min(lost)}"

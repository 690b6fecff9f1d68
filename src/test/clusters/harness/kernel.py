"""Cgroups, processes and capabilities. No process is ever signalled or entered by a remembered pid."""
import ctypes
import os
import signal
import socket
import weakref
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from .errors import HarnessError, wait_for

CLONE_NEWNET = 0x40000000

# Among those left out are the rights to set the clock, load modules, create devices and run in real time.
# In a PID namespace, sys_boot ends only that namespace.
CAPABILITIES = ("chown dac_override dac_read_search fowner fsetid ipc_lock ipc_owner kill net_admin net_bind_service "
                "net_raw setfcap setgid setpcap setuid sys_admin sys_boot sys_chroot sys_ptrace sys_resource "
                "audit_write").split()


def confined(*more_capabilities: str) -> list[str]:
    """The start of a command line that runs a program with a host's capabilities and a clean environment."""
    kept = ",".join(f"+{name}" for name in (*CAPABILITIES, *more_capabilities))
    return ["/usr/bin/setpriv", f"--bounding-set=-all,{kept}", "--inh-caps=-all", "/usr/bin/env", "-i", "HOME=/root",
            "LANG=C.UTF-8", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"]


@dataclass(frozen=True)
class Cgroup:
    """A group of version 2, with all groups below it."""
    path: Path

    @staticmethod
    def of(process: Path) -> "Cgroup":
        """The group of a folder in /proc. The tree is /sys/fs/cgroup, or its folder unified in the hybrid layout."""
        mounts = (line.split() for line in Path("/proc/self/mounts").read_text().splitlines())
        trees = [path for _, path, kind, *_ in mounts if kind == "cgroup2" and path.startswith("/sys/fs/cgroup")]
        if not trees:
            raise HarnessError("missing: cgroup version 2, mounted at or below /sys/fs/cgroup")
        return Cgroup(Path(trees[-1], (process / "cgroup").read_text().rpartition("0::/")[2].strip()))

    def child(self, name: str) -> "Cgroup":
        return Cgroup(self.path / name)

    def joining(self) -> list[str]:
        """The start of a command line that runs a program in this group."""
        return ["sh", "-ec", 'echo 0 >"$0"; exec "$@"', str(self.path / "cgroup.procs")]

    def pids(self) -> list[int]:
        found: list[int] = []
        for folder, _, _ in os.walk(self.path):
            with suppress(OSError):  # systemd removes groups at any time
                found += map(int, Path(folder, "cgroup.procs").read_text().split())
        return found

    def freeze(self, frozen: bool) -> None:
        (self.path / "cgroup.freeze").write_text(str(int(frozen)))

    def kill(self) -> None:
        with suppress(OSError):  # the group is gone already
            (self.path / "cgroup.kill").write_text("1")

    def remove(self) -> None:
        def is_removed() -> bool:
            self.kill()
            for folder, _, _ in os.walk(self.path, topdown=False):
                with suppress(OSError):  # its processes are still dying
                    os.rmdir(folder)
            return not self.path.exists()
        wait_for(f"the end of all processes in {self.path}", is_removed, every=0.1)


class Process:
    """A process of a host. The kernel ties the descriptors to the process, so a reused pid cannot mislead them.

    The constructor refuses a process outside the host's cgroup, and one that shares a namespace with the harness.
    """
    NSENTER_OPTIONS = {"pid": "pid", "mnt": "mount", "net": "net", "uts": "uts", "ipc": "ipc", "cgroup": "cgroup"}

    def __init__(self, pid: int, host: Cgroup) -> None:
        self.pid = pid
        self._host = host
        try:
            self._pidfd = self._own(os.pidfd_open(pid))
            folder = self._own(os.open(f"/proc/{pid}", os.O_DIRECTORY))
            self._folder = Path(f"/proc/{os.getpid()}/fd/{folder}")
            shared = [kind for kind in self.NSENTER_OPTIONS if (self._folder / "ns" / kind).samefile(f"/proc/self/ns/{kind}")]
            if shared:
                raise HarnessError(f"process {pid} is not on a host: it shares the namespaces {shared} with the harness")
            if not Cgroup.of(self._folder).path.is_relative_to(host.path):
                raise HarnessError(f"process {pid} is not on the host {host.path.name}")
            # It still lives, so both descriptors mean the same process.
            self.signal(0)
        except OSError as error:
            raise HarnessError(f"process {pid} has ended: {error}") from None

    @staticmethod
    def systemd_of(host: Cgroup) -> "Process":
        for pid in host.child("init.scope").pids():
            with suppress(OSError):
                if Path(f"/proc/{pid}/status").read_text().partition("\nNSpgid")[0].endswith("\t1"):
                    return Process(pid, host)
        raise HarnessError(f"{host.path.name} is off")

    def signal(self, number: int) -> None:
        signal.pidfd_send_signal(self._pidfd, number)

    def entering(self) -> list[str]:
        """The start of a command line that runs a program on the host. Keep this object until the program has ended."""
        namespaces = [f"--{option}={self._folder}/ns/{kind}" for kind, option in self.NSENTER_OPTIONS.items()]
        return [*self._host.joining(), "nsenter", *namespaces, *confined()]

    def connect(self, port: int, timeout: float) -> socket.socket:
        """Connects to the host's loopback address, from a thread that ends afterwards."""
        def inside() -> socket.socket:
            if ctypes.CDLL(None, use_errno=True).setns(self._pidfd, CLONE_NEWNET) != 0:
                raise OSError(ctypes.get_errno(), f"cannot enter the network of {self._host.path.name}")
            return socket.create_connection(("127.0.0.1", port), timeout)
        with ThreadPoolExecutor(1) as thread:
            return thread.submit(inside).result()

    def _own(self, descriptor: int) -> int:
        weakref.finalize(self, os.close, descriptor)
        return descriptor

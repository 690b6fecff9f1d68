"""The namespaces in which one invocation runs its tests.

All processes, mounts and network links live in them, so the kernel removes these however the invocation ends.
That leaves a folder and a cgroup. The supervisor removes both; if it was killed too, the next invocation does.
"""
import fcntl
import functools
import os
import secrets
import shutil
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from .errors import HarnessError
from .kernel import Cgroup
from .machine import CACHE, execute, locked, say

SANDBOXES = CACHE / "sandboxes"
VARIABLE = "QUIESCE_CLUSTERS_SANDBOX"
# Only the sandbox's first process stays in the machine's network.
MACHINE_NETWORK = "/proc/1/ns/net"


@dataclass(frozen=True)
class Sandbox:
    folder: Path

    @property
    def cgroup(self) -> Cgroup:
        return Cgroup((self.folder / "parent-cgroup").readlink()).child(f"quiesce-clusters-{self.folder.name}")

    def is_abandoned(self) -> bool:
        with open(self.folder / "lock", "w") as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                return False
        return True

    def report(self, verdict: int) -> None:
        """An exit code would not do, because unshare and Python also exit with 1 when they fail."""
        (self.folder / "verdict").write_text(str(verdict))

    def remove(self) -> None:
        if (self.folder / "parent-cgroup").is_symlink():
            self.cgroup.remove()
        shutil.rmtree(self.folder)


def supervise(command: Sequence[str]) -> int:
    """Runs a command in a new sandbox, and returns the verdict that it reports."""
    sandbox = Sandbox(SANDBOXES / secrets.token_hex(4))
    with locked("sandboxes"):
        for other in map(Sandbox, SANDBOXES.glob("*")):
            if other.is_abandoned():
                say(f"removing {other.folder}, which a killed invocation has left")
                other.remove()
        sandbox.folder.mkdir(parents=True)
        lock = open(sandbox.folder / "lock", "w")
        fcntl.flock(lock, fcntl.LOCK_EX)
    try:
        (sandbox.folder / "parent-cgroup").symlink_to(Cgroup.of(Path("/proc/self")).path)
        sandbox.cgroup.path.mkdir()
        if not (sandbox.cgroup.path / "cgroup.kill").exists():
            raise HarnessError("missing: Linux 5.14 or later, which can kill a cgroup")
        # The first process is a shell, because it must reap orphans.
        code = subprocess.call(
            ["setpriv", "--pdeathsig=KILL", *sandbox.cgroup.joining(),
             "unshare", "--pid", "--kill-child", "--mount-proc", "--propagation=private", "--uts", "--ipc",
             "bash", "-c", 'unshare --net "$@"; exit', "sandbox", *command],
            env={**os.environ, VARIABLE: str(sandbox.folder)}, stdin=subprocess.DEVNULL, start_new_session=True)
        if not (sandbox.folder / "verdict").exists():
            raise HarnessError(f"the tests have ended without a verdict, with exit code {code}")
        return int((sandbox.folder / "verdict").read_text())
    finally:
        with locked("sandboxes"), lock:
            sandbox.remove()


@functools.cache
def current() -> Sandbox:
    """The sandbox of this process. Whatever mounts or changes the network asks for it first."""
    if VARIABLE not in os.environ or os.path.samefile("/proc/self/ns/net", MACHINE_NETWORK):
        raise HarnessError("these tests need their sandbox: start them with src/test/clusters/run")
    return Sandbox(Path(os.environ[VARIABLE]))


def execute_online(*command: str | Path) -> str:
    """Runs a program that downloads something. Nothing else in the sandbox has a route out of it."""
    current()
    return execute("nsenter", f"--net={MACHINE_NETWORK}", *command, timeout=3600)

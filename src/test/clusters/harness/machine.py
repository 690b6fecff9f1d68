"""The developer's machine: its folders, its programs, and the progress lines on its terminal."""
import fcntl
import os
import platform
import shlex
import shutil
import signal
import subprocess
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from .errors import TIMEOUT_SECONDS, HarnessError

REPOSITORY = Path(__file__).resolve().parents[4]
FILES = Path(__file__).resolve().parent / "files"
CACHE = Path(os.environ.get("QUIESCE_CLUSTERS_CACHE", "/var/cache/quiesce-clusters")).resolve()

PACKAGE_OF_PROGRAM = {
    "apt-get": "apt", "debootstrap": "debootstrap", "ip": "iproute2", "mount": "mount", "nsenter": "util-linux",
    "openssl": "openssl", "setpriv": "util-linux", "ssh-keygen": "openssh-client", "unshare": "util-linux",
}
STARTED = time.monotonic()


@dataclass(frozen=True)
class Result:
    """What a command answered."""
    code: int
    out: str
    err: str

    def require(self, command: str) -> str:
        """Returns the standard output, or raises a HarnessError if the command failed."""
        if self.code != 0:
            raise HarnessError(f"{command[:300]}: exit {self.code}\n{self.out[-1500:]}{self.err[-1500:]}")
        return self.out


def say(text: str) -> None:
    minutes, seconds = divmod(int(time.monotonic() - STARTED), 60)
    print(f"{minutes:3}:{seconds:02}  {text}", flush=True)


def attempt(command: Sequence[str | Path], stdin: str = "", timeout: float = TIMEOUT_SECONDS) -> Result:
    """Runs a program. As with timeout(1), the exit code is 124 if it takes too long."""
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                          encoding="utf-8", errors="replace", start_new_session=True) as child:
        try:
            out, err = child.communicate(stdin, timeout)
        except subprocess.TimeoutExpired:
            # The child is not reaped yet, so no other process can have its id.
            os.killpg(child.pid, signal.SIGKILL)
            return Result(124, "", f"no answer in {timeout:.0f} s")
    return Result(child.returncode, out, err)


def execute(*command: str | Path, timeout: float = TIMEOUT_SECONDS) -> str:
    """Runs a program that must succeed, and returns its standard output."""
    return attempt(command, timeout=timeout).require(shlex.join(map(str, command)))


@contextmanager
def locked(name: str) -> Iterator[None]:
    """Keeps other invocations, also those of other clones, away from one entry of the cache."""
    CACHE.mkdir(mode=0o700, parents=True, exist_ok=True)
    with open(CACHE / f"{name}.lock", "w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            say(f"waiting for another invocation, which works on {name}")
            fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def missing_prerequisites() -> list[str]:
    missing = []
    if os.geteuid() != 0:
        missing.append("root: run this command with sudo")
    system = platform.freedesktop_os_release()
    if system["ID"] != "debian":
        missing.append(f"Debian 12: this is {system['PRETTY_NAME']}")
    return missing + [f"{program}: apt install {package}"
                      for program, package in PACKAGE_OF_PROGRAM.items() if not shutil.which(program)]

"""Disk images: Debian with systemd and sshd, and a layer of packages on it. Each layer is built once for all clones."""
import hashlib
import os
import shlex
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

from . import sandbox
from .disk import Disk
from .errors import HarnessError
from .kernel import confined
from .machine import CACHE, FILES, execute, locked, say

UNSHARE = ("unshare", "--pid", "--kill-child", "--mount", "--uts", "--ipc")

INSTALL = """
printf '#!/bin/sh\\nexit 101\\n' >/usr/sbin/policy-rc.d
chmod +x /usr/sbin/policy-rc.d
{before}
apt-get update --error-on=any -o Acquire::Languages=none
apt-get install --yes --no-install-recommends -o Acquire::Retries=3 {packages}
{after}
apt-get clean
rm -rf /usr/sbin/policy-rc.d /var/lib/apt/lists/*
truncate --size=0 /etc/resolv.conf /etc/apt/sources.list
"""


@dataclass(frozen=True)
class Image:
    """Packages on the base image. The shell commands `before` and `after` surround their installation.

    No service starts during the build. Any change of a field causes a new build, so write configuration to the hosts.
    """
    name: str
    packages: Sequence[str] = ()
    before: str = ""
    after: str = ""
    suite: str = "bookworm"

    def layers(self) -> list[Path]:
        """Builds what is missing, and returns the layers with the topmost first."""
        debian = [cached(f"debian-{self.suite}", self._bootstrap)]
        base = BASE._on(debian, self.suite)
        return base if self == BASE else self._on(base, self.suite)

    def _bootstrap(self, target: Path) -> None:
        sandbox.execute_online(*UNSHARE, *confined("mknod"), *_proxies(), "container=lxc",
                               "debootstrap", "--variant=minbase", self.suite, target, _mirror())

    def _on(self, below: list[Path], suite: str) -> list[Path]:
        script = INSTALL.format(before=self.before, packages=shlex.join(self.packages), after=self.after)

        def install(target: Path) -> None:
            disk = Disk(below)
            disk.write("/etc/apt/sources.list", f"deb {_mirror()} {suite} main\ndeb {_mirror()} {suite}-updates main\n")
            for file in "/etc/resolv.conf", "/etc/hosts":
                disk.copy(Path(file), file)
            sandbox.execute_online(*UNSHARE, FILES / "change-root.sh", disk.root, *confined(), *_proxies(),
                                   "DEBIAN_FRONTEND=noninteractive", "bash", "-ec", script)
            disk.discard(keep_changes_as=target)

        digest = hashlib.sha256((below[0].name + script).encode()).hexdigest()[:10]
        return [cached(f"{self.name}-{digest}", install), *below]


BASE = Image(
    "base",
    ("systemd-sysv", "dbus", "libpam-systemd", "openssh-server", "sudo", "iproute2", "iputils-ping", "procps", "python3",
     "curl", "jq", "ca-certificates", "ipmitool", "openipmi"),
    before="useradd --create-home --uid 1000 --shell /bin/bash opsadm",
    after="rm /etc/ssh/ssh_host_* /var/lib/dbus/machine-id")


def cached(name: str, build: Callable[[Path], None]) -> Path:
    """An entry of the cache. If it is missing, `build` must create the file or folder that it is given."""
    entry = CACHE / name
    with locked(name):
        if not entry.exists():
            say(f"building {entry}, which is needed only once and may take some minutes")
            unfinished = sandbox.current().folder / name
            build(unfinished)
            execute("sync", "--file-system", unfinished)
            unfinished.rename(entry)
    return entry


def _mirror() -> str:
    mirrors = execute("apt-get", "indextargets", "--format", "$(REPO_URI)", "Label: Debian").split()
    if not mirrors:
        raise HarnessError("missing: a Debian mirror that apt knows; run apt update")
    # Debian's cloud images name a list of mirrors, which debootstrap cannot read.
    return mirrors[0] if mirrors[0].startswith("http") else "http://deb.debian.org/debian"


def _proxies() -> list[str]:
    of_apt = execute("apt-config", "shell", "http_proxy", "Acquire::http::Proxy", "https_proxy", "Acquire::https::Proxy")
    return [f"{name}={value}" for name, value in os.environ.items() if name.endswith("_proxy")] + shlex.split(of_apt)

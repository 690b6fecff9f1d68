"""A Linux host: real systemd and sshd in namespaces of their own, with a disk, a network cable and a power switch."""
import enum
import secrets
import signal
import subprocess
import threading
import time
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from . import network, sandbox
from .disk import Disk
from .errors import TIMEOUT_SECONDS, HarnessError, wait_for
from .image import BASE, UNSHARE, Image
from .kernel import Process, confined
from .machine import FILES, Result, attempt, execute

# These would work on the shared kernel and its hardware, or cost processor time at random moments.
MASKED_UNITS = """
    apt-daily.timer apt-daily-upgrade.timer console-getty.service dev-hugepages.mount dpkg-db-backup.timer
    e2scrub_all.timer e2scrub_reap.service fstrim.timer getty-static.service ipmievd.service logrotate.timer
    lvm2-lvmpolld.socket lvm2-monitor.service man-db.timer modprobe@.service openipmi.service
    proc-sys-fs-binfmt_misc.automount smartmontools.service sys-fs-fuse-connections.mount sys-kernel-config.mount
    sys-kernel-debug.mount sys-kernel-tracing.mount systemd-binfmt.service systemd-modules-load.service
    systemd-sysctl.service systemd-timesyncd.service systemd-udevd.service systemd-udev-trigger.service xfs_scrub_all.timer
""".split()
START_SYSTEMD = "mount -t cgroup2 cgroup2 /sys/fs/cgroup; hostname -F /etc/hostname; exec /lib/systemd/systemd"
SYSTEMD_POWER_OFF = signal.SIGRTMIN + 4
SYSTEMD_REBOOT = signal.SIGRTMIN + 5


class Power(enum.Enum):
    ON = "came on"
    REBOOTED = "rebooted by itself"
    HALTED = "went off by itself"
    CUT = "lost its power"


@dataclass(frozen=True)
class PowerEvent:
    time: float
    kind: Power


class Host:
    """It is off at first. A reboot appears in `power_log` as REBOOTED and ON. All times are those of time.time()."""

    def __init__(self, name: str, number: int, image: Image = BASE) -> None:
        self.name = name
        self.number = number
        self.address = network.address(number)
        self.disk = Disk(image.layers())
        self.cable = network.Cable(number)
        self.power_log: list[PowerEvent] = []
        self._cgroup = sandbox.current().cgroup.child(name)
        self._switch = threading.Lock()
        self._mainboard = threading.Thread()
        self._has_power = False
        self._furnish()

    def __repr__(self) -> str:
        return self.name

    def _furnish(self) -> None:
        self.disk.write("/etc/hostname", f"{self.name}\n")
        self.disk.write("/etc/hosts", f"127.0.0.1 localhost\n{self.address} {self.name}\n")
        self.disk.write("/etc/machine-id", f"{secrets.token_hex(16)}\n")
        self.disk.write("/etc/sudoers.d/opsadm", "opsadm ALL=(ALL) NOPASSWD: ALL\n", 0o440)
        self.disk.write("/etc/ssh/sshd_config.d/key.conf", "HostKey /etc/ssh/ssh_host_ed25519_key\n")
        key = network.ssh_key(f"host-{self.number}")
        self.disk.copy(key, "/etc/ssh/ssh_host_ed25519_key", 0o600)
        self.disk.copy(key.with_suffix(".pub"), "/etc/ssh/ssh_host_ed25519_key.pub")
        for unit in MASKED_UNITS:
            self.disk.link(f"/etc/systemd/system/{unit}", "/dev/null")
        # Debian 13 would keep /tmp in memory, where `disk` does not see it.
        self.disk.link("/etc/systemd/system/tmp.mount", "/dev/null")

    def add_unit(self, unit: str, text: str, wanted_by: str | None = "multi-user.target") -> None:
        """Writes a unit, such as writer.service, for the next boot."""
        self.disk.write(f"/etc/systemd/system/{unit}", text)
        if wanted_by:
            self.enable(unit, wanted_by)

    def enable(self, unit: str, wanted_by: str = "multi-user.target") -> None:
        # systemd reads only the name of such a link.
        self.disk.link(f"/etc/systemd/system/{wanted_by}.wants/{unit}", f"../{unit}")

    def disable(self, unit: str) -> None:
        for folder in self.disk.path("/etc/systemd/system").glob("*.wants"):
            (self.disk.path(f"/etc/systemd/system/{folder.name}") / unit).unlink(missing_ok=True)

    def systemd(self) -> Process:
        """The host's first process. Raises a HarnessError if the host is off."""
        found = wait_for(f"systemd on {self}", lambda: not self.is_on() or Process.systemd_of(self._cgroup), every=0.2)
        if not isinstance(found, Process):
            raise HarnessError(f"{self} is off. {' '.join(self.disk.lines('/var/log/boot.log')[-3:])}")
        return found

    def attempt(self, script: str, stdin: str = "", timeout: float = TIMEOUT_SECONDS) -> Result:
        """Runs `bash -e` as root, without SSH. Start what should outlive the script with systemd-run."""
        systemd = self.systemd()
        return attempt([*systemd.entering(), "bash", "-ec", script], stdin, timeout)

    def run(self, script: str, stdin: str = "", timeout: float = TIMEOUT_SECONDS) -> str:
        """Like attempt, but returns the standard output, and raises a HarnessError if the script fails."""
        return self.attempt(script, stdin, timeout).require(f"{self}: {script}")

    def processes(self, name: str) -> set[int]:
        """The processes of a program, to count and compare. The numbers are not those that the host sees."""
        found = set()
        for pid in self._cgroup.pids():
            with suppress(OSError):
                if Path(f"/proc/{pid}/comm").read_text().strip() == name[:15]:
                    found.add(pid)
        return found

    def is_on(self) -> bool:
        """True also during a reboot."""
        return self._mainboard.is_alive()

    def power_since(self, since: float) -> list[Power]:
        return [event.kind for event in self.power_log if event.time > since]

    def power_on(self) -> None:
        with self._switch:
            if not self.is_on():
                self._has_power = True
                self._mainboard = threading.Thread(target=self._run_mainboard, daemon=True)
                self._mainboard.start()

    def wait_until_up(self) -> None:
        """Waits for sshd and for the permission to log in. Other units may still be starting."""
        self.systemd()
        wait_for(f"sshd on {self}", lambda: self.run("systemctl is-active ssh; systemctl is-active systemd-user-sessions"))

    def reboot(self) -> None:
        """Reboots in order, and waits until the host accepts logins."""
        since = time.time()
        self.systemd().signal(SYSTEMD_REBOOT)
        wait_for(f"the reboot of {self}", lambda: Power.ON in self.power_since(since), every=0.2)
        self.wait_until_up()

    def press_power_button(self) -> None:
        self.systemd().signal(SYSTEMD_POWER_OFF)

    def wait_until_off(self) -> None:
        wait_for(f"{self} to go off", lambda: not self.is_on(), every=0.2)

    def cut_power(self) -> None:
        with self._switch:
            self._has_power = False
            while self.is_on():
                # The cable goes first, or the kernel would tell the peers that the connections are closed.
                self.cable.remove()
                self._cgroup.kill()
                self._mainboard.join(0.5)

    def set_hung(self, hung: bool) -> None:
        """A hung host accepts connections, but none of its processes runs."""
        self._cgroup.freeze(hung)

    def _run_mainboard(self) -> None:
        while self._has_power and self._boot() is Power.REBOOTED:
            pass

    def _boot(self) -> Power:
        """Runs the host until its first process ends."""
        self.power_log.append(PowerEvent(time.time(), Power.ON))
        self._cgroup.path.mkdir()
        execute("mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", self.disk.path("/run"))
        with open(self.disk.path("/var/log/boot.log"), "w") as log:
            code = subprocess.call(
                [*UNSHARE, "--net", *self._cgroup.joining(), *self.cable.plugging_in(), FILES / "change-root.sh", self.disk.root,
                 *confined(), "container=quiesce-clusters", "unshare", "--cgroup", "sh", "-ec", START_SYSTEMD],
                stdout=log, stderr=log, start_new_session=True)
        # See "Behavior inside PID namespaces" in reboot(2).
        end = {-signal.SIGHUP: Power.REBOOTED, -signal.SIGINT: Power.HALTED}.get(code, Power.CUT)
        self.power_log.append(PowerEvent(time.time(), end))
        self.cable.remove()
        self._cgroup.remove()
        execute("umount", "--lazy", self.disk.path("/run"))
        return end

    def save_logs(self, folder: Path) -> None:
        folder = folder / self.name
        folder.mkdir(parents=True, exist_ok=True)
        (folder / "power.log").write_text("".join(f"{event.time:.3f} {event.kind.value}\n" for event in self.power_log))
        journal = attempt([*confined(), "chroot", self.disk.root, "journalctl", "--merge", "--output=short-unix"])
        (folder / "journal.log").write_text(journal.out + journal.err)
        logs = self.disk.path("/var/log")
        for log in logs.rglob("*.log"):
            name = log.relative_to(logs)
            (folder / "-".join(name.parts)).write_text("\n".join(self.disk.lines(f"/var/log/{name}")))

    def discard(self) -> None:
        self.cut_power()
        self.disk.discard()


def power_off(*hosts: Host) -> None:
    """Presses all power buttons at once, and waits until the hosts are off."""
    for host in hosts:
        host.press_power_button()
    for host in hosts:
        host.wait_until_off()

"""Real QEMU guests that consist of one boot sector, so they start in a second without KVM."""
from pathlib import Path

from harness import Host

from .framework import DATA, MOUNT

# Like an operating system, a guest writes to its disk when it is asked to shut down.
PROGRAM = bytes.fromhex(
    "fb ba0206 b80001 ef"                           # enable interrupts and the ACPI power button
    "f4 ba0006 ed f6c401 74f6"                      # sleep until the button is pressed
    "31c0 8ec0 b80103 bb007c b90200 ba8000 cd13"    # write the second sector through the BIOS
    "ba0406 b80020 ef f4 ebfd")                     # power off
DISK = (PROGRAM.ljust(510, b"\0") + b"\x55\xaa").ljust(1 << 20, b"\0")
CD = "tools"


def define(host: Host, name: str, disk: str = "") -> None:
    """Each definition gets a new UUID. All guests have the same CD, and by default a disk with their own name."""
    disk = disk or name
    host.disk.write(f"{DATA}/{disk}.raw", DISK)
    if not host.disk.path(f"{DATA}/{CD}.iso").exists():
        host.disk.write(f"{DATA}/{CD}.iso", bytes(1 << 16))
    definition = (Path(__file__).parent / "files/guest.xml").read_text()
    host.run("virsh define /dev/stdin", definition.format(name=name, disk=f"{MOUNT}/{disk}.raw", cd=f"{MOUNT}/{CD}.iso"))


def running(host: Host) -> set[str]:
    return set(host.run("virsh list --name --state-running").split())


def last_write(host: Host, name: str) -> float:
    return host.disk.path(f"{DATA}/{name}.raw").stat().st_mtime

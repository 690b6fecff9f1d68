#!/usr/bin/env python3
# Checks that the runbooks can see the host's guests, stop its daemons in order, and start them again.
# uses: check-guests.py going.py host_units.py inventory.py plugin.py units.py
import os
import shutil
from importlib import import_module
from typing import Iterator, List, NamedTuple, Sequence

import host_units
import inventory
import units
from going import ROLES
from plugin import OK, WARNING, Result, check

guests = import_module("check-guests")


class Unmet(NamedTuple):
    name: str
    sentence: str
    advice: str


def of_units(host: host_units.HostUnits, roles: Sequence[str]) -> Iterator[Unmet]:
    own = [unit for unit in host.daemons if unit.kind in units.KINDS]
    running = [unit for unit in own if not unit.is_stopped()]
    for kind in sorted({"mon", "osd"}.intersection(roles) - {unit.kind for unit in own}):
        yield Unmet(f"no {kind} unit", "A daemon without a unit of Ceph's packages or of cephadm is neither stopped in order nor started.",
                    "Correct the host's roles, or stop and start its daemons yourself.")
    for unit in running:
        # At each boot, ceph-volume enables its OSDs with --runtime.
        if not unit.enabled or (unit.kind != "osd" and unit.name in host.enabled_until_reboot):
            yield Unmet(unit.daemon, "A daemon whose unit is not enabled does not come back after the boot.",
                        "Enable the unit with systemctl enable.")
    for target in sorted({unit.target() for unit in own if unit.name not in host.enabled_until_reboot} & set(host.disabled)):
        yield Unmet(target, "The daemons of a disabled target may not come back after the boot.",
                    "Enable the target, or end cephadm's maintenance mode if the host is in it.")
    if len({unit.fsid() for unit in running}) > 1:
        yield Unmet("several clusters", "Daemons of several clusters would stop, but only one cluster is asked.",
                    "Take the other cluster's daemons out of service first.")


def of_guests() -> Iterator[Unmet]:
    if shutil.which("pvesh"):
        yield Unmet("Proxmox", "Proxmox has not been tested, and nothing asks its corosync or disarms its HA.",
                    "Prepare the host as Proxmox's manual says.")
    elif not shutil.which("virsh") and shutil.which("pgrep") and guests.qemu_runs():
        yield Unmet("QEMU", "QEMU runs here, but its guests cannot be listed without virsh.",
                    "Migrate the guests or shut them down first.")


def main(_: List[str]) -> Result:
    node = inventory.read().node(os.environ.get("QUIESCE_NODE", ""))
    if node and not ROLES.intersection(node.roles):
        return Result(OK, "This node has no role of Ceph.")
    found = [*of_units(host_units.read(), node.roles if node else ()), *of_guests()]
    if not found:
        return Result(OK, "The daemons can be stopped and started.")
    return Result(WARNING, " ".join(dict.fromkeys(each.sentence for each in found)), [(each.name, "") for each in found],
                  advice=" ".join(dict.fromkeys(each.advice for each in found)))


if __name__ == "__main__":
    check(main)

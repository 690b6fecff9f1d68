#!/usr/bin/env python3
# Checks that no libvirt or Proxmox guest runs on the host.
# uses: going.py inventory.py plugin.py units.py
# Arguments: [--ceph-host], to refuse a node that has neither a role nor a unit of Ceph. may-stop lets such a client go.
import json
import os
import shutil
from typing import Any, List, Sequence

import inventory
import units
from going import ROLES
from plugin import CRITICAL, OK, Result, check, listed, run, verb


def of_proxmox(guests: Sequence[Any]) -> List[str]:
    return [f"{guest.get('name', 'guest')} ({guest['vmid']})" for guest in guests if guest["status"] != "stopped"]


def decide(guests: Sequence[str]) -> Result:
    if not guests:
        return Result(OK, "No guest runs.")
    return Result(CRITICAL, f"{verb(len(guests), 'The guest', 'The guests')} {listed(guests)} "
                            f"{verb(len(guests), 'runs', 'run')} here.",
                  [(guest, "") for guest in guests], advice="Migrate the guests or shut them down first.")


def qemu_runs() -> bool:
    return bool(run(["pgrep", "^(qemu-system|qemu-kvm|kvm$)"], 30).text("pgrep", (0, 1)))


def is_ceph_host() -> bool:
    node = inventory.read().node(os.environ.get("QUIESCE_NODE", ""))
    return bool(node and ROLES.intersection(node.roles) or units.read())


def main(arguments: List[str]) -> Result:
    if "--ceph-host" in arguments and not is_ceph_host():
        return Result(CRITICAL, "This node is no Ceph host.", advice="Choose a host with the role mon, osd, mgr, mds or rgw.")
    guests: List[str] = []
    if shutil.which("virsh"):
        names = run(["virsh", "-c", "qemu:///system", "list", "--name"], 30)
        # A host may have virsh and no libvirt daemon. Guests outlive that daemon, though.
        if names.code == 0 or qemu_runs():
            guests += filter(None, map(str.strip, names.text("virsh list").splitlines()))
    if shutil.which("pvesh"):
        for kind in ("qemu", "lxc"):
            answer = run(["pvesh", "get", f"/nodes/localhost/{kind}", "--output-format", "json"], 30)
            guests += of_proxmox(json.loads(answer.text("pvesh get")))
    return decide(guests)


if __name__ == "__main__":
    check(main)

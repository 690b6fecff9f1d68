"""apt-get update, upgrade and dist-upgrade, and what a download asks of apt-config and dpkg-deb. An upgrade finds a newer kernel, unless one waits for its boot already.

The kernel's release lies in /boot/next-release until the lab boots the node; then it moves to /boot/release, which uname prints.
"""
import os
import re
import time

import node_state
from exits import fail

RELEASE = node_state.ROOT + "/boot/release"
NEXT_RELEASE = node_state.ROOT + "/boot/next-release"
UPGRADE_SECONDS = 5
NOISE = "dpkg: warning: files list file for package 'ledger' missing; assuming package has no files currently installed\n"


def main(program, arguments):
    if program == "apt-config":
        return print_cache(arguments)
    if program == "dpkg-deb":
        return list_kernel(arguments)
    words = [argument for argument in arguments if not argument.startswith("-") and "::" not in argument]
    if words not in (["update"], ["upgrade"], ["dist-upgrade"]):
        return fail("E: the lab knows only update, upgrade and dist-upgrade\n", 100)
    if "-s" in arguments:
        return simulate()
    if "--print-uris" in arguments:
        return print_uris()
    if words == ["update"] or "--download-only" in arguments:
        return fetch()
    if node_state.fault("patch-fails") is not None:
        return fail("E: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 4199999 (unattended-upgr)\n", 100)
    print("Reading package lists...")
    upgrade()
    return 0


def fetch() -> int:
    if node_state.fault("mirror-down") is not None:
        return fail("E: Failed to fetch http://mirror.example.org/debian/dists/bookworm/InRelease  Connection failed\n", 100)
    print("Reading package lists...")
    return 0


def print_uris() -> int:
    if not os.path.exists(NEXT_RELEASE):
        name = "linux-image-%s_6.1.123-1_amd64.deb" % newer_release()
        print("'http://mirror.example.org/debian/pool/main/l/linux-signed-amd64/%s' %s 69046040 " % (name, name))
    return 0


def print_cache(arguments: list) -> int:
    if arguments[::2] != ["shell", "Dir::Cache::Archives/d"]:
        return fail("E: the lab knows only: shell NAME Dir::Cache::Archives/d\n", 100)
    print("%s='/var/cache/apt/archives/'" % arguments[1])
    return 0


def list_kernel(arguments: list) -> int:
    """One file stands for all modules."""
    if arguments[:1] != ["-c"] or "/linux-image-" not in arguments[-1]:
        return fail("dpkg-deb: error: the lab knows only -c for a kernel\n", 2)
    for size, path in ((8193984, "boot/vmlinuz-%s"), (400000000, "lib/modules/%s/kernel/drivers.ko")):
        print("-rw-r--r-- root/root %9d 2025-01-02 13:31 ./%s" % (size, path % newer_release()))
    return 0


def newer_release() -> str:
    with open(RELEASE, encoding="utf-8") as file:
        return re.sub(r"-(\d+)-", lambda number: "-%d-" % (int(number.group(1)) + 1), file.read().strip(), count=1)


def simulate() -> int:
    """A simulation takes no lock."""
    print("Reading package lists...")
    if not os.path.exists(NEXT_RELEASE):
        for verb in ("Inst", "Conf"):
            print("%s linux-image-%s (6.1.123-1 Debian-Security:12/stable-security [amd64])" % (verb, newer_release()))
    return 0


def upgrade():
    if os.path.exists(NEXT_RELEASE):
        print("0 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.")
        # changes nothing, but a test must be able to see a patch that ran twice
        node_state.effect("upgrade repeated", node_state.NODE)
        return
    print("1 upgraded, 1 newly installed, 0 to remove and 0 not upgraded.", flush=True)
    time.sleep(node_state.imposed(UPGRADE_SECONDS))
    long_patch = node_state.fault("long-patch")
    for number in range(1, 1 if long_patch is None else int(long_patch.get("packages", 90)) + 1):
        # apt-get gives dpkg a terminal, so its lines end with CRLF
        print("Unpacking package-%d ..." % number, end="\r\n", flush=True)
        print(NOISE * int((long_patch or {}).get("warnings", 0)), end="", flush=True)
        time.sleep(1)
    release = newer_release()
    node_state.write_text(NEXT_RELEASE, release + "\n")
    node_state.write_text(node_state.ROOT + "/var/run/reboot-required", "*** System restart required ***\n")
    node_state.effect("kernel installed", release)
    print("Setting up linux-image-%s ..." % release)

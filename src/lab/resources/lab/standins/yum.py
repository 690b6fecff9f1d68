"""yum update and needs-restarting -r. The kernel gets to its boot in the same way as with apt_get."""
import os
import re
import time

import node_state
from apt_get import NEXT_RELEASE, RELEASE, UPGRADE_SECONDS
from exits import fail


def main(program, arguments):
    if program == "needs-restarting":
        return needs_restarting(arguments)
    if [argument for argument in arguments if not argument.startswith("-")] not in (["update"], ["upgrade"]):
        return fail("Error: the lab knows only update and upgrade\n")
    if os.path.exists(NEXT_RELEASE):
        print("Nothing to do.")
        return 0
    time.sleep(node_state.imposed(UPGRADE_SECONDS))
    with open(RELEASE, encoding="utf-8") as file:
        release = re.sub(r"(\d+)(?=\.\d+\.el)", lambda number: str(int(number.group(1)) + 1), file.read().strip())
    node_state.write_text(NEXT_RELEASE, release + "\n")
    node_state.effect("kernel installed", release)
    print("Installed:\n  kernel-%s\n\nComplete!" % release)
    return 0


def needs_restarting(arguments):
    if arguments != ["-r"]:
        return fail("needs-restarting: the lab knows only -r\n", 2)
    waits = os.path.exists(NEXT_RELEASE)
    print("Reboot is required." if waits else "No reboot is required.")
    return 1 if waits else 0

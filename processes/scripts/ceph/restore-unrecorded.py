#!/usr/bin/env python3
# Unsets noout and brings file systems up, although no record says that Quiesce changed them.
# uses: plugin.py undo.py
# Arguments: WHAT [HOST...]. WHAT is what restore.py printed as `unrecorded`, and a person agreed to.
from typing import List

import undo
from plugin import Failure, change


def main(arguments: List[str]) -> str:
    agreed, *hosts = arguments or [""]
    changes = undo.unrecorded(undo.read_for(hosts), hosts)
    if changes.describe() not in (agreed, ""):
        raise Failure(f"The answer was for '{agreed}', but now there is: {changes.describe()}.")
    undo.apply(changes)
    return f"Undone: {changes.describe() or 'nothing'}."


if __name__ == "__main__":
    change(main)

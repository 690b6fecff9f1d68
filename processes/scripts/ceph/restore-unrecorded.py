#!/usr/bin/env python3
# Unsets noout and brings file systems up or makes them joinable, although no record says that Quiesce changed them.
# An MDS that reports damaged directory entries right after its start is failed over once.
# uses: plugin.py undo.py
# Arguments: WHAT [HOST...]. WHAT is what restore.py printed as `unrecorded`, and a person agreed to.
from typing import List

import undo
from plugin import change


def main(arguments: List[str]) -> str:
    agreed, *hosts = arguments or [""]
    changes = undo.unrecorded(undo.read_for(hosts), hosts).within(agreed)
    undo.apply(changes)
    return f"Undone: {changes.describe() or 'nothing'}."


if __name__ == "__main__":
    change(main)

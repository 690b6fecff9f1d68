#!/usr/bin/python3
"""Stand-in for `ovs config get KEY`. Like the real command, it answers anything unknown with its help and exit code 0."""
import sys

import arakoon

if __name__ == "__main__":
    if sys.argv[1:3] == ["config", "get"]:
        entry = arakoon.resolve(arakoon.STORE_URL + sys.argv[3].lstrip("/"))
        if entry.exists():
            print(entry.read_text())
    else:
        print("Usage: ovs setup|remove|config|start|stop|monitor|collect|help")

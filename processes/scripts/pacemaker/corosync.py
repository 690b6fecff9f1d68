# The votes and the quorum options, from Corosync.
# uses: script.py
import re
from typing import Dict

from script import UNKNOWN, call, finish


def has_pacemaker() -> bool:
    """Whether Pacemaker's controller runs on any node that Corosync sees."""
    return re.search(r"(?m)^crmd\b", call("corosync-cpgtool").stdout) is not None


class Quorum:
    def __init__(self) -> None:
        # The exit code says whether there is a quorum, and its meaning differs between versions.
        answer = call("corosync-quorumtool", "-s")
        total, needed = (re.search(rf"(?m)^{label}:\s+(\d+)", answer.stdout) for label in ("Total votes", "Quorum"))
        if not total or not needed:
            finish(UNKNOWN, f"corosync-quorumtool does not show the votes: {answer.stderr or answer.stdout}")
        self.total, self.needed = int(total[1]), int(needed[1])
        self.flags = " ".join(re.findall(r"(?m)^Flags:(.*)", answer.stdout)).split()
        self.members = answer.stdout.partition("Nodeid")[2].partition("\n")[2]
        self.votes_by_id: Dict[str, int] = {node: int(votes) for node, votes in re.findall(r"(?m)^ *(\d+) +(\d+) ", self.members)}

    def count_nodes(self) -> int:
        """A quorum device is listed with the id 0."""
        return len(self.votes_by_id.keys() - {"0"})

    def will_wait_for_all(self) -> bool:
        """At the next start. The file counts, because it may have changed since Corosync has read it."""
        file = call("cat", "/etc/corosync/corosync.conf")
        if file.returncode:
            return "WaitForAll" in self.flags
        sections = " ".join(re.findall(r"(?m)^\s*quorum\s*\{((?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*)\}", re.sub(r"(?m)^\s*#.*", "", file.stdout)))
        options = dict(re.findall(r"(\w+)\s*:\s*(\S+)", sections))
        return options.get("wait_for_all", options.get("two_node")) == "1"

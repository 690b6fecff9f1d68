# The kinds of warnings. Quiesce passes the lists of stack.yml, as the inventory and the approved plan have changed them.
# uses: plugin.py
import os
from typing import Set

from plugin import Result

MISPLACED, PEERING, UNRECOVERED = "misplaced PGs", "peering PGs", "PGs not recovered"
IN_TRANSITION = {"peering", "activating", "premerge", "creating", "unknown"}
REPAIRING = {"recovering", "recovery_wait", "backfilling", "backfill_wait"}
STUCK = {"down", "incomplete", "recovery_toofull", "recovery_unfound", "backfill_toofull", "backfill_unfound"}


def tolerated() -> Set[str]:
    return set(os.environ.get("QUIESCE_TOLERATED", "").splitlines())


def passing() -> Set[str]:
    return set(os.environ.get("QUIESCE_PASSING", "").splitlines())


def never_tolerated(result: Result) -> Result:
    """For a warning about copies of data. No list can hold a name with brackets."""
    return result._replace(objects=[(f"{name} (never tolerated)" if name in tolerated() else name, detail) for name, detail in result.objects])


def is_in_transition(state: Set[str]) -> bool:
    """Such a PG is inactive for some seconds."""
    return bool(state & IN_TRANSITION) and "active" not in state and not state & STUCK


def is_repairing(state: Set[str]) -> bool:
    return bool(state & REPAIRING) and not state & STUCK


def is_misplaced(state: Set[str]) -> bool:
    """A PG that is only remapped has all its copies."""
    return {"active", "remapped"} <= state and not state & {"degraded", "undersized", "stale", "inconsistent", *STUCK}

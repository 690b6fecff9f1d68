"""Replays events and timers in order of time, for the clocks of all stacks."""
import node_state

NEVER = float("inf")


class SavedState:
    """A cluster as its clock last saved it."""

    def __init__(self, saved):
        self.saved = saved
        self.at = saved["at"]

    def is_current(self):
        due = self.saved["next"]
        return self.saved["seen"] == node_state.signatures() and (due is None or node_state.now() < due)

    def fault(self, node, name):
        """Returns the start time and parameters of a fault, or None if it is off."""
        return self.saved["faults"].get(node, {}).get(name)

    def parameters(self, node, name):
        found = self.fault(node, name)
        return None if found is None else found["parameters"]


def _new_events(clock, seen, now):
    """Returns (time, function) for each event in power.json and faults.json since the clock's last look."""
    events = []
    for node in node_state.nodes():
        events += clock.power_events(node, now)
        if seen[node][1] != clock.saved["seen"].get(node, [None, None])[1]:
            moment = min(max(clock.at, node_state.changed_at(node, "faults.json", now)), now)
            events.append((moment, lambda node=node: clock.faults_changed(node)))
    return sorted(events, key=lambda event: event[0])


def replay(clock, seen, now):
    """Advances `clock.at` to `now`. Returns the time of the next event or timer.

    `seen` are the current signatures of the nodes' files. `clock.settle` fires the timers that are due, and returns the time of the next one.
    """
    events = _new_events(clock, seen, now)
    clock.saved["seen"] = seen
    while True:
        due = min(clock.settle(), events[0][0] if events else NEVER)
        if due > now:
            clock.at = now
            return due
        clock.at = max(clock.at, due)
        while events and events[0][0] <= clock.at:
            events.pop(0)[1]()

"""Replays events and timers in order of time, for the clocks of all stacks."""
NEVER = float("inf")


def replay(clock, settle, events, now):
    """Advances `clock.at` to `now`. Returns the time of the next event or timer.

    `events` are pairs of a time and a function. `settle` fires the timers that are due, and returns the time of the next one.
    """
    events.sort(key=lambda event: event[0])
    while True:
        due = min(settle(), events[0][0] if events else NEVER)
        if due > now:
            clock.at = now
            return due
        clock.at = max(clock.at, due)
        while events and events[0][0] <= clock.at:
            events.pop(0)[1]()

"""Reads, starts and stops the services of a node. clock.py has the changes that happen by themselves."""
import time

import node_state
from node_state import FAILED, RUNNING, STOPPED, WAITING

__all__ = ["FAILED", "RUNNING", "STOPPED", "WAITING"]

_latest = None


def look():
    """Returns the current graph of an Open vStorage cluster, cached until forget(). Loads the clock only if an event is due."""
    global _latest
    if _latest is None:
        import graph

        found = graph.Graph(node_state.read_json(graph.path()))
        if not found.is_current():
            import clock

            found = clock.brought_up_to_now()
        _latest = found
    return _latest


def forget():
    global _latest
    _latest = None


def act(work):
    """Calls `work` with the current graph, under the lock, and applies the immediate consequences."""
    import clock

    with node_state.Lock():
        found = clock.brought_up_to_now()
        found.by_hand(lambda: work(found))
    forget()


def _graphless_stack():
    """Returns the module for the services of a stack that has no graph; None for Open vStorage."""
    if node_state.is_vxvm():
        import vx_services

        return vx_services
    if node_state.has_plain_hosts():
        import host_units

        return host_units
    return None


def declared(node=None):
    """Returns the entries of a node's services, by name."""
    stack = _graphless_stack()
    if stack is not None:
        return stack.declared(node)
    return look().entries(node or node_state.NODE)


def state(name, node=None):
    """RUNNING, WAITING (for its start condition, the "gate", or for other services), STOPPED or FAILED; None for a service that the node does not have."""
    if _graphless_stack() is not None:
        return declared(node).get(name, {}).get("state")
    return look().state(node or node_state.NODE, name)


def is_running(name, node=None):
    return state(name, node) == RUNNING


def pid(name, node=None):
    return declared(node).get(name, {}).get("pid", 0)


def wait_while(condition):
    """Polls until the condition is false."""
    forget()
    while condition():
        time.sleep(min(0.5, max(0.02, node_state.imposed(0.5))))
        forget()


def change(name, wanted, waits=True):
    """Starts or stops a service, and returns whether that succeeded. With `waits`, a start blocks while a gate is shut."""
    stack = _graphless_stack()
    if stack is not None:
        return stack.change(name, wanted)
    watcher = look().watcher_of(node_state.NODE, name)
    if wanted == RUNNING and watcher is not None and node_state.is_systemd() and not is_running(watcher):
        # Requires= and After=: the watcher is started first, and waited for.
        if not change(watcher, RUNNING, waits):
            return False
    return _change_in_graph(name, wanted, waits)


def _change_in_graph(name, wanted, waits):
    before = None

    def work(graph):
        nonlocal before
        before = graph.state(node_state.NODE, name)
        if wanted != RUNNING:
            graph.stop_by_hand(node_state.NODE, name)
        elif before not in (RUNNING, WAITING):
            graph.start(node_state.NODE, name, by_hand=True)

    act(work)
    if wanted == RUNNING and waits:
        wait_while(lambda: state(name) == WAITING)
    forget()
    after = state(name)
    if before == RUNNING and after != RUNNING:
        node_state.effect("service stopped", name)
    elif before != RUNNING and after == RUNNING:
        node_state.effect("service started", name)
    as_wanted = after == RUNNING if wanted == RUNNING else after != RUNNING
    return as_wanted or (not waits and after == WAITING)

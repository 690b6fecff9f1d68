"""Lists, starts and stops the units of a systemd host, for systemctl and ps."""
import time

import hosts
import node_state
from hosts import FAILED, RUNNING, STOPPED, STOPPING


def stack_class():
    """Returns the subclass of hosts.Hosts for this cluster's stack."""
    if node_state.is_ceph():
        import ceph_cluster

        return ceph_cluster.Ceph
    import postgresql

    return postgresql.Databases


def declared(node=None):
    node = node or node_state.NODE
    found = stack_class().look()
    services = {name: dict(entry, manager="systemd") for name, entry in found.saved["units"][node].items()}
    since = found.node(node)["bootedAt"] or node_state.now() - hosts.UP_SECONDS
    for name in found.targets(node):
        state = RUNNING if found.is_active_target(node, name) else STOPPED
        services[name] = {"state": state, "since": since, "pid": 0, "manager": "systemd", "wants": found.wanted_by(node, name)}
    return services


def change(name, wanted):
    """Starts or stops a unit, and returns whether that succeeded. A target always succeeds, and does not wait for its services."""
    if name.endswith(".target"):
        return stack_class().act(lambda now: _change_target(now, name, wanted))
    if wanted == RUNNING:
        _wait_while_stopping(name)
        return stack_class().act(lambda now: _start(now, name))
    stack_class().act(lambda now: _begin_stop(now, name))
    _wait_while_stopping(name)
    return True


def _wait_while_stopping(name):
    while (entry := stack_class().look().unit(node_state.NODE, name))["state"] == STOPPING:
        time.sleep(min(0.5, max(0.005, entry["endsAt"] - node_state.now())))


def _change_target(now, target, wanted):
    for name in (now.activate if wanted == RUNNING else now.deactivate)(node_state.NODE, target):
        (_start if wanted == RUNNING else _begin_stop)(now, name)
    return True


def _start(now, name):
    before = now.unit(node_state.NODE, name)["state"]
    runs = now.start(node_state.NODE, name)
    if runs and before != RUNNING:
        node_state.effect("service started", name)
    return runs


def _begin_stop(now, name):
    if now.is_running(node_state.NODE, name):
        node_state.effect("service stopped", name)
    now.begin_stop(node_state.NODE, name)


def _edit(names, edit):
    stack_class().act(lambda now: [edit(entry) for name, entry in now.saved["units"][node_state.NODE].items() if name in names])


def reset_failed(names):
    """Clears the failure of these units, and their count of starts."""
    _edit(names, lambda entry: entry.update({"state": STOPPED if entry["state"] == FAILED else entry["state"], "starts": []}))


def set_enabled(names, enabled):
    _edit(names, lambda entry: entry.update({"disabled": not enabled}))


def processes():
    """Yields (unit, pid, user, command line) for each unit of this host that has a process."""
    now = stack_class().look()
    for name, entry in now.saved["units"][node_state.NODE].items():
        process = now.process(name)
        if process and entry["state"] in (RUNNING, STOPPING):
            yield (name, entry["pid"], *process)


def kill(units):
    """Treats every signal as TERM, after which systemd does not restart a unit."""
    for unit in units:
        stack_class().act(lambda now, unit=unit: now.end(node_state.NODE, unit, in_order=False))

"""Lists, starts and stops the units of a systemd host, for systemctl and ps."""
import time

import hosts
import node_state
from hosts import FAILED, RUNNING, STOPPED, STOPPING

# The prefix of the units that each target starts and stops.
TARGETS = {"ceph.target": "ceph-", "ceph-mon.target": "ceph-mon@", "ceph-mgr.target": "ceph-mgr@", "ceph-osd.target": "ceph-osd@"}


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
    if any(name.startswith("ceph-") for name in services):
        services.update({name: {"state": RUNNING, "since": since, "pid": 0, "manager": "systemd"} for name in TARGETS})
    return services


def change(name, wanted):
    """Starts or stops a unit, and returns whether that succeeded. A target always succeeds at once."""
    if name in TARGETS:
        return stack_class().act(lambda now: _change_all(now, TARGETS[name], wanted))
    if wanted == RUNNING:
        return stack_class().act(lambda now: _start(now, name))
    stack_class().act(lambda now: _begin_stop(now, name))
    while stack_class().look().unit(node_state.NODE, name)["state"] == STOPPING:
        time.sleep(0.02)
    return True


def _change_all(now, prefix, wanted):
    for name in [each for each in now.saved["units"][node_state.NODE] if each.startswith(prefix)]:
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


def reset_failed(names):
    """Allows failed units to start again."""
    def work(now):
        for name in names:
            entry = now.saved["units"][node_state.NODE].get(name)
            if entry is not None and entry["state"] == FAILED:
                entry.update({"state": STOPPED, "tries": 0})

    stack_class().act(work)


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

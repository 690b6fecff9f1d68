"""systemctl, version 252: status, is-active, is-enabled, show, the lists, start, stop, restart, reset-failed, enable, disable, reboot.

Copies the recorded outputs sysd-*: exit codes 0, 3 and 4, `is-active` with several units, `show -p`, the head of `status`.
Without --all, a pattern misses inactive units (recorded on hosts of Ceph). Even with it, it misses one that no target wants.
"""
import os
import sys
import time

import brokers
import inferred
import node_state
import services
from exits import fail

SHOWN = {
    services.RUNNING: ("active", "running"),
    services.WAITING: ("activating", "start-pre"),
    "stopping": ("deactivating", "stop-sigterm"),
    services.STOPPED: ("inactive", "dead"),
    services.FAILED: ("failed", "failed"),
}
DOT = {"active": "●", "activating": "●", "deactivating": "●", "inactive": "○", "failed": "×"}
BRANCH = "└─"
REFUSED = (
    "Failed to {0} {1}: Operation refused, unit {1} may be requested by dependency only (it is configured to refuse manual start/stop).\n"
    "See system logs and 'systemctl status {1}' for details.\n")
if "UTF-8" not in (os.environ.get("LC_ALL") or os.environ.get("LC_CTYPE") or os.environ.get("LANG") or "").upper().replace("UTF8", "UTF-8"):
    DOT, BRANCH = inferred.SYSTEMD_PLAIN_DOTS, inferred.SYSTEMD_PLAIN_BRANCH


def bare(unit):
    return unit[:-8] if unit.endswith(".service") else unit


def full(unit):
    return unit if unit.endswith(".target") else bare(unit) + ".service"


def resolve_units(units, everything):
    found = []
    for unit in units:
        if any(mark in unit for mark in "*?["):
            import fnmatch

            found += [name for name in loaded(everything) if fnmatch.fnmatchcase(full(name), unit) and name not in found]
        else:
            found.append(unit)
    return found


def loaded(everything):
    return [name for name, entry in services.declared().items() if entry["state"] != services.STOPPED or (everything and not entry.get("disabled"))]


def state_of(unit):
    if bare(unit) == brokers.NAME and services.state(brokers.NAME) == services.WAITING:
        # It waits in its main process, not in a check before it.
        return "activating", "start"
    if unit.endswith(".target") and services.is_running(unit):
        return "active", "active"
    return SHOWN.get(services.state(bare(unit)), ("inactive", "dead"))


def has_process(active):
    return active not in ("inactive", "failed")


def ago(seconds):
    seconds = max(0, int(seconds))
    if seconds < 60:
        return "%ds ago" % seconds
    if seconds < 3600:
        return "%dmin %ds ago" % divmod(seconds, 60)
    return "%dh %dmin ago" % (seconds // 3600, seconds % 3600 // 60)


def status(units):
    code = 0
    for number, unit in enumerate(units):
        name = bare(unit)
        entry = services.declared().get(name)
        if entry is None:
            sys.stderr.write("Unit %s.service could not be found.\n" % name)
            code = 4
            continue
        active, sub = state_of(name)
        since = entry["since"]
        said = "failed (Result: exit-code)" if active == "failed" else "%s (%s)" % (active, sub)
        if number:
            print()
        print("%s %s - %s" % (DOT[active], full(name), name))
        print("     Loaded: loaded (/lib/systemd/system/%s; enabled; preset: enabled)" % full(name))
        print("     Active: %s since %s; %s" % (said, time.strftime("%a %Y-%m-%d %H:%M:%S UTC", time.gmtime(since)), ago(node_state.now() - since)))
        if has_process(active):
            print("   Main PID: %d (%s)" % (entry["pid"], name[:15]))
            print("        CPU: 29ms")
            print("     CGroup: /system.slice/%s.service" % name)
            print("             %s%d /usr/bin/%s" % (BRANCH, entry["pid"], name))
        if active != "active":
            code = code or 3
    return code


def is_active(units, quiet):
    answers = [state_of(unit)[0] for unit in units]
    if answers and not quiet:
        print("\n".join(answers))
    return 0 if "active" in answers else 3


def show(units, properties, only_values):
    for number, unit in enumerate(units):
        if number:
            print()
        entry = services.declared().get(bare(unit))
        active, sub = state_of(unit)
        values = {
            "MainPID": str(entry["pid"]) if entry and has_process(active) else "0", "Result": "exit-code" if active == "failed" else "success",
            "Id": full(unit), "Wants": " ".join(map(full, (entry or {}).get("wants", []))),
            "Description": bare(unit), "LoadState": "loaded" if entry else "not-found", "ActiveState": active, "SubState": sub,
            "UnitFileState": file_state(entry) if entry else "",
        }
        # In systemd's own order, whatever the order of the question.
        for name, value in values.items():
            if name in properties or (not properties and (value or name != "Wants")):
                print(value if only_values else "%s=%s" % (name, value))
    return 0


def file_state(entry):
    return "disabled" if entry.get("disabled") else "enabled"


def is_enabled(units, quiet):
    entries = [services.declared().get(bare(unit)) for unit in units]
    if None in entries:
        return fail("Failed to get unit file state for %s: No such file or directory\n" % full(units[entries.index(None)]))
    if not quiet:
        print("\n".join(map(file_state, entries)))
    return 0 if "enabled" in map(file_state, entries) else 1


def list_unit_files(legend):
    names = {full(name) for name in services.declared()}
    if node_state.has_plain_hosts():
        # An instance has no file of its own.
        names = {name.partition("@")[0] + "@.service" if "@" in name else name for name in names}
    width = max(len(name) for name in names)
    if legend:
        print("%s STATE   PRESET" % "UNIT FILE".ljust(width))
    for name in sorted(names):
        print("%s enabled enabled" % name.ljust(width))
    if legend:
        print("\n%d unit files listed." % len(names))
    return 0


def list_units(options, asked):
    rows = []
    for name in sorted(loaded(options.everything), key=full):
        row = (full(name), "loaded", *state_of(name), name)
        is_of_type = not options.types or row[0].rpartition(".")[2] in options.types
        if is_of_type and (not options.states or set(row[1:4]) & set(options.states)) and (asked is None or name in asked):
            rows.append(row)
    widths = [max([len(row[i]) for row in rows] + [4]) for i in range(4)]
    is_plain = "--plain" in options.flags
    if options.legend:
        print(("" if is_plain else "  ") + " ".join(head.ljust(widths[i]) for i, head in enumerate(("UNIT", "LOAD", "ACTIVE", "SUB"))) + " DESCRIPTION")
    for row in rows:
        mark = "" if is_plain else DOT["active"] + " " if row[2] == "failed" else "  "
        print(mark + " ".join(row[i].ljust(widths[i]) for i in range(4)) + " " + row[4])
    return 0


def will_not_stop(name):
    fault = node_state.fault("service-will-not-stop")
    return fault is not None and fault.get("service") == name


def act(action, units, waits):
    code = 0
    for unit in units:
        name = bare(unit)
        if name not in services.declared():
            return fail("Failed to %s %s: Unit %s not found.\n" % (action, full(name), full(name)), 5)
        if action != "start" and will_not_stop(name):
            return fail(REFUSED.format(action, full(name)), 4)
        if action in ("stop", "restart") and services.state(name) != services.STOPPED:
            services.change(name, services.STOPPED)
        if action in ("start", "restart") and not services.change(name, services.RUNNING, waits):
            sys.stderr.write("Job for %s.service failed because the control process exited with error code.\n" % name)
            sys.stderr.write('See "systemctl status %s.service" and "journalctl -xeu %s.service" for details.\n' % (name, name))
            code = 1
    return code


class Options:
    def __init__(self, arguments):
        self.words, self.flags, self.properties, self.types, self.states = [], [], [], [], []
        lists = {"-p": self.properties, "--property": self.properties, "-t": self.types, "--type": self.types, "--state": self.states, "-n": [], "-o": []}
        remaining = iter(arguments)
        for argument in remaining:
            name, _, value = argument.partition("=") if argument.startswith("--") else (argument[:2], "", argument[2:])
            if name in lists:
                lists[name] += (value or next(remaining, "")).split(",")
            else:
                (self.flags if argument.startswith("-") else self.words).append(argument)
        if "--failed" in self.flags:
            self.states.append("failed")
        self.legend = not self.has("--no-legend", "--legend=false")
        self.everything = self.has("--all", "-a") or bool(self.states)

    def has(self, *flags):
        return any(flag in self.flags for flag in flags)


def main(program, arguments):
    options = Options(arguments)
    if options.has("--version"):
        print("systemd 252 (252.39-1~deb12u2)")
        return 0
    action, *named = options.words or ["list-units"]
    units = resolve_units(named, options.everything)
    if action in ("reset-failed", "enable", "disable") and node_state.has_plain_hosts():
        return change_settings(action, [bare(unit) for unit in units] if named else list(services.declared()), options)
    if action in ("start", "stop", "restart"):
        return act(action, units, not options.has("--no-block"))
    if action == "reboot":
        import shutdown

        return shutdown.schedule(0, True)
    queries = {
        "is-active": lambda: is_active(units, options.has("--quiet", "-q")),
        "is-enabled": lambda: is_enabled(units, options.has("--quiet", "-q")),
        "is-failed": lambda: is_failed(units),
        "is-system-running": is_system_running,
        "status": lambda: status(units),
        "show": lambda: show(units, options.properties, options.has("--value")),
        "list-unit-files": lambda: list_unit_files(options.legend),
        "list-jobs": list_jobs,
        "list-units": lambda: list_units(options, [bare(unit) for unit in units] if named else None),
    }
    return queries[action]() if action in queries else fail("systemctl: %s: refused on a pretended node\n" % action)


def change_settings(action, names, options):
    import host_units

    if action == "reset-failed":
        host_units.reset_failed(names)
        return 0
    if not options.words[1:]:
        return fail("Too few arguments.\n")
    host_units.set_enabled(names, action == "enable")
    return act("start" if action == "enable" else "stop", names, True) if options.has("--now") else 0


def is_system_running():
    """The SSH server of a plain host answers before its units have started."""
    state = "running"
    if node_state.power().get("goingDownAt") is not None and node_state.power().get("stopsAt", 0) <= node_state.now():
        state = "stopping"
    elif node_state.has_plain_hosts() and any("startsAt" in entry for entry in services.declared().values()):
        state = "starting"
    elif any(entry["state"] == services.FAILED for entry in services.declared().values()):
        state = "degraded"
    print(state)
    return 0 if state == "running" else 1


def list_jobs() -> int:
    for number, (name, entry) in enumerate(services.declared().items(), 100):
        if "startsAt" in entry:
            print("%d %s start running" % (number, full(name)))
    return 0


def is_failed(units):
    answers = [state_of(unit)[0] for unit in units]
    print("\n".join(answers))
    return 0 if "failed" in answers else 1

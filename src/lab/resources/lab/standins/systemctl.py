"""systemctl, version 252: status, is-active, show, list-unit-files, start, stop, restart, reset-failed.

Copies the recorded outputs sysd-*: exit codes 0, 3 and 4, `is-active` with several units, `show -p`, the head of `status`.
A pattern matches only loaded units, so it misses inactive ones (recorded on hosts of Ceph).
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


def resolve_units(units):
    found = []
    for unit in units:
        if any(mark in unit for mark in "*?["):
            import fnmatch

            found += [name for name in services.declared() if fnmatch.fnmatchcase(full(name), unit) and state_of(name)[0] != "inactive"]
        else:
            found.append(unit)
    return found


def state_of(unit):
    if bare(unit) == brokers.NAME and services.state(brokers.NAME) == services.WAITING:
        # It waits in its main process, not in a check before it.
        return "activating", "start"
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


def show(units, properties):
    for number, unit in enumerate(units):
        if number:
            print()
        entry = services.declared().get(bare(unit))
        active, sub = state_of(unit)
        values = {
            "MainPID": str(entry["pid"]) if entry and has_process(active) else "0", "Result": "exit-code" if active == "failed" else "success",
            "Id": full(unit), "Description": bare(unit), "LoadState": "loaded" if entry else "not-found", "ActiveState": active, "SubState": sub,
            "UnitFileState": "enabled" if entry else "",
        }
        # In systemd's own order, whatever the order of the question.
        for name, value in values.items():
            if not properties or name in properties:
                print("%s=%s" % (name, value))
    return 0


def list_unit_files(legend):
    names = sorted(full(name) for name in services.declared())
    width = max(len(name) for name in names)
    if legend:
        print("%s STATE   PRESET" % "UNIT FILE".ljust(width))
    for name in names:
        print("%s enabled enabled" % name.ljust(width))
    if legend:
        print("\n%d unit files listed." % len(names))
    return 0


def list_units(legend, everything, asked):
    rows = []
    for name in sorted(services.declared()):
        active, sub = state_of(name)
        if (everything or active != "inactive") and (asked is None or name in asked):
            rows.append((full(name), "loaded", active, sub, name))
    widths = [max([len(row[i]) for row in rows] + [4]) for i in range(4)]
    if legend:
        print("  " + " ".join(head.ljust(widths[i]) for i, head in enumerate(("UNIT", "LOAD", "ACTIVE", "SUB"))) + " DESCRIPTION")
    for row in rows:
        mark = DOT["active"] if row[2] == "failed" else " "
        print(mark + " " + " ".join(row[i].ljust(widths[i]) for i in range(4)) + " " + row[4])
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


def main(program, arguments):
    properties = []
    words = []
    legend = True
    everything = False
    remaining = iter(arguments)
    for argument in remaining:
        if argument in ("-p", "--property"):
            properties += next(remaining).split(",")
        elif argument.startswith("--property="):
            properties += argument[11:].split(",")
        elif argument.startswith("-p") and not argument.startswith("--"):
            properties += argument[2:].split(",")
        elif argument == "--no-legend" or argument == "--legend=false":
            legend = False
        elif argument in ("--all", "-a"):
            everything = True
        elif argument in ("-t", "-n", "-o"):
            next(remaining, None)
        elif argument == "--version":
            print("systemd 252 (252.39-1~deb12u2)")
            return 0
        elif not argument.startswith("-"):
            words.append(argument)
    return run_action(words, properties, legend, everything, arguments)


def run_action(words, properties, legend, everything, arguments):
    action, units = (words[0], words[1:]) if words else ("list-units", [])
    units = resolve_units(units)
    if action == "is-active":
        return is_active(units, "--quiet" in arguments or "-q" in arguments)
    if action == "reset-failed" and node_state.has_plain_hosts():
        import host_units

        host_units.reset_failed([bare(unit) for unit in units])
        return 0
    if action == "is-failed":
        return is_failed(units)
    if action == "status":
        return status(units)
    if action == "show":
        return show(units, properties)
    if action == "list-unit-files":
        return list_unit_files(legend)
    if action == "list-units":
        return list_units(legend, everything, [bare(unit) for unit in units] if words[1:] else None)
    if action == "is-system-running":
        print("running")
        return 0
    if action in ("start", "stop", "restart"):
        return act(action, units, "--no-block" not in arguments)
    return fail("systemctl: %s: refused on a pretended node\n" % action)


def is_failed(units):
    answers = [state_of(unit)[0] for unit in units]
    print("\n".join(answers))
    return 0 if "failed" in answers else 1

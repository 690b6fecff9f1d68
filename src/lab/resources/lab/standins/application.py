"""collectorctl and its like: status, stop, start of an application that no cluster monitor manages (reference vxvm.md 1.1).

While it runs, it has the raw device of its "volume" and its "files" open. Stopping takes a while, and goes on after the caller has gone.
"""
import cvm_changes
import node_state
import vx_programs
from exits import fail


def named(program):
    return next((each for each in node_state.cluster().get("applications", []) if each["control"] == program), None)


def main(program, arguments):
    application = named(program)
    action = arguments[0] if len(arguments) == 1 else ""
    if application is None or action not in ("status", "stop", "start"):
        return fail("usage: %s {status|stop|start}\n" % program, 2)
    name = application["name"]
    state = vx_programs.here().saved["applications"][name][node_state.NODE]["state"]
    if action == "status":
        print("%s is %s" % (name, {"running": "running", "stopping": "stopping"}.get(state, "not running")))
        return 1 if state == "stopped" else 0
    if action == "stop":
        if state == "running":
            vx_programs.act(lambda now: now.saved["applications"][name].update({node_state.NODE: {"state": "stopping", "at": now.in_a_while(application["stopSeconds"])}}))
        vx_programs.wait_while(lambda now: now.saved["applications"][name][node_state.NODE]["state"] != "stopped")
        return 0
    missing = None if state != "stopped" else vx_programs.act(lambda now: start(now, application))
    return 0 if missing is None else fail("%s: cannot open %s\n" % (name, missing))


def start(now: cvm_changes.Changes, application: dict) -> "str | None":
    """Returns what it cannot open and why, or None."""
    if "volume" in application and not now.is_accessible(node_state.NODE, application["volume"]):
        return "/dev/vx/rdsk/%s: No such device or address" % application["volume"]
    for file in application.get("files", []):
        if not now.is_mounted(node_state.NODE, [file]):
            return "%s: No such file or directory" % file
    now.add_application(node_state.NODE, application)
    now.saved["applications"][application["name"]][node_state.NODE] = {"state": "running", "at": None}
    now.tell("application started", application["name"], node_state.NODE)
    return None

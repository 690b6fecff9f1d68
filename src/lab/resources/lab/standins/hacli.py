"""The clients of VCS's engine but for hagrp and hares: hastatus, hatype, hasys, haclus, hastop, hastart (reference vxvm.md 2.9).

Only one fact is known about the prompt of hastop: it hangs a session without a terminal. So this one waits for an answer
on standard input, and ignores the end of input.
"""
import sys
import time

import cvm
import inferred_vxvm
import node_state
import vcs
import vcs_resources
import vx_programs
from exits import fail

ROW = "%-12s %-21s %-10s %s"
PROMPTING = {"PromptClusStop": ("-all",), "PromptLocal": ("-local",), "PromptAlways": ("-all", "-local", "-sys")}


def engine():
    """Returns the cluster as this node's VCS engine sees it; None if the engine does not run."""
    found = vcs.Vcs(vx_programs.here().saved)
    if found.engine(node_state.NODE) not in (cvm.RUNNING, cvm.LEAVING):
        sys.stderr.write(inferred_vxvm.VCS_AWAY)
        return None
    return found


def print_table(kind, rows):
    """The display of objects' attributes; `rows` are (object, attribute, system, value)."""
    print(ROW % ("#" + kind, "Attribute", "System", "Value"))
    for row in rows:
        print((ROW % row).rstrip())


def print_display(kind, rows):
    """Like print_table. Where an object has several rows, VCS prints a lone # before the next object."""
    print_table(kind, [])
    has_blocks = len(rows) > len({row[0] for row in rows})
    for index, row in enumerate(rows):
        if has_blocks and index and rows[index - 1][0] != row[0]:
            print("#")
        print((ROW % row).rstrip())


def pairs(association: dict[str, int]) -> str:
    return " ".join("%s %d" % each for each in association.items())


def options(arguments, *known):
    """Splits arguments into (words, {option: values}). An option takes all values up to the next option."""
    words, found = [], {}
    current = None
    for argument in arguments:
        if argument.startswith("-"):
            current = argument if argument in known else None
            found.setdefault(argument, [])
        elif current is not None:
            found[current].append(argument)
        else:
            words.append(argument)
    return words, found


# hastatus


def hastatus(arguments):
    if not arguments or not "-summary".startswith(arguments[0]) or len(arguments[0]) < 4:
        return fail("VCS ERROR V-16-1-10000 hastatus %s: not pretended here\n" % " ".join(arguments))
    found = engine()
    if found is None:
        return 1
    print("\n-- SYSTEM STATE\n-- %-20s %-20s %-20s\n" % ("System", "State", "Frozen"))
    for node in node_state.nodes():
        print("A  %-20s %-20s %-20d" % (node, found.engine(node), found.is_frozen(node)))
    print("\n-- GROUP STATE\n-- %-15s %-20s %-10s %-15s %-15s\n" % ("Group", "System", "Probed", "AutoDisabled", "State"))
    for group in cvm.groups():
        for node in cvm.systems_of(group["name"], node_state.nodes()):
            print("B  %-15s %-20s %-10s %-15s %-15s" % (group["name"], node, "Y" if found.engine(node) == cvm.RUNNING else "N", "Y" if found.is_auto_disabled(group["name"], node) else "N", found.group_state(group["name"], node)))
    _section(inferred_vxvm.HASTATUS_FROZEN, ["C  %s" % name for name in found.saved["frozen"]])
    print_resource_sections(found)
    return 0


def print_resource_sections(found):
    failed, offlining, onlining = [], [], []
    for group in cvm.groups():
        for each in group["resources"]:
            for node in node_state.nodes():
                place = "%-15s %-20s %-20s %-20s" % (group["name"], each["type"], each["name"], node)
                if "FAULTED" in found.resource(each["name"], node)["flags"]:
                    failed.append("D  " + place)
                waits = internal_state(found, each["name"], node)
                if waits.startswith("W_OFFLINE"):
                    offlining.append("F  %s %s" % (place, waits))
                elif waits.startswith("W_ONLINE"):
                    onlining.append("E  %s %s" % (place, waits))
    _section(inferred_vxvm.HASTATUS_FAILED, failed)
    _section(inferred_vxvm.HASTATUS_ONLINING, onlining)
    _section(inferred_vxvm.HASTATUS_OFFLINING, offlining)


def _section(head, lines):
    if lines:
        print("\n" + head)
        print("\n".join(lines))


def internal_state(found, name, node):
    """Returns the pending operation on a resource, in the short form of hastatus."""
    for each in found.saved["operations"]:
        if each["node"] == node and each["doing"] == name and not each["stuck"]:
            return "W_" + each["kind"].upper()
    return "NOT_WAITING"


def print_value(rows, attribute, systems):
    for name, known, system, value in rows:
        if known == attribute and (not systems or system in systems or system == "global"):
            print(value)
            return 0
    return fail("VCS WARNING V-16-1-10131 Attribute %s does not exist\n" % attribute)


# hatype, hasys and haclus


def hatype(found: vcs.Vcs, arguments: list[str]) -> int:
    if arguments != ["-display", "-attribute", "Operations"]:
        return fail("VCS ERROR V-16-1-10000 hatype %s: not pretended here\n" % " ".join(arguments))
    print(inferred_vxvm.HATYPE_ROW % ("#Type", "Attribute", "Value"))
    for kind in sorted({each["type"] for group in cvm.groups() for each in group["resources"]} | set(inferred_vxvm.VCS_OPERATIONS)):
        print(inferred_vxvm.HATYPE_ROW % (kind, "Operations", vcs_resources.operations(kind)))
    return 0


def hasys(found, arguments):
    words, given = options(arguments[1:], "-attribute", "-sys")
    verb = arguments[0] if arguments else ""
    unknown = [word for word in words[:1 if verb == "-value" else None] if word not in node_state.nodes()]
    if unknown:
        return fail(inferred_vxvm.VCS_NO_SYSTEM % unknown[0])
    return hasys_verb(found, arguments, verb, words, given)


def hasys_verb(found, arguments, verb, words, given):
    wanted = words or node_state.nodes()
    if verb == "-list":
        print("\n".join(node_state.nodes()))
        return 0
    if verb == "-state":
        if len(words) == 1:
            print(found.engine(words[0]))
            return 0
        print_table("System", [(node, "SysState", "", found.engine(node)) for node in wanted])
        return 0
    if verb == "-display":
        rows = [row for node in wanted for row in system_rows(found, node)]
        print(inferred_vxvm.HASYS_ROW % ("#System", "Attribute", "Value"))
        for node, attribute, _, value in rows:
            if not given.get("-attribute") or attribute in given["-attribute"]:
                print((inferred_vxvm.HASYS_ROW % (node, attribute, value)).rstrip())
        return 0
    if verb == "-value" and len(words) == 2:
        return print_value(system_rows(found, words[0]), words[1], [])
    if verb == "-nodeid":
        print_table("System", [(node, "NodeId", "", str(cvm.llt_id(node))) for node in wanted])
        return 0
    return fail("VCS ERROR V-16-1-10000 hasys %s: not pretended here\n" % " ".join(arguments))


def system_rows(found, node):
    busy = sum(1 for each in found.saved["operations"] if each["node"] == node)
    values = {
        "AgentsStopped": "0", "AvailableCapacity": "100", "Capacity": "100", "CurrentLimits": pairs(found.current_limits(node)), "EngineRestarted": "0", "EngineVersion": "7.4.20.0", "Frozen": "%d" % found.is_frozen(node),
        "GUIIPAddr": "", "Limits": pairs(found.limits(node)), "LLTNodeId": str(cvm.llt_id(node)), "NodeId": str(cvm.llt_id(node)), "NoAutoDisable": "0", "OnGrpCnt": str(len(found.groups_online(node))),
        "ShutdownTimeout": "600", "SysName": node, "SysState": found.engine(node), "SystemLocation": "", "TFrozen": "0", "TRSE": "0", "UpDownState": "Up" if found.is_up(node) else "Down",
        "UserInt": "0", "VCSFeatures": "NONE", "WaitingOperations": str(busy),
    }
    return [(node, name, "", value) for name, value in values.items()]


def haclus(found, arguments):
    values = {
        "Administrators": "admin", "ClusState": "RUNNING", "ClusterName": node_state.cluster()["name"], "CounterInterval": "5", "EngineShutdown": found.saved["engineShutdown"],
        "GlobalCounter": str(int(node_state.now()) % 1000000), "ReadOnly": "1", "UseFence": "SCSI3", "VCSMode": "7",
    }
    rows = [("", name, "", value) for name, value in values.items()]
    if arguments[:1] == ["-value"] and len(arguments) == 2:
        return print_value(rows, arguments[1], [])
    if arguments == ["-list"]:
        print(values["ClusterName"])
        return 0
    if arguments[:1] == ["-state"]:
        print("RUNNING")
        return 0
    if arguments[:1] == ["-display"]:
        print("%-21s %s" % ("#Attribute", "Value"))
        for name, value in values.items():
            print(("%-21s %s" % (name, value)).rstrip())
        return 0
    return fail("VCS ERROR V-16-1-10000 haclus %s: not pretended here\n" % " ".join(arguments))


# The engine


def hastart(arguments):
    if vx_programs.here().engine(node_state.NODE) in (cvm.RUNNING, cvm.LEAVING):
        return fail("VCS ERROR V-16-1-11033 GAB open failed. Had already running?\n")
    vx_programs.act(lambda now: now.node(node_state.NODE).update({"engineStartsAt": now.in_a_while(vcs.ENGINE_START_SECONDS)}))
    return 0


def hastop(arguments):
    found = engine()
    if found is None:
        return 1
    where = next((word for word in ("-local", "-all", "-sys") if word in arguments), None)
    if where is None:
        return fail("VCS ERROR V-16-1-10000 hastop %s: usage: hastop -local [-force | -evacuate | -noautodisable]\n" % " ".join(arguments))
    force = "-force" in arguments
    nodes = {"-local": [node_state.NODE], "-all": node_state.nodes()}.get(where) or arguments[arguments.index("-sys") + 1:][:1]
    if any(node not in node_state.nodes() for node in nodes) or not nodes:
        return fail(inferred_vxvm.VCS_NO_SYSTEM % " ".join(nodes))
    if not force and not (where == "-local" and "-evacuate" in arguments and "-noautodisable" in arguments):
        value = found.saved["engineShutdown"]
        if value == "Disable" or (value == "DisableClusStop" and where == "-all"):
            return fail(inferred_vxvm.VCS_STOP_DISABLED % value)
        if where in PROMPTING.get(value, ()) and not agreed():
            return 0
    if not force:
        waiting = next((each for each in (found.waiting_for_administrator(group["name"]) for group in cvm.groups()) if each is not None), None)
        if waiting is not None:
            return fail(inferred_vxvm.VCS_STOP_ADMIN_WAIT % waiting)
    return stop_engines(nodes, force, "-evacuate" in arguments, "-noautodisable" in arguments)


def stop_engines(nodes, force, evacuate, stays_enabled):
    def stop(now):
        for node in nodes:
            if now.engine(node) == cvm.RUNNING:
                now.stop_engine(node, force, evacuate)
                if stays_enabled and not force:
                    now.auto_enable([each["name"] for each in cvm.groups()], node)

    vx_programs.act(stop)
    return 0


def agreed():
    """Waits for an answer as if there were a terminal."""
    sys.stdout.write(inferred_vxvm.VCS_STOP_PROMPT)
    sys.stdout.flush()
    while True:
        line = sys.stdin.readline()
        if not line:
            time.sleep(0.5)
        elif line.strip():
            return line.strip().lower().startswith("y")


def main(program, arguments):
    queries = {"hatype": hatype, "hasys": hasys, "haclus": haclus}
    if program in queries:
        found = engine()
        return 1 if found is None else queries[program](found, arguments)
    return {"hastatus": hastatus, "hastart": hastart, "hastop": hastop}[program](arguments)

"""hagrp: the groups of VCS (reference vxvm.md 2.9 and 3).

-offline, -online and -switch only begin it and return at once. A frozen group is left as it is without a word.
"""
import time

import cvm
import group_links
import hacli
import inferred_vxvm
import node_state
import vcs
import vx_programs
from exits import fail


def main(program, arguments):
    verb = arguments[0] if arguments else ""
    words, given = hacli.options(arguments[1:], "-sys", "-attribute", "-to", "-time")
    found = hacli.engine()
    if found is None:
        return 1
    names = [each["name"] for each in cvm.groups()]
    many = verb in ("-state", "-display", "-dep", "-list")
    unknown = [word for word in (words if many else words[:1]) if word not in names and "=" not in word]
    if unknown:
        return fail(inferred_vxvm.VCS_NO_GROUP % unknown[0])
    systems = given.get("-sys", [])
    wrong = [each for each in systems + given.get("-to", []) if each not in node_state.nodes()]
    if wrong:
        return fail(inferred_vxvm.VCS_NO_SYSTEM % wrong[0])
    if verb in READING:
        return READING[verb](found, words, given, systems or node_state.nodes())
    if verb in ACTING and words:
        return ACTING[verb](found, words, given, systems)
    return fail("VCS ERROR V-16-1-10000 hagrp %s: not pretended here\n" % " ".join(arguments))


def state(found, words, given, systems):
    if len(words) == 1 and len(systems) == 1 and inferred_vxvm.VCS_BARE_STATE:
        if not cvm.systems_of(words[0], systems):
            return fail(inferred_vxvm.VCS_NOT_IN_SYSTEM_LIST % (systems[0], words[0]))
        print(found.group_state(words[0], systems[0]))
        return 0
    names = words or [each["name"] for each in cvm.groups()]
    hacli.print_table("Group", [(name, "State", node, "|%s|" % found.group_state(name, node)) for name in names for node in cvm.systems_of(name, systems)])
    return 0


def listing(found, words, given, systems):
    conditions = [word.partition("=") for word in words]
    for each in cvm.groups():
        values = {"Parallel": "1" if each["parallel"] else "0"}
        if all(values.get(key, value) == value for key, _, value in conditions):
            for node in cvm.systems_of(each["name"], systems):
                print("%-23s %s" % (each["name"], node))
    return 0


def display(found, words, given, systems):
    names = words or [each["name"] for each in cvm.groups()]
    wanted = given.get("-attribute")
    hacli.print_display("Group", [row for name in names for row in rows(found, name, systems) if not wanted or row[1] in wanted])
    return 0


def rows(found, name, systems):
    group = cvm.group(name)
    frozen = found.saved["frozen"].get(name)
    nodes = cvm.system_list(name)
    values = [
        ("AutoFailOver", "0" if group["parallel"] else "1"), ("AutoStart", "1" if group["autoStart"] else "0"), ("AutoStartList", " ".join(nodes if group["autoStart"] else [])),
        ("FailOverPolicy", "Priority"), ("FaultPropagation", "1"), ("Frozen", "1" if frozen == "persistent" else "0"), ("ManageFaults", "ALL"),
        ("Parallel", "1" if group["parallel"] else "0"), ("Prerequisites", hacli.pairs(group.get("prerequisites", {}))), ("SystemList", hacli.pairs(nodes)),
        ("TFrozen", "1" if frozen == "temporary" else "0"),
    ]
    found_rows = [(name, attribute, "global", value) for attribute, value in values]
    for node in cvm.systems_of(name, systems):
        found_rows += [
            (name, "AutoDisabled", node, "%d" % found.is_auto_disabled(name, node)), (name, "Enabled", node, "%d" % found.is_enabled(name, node)),
            (name, "IntentOnline", node, "1" if found.is_online(name, node) else "0"), (name, "Probed", node, "1"),
            (name, "State", node, "|%s|" % found.group_state(name, node)),
        ]
    return found_rows


def value(found, words, given, systems):
    if len(words) < 2:
        return fail("VCS ERROR V-16-1-10000 usage: hagrp -value group attribute [system]\n")
    wanted = words[2:] or given.get("-sys") or node_state.nodes()[:1]
    return hacli.print_value(rows(found, words[0], node_state.nodes()), words[1], wanted)


def dependencies(found, words, given, systems):
    print("%-12s %-12s %s" % ("#Parent", "Child", "Relationship"))
    for link in group_links.links():
        if not words or link.parent in words or link.child in words:
            print("%-12s %-12s %s" % (link.parent, link.child, link.relationship))
    return 0


def resources(found, words, given, systems):
    for each in cvm.group(words[0])["resources"] if words else []:
        print(each["name"])
    return 0 if words else 1


def wait(found, words, given, systems):
    """Waits until an attribute has a value. The timeout is in real seconds."""
    if len(words) != 3:
        return fail("VCS ERROR V-16-1-10000 usage: hagrp -wait group attribute value [-sys system] [-time timeout]\n")
    limit = float(given["-time"][0]) if given.get("-time") else None
    began = node_state.now()
    while True:
        seen = [each[3].strip("|") for each in rows(found, words[0], systems) if each[1] == words[1] and (each[2] in systems or each[2] == "global")]
        if not seen:
            return fail("VCS WARNING V-16-1-10131 Attribute %s does not exist\n" % words[1])
        if all(each == words[2] for each in seen):
            return 0
        if limit is not None and node_state.now() - began >= limit:
            return fail(inferred_vxvm.VCS_WAIT_OVER)
        time.sleep(min(0.2, max(0.01, node_state.imposed(0.2))))
        found = vcs.Vcs(vx_programs.here().saved)


def answer(refusal):
    return 0 if refusal is None else fail(refusal)


def targets(found, words, given, systems, online):
    """Returns the systems that -sys or -any selects."""
    if systems or "-any" not in given:
        return systems
    if online:
        best = found.best_target(words[0])
        return [] if best is None else [best]
    return [node for node in node_state.nodes() if found.is_anything_online(words[0], node)]


def usage():
    return fail("VCS ERROR V-16-1-10000 a system is missing: -sys system or -any\n")


def offline(found, words, given, systems):
    nodes = targets(found, words, given, systems, False)
    if not nodes and "-any" not in given:
        return usage()
    if words[0] in found.saved["frozen"]:
        return inferred_vxvm.VCS_FROZEN_CODE
    for node in nodes:
        refusal = vx_programs.act(lambda now, node=node: now.offline(words[0], node, "-propagate" in given))
        if refusal is not None:
            return fail(refusal)
    return 0


def online(found, words, given, systems):
    nodes = targets(found, words, given, systems, True)
    if not nodes:
        return usage()
    if words[0] in found.saved["frozen"]:
        return inferred_vxvm.VCS_FROZEN_CODE
    return answer(vx_programs.act(lambda now: now.online(words[0], nodes[0])))


def switch(found, words, given, systems):
    to = targets(found, words, given, given.get("-to"), True)
    if not to:
        return usage()
    if words[0] in found.saved["frozen"]:
        return inferred_vxvm.VCS_FROZEN_CODE
    return answer(vx_programs.act(lambda now: now.switch(words[0], to[0])))


def freeze(found, words, given, systems):
    vx_programs.act(lambda now: now.saved["frozen"].update({words[0]: "persistent" if "-persistent" in given else "temporary"}))
    return 0


def unfreeze(found, words, given, systems):
    how = "persistent" if "-persistent" in given else "temporary"
    if found.saved["frozen"].get(words[0]) != how:
        return fail("VCS WARNING V-16-1-40202 Group is not %s frozen\n" % ("persistently" if how == "persistent" else "temporarily"))
    vx_programs.act(lambda now: now.saved["frozen"].pop(words[0], None))
    return 0


def flush(found, words, given, systems):
    return answer(vx_programs.act(lambda now: now.flush(words[0], systems[0]))) if systems else usage()


def clear(found, words, given, systems):
    names = [each["name"] for each in cvm.group(words[0])["resources"]]
    vx_programs.act(lambda now: now.clear(names, systems or node_state.nodes()))
    return 0


def clear_admin_wait(found, words, given, systems):
    if not systems:
        return usage()
    vx_programs.act(lambda now: now.clear_admin_wait(words[0], systems[0], "-fault" in given))
    return 0


def auto_enable(found: vcs.Vcs, words: list[str], given: dict, systems: list[str]) -> int:
    return answer(vx_programs.act(lambda now: now.auto_enable(words[:1], systems[0]))) if systems else usage()


READING = {"-state": state, "-list": listing, "-display": display, "-value": value, "-dep": dependencies, "-resources": resources, "-wait": wait}
ACTING = {
    "-offline": offline, "-online": online, "-switch": switch, "-freeze": freeze, "-unfreeze": unfreeze, "-flush": flush, "-clear": clear, "-clearadminwait": clear_admin_wait,
    "-autoenable": auto_enable,
}

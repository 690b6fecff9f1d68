"""hares: the resources of VCS (reference vxvm.md 2.9 and 3). -offline and -online only begin it and return at once."""
import cvm
import hacli
import inferred_vxvm
import node_state
import vcs
import vcs_resources
import vx_programs
from exits import fail

# Other types, such as Oracle and CSSD, do not name their processes.
PROGRAM_ATTRIBUTES = {"Application": "MonitorProcesses", "Process": "PathName", "ProcessOnOnly": "PathName"}


def main(program, arguments):
    found = hacli.engine()
    if found is None:
        return 1
    words, given = hacli.options(arguments[1:], "-sys", "-attribute")
    verb = arguments[0] if arguments else ""
    names = [each["name"] for group in cvm.groups() for each in group["resources"]]
    unknown = [word for word in words[:1 if verb in ("-value", "-clear") else None] if word not in names and "=" not in word]
    if unknown:
        return fail(inferred_vxvm.VCS_NO_RESOURCE % unknown[0])
    systems = given.get("-sys") or node_state.nodes()
    wrong = [each for each in systems if each not in node_state.nodes()]
    if wrong:
        return fail(inferred_vxvm.VCS_NO_SYSTEM % wrong[0])
    return hares_verb(found, arguments, verb, words, given, names, systems)


def hares_verb(found, arguments, verb, words, given, names, systems):
    wanted = words or names
    if verb == "-list":
        return list_resources(words, names, systems)
    if verb == "-state":
        if len(words) == 1 and len(systems) == 1 and inferred_vxvm.VCS_BARE_STATE:
            print(found.resource_state(words[0], systems[0]))
            return 0
        hacli.print_table("Resource", [(name, "State", node, found.resource_state(name, node)) for name in wanted for node in resource_systems(name, systems)])
        return 0
    if verb == "-display":
        rows = [row for name in wanted for row in resource_rows(found, name, systems)]
        hacli.print_display("Resource", [row for row in rows if not given.get("-attribute") or row[1] in given["-attribute"]])
        return 0
    if verb == "-value" and len(words) >= 2:
        return hacli.print_value(resource_rows(found, words[0], systems), words[1], words[2:] or given.get("-sys") or [])
    if verb == "-dep":
        return print_dependencies(words)
    if verb in ("-offline", "-online") and len(words) == 1 and len(given.get("-sys", [])) == 1:
        refusal = vx_programs.act(lambda now: (now.offline_resource if verb == "-offline" else now.online_resource)(words[0], systems[0]))
        return 0 if refusal is None else fail(refusal)
    if verb == "-clear" and len(words) == 1:
        vx_programs.act(lambda now: now.clear(words, systems))
        return 0
    return fail("VCS ERROR V-16-1-10000 hares %s: not pretended here\n" % " ".join(arguments))


def resource_systems(name: str, among: list[str]) -> list[str]:
    return cvm.systems_of(cvm.resource(name)[0]["name"], among)


def list_resources(words, names, systems):
    conditions = [word.partition("=") for word in words]
    for name in names:
        if all(key != "Group" or cvm.resource(name)[0]["name"] == value for key, _, value in conditions):
            for node in resource_systems(name, systems):
                print("%-23s %s" % (name, node))
    return 0


def print_dependencies(words):
    links = [(group["name"], each["name"], child) for group in cvm.groups() for each in group["resources"] for child in each["requires"]]
    rows = [link for link in links if not words or link[1] in words or link[2] in words]
    if not rows:
        return fail(inferred_vxvm.VCS_NO_RESOURCE_LINKS)
    for row in [("#Group", "Parent", "Child")] + rows:
        print("%-12s %-20s %s" % row)
    return 0


def waits_for(found: vcs.Vcs, name: str, node: str) -> str:
    """The attribute IState."""
    state = hacli.internal_state(found, name, node)
    asked = found.operation(cvm.resource(name)[0]["name"], node, name)
    return inferred_vxvm.VCS_ISTATES["W_CHILDREN" if asked is not None and name in asked["todo"] else state]


def resource_rows(found, name, systems):
    group, resource = cvm.resource(name)
    deports = any(fault["parameters"]["resource"] == name for _, fault in found.anywhere("deport-on-offline"))
    rows = [
        (name, "Group", "global", group["name"]), (name, "Type", "global", resource["type"]), (name, "AutoStart", "global", "%d" % vcs_resources.has_auto_start(resource)),
        (name, "Critical", "global", "0" if group["name"] == "cvm" else "1"), (name, "Enabled", "global", "%d" % vcs_resources.is_enabled(resource)),
        (name, "OfflineTimeout", "global", str(inferred_vxvm.OFFLINE_TIMEOUT_SECONDS)),
    ]
    if "mountPoint" in resource:
        rows += [(name, "MountPoint", "global", resource["mountPoint"]), (name, "BlockDevice", "global", resource.get("bindOf") or "/dev/vx/dsk/" + resource["volume"])]
    elif resource["type"] == "CVMVolDg":
        volumes = " ".join(each["name"] for each in cvm.disk_group(resource["diskGroup"])["volumes"])
        rows += [
            (name, "CVMDiskGroup", "global", resource["diskGroup"]), (name, "CVMVolume", "global", volumes), (name, "CVMActivation", "global", "sw"),
            (name, "CVMDeportOnOffline", "global", "1" if deports else "0"),
        ]
    elif resource["type"] == "Share":
        rows.append((name, "PathName", "global", resource["exports"]))
    elif resource["type"] in PROGRAM_ATTRIBUTES and "process" in resource:
        rows.append((name, PROGRAM_ATTRIBUTES[resource["type"]], "global", "/opt/%s/bin/%s" % (group["name"], resource["process"]["command"])))
    elif resource["type"] == "CVMCluster":
        rows += [(name, "CVMClustName", "global", node_state.cluster()["name"]), (name, "CVMTransport", "global", "gab"), (name, "CVMTimeout", "global", "200")]
    for node in resource_systems(name, systems):
        known = found.resource(name, node)
        flags = [flag.replace("_", " ") for flag in known["flags"] if flag != "FAULTED"]
        rows += [
            (name, "State", node, found.resource_state(name, node)), (name, "IState", node, waits_for(found, name, node)), (name, "Flags", node, " ".join(flags) or "NORMAL"), (name, "Probed", node, "1"),
        ]
    return rows

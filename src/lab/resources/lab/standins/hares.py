"""hares: the resources of VCS (reference vxvm.md 2.9 and 3)."""
import cvm
import hacli
import inferred_vxvm
import node_state
import vx_programs
from exits import fail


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
    if verb == "-offline" and len(words) == 1 and len(given.get("-sys", [])) == 1:
        refusal = vx_programs.act(lambda now: now.offline_resource(words[0], systems[0]))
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
    print("%-12s %-20s %s" % ("#Group", "Parent", "Child"))
    for group in cvm.groups():
        for each in group["resources"]:
            for child in each["requires"]:
                if not words or each["name"] in words or child in words:
                    print("%-12s %-20s %s" % (group["name"], each["name"], child))
    return 0


def resource_rows(found, name, systems):
    group, resource = cvm.resource(name)
    deports = any(fault["parameters"]["resource"] == name for _, fault in found.anywhere("deport-on-offline"))
    rows = [
        (name, "Group", "global", group["name"]), (name, "Type", "global", resource["type"]), (name, "AutoStart", "global", "1"),
        (name, "Critical", "global", "0" if group["name"] == "cvm" else "1"), (name, "Enabled", "global", "1"), (name, "OfflineTimeout", "global", str(inferred_vxvm.OFFLINE_TIMEOUT_SECONDS)),
    ]
    if resource["type"] == "CFSMount":
        rows += [(name, "MountPoint", "global", resource["mountPoint"]), (name, "BlockDevice", "global", "/dev/vx/dsk/" + resource["volume"])]
    elif resource["type"] == "CVMVolDg":
        volumes = " ".join(each["name"] for each in cvm.disk_group(resource["diskGroup"])["volumes"])
        rows += [
            (name, "CVMDiskGroup", "global", resource["diskGroup"]), (name, "CVMVolume", "global", volumes), (name, "CVMActivation", "global", "sw"),
            (name, "CVMDeportOnOffline", "global", "1" if deports else "0"),
        ]
    elif "process" in resource:
        rows.append((name, "MonitorProcesses", "global", "/opt/%s/bin/%s" % (group["name"], resource["process"]["command"])))
    elif resource["type"] == "CVMCluster":
        rows += [(name, "CVMClustName", "global", node_state.cluster()["name"]), (name, "CVMTransport", "global", "gab"), (name, "CVMTimeout", "global", "200")]
    for node in resource_systems(name, systems):
        known = found.resource(name, node)
        flags = [flag.replace("_", " ") for flag in known["flags"] if flag != "FAULTED"]
        waiting = {"W_OFFLINE": "Waiting to go offline", "W_ONLINE": "Waiting to go online"}.get(hacli.internal_state(found, name, node), "not waiting")
        rows += [
            (name, "State", node, found.resource_state(name, node)), (name, "IState", node, waiting), (name, "Flags", node, " ".join(flags) or "NORMAL"), (name, "Probed", node, "1"),
        ]
    return rows

"""getent hosts, and the virsh list of a host that runs guests beside its storage."""
import node_state
from exits import fail


def getent(arguments):
    if len(arguments) != 2 or arguments[0] != "hosts":
        return fail("getent: the lab knows only 'getent hosts NAME' and 'getent hosts ADDRESS'\n")
    for node in node_state.cluster()["nodes"]:
        names = list(dict.fromkeys((node_state.host_name(node["name"]), node["name"])))
        if arguments[1] in (node["address"], *names):
            print("%-15s %s" % (node["address"], " ".join(names)))
            return 0
    return 2


def virsh(arguments):
    if arguments[:1] in (["-c"], ["--connect"]):
        arguments = arguments[2:]
    if arguments != ["list", "--name"]:
        return fail("error: on this host the lab knows only 'virsh list --name'\n")
    guest = node_state.fault("running-guest")
    print("" if guest is None else guest.get("vm", "web01") + "\n")
    return 0


def main(program, arguments):
    return (getent if program == "getent" else virsh)(arguments)

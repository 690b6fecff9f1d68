"""vxclustadm: nodestate, nidmap, setmaster, stopnode, abortnode, startnode and the preferences (reference vxvm.md 2.1 to 2.3).

stopnode blocks in the kernel while a shared volume is open, without any limit of time, and completes in the moment the last one is
closed: killing it changes nothing about the leave (section 5.1).
"""
import sys
import time

import cvm
import inferred_vxvm
import node_state
import vx_programs
from exits import fail

USAGE = """Usage:
    vxclustadm getpreference
    vxclustadm nidmap
    vxclustadm [-v] nodestate
    vxclustadm -m vcs reinit
    vxclustadm setmaster nodename
    vxclustadm setpreference value
    vxclustadm -m vcs -t gab startnode
    vxclustadm stopnode
    vxclustadm abortnode
"""
SETMASTER_BUSY = "VxVM vxclustadm ERROR V-5-1-0 Master switching, a reconfiguration or a transaction is in progress. Try again\n"
NOT_JOINED = "Out of cluster: No mapping information available"
# Master switching needs this protocol version (section 2.1).
SETMASTER_PROTOCOL = 100


def main(program, arguments):
    rest, options = vx_programs.split_options(arguments, "-m", "-t", "-C", "-j")
    words = [word for word in rest if word != "-v"]
    keyword = words[0] if words else ""
    if words == ["nodestate"]:
        return nodestate("-v" in rest)
    if words == ["nidmap"]:
        return nidmap()
    if keyword in ("setmaster", "setprimary") and len(words) == 2:
        return setmaster(words[1])
    if words == ["stopnode"]:
        return stopnode()
    if words == ["abortnode"]:
        return abortnode()
    if keyword == "startnode" and options.get("-m") == "vcs" and options.get("-t") == "gab":
        return startnode()
    if keyword == "reinit" and options.get("-m") == "vcs":
        return 0
    if words == ["getpreference"]:
        print("preference: %d" % vx_programs.here().node(node_state.NODE)["preference"])
        print("preference delta: 0")
        return 0
    if keyword == "setpreference" and len(words) == 2 and words[1].lstrip("-").isdigit():
        vx_programs.act(lambda now: now.node(node_state.NODE).update({"preference": int(words[1])}))
        return 0
    return fail(USAGE, inferred_vxvm.FAILED_CODE)


def seen_members(found):
    """Returns the members as this node sees them. With the fault survivor-disagrees, they include nodes that have left."""
    members = found.members()
    if found.fault(node_state.NODE, "survivor-disagrees") is not None:
        members = sorted(set(members) | set(node_state.nodes()), key=lambda name: found.node(name)["nid"])
    return members


def mask(found, names):
    return sum(1 << found.node(name)["nid"] for name in set(names))


def masks(found):
    """(members, joiners, leavers), one bit for each number in CVM."""
    running = found.reconfiguration() or {"kind": "", "node": ""}
    joiners = 0
    if running["kind"] == "join":
        joiners = 1 << found.free_number()
    elif running["kind"] == "foreign":
        joiners = 1 << running["joiner"]
    leavers = mask(found, [running["node"]]) if running["kind"] in ("leave", "crash", "abort") else 0
    return mask(found, seen_members(found)), joiners, leavers


def nodestate(verbose):
    found = vx_programs.here()
    known = found.node(node_state.NODE)
    state = {
        cvm.MEMBER: inferred_vxvm.PENDING_LEAVE_STATE if known["leave"] else "cluster member", cvm.JOINING: "joining", cvm.ABORTING: inferred_vxvm.ABORTING_STATE,
        cvm.OUT: "out of cluster",
    }[known["cvm"]]
    print("state: " + state)
    member = known["cvm"] in (cvm.MEMBER, cvm.ABORTING)
    terse = node_state.fault("nodestate-without-reason") is not None
    if terse and verbose and not member:
        print("        nodeId=%d" % cvm.llt_id(node_state.NODE))
    if known["reason"] and not terse and (not member or inferred_vxvm.REASON_SHOWN_TO_MEMBERS):
        print("reason: " + known["reason"])
    if verbose and member:
        for line in details(found):
            print(vx_programs.worded(line))
    running = found.reconfiguration()
    if member and running is not None and running["kind"] == "move":
        print(vx_programs.worded("state: master switching in progress"))
        print("reconfig: vxconfigd in join")
    return 0


def details(found):
    import vxcluster_layout

    layout = node_state.cluster().get("nodestateLayout", "new")
    other = node_state.fault("nodestate-layout")
    if other is not None:
        layout = other.get("layout", "old")
    members = found.members()
    own = found.node(node_state.NODE)["nid"]
    numbers = [found.node(name)["nid"] for name in members]
    neighbour = numbers[(numbers.index(own) + 1) % len(numbers)] if own in numbers else own
    master = found.master()
    return vxcluster_layout.lines(layout, own, found.node(master)["nid"] if master else own, neighbour, masks(found), found.saved["seqnum"], "on" if cvm.has_vcs() else "off")


def nidmap():
    found = vx_programs.here()
    if found.node(node_state.NODE)["cvm"] not in (cvm.MEMBER, cvm.ABORTING):
        print(NOT_JOINED)
        return 0
    print("%-32s %-10s %-10s %-16s" % ("Name", "CVM Nid", "CM Nid", "State"))
    members = seen_members(found)
    for name in node_state.nodes():
        state = "Joined: " + ("Master" if name == found.master() else "Slave") if name in members else inferred_vxvm.NOT_JOINED
        print(vx_programs.worded("%-31s %-10d %-10d %-16s" % (name, found.node(name)["nid"], cvm.llt_id(name), state)))
    return 0


def setmaster(name):
    found = vx_programs.ask_vxconfigd()
    if found is None:
        return fail(inferred_vxvm.NOT_ACCESSIBLE % "vxclustadm", inferred_vxvm.FAILED_CODE)
    if node_state.cluster()["protocol"] < SETMASTER_PROTOCOL:
        return fail(inferred_vxvm.SETMASTER_PROTOCOL, inferred_vxvm.FAILED_CODE)
    if not found.is_member(node_state.NODE):
        return fail(inferred_vxvm.STOP_OUTSIDE, inferred_vxvm.FAILED_CODE)
    if not found.is_member(name):
        return fail(inferred_vxvm.SETMASTER_NO_MEMBER % name, inferred_vxvm.FAILED_CODE)
    if found.master() == name:
        sys.stderr.write(vx_programs.worded(inferred_vxvm.SETMASTER_ALREADY % name))
        return 0
    if not vx_programs.act(lambda now: now.move_master(name)):
        return fail(SETMASTER_BUSY, inferred_vxvm.FAILED_CODE)
    if inferred_vxvm.SETMASTER_WAITS:
        vx_programs.wait_while(lambda now: (now.reconfiguration() or {}).get("kind") == "move")
    return 0


def stopnode():
    found = vx_programs.here()
    if found.is_out(node_state.NODE) or found.node(node_state.NODE)["leave"] is not None:
        node_state.effect("leave asked again", node_state.NODE)
    if found.node(node_state.NODE)["cvm"] != cvm.MEMBER:
        return fail(inferred_vxvm.STOP_OUTSIDE, inferred_vxvm.FAILED_CODE)
    refuses = found.parameters(node_state.NODE, "stopnode-refuses")
    if refuses is not None and found.open_volumes(node_state.NODE):
        time.sleep(node_state.imposed(float(refuses.get("seconds") or 0)))
        return fail(inferred_vxvm.STOP_REFUSED, inferred_vxvm.FAILED_CODE)
    vx_programs.act(lambda now: now.leave(node_state.NODE, "stopnode"))
    vx_programs.wait_while(lambda now: now.node(node_state.NODE)["leave"] is not None)
    return 0


def abortnode():
    if vx_programs.here().node(node_state.NODE)["cvm"] != cvm.MEMBER:
        return fail(inferred_vxvm.STOP_OUTSIDE, inferred_vxvm.FAILED_CODE)
    vx_programs.act(lambda now: now.abort(node_state.NODE))
    vx_programs.wait_while(lambda now: now.node(node_state.NODE)["cvm"] == cvm.ABORTING)
    return 0


def startnode():
    found = vx_programs.here()
    if found.node(node_state.NODE)["cvm"] in (cvm.MEMBER, cvm.ABORTING):
        sys.stderr.write(inferred_vxvm.START_INSIDE)
        return 0
    refused = vx_programs.act(lambda now: now.join(node_state.NODE, "startnode"))
    if refused is None:
        vx_programs.wait_while(lambda now: now.node(node_state.NODE)["cvm"] == cvm.JOINING)
        known = vx_programs.here().node(node_state.NODE)
        refused = None if known["cvm"] == cvm.MEMBER else known["reason"]
    if refused is None:
        return 0
    if vx_programs.here().anywhere("fencing-in-progress"):
        sys.stderr.write(inferred_vxvm.FENCING_LOG)
    return fail(inferred_vxvm.START_REFUSED % refused, inferred_vxvm.FAILED_CODE)

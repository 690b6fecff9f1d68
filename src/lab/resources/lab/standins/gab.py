"""gabconfig -a, vxfenadm -d: which ports are open here, and on which nodes (reference vxvm.md 2.8).

A membership is positional: a node that is missing leaves a blank. A port that this node has not opened is not shown. Port f, that of CFS,
stays open when a node leaves CVM: only `fsclustadm cfsdeinit` closes it. A node that has booted opens no port until GAB is seeded.
"""
import cvm
import gab_ports
import inferred_vxvm
import node_state
import vx_programs
from exits import fail


def gabconfig(arguments):
    if arguments in (["-x"], ["-c", "-x"]):
        vx_programs.act(lambda now: now.seed("seeded by hand", node_state.NODE))
        return 0
    if arguments != ["-a"]:
        return fail("GAB gabconfig ERROR: %s: not pretended here\n" % " ".join(arguments))
    found = vx_programs.here()
    print("GAB Port Memberships")
    print("=" * 63)
    for port, nodes in gab_ports.ports(found).items():
        if node_state.NODE not in nodes:
            continue
        numbers = {cvm.llt_id(name) for name in nodes}
        membership = "".join(str(number) if number in numbers else " " for number in range(max(numbers) + 1))
        generation = found.saved["generations"].get(port, found.saved["generation"]) + ord(port) - ord("a") if port in "fmuvwy" else 0x967901 + ord(port) - ord("a")
        print("Port %s gen %6x membership %s" % (port, generation, membership))
    return 0


def vxfenadm(arguments):
    if arguments != ["-d"]:
        return fail("VXFEN vxfenadm ERROR: %s: not pretended here\n" % " ".join(arguments))
    found = vx_programs.here()
    up = found.seeded()
    if not cvm.has_vcs() or node_state.NODE not in up:
        return fail(inferred_vxvm.GAB_NO_FENCING)
    fencing = bool(found.anywhere("fencing-in-progress"))
    print("\nI/O Fencing Cluster Information:")
    print("================================\n")
    print(" Fencing Protocol Version: 201")
    print(" Fencing Mode: SCSI3")
    print(" Fencing SCSI3 Disk Policy: dmp")
    print(" Cluster Members:  \n")
    for name in up:
        print("\t%s %d (%s)" % ("*" if name == node_state.NODE else " ", cvm.llt_id(name), name))
    print("\n RFSM State Information:")
    for name in up:
        print("\t" + (inferred_vxvm.FENCING_STATE % cvm.llt_id(name) if fencing else "node %3d in state  8 (running)" % cvm.llt_id(name)))
    print()
    return 0


def main(program, arguments):
    return {"gabconfig": gabconfig, "vxfenadm": vxfenadm}[program](arguments)

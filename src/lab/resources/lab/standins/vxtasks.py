"""vxtask list, vxstat, vxvol resync: show and start resynchronisations (reference vxvm.md 2.7).

A task is shown on the master alone; vxstat -f b shows the same work on every node that has the disk group.
"""
import sys
import time

import cvm
import inferred_vxvm
import node_state
import vx_files
import vx_programs
import vxprint
from exits import fail

HEADER = "TASKID  PTID TYPE/STATE    PCT   PROGRESS"
STAT_HEADER = """                      OPERATIONS          BLOCKS           AVG TIME(ms)
TYP NAME              READ     WRITE      READ     WRITE   READ  WRITE"""
RECOVERY_HEADER = """                 READ-WRITEBACK
TYP NAME           OPERATIONS     BLOCKS"""
USED_BLOCKS_PER_SECOND = 640
MOVING = "VxVM vxvol ERROR V-5-1-0 Node processing a master-switch request. Retry operation.\n"


def progress(record, now):
    """Returns the progress of a resynchronisation, from 0 to 1."""
    if record["state"] != "SYNC":
        return 0.0
    return min(1.0, max(0.0, (now - record["since"]) / max(0.001, record["endsAt"] - record["since"])))


def main(program, arguments):
    return {"vxtask": vxtask, "vxstat": vxstat, "vxvol": vxvol}[program](arguments)


def sectors(name):
    return cvm.volume(name)["sizeGiB"] * vxprint.SECTORS_OF_GIB


def vxtask(arguments):
    words = [argument for argument in arguments if not argument.startswith("-")]
    if words[:1] != ["list"]:
        return fail("VxVM vxtask ERROR V-5-1-0 %s: not pretended here\n" % " ".join(arguments), inferred_vxvm.FAILED_CODE)
    found = vx_programs.ask_vxconfigd()
    if found is None:
        return fail(inferred_vxvm.NOT_ACCESSIBLE % "vxtask", inferred_vxvm.FAILED_CODE)
    print(HEADER)
    if found.master() != node_state.NODE or found.fault(node_state.NODE, "vxtask-unsupported") is not None:
        return 0
    for name, record in found.recovering().items():
        if record["state"] == "SYNC" and (not words[1:] or str(record["task"]) in words[1:]):
            done = progress(record, node_state.now())
            print(inferred_vxvm.VXTASK_ROW % (record["task"], "RDWRBACK/R", done * 100, 0, sectors(name), int(done * sectors(name)), name.partition("/")[2]))
    return 0


def vxstat(arguments):
    words, given = vx_programs.split_options(arguments, "-g", "-i", "-c", "-n", "-f", "-o")
    names = [word for word in words if word not in ("-v", "-p", "-d", "-s")]
    for word in names:
        if word.startswith("-"):
            return fail("VxVM vxstat ERROR V-5-1-0 %s: not pretended here\n" % word, inferred_vxvm.FAILED_CODE)
    interval = float(given["-i"]) if "-i" in given else None
    count = int(given.get("-c", 1 if interval is None else sys.maxsize))
    return print_statistics(given.get("-g"), names, given.get("-n"), "b" in given.get("-f", ""), interval, count)


def print_statistics(group, names, node, recovery, interval, count):
    last_blocks = {}
    for round_ in range(count):
        if round_:
            time.sleep(interval or 1)
        found = vx_programs.here()
        groups = [each for each in vx_files.visible_groups(found, node_state.NODE) if group is None or each["name"] == group]
        if not groups:
            return fail(inferred_vxvm.NO_SUCH_GROUP % ("vxstat", group), inferred_vxvm.NO_SUCH_GROUP_CODE)
        if round_ == 0:
            print(RECOVERY_HEADER if recovery else STAT_HEADER)
        if interval is not None:
            print("\n" + time.strftime("%a %d %b %Y %I:%M:%S %p UTC", time.gmtime(node_state.now())))
        for each in groups:
            for volume in each["volumes"]:
                if not names or volume["name"] in names:
                    print_row(found, each["name"] + "/" + volume["name"], node, recovery, last_blocks)
        sys.stdout.flush()
    return 0


def print_row(found, name, node, recovery, last_blocks):
    """Prints a volume's counters. The first row counts from the boot, each later one from the previous row (section 2.6)."""
    short = name.partition("/")[2]
    if recovery:
        record = found.recovering().get(name)
        done = progress(record, node_state.now()) if record else 0.0
        blocks = int((found.times_recovered(name) + done) * sectors(name))
        shown = blocks - last_blocks.get(name, 0)
        last_blocks[name] = blocks
        print(inferred_vxvm.VXSTAT_RECOVERY % ("vol", short, shown // 128, shown))
        return
    nodes = node_state.nodes() if node is None else [each for each in node_state.nodes() if str(found.node(each)["nid"]) == node]
    users = sum(1 for each in nodes if found.openers(each, name))
    blocks = int(node_state.now() % 1000000 * USED_BLOCKS_PER_SECOND) * users
    shown = max(0, blocks - last_blocks[name]) if name in last_blocks else blocks
    last_blocks[name] = blocks
    print("vol %-12s %9d %9d %9d %9d %6.2f %6.2f" % (short, shown // 32, shown // 64, shown, shown // 2, 8.3 if users else 0, 0.47 if users else 0))


def vxvol(arguments):
    """Supports only resync, which is harmless."""
    words, given = vx_programs.split_options(arguments, "-g")
    if "-g" not in given or len(words) != 2 or words[0] != "resync":
        return fail("VxVM vxvol ERROR V-5-1-0 %s: not pretended here\n" % " ".join(arguments), inferred_vxvm.FAILED_CODE)
    return resync(given["-g"], words[1])


def resync(group, volume):
    name = group + "/" + volume
    found = vx_programs.ask_vxconfigd()
    if found is None or cvm.volume(name) is None or not found.is_accessible(node_state.NODE, name):
        return fail(inferred_vxvm.NO_SUCH_GROUP % ("vxvol", group), inferred_vxvm.NO_SUCH_GROUP_CODE)
    if found.reconfiguration() is not None and found.reconfiguration()["kind"] == "move":
        return fail(MOVING, inferred_vxvm.FAILED_CODE)

    def begin(cluster):
        cluster.needs_resync(name, None)
        if cluster.reconfiguration() is None and cluster.state(name) == "NEEDSYNC":
            cluster.begin_resync(name)

    vx_programs.act(begin)
    vx_programs.wait_while(lambda cluster: cluster.state(name) != "ACTIVE")
    return 0

"""The two layouts of `vxclustadm -v nodestate` (reference vxvm.md 2.2): up to 5.0 it prints one indented set of masks, from 5.1SP1 two sets."""


def lines(layout, node, master, neighbour, masks, seqnum, fencing):
    ids = ["nodeId=%d" % node, "masterId=%d" % master, "neighborId=%d" % neighbour]
    members, joiners, leavers = masks
    footer = ["reconfig_seqnum=0x%x" % seqnum, "vxfen=" + fencing]
    if layout == "old":
        only_set = ["members=0x%x" % members, "joiners=0x%x" % joiners, "leavers=0x%x" % leavers]
        return ["        " + line for line in ids + only_set + footer]
    first_set = ["members[0]=0x%x" % members, "joiners[0]=0x%x" % joiners, "leavers[0]=0x%x" % leavers]
    return ids + first_set + ["members[1]=0x0", "joiners[1]=0x0", "leavers[1]=0x0"] + footer

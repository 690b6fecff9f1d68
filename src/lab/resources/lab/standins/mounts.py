"""The mounted file systems of a node, for df.py and /proc/mounts.

The vPool's file system type and options are the vendor's (field notes 5.4). A mounted vPool is one tree for all its nodes,
state/vpools/<name>; what is written to its directory while it is not mounted lands in <node>/root/.unmounted.
"""
import time

import inferred
import node_state
import services

KIB = 1024


def vpools_here(node=None):
    return list(node_state.definition(node).get("vpools", []))


def is_mounted(name, node=None):
    return services.look().is_mounted(node or node_state.NODE, name)


def is_stale(name):
    """Whether the kernel still holds a mount whose process is gone. Every access then fails (field notes 5.3)."""
    return services.look().is_stale(node_state.NODE, name)


def shared(name):
    return node_state.state_path("vpools/" + name)


def is_hung(name):
    fault = node_state.fault("hung-fuse")
    return fault is not None and node_state.matches(fault.get("vpool"), name) and is_mounted(name)


def wait_if_hung(name):
    """Blocks while the mount hangs. Only KILL ends the wait (field notes 5.4)."""
    if not is_hung(name):
        return
    import signal

    for number in (signal.SIGHUP, signal.SIGINT, signal.SIGQUIT, signal.SIGTERM):
        signal.signal(number, signal.SIG_IGN)
    while is_hung(name):
        time.sleep(0.1)
        services.forget()


def vpool_of(path):
    """Returns the vPool of this node on which the path lies, or None."""
    if not path.startswith("/mnt/"):
        return None
    name = path.split("/")[2]
    return name if name in vpools_here() else None


def table():
    """(source, type, options, mount point, KiB, KiB used) of each mounted file system."""
    found = node_state.root_file_system()
    if node_state.is_vxvm():
        import vx_programs
        import vx_files

        return found + vx_files.table(vx_programs.look(), node_state.NODE)
    for name in vpools_here():
        if is_mounted(name):
            found.append((name, "fuse.volumedriver_fs", inferred.VPOOL_MOUNT_OPTIONS, "/mnt/" + name, 67108864 * KIB, 0))
    if node_state.definition()["role"] == "backend":
        for number, disk in enumerate(node_state.definition().get("asds", [])):
            found.append(("/dev/sd%s1" % "bcdefgh"[number], "xfs", "rw,noatime,attr2,inode64,noquota", "/mnt/alba-asd/" + disk, 976266240, 214572032))
    return found


def write_proc_mounts():
    if node_state.is_vxvm():
        import vx_programs

        # The clock writes the file whenever the mounts change.
        vx_programs.look()
        return
    lines = ["proc /proc proc rw,nosuid,nodev,noexec,relatime 0 0", "sysfs /sys sysfs rw,nosuid,nodev,noexec,relatime 0 0"]
    lines += ["%s %s %s %s 0 0" % (source, where, kind, options) for source, kind, options, where, _, _ in table()]
    node_state.write_if_changed(node_state.ROOT + "/proc/mounts", "\n".join(lines) + "\n")

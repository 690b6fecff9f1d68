"""Records the changes that programs make to files on a vPool, and their consequences (field notes 5.4).

Behind a mounted vPool a new *.raw is a volume, owned by the node that made it, if the backend takes it; any other file is a file.
While the vPool is not mounted the same programs succeed, and what they make lies on the root disk, in the volumedriver's way.
"""
import os

import inferred
import logs
import mounts
import node_state
import services
import volumes
from exits import fail

INTO_DIRECTORY = ("cp", "mv", "ln")
BELOW = ("rm", "gzip", "find")


class Watch:
    """Remembers which of a program's paths on vPools existed before it ran."""

    def __init__(self):
        self.before = {}

    def note(self, path, real):
        """Remembers whether a path on a vPool exists. `real` is its path on the machine."""
        plain = os.path.normpath(path) if path.startswith("/") else ""
        vpool = mounts.vpool_of(plain)
        if vpool is not None and plain != "/mnt/" + vpool and plain not in self.before:
            self.before[plain] = (vpool, real.rstrip("/"), os.path.lexists(real.rstrip("/")), mounts.is_mounted(vpool))

    def note_all(self, program, pairs):
        """Notes the paths of a command line, and the files that the program may change in those directories."""
        for path, real in pairs:
            self.note(path, real)
            if not os.path.isdir(real):
                continue
            if program in INTO_DIRECTORY:
                names = [os.path.basename(other.rstrip("/")) for other, _ in pairs]
            else:
                names = [os.path.relpath(os.path.join(folder, name), real) for folder, _, files in os.walk(real) for name in files] if program in BELOW else []
            for name in names:
                self.note(path.rstrip("/") + "/" + name, os.path.join(real, name))

    def refused(self):
        """Finds a new volume that the volumedriver cannot create, because the registry or the backend is down."""
        now = services.look()
        for path, (vpool, _, existed, mounted) in self.before.items():
            if path.endswith(".raw") and mounted and not existed and (now.arakoon_master("voldrv") is None or not now.backend_answers()):
                unit = "ovs-volumedriver_" + vpool
                logs.says(node_state.NODE, unit, now.entries(node_state.NODE)[unit]["pid"], node_state.now(), inferred.DO_MKNOD_FAILED % path[len("/mnt/" + vpool):])
                return path
        return None

    def tell(self):
        """Records the files that the program really created and removed."""
        for path, (vpool, real, existed, mounted) in self.before.items():
            exists = os.path.lexists(real)
            if exists == existed or os.path.isdir(real):
                continue
            devicename = path[len("/mnt/" + vpool):]
            is_volume = mounted and path.endswith(".raw")
            if is_volume:
                with volumes.Volumes() as looked:
                    if exists:
                        looked.make(vpool, devicename, os.stat(real).st_size)
                    else:
                        looked.remove(vpool, devicename)
            what = "volume" if is_volume else "file" if mounted else "unmounted file"
            node_state.effect("%s %s" % (what, "made" if exists else "removed"), vpool + devicename)


def complain(program, path, number):
    """Prints a file program's error for a path on a vPool, and returns its exit code."""
    return fail("%s: %s: %s\n" % (program, inferred.CANNOT.get(program, "%s") % path, os.strerror(number)), 2 if program == "ls" else 1)

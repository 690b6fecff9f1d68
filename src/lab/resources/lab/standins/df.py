"""df, findmnt and mountpoint. They answer from mounts.table().

Field notes: mount-df-missing, mount-findmnt-unmounted, mount-mountpoint-unmounted and mount-touch-full-ext4 (df's table).
"""
import errno
import os
import sys

import inferred
import node_state
import paths
from exits import fail
from mounts import KIB, is_stale, table, vpool_of, vpools_here, wait_if_hung

BLOCK_SIZES = {"1": 1, "K": KIB, "1K": KIB, "M": KIB * KIB, "1M": KIB * KIB}


class Mount(tuple):
    """A row of mounts.table(). Not a namedtuple, whose import would add a third to each call."""

    source = property(lambda row: row[0])
    kind = property(lambda row: row[1])
    mount_point = property(lambda row: row[3])


def _mounts():
    return [Mount(row) for row in table()]


def _node_path(argument):
    """Returns the absolute path that the node would show. The node's folder, outside its root, stands for /root."""
    plain = os.path.normpath(argument if argument.startswith("/") else os.path.join(os.getcwd(), argument))
    if paths.is_inside(plain, node_state.ROOT):
        plain = plain[len(node_state.ROOT):] or "/"
    elif paths.is_inside(plain, node_state.NODE_DIR):
        plain = "/root"
    return plain


def _entry_for(path):
    """Returns the innermost file system that holds the path, or None."""
    holding = [entry for entry in _mounts() if paths.is_inside(path, entry.mount_point.rstrip("/"))]
    return max(holding, key=lambda entry: len(entry.mount_point), default=None)


def _exists(path):
    return path == "/root" or paths.exists(path)


def _divide_up(dividend, divisor):
    return (dividend + divisor - 1) // divisor


def _human(kib):
    value = float(kib)
    for unit in "KMGTP":
        if value < 1024 or unit == "P":
            return ("%.1f%s" if value < 10 and unit != "K" else "%.0f%s") % (value, unit)
        value /= 1024


class DfOptions:
    def __init__(self, arguments):
        self.columns, self.unit, self.paths = None, KIB, []
        letters = ""
        rest = list(arguments)
        while rest:
            argument = rest.pop(0)
            if argument.startswith("--output="):
                self.columns = argument[9:].split(",")
            elif argument == "--output":
                self.columns = ["source", "fstype", "itotal", "iused", "iavail", "ipcent", "size", "used", "avail", "pcent", "file", "target"]
            elif argument.startswith("--block-size="):
                self.unit = BLOCK_SIZES.get(argument[13:], KIB)
            elif argument.startswith("-B"):
                self.unit = BLOCK_SIZES.get(argument[2:] or rest.pop(0), KIB)
            elif not argument.startswith("-"):
                self.paths.append(argument)
            elif not argument.startswith("--"):
                letters += argument
                if "m" in argument:
                    self.unit = KIB * KIB
        self.human, self.posix, self.inodes, self.types = "h" in letters, "P" in letters, "i" in letters, "T" in letters

    def size(self, kib):
        return _human(kib) if self.human else str(_divide_up(kib * KIB, self.unit))


def df(arguments):
    options = DfOptions(arguments)
    rows, code = _rows_for(options.paths) if options.paths else _all_rows()
    if not rows:
        return 1
    heading = _df_heading(options)
    shown = options.columns or (["source"] + (["fstype"] if options.types else []) + ["size", "used", "avail", "pcent", "target"])
    for column in shown:
        if column not in heading:
            sys.exit("df: option --output: field '%s' unknown" % column)
    _print_df(options, shown, heading, rows)
    return code


def _df_heading(options):
    heading = {
        "source": "Filesystem", "fstype": "Type", "target": "Mounted on", "file": "File", "used": "Used",
        "size": {1: "1B-blocks", KIB: "1024-blocks" if options.posix else "1K-blocks"}.get(options.unit, "1M-blocks"),
        "avail": "Avail" if options.human or options.columns else "Available",
        "pcent": "Capacity" if options.posix and not options.human else "Use%",
        "itotal": "Inodes", "iused": "IUsed", "iavail": "IFree", "ipcent": "IUse%",
    }
    if options.inodes:
        heading.update(size="Inodes", used="IUsed", avail="IFree", pcent="IUse%")
    if options.human:
        heading["size"] = "Size"
    return heading


def _df_cells(options, entry, argument):
    source, kind, _, where, total, used = entry
    if options.inodes:
        total, used = 2621440, 214003
    percent = "%d%%" % (_divide_up(used * 100, total) if total else 0)
    show = str if options.inodes else options.size
    return {
        "source": source, "fstype": kind, "size": show(total), "used": show(used), "avail": show(total - used), "pcent": percent,
        "target": where, "file": argument, "itotal": "2621440", "iused": "214003", "iavail": "2407437", "ipcent": "9%",
    }


def _report_stale(vpools):
    """Complains about each stale vPool, and returns their names."""
    stale = []
    for vpool in vpools:
        wait_if_hung(vpool)
        if is_stale(vpool):
            sys.stderr.write("df: /mnt/%s: %s\n" % (vpool, os.strerror(errno.ENOTCONN)))
            stale.append(vpool)
    return stale


def _all_rows():
    """Returns (file system, "-") for each file system that answers, and the exit code."""
    stale = _report_stale(vpools_here())
    return [(entry, "-") for entry in _mounts() if vpool_of(entry.mount_point) not in stale], 1 if stale else 0


def _rows_for(arguments):
    """Returns (file system, argument) for each path that answers, and the exit code."""
    vpools = [vpool_of(_node_path(argument)) for argument in arguments]
    stale = _report_stale(vpool for vpool in vpools if vpool is not None)
    rows = []
    for argument in arguments:
        path = _node_path(argument)
        if vpool_of(path) in stale:
            continue
        if _exists(path):
            rows.append((_entry_for(path), argument))
        else:
            sys.stderr.write("df: %s: No such file or directory\n" % argument)
    return rows, 0 if len(rows) == len(arguments) else 1


def _print_df(options, shown, heading, rows):
    grid = [heading] + [_df_cells(options, entry, argument) for entry, argument in rows]
    left_aligned = ("source", "fstype", "target", "file")
    widths = {column: max(len(row[column]) for row in grid) for column in shown}
    if "source" in widths and options.columns is None:
        widths["source"] = max(widths["source"], 14)
    for row in grid:
        line = " ".join(row[c].ljust(widths[c]) if c in left_aligned else row[c].rjust(widths[c]) for c in shown)
        print(line.rstrip() if shown[-1] in left_aligned else line)


class FindmntOptions:
    def __init__(self, arguments):
        self.columns, self.shows_heading, self.kinds = "TARGET,SOURCE,FSTYPE,OPTIONS", True, None
        self.target, self.accepts_path_inside = None, False
        rest = iter(arguments)
        for argument in rest:
            if argument in ("-n", "--noheadings"):
                self.shows_heading = False
            elif argument in ("-o", "--output"):
                self.columns = next(rest, "")
            elif argument in ("-t", "--types"):
                self.kinds = next(rest, "").split(",")
            elif argument in ("-M", "--mountpoint", "-T", "--target", "--source", "-S"):
                self.target, self.accepts_path_inside = next(rest, ""), argument in ("-T", "--target")
            elif argument.startswith("--output="):
                self.columns = argument[9:]
            elif argument.startswith("--mountpoint="):
                self.target = argument[13:]
            elif argument.startswith("--target="):
                self.target, self.accepts_path_inside = argument[9:], True
            elif not argument.startswith("-"):
                self.target = argument
            elif not argument.startswith("--"):
                self.shows_heading = self.shows_heading and "n" not in argument
                if argument.endswith("o"):
                    self.columns = next(rest)


def _findmnt_rows(wanted):
    rows = _mounts()
    if wanted.kinds:
        rows = [row for row in rows if row.kind in wanted.kinds or row.kind.split(".")[0] in wanted.kinds]
    if wanted.target is None:
        return rows
    path = _node_path(wanted.target)
    if wanted.accepts_path_inside:
        entry = _entry_for(path)
        return [entry] if entry and _exists(path) else []
    return [row for row in rows if path in (row.mount_point, row.source)]


def findmnt(arguments):
    wanted = FindmntOptions(arguments)
    rows = _findmnt_rows(wanted)
    if not rows:
        return 1
    columns = wanted.columns.upper().split(",")
    grid = [columns] if wanted.shows_heading else []
    for source, kind, options, where, total, used in rows:
        known = {"TARGET": where, "SOURCE": source, "FSTYPE": kind, "OPTIONS": options, "SIZE": _human(total), "USED": _human(used), "AVAIL": _human(total - used)}
        for column in columns:
            if column not in known:
                return fail("findmnt: unknown column: %s\n" % column)
        grid.append([known[column] for column in columns])
    widths = [max(len(row[i]) for row in grid) for i in range(len(columns))]
    for row in grid:
        print(" ".join(cell.ljust(widths[i]) for i, cell in enumerate(row)).rstrip())
    return 0


def mountpoint(arguments):
    quiet = "-q" in arguments
    names = [argument for argument in arguments if not argument.startswith("-")]
    if len(names) != 1:
        return fail("mountpoint: bad usage\nTry 'mountpoint --help' for more information.\n")
    path = _node_path(names[0])
    vpool = vpool_of(path)
    if vpool is not None:
        wait_if_hung(vpool)
        if is_stale(vpool):
            return fail("mountpoint: %s: %s\n" % (names[0], os.strerror(errno.ENOTCONN)))
    if not _exists(path):
        if not quiet:
            sys.stderr.write("mountpoint: %s: No such file or directory\n" % names[0])
        return 1
    if any(entry.mount_point == path for entry in _mounts()) or path in ("/proc", "/sys", "/dev"):
        if not quiet:
            print("%s is a mountpoint" % names[0])
        return 0
    if not quiet:
        print("%s is not a mountpoint" % names[0])
    return 32 if node_state.is_systemd() else inferred.OLD_EXIT_NOT_A_MOUNTPOINT


def main(program, arguments):
    return {"df": df, "findmnt": findmnt, "mountpoint": mountpoint}[program](arguments)

"""df, findmnt and mountpoint. They print the table of mounts.py.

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


def _node_path(argument):
    """The node's own name for a path that may be relative to the login directory."""
    plain = os.path.normpath(argument if argument.startswith("/") else os.path.join(os.getcwd(), argument))
    if paths.is_inside(plain, node_state.ROOT):
        plain = plain[len(node_state.ROOT):] or "/"
    elif paths.is_inside(plain, node_state.NODE_DIR):
        plain = "/root"
    return plain


def _entry_for(path):
    """Returns the innermost file system that holds the path, or None."""
    holding = [entry for entry in table() if paths.is_inside(path, entry[3].rstrip("/"))]
    return max(holding, key=lambda entry: len(entry[3]), default=None)


def _exists(path):
    return path == "/root" or paths.exists(path)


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
        return _human(kib) if self.human else str(-(-kib * KIB // self.unit))


def df(arguments):
    options = DfOptions(arguments)
    rows, code = _df_rows(options.paths)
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
    percent = "%d%%" % (-(-used * 100 // total) if total else 0)
    show = str if options.inodes else options.size
    return {
        "source": source, "fstype": kind, "size": show(total), "used": show(used), "avail": show(total - used), "pcent": percent,
        "target": where, "file": argument, "itotal": "2621440", "iused": "214003", "iavail": "2407437", "ipcent": "9%",
    }


def _df_rows(wanted):
    """Returns (file system, argument) for each row, and the exit code. Complains about stale and missing paths."""
    code = 0
    rows = []
    for vpool in vpools_here() if not wanted else [vpool_of(_node_path(argument)) for argument in wanted]:
        if vpool is not None:
            wait_if_hung(vpool)
            if is_stale(vpool):
                sys.stderr.write("df: %s: %s\n" % ("/mnt/" + vpool, os.strerror(errno.ENOTCONN)))
                code = 1
    for argument in wanted:
        path = _node_path(argument)
        if vpool_of(path) is not None and is_stale(vpool_of(path)):
            continue
        if not _exists(path):
            sys.stderr.write("df: %s: No such file or directory\n" % argument)
            code = 1
        else:
            rows.append((_entry_for(path), argument))
    if not wanted:
        rows = [(entry, "-") for entry in table() if vpool_of(entry[3]) is None or not is_stale(vpool_of(entry[3]))]
    return rows, code


def _print_df(options, shown, heading, rows):
    grid = [heading] + [_df_cells(options, entry, argument) for entry, argument in rows]
    left_aligned = ("source", "fstype", "target", "file")
    widths = {column: max(len(row[column]) for row in grid) for column in shown}
    if "source" in widths and options.columns is None:
        widths["source"] = max(widths["source"], 14)
    for row in grid:
        line = " ".join(row[c].ljust(widths[c]) if c in left_aligned else row[c].rjust(widths[c]) for c in shown)
        print(line.rstrip() if shown[-1] in left_aligned else line)


def _findmnt_options(arguments):
    columns, heading, target, nearest, kinds = "TARGET,SOURCE,FSTYPE,OPTIONS", True, None, False, None
    rest = iter(arguments)
    for argument in rest:
        if argument in ("-n", "--noheadings"):
            heading = False
        elif argument in ("-o", "--output"):
            columns = next(rest, "")
        elif argument in ("-t", "--types"):
            kinds = next(rest, "").split(",")
        elif argument in ("-M", "--mountpoint", "-T", "--target", "--source", "-S"):
            target, nearest = next(rest, ""), argument in ("-T", "--target")
        elif argument.startswith("--output="):
            columns = argument[9:]
        elif argument.startswith("--mountpoint="):
            target = argument[13:]
        elif argument.startswith("--target="):
            target, nearest = argument[9:], True
        elif not argument.startswith("-"):
            target = argument
        elif not argument.startswith("--"):
            heading = heading and "n" not in argument
            if argument.endswith("o"):
                columns = next(rest)
    return columns.upper().split(","), heading, target, nearest, kinds


def findmnt(arguments):
    columns, heading, target, nearest, kinds = _findmnt_options(arguments)
    rows = table()
    if kinds:
        rows = [row for row in rows if row[1] in kinds or row[1].split(".")[0] in kinds]
    if target is not None:
        path = _node_path(target)
        if nearest:
            rows = [row for row in [_entry_for(path)] if row is not None and _exists(path)]
        else:
            rows = [row for row in rows if path in (row[3], row[0])]
    if not rows:
        return 1
    grid = [columns] if heading else []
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
    if any(row[3] == path for row in table()) or path in ("/proc", "/sys", "/dev"):
        if not quiet:
            print("%s is a mountpoint" % names[0])
        return 0
    if not quiet:
        print("%s is not a mountpoint" % names[0])
    return 32 if node_state.is_systemd() else inferred.MOUNTPOINT_NO_CODE_OLD


def main(program, arguments):
    return {"df": df, "findmnt": findmnt, "mountpoint": mountpoint}[program](arguments)

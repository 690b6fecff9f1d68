"""ps, pgrep, pidof, kill, fuser, lsof: only the processes of this node, told by LAB_NODE_DIR in their environment.

The option `e` of ps appends the environment to the command, as procps does. A stand-in shows under the name that was called.
"""
import os
import sys

import node_state
from exits import fail

LAUNCHER = os.path.join(os.path.dirname(os.path.abspath(__file__)), "start.py")
SIGNALS = {"HUP": 1, "INT": 2, "QUIT": 3, "KILL": 9, "USR1": 10, "USR2": 12, "PIPE": 13, "ALRM": 14, "TERM": 15, "CONT": 18, "STOP": 19, "TSTP": 20}


class Process:
    def __init__(self, pid, environment):
        self.pid = pid
        self.environment = environment
        with open("/proc/%d/cmdline" % pid, "rb") as file:
            words = file.read().decode("utf-8", "replace").split("\0")[:-1]
        with open("/proc/%d/stat" % pid, encoding="utf-8", errors="replace") as file:
            text = file.read()
        self.name = text[text.index("(") + 1:text.rindex(")")]
        fields = text[text.rindex(")") + 2:].split()
        self.state, self.parent, self.group, self.session = fields[0], int(fields[1]), int(fields[2]), int(fields[3])
        self.started = int(fields[19]) / os.sysconf("SC_CLK_TCK")
        self.words = self._as_called(words)

    def _as_called(self, words):
        if LAUNCHER in words:
            words = words[words.index(LAUNCHER) + 1:]
            self.name = words[0] if words else self.name
        else:
            # an interpreter, its options if any, and the program
            for place in (1, 2):
                if words[place:place + 1] and words[place].startswith(node_state.NODE_DIR + "/bin/"):
                    return [os.path.basename(words[place])] + words[place + 1:]
        return words

    def command(self, with_environment=False):
        text = " ".join(self.words) if self.words else "[%s]" % self.name
        text += " " + " ".join(self.environment) if with_environment and self.environment else ""
        # as procps, one line for each process
        return text.replace("\n", " ")


class PretendedProcess:
    """A process that exists only in the cluster's state. `pretended` is its unit or its entry there."""

    def __init__(self, pretended, pid, user, name, words):
        self.pid = self.group = self.session = pid
        self.parent, self.state, self.started = 1, "S", 0.0
        self.pretended, self.user, self.name, self.words = pretended, user, name, words

    def command(self, with_environment=False):
        return " ".join(self.words)


def node_processes():
    """Returns this node's processes, except those that end during the scan."""
    marker = ("\0LAB_NODE_DIR=" + node_state.NODE_DIR + "\0").encode()
    found = []
    for entry in os.listdir("/proc"):
        if not entry.isdigit():
            continue
        try:
            with open("/proc/%s/environ" % entry, "rb") as file:
                raw = file.read()
            if marker in b"\0" + raw:
                found.append(Process(int(entry), raw.decode("utf-8", "replace").split("\0")[:-1]))
        except (OSError, ValueError):
            continue
    if node_state.is_vxvm():
        import vx_programs

        for each in vx_programs.look().processes(node_state.NODE):
            found.append(PretendedProcess(each, each["pid"], each["user"], each["command"], [each["command"]]))
    elif node_state.has_plain_hosts():
        import host_units

        for unit, pid, user, words in host_units.processes():
            found.append(PretendedProcess(unit, pid, user, os.path.basename(words[0]), words))
    return sorted(found, key=lambda process: process.pid)


def uptime():
    with open("/proc/uptime") as file:
        return float(file.read().split()[0])


def elapsed(process):
    seconds = max(0, int(uptime() - process.started))
    return "%02d:%02d" % (seconds // 60, seconds % 60) if seconds < 3600 else "%02d:%02d:%02d" % (seconds // 3600, seconds // 60 % 60, seconds % 60)


COLUMNS = {
    "pid": ("PID", True, lambda p, e: str(p.pid)), "ppid": ("PPID", True, lambda p, e: str(p.parent)), "pgid": ("PGID", True, lambda p, e: str(p.group)),
    "sid": ("SID", True, lambda p, e: str(p.session)), "stat": ("STAT", False, lambda p, e: p.state), "state": ("S", False, lambda p, e: p.state), "s": ("S", False, lambda p, e: p.state),
    "user": ("USER", False, lambda p, e: getattr(p, "user", "root")), "uid": ("UID", True, lambda p, e: "0"), "comm": ("COMMAND", False, lambda p, e: p.name[:15]),
    "etime": ("ELAPSED", True, lambda p, e: elapsed(p)), "etimes": ("ELAPSED", True, lambda p, e: str(max(0, int(uptime() - p.started)))),
    "tty": ("TT", False, lambda p, e: "?"), "tt": ("TT", False, lambda p, e: "?"), "time": ("TIME", True, lambda p, e: "00:00:00"),
    "command": ("COMMAND", False, lambda p, e: p.command(e)), "cmd": ("CMD", False, lambda p, e: p.command(e)), "args": ("COMMAND", False, lambda p, e: p.command(e)),
}
COLUMNS.update({"pgrp": COLUMNS["pgid"], "sess": COLUMNS["sid"], "ucmd": COLUMNS["comm"]})


class PsOptions:
    def __init__(self, arguments):
        self.columns, self.environment, self.pids, self.groups = [], False, None, None
        self.default_columns = ["pid", "tty", "stat", "time", "command"]
        self._rest = iter(arguments)
        for argument in self._rest:
            letters = argument.lstrip("-")
            if argument.startswith("--pid"):
                self.pids = self._numbers(argument[6:])
            elif letters.isdigit():
                self.pids = (self.pids or []) + [letters]
            elif argument not in ("--no-headers", "--no-heading", "--forest"):
                self._read_letters(letters, argument.startswith("-"))

    def _numbers(self, attached):
        return (attached or next(self._rest, "")).replace(",", " ").split()

    def _read_letters(self, letters, dashed):
        for position, letter in enumerate(letters):
            attached = letters[position + 1:]
            if letter == "o":
                self.columns += (attached or next(self._rest, "")).split(",")
                return
            if letter == "p":
                self.pids = self._numbers(attached)
                return
            if letter == "g" and dashed:
                self.groups = self._numbers(attached)
                return
            if letter == "e" and not dashed:
                self.environment = True
            elif letter == "f":
                self.default_columns = ["user", "pid", "ppid", "tty", "time", "cmd"]
            elif letter == "u":
                self.default_columns = ["user", "pid", "stat", "time", "command"]
            elif letter not in ("eAaxwh" if dashed else "axwh"):
                sys.exit("error: unsupported option %s" % letter)

    def selects(self, process):
        if self.pids is not None:
            return str(process.pid) in self.pids
        return self.groups is None or str(process.session) in self.groups or str(process.group) in self.groups


def ps(arguments):
    options = PsOptions(arguments)
    shown = []
    for column in options.columns or options.default_columns:
        name, equals, title = column.partition("=")
        if name not in COLUMNS:
            sys.exit('error: unknown user-defined format specifier "%s"' % name)
        shown.append((name, title if equals else COLUMNS[name][0]))
    found = [process for process in node_processes() if options.selects(process)]
    grid = [[COLUMNS[name][2](process, options.environment) for name, _ in shown] for process in found]
    titles = [title for _, title in shown]
    heading = any(titles) and "--no-headers" not in arguments and "h" not in "".join(a for a in arguments if not a.startswith("-"))
    table = ([titles] if heading else []) + grid
    if not table:
        return 1
    widths = [max([len(row[i]) for row in table] + [5 if shown[i][0] in ("pid", "ppid", "pgid", "sid") else 0]) for i in range(len(shown))]
    for row in table:
        cells = [row[i].rjust(widths[i]) if COLUMNS[name][1] else (row[i].ljust(widths[i]) if i < len(shown) - 1 else row[i]) for i, (name, _) in enumerate(shown)]
        print(" ".join(cells))
    return 0 if found else 1


def pgrep(arguments):
    import re

    full = listing = False
    pattern = None
    for argument in arguments:
        if argument.startswith("-"):
            full = full or "f" in argument
            listing = listing or "l" in argument or "a" in argument
        else:
            pattern = argument
    if pattern is None:
        return fail("pgrep: no matching criteria specified\n", 2)
    found = [p for p in node_processes() if p.pid != os.getpid() and re.search(pattern, p.command() if full else p.name)]
    for process in found:
        print("%d %s" % (process.pid, process.command()) if listing else process.pid)
    return 0 if found else 1


def pidof(arguments):
    names = [argument for argument in arguments if not argument.startswith("-")]
    found = [str(p.pid) for p in node_processes() if p.name in names or (p.words and os.path.basename(p.words[0]) in names)]
    if found:
        print(" ".join(reversed(found)))
    return 0 if found else 1


def kill(arguments):
    """Signals processes and process groups, but only those of this node."""
    number = 15
    rest = list(arguments)
    while rest and rest[0].startswith("-"):
        option = rest.pop(0)
        if option == "--":
            break
        if option in ("-s", "-n") and rest:
            name = rest.pop(0)
        elif option == "-l":
            print(" ".join(SIGNALS))
            return 0
        else:
            name = option[1:]
        name = name[3:] if name.startswith("SIG") else name
        if not name.isdigit() and name not in SIGNALS:
            return fail("kill: unknown signal %s\n" % name)
        number = int(name) if name.isdigit() else SIGNALS[name]
        if rest and rest[0].startswith("-") and rest[0] != "--":
            break
    return send_signal(number, rest)


def send_signal(number, rest):
    code = 0
    found = node_processes()
    for word in rest:
        if word == "--":
            continue
        try:
            target = int(word)
        except ValueError:
            return fail("kill: failed to parse argument: '%s'\n" % word)
        owned = any(p.pid == target for p in found) if target > 0 else target < -1 and any(p.group == -target for p in found)
        if not owned:
            sys.stderr.write("kill: (%s): No such process\n" % word)
            code = 1
            continue
        pretended = [p.pretended for p in found if p.pid == target and hasattr(p, "pretended")]
        if pretended:
            kill_pretended(pretended, number)
            continue
        try:
            os.kill(target, number)
        except OSError:
            code = 1
    return code


def kill_pretended(pretended, number):
    if number and node_state.has_plain_hosts():
        import host_units

        host_units.kill(pretended)
    elif number:
        import holders

        holders.kill(pretended)


def users_of(mount):
    """The virtual machines whose disks lie on a vPool."""
    import virsh

    vpool = mount.rstrip("/").rpartition("/")[2]
    disks = {volume["devicename"] for volume in node_state.read_json(node_state.state_path("volumes.json"), {}).values() if volume["vpool"] == vpool}
    with virsh.CurrentDomains() as domains:
        return [(2000 + domain["id"], domain["name"]) for domain in domains.ordered() if domain["id"] is not None and any("/%s.raw" % disk in disks for disk in domain["disks"])]


def fuser(arguments):
    if node_state.is_vxvm():
        import holders

        return holders.fuser(arguments)
    verbose = any("v" in argument for argument in arguments if argument.startswith("-"))
    code = 1
    for mount in [argument for argument in arguments if not argument.startswith("-")]:
        users = users_of(mount)
        if not users:
            continue
        code = 0
        if verbose:
            sys.stderr.write("                     USER        PID ACCESS COMMAND\n")
            for number, (pid, _) in enumerate(users):
                sys.stderr.write("%-20s libvirt-qemu %6d F.... qemu-system-x86\n" % (mount + ":" if number == 0 else "", pid))
        else:
            sys.stderr.write(mount + ":             ")
            sys.stderr.flush()
            print(" ".join(" %d" % pid for pid, _ in users))
    return code


def lsof(arguments):
    if node_state.is_vxvm():
        import holders

        return holders.lsof(arguments)
    users = [(pid, name, mount) for mount in arguments if mount.startswith("/") for pid, name in users_of(mount)]
    if users:
        print("COMMAND     PID USER   FD   TYPE DEVICE    SIZE/OFF NODE NAME")
    for pid, name, mount in users:
        print("qemu-syst %5d root   12u   REG   0,30 21474836480    3 %s/%s" % (pid, mount.rstrip("/"), name))
    return 0 if users else 1


def main(program, arguments):
    return {"ps": ps, "pgrep": pgrep, "pidof": pidof, "kill": kill, "fuser": fuser, "lsof": lsof}[program](arguments)

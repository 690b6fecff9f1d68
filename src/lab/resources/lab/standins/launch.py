"""Starts the stand-in that a program's name stands for."""
import _signal
import os
import sys

_signal.signal(_signal.SIGPIPE, _signal.SIG_DFL)

MODULES = {
    "df": "df", "findmnt": "df", "mountpoint": "df",
    "python": "python27", "python2": "python27", "python2.7": "python27",
    "initctl": "upstart", "start": "upstart", "stop": "upstart", "restart": "upstart", "status": "upstart", "reload": "upstart",
    "pgrep": "processes", "ps": "processes", "kill": "processes", "pidof": "processes", "fuser": "processes", "lsof": "processes",
    "vxtask": "vxtasks", "vxstat": "vxtasks", "vxvol": "vxtasks", "gabconfig": "gab", "vxfenadm": "gab",
    "hastatus": "hacli", "hatype": "hacli", "hasys": "hacli", "haclus": "hacli", "hastart": "hacli", "hastop": "hacli",
    "cfscluster": "cfs", "cfsmntadm": "cfs", "cfsdgadm": "cfs", "cfsmount": "cfs", "cfsumount": "cfs", "fsclustadm": "cfs",
    "mount": "cfs", "umount": "cfs", "vxumount": "cfs", "exportfs": "cfs", "losetup": "cfs",
    "ss": "sockets", "netstat": "sockets", "rabbitmq-diagnostics": "rabbitmqctl", "dpkg-query": "dpkg_query",
    "rbd": "ceph", "getent": "host_tools", "su": "runuser", "reboot": "shutdown", "apt-get": "apt_get",
    "apt-config": "apt_get", "dpkg-deb": "apt_get",
    "rpm": "rpm", "yum": "yum", "needs-restarting": "yum",
    "psql": "postgresql", "pg_lsclusters": "postgresql", "pg_isready": "postgresql", "pg_controldata": "postgresql",
}
KNOWN = ("virsh", "arakoon", "service", "systemctl", "journalctl", "rabbitmqctl", "ovs", "shutdown", "sudo", "date", "vxclustadm", "vxdctl", "vxdg", "vxprint", "hagrp", "hares", "ceph", "python3", "runuser")


def odd_output(program):
    """Returns the unexpected text that the fault odd-output makes this program print, or None."""
    path = os.path.join(os.environ.get("LAB_NODE_DIR", ""), "faults.json")
    try:
        with open(path) as file:
            text = file.read()
    except OSError:
        return None
    if "odd-output" not in text:
        return None
    import node_state

    parameters = node_state.fault("odd-output")
    if parameters is None or parameters.get("program") != program:
        return None
    return parameters.get("text") or "~~ %s: unexpected maintenance banner 7f03 ~~" % program


def forget_coerced_locale():
    """Removes an LC_CTYPE that Python has added, so that child processes do not inherit it."""
    if "LC_CTYPE" in os.environ:
        with open("/proc/self/environ", "rb") as file:
            if b"\0LC_CTYPE=" not in b"\0" + file.read():
                del os.environ["LC_CTYPE"]


def main(program, arguments):
    forget_coerced_locale()
    odd = odd_output(program)
    if odd is not None:
        print(odd)
        return 0
    name = MODULES.get(program) or (program if program in KNOWN else "application" if program.endswith("ctl") else "files")
    return __import__(name).main(program, arguments)


def run(program, arguments):
    """Runs the stand-in and exits with its code."""
    code = main(program, arguments)
    try:
        sys.stdout.flush()
    except BrokenPipeError:
        code = 141
    sys.stderr.flush()
    os._exit(code or 0)

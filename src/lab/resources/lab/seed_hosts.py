"""Seeds plain hosts. They resemble Debian 12 and run the services of their definition, such as PostgreSQL."""
import os
import shutil

from seed import write

KERNEL = ("6.1.0-28-amd64", "#1 SMP PREEMPT_DYNAMIC Debian 6.1.119-1 (2024-11-22)")
PRETENDED = "df findmnt mountpoint ps pgrep pidof kill ss netstat service shutdown sudo systemctl journalctl python3".split()


def pretended_names(definition):
    return PRETENDED + "su runuser psql pg_lsclusters pg_isready pg_controldata".split()


def make_tree(node_dir, node, definition, more=()):
    """Creates a host's file tree, with the stack's own directories from `more`."""
    root = os.path.join(node_dir, "root")
    shutil.rmtree(root, ignore_errors=True)
    home = os.path.join(node_dir, "home")
    shutil.rmtree(home, ignore_errors=True)
    os.makedirs(home)
    for directory in ("etc", "proc/1", "tmp", "root", "var/log", "var/lib", "var/tmp", "var/run", "mnt", "opt") + tuple(more):
        os.makedirs(os.path.join(root, directory), exist_ok=True)
    write(root + "/etc/hostname", node["name"] + "\n")
    write(root + "/etc/machine-id", node["machineId"].ljust(32, "0") + "\n")
    write(root + "/etc/os-release", 'PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"\nNAME="Debian GNU/Linux"\nVERSION_ID="12"\nID=debian\n')
    write(root + "/proc/1/comm", "systemd\n")
    write(root + "/proc/uptime", "86400.00 340000.00\n")


def make_state(state, moment):
    import hosts
    import postgresql

    write_state(state, hosts.begin(moment, postgresql.unit_names))


def write_state(state, saved):
    import node_state

    saved["seen"] = node_state.signatures()
    node_state.write_json(os.path.join(state, "hosts.json"), saved)

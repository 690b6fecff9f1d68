"""Seeds plain hosts. They resemble Debian 12 and run the services of their definition, such as PostgreSQL."""
import os

import hosts
import node_state
import postgresql
from seed_files import fresh_root, write

KERNEL = ("6.1.0-28-amd64", "#1 SMP PREEMPT_DYNAMIC Debian 6.1.119-1 (2024-11-22)")
PRETENDED = "df findmnt mountpoint ps pgrep pidof kill ss netstat service shutdown reboot apt-get apt-config dpkg-deb dpkg-query sudo systemctl journalctl python3".split()


def pretended_names(node):
    return PRETENDED + "su runuser psql pg_lsclusters pg_isready pg_controldata".split()


def make_tree(node_dir, node, definition, more=()):
    """Creates a host's file tree, with the stack's own directories from `more`."""
    root = fresh_root(node_dir, node, ("boot", "var/lib", "var/tmp", *more))
    write(root + "/boot/release", KERNEL[0] + "\n")
    write(root + "/etc/machine-id", node["machineId"].ljust(32, "0") + "\n")
    write(root + "/etc/os-release", 'PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"\nNAME="Debian GNU/Linux"\nVERSION_ID="12"\nID=debian\n')


def make_state(state, moment):
    write_state(state, hosts.begin(moment, postgresql.unit_names))


def write_state(state, saved):
    saved["seen"] = node_state.signatures()
    node_state.write_json(os.path.join(state, "hosts.json"), saved)

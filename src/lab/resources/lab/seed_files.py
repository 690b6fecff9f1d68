"""Writes the files that the nodes of every stack have."""
import os
import shutil


def write(path, text, mode=None):
    with open(path, "w", encoding="utf-8") as file:
        file.write(text)
    if mode is not None:
        os.chmod(path, mode)


def fresh_root(node_dir, node, directories):
    """Empties a node's home and its file tree. Returns the tree's root, with the common directories and the given ones."""
    root, home = os.path.join(node_dir, "root"), os.path.join(node_dir, "home")
    shutil.rmtree(root, ignore_errors=True)
    shutil.rmtree(home, ignore_errors=True)
    os.makedirs(home)
    for directory in ("etc", "proc/1", "tmp", "root", "var/log", "var/run", "mnt", "opt", *directories):
        os.makedirs(os.path.join(root, directory))
    write(root + "/etc/hostname", node["name"] + "\n")
    write(root + "/proc/1/comm", "init\n" if node.get("init") == "upstart" else "systemd\n")
    write(root + "/proc/uptime", "86400.00 340000.00\n")
    return root

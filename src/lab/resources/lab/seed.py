"""Lays out a pretended cluster: seed.py <cluster directory> <definition.json>.

Recreates state, effects, faults, file trees and programs, and switches every node on. Keeps each node's ports and any
foreign files. A second run gives the same result. Each stack has a module, which STACKS names.
It supplies KERNEL, pretended_names, make_tree and make_state.
"""
import hashlib
import importlib
import json
import os
import shutil
import sys
import uuid

# Nothing is written beside the programs, which may lie in a folder that is packed.
sys.dont_write_bytecode = sys.pycache_prefix is None

from seed_files import write  # noqa: E402

HERE = os.path.dirname(os.path.abspath(__file__))
PYTHON = os.path.realpath(sys.executable)

# The machine's own programs, unchanged.
OWN = (
    "[ arch basename comm dirname echo expr false fold getopt join nl nproc paste pathchk printf pwd rev seq sleep test tr true tsort tty yes "
    "sh dash bash flock nice nohup printenv setsid stdbuf timeout xargs"
).split()
# The machine's own programs with path arguments mapped into the node's tree.
MAPPED = (
    "awk cat chmod chown cmp cp cut dd diff du egrep fgrep file find gawk grep gzip head ln ls mawk md5sum mkdir mktemp mv od readlink realpath "
    "rm rmdir sed sha1sum sha256sum sort stat tac tail tar tee touch truncate uniq wc zcat"
).split()
# The machine's own programs behind a script that checks their arguments.
WRAPPED = ["env", "date"]
# Never the machine's own, whatever PATH is appended.
DANGEROUS = (
    "shutdown reboot halt poweroff init telinit runlevel systemctl service initctl start stop restart reload mount umount fusermount fusermount3 "
    "kexec killall killall5 pkill skill snice swapon swapoff mkfs fsck fdisk sfdisk parted wipefs blkdiscard losetup dmsetup lvm vgchange lvchange "
    "modprobe rmmod insmod sysctl iptables ip6tables nft ip ifconfig ifup ifdown route tc hwclock timedatectl hostnamectl loginctl journalctl "
    "useradd userdel usermod groupadd groupdel passwd chpasswd su chroot pivot_root unshare nsenter runuser start-stop-daemon invoke-rc.d update-rc.d "
    "dpkg apt apt-get dnf yum zypper rpm docker podman ipmitool etherwake sshd crontab at ldconfig sync"
).split()
REFUSING = "refused-on-a-pretended-node"
STAMP = ".seeded"
STACKS = {"open-vstorage": "seed_ovs", "vxvm": "seed_vxvm", "ceph": "seed_ceph", "hosts": "seed_hosts"}
# Linux reads 127 bytes of the first line before 5.1.
LONGEST_INTERPRETER_PATH = 120
APPENDED = ("/usr/sbin", "/sbin", "/usr/local/sbin")


def quote(text):
    return "'" + text.replace("'", "'\\''") + "'"


def write_system_uuid(node_dir, node):
    """Writes the firmware's UUID, which the controller reports too. Upstart nodes use the byte order of SMBIOS 2.4."""
    own = uuid.UUID(bytes=hashlib.md5(("system/" + node["name"]).encode()).digest(), version=3)
    folder = os.path.join(node_dir, "root/sys/class/dmi/id")
    os.makedirs(folder)
    write(os.path.join(folder, "product_uuid"), str(uuid.UUID(bytes=own.bytes_le) if node.get("init") == "upstart" else own) + "\n", 0o400)


def real_program(program):
    for directory in ("/usr/bin", "/bin"):
        if os.access(directory + "/" + program, os.X_OK):
            return directory + "/" + program
    return None


# Programs


def python_paths(cluster_dir):
    # One cache for all clusters of a lab: compiling the stand-ins is most of what their first call costs.
    cache = sys.pycache_prefix or os.path.join(os.path.dirname(cluster_dir), ".pycache")
    return PYTHON, cache, os.path.join(HERE, "standins")


def launcher(cluster_dir):
    python, cache, standins = python_paths(cluster_dir)
    return "%s -SEs -X pycache_prefix=%s %s" % (quote(python), quote(cache), quote(os.path.join(standins, "start.py")))


def stand_in_script(cluster_dir, name):
    """Returns the script that starts a stand-in. It skips the shell if Python's path fits into a #! line."""
    python, cache, standins = python_paths(cluster_dir)
    if len(python) > LONGEST_INTERPRETER_PATH or len(python.split()) != 1:
        return '#!/bin/sh\nexec %s %s "$@"\n' % (launcher(cluster_dir), name)
    return "#!%s -SEs\nimport sys\nsys.pycache_prefix, sys.path[0] = %r, %r\nimport launch\nlaunch.run(%r, sys.argv[1:])\n" % (python, cache, standins, name)


def under_its_name(name, real):
    """Returns a line that runs the real program by name. It exposes the machine's PATH, so the program must start no other."""
    return 'PATH=%s exec %s "$@"\n' % (os.path.dirname(real), name)


# They may run other programs, so that the node's PATH has to stay.
MAY_START_OTHERS = ("awk", "find", "gawk", "mawk", "sed", "sort", "tar", "gzip", "zcat")


# Shell functions that start no program. Starting Python costs ten times as much as the shell.
HAS_FAULT = """\
has_fault() {
  while read -r lab_line || [ -n "$lab_line" ]; do case $lab_line in *"$1"*) return 0 ;; esac; done 2>/dev/null < "$LAB_NODE_DIR/faults.json"
  return 1
}
"""
# is_plain: whether a path below the node's directory needs no stand-in. Neither it nor a folder above it is a link.
MAPPING_SCRIPT = "#!/bin/sh\n" + HAS_FAULT + """\
stand_in() { exec %(launch)s %(name)s "$@"; }
is_plain() {
  case $1 in *..*|*//*|*/./*|*/.|*/) return 1 ;; esac
  lab_part=$1
  while [ "$lab_part" != "$LAB_NODE_DIR" ]; do [ ! -L "$lab_part" ] || return 1; lab_part=${lab_part%%/*}; done
  ! has_fault odd-output
}
case $PWD in "$LAB_NODE_DIR"*) ;; *) stand_in "$@" ;; esac
%(shortcut)sfor argument; do
  case $argument in
    "$LAB_NODE_DIR"/home/*) is_plain "$argument" || stand_in "$@" ;;
    /*|*=/*|-*/*|*..*) stand_in "$@" ;;
  esac
done
%(at_once)s"""
# Most calls of a mapped program are `cat` of one file that paths.py would neither redirect nor write anew.
CAT_SHORTCUT = """\
file=$LAB_NODE_DIR/root$1
is_as_stored() {
  case $1 in
    "$LAB_NODE_DIR"*|*[!A-Za-z0-9_./-]*|/etc/mtab) false ;;
    /etc/openvstorage_id) ! has_fault wrong-identity ;;
    /proc/sys/kernel/random/boot_id) [ -f "$file" ] && [ "$file" -nt "$LAB_NODE_DIR/power.json" ] ;;
    /etc/*|/opt/*|/sys/*|/proc/1/*) true ;;
    *) false ;;
  esac
}
if [ $# = 1 ] && is_as_stored "$1" && is_plain "$file"; then
  if [ -f "$file" ] && [ -r "$file" ]; then
    set -- "$file"
    %s
  fi
  if [ ! -e "$file" ] && [ -d "${file%%/*}" ] && [ -x "${file%%/*}" ]; then echo "cat: $1: No such file or directory" >&2; exit 1; fi
fi
"""


def mapping_script(launch, name, real):
    """Returns a script that runs the real program directly, or through the stand-in if a path may leave the node."""
    at_once = 'exec %s "$@"\n' % quote(real) if name in MAY_START_OTHERS else under_its_name(name, real)
    shortcut = CAT_SHORTCUT % at_once.strip() if name == "cat" else ""
    return MAPPING_SCRIPT % {"launch": launch, "name": name, "shortcut": shortcut, "at_once": at_once}


# An emptied environment would bring back the machine's own PATH.
ENV_SCRIPT = """#!/bin/sh
for argument; do
  case $argument in
    PATH="$LAB_NODE_DIR/bin"|PATH="$LAB_NODE_DIR/bin":*) ;;
    PATH=*|LAB_*=*) echo "env: $argument: refused on a pretended node" >&2; exit 125 ;;
    -|-i*|--ignore-environment|-S*|--split-string*|-uPATH|-uLAB_*|--unset=PATH|--unset=LAB_*) echo "env: $argument: refused on a pretended node" >&2; exit 125 ;;
    -u|-C|--chdir) ;;
    PATH|LAB_*) echo "env: $argument: refused on a pretended node" >&2; exit 125 ;;
    -*|*=*) ;;
    *) break ;;
  esac
done
exec %s "$@"
"""
# The machine's clock is read, never set.
DATE_SCRIPT = "#!/bin/sh\n" + HAS_FAULT + """\
before=
for argument; do
  case $before in -d|--date|-r) before=$argument; continue ;; esac
  case $argument in
    -s*|-us*|--s*) echo "date: cannot set date: refused on a pretended node" >&2; exit 1 ;;
    -*|+*) ;;
    *) echo "date: cannot set date: refused on a pretended node" >&2; exit 1 ;;
  esac
  before=$argument
done
case $* in */*) exec %s date "$@" ;; esac
if has_fault clock-skew; then exec %s date "$@"; fi
exec %s "$@"
"""
REFUSING_SCRIPT = '#!/bin/sh\necho "$(/usr/bin/basename "$0"): refused: this is a pretended node, and this program would touch the machine that pretends it" >&2\nexit 1\n'
# Sets $name to the host's name. It starts no program.
HOST_NAME = "#!/bin/sh\n" + HAS_FAULT + """\
name=$LAB_NODE
if has_fault full-domain-name; then name=$LAB_NODE.lab.example; fi
"""
UNAME_SCRIPT = HOST_NAME + """\
release=%s
if [ -f "$LAB_NODE_DIR/root/boot/release" ]; then read -r release < "$LAB_NODE_DIR/root/boot/release"; fi
case $1 in
  ""|-s) echo Linux ;;
  -n) echo "$name" ;;
  -r) echo "$release" ;;
  -m|-p|-i) echo x86_64 ;;
  -a) echo "Linux $name $release %s x86_64 x86_64 x86_64 GNU/Linux" ;;
  *) echo Linux ;;
esac
"""


def shell_scripts(launch, release, version):
    env = real_program("env") or "/usr/bin/env"
    date = real_program("date") or "/bin/date"
    return {
        "env": ENV_SCRIPT % quote(env),
        "date": DATE_SCRIPT % (launch, launch, quote(date)),
        "hostname": HOST_NAME + 'case $1 in -f|--fqdn|"") echo "$name" ;; -s) echo "$LAB_NODE" ;; -I|-i) echo 127.0.0.1 ;; *) echo "hostname: you must be root to change the host name" >&2; exit 1 ;; esac\n',
        "whoami": "#!/bin/sh\necho root\n",
        "id": '#!/bin/sh\ncase $* in -u|-g) echo 0 ;; -un|-gn|"-u -n"|"-n -u") echo root ;; *) echo "uid=0(root) gid=0(root) groups=0(root)" ;; esac\n',
        "uname": UNAME_SCRIPT % (release, version),
        "sync": "#!/bin/sh\nexit 0\n",
        "runlevel": "#!/bin/sh\necho N 2\n",
    }


def make_programs(node_dir, cluster_dir, appended, names, kernel):
    """Fills a node's bin directory. Each of `names` gets a stand-in, and uname prints `kernel`."""
    directory = os.path.join(node_dir, "bin")
    launch = launcher(cluster_dir)
    programs = {}
    for name in MAPPED:
        real = real_program(name)
        if real is not None:
            programs[name] = mapping_script(launch, name, real)
    for name in names:
        programs[name] = stand_in_script(cluster_dir, name)
    programs.update(shell_scripts(launch, *kernel))
    programs[REFUSING] = REFUSING_SCRIPT
    # a link, not a script: the program still hears the name that it was called by, and says it in its complaints
    links = {name: real_program(name) for name in OWN if real_program(name) is not None and name not in programs}
    links.update((name, REFUSING) for name in (set(DANGEROUS) | appended) - set(programs) - set(links))
    stamp = hashlib.sha256(json.dumps([programs, links], sort_keys=True).encode()).hexdigest()
    if is_as_stamped(directory, stamp, len(programs) + len(links)):
        return
    shutil.rmtree(directory, ignore_errors=True)
    os.mkdir(directory)
    for name, text in programs.items():
        write(os.path.join(directory, name), text, 0o755)
    for name, target in links.items():
        os.symlink(target, os.path.join(directory, name))
    write(os.path.join(directory, STAMP), stamp)


def is_as_stamped(directory, stamp, count):
    """Whether the programs exist already. Creating these thousands of files takes most of the time of seeding."""
    try:
        with open(os.path.join(directory, STAMP), encoding="utf-8") as file:
            return file.read() == stamp and len(os.listdir(directory)) == count + 1
    except OSError:
        return False


def appended_programs():
    """Returns the machine's programs in the directories that a caller may append to PATH."""
    names = set()
    for directory in APPENDED:
        if os.path.isdir(directory):
            names.update(os.listdir(directory))
    return names


# The cluster


def seed(cluster_dir, definition):
    sys.path.insert(0, os.path.join(HERE, "standins"))
    os.environ["LAB_CLUSTER_DIR"] = cluster_dir
    import node_state

    state = os.path.join(cluster_dir, "state")
    os.makedirs(state, exist_ok=True)
    appended = appended_programs()
    with node_state.Lock(directory=state):
        for name in os.listdir(state):
            if name.endswith(".json") or name.endswith(".tmp"):
                os.unlink(os.path.join(state, name))
        module = STACKS.get(definition.get("stack"), "seed_ovs")
        if module == "seed_ovs":
            definition = dict(definition, nodes=[dict({"era": "A", "init": "upstart"}, **node) for node in definition["nodes"]])
        node_state.write_json(os.path.join(cluster_dir, "cluster.json"), definition)
        stack = importlib.import_module(module)
        moment = node_state.now()
        for node in definition["nodes"]:
            seed_node(cluster_dir, node, definition, stack, appended)
        stack.make_state(state, moment)


def seed_node(cluster_dir, node, definition, stack, appended):
    node_dir = os.path.join(cluster_dir, node["name"])
    os.makedirs(node_dir, exist_ok=True)
    reset_node_files(node_dir, node)
    stack.make_tree(node_dir, node, definition)
    make_programs(node_dir, cluster_dir, appended, stack.pretended_names(node), stack.KERNEL)
    write_system_uuid(node_dir, node)


def reset_node_files(node_dir, node):
    import node_state

    known = node_state.read_json(os.path.join(node_dir, "node.json"), {})
    kept = {port: known[port] for port in ("port", "controllerPort") if port in known}
    described = {key: node[key] for key in ("name", "role", "machineId", "era", "init") if key in node}
    node_state.write_json(os.path.join(node_dir, "node.json"), {**described, **kept})
    node_state.write_json(os.path.join(node_dir, "power.json"), {"power": "on", "goingDownAt": None, "tailSeconds": node.get("shutdownTailSeconds", 4)})
    node_state.write_json(os.path.join(node_dir, "faults.json"), {})
    write(os.path.join(node_dir, "effects.jsonl"), "")
    shutil.rmtree(os.path.join(node_dir, "logs"), ignore_errors=True)


def main():
    if len(sys.argv) != 3:
        sys.stderr.write("usage: seed.py <cluster directory> <definition.json>\n")
        return 2
    with open(sys.argv[2], encoding="utf-8") as file:
        definition = json.load(file)
    seed(os.path.abspath(sys.argv[1]), definition)
    return 0


if __name__ == "__main__":
    sys.exit(main())

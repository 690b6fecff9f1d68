"""Seeds an Open vStorage cluster: hosts like Ubuntu, their services, vPools, volumes and virtual machines."""
import hashlib
import os
import shutil
import uuid

import graph
import node_state
from node_state import has_store, write_json
from seed_files import fresh_root, write
from volumes import MIB, fresh, storage_address

KERNEL = ("3.13.0-71-generic", "#114-Ubuntu SMP Tue Dec 1 02:34:22 UTC 2015")
GIB = 1024 * MIB
NAMESPACE = uuid.UUID("6f0f4a52-3a7e-4a55-9b7e-0c3a3f1d2b10")
# Pretended programs: (names, the kinds of node that have them).
PRETENDED = (
    ("df findmnt mountpoint ps pgrep pidof kill fuser lsof ss netstat service shutdown sudo dpkg-query dpkg-deb apt-get apt-config", lambda node: True),
    ("python2.7 python2 python", lambda node: True),
    ("initctl status start stop restart reload", lambda node: node["init"] == "upstart"),
    ("systemctl journalctl", lambda node: node["init"] == "systemd"),
    ("rabbitmq-diagnostics", lambda node: node["init"] == "systemd" and node["role"] != "backend"),
    ("virsh rabbitmqctl ovs", lambda node: node["role"] != "backend"),
    ("arakoon", lambda node: node["role"] == "master"),
)
# How long everything has been running, as /proc/uptime says too.
UP_SECONDS = 86400


def pretended_names(node):
    return [name for names, has in PRETENDED if has(node) for name in names.split()]


def stable_number(*words):
    return int(hashlib.sha256("/".join(words).encode()).hexdigest()[:8], 16)


# Services (field notes 1.6 and 7)


def databases(definition):
    """The Arakoon clusters of the masters (field notes 3.3)."""
    names = (["config"] if has_store() else []) + ["ovsdb", "voldrv"]
    for backend in definition.get("backends", []):
        names += [backend + "-abm", backend + "-nsm_0"]
    return names


def service_names(node, definition):
    upstart = node["init"] == "upstart"
    names = ["ssh" if upstart else "sshd", "cron"]
    if node["role"] == "backend":
        asds = ["alba-asd-" + asd for asd in node.get("asds", [])]
        return names + (["alba-asdmanager"] + asds if node["era"] == "A" else ["asd-watcher", "asd-manager"] + asds)
    names += ["memcached", "nginx", "rabbitmq-server", "libvirt-bin" if upstart else "libvirtd"]
    names += ["ovs-watcher-framework", "ovs-workers", "ovs-volumerouter-consumer", "ovs-support-agent"]
    names += ["ovs-watcher-config"] if has_store() else []
    if not upstart:
        names += ["ovs-vswitchd"]
    if node["role"] == "master":
        names += ["ovs-scheduled-tasks", "ovs-webapp-api"] + ["ovs-arakoon-" + database for database in databases(definition) if database in ("config", "ovsdb", "voldrv")]
        names += ["ovs-snmp"] if node["era"] == "A" else []
        for backend in definition.get("backends", []):
            names += ["ovs-arakoon-%s-abm" % backend, "ovs-arakoon-%s-nsm_0" % backend, "ovs-alba-maintenance_" + backend]
            names += ["ovs-alba-rebalancer_" + backend] if node["era"] == "A" else []
    for vpool in node.get("vpools", []):
        names += ["ovs-volumedriver_" + vpool, "ovs-dtl_" + vpool, "ovs-albaproxy_" + vpool + ("" if node["era"] == "A" else "_0")]
    if node.get("vpools"):
        names.append("ovs-watcher-volumedriver")
    return names


def services(node, definition, moment):
    sysv = ("memcached", "nginx", "rabbitmq-server", "cron") if node["init"] == "upstart" else ()
    found = {}
    for name in service_names(node, definition):
        manager = "systemd" if node["init"] == "systemd" else ("sysv" if name in sysv else "upstart")
        found[name] = {"state": "running", "manager": manager, "pid": 1000 + stable_number(node["name"], name) % 30000, "since": moment - UP_SECONDS}
    return found


# File tree


def make_tree(node_dir, node, definition):
    root = fresh_root(node_dir, node, ("boot", "proc/net", "var/log/upstart", "var/log/ovs/volumedriver", "var/log/rabbitmq", "var/log/libvirt", ".faulted"))
    write_domains(root, node, definition)
    write(root + "/boot/release", KERNEL[0] + "\n")
    write(root + "/etc/openvstorage_id", node["machineId"] + "\n")
    write(root + "/.faulted/openvstorage_id", "Zz9" + node["machineId"][3:] + "\n")
    for name in ("tcp", "tcp6"):
        write(root + "/proc/net/" + name, "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n")
    write(root + "/proc/net/fib_trie", "Local:\n  +-- 0.0.0.0/0 3 0 5\n" + "".join(
        "     |-- %s\n        /32 host LOCAL\n" % address for address in ("127.0.0.1", storage_address(node["name"]))))
    write_release_files(root, node, definition)
    if node["role"] == "backend":
        for asd in node.get("asds", []):
            os.makedirs(root + "/mnt/alba-asd/" + asd)
            write_json(root + "/mnt/alba-asd/%s/asd.json" % asd, {"asd_id": asd, "node_id": node["machineId"], "port": 8600})
        return
    make_framework_tree(root, node, definition)


def write_release_files(root, node, definition):
    if node["init"] == "upstart":
        write(root + "/etc/lsb-release", 'DISTRIB_ID=Ubuntu\nDISTRIB_RELEASE=14.04\nDISTRIB_CODENAME=trusty\nDISTRIB_DESCRIPTION="Ubuntu 14.04.3 LTS"\n')
        write(root + "/etc/os-release", 'NAME="Ubuntu"\nVERSION="14.04.3 LTS, Trusty Tahr"\nID=ubuntu\nVERSION_ID="14.04"\n')
        os.makedirs(root + "/etc/init")
        for name, service in services(node, definition, 0).items():
            if service["manager"] == "upstart":
                write(root + "/etc/init/%s.conf" % name, 'description "%s"\n\nrespawn\nrespawn limit 10 5\n' % name)
    else:
        write(root + "/etc/os-release", 'NAME="Ubuntu"\nVERSION="16.04 LTS (Xenial Xerus)"\nID=ubuntu\nVERSION_ID="16.04"\n')


def make_framework_tree(root, node, definition):
    config = root + "/opt/OpenvStorage/config"
    os.makedirs(config)
    if has_store():
        # These files point to the store, which holds all other settings.
        write_json(config + "/framework.json", {"configuration_store": "arakoon"})
        write(config + "/arakoon_cacc.ini", arakoon_config("config", definition))
    else:
        make_config_files(config, node, definition)
    for vpool in node.get("vpools", []):
        os.makedirs(root + "/mnt/" + vpool)
        os.makedirs(root + "/.unmounted/mnt/" + vpool)
        if node["era"] == "A":
            write(root + "/var/log/ovs/volumedriver/%s.log" % vpool, "")


def make_config_files(config, node, definition):
    """Writes the configuration of era A, which lies in files on each node."""
    os.makedirs(config + "/storagedriver/storagedriver")
    core = {"setupcompleted": True, "nodetype": node["role"].upper(), "ovsdb": "ovsdb", "versions": {"ovs": 5}}
    write_json(config + "/ovs.json", {"core": core, "webapps": {"main_secret": "*"}, "support": {"enabled": True, "cid": "lab", "nid": node["machineId"]}})
    if node["role"] == "master":
        for database in databases(definition):
            os.makedirs(config + "/arakoon/" + database)
            write(config + "/arakoon/%s/%s.cfg" % (database, database), arakoon_config(database, definition))
    for vpool in definition["vpools"]:
        if vpool["name"] in node.get("vpools", []):
            write_json(config + "/storagedriver/storagedriver/%s.json" % vpool["name"], storagedriver_config(vpool["name"], node))
            write_json(config + "/storagedriver/storagedriver/%s_alba.json" % vpool["name"], {"log_level": "info", "port": 26203, "albamgr_cfg_file": "be1-abm.cfg"})


def arakoon_config(database, definition):
    masters = [each for each in definition["nodes"] if each["role"] == "master"]
    lines = ["[global]", "cluster = " + ",".join(each["machineId"] for each in masters), "cluster_id = " + database]
    for each in masters:
        lines += ["", "[%s]" % each["machineId"], "name = " + each["machineId"], "ip = 127.0.0.1", "client_port = 26400", "messaging_port = 26401",
                  "home = /opt/OpenvStorage/db/arakoon/" + database, "log_level = info"]
    return "\n".join(lines) + "\n"


def storagedriver_config(name, node):
    return {
        "volume_router": {"vrouter_id": name + node["machineId"], "vrouter_volume_read_threshold": 1024},
        "volume_router_cluster": {"vrouter_cluster_id": str(uuid.uuid5(NAMESPACE, name))},
        "volume_manager": {"tlog_path": "/mnt/storage/%s_tlogs" % name, "metadata_path": "/mnt/storage/%s_metadata" % name},
        "threadpool_component": {"num_threads": 4},
        "backend_connection_manager": {"backend_type": "ALBA", "alba_connection_host": "127.0.0.1", "alba_connection_port": 26203},
    }


def config_store(definition):
    """Builds the configuration of era B, which lies under keys in Arakoon (field notes 0 and 3.1)."""
    keys = {}
    for database in databases(definition):
        if database != "config":
            keys["ovs/arakoon/%s/config" % database] = arakoon_config(database, definition)
    keys["ovs/framework/arakoon_clusters"] = {"ovsdb": "ovsdb", "voldrv": "voldrv"}
    keys["ovs/framework/memcache"] = {"endpoints": [], "metadata": {"internal": True}}
    keys["ovs/framework/messagequeue"] = {"endpoints": [], "metadata": {"internal": True}, "protocol": "amqp", "user": "ovs", "password": "lab"}
    for node in definition["nodes"]:
        if node["role"] != "backend":
            keys["ovs/framework/hosts/%s/type" % node["machineId"]] = node["role"].upper()
        for vpool in definition["vpools"]:
            if vpool["name"] in node.get("vpools", []):
                keys["ovs/vpools/%s/hosts/%s%s/config" % (vpool["guid"], vpool["name"], node["machineId"])] = storagedriver_config(vpool["name"], node)
    return keys


def make_vpools(state, definition):
    """Creates the files of each vPool, which its nodes share. A volume's file has one MiB for each GiB of the volume."""
    shutil.rmtree(os.path.join(state, "vpools"), ignore_errors=True)
    for vpool in definition["vpools"]:
        directory = os.path.join(state, "vpools", vpool["name"])
        os.makedirs(directory)
        for volume in definition.get("volumes", []):
            if volume["vpool"] == vpool["name"]:
                with open(directory + "/%s.raw" % volume["name"], "wb") as file:
                    file.truncate(volume["sizeGiB"] * MIB)


def write_domains(root, node, definition):
    """Writes libvirt's file for each virtual machine, with only the parts that are read."""
    mounts = {vpool["name"]: vpool["mount"] for vpool in definition["vpools"]}
    pools = {volume["name"]: volume["vpool"] for volume in definition.get("volumes", [])}
    os.makedirs(root + "/etc/libvirt/qemu")
    for machine in definition.get("virtualMachines", []):
        if machine["node"] == node["name"]:
            disks = "".join(
                "    <disk type='file' device='disk'>\n      <source file='%s/%s.raw'/>\n    </disk>\n" % (mounts[pools[disk]], disk)
                for disk in machine.get("disks", []) if disk in pools)
            write(
                "%s/etc/libvirt/qemu/%s.xml" % (root, machine["name"]),
                "<domain type='kvm'>\n  <name>%s</name>\n  <devices>\n%s  </devices>\n</domain>\n" % (machine["name"], disks))


def virtual_machines(node, definition):
    found = []
    for machine in definition.get("virtualMachines", []):
        if machine["node"] == node["name"]:
            running = machine["state"] != "shut off"
            found.append({
                "name": machine["name"], "id": len(found) + 1 if running else None, "uuid": str(uuid.uuid5(NAMESPACE, machine["name"])), "state": machine["state"],
                "reason": {"running": "booted", "paused": "user"}.get(machine["state"], "shutdown"), "autostart": machine["autostart"], "acpi": machine.get("acpi", True),
                "shutdownSeconds": machine.get("shutdownSeconds", 5), "memoryKiB": machine.get("memoryKiB", 2097152), "vcpus": machine.get("vcpus", 2), "offAt": None,
                "disks": machine.get("disks", []),
            })
    return found


def volumes(definition):
    found = {}
    for volume in definition.get("volumes", []):
        identity = str(uuid.uuid5(NAMESPACE, volume["vpool"] + "/" + volume["name"]))
        found[identity] = each = fresh(identity, volume["vpool"], "/%s.raw" % volume["name"], volume["owner"], volume["sizeGiB"] * GIB)
        each.update({"type": volume.get("type", "BASE"), "storedBytes": volume.get("storedMiB", 0) * MIB, "pendingBytes": volume.get("pendingMiB", 0) * MIB})
        if each["type"] == "TEMPLATE" or "failoverMode" in volume:
            # Its state is what the definition says, whichever nodes run.
            each.update({"failoverMode": volume.get("failoverMode", each["failoverMode"]), "dtl": None})
    return found


def make_state(state, moment):
    definition = node_state.cluster()
    for node in definition["nodes"]:
        node_dir = node_state.node_dir(node["name"])
        write_json(os.path.join(node_dir, "vms.json"), virtual_machines(node, definition))
        write_json(os.path.join(node_dir, "services.json"), services(node, definition, moment))
    make_vpools(state, definition)
    write_json(os.path.join(state, "volumes.json"), volumes(definition))
    if has_store():
        write_json(os.path.join(state, "config-store.json"), config_store(definition))
    write_json(os.path.join(state, "graph.json"), graph.begin(moment))
    write_json(os.path.join(state, "uploads.json"), {})

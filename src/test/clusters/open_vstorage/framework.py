"""Puts the stand-ins of Open vStorage on a node, with the units and the configuration of a release after 2.7.2."""
import json
from collections.abc import Sequence
from pathlib import Path
from urllib.parse import quote

from harness import Node

VPOOL = "quay01"
MOUNT = f"/mnt/{VPOOL}"
DATA = "/var/lib/volumedriver/data"
SNAPSHOTS = "/var/lib/volumedriver/snapshots.json"
STANDINS = "/opt/standins"
STORE = "/opt/OpenvStorage/config/store"
ACCESS_FILE = "/opt/OpenvStorage/config/arakoon_cacc.ini"
VPOOL_KEY = "ovs/vpools/5b1f0c52-2f6e-4e0c-9d0a-7d1f7c1a0001/hosts/{storagedriver}/config"
IDLE = "/bin/sleep infinity"


def url(key: str) -> str:
    return f"arakoon://config/{key}?ini={quote(ACCESS_FILE, safe='')}"


def machine_id(node: Node) -> str:
    return f"Hb7Kq2LmXa91Pz{node.number}"


def storagedriver(node: Node) -> str:
    return VPOOL + machine_id(node)


def volumes(node: Node) -> list[str]:
    return [f"{node.number:08}-0000-4000-8000-{index:012}" for index in range(3)]


def install(node: Node, nodes: Sequence[Node]) -> None:
    _install_programs(node)
    _configure_framework(node, [each for each in nodes if "master" in each.roles])
    _configure_vpool(node, nodes)
    _add_services(node)
    if "master" in node.roles:
        _add_master_services(node)


def _install_programs(node: Node) -> None:
    modules = "/usr/lib/python3/dist-packages"
    node.disk.copy(Path(__file__).parent / "standins", STANDINS)
    node.disk.write(f"{modules}/standins.pth", f"{STANDINS}\n")
    node.disk.link(f"{modules}/volumedriver/storagerouter", STANDINS)
    node.disk.link("/usr/bin/arakoon", f"{STANDINS}/arakoon.py")
    node.disk.link("/usr/bin/ovs", f"{STANDINS}/ovs.py")
    node.disk.link("/usr/bin/python2.7", "python3")


def _configure_framework(node: Node, masters: Sequence[Node]) -> None:
    node.disk.write("/etc/openvstorage_id", machine_id(node))
    node.disk.write(f"{STORE}/ovs/framework/hosts/{machine_id(node)}/type", json.dumps(node.roles[0].upper()))
    for cluster, port in {"config": 26400, "ovsdb": 26402, "voldrv": 26404}.items():
        ini = f"[global]\ncluster_id = {cluster}\ncluster = {','.join(map(machine_id, masters))}\n"
        ini += "".join(f"[{machine_id(each)}]\nip = {each.address}\nclient_port = {port}\n" for each in masters)
        node.disk.write(ACCESS_FILE if cluster == "config" else f"{STORE}/ovs/arakoon/{cluster}/config", ini)


def _configure_vpool(node: Node, nodes: Sequence[Node]) -> None:
    registry = {volume: {"owner": storagedriver(owner), "type": "BASE", "upload_seconds": 2 + 3 * index}
                for owner in nodes for index, volume in enumerate(volumes(owner))}
    registry["00000009-0000-4000-8000-000000000001"] = {"owner": storagedriver(nodes[0]), "type": "TEMPLATE"}
    config = {"id": storagedriver(node), "volumes": registry, "addresses": {storagedriver(each): each.address for each in nodes}}
    node.disk.write(f"{STORE}/{VPOOL_KEY.format(storagedriver=storagedriver(node))}", json.dumps(config))
    node.disk.write(SNAPSHOTS, "[]")
    for folder in DATA, MOUNT:
        node.disk.path(folder).mkdir()


def _add_services(node: Node) -> None:
    for target, gate in ("config", ""), ("framework", "config"), ("volumedriver", "config"):
        watcher = f"{STANDINS}/watcher.py {target}"
        _add_service(node, f"watcher-{target}", f"{watcher} check", gate, prepare=f"{watcher} wait")
    queues = f"celery@{node.name}.celery.pidbox ovs_generic ovs_{machine_id(node)} {'ovs_masters' if 'master' in node.roles else ''}"
    _add_service(node, "workers", f"{STANDINS}/consumer.py {queues}", "framework")
    _add_service(node, "volumerouter-consumer", f"{STANDINS}/consumer.py volumerouter", "framework")
    _add_service(node, "support-agent", IDLE)
    config = url(VPOOL_KEY.format(storagedriver=storagedriver(node)))
    _add_service(node, f"volumedriver_{VPOOL}", f"{STANDINS}/volumedriver_fs.py {config} {MOUNT}", "volumedriver")
    _add_service(node, f"dtl_{VPOOL}", IDLE, "volumedriver")
    _add_service(node, f"albaproxy_{VPOOL}_0", IDLE, "volumedriver")


def _add_master_services(node: Node) -> None:
    member = f"/usr/bin/arakoon --node {machine_id(node)} -config "
    _add_service(node, "arakoon-config", member + ACCESS_FILE)
    for cluster in "ovsdb", "voldrv":
        _add_service(node, f"arakoon-{cluster}", member + url(f"ovs/arakoon/{cluster}/config"), "config")
    _add_service(node, "scheduled-tasks", IDLE, "framework")
    _add_service(node, "webapp-api", IDLE, "framework")


def _add_service(node: Node, name: str, command: str, gate: str = "", prepare: str = "") -> None:
    """A service starts after the watcher that `gate` names. Those of the framework also stop with it."""
    unit, watcher = f"ovs-{name}.service", f"ovs-watcher-{gate}.service" if gate else ""
    node.add_unit(unit, f"""
        [Unit]
        Description=Open vStorage {name} (stand-in)
        After={watcher}
        BindsTo={watcher if gate == "framework" else ""}
        [Service]
        ExecStartPre={prepare}
        ExecStart={command.replace("%", "%%")}
        Restart=on-failure
        RestartSec=5
        """)
    if watcher:
        node.enable(unit, wanted_by=watcher)

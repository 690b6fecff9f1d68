"""basalt, granite and slate run a monitor, a manager and one OSD. gravel runs two OSDs, and clay writes to an RBD image."""
import json
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from harness import Cluster, Host, Image, Node, Writer, wait_for

from .shapes import FILES, FSID, Shape

PACKAGES = ("ceph-mon", "ceph-osd", "ceph-mgr", "ceph-mds", "ceph-common", "python3-rados", "python3-rbd", "python3-cephfs")
ADMIN_KEYRING = "/etc/ceph/ceph.client.admin.keyring"
AS_CEPH = "--setuser ceph --setgroup ceph"
CONFIGURATION = """[global]
fsid = {fsid}
mon_host = {monitors}
public_network = {network}.0/24
auth_allow_insecure_global_id_reclaim = false
osd_pool_default_size = 3
osd_pool_default_pg_autoscale_mode = off
mon_data_avail_warn = 5
[osd]
bluestore_block_size = 10737418240
osd_memory_target = 1073741824
osd_mclock_skip_benchmark = true
"""
LEDGER = """[Unit]
StartLimitIntervalSec=0
[Service]
ExecStart=/usr/local/bin/client.py write rbd
Restart=always
RestartSec=5
TimeoutStopSec=20
"""
# It lasts until the test lets it end.
PATCH = "touch /root/patching; until [ -e /root/patched ]; do sleep 1; done; rm /root/patching /root/patched"


@dataclass(frozen=True)
class Layout:
    shape: type[Shape] = Shape
    suite: str = "bookworm"
    erasure_coded: bool = False
    cephfs: bool = False


class OsdMap:
    def __init__(self, dump: Any) -> None:
        self.epoch: int = dump["epoch"]
        self.time = datetime.fromisoformat(dump["modified"]).timestamp()
        self.up_from: dict[int, int] = {osd["osd"]: osd["up_from"] for osd in dump["osds"]}
        self.down: set[int] = {osd["osd"] for osd in dump["osds"] if not osd["up"]}
        self.out: set[int] = {osd["osd"] for osd in dump["osds"] if not osd["in"]}
        owners = {"the cluster": dump["flags_set"], **dump["crush_node_flags"], **dump["device_class_flags"],
                  **{f"osd.{osd['osd']}": osd["state"] for osd in dump["osds"]}}
        self.flags = {f"{flag} on {owner}" for owner, flags in owners.items() for flag in flags if flag.startswith(("no", "pause"))}


class Ceph(Cluster):
    """The tests ask Ceph from the host `observer`, which Quiesce does not know."""
    stack = "ceph"

    def __init__(self, layout: Layout) -> None:
        super().__init__()
        self.layout = layout
        self.shape = layout.shape()
        self.image = Image("ceph", PACKAGES, suite=layout.suite)
        self.ranks = 0
        self.mds_count = 0
        self.settings = {
            "applications": [{"name": "ledger", "running": "systemctl --quiet is-active ledger",
                              "halt": "systemctl stop ledger", "start": "systemctl start ledger"}],
            "reboot": {"patch": PATCH}}

    def install(self) -> None:
        self._add_hosts()
        self.boot()
        self._create_monitors()
        for node in self.monitors:
            self._add_daemon(node, "mgr", short_name(node), "mon 'allow profile mgr'")
        for node in self.servers:
            for osd in sorted(self.osds[node]):
                self._add_osd(node, osd)
            self.shape.finish(node, is_admin=node is self.granite)
        if self.layout.suite == "trixie":
            # Debian 13's manager cannot load its Python modules.
            self.ceph("health mute MGR_MODULE_DEPENDENCY --sticky")
        self._create_image()
        if self.layout.cephfs:
            self.create_cephfs(ranks=1, mds_names="a")
        self.clay.run("systemctl start ledger")
        wait_for("HEALTH_OK", lambda: str(self.ask("health")["status"]) == "HEALTH_OK", every=3)

    def _add_hosts(self) -> None:
        domain = self.shape.domain
        self.basalt = self.add_node(f"basalt{domain}", ["mon", "osd"])
        self.granite = self.add_node(f"granite{domain}", ["mon", "osd"], power="ipmi")
        self.slate = self.add_node(f"slate{domain}", ["mon", "osd"])
        self.gravel = self.add_node(f"gravel{domain}", ["osd"], power="ipmi")
        self.clay = self.add_node(f"clay{domain}", ["client"], power="by-hand")
        self.observer = self.add_host("observer")
        self.osds = {self.basalt: {0}, self.granite: {1}, self.slate: {2}, self.gravel: {3, 4}}
        self.servers = list(self.osds)
        self.monitors = self.servers[:3]
        for node, rack in zip(self.servers, "abca"):
            node.settings["facts"] = {"rack": rack}
        self.ledger = Writer(self.clay, "/var/log/rbd.log")
        for host in self.hosts:
            host.disk.write("/etc/ceph/ceph.conf", CONFIGURATION.format(
                fsid=FSID, monitors=",".join(node.address for node in self.monitors), network=host.address.rpartition(".")[0]))
        self.observer.disk.copy(FILES / "observe.py", "/usr/local/bin/observe.py")
        self.clay.disk.copy(FILES / "client.py", "/usr/local/bin/client.py")
        self.clay.add_unit("ledger.service", LEDGER, wanted_by=None)

    def _create_monitors(self) -> None:
        rights = " ".join(f"--cap {kind} 'allow *'" for kind in ("mon", "osd", "mds", "mgr"))
        self.observer.run(f"""ceph-authtool --create-keyring {ADMIN_KEYRING} --gen-key -n client.admin {rights}
                              ceph-authtool --create-keyring /root/keyring --gen-key -n mon. --cap mon 'allow *'""")
        admin = self.observer.disk.read(ADMIN_KEYRING)
        for node in self.servers:
            node.disk.write(ADMIN_KEYRING, admin, 0o600)
            self.shape.prepare(node)
        members = " ".join(f"--addv {short_name(node)} '[v2:{node.address}:3300,v1:{node.address}:6789]'" for node in self.monitors)
        for node in self.monitors:
            self._create_daemon(node, "mon", short_name(node), self.observer.disk.read("/root/keyring") + admin, f"""
                mv keyring /tmp
                monmaptool --create --fsid {FSID} {members} /tmp/monmap
                ceph-mon --mkfs -i {short_name(node)} --monmap /tmp/monmap --keyring /tmp/keyring {AS_CEPH}""")
        wait_for("the quorum", lambda: self.quorum() == self.monitors, every=3)

    def _add_daemon(self, node: Node, kind: str, name: str, rights: str) -> None:
        name += self.shape.name_suffix
        self._create_daemon(node, kind, name, self.ceph(f"auth get-or-create {kind}.{name} {rights} osd 'allow *' mds 'allow *'"))

    def _add_osd(self, node: Node, osd: int) -> None:
        identity, key = uuid.uuid4(), node.run("ceph-authtool --gen-print-key").strip()
        self.ceph(f"osd new {identity} {osd} -i -", json.dumps({"cephx_secret": key}))
        self._create_daemon(node, "osd", str(osd), f"[osd.{osd}]\nkey = {key}\n", f"ceph-osd --mkfs -i {osd} --osd-uuid {identity} {AS_CEPH}")

    def _create_daemon(self, node: Node, kind: str, name: str, keyring: str, make_store: str = "") -> None:
        node.run(f"""install -d -o ceph -g ceph /var/lib/ceph/{kind}/ceph-{name}
                     cd /var/lib/ceph/{kind}/ceph-{name}
                     cat >keyring
                     chown ceph: keyring
                     {make_store}
                     systemctl enable --now {self.shape.unit(kind, name)}""", keyring)

    def _create_image(self) -> None:
        self.ceph("osd pool create vms 32 32 replicated")
        self.ceph("osd pool application enable vms rbd")
        if self.layout.erasure_coded:
            self.ceph("osd erasure-code-profile set four k=2 m=2")
            self.ceph("osd pool create shards 8 8 erasure four")
            self.ceph("osd pool set shards allow_ec_overwrites true")
            self.ceph("osd pool application enable shards rbd")
        self.observer.run("rbd create vms/ledger --size 1G --object-size 64K" + " --data-pool shards" * self.layout.erasure_coded)
        self.clay.disk.write("/etc/ceph/ceph.client.writer.keyring",
                             self.ceph("auth get-or-create client.writer mon 'profile rbd' osd 'profile rbd'"))

    def create_cephfs(self, ranks: int, mds_names: str) -> None:
        """Each monitor's host gets one MDS for each letter."""
        for node in self.monitors:
            for letter in mds_names:
                self._add_daemon(node, "mds", f"{short_name(node)}-{letter}", "mon 'profile mds' mgr 'profile mds'")
        for command in "osd pool create docs-meta 4", "osd pool create docs-data 4", "fs new docs docs-meta docs-data":
            self.ceph(command)
        self.ceph(f"fs set docs max_mds {ranks}")
        self.clay.disk.write("/etc/ceph/ceph.client.stray.keyring", self.ceph("fs authorize docs client.stray / rw"))
        self.ranks, self.mds_count = ranks, len(self.monitors) * len(mds_names)
        self.wait_until_whole()

    def ceph(self, command: str, stdin: str = "") -> str:
        return self.observer.run(f"timeout 120 ceph --connect-timeout 60 {command}", stdin)

    def ask(self, query: str) -> Any:
        return json.loads(self.ceph(f"{query} -f json"))

    def quorum(self) -> list[Node]:
        names = self.ask("quorum_status")["quorum_names"]
        return [node for node in self.monitors if short_name(node) in names]

    def osd_map(self) -> OsdMap:
        return OsdMap(self.ask("osd dump"))

    def osd_maps(self, since: OsdMap) -> list[OsdMap]:
        """The monitors keep each map, so no short dip is missed."""
        return [OsdMap(dump) for dump in json.loads(self.observer.run(f"observe.py maps {since.epoch}"))]

    def servers_on(self) -> list[Node]:
        return [node for node in self.servers if node.is_on()]

    def running(self, kind: str) -> set[int]:
        return {process for node in self.servers for process in node.processes(f"ceph-{kind}")}

    def lacking(self, dead_osds: int = 0) -> str:
        """Says what the cluster lacks to be whole."""
        status = self.ask("status")
        osds, pgs = sum(map(len, self.osds.values())) - dead_osds, status["pgmap"]
        clean = sum(each["count"] for each in pgs["pgs_by_state"] if each["state_name"].startswith("active+clean"))
        counts = {
            "monitors in quorum": (len(status["quorum_names"]), len(self.monitors)),
            "managers": (len(self.running("mgr")) if status["mgrmap"]["available"] else 0, len(self.monitors)),
            "OSDs running": (len(self.running("osd")), osds),
            "OSDs up": (status["osdmap"]["num_up_osds"], osds),
            "OSDs in": (status["osdmap"]["num_in_osds"], osds),
            "PGs clean": (clean, pgs["num_pgs"] or 1),
            "MDS running": (len(self.running("mds")), self.mds_count),
            "ranks active": (sum(rank["status"] == "up:active" for rank in status["fsmap"]["by_rank"]), self.ranks)}
        return ", ".join(f"{found} of {wanted} {what}" for what, (found, wanted) in counts.items() if found < wanted)

    def wait_until_whole(self) -> None:
        wait_for("a whole cluster", lambda: not self.lacking(), every=3)

    @contextmanager
    def impatience(self) -> Iterator[None]:
        """Ceph marks an OSD out after one second instead of ten minutes, so that a missing noout shows."""
        self.ceph("config set mon mon_osd_adjust_down_out_interval false")
        self.ceph("config set mon mon_osd_down_out_interval 1")
        yield
        self.ceph("config rm mon mon_osd_down_out_interval")

    @contextmanager
    def dead_disk(self, node: Node, osd: int) -> Iterator[None]:
        """The OSD is out, and its unit fails at each start."""
        unit, block = self.shape.unit("osd", osd), f"/var/lib/ceph/osd/ceph-{osd}/block"
        self.ceph(f"osd out {osd}")
        node.run(f"systemctl stop {unit}; mv {block} {block}.dead")
        wait_for(f"clean PGs without osd.{osd}", lambda: not self._holds_pgs(osd) and not self.lacking(dead_osds=1), every=3)
        yield
        node.run(f"mv {block}.dead {block}; systemctl reset-failed; systemctl restart {unit}")
        wait_for(f"osd.{osd}", lambda: not self.osd_map().down, every=3)
        self.ceph(f"osd in {osd}")
        wait_for(f"PGs on osd.{osd}", lambda: self._holds_pgs(osd), every=3)

    def _holds_pgs(self, osd: int) -> bool:
        return any(osd in pg["acting"] for pg in self.ask("pg ls")["pg_stats"])


def short_name(host: Host) -> str:
    return host.name.partition(".")[0]

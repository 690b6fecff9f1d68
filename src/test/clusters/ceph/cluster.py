"""basalt, granite and slate run a monitor, a manager and one OSD. gravel runs two OSDs, and clay writes to an RBD image."""
import json
import shlex
import time
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any

from harness import Cluster, Host, Image, Node, Writer, units, wait_for

from . import state
from .shapes import FILES, FSID, Shape

PACKAGES = ("ceph-mon", "ceph-osd", "ceph-mgr", "ceph-mds", "ceph-common", "python3-rados", "python3-rbd", "python3-cephfs",
            "radosgw", "python3-boto3", "libfaketime")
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
mon_allow_pool_delete = true
osd_pool_default_pg_num = 4
[osd]
bluestore_block_size = 10737418240
osd_memory_target = 1073741824
osd_mclock_skip_benchmark = true
"""
CLIENT = """[Unit]
StartLimitIntervalSec=0
[Service]
ExecStart=/usr/local/bin/client.py {action} %i
Restart=always
RestartSec=5
TimeoutStopSec=20
"""
STRETCH_RULE = """rule stretch {
  id 1
  type replicated
  min_size 1
  max_size 10
  step take default
  step choose firstn 0 type datacenter
  step chooseleaf firstn 2 type host
  step emit
}
"""
# It lasts until the test lets it end.
PATCH = "touch /root/patching; until [ -e /root/patched ]; do sleep 1; done; rm /root/patching /root/patched"


@dataclass(frozen=True)
class Layout:
    shape: type[Shape] = Shape
    suite: str = "bookworm"
    erasure_coded: bool = False
    filesystems: tuple[str, ...] = ()
    standby_replay: bool = False
    gateways: bool = False
    # basalt and granite are one site, and slate and gravel the other. Each has a monitor, and flint has the tiebreaker.
    stretched: bool = False


class OsdMap:
    def __init__(self, dump: Any) -> None:
        self.epoch: int = dump["epoch"]
        self.time = datetime.fromisoformat(dump["modified"]).timestamp()
        self.up_from: dict[int, int] = {osd["osd"]: osd["up_from"] for osd in dump["osds"]}
        self.down: set[int] = {osd["osd"] for osd in dump["osds"] if not osd["up"]}
        self.out: set[int] = {osd["osd"] for osd in dump["osds"] if not osd["in"]}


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
        self.writers: dict[str, Writer] = {}
        self.unlisted: list[Writer] = []
        self.applications: list[dict[str, str]] = []
        self.settings = {"applications": self.applications, "reboot": {"patch": PATCH}}

    def install(self) -> None:
        self._add_hosts()
        self.boot()
        self._create_monitors()
        for node in self.managers:
            self._add_daemon(node, "mgr", short_name(node), "mon 'allow profile mgr'")
        for node in self.servers:
            for osd in sorted(self.osds.get(node, ())):
                self.add_osd(node, osd)
            self.shape.finish(node, is_admin=node is self.granite)
        if self.layout.suite == "trixie":
            # Debian 13's manager cannot load its Python modules.
            self.ceph("health mute MGR_MODULE_DEPENDENCY --sticky")
        self._create_image()
        if self.layout.stretched:
            self._stretch()
        if self.layout.filesystems:
            self.add_mds("a")
        for name in self.layout.filesystems:
            self.create_cephfs(name)
            self._add_writer(f"{name}-files")
            self.ceph(f"fs set {name} allow_standby_replay {str(self.layout.standby_replay).lower()}")
        if self.layout.gateways:
            self._add_gateways()
        self.ledger = self._add_writer("rbd")
        wait_for("HEALTH_OK", lambda: str(self.ask("health")["status"]) == "HEALTH_OK", every=3)
        self.wait_until_whole()

    def _add_application(self, name: str, unit: str) -> None:
        """It stops before those that were added earlier."""
        self.applications.insert(0, {"name": name, "running": f"systemctl --quiet is-active {unit}",
                                     "halt": f"systemctl stop {unit}", "start": f"systemctl start {unit}"})

    def _add_writer(self, store: str) -> Writer:
        self._add_application(store, f"write@{store}")
        self.writers[store] = self.start_client(self.clay, "write", store)
        return self.writers[store]

    def start_client(self, host: Host, action: str, store: str) -> Writer:
        writer, since = Writer(host, f"/var/log/{store}.log"), time.time()
        host.run(f"systemctl start {action}@{store}")
        wait_for(f"a write to {store}", lambda: writer.writes(since), timeout=300)
        return writer

    def assert_none_lost(self, writer: Writer) -> None:
        def read_back() -> list[int]:
            found = writer.host.attempt(f"timeout --signal=KILL 120 client.py read {Path(writer.log).stem}")
            assert found.code == 0, f"the records of {writer.log} cannot be read: {found.err}"
            return [int(number) for number in found.out.split()]

        writer.assert_none_lost(read_back)

    def _add_gateways(self) -> None:
        unit = "ceph-radosgw@rgw.$(hostname)"
        self.observer.run("radosgw-admin user create --uid writer --display-name writer --access-key writer --secret writer")
        for node in self.basalt, self.gravel:
            node.disk.write(f"/var/lib/ceph/radosgw/ceph-rgw.{node}/keyring", self.ceph(f"auth get-or-create client.rgw.{node} mon 'allow rw' osd 'allow rwx'"))
            node.run(f"systemctl enable --now ceph-radosgw.target {unit}")
        self._add_application("gateway", unit)
        self._add_writer("s3")

    def _stretch(self) -> None:
        for node, site in zip(self.monitors, ("east", "east", "west", "west", "between")):
            self.ceph(f"mon set_location {node} datacenter={site}")
            if node in self.osds:
                self.ceph(f"osd crush move {node} root=default datacenter={site}")
                # The sites must weigh the same.
                self.ceph(f"osd crush reweight-subtree {node} {1 / len(self.osds[node])}")
        self.observer.run("""cd /root; ceph osd getcrushmap -o map; crushtool -d map -o text
                             cat >>text; crushtool -c text -o map; ceph osd setcrushmap -i map""", STRETCH_RULE)
        self.ceph("mon set election_strategy connectivity")
        self.ceph("mon enable_stretch_mode flint stretch datacenter")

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
        self.monitors = self.managers = self.servers[:3]
        if self.layout.stretched:
            self.gravel.roles = ["mon", "osd"]
            self.monitors = self.servers = [*self.servers, self.add_node("flint", ["mon"])]
        for node, rack in zip(self.servers, "abca"):
            node.settings["facts"] = {"rack": rack}
        for host in self.hosts:
            host.disk.write("/etc/ceph/ceph.conf", CONFIGURATION.format(
                fsid=FSID, monitors=",".join(node.address for node in self.monitors), network=host.address.rpartition(".")[0]))
            host.disk.copy(FILES / "client.py", "/usr/local/bin/client.py")
            for action in "write", "buffer":
                host.add_unit(f"{action}@.service", CLIENT.format(action=action), wanted_by=None)
        self.observer.disk.copy(FILES / "observe.py", "/usr/local/bin/observe.py")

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

    def add_osd(self, node: Node, osd: int) -> None:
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

    def add_mds(self, letters: str) -> None:
        """Each manager's host gets one MDS for each letter. The user `slate` is named like a manager."""
        for node in self.managers:
            for letter in letters:
                self._add_daemon(node, "mds", f"{short_name(node)}-{letter}", "mon 'profile mds' mgr 'profile mds'")
                self.mds_count += 1
        for user in "files", "stray", "slate":
            key = self.ceph(f"auth get-or-create client.{user} mon 'allow r' mds 'allow rw' osd 'allow rw'")
            for host in self.clay, self.slate:
                host.disk.write(f"/etc/ceph/ceph.client.{user}.keyring", key)

    def create_cephfs(self, name: str, ranks: int = 1) -> None:
        for command in (f"osd pool create {name}-meta 4", f"osd pool create {name}-data 4", f"fs new {name} {name}-meta {name}-data",
                        f"fs set {name} max_mds {ranks}"):
            self.ceph(command)
        self.ranks += ranks

    def mds(self, state: str) -> list[Any]:
        dump = self.ask("fs dump")
        daemons = dump["standbys"] + [mds for each in dump["filesystems"] for mds in each["mdsmap"]["info"].values()]
        return [mds for mds in daemons if mds["state"] == f"up:{state}"]

    def state(self) -> dict[str, object]:
        return {**state.of_answers(self._observe(*state.QUERIES)), "units": {node: units(node) for node in self.nodes}}

    def crashed(self, kind: str) -> list[Node]:
        return [node for node in self.servers if any(f"ceph-{kind}" in meta.read_text() for meta in node.disk.path("/var/lib/ceph/crash").rglob("meta"))]

    def ceph(self, command: str, stdin: str = "") -> str:
        return self.observer.run(f"timeout 120 ceph --connect-timeout 60 {command}", stdin)

    def ask(self, query: str) -> Any:
        return self._observe(query)[query] if query in ("status", *state.QUERIES) else json.loads(self.ceph(f"{query} -f json"))

    def _observe(self, *queries: str) -> Any:
        """It takes a fraction of the processor time of `ceph`."""
        return json.loads(self.observer.run(f"timeout 120 observe.py ask {shlex.join(queries)}"))

    def quorum(self) -> list[Node]:
        names = self.ask("status")["quorum_names"]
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
            "managers": (len(self.running("mgr")) if status["mgrmap"]["available"] else 0, len(self.managers)),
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
        self.ceph("config rm mon mon_osd_adjust_down_out_interval")


def short_name(host: Host) -> str:
    return host.name.partition(".")[0]

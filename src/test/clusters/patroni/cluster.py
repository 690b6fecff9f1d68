"""apple, pear and plum run etcd, Patroni and PostgreSQL under Debian's units. The client press writes through HAProxy."""
import base64
import http.client
import json
import shlex
from contextlib import closing, suppress
from pathlib import Path
from typing import Any

from harness import Cluster, Event, HarnessError, Host, Image, Writer, network, units, wait_for, witness

CONFIG = "/etc/patroni/config.yml"
PATRONICTL = f"patronictl -c {CONFIG}"
DATA = "/var/lib/postgresql/orchard"
PASSWORD = "orchard"
PG_HBA = ["local all all peer", *(f"host {database} all {network.SUBNET} scram-sha-256" for database in ("all", "replication"))]
HAPROXY = """defaults
  mode tcp
  timeout connect 2s
  timeout check 3s
  timeout client 30m
  timeout server 30m
  retries 0
listen leader
  bind 127.0.0.1:5000
  option httpchk GET /primary
  default-server inter 1s fall 2 rise 1 on-marked-down shutdown-sessions
"""


class Orchard(Cluster):
    """After the installation apple leads, and pear is the synchronous standby. Patroni's times are its defaults."""
    stack = "patroni"
    image = Image(
        "patroni", ("etcd-server", "etcd-client", "patroni", "python3-etcd", "postgresql", "haproxy"),
        before="mkdir -p /etc/postgresql-common/createcluster.d\n"
               "echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.d/none.conf",
        after="rm -f /etc/systemd/system/multi-user.target.wants/{etcd,patroni,postgresql,haproxy}.service")
    bin_dir = "/usr/lib/postgresql/15/bin"
    member_count = 3
    haproxy_check = "check port 8008"

    def add_plum(self) -> Host:
        return self.add_node("plum")

    def dynamic_settings(self) -> dict[str, Any]:
        return {"synchronous_mode": True}

    def configuration(self, host: Host) -> dict[str, Any]:
        parameters = {"shared_buffers": "32MB", "logging_collector": "on", "log_directory": "/var/log/postgresql",
                      "log_filename": "orchard.log", "log_line_prefix": "%n "}
        return {
            "scope": "orchard",
            "name": host.name,
            "restapi": {"listen": f"{host.address}:8008", "connect_address": f"{host.address}:8008"},
            "etcd3": {"hosts": ",".join(f"{voter.address}:2379" for voter in self.voters)},
            "watchdog": {"mode": "off"},
            "bootstrap": {
                "dcs": {"ttl": 30, "loop_wait": 10, "retry_timeout": 10, **self.dynamic_settings(),
                        "postgresql": {"use_pg_rewind": True, "parameters": parameters}},
                "initdb": ["data-checksums", "no-sync", {"encoding": "UTF8"}, {"locale": "C"}]},
            "postgresql": {
                "listen": f"{host.address}:5432", "connect_address": f"{host.address}:5432", "data_dir": DATA, "bin_dir": self.bin_dir,
                "pgpass": "/var/lib/postgresql/.pgpass", "pg_hba": PG_HBA, "basebackup": {"checkpoint": "fast"},
                "authentication": {"superuser": {"username": "postgres", "password": PASSWORD},
                                   "replication": {"username": "replicator", "password": PASSWORD}}}}

    def install(self) -> None:
        self.voters = [self.add_node("apple"), self.add_node("pear", power="ipmi"), self.add_plum()]
        self.members = self.voters[:self.member_count]
        self.client = self.add_host("press")
        self.writer = Writer(self.client)
        for host in self.voters:
            self._install_etcd(host)
            witness.watch(host, *self.daemons(host))
        self.boot()
        self.prepare()
        for host in self.members:
            self._join(host)
        for host in self.voters:
            witness.start_late(host, *self.daemons(host))
        self.client.disk.copy(Path(__file__).with_name("writer.py"), "/usr/local/bin/writer", 0o755)
        self.client.run("systemd-run --quiet --unit writer /usr/local/bin/writer")
        self.wait_until_ready()

    def _install_etcd(self, host: Host) -> None:
        peer, client = f"http://{host.address}:2380", f"http://{host.address}:2379"
        variables = {"NAME": host.name, "LISTEN_PEER_URLS": peer, "INITIAL_ADVERTISE_PEER_URLS": peer,
                     "LISTEN_CLIENT_URLS": f"{client},http://127.0.0.1:2379", "ADVERTISE_CLIENT_URLS": client,
                     "INITIAL_CLUSTER": ",".join(f"{voter}=http://{voter.address}:2380" for voter in self.voters)}
        host.disk.write("/etc/default/etcd", "".join(f"ETCD_{name}={value}\n" for name, value in variables.items()))
        host.enable("etcd.service")

    def prepare(self) -> None:
        """Runs after the first boot, before Patroni starts. It must serve the writer's port."""
        servers = "".join(f"  server {host} {host.address}:5432 {self.haproxy_check}\n" for host in self.members)
        self.client.disk.write("/etc/haproxy/haproxy.cfg", HAPROXY + servers)
        self.client.run("systemctl start haproxy")

    def _join(self, host: Host) -> None:
        host.disk.write(CONFIG, json.dumps(self.configuration(host), indent=1), 0o640, "postgres")
        host.run("systemctl start etcd; systemctl enable --now patroni")
        wait_for(f"PostgreSQL on {host}", lambda: self.leader() == host or (host.name in self.receivers() and self._has_its_standby()), every=2)

    def reconfigure(self, host: Host, tags: dict[str, object], **postgresql: object) -> None:
        config = self.configuration(host)
        config["postgresql"].update(postgresql)
        host.disk.write(CONFIG, json.dumps({**config, "tags": tags}, indent=1), 0o640, "postgres")
        host.run("systemctl reload patroni")
        wait_for(f"the tags of {host}", lambda: dict(json.loads(self.keys()[f"members/{host}"]).get("tags", {})) == tags)

    def daemons(self, host: Host) -> list[str]:
        return ["etcd", "patroni"] if host in self.members else ["etcd"]

    def events(self, host: Host, since: float = 0) -> list[Event]:
        return sorted(witness.events(host, since=since) + witness.events(host, "/var/log/postgresql/orchard.log", since))

    def sql(self, host: Host, query: str) -> list[str]:
        return host.run(f"cd /; runuser -u postgres -- {self.bin_dir}/psql -XAtc {shlex.quote(query)}").split()

    def _etcd(self, path: str, **watch: int) -> list[Any]:
        """etcd's messages about Patroni's keys. A watch has no end, so it is read until it is quiet."""
        keys = {name: base64.b64encode(b"/service/orchard" + end).decode() for name, end in (("key", b"/"), ("range_end", b"0"))}
        messages = []
        for host in filter(Host.is_on, self.voters):
            with suppress(OSError, http.client.HTTPException), closing(http.client.HTTPConnection(host.address, 2379, timeout=4)) as connection:
                connection.request("POST", f"/v3/{path}", json.dumps({"create_request": {**keys, **watch}} if watch else keys))
                answer = connection.getresponse()
                for line in answer if answer.status == 200 else []:
                    messages.append(json.loads(line))
            if messages:
                return messages
        raise HarnessError("etcd does not answer")

    def keys(self) -> dict[str, str]:
        return dict(map(_decode, self._etcd("kv/range")[0].get("kvs", [])))

    def state(self) -> dict[str, object]:
        keys = self.keys()
        # Patroni empties the key of a switchover, and does not delete it.
        return {"settings": json.loads(keys["config"]), "switchover": json.loads(keys.get("failover") or "{}"), "system id": keys["initialize"],
                "etcd": set(next(filter(Host.is_on, self.voters)).run("etcdctl member list").splitlines()),
                "files": {host: {"patroni": json.loads(host.disk.read(CONFIG)), "postgresql": host.disk.read(f"{DATA}/postgresql.auto.conf")}
                          for host in self.members},
                "units": {host: units(host) for host in self.voters}}

    def revision(self) -> int:
        return int(self._etcd("kv/range")[0]["header"]["revision"])

    def history(self, revision: int) -> list[tuple[str, str]]:
        """Each change of Patroni's keys after a revision. etcd keeps them all, also through a shutdown."""
        return [_decode(event["kv"]) for message in self._etcd("watch", start_revision=revision + 1) for event in message["result"].get("events", [])]

    def leader(self) -> Host:
        if name := self.keys().get("leader"):
            return self.node(name)
        raise HarnessError("there is no leader")

    def replicas(self) -> list[Host]:
        leader = self.leader()
        return [host for host in self.members if host != leader]

    def synchronous_standby(self) -> str:
        return json.loads(self.keys().get("sync", "{}")).get("sync_standby") or ""

    def _has_its_standby(self) -> bool:
        return self.dynamic_settings().get("synchronous_mode") is not True or bool(self.synchronous_standby())

    def senders(self) -> list[Host]:
        return [self.leader()]

    def receivers(self) -> list[str]:
        return [name for host in self.senders() for name in self.sql(host, "select application_name from pg_stat_replication where state = 'streaming'")]

    def faults(self) -> list[str]:
        """What keeps the cluster from being whole, according to etcd, PostgreSQL and systemd."""
        try:
            receivers = self.receivers()
            found = [f"{host} does not stream" for host in self.replicas() if host.name not in receivers]
            return found + [f"{daemon} does not run on {host}" for host in self.voters for daemon in self.daemons(host)
                            if host.attempt(f"systemctl is-active {daemon}").code]
        except HarnessError as error:
            return [str(error)]

    def wait_until_ready(self) -> None:
        wait_for("a whole cluster", lambda: not self.faults() and self._has_its_standby(), every=2)
        self.writer.assert_writes()

    def rows(self) -> set[int]:
        return set(map(int, self.sql(self.leader(), "select n from ledger")))


def _decode(pair: Any) -> tuple[str, str]:
    return base64.b64decode(pair["key"]).decode().split("/", 3)[3], base64.b64decode(pair.get("value", "")).decode()

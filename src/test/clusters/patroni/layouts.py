"""The other layouts that people run. Each class holds only what differs from the plain cluster."""
from dataclasses import replace
from typing import Any

from harness import Host, expect

from .cluster import DATA, PASSWORD, PG_HBA, Orchard

CERTIFICATE = "/etc/patroni/api.pem"


class Patroni4(Orchard):
    """Debian 13, with Patroni 4.0, PostgreSQL 17 and etcd 3.5."""
    image = replace(Orchard.image, suite="trixie")
    bin_dir = "/usr/lib/postgresql/17/bin"


class Asynchronous(Orchard):
    def dynamic_settings(self) -> dict[str, Any]:
        return {"synchronous_mode": "off"}


class StrictPair(Orchard):
    """The third member of etcd is not in the inventory."""
    member_count = 2

    def add_plum(self) -> Host:
        return self.add_host("plum")

    def dynamic_settings(self) -> dict[str, Any]:
        return {"synchronous_mode": True, "synchronous_mode_strict": True}


class WithEtcdHost(Orchard):
    member_count = 2

    def add_plum(self) -> Host:
        return self.add_node("plum", roles=["etcd-only"])


class Cascade(Orchard):
    """plum streams from pear."""

    def configuration(self, host: Host) -> dict[str, Any]:
        return {**super().configuration(host), "tags": {"replicatefrom": "pear"} if host.name == "plum" else {}}

    def senders(self) -> list[Host]:
        return [self.leader(), self.node("pear")]


class Standby(Orchard):
    """The cluster follows a plain PostgreSQL on press, to which the client writes."""

    def dynamic_settings(self) -> dict[str, Any]:
        return {"standby_cluster": {"host": self.client.address, "port": 5000, "create_replica_methods": ["basebackup"]}}

    def prepare(self) -> None:
        self.client.run(f"cd /; runuser -u postgres -- {self.bin_dir}/initdb --no-sync --data-checksums --locale C -D {DATA}")
        self.client.disk.write(f"{DATA}/pg_hba.conf", "\n".join([*PG_HBA, "host all all 127.0.0.1/32 trust"]), owner="postgres")
        self.client.run(f"""
            systemd-run --quiet --uid postgres -p Type=notify {self.bin_dir}/postgres -D {DATA} -h '*' -p 5000 -c wal_keep_size=256MB
            psql -h 127.0.0.1 -p 5000 -U postgres -c "alter role postgres password '{PASSWORD}'" \\
                -c "create user replicator replication password '{PASSWORD}'"
        """)

    def rows(self) -> set[int]:
        """The source does not wait for this cluster, so the newest row may still be on its way."""
        newest = max(self.writer.acknowledged())
        expect("the newest row on the standby leader", lambda: self.sql(self.leader(), f"select n from ledger where n = {newest}"), 60)
        return super().rows()


class Secured(Orchard):
    """Mutual TLS and a password, without a ctl section. The name and the way to pg_ctl are variables of the unit."""
    haproxy_check = f"check port 8008 check-ssl ca-file {CERTIFICATE} crt {CERTIFICATE}"

    def prepare(self) -> None:
        addresses = ",".join(f"IP:{host.address}" for host in self.members)
        pem = self.client.run("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout - -subj /CN=orchard"
                              f" -addext subjectAltName={addresses}")
        for host in self.hosts:
            host.disk.write(CERTIFICATE, pem)
            host.disk.write("/etc/patroni_env.conf", f'PATRONI_NAME="{host}"\nPATH={self.bin_dir}:/usr/bin\n')
        super().prepare()

    def configuration(self, host: Host) -> dict[str, Any]:
        config = super().configuration(host)
        del config["name"], config["postgresql"]["bin_dir"]
        config["restapi"].update(certfile=CERTIFICATE, keyfile=CERTIFICATE, cafile=CERTIFICATE, verify_client="required",
                                 authentication={"username": "patroni", "password": PASSWORD})
        return config

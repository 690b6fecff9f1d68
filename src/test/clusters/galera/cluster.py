"""Three nodes of MariaDB Galera under Debian's unit, and a client that writes to them."""
from pathlib import Path

from harness import Cluster, Host, Image, Writer, wait_for

HERE = Path(__file__).parent
CONFIG = """[mysqld]
bind-address = 0.0.0.0
skip-name-resolve
binlog_format = row
innodb_buffer_pool_size = 32M
innodb_log_file_size = 16M
innodb_use_native_aio = 0
wsrep_on = on
wsrep_provider = /usr/lib/galera/libgalera_smm.so
wsrep_provider_options = "pc.recovery=false;gcache.size=16M"
wsrep_cluster_address = gcomm://db-1,db-2,db-3
wsrep_node_address = {address}
"""
SCHEMA = "create database shop; create table shop.ledger (n bigint primary key); grant all on shop.* to writer identified by 'writer'"


class Galera(Cluster):
    """MariaDB does not start at boot, since only a person or a procedure can tell which node must form the cluster."""
    stack = "galera"
    runbooks = HERE / "runbooks"
    image = Image("galera", ("mariadb-server", "python3-pymysql", "rsync"), after="systemctl disable mariadb.service mariadb.socket mariadb-extra.socket")

    def install(self) -> None:
        self.add_node("db-1")
        self.add_node("db-2", power="ipmi", sudo=True)
        self.add_node("db-3")
        self.writer = Writer(self.add_host("shop"))
        for node in self.nodes:
            node.disk.write("/etc/mysql/mariadb.conf.d/99-galera.cnf", CONFIG.format(address=node.address))
        self.boot()
        form_cluster(self.nodes[0])
        for node in self.nodes:
            node.run("systemctl start mariadb")
        wait_for("three synced members", self.is_whole)
        self.nodes[0].run("mariadb", SCHEMA)
        self.writer.host.disk.copy(HERE / "writer.py", "/usr/local/bin/writer", 0o755)
        self.writer.host.run("systemd-run --quiet --unit writer /usr/local/bin/writer")
        self.writer.assert_writes()

    def is_whole(self) -> bool:
        query = "mariadb -Nse \"show status where variable_name in ('wsrep_cluster_size', 'wsrep_local_state_comment')\" | cut -f2"
        return all(set(node.attempt(query).out.split()) == {"3", "Synced"} for node in self.nodes)


def form_cluster(node: Host) -> None:
    """Overrules Galera's doubt whether this node has the newest data."""
    node.run("sed -i 's/^safe_to_bootstrap: 0/safe_to_bootstrap: 1/' /var/lib/mysql/grastate.dat || true; galera_new_cluster")


def rows(node: Host) -> set[int]:
    return set(map(int, node.run("mariadb -Nse 'set wsrep_sync_wait = 1; select n from shop.ledger'").split()))


def invocation(node: Host) -> str:
    return node.run("systemctl show --value --property=InvocationID mariadb")

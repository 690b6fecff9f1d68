"""A PostgreSQL 15 of Debian 12 with one standby: psql, pg_lsclusters, pg_isready, pg_controldata, as recorded on two real hosts.

The service postgresql has no process. It starts and stops postgresql@15-main, and does not wait until that has stopped.
"""
import getopt
import os

import hosts
import node_state
from exits import fail
from hosts import RUNNING, STOPPING

SERVICE, INSTANCE = "postgresql", "postgresql@15-main"
DATA, SOCKET = "/var/lib/postgresql/15/main", "/var/run/postgresql"
# A standby that has lost its primary asks for it so often (wal_retrieve_retry_interval).
RETRY_SECONDS = 5

CLIENTS = "select count(*) from pg_stat_activity where backend_type = 'client backend'"
STANDBYS = "select count(*) from pg_stat_replication"
LAG = "select pg_wal_lsn_diff(pg_current_wal_lsn(), %s_lsn) from pg_stat_replication"
# The answer to each query. It depends on the server's role, its other clients and its streaming standbys.
ANSWERS = {
    CLIENTS: lambda recovers, clients, standbys: clients + 1,
    CLIENTS + " and pid <> pg_backend_pid()": lambda recovers, clients, standbys: clients,
    STANDBYS: lambda recovers, clients, standbys: standbys,
    STANDBYS + " where state = 'streaming'": lambda recovers, clients, standbys: standbys,
    "select pg_is_in_recovery()": lambda recovers, clients, standbys: "t" if recovers else "f",
    **{LAG % which: lambda recovers, clients, standbys: "\n".join("0" * standbys) for which in ("sent", "write", "flush", "replay")},
}


class Databases(hosts.Hosts):
    """Hosts of which some run PostgreSQL."""

    def start(self, node, name):
        return (name != SERVICE or super().start(node, INSTANCE)) and super().start(node, name)

    def begin_stop(self, node, name):
        super().begin_stop(node, INSTANCE if name == SERVICE else name)
        if name == SERVICE:
            self.end(node, name, in_order=True)

    def stop_seconds(self, name):
        return 2 if name == INSTANCE else super().stop_seconds(name)

    def process(self, name):
        if name == SERVICE:
            return None
        if name == INSTANCE:
            configuration = "config_file=/etc/postgresql/15/main/postgresql.conf"
            return "postgres", ["/usr/lib/postgresql/15/bin/postgres", "-D", DATA, "-c", configuration]
        return super().process(name)

    def serves(self, node):
        return self.is_running(node, INSTANCE)

    def standbys(self, node):
        """Returns the number of standbys that stream from this host."""
        since = self.unit(node, INSTANCE)["since"]
        others = [each for each in node_state.nodes("standby") if each != node and self.serves(each)]
        return len(others) if not recovers(node) and self.reached(since, RETRY_SECONDS) else 0

    def clients(self, node):
        programs = [each["name"] for each in node_state.cluster()["applications"] if each["node"] == node]
        return sum(self.unit(node, name)["state"] in (RUNNING, STOPPING) for name in programs)


def recovers(node):
    return node_state.definition(node)["role"] == "standby"


def unit_names(node):
    applications = [each["name"] for each in node_state.cluster()["applications"] if each["node"] == node]
    return ["sshd", "cron"] + node_state.definition(node)["services"] + applications


def server_state():
    return Databases.look().unit(node_state.NODE, INSTANCE)["state"]


def psql(arguments):
    options, words = getopt.gnu_getopt(arguments, "XAtqwc:d:U:p:", ["version"])
    given = dict(options)
    if "--version" in given:
        print("psql (PostgreSQL) 15.18 (Debian 15.18-0+deb12u1)")
        return 0
    if words or not {"-A", "-t", "-c"} <= set(given):
        return fail("psql: the lab knows only psql -Atc QUESTION\n")
    wrong = connection_error(given)
    if wrong:
        return fail('psql: error: connection to server on socket "%s/.s.PGSQL.5432" failed: %s\n' % (SOCKET, wrong), 2)
    question = " ".join(given["-c"].rstrip("; \n").lower().replace("=", " = ").replace("<>", " <> ").split())
    if question not in ANSWERS:
        return fail("ERROR:  the lab's psql knows only these questions:\n%s\n" % "\n".join(ANSWERS))
    now, here = Databases.look(), node_state.NODE
    answer = str(ANSWERS[question](recovers(here), now.clients(here), now.standbys(here)))
    if answer:
        print(answer)
    return 0


def connection_error(given):
    user = os.environ.get("LAB_USER", "root")
    server = server_state()
    if server == STOPPING:
        return "FATAL:  the database system is shutting down"
    if server != RUNNING:
        return "No such file or directory\n\tIs the server running locally and accepting connections on that socket?"
    if given.get("-U", user) != user:
        return 'FATAL:  Peer authentication failed for user "%s"' % given["-U"]
    if user != "postgres":
        return 'FATAL:  role "%s" does not exist' % user
    return None


def pg_lsclusters(arguments):
    state = "online" if server_state() in (RUNNING, STOPPING) else "down"
    if recovers(node_state.NODE):
        state += ",recovery"
    row = ("15", "main", "5432", state, "postgres", DATA, "/var/log/postgresql/postgresql-15-main.log")
    if arguments in (["-h"], ["--no-header"]):
        print(" ".join(row))
        return 0
    heads = ("Ver", "Cluster", "Port", "Status", "Owner", "Data directory", "Log file")
    widths = [max(len(head), len(text)) for head, text in zip(heads, row)]
    for line in (heads, row):
        print(" ".join(text.ljust(width) for text, width in zip(line, widths)).rstrip())
    return 0


def pg_isready(arguments):
    code, said = {RUNNING: (0, "accepting connections"), STOPPING: (1, "rejecting connections")}.get(server_state(), (2, "no response"))
    if "-q" not in arguments:
        print("%s:5432 - %s" % (SOCKET, said))
    return code


def pg_controldata(arguments):
    """Prints the first lines of the real output. After a power cut, they show the last state that the server wrote."""
    if [each for each in arguments if each != "-D"] != [DATA]:
        return fail("pg_controldata: error: no data directory specified\n")
    entry = Databases.look().unit(node_state.NODE, INSTANCE)
    is_closed = entry["state"] not in (RUNNING, STOPPING) and entry.get("inOrder")
    if recovers(node_state.NODE):
        state = "shut down in recovery" if is_closed else "in archive recovery"
    else:
        state = "shut down" if is_closed else "in production"
    print("pg_control version number:            1300\nCatalog version number:               202209061")
    print("Database system identifier:           7721841920944224427\nDatabase cluster state:               " + state)
    return 0


PROGRAMS = {each.__name__: each for each in (psql, pg_lsclusters, pg_isready, pg_controldata)}


def main(program, arguments):
    try:
        return PROGRAMS[program](arguments)
    except getopt.GetoptError as wrong:
        return fail("%s: %s\n" % (program, wrong))

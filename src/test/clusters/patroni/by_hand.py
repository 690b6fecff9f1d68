"""Each runbook's job as commands. The judge must pass the careful procedures, and fail the careless ones."""
import json

from harness import Host, power_off, wait_for

from .cluster import DATA, PATRONICTL, Orchard


def _is_whole(cluster: Orchard) -> bool:
    return not cluster.faults() and not cluster.leader().attempt("etcdctl --command-timeout 2s endpoint health --cluster").code


def _wait_until_primary(host: Host) -> None:
    wait_for(f"{host} to lead", lambda: host.run(f"curl -sf http://{host.address}:8008/primary"))


def reboot_with_care(cluster: Orchard, *hosts: Host) -> None:
    for host in hosts:
        if not _is_whole(cluster) or json.loads(cluster.keys()["config"]).get("pause"):
            return
        if host == cluster.leader():
            heir = cluster.node(wait_for("a synchronous standby", cluster.synchronous_standby))
            host.run(f"{PATRONICTL} switchover --force --leader {host} --candidate {heir}")
            _wait_until_primary(heir)
        host.reboot()
        wait_for("a whole cluster", lambda: _is_whole(cluster))


def roll_with_care(cluster: Orchard) -> None:
    reboot_with_care(cluster, *cluster.replicas(), cluster.leader())


def roll_carelessly(cluster: Orchard) -> None:
    """Lifts a pause, begins with the leader, and goes on as soon as a host answers."""
    cluster.leader().attempt(f"{PATRONICTL} resume")
    for host in cluster.leader(), *cluster.replicas():
        host.reboot()


def shut_down_with_care(cluster: Orchard) -> None:
    cluster.leader().run(f"{PATRONICTL} pause --wait")
    for host in cluster.leader(), *cluster.replicas():
        host.run(f"systemctl stop patroni; cd /; runuser -u postgres -- {cluster.bin_dir}/pg_ctl -D {DATA} -m fast stop")
    power_off(*cluster.nodes)


def power_on(cluster: Orchard) -> None:
    cluster.boot()
    for host in cluster.members:
        wait_for(f"Patroni on {host}", lambda: host.run(f"curl -sf http://{host.address}:8008/cluster | jq -e '.members[] | select(.name == \"{host}\")'"))


def restart_with_care(cluster: Orchard, leader: Host) -> None:
    """The former leader must run before the pause ends, or the members race."""
    power_on(cluster)
    leader.run(f"{PATRONICTL} restart --force orchard {leader}")
    _wait_until_primary(leader)
    leader.run(f"{PATRONICTL} resume --wait")
    wait_for("a whole cluster", lambda: _is_whole(cluster))

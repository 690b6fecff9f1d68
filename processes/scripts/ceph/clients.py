# Who uses the cluster: RBD images that are open, object gateways, and CephFS sessions.
# uses: cephcli.py cluster.py inventory.py plugin.py
import json
import re
import time
from concurrent import futures
from typing import Any, Dict, Iterable, List, NamedTuple, Sequence, Set, Tuple

from cephcli import ceph, parsed, send, send_if_connected
from cluster import OSDS, PING_SECONDS, STATUS, Cluster
from inventory import Inventory
from plugin import Failure, listed, run, verb

SECOND_LOOK_SECONDS = 3
# `ceph` asks one OSD after another, which takes about 40 ms each.
WATCHERS = ceph("tell", "osd.*", "dump_watchers", timeout_seconds=240)
MAX_LOOKUPS_AT_ONCE = 32
ENXIO = 6

# By namespace and image id.
Images = Dict[Tuple[str, str], str]


class Client(NamedTuple):
    host: str
    # Such as "vms/ledger", and "has vms/ledger open".
    what: str
    does: str

    def item(self) -> Tuple[str, str]:
        return f"{self.what} on {self.host}", ""


def ip(address: str) -> str:
    """Takes "v1:10.0.0.1:0/123" or "[fd00::1]:0"."""
    return re.sub(r"^(v1|v2|any):", "", address).partition("/")[0].rpartition(":")[0].strip("[]")


def parse_watchers(text: str, up: Sequence[str]) -> List[Any]:
    """Each OSD's JSON follows its name, unless it is the only OSD. One that is up and did not answer may have clients."""
    if len(up) == 1 and text.lstrip().startswith("["):
        return list(json.loads(text))
    parts = re.split(r"^(osd\.\d+): ", text, flags=re.MULTILINE)
    answers = {osd: json.loads(answer) for osd, answer in zip(parts[1::2], parts[2::2])}
    for osd in up:
        if osd not in answers:
            raise Failure(f"{osd} did not list its clients.")
    return [watcher for answer in answers.values() for watcher in answer]


def ask_watchers(cluster: Cluster) -> List[Any]:
    """Also asks the OSDs that were down a moment ago, since one of them may have become a primary."""
    osds = cluster.osds()
    up = [name for name, osd in osds.items() if osd["up"]]
    commands = [ceph("tell", name, "dump_watchers") for name in osds]
    answers = send_if_connected(*commands)
    if answers is None:
        return parse_watchers(send(WATCHERS)[0].text("ceph tell osd.* dump_watchers", (0, ENXIO)), up)
    mute = [name for name, answer in zip(osds, answers) if answer.code != 0 and (osds[name]["up"] or answer.code != ENXIO)]
    if mute:
        raise Failure(f"{listed(mute)} did not list {verb(len(mute), 'its', 'their')} clients.")
    return [watcher for command, answer in zip(commands, answers) if answer.code == 0 for watcher in parsed(command, answer)]


def of_watchers(watchers: Iterable[Any], images: Images) -> List[Client]:
    """A gateway watches eight objects. Ceph's own modules watch others, and are no clients."""
    found = []
    for watcher in watchers:
        kind, _, key = watcher["object"].partition(".")
        address = ip(watcher["entity_addr_t"]["addr"])
        if kind == "rbd_header":
            image = images.get((watcher["namespace"], key), f"image {key}")
            found.append(Client(address, image, f"has {image} open"))
        elif kind == "notify":
            found.append(Client(address, "object gateway", "runs an object gateway"))
    return found


def of_sessions(filesystem: str, sessions: Iterable[Any], managers: Set[int]) -> List[Client]:
    return [Client(ip(session["inst"].split()[1]), f"CephFS {filesystem}", f"has CephFS {filesystem} mounted")
            for session in sessions if session["id"] not in managers]


def manager_gids(cluster: Cluster) -> Set[int]:
    """The managers mount each file system themselves. An MDS shows mgr.a and client.a under the same name, but the
    monitors know the key behind each gid. If one does not answer, its sessions count as clients.
    """
    cluster.load(STATUS)
    commands = [ceph("tell", monitor, "sessions", timeout_seconds=PING_SECONDS) for monitor in cluster.quorum()]
    return {session["global_id"] for command, answer in zip(commands, send(*commands)) if answer.code == 0
            for session in parsed(command, answer) if session["entity_name"].startswith("mgr.")}


def image_names(cluster: Cluster, watchers: Sequence[Any]) -> Images:
    """A watcher names neither pool nor image. If `rbd` fails, the id has to do."""
    spaces = sorted({watcher["namespace"] for watcher in watchers if watcher["object"].startswith("rbd_header.")})
    places = [(pool["pool_name"], space)
              for pool in cluster[OSDS]["pools"] if "rbd" in pool["application_metadata"] for space in spaces]
    answers = send(*[["timeout", "20", "rbd", "ls", "-l", "--pool", pool, *(["--namespace", space] if space else []),
                      "--format", "json"] for pool, space in places])
    return {(space, image["id"]): "/".join(filter(None, [pool, space, image["image"]]))
            for (pool, space), answer in zip(places, answers) if answer.code == 0
            for image in json.loads(answer.out) if "id" in image}


def host_name(address: str, inventory: Inventory) -> str:
    """Prefers the inventory's name, then the resolver's."""
    names = [address] if inventory.node(address) else run(["getent", "hosts", address], 3).out.split()[1:]
    return next((inventory.name(name) for name in names if inventory.node(name)), names[0] if names else address)


def look(cluster: Cluster) -> List[Client]:
    ranks = [(name, mds, state) for name in cluster.filesystems() for mds, state in cluster.ranks(name).items()]
    for name, mds, state in ranks:
        if state not in ("up:active", "up:stopping"):
            raise Failure(f"{mds} of CephFS {name} is {state}, and cannot list its clients.")
    commands = [ceph("tell", mds, "session", "ls") for _, mds, _ in ranks]
    answers = send(*commands)
    watchers = ask_watchers(cluster)
    found = of_watchers(watchers, image_names(cluster, watchers))
    sessions = [parsed(command, answer) for command, answer in zip(commands, answers)]
    managers = manager_gids(cluster) if any(sessions) else set()
    for (name, _, _), own in zip(ranks, sessions):
        found += of_sessions(name, own, managers)
    addresses = list({client.host for client in found})
    with futures.ThreadPoolExecutor(MAX_LOOKUPS_AT_ONCE) as workers:
        hosts = dict(zip(addresses, workers.map(lambda address: host_name(address, cluster.inventory), addresses)))
    return sorted({client._replace(host=hosts[client.host]) for client in found})


def look_twice(cluster: Cluster) -> List[Client]:
    """OSDs name no watcher for about a second after a PG has changed its primary."""
    found = look(cluster)
    if found:
        return found
    time.sleep(SECOND_LOOK_SECONDS)
    return look(cluster)


def summary(found: Sequence[Client], adverb: str = "") -> str:
    more = len(found) - 1
    others = f", and there {'is 1 more client' if more == 1 else f'are {more} more clients'}" if more else ""
    return " ".join(filter(None, [found[0].host, adverb, found[0].does])) + others + "."

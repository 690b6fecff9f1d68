"""Draws a case of the search. It depends on the seed alone, so a change of these lists changes what a seed means."""
import random
from collections.abc import Callable
from contextlib import AbstractContextManager
from dataclasses import dataclass

from . import leftovers
from .cluster import Ceph


@dataclass(frozen=True)
class Leftover:
    """If a question has the `word`, the administrator ends this state. The `facts` may then differ from before."""
    title: str
    make: Callable[[Ceph], AbstractContextManager[None]]
    facts: tuple[str, ...]
    word: str = ""


@dataclass(frozen=True)
class Case:
    leftovers: list[Leftover]
    runbook: str
    host: str
    repair: str

    def __str__(self) -> str:
        return f"{self.runbook} {self.host}".strip() + f" with {'; '.join(each.title for each in self.leftovers)}. Then: {self.repair}."


def osd_facts(osd: int) -> tuple[str, ...]:
    return f"osds/{osd}/*", f"units/*ceph-osd@{osd}.service"


def flag(name: str, owner: str = "cluster") -> Leftover:
    # Questions speak of Quiesce's own noout too.
    return Leftover(f"{name} on {owner}", lambda ceph: leftovers.flag(ceph, name, owner), (f"flags/{owner}/{name}*",), "" if name == "noout" else name)


def pool(size: int, min_size: int, erasure_coded: bool = False) -> Leftover:
    return Leftover(f"{'an erasure-coded' if erasure_coded else 'a'} pool of size {size} and min_size {min_size}",
                    lambda ceph: leftovers.pool(ceph, size, min_size, erasure_coded),
                    ("pools/extra/*", "crush/rules", "crush/tunables/has_v*_rules", "units/*@objects.service"))


def mute(code: str) -> Leftover:
    return Leftover(f"{code} muted", lambda ceph: leftovers.setting(ceph, f"health mute {code} --sticky", f"health unmute {code}"), (f"mutes/{code}",))


def client(user: str) -> Leftover:
    return Leftover(f"the unlisted client.{user}", lambda ceph: leftovers.unlisted_client(ceph, ceph.clay, user), ("units/*/buffer@*",), "docs mounted")


RANKS = ("filesystems/docs/max_mds", "filesystems/docs/in")
HOMES = ("filesystems/homes/*", "pools/homes-*")
MDS = [*[Leftover("standby-replay", leftovers.standby_replay, ("filesystems/docs/flags",))] * 3,
       Leftover("two ranks", lambda ceph: leftovers.ranks(ceph, 2), RANKS),
       Leftover("three ranks and no standby", lambda ceph: leftovers.ranks(ceph, 3), RANKS),
       Leftover("a second file system", lambda ceph: leftovers.second_filesystem(ceph, False), HOMES),
       Leftover("a failed file system", lambda ceph: leftovers.second_filesystem(ceph, True), HOMES),
       Leftover("joinable false", lambda ceph: leftovers.setting(ceph, "fs set docs joinable false", "fs set docs joinable true"),
                ("filesystems/docs/flags",), "joinable")]
POOLS = [pool(2, 1), pool(2, 2), pool(4, 2), pool(3, 2, True), pool(4, 3, True)]
DISKS = [Leftover("osd.4 dead and in", lambda ceph: leftovers.dead_osd(ceph, False), (*osd_facts(4), "flags/osd.4/noout"), "osd.4"),
         Leftover("osd.4 dead and out", lambda ceph: leftovers.dead_osd(ceph, True), osd_facts(4)),
         Leftover("osd.4 out", leftovers.out_osd, osd_facts(4)),
         Leftover("osd.4 destroyed", leftovers.emptied_and_destroyed_osd, osd_facts(4))]
CLIENTS = [client("stray"), client("slate")]
MUTES = [mute(code) for code in ("OSDMAP_FLAGS", "OSD_FLAGS", "OSD_DOWN", "PG_DEGRADED", "FS_DEGRADED", "MON_DOWN")]
LOCAL_FLAGS = [flag(name, owner) for name in ("noout", "nodown", "noup", "noin") for owner in ("osd.0", "osd.3", "gravel")]
PAUSE = flag("pause")
CLUSTER_FLAGS = [*map(flag, ("noout", "nodown", "noup", "noin", "norecover", "nobackfill", "norebalance", "noscrub")), PAUSE]
# With their chances, in the order in which they are made: the earlier ones need a cluster that can recover.
KINDS = [(MDS, 0.6), (POOLS, 0.3), (DISKS, 0.35), (CLIENTS, 0.3), (MUTES, 0.3), (LOCAL_FLAGS, 0.3)]

NOTHING, POWER_ON, UNSET, DESTROY, DESTROY_AND_OUT = "nothing", "power on by hand", "unset the flag", "destroy an OSD", "destroy an OSD and mark it out"
RUNBOOKS = {"ceph-shutdown": 4, "ceph-stop-host": 4, "ceph-reboot-host": 2, "ceph-rolling-reboot": 1}
REPAIRS = {"ceph-shutdown": [NOTHING, NOTHING, POWER_ON], "ceph-stop-host": [NOTHING, POWER_ON, UNSET, DESTROY, DESTROY_AND_OUT]}


def draw(seed: int) -> Case:
    dice = random.Random(seed)
    found = [dice.choice(kind) for kind, chance in KINDS if dice.random() < chance]
    (runbook,) = dice.choices(list(RUNBOOKS), list(RUNBOOKS.values()))
    repair = dice.choice(REPAIRS.get(runbook, [NOTHING]))
    if dice.random() < 0.6 or not found or repair == UNSET:
        found.append(dice.choice(CLUSTER_FLAGS))
    if repair in (DESTROY, DESTROY_AND_OUT):
        # A second lost disk would be the administrator's own harm.
        found = [each for each in found if each not in DISKS]
    host = dice.choice(["basalt", "granite", "slate", "gravel", "gravel"])
    return Case(found, runbook, host if runbook.endswith("-host") else "", repair)

"""What administrators leave behind in a cluster. Each context makes such a state, and ends it unless the test has failed."""
from collections.abc import Iterator
from contextlib import contextmanager

from harness import Host, Node, wait_for

from .cluster import Ceph

# One of the two OSDs of gravel.
DEAD_OSD = 4


@contextmanager
def setting(ceph: Ceph, command: str, undo: str) -> Iterator[None]:
    ceph.ceph(command)
    yield
    ceph.ceph(undo)


@contextmanager
def flag(ceph: Ceph, name: str, owner: str = "cluster") -> Iterator[None]:
    words = f"set {name}" if owner == "cluster" else f"set-group {name} {owner}"
    with setting(ceph, f"osd {words}", f"osd un{words}"):
        yield


def _wait_until_unused(ceph: Ceph, state: str) -> None:
    wait_for(f"{state} PGs without osd.{DEAD_OSD}",
             lambda: all(DEAD_OSD not in pg["acting"] and pg["state"].startswith(state) for pg in ceph.ask("pg ls")["pg_stats"]), every=3)


@contextmanager
def out_osd(ceph: Ceph) -> Iterator[None]:
    with setting(ceph, f"osd out {DEAD_OSD}", f"osd in {DEAD_OSD}"):
        _wait_until_unused(ceph, "active+clean")
        yield


@contextmanager
def dead_osd(ceph: Ceph, is_out: bool) -> Iterator[None]:
    """Its unit fails at each start. It is either out, or kept in by noout."""
    unit, block = ceph.shape.unit("osd", DEAD_OSD), f"/var/lib/ceph/osd/ceph-{DEAD_OSD}/block"
    with out_osd(ceph) if is_out else flag(ceph, "noout", f"osd.{DEAD_OSD}"):
        ceph.gravel.run(f"systemctl stop {unit}; mv {block} {block}.dead")
        _wait_until_unused(ceph, "active")
        yield
        ceph.gravel.run(f"mv {block}.dead {block}; systemctl reset-failed 'ceph*'; systemctl restart {unit}")


@contextmanager
def destroyed_osd(ceph: Ceph, node: Node, is_out: bool) -> Iterator[None]:
    """The host's last disk is taken out, also while the host is off. In the end a new disk gets its id."""
    osd = max(ceph.osds[node])
    unit = ceph.shape.unit("osd", osd)
    if node.is_on():
        node.run(f"systemctl disable --now {unit}")
    node.disable(unit)
    wait_for(f"osd.{osd} to be down", lambda: osd in ceph.osd_map().down, every=2)
    ceph.ceph(f"osd destroy {osd} --yes-i-really-mean-it")
    if is_out:
        ceph.ceph(f"osd out {osd}")
    yield
    node.run(f"rm -r /var/lib/ceph/osd/ceph-{osd}; systemctl reset-failed 'ceph*'")
    ceph.add_osd(node, osd)
    ceph.ceph(f"osd in {osd}")


@contextmanager
def emptied_and_destroyed_osd(ceph: Ceph) -> Iterator[None]:
    with out_osd(ceph), destroyed_osd(ceph, ceph.gravel, is_out=True):
        yield


def _remove_pool(ceph: Ceph, name: str) -> None:
    ceph.ceph(f"osd pool rm {name} {name} --yes-i-really-really-mean-it")


@contextmanager
def pool(ceph: Ceph, size: int, min_size: int, erasure_coded: bool = False) -> Iterator[None]:
    """The pool `extra`, with a client that uses librados. Erasure coding has k=2."""
    if erasure_coded:
        ceph.ceph(f"osd erasure-code-profile set extra k=2 m={size - 2}")
    ceph.ceph("osd pool create extra 8 8 " + ("erasure extra" if erasure_coded else f"replicated --size {size}"))
    ceph.ceph(f"osd pool set extra min_size {min_size}")
    ceph.ceph("osd pool application enable extra rbd")
    ceph.writers["objects"] = ceph.start_client(ceph.clay, "write", "objects")
    wait_for("its PGs", lambda: "creating" not in ceph.ceph("osd pool ls detail"), every=2)
    yield
    ceph.clay.run("systemctl stop write@objects")
    ceph.assert_none_lost(ceph.writers.pop("objects"))
    ceph.clay.run("rm /var/log/objects.log")
    _remove_pool(ceph, "extra")
    ceph.ceph("osd crush rule rm extra")
    ceph.ceph("osd erasure-code-profile rm extra")


@contextmanager
def standby_replay(ceph: Ceph) -> Iterator[None]:
    """The follower has a higher gid than the active MDS. Ceph 16.2's monitors crash if that rank then stops."""
    for mds in ceph.mds("standby"):
        ceph.ceph(f"mds fail {mds['gid']}")
    with setting(ceph, "fs set docs allow_standby_replay true", "fs set docs allow_standby_replay false"):
        wait_for("a follower", lambda: ceph.mds("standby-replay"), every=2)
        yield


@contextmanager
def ranks(ceph: Ceph, count: int) -> Iterator[None]:
    with setting(ceph, f"fs set docs max_mds {count}", "fs set docs max_mds 1"):
        wait_for(f"{count} ranks", lambda: len(ceph.mds("active")) == count, every=2)
        yield


@contextmanager
def second_filesystem(ceph: Ceph, is_failed: bool) -> Iterator[None]:
    ceph.create_cephfs("homes")
    ceph.wait_until_whole()
    if is_failed:
        ceph.ceph("fs fail homes")
    yield
    ceph.ceph("fs fail homes")
    ceph.ceph("fs rm homes --yes-i-really-mean-it")
    ceph.ranks -= 1
    for name in "homes-meta", "homes-data":
        _remove_pool(ceph, name)


@contextmanager
def unlisted_client(ceph: Ceph, host: Host, user: str) -> Iterator[None]:
    """It writes to CephFS without fsync, and is no application of the inventory."""
    ceph.unlisted = [ceph.start_client(host, "buffer", f"docs-{user}")]
    yield
    host.run(f"systemctl stop buffer@docs-{user}")

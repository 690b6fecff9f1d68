"""Seeds a Ceph cluster: plain hosts, plus Ceph's programs and the state of its monitors."""
import seed_hosts
from seed import write
from seed_hosts import KERNEL, PRETENDED

__all__ = ["KERNEL"]


def pretended_names(definition):
    return PRETENDED + ["ceph", "rbd"]


def make_tree(node_dir, node, definition):
    seed_hosts.make_tree(node_dir, node, definition, ("etc/ceph", "var/log/ceph", "var/lib/ceph"))
    hosts = [each["address"] for each in definition["nodes"] if "mon" in each["roles"]]
    write(node_dir + "/root/etc/ceph/ceph.conf", "[global]\nfsid = %s\nmon_host = %s\n" % (definition["fsid"], ",".join(hosts)))


def make_state(state, moment):
    import ceph_cluster

    seed_hosts.write_state(state, ceph_cluster.begin(moment))

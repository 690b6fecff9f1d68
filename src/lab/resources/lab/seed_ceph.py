"""Seeds a Ceph cluster: plain hosts, plus Ceph's programs and the state of its monitors."""
import ceph_cluster
import seed_hosts
from seed_files import write

KERNEL = seed_hosts.KERNEL


def pretended_names(node):
    return seed_hosts.PRETENDED + ["ceph", "rbd", "getent", "virsh"]


def make_tree(node_dir, node, definition):
    seed_hosts.make_tree(node_dir, node, definition, ("etc/ceph", "var/log/ceph", "var/lib/ceph"))
    hosts = [each["address"] for each in definition["nodes"] if "mon" in each["roles"]]
    write(node_dir + "/root/etc/ceph/ceph.conf", "[global]\nfsid = %s\nmon_host = %s\n" % (definition["fsid"], ",".join(hosts)))


def make_state(state, moment):
    seed_hosts.write_state(state, ceph_cluster.begin(moment))

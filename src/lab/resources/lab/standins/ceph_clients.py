"""Who uses the cluster: the watchers of RBD images, the gateways' watches, and the sessions of CephFS."""
import zlib

import ceph_cluster
import node_state

UNLISTED_IMAGE = "vms/scratch"
# A gateway watches each of these objects, so one gateway looks like eight clients.
NOTIFY_OBJECTS = 8


def hosts_with(now, fault):
    return [node for node in now.with_fault(fault) if now.node(node)["up"]]


def client_on(node, number):
    """Returns the identity of a client. `number` tells the clients of one host apart."""
    return ceph_cluster.watcher_of({"image": UNLISTED_IMAGE, "node": node}, 100 * number + node_state.nodes().index(node))


def images(now):
    return node_state.cluster()["images"] + [UNLISTED_IMAGE] * bool(hosts_with(now, "unlisted-rbd-client"))


def image_id(image):
    return "%012x" % zlib.crc32(image.encode())


def image_watchers(now):
    return now.saved["watchers"] + [client_on(node, 7) for node in hosts_with(now, "unlisted-rbd-client")]


def gateways(now):
    """Maps each host whose gateway runs to the gateway's identity."""
    running = [node for node in hosts_with(now, "gateway") if now.is_running(node, ceph_cluster.GATEWAY + node)]
    return {node: client_on(node, 8) for node in running}


def services(now):
    """The part of `ceph status`."""
    found = {str(each["client"]): {"gid": each["client"], "addr": each["address"], "metadata": {"hostname": node_state.host_name(node), "id": node}, "task_status": {}}
             for node, each in gateways(now).items()}
    return {"rgw": {"daemons": {"summary": "", **found}}} if found else {}


def watches_on(now, osd):
    """Returns the answer of an OSD to dump_watchers. Only the first OSD of an object's group knows its watchers."""
    found = [(ceph_cluster.pool_of(each["image"]) + ".0", "rbd_header." + image_id(each["image"]), each) for each in image_watchers(now)]
    found += [("2.%d" % number, "notify.%d" % number, each) for each in gateways(now).values() for number in range(NOTIFY_OBJECTS)]
    return [watch(name, each) for group, name, each in found if now.primary(group) == osd]


def watch(name, each):
    address, _, nonce = each["address"].partition("/")
    return {"namespace": "", "object": name, "entity_name": {"type": "client", "num": each["client"]}, "cookie": each["cookie"],
            "timeout": 30, "entity_addr_t": {"type": "any", "addr": address, "nonce": int(nonce)}}


def mounts(now):
    """Returns the host, the user and the identity of each mount of CephFS. The active manager has one too."""
    found = [(node, "client.files", client_on(node, 9)) for node in hosts_with(now, "cephfs-client")]
    manager = now.saved["manager"]["active"]
    if now.manager_answers():
        found.append((manager, "mgr." + manager, client_on(manager, 6)))
    return found


def monitor_sessions(now, monitor):
    """Returns those of the mounts. Each client talks to one monitor."""
    quorum = now.quorum()
    return [{"name": "client.%d" % each["client"], "entity_name": user, "con_type": "client", "global_id": each["client"]}
            for _, user, each in mounts(now) if quorum[each["client"] % len(quorum)] == monitor]


def sessions(now):
    """Returns the sessions of a rank, which show a user without its type."""
    return [{"id": each["client"], "state": "open", "num_caps": 1, "inst": "client.%d %s" % (each["client"], each["address"]),
             "client_metadata": {"entity_id": user.partition(".")[2], "hostname": node_state.host_name(node), "root": "/"}} for node, user, each in mounts(now)]

"""A cluster as Ceph 16.2.15 described it, and ways to alter it.

basalt, granite and slate run a monitor, a manager, two MDS and osd.0 to osd.2; gravel runs osd.3 and osd.4. CephFS docs has
five ranks. clay has vms/ledger open and docs mounted. Long fields that no script reads are cut from the answers.
"""
import importlib
import json
import os
import pathlib
import re
import sys

HERE = pathlib.Path(__file__).resolve().parent
SCRIPTS = HERE.parents[3] / "processes/scripts/ceph"
sys.path.insert(0, str(SCRIPTS))
cluster, inventory, record = map(importlib.import_module, ("cluster", "inventory", "record"))

NODES = """basalt 10.79.0.11 mon,osd
granite 10.79.0.12 mon,osd
slate 10.79.0.13 mon,osd
gravel 10.79.0.14 osd
clay 10.79.0.15:2222 client"""


def listed_in_stack_file(key):
    block = re.search(rf"^{key}:\n((?:  - .*\n)+)", (SCRIPTS / "stack.yml").read_text(), re.MULTILINE).group(1)
    return "\n".join(line[len("  - "):].partition("#")[0].strip() for line in block.splitlines())


KINDS = {"QUIESCE_TOLERATED": listed_in_stack_file("tolerated"), "QUIESCE_PASSING": listed_in_stack_file("passing")}
os.environ.update(KINDS)


def script(name):
    return importlib.import_module(name)


def text(name):
    return (HERE / "answers" / name).read_text()


def names(result):
    return [name for name, _ in result.objects]


class Bed(cluster.Cluster):
    def __init__(self, nodes=NODES, skipped=""):
        queries = (cluster.STATUS, cluster.HOSTS, cluster.OSDS, cluster.MANAGERS, cluster.FILESYSTEMS, cluster.PGS)
        answers = {query: json.loads(text(query.replace(" ", "-") + ".json")) for query in queries}
        answers["pg dump pgs_brief"] = answers[cluster.PGS]
        environment = {"QUIESCE_NODES": nodes, "QUIESCE_SKIPPED": skipped, "QUIESCE_APPLICATIONS": "ledger"}
        super().__init__({**answers, cluster.RECORD: {}}, inventory.read(environment))

    def given(self, state):
        """Takes the answers that `src/test/clusters/run ceph --record` saved in such a state."""
        self.answers.update(json.loads(text(f"states/{state}.json")))
        return self

    def osd(self, *ids, **fields):
        for each in ids:
            self.all_osds()[f"osd.{each}"].update(fields)
        return self

    def dead(self, osd):
        return self.osd(osd, **{"up": 0, "in": 0})

    def noout(self, *osds):
        if not osds:
            self[cluster.OSDS]["flags_set"].append("noout")
        for osd in osds:
            self.osd(osd, state=["exists", "noout"])
        return self

    def without_monitor(self, name):
        self[cluster.STATUS]["quorum_names"].remove(name)
        return self

    def pgs(self, state):
        pgmap = self[cluster.STATUS]["pgmap"]
        pgmap["pgs_by_state"] = [{"state_name": state, "count": pgmap["num_pgs"]}]
        return self

    def stopped(self, *ids):
        """As the PGs report once they have peered without these OSDs."""
        for pg in self[cluster.PGS]["pg_stats"]:
            left = [osd for osd in pg["acting"] if osd not in ids]
            if left != pg["acting"]:
                state = "active+undersized+degraded" if len(left) > 1 else "undersized+degraded+peered"
                pg.update(state=state, up=left, acting=left, avail_no_missing=list(map(str, left)))
        return self.osd(*ids, up=0).pgs("active+undersized+degraded")

    def with_health(self, *codes, severity="HEALTH_WARN"):
        self[cluster.STATUS]["health"]["checks"] = {
            code: {"severity": severity, "summary": {"message": code}, "muted": False} for code in codes}
        return self

    def in_maintenance(self, host):
        details = [{"message": f"{host}.lab.example is in maintenance"}]
        self.answers["health detail"] = {"checks": {"HOST_IN_MAINTENANCE": {"detail": details}}}
        self[cluster.OSDS]["crush_node_flags"][host] = ["noout"]
        return self.with_health("HOST_IN_MAINTENANCE")

    def docs(self, **fields):
        self.filesystems()["docs"].update(fields)
        return self

    def with_gateways(self, *hosts):
        daemons = {str(gid): {"metadata": {"hostname": host, "zone_name": "default"}} for gid, host in enumerate(hosts)}
        self[cluster.STATUS]["servicemap"]["services"]["rgw"] = {"daemons": {"summary": "", **daemons}}
        return self

    def recorded(self, before=None, **fields):
        self[cluster.RECORD][record.KEY] = (before or record.Record(**fields)).text()
        return self

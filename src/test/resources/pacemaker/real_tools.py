"""The scripts with Pacemaker's real tools, which work on a CIB file instead of a cluster. `.ci/pacemaker` runs these tests.

Each begins with the recorded CIB of the real cluster. Corosync's and systemd's answers stay the recorded ones.
"""
import tempfile
import xml.etree.ElementTree as xml
from pathlib import Path
from subprocess import CompletedProcess, run
from unittest import mock

from replay import CRITICAL, FAILED, NODES, NOT_HERE, OK, REPOSITORY, UNKNOWN, WARNING, Replay

TOOLS = REPOSITORY / "target/pacemaker"
OTHERS = ("daisy", "thyme")


def primitive(name, agent="Dummy"):
    return f'<primitive id="{name}" class="ocf" provider="pacemaker" type="{agent}"/>'


def clone(name, content, *flags):
    pairs = "".join(f'<nvpair id="{name}-{flag}" name="{flag}" value="true"/>' for flag in flags)
    return f'<clone id="{name}"><meta_attributes id="{name}-meta">{pairs}</meta_attributes>{content}</clone>'


def bundle(options, content=""):
    return f'<bundle id="box"><podman image="box" {options}/><network control-port="3121"/>{content}</bundle>'


class CibFile(Replay):
    def setUp(self):
        self.given("whole.cold-boot", "closed.start")
        folder = self.enterContext(tempfile.TemporaryDirectory())
        self.file = Path(folder, "cib.xml")
        self.file.write_text(self.calls_of("cibadmin")[0]["out"])
        self.environment = {"PATH": f"{TOOLS}/usr/sbin:/usr/bin", "LD_LIBRARY_PATH": f"{TOOLS}/libraries:{TOOLS}/usr/lib",
                            "PCMK_schema_directory": f"{TOOLS}/usr/share/pacemaker", "CIB_file": str(self.file), "CIB_shadow_dir": folder}

    def answer(self, words, stdin):
        if not words[0].startswith(("env", "crm_", "cibadmin")):
            return super().answer(words, stdin)
        return run(words, input=stdin, env=self.environment, capture_output=True, text=True)

    def tool(self, line):
        result = self.answer(line.split(), "")
        self.assertEqual(result.returncode, 0, result)

    def settle(self, options=""):
        self.tool(f"crm_simulate --xml-file {self.file} --in-place {options}")

    def add(self, place, *elements):
        tree = xml.parse(self.file)
        tree.find(f"configuration/{place}").extend(map(xml.fromstring, elements))
        tree.write(self.file)

    def ban(self, resource, nodes=OTHERS, role="Started"):
        self.add("constraints", *(f'<rsc_location id="{resource}-{node}" rsc="{resource}" node="{node}" role="{role}" score="-INFINITY"/>'
                                  for node in nodes))

    def meta(self, resource, name, value):
        self.add(f"resources//*[@id='{resource}']", f'<meta_attributes id="{resource}-{name}-set">'
                 f'<nvpair id="{resource}-{name}" name="{name}" value="{value}"/></meta_attributes>')

    def option(self, name, value, node=None):
        """A node's attribute lasts until its reboot."""
        self.tool(f"crm_attribute --name {name} --update {value}" + (f" --node {node} --lifetime reboot" if node else ""))

    def database(self, **scores):
        self.add("resources", clone("db-clone", primitive("db", "Stateful"), "promotable"))
        for node, score in scores.items():
            self.option("master-db", score, node)
        self.settle()

    def drain(self):
        self.check("drain clover", OK)
        self.settle()


class Primary(CibFile):
    def test_it_may_go_only_once_another_copy_has_a_score(self):
        self.database(clover=10)
        self.check("may-stop clover", CRITICAL, "db has no primary")
        self.check("may-stop daisy", OK)
        self.option("master-db", 5, "thyme")
        self.check("may-stop clover", OK)

    def test_a_drain_that_loses_it_is_noticed(self):
        self.database(clover=10, daisy=5)
        self.ban("db-clone", role="Promoted")
        self.drain()
        self.check("drained clover", CRITICAL, "db has no primary")
        self.check("may-stop clover", CRITICAL, "db has no primary")

    def test_it_goes_after_the_nodes_of_other_resources(self):
        self.database(daisy=10)
        self.check("last", OK, "node: daisy")
        self.assertNotIn("clover", self.output)

    def test_in_a_bundle_it_belongs_to_the_host_of_its_container(self):
        self.add("resources", bundle('replicas="3" promoted-max="1"', primitive("db", "Stateful")))
        self.meta("db", "container-attribute-target", "host")
        self.option("master-db", 10, "daisy")
        self.settle()
        self.settle()
        self.check("last", OK, "node: daisy: runs the primary of db")
        self.check("may-stop daisy", CRITICAL, "db has no primary")
        self.check("may-stop thyme", OK)

    def test_it_is_missed_unless_the_operator_wants_none(self):
        self.database()
        self.check("status", WARNING, "db has no primary")
        self.check("may-stop daisy", WARNING, "db has no primary")
        self.meta("db-clone", "target-role", "Unpromoted")
        self.check("status", OK)

    def test_the_passive_site_of_a_geo_cluster_has_none(self):
        self.add("constraints", '<rsc_ticket id="site" rsc="db-clone" rsc-role="Promoted" ticket="site" loss-policy="demote"/>')
        self.database(clover=10)
        self.check("status", OK)
        self.assertEqual(self.check("layout shutdown", WARNING), ["tickets"])


class OtherResources(CibFile):
    def test_the_last_copy_of_a_clone_is_named_with_what_needs_it(self):
        self.ban("pump-clone")
        self.settle()
        self.assertEqual(self.check("may-stop clover", WARNING), ["address", "pump", "till"])

    def test_the_last_container_of_a_bundle_is_named(self):
        self.add("resources", bundle('replicas="1"'))
        self.ban("box")
        self.settle()
        self.assertEqual(self.check("may-stop clover", WARNING), ["box"])

    def test_no_instance_of_a_unique_clone_replaces_another(self):
        self.add("resources", clone("shards", primitive("shard"), "globally-unique"))
        self.settle()
        self.assertEqual(self.check("may-stop clover", WARNING), ["an instance of shard"])

    def test_an_announced_outage_does_not_stop_the_run(self):
        self.ban("shop")
        accepted = self.check("may-stop clover", WARNING, "can run nowhere else")
        self.drain()
        self.check("drained clover", OK)
        self.assertEqual(self.check("may-stop clover", WARNING, "till is stopped"), accepted)
        self.check("return clover", OK)
        self.assertNotIn("quiesce", self.file.read_text())

    def test_any_other_outage_does_also_after_a_second_drain(self):
        self.drain()
        self.ban("shop")
        self.drain()
        self.check("drained clover", CRITICAL, "till is stopped", "wait: no")

    def test_a_resource_that_ran_nowhere_before_does_not_count(self):
        self.add("resources", primitive("spare"))
        self.ban("spare", ["clover", *OTHERS])
        self.check("status", WARNING, "spare is stopped")
        self.check("may-stop clover", OK)
        self.drain()
        self.check("drained clover", OK)

    def test_a_stop_that_a_failed_stop_elsewhere_blocks_is_refused(self):
        self.add("resources", primitive("report"))
        self.add("constraints", '<rsc_order id="till-first" first="till" then="report"/>')
        self.ban("report", ["clover", "thyme"])
        self.option("stonith-enabled", "false")
        self.settle()
        self.settle("--op-inject report_stop_0@daisy=1")
        self.check("may-stop clover", CRITICAL, "till (its stop is blocked)")

    def test_the_vote_of_a_node_that_is_shutting_down_does_not_stay(self):
        self.option("shutdown", 1700000000, "thyme")
        self.check("may-stop clover", CRITICAL, "no quorum")


class OperatorsSettings(CibFile):
    def test_what_depends_on_a_disabled_resource_is_no_fault(self):
        self.add("resources", primitive("mount"), primitive("report"))
        self.add("constraints", '<rsc_colocation id="with-db" rsc="mount" with-rsc="db-clone" with-rsc-role="Promoted" score="INFINITY"/>',
                 '<rsc_order id="mount-first" first="mount" then="report"/>')
        self.database()
        self.meta("db", "target-role", "Stopped")
        self.settle()
        self.check("status", OK)
        self.check("healthy clover", OK)

        self.ban("shop", ["clover", *OTHERS])
        self.settle()
        self.assertEqual(self.check("status", WARNING), ["address is stopped", "till is stopped"])

    def test_a_transient_standby_off_hides_no_outage(self):
        self.option("standby", "off", "clover")
        self.ban("shop")
        self.check("may-stop clover", WARNING, "till can run nowhere else")

    def test_the_operators_standby_stays(self):
        self.tool("crm_attribute --node clover --name standby --update yes")
        self.drain()
        self.assertEqual(self.changes, [])
        self.check("return clover", OK)
        self.check("status", OK, "An operator has put clover in standby")

    def test_a_standby_under_a_rule_is_in_the_plan_and_fails_the_drain(self):
        self.add("nodes/node[@uname='clover']", '<instance_attributes id="past"><rule id="rule" score="0">'
                 '<date_expression id="date" operation="lt" end="2001-01-01"/></rule><nvpair id="pair" name="standby" value="on"/></instance_attributes>')
        self.assertEqual(self.check("requirements reboot clover", WARNING), ["standby of clover"])
        self.check("drain clover", FAILED, "not in standby")

    def test_what_the_operator_has_undone_is_not_reported(self):
        self.option("quiesce-stop-all-resources", "unset")
        self.tool("crm_attribute --node clover --name quiesce-standby --update unset")
        self.check("status", OK)

    def test_plan_and_shutdown_name_the_real_cause(self):
        for change, cause in ((lambda: self.meta("till", "is-managed", "false"), "till (unmanaged)"),
                              (lambda: self.option("maintenance", "true", "clover"), "till (clover is in maintenance mode)"),
                              (lambda: self.option("maintenance-mode", "true"), "till (the cluster is in maintenance mode)")):
            change()
            self.check("close", FAILED, cause)
            self.check("requirements shutdown", WARNING, cause)
            self.check("may-stop clover", CRITICAL)

    def test_startup_fencing_follows_the_properties(self):
        self.settle("--node-fail thyme")
        self.edit("cat", "corosync_votequorum", "corosync_votequorum\nwait_for_all: 1")
        self.check("cold-boot shutdown", WARNING, "no quorum until thyme is back", SKIPPED="thyme")
        self.option("no-quorum-policy", "ignore")
        self.check("cold-boot shutdown", WARNING, "will fence thyme", SKIPPED="thyme")
        self.option("startup-fencing", "false")
        self.check("cold-boot shutdown", OK, "fences no node", SKIPPED="thyme")


class UntestedLayouts(CibFile):
    def test_a_remote_node_warns_and_is_refused_in_the_inventory(self):
        self.add("resources", primitive("fern", "remote"))
        self.settle()
        self.settle()
        self.check("status", OK)
        for command in "status", "may-stop fern", "requirements shutdown":
            self.check(command, UNKNOWN, "not supported", NODES=f"{NODES}\nfern 10.77.0.14")
        self.assertEqual(self.check("layout shutdown", WARNING), ["remote nodes"])

    def test_each_is_named(self):
        self.add("resources", bundle('replicas="1"'), primitive("disk", "drbd"), primitive("dlm", "controld"), primitive("vm"),
                 clone("shards", primitive("shard"), "globally-unique"))
        self.meta("vm", "remote-node", "guest")
        for name, value in ("dc-version", "3.0.0-1"), ("have-watchdog", "true"), ("shutdown-lock", "true"), ("no-quorum-policy", "freeze"):
            self.option(name, value)
        self.assertEqual(self.check("layout reboot clover", WARNING, NODES="clover 10.77.0.11"), [
            "Pacemaker 3.0", "guest nodes", "bundles", "globally unique clones", "DRBD", "DLM", "SBD", "shutdown-lock",
            "a no-quorum-policy other than stop", "cluster nodes that are not in the inventory"])


class Drbd(CibFile):
    """DRBD needs a kernel module, so its status is written after the format strings of drbd-utils 9. clover is the primary."""

    NINE = """r0 node-id:1 role:{role} suspended:no force-io-failures:no
  volume:0 minor:0 disk:{disk} backing_dev:/dev/sdb quorum:yes open:no
      blocked:no
  clover.example.org node-id:0 connection:{connection} role:{peer_role} tls:no
      congested:no ap-in-flight:0 rs-in-flight:0
    volume:0 replication:{replication} peer-disk:{peer_disk}
        resync-suspended:no

"""
    EIGHT = """r0 role:{role} suspended:no
  volume:0 minor:0 disk:{disk} blocked:no
  peer connection:{connection} role:{peer_role} congested:no
    volume:0 replication:{replication} peer-disk:{peer_disk}
        resync-suspended:no

"""
    IN_SYNC = dict(role="Secondary", disk="UpToDate", connection="Connected", peer_role="Primary", replication="Established", peer_disk="UpToDate")
    SYNCING = dict(IN_SYNC, disk="Inconsistent", replication="SyncTarget")
    CUT_OFF = dict(IN_SYNC, connection="Connecting", peer_role="Unknown", replication="Off", peer_disk="DUnknown")

    def setUp(self):
        super().setUp()
        self.add("resources", clone("disk-clone", '<primitive id="disk" class="ocf" provider="linbit" type="drbd"><instance_attributes id="disk-set">'
                                    '<nvpair id="disk-name" name="drbd_resource" value="r0"/></instance_attributes></primitive>', "promotable"))
        self.ban("disk-clone", ["thyme"])
        self.option("master-disk", 10000, "clover")
        self.option("master-disk", 10, "daisy")
        self.settle()
        self.status = None
        self.enterContext(mock.patch("os.path.exists", lambda path: self.status is not None if path == "/proc/drbd" else Path(path).exists()))

    def answer(self, words, stdin):
        return CompletedProcess(words, 0, self.status, "") if words[0] == "drbdsetup" else super().answer(words, stdin)

    def on_daisy(self, state, command, code, *says):
        for layout in self.NINE, self.EIGHT:
            self.status = layout.format(**state)
            self.check(command, code, *says, NODE="daisy")

    def test_the_last_current_copy_stays_although_pacemaker_could_promote_the_other(self):
        self.on_daisy(self.IN_SYNC, "may-stop clover", OK)
        self.on_daisy(self.SYNCING, "may-stop clover", CRITICAL, "DRBD r0 has no current copy: daisy is Inconsistent", "wait: yes")

    def test_a_secondary_that_is_cut_off_is_no_current_copy(self):
        self.on_daisy(self.CUT_OFF, "may-stop clover", CRITICAL, "not connected to the primary")

    def test_after_the_drain_the_new_primary_is_enough_unless_its_disk_fails(self):
        self.on_daisy(self.IN_SYNC, "drain clover", OK)
        self.settle()
        self.on_daisy(dict(self.CUT_OFF, role="Primary"), "may-stop clover", OK)
        self.on_daisy(dict(self.CUT_OFF, role="Primary", disk="Diskless"), "may-stop clover", CRITICAL, "daisy is Diskless")
        self.assertNotIn("wait: yes", self.output)

    def test_a_node_without_drbd_leaves_the_answer_to_another(self):
        self.check("may-stop clover", NOT_HERE, NODE="thyme")

    def test_a_node_is_healthy_only_when_it_has_caught_up(self):
        self.on_daisy(self.SYNCING, "healthy daisy", WARNING, "DRBD r0 is Inconsistent")
        self.on_daisy(self.CUT_OFF, "healthy daisy", WARNING, "not connected")
        self.on_daisy(self.IN_SYNC, "healthy daisy", OK)
        self.on_daisy(dict(self.IN_SYNC, disk="Diskless client:yes"), "healthy daisy", OK)

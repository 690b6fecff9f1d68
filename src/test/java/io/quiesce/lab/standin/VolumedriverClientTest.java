package io.quiesce.lab.standin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.lab.standin.SimulatedCluster.Answer;
import io.quiesce.support.Part;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The volumedriver's client against the field notes 2.1 to 2.3. */
@Tag(Part.LAB)
class VolumedriverClientTest {

    private static final String CONFIG = "/opt/OpenvStorage/config/storagedriver/storagedriver/vpool1.json";

    @TempDir
    static Path directory;

    private SimulatedCluster lab = SimulatedCluster.ovsLab(directory.resolve("ovsLab"));

    private Answer script(String node, String body) {
        String head = "import sys\nimport volumedriver.storagerouter.storagerouterclient as src\n"
                + "c = src.LocalStorageRouterClient(sys.argv[1])\ndef v(name): return c.get_volume_id('/' + name + '.raw')\n";
        return lab.on(node, "python2.7 - " + CONFIG, head + body);
    }

    private String outputOf(String node, String body) {
        return script(node, body).out();
    }

    private String errorOf(String node, String body) {
        return script(node, body).err();
    }

    @Test
    void listsTheVolumesOfTheWholeVpoolWithTemplatesAndTheirOwners() {
        assertThat(outputOf("ovs-e2", "print(len(c.list_volumes()))")).isEqualTo("8\n");
        assertThat(outputOf("ovs-e2", "print(c.info_volume(v('db01-data')).vrouter_id)"))
                .isEqualTo("vpool13K6zCllKaoL5gXUY\n");
        assertThat(outputOf("ovs-e2", "print(c.info_volume(v('debian-template')).object_type)"))
                .isEqualTo("TEMPLATE\n");
        assertThat(outputOf("ovs-e2", "print(v('nosuch'))")).isEqualTo("None\n");
    }

    @Test
    void showsARemovedLogAndAMasterMetadataServerOnAnotherNode() {
        String look =
                "i = c.info_volume(v('db01-data'))\nprint(i.failover_mode, i.metadata_backend_config.node_configs()[0].address())";
        assertThat(outputOf("ovs-m1", look)).isEqualTo("OK_SYNC 192.0.2.1\n");

        lab.faults("ovs-m1", "{\"log-removed\": {}}");
        lab.faults("ovs-m2", "{\"metadata-master\": {\"volume\": \"db01-data\"}}");

        assertThat(outputOf("ovs-m1", look)).isEqualTo("OK_STANDALONE 192.0.2.2\n");
        assertThat(outputOf("ovs-m2", "print(open('/proc/net/fib_trie').read())"))
                .contains("192.0.2.2");
    }

    @Test
    void waitsForAnOwnerThatHangs() {
        lab.faults("ovs-m1", "{\"hangs\": {}}");

        Answer answer = lab.on(
                "ovs-e2",
                "timeout 1 python2.7 -c 'import volumedriver.storagerouter.storagerouterclient as src\n"
                        + "c = src.LocalStorageRouterClient(\"" + CONFIG + "\")\nprint(len(c.list_volumes()))\n"
                        + "c.info_volume(c.get_volume_id(\"/db01-data.raw\"))' ");

        assertThat(answer.code()).isEqualTo(124);
    }

    @Test
    void makesNoSnapshotWhileTheNewestIsNotInTheBackend() {
        Answer second =
                script("ovs-m1", "c.create_snapshot(v('db01-data'), 'one')\nc.create_snapshot(v('db01-data'), 'two')");

        assertThat(second.code()).isEqualTo(1);
        assertThat(second.err())
                .contains("storagerouterclient.PreviousSnapshotNotOnBackendException: "
                        + "Last snapshot not on backend, can't create a new one  ");
        assertThat(outputOf("ovs-m1", "print(c.list_snapshots(v('db01-data')))"))
                .isEqualTo("['one']\n");
        assertThat(lab.effects("ovs-m1")).containsExactly("snapshot made db01-data.raw/one");
    }

    @Test
    void uploadsOverTimeAndThenRefusesTheSameName() {
        Instant begun = Instant.now();
        assertThat(
                        outputOf(
                                "ovs-m1",
                                "v1 = v('db01-data')\nc.create_snapshot(v1, 'one')\nprint(c.info_snapshot(v1, 'one').in_backend)"))
                .isEqualTo("False\n");
        await().atMost(Duration.ofSeconds(10))
                .until(() -> outputOf("ovs-m1", "print(c.info_snapshot(v('db01-data'), 'one').in_backend)")
                        .equals("True\n"));

        // 528 MiB at 32 MiB/s are 16.5 s, at this pace 0.8 s
        assertThat(Duration.between(begun, Instant.now())).isGreaterThan(Duration.ofMillis(800));
        assertThat(errorOf("ovs-m1", "c.create_snapshot(v('db01-data'), 'one')"))
                .contains("RuntimeError: got fault response snapshotCreate");
        assertThat(errorOf(
                        "ovs-m1", "c.delete_snapshot(v('db01-data'), 'one')\nc.delete_snapshot(v('db01-data'), 'one')"))
                .contains("storagerouterclient.SnapshotNotFoundException");
        assertThat(lab.effects("ovs-m1"))
                .containsExactly("snapshot made db01-data.raw/one", "snapshot deleted db01-data.raw/one");
    }

    @Test
    void stopsUploadingWhileFrozenAndGoesOnAfterwards() {
        lab.faults("ovs-m2", "{\"frozen-flush\": {}}");
        script("ovs-m2", "c.create_snapshot(v('mail01-root'), 'one')");
        String look = "print(c.info_snapshot(v('mail01-root'), 'one').in_backend)";

        assertThat(lab.exitCode("ovs-m2", "sleep 1.3")).isZero();
        assertThat(outputOf("ovs-m2", look)).isEqualTo("False\n");
        lab.faults("ovs-m2", "{}");
        await().atMost(Duration.ofSeconds(10))
                .until(() -> outputOf("ovs-m2", look).equals("True\n"));
    }

    @Test
    void aPendingSnapshotFaultBlocksNewSnapshotsForAWhile() {
        lab.faults("ovs-m3", "{\"previous-snapshot-pending\": {\"seconds\": 100}}");
        String make = "try: c.create_snapshot(v('build01-root'), 'mine'); print('made')\n"
                + "except src.PreviousSnapshotNotOnBackendException: print('retry')\nprint(len(c.list_snapshots(v('build01-root'))))";

        assertThat(outputOf("ovs-m3", make)).isEqualTo("retry\n1\n");
        await().atMost(Duration.ofSeconds(30))
                .until(() -> outputOf("ovs-m3", make).equals("made\n2\n"));
    }

    @Test
    void namesEachWayInWhichAVolumeCannotBeFlushed() {
        assertThat(errorOf("ovs-m1", "c.create_snapshot(v('debian-template'), 'x')"))
                .contains("storagerouterclient.InvalidOperationException");
        assertThat(errorOf("ovs-m1", "c.info_volume('nosuch')")).contains("ObjectNotFoundException");
        lab.faults("ovs-m1", "{\"halted-volume\": {\"volume\": \"db01-root\"}}");
        assertThat(script(
                        "ovs-m1",
                        "print(c.info_volume(v('db01-root')).halted)\nc.create_snapshot(v('db01-root'), 'x')"))
                .satisfies(answer -> assertThat(answer.out()).isEqualTo("True\n"))
                .satisfies(
                        answer -> assertThat(answer.err()).contains("RuntimeError: got fault response snapshotCreate"));
        lab.faults("ovs-m1", "{\"volume-not-running\": {\"volume\": \"db01-root\"}}");
        assertThat(errorOf("ovs-m1", "c.info_volume(v('db01-root'))"))
                .contains("MaxRedirectsExceededException: volumeInfo");
        lab.faults("ovs-m1", "{\"volumedriver-down\": {\"vpool\": \"vpool1\"}}");
        assertThat(errorOf("ovs-m1", "c.list_volumes()"))
                .endsWith("storagerouterclient.ClusterNotReachableException\n");
        assertThat(errorOf("ovs-m2", "c.info_volume(v('db01-root'))"))
                .contains("RuntimeError: failed to send XMLRPC request volumeInfo");
        lab.faults("ovs-m1", "{}");
        lab.power("ovs-m1", "{\"power\": \"off\", \"goingDownAt\": null, \"tailSeconds\": 3}");
        assertThat(errorOf("ovs-m2", "c.create_snapshot(v('db01-root'), 'x')"))
                .contains("RuntimeError: failed to send XMLRPC request snapshotCreate");
        assertThat(lab.on(
                                "ovs-m2",
                                "python2.7 - /opt/nosuch.json",
                                "import sys\nfrom volumedriver.storagerouter.storagerouterclient"
                                        + " import LocalStorageRouterClient as L\nL(sys.argv[1])")
                        .err())
                .contains("RuntimeError: /opt/nosuch.json: cannot open file");
    }

    @Test
    void takesByteStringsOnly() {
        Answer answer = script("ovs-m1", "import json\nc.info_volume(json.loads(json.dumps([v('db01-root')]))[0])");

        assertThat(answer.err()).contains("ArgumentError").contains("info_volume(LocalStorageRouterClient, unicode)");
        assertThat(outputOf(
                        "ovs-m1",
                        "import json\nprint(c.info_volume(str(json.loads(json.dumps([v('db01-root')]))[0])).halted)"))
                .isEqualTo("False\n");
    }

    @Test
    void hasNoBackendSyncOnTheOlderEraAndHasItOnTheNewer(@TempDir Path other) {
        assertThat(outputOf("ovs-m1", "print(hasattr(c, 'schedule_backend_sync'))"))
                .isEqualTo("False\n");
        SimulatedCluster hosts = SimulatedCluster.recordedHosts(other);
        String body = "import volumedriver.storagerouter.storagerouterclient as src\n"
                + "c = src.LocalStorageRouterClient('/opt/OpenvStorage/config/storagedriver/storagedriver/data.json')\n"
                + "v = c.list_volumes()[0]\nt = c.schedule_backend_sync(v)\nprint(t[:5] + str(c.is_volume_synced_up_to_tlog(v, t)))";

        assertThat(hosts.on("node9", "python2.7 -", body)).isEqualTo(new Answer(0, "tlog_False\n", ""));
    }

    @Test
    void aStartWithoutHalfOfTheBackendLeavesVolumesStopped() {
        lab.faults("ovs-b1", "{\"asds-down\": {}}");
        lab.on("ovs-m1", "restart ovs-volumedriver_vpool1");
        assertThat(outputOf("ovs-m1", "print(c.info_volume(v('db01-root')).halted)"))
                .isEqualTo("False\n");
        lab.faults("ovs-b2", "{\"asds-down\": {}}");

        lab.on("ovs-m1", "restart ovs-volumedriver_vpool1");

        assertThat(errorOf("ovs-e1", "c.info_volume(v('db01-root'))"))
                .contains("MaxRedirectsExceededException: volumeInfo");
        assertThat(outputOf("ovs-e1", "print(c.info_volume(v('mail01-root')).halted)"))
                .isEqualTo("False\n");
        assertThat(lab.effects("ovs-m1")).contains("volume stopped db01-root.raw", "volume stopped db01-data.raw");
        assertThat(lab.output("ovs-m1", "tail -n 3 /var/log/ovs/volumedriver/vpool1.log"))
                .contains("db01-root.raw: failed to restart volume");
        assertThat(errorOf("ovs-m1", "c.restart_object(v('db01-root'), False)"))
                .contains("RuntimeError: got fault response restartVolume");

        lab.faults("ovs-b1", "{}");

        assertThat(outputOf(
                        "ovs-m1",
                        "c.restart_object(v('db01-root'), False)\nprint(c.info_volume(v('db01-root')).halted)"))
                .isEqualTo("False\n");
        assertThat(errorOf("ovs-m1", "c.info_volume(v('db01-data'))"))
                .contains("MaxRedirectsExceededException: volumeInfo");
    }

    @Test
    void aHaltedVolumeStaysSoUntilItsVolumedriverRestarts() {
        lab.faults("ovs-m1", "{\"halted-volume\": {\"volume\": \"db01-root\"}}");
        String look = "print(c.info_volume(v('db01-root')).halted)";

        assertThat(outputOf("ovs-m1", "c.restart_object(v('db01-root'), False)\n" + look))
                .isEqualTo("True\n");
        lab.on("ovs-m1", "restart ovs-volumedriver_vpool1");

        assertThat(outputOf("ovs-m1", look)).isEqualTo("False\n");
    }

    @Test
    void losesAndCatchesUpWithItsOtherCopyAsItsNodeGoesAndComes() {
        String look = "print([n for n in ('db01-root', 'mail01-root', 'build01-root', 'files01-root')"
                + " if c.info_volume(v(n)).failover_mode == '%s'])";
        assertThat(outputOf("ovs-m1", look.formatted("OK_SYNC")))
                .isEqualTo("['db01-root', 'mail01-root', 'build01-root', 'files01-root']\n");
        lab.on("ovs-e2", "systemctl stop ovs-dtl_vpool1");
        assertThat(outputOf("ovs-m1", look.formatted("DEGRADED"))).isEqualTo("['db01-root']\n");
        lab.on("ovs-e2", "systemctl start ovs-dtl_vpool1");
        SimulatedCluster fast = lab;
        lab = fast.atPace(1);
        assertThat(outputOf("ovs-m1", look.formatted("CATCHUP"))).isEqualTo("['db01-root']\n");
        lab = fast;
        await().untilAsserted(() -> assertThat(outputOf("ovs-m1", look.formatted("OK_SYNC")))
                .isEqualTo("['db01-root', 'mail01-root', 'build01-root', 'files01-root']\n"));
    }

    @Test
    void runsScriptsAsPythonDoes() {
        assertThat(lab.on("ovs-m1", "python2.7 -c 'import sys; print(\"partial\"); sys.exit(7)'"))
                .isEqualTo(SimulatedCluster.recorded("python-exit7"));
        assertThat(lab.output(
                        "ovs-m1",
                        "python -c 'import json;print json.load(open(\"/opt/OpenvStorage/config/ovs.json\"))"
                                + "[\"core\"][\"nodetype\"]'"))
                .isEqualTo("MASTER\n");
        assertThat(lab.on("ovs-m1", "python2.7 -c 'open(\"/etc/passwd\")'").err())
                .contains("IOError: [Errno 2]");
    }
}

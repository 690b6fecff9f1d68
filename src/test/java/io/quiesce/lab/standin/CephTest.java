package io.quiesce.lab.standin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.lab.standin.SimulatedCluster.Answer;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The simulated Ceph answers like the real one. Its state depends on the daemons that run on its hosts. */
@Tag(Part.LAB)
class CephTest {

    /** Maps the hosts of the recording to lab hosts. */
    private static final Map<String, String> HOSTS =
            Map.of("basalt", "ce-1", "granite", "ce-2", "slate", "ce-3", "gravel", "ce-4", "clay", "ce-c1");

    private static final String STOP_MONITORS = "systemctl stop 'ceph-mon@*'";
    private static final String STOP_OSDS = "systemctl stop 'ceph-osd@*' 'ceph-*@osd.*'";
    private static final String CLEAN = "33 pgs: 33 active+clean;";

    @TempDir
    static Path directory;

    private final SimulatedCluster lab = SimulatedCluster.cephLab(directory.resolve("cephLab"));

    /** The machine may be busy. */
    private static void awaitUntil(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(60)).until(condition);
    }

    private void awaitClean() {
        awaitUntil(() -> lab.output("ce-2", "ceph pg stat").startsWith(CLEAN));
    }

    private JsonNode json(String command) throws JsonProcessingException {
        return new ObjectMapper().readTree(lab.output("ce-1", "ceph " + command + " -f json"));
    }

    private void awaitMds(String stat) {
        awaitUntil(() -> lab.output("ce-1", "ceph mds stat").equals(stat + "\n"));
    }

    @Test
    void answersAsRecorded() {
        assertThat(RecordedSession.repeat(lab, "/lab/ceph-recorded.txt", HOSTS)).isGreaterThan(40);
    }

    @Test
    void printsOnlyFieldsThatARealClusterPrints() throws IOException {
        lab.faults("ce-4", "{\"cephfs\": {\"ranks\": 5}}");
        awaitMds("share:5 5 up:active");
        lab.faults("ce-3", "{\"cephfs\": {}}");
        Map<String, String> recordings = Map.of(
                "status",
                "status",
                "osd dump",
                "osd-dump",
                "mgr dump",
                "mgr-dump",
                "fs dump",
                "fs-dump",
                "pg dump pgs",
                "pg-dump-pgs",
                "osd ok-to-stop 2 3 4",
                "osd-ok-to-stop",
                "tell mds.ce-4 session ls",
                "session-ls");

        for (Map.Entry<String, String> each : recordings.entrySet()) {
            JsonNode real = new ObjectMapper()
                    .readTree(SimulatedCluster.resource("/ceph/answers/" + each.getValue() + ".json")
                            .toFile());
            assertThat(fields("", json(each.getKey())).toList())
                    .as(each.getKey())
                    .isNotEmpty()
                    .isSubsetOf(fields("", real).toList());
        }
    }

    /** Returns the path and the type of each value. Numbers in a path stand for any number. */
    private static Stream<String> fields(String path, JsonNode value) {
        if (value.isObject()) {
            return value.properties().stream()
                    .flatMap(field -> fields(path + "/" + field.getKey().replaceAll("\\d+", "N"), field.getValue()));
        }
        return value.isArray()
                ? StreamSupport.stream(value.spliterator(), false).flatMap(element -> fields(path + "[]", element))
                : Stream.of(path + " " + value.getNodeType());
    }

    @Test
    void withoutAQuorumOnlyATimeOutOfTheMonitorsHelps() {
        lab.on("ce-1", STOP_MONITORS);
        assertThat(lab.output("ce-2", "ceph health")).isEqualTo("HEALTH_WARN 1/3 mons down, quorum ce-2,ce-3\n");
        lab.on("ce-3", STOP_MONITORS);

        assertThat(lab.exitCode("ce-2", "timeout 1 ceph health")).isEqualTo(124);
        assertThat(lab.exitCode("ce-2", "timeout 1 ceph --rados-mon-op-timeout 1 health"))
                .isEqualTo(124);
        assertThat(lab.on("ce-2", "ceph --connect-timeout 5 osd set noout"))
                .isEqualTo(new Answer(1, "", "timed out\n"));
        assertThat(lab.output("ce-2", "ceph daemon mon.ce-2 mon_status")).contains("\"state\": \"probing\"");

        lab.on("ce-1", "systemctl start ceph-mon@ce-1");
        assertThat(lab.output("ce-2", "ceph osd dump -f json"))
                .as("it was not carried out later")
                .doesNotContain("noout");
    }

    @Test
    void withoutAManagerNobodyKnowsThePlacementGroups() {
        for (String host : new String[] {"ce-1", "ce-2", "ce-3"}) {
            lab.on(host, "systemctl stop 'ceph-mgr@*'");
        }

        assertThat(lab.exitCode("ce-1", "timeout 1 ceph --connect-timeout 1 pg stat"))
                .isEqualTo(124);
        assertThat(lab.exitCode("ce-1", "timeout 1 ceph osd ok-to-stop 0")).isEqualTo(124);
        assertThat(lab.output("ce-1", "ceph osd stat")).startsWith("5 osds: 5 up");
        awaitUntil(() -> lab.output("ce-1", "ceph health").equals("HEALTH_WARN no active mgr\n"));

        lab.on("ce-4", STOP_OSDS);
        assertThat(lab.output("ce-1", "ceph status")).as("the last report").contains("33 active+clean");
    }

    @Test
    void theNextManagerFirstHasToHearOfThePlacementGroups() {
        lab.on("ce-1", "ceph mgr fail ce-1");
        awaitUntil(() -> lab.output("ce-1", "ceph mgr stat").contains("\"active_name\": \"ce-2\""));
        SimulatedCluster slow = lab.atPace(100);

        Answer stat = slow.on("ce-1", "ceph pg stat");
        assertThat(stat.out()).startsWith("33 pgs: 33 unknown; 0 B data");
        assertThat(stat.err()).startsWith("Warning: due to ceph-mgr restart");
        assertThat(slow.exitCode("ce-1", "ceph osd ok-to-stop 0")).isEqualTo(11);
        assertThat(slow.output("ce-1", "ceph health")).isEqualTo("HEALTH_OK\n");
        awaitClean();
    }

    @Test
    void theLastOsdNeverCountsAsDown() {
        for (String host : new String[] {"ce-4", "ce-3", "ce-2", "ce-1"}) {
            assertThat(lab.on(
                            host, STOP_OSDS + " && ! systemctl --quiet is-active 'ceph-osd@*' && ! pgrep -x ceph-osd"))
                    .isEqualTo(new Answer(0, "", ""));
        }
        assertThat(lab.output("ce-1", "ceph osd stat")).startsWith("5 osds: 1 up");
        assertThat(lab.output("ce-1", "ceph pg stat")).contains("stale+peering", " 3 active+clean");
        assertThat(lab.exitCode("ce-1", "timeout 1 ceph tell osd.0 version")).isEqualTo(124);

        for (String host : new String[] {"ce-4", "ce-3", "ce-2", "ce-1"}) {
            assertThat(lab.exitCode(host, "systemctl start ceph-osd.target")).isZero();
        }
        awaitClean();
    }

    @Test
    void anOsdThatFoundNoMonitorsStartsOnlyOnceItsFailureIsReset() {
        SimulatedCluster fast = lab.atPace(0.0005);
        fast.on("ce-1", STOP_MONITORS);
        fast.on("ce-2", STOP_MONITORS);
        fast.on("ce-4", "systemctl stop ceph-osd@3; systemctl start ceph-osd@3");
        awaitUntil(() -> fast.output("ce-4", "systemctl is-active ceph-osd@3").equals("failed\n"));
        lab.on("ce-1", "systemctl start ceph-mon.target");

        assertThat(lab.on("ce-4", "systemctl start ceph-osd.target; systemctl is-active ceph-osd@3"))
                .isEqualTo(new Answer(3, "failed\n", ""));
        assertThat(lab.on("ce-4", "systemctl start ceph-osd@3").err())
                .startsWith("Job for ceph-osd@3.service failed because the control process exited with error code.");
        assertThat(lab.exitCode("ce-4", "systemctl reset-failed 'ceph-osd@*'; systemctl start ceph-osd.target"))
                .isZero();
        awaitClean();
    }

    @Test
    void withoutNooutTheDataOfAnOsdIsCopiedAndTheHealthIsGoodAgain() {
        SimulatedCluster fast = lab.atPace(0.0005);
        fast.on("ce-1", "ceph osd set-group noout ce-2");
        fast.on("ce-2", STOP_OSDS);
        fast.on("ce-1", "sleep 0.5; ceph osd stat");
        assertThat(lab.effects("ce-2")).doesNotContain("osd marked out osd.1");
        assertThat(fast.exitCode("ce-1", "ceph osd ok-to-stop 0")).isEqualTo(16);

        fast.on("ce-1", "ceph osd unset-group noout ce-2");

        awaitUntil(() -> fast.output("ce-1", "ceph health").equals("HEALTH_OK\n"));
        assertThat(fast.output("ce-1", "ceph osd stat")).contains("4 up", "4 in");
        assertThat(lab.effects("ce-2")).contains("osd marked out osd.1");
    }

    @Test
    void processesGoAndReturnWithTheirHost() {
        lab.power("ce-4", "{\"power\": \"off\"}");
        awaitUntil(() -> lab.output("ce-1", "ceph osd stat").startsWith("5 osds: 3 up"));
        assertThat(lab.output("ce-1", "ceph health")).contains("2 osds down; 1 host (2 osds) down", "8/24 objects");

        lab.power("ce-4", "{\"power\": \"on\"}");
        awaitClean();
    }

    @Test
    void aClientHasItsImageOpenWhileItRunsAndLongerByAFault() {
        lab.on("ce-c1", "systemctl stop ledger");
        assertThat(lab.output("ce-1", "rbd status vms/ledger")).isEqualTo("Watchers: none\n");
        lab.on("ce-c1", "systemctl start ledger");
        lab.faults("ce-c1", "{\"image-held\": {}}");

        lab.on("ce-c1", "systemctl stop ledger");

        assertThat(lab.output("ce-1", "rbd status vms/ledger")).startsWith("Watchers:\n\twatcher=10.79.0.15:0/");
        lab.faults("ce-c1", "{}");
        assertThat(lab.output("ce-1", "rbd status vms/ledger --format json")).isEqualTo("{\"watchers\":[]}\n");
    }

    /** Recorded on a real Ceph, without the numbers for object, client, cookie and nonce. */
    private static final String WATCHER = """
            [
                {
                    "namespace": "",
                    "object": "rbd_header.#",
                    "entity_name": {
                        "type": "client",
                        "num": #
                    },
                    "cookie": #,
                    "timeout": 30,
                    "entity_addr_t": {
                        "type": "any",
                        "addr": "10.79.0.15:0",
                        "nonce": #
                    }
                }
            ]
            """;

    @Test
    void anOsdNamesTheClientsThatWatchAnObjectOfIts() {
        Answer answer = lab.on("ce-1", "ceph tell 'osd.*' dump_watchers");

        assertThat(answer.code()).isZero();
        assertThat(answer.out().replaceAll("(?<=rbd_header\\.)\\w+|(?<=: )\\d{4,}", "#"))
                .contains(WATCHER);
        assertThat(answer.out()).contains("osd.0: []\n").containsOnlyOnce("\"addr\": \"10.79.0.15:0\"");
        lab.on("ce-1", STOP_OSDS);
        assertThat(lab.exitCode("ce-1", "ceph tell 'osd.*' dump_watchers")).isEqualTo(6);
    }

    @Test
    void faultsKeepAnOsdDownAndAGroupDegraded() {
        lab.faults("ce-3", "{\"degraded-group\": {\"group\": \"2.c\"}}");
        assertThat(lab.output("ce-1", "ceph health detail"))
                .contains("pg 2.c is active+undersized+degraded, acting [3,0]");
        lab.faults("ce-3", "{\"osd-stays-down\": {\"osd\": \"2\"}}");
        lab.on("ce-3", STOP_OSDS + "; systemctl reset-failed 'ceph-osd@*'; systemctl start ceph-osd.target");
        awaitUntil(() -> lab.output("ce-3", "systemctl is-active ceph-osd@2").equals("failed\n"));

        lab.faults("ce-3", "{}");

        awaitClean();
    }

    @Test
    void aStartDoesNotReachThroughAnActiveTarget() {
        String state = "; systemctl is-active ceph-osd@3";

        assertThat(lab.output("ce-4", STOP_OSDS + "; systemctl start ceph.target" + state))
                .isEqualTo("inactive\n");
        assertThat(lab.output("ce-4", "systemctl start 'ceph-osd@*'" + state)).isEqualTo("inactive\n");
        assertThat(lab.output("ce-4", "systemctl show --all --property=Id,ActiveState 'ceph*@3.service'"))
                .isEqualTo("Id=ceph-osd@3.service\nActiveState=inactive\n");
        assertThat(lab.output("ce-4", "systemctl start ceph-osd.target" + state))
                .isEqualTo("active\n");
        assertThat(lab.output(
                        "ce-4", "systemctl stop ceph.target; " + STOP_OSDS + "; systemctl start ceph.target" + state))
                .isEqualTo("active\n");
    }

    @Test
    void theStopOfATargetDoesNotWait() {
        assertThat(lab.atPace(100).on("ce-4", "systemctl stop ceph-osd.target; systemctl is-active 'ceph-osd@*'"))
                .isEqualTo(new Answer(3, "deactivating\ndeactivating\n", ""));
    }

    @Test
    void aManagerMayStartThreeTimesInHalfAnHour() {
        String restart = "systemctl restart ceph-mgr@ce-3 2>/dev/null; echo $?; ";

        assertThat(lab.output("ce-3", restart.repeat(4) + "systemctl reset-failed ceph-mgr@ce-3; " + restart))
                .isEqualTo("0\n0\n0\n1\n0\n");
    }

    @Test
    void crushKnowsOnlyTheShortNameButAFlagByOsdNeedsNone() throws Exception {
        lab.faults("ce-4", "{\"full-domain-name\": {}}");
        assertThat(lab.output("ce-4", "hostname; hostname -s")).isEqualTo("ce-4.lab.example\nce-4\n");
        assertThat(json("node ls").path("osd").path("ce-4.lab.example")).hasToString("[3,4]");

        assertThat(lab.exitCode("ce-1", "ceph osd set-group noout ce-4.lab.example"))
                .isEqualTo(22);
        assertThat(lab.exitCode("ce-1", "ceph osd ls-tree ce-4.lab.example")).isEqualTo(2);
        assertThat(lab.exitCode("ce-1", "ceph osd set-group noout osd.99")).isZero();
        assertThat(lab.exitCode("ce-1", "ceph osd set-group noout osd.3 osd.4")).isZero();

        JsonNode map = json("osd dump");
        assertThat(map.at("/osds/3/state")).hasToString("[\"exists\",\"noout\",\"up\"]");
        assertThat(map.path("crush_node_flags")).isEmpty();
        assertThat(json("health").path("checks").has("OSD_FLAGS")).isTrue();
    }

    @Test
    void anOsdThatBootsGetsANewEpoch() throws Exception {
        int before = json("osd dump").path("epoch").asInt();

        lab.on("ce-4", "systemctl restart ceph-osd@3");
        awaitClean();

        JsonNode map = json("osd dump");
        int upFrom = map.at("/osds/3/up_from").asInt();
        assertThat(upFrom).isGreaterThan(before).isEqualTo(map.path("epoch").asInt());
        assertThat(map.at("/osds/4/up_from").asInt()).isLessThan(before);
        assertThat(json("pg dump pgs").at("/pg_stats/0/reported_epoch").asInt()).isEqualTo(upFrom);
    }

    @Test
    void aDeadOsdIsDownAndOutWhileTheHealthIsGood() throws Exception {
        lab.faults("ce-4", "{\"osd-dead\": {}}");
        assertThat(lab.output("ce-1", "ceph health; ceph pg stat")).startsWith("HEALTH_OK\n" + CLEAN);

        assertThat(lab.exitCode("ce-4", "systemctl start ceph-osd@4")).isZero();

        awaitUntil(() -> lab.output("ce-4", "systemctl is-active ceph-osd@4").equals("failed\n"));
        assertThat(json("osd stat").toString()).contains("\"num_osds\":5,\"num_up_osds\":4", "\"num_in_osds\":4");
    }

    /** The texts are those of the recording. */
    @Test
    void aFileSystemGoesDownInOrderOrFails() {
        lab.faults("ce-4", "{\"cephfs\": {}}");
        awaitMds("share:1 {0=ce-4=up:active}");
        assertThat(lab.exitCode("ce-1", "ceph mds ok-to-stop ce-4")).isEqualTo(16);

        assertThat(lab.on("ce-1", "ceph fs set share down true").err()).isEqualTo("share marked down. \n");
        awaitMds("share:0 1 up:standby");
        assertThat(lab.output("ce-1", "ceph health")).isEqualTo("HEALTH_OK\n");
        assertThat(lab.on("ce-1", "ceph fs set share down false").err()).isEqualTo("share marked up, max_mds = 1\n");
        awaitMds("share:1 {0=ce-4=up:active}");

        assertThat(lab.output("ce-1", "ceph fs fail share; ceph mds stat; ceph health"))
                .isEqualTo(
                        "share:0/1 1 up:standby, 1 failed\nHEALTH_ERR 1 filesystem is degraded; 1 filesystem is offline\n");
        assertThat(lab.on("ce-1", "ceph fs fail nosuch"))
                .isEqualTo(new Answer(2, "", "Error ENOENT: Filesystem not found: 'nosuch'\n"));
    }

    @Test
    void fromFiveRanksOnOnlyTheDumpHasNames() throws Exception {
        lab.faults("ce-4", "{\"cephfs\": {\"ranks\": 5}}");
        awaitMds("share:5 5 up:active");
        lab.faults("ce-3", "{\"cephfs\": {}}");
        lab.faults("ce-c1", "{\"cephfs-client\": {}}");

        awaitMds("share:5 1 up:standby 5 up:active");
        assertThat(json("fs dump").at("/filesystems/0/mdsmap/info").findValuesAsText("name"))
                .hasSize(5);
        assertThat(json("tell mds.ce-4 session ls").findValuesAsText("hostname"))
                .containsExactly("ce-c1", "ce-1");
    }

    @Test
    void aGatewayLooksLikeEightClients() throws Exception {
        lab.faults("ce-2", "{\"gateway\": {}}");

        assertThat(lab.output("ce-1", "ceph tell 'osd.*' dump_watchers | grep -c notify"))
                .isEqualTo("8\n");
        assertThat(json("status").at("/servicemap/services/rgw").findValuesAsText("hostname"))
                .containsExactly("ce-2");
    }

    @Test
    void aHostInMaintenanceModeIsNamedInTheHealthDetails() throws Exception {
        lab.faults("ce-4", "{\"maintenance-mode\": {}}");

        assertThat(json("health detail")
                        .at("/checks/HOST_IN_MAINTENANCE/detail")
                        .findValuesAsText("message"))
                .containsExactly("ce-4 is in maintenance");
        assertThat(json("osd dump").at("/crush_node_flags/ce-4/0").asText()).isEqualTo("noout");
        assertThat(json("osd stat").path("num_up_osds").asInt()).isEqualTo(3);

        lab.faults("ce-4", "{}");

        awaitClean();
        assertThat(lab.output("ce-1", "ceph health")).isEqualTo("HEALTH_OK\n");
    }

    @Test
    void okToStopApprovesTheLastCopyInASiteAndTheGroupThenStopsServing() {
        List.of("ce-3", "ce-4").forEach(host -> lab.faults(host, "{\"second-site\": {}}"));

        assertThat(lab.exitCode("ce-1", "ceph osd ok-to-stop 1")).isZero();
        lab.output("ce-2", STOP_OSDS);

        awaitUntil(() -> lab.output("ce-1", "ceph pg stat").contains("peered"));
    }

    @Test
    void okToStopOfCeph20MissesAGroupWhoseFirstOsdStops() {
        String degraded = "\"degraded-group\": {\"group\": \"2.c\"}";
        lab.faults("ce-1", "{%s}".formatted(degraded));
        assertThat(lab.exitCode("ce-1", "ceph osd ok-to-stop 2")).isEqualTo(16);

        lab.faults("ce-1", "{%s, \"ok-to-stop-misses-pgs\": {}}".formatted(degraded));

        assertThat(lab.exitCode("ce-1", "ceph osd ok-to-stop 2")).isZero();
    }

    @Test
    void onlyAHostWithTheAdminKeyReadsTheKeyStore() {
        lab.faults("ce-2", "{\"only-admin-key\": {}}");

        assertThat(lab.on("ce-1", "ceph config-key set a/b c=1").err()).contains("[errno 2]");
        assertThat(lab.output("ce-2", "ceph config-key set a/b c=2; ceph config-key dump a/ -f json"))
                .isEqualTo("\n{\"a/b\":\"c=2\"}\n");
        assertThat(lab.exitCode("ce-2", "ceph config-key rm a/b; ceph config-key get a/b"))
                .isEqualTo(2);
    }
}

package io.quiesce.lab.standin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.lab.WhenTheLabChanges;
import io.quiesce.lab.standin.PretendedCluster.Answer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The pretended Ceph answers like the real one. Its state depends on the daemons that run on its hosts. */
@ExtendWith(WhenTheLabChanges.class)
class CephTest {

    /** Maps the hosts of the recording to lab hosts. */
    private static final Map<String, String> HOSTS =
            Map.of("basalt", "ce-1", "granite", "ce-2", "slate", "ce-3", "gravel", "ce-4", "clay", "ce-c1");

    private static final String STOP_MONITORS = "systemctl stop 'ceph-mon@*'";
    private static final String STOP_OSDS = "systemctl stop 'ceph-osd@*' 'ceph-*@osd.*'";
    private static final String CLEAN = "33 pgs: 33 active+clean;";

    @TempDir
    static Path directory;

    private final PretendedCluster lab = PretendedCluster.cephLab(directory.resolve("cephLab"));

    /** The machine may be busy. */
    private static void awaitUntil(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(60)).until(condition);
    }

    private void awaitClean() {
        awaitUntil(() -> lab.output("ce-2", "ceph pg stat").startsWith(CLEAN));
    }

    @Test
    void answersAsRecorded() {
        assertThat(RecordedSession.repeat(lab, "/lab/ceph-recorded.txt", HOSTS)).isGreaterThan(40);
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
    }

    @Test
    void theNextManagerFirstHasToHearOfThePlacementGroups() {
        lab.on("ce-1", "ceph mgr fail ce-1");
        awaitUntil(() -> lab.output("ce-1", "ceph mgr stat").contains("\"active_name\": \"ce-2\""));
        PretendedCluster slow = lab.atPace(100);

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

        for (String host : new String[] {"ce-4", "ce-3", "ce-2", "ce-1"}) {
            assertThat(lab.exitCode(host, "systemctl start ceph.target")).isZero();
        }
        awaitClean();
    }

    @Test
    void anOsdThatFoundNoMonitorsStartsOnlyOnceItsFailureIsReset() {
        PretendedCluster fast = lab.atPace(0.0005);
        fast.on("ce-1", STOP_MONITORS);
        fast.on("ce-2", STOP_MONITORS);
        fast.on("ce-4", "systemctl stop ceph-osd@3; systemctl start ceph-osd@3");
        awaitUntil(() -> fast.output("ce-4", "systemctl is-active ceph-osd@3").equals("failed\n"));
        fast.on("ce-1", "systemctl start ceph.target");

        assertThat(fast.on("ce-4", "systemctl start ceph-osd.target; systemctl is-active ceph-osd@3"))
                .isEqualTo(new Answer(3, "failed\n", ""));
        assertThat(fast.on("ce-4", "systemctl start ceph-osd@3").err())
                .startsWith("Job for ceph-osd@3.service failed because the control process exited with error code.");
        assertThat(fast.exitCode("ce-4", "systemctl reset-failed 'ceph-osd@*'; systemctl start ceph.target"))
                .isZero();
        awaitClean();
    }

    @Test
    void withoutNooutTheDataOfAnOsdIsCopiedAndTheHealthIsGoodAgain() {
        PretendedCluster fast = lab.atPace(0.0005);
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
    private static final String WATCHER =
            """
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
        lab.on("ce-3", STOP_OSDS + "; systemctl reset-failed 'ceph-osd@*'; systemctl start ceph.target");
        assertThat(lab.output("ce-3", "systemctl is-active ceph-osd@2")).isEqualTo("failed\n");

        lab.faults("ce-3", "{}");

        awaitClean();
    }
}

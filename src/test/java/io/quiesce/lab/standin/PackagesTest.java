package io.quiesce.lab.standin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.remote.hosts.Patch;
import io.quiesce.remote.hosts.RebootNeed;
import io.quiesce.support.Part;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node lists the packages of its kind, and reports a missing package as the real program does. */
@Tag(Part.LAB)
class PackagesTest {

    private static final String QUERY = "dpkg-query -W -f '${Package} ${Version}\\n' ";

    @TempDir
    static Path directory;

    private final SimulatedCluster lab = SimulatedCluster.ovsLab(directory.resolve("ovsLab"));

    @Test
    void listsWhatMatchesByName() {
        assertThat(lab.output("ovs-m1", QUERY + "'volumedriver*' openvstorage-core"))
                .isEqualTo(
                        "openvstorage-core 2.6.0-eugene.30\nvolumedriver-base 5.5.0.0\nvolumedriver-server 5.5.0.0\n");
    }

    @Test
    void aDryRunNamesTheKernelAndInstallsNothing() {
        assertThat(lab.output("ovs-m1", "apt-get -s dist-upgrade")).contains("Inst linux-image-");
        assertThat(lab.on("ovs-m1", "cat /var/run/reboot-required").code()).isEqualTo(1);
    }

    @Test
    void everyStackAnswersTheProbesBeforeAPatch() {
        CommandRunner veritas =
                SimulatedCluster.vxLab(directory.resolve("vxLab")).runner();
        CommandRunner ceph =
                SimulatedCluster.cephLab(directory.resolve("cephLab")).runner();
        Target cephHost = new Target("ceph-lab", "ce-1");

        assertThat(Patch.installed(new Target("vx-lab", "vx-1"), List.of("VRTS*"), veritas)
                        .orElseThrow())
                .contains("VRTSvxvm 8.0.2.0000-RHEL8");
        assertThat(Patch.installed(new Target("ovs-lab", "ovs-m1"), List.of("volumedriver-*"), lab.runner())
                        .orElseThrow())
                .contains("volumedriver-base 5.5.0.0");
        assertThat(Patch.installed(cephHost, List.of("bash"), ceph).orElseThrow())
                .hasSize(1);
        assertThat(Patch.preview(cephHost, List.of("linux-*"), ceph)
                        .orElseThrow()
                        .dryRun()
                        .orElseThrow()
                        .touched())
                .hasSize(1);
        assertThat(RebootNeed.ask(cephHost, "auto", ceph).orElseThrow().isNeeded())
                .isFalse();
    }

    @Test
    void aDownloadMeasuresTheKernel() {
        CommandRunner hosts =
                SimulatedCluster.hostsLab(directory.resolve("hostsLab")).runner();

        CommandResult result = hosts.run(
                new Target("hosts-lab", "db-1"),
                Patch.download(new Patch.Limits(List.of(), List.of()), Duration.ofMinutes(1), false));

        assertThat(result).isInstanceOfSatisfying(CommandResult.Exited.class, exited -> {
            assertThat(exited.err().text()).isEmpty();
            assertThat(exited.code()).isZero();
        });
    }

    @Test
    void failsAndNamesAPackageThatIsNotInstalled() {
        var answer = lab.on("ovs-b1", QUERY + "'openvstorage*' rabbitmq-server");

        assertThat(answer.code()).isEqualTo(1);
        assertThat(answer.out()).isEqualTo("openvstorage-sdm 1.6.0-eugene.9\n");
        assertThat(answer.err()).isEqualTo("dpkg-query: no packages found matching rabbitmq-server\n");
    }
}

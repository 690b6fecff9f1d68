package io.quiesce.stacks.vxvm.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.stacks.vxvm.Mutations;
import io.quiesce.stacks.vxvm.probes.MemberProbe;
import io.quiesce.stacks.vxvm.probes.MemberProbeTest;
import io.quiesce.stacks.vxvm.probes.OpenVolumes;
import io.quiesce.stacks.vxvm.probes.OpenVolumesTest;
import io.quiesce.stacks.vxvm.volumes.SharedVolume;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Damages the whole output of a probe, including headers and exit codes. */
class ProbeMutationTest {

    private static final Target N1 = new Target("cvm", "n1");

    /** Parses each damaged answer. Every readable one must pass the assertions of {@code permitted}. */
    private static <T> void hold(String whole, Function<Exited, Reading<T>> look, Consumer<T> permitted) {
        int read = 0;
        List<String> texts = Mutations.some(whole, 1_500);
        for (String text : texts) {
            try {
                Reading<T> reading = look.apply(new Exited(0, Output.of(text), Output.EMPTY));
                if (reading instanceof Reading.Read<T> known) {
                    permitted.accept(known.value());
                    read++;
                }
            } catch (UnreadableOutputException unreadable) {
                // refused
            } catch (RuntimeException | AssertionError wrong) {
                throw new AssertionError("of this answer:\n" + text, wrong);
            }
        }
        assertThat(texts).hasSize(1_500);
        assertThat(read).as("answers that could be read").isBetween(1, 1_000);
    }

    private static Reading<VolumeUsage> openness(Exited exited) {
        return new OpenVolumes(always(exited)).read(N1, group -> false);
    }

    private static CommandRunner always(Exited exited) {
        return new ScriptedCommandRunner().when(".*").answers(exited);
    }

    @Test
    void anOpenVolumeNeverReadsAsClosed() {
        hold(OpenVolumesTest.member().text(), ProbeMutationTest::openness, volumeUsage -> {
            assertThat(volumeUsage.allClosed()).isFalse();
            assertThat(volumeUsage.open()).isNotEmpty();
            assertThat(volumeUsage.open())
                    .allSatisfy(volume ->
                            assertThat(volumeUsage.holders().get(volume.key())).isNotEmpty());
        });
    }

    @Test
    void aMemberInTroubleNeverReadsAsOneInOrder() {
        hold(MemberProbeTest.member().text(), exited -> new MemberProbe(always(exited)).read(N1), member -> {
            assertThat(member.membership().isMember()).isTrue();
            assertThat(member.actor()).isNotEqualTo(Actor.NONE);
            if (member.mode().configd()) {
                assertThat(member.groups()).isNotEmpty();
                assertThat(member.volumes()).anyMatch(SharedVolume::open).anyMatch(SharedVolume::needsRecovery);
            }
            member.vcs().ifPresent(vcs -> assertThat(vcs.groups()).hasSize(2));
        });
    }
}

package io.quiesce.steps.power;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.Reading;
import io.quiesce.remote.hosts.Boot;
import io.quiesce.run.lock.NodeMachine;
import io.quiesce.run.lock.NodeReboot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RebootVerdictTest {

    private static final NodeMachine APPROVED = new NodeMachine("n1", "4711", "n1");
    private static final NodeReboot PLANNED = NodeReboot.planned("run", "n1", "6.1", "old");

    /** Going down may take 5 minutes, and coming back 15. */
    private static String verdict(NodeReboot reboot, Reading<Boot> probe, int minutes) {
        RebootVerdict verdict = RebootVerdict.of(
                reboot,
                APPROVED,
                probe,
                new RebootVerdict.Timing(Duration.ofMinutes(minutes), Duration.ofMinutes(5), Duration.ofMinutes(15)));
        return String.valueOf(verdict.next() == RebootVerdict.Next.FAIL ? verdict.reason() : verdict.next());
    }

    private static NodeReboot in(NodeReboot.State state) {
        NodeReboot requested = PLANNED.requested("6.1", "old", true, Instant.EPOCH);
        return switch (state) {
            case PLANNED -> PLANNED;
            case REQUESTED -> requested;
            default -> requested.accepted(Instant.EPOCH);
        };
    }

    @ParameterizedTest
    @CsvSource({
        "PLANNED, n1, 4711, old, true, 0, REQUEST",
        "PLANNED, n1, 4711, new, true, 0, REQUEST",
        "PLANNED, n1, 4711, '', true, 0, REBOOT_NOT_REQUESTED",
        "PLANNED, n1, 0815, old, true, 0, OTHER_MACHINE",
        "REQUESTED, n1, 4711, old, true, 0, REQUEST",
        "REQUESTED, n1, 4711, new, true, 0, BACK",
        "ACCEPTED, n1, 4711, old, false, 4, WAIT",
        "ACCEPTED, n1, 4711, old, true, 5, NODE_NOT_DOWN",
        "ACCEPTED, n1, 4711, '', true, 1, WAIT",
        "ACCEPTED, n1, '', new, true, 1, WAIT",
        "ACCEPTED, localhost, 4711, new, false, 14, WAIT",
        "ACCEPTED, n1, 4711, new, false, 15, BOOT_NOT_FINISHED",
        "ACCEPTED, n1, 4711, new, true, 99, BACK",
        "ACCEPTED, n1, 0815, new, true, 1, OTHER_MACHINE",
        "ACCEPTED, dhcp-17, 4711, new, true, 1, RENAMED",
        "ACCEPTED, clone, 4711, old, true, 1, OTHER_MACHINE"
    })
    void onlyAFinishedNewBootOfTheSameMachineIsProof(
            NodeReboot.State state,
            String name,
            String machine,
            String boot,
            boolean isFinished,
            int minutes,
            String expected) {
        Reading<Boot> probe = boot(name, machine, boot, isFinished ? "running" : "starting");

        assertThat(verdict(in(state), probe, minutes)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "PLANNED, REFUSED, 0, NO_ANSWER",
        "REQUESTED, UNREACHABLE, 14, WAIT",
        "ACCEPTED, LOGIN_REFUSED, 14, WAIT",
        "ACCEPTED, SILENT, 15, NODE_NOT_UP",
        "PLANNED, HOST_KEY_CHANGED, 0, NO_ANSWER",
        "ACCEPTED, HOST_KEY_CHANGED, 4, WAIT",
        "ACCEPTED, HOST_KEY_CHANGED, 5, NODE_NOT_UP"
    })
    void silenceIsAwaitedOnlyAfterTheRequest(
            NodeReboot.State state, CommandResult.Reason reason, int minutes, String expected) {
        Reading<Boot> probe = new Reading.NotRead<>("silent", new NotStarted(reason, "silent"));

        assertThat(verdict(in(state), probe, minutes)).isEqualTo(expected);
    }

    @Test
    void anInitSystemThatNeverReportedAFinishedBootIsNotAwaited() {
        NodeReboot reboot = PLANNED.requested("6.1", "old", false, Instant.EPOCH);

        assertThat(verdict(reboot, boot("n1", "4711", "new", ""), 1)).isEqualTo("BACK");
    }

    @ParameterizedTest
    @CsvSource({"REQUESTED, stopping, 14, WAIT", "ACCEPTED, 2 6, 14, WAIT", "ACCEPTED, stopping, 15, NODE_NOT_DOWN"})
    void aHostThatIsShuttingDownGetsTheWholeTimeout(NodeReboot.State state, String init, int minutes, String expected) {
        assertThat(verdict(in(state), boot("n1", "4711", "old", init), minutes)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"old, stopping", "new, starting"})
    void aHostThatHangsIsReportedWithItsStateAndJobs(String id, String init) {
        RebootVerdict.Timing overdue = new RebootVerdict.Timing(Duration.ofHours(1), Duration.ZERO, Duration.ZERO);

        assertThat(RebootVerdict.of(in(NodeReboot.State.ACCEPTED), APPROVED, boot("n1", "4711", id, init), overdue)
                        .problem())
                .contains(init, "data.mount");
    }

    private static Reading<Boot> boot(String name, String machine, String id, String init) {
        return new Reading.Read<>(new Boot(name, machine, id, "6.1", init, List.of(), List.of("data.mount"), Set.of()));
    }
}

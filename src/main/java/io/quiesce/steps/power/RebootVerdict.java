package io.quiesce.steps.power;

import static io.quiesce.steps.support.StepFailureReason.BOOT_NOT_FINISHED;
import static io.quiesce.steps.support.StepFailureReason.NODE_NOT_DOWN;
import static io.quiesce.steps.support.StepFailureReason.NODE_NOT_UP;
import static io.quiesce.steps.support.StepFailureReason.NO_ANSWER;
import static io.quiesce.steps.support.StepFailureReason.NO_EFFECT;
import static io.quiesce.steps.support.StepFailureReason.OTHER_MACHINE;
import static io.quiesce.steps.support.StepFailureReason.REBOOT_NOT_REQUESTED;

import io.quiesce.core.basics.Durations;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.Naming;
import io.quiesce.remote.hosts.Boot;
import io.quiesce.run.lock.NodeMachine;
import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.step.FailureReason;
import io.quiesce.steps.machines.MachineFindings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * What one probe of a node means for its reboot. Pure.
 *
 * @param reason counts only for {@link Next#FAIL}
 * @param problem for the operator, without a full stop
 */
record RebootVerdict(Next next, FailureReason reason, String problem) {

    private static final int MAX_NAMED = 10;

    enum Next {
        /** The node is in its old boot, and is not known to have run the command. */
        REQUEST,
        WAIT,
        BACK,
        /** Like {@link #BACK}, but with another host name. It may be a clone, so a person decides. */
        RENAMED,
        FAIL
    }

    /** @param waited the time since the request, or since the retry if that is later */
    record Timing(Duration waited, Duration shutdownTimeout, Duration timeout) {

        boolean isOverdue() {
            return waited.compareTo(timeout) >= 0;
        }

        Duration untilDown() {
            return Collections.min(List.of(shutdownTimeout, timeout));
        }
    }

    private RebootVerdict(Next next) {
        this(next, NO_EFFECT, "");
    }

    static RebootVerdict of(NodeReboot reboot, NodeMachine approved, Reading<Boot> probe, Timing timing) {
        boolean isRequested = reboot.state() != NodeReboot.State.PLANNED;
        if (probe instanceof Reading.NotRead<Boot> silent) {
            return isRequested ? unanswered(silent, timing) : fail(NO_ANSWER, silent.why());
        }
        Boot boot = probe.orElseThrow();
        if (boot.machineId().isEmpty() || boot.id().isEmpty()) {
            String why = "it reports no machine id or no boot id";
            return isRequested ? notBack(why, timing) : fail(REBOOT_NOT_REQUESTED, why);
        }
        boolean isNewBoot = isRequested && !boot.id().equals(reboot.bootBefore());
        // the host name may be set late in the boot, so the machine is compared afterwards
        if (isNewBoot && reboot.awaitsInit() && !boot.isFinished()) {
            return timing.isOverdue()
                    ? fail(
                            BOOT_NOT_FINISHED,
                            "it is back, but its init system has not finished the boot within %s (%s)"
                                    .formatted(Durations.text(timing.timeout()), progressOf(boot)))
                    : waiting("it is still booting (%s)".formatted(progressOf(boot)));
        }
        NodeMachine found = new NodeMachine(reboot.node(), boot.machineId(), boot.name());
        if (!MachineFindings.isSame(found, approved)) {
            if (isNewBoot && found.id().equals(approved.id())) {
                return new RebootVerdict(Next.RENAMED);
            }
            return fail(
                    OTHER_MACHINE,
                    "another machine answers at this address: %s, expected %s"
                            .formatted(MachineFindings.description(found), MachineFindings.description(approved)));
        }
        if (isNewBoot) {
            return new RebootVerdict(Next.BACK);
        }
        if (isRequested && boot.isStopping()) {
            return stopping(boot, timing);
        }
        return reboot.state() == NodeReboot.State.ACCEPTED ? stillUp(timing) : new RebootVerdict(Next.REQUEST);
    }

    /** The verdict for a node that may have run the command, but still has its old boot id. */
    static RebootVerdict stillUp(Timing timing) {
        return timing.waited().compareTo(timing.untilDown()) < 0
                ? waiting("it has not gone down yet")
                : fail(
                        NODE_NOT_DOWN,
                        ("it did not go down within %s, and its boot id is unchanged. The reboot is not sent again:"
                                        + " reboot the node by hand, then retry")
                                .formatted(Durations.text(timing.untilDown())));
    }

    private static RebootVerdict stopping(Boot boot, Timing timing) {
        return timing.isOverdue()
                ? fail(
                        NODE_NOT_DOWN,
                        "it is still shutting down after %s (%s). A reset would cut that short; a retry waits again"
                                .formatted(Durations.text(timing.timeout()), progressOf(boot)))
                : waiting("it is shutting down (%s)".formatted(progressOf(boot)));
    }

    private static String progressOf(Boot boot) {
        String state = "state: " + (boot.state().isEmpty() ? "unknown" : boot.state());
        return boot.jobs().isEmpty() ? state : state + "; waiting for " + Naming.firstFew(boot.jobs(), MAX_NAMED);
    }

    /** A refused login is awaited like silence, since a booting host lets only root in. */
    private static RebootVerdict unanswered(Reading.NotRead<Boot> silent, Timing timing) {
        if (!(silent.result() instanceof NotStarted unsent)) {
            return notBack(silent.why(), timing);
        }
        return switch (unsent.reason()) {
            case NO_SUCH_NODE -> fail(NO_ANSWER, silent.why());
            case HOST_KEY_CHANGED, HOST_KEY_UNKNOWN ->
                timing.waited().compareTo(timing.untilDown()) < 0
                        ? waiting("it presents a different host key")
                        : fail(
                                NODE_NOT_UP,
                                ("since the reboot was sent, it presents a different host key (%s). An initramfs does"
                                                + " that while it waits for a disk passphrase. Check its console; a"
                                                + " retry waits again")
                                        .formatted(unsent.why()));
            default -> notBack(unsent.why(), timing);
        };
    }

    private static RebootVerdict notBack(String why, Timing timing) {
        return timing.isOverdue()
                ? fail(
                        NODE_NOT_UP,
                        "it did not come back within %s (%s). Check its console; a retry waits again"
                                .formatted(Durations.text(timing.timeout()), why))
                : waiting("it is not back yet");
    }

    private static RebootVerdict waiting(String why) {
        return new RebootVerdict(Next.WAIT, NO_EFFECT, why);
    }

    static RebootVerdict fail(FailureReason reason, String problem) {
        return new RebootVerdict(Next.FAIL, reason, problem);
    }
}

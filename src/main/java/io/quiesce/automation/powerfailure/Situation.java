package io.quiesce.automation.powerfailure;

import io.quiesce.automation.powerfailure.PowerFailureRuns.Link;
import io.quiesce.automation.powerfailure.PowerFailureRuns.OpenTask;
import io.quiesce.core.command.Target;
import io.quiesce.runbooks.files.RunbookPurpose;
import io.quiesce.steps.machines.HostPart;
import io.quiesce.steps.machines.WatchedHost;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * All that {@link BatteryPolicy} knows about the power failure of one cluster or site. Pure.
 *
 * @param approval empty unless two people had approved the shutdown before the power failed
 * @param ended the last shutdown of this failure that has ended, or is being aborted
 * @param holders the other runs that hold a lock which the shutdown needs
 * @param startedSince the purposes of the maintenance runs that began since the last report, except shutdowns
 * @param hosts as they were seen last. Of a cluster that is plainly running, only one may have been probed
 */
record Situation(
        Instant now,
        Instant engineStart,
        PowerFailure failure,
        Optional<IfNotReady> approval,
        Optional<Shutdown> running,
        Optional<Shutdown> ended,
        List<Holder> holders,
        List<RunbookPurpose> startedSince,
        List<Question> questions,
        List<Host> hosts) {

    enum Stage {
        UNAPPROVED,
        APPROVED,
        FINISHED,
        STOPPED
    }

    /**
     * @param isOfSite whether the run shuts down the whole site to which the reported cluster belongs
     * @param isHeld whether it, or one of its children, waits for a person after a downtime
     * @param since when it started or, if it is over, when it ended
     */
    record Shutdown(String run, Stage stage, boolean isOfSite, boolean isHeld, Instant since, Optional<Link> link) {

        boolean isOwn() {
            return !isOfSite && link.filter(Link::isOwn).isPresent();
        }

        int replaced() {
            return link.map(Link::replaced).orElse(0);
        }
    }

    /** @param blocksStart false if it holds only one cluster of the reported site */
    record Holder(String run, boolean yields, boolean blocksStart) {}

    /** @param cause a sentence for people */
    record Question(OpenTask task, String cluster, String cause, Optional<WaitingPlan> plan, Topic topic) {}

    enum Topic {
        /** The failed step began before a host was left out, so a retry may succeed. */
        LEFT_OUT,
        POWER_IS_BACK,
        OTHER
    }

    /**
     * @param hasChanged whether it was approved once, and asks again
     * @param silentBmcs the hosts whose BMC did not answer, if nothing else stands in the way
     */
    record WaitingPlan(
            Instant madeAt, boolean isCovered, boolean isBlocked, boolean hasChanged, List<Target> silentBmcs) {}

    /** A host, and its part in the shutdown. */
    record Host(WatchedHost seen, HostPart part) {}

    boolean goesOn() {
        return approval.equals(Optional.of(IfNotReady.GO_ON));
    }

    List<Host> hosts(Predicate<Host> test) {
        return hosts.stream().filter(test).toList();
    }
}

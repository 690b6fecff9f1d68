package io.quiesce.steps.support;

import io.quiesce.plan.Finding;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The applications that runs have halted and not restarted. Only the last run that halted one decides where it starts.
 * It may have moved between runs, and running on two nodes would corrupt its data. Pure.
 *
 * @param last each application with the nodes where it was last halted
 * @param earlier the same applications with the nodes where only earlier runs halted them
 */
public record StillHalted(List<HaltedApplication> last, List<HaltedApplication> earlier) {

    /** @param runs the records of the runs on one cluster, newest first */
    static StillHalted of(List<DrawnRecord> runs) {
        Set<HaltedApplication> started = new HashSet<>();
        Set<String> haltedLater = new HashSet<>();
        Set<HaltedApplication> last = new LinkedHashSet<>();
        Set<HaltedApplication> earlier = new LinkedHashSet<>();
        for (DrawnRecord run : runs) {
            started.addAll(run.started());
            List<HaltedApplication> halted = new ArrayList<>(run.halted());
            halted.removeAll(started);
            halted.forEach(one -> (haltedLater.contains(one.application()) ? earlier : last).add(one));
            run.halted().forEach(one -> haltedLater.add(one.application()));
        }
        earlier.removeAll(last);
        earlier.removeIf(
                one -> last.stream().noneMatch(other -> other.application().equals(one.application())));
        return new StillHalted(List.copyOf(last), List.copyOf(earlier));
    }

    /** Tells the approver which applications the step will start and which it will not. */
    public List<Finding> findings(String step) {
        List<Finding> findings = new ArrayList<>();
        findings.add(
                last.isEmpty()
                        ? Finding.informs(step, ApplicationCode.NONE_HALTED)
                        : Finding.informs(step, ApplicationCode.STILL_HALTED, listing(last)));
        if (!earlier.isEmpty()) {
            findings.add(Finding.informs(step, ApplicationCode.HALTED_ELSEWHERE_LATER, listing(earlier)));
        }
        return findings;
    }

    private static List<String> listing(List<HaltedApplication> applications) {
        return applications.stream()
                .map(one -> "%s on %s".formatted(one.application(), one.node()))
                .toList();
    }
}

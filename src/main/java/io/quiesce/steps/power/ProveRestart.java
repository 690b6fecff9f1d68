package io.quiesce.steps.power;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Naming;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

@Described(
        name = "Check that units have restarted",
        keywords = {"systemd", "invocation id"},
        text = "Checks that each unit that Note running units has found runs with a new invocation id. A runbook with "
                + "this step is expected to bring its nodes back, like a reboot.",
        sets =
                @Described.Sets(
                        name = "restartUnproved",
                        text = "true if a unit has not restarted, or if the units could not be read"),
        raisesStepFailed = false)
@Component
record ProveRestart(NoteUnits units) implements Step {

    @Override
    public Outcome run(Run run) {
        Map<Target, Reading<Map<String, String>>> now = units.read(run);
        return NoteUnits.againIfUnread(run, now).orElseGet(() -> {
            if (now.isEmpty()) {
                run.note("No invocation id was compared, because the stack names no units.");
            }
            List<Target> unproved = now.entrySet().stream()
                    .filter(each -> !isProved(run, each.getKey().node(), each.getValue()))
                    .map(Map.Entry::getKey)
                    .toList();
            return Outcome.done(Map.of("restartUnproved", !unproved.isEmpty()));
        });
    }

    private static boolean isProved(Run run, String node, Reading<Map<String, String>> reading) {
        Map<String, String> before = run.memory().get(NoteUnits.NOTED).get(node);
        if (before == null || !(reading instanceof Reading.Read<Map<String, String>> now)) {
            run.note("The units of %s could not be read both before and after the restart.".formatted(node));
            return false;
        }
        List<String> old = new ArrayList<>();
        new TreeMap<>(before).forEach((unit, id) -> {
            if (now.value().getOrDefault(unit, id).equals(id)) {
                old.add(unit);
            }
        });
        if (!old.isEmpty()) {
            run.note(Finding.abridged("On %s, no new invocation of %s is running.".formatted(node, Naming.all(old))));
        } else if (before.isEmpty()) {
            run.note("No unit that the stack names was running on %s.".formatted(node));
        } else {
            run.note(Finding.abridged("Restarted on %s, with a new invocation id: %s."
                    .formatted(node, Naming.all(List.copyOf(new TreeSet<>(before.keySet()))))));
        }
        return old.isEmpty();
    }
}
